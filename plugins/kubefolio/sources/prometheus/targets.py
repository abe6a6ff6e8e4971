"""Ask which targets a server scrapes. Only `doctor` does, so their addresses reach no snapshot and no page."""

from datetime import UTC, datetime
from typing import NamedTuple

from kubefolio.facts.base import NotReadError
from kubefolio.facts.metrics import Query
from kubefolio.sources.http import FetchError
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.prometheus.client import PrometheusSettings
from kubefolio.sources.prometheus.clusters import select_cluster
from kubefolio.sources.prometheus.proxy import find_silence, reach
from kubefolio.sources.prometheus.silence import Listener
from kubefolio.sources.prometheus.store import MetricStore

_LABELS = ("job", "instance", "namespace", "service", "pod", "node", "metrics_path")
_UP = Query("targets", "up", _LABELS)
"""Unlike the API for targets, this also works behind remote write."""
_DROPPING = Query("dropping", "scrape_samples_scraped > scrape_samples_post_metric_relabeling", _LABELS)
_ENDPOINTS = Query("endpoints", "group(kube_endpoint_address or kube_endpointslice_endpoints)")


class ScrapeTarget(NamedTuple):
    """A scrape target with its labels."""

    is_up: bool
    drops_series: bool
    job: str = ""
    instance: str = ""
    namespace: str = ""
    service: str = ""
    pod: str = ""
    node: str = ""
    metrics_path: str = ""


class Scrapes(NamedTuple):
    """What a server says about its scrapes."""

    targets: tuple[ScrapeTarget, ...] = ()
    """Empty if they aren't known."""
    lacks_endpoints: bool = False


NOT_ASKED = Scrapes()


def read_scrapes(settings: PrometheusSettings, kubernetes: KubernetesSettings | None) -> Scrapes:
    """Return the cluster's scrape targets; none if the server doesn't answer."""
    try:
        connection = reach(settings, kubernetes)
        listener = Listener(connection, find_silence(settings, kubernetes), settings.max_parallel)
        store = select_cluster(MetricStore(connection, datetime.now(UTC), listener=listener), settings.cluster)
        dropping = {series.labels for series in store.ask(_DROPPING).known}
        targets = tuple(
            ScrapeTarget(bool(series.points[-1].value), series.labels in dropping, **dict[str, str](series.labels))
            for series in store.ask(_UP).known
            if series.points
        )
        return Scrapes(targets, lacks_endpoints=not store.ask(_ENDPOINTS).known)
    except FetchError, NotReadError:
        return NOT_ASKED
