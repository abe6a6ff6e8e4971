"""When something was up or down, by the minute. Minutes are counted from 1970, in UTC."""

from bisect import bisect_left, bisect_right
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import UTC, datetime
from itertools import chain, pairwise
from typing import Literal

import msgspec
from msgspec.structs import replace

from kubefolio.facts.base import NOT_RECORDED, Missing, Untrusted
from kubefolio.facts.editions import AliasedHost, Private, Public
from kubefolio.support.arithmetic import exact_sum

HOUR_MIN = 60
DAY_MIN = 1440
LOOKBACK_MIN = 5
"""How long Prometheus repeats the last sample of a series."""
_PARTS = 10**9
"""Shares are added as whole numbers of these, so that no rounding error builds up."""


class Span(msgspec.Struct, frozen=True, array_like=True, omit_defaults=True):
    """Consecutive minutes with the same availability."""

    start: Public[int]
    end: Public[int]
    """The first minute after it."""
    share: Public[float]
    """The share that was up, from 0 to 1."""
    is_off: Public[bool] = False
    """Nothing was measured, but boot times show that the nodes were off."""
    coverage: Public[float] = 1.0
    """The share of the services that had data. `share` is about these."""

    @property
    def minutes(self) -> int:
        """Its length."""
        return self.end - self.start

    @property
    def down_min(self) -> float:
        """Minutes down; if half of it was up, a minute counts half."""
        return (1 - self.share) * self.coverage * self.minutes


Timeline = tuple[Span, ...]
"""Spans in order, without overlaps. A minute that's in none of them is unobserved."""


class HostUptime(msgspec.Struct, frozen=True, omit_defaults=True):
    """When a route's host was up or down, by its probes, its ready endpoints, its gateway and the nodes' boot times."""

    host: AliasedHost[Untrusted]
    """Empty if it has no route now."""
    fingerprint: Public[str]
    """Stands for the host in the history; empty without an alias key."""
    spans: Public[Timeline]
    is_probed: Public[bool] = True
    """Without a probe, a host only has the minutes in which it was seen to be down."""
    private_until: Public[int] = 0
    """The minute up to which it was private, so that its failures were no outage of the public services."""


Role = Literal["internet", "unknown", "private", "chosen", "website", "removed", "unprobed"]
"""Who can reach the route that a probe watches; or the owner chose the probe; or no route is known at all.

A `removed` probe was only found after it had stopped and lost its route. `unprobed` stands for a public host itself.
"""


class ProbeRole(msgspec.Struct, frozen=True, array_like=True, order=True):
    """What a probe was seen to watch."""

    fingerprint: Public[str]
    service: Public[str]
    """The fingerprint of its host."""
    role: Public[Role]
    since: Public[int] = 0
    """The minute up to which it was private, or public if it's private now; 0 if no change is known."""


class Uptime(msgspec.Struct, frozen=True, omit_defaults=True):
    """Up to a year of an objective, from Prometheus and the history."""

    until: Public[datetime]
    spans: Public[Timeline]
    method: Public[str] = ""
    """Fingerprint of the query and the options that it was read with."""
    hosts: Public[tuple[HostUptime, ...]] = ()
    ignored: Private[tuple[Untrusted, ...]] = ()
    """Probes that don't count as public services."""
    silent: Private[tuple[Untrusted, ...]] = ()
    """Hosts that count, and whose probes have stopped."""
    doubtful: Private[tuple[Untrusted, ...]] = ()
    """Hosts whose exposure isn't known, and whose failures are unobserved time."""
    roles: Public[tuple[ProbeRole, ...]] = ()
    is_public: Public[bool] = False
    """Whether all probes that count are known to watch public services."""
    watched_since: Public[int | Missing] = NOT_RECORDED
    """The first minute that the history knows of, if that's before the first span."""
    probed: Public[int] = 0
    """The number of services whose probes count now, if others are left out."""
    left_out: Public[int] = 0
    """The number of public services without a probe that counts."""

    @property
    def began(self) -> int:
        """The first minute at which it's known to have been watched; it must have spans."""
        return self.spans[0].start if isinstance(self.watched_since, Missing) else self.watched_since


def minute_of(moment: datetime) -> int:
    """Return the minute that a moment is in."""
    return int(moment.timestamp() // 60)


def time_of(minute: int) -> datetime:
    """Return when a minute begins."""
    return datetime.fromtimestamp(minute * 60, UTC)


def count_observed(spans: Iterable[Span]) -> float:
    """Return the number of minutes that are known; if half of the services had data, a minute counts half."""
    return exact_sum(span.coverage * span.minutes for span in spans)


def average(spans: Sequence[Span]) -> float:
    """Return the share of the observed time that was up; there must be some."""
    return round(1 - exact_sum(span.down_min for span in spans) / count_observed(spans), 12)


def join(spans: Iterable[Span]) -> Timeline:
    """Return the timeline of spans that don't overlap; equal neighbours become one."""
    joined: list[Span] = []
    for span in sorted(spans, key=lambda span: span.start):
        last = joined[-1] if joined else None
        if last and span == replace(last, start=last.end, end=span.end):
            joined[-1] = replace(last, end=span.end)
        else:
            joined.append(span)
    return tuple(joined)


def clip(timeline: Timeline, start: int, end: int) -> Timeline:
    """Return the part of a timeline from `start` up to `end`."""
    if end <= start:
        return ()
    first = bisect_right(timeline, start, key=lambda span: span.end)
    last = bisect_left(timeline, end, key=lambda span: span.start)
    return tuple(replace(span, start=max(span.start, start), end=min(span.end, end)) for span in timeline[first:last])


def list_gaps(timeline: Timeline, start: int, end: int) -> Iterator[range]:
    """Yield the unobserved minutes from `start` up to `end`, oldest first."""
    for span in clip(timeline, start, end):
        if start < span.start:
            yield range(start, span.start)
        start = span.end
    if start < end:
        yield range(start, end)


def overlay(older: Timeline, newer: Timeline) -> Timeline:
    """Return the newer timeline, with the older one in its gaps. No minute counts twice."""
    if not older:
        return newer
    spans = list(newer)
    for gap in list_gaps(newer, older[0].start, older[-1].end):
        spans += clip(older, gap.start, gap.stop)
    return join(spans)


def erase(timeline: Timeline, minutes: range) -> Timeline:
    """Return a timeline in which these minutes are unobserved."""
    if not timeline or not minutes:
        return timeline
    return clip(timeline, timeline[0].start, minutes.start) + clip(timeline, minutes.stop, timeline[-1].end)


def subtract(timeline: Timeline, unwanted: Timeline) -> Timeline:
    """Return a timeline without the minutes of another one."""
    if not timeline or not unwanted:
        return timeline
    spans: list[Span] = []
    for rest in list_gaps(unwanted, timeline[0].start, timeline[-1].end):
        spans += clip(timeline, rest.start, rest.stop)
    return tuple(spans)


def intersect(timelines: Sequence[Timeline]) -> Timeline:
    """Return the first timeline in the minutes that all have; nothing without a timeline."""
    shared = timelines[0] if timelines else ()
    for other in timelines[1:]:
        shared = subtract(shared, subtract(shared, other))
    return shared


def average_services(observed: Iterable[Timeline], awaited: Iterable[Timeline], doubts: Iterable[Timeline]) -> Timeline:
    """Return the mean of what was observed, with its coverage of the services whose data were awaited.

    `doubts` are the minutes in which something wasn't seen up that may be a service. They only lower what's surely up.
    """
    heard_changes = Counter[int]()
    up_changes = Counter[int]()
    for span in chain.from_iterable(observed):
        parts = round(span.share * _PARTS)
        heard_changes.update({span.start: 1, span.end: -1})
        up_changes.update({span.start: parts, span.end: -parts})
    awaited_changes = _count_changes(awaited)
    doubt_changes = _count_changes(doubts)
    spans = []
    heard = up = services = doubtful = 0
    for start, end in pairwise(sorted({*heard_changes, *awaited_changes, *doubt_changes})):
        heard += heard_changes[start]
        up += up_changes[start]
        services += awaited_changes[start]
        doubtful += doubt_changes[start]
        if heard:
            surely_down = (heard - up / _PARTS) / services
            surely_up = up / _PARTS / (services + doubtful)
            coverage = surely_down + surely_up
            spans.append(Span(start, end, round(surely_up / coverage, 9), coverage=round(coverage, 9)))
    return join(spans)


def _count_changes(timelines: Iterable[Timeline]) -> Counter[int]:
    """Return how many spans begin at each minute, less those that end."""
    changes = Counter[int]()
    for span in chain.from_iterable(timelines):
        changes.update({span.start: 1, span.end: -1})
    return changes


def combine(timelines: Iterable[Timeline], choose: Callable[[Iterable[float]], float]) -> Timeline:
    """Return one timeline: for each minute, what `choose` makes of the shares that were observed in it."""
    ending = defaultdict(list)
    starting = defaultdict[int, dict[int, float]](dict)
    for index, timeline in enumerate(timelines):
        for span in timeline:
            starting[span.start][index] = span.share
            ending[span.end].append(index)
    spans = []
    shares: dict[int, float] = {}
    for start, end in pairwise(sorted({*starting, *ending})):
        for index in ending[start]:
            del shares[index]
        shares |= starting[start]
        if shares:
            spans.append(Span(start, end, round(choose(shares.values()), 9)))
    return join(spans)


def split(timeline: Timeline, length: int) -> dict[int, Timeline]:
    """Return the observed hours or days of a timeline, by their first minute."""
    starts: set[int] = set()
    for span in timeline:
        starts.update(range(span.start - span.start % length, span.end, length))
    return {start: clip(timeline, start, start + length) for start in sorted(starts)}
