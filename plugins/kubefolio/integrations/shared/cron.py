"""Read a cron schedule in the dialect of the tool that runs it.

The standard is that of robfig/cron 3, which CronJobs use. Its steps restart with each hour or day, a day of the month
beside a weekday means either of them, and 7 is no weekday. A tool's module says how its own dialect differs.

Libraries disagree about a step such as `*/2` in one field of days beside a choice in the other, so that isn't read.
"""

import re
from bisect import bisect_left
from calendar import monthrange
from datetime import date, datetime, timedelta
from functools import lru_cache
from itertools import pairwise, product
from typing import NamedTuple

from kubefolio.support.arithmetic import exact_sum
from kubefolio.support.frozen import frozen

_SHORTHANDS = {
    "@hourly": "0 * * * *",
    "@daily": "0 0 * * *",
    "@midnight": "0 0 * * *",
    "@weekly": "0 0 * * 0",
    "@monthly": "0 0 1 * *",
    "@yearly": "0 0 1 1 *",
    "@annually": "0 0 1 1 *",
}
_CHOSEN = "H"
"""A field whose one value the tool chooses, and keeps."""
_ZONE = re.compile(r"(?:CRON_)?TZ=(\S+)\s+")
_RANGE = re.compile(r"(?:[*?]|(?P<first>\w{1,9})(?:-(?P<last>\w{1,9}))?)(?:/(?P<step>\d{1,9}))?", re.ASCII)
_RELATIVE_DAY = re.compile(r"l|[0-9]{1,2}w")
_RELATIVE_WEEKDAY = re.compile(r"([0-7]|sun|mon|tue|wed|thu|fri|sat)(#?l|#[1-5])")
_AMOUNT = re.compile(r"(\d{1,6}(?:\.\d*)?|\.\d+)(h|ms|m|s|us|µs|ns)", re.ASCII)
_DURATION = re.compile(f"(?:{_AMOUNT.pattern}){{1,7}}", re.ASCII)
_UNIT_S = {"h": 3600, "m": 60, "s": 1, "ms": 1e-3, "us": 1e-6, "µs": 1e-6, "ns": 1e-9}
_WEEK = 7
_SATURDAY = 6
_DAY_MINUTES = 24 * 60
_CALENDAR = range(2001, 2042)
"""Has each kind of year, with the years that follow it."""
_ZONE_MINUTES = 14 * 60
"""The most that a clock is ahead of UTC, or behind it."""


@frozen
class Dialect:
    """How a tool's schedules differ from a CronJob's."""

    has_seconds: bool = False
    """Whether the first field is for seconds even if there are only five: the weekday is the optional one."""
    has_zone_prefix: bool = True
    has_intervals: bool = True
    """Whether it takes `@every 90m`."""
    has_chosen_fields: bool = False
    """Whether a field can be `H`."""
    has_relative_days: bool = False
    """Whether it takes `L` and `15W` as days of the month, and `7`, `5L` and `5#2` as weekdays."""
    shorthands: tuple[tuple[str, str], ...] = ()
    """Its own, each with five fields that may be `H`."""


STANDARD = Dialect()


class _Unit(NamedTuple):
    values: range
    names: tuple[str, ...] = ()


_MINUTES = _Unit(range(60))
_HOURS = _Unit(range(24))
_DAYS = _Unit(range(1, 32))
_MONTHS = _Unit(range(1, 13), ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"))
_WEEKDAYS = _Unit(range(_WEEK), ("sun", "mon", "tue", "wed", "thu", "fri", "sat"))
_WEEKDAYS_TO_SUNDAY = _WEEKDAYS._replace(values=range(_WEEK + 1))


class Field(NamedTuple):
    """The values of one field of a schedule."""

    values: tuple[int, ...]
    """Sorted."""
    is_any: bool = False
    """Whether it's written as `*`."""
    is_chosen: bool = False
    """Whether the tool chooses the value, so that the one in `values` is only an example."""
    relative: tuple[str, ...] = ()
    """Days that depend on the month, such as `l` for its last."""


class Timetable(NamedTuple):
    """A schedule that goes by the clock and the calendar."""

    seconds: Field
    minutes: Field
    hours: Field
    days: Field
    months: Field
    weekdays: Field
    """Sunday is 0."""


def split_zone(schedule: str) -> tuple[str, str]:
    """Return the time zone in a schedule's prefix, if it has one, and the rest."""
    prefix = _ZONE.match(schedule)
    return (prefix[1], schedule[prefix.end() :]) if prefix else ("", schedule)


def parse_go_duration(text: str) -> timedelta | None:
    """Return a duration such as `1h30m` in whole seconds; None if it isn't one."""
    if not _DURATION.fullmatch(text):
        return None
    seconds = exact_sum(float(amount) * _UNIT_S[unit] for amount, unit in _AMOUNT.findall(text))
    return timedelta(seconds=int(seconds))


@lru_cache(maxsize=1024)
def parse_cron(schedule: str, dialect: Dialect = STANDARD) -> Timetable | timedelta | None:
    """Return when a schedule runs, or the interval of `@every`; None if it can't be read."""
    if dialect.has_zone_prefix:
        _, schedule = split_zone(schedule)
    schedule = schedule.strip()
    if schedule.startswith("@every ") and dialect.has_intervals:
        return parse_go_duration(schedule.removeprefix("@every ")) or None
    if spelt_out := _SHORTHANDS.get(schedule) or dict(dialect.shorthands).get(schedule):
        return parse_cron(spelt_out, Dialect(has_chosen_fields=True))
    fields = schedule.split()
    if not dialect.has_seconds:
        fields.insert(0, "0")
    elif len(fields) < len(Timetable._fields):
        fields.append("*")
    try:
        return _parse_fields(fields, dialect)
    except ValueError:
        return None


def _parse_fields(fields: list[str], dialect: Dialect) -> Timetable:
    """Return the timetable of six fields, or raise ValueError."""
    second, minute, hour, day, month, weekday = fields
    timetable = Timetable(
        seconds=_parse_field(second, _MINUTES, dialect),
        minutes=_parse_field(minute, _MINUTES, dialect),
        hours=_parse_field(hour, _HOURS, dialect),
        days=_parse_field(day, _DAYS, dialect),
        months=_parse_field(month, _MONTHS, dialect),
        weekdays=_parse_field(weekday, _WEEKDAYS, dialect),
    )
    has_both = not (timetable.days.is_any or timetable.weekdays.is_any)
    if has_both and re.search("[*?]", day + weekday):
        raise ValueError(day)
    return timetable


def _parse_field(text: str, unit: _Unit, dialect: Dialect) -> Field:
    if text == _CHOSEN and dialect.has_chosen_fields:
        return Field((unit.values[0],), is_chosen=True)
    parts = text.lower().split(",")
    values: set[int] = set()
    relative = []
    for part in parts:
        if dialect.has_relative_days and _is_relative(part, unit):
            relative.append(part)
        elif dialect.has_relative_days and unit is _WEEKDAYS:
            to_sunday = part.replace("-sun", "-7")
            values.update(weekday % _WEEK for weekday in _parse_range(to_sunday, _WEEKDAYS_TO_SUNDAY))
        else:
            values.update(_parse_range(part, unit))
    is_any = any(part.removesuffix("/1") in ("*", "?") for part in parts)
    return Field(tuple(sorted(values)), is_any, relative=tuple(relative))


def _is_relative(part: str, unit: _Unit) -> bool:
    if unit is _WEEKDAYS:
        return bool(_RELATIVE_WEEKDAY.fullmatch(part))
    return unit is _DAYS and bool(_RELATIVE_DAY.fullmatch(part))


def _parse_range(text: str, unit: _Unit) -> range:
    match = _RANGE.fullmatch(text)
    if match is None:
        raise ValueError(text)
    first = _parse_value(match["first"], unit) if match["first"] else unit.values[0]
    if match["last"]:
        last = _parse_value(match["last"], unit)
    elif match["first"] and not match["step"]:
        last = first
    else:
        last = unit.values[-1]
    if first > last:
        raise ValueError(text)
    return range(first, last + 1, int(match["step"] or 1))


def _parse_value(text: str, unit: _Unit) -> int:
    if text in unit.names:
        return unit.values[unit.names.index(text)]
    if not text.isdigit() or int(text) not in unit.values:
        raise ValueError(text)
    return int(text)


@lru_cache(maxsize=1024)
def find_longest_wait(schedule: str, runs: int, dialect: Dialect = STANDARD) -> timedelta | None:
    """Return the longest time that a schedule takes to start some runs; None if it can't be read, or never runs.

    That's the same in every time zone, except for the hour of summer time. Runs within one minute count as one.
    """
    timetable = parse_cron(schedule, dialect)
    if not isinstance(timetable, Timetable):
        return timetable * runs if timetable else None
    times = _list_times(timetable)
    longest = 0
    for days in _list_rhythms(timetable, runs):
        starts = [day * _DAY_MINUTES + time for day, time in product(days, times)]
        waits = [later - start for start, later in zip(times, starts[runs:], strict=False)]
        longest = max(longest, *waits)
    return timedelta(minutes=longest) or None


def find_wait_after(schedule: str, moment: datetime, dialect: Dialect = STANDARD) -> timedelta | None:
    """Return how soon after a moment in UTC a schedule has started a run, whatever its time zone is."""
    longest = find_longest_wait(schedule, 1, dialect)
    timetable = parse_cron(schedule, dialect)
    if not isinstance(timetable, Timetable):
        return longest
    calendar = (timetable.days, timetable.months, timetable.weekdays)
    if all(field.is_any for field in calendar) or any(field.is_chosen for field in (timetable.hours, *calendar)):
        return longest
    minute = moment.toordinal() * _DAY_MINUTES + moment.hour * 60 + moment.minute
    earliest, latest = minute - _ZONE_MINUTES, minute + _ZONE_MINUTES
    days = _list_days(timetable)
    position = bisect_left(days, earliest // _DAY_MINUTES)
    nearby = days[position : position + 4]  # the zones span three days, and one more has the next run
    starts = (day * _DAY_MINUTES + time for day, time in product(nearby, _list_times(timetable)))
    moments = [earliest, *(start for start in starts if start > earliest)]
    waits = [later - start for start, later in pairwise(moments) if start <= latest]
    return timedelta(minutes=max(waits)) if waits else longest


def _list_times(timetable: Timetable) -> list[int]:
    """Return the minutes of a day at which runs start."""
    return [hour * 60 + minute for hour, minute in product(timetable.hours.values, timetable.minutes.values)]


def _list_rhythms(timetable: Timetable, runs: int) -> set[tuple[int, ...]]:
    """Return each way in which a day with runs is followed by that many more, in days from the first."""
    if timetable.days.is_any and timetable.months.is_any and not timetable.weekdays.relative:  # all weeks are alike
        days = [week * _WEEK + weekday for week, weekday in product(range(runs + 1), timetable.weekdays.values)]
    else:
        days = _list_days(timetable)
    rhythms = set()
    for position in range(len(days) - runs):
        window = days[position : position + runs + 1]
        rhythms.add(tuple([day - window[0] for day in window]))
    return rhythms


@lru_cache(maxsize=16)
def _list_days(timetable: Timetable) -> list[int]:
    """Return the ordinal of each day with runs."""
    days = []
    by_shape: dict[tuple[int, int], list[int]] = {}
    for year, month in product(_CALENDAR, timetable.months.values):
        shape = monthrange(year, month)
        if shape not in by_shape:
            first_from_monday, length = shape
            weekdays = {day: (first_from_monday + day) % _WEEK for day in range(1, length + 1)}
            by_shape[shape] = _select_days(timetable, weekdays)
        before = date(year, month, 1).toordinal() - 1
        days += [before + day for day in by_shape[shape]]
    return days


def _select_days(timetable: Timetable, weekdays: dict[int, int]) -> list[int]:
    """Return the days with runs in one month. `weekdays` has the weekday of each of its days."""
    by_number = {*timetable.days.values}
    by_number.update(_find_relative_day(text, weekdays) for text in timetable.days.relative)
    by_weekday = {day for day, weekday in weekdays.items() if weekday in timetable.weekdays.values}
    for text in timetable.weekdays.relative:
        by_weekday.update(_find_relative_weekday(text, weekdays))
    needs_both = timetable.days.is_any or timetable.weekdays.is_any
    chosen = by_number & by_weekday if needs_both else by_number | by_weekday
    return sorted(chosen & weekdays.keys())


def _find_relative_day(text: str, weekdays: dict[int, int]) -> int:
    """Return the last day of a month for `l`, and for `15w` its working day that's nearest to the 15th."""
    if text == "l":
        return len(weekdays)
    wanted = int(text.removesuffix("w"))
    working_days = [day for day, weekday in weekdays.items() if 0 < weekday < _SATURDAY]
    return min(working_days, key=lambda day: abs(day - wanted)) if wanted in weekdays else 0


def _find_relative_weekday(text: str, weekdays: dict[int, int]) -> list[int]:
    """Return the last Friday of a month for `5l`, and its second for `5#2`; nothing if it has too few."""
    name, _, week = text.removesuffix("l").partition("#")
    wanted = _parse_value(name, _WEEKDAYS_TO_SUNDAY) % _WEEK
    days = [day for day, weekday in weekdays.items() if weekday == wanted]
    return days[int(week) - 1 : int(week)] if week else days[-1:]
