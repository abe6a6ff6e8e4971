"""How full each node is, and all of them together."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping
from datetime import datetime
from math import fsum
from typing import NamedTuple

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.matching import build_node_finder
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import Point, QueryResult
from kubefolio.support.arithmetic import exact_sum

_HOUR_S = 3600


class NodeTotal(NamedTuple):
    """One resource of several nodes."""

    share: float
    size: float
    nodes: frozenset[str]
    left_out: tuple[float | None, ...] = ()
    """The size of each real node that's down or not measured; None if that's unknown."""


def add_up_sizes(sizes: Iterable[tuple[float, bool]]) -> float:
    """Return what nodes have together, given each one's size and `is_container`. Containers share one host."""
    machines: list[float] = []
    containers: list[float] = []
    for size, is_container in sizes:
        (containers if is_container else machines).append(size)
    return exact_sum([*machines, max(containers, default=0)])  # the same in any order, and aliases change the order


def list_containers(facts: FactSet) -> set[str]:
    """Return the names of the nodes that are containers on one host."""
    return {node.name for node in seen(facts.nodes) if node.is_container}


def is_current(facts: FactSet, points: tuple[Point, ...], step_s: int) -> bool:
    """Return whether a series has a point at the last step of its query."""
    asked_at = facts.queries.origin.observed_at
    return bool(points and asked_at and (asked_at - points[-1].at).total_seconds() < step_s / 2)


def index_by_node(facts: FactSet, result: QueryResult | Missing) -> dict[str, tuple[Point, ...]]:
    """Return the points of each node, in order of time."""
    if isinstance(result, Missing):
        return {}
    matched = build_node_finder(facts).match(result).known
    return {dict[str, str](series.labels)["nodename"]: series.points for series in matched if series.points}


def read_present(facts: FactSet, result: QueryResult | Missing) -> dict[str, float]:
    """Return the value of each node whose series reaches the present."""
    by_node = index_by_node(facts, result).items()
    return {name: max(0, points[-1].value) for name, points in by_node if is_current(facts, points, _HOUR_S)}


def add_up_weeks(
    weeks: Mapping[str, tuple[Point, ...]],
    find_size: Callable[[str, datetime], float | None],
    containers: Collection[str],
) -> dict[datetime, NodeTotal]:
    """Return the total of the measured nodes at each time. A node whose series has a gap counts in `left_out`."""
    by_time = defaultdict[datetime, dict[str, tuple[float, float]]](dict)
    beginnings = []
    for name, points in weeks.items():
        sized = [(point, size) for point in points if (size := find_size(name, point.at))]
        beginnings += [sized[0][0].at] if sized else []
        for point, size in sized:
            by_time[point.at][name] = (point.value * size, size)
    totals = {}
    for at, amounts in sorted(by_time.items()):
        gaps = sum(began_at <= at for began_at in beginnings) - len(amounts)
        used, whole = map(fsum, zip(*amounts.values(), strict=True))
        size = add_up_sizes((own, name in containers) for name, (_, own) in amounts.items()) if containers else whole
        totals[at] = NodeTotal(used / whole, size, frozenset(amounts), (None,) * gaps)
    return totals


def add_up_nodes(facts: FactSet, shares: Mapping[str, float], sizes: Mapping[str, float]) -> NodeTotal | None:
    """Return the used share of the measured nodes that add capacity; None if there's none."""
    names = [node.name for node in seen(facts.nodes) if node.adds_capacity]
    measured = [name for name in names if name in shares and sizes.get(name)]
    if not measured:
        return None
    whole = fsum(sizes[name] for name in measured)  # the same in any order, and aliases change the order
    used = fsum(shares[name] * sizes[name] for name in measured)
    others = {node.name for node in seen(facts.nodes) if not node.is_virtual}.difference(measured)
    containers = list_containers(facts)
    size = add_up_sizes((sizes[name], name in containers) for name in measured)
    return NodeTotal(round(used / whole, 12), size, frozenset(measured), tuple(map(sizes.get, sorted(others))))
