"""The Prometheus operator: what is scraped."""

from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.charts import KnownChart
from kubefolio.integrations.shared.common import Kind

MONITOR = {
    "selector": "spec.selector",
    "any_namespace": "spec.namespaceSelector.any",
    "namespaces": "spec.namespaceSelector.matchNames[]",
    "release": "metadata.labels[release]",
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
    understood=("Which workloads a monitor selects, but not whether a Prometheus uses that monitor."),
    kinds=(
        Kind("service_monitors", "monitoring.coreos.com/v1 ServiceMonitor", **MONITOR),
        Kind("pod_monitors", "monitoring.coreos.com/v1 PodMonitor", **MONITOR),
    ),
    charts=(_STACK,),
)
