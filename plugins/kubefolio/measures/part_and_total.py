"""The names in `part/total`, as in `nodes.ready/nodes.total`, and which totals a built-in measure is a part of."""

import re
from collections.abc import Collection, Mapping

from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.measures import MEASURES, Measure
from kubefolio.measures.applications import explain_unknown
from kubefolio.measures.named_kinds import find_counted_kind, name_ready, name_total

_PART_AND_TOTAL = re.compile(r"((?:[^./@]+/)?[^./@]*\.[^/@]*)/(.+)")
"""A measure's ID has a dot and a cluster's name has none, so `home/nodes.total` is one name."""
_PART_OF_APPLICATION = re.compile(r"([^@]+@[^@]+)/(([^/@]+)(?:@.+)?)")
_BUILT_IN = frozenset(measure.id for measure in MEASURES)
_TOTALS = {
    "nodes.ready": ("nodes.total",),
    "nodes.control_plane": ("nodes.total",),
    "nodes.workers": ("nodes.total",),
    "etcd.members": ("nodes.control_plane", "nodes.total"),
    "failure.critical_nodes": ("nodes.total",),
    "cpu.allocatable": ("cpu.capacity",),
    "cpu.requested": ("cpu.allocatable", "cpu.capacity"),
    "cpu.used": ("cpu.capacity", "cpu.allocatable", "cpu.requested"),
    "memory.allocatable": ("memory.capacity",),
    "memory.requested": ("memory.allocatable", "memory.capacity"),
    "memory.used": ("memory.capacity", "memory.allocatable", "memory.requested"),
    "workloads.available": ("workloads.total",),
    "workloads.deployments": ("workloads.total",),
    "workloads.stateful_sets": ("workloads.total",),
    "workloads.daemon_sets": ("workloads.total",),
    "pods.running": ("pods.total",),
    "pods.pending": ("pods.total",),
    "pods.failed": ("pods.total",),
    "network_policies.namespaces": ("namespaces.total",),
    "storage.bound": ("storage.claims",),
    "storage.volumes": ("storage.claims", "storage.bound"),
    "storage.backed_up": ("storage.volumes", "storage.claims", "storage.bound"),
    "storage.off_cluster": ("storage.volumes", "storage.claims", "storage.bound", "storage.backed_up"),
    "applications.active": ("applications.total",),
    "applications.healthy": ("applications.active", "applications.total"),
    "applications.degraded": ("applications.active", "applications.total"),
    "applications.internet": ("applications.total",),
    "applications.synced": ("applications.total",),
    "applications.out_of_sync": ("applications.total",),
    "applications.automated": ("applications.total",),
    "failure.applications_down": ("applications.total", "applications.active"),
    "scorecard.applications": ("applications.total",),
    "upgrades.with_outage": ("upgrades.total",),
}
"""A part → the totals that include all that it counts, with the usual one first."""
_NODES = ("nodes.total", "nodes.ready", "nodes.workers", "nodes.control_plane")
"""Also totals of one application's running pods, because a DaemonSet has one on each node."""
_FAILURES = {"applications.healthy": "applications.degraded", "applications.synced": "applications.out_of_sync"}
"""A part → the count of what fails instead. That includes folders and workloads that no total has."""
_SHARES = {"gitops.owned": "gitops.share"}
"""A part whose total isn't a measure → its share of that total."""


def split_total(name: str) -> tuple[str, str]:
    """Return the part and the total, which is empty if there is none, and in the part's cluster by default."""
    part, total = _split(name)
    cluster = parse_measure_name(part).cluster
    if total and cluster and not parse_measure_name(total).cluster:
        total = f"{cluster}/{total}"
    return part, total


def _split(name: str) -> tuple[str, str]:
    if names := _PART_AND_TOTAL.fullmatch(name):
        return names[1].strip(), names[2].strip()
    # An application's name may have a slash too, as in `@media/web`, so only a measure that we know ends it.
    names = _PART_OF_APPLICATION.fullmatch(name)
    if names and names[3] in _BUILT_IN:
        return names[1], names[2]
    return name, ""


def list_names(name: str) -> tuple[str, ...]:
    """Return the one or two measures that a claim, a target or a result names."""
    return tuple(filter(None, split_total(name)))


def is_built_in(measure: Measure) -> bool:
    """Return whether we know what a measure counts."""
    id_ = parse_measure_name(measure.id).id
    return not measure.is_owners and (id_ in _BUILT_IN or bool(find_counted_kind(id_)))


def _index_totals(id_: str) -> Mapping[str, tuple[str, ...]]:
    """Return the parts and their totals among which the measure with this ID may be."""
    kind = find_counted_kind(id_)
    return {name_ready(kind): (name_total(kind),)} if kind else _TOTALS


def is_part_of(part_name: str, total_name: str) -> bool:
    """Return whether a built-in total includes all that a built-in part counts."""
    part = parse_measure_name(part_name)
    total = parse_measure_name(total_name)
    if total.cluster not in ("", part.cluster) or total.application not in ("", part.application):
        return False
    if part.id == total.id:  # one application's, of the whole cluster's
        return bool(part.application) and not total.application
    if part.id == "pods.running" and part.application and total.id in _NODES:
        return True
    return total.id in _index_totals(part.id).get(part.id, ())


def name_with_total(part_name: str) -> str:
    """Return what to name to expect `all` of a built-in part, usually `part/total`; empty if it's a part of nothing."""
    part = parse_measure_name(part_name)
    if part.id in _SHARES:
        return str(part._replace(id=_SHARES[part.id]))
    totals = _index_totals(part.id).get(part.id)
    if not totals or part.application:  # no total is measured for one application
        return ""
    return f"{part_name}/{totals[0]}"


def name_failures(part: Measure) -> str:
    """Return the measure that must be zero before a part can be all of its total; empty if it has none."""
    name = parse_measure_name(part.id)
    if part.is_owners or name.application or name.id not in _FAILURES:
        return ""
    return str(name._replace(id=_FAILURES[name.id]))


def list_pairs(name: str) -> list[str]:
    """Return the pairs that `all` of a built-in measure may mean: with its parts, then with its own total."""
    measure = parse_measure_name(name)
    by_part = _index_totals(measure.id)
    is_total = not measure.application and any(totals[0] == measure.id for totals in by_part.values())
    parts = [part for part, totals in by_part.items() if is_total and measure.id in totals]
    pairs = [f"{measure._replace(id=part)}/{measure.id}" for part in parts]
    own = name_with_total(name)
    return [*pairs, own] if own else pairs


def explain_unknown_in_page(name: str, measured: Collection[str]) -> str:
    """Return an error text for the name in a `measure:` link or macro, which shows one number."""
    part, total = split_total(name)
    if not total:
        return explain_unknown(name, measured)
    return (
        f"'{name}' is two measures, and a link shows one. "
        f"Write two links, as in [7](measure:{part}) of [8](measure:{total}), or link to a claim that expects all"
    )
