"""The windows, days and outages of an objective."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import UTC, datetime, time, timedelta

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
    intersect,
    list_gaps,
    minute_of,
    overlay,
    subtract,
    time_of,
)
from kubefolio.measures.availability import summaries
from kubefolio.measures.availability.beginning import find_beginning, list_former_hosts, may_be_renamed
from kubefolio.measures.availability.periods import DAYS_SHOWN, SLACK_MIN, Day, Outage, Watched, Window, merge_outages
from kubefolio.measures.coverage import is_young
from kubefolio.measures.promql import find_result
from kubefolio.support.arithmetic import exact_sum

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
    window = _cut_window(objective, uptime.spans, uptime, days)
    return replace(window, probed=uptime.probed, left_out=uptime.left_out)


def read_host_window(
    facts: FactSet,
    objective: Watched,
    hosts: Collection[str],
    days: int,
    namespace: str = "",
    created_at: datetime | None = None,
) -> Window:
    """Return the last days of something that's down while one of its hosts is, or raise NotReadError."""
    uptime = _read_uptime(facts, objective)
    if uptime is None:
        raise NotReadError(NOT_OBSERVED)
    own = [host for host in uptime.hosts if host.host in hosts]
    timeline = combine((host.spans for host in own), min)
    if not any(host.is_probed for host in own):
        return _cut_downtime(objective, timeline, uptime, days)
    beginning = find_beginning(facts, namespace, time_of(timeline[0].start), created_at)
    former = list_former_hosts(facts, beginning) if beginning else []
    if not beginning or (may_be_renamed(facts, beginning) and not former):
        return _cut_window(objective, timeline, uptime, days)
    since_then = msgspec.structs.replace(uptime, watched_since=max(uptime.began, minute_of(beginning)))
    renamed = tuple(_cut_window(objective, overlay(spans, timeline), uptime, days).bounds for spans in former)
    return replace(_cut_window(objective, timeline, since_then, days), if_renamed=renamed)


def _cut_downtime(objective: Watched, down: Timeline, uptime: Uptime, days: int) -> Window:
    """Return the window of something without a probe if it surely missed its target, or raise NotReadError."""
    end = minute_of(uptime.until)
    spans = clip(down, end - days * DAY_MIN, end)
    down_min = exact_sum(span.down_min for span in spans)
    window = Window(objective, days, time_of(end), 0, down_min, time_of(end - days * DAY_MIN))
    if window.left_min >= 0:
        raise NotReadError(_NOT_PROBED)
    return replace(window, left_out=1)


def _cut_window(objective: Watched, timeline: Timeline, uptime: Uptime, days: int) -> Window:
    """Return a window of a timeline. It's as old as the uptime's records: a host may have had another name."""
    end = minute_of(uptime.until)
    start = end - days * DAY_MIN
    spans = clip(timeline, start, end)
    if not spans:
        raise NotReadError(NOT_OBSERVED)
    first = max(start, timeline[0].start)
    age = timedelta(minutes=end - min(uptime.began, timeline[0].start))
    window = Window(
        objective, days, time_of(end), average(spans), count_observed(spans), time_of(first), timeline=spans
    )
    return replace(window, age=age) if window.is_short and is_young(age, timedelta(days=days)) else window


def list_days(facts: FactSet, objective: Watched) -> tuple[Day, ...]:
    """Return the last days, oldest first, including today."""
    uptime = _read_uptime(facts, objective)
    if uptime is None:
        return summaries.list_days(facts, objective)
    days = split_days(uptime.spans, minute_of(uptime.until), DAYS_SHOWN)
    untimed = _find_untimed(objective, uptime)
    return tuple(_qualify_day(day, uptime.spans, untimed) if untimed and day.outage_min else day for day in days)


def _list_failures(timeline: Timeline) -> Timeline:
    return tuple(span for span in timeline if span.share < 1)


def _find_untimed(objective: Watched, uptime: Uptime) -> Timeline:
    """Return the spans of which the worst host was down for a known share, but at an unknown time.

    A probe or the API is either up or down. A share between the two comes from counters that ran on during a gap, or
    from an hour with many changes.
    """
    if objective.is_up_or_down:
        return tuple(span for span in uptime.spans if 0 < span.share < 1)
    failures = (clip(_list_failures(host.spans), host.private_until, uptime.spans[-1].end) for host in uptime.hosts)
    partial = tuple(span for span in combine(failures, min) if span.share > 0)
    worst = combine([partial, _list_failures(uptime.spans)], min) if partial else ()
    return intersect([worst, partial, _list_failures(uptime.spans)])


def _count_up(untimed: Timeline, start: int, end: int) -> float:
    return exact_sum(span.minutes - span.down_min for span in clip(untimed, start, end))


def _qualify_day(day: Day, timeline: Timeline, untimed: Timeline) -> Day:
    """Return a day that claims no more than is known of failures without a time."""
    start = minute_of(datetime.combine(day.date, time(), UTC))
    end = start + DAY_MIN
    certain = _list_failures(clip(timeline, start, end))
    for span in untimed:
        other_days_min = max(0, start - span.start) + max(0, span.end - end)
        if span.down_min <= other_days_min:
            certain = subtract(certain, (span,))
    outage_min = round(day.outage_min - _count_up(untimed, start, end))
    return replace(day, outage_min=outage_min, is_doubtful=not certain)


def split_days(timeline: Timeline, now: int, count: int, since: int = 0) -> tuple[Day, ...]:
    """Return so many days of a timeline up to today, without the time before a minute."""
    today = now - now % DAY_MIN
    days = []
    for midnight in range(today - (count - 1) * DAY_MIN, today + 1, DAY_MIN):
        start = max(since, midnight)
        end = min(now, midnight + DAY_MIN)
        if start <= end:
            spans = clip(timeline, start, end)
            share = average(spans) if spans else None
            outage_min = sum(span.minutes for span in spans if span.share < 1)
            days.append(Day(time_of(midnight).date(), end - start, count_observed(spans), share, outage_min))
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
    untimed = _find_untimed(objective, uptime)
    return tuple(_add_details(uptime, outage, untimed) for outage in merge_outages(outages))


def _add_details(uptime: Uptime, outage: Outage, untimed: Timeline) -> Outage:
    start = minute_of(outage.start)
    end = minute_of(outage.end)
    places = []
    timelines = [uptime.spans]
    for probed in uptime.hosts:
        spans = clip(probed.spans, max(start, probed.private_until), end)
        if probed.host and any(span.share < 1 for span in spans):
            places.append(probed.host)
            if probed.is_probed:
                timelines.append(probed.spans)
    may_be_longer = any(any(list_gaps(timeline, start - 1, end + 1)) for timeline in timelines)
    return replace(outage, places=tuple(places), may_be_longer=may_be_longer, up_min=_count_up(untimed, start, end))
