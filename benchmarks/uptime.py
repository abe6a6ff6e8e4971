"""What remembering uptime saves: the samples that Prometheus reads."""

from __future__ import annotations

import json
from datetime import timedelta
from pathlib import Path

from msgspec.structs import replace

from benchmarks.table import Line, Report
from kubefolio.collect.recording.history import write_history
from kubefolio.collect.recording.recall import recall_uptime
from kubefolio.config.settings import Settings
from kubefolio.facts.factset import FactSet
from kubefolio.measures.availability import OBJECTIVES
from kubefolio.privacy.aliases import AliasSettings
from kubefolio.sources import prometheus
from kubefolio.support.problems import ignore
from tests.real.monitoring import DAY, HOUR, NOW, Front, series
from tests.real.servers.faults import Answer, Faults, Request
from tests.real.servers.httpserver import serving
from tests.real.servers.prometheus import running_prometheus

APPLICATIONS = 35
RETENTION_DAYS = 10
"""The default of kube-prometheus-stack."""
SAMPLES_AIM_PERCENT = 20


def measure_uptime(report: Report, folder: Path) -> None:
    """Add the line about uptime."""
    first, second = _count_samples(folder)
    report.hold(
        Line(
            "Samples read for availability a day later, compared with the first time",
            SAMPLES_AIM_PERCENT,
            100 * second / first,
            "%",
        ),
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
