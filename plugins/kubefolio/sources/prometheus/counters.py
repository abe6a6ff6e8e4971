"""Settle gaps with Gatus' counter of results, which runs on while Prometheus is down."""

import math
from collections.abc import Mapping
from functools import cache
from typing import NamedTuple

from kubefolio.facts.base import Missing
from kubefolio.facts.metrics import Query
from kubefolio.facts.uptime import HOUR_MIN, LOOKBACK_MIN, Span, Timeline, clip, list_gaps, overlay, time_of
from kubefolio.sources.prometheus.gaps import MOST_GAPS
from kubefolio.sources.prometheus.pauses import is_gatus
from kubefolio.sources.prometheus.store import MetricStore
from kubefolio.sources.prometheus.wire import Labels
from kubefolio.support.arithmetic import exact_sum

_LABELS = ("group", "name", "type", "success")
_RESULTS = Query("results", f"sum by ({', '.join(_LABELS)}) (gatus_results_total)", _LABELS)


class _Count(NamedTuple):
    checks: float = 0
    failed: float = 0


def settle_gaps(store: MetricStore, series: Mapping[Labels, Timeline], asked: range) -> dict[Labels, Timeline]:
    """Return the timelines of probes, with the gaps among the asked minutes filled where Gatus went on checking."""
    gaps: dict[Labels, list[range]] = {}
    for labels, timeline in series.items():
        if is_gatus(labels) and (spans := clip(timeline, asked.start, asked.stop)):
            gaps[labels] = list(list_gaps(spans, spans[0].start, spans[-1].end))
    latest = sorted(set[range]().union(*gaps.values()), key=lambda gap: (gap.stop, gap.start))[-MOST_GAPS:]
    counters = _Counters(store)
    settled = dict(series)
    for labels, of_probe in gaps.items():
        filled = [counters.settle(labels, series[labels], gap) for gap in of_probe if gap in latest]
        settled[labels] = overlay(tuple(filter(None, filled)), series[labels])
    return settled


class _Counters:
    """The counts of all endpoints. Each minute is asked for once."""

    def __init__(self, store: MetricStore) -> None:
        self._store = store
        self._at = cache(self._ask)

    def _ask(self, minute: int) -> dict[Labels, _Count]:
        result = self._store.ask(_RESULTS, time_of(minute))
        counts: dict[Labels, _Count] = {}
        if isinstance(result.series, Missing) or result.warnings:
            return counts
        for series in result.series:
            endpoint = tuple(label for label in series.labels if label[0] != "success")
            checks = exact_sum(point.value for point in series.points)
            failed = 0 if ("success", "true") in series.labels else checks
            count = counts.get(endpoint, _Count())
            counts[endpoint] = _Count(count.checks + checks, count.failed + failed)
        return counts

    def _count(self, endpoint: Labels, start: int, end: int) -> _Count | None:
        """Return the checks after one minute up to another; None if Gatus was restarted, or isn't known then."""
        first = self._at(start).get(endpoint)
        last = self._at(end).get(endpoint)
        if first is None or last is None:
            return None
        count = _Count(last.checks - first.checks, last.failed - first.failed)
        return count if 0 <= count.failed <= count.checks else None

    def _find_rate(self, endpoint: Labels, end: int, minutes: int) -> float | None:
        """Return the most checks per minute that there can have been before a gap. A count can miss one at its edge."""
        hour = self._count(endpoint, end - HOUR_MIN, end)
        if hour is None:
            return None
        rate = (hour.checks + 1) / HOUR_MIN
        if minutes > HOUR_MIN and (longer := self._count(endpoint, end - minutes, end)):  # that's more exact
            rate = max((longer.checks + 1) / minutes, (hour.checks - 1) / HOUR_MIN)
        return max(rate, 1 / LOOKBACK_MIN)

    def settle(self, endpoint: Labels, timeline: Timeline, gap: range) -> Span | None:
        """Return as much of a gap as its results stand for, each for the usual time between two checks."""
        last_seen = gap.start - 1
        minutes = gap.stop - last_seen
        during = self._count(endpoint, last_seen, gap.stop)
        if during is None or not during.checks:
            return None
        rate = self._find_rate(endpoint, last_seen, minutes)
        if rate is None:
            return None
        checked_min = min(minutes, math.floor(round((during.checks + 1) / rate, 9)))
        settled_min = checked_min - 1  # the first minute after the gap has its own sample
        if settled_min < 1:
            return None
        (next_minute,) = clip(timeline, gap.stop, gap.stop + 1)
        down_min = checked_min * during.failed / during.checks - next_minute.down_min
        share = 1 - down_min / settled_min
        return Span(gap.start, gap.start + settled_min, round(min(1.0, max(0.0, share)), 9))
