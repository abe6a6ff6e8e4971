"""Close gaps with the counters of gateways and API servers, which run on while Prometheus is down.

If a gateway counted its usual traffic without errors, the gap counts as up. With half the traffic, half of the gap
stays unobserved.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator
from functools import cache
from math import ceil
from statistics import median_low
from typing import NamedTuple

from kubefolio.facts.base import Missing
from kubefolio.facts.metrics import Query
from kubefolio.facts.series import API_SERVERS
from kubefolio.facts.uptime import DAY_MIN, LOOKBACK_MIN, Span, Timeline, clip, join, list_gaps, overlay, time_of
from kubefolio.integrations.shared.meters import Meter, RequestMetrics
from kubefolio.sources.prometheus.gaps import MOST_GAPS
from kubefolio.sources.prometheus.store import MetricStore
from kubefolio.support.arithmetic import exact_sum

TARGET = "instance, job, prometheus, prometheus_replica, replica"
"""The labels that tell the scrapes of processes apart."""
LEAST_ERRORS = 3
"""Fewer errors are no sign of an outage."""
_USUAL_ERRORS = 0.05
"""A service that's up may answer this share of its requests with an error, beyond its usual ones."""
_EARLIER_DAYS = 5
"""So many days show the usual requests at the hours of a gap."""
_MOST_MINUTES = 2 * (1 + _EARLIER_DAYS) * MOST_GAPS
"""The counters are read at so many minutes in one collection. Each host can have gaps of its own."""
_API_REQUESTS = API_SERVERS.replace("up", "apiserver_request_total", 1)
API_METRICS = RequestMetrics(
    meters=(Meter(requests=(_API_REQUESTS,), timed="", duration=""),),
    label="job",
    signs=(API_SERVERS,),
    started="",
    expected=(),
    list_forms=lambda label: [label],
)


class CountedRequests(NamedTuple):
    """The requests that were counted in some time."""

    requests: float = 0
    failed: float = 0
    """Those that aren't known to have had a good answer."""
    errors: float = 0
    checks: float = 0
    """Those of the blackbox exporter, which only sends requests when it's scraped."""

    @property
    def visits(self) -> float:
        """The requests that arrive whether or not Prometheus runs."""
        return max(0, self.requests - self.checks)


Grow = Callable[[int, int], CountedRequests | None]
"""Returns the requests for a service from one minute to another; None if they aren't known."""
_Counts = dict[tuple[str, str, str], float]
"""By process, destination and field of `CountedRequests`."""


def copy_destination(values: str, label: str) -> str:
    """Return PromQL that copies a label to `destination`. Prometheus renames it if the target has that label too."""
    for name in (label, f"exported_{label}"):
        values = f'label_replace({values}, "destination", "$1", "{name}", "(.+)")'
    return values


class Counters:
    """The counters of one tool at the edges of gaps. Each minute is asked for once."""

    def __init__(self, store: MetricStore, metrics: RequestMetrics) -> None:
        self._store = store
        self._metrics = metrics
        self._asked = 0
        self._at = cache(self._ask)
        self.grow = cache(self._grow)

    def _ask(self, minute: int) -> _Counts:
        self._asked += 1
        for meter in self._metrics.meters if self._asked <= _MOST_MINUTES else ():
            promql = " or ".join(self._select_parts(meter))
            result = self._store.ask(Query("counts", promql, ("destination", "instance", "part")), time_of(minute))
            if isinstance(result.series, Missing) or result.warnings:
                break
            counts: _Counts = defaultdict(float)
            for series in result.series:
                labels = defaultdict[str, str](str, series.labels)
                field = labels["part"].partition(" ")[0]
                growth = exact_sum(point.value for point in series.points)
                counts[labels["instance"], labels["destination"], field] += growth
            if counts:
                return counts
        return {}

    def _select_parts(self, meter: Meter) -> Iterator[str]:
        failed = [f"{meter.timed.removesuffix('}')}, {matchers}}}" for matchers in meter.failures] or [meter.unclear]
        for field, selectors in {"requests": meter.requests, "failed": failed, "errors": [meter.errors]}.items():
            for number, selector in enumerate(filter(None, selectors)):
                of_scrapes = f"sum by (destination, {TARGET}) ({copy_destination(selector, self._metrics.label)})"
                of_processes = f"max by (destination, instance) ({of_scrapes})"
                yield f'label_replace({of_processes}, "part", "{field} {number}", "", "")'

    def _grow(self, start: int, end: int) -> dict[str, CountedRequests] | None:
        """Return the requests for each destination; None unless the same processes counted all the time."""
        first = self._at(start)
        last = self._at(end) if first else {}
        if not last or {key[0] for key in first} != {key[0] for key in last} or self._has_restarted(start, end):
            return None
        sums = defaultdict[str, dict[str, float]](lambda: defaultdict(float))
        reset = set()
        for key in first.keys() | last.keys():
            _, destination, field = key
            growth = last.get(key, 0) - first.get(key, 0)
            sums[destination][field] += growth
            if growth < 0:  # Traefik also forgets the counters of a route that it drops
                reset.add(destination)
        kept = {
            destination: CountedRequests(**fields) for destination, fields in sums.items() if destination not in reset
        }
        return kept or None

    def _has_restarted(self, start: int, end: int) -> bool:
        signs = " or ".join(self._metrics.signs)
        promql = f"({self._metrics.start_time}) > {start * 60} and on (instance, job) ({signs})"
        return self._store.ask(Query("restarts", promql), time_of(end)).series != ()


def add_growth(parts: Collection[CountedRequests]) -> CountedRequests | None:
    """Return the sum of some counters' growth; None without any."""
    return CountedRequests(*map(exact_sum, zip(*parts, strict=True))) if parts else None


def close_gaps(timeline: Timeline, asked: range, grow: Grow) -> Timeline:
    """Return a timeline whose gaps among the asked minutes are filled, as far as the requests in them show.

    A long gap is filled in proportion to its usual traffic: half the requests fill half of the gap.
    """
    spans = clip(timeline, asked.start, asked.stop)
    gaps = list(list_gaps(spans, spans[0].start, spans[-1].end)) if spans else []
    filled = []
    for gap in reversed(gaps[-MOST_GAPS:]):
        counted = range(gap.start - 1, gap.stop + 1)
        growth = grow(counted.start, counted.stop)
        if not growth or not growth.requests:
            continue
        stays_up = all(span.share == 1 for span in clip(timeline, counted.start, counted.stop))
        minutes: float = min(len(gap), LOOKBACK_MIN if stays_up else 0)  # as long as one probe counts
        usual = _find_usual(counted, grow) if minutes < len(gap) else CountedRequests()
        if visits := min(growth.visits, usual.visits):
            minutes = max(minutes, min(len(gap) * visits / usual.visits, visits * LOOKBACK_MIN))
        filled += _judge(gap, minutes, growth, usual)
    return overlay(join(filled), timeline)


def _find_usual(counted: range, grow: Grow) -> CountedRequests:
    """Return the requests at the same hours of the second quietest day before, with a usual day's failures."""
    first = ceil(len(counted) / DAY_MIN)
    shifts = (days * DAY_MIN for days in range(first, first + _EARLIER_DAYS))
    days = (grow(counted.start - shift, counted.stop - shift) for shift in shifts)
    earlier = [growth for growth in days if growth]
    quietest = sorted(earlier, key=lambda growth: growth.visits)[:2]
    if not quietest:
        return CountedRequests()
    usual = quietest[-1]
    failed = median_low(growth.failed / (growth.requests or 1) for growth in earlier)
    errors = median_low(growth.errors / (growth.requests or 1) for growth in earlier)
    return usual._replace(failed=failed * usual.requests, errors=errors * usual.requests)


def _judge(gap: range, minutes: float, growth: CountedRequests, usual: CountedRequests) -> list[Span]:
    """Return the last minutes of a gap as up or down, by its unusual failures. Doubtful ones leave it unobserved."""
    scale = growth.requests / usual.requests if usual.failed < usual.requests / 2 else 0
    failed = max(0, growth.failed - usual.failed * scale)
    errors = min(failed, growth.errors - usual.errors * scale)
    up_min = minutes * (1 - failed / growth.requests)
    down_min = minutes * errors / growth.requests
    if down_min < 1 or errors < max(LEAST_ERRORS, _USUAL_ERRORS * growth.requests):
        down_min = 0
    known_min = round(up_min + down_min)
    if not known_min:
        return []
    return [Span(gap.stop - known_min, gap.stop, round(up_min / (up_min + down_min), 9))]
