"""Metrics of node-exporter and etcd for the three nodes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from itertools import pairwise

from examples.homelab.world.curves import STEP_S, Grid, at_night, constant, counter, hundredths, switch, wave
from examples.homelab.world.inventory import Cluster, Node
from examples.homelab.world.names import Obj, identity, number, parse_time
from examples.homelab.world.series import Family, Series

_MIB = 2**20
_SYSTEM_MILLICORES = {"control-plane": (90, 120), "worker": (70, 130)}
"""Lowest and highest CPU usage outside pods: the kernel, the kubelet, containerd and etcd."""
_SYSTEM_BYTES = {"control-plane": (850 * _MIB, 900 * _MIB), "worker": (700 * _MIB, 800 * _MIB)}
"""Lowest and highest memory usage outside pods."""
_TRAFFIC = {"control-plane": (40_000, 180_000), "worker": (150_000, 3_600_000)}
"""Lowest and highest traffic in one direction, in bytes per second."""
_MODES = {"user": 68, "system": 32}
"""CPU modes and their share, in per cent."""


def machine_families(
    grid: Grid, cluster: Cluster, world: Sequence[Obj], services: Sequence[Family]
) -> Iterator[Family]:
    """Yield the metrics of the nodes, and of etcd's only member. A node uses a little more than its pods."""
    booted = parse_time(cluster.rebooted)
    nodes = cluster.nodes
    by_name = {family.name: family for family in services}
    seconds = _add_by_node(by_name["container_cpu_usage_seconds_total"], world)
    cpus = (each for node in nodes for each in _cpu(grid, node, cluster, seconds[node.name]))
    yield Family("node_cpu_seconds_total", "counter", tuple(cpus))
    yield from _memory(grid, cluster, _add_by_node(by_name["container_memory_working_set_bytes"], world))
    yield from _disk(grid, cluster)
    for direction in ("receive", "transmit"):
        series = tuple(_network(grid, node, direction, booted) for node in nodes)
        yield Family(f"node_network_{direction}_bytes_total", "counter", series)
    yield _boot_times(grid, nodes, booted)
    yield from _identities(grid, cluster)
    yield from _etcd(grid, nodes)


def _labels(node: Node) -> dict[str, str]:
    return {"job": "node-exporter", "instance": f"{node.address}:9100", "node": node.name}


def _add_by_node(containers: Family, world: Sequence[Obj]) -> dict[str, list[float]]:
    """Return the sum of the containers' samples on each node."""
    nodes = {identity(pod): pod["spec"]["nodeName"] for pod in world if pod["kind"] == "Pod"}
    sums: dict[str, list[float]] = {}
    for series in containers.series:
        node = nodes["Pod", series.labels["namespace"], series.labels["pod"]]
        totals = sums.setdefault(node, [0] * len(series.values))
        for place, value in enumerate(series.values):
            totals[place] += float(value or 0)
    return sums


def _cpu(grid: Grid, node: Node, cluster: Cluster, pod_seconds: Sequence[float]) -> Iterator[Series]:
    booted = parse_time(cluster.rebooted)
    cores = int(cluster.hardware.cpu)
    of_pods = [round(1000 * (after - before) / STEP_S) for before, after in pairwise(pod_seconds)]
    of_system = wave(grid, f"cpu/{node.name}", *_SYSTEM_MILLICORES[node.role])
    busy = [pods + system for pods, system in zip([of_pods[0], *of_pods], of_system, strict=True)]
    millicores = {mode: [value * share // 100 for value in busy] for mode, share in _MODES.items()}
    millicores["idle"] = [1000 * cores - sum(parts) for parts in zip(*millicores.values(), strict=True)]
    for mode, rates in millicores.items():
        of_one_core = hundredths([total // (10 * cores) for total in counter(grid, rates, booted)])
        for cpu in range(cores):
            yield Series(_labels(node) | {"cpu": str(cpu), "mode": mode}, of_one_core)


def _memory(grid: Grid, cluster: Cluster, pod_bytes: Mapping[str, Sequence[float]]) -> Iterator[Family]:
    size = int(cluster.hardware.memory.removesuffix("Ki")) * 1024
    nodes = cluster.nodes
    free = [[size - used for used in _used_memory(grid, node, pod_bytes[node.name])] for node in nodes]
    yield Family(
        "node_memory_MemTotal_bytes", "gauge", tuple(Series(_labels(node), constant(grid, size)) for node in nodes)
    )
    pairs = zip(nodes, free, strict=True)
    yield Family(
        "node_memory_MemAvailable_bytes", "gauge", tuple(Series(_labels(node), values) for node, values in pairs)
    )


def _used_memory(grid: Grid, node: Node, of_pods: Sequence[float]) -> list[int]:
    of_system = wave(grid, f"memory/{node.name}", *_SYSTEM_BYTES[node.role])
    return [round(pods) + system for pods, system in zip(of_pods, of_system, strict=True)]


def _disk(grid: Grid, cluster: Cluster) -> Iterator[Family]:
    size = int(cluster.hardware.ephemeral_storage.removesuffix("Mi")) * _MIB
    place = {"device": "/dev/nvme0n1p4", "fstype": "xfs", "mountpoint": "/var"}
    nodes = cluster.nodes
    sizes = tuple(Series(_labels(node) | place, constant(grid, size)) for node in nodes)
    yield Family("node_filesystem_size_bytes", "gauge", sizes)
    free = tuple(Series(_labels(node) | place, _filling(grid, node, size)) for node in nodes)
    yield Family("node_filesystem_avail_bytes", "gauge", free)


def _filling(grid: Grid, node: Node, size: int) -> list[int]:
    """Return the free space of a disk. Each worker has a replica of the photos, which grow by 2 GiB a day."""
    now = size * (985 if node.role == "control-plane" else 520 + number(f"disk/{node.name}", 50)) // 1000
    last = len(grid.times) - 1
    growth = 7 * _MIB if node.role == "worker" else 60_000
    return [now + (last - place) * growth for place in range(len(grid.times))]


def _network(grid: Grid, node: Node, direction: str, booted: datetime) -> Series:
    rates = wave(grid, f"network/{node.name}/{direction}", *_TRAFFIC[node.role])
    if node.role == "worker" and direction == "transmit":
        rates = at_night(grid, rates, 9_000_000)
    return Series(_labels(node) | {"device": "eno1"}, counter(grid, rates, booted))


def _boot_times(grid: Grid, nodes: tuple[Node, ...], booted: datetime) -> Family:
    now = int(booted.timestamp())
    values = switch(grid, now - 41 * 86400, now, booted)
    return Family("node_boot_time_seconds", "gauge", tuple(Series(_labels(node), values) for node in nodes))


def _identities(grid: Grid, cluster: Cluster) -> Iterator[Family]:
    hardware, kernel = cluster.hardware, cluster.software["kernelVersion"]
    cpu = {"cpu": "0", "core": "0", "package": "0", "family": hardware.cpu_family, "model": hardware.cpu_id}
    cpu |= {"model_name": hardware.cpu_model, "vendor": "GenuineIntel"}
    uname = {"sysname": "Linux", "machine": "x86_64", "release": kernel}
    board = {"system_vendor": hardware.vendor, "product_name": hardware.product}
    for name, labels in (("node_cpu_info", cpu), ("node_uname_info", uname), ("node_dmi_info", board)):
        own = (
            _labels(node) | labels | ({"nodename": node.name} if "release" in labels else {}) for node in cluster.nodes
        )
        yield Family(name, "gauge", tuple(Series(each, constant(grid, 1)) for each in own))


def _etcd(grid: Grid, nodes: tuple[Node, ...]) -> Iterator[Family]:
    members = [node for node in nodes if node.role == "control-plane"]
    labels = [{"job": "kube-etcd", "instance": f"{node.address}:2381", "node": node.name} for node in members]
    yield Family("etcd_server_has_leader", "gauge", tuple(Series(each, constant(grid, 1)) for each in labels))
    sizes = wave(grid, "etcd", 118 * _MIB, 131 * _MIB)
    yield Family("etcd_mvcc_db_total_size_in_bytes", "gauge", tuple(Series(each, sizes) for each in labels))
