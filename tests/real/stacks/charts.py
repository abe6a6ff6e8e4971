"""What each Helm chart scrapes with its default values, which labels it adds, and what it drops.

Written from kube-prometheus-stack 88.5.3, prometheus 29.27.0, victoria-metrics-k8s-stack 0.91.2 and k8s-monitoring
4.4.0. Each also scrapes a machine that is no node, as its owner would add it.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import NamedTuple

from tests.real.stacks import exporters
from tests.real.stacks.exporters import Series
from tests.real.stacks.parts import Cluster, Machine, make_id

_STATE_ADDRESS = "10.42.0.17:8080"
_K0S_KUBELET = "/var/lib/k0s/kubelet"


class Target(NamedTuple):
    """An endpoint that a stack scrapes, or a group of its rules."""

    labels: dict[str, str]
    """Each series gets those of these labels that it doesn't have itself."""
    interval_s: int
    series: Iterable[Series]


class Lack(NamedTuple):
    """Series that a chart doesn't collect, and the Helm value that collects them. Both are regular expressions."""

    series: str
    value: str


class Stack(NamedTuple):
    """A monitoring stack with some values."""

    name: str
    list_targets: Callable[[Cluster], Iterator[Target]]
    chart: str
    """The label `helm.sh/chart` of its workload in the cluster."""
    image: str
    lacks: tuple[Lack, ...] = ()


def _drop(series: Iterable[Series], **patterns: str) -> Iterator[Series]:
    """Yield the series that have none of these labels with a matching value."""
    for one in series:
        if not any(re.fullmatch(pattern, one.labels.get(label, "")) for label, pattern in patterns.items()):
            yield one


def _drop_labels(series: Iterable[Series], *names: str) -> Iterator[Series]:
    for one in series:
        yield one._replace(labels={name: value for name, value in one.labels.items() if name not in names})


def _allow(series: Iterable[Series], metrics: str) -> Iterator[Series]:
    return (one for one in series if re.fullmatch(metrics, one.metric))


def _rewrite(series: Iterable[Series], label: str, pattern: str, replacement: str) -> Iterator[Series]:
    for one in series:
        if label in one.labels:
            yield one._replace(labels=one.labels | {label: re.sub(pattern, replacement, one.labels[label])})
        else:
            yield one


def _list_host(
    cluster: Cluster, machine: Machine, *, is_root: bool = False, skips_kubelet_mounts: bool = False
) -> Iterator[Series]:
    """Yield the series of a node exporter, without the types of file systems that every stack excludes."""
    series = _drop(exporters.list_node_exporter(cluster, machine, sees_volumes=is_root), fstype="squashfs|overlay")
    return _drop(series, mountpoint="/var/lib/kubelet/.+") if skips_kubelet_mounts else series


def _list_other_machines(cluster: Cluster, interval_s: int, **labels: str) -> Iterator[Target]:
    for machine in cluster.other_machines:
        yield Target(labels | {"instance": f"{machine.address}:9100"}, interval_s, _list_host(cluster, machine))


def _label_endpoint(job: str, address: str, port: str) -> dict[str, str]:
    """Return the labels that an operator gives to an endpoint of a Service."""
    of_pod = {"namespace": "monitoring", "pod": f"monitoring-{job}-{make_id(address)[:5]}", "container": job}
    return of_pod | {"job": job, "instance": address, "service": f"monitoring-{job}", "endpoint": port}


def _copy_node_labels(node: Machine) -> dict[str, str]:
    return {"instance": node.name, "kubernetes_io_hostname": node.name, "kubernetes_io_os": "linux"}


def _label_kubelet(node: Machine, path: str, service: str = "monitoring-kubelet") -> dict[str, str]:
    """Return the labels of kube-prometheus-stack for one of a kubelet's endpoints."""
    of_service = {"namespace": "kube-system", "service": service, "endpoint": "https-metrics"}
    return of_service | {"job": "kubelet", "instance": f"{node.address}:10250", "node": node.name, "metrics_path": path}


def _list_kube_prometheus_stack(cluster: Cluster) -> Iterator[Target]:
    """Yield the targets. Only the node exporter's address and host name say which node it's on."""
    for node in cluster.nodes:
        of_exporter = _label_endpoint("node-exporter", f"{node.address}:9100", "http-metrics")
        yield Target(of_exporter, 30, _list_host(cluster, node, skips_kubelet_mounts=True))
        yield Target(_label_kubelet(node, "/metrics"), 30, exporters.list_kubelet(cluster, node))
        of_pods = _drop(exporters.list_cadvisor(cluster, node), id="/")
        yield Target(_label_kubelet(node, "/metrics/cadvisor"), 10, of_pods)
    of_state = _label_endpoint("kube-state-metrics", _STATE_ADDRESS, "http")
    yield Target(of_state, 30, exporters.list_kube_state_metrics(cluster))
    yield Target({}, 30, exporters.list_owner_rule(cluster))
    yield from _list_other_machines(cluster, 30, job="node-exporter")


def _list_doubled_stack(cluster: Cluster) -> Iterator[Target]:
    """Yield the targets of kube-prometheus-stack as bug reports have them.

    An earlier release left its Service for the kubelets, a second job scrapes the node exporters by name, and
    kube-state-metrics has two replicas, so no rule is recorded. The runtime is CRI-O. The node exporter is root, the
    kubelet's folder is that of k0s, and volumes are iSCSI disks with ordinary names.
    """
    for node in cluster.nodes:
        host = _rewrite(_list_host(cluster, node, is_root=True), "mountpoint", "^/var/lib/kubelet", _K0S_KUBELET)
        host_series = list(_rewrite(host, "device", "^/dev/longhorn/pvc-(..).*", r"/dev/sd\1"))
        yield Target(_label_endpoint("node-exporter", f"{node.address}:9100", "http-metrics"), 60, host_series)
        yield Target({"job": "machines", "instance": f"{node.host_name}:9100"}, 60, host_series)
        containers = list(map(_name_pause_container, _drop(exporters.list_cadvisor(cluster, node), id="/")))
        for service in ("monitoring-kubelet", "earlier-kubelet"):
            yield Target(_label_kubelet(node, "/metrics", service), 60, exporters.list_kubelet(cluster, node))
            yield Target(_label_kubelet(node, "/metrics/cadvisor", service), 60, containers)
    for address in (_STATE_ADDRESS, "10.42.1.23:8080"):
        of_state = _label_endpoint("kube-state-metrics", address, "http")
        yield Target(of_state, 60, exporters.list_kube_state_metrics(cluster))
    yield from _list_other_machines(cluster, 60, job="machines")


def _name_pause_container(series: Series) -> Series:
    is_pause = "/pause:" in series.labels.get("image", "")
    return series._replace(labels=series.labels | {"container": "POD"}) if is_pause else series


def _list_prometheus_chart(cluster: Cluster) -> Iterator[Target]:
    """Yield the targets. Both exporters share a job, and kube-state-metrics lends its own node to every pod."""
    of_service = {"job": "kubernetes-service-endpoints", "namespace": "monitoring"}
    for node in cluster.nodes:
        of_exporter = {"instance": f"{node.address}:9100", "service": "monitoring-node-exporter", "node": node.name}
        yield Target(of_service | of_exporter, 60, _list_host(cluster, node))
        of_node = _copy_node_labels(node)
        yield Target(of_node | {"job": "kubernetes-nodes"}, 60, exporters.list_kubelet(cluster, node))
        of_cadvisor = {"job": "kubernetes-nodes-cadvisor", "metrics_path": "/metrics/cadvisor"}
        yield Target(of_node | of_cadvisor, 60, exporters.list_cadvisor(cluster, node))
    of_state = {"instance": _STATE_ADDRESS, "service": "monitoring-kube-state-metrics", "node": cluster.nodes[0].name}
    yield Target(of_service | of_state, 60, exporters.list_kube_state_metrics(cluster))
    yield from _list_other_machines(cluster, 60, job="nas")


def _list_victoria_metrics_stack(cluster: Cluster) -> Iterator[Target]:
    """Yield the targets. Containers are scraped twice, and no label tells two runs or two pods of one name apart."""
    of_agent = {"prometheus": "monitoring/monitoring"}
    endpoints = {
        "/metrics": exporters.list_kubelet,
        "/metrics/cadvisor": exporters.list_cadvisor,
        "/metrics/resource": exporters.list_resource_endpoint,
    }
    for node in cluster.nodes:
        of_exporter = _label_endpoint("node-exporter", f"{node.address}:9100", "metrics")
        yield Target(of_agent | of_exporter, 20, _list_host(cluster, node, skips_kubelet_mounts=True))
        for path, list_series in endpoints.items():
            labels = of_agent | _copy_node_labels(node) | {"job": "kubelet", "node": node.name, "metrics_path": path}
            yield Target(labels, 30, _drop_labels(list_series(cluster, node), "id", "name"))
    state = _drop_labels(exporters.list_kube_state_metrics(cluster), "uid", "container_id")
    yield Target(of_agent | _label_endpoint("kube-state-metrics", _STATE_ADDRESS, "http"), 20, state)
    yield Target({}, 20, exporters.list_owner_rule(cluster))
    yield from _list_other_machines(cluster, 20, job="node-exporter", **of_agent)


def _list_grafana_chart(cluster: Cluster, host_source: str) -> Iterator[Target]:
    """Yield the targets, after their allow lists. The source of nodes' series is `node-exporter`, `alloy` or empty."""
    common = {"cluster": "home", "k8s_cluster_name": "home", "source": "kubernetes"}
    for node in cluster.nodes:
        containers = _drop(exporters.list_cadvisor(cluster, node), container="")
        jobs = {
            "kubelet": _allow(exporters.list_kubelet(cluster, node), "kubelet_(node|running|volume)_.+"),
            "cadvisor": _allow(containers, "container_(cpu|memory)_.+"),
            "resources": _allow(exporters.list_resource_endpoint(cluster, node), "node_.+"),
        }
        for job, series in jobs.items():
            labels = {"job": f"integrations/kubernetes/{job}", "instance": node.name, "node": node.name}
            yield Target(common | labels, 60, series)
        labels = {"job": "integrations/node_exporter", "instance": node.name}
        if host_source == "alloy":
            yield Target(common | labels, 60, _list_allowed_of_host(cluster, node, is_root=True))
        elif host_source:
            labels |= {"namespace": "monitoring"}
            labels |= {"pod": f"monitoring-node-exporter-{make_id(node.name)[:5]}", "container": "node-exporter"}
            labels |= {"app": "node-exporter", "workload": "DaemonSet/monitoring-node-exporter"}
            yield Target(common | labels, 60, _list_allowed_of_host(cluster, node))
    state = (one for one in exporters.list_kube_state_metrics(cluster) if not one.metric.endswith("_state_started"))
    yield Target(common | {"job": "integrations/kubernetes/kube-state-metrics", "instance": _STATE_ADDRESS}, 60, state)
    for machine in cluster.other_machines if host_source else ():
        labels = {"job": "integrations/node_exporter", "instance": machine.name}
        yield Target(common | labels, 60, _list_allowed_of_host(cluster, machine))


def _list_allowed_of_host(cluster: Cluster, machine: Machine, *, is_root: bool = False) -> Iterator[Series]:
    series = _list_host(cluster, machine, is_root=is_root)
    return _allow(_drop(series, fstype="tmpfs|ramfs"), "node_(cpu|memory|filesystem)_.+")


NO_BOOT_TIME = Lack(
    "node_boot_time_seconds", r"hostMetrics\.linuxHosts\.metricsTuning\.(includeMetrics|useIntegrationAllowList)"
)
NO_START_DURATIONS = Lack(
    "kubelet_pod_start_total_duration_seconds", r"clusterMetrics\.kubelet\.metricsTuning\.includeMetrics"
)
NO_HOST_METRICS = Lack(r"node_(cpu_seconds_total|memory_Mem|filesystem_)", r"hostMetrics\.linuxHosts\.enabled")

KUBE_PROMETHEUS_STACK = Stack(
    "kube-prometheus-stack",
    _list_kube_prometheus_stack,
    "kube-prometheus-stack-88.5.3",
    "quay.io/prometheus-operator/prometheus-operator:v0.93.0",
)
DOUBLED_STACK = KUBE_PROMETHEUS_STACK._replace(name="doubled", list_targets=_list_doubled_stack)
PROMETHEUS_CHART = Stack(
    "plain-chart", _list_prometheus_chart, "prometheus-29.27.0", "quay.io/prometheus/prometheus:v3.13.0"
)
VICTORIA_METRICS_STACK = Stack(
    "vm-k8s-stack",
    _list_victoria_metrics_stack,
    "victoria-metrics-operator-0.66.0",
    "victoriametrics/operator:v0.73.0",
)
GRAFANA_CHART = Stack(
    "grafana",
    partial(_list_grafana_chart, host_source="node-exporter"),
    "alloy-operator-0.6.0",
    "ghcr.io/grafana/alloy-operator:1.10.0",
    (NO_BOOT_TIME, NO_START_DURATIONS),
)
"""k8s-monitoring with `clusterMetrics` and `hostMetrics`. Without any feature, it collects nothing."""
GRAFANA_WITH_ALLOY = GRAFANA_CHART._replace(
    name="grafana-alloy-hosts", list_targets=partial(_list_grafana_chart, host_source="alloy")
)
"""With `hostMetrics.linuxHosts.source: alloy`, which is privileged and reports pods' volumes."""
GRAFANA_WITHOUT_HOSTS = GRAFANA_CHART._replace(
    name="grafana-without-hosts",
    list_targets=partial(_list_grafana_chart, host_source=""),
    lacks=(NO_HOST_METRICS, NO_START_DURATIONS),
)
