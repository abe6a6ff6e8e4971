"""The series that kube-prometheus-stack has about the benchmark's cluster, from a week before its objects' time.

Series that no query selects are left out, such as those of pause containers. They would only take time to write.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator
from datetime import datetime
from typing import NamedTuple

from benchmarks.manifests import (
    DAY_S,
    HOUR_S,
    KEPT_JOBS,
    NOW_S,
    RUN_S,
    Labels,
    Object,
    hash_text,
    list_rollouts,
    list_runs,
    pick_number,
    pick_suffix,
)
from benchmarks.remote_write import Curve, Series
from benchmarks.world import CONTROL_PLANE, build_world

_FIRST_SCRAPE_S = NOW_S - 7 * DAY_S - 5 * HOUR_S - 7
"""A week's first point looks back four hours. Scrapes don't fall on full minutes."""
_MIB = 1024**2
_GIB = 1024**3
_CPU_MODES = {"idle": 0.7, "iowait": 0.01, "steal": 0}
_FILE_SYSTEMS = (("/dev/nvme0n1p1", "vfat", "/boot/efi", 1), ("/dev/nvme0n1p2", "xfs", "/var", 500))
"""Device, type, mount point and GiB."""
_REQUESTS_PER_S = {"200": 1, "404": 0.01, "500": 0.0001}
_WORKLOAD_TYPES = {"ReplicaSet": "deployment", "StatefulSet": "statefulset", "DaemonSet": "daemonset", "Job": "CronJob"}
_STATE_METRICS = {"job": "kube-state-metrics", "service": "kube-state-metrics", "instance": "10.244.0.200:8080"}
_TRAEFIK = {"job": "traefik", "instance": "10.244.0.7:9100"}


class _Life(NamedTuple):
    """A pod that exists at some time."""

    name: str
    owner: str
    workload: str
    started: int
    stopped: int
    deleted: int


def list_series(applications: int, until: int = NOW_S, interval_s: int = 30) -> Iterator[Series]:
    """Yield the series of a cluster with this many applications."""
    times = range(_FIRST_SCRAPE_S, until, interval_s)
    schedules = {}
    yield Series("traefik_config_reloads_total", _TRAEFIK, range(times.start, until, 30))  # a gap would be an outage
    for item in build_world(applications):
        match item["kind"]:
            case "Node":
                yield from _list_node_series(item, times)
            case "PersistentVolumeClaim":
                yield from _list_volume_series(item, times)
            case "Application":
                yield from _list_request_series(item, times)
            case "Ingress":
                (rule,) = item["spec"]["rules"]
                yield Series("probe_success", {"job": "blackbox", "instance": f"https://{rule['host']}"}, times)
            case "CronJob":
                schedules[item["metadata"]["name"]] = item["spec"]["schedule"]
            case "Pod":
                for life in _list_lives(item, schedules, times):
                    yield from _list_running_series(item, life, _clip(times, life.started, life.stopped))
                    yield from _list_state_series(item, life, _clip(times, life.started, life.deleted))


def _clip(times: range, start: int, end: int) -> range:
    return times[bisect_left(times, start) : bisect_left(times, end)]


def _list_lives(pod: Object, schedules: dict[str, str], times: range) -> Iterator[_Life]:
    """Yield a pod and those that it replaced. A CronJob's first pod takes its schedule, and stands for all its runs."""
    name = pod["metadata"]["name"]
    (owner,) = pod["metadata"]["ownerReferences"]
    workload = owner["name"].rpartition("-")[0]
    if owner["kind"] == "ReplicaSet":
        rollouts = list_rollouts(workload)
        _, *ends = (*rollouts.values(), times.stop)
        for (revision, start), end in zip(rollouts.items(), ends, strict=True):
            replica_set = f"{workload}-{revision}"
            yield _Life(name.replace(owner["name"], replica_set), replica_set, workload, start, end, end)
    elif owner["kind"] != "Job":
        start = int(datetime.fromisoformat(pod["status"]["startTime"]).timestamp())
        yield _Life(name, owner["name"], owner["name"], start, times.stop, times.stop)
    elif schedule := schedules.pop(workload, ""):
        runs = list_runs(schedule, times.start, times.stop)
        for start in runs:
            job = f"{workload}-{start // 60}"
            yield _Life(f"{job}-{pick_suffix(job)}", job, workload, start, start + RUN_S, start + KEPT_JOBS * runs.step)


def _list_running_series(pod: Object, life: _Life, times: range) -> Iterator[Series]:
    """Yield the CPU and memory of a pod's containers, and `up` if the pod is scraped itself."""
    own = {"namespace": pod["metadata"]["namespace"], "pod": life.name}
    node = pod["spec"]["nodeName"]
    kubelet = {"job": "kubelet", "metrics_path": "/metrics/cadvisor", "node": node, "instance": f"{node}:10250"}
    often = range(times.start, times.stop, times.step // 3)  # the chart scrapes cAdvisor every 10 s, the rest every 30
    for container in pod["spec"]["containers"]:
        cgroup = f"/kubepods/burstable/{hash_text(life.name + container['name'])}"
        labels = kubelet | own | {"container": container["name"], "image": container["image"], "id": cgroup}
        load = 1 + pick_number(cgroup, 8)
        cpu = Curve(0, per_second=0.01 * load, noise=0.03 * load, resolution=1e-6)
        memory = Curve(12 * load * _MIB, noise=load * _MIB, resolution=4096)
        yield Series("container_cpu_usage_seconds_total", labels | {"cpu": "total"}, often, cpu)
        yield Series("container_memory_working_set_bytes", labels, often, memory)
        if "ports" in container:
            yield Series("up", own | {"job": life.workload, "instance": f"{life.name}:9090"}, times)


def _list_state_series(pod: Object, life: _Life, times: range) -> Iterator[Series]:
    """Yield a pod's series from kube-state-metrics, and that of the chart's owner rule."""
    kind = pod["metadata"]["ownerReferences"][0]["kind"]
    own = {"namespace": pod["metadata"]["namespace"], "pod": life.name}
    state = _STATE_METRICS | own | {"uid": hash_text(life.name)[:32]}
    owner = {"owner_kind": kind, "owner_name": life.owner, "owner_is_controller": "true"}
    workload = {"workload": life.workload, "workload_type": _WORKLOAD_TYPES[kind]}
    yield Series("kube_pod_owner", state | owner, times)
    yield Series("kube_pod_start_time", state, times, Curve(life.started))
    yield Series("namespace_workload_pod:kube_pod_owner:relabel", own | workload, times)
    for field, prefix in (("containerStatuses", "kube_pod"), ("initContainerStatuses", "kube_pod_init")):
        for status in pod["status"][field]:
            labels = state | {"container": status["name"]}
            yield Series(f"{prefix}_container_status_restarts_total", labels, times, Curve(status["restartCount"]))


def _list_node_series(node: Object, times: range) -> Iterator[Series]:
    """Yield the series about a node from node-exporter and kube-state-metrics, and `up` of the node's targets."""
    name = node["metadata"]["name"]
    address = node["status"]["addresses"][0]["address"]
    exporter = {"job": "node-exporter", "instance": f"{address}:9100"}
    yield Series("kube_node_info", _STATE_METRICS | {"node": name, "internal_ip": address}, times)
    yield Series("node_uname_info", exporter | {"nodename": name}, times)
    yield Series("node_boot_time_seconds", exporter, times, Curve(NOW_S - 30 * DAY_S))
    yield Series("node_memory_MemTotal_bytes", exporter, times, Curve(64 * _GIB))
    yield Series("node_memory_MemAvailable_bytes", exporter, times, Curve(30 * _GIB, noise=_GIB, resolution=4096))
    for job in ("node-exporter", "kubelet", "cadvisor", "probes", "cilium"):
        yield Series("up", exporter | {"job": job}, times)
    if CONTROL_PLANE in node["metadata"]["labels"]:
        yield Series("up", {"job": "apiserver", "instance": f"{address}:6443"}, times)
    for core in range(int(node["status"]["capacity"]["cpu"])):
        for mode, part in _CPU_MODES.items():
            seconds = Curve(DAY_S * part, per_second=part, noise=3 * part, resolution=0.01)
            yield Series("node_cpu_seconds_total", exporter | {"cpu": str(core), "mode": mode}, times, seconds)
    for device, fstype, mountpoint, gib in _FILE_SYSTEMS:
        labels = exporter | {"device": device, "fstype": fstype, "mountpoint": mountpoint}
        yield from _list_file_system_series(labels, gib * _GIB, times)


def _list_file_system_series(labels: Labels, size: int, times: range) -> Iterator[Series]:
    available = size // 2 - pick_number(labels["instance"], size // 4)  # equal file systems could be taken for one
    reserved = size // 20
    yield Series("node_filesystem_size_bytes", labels, times, Curve(size))
    yield Series("node_filesystem_free_bytes", labels, times, Curve(available + reserved, per_second=-10))
    yield Series("node_filesystem_avail_bytes", labels, times, Curve(available, per_second=-10))
    yield Series("node_filesystem_readonly", labels, times, Curve(0))


def _list_volume_series(claim: Object, times: range) -> Iterator[Series]:
    name = claim["metadata"]["name"]
    labels = {"job": "kubelet", "namespace": claim["metadata"]["namespace"], "persistentvolumeclaim": name}
    size = 10 * _GIB
    used = _GIB + pick_number(name, 4 * _GIB)
    yield Series("kubelet_volume_stats_capacity_bytes", labels, times, Curve(size))
    yield Series("kubelet_volume_stats_used_bytes", labels, times, Curve(used, per_second=100))
    yield Series("kubelet_volume_stats_available_bytes", labels, times, Curve(size - used, per_second=-100))


def _list_request_series(application: Object, times: range) -> Iterator[Series]:
    namespace = application["spec"]["destination"]["namespace"]
    service = f"{namespace}-{application['metadata']['name']}-http-80@kubernetesgateway"
    for code, rate in _REQUESTS_PER_S.items():
        labels = _TRAEFIK | {"service": service, "protocol": "http", "method": "GET", "code": code}
        duration = Curve(0, per_second=rate / 20, resolution=1e-6)
        yield Series("traefik_router_requests_total", labels, times, Curve(0, per_second=rate, noise=10 * rate))
        yield Series("traefik_router_request_duration_seconds_sum", labels, times, duration)
