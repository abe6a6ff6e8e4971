"""The CPU time that Prometheus spends on one reading by this checkout, compared with one by an earlier commit."""

from __future__ import annotations

import sys
import time
from collections.abc import Sequence
from functools import partial
from pathlib import Path

from benchmarks.costs import measure, take_turns
from benchmarks.figures import Figure
from benchmarks.metrics import HOUR_S, count_nodes, list_series
from benchmarks.remote_write import count_work, serving_series
from benchmarks.table import Report, share
from tests.installing import ROOT

CPU_AIM = 100
"""The target, as a percentage of the CPU time that the earlier commit costs Prometheus."""


def measure_readings(sources: Sequence[Path], applications: int, folder: Path, rounds: int) -> list[Figure]:
    """Let the versions in these checkouts read one Prometheus in turns. Return its CPU seconds for each version."""
    now = int(time.time()) // HOUR_S * HOUR_S  # so the steps of a range meet samples, whether it's aligned or not
    with serving_series(folder / "prometheus", list_series(applications, now)) as url:
        readings = [partial(_measure_reading, source, url, now, applications) for source in sources]
        return [Figure(tuple(seconds)) for seconds in take_turns(readings, rounds)]


def hold_usage(report: Report, commit: str, applications: int, ours: Figure, theirs: Figure) -> None:
    """Add the line about Prometheus' CPU time."""
    report.say(f"Prometheus' CPU: this checkout {ours.show('s', 2)}, `{commit}` {theirs.show('s', 2)}")
    what = f"Read the usage of {applications:,} applications: Prometheus' CPU"
    report.hold(share(f"{what}, against our commit `{commit}`", CPU_AIM, ours, theirs))


def _measure_reading(source: Path, url: str, now: int, applications: int) -> float:
    """Return the CPU seconds that Prometheus spends on one reading by the version in a checkout."""
    numbers = map(str, (now, applications, count_nodes(applications)))
    command = [sys.executable, "-m", "benchmarks.read_usage", url, *numbers]
    before_s, _ = count_work(url)
    try:
        measure(command, ROOT, {"PYTHONPATH": str(source / "plugins")})
    except SystemExit as error:
        raise SystemExit(f"The version in {source} couldn't read the usage:\n{error}") from error
    after_s, _ = count_work(url)
    return after_s - before_s
