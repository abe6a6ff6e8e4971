"""Measures of several clusters: those of each one as `name/measure`, and sums."""

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import replace
from functools import partial
from math import isfinite

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import NO_CLUSTER
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.measures import MEASURES
from kubefolio.measures.applications import Measurements
from kubefolio.measures.base import Bounds, Measurement, format_value
from kubefolio.measures.days import find_range
from kubefolio.measures.named_kinds import find_counted_kind
from kubefolio.support.arithmetic import exact_sum
from kubefolio.support.language import Message, tr

SUMS = tuple(measure.id for measure in MEASURES if measure.adds_up)

Taken = Mapping[str, Measurement]
_FindCluster = Callable[[str], str]
"""Returns the cluster of an application that the owner names."""


def measure_fleet(clusters: Mapping[str, Taken], find_cluster: _FindCluster = lambda _: "") -> dict[str, Measurement]:
    """Return all measures of a site, given those of each cluster; a single one has no name."""
    if "" in clusters:
        return Measurements(clusters[""], clusters[""].get)
    own = {
        f"{name}/{id_}": _named(name, measurement)
        for name, taken in clusters.items()
        for id_, measurement in taken.items()
    }
    sums = {}
    for id_ in SUMS:
        parts = {name: taken[id_] for name, taken in clusters.items()}
        if not any(part.measure.is_owners for part in parts.values()):
            sums[id_] = replace(_sum(parts), ceiling=_add_ceilings(parts.values()))
    listed = (id_ for taken in clusters.values() for id_ in taken)
    for id_ in dict.fromkeys(filter(find_counted_kind, listed)):
        if total := _sum_kind(clusters, id_):
            sums[id_] = total
    return Measurements(sums | own, partial(_find_in_cluster, clusters, find_cluster))


def _find_in_cluster(clusters: Mapping[str, Taken], find_cluster: _FindCluster, name: str) -> Measurement | None:
    if find_counted_kind(name):
        return _sum_kind(clusters, name)
    parts = parse_measure_name(name)
    cluster = parts.cluster or (parts.application and find_cluster(parts.application))
    measurement = clusters.get(cluster, {}).get(parts.in_cluster)
    return _named(cluster, measurement) if measurement else None


def _sum_kind(clusters: Mapping[str, Taken], id_: str) -> Measurement | None:
    """Return a kind's count over the clusters that name it. It says which those are, unless all do."""
    parts = {name: taken[id_] for name, taken in clusters.items() if id_ in taken}
    if not parts or any(part.measure.is_owners for part in parts.values()):
        return None
    total = _sum(_without_declared(parts))
    if isinstance(total.value, Missing):
        return total
    if total.bounds:
        total = replace(total, form="least")
    if len(parts) < len(clusters):
        total = replace(total, note="", scope=tr("in {clusters}", clusters=", ".join(parts)))
    return total


def _without_declared(parts: Mapping[str, Measurement]) -> Mapping[str, Measurement]:
    """Return the parts with the running clusters first. What Git declares for the others can't be added to those."""
    declared = [name for name, part in parts.items() if any(origin.source == "gitops" for origin in part.origins)]
    running = {name: part for name, part in parts.items() if name not in declared}
    if not running:
        return parts
    return running | {name: replace(parts[name], value=NO_CLUSTER) for name in declared}


def _named(cluster: str, measurement: Measurement) -> Measurement:
    title = (
        measurement.measure.title
        if isinstance(measurement.measure.title, Message)
        else Message(measurement.measure.title)
    )
    title = Message("{title} ({cluster})", title=title, cluster=cluster)
    return replace(
        measurement, measure=replace(measurement.measure, id=f"{cluster}/{measurement.measure.id}", title=title)
    )


def _sum(parts: Mapping[str, Measurement]) -> Measurement:
    """Return the sum over clusters; Missing if one of them couldn't be measured.

    A cluster without this kind adds nothing, if another one has it.
    """
    measure = next(iter(parts.values())).measure
    missing = {name: measurement.value for name, measurement in parts.items() if isinstance(measurement.value, Missing)}
    unread = {name: why for name, why in missing.items() if why.cause != "absent"}
    known = [
        (measurement.value, measurement.origins)
        for measurement in parts.values()
        if isinstance(measurement.value, int | float)
    ]
    origins = tuple(origin for _, part_origins in known for origin in part_origins)
    if len(missing) == len(parts):
        return Measurement(measure, next(iter((unread or missing).values())), origins)
    value = exact_sum(value for value, _ in known)
    if unread:
        least = Message(
            "at least {least}, without {names}", least=format_value(value, measure.unit), names=", ".join(unread)
        )
        return Measurement(measure, Missing(least, next(iter(unread.values())).cause), origins, note=tr(least))
    doubts = "; ".join(f"{name}: {measurement.doubt}" for name, measurement in parts.items() if measurement.doubt)
    return Measurement(
        measure,
        value,
        origins,
        note=tr("The sum over all clusters."),
        doubt=doubts,
        bounds=_add_bounds(value, parts.values()),
        qualifier=max(measurement.qualifier for measurement in parts.values()),
        scope=max(measurement.scope for measurement in parts.values()),
    )


def _add_ceilings(parts: Collection[Measurement]) -> float | None:
    """Return the most that a sum can be; None if no part has a ceiling, or one may be of any size."""
    if all(part.ceiling is None for part in parts):
        return None
    ceiling = exact_sum(find_range(part).high if part.ceiling is None else part.ceiling for part in parts)
    return ceiling if isfinite(ceiling) else None


def _add_bounds(total: float, parts: Iterable[Measurement]) -> Bounds | None:
    """Return the bounds of a sum; None if all its parts are exact."""
    low = high = total
    for part in parts:
        if part.bounds and isinstance(part.value, int | float):
            low += part.bounds.low - part.value
            high += part.bounds.high - part.value
    return Bounds(low, high) if low < high else None
