"""What CrowdSec and its bouncers count. The counters have different units and overlap, so they're never added."""

from collections import defaultdict
from datetime import datetime, timedelta

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import NO_SERIES
from kubefolio.measures.base import Measure, Value
from kubefolio.measures.promql import BY_ID, known_answer, measure_query
from kubefolio.measures.queries import BLOCKS, HOUR_S

_DAYS = 7
_UNCOUNTED = Missing("Prometheus doesn't have CrowdSec's counters for all 7 days", "not-reported")
_BANS_UNCOUNTED = Missing("only AppSec has a counter, so a bouncer's bans may go uncounted", "not-reported")
_APPSEC = "crowdsec.appsec_blocks"


def _count(name: str, title: str, definition: str) -> Measure:
    return measure_query(name, title, definition, BY_ID[name], "count", window="24h")


def _count_days(facts: FactSet) -> Value:
    """Return on how many of the last days a counter rose. A day without data isn't a day without blocks."""
    highest = defaultdict[datetime, float](float)
    counters = set()
    for query in BLOCKS:
        for series in known_answer(facts, query).known:
            counters.add(query.id)
            for point in series.points:
                highest[point.at] = max(highest[point.at], point.value)
    if not highest:
        return NO_SERIES
    last = max(highest)
    asked_at = facts.queries.origin.observed_at or last
    ends = [last - timedelta(days=days) for days in range(_DAYS)]
    if asked_at - last > timedelta(seconds=2 * HOUR_S) or any(end not in highest for end in ends):
        return _UNCOUNTED
    days_with_blocks = sum(highest[end] > 0 for end in ends)
    return _BANS_UNCOUNTED if days_with_blocks < _DAYS and counters == {_APPSEC} else days_with_blocks


BLOCK_COUNTS = (
    _count(
        "crowdsec.blocked_requests",
        "Requests blocked, 24 hours",
        "Requests that CrowdSec's bouncers for Envoy and Cloudflare Workers answered with a ban. Captchas don't count.",
    ),
    _count(
        "crowdsec.dropped_packets",
        "Packets dropped, 24 hours",
        "Packets that the rules of CrowdSec's firewall bouncer dropped. One attempt to connect can be several packets.",
    ),
    _count(
        _APPSEC,
        "Requests rejected by AppSec, 24 hours",
        "Requests that an in-band rule of CrowdSec's AppSec interrupted. The bouncer that asked has to refuse them.",
    ),
    _count(
        "crowdsec.matches",
        "Lookups that found a decision, 24 hours",
        "Lookups with a bouncer's key that CrowdSec answered with a ban or another decision. Bouncers cache answers, "
        "and make no lookups in stream mode, so this isn't a number of requests.",
    ),
)
MEASURES = (
    *BLOCK_COUNTS,
    Measure(
        "crowdsec.blocking_days",
        "Days with blocks, of the last 7",
        "Of the last 7 periods of 24 hours, those with a blocked request, a dropped packet, a request rejected by "
        "AppSec, or a lookup that found a decision.",
        _count_days,
        window="7d",
    ),
)
