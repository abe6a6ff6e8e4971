"""What a gateway's counters say about single minutes: of a gap in their scrapes, or of an outage."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator
from datetime import UTC, date, datetime, time
from functools import cache
from itertools import pairwise

from kubefolio.facts.metrics import Query
from kubefolio.facts.series import PROBE_LABELS
from kubefolio.facts.traffic import TRAFFIC, WINDOW_DAYS
from kubefolio.facts.uptime import DAY_MIN, LOOKBACK_MIN, Span, Timeline, minute_of, time_of
from kubefolio.sources.prometheus.catch_up import (
    LEAST_ERRORS,
    CountedRequests,
    Counters,
    add_growth,
    copy_destination,
)
from kubefolio.sources.prometheus.gaps import MOST_GAPS
from kubefolio.sources.prometheus.probes import PublicServices, parse_probe
from kubefolio.sources.prometheus.requests import GatewayCounters
from kubefolio.sources.prometheus.store import ask_whole, ask_whole_minutes
from kubefolio.sources.prometheus.streams import Stream
from kubefolio.support.arithmetic import exact_sum

_FAILING_MIN = 30
_MOST_ERRORS = 0.9
"""A route is down if it answers this share of its requests with an error, for `_FAILING_MIN` minutes."""


class GatewayMinutes:
    """The counters of one gateway, by host. Its methods can raise QueryError."""

    def __init__(self, gateway: GatewayCounters, services: PublicServices) -> None:
        self._services = services
        self._gateway = gateway
        self._store = gateway.store
        self._counters = Counters(gateway.store, gateway.metrics)
        self.hosts = {host for stream in gateway.expected.values() for host in stream.hosts}
        self.grow = cache(self._grow)

    def _grow(self, start: int, end: int) -> dict[str, CountedRequests]:
        """Return the requests from one minute to another for each host; none if that isn't known."""
        parts = defaultdict[str, list[CountedRequests]](list)
        for label, growth in (self._counters.grow(start, end) or {}).items():
            for host in self._services.list_visited(self._gateway.match(label)):
                parts[host].append(growth)
        checks = self._count_checks(start, end) if parts else Counter()
        return {
            host: total for host in parts if (total := add_growth([*parts[host], CountedRequests(checks=checks[host])]))
        }

    def _count_checks(self, start: int, end: int) -> Counter[str]:
        """Return how often the blackbox exporter checked each host."""
        query = Query("checks", f"count_over_time(probe_success[{end - start}m])", PROBE_LABELS["probe_success"])
        checks = Counter[str]()
        for series in ask_whole(self._store, query, time_of(end)):
            checks[parse_probe(series.labels).host] += round(exact_sum(point.value for point in series.points))
        return checks

    def read_slots(self, slots: range) -> Iterator[tuple[int, Stream, CountedRequests]]:
        """Yield the first minute of each slot with the requests of each counter, as far as they're known."""
        match = cache(self._gateway.match)
        for slot, by_label in self._counters.grow_by_slot(slots):
            yield from ((slot, match(label), growth) for label, growth in by_label.items())

    def read_caught_up(self) -> Iterator[tuple[date, int]]:
        """Yield the minutes of each gap that the counters ran through, with the day on which they count."""
        promql = f"group(last_over_time({self._gateway.sign}[{LOOKBACK_MIN}m]))"
        query = Query(TRAFFIC, promql, window_s=(WINDOW_DAYS + 1) * DAY_MIN * 60, step_s=LOOKBACK_MIN * 60)
        answer = ask_whole(self._store, query, datetime.combine(self._store.now.date(), time(), UTC))
        steps = [minute_of(point.at) for series in answer for point in series.points]
        gaps = [range(last, first) for last, first in pairwise(steps) if first - last > LOOKBACK_MIN]
        for gap in gaps[-MOST_GAPS:]:
            if self._counters.grow(gap.start, gap.stop):
                yield time_of(gap.stop - 1).date(), len(gap) - LOOKBACK_MIN

    def read_failing(self, hosts: Collection[str], days: Iterable[range]) -> Iterator[tuple[str, Timeline]]:
        """Yield the minutes in which nearly all requests for one of these hosts got an error."""
        meter = self._gateway.metrics.meters[0]
        if not meter.errors or self.hosts.isdisjoint(hosts):
            return
        third = _FAILING_MIN // 3
        errors = self._count(meter.errors, f"[{_FAILING_MIN}m]")
        late_errors = self._count(meter.errors, f"[{third}m]")
        early_errors = self._count(meter.errors, f"[{third}m] offset {2 * third}m")
        lasting = f"{errors} >= {LEAST_ERRORS} and {late_errors} > 0 and {early_errors} > 0"
        failing = f"{lasting} and {errors} >= {_MOST_ERRORS} * {self._count(meter.timed, f'[{_FAILING_MIN}m]')}"
        early_min = round(_MOST_ERRORS * _FAILING_MIN)
        late_min = _FAILING_MIN - early_min
        for day in days:
            if any(self._ask_hosts(lasting, hosts, day)):  # that reads far fewer series
                for host, timeline in self._ask_hosts(failing, hosts, day):
                    yield from ((host, (Span(span.start - early_min, span.end - late_min, 0),)) for span in timeline)

    def _count(self, selector: str, window: str) -> str:
        growth = copy_destination(f"increase({selector}{window})", self._gateway.metrics.label)
        return f"sum by (destination) ({growth})"

    def _ask_hosts(self, condition: str, hosts: Collection[str], day: range) -> Iterator[tuple[str, Timeline]]:
        query = Query(TRAFFIC, f"0 * ({condition})", ("destination",))
        for labels, timeline in ask_whole_minutes(self._store, query, day):
            for host in self._gateway.match(labels["destination"]).hosts.intersection(hosts):
                yield host, timeline
