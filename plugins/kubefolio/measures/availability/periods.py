"""Periods of an objective: windows, days and outages."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, datetime, timedelta
from math import floor
from typing import Protocol

from kubefolio.facts.metrics import Query
from kubefolio.facts.uptime import Timeline
from kubefolio.measures.base import DAY_MIN, Bounds
from kubefolio.support.frozen import frozen

SLACK_MIN = 5
"""Missing minutes that aren't worth a line on a page: a server restarts, a scrape is late."""
DAYS_SHOWN = 90
"""Including today."""


class Watched(Protocol):
    """What periods need to know of an `Objective`, which describes each of these."""

    @property
    def id(self) -> str: ...
    @property
    def target(self) -> float: ...
    @property
    def uptime(self) -> Query: ...
    @property
    def summarised(self) -> str: ...
    @property
    def places(self) -> str: ...
    @property
    def is_up_or_down(self) -> bool: ...


@frozen
class Window:
    """The last days of an objective."""

    objective: Watched
    days: int
    end: datetime
    share: float
    """The share of the observed time that was up."""
    measured_min: float
    first: datetime
    age: timedelta | None = None
    """How long ago the records begin, if it's judged on that time instead of all its days."""
    timeline: Timeline = ()
    """Empty for an older snapshot."""
    probed: int = 0
    left_out: int = 0
    """The numbers of public services with and without a probe, if any has none."""
    if_renamed: tuple[Bounds, ...] = ()
    """The availability of a new application with the past of each host that it may be a renaming of."""

    @property
    def judged_min(self) -> float:
        """Minutes that the verdict and the error budget are about."""
        return self.age / timedelta(minutes=1) if self.age else self.days * DAY_MIN

    @property
    def unobserved_min(self) -> float:
        """Minutes without data, among those that are judged."""
        return max(0.0, self.judged_min - self.measured_min)

    @property
    def bounds(self) -> Bounds:
        """The availability if every unobserved minute was down, and if every one was up."""
        minutes = self.measured_min + self.unobserved_min
        high = 1 - self.down_min / minutes
        low = high - self.unobserved_min / minutes
        return Bounds(round(max(0.0, low), 12), round(high, 12))

    @property
    def held_min(self) -> float:
        """Minutes since the first one with data."""
        return min((self.end - self.first).total_seconds() / 60, self.days * DAY_MIN)

    @property
    def is_short(self) -> bool:
        """Whether observation began later than the window."""
        return self.first - (self.end - timedelta(days=self.days)) > timedelta(minutes=1)

    @property
    def gap_min(self) -> float:
        """Minutes without data since the first one with data."""
        return max(0.0, self.held_min - self.measured_min)

    @property
    def down_min(self) -> float:
        """Minutes down; if half of it was up, a minute counts half."""
        return (1 - self.share) * self.measured_min

    @property
    def budget_min(self) -> float:
        """Minutes that the target allows to be down."""
        return self.judged_min * (1 - self.objective.target)

    @property
    def left_min(self) -> float:
        """Minutes of the error budget that are left; negative if more was used."""
        return round(self.budget_min - self.down_min, 6) or 0.0

    @property
    def shown_budget_min(self) -> int:
        """Whole minutes that the target allows to be down."""
        return floor(round(self.budget_min, 6))

    @property
    def shown_down_min(self) -> int:
        """Whole minutes down: never 0 after a failure, and on the same side of the budget as the exact number."""
        if self.left_min < 0:
            return max(round(self.down_min), self.shown_budget_min + 1)
        least = 1 if self.down_min else 0
        return max(least, min(round(self.down_min), self.shown_budget_min))

    @property
    def left_bounds(self) -> Bounds:
        """The minutes left if every unobserved minute was down, and if every one was up."""
        return Bounds(self.left_min - self.unobserved_min, self.left_min)


@frozen
class Day:
    """A day in UTC."""

    date: date
    minutes: int
    """Fewer for today."""
    measured_min: float
    share: float | None
    """The share that was up; None without data."""
    outage_min: int = 0
    """The minutes in which anything was down, if they're known."""
    is_doubtful: bool = False
    """Whether its downtime is only its share of failures that may all have been on other days."""

    @property
    def down_min(self) -> float:
        return 0.0 if self.share is None else (1 - self.share) * self.measured_min

    @property
    def gap_min(self) -> float:
        return max(0.0, self.minutes - self.measured_min)

    @property
    def is_gappy(self) -> bool:
        """Return whether so much data is missing that readers should know."""
        return self.gap_min > SLACK_MIN


@frozen
class Outage:
    """Minutes in which something was down, or without data."""

    start: datetime
    """The first minute down."""
    end: datetime
    """The first minute up again."""
    down_min: float
    """If half of it was up, a minute counts half; 0 without data."""
    places: tuple[str, ...] = ()
    """Addresses that were down, if known."""
    is_off: bool = False
    """Whether boot times show that the nodes were off."""
    pause_min: float = 0
    """The minutes between its parts, if several outages were merged."""
    may_be_longer: bool = False
    """Whether the minute before or after it is unobserved, as when it hasn't ended."""
    up_min: float = 0
    """The minutes in which everything was up, where only the share of failures is known, and not their time."""

    @property
    def minutes(self) -> float:
        """Return how long anything was down, or without data."""
        return (self.end - self.start) / timedelta(minutes=1) - self.pause_min - self.up_min

    @property
    def is_estimate(self) -> bool:
        """Return whether it happened at some unknown time between `start` and `end`."""
        return self.up_min > SLACK_MIN

    @property
    def is_measured(self) -> bool:
        """Return whether it was down, and not only without data."""
        return self.down_min > 0


def merge_outages(outages: Iterable[Outage]) -> list[Outage]:
    """Return outages, oldest first; two of a kind with at most five minutes between them count as one."""
    merged: list[Outage] = []
    for outage in sorted(outages, key=lambda outage: outage.start):
        last = merged[-1] if merged else None
        if last and last.is_measured == outage.is_measured and outage.start - last.end <= timedelta(minutes=SLACK_MIN):
            is_off = last.is_off or outage.is_off
            down_min = last.down_min + outage.down_min
            pause_min = last.pause_min + max(0, (outage.start - last.end) / timedelta(minutes=1))
            merged[-1] = Outage(last.start, outage.end, down_min, is_off=is_off, pause_min=pause_min)
        else:
            merged.append(outage)
    return merged
