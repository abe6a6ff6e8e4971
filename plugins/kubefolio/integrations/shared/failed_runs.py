"""Find the runs of a backup tool that have failed since its last success."""

from collections import defaultdict
from collections.abc import Hashable, Iterable
from datetime import datetime
from typing import NamedTuple, Protocol


class _Run(Protocol):
    @property
    def series(self) -> Hashable:
        """Return what it has in common with the runs whose success makes up for its failure."""

    @property
    def ended_at(self) -> datetime | None: ...
    @property
    def succeeded(self) -> bool: ...


class Streak[R](NamedTuple):
    """The failed runs with which a series ends."""

    first: R
    last: R
    since: datetime
    until: datetime


def list_streaks[R: _Run](runs: Iterable[R]) -> list[Streak[R]]:
    """Return a streak for each series whose last run failed. Runs that haven't ended change nothing."""
    ended = [(run.ended_at, run) for run in runs if run.ended_at]
    ended.sort(key=lambda entry: (entry[0], entry[1].succeeded))
    failures = defaultdict[Hashable, list[tuple[datetime, R]]](list)
    for ended_at, run in ended:
        if run.succeeded:
            failures.pop(run.series, None)
        else:
            failures[run.series].append((ended_at, run))
    streaks = []
    for failed in failures.values():
        since, first = failed[0]
        until, last = failed[-1]
        streaks.append(Streak(first, last, since, until))
    return streaks


def keep_streaks[R: _Run](runs: Iterable[R]) -> list[R]:
    """Return only the runs that `list_streaks` needs. A cluster can have thousands, nearly all of them successes."""
    kept: list[R] = []
    for streak in list_streaks(runs):
        kept.extend(dict.fromkeys((streak.first, streak.last)))
    return kept
