"""The shares of the nodes' CPU, memory and disk space that are in use."""

from __future__ import annotations

from datetime import datetime
from functools import partial
from math import fsum

from kubefolio.facts.base import Missing, NotReadError
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import Point, Query, QueryResult
from kubefolio.facts.migrations.queries import WITHOUT_NODE_TOTALS
from kubefolio.measures.base import Bounds, Measure, Windowed
from kubefolio.measures.promql import BY_ID, answer, known_answer, latest
from kubefolio.model.usage.nodes import (
    NodeTotal,
    add_up_nodes,
    add_up_weeks,
    index_by_node,
    is_current,
    list_containers,
    read_present,
)
from kubefolio.support.language import tr

_CAPACITIES = {"cpu": "cpu_cores", "memory": "memory_bytes"}


def find_node_total(facts: FactSet, query: Query) -> NodeTotal | None:
    """Return what a query like `cluster.cpu` is about, as the sum of the nodes' values.

    It's None where the query's own answer counts: for an owner's query, a snapshot before 1.5.0, or unread nodes.
    """
    resource = query.id.removeprefix("cluster.")
    result = answer(facts, BY_ID[f"node.{resource}"])
    if query != BY_ID[query.id] or isinstance(result, Missing) or result.query_digest in WITHOUT_NODE_TOTALS:
        return None
    return add_up_nodes(facts, read_present(facts, result), _read_sizes(facts, resource))


def add_up_week(facts: FactSet, resource: str) -> dict[datetime, NodeTotal]:
    """Return the totals of `cpu`, `memory` or `disk` in the last week, on the nodes that exist now."""
    weeks = index_by_node(facts, answer(facts, BY_ID[f"node.{resource}"]))
    if resource in _CAPACITIES:
        capacities = _read_sizes(facts, resource)
        return add_up_weeks(weeks, lambda name, _: capacities.get(name), list_containers(facts))
    by_node = index_by_node(facts, answer(facts, BY_ID["node.disk_size"]))
    sizes = {(name, point.at): point.value for name, points in by_node.items() for point in points}
    return add_up_weeks(weeks, lambda name, at: sizes.get((name, at)), list_containers(facts))


def add_up_peaks(facts: FactSet, resource: str, peaks: QueryResult) -> list[Point]:
    """Return the cores or bytes that the nodes used together, at the times in an answer about their peaks."""
    capacities = _read_sizes(facts, resource)
    totals = add_up_weeks(index_by_node(facts, peaks), lambda name, _: capacities.get(name), list_containers(facts))
    return [Point(at, total.share * total.size) for at, total in totals.items()]


def _read_sizes(facts: FactSet, resource: str) -> dict[str, float]:
    if resource not in _CAPACITIES:
        return read_present(facts, answer(facts, BY_ID["node.disk_size"]))
    stated = {node.name: getattr(node.capacity, _CAPACITIES[resource]) for node in seen(facts.nodes)}
    return {name: size for name, size in stated.items() if not isinstance(size, Missing)}


def _read_share(facts: FactSet, query: Query) -> float | Windowed:
    """Return the used share. Nodes that are left out could be empty or full, so that a failure meets no target."""
    total = find_node_total(facts, query)
    if total is None:
        return _read_own_answer(facts, query)
    if not total.left_out:
        return total.share
    bounds = Bounds(0, 1)
    if all(total.left_out):
        covered = total.size / (total.size + fsum(filter(None, total.left_out)))
        bounds = Bounds(total.share * covered, total.share * covered + 1 - covered)
    whole = len(total.nodes) + len(total.left_out)
    return Windowed(
        total.share, None, "", bounds, tr("on {count} of {whole} nodes", count=len(total.nodes), whole=whole)
    )


def _read_own_answer(facts: FactSet, query: Query) -> float:
    share = latest(facts, query)
    result = known_answer(facts, query)
    if not any(is_current(facts, series.points, query.step_s) for series in result.known):
        raise NotReadError(Missing("Prometheus has no recent value", "not-reported"))
    return share


def _measure_share(resource: str, title: str, definition: str) -> Measure:
    query = BY_ID[f"cluster.{resource}"]
    definition += " Only nodes that are ready count."
    return Measure(f"{resource}.usage", title, definition, partial(_read_share, query=query), "ratio", query=query)


MEASURES = (
    _measure_share(
        "cpu",
        "CPU in use",
        "Share of CPU time that was work, across all cores, averaged over 15 minutes. Waiting for a disk or for the "
        "hypervisor isn't work.",
    ),
    _measure_share("memory", "Memory in use", "Share of the nodes' memory that isn't available (MemAvailable)."),
    _measure_share(
        "disk",
        "Monitored disks in use",
        "Share of the nodes' local file systems that's used, as in df. Pods' volumes and network file systems don't "
        "count.",
    ),
)
