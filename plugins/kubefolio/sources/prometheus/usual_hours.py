"""Read how many requests the hours of an outage have on other days."""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Mapping
from datetime import UTC, date, datetime, time
from functools import cache

from kubefolio.facts.metrics import Query
from kubefolio.facts.traffic import TRAFFIC
from kubefolio.facts.uptime import DAY_MIN, Span, Timeline, Uptime, clip, combine, list_gaps, minute_of, time_of
from kubefolio.sources.prometheus.catch_up import TARGET, copy_destination
from kubefolio.sources.prometheus.requests import GatewayCounters
from kubefolio.sources.prometheus.store import ask_whole
from kubefolio.sources.prometheus.streams import Stream
from kubefolio.support.arithmetic import exact_sum

_SLOT_MIN = 15
_COMPARED_DAYS = 7


class UsualHours:
    """The requests by time of day. Only days near an outage are asked for, each once."""

    def __init__(
        self,
        scraped: Mapping[date, Iterable[GatewayCounters]],
        uptimes: Mapping[str, Uptime],
        assign: Callable[[Stream], Hashable],
    ) -> None:
        """Take the gateways of each day, the uptime of each query, and a function that gives a stream's account."""
        self._scraped = scraped
        self._assign = assign
        self._rates_on = cache(self._read_rates)
        self._off = combine((tuple(span for span in uptime.spans if span.is_off) for uptime in uptimes.values()), min)
        probes = uptimes.get("probes.uptime")
        self._hosts = dict[str, Timeline]((host.host, host.spans) for host in (probes.hosts if probes else ()))
        spans = probes.spans if probes else ()
        gaps = list_gaps(spans, spans[0].start, spans[-1].end) if spans else ()
        all_failed = tuple(span for span in spans if not span.share)
        self._doubtful = combine([all_failed, tuple(Span(gap.start, gap.stop, 0) for gap in gaps)], min)

    def find_rates(self, account: Hashable, hosts: Collection[str], day: date) -> tuple[float, float] | None:
        """Return `Tally.outage_rates` for an account with these hosts, or raise QueryError.

        The bounds are the lower and the upper quartile of the compared days.
        """
        outages = [self._off, *(self._hosts.get(host, ()) for host in hosts)]
        quartiles = []
        for timelines in (outages, [*outages, self._doubtful]):
            if rates := sorted(self._compare(account, timelines, day)):
                quartiles += [rates[len(rates) // 4], rates[-1 - len(rates) // 4]]
        return (round(min(quartiles), 4), round(max(quartiles), 4)) if quartiles else None

    def _compare(self, account: Hashable, timelines: list[Timeline], day: date) -> Iterator[float]:
        """Yield the requests per minute at the times of a day's outages, on the nearest days that were up then."""
        down = _count_slots(timelines, day)
        if not down:
            return
        nearest = sorted(self._scraped.keys() - {day}, key=lambda other: (other > day, abs(other - day)))
        for other in nearest[:_COMPARED_DAYS]:
            rates = self._rates_on(other).get(account, {})
            if down.keys() <= rates.keys() - _count_slots(timelines, other).keys():
                yield exact_sum(rates[slot] * minutes for slot, minutes in down.items()) / down.total()

    def _read_rates(self, day: date) -> Mapping[Hashable, Mapping[int, float]]:
        """Return each account's requests per minute in each slot of a day that has data."""
        rates = defaultdict[Hashable, dict[int, float]](lambda: defaultdict(float))
        start = _find_start(day)
        for gateway in self._scraped[day]:
            for series in ask_whole(gateway.store, _select_rates(gateway), time_of(start + DAY_MIN)):
                account = self._assign(gateway.match(dict[str, str](series.labels).get("destination", "")))
                for point in series.points:
                    rates[account][(minute_of(point.at) - start) // _SLOT_MIN - 1] += point.value
        return rates


def _select_rates(gateway: GatewayCounters) -> Query:
    """Return a query for a day's requests per minute. Each process counts with the first meter that it exports."""
    meters = []
    for meter in gateway.metrics.meters:
        parts = (
            f'label_replace(rate({selector}[{_SLOT_MIN}m]), "part", "{number}", "", "")'
            for number, selector in enumerate(meter.requests)
        )
        meters.append(f"sum by (destination, {TARGET}) ({copy_destination(' or '.join(parts), gateway.metrics.label)})")
    promql = f"60 * sum by (destination) (max by (destination, instance) ({' or on (instance) '.join(meters)}))"
    return Query(TRAFFIC, promql, ("destination",), window_s=(DAY_MIN - _SLOT_MIN) * 60, step_s=_SLOT_MIN * 60)


def _find_start(day: date) -> int:
    return minute_of(datetime.combine(day, time(), UTC))


def _count_slots(timelines: Iterable[Timeline], day: date) -> Counter[int]:
    """Return the minutes in each slot of a day in which any of the timelines was down."""
    start = _find_start(day)
    minutes: set[int] = set()
    for timeline in timelines:
        for span in clip(timeline, start, start + DAY_MIN):
            if span.share < 1:
                minutes.update(range(span.start - start, span.end - start))
    return Counter(minute // _SLOT_MIN for minute in minutes)
