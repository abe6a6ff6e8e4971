"""What remembering uptime costs: samples that Prometheus reads, and the size of a year's history."""

from __future__ import annotations

import json
from datetime import timedelta
from pathlib import Path
from statistics import fmean

from msgspec.structs import replace

from benchmarks.table import Line, Report
from examples.homelab.world.names import number
from kubefolio.config.settings import Settings
from kubefolio.facts.base import Origin, Reading, Untrusted
from kubefolio.facts.factset import FactSet
from kubefolio.facts.history import State, Values, add_state, encode_lines
from kubefolio.facts.metrics import Query
from kubefolio.facts.traffic import TRAFFIC, Served, Tally, Traffic
from kubefolio.facts.traffic_history import record_traffic
from kubefolio.facts.uptime import HostUptime, Span, Timeline, Uptime, combine, overlay, time_of
from kubefolio.facts.uptime_history import record_uptime
from kubefolio.measures.availability import OBJECTIVES
from kubefolio.pipeline.callbacks import ignore
from kubefolio.pipeline.history import read_example_history, write_history
from kubefolio.pipeline.memory import recall_uptime
from kubefolio.privacy.aliases import AliasSettings
from kubefolio.sources import prometheus
from tests.real.monitoring import DAY, END, HOUR, NOW, Front, series
from tests.real.servers.faults import Answer, Faults, Request
from tests.real.servers.httpserver import serving
from tests.real.servers.prometheus import running_prometheus

APPLICATIONS = 35
RETENTION_DAYS = 10
"""The default of kube-prometheus-stack."""
SAMPLES_AIM_PERCENT = 20
HISTORY_AIM_KB = 2000
WITH_TRAFFIC_AIM_KB = 2500


def measure_uptime(report: Report, folder: Path) -> None:
    """Add the lines about uptime."""
    first, second = _count_samples(folder)
    report.hold(
        Line(
            "Samples read for availability a day later, compared with the first time",
            SAMPLES_AIM_PERCENT,
            100 * second / first,
            "%",
        ),
        Line(f"A year of history for {APPLICATIONS} applications", HISTORY_AIM_KB, len(write_year()) / 1000, "kB"),
        Line("The same with the traffic of each", WITH_TRAFFIC_AIM_KB, len(write_year(has_traffic=True)) / 1000, "kB"),
    )


def _count_samples(folder: Path) -> list[int]:
    """Return how many samples Prometheus says it read, for two collections that are a day apart."""
    changes = {(RETENTION_DAYS + 1) * DAY: 1, 3 * DAY + HOUR: 0, 3 * DAY: 1}
    samples = [series("up", changes, job="apiserver")]
    samples += [series("probe_success", changes, instance=f"https://{app}.example.net") for app in range(APPLICATIONS)]
    settings = Settings(history=str(folder / "history.jsonl"), aliases=AliasSettings(key_file=str(folder / "key")))
    queries = tuple(objective.uptime for objective in OBJECTIVES)
    counts: list[int] = []

    def count(request: Request) -> Answer:
        answer: Answer = Front(server.url).answer(Request("GET", f"{request.path}&stats=all", {}))
        counts[-1] += json.loads(answer.body)["data"]["stats"]["samples"]["totalQueryableSamples"]
        return answer

    with (
        running_prometheus(folder / "prometheus", "".join(samples) + "# EOF\n") as server,
        serving(count, Faults()) as url,
    ):
        source = prometheus.PrometheusSettings(url=url, max_parallel=1)
        for now in (NOW - timedelta(days=1), NOW):
            counts.append(0)
            memory = recall_uptime(settings, ignore, FactSet())
            fields = prometheus.read(source, queries, now, ignore, memory=memory)
            write_history(settings.history, replace(FactSet(), **fields))
    return counts


def write_year(*, has_traffic: bool = False) -> bytes:
    """Return the example's history after a year: collected daily, and hourly in the two weeks that keep each hour.

    Every application is probed, and fails once a week. Every measure that isn't a whole number changes each time.
    """
    example = read_example_history()[-1]
    times = [*range(END - 365 * DAY, END - 14 * DAY, DAY), *range(END - 14 * DAY, END + 1, HOUR)]
    lines: list[State] = []
    last = State(time_of(times[0]))
    for now in times:
        uptime = _invent_uptime(now)
        recorded = dict(last.uptime or {})
        recorded |= record_uptime("probes", uptime, recorded)
        recorded |= record_uptime("api", Uptime(uptime.until, uptime.hosts[0].spans), recorded)
        measures = dict(example.measures or {})
        for name, value in measures.items():
            if isinstance(value, float):
                measures[name] = round(value + number(f"{name} {now}", 10**5) / 10**6, 6)
        down: Values = {uptime.until.date().isoformat(): now % 7}
        traffic = (last.traffic or {}) | _invent_traffic(now, last) if has_traffic else None
        state = replace(example, at=uptime.until, measures=measures, down=down, uptime=recorded, traffic=traffic)
        lines = add_state(lines, last, state)
        last = state
    return encode_lines(lines)


def _invent_traffic(now: int, last: State) -> Values:
    """Return the history's entries for yesterday, on which each application had up to a million requests."""
    day = time_of(now - DAY).date()
    served = []
    for application in range(APPLICATIONS):
        requests = number(f"{application} {day}", 10**6)
        tally = Tally(day, requests, requests // 500, requests, requests * 0.0423)
        served.append(Served((), f"{application:010x}", (tally,)))
    traffic = Traffic(("Traefik",), ((day, DAY),), tuple(served), "0123456789")
    result = replace(Query(TRAFFIC, "").answered(()), traffic=traffic)
    return record_traffic(Reading((result,), Origin("prometheus", "")), last) or {}


def _invent_uptime(now: int) -> Uptime:
    """Return yesterday and today."""
    today = now // DAY
    whole = (Span((today - 1) * DAY, (today + 1) * DAY, 1.0),)
    hosts = []
    for application in range(APPLICATIONS):
        spans: Timeline = whole
        for day in (today - 1, today):
            if (day + application) % 7 == 0:
                start = day * DAY + number(f"{application} {day}", DAY - HOUR)
                spans = overlay(spans, (Span(start, start + 12, 0.0),))
        hosts.append(HostUptime(Untrusted(""), f"{application:010x}", spans))
    return Uptime(time_of(now), combine((host.spans for host in hosts), fmean), hosts=tuple(hosts))
