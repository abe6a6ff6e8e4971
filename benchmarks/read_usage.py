"""Read Prometheus in rounds, as the builder of a private site does, in a process that `benchmarks.usage` starts.

Earlier commits run this module too, so it only imports what they have.
"""

from __future__ import annotations

import inspect
import re
import resource
import sys
import time
from collections.abc import Iterable, Iterator
from datetime import timedelta
from pathlib import Path
from typing import Any, NamedTuple

import msgspec

from benchmarks.facts import NOW, read_objects
from benchmarks.query_costs import QueryCost, Server
from benchmarks.world import build_world, count_nodes
from kubefolio.collect.recording.history import write_uptime
from kubefolio.collect.recording.recall import recall_uptime
from kubefolio.collect.recording.traffic import keep_traffic
from kubefolio.config.settings import Settings
from kubefolio.facts.base import Missing
from kubefolio.facts.metrics import QueryResult
from kubefolio.measures import QUERIES
from kubefolio.model.zones import locate
from kubefolio.privacy.aliases import AliasSettings, read_key
from kubefolio.sources import prometheus
from kubefolio.support.problems import ignore

ROUND_S = 900
_HAS_CACHE = "cache_dir" in inspect.signature(prometheus.read).parameters
_USAGE = re.compile(r"\b(container_(cpu|memory)|node_(cpu_seconds|memory|filesystem)|kubelet_volume|kube_pod)_")
"""A query that names such a metric is a usage query."""


class Round(NamedTuple):
    """What one reading cost."""

    cpu_s: float
    """That of Prometheus."""
    own_cpu_s: float
    memory_mb: float
    """Our peak so far."""
    queries: list[QueryCost]
    faults: list[str]
    """A sentence for each answer that is lacking."""


def read_rounds(server: Server, applications: int, later_rounds: int, folder: Path) -> Iterator[Round]:
    """Ask all queries every 15 minutes, with a history and a cache in a folder. Stop after a round with faults."""
    world = list(build_world(applications))
    aliases = AliasSettings(key_file=str(folder / "key"))
    read_key(aliases, ignore)  # a deployed builder has one, and the history needs it to recall uptime
    settings = Settings(edition="private", history=str(folder / "history.jsonl"), aliases=aliases)
    source = prometheus.PrometheusSettings(url=server.url, timeout_s=server.timeout_s)
    cache: dict[str, Any] = {"cache_dir": folder / "answers"} if _HAS_CACHE else {}
    if not _HAS_CACHE:
        later_rounds = min(later_rounds, 2)  # they all cost the same
    for number in range(1 + later_rounds):
        now = NOW + timedelta(seconds=number * ROUND_S)
        cluster = read_objects(world, now)
        memory = recall_uptime(settings, ignore, cluster)
        before_s = server.count_cpu_s()
        own_before_s = time.process_time()
        fields = prometheus.read(source, QUERIES, now, ignore, cluster=locate(cluster), memory=memory, **cache)
        own_cpu_s = time.process_time() - own_before_s
        memory_mb = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * 1024 / 1e6
        facts = msgspec.structs.replace(cluster, **fields)
        faults = list(list_faults(facts.queries.known, applications, count_nodes(applications)))
        yield Round(server.count_cpu_s() - before_s, own_cpu_s, memory_mb, server.take_queries(), faults)
        if faults:
            return
        keep_traffic(settings, facts)
        write_uptime(settings.history, facts)


def list_faults(results: Iterable[QueryResult], applications: int, nodes: int) -> Iterator[str]:
    """Yield a sentence for each query that failed, each empty usage query, and each chart that lacks series."""
    counts = {}
    for result in results:
        is_usage = bool(_USAGE.search(result.promql))
        counts[result.id] = 0 if isinstance(result.series, Missing) else len(result.series)
        if isinstance(result.series, Missing) and result.series.cause == "failed":
            yield f"The query {result.id} failed: {result.series.missing} {result.detail}".strip()
        elif is_usage and not counts[result.id]:
            yield f"The query {result.id} has no series. Correct it, or add its metrics to benchmarks/metrics.py"
    charts = {"workload.cpu": applications, "workload.memory": applications, "node.cpu": nodes, "node.memory": nodes}
    for name, expected in charts.items():
        if counts.get(name, 0) < expected:
            yield f"The query {name} has {counts.get(name, 0)} series instead of {expected}"


def _main() -> None:
    _, url, query_log, timeout_s, applications, later_rounds, result = sys.argv
    server = Server(url, Path(query_log), float(timeout_s))
    rounds = read_rounds(server, int(applications), int(later_rounds), Path(result).parent)
    Path(result).write_bytes(msgspec.json.encode(list(rounds)))


if __name__ == "__main__":
    _main()
