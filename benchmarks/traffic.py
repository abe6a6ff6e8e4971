"""What traffic adds to reading Prometheus, once the history has the earlier days: `python -m benchmarks.traffic`."""

from __future__ import annotations

import tempfile
import time
from datetime import datetime, timedelta
from pathlib import Path
from typing import NamedTuple

from benchmarks.costs import take_turns
from benchmarks.facts import NOW, read_objects
from benchmarks.figures import Figure
from benchmarks.metrics import list_series
from benchmarks.query_costs import Server
from benchmarks.remote_write import serving_series
from benchmarks.table import Line, Report, share
from benchmarks.world import build_world
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import Query
from kubefolio.facts.past.uptime_history import Memory
from kubefolio.facts.traffic import NO_TRAFFIC, Traffic
from kubefolio.measures import QUERIES
from kubefolio.sources import prometheus
from kubefolio.support.problems import ignore

APPLICATIONS = 1000
FEW = 30
AIM_PERCENT = 10
_INTERVAL_S = 1800
"""cAdvisor is scraped three times as often. At 30 s, a week of so many applications would be a billion samples."""


class _Reading(NamedTuple):
    cpu_s: float
    """Of Prometheus and of kubefolio together."""
    queries: float
    traffic: Traffic


def measure_traffic(report: Report, folder: Path, rounds: int) -> None:
    """Add the lines about traffic."""
    series = list_series(APPLICATIONS, interval_s=_INTERVAL_S)
    with serving_series(folder / "prometheus", series) as server:
        yesterday = NOW - timedelta(days=1)
        few = read_objects(build_world(FEW))
        of_few = _read(server, NOW, (), few, _read(server, yesterday, (), few).traffic)
        cluster = read_objects(build_world(APPLICATIONS))
        known = _read(server, yesterday, (), cluster).traffic
        today = _read(server, NOW, (), cluster, known).traffic
        readings = [
            lambda: _read(server, NOW, QUERIES, None),
            lambda: _read(server, NOW, (), cluster, known),
            lambda: _read(server, NOW, (), cluster, today),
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


def _read(
    server: Server, now: datetime, queries: tuple[Query, ...], cluster: FactSet | None, known: Traffic = NO_TRAFFIC
) -> _Reading:
    """Read Prometheus once. Without a cluster, no traffic is asked for."""
    source = prometheus.PrometheusSettings(url=server.url, timeout_s=600)
    cpu_before = server.count_cpu_s()
    began = time.process_time()
    fields = prometheus.read(source, queries, now, ignore, cluster=cluster, memory=Memory(traffic=known))
    own_cpu_s = time.process_time() - began
    cpu_after = server.count_cpu_s()
    traffic = next((result.traffic for result in fields["queries"].known if result.traffic), known)
    return _Reading(own_cpu_s + cpu_after - cpu_before, len(server.take_queries()), traffic)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="kubefolio-benchmarks-") as scratch:
        measure_traffic(Report(), Path(scratch), rounds=3)
