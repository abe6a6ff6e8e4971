"""Measures of what the failure of a node or a zone would do."""

from collections.abc import Iterable

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.measures.base import Bounds, Measure, Windowed
from kubefolio.model.failure.losses import Loss, forecast_failures
from kubefolio.support.language import tr

NO_ZONES = Missing("the nodes aren't in several zones", "absent")


def _between(certain: int, possible: int) -> int | Windowed:
    """Return a count with its bounds, so that what we can't tell neither meets a claim nor misses it."""
    if certain == possible:
        return certain
    note = tr("Up to {count}: some outcomes can't be worked out.", count=possible)
    return Windowed(certain, None, note, Bounds(certain, possible), tr("or more"))


def _count_critical(losses: Iterable[Loss], running: int) -> int | Windowed:
    certain = 0
    doubtful = 0
    for loss in losses:
        counts = loss.count_outcomes(running)
        if counts["down"] or counts["affected"] or loss.stops_control_plane:
            certain += 1
        elif counts["unknown"] or loss.stops_control_plane is None:
            doubtful += 1
    return _between(certain, certain + doubtful)


def _count_critical_nodes(facts: FactSet) -> int | Windowed:
    forecast = forecast_failures(facts)
    return _count_critical(forecast.nodes.values(), len(forecast.running))


def _count_critical_zones(facts: FactSet) -> int | Windowed | Missing:
    forecast = forecast_failures(facts)
    return _count_critical(forecast.zones.values(), len(forecast.running)) if forecast.zones else NO_ZONES


def _count_most_down(facts: FactSet) -> int | Windowed:
    forecast = forecast_failures(facts)
    by_node = [loss.count_toll(len(forecast.running)).severity for loss in forecast.nodes.values()]
    certain = max(stopped for stopped, _ in by_node)
    possible = max(stopped + uncertain for stopped, uncertain in by_node)
    return _between(certain, possible)


MEASURES = (
    Measure(
        "failure.critical_nodes",
        "Critical nodes",
        "Nodes whose failure would take down an application, one of its dependencies or the control plane until "
        "someone steps in. This is a prediction, not a test.",
        _count_critical_nodes,
    ),
    Measure(
        "failure.critical_zones",
        "Critical zones",
        "Zones whose failure would take down an application, one of its dependencies or the control plane until "
        "someone steps in. This is a prediction, not a test.",
        _count_critical_zones,
    ),
    Measure(
        "failure.applications_down",
        "Applications down after a node failure",
        "Applications that would stay down or lose a dependency in the worst failure of a single node. This is a "
        "prediction, not a test.",
        _count_most_down,
    ),
)
