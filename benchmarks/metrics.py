"""A week of the series that kube-prometheus-stack has about the benchmark's cluster."""

from __future__ import annotations

from collections.abc import Iterator
from hashlib import sha256
from uuid import UUID

from benchmarks.remote_write import Curve, Series
from benchmarks.world import PODS, Object, build_node, build_pod, name_of

HOUR_S = 3600
POD_INTERVAL_S = 1800
NODE_INTERVAL_S = 300
"""A node's CPU is worked out from a few minutes, so it needs more samples than a pod's."""
_PAST_S = (7 * 24 + 4) * HOUR_S
"""A week, and the four hours that its first point looks back."""
_RECENT_S = 1800
_RECENT_INTERVAL_S = 60
_PODS_PER_NODE = 200
_MIB = 1024**2
_GIB = 1024**3
_MODES = {
    "idle": 0.7,
    "user": 0.2,
    "system": 0.06,
    "iowait": 0.02,
    "softirq": 0.01,
    "irq": 0.005,
    "nice": 0.004,
    "steal": 0.001,
}
_FILE_SYSTEMS = (
    ("/dev/nvme0n1p1", "vfat", "/boot/efi", 1),
    ("/dev/nvme0n1p2", "ext4", "/", 500),
    ("/dev/sda1", "xfs", "/var/lib/longhorn", 2000),
    ("tmpfs", "tmpfs", "/run", 6),
)
"""Device, type, mount point and GiB."""
_STATE_METRICS = {
    "job": "kube-state-metrics",
    "service": "monitoring-kube-state-metrics",
    "endpoint": "http",
    "instance": "10.244.0.200:8080",
    "container": "kube-state-metrics",
}

Times = tuple[int, ...]


def count_nodes(applications: int) -> int:
    """Return how many nodes the pods of these applications need."""
    return max(3, applications * PODS // _PODS_PER_NODE)


def list_series(applications: int, now: int, pods: int = PODS) -> Iterator[Series]:
    """Yield the series of the nodes, the claims and so many pods of each application, with their last sample now."""
    nodes = count_nodes(applications)
    node_times = _list_times(now, NODE_INTERVAL_S)
    pod_times = _list_times(now, POD_INTERVAL_S)
    for node in range(nodes):
        yield from _list_node_series(node, node_times)
    for number in range(applications):
        places = [(number * PODS + index) % nodes for index in range(pods)]
        for index, node in enumerate(places):
            pod = build_pod(number, index, node)
            yield from _list_cadvisor_series(pod, node, pod_times)
            yield from _list_state_series(pod, pod_times)
        if number % 3 == 0:
            yield from _list_volume_series(name_of(number), places[0], pod_times)


def _list_times(now: int, interval_s: int) -> Times:
    past = range(now - _PAST_S, now - _RECENT_S, interval_s)
    recent = range(now - _RECENT_S, now + 1, _RECENT_INTERVAL_S)
    return (*past, *recent)


def _list_node_series(node: int, times: Times) -> Iterator[Series]:
    """Yield the series about a node from node-exporter and kube-state-metrics, and `up` of the node's targets."""
    manifest = build_node(node)
    name = manifest["metadata"]["name"]
    kernel = manifest["status"]["nodeInfo"]["kernelVersion"]
    exporter = _label_exporter(node)
    info = {"node": name, "internal_ip": _address_of(node), "kernel_version": kernel}
    uname = {"nodename": name, "release": kernel, "sysname": "Linux", "machine": "x86_64"}
    yield Series("kube_node_info", _STATE_METRICS | info, times)
    yield Series("node_uname_info", exporter | uname, times)
    yield Series("node_boot_time_seconds", exporter, times, Curve(times[0] - HOUR_S))
    yield Series("node_memory_MemTotal_bytes", exporter, times, Curve(64 * _GIB))
    yield Series("node_memory_MemAvailable_bytes", exporter, times, Curve(30 * _GIB, noise=_GIB))
    for target in (exporter, _label_kubelet(node, "/metrics"), _label_kubelet(node, "/metrics/cadvisor")):
        yield Series("up", target, times)
    for core in range(int(manifest["status"]["capacity"]["cpu"])):
        for mode, part in _MODES.items():
            labels = exporter | {"cpu": str(core), "mode": mode}
            yield Series("node_cpu_seconds_total", labels, times, Curve(HOUR_S * part, part, noise=10 * part))
    for device, fstype, mountpoint, gib in _FILE_SYSTEMS:
        labels = exporter | {"device": device, "fstype": fstype, "mountpoint": mountpoint}
        yield from _list_file_system_series(labels, gib * _GIB, node, times)


def _list_file_system_series(labels: dict[str, str], size: int, node: int, times: Times) -> Iterator[Series]:
    available = size // 2 - node * _MIB  # file systems with equal numbers could be taken for one
    reserved = size // 20
    yield Series("node_filesystem_size_bytes", labels, times, Curve(size))
    yield Series("node_filesystem_free_bytes", labels, times, Curve(available + reserved, noise=_MIB))
    yield Series("node_filesystem_avail_bytes", labels, times, Curve(available, noise=_MIB))
    yield Series("node_filesystem_readonly", labels, times, Curve(0))


def _list_cadvisor_series(pod: Object, node: int, times: Times) -> Iterator[Series]:
    """Yield CPU and memory of a pod's container, of its pause container, and of the whole pod."""
    (container,) = pod["spec"]["containers"]
    own = _label_pod(pod)
    target = _label_kubelet(node, "/metrics/cadvisor") | {"namespace": own["namespace"], "pod": own["pod"]}
    cgroup = f"/kubepods/burstable/pod{own['uid']}"
    main = _label_container(cgroup, container["image"]) | {"container": container["name"]}
    pause = _label_container(cgroup, "registry.k8s.io/pause:3.10")
    busy = (Curve(100, 0.05, noise=1), Curve(100 * _MIB, noise=10 * _MIB))
    idle = (Curve(0.03), Curve(_MIB // 4))
    for labels, (cpu, memory) in ((main, busy), (pause, idle), ({"id": cgroup}, busy)):
        yield Series("container_cpu_usage_seconds_total", target | labels | {"cpu": "total"}, times, cpu)
        yield Series("container_memory_working_set_bytes", target | labels, times, memory)


def _list_state_series(pod: Object, times: Times) -> Iterator[Series]:
    """Yield a pod's owner and restarts from kube-state-metrics, and the series of the chart's owner rule."""
    (owner,) = pod["metadata"]["ownerReferences"]
    (status,) = pod["status"]["containerStatuses"]
    own = _label_pod(pod)
    owned = {"owner_kind": owner["kind"], "owner_name": owner["name"], "owner_is_controller": "true"}
    workload = {"workload": pod["metadata"]["labels"]["app"], "workload_type": "deployment"}
    rule = {"namespace": own["namespace"], "pod": own["pod"], **workload}
    container = _STATE_METRICS | own | {"container": status["name"]}
    yield Series("kube_pod_owner", _STATE_METRICS | own | owned, times)
    yield Series("namespace_workload_pod:kube_pod_owner:relabel", rule, times)
    yield Series("kube_pod_container_status_restarts_total", container, times, Curve(status["restartCount"]))


def _list_volume_series(claim: str, node: int, times: Times) -> Iterator[Series]:
    labels = _label_kubelet(node, "/metrics") | {"namespace": claim, "persistentvolumeclaim": claim}
    size = 10 * _GIB
    used = _GIB + int(_hash(claim)[:8], 16)
    yield Series("kubelet_volume_stats_capacity_bytes", labels, times, Curve(size))
    yield Series("kubelet_volume_stats_used_bytes", labels, times, Curve(used))
    yield Series("kubelet_volume_stats_available_bytes", labels, times, Curve(size - used))


def _label_pod(pod: Object) -> dict[str, str]:
    name = pod["metadata"]["name"]
    uid = UUID(_hash(name)[:32])
    return {"namespace": pod["metadata"]["namespace"], "pod": name, "uid": str(uid)}


def _label_container(cgroup: str, image: str) -> dict[str, str]:
    name = _hash(cgroup + image)
    return {"id": f"{cgroup}/{name}", "name": name, "image": image}


def _label_kubelet(node: int, path: str) -> dict[str, str]:
    return {
        "job": "kubelet",
        "service": "monitoring-kubelet",
        "endpoint": "https-metrics",
        "instance": f"{_address_of(node)}:10250",
        "metrics_path": path,
        "node": build_node(node)["metadata"]["name"],
    }


def _label_exporter(node: int) -> dict[str, str]:
    return {
        "job": "node-exporter",
        "service": "monitoring-prometheus-node-exporter",
        "endpoint": "http-metrics",
        "instance": f"{_address_of(node)}:9100",
        "namespace": "monitoring",
        "pod": f"monitoring-prometheus-node-exporter-{node:05}",
        "container": "node-exporter",
    }


def _address_of(node: int) -> str:
    return f"10.0.{node // 250}.{node % 250 + 1}"


def _hash(text: str) -> str:
    return sha256(text.encode()).hexdigest()
