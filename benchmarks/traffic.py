"""What traffic adds to reading Prometheus, once the history has the earlier days: `python -m benchmarks.traffic`."""

from __future__ import annotations

import tempfile
import time
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from itertools import chain
from pathlib import Path
from typing import NamedTuple

from benchmarks.costs import take_turns
from benchmarks.facts import read_objects
from benchmarks.figures import Figure
from benchmarks.metrics import HOUR_S, POD_INTERVAL_S, list_series
from benchmarks.remote_write import Curve, Series, count_work, serving_series
from benchmarks.table import Line, Report, share
from benchmarks.world import build_objects, name_of
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import Query
from kubefolio.facts.past.uptime_history import Memory
from kubefolio.facts.traffic import NO_TRAFFIC, Traffic
from kubefolio.measures import QUERIES
from kubefolio.pipeline.callbacks import ignore
from kubefolio.sources import prometheus

APPLICATIONS = 1000
FEW = 30
AIM_PERCENT = 10
_DAYS = 8
_ANSWERS = (("GET", 200), ("POST", 200), ("GET", 404))
"""Each route has a series for each of these. Every tenth has server errors too."""


class _Reading(NamedTuple):
    cpu_s: float
    """Of Prometheus and of kubefolio together."""
    queries: float
    traffic: Traffic


def measure_traffic(report: Report, folder: Path, rounds: int) -> None:
    """Add the lines about traffic."""
    now = datetime.now(UTC)
    now_s = round(now.timestamp())
    series = chain(_list_traefik_series(now_s), list_series(APPLICATIONS, now_s, pods=1))
    with serving_series(folder / "prometheus", series) as url:
        yesterday = now - timedelta(days=1)
        few = _build_cluster(FEW)
        of_few = _read(url, now, (), few, _read(url, yesterday, (), few).traffic)
        cluster = _build_cluster(APPLICATIONS)
        known = _read(url, yesterday, (), cluster).traffic
        today = _read(url, now, (), cluster, known).traffic
        readings = [
            lambda: _read(url, now, QUERIES, None),
            lambda: _read(url, now, (), cluster, known),
            lambda: _read(url, now, (), cluster, today),
        ]
        others_only, new_day, same_day = take_turns(readings, rounds)
    if len(same_day[0].traffic.served) != APPLICATIONS:
        raise ValueError("not every application has traffic")
    without, new_day_s, same_day_s = (
        Figure(tuple(reading.cpu_s for reading in runs)) for runs in (others_only, new_day, same_day)
    )
    report.say(f"without {without.show('s', 2)}, new day {new_day_s.show('s', 2)}, same day {same_day_s.show('s', 2)}")
    what = f"Traffic of {APPLICATIONS:,} applications"
    report.hold(
        share(f"{what}, added to reading Prometheus on the same day: CPU", AIM_PERCENT, same_day_s, without),
        share(f"{what}, added to reading Prometheus on a new day: CPU", AIM_PERCENT, new_day_s, without),
        Line(f"{what}, for a new day, compared with {FEW}", of_few.queries, new_day[0].queries, "queries"),
    )


def _build_cluster(applications: int) -> FactSet:
    return read_objects(item for number in range(applications) for item in build_objects(number))


def _list_traefik_series(now: int) -> Iterator[Series]:
    """Yield Traefik's series. Its counters have a sample as often as those of pods."""
    start = now - _DAYS * 24 * HOUR_S
    times = tuple(range(start, now, POD_INTERVAL_S))
    target = {"job": "traefik", "instance": "10.0.0.1:9100"}
    yield Series("traefik_config_reloads_total", target, tuple(range(start, now, 240)))
    for metric in ("traefik_router_requests_total", "traefik_router_request_duration_seconds_sum"):
        for number in range(APPLICATIONS):
            service = f"{name_of(number)}-{name_of(number)}-http-80@kubernetesgateway"
            for method, code in _ANSWERS if number % 10 else (*_ANSWERS, ("GET", 502)):
                labels = target | {"service": service, "protocol": "http", "method": method, "code": str(code)}
                yield Series(metric, labels, times, Curve(0, per_second=1))


def _read(
    url: str, now: datetime, queries: tuple[Query, ...], cluster: FactSet | None, known: Traffic = NO_TRAFFIC
) -> _Reading:
    """Read Prometheus once. Without a cluster, no traffic is asked for."""
    source = prometheus.PrometheusSettings(url=url, timeout_s=600)
    cpu_before, queries_before = count_work(url)
    began = time.process_time()
    fields = prometheus.read(source, queries, now, ignore, cluster=cluster, memory=Memory(traffic=known))
    own_cpu_s = time.process_time() - began
    cpu_after, queries_after = count_work(url)
    traffic = next((result.traffic for result in fields["queries"].known if result.traffic), known)
    return _Reading(own_cpu_s + cpu_after - cpu_before, queries_after - queries_before, traffic)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="kubefolio-benchmarks-") as scratch:
        measure_traffic(Report(), Path(scratch), rounds=3)
