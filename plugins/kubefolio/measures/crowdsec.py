"""What CrowdSec and its bouncers count. The counters have different units and overlap, so they're never added.

An increase misses the very first block, because the counter doesn't exist before that. The Local API's matches include
the lookups of a dashboard that uses a bouncer's key. With Traefik's plugin in `stream` mode, a day on which AppSec
blocked nothing doesn't tell whether the plugin did.

While CrowdSec is down, a count below its target is "Missed".
"""

from collections import defaultdict
from collections.abc import Callable, Collection
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from itertools import pairwise
from math import inf

from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.image import is_image_of
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import NO_SERIES, Query
from kubefolio.measures.base import Bounds, Measure, Value, Windowed
from kubefolio.measures.promql import BY_ID, known_answer, measure_query
from kubefolio.measures.queries import BLOCKS
from kubefolio.support.language import tr, trn

_DAYS = 7
_HOUR = timedelta(hours=1)
_UNCOUNTED = Missing("Prometheus doesn't have CrowdSec's counters for all 7 days", "not-reported")
_BANS_UNCOUNTED = Missing("only AppSec has a counter, so a bouncer's bans may go uncounted", "not-reported")
_APPSEC = "crowdsec.appsec_blocks"


def _is_down(facts: FactSet) -> bool:
    """Return whether CrowdSec is installed, and none of its pods is ready."""
    ready = [
        workload.ready
        for workload in seen(facts.deployments, facts.stateful_sets, facts.daemon_sets)
        if any(is_image_of(container.image, "crowdsecurity/crowdsec") for container in workload.containers)
    ]
    return set(ready) == {0}


def _mark_stopped(count: float) -> Windowed:
    return Windowed(count, None, "", Bounds(count, inf), tr("counted, and CrowdSec is down"), is_stopped=True)


def count_until_stopped(read: Callable[..., Value | Windowed], facts: FactSet, query: Query) -> Value | Windowed:
    """Return what `read` does. While CrowdSec is down, a counter that's silent has counted nothing more."""
    if not _is_down(facts):
        return read(facts, query=query)
    known_answer(facts, query)  # Prometheus itself has to answer
    counted = attempt(lambda: read(facts, query=query))
    count = counted.value if isinstance(counted, Windowed) else counted
    return _mark_stopped(count if isinstance(count, int | float) else 0)


def _count(name: str, title: str, definition: str) -> Measure:
    measure = measure_query(name, title, definition, BY_ID[name], "count", window="24h")
    return replace(measure, compute=partial(count_until_stopped, measure.compute, query=BY_ID[name]))


def _list_day_ends(sampled_at: Collection[datetime], now: datetime | None) -> list[datetime]:
    """Return the ends of the last 7 periods of 24 hours, in step with the hourly samples; the newest first."""
    first = min(sampled_at)
    # The current value may lie between two hourly samples, and then has none exactly a day before it.
    last = max(at for at in sampled_at if not (at - first) % _HOUR)
    silence = (now or last) - last
    if silence > 2 * _HOUR:  # the days go on after a counter has stopped
        last += silence // _HOUR * _HOUR
    return [last - timedelta(days=days) for days in range(_DAYS)]


def _count_days(facts: FactSet) -> Value | Windowed:
    """Return on how many of the last 7 days CrowdSec blocked traffic. A day without data isn't a day without blocks."""
    blocks = defaultdict[datetime, float](float)  # the highest increase of any counter in the 24 hours before
    counters = set()
    for query in BLOCKS:
        for series in known_answer(facts, query).known:
            counters.add(query.id)
            for point in series.points:
                blocks[point.at] = max(blocks[point.at], point.value)
    is_down = _is_down(facts)
    if not blocks:
        return _mark_stopped(0) if is_down else NO_SERIES

    ends = _list_day_ends(blocks, facts.queries.origin.observed_at)
    days_with_blocks = sum(blocks.get(end, 0) > 0 for end in ends)
    # If CrowdSec is down, the days after its last sample count as days without blocks.
    ends_while_running = [end for end in ends if end <= max(blocks)] if is_down else ends
    unknown = sum(end not in blocks for end in ends_while_running)
    # On the day on which a counter begins, it may have had no time to rise: VictoriaMetrics answers 0 for it.
    unknown += sum(blocks.get(end) == 0 and earlier not in blocks for end, earlier in pairwise(ends))

    if days_with_blocks < _DAYS and counters == {_APPSEC}:  # AppSec's counter doesn't include a bouncer's bans
        return _UNCOUNTED if unknown else _BANS_UNCOUNTED
    if not unknown:
        return days_with_blocks
    may_have_blocked_daily = days_with_blocks + unknown == _DAYS
    if may_have_blocked_daily:
        return _UNCOUNTED
    qualifier = trn("with no data for {count} day", "with no data for {count} days", unknown)
    return Windowed(days_with_blocks, None, "", Bounds(days_with_blocks, days_with_blocks + unknown), qualifier)


BLOCK_COUNTS = (
    _count(
        "crowdsec.blocked_requests",
        "Requests that CrowdSec blocked, 24 hours",
        "Requests that CrowdSec's bouncers for Envoy and Cloudflare Workers answered with a ban. Captchas don't count.",
    ),
    _count(
        "crowdsec.dropped_packets",
        "Packets that CrowdSec blocked, 24 hours",
        "Packets that the rules of CrowdSec's firewall bouncer dropped. One attempt to connect can be several packets.",
    ),
    _count(
        _APPSEC,
        "Requests that CrowdSec's web firewall blocked, 24 hours",
        "Requests that an in-band rule of CrowdSec's AppSec interrupted. The bouncer that asked has to refuse them.",
    ),
    _count(
        "crowdsec.matches",
        "Times that CrowdSec recognised a suspect address, 24 hours",
        "Lookups with a bouncer's key that CrowdSec answered with a ban or another decision. Bouncers cache answers, "
        "and make no lookups in stream mode, so this isn't a number of requests.",
    ),
)
MEASURES = (
    *BLOCK_COUNTS,
    Measure(
        "crowdsec.blocking_days",
        "Days on which CrowdSec blocked traffic, of the last 7",
        "Of the last 7 periods of 24 hours, those with a blocked request, a dropped packet, a request rejected by "
        "AppSec, or a lookup that found a decision.",
        _count_days,
        window="7d",
    ),
)
