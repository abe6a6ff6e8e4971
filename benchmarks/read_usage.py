"""Read Prometheus once, as a build does: `python -m benchmarks.read_usage URL TIME APPLICATIONS NODES`.

Earlier commits run this module too, so it only imports what they have.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime

from benchmarks.facts import read_objects
from benchmarks.world import build_world
from kubefolio.facts.base import Missing
from kubefolio.facts.metrics import QueryResult
from kubefolio.measures import QUERIES
from kubefolio.model.zones import locate
from kubefolio.sources import prometheus

_USAGE = re.compile(r"\b(container_(cpu|memory)|node_(cpu_seconds|memory|filesystem)|kubelet_volume|kube_pod)_")
"""A query that names such a metric is a usage query."""


def read_usage(url: str, now: int, applications: int, nodes: int) -> None:
    """Ask all queries, with the cluster's facts at hand. Exit with an error if an answer is lacking."""
    cluster = locate(read_objects(build_world(applications, nodes)))
    settings = prometheus.PrometheusSettings(url=url, timeout_s=600)
    at = datetime.fromtimestamp(now, UTC)
    fields = prometheus.read(settings, QUERIES, at, lambda _: None, cluster=cluster)
    if faults := list(list_faults(fields["queries"].known, applications, nodes)):
        raise SystemExit("\n".join(faults))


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


if __name__ == "__main__":
    read_usage(sys.argv[1], *map(int, sys.argv[2:]))
