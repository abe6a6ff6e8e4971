"""The windows, days and outages of an objective."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import timedelta

import msgspec

from kubefolio.facts.base import Missing, NotReadError, need
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import NO_SERIES
from kubefolio.facts.uptime import (
    DAY_MIN,
    Timeline,
    Uptime,
    average,
    clip,
    combine,
    count_observed,
    list_gaps,
    minute_of,
    time_of,
)
from kubefolio.measures.availability import summaries
from kubefolio.measures.availability.periods import DAYS_SHOWN, SLACK_MIN, Day, Outage, Watched, Window, merge_outages
from kubefolio.measures.coverage import find_beginning, is_young
from kubefolio.measures.promql import find_result

NOT_OBSERVED = Missing("there's no data for these days", "not-reported")
_NOT_PROBED = Missing("no probe of its hosts is on record", "not-reported")


def _read_uptime(facts: FactSet, objective: Watched) -> Uptime | None:
    """Return an objective's minutes, or raise NotReadError; None for an older snapshot, which only has summaries."""
    if not any(result.id == objective.uptime.id for result in facts.queries.known):
        return None
    result = find_result(facts, objective.uptime)
    if result.uptime and result.uptime.spans:
        return result.uptime
    need(result.series)
    raise NotReadError(NO_SERIES)


def read_window(facts: FactSet, objective: Watched, days: int) -> Window:
    """Return the last days of an objective, or raise NotReadError."""
    uptime = _read_uptime(facts, objective)
    if uptime is None:
        return summaries.read_window(facts, objective, days)
    return _cut_window(objective, uptime.spans, uptime, days)


def read_host_window(
    facts: FactSet, objective: Watched, hosts: Collection[str], days: int, namespace: str = ""
) -> Window:
    """Return the last days of something that's down while one of its hosts is, or raise NotReadError."""
    uptime = _read_uptime(facts, objective)
    if uptime is None:
        raise NotReadError(NOT_OBSERVED)
    timeline = combine((probed.spans for probed in uptime.hosts if probed.host in hosts), min)
    if not timeline:
        raise NotReadError(_NOT_PROBED)
    if beginning := find_beginning(facts, namespace, time_of(timeline[0].start)):
        uptime = msgspec.structs.replace(uptime, watched_since=max(uptime.began, minute_of(beginning)))
    return _cut_window(objective, timeline, uptime, days)


def _cut_window(objective: Watched, timeline: Timeline, uptime: Uptime, days: int) -> Window:
    """Return a window of a timeline. It's as old as the uptime's records: a host may have had another name."""
    end = minute_of(uptime.until)
    start = end - days * DAY_MIN
    spans = clip(timeline, start, end)
    if not spans:
        raise NotReadError(NOT_OBSERVED)
    first = max(start, timeline[0].start)
    age = timedelta(minutes=end - min(uptime.began, timeline[0].start))
    window = Window(objective, days, time_of(end), average(spans), count_observed(spans), time_of(first))
    return replace(window, age=age) if window.is_short and is_young(age, timedelta(days=days)) else window


def list_days(facts: FactSet, objective: Watched) -> tuple[Day, ...]:
    """Return the last days, oldest first, including today."""
    uptime = _read_uptime(facts, objective)
    if uptime is None:
        return summaries.list_days(facts, objective)
    now = minute_of(uptime.until)
    today = now - now % DAY_MIN
    days = []
    for back in reversed(range(DAYS_SHOWN)):
        start = today - back * DAY_MIN
        end = min(now, start + DAY_MIN)
        spans = clip(uptime.spans, start, end)
        share = average(spans) if spans else None
        days.append(Day(time_of(start).date(), end - start, count_observed(spans), share))
    return tuple(days)


def list_outages(facts: FactSet, objective: Watched) -> tuple[Outage, ...]:
    """Return the outages, and the times without data since the first minute with data, oldest first."""
    uptime = _read_uptime(facts, objective)
    if uptime is None:
        return summaries.list_outages(facts, objective)
    now = minute_of(uptime.until)
    outages = [
        Outage(time_of(span.start), time_of(span.end), span.down_min, is_off=span.is_off)
        for span in uptime.spans
        if span.share < 1
    ]
    gaps = list_gaps(uptime.spans, uptime.spans[0].start, now)
    outages += [Outage(time_of(gap.start), time_of(gap.stop), 0) for gap in gaps if len(gap) > SLACK_MIN]
    return tuple(replace(outage, places=_list_places(uptime, outage)) for outage in merge_outages(outages))


def _list_places(uptime: Uptime, outage: Outage) -> tuple[str, ...]:
    start = minute_of(outage.start)
    end = minute_of(outage.end)
    places = []
    for probed in uptime.hosts:
        spans = clip(probed.spans, start, end)
        if probed.host and any(span.share < 1 for span in spans):
            places.append(probed.host)
    return tuple(places)
