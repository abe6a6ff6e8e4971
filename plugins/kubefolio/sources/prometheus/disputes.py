"""Find the minutes in which a probe failed while the gateway served its host as usual.

Either the probe was broken, or the requests came from the home network. So those minutes are neither up nor down.

1. A failure is cut into slots of five minutes. Each is compared with the same time of the nearest days that were up.
2. A slot with many errors, or with few good answers, stays down. So does one whose requests aren't known.
3. The others are judged run by run. A run needs most of the usual visitors, more than a trickle of them, and too few
   unusual errors and refusals to explain what the probe saw.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache, partial
from itertools import groupby, islice
from statistics import median_low

from kubefolio.facts.uptime import DAY_MIN, HOUR_MIN, Span, Timeline, clip, count_observed, join
from kubefolio.sources.prometheus.catch_up import LEAST_ERRORS, USUAL_ERRORS, CountedRequests, add_growth
from kubefolio.sources.prometheus.checks import count_checks
from kubefolio.sources.prometheus.gateway_minutes import GatewayMinutes
from kubefolio.sources.prometheus.probes import PublicServices
from kubefolio.sources.prometheus.store import MetricStore
from kubefolio.sources.prometheus.streams import Stream
from kubefolio.support.arithmetic import exact_sum

_SLOT_MIN = 5
_LEAST_SLOTS = 2
"""A counter is as old as its last scrape, so one slot can have the requests from before a failure."""
_BLOCK_MIN = 3 * HOUR_MIN
_MOST_BLOCKS = 200
"""The counters are read in so many blocks of time in one collection. Failures beyond that stay outages."""
_COMPARED_DAYS = 3
_SHIFTS = [sign * days * DAY_MIN for days in range(1, 15) for sign in (-1, 1)]
"""The days that can be compared, the nearest first."""
_SHARE_OF_SLOT = 0.25
_SHARE_OF_RUN = 0.75
"""Both are the least share of the usual good answers. A slot's varies more."""
_TRICKLE = 1
"""Visits per minute."""

_Block = dict[tuple[str, int], list[tuple[Stream, CountedRequests]]]
"""The requests of each counter, by host and by the first minute of a slot."""


def _rewind(known: Timeline, minute: int) -> int:
    """Return when a failure may have begun, whose earlier minutes were disputed and so aren't on record."""
    earlier = clip(known, minute - _BLOCK_MIN, minute)
    return earlier[-1].end if earlier else max(known[0].start, minute - _BLOCK_MIN)


class Disputes:
    """Compares the failures of probes with the gateways' counters."""

    def __init__(
        self,
        store: MetricStore,
        services: PublicServices,
        gateways: Sequence[GatewayMinutes],
        known: Mapping[str, Timeline],
    ) -> None:
        """Take all that the probes and the history know of each host."""
        self._services = services
        self._gateways = gateways
        self._known = known
        self._blocks: dict[int, _Block] = {}
        self._checks = cache(partial(count_checks, store, services))

    def find(self, host: str, probed: Timeline, resumed: int) -> Timeline:
        """Return the failed minutes that the gateways contradict, or raise QueryError.

        `resumed` is the minute at which this collection takes over from the history.
        """
        if not any(host in gateway.hosts for gateway in self._gateways):
            return ()
        known = self._known[host]
        disputed: list[Span] = []
        for failure in (span for span in reversed(probed) if span.share == 0):
            start = _rewind(known, resumed) if failure.start == resumed else failure.start
            disputed += self._examine(host, Span(start, failure.end, 0))
        # Without its first minute, a host would be judged as if it had only begun after the dispute.
        return clip(join(disputed), known[0].start + 1, probed[-1].end) if disputed else ()

    def _examine(self, host: str, failure: Span) -> Iterator[Span]:
        """Yield the disputed parts of a failure. The minutes at its edges go with the slot beside them."""
        first = failure.start + -failure.start % _SLOT_MIN
        slots = range(first, failure.end - _SLOT_MIN + 1, _SLOT_MIN)
        if len(slots) < _LEAST_SLOTS:
            return
        compared = {slot: self._compare(host, slot) for slot in slots}
        for _, group in groupby(slots, key=lambda slot: compared[slot] is None):
            run = list(group)
            pairs = [pair for slot in run if (pair := compared[slot])]
            if len(pairs) >= _LEAST_SLOTS and self._is_as_usual(host, range(run[0], run[-1] + _SLOT_MIN), pairs):
                start = failure.start if run[0] == slots[0] else run[0]
                end = failure.end if run[-1] == slots[-1] else run[-1] + _SLOT_MIN
                yield Span(start, end, 0)

    def _compare(self, host: str, slot: int) -> tuple[CountedRequests, CountedRequests] | None:
        """Return a slot's requests and the usual ones; None if the slot stays down."""
        up = (slot + shift for shift in _SHIFTS if self._was_up(host, slot + shift))
        others = list(islice(up, _COMPARED_DAYS))
        counters = self._list_counters(host, slot) if others else []
        during = add_growth([growth for _, growth in counters])
        if not during or not during.good or self._may_be_for_others(host, slot, (stream for stream, _ in counters)):
            return None
        totals = (add_growth([growth for _, growth in self._list_counters(host, other)]) for other in others)
        days = [total for total in totals if total]
        if not days:
            return None
        failed = max(day.failed for day in days)
        refused = max(day.refused for day in days)
        good = median_low(day.good for day in days)
        has_errors = during.failed - failed >= max(LEAST_ERRORS, USUAL_ERRORS * during.requests)
        if has_errors or during.good < _SHARE_OF_SLOT * good:
            return None
        return during, CountedRequests(good + failed + refused, failed, refused=refused)

    def _is_as_usual(self, host: str, run: range, pairs: Sequence[tuple[CountedRequests, CountedRequests]]) -> bool:
        checks = exact_sum(sent for hosts, sent in self._checks(run) if host in hosts)
        usual_visits = exact_sum(usual.good for _, usual in pairs) - checks
        good = exact_sum(during.good for during, _ in pairs)
        unusual_failures = exact_sum(during.failed - usual.failed for during, usual in pairs)
        unusual_refusals = exact_sum(during.refused - usual.refused for during, usual in pairs)
        explains_probe = max(unusual_failures, unusual_refusals) > checks / 2
        return usual_visits >= _TRICKLE * len(run) and good >= _SHARE_OF_RUN * usual_visits and not explains_probe

    def _was_up(self, host: str, slot: int) -> bool:
        spans = clip(self._known.get(host, ()), slot, slot + _SLOT_MIN)
        return count_observed(span for span in spans if span.share == 1) == _SLOT_MIN

    def _may_be_for_others(self, host: str, slot: int, streams: Iterable[Stream]) -> bool:
        """Return whether a host shares a counter with a private one, or with one whose probe succeeded."""
        return any(
            stream.audience == "mixed" or any(self._was_up(other, slot) for other in stream.hosts - {host})
            for stream in streams
        )

    def _list_counters(self, host: str, slot: int) -> list[tuple[Stream, CountedRequests]]:
        start = slot - slot % _BLOCK_MIN
        if start not in self._blocks and len(self._blocks) < _MOST_BLOCKS:
            self._blocks[start] = self._read_block(start)
        return self._blocks.get(start, {}).get((host, slot), [])

    def _read_block(self, start: int) -> _Block:
        block: _Block = defaultdict(list)
        for gateway in self._gateways:
            for slot, stream, growth in gateway.read_slots(range(start, start + _BLOCK_MIN, _SLOT_MIN)):
                for host in self._services.list_visited(stream):
                    block[host, slot].append((stream, growth))
        return block
