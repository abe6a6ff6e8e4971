"""Keep a server's answers about the past, for as long as it has that same past.

A URL doesn't identify a server: a port-forward can lead to another one, samples can arrive late, and retention deletes
them. So each collection asks for a few sums at each midnight of the week, and at its ends. An answer's file is named
after the sums around its period, and after today's date, so that a change between two sums is seen on the next day.
"""

import time
from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime, timedelta
from hashlib import sha256
from pathlib import Path

from kubefolio.facts.metrics import Point, Query
from kubefolio.support.frozen import frozen
from kubefolio.support.git_ignore import ignore_folder

BLOCK_S = 4 * 3600
"""A period whose answer is kept begins and ends at a multiple of this."""
_DAY_S = 86400
_LATE = timedelta(minutes=15)
"""Samples can arrive this late."""
_METRICS = (
    "scrape_duration_seconds",
    "node_cpu_seconds_total",
    "node_memory_MemAvailable_bytes",
    "container_cpu_usage_seconds_total",
    "container_memory_working_set_bytes",
    "kube_pod_container_status_restarts_total",
)
_SUMS = " or ".join(f'label_replace(sum({metric}), "metric", "{metric}", "", "")' for metric in _METRICS)
CHECKSUMS = Query("checksums", _SUMS, ("metric",))


def round_down(at: datetime, step_s: int) -> datetime:
    """Return the last multiple of a step that isn't after a time."""
    return datetime.fromtimestamp(at.timestamp() // step_s * step_s, at.tzinfo)


def find_settled_time(now: datetime) -> datetime:
    """Return the end of the last block whose samples have all arrived."""
    return round_down(now - _LATE, BLOCK_S)


def list_multiples(start: datetime, end: datetime, step_s: int) -> list[datetime]:
    """Return the multiples of a step from one time to another, the latest first."""
    step = timedelta(seconds=step_s)
    last = round_down(end, step_s)
    return [last - steps * step for steps in range((last - start) // step + 1)]


def list_checked_times(now: datetime) -> list[datetime]:
    """Return the times at which to ask for `CHECKSUMS`. A range query would have the server read the whole week."""
    first = round_down(now - timedelta(days=7), BLOCK_S)
    last = find_settled_time(now)
    return sorted({first, *list_multiples(first, last, _DAY_S), last})


@frozen
class KeptAnswers:
    """The files with one server's answers. They have private names."""

    folder: Path
    source: str
    """Tells the server and the cluster from others."""
    checksums: Sequence[Point]
    """The points of `CHECKSUMS`, in order of time."""

    def locate(self, query: Query, start: datetime, end: datetime) -> Path | None:
        """Return the file for the answer about a period; None if the answer can't be used again."""
        before = [point.at for point in self.checksums if point.at <= start]
        after = [point.at for point in self.checksums if point.at >= end]
        if not before or not after or start.timestamp() % BLOCK_S or end.timestamp() % BLOCK_S:
            return None
        around = [point for point in self.checksums if before[-1] <= point.at <= after[0]]
        key = (self.source, after[-1].date(), query, start, end, around)
        return self.folder / f"{sha256(ascii(key).encode()).hexdigest()[:32]}.answer"


def prepare_folder(folder: Path) -> None:
    """Make the folder for kept answers, where that's possible, and delete those of earlier days."""
    with suppress(OSError):
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        ignore_folder(folder)  # the cache may be inside a repository
        for file in folder.glob("*.answer"):
            if file.stat().st_mtime < time.time() - _DAY_S:
                file.unlink()
