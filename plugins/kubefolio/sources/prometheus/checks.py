"""Count the requests that probes sent."""

from kubefolio.facts.metrics import Query
from kubefolio.facts.series import PROBE_LABELS
from kubefolio.facts.traffic import TRAFFIC
from kubefolio.facts.uptime import time_of
from kubefolio.sources.prometheus.probes import PublicServices, parse_probe
from kubefolio.sources.prometheus.store import MetricStore, ask_whole

_PROBE = tuple(label for labels in PROBE_LABELS.values() for label in labels)
_CHECKS = (
    "count_over_time(probe_success[{minutes}m])",
    "increase(gatus_results_total[{minutes}m])",
    "count_over_time(gatus_results_endpoint_success[{minutes}m:1m])",
    "count_over_time(monitor_status[{minutes}m:1m])",
)
"""Without a counter, it's the default of one a minute."""


def count_checks(store: MetricStore, services: PublicServices, minutes: range) -> list[tuple[set[str], float]]:
    """Return the hosts that each probe may watch, and its checks in some minutes; or raise QueryError."""
    counts = (checks.format(minutes=len(minutes)) for checks in _CHECKS)
    promql = " or ".join(f"sum by ({', '.join(_PROBE)}) ({count})" for count in counts)
    answer = ask_whole(store, Query(TRAFFIC, promql, _PROBE), time_of(minutes.stop))
    return [
        (set(services.list_hosts(parse_probe(series.labels))), series.points[0].value)
        for series in answer
        if series.points
    ]
