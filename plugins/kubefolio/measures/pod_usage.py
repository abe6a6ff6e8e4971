"""Which answers of Prometheus say what pods and applications use now, their peaks, and how often they restarted."""

from collections.abc import Collection, Mapping
from datetime import datetime, timedelta

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import QueryResult
from kubefolio.facts.workloads import Pod
from kubefolio.measures.catalogue import Catalogue
from kubefolio.measures.promql import answer
from kubefolio.model.applications import Application
from kubefolio.model.ownership import Key
from kubefolio.model.usage.peaks import Peaks
from kubefolio.model.usage.pods import CurrentUsage, PodMeter, prefer_complete
from kubefolio.model.usage.restarts import Restarts, count_week
from kubefolio.model.usage.workloads import WorkloadMeter, group_series, index_owners, sum_workloads
from kubefolio.support.arithmetic import exact_sum


def build_pod_meter(facts: FactSet, catalogue: Catalogue) -> PodMeter | None:
    """Return the meter for any pods; None if Prometheus's values are by workload, as those of an owner's query are."""
    if not seen(facts.queries):
        return PodMeter(facts)
    replaced = {query.id for query in catalogue.own_queries}
    is_by_workload = replaced & {"workload.cpu", "workload.memory"} and not replaced & {"pod.cpu", "pod.memory"}
    cpu = answer(facts, catalogue.by_id["pod.cpu"])
    memory = answer(facts, catalogue.by_id["pod.memory"])
    if is_by_workload or isinstance(memory, Missing) or memory.from_snapshot:
        return None
    is_older = facts.queries.origin.from_snapshot and not facts.pods.origin.from_snapshot
    if is_older or facts.queries.origin.is_pending:  # a workload outlasts its pods
        return None
    return PodMeter(facts, None if isinstance(cpu, Missing) or cpu.from_snapshot else cpu, memory)


def index_current_usage(
    facts: FactSet, catalogue: Catalogue, applications: Collection[Application], pods: Mapping[Key, Collection[Pod]]
) -> Mapping[Application, CurrentUsage]:
    """Return the usage of each measured application: from Prometheus, unless metrics-server knows it better."""
    if by_pod := build_pod_meter(facts, catalogue):
        usage = {application: by_pod.measure(application.pods) for application in applications}
    else:
        names = ("workload.cpu", "workload.memory", "workload.measured_pods")
        by_workload = WorkloadMeter(facts, *(answer(facts, catalogue.by_id[name]) for name in names))
        reported = PodMeter(facts)
        usage = {
            application: prefer_complete(by_workload.measure(application, pods), reported.measure(application.pods))
            for application in applications
        }
    return {application: current for application, current in usage.items() if current}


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
    """Return the peaks of each application: the `cpu` of single workloads, and the `memory` of single containers."""
    owners = index_owners(applications)
    counted = group_series(answer_beside(facts, catalogue, "workload.containers"), owners)
    peaks = {}
    for resource, minutes in (("cpu", 15), ("memory", 0)):
        result = answer_beside(facts, catalogue, f"workload.{resource}_peak", f"workload.{resource}")
        for application, of_workloads in group_series(result, owners).items():
            points = [series.points[-1] for series in of_workloads]
            containers = exact_sum(series.points[-1].value for series in counted.get(application, ()))
            peaks[application, resource] = Peaks(points, containers != 1, minutes)
    return peaks


def index_restarts(
    facts: FactSet, catalogue: Catalogue, applications: Collection[Application]
) -> Mapping[Application, Restarts]:
    """Return the restarts in the last week of each application that has pods or series."""
    now = facts.pods.origin.observed_at or facts.queries.origin.observed_at
    owners = index_owners(applications)
    steps = answer_beside(facts, catalogue, "workload.restarts")
    counters = answer_beside(facts, catalogue, "container.restarts", "workload.restarts")
    charted = sum_workloads(steps, owners)
    counted = group_series(counters, owners)
    watched_since = _find_start_of_steps(steps, facts.queries.origin.observed_at) if counters.series else None
    restarts = {}
    for application in applications:
        points = charted.get(application, ())
        if not now or not (application.pods or points):
            continue
        week = count_week(application.pods, counted.get(application, ()), watched_since if points else None, now)
        if not counters.series:  # an older snapshot, or an owner's query
            estimate = round(exact_sum(point.value for point in points))
            week = Restarts(estimate, None, is_partial=True) if estimate > week.number else week
        says_nothing = week.is_of_current_pods or (week.is_partial and not week.number)
        if application.pods or not says_nothing:
            restarts[application] = week
    return restarts


def _find_start_of_steps(result: QueryResult, asked_at: datetime | None) -> datetime | None:
    """Return the first time of a range query's answer; None if it only has one, or a later step has no data."""
    times = {point.at for series in result.known for point in series.points}
    if len(times) <= 1 or (max(times) - min(times)).total_seconds() >= len(times) * result.step_s:
        return None
    is_whole = asked_at and round(asked_at.timestamp()) - min(times).timestamp() >= result.window_s
    return min(times) - timedelta(seconds=result.step_s if is_whole else 0)
