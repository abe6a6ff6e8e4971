"""The highest usage of the last week, which is mostly between two points of a chart."""

from collections.abc import Collection, Sequence
from typing import NamedTuple

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import Point, QueryResult
from kubefolio.measures.catalogue import Catalogue
from kubefolio.measures.promql import answer
from kubefolio.model.applications import Application
from kubefolio.model.usage.workloads import group_series, index_owners


class Peaks(NamedTuple):
    """The highest values that were measured between the points of a chart."""

    points: Sequence[Point] = ()
    is_partial: bool = False
    """Whether they're about a part of what the chart adds up, so that the total may have been higher."""
    average_minutes: int = 0
    """0 for single samples."""


def answer_beside(facts: FactSet, catalogue: Catalogue, name: str, chart: str = "") -> QueryResult:
    """Return the answer to a query that adds to a chart's; without series unless it's whole, and fits that chart."""
    query = catalogue.by_id[name]
    result = answer(facts, query)
    replaced = {own.id for own in catalogue.own_queries}
    is_about_other_series = chart in replaced and name not in replaced
    if isinstance(result, Missing) or result.warnings or result.from_snapshot or is_about_other_series:
        return query.answered(())
    return result


def index_peaks(
    facts: FactSet, catalogue: Catalogue, applications: Collection[Application]
) -> dict[tuple[Application, str], Peaks]:
    """Return the peaks of each application's `cpu` and `memory`, which are those of single containers.

    Adding up all containers for every minute of a week would cost Prometheus many times as much as all other queries.
    """
    owners = index_owners(applications)
    counted = group_series(answer_beside(facts, catalogue, "workload.containers"), owners)
    peaks = {}
    for resource, minutes in (("cpu", 15), ("memory", 0)):
        result = answer_beside(facts, catalogue, f"workload.{resource}_peak", f"workload.{resource}")
        for application, of_workloads in group_series(result, owners).items():
            points = [series.points[-1] for series in of_workloads]
            containers = sum(series.points[-1].value for series in counted.get(application, ()))
            peaks[application, resource] = Peaks(points, containers != 1, minutes)
    return peaks
