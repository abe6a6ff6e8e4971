"""Our quick classes behave as `dataclass(frozen=True)` does, which is the judge here."""

import copy
import dataclasses
import inspect

import pytest

from kubefolio.core.frozen import frozen


@pytest.fixture(params=[frozen, dataclasses.dataclass(frozen=True)], ids=["ours", "standard"])
def decorate(request):
    return request.param


@pytest.fixture
def pod(decorate):
    @decorate
    class Pod:
        name: str
        restarts: int = 0
        notes: list = dataclasses.field(default_factory=list, compare=False)

        def __post_init__(self):
            if self.restarts < 0:
                raise ValueError(self.name)

    return Pod


def test_fields_are_given_by_position_or_name(pod):
    assert list(inspect.signature(pod).parameters) == ["name", "restarts", "notes"]
    assert dataclasses.astuple(pod("web", notes=["new"])) == ("web", 0, ["new"])
    assert pod("web").notes is not pod("web").notes
    with pytest.raises(TypeError, match=r"Pod.__init__\(\) missing 1 required positional argument: 'name'"):
        pod()
    with pytest.raises(ValueError, match="web"):
        pod("web", -1)


def test_records_are_equal_if_their_class_and_compared_fields_are(pod):
    other_class = type("Other", (pod,), {})
    assert len({pod("web"), pod("web", notes=["new"]), copy.deepcopy(pod("web"))}) == 1
    assert pod("web") not in (pod("web", 1), other_class("web"), ("web", 0))


def test_a_record_can_be_replaced_but_not_changed(pod):
    assert repr(dataclasses.replace(pod("web"), restarts=2)).endswith("Pod(name='web', restarts=2, notes=[])")
    with pytest.raises(dataclasses.FrozenInstanceError):
        pod("web").name = "other"


@pytest.mark.parametrize("extend", [frozen, dataclasses.dataclass(frozen=True)])
def test_a_subclass_adds_fields(pod, extend):
    @extend
    class Placed(pod):
        node: str = ""

    assert dataclasses.astuple(Placed("web", node="one")) == ("web", 0, [], "one")
    assert dataclasses.astuple(pod("web")) == ("web", 0, [])


@pytest.mark.parametrize(
    "members",
    [
        {"token": dataclasses.field(repr=False)},
        {"token": dataclasses.field(init=False)},
        {"token": dataclasses.field(kw_only=True)},
        {"token": dataclasses.field(hash=False)},
        {"__annotations__": {"_": dataclasses.KW_ONLY, "token": str}},
        {"__annotations__": {"token": dataclasses.InitVar[str]}},
        {"__annotations__": {"user": str, "token": str}, "user": "ada"},
        {"__annotations__": {"self": str}},
        *({method: lambda *_: None} for method in ("__init__", "__repr__", "__eq__", "__hash__")),
    ],
)
def test_what_would_be_ignored_is_refused(members):
    login = type("Login", (), {"__annotations__": {"token": str}, **members})
    with pytest.raises(TypeError, match=r"Login: .* use dataclass"):
        frozen(login)
