"""Availability in the snapshots of earlier releases: uptime, downtime, time without data, and error budgets."""

from __future__ import annotations

from datetime import datetime, timedelta

import msgspec
import pytest

from kubefolio.facts.base import Missing, Origin, Reading, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import Point, Query, QueryResult, Series
from kubefolio.measures import measure_all
from kubefolio.measures.availability import OBJECTIVES, Window, list_days, list_outages, read_window
from kubefolio.measures.availability.summaries import RecordedQueries
from kubefolio.measures.availability.wording import describe_coverage
from kubefolio.measures.base import describe_minutes
from tests.scenarios import scenario
from tests.scenarios.moments import NOW

API = OBJECTIVES[1]
RECORDED = RecordedQueries(API)
MIDNIGHT = NOW.replace(hour=0, minute=0, second=0)


def facts(*answers: tuple[Query, tuple[tuple[datetime, float], ...] | Missing]) -> FactSet:
    """Return facts with these query results, each with one series."""
    results = [
        QueryResult(
            query.id,
            query.promql,
            values
            if isinstance(values, Missing)
            else (Series((), tuple(Point(at, value) for at, value in values)),) * bool(values),
            query.step_s,
            query.window_s,
            (),
        )
        for query, values in answers
    ]
    return msgspec.structs.replace(FactSet(), queries=Reading(tuple(results), Origin("prometheus", "/", NOW)))


def thirty(share: float, minutes: float, first: datetime) -> FactSet:
    return facts(
        (RECORDED.share(30), ((NOW, share),)),
        (RECORDED.minutes(30), ((NOW, minutes),)),
        (RECORDED.since, ((NOW, first.timestamp()),)),
    )


def window(share: float, minutes: float, first: datetime) -> Window:
    return read_window(thirty(share, minutes, first), API, 30)


def test_a_complete_window_has_no_note() -> None:
    whole = window(0.999, 43200, NOW - timedelta(days=90))
    assert (whole.down_min, whole.budget_min, whole.left_min) == pytest.approx((43.2, 43.2, 0.0))
    assert (whole.gap_min, whole.is_short, describe_coverage(whole)) == (0, False, "")


def test_time_without_data_is_neither_up_nor_down_and_is_reported() -> None:
    dark = window(1.0, 43200 - 135, NOW - timedelta(days=90))
    assert (dark.down_min, dark.gap_min) == pytest.approx((0, 135))
    assert (
        describe_coverage(dark)
        == "No data for 2\u00a0h 15\u00a0min, so it was up between 99.68% and 100% of the 30 days."
    )


def test_data_shorter_than_the_window_is_reported() -> None:
    short = window(0.5, 1440 * 12.5, NOW - timedelta(days=12.5))
    assert short.down_min == pytest.approx(720 * 12.5)
    assert short.gap_min == 0
    assert (
        describe_coverage(short)
        == "No data for 17\u00a0d 12\u00a0h, so it was up between 20.83% and 79.17% of the 30 days."
    )


def test_an_exceeded_budget_is_negative() -> None:
    measured = measure_all(thirty(0.998, 43200, NOW - timedelta(days=90)))
    assert measured["api.error_budget.30d"].value == pytest.approx(-43.2)
    assert measured["api.error_budget.30d"].text == "-43.2\u00a0min"
    assert measured["api.availability.30d"].text == "99.80%"


def test_the_note_of_a_measure_is_part_of_the_measurement() -> None:
    measured = measure_all(thirty(1.0, 1440, NOW - timedelta(days=1)))
    assert measured["api.availability.30d"].note.startswith("No data for 29\u00a0d,")
    assert measured["api.availability.90d"].note == ""


@pytest.mark.parametrize("lost", range(3))
def test_one_missing_query_result_makes_the_window_missing(lost: int) -> None:
    reason = Missing("Prometheus answered HTTP 503 Service Unavailable", "failed")
    queries = (RECORDED.share(30), RECORDED.minutes(30), RECORDED.since)
    world = facts(*((query, reason if place == lost else ((NOW, 1.0),)) for place, query in enumerate(queries)))
    assert attempt(lambda: read_window(world, API, 30)) == reason
    assert measure_all(world)["api.error_budget.30d"].value == reason


@pytest.mark.parametrize("first", [-1e300, 0.0, 1e300])
def test_an_invalid_first_minute_is_ignored(first: float) -> None:
    world = facts(
        (RECORDED.share(30), ((NOW, 1.0),)), (RECORDED.minutes(30), ((NOW, 1.0),)), (RECORDED.since, ((NOW, first),))
    )
    found = read_window(world, API, 30)
    assert NOW - timedelta(days=30) <= found.first <= NOW


@pytest.mark.parametrize(
    ("minutes", "words"),
    [
        (0, "0\u00a0min"),
        (0.4, "0.4\u00a0min"),
        (45, "45\u00a0min"),
        (60, "1\u00a0h"),
        (135, "2\u00a0h 15\u00a0min"),
        (1440 * 3 + 61, "3\u00a0d 1\u00a0h"),
    ],
)
def test_duration_is_formatted(minutes: float, words: str) -> None:
    assert describe_minutes(minutes) == words


def test_days_are_in_utc_and_today_is_partial() -> None:
    ends = (MIDNIGHT - timedelta(days=1), MIDNIGHT)
    world = facts(
        (RECORDED.each_day, ((ends[0], 0.5), (ends[1], 1.0))),
        (RECORDED.each_day_minutes, ((ends[0], 720.0), (ends[1], 1441.0))),
        (RECORDED.by_minute, minutes((MIDNIGHT, MIDNIGHT, 0.0), (at(0, 1), at(0, 1), 1.0), (NOW, NOW, 0.0))),
    )
    days = list_days(world, API)
    assert len(days) == 90
    assert [day.date for day in days[-3:]] == [(MIDNIGHT - timedelta(days=back)).date() for back in (2, 1, 0)]
    assert (days[0].share, days[0].gap_min, days[0].down_min) == (None, 1440, 0)
    assert (days[-3].share, days[-3].down_min, days[-3].gap_min) == (0.5, 360, 720)
    assert (days[-2].share, days[-2].down_min, days[-2].is_gappy) == (1.0, 0, False)
    assert (days[-1].minutes, days[-1].measured_min, days[-1].share) == ((NOW - MIDNIGHT).total_seconds() / 60, 2, 0.5)


def test_no_data_means_no_days() -> None:
    world = facts((RECORDED.each_day, ()), (RECORDED.each_day_minutes, ()), (RECORDED.by_minute, ()))
    assert attempt(lambda: list_days(world, API)) == Missing("Prometheus has no such series", "absent")


def at(hour: int, minute: int = 0, *, back: int = 0) -> datetime:
    return MIDNIGHT + timedelta(days=-back, hours=hour, minutes=minute)


def minutes(*runs: tuple[datetime, datetime, float]) -> tuple[tuple[datetime, float], ...]:
    """Return the first and the last minute of each run, like the Prometheus source."""
    return tuple((moment, share) for first, last, share in runs for moment in (first, last))


def list_spans(*runs: tuple[datetime, datetime, float]) -> list[tuple[datetime, datetime, float]]:
    world = facts((RECORDED.by_minute, minutes(*runs, (at(0, 1), NOW, 1.0))))
    return [(one.start, one.end, one.down_min) for one in list_outages(world, API)]


def test_outages_start_and_end_by_the_minute() -> None:
    spans = list_spans((at(0, 1, back=9), at(3, 9, back=9), 1.0), (at(3, 10, back=9), at(3, 39, back=9), 0.5),
                       (at(3, 40, back=9), at(0, 0, back=8), 1.0))  # fmt: skip
    assert spans == [(at(3, 10, back=9), at(3, 40, back=9), 15.0)]


def test_an_outage_over_midnight_with_a_minute_up_is_one() -> None:
    spans = list_spans((at(0, 1, back=3), at(23, 49, back=3), 1.0), (at(23, 50, back=3), at(0, 4, back=2), 0.0),
                       (at(0, 5, back=2), at(0, 5, back=2), 1.0), (at(0, 6, back=2), at(0, 9, back=2), 0.0),
                       (at(0, 10, back=2), at(0, back=1), 1.0))  # fmt: skip
    assert spans == [(at(23, 50, back=3), at(0, 10, back=2), 19.0)]


@pytest.mark.parametrize(
    ("last", "first", "span"),
    [
        (at(6, back=5), at(8, 25, back=5), (at(6, 1, back=5), at(8, 25, back=5))),
        (at(23, back=5), at(5, back=4), (at(23, 1, back=5), at(5, back=4))),
        (at(23, back=5), at(0, 1, back=2), (at(23, 1, back=5), at(0, 1, back=4))),
        (at(0, back=5), at(5, back=3), (at(0, 1, back=3), at(5, back=3))),
    ],
    ids=["within a day", "over midnight", "to midnight", "from midnight"],
)
def test_time_without_data_is_no_downtime_and_days_that_were_up_are_not_in_it(
    last: datetime, first: datetime, span: tuple[datetime, datetime]
) -> None:
    start, end = (moment.replace(hour=0, minute=1) for moment in (last - timedelta(minutes=1), first))
    whole = first.replace(hour=0, minute=0) + timedelta(days=1)
    assert list_spans((start, last, 1.0), (max(first, end), whole, 1.0)) == [(*span, 0.0)]


def test_missing_days_have_a_reason() -> None:
    assert isinstance(attempt(lambda: list_days(scenario("missing"), API)), Missing)


def test_unobserved_minutes_may_have_used_up_the_error_budget():
    budget = measure_all(thirty(1.0, 43_200 - 100, NOW - timedelta(days=40)))["api.error_budget.30d"]
    assert budget.bounds == pytest.approx((43.2 - 100, 43.2))
    assert budget.decide(lambda minutes: minutes >= 0) is None
