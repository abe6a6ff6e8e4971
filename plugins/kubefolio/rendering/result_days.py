"""The last 30 days of a result, from its recorded minutes or requests, else from the builds of each day.

Uptime, the success rate of requests and response time are judged for every day, and up to five minutes without data are
ignored. Other measures must meet the target in every reading of a day. The evidence page counts the days on which the
target was reached.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from kubefolio.claims import ClaimResult
from kubefolio.claims.check import decide, list_targets
from kubefolio.claims.expectation import Answer, build_test, parse_terms
from kubefolio.claims.ledger import Claim
from kubefolio.facts.base import Missing
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.past.day_ranges import DayRange, has_ranges, recall_range
from kubefolio.facts.past.history import State
from kubefolio.measures.base import Bounds, ListDays, Measure, Measurement, format_value
from kubefolio.measures.days import find_range
from kubefolio.measures.part_and_total import name_failures, split_total
from kubefolio.rendering.components.diagnosis import NO_DATA
from kubefolio.rendering.components.sparkline import EDGE, HEIGHT
from kubefolio.support.frozen import frozen
from kubefolio.support.language import mark, tr, trn

DAYS = 30
_TODAY = DAYS - 1


@frozen
class Days:
    """A chart that is 29 wide and 30 high, with one step for each day."""

    path: str
    target_heights: list[int]
    description: str
    summary: str
    """On how many days the target was met, of those on record."""
    misses: str = ""
    """On how many days it was missed; empty if no day's value was off target."""


class _Tally(NamedTuple):
    """How many days are on record, and how they did against the target."""

    days: int
    met: int
    missed: int
    doubtful: int
    unknown: int


def read_days(verdict: ClaimResult, past: Iterable[State]) -> Days | None:
    """Return a chart of each day's worst value, and how often the target was met; None for text or without a past."""
    taken = verdict.taken
    if not (taken and taken.observed_at) or taken.measure.unit == "text" or verdict.claim.lacks_direction:
        return None
    first_day = taken.observed_at.toordinal() - _TODAY
    if verdict.claim.expects_all:
        return _read_days_of_all(verdict, taken, first_day, tuple(past))
    # Uptime and traffic have records of whole days. Other measures are only known from what each build saw.
    ranges = _list_own_ranges(taken.list_days, first_day) if taken.list_days else _list_ranges(taken, first_day, past)
    return _chart_days(verdict, taken, ranges)


def _read_days_of_all(verdict: ClaimResult, part: Measurement, first_day: int, past: Sequence[State]) -> Days | None:
    """Return the chart of a part's share of its total. Each day is judged by the total that it had."""
    part_name, total_name = split_total(verdict.claim.measure)
    if not total_name or parse_measure_name(total_name).cluster != parse_measure_name(part_name).cluster:
        return None
    # If today's total isn't known, the history still has the earlier ones.
    total = part.total or Measurement(replace(part.measure, id=total_name), Missing(NO_DATA), ())
    parts = _list_ranges(part, first_day, past)
    totals = _list_ranges(total, first_day, past)
    if failures_name := name_failures(part.measure):
        recorded = Measurement(replace(part.measure, id=failures_name), Missing(NO_DATA), ())
        for day, failures in _list_ranges(recorded, first_day, past).items():
            totals[day] = _cover_failures(totals[day], parts[day], failures)
    shares = {day: _divide(seen, totals.get(day, DayRange())) for day, seen in parts.items()}
    as_share = replace(part, measure=replace(part.measure, unit="ratio"), list_days=None)
    return _chart_days(replace(verdict, claim=replace(verdict.claim, expect="== 100 %")), as_share, shares)


def _cover_failures(total: DayRange, part: DayRange, failures: DayRange) -> DayRange:
    """Return a day's total with what failed outside of applications, like `claims.totals.cover_failures`."""
    if not (_has_value(total) and _has_value(part) and failures.most > 0):
        return total
    least = max(total.least, part.least + failures.least)
    most = max(total.most, part.most + failures.most)
    return DayRange(least, most, total.low + least - total.least, total.high + most - total.most)


def _divide(part: DayRange, total: DayRange) -> DayRange:
    """Return a day's shares. The history doesn't say which values came together, so the bounds allow for any."""
    if not (_has_value(part) and _has_value(total)) or total.most <= 0:
        return DayRange()
    ends = ((part.least, total.least), (part.most, total.most))
    shares = [count / whole for count, whole in ends if whole > 0]
    if total.low <= 0:  # one build saw no total, which doesn't undo what the others saw
        return DayRange(min(shares), max(shares))
    return DayRange(min(shares), max(shares), part.low / total.high, part.high / total.low)


def _chart_days(verdict: ClaimResult, taken: Measurement, ranges: Mapping[int, DayRange]) -> Days | None:
    claim = verdict.claim
    unit = taken.measure.unit
    with_value = {day: seen for day, seen in ranges.items() if _has_value(seen)}
    is_on_target = build_test(parse_terms(claim.expect), unit, claim.tolerance)
    values = {day: _pick_worst(seen, is_on_target, claim) for day, seen in with_value.items() if day >= 0}
    if not values.keys() - {_TODAY}:
        return None

    on_target = {day: is_on_target(value) is True for day, value in values.items()}
    tally = _count_days(verdict, taken, ranges, on_target)
    targets = list_targets(claim, unit)
    drawn = [*values.values(), *targets]
    heights = _scale(drawn, bottom=min(drawn) if unit == "ratio" else min(0, *drawn))
    least = format_value(min(values.values()), unit)
    most = format_value(max(values.values()), unit)
    is_lower_better = parse_terms(claim.expect)[0].operator in ("<", "<=")
    summary, misses = _describe_tally(verdict, taken, tally, worst=most if is_lower_better else least)
    return Days(
        path=_draw({day: heights[value] for day, value in sorted(values.items())}),
        target_heights=[heights[target] for target in targets],
        description=tr("From {least} to {most}", least=least, most=most),
        summary=summary,
        misses=misses,
    )


def _has_value(seen: DayRange) -> bool:
    return seen.least <= seen.most


def _count_days(
    verdict: ClaimResult, taken: Measurement, ranges: Mapping[int, DayRange], on_target: Mapping[int, bool]
) -> _Tally:
    """Count the chart's days since the first value, by whether they met the target.

    `on_target` takes each day's worst value as exact. A day is only met or missed if its margin of error allows no
    other answer. It's doubtful if a build saw a value off target, but too inexact to be sure.
    """
    is_of_builds = not taken.list_days
    met: set[int] = set()
    missed: set[int] = set()
    doubtful: set[int] = set()
    for day, is_on_target in on_target.items():
        answer = _decide_day(verdict.claim, taken.measure, ranges[day])
        if answer is False:
            missed.add(day)
        elif answer and is_on_target:
            met.add(day)
        elif is_of_builds and not is_on_target:
            doubtful.add(day)
    # This build is one of today's, so today can't be better than its verdict.
    if is_of_builds and verdict.outcome != "holds":
        met.discard(_TODAY)
    if is_of_builds and verdict.outcome == "fails":
        missed.add(_TODAY)
        doubtful.discard(_TODAY)
    first_with_value = min(day for day, seen in ranges.items() if _has_value(seen))
    days = sum(day >= max(0, first_with_value) for day in ranges)
    unknown = days - len(met) - len(missed) - len(doubtful)
    return _Tally(days, len(met), len(missed), len(doubtful), unknown)


def _describe_tally(verdict: ClaimResult, taken: Measurement, tally: _Tally, worst: str) -> tuple[str, str]:
    """Return words for the days that met the target, and for those that missed it."""
    is_of_builds = not taken.list_days
    summary = _summarise(tally.met, tally.days, tally.unknown, is_of_builds=is_of_builds)
    if not is_of_builds and taken.age and tally.met == tally.days:  # its first day and today are only parts of a day
        summary = tr("reached on every day so far")
    misses = _describe_misses(tally.missed, tally.doubtful, tally.days, is_of_builds=is_of_builds)
    if misses and verdict.outcome == "holds":
        form = mark("met now, but {missed}") if is_of_builds else mark("met overall, but {missed}")
        misses = tr(form, missed=misses)
    if not is_of_builds and verdict.outcome == "fails" and tally.missed:  # one day can be enough to miss a month
        summary = tr("{reached}; worst day {value}", reached=summary, value=worst)
        misses = tr("{reached}; worst day {value}", reached=misses, value=worst)
    return summary, misses


def _list_own_ranges(list_days: ListDays, first_day: int) -> dict[int, DayRange]:
    """Return each day's own value. Days between the recorded ones aren't known."""
    days = {day.toordinal() - first_day: own for day, own in list_days().items()}
    ranges = dict.fromkeys(range(min(days, default=0), max(days, default=0)), DayRange())
    for day, own in days.items():
        ranges[day] = DayRange(own.value, own.value, *(own.bounds or (own.value, own.value)))
    return ranges


def _list_ranges(taken: Measurement, first_day: int, past: Iterable[State]) -> dict[int, DayRange]:
    """Return what was seen on each day up to today. Days before the chart have negative numbers."""
    name = parse_measure_name(taken.measure.id).in_cluster
    ranges = {_TODAY: find_range(taken)}
    for state in past:
        day = state.at.toordinal() - first_day
        is_complete = has_ranges(state, state.at)
        is_carried_over = bool(state.ranges) and not is_complete  # its collection took no measures
        if day > _TODAY or is_carried_over:
            continue
        seen = recall_range(state, name)
        if taken.measure.window and not is_complete:  # it's not known how much of the window had data
            seen = DayRange(seen.least, seen.most)
        ranges[day] = seen.widen(ranges.get(day, seen))
    return ranges


def _pick_worst(seen: DayRange, is_on_target: Callable[[float], Answer], claim: Claim) -> float:
    """Return the end of a day's range that misses the target, else the one that's closer to missing it."""
    ends = (seen.most, seen.least) if parse_terms(claim.expect)[0].operator in ("<", "<=") else (seen.least, seen.most)
    return next((value for value in ends if is_on_target(value) is not True), ends[0])


def _decide_day(claim: Claim, measure: Measure, seen: DayRange) -> bool | None:
    """Return whether a day met the target wherever its values lay within their bounds; None if we can't tell."""
    return decide(claim, Measurement(measure, seen.least, (), bounds=Bounds(seen.low, seen.high)))


def _summarise(met: int, days: int, unknown: int, *, is_of_builds: bool) -> str:
    if is_of_builds:
        reached = tr("reached on {met} of {days} days checked", met=met, days=days)
    else:
        reached = tr("reached on {met} of {days} days", met=met, days=days)
    if not unknown:
        return reached
    return trn("{reached}, {count} not known", "{reached}, {count} not known", unknown, reached=reached)


def _describe_misses(missed: int, doubtful: int, days: int, *, is_of_builds: bool) -> str:
    """Return words like `missed on 2 days`. A doubtful day's value was off target, but too inexact for a verdict."""
    if not missed:
        return trn("perhaps missed on {count} day", "perhaps missed on {count} days", doubtful) if doubtful else ""
    words = trn("missed on {count} day", "missed on {count} days", missed)
    if is_of_builds and days < DAYS:
        words = tr("missed on {count} of the {days} days with a record", count=missed, days=days)
    return tr("{missed}, and perhaps on {count} more", missed=words, count=doubtful) if doubtful else words


def _scale(values: list[float], bottom: float) -> dict[float, int]:
    """Return the distance of each value from the top of the chart."""
    top = max(values)
    span = (top - bottom) or 1
    return {value: EDGE + round((top - value) / span * (HEIGHT - 2 * EDGE)) for value in values}


def _draw(heights: Mapping[int, int]) -> str:
    """Return an SVG path that has gaps for days without a value. A single day is a dot."""
    return "".join(f"L{day} {y}" if day - 1 in heights else f"M{day} {y}h0" for day, y in heights.items())
