"""Metrics for the results of projects, and the counters that show the protections at work."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import accumulate

from examples.homelab.world.curves import Grid, constant, wave
from examples.homelab.world.names import Obj, identity
from examples.homelab.world.series import Family, Series

_BOUNCER = "crowdsec_cloudflare_worker_bouncer"
_AGENT = {"job": "crowdsec-agent", "namespace": "crowdsec"}
_LATENCY_NS = {"read": (600_000, 1_900_000), "write": (2_400_000, 6_500_000)}


def result_families(grid: Grid, world: Sequence[Obj]) -> Iterator[Family]:
    """Yield the metrics of these objects' databases, and of the kubelets, Prometheus, Longhorn and the protections."""
    yield from _databases(grid, [item for item in world if item["kind"] == "Cluster"])
    yield from _protections(grid)
    yield from _durations(grid, "kubelet_pod_start_total_duration_seconds", {"job": "kubelet"}, (5_000, 14_000))
    handler = {"job": "prometheus", "handler": "/api/v1/query_range"}
    yield from _durations(grid, "prometheus_http_request_duration_seconds", handler, (40, 260))
    volume = {"job": "longhorn-backend", "volume": "pvc-busiest"}
    for way, (low, high) in _LATENCY_NS.items():
        yield Family(f"longhorn_volume_{way}_latency", "gauge", (Series(volume, wave(grid, way, low, high)),))
        yield Family(f"longhorn_volume_{way}_iops", "gauge", (Series(volume, wave(grid, f"iops/{way}", 4, 90)),))


def _count(grid: Grid, name: str, labels: dict[str, str], low: int, high: int) -> Family:
    """Return a counter that rises by so much with each sample."""
    return Family(name, "counter", (Series(labels, list(accumulate(wave(grid, name, low, high)))),))


def _protections(grid: Grid) -> Iterator[Family]:
    inbound = {"job": "ztunnel", "reporter": "destination", "connection_security_policy": "mutual_tls"}
    yield _count(grid, "istio_tcp_connections_opened_total", inbound, 40, 320)
    yield _count(grid, "cilium_drop_count_total", {"job": "cilium-agent", "reason": "Policy denied"}, 0, 4)
    yield _count(grid, "cs_parser_hits_total", _AGENT, 20, 200)
    blocked = list(accumulate(wave(grid, "blocked", 0, 3)))
    yield Family(f"{_BOUNCER}_blocked_requests", "gauge", (Series({"job": "bouncer", "remediation": "ban"}, blocked),))
    yield Family("cs_info", "gauge", (Series(_AGENT, constant(grid, 1)),))


def _durations(grid: Grid, name: str, labels: dict[str, str], milliseconds: tuple[int, int]) -> Iterator[Family]:
    """Yield the sum and the count of a histogram with one observation for each sample."""
    seconds = [f"{total / 1000:.3f}" for total in accumulate(wave(grid, name, *milliseconds))]
    yield Family(f"{name}_sum", "gauge", (Series(labels, seconds),))
    yield Family(f"{name}_count", "gauge", (Series(labels, range(1, len(seconds) + 1)),))


def _databases(grid: Grid, clusters: Sequence[Obj]) -> Iterator[Family]:
    in_recovery, receiving, lag = [], [], []
    for cluster in clusters:
        _, namespace, name = identity(cluster)
        numbers = range(1, cluster["spec"].get("instances", 1) + 1)
        primary, *replicas = ({"namespace": namespace, "pod": f"{name}-{number}"} for number in numbers)
        in_recovery.append(Series(primary, constant(grid, 0)))
        for replica in replicas:
            in_recovery.append(Series(replica, constant(grid, 1)))
            receiving.append(Series(replica, constant(grid, 1)))
            seconds = [f"0.{value:03d}" for value in wave(grid, f"lag/{name}", 1, 180)]
            lag.append(Series(primary | {"application_name": replica["pod"]}, seconds))
    yield Family("cnpg_pg_replication_in_recovery", "gauge", tuple(in_recovery))
    yield Family("cnpg_pg_replication_is_wal_receiver_up", "gauge", tuple(receiving))
    yield Family("cnpg_pg_stat_replication_replay_lag_seconds", "gauge", tuple(lag))
