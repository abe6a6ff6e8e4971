"""Our quick classes behave as `dataclass(frozen=True)` does, which is the judge here."""

from dataclasses import dataclass, field

import pytest

from kubefolio.support.frozen import frozen


@pytest.mark.parametrize("decorate", [frozen, dataclass(frozen=True)], ids=["ours", "standard"])
def test_records_are_compared_and_shown_by_their_class_and_fields(decorate):
    @decorate
    class Pod:
        name: str
        notes: list = field(default_factory=list, compare=False, repr=False)

    @decorate
    class Job(Pod):
        def __repr__(self):
            return "its own"

    assert len({Pod("web"), Pod("web", notes=["new"])}) == 1
    assert Pod("web") not in (Pod("db"), Job("web"), ("web", []))
    assert repr(Pod("web", notes=["new"])).endswith("Pod(name='web')")
    assert repr(Job("web")) == "its own"
