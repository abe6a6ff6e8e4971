"""The shortcuts of the forecast agree with trying every node and every placement."""

from itertools import product
from random import Random

import pytest
from msgspec.structs import replace

from kubefolio.facts.selector import Requirement
from kubefolio.model.failure.contest import Contest
from kubefolio.model.failure.nodes import NodeIndex, Supply, count_demand, list_positions
from kubefolio.model.failure.packing import Packing
from kubefolio.model.failure.preemption import Preemption
from kubefolio.model.failure.scheduler import Scheduler
from tests.model.failure.objects import app, cluster, node
from tests.scenarios.moments import LONG_AGO, NOW

GIB = 2**30


def test_supply_knows_which_nodes_have_how_much():
    free = [3, -1, 0, 3, 7]
    supply = Supply(free)
    for amount in range(-2, 9):
        assert set(list_positions(supply.at_least(amount))) == {at for at, left in enumerate(free) if left >= amount}
    for nodes in range(1, 2 ** len(free)):
        assert supply.most(nodes) == max(0, *(free[at] for at in list_positions(nodes)))


@pytest.mark.parametrize(
    ("operator", "values", "names"),
    [
        ("In", ("4", "8"), "ab"),
        ("NotIn", ("4",), "bcd"),
        ("Exists", (), "abc"),
        ("DoesNotExist", (), "d"),
        ("Gt", ("4",), "b"),
        ("Gt", ("3",), "ab"),
        ("Lt", ("8",), "a"),
        ("Lt", (), ""),
    ],
)
def test_a_node_affinity_selects_by_each_operator(operator, values, names):
    labels = [{"disks": "4"}, {"disks": "8"}, {"disks": "many"}, {}]
    nodes = cluster(*(node(name, labels=own) for name, own in zip("abcd", labels, strict=True))).nodes.known
    rules = [replace(one.rules, labels=tuple(own.items())) for one, own in zip(nodes, labels, strict=True)]
    index = NodeIndex([replace(one, rules=own) for one, own in zip(nodes, rules, strict=True)])
    assert index.matching(((Requirement("disks", operator, values),),)) == index.named(names)
    assert (index.largest_domain("disks"), index.largest_domain("rack"), index.beside("d", "disks")) == (1, 0, 0)


def can_shut_out(free, needed, rivals):
    """Return whether the rivals can be placed so that no node has room for a pod."""
    for places in product(range(len(free) + 1), repeat=len(rivals)):
        left = [*free, sum(rivals)]
        for place, size in zip(places, rivals, strict=True):
            left[place] -= size
        if min(left) >= 0 and max(left[:-1]) < needed:
            return True
    return False


def plan(free, sizes):
    """Return a scheduler, and new pods of these sizes for its nodes."""
    nodes = [node(f"n{at}", memory=f"{amount}Gi") for at, amount in enumerate(free)]
    pods = [app(f"app{at}", "gone", memory=f"{size}Gi") for at, size in enumerate(sizes)]
    facts = cluster(*nodes, *pods)
    scheduler = Scheduler(facts)
    return scheduler, [scheduler.plan([pod], scheduler.nodes.every) for pod in facts.pods.known]


def test_a_pod_is_only_sure_of_a_node_if_no_placement_of_the_others_shuts_it_out():
    dice = Random(1)  # noqa: S311
    for _ in range(40):
        free = [dice.randint(3, 6) for _ in range(dice.randint(1, 3))]
        needed, *rivals = (dice.randint(1, 3) for _ in range(dice.randint(2, 5)))
        scheduler, (own, *others) = plan(free, [needed, *rivals])
        is_at_risk = can_shut_out(free, needed, rivals)
        packing = Packing(scheduler.room, own.demand, [(other.demand, other.candidates) for other in others], 0)
        assert packing.may_shut_out(own.candidates) is is_at_risk, (free, needed, rivals)
        is_sure = Contest(scheduler.nodes, scheduler.room, [own, *others]).is_sure(own, own.candidates)
        assert not (is_sure and is_at_risk), (free, needed, rivals)


@pytest.mark.parametrize(
    ("free", "sizes", "is_sure"),
    [
        ([2, 2], [2, 2], True),
        ([2, 2], [2, 1, 1], False),
        ([4], [2, 1, 1], True),
        ([4], [2, 2, 1], False),
        ([4, 4], [2, 2, 2], True),
        ([4, 4], [2, 3, 3], False),
        ([2], [2, 3], True),
        ([1], [2], False),
        ([1] + [4] * 17, [2] + [2.1] * 16, True),
        ([1] + [4] * 17, [2] + [2.1] * 17, False),
    ],
)
def test_counting_settles_a_contest_without_trying_placements(free, sizes, is_sure):
    scheduler, pods = plan(free, sizes)
    assert Contest(scheduler.nodes, scheduler.room, pods).is_sure(pods[0], pods[0].candidates) is is_sure


@pytest.mark.parametrize(("nodes", "rivals", "is_tried"), [(4, 10, True), (5, 1, False), (1, 11, False)])
def test_too_many_placements_to_try_leave_a_doubt(nodes, rivals, is_tried):
    scheduler, (own, huge) = plan([2] * nodes, [1, 3])
    packing = Packing(scheduler.room, own.demand, [(huge.demand, own.candidates)] * rivals, 0)
    assert packing.may_shut_out(own.candidates) is not is_tried


def test_a_rival_is_placed_once():
    scheduler, (own, rival) = plan([4], [2, 1])
    packing = Packing(scheduler.room, own.demand, [(rival.demand, rival.candidates)] * 2, 0)
    assert not packing.may_shut_out(own.candidates)


POD = cluster(app("web", "attic")).pods.known[0]


def pod(name, priority, size=1, started_at=LONG_AGO):
    rules = replace(POD.rules, priority=priority)
    return replace(POD, namespace=name, name=name, rules=rules, memory_request_bytes=size * GIB, started_at=started_at)


def test_a_pod_takes_a_place_and_what_it_requests():
    assert count_demand(replace(POD, cpu_request_cores=0.25)) == {"pods": 1, "memory": GIB, "cpu": 250}


@pytest.mark.parametrize(
    ("residents", "options", "is_sure", "victims"),
    [
        ([pod("a", 0), pod("b", 1)], {}, True, "a"),
        ([pod("a", 0), pod("b", 0, started_at=NOW)], {}, True, "b"),
        ([pod("a", 0), pod("b", 0)], {}, True, "ab"),
        ([pod("a", 0), pod("b", 1)], {"budgeted": {"a"}}, True, "ab"),
        ([pod("a", 0), pod("b", 5)], {"newcomers": [pod("c", 5)]}, False, "a"),
        ([pod("a", 0), pod("b", 5)], {"newcomers": [pod("c", 4)]}, True, "a"),
        ([pod("a", 0), pod("b", 1)], {"newcomers": [pod("c", 2)]}, True, "ab"),
        ([pod("a", 0), pod("b", 1)], {"newcomers": [pod("c", 1)]}, True, "a"),
        ([pod("a", 5), pod("b", 6)], {}, False, ""),
    ],
)
def test_preemption_evicts_the_lowest_and_youngest_pods(residents, options, is_sure, victims):
    attempt = Preemption(pod("new", 5), {"memory": 0}, residents, **{"newcomers": [], "budgeted": ()} | options)
    assert attempt.is_sure() is is_sure
    assert "".join(victim.name for victim in attempt.list_victims()) == victims
    assert attempt.is_possible(()) is bool(victims)
    assert attempt.is_possible({("a", "a")})
