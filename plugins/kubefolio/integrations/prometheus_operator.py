"""The Prometheus operator: what monitors select, and which of them each Prometheus selects."""

from collections.abc import Iterator

from kubefolio.facts.network import MonitorChoice
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.charts import KnownChart
from kubefolio.integrations.shared.common import LABELS, Kind, SelectorWire, label, selector
from kubefolio.integrations.shared.decode import Conversion, Text, constant, convert

MONITOR: dict[str, str | Conversion] = {
    "selector": "spec.selector",
    "any_namespace": "spec.namespaceSelector.any",
    "namespaces": "spec.namespaceSelector.matchNames[]",
    "release": label("release"),
    "labels": LABELS,
    "is_used": constant(None),
}


def _read_choices(
    replicas: int | None,
    of_services: SelectorWire | None,
    service_namespaces: SelectorWire | None,
    of_pods: SelectorWire | None,
    pod_namespaces: SelectorWire | None,
) -> tuple[MonitorChoice, ...]:
    if replicas == 0:
        return ()
    return (
        *_choose("ServiceMonitor", of_services, service_namespaces),
        *_choose("PodMonitor", of_pods, pod_namespaces),
    )


def _choose(kind: str, monitors: SelectorWire | None, namespaces: SelectorWire | None) -> Iterator[MonitorChoice]:
    """Yield the choice of one kind. An empty selector selects all monitors, and one that isn't set selects none."""
    if monitors is not None:
        yield MonitorChoice(Text(kind), selector(monitors), None if namespaces is None else selector(namespaces))


_SCRAPER = {
    "has_own_jobs": convert(bool, "spec.additionalScrapeConfigs.name", types=[str]),
    "choices": convert(
        _read_choices,
        "spec.replicas",
        "spec.serviceMonitorSelector",
        "spec.serviceMonitorNamespaceSelector",
        "spec.podMonitorSelector",
        "spec.podMonitorNamespaceSelector",
    ),
    "confines_monitors": convert(bool, "spec.ignoreNamespaceSelectors", types=[bool]),
}

_STACK = KnownChart(
    name="kube-prometheus-stack",
    services={"prometheus": "prometheus-operated", "alertmanager": "alertmanager-operated"},
    volume_keys=(
        r"grafana\.|(prometheus\.prometheusSpec\.storageSpec|(alertmanager|thanosRuler)\.\2Spec\.storage)"
        r"\.volumeClaimTemplate"
    ),
)

INTEGRATION = Integration(
    name="Prometheus operator",
    understood="Which workloads a monitor selects, and whether a Prometheus or a PrometheusAgent selects that monitor.",
    audit_fields=("prometheuses", "prometheus_agents"),
    kinds=(
        Kind("service_monitors", "monitoring.coreos.com/v1 ServiceMonitor", **MONITOR),
        Kind("pod_monitors", "monitoring.coreos.com/v1 PodMonitor", **MONITOR),
        Kind("prometheuses", "monitoring.coreos.com/v1 Prometheus", **_SCRAPER),
        Kind("prometheus_agents", "monitoring.coreos.com/v1alpha1 PrometheusAgent", **_SCRAPER),
    ),
    charts=(_STACK,),
)
