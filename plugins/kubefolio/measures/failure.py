"""Measures of what the failure of a node or a zone would do."""

from collections.abc import Collection

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.measures.base import Bounds, Measure, Windowed
from kubefolio.model.failure.losses import Loss, forecast_after_repairs, forecast_failures
from kubefolio.model.failure.replicas import group_replicas
from kubefolio.model.selection import index_pods
from kubefolio.model.status.workload_health import list_nodes_down
from kubefolio.support.language import tr

NO_ZONES = Missing("the nodes aren't in several zones", "absent")


def _between(certain: int, possible: int, *, has_outage: bool) -> int | Windowed:
    """Return a count with its bounds, so that what we can't tell neither meets a claim nor misses it."""
    scope = tr("counting what's already down") if has_outage else ""
    if certain == possible:
        return Windowed(certain, None, "", scope=scope) if scope else certain
    note = tr("Up to {count}: some outcomes can't be worked out.", count=possible)
    return Windowed(certain, None, note, Bounds(certain, possible), tr("or more"), scope=scope)


def _count_critical(facts: FactSet, losses: Collection[Loss], failed: int) -> int | Windowed:
    """Count the nodes or zones that are critical. So are those that have `failed` already."""
    running = len(forecast_failures(facts).running)
    certain = 0
    doubtful = 0
    for loss in losses:
        counts = loss.count_outcomes(running)
        if counts["down"] or counts["affected"] or loss.stops_control_plane:
            certain += 1
        elif counts["unknown"] or loss.stops_control_plane is None:
            doubtful += 1
    # A workload that's on no node is in no simulated failure. If none takes its pod, it has lost a critical one.
    unplaced = forecast_failures(facts).already_down.workloads - group_replicas(facts).keys()
    is_stranded = any(key in index_pods(facts) for key in unplaced)
    lost = max(failed, int(is_stranded))
    total = len(losses) + failed
    possible = certain + doubtful + max(lost, len(unplaced))
    return _between(min(certain + lost, total), min(possible, total), has_outage=lost > 0)


def _count_critical_nodes(facts: FactSet) -> int | Windowed:
    return _count_critical(facts, forecast_after_repairs(facts).nodes.values(), len(list_nodes_down(facts)))


def _count_critical_zones(facts: FactSet) -> int | Windowed | Missing:
    losses = forecast_after_repairs(facts).zones
    zones = {node.zone for node in facts.nodes.known if node.zone and (node.ready is True or node.is_down)}
    if len(zones) <= 1:
        return NO_ZONES
    # A zone isn't simulated if it's down, or the last one that's up.
    return _count_critical(facts, losses.values(), len(zones) - len(losses))


def _count_most_down(facts: FactSet) -> int | Windowed:
    forecast = forecast_failures(facts)
    by_node = [loss.count_toll(len(forecast.running)).severity for loss in forecast.nodes.values()]
    certain = max(stopped for stopped, _ in by_node)
    possible = max(stopped + uncertain for stopped, uncertain in by_node)
    return _between(certain, possible, has_outage=forecast.has_outage)


MEASURES = (
    Measure(
        "failure.critical_nodes",
        "Critical nodes",
        "Nodes whose failure would take down an application, one of its dependencies or the control plane until "
        "someone steps in, and those that are down already. This is a prediction, not a test.",
        _count_critical_nodes,
    ),
    Measure(
        "failure.critical_zones",
        "Critical zones",
        "Zones whose failure would take down an application, one of its dependencies or the control plane until "
        "someone steps in, and those that are down already. This is a prediction, not a test.",
        _count_critical_zones,
    ),
    Measure(
        "failure.applications_down",
        "Applications down after a node failure",
        "Applications that would stay down or lose a dependency in the worst failure of a single node. What's already "
        "down counts. This is a prediction, not a test.",
        _count_most_down,
    ),
)
