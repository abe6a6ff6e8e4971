"""Ask kube-state-metrics when a Service had no ready endpoint. A gateway may not count the requests that fail then."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import UTC, date, datetime, time

from kubefolio.facts.base import Untrusted
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import Query
from kubefolio.facts.uptime import DAY_MIN, Timeline, combine, count_observed, intersect, minute_of, subtract
from kubefolio.integrations.shared.backends import index_pod_selectors
from kubefolio.sources.prometheus.store import MetricStore, ask_whole_minutes


def _group_services(of_endpoints: str, of_slices: str) -> str:
    """Return a query for the Services that have one of these series. A slice is named after its Service."""
    endpoints = f'label_replace({of_endpoints}, "service", "$1", "endpoint", "(.+)")'
    slices = f'label_replace({of_slices}, "service", "$1", "endpointslice", "(.+)-[a-z0-9]{{5}}")'
    return f"group by (namespace, service) ({endpoints} or {slices})"


_KNOWN = _group_services("kube_endpoint_info", "kube_endpointslice_info")
_READY = _group_services('kube_endpoint_address{ready="true"}', 'kube_endpointslice_endpoints{ready!="false"}')
_UNREADY = f"({_KNOWN} unless {_READY}) and on () {_READY}"
"""Old versions have no series for a ready endpoint, so one Service must have it."""
_DOWN = Query("unready", f"0 * ({_UNREADY})", ("namespace", "service"))
_STOPPED = Query(
    "stopped",
    "max by (namespace, deployment) (kube_deployment_spec_replicas) == 0 "
    "or max by (namespace, statefulset) (kube_statefulset_replicas) == 0",
    ("namespace", "deployment", "statefulset"),
)


def read_unready(store: MetricStore, day: date, cluster: FactSet | None = None) -> dict[Backend, float]:
    """Return the share of a day in which each Service had no ready endpoint, or raise QueryError."""
    midnight = minute_of(datetime.combine(day, time(), UTC))
    unready = read_unready_minutes(store, cluster or FactSet(), [range(midnight, midnight + DAY_MIN)])
    return {backend: count_observed(timeline) / DAY_MIN for backend, timeline in unready.items()}


def read_unready_minutes(store: MetricStore, cluster: FactSet, days: Iterable[range]) -> dict[Backend, Timeline]:
    """Return when each Service had no ready endpoint, unless it was scaled to zero; or raise QueryError."""
    unready = defaultdict[tuple[str, ...], list[Timeline]](list)
    stopped = defaultdict[tuple[str, ...], list[Timeline]](list)
    for day in days:
        answer = ask_whole_minutes(store, _DOWN, day)
        for labels, timeline in answer:
            unready[labels["namespace"], labels["service"]].append(timeline)
        for labels, timeline in ask_whole_minutes(store, _STOPPED, day) if answer else ():
            stopped[labels["namespace"], labels["deployment"] or labels["statefulset"]].append(timeline)
    services = index_pod_selectors(seen(cluster.services))
    idle = defaultdict[tuple[str, ...], list[Timeline]](list)
    for workload in seen(cluster.deployments, cluster.stateful_sets) if unready else ():
        for service in services.find(workload.labels, workload.namespace):
            idle[service.namespace, service.name].append(combine(stopped[workload.namespace, workload.name], min))
    return {
        Backend(*map(Untrusted, service)): subtract(combine(pieces, min), intersect(idle[service]))
        for service, pieces in unready.items()
    }
