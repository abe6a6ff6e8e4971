"""What applications use, from series by workload.

These give the charts. They also give present values where none by pod exist: in older snapshots, without the right to
list pods, and with an owner's queries.

An application's CPU is a 4-hour average if pods can't be listed, or the owner replaces `workload.cpu` or
`workload.memory`.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping
from datetime import datetime, timedelta
from operator import attrgetter

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import Point, QueryResult, Series
from kubefolio.facts.workloads import TEMPLATE_OWNERS, Pod
from kubefolio.model.applications import Application
from kubefolio.model.ownership import Key, key_of
from kubefolio.model.usage.nodes import is_current
from kubefolio.model.usage.pods import CurrentUsage, list_running, list_silent_nodes
from kubefolio.support.arithmetic import exact_sum

KINDS = {
    "deployment": ("Deployment", "Rollout"),  # both are known by their ReplicaSets
    "rollout": ("Rollout",),
    "statefulset": ("StatefulSet",),
    "daemonset": ("DaemonSet",),
    "job": ("Job", "CronJob"),
    "cronjob": ("CronJob",),
}
"""Workload kind in kube-prometheus-stack → kinds in Kubernetes."""
_STEP_S = 4 * 3600

_Answer = QueryResult | Missing


class WorkloadMeter:
    """Adds up the last points of an application's workloads."""

    def __init__(self, facts: FactSet, cpu: _Answer, memory: _Answer, measured_pods: _Answer) -> None:
        self._facts = facts
        self._cores = _read_present(facts, cpu)
        self._bytes = _read_present(facts, memory)
        self._counts = _read_present(facts, measured_pods)
        results = (cpu, memory, measured_pods)
        self._has_warnings = any(result.warnings for result in results if not isinstance(result, Missing))
        self._silent_nodes = list_silent_nodes(facts)

    def measure(self, application: Application, pods: Mapping[Key, Collection[Pod]]) -> CurrentUsage | None:
        """Return the sum over the workloads that use memory now. An average of CPU outlasts a pod by hours."""
        running = list_running(application.pods)
        by_workload = group_pods(application, pods)
        expected = {key: len(own) for key, own in by_workload.items()}
        lacks_pods = self._facts.pods.gap(application.namespace)
        for workload in application.workloads:
            if not expected[key_of(workload)]:
                expected[key_of(workload)] = max(workload.desired, 1) if lacks_pods else workload.ready
        # With more pods than expected, the series of one that has ended is in the sum.
        measured = [key for key in by_workload if key in self._bytes and self._counts.get(key, 1) <= expected[key]]
        if not measured:
            return None
        covered = 0.0
        for key in measured:
            reachable = sum(pod.node not in self._silent_nodes for pod in by_workload[key])
            covered += min(reachable, self._counts.get(key, reachable))  # older snapshots have no counts
        has_cores = all(key in self._cores for key in measured)
        cores = exact_sum(self._cores[key] for key in measured) if has_cores else None
        memory = exact_sum(self._bytes[key] for key in measured)
        lacks_workloads = any(expected[key] and key in self._bytes for key in by_workload.keys() - measured)
        is_partial = self._has_warnings or lacks_workloads or covered < len(running)
        return CurrentUsage("Prometheus", cores, memory, is_partial)


def group_pods(application: Application, pods: Mapping[Key, Collection[Pod]]) -> dict[Key, list[Pod]]:
    """Return the running pods of an application, by the workload that their series are about."""
    by_workload = {key: list_running(pods.get(key, ())) for key in map(key_of, application.workloads)}
    for pod in list_running(application.pods):
        if key := _find_operator_key(pod):
            by_workload.setdefault(key, []).append(pod)
    return by_workload


def _read_present(facts: FactSet, result: _Answer) -> dict[Key, float]:
    """Return the last value of each workload whose series reaches the present."""
    if isinstance(result, Missing):
        return {}
    current = [series for series in result.known if is_current(facts, series.points, _STEP_S)]
    return {key: series.points[-1].value for series in current for key in list_workload_keys(series)}


def list_partly_watched(cpu: _Answer, memory: _Answer) -> frozenset[datetime]:
    """Return the times of CPU's steps that begin or end at a time when no workload was measured."""
    if isinstance(cpu, Missing) or isinstance(memory, Missing):
        return frozenset()
    watched = {point.at for series in memory.known for point in series.points}
    times = {point.at for series in cpu.known for point in series.points}
    step = timedelta(seconds=cpu.step_s)
    if not watched:
        return frozenset()
    first = max(times | watched) - timedelta(seconds=cpu.window_s)

    def is_watched(time: datetime) -> bool:
        return time < first or any(abs(time - other) <= step / 2 for other in watched)

    return frozenset(at for at in times if not (is_watched(at) and is_watched(at - step)))


def index_owners(applications: Collection[Application]) -> Mapping[Key, Application]:
    """Return the application of each workload that a series may be about."""
    owners = {key_of(workload): application for application in applications for workload in application.workloads}
    for application in applications:
        owners |= dict.fromkeys(filter(None, map(_find_operator_key, application.pods)), application)
    return owners


def sum_workloads(result: QueryResult, owners: Mapping[Key, Application]) -> Mapping[Application, tuple[Point, ...]]:
    """Return the usage of every application: the sum over its workloads, in order of time."""
    grouped = group_series(result, owners).items()
    return {application: _add_up([series.points for series in own]) for application, own in grouped}


def group_series(result: QueryResult, owners: Mapping[Key, Application]) -> Mapping[Application, list[Series]]:
    """Return the series about each application's workloads, except those without points."""
    grouped = defaultdict[Application, list[Series]](list)
    for series in result.known:
        for key in list_workload_keys(series):
            if series.points and (owner := owners.get(key)):
                grouped[owner].append(series)
    return grouped


def list_workload_keys(series: Series) -> list[Key]:
    """Return the workloads that a series may be about. An operator's resource has no kind there."""
    labels = {str(name): str(value) for name, value in series.labels}
    kinds = KINDS.get(labels.get("workload_type", "").lower(), ("",))
    return [(kind, labels.get("namespace", ""), labels.get("workload", "")) for kind in kinds]


def _find_operator_key(pod: Pod) -> Key | None:
    """Return the key of the series for a pod that an operator runs without a workload, as CloudNativePG does."""
    if pod.owner is None or pod.owner.kind in TEMPLATE_OWNERS or pod.owner.kind == "Node":
        return None
    return ("", pod.namespace, pod.owner.name)


def _add_up(series: list[tuple[Point, ...]]) -> tuple[Point, ...]:
    if len(series) == 1:
        return tuple(sorted(series[0], key=attrgetter("at")))
    totals = defaultdict[datetime, float](float)
    for points in series:
        for point in points:
            totals[point.at] += point.value
    return tuple(Point(at, totals[at]) for at in sorted(totals))
