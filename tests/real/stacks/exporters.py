"""The series that each exporter of a cluster serves, before a stack adds labels or drops anything."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import cache, partial
from typing import NamedTuple

from tests.real.stacks.parts import (
    MIB,
    POD_START_S,
    Cluster,
    Machine,
    Mount,
    Pod,
    Run,
    Span,
    Workload,
    add_cpu_seconds,
    add_unavailable_memory,
    make_id,
)

_WORK_MODES = {"user": 0.66, "system": 0.22, "nice": 0.06, "softirq": 0.04, "irq": 0.02}
_NOTICED_AFTER_S = 50
"""The time until Kubernetes marks a silent node."""
_PAUSE = Run("", 0, 0.3 * MIB)


class Series(NamedTuple):
    """A series, for the time in which its exporter serves it. Two with the same labels may follow each other."""

    metric: str
    labels: dict[str, str]
    value: float | Callable[[float], float]
    """A constant, or a function of the time."""
    span: Span = Span()
    is_time: bool = False
    """Whether the value is a time of the story, which the exporter gives as Unix time."""


def name_image(workload: Workload, container: str) -> str:
    """Return the image of a container."""
    if workload.kind == "Node":
        return f"registry.k8s.io/{container}:v1.34.0"
    return f"ghcr.io/example/{workload.name if container == 'main' else container}:1.0.0"


def list_node_exporter(cluster: Cluster, machine: Machine, *, sees_volumes: bool) -> Iterator[Series]:
    """Yield the series of a node exporter. Without the right to see pods' volumes, it reports errors for them."""
    runs = cluster.list_runs(machine)
    for boot in machine.boots:
        yield Series("node_uname_info", {"nodename": machine.host_name, "sysname": "Linux"}, 1, boot)
        yield Series("node_boot_time_seconds", {}, boot.start, boot, is_time=True)
        yield Series("node_memory_MemTotal_bytes", {}, machine.memory, boot)
        yield Series("node_memory_MemAvailable_bytes", {}, partial(_read_available, machine, runs), boot)
        yield from _list_cpu_times(machine, runs, boot)
        for mount in machine.mounts:
            yield from _list_file_system(mount, boot, is_readable=True)
        for mount in _list_volume_mounts(cluster, machine):
            yield from _list_file_system(mount, boot, is_readable=sees_volumes)


def _read_available(machine: Machine, runs: list[Run], time: float) -> float:
    return machine.memory - add_unavailable_memory(runs, time)


def _list_cpu_times(machine: Machine, runs: list[Run], boot: Span) -> Iterator[Series]:
    """Yield the counters of one boot. Even cores work harder than odd ones."""
    count_work = cache(partial(add_cpu_seconds, runs, boot.start))

    def count(share_of_time: float, share_of_work: float, time: float) -> float:
        return share_of_time * (time - boot.start) + share_of_work * count_work(time)

    for core in range(machine.cores):
        weight = (0.9 if core % 2 else 1.1) / machine.cores
        counters = {mode: partial(count, 0, weight * share) for mode, share in _WORK_MODES.items()}
        counters["iowait"] = partial(count, machine.iowait, 0)
        counters["steal"] = partial(count, machine.steal, 0)
        counters["idle"] = partial(count, 1 - machine.iowait - machine.steal, -weight)
        for mode, counter in counters.items():
            yield Series("node_cpu_seconds_total", {"cpu": str(core), "mode": mode}, counter, boot)


def _list_volume_mounts(cluster: Cluster, node: Machine) -> Iterator[Mount]:
    """Yield the mounts that the kubelet made for the pods on a node."""
    for workload, pod in cluster.list_pods(node):
        folder = f"/var/lib/kubelet/pods/{pod.uid}/volumes/kubernetes.io"
        for claim in workload.claims if pod.claims_to_run else ():
            volume = workload.name_volume(claim)
            if claim.source == "csi":
                staging = f"/var/lib/kubelet/plugins/kubernetes.io/csi/driver.longhorn.io/{make_id(volume)}"
                yield Mount(f"/dev/longhorn/{volume}", f"{staging}/globalmount", claim.file_system)
                yield Mount(f"/dev/longhorn/{volume}", f"{folder}~csi/{volume}/mount", claim.file_system)
            elif claim.source == "nfs":
                device = f"{cluster.other_machines[0].address}:/export/{workload.namespace}"
                yield Mount(device, f"{folder}~nfs/{volume}", claim.file_system)
            elif claim.source == "local":
                yield node.mounts[0]._replace(path=f"{folder}~local-volume/{volume}")


def _list_file_system(mount: Mount, boot: Span, *, is_readable: bool) -> Iterator[Series]:
    file_system = mount.file_system
    labels = {"device": mount.device, "fstype": file_system.kind, "mountpoint": mount.path}
    if not is_readable:
        labels["device_error"] = "permission denied"
    yield Series("node_filesystem_device_error", labels, int(not is_readable), boot)
    yield Series("node_filesystem_readonly", labels, int(mount.is_read_only), boot)
    if is_readable:
        size = file_system.size + file_system.reserved
        yield Series("node_filesystem_size_bytes", labels, size, boot)
        yield Series("node_filesystem_free_bytes", labels, lambda time: size - file_system.read_used(time), boot)
        yield Series(
            "node_filesystem_avail_bytes", labels, lambda time: file_system.size - file_system.read_used(time), boot
        )


def _list_usage(runs: list[Run], labels: dict[str, str], span: Span, *, is_cadvisor: bool = True) -> Iterator[Series]:
    """Yield the CPU time and the working set of a cgroup."""
    cpu_labels = labels | {"cpu": "total"} if is_cadvisor else labels
    yield Series("container_cpu_usage_seconds_total", cpu_labels, partial(add_cpu_seconds, runs, span.start), span)
    yield Series("container_memory_working_set_bytes", labels, partial(_add_working_sets, runs), span)


def _add_working_sets(runs: list[Run], time: float) -> float:
    return sum(run.read_memory(time) for run in runs)


def list_cadvisor(cluster: Cluster, node: Machine) -> Iterator[Series]:
    """Yield the series of `/metrics/cadvisor`: of containers, and of the cgroups that contain them."""
    for boot in node.boots:
        yield Series("machine_cpu_cores", {}, node.cores, boot)
        yield Series("machine_memory_bytes", {}, node.memory, boot)
        yield from _list_usage(cluster.list_runs(node), {"id": "/"}, boot)
    for workload, pod in cluster.list_pods(node):
        of_pod = {"namespace": workload.namespace, "pod": pod.name}
        cgroup = f"/kubepods/burstable/pod{pod.uid}"
        for boot in node.boots:
            span = Span(max(boot.start, pod.span.start), min(boot.end, pod.deleted_at, pod.succeeded_at))
            sandbox = make_id(pod.uid, boot)
            of_sandbox = {"id": f"{cgroup}/{sandbox}", "name": sandbox, "image": "registry.k8s.io/pause:3.10"}
            yield from _list_usage(list(pod.runs), of_pod | {"id": cgroup}, span)
            yield from _list_usage([_PAUSE], of_pod | of_sandbox, span)
        for run in pod.runs:
            name = make_id(pod.uid, run.container, run.span.start)
            labels = of_pod | {"container": run.container, "image": name_image(workload, run.container)}
            labels |= {"id": f"{cgroup}/{name}", "name": name}
            yield from _list_usage([run], labels, run.span)
            yield Series("container_start_time_seconds", labels, run.span.start, run.span, is_time=True)
            yield Series("container_last_seen", labels, lambda time: time, run.span, is_time=True)


def list_resource_endpoint(cluster: Cluster, node: Machine) -> Iterator[Series]:
    """Yield the series of `/metrics/resource`, which has the same containers as cAdvisor, under the same names."""
    runs = cluster.list_runs(node)
    for boot in node.boots:
        yield Series("node_cpu_usage_seconds_total", {}, partial(add_cpu_seconds, runs, boot.start), boot)
        yield Series("node_memory_working_set_bytes", {}, partial(_add_working_sets, runs), boot)
    for workload, pod in cluster.list_pods(node):
        for run in pod.runs:
            labels = {"namespace": workload.namespace, "pod": pod.name, "container": run.container}
            yield from _list_usage([run], labels, run.span, is_cadvisor=False)
            yield Series("container_start_time_seconds", labels, run.span.start, run.span, is_time=True)


def list_kubelet(cluster: Cluster, node: Machine) -> Iterator[Series]:
    """Yield the kubelet's own series. For a volume, it reports the whole file system; for a hostPath, nothing."""
    pods = [pod for _workload, pod in cluster.list_pods(node)]
    for boot in node.boots:
        count_starts = partial(_count_starts, pods, boot, 1)
        yield Series("kubelet_node_name", {"node": node.name}, 1, boot)
        yield Series("kubelet_running_pods", {}, sum(pod.claims_to_run for pod in pods), boot)
        yield Series("kubelet_pod_start_total_duration_seconds_count", {}, count_starts, boot)
        add_durations = partial(_count_starts, pods, boot, POD_START_S)
        yield Series("kubelet_pod_start_total_duration_seconds_sum", {}, add_durations, boot)
    for workload in cluster.workloads:
        own_pods = [pod for pod in workload.pods if pod.node is node]
        for claim in workload.claims:
            if not own_pods or claim.source == "hostPath":
                continue
            span = Span(min(pod.span.start for pod in own_pods), max(pod.span.end for pod in own_pods))
            labels = {"namespace": workload.namespace, "persistentvolumeclaim": claim.name}
            disk = claim.file_system
            values = {
                "capacity": disk.size + disk.reserved,
                "used": disk.read_used,
                "available": lambda time, disk=disk: disk.size - disk.read_used(time),
            }
            for name, value in values.items():
                yield Series(f"kubelet_volume_stats_{name}_bytes", labels, value, span)


def _count_starts(pods: list[Pod], boot: Span, weight: float, time: float) -> float:
    return weight * sum(boot.start <= pod.span.start + POD_START_S <= time for pod in pods)


def list_kube_state_metrics(cluster: Cluster) -> Iterator[Series]:
    """Yield what kube-state-metrics says about nodes, pods and their owners."""
    for node in (*cluster.nodes, cluster.virtual_node):
        yield Series("kube_node_info", {"node": node.name, "internal_ip": node.address}, 1)
        ready = {"node": node.name, "condition": "Ready", "status": "true"}
        yield Series("kube_node_status_condition", ready, partial(_is_ready, node))
        for resource, unit, amount in (("cpu", "core", node.cores), ("memory", "byte", node.memory)):
            yield Series("kube_node_status_capacity", {"node": node.name, "resource": resource, "unit": unit}, amount)
    for workload, pod in cluster.list_pods():
        yield from _list_pod_state(workload, pod)
    for workload in cluster.workloads:
        owner = {"namespace": workload.namespace, "owner_kind": workload.kind, "owner_name": workload.name}
        for name in sorted({pod.owner for pod in workload.pods} - {""}):
            if workload.kind == "Deployment":
                yield Series("kube_replicaset_owner", owner | {"replicaset": name, "owner_is_controller": "true"}, 1)
            else:
                yield Series("kube_job_owner", owner | {"job_name": name, "owner_is_controller": "true"}, 1)


def _is_ready(node: Machine, time: float) -> int:
    return int(any(boot.start <= time < boot.end + _NOTICED_AFTER_S for boot in node.boots))


def _list_pod_state(workload: Workload, pod: Pod) -> Iterator[Series]:
    labels = {"namespace": workload.namespace, "pod": pod.name, "uid": pod.uid}
    kind, name = workload.find_owner(pod)
    owner = {"owner_kind": kind, "owner_name": name, "owner_is_controller": "true"}
    place = {"node": pod.node.name, "host_ip": pod.node.address, "created_by_kind": kind, "created_by_name": name}
    span = pod.span
    yield Series("kube_pod_owner", labels | owner, 1, span)
    yield Series("kube_pod_info", labels | place, 1, span)
    yield Series("kube_pod_start_time", labels, span.start, span, is_time=True)
    yield Series("kube_pod_status_phase", labels | {"phase": "Running"}, lambda at: int(at < pod.succeeded_at), span)
    yield Series("kube_pod_status_phase", labels | {"phase": "Succeeded"}, lambda at: int(at >= pod.succeeded_at), span)
    for container, runs in pod.group_runs().items():
        of_container = labels | {"container": container}
        yield Series("kube_pod_container_status_restarts_total", of_container, partial(_count_restarts, runs), span)
        for run in runs:
            container_id = f"containerd://{make_id(pod.uid, container, run.span.start)}"
            info = {"container_id": container_id, "image": name_image(workload, container)}
            yield Series("kube_pod_container_info", of_container | info, 1, run.span)
            yield Series("kube_pod_container_state_started", of_container, run.span.start, run.span, is_time=True)


def _count_restarts(runs: list[Run], time: float) -> int:
    return sum(run.span.start <= time for run in runs[1:])


def list_owner_rule(cluster: Cluster) -> Iterator[Series]:
    """Yield what kube-prometheus' rule records for each pod. Only a CronJob's kind keeps its capitals."""
    for workload, pod in cluster.list_pods():
        kind = {"Node": "staticpod", "CronJob": "CronJob"}.get(workload.kind, workload.kind.lower())
        labels = {"namespace": workload.namespace, "pod": pod.name}
        labels |= {"workload": workload.name or pod.name, "workload_type": kind}
        yield Series("namespace_workload_pod:kube_pod_owner:relabel", labels, 1, pod.span)
