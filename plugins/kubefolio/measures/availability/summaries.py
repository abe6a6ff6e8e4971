"""Availability in the snapshots of 0.1.0 and 1.0.0: sums for windows and days, and the minutes of bad days only."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import cached_property
from itertools import pairwise, starmap

from kubefolio.facts.base import Missing, NotReadError
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import NO_SERIES, NOT_A_SHARE, SEVERAL_SERIES, Query
from kubefolio.measures.availability.periods import DAYS_SHOWN, SLACK_MIN, Day, Outage, Watched, Window, merge_outages
from kubefolio.measures.base import DAY_MIN
from kubefolio.measures.promql import answer, known_answer, latest
from kubefolio.support.arithmetic import exact_sum
from kubefolio.support.frozen import frozen

DAY_S = 86400
_LONGEST_DAYS = 90


class SummaryQueries:
    """The queries that these snapshots have for an objective."""

    id: str
    places: str
    summarised: str = ""
    """The query for the share that's up."""

    def share(self, days: int) -> Query:
        """Query for the availability in a window."""
        return Query(f"{self.id}.availability.{days}d", f"avg_over_time(({self.summarised})[{days}d:1m])")

    def minutes(self, days: int) -> Query:
        """Query for the measured minutes of a window."""
        return Query(f"{self.id}.measured.{days}d", f"count_over_time(({self.summarised})[{days * DAY_S - 1}s:1m])")

    @cached_property
    def since(self) -> Query:
        """Query for the first minute with data, as Unix time."""
        return Query(f"{self.id}.since", f"min_over_time(timestamp({self.summarised})[{_LONGEST_DAYS}d:1m])")

    @cached_property
    def each_day(self) -> Query:
        """Query for the availability on each whole day, in UTC."""
        return self._of_days("days", "avg_over_time")

    @cached_property
    def each_day_minutes(self) -> Query:
        """Query for the measured minutes of each whole day."""
        return self._of_days("days.measured", "count_over_time")

    @cached_property
    def by_minute(self) -> Query:
        """Query for each minute of today, and of the days that are incomplete or had an outage."""
        return Query(f"{self.id}.by_minute", self.summarised, days=self._incomplete)

    @cached_property
    def failed(self) -> Query:
        """Query for the addresses that were down in these minutes."""
        return Query(f"{self.id}.failed", self.places, ("instance",), days=self._incomplete)

    @property
    def _incomplete(self) -> tuple[tuple[str, float], ...]:
        return ((self.each_day.id, 1.0), (self.each_day_minutes.id, DAY_MIN - SLACK_MIN))

    def _of_days(self, name: str, function: str) -> Query:
        promql = f"{function}(({self.summarised})[{DAY_S - 1}s:1m])"  # Prometheus 2 counts both ends of a whole day
        return Query(f"{self.id}.{name}", promql, (), (DAYS_SHOWN - 2) * DAY_S, DAY_S, aligned=True)


class RecordedQueries(SummaryQueries):
    """Those of one objective."""

    def __init__(self, objective: Watched) -> None:
        self.id = objective.id
        self.places = objective.places
        self.summarised = objective.summarised


def read_window(facts: FactSet, objective: Watched, days: int) -> Window:
    """Return the last days of an objective, or raise NotReadError."""
    queries = RecordedQueries(objective)
    recorded_days = min(days, _LONGEST_DAYS)
    share = latest(facts, queries.share(recorded_days))
    if not 0 <= share <= 1:
        raise NotReadError(NOT_A_SHARE)
    minutes = latest(facts, queries.minutes(recorded_days))
    since = latest(facts, queries.since)
    last = max(_points(facts, queries.share(recorded_days)))
    first = max(last.timestamp() - days * DAY_S, min(since, last.timestamp()))
    return Window(objective, days, last, share, minutes, datetime.fromtimestamp(first, UTC))


def list_days(facts: FactSet, objective: Watched) -> tuple[Day, ...]:
    """Return the last days, oldest first, including today."""
    queries = RecordedQueries(objective)
    shares = _points(facts, queries.each_day)
    minutes = _points(facts, queries.each_day_minutes)
    runs = _list_runs(facts, queries.by_minute)
    if not (shares or runs):
        raise NotReadError(NO_SERIES)
    now = facts.queries.origin.observed_at or max((*shares, *(run.end for run in runs)))
    midnight = now.replace(hour=0, minute=0, second=0, microsecond=0)
    days = []
    for back in reversed(range(DAYS_SHOWN - 1)):
        end = midnight - timedelta(days=back)
        measured = min(minutes.get(end, 0.0), DAY_MIN)
        days.append(Day((end - timedelta(days=1)).date(), DAY_MIN, measured, shares.get(end)))
    today = [((run.end - max(run.start, midnight + _MINUTE)).total_seconds() / 60, run.share) for run in runs]
    today = [(length, share) for length, share in today if length > 0]
    measured = exact_sum(length for length, _ in today)
    share = exact_sum(length * share for length, share in today) / measured if measured else None
    return (*days, Day(midnight.date(), round((now - midnight).total_seconds() / 60), measured, share))


def _points(facts: FactSet, query: Query) -> dict[datetime, float]:
    answered = known_answer(facts, query).known
    if len(answered) > 1:
        raise NotReadError(SEVERAL_SERIES)
    return {point.at.astimezone(UTC): point.value for series in answered for point in series.points}


_MINUTE = timedelta(minutes=1)


@frozen
class Run:
    """Consecutive minutes with the same availability."""

    start: datetime
    end: datetime
    share: float


def _list_runs(facts: FactSet, query: Query) -> tuple[Run, ...]:
    points = [point for series in known_answer(facts, query).known for point in series.points]
    pairs = zip(points[::2], points[1::2], strict=False)
    return tuple(Run(first.at.astimezone(UTC), last.at.astimezone(UTC) + _MINUTE, first.value) for first, last in pairs)


def list_outages(facts: FactSet, objective: Watched) -> tuple[Outage, ...]:
    """Return the outages, and the times without data, oldest first.

    Two outages with less than five minutes between them count as one. Days without any data aren't listed.
    """
    runs = _list_runs(facts, RecordedQueries(objective).by_minute)
    if not runs:
        return ()
    now = (facts.queries.origin.observed_at or runs[-1].end).astimezone(UTC)
    outages = [
        Outage(run.start, run.end, (1 - run.share) * _minutes(run.start, run.end)) for run in runs if run.share < 1
    ]
    end = now.replace(second=0, microsecond=0) + _MINUTE
    gaps = starmap(_find_gap, pairwise((*runs, Run(end, end, 1))))
    outages += [Outage(*gap, 0) for gap in gaps if gap]
    return tuple(replace(outage, places=_list_places(facts, objective, outage)) for outage in merge_outages(outages))


def _minutes(start: datetime, end: datetime) -> float:
    return (end - start).total_seconds() / 60


def _find_gap(before: Run, after: Run) -> tuple[datetime, datetime] | None:
    """Return the time without data between two runs; days in between that were up aren't queried."""
    start = before.end
    end = after.start
    first, last = (at.replace(hour=0, minute=0) + _MINUTE for at in (start, end))
    if start == first and end > start:  # the day before was measured to its end
        start = last
    if end == last and start < end:
        end = first + timedelta(days=1)
    return (start, end) if _minutes(start, end) > SLACK_MIN else None


def _list_places(facts: FactSet, objective: Watched, outage: Outage) -> tuple[str, ...]:
    failed = answer(facts, RecordedQueries(objective).failed) if objective.places and outage.is_measured else NO_SERIES
    if isinstance(failed, Missing) or isinstance(failed.series, Missing):
        return ()
    return tuple(
        str(series.labels[0][1])
        for series in failed.series
        if series.labels and any(outage.start <= point.at < outage.end for point in series.points)
    )
