"""On how many days a result was reached, from collections that went through a history."""

from datetime import timedelta

import pytest

from kubefolio.claims import check_claims
from kubefolio.claims.ledger import Claim, Ledger
from kubefolio.facts.base import Missing, Origin
from kubefolio.facts.past.history import State, add_state, unfold
from kubefolio.facts.past.history_file import decode_lines, encode_lines
from kubefolio.measures.base import Bounds, Measure, Measurement, Windowed
from kubefolio.measures.days import record_ranges
from kubefolio.rendering.result_days import read_days
from kubefolio.support.problems import Place
from tests.scenarios.moments import NOW

NOON = NOW.replace(hour=12)
MEASURE = Measure("up", "Up", "", lambda _: 1, "ratio", window="7d")
CLAIM = Claim("up", "Up", Place("a.md", 1), "up", ">= 99 %")


def measure(value=1.0, **fields):
    return Measurement(MEASURE, value, (Origin("prometheus", "", NOON),), **fields)


GOOD = measure()
UNREAD = measure(Missing("no answer", "failed"))


def read(days, today=GOOD):
    """Return the chart after these days' collections. The first is so old that one line of it is kept."""
    lines: list[State] = []
    for age, collections in zip(range(len(days), 0, -1), days, strict=True):
        for hour, taken in enumerate(collections):
            at = NOON - timedelta(days=age) + timedelta(hours=hour)
            *_, last = None, *unfold(lines)
            values = {} if isinstance(taken.value, Missing) else {"up": taken.value}
            state = State(at, measures=values, ranges=record_ranges({"up": taken}, values, at, last))
            lines = add_state(lines, last or State(at), state)
    (verdict,) = check_claims(Ledger((CLAIM,)), {"up": today})
    return read_days(verdict, unfold(decode_lines(encode_lines(lines), "history")))


@pytest.mark.parametrize(
    ("day", "summary"),
    [
        ([GOOD, GOOD], "reached on 20 of 20 days checked"),
        ([measure(0.5), GOOD], "reached on 19 of 20 days checked"),
        ([measure(0.5), UNREAD], "reached on 19 of 20 days checked"),
        ([measure(bounds=Bounds(0.995, 1))], "reached on 20 of 20 days checked"),
        ([measure(bounds=Bounds(0.9, 1)), GOOD], "reached on 19 of 20 days checked, 1 not known"),
        ([measure(covered=timedelta(days=6))], "reached on 19 of 20 days checked, 1 not known"),
        ([UNREAD, GOOD], "reached on 19 of 20 days checked, 1 not known"),
        ([], "reached on 19 of 19 days checked"),
    ],
)
def test_a_day_is_reached_only_if_each_collection_met_the_target(day, summary):
    assert read([[GOOD], day, *[[GOOD]] * 17]).summary == summary


def test_a_bad_day_stays_when_today_cannot_be_measured():
    assert read([[measure(0.5)]], today=UNREAD).summary == "reached on 0 of 2 days checked, 1 not known"


def test_an_older_history_does_not_say_whether_a_window_had_data():
    past = [State(NOON - timedelta(days=age), measures={"up": value}) for age, value in ((2, 0.5), (1, 1.0))]
    (verdict,) = check_claims(Ledger((CLAIM,)), {"up": GOOD})
    assert read_days(verdict, past).summary == "reached on 1 of 3 days checked, 1 not known"


@pytest.mark.parametrize(
    ("shares", "fields", "summary"),
    [
        ([1, 1, 1], {}, "reached on 3 of 3 days"),
        ([1, 1, 1], {"age": timedelta(days=1.5)}, "reached on every day so far"),
        ([1, None, 1], {}, "reached on 2 of 3 days, 1 not known"),
        ([1, 0.5, 1], {"value": 0.8}, "reached on 2 of 3 days; worst day 50%"),
    ],
)
def test_recorded_days_count_without_any_earlier_build(shares, fields, summary):
    dated = {NOON.date() - timedelta(days=age): share for age, share in enumerate(reversed(shares))}
    days = {day: Windowed(share, None, "") for day, share in dated.items() if share}
    (verdict,) = check_claims(Ledger((CLAIM,)), {"up": measure(list_days=lambda: days, **fields)})
    assert read_days(verdict, ()).summary == summary


BAD = measure(0.5)
DOUBTFUL = measure(0.5, bounds=Bounds(0.5, 1))


@pytest.mark.parametrize(
    ("days", "today", "misses"),
    [
        ([GOOD, UNREAD], GOOD, ""),
        ([GOOD, BAD], GOOD, "met now, but missed on 1 of the 3 days with a record"),
        ([BAD], UNREAD, "missed on 1 of the 2 days with a record"),
        ([BAD, *[GOOD] * 28], BAD, "missed on 2 days"),
        ([DOUBTFUL], GOOD, "met now, but perhaps missed on 1 day"),
        ([DOUBTFUL], BAD, "missed on 1 of the 2 days with a record, and perhaps on 1 more"),
    ],
)
def test_a_row_only_counts_the_days_that_were_off_target(days, today, misses):
    assert read([[day] for day in days], today).misses == misses


def test_today_is_not_both_missed_and_unknown():
    claim = Claim("up", "Up", Place("a.md", 1), "up", "!= 50 %")
    past = []
    for hours, value in ((24, 1.0), (2, 0.4), (1, 0.6)):
        at = NOON - timedelta(hours=hours)
        ranges = record_ranges({"up": measure(value)}, {"up": value}, at, None)
        past.append(State(at, measures={"up": value}, ranges=ranges))
    (verdict,) = check_claims(Ledger((claim,)), {"up": measure(0.5)})
    days = read_days(verdict, past)
    assert days.misses == "missed on 1 of the 2 days with a record"
    assert days.summary == "reached on 1 of 2 days checked"


def count(name, value):
    return Measurement(Measure(name, name, "", lambda _: value), value, (Origin("kubernetes", "", NOON),))


@pytest.mark.parametrize(
    ("earlier", "today", "summary", "misses"),
    [
        ([(2, 2), (3, 3)], (4, 4), "reached on 3 of 3 days checked", ""),
        ([(7, 8), (7, 7)], (7, 7), "reached on 2 of 3 days checked", "met now, but missed on 1 of the 3 days"),
        ([(1, 1), (0, 0)], (1, 1), "reached on 2 of 3 days checked, 1 not known", ""),
        ([(7, 8), (8, 8)], (8, Missing("no answer", "failed")), "reached on 1 of 3 days", "missed on 1 of the 3"),
    ],
)
def test_each_day_of_all_is_judged_by_its_own_total(earlier, today, summary, misses):
    past = [
        State(NOON - timedelta(days=len(earlier) - index), measures={"a.part": part, "a.total": total})
        for index, (part, total) in enumerate(earlier)
    ]
    measured = {"a.part": count("a.part", today[0]), "a.total": count("a.total", today[1])}
    claim = Claim("a", "A", Place("a.md", 1), "a.part/a.total", "all")
    (verdict,) = check_claims(Ledger((claim,)), measured)
    days = read_days(verdict, past)
    assert days.summary.startswith(summary)
    assert days.misses.startswith(misses)
    assert bool(days.misses) == bool(misses)


def test_a_day_on_which_a_folder_failed_stays_missed():
    well = {"applications.healthy": 7, "applications.total": 7, "applications.degraded": 0}
    yesterday = State(NOON - timedelta(days=1), measures=well | {"applications.degraded": 1})
    claim = Claim("a", "A", Place("a.md", 1), "applications.healthy/applications.total", "all")
    (verdict,) = check_claims(Ledger((claim,)), {name: count(name, value) for name, value in well.items()})
    assert read_days(verdict, [yesterday]).misses.startswith("met now, but missed on 1 of the 2 days")


@pytest.mark.parametrize(("part", "total"), [("7 7 -inf inf", "8 8 -inf inf"), ("0 7 0 7", "0 8 0 8")])
def test_a_build_without_a_total_does_not_hide_a_miss_of_the_same_day(part, total):
    yesterday = NOON - timedelta(days=1)
    ranges = {"day": yesterday.date().isoformat(), "a.part": part, "a.total": total}
    claim = Claim("a", "A", Place("a.md", 1), "a.part/a.total", "all")
    (verdict,) = check_claims(Ledger((claim,)), {"a.part": count("a.part", 8), "a.total": count("a.total", 8)})
    days = read_days(verdict, [State(yesterday, measures={}, ranges=ranges)])
    assert days.description == "From 87.5% to 100%"
    assert days.misses.startswith("met now, but ")
