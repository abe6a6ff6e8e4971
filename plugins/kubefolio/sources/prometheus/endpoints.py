"""Ask kube-state-metrics when a Service had no ready endpoint. A gateway may not count the requests that fail then."""

from datetime import UTC, date, datetime, time, timedelta

from kubefolio.facts.base import Untrusted
from kubefolio.facts.exposure import Backend
from kubefolio.facts.metrics import Query
from kubefolio.facts.traffic import TRAFFIC
from kubefolio.facts.uptime import DAY_MIN
from kubefolio.sources.prometheus.requests import ask_whole
from kubefolio.sources.prometheus.store import Store


def _group_services(of_endpoints: str, of_slices: str) -> str:
    """Return a query for the Services that have one of these series. A slice is named after its Service."""
    endpoints = f'label_replace({of_endpoints}, "service", "$1", "endpoint", "(.+)")'
    slices = f'label_replace({of_slices}, "service", "$1", "endpointslice", "(.+)-[a-z0-9]{{5}}")'
    return f"group by (namespace, service) ({endpoints} or {slices})"


_KNOWN = _group_services("kube_endpoint_info", "kube_endpointslice_info")
_READY = _group_services('kube_endpoint_address{ready="true"}', 'kube_endpointslice_endpoints{ready!="false"}')
_UNREADY = f"({_KNOWN} unless {_READY}) and on () {_READY}"
"""Old versions have no series for a ready endpoint, so one Service must have it."""
_UNREADY_MINUTES = Query(TRAFFIC, f"count_over_time(({_UNREADY})[86399s:1m])", ("namespace", "service"))


def read_unready(store: Store, day: date) -> dict[Backend, float]:
    """Return the share of a day in which each Service had no ready endpoint, or raise QueryError."""
    midnight = datetime.combine(day + timedelta(days=1), time(), UTC)
    shares = {}
    for series in ask_whole(store, _UNREADY_MINUTES, midnight):
        labels = dict[str, str](series.labels)
        if series.points and "namespace" in labels and "service" in labels:
            backend = Backend(Untrusted(labels["namespace"]), Untrusted(labels["service"]))
            shares[backend] = series.points[0].value / DAY_MIN
    return shares
