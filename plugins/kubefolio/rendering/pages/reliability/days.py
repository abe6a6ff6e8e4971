"""The last 90 days of each objective, as three charts with a bar for each day."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, timedelta

from markupsafe import Markup

from kubefolio.measures.availability import Day, Objective, Outage
from kubefolio.measures.base import DAY_MIN, describe_minutes
from kubefolio.measures.coverage import count_days
from kubefolio.rendering.components.encode import encode, fill
from kubefolio.support.frozen import frozen
from kubefolio.support.language import day_and_month, tr, tr_known, trn

_DAYS_IN_CHART = 30
_BAR_WIDTH = 2.6
"""In per cent of a chart."""
_LABEL_DAYS = 7
_EDGE_DAYS = 10
"""A bar's label that is nearer to the end of a chart takes the place of the date there."""

_CHART = '<svg role="group" aria-label="{}">{}</svg>'
_BAR = '<rect class="{}" x="{}%" width="{}%" y="30" height="50"><title>{}</title></rect>'
_LINKED_BAR = '<a xlink:href="#d{}" aria-label="{}">{}</a>'
"""Material's instant navigation assigns to each `href`, which throws in SVG."""
_BAR_LABEL = '<text x="{}%" y="20" text-anchor="middle">{}</text>'
_FIRST_LABEL = '<text x="0" y="20">{}</text>'
_LAST_LABEL = '<text x="100%" y="20" text-anchor="end">{}</text>'


@frozen
class Months:
    """The charts of an objective."""

    title: str
    drawings: list[Markup]


def summarise_days(days: Sequence[Day], watched: str = "") -> str:
    """Return a heading with the number of dates on which any objective was down or unknown.

    "Without an outage" is only true of the `watched` objectives, so that heading names them.
    """
    bad = {day.date for day in days if _is_bad(day)}
    # Counters tell how much failed while Prometheus was down, but not on which day.
    doubtful = {day.date for day in days if day.is_doubtful} - bad
    first_measured = min((day.date for day in days if day.share is not None), default=date.max)
    # The time before the records begin is no gap in them, so their first day is left out.
    unknown = {day.date for day in days if day.is_gappy and day.date > first_measured} - bad - doubtful
    count = len({day.date for day in days if day.date >= first_measured})
    phrases = []
    if bad:
        phrases.append(tr("{count} with an outage", count=len(bad)))
    if doubtful:
        phrases.append(tr("{count} with a possible outage", count=len(doubtful)))
    if unknown:
        phrases.append(trn("{count} partly unknown", "{count} partly unknown", len(unknown)))
    if phrases:
        return trn("{count} calendar day: {days}", "{count} calendar days: {days}", count, days=", ".join(phrases))
    heading = _describe_time_without_outage(days, first_measured)
    return f"{watched}: {heading}" if watched else heading


def _describe_time_without_outage(days: Sequence[Day], first_measured: date) -> str:
    """Return words for the time on record. It's counted in minutes, since half an hour isn't a day."""
    first_day_min = min((day.measured_min for day in days if day.date == first_measured), default=0)
    minutes_by_date = {day.date: day.minutes for day in days if day.date > first_measured}  # objectives share dates
    minutes = first_day_min + sum(minutes_by_date.values())
    if whole_days := count_days(timedelta(minutes=minutes)):
        return trn("{count} day without an outage", "{count} days without an outage", whole_days)
    return tr("{time} without an outage", time=describe_minutes(minutes))


def draw_months(objective: Objective, days: Sequence[Day], outages: Sequence[Outage]) -> Months:
    """Return the charts of an objective; days with downtime link to their row in the list."""
    title = tr_known(objective.title)
    outage_dates = {outage.start.date() for outage in outages}
    drawings = []
    for start in range(0, len(days), _DAYS_IN_CHART):
        end = start + _DAYS_IN_CHART
        first_day = day_and_month(days[start].date)
        labelled = _choose_labelled(days[start:end], outage_dates)
        shapes = list(_draw_bars(days[start:end], outage_dates, labelled))
        if all(index >= _EDGE_DAYS for index in labelled):
            shapes.append(fill(_FIRST_LABEL, encode(first_day)))
        if end >= len(days) and all(index < _DAYS_IN_CHART - _EDGE_DAYS for index in labelled):
            shapes.append(fill(_LAST_LABEL, encode(day_and_month(days[-1].date))))
        label = tr("{name}, 30 days from {day}", name=title, day=first_day)
        drawings.append(fill(_CHART, encode(label), Markup().join(shapes)))
    return Months(title, drawings)


def _choose_labelled(days: Sequence[Day], outage_dates: set[date]) -> list[int]:
    """Return the positions of the outages that have room for their date."""
    chosen: list[int] = []
    for index, day in enumerate(days):
        has_room = max(chosen, default=0) + _LABEL_DAYS <= index <= _DAYS_IN_CHART - _LABEL_DAYS
        if has_room and _choose_class(day) and day.date in outage_dates:
            chosen.append(index)
    return chosen


def _draw_bars(days: Sequence[Day], outage_dates: set[date], labelled: Sequence[int]) -> Iterator[Markup]:
    for index, day in enumerate(days):
        left = 100 * index / _DAYS_IN_CHART
        css_class = _choose_class(day)
        description = encode(describe_day(day))
        bar = fill(_BAR, css_class, f"{left:.2f}", _BAR_WIDTH, description)
        if not css_class or day.date not in outage_dates:
            yield bar
            continue
        if index in labelled:
            middle = left + _BAR_WIDTH / 2
            bar += fill(_BAR_LABEL, f"{middle:.2f}", encode(day_and_month(day.date)))
        yield fill(_LINKED_BAR, day.date.isoformat(), description, bar)


def _choose_class(day: Day) -> str:
    if _is_bad(day):
        return "is-bad"
    return "is-unknown" if day.is_gappy or day.is_doubtful else ""


def _is_bad(day: Day) -> bool:
    return day.down_min > 0 and not day.is_doubtful


def describe_day(day: Day) -> str:
    """Return a day's date with its downtime, and the time without data."""
    name = day_and_month(day.date)
    if day.share is None:
        return tr("{date}: no data", date=name)
    phrases = []
    if day.is_doubtful:
        phrases.append(tr("an outage may have been on this day"))
    elif day.outage_min > round(day.down_min):
        phrases.append(tr("some down for {time}", time=describe_minutes(day.outage_min)))
    elif _is_bad(day):
        phrases.append(tr("down for {time}", time=describe_minutes(day.down_min)))
    if day.is_gappy:
        phrases.append(tr("no data for {time}", time=describe_minutes(day.gap_min)))
    summary = ", ".join(phrases) or (tr("up all day") if day.minutes == DAY_MIN else tr("up so far"))
    return f"{name}: {summary}"
