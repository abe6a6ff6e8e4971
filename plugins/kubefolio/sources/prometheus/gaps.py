"""Evidence about time without data: when the last sample was really taken, and whether the nodes were off.

A long outage of Prometheus that ends with a reboot of all nodes looks like a power cut.
"""

import math
from collections.abc import Iterator, Sequence

from kubefolio.facts.base import Missing
from kubefolio.facts.metrics import Query
from kubefolio.facts.promql_text import list_selectors
from kubefolio.facts.series import BOOT_TIMES, of_nodes
from kubefolio.facts.uptime import (
    DAY_MIN,
    LOOKBACK_MIN,
    Span,
    Timeline,
    clip,
    erase,
    list_gaps,
    minute_of,
    overlay,
    time_of,
)
from kubefolio.sources.prometheus.store import MetricStore
from kubefolio.support.frozen import frozen

MOST_GAPS = 100
"""So many are examined in one collection, the latest ones."""
START_UP_MIN = 15
"""How long a cluster may take from booting to its first sample."""
TOGETHER_MIN = 5
"""Nodes that boot within this time weren't restarted one after the other."""
_LATEST_NODE_MIN = DAY_MIN
"""So long after a gap, a node may still show that it ran through it."""
LONGEST_POWER_CUT_MIN = 30 * DAY_MIN
_BOOTS = Query("boots", BOOT_TIMES)


@frozen
class GapCorrection:
    """What evidence says about a gap."""

    repeated: range
    """Minutes before it for which the server only repeated its last sample."""
    off: Span | None

    def apply(self, timeline: Timeline) -> Timeline:
        """Return the corrected timeline. What wasn't watched before a power cut isn't down in it."""
        was_watched = clip(timeline, self.repeated.start - LOOKBACK_MIN, self.repeated.stop)
        timeline = erase(timeline, self.repeated)
        return overlay((self.off,), timeline) if self.off and was_watched else timeline


def examine_gaps(
    store: MetricStore, query: Query, timeline: Timeline, asked: Sequence[range]
) -> Iterator[GapCorrection]:
    """Yield a correction for each gap that touches the minutes just asked for."""
    if not timeline:
        return
    now = minute_of(store.now)
    gaps = [gap for gap in list_gaps(timeline, timeline[0].start, now) if _touches(gap, asked)]
    for gap in gaps[-MOST_GAPS:]:
        start = _find_true_start(store, query, gap)
        if start is None:
            continue
        off = None
        if query.watches != "other" and gap.stop < now:
            off = _find_power_cut(store, range(start, gap.stop), now)
        yield GapCorrection(range(start, gap.start), off)


def _touches(gap: range, asked: Sequence[range]) -> bool:
    return any(minutes.start <= gap.stop and gap.start < minutes.stop for minutes in asked)


def _find_true_start(store: MetricStore, query: Query, gap: range) -> int | None:
    """Return the first minute without a sample of its own; None if the server has forgotten that time."""
    promql = " or ".join(f"timestamp({selector})" for selector in list_selectors(query.promql))
    times = _ask_values(store, Query("last sample", f"max({promql})"), gap.start - 1)
    if not times:
        return None
    start = math.ceil(max(times) / 60) + 1
    return min(gap.start, max(start, gap.start - LOOKBACK_MIN))


def _find_power_cut(store: MetricStore, gap: range, now: int) -> Span | None:
    """Return the time until the first boot, if all nodes fell silent with a gap and only booted towards its end."""
    before = _ask_values(store, _BOOTS, gap.start - 1) if len(gap) <= LONGEST_POWER_CUT_MIN else None
    if not before:
        return None
    end = min(now, gap.stop + _LATEST_NODE_MIN)
    earliest = of_nodes(f"min_over_time(node_boot_time_seconds[{end - gap.stop + 2}m])")
    boots = sorted(int(boot // 60) for boot in _ask_values(store, Query("boots", earliest), end) or ())
    is_awaited = len(boots) < len(before) and end - gap.stop < START_UP_MIN
    if not boots or is_awaited or not gap.start + 1 < boots[0] <= gap.stop:
        return None
    first_boot = boots[0]
    # Prometheus may have waited for its own node. In a rolling reboot, the first node is back early in the gap.
    boots = [boot for boot in boots if boot <= gap.stop]
    is_rolling = boots[-1] - first_boot > max(TOGETHER_MIN, first_boot - gap.start)
    if is_rolling or gap.stop - boots[-1] >= START_UP_MIN:
        return None
    heard = Query("heard", f"count(count_over_time(node_boot_time_seconds[{first_boot - gap.start - 1}m]))")
    if _ask_values(store, heard, first_boot) != []:
        return None
    return Span(gap.start, first_boot, 0.0, is_off=True)


def _ask_values(store: MetricStore, query: Query, minute: int) -> list[float] | None:
    """Return the value of each series at a minute; None without a complete answer."""
    result = store.ask(query, time_of(minute))
    if isinstance(result.series, Missing) or result.warnings:
        return None
    return [series.points[-1].value for series in result.series if series.points]
