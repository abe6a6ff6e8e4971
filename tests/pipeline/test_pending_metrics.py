"""Metrics that a preview is still reading judge nothing, and can't be saved."""

import pytest
from msgspec.structs import replace

from kubefolio.core.errors import SnapshotError
from kubefolio.facts.base import PENDING, Reading
from kubefolio.facts.problems import find_stand_ins, list_problems
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.measures import measure_all
from kubefolio.pipeline.read import read_example
from kubefolio.pipeline.reading.late_metrics import NOT_YET


def read_again(facts):
    return replace(facts, queries=Reading(facts.queries.value, replace(facts.queries.origin, failure=PENDING)))


def test_a_measure_has_its_final_value_or_is_pending():
    final = measure_all(read_example())
    early = measure_all(replace(read_example(), queries=NOT_YET))
    changed = [name for name in final if (early[name].value, early[name].gap) != (final[name].value, final[name].gap)]
    assert "probes.availability.30d" in changed
    for name in changed:
        assert early[name].value == PENDING
        assert any(origin.is_pending for origin in early[name].origins)


def test_earlier_metrics_are_in_doubt_but_no_outage():
    facts = read_again(read_example())
    assert measure_all(facts)["probes.availability.30d"].doubt == PENDING.missing
    assert not list_problems(facts)
    assert not find_stand_ins(facts)


@pytest.mark.parametrize("make_pending", [read_again, lambda facts: replace(facts, queries=NOT_YET)])
def test_no_snapshot_gets_them(tmp_path, make_pending):
    with pytest.raises(SnapshotError, match="still being read"):
        write_snapshot(make_pending(read_example()), tmp_path / "facts.json")
    assert not list(tmp_path.iterdir())
