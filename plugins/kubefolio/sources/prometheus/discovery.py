"""Find the Service of a cluster's Prometheus, VictoriaMetrics, Thanos or Mimir."""

import re
from collections.abc import Iterable, Sequence
from datetime import datetime
from functools import partial
from typing import NamedTuple

from kubefolio.facts.base import Missing
from kubefolio.facts.metrics import Query
from kubefolio.facts.network import Service
from kubefolio.facts.series import API_SERVERS
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.prometheus.client import PrometheusSettings
from kubefolio.sources.prometheus.proxy import ProxyError, reach_through_proxy
from kubefolio.sources.prometheus.store import MetricStore
from kubefolio.support.frozen import frozen
from kubefolio.support.threads import wait_for

MOST_TRIED = 5
TIMEOUT_S = 5.0
_WATCHES_CLUSTER = Query("cluster", f"count({API_SERVERS} or kube_node_info)")


class _Convention(NamedTuple):
    """How charts and operators name the Service of a store's query API."""

    product: str
    name: str
    ports: tuple[int, ...]
    prefix: str = ""


_CONVENTIONS = (
    _Convention("Prometheus", r"prometheus(-operated|-k8s)?$", (9090,)),
    _Convention("Prometheus", r"prometheus.*-server$", (80, 9090)),
    _Convention("VictoriaMetrics", r"vmsingle|victoria-metrics-single|^victoria-?metrics(-server)?$", (8428, 8429)),
    _Convention("VictoriaMetrics", r"vmselect", (8481,), "/select/0/prometheus"),
    _Convention("Thanos", r"thanos.*-quer(y|ier)(-frontend)?$", (9090, 10902)),
    _Convention("Mimir", r"mimir.*-(gateway|nginx)$", (80, 8080), "/prometheus"),
    _Convention("Mimir", r"mimir(.*-query-frontend)?$", (8080, 9009), "/prometheus"),
    _Convention("Prometheus", r"prometheus", (9090,)),
)
"""Those that usually have only this cluster come first."""


@frozen
class Candidate:
    """A Service that looks like a metrics store."""

    product: str
    service: Service
    port: int
    prefix: str

    @property
    def url(self) -> str:
        """Its URL inside the cluster."""
        return f"http://{self.service.name}.{self.service.namespace}.svc:{self.port}{self.prefix}"

    def __str__(self) -> str:
        return f"{self.product} at {self.service.namespace}/{self.service.name}"


def list_candidates(services: Iterable[Service]) -> list[Candidate]:
    """Return the Services that look like a metrics store, the most likely first."""
    ranks = {}
    for service in services:
        offered = {port.port for port in service.ports}
        for rank, convention in enumerate(_CONVENTIONS):
            ports = [port for port in convention.ports if port in offered]
            if ports and re.search(convention.name, service.name):
                ranks[Candidate(convention.product, service, ports[0], convention.prefix)] = rank
                break
    return sorted(ranks, key=ranks.__getitem__)


def choose_candidate(candidates: Sequence[Candidate], kubernetes: KubernetesSettings, now: datetime) -> Candidate:
    """Return the first one that has the cluster's metrics, else the first that answers; or raise the first's error."""
    answering = []
    errors = []
    for candidate in candidates[:MOST_TRIED]:
        settings = PrometheusSettings(url=candidate.url, timeout_s=TIMEOUT_S)
        try:
            store = MetricStore(reach_through_proxy(settings, kubernetes), now)
            series = wait_for("querying Prometheus", partial(store.ask, _WATCHES_CLUSTER)).series
        except ProxyError as error:
            errors.append(error)
            continue
        if isinstance(series, Missing):
            errors.append(ProxyError(series.missing))
        elif series:
            return candidate
        else:
            answering.append(candidate)
    if answering:
        return answering[0]
    raise errors[0]
