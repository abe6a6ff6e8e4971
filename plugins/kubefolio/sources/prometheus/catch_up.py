"""Close gaps with the counters of gateways and API servers, which run on while Prometheus is down.

If a gateway counted its usual traffic without errors, the gap counts as up. With half the traffic, half of the gap
stays unobserved.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator
from functools import cache
from math import ceil
from statistics import median_low
from typing import NamedTuple

from kubefolio.facts.metrics import Query, Series
from kubefolio.facts.series import API_SERVERS
from kubefolio.facts.uptime import (
    DAY_MIN,
    LOOKBACK_MIN,
    Span,
    Timeline,
    clip,
    join,
    list_gaps,
    minute_of,
    overlay,
    time_of,
)
from kubefolio.integrations.shared.meters import Meter, RequestMetrics, narrow
from kubefolio.sources.prometheus.gaps import MOST_GAPS
from kubefolio.sources.prometheus.store import MetricStore, QueryError, ask_whole
from kubefolio.support.arithmetic import exact_sum

TARGET = "instance, job, prometheus, prometheus_replica, replica"
"""The labels that tell the scrapes of processes apart."""
LEAST_ERRORS = 3
"""Fewer errors are no sign of an outage."""
USUAL_ERRORS = 0.05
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
    refused: float = 0
    """Those with a status from 400 to 498."""

    @property
    def good(self) -> float:
        """The requests that were neither refused nor may have failed."""
        return max(0, self.requests - self.failed - self.refused)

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
        try:
            return self._ask_steps(minute).get(minute, {}) if self._asked <= _MOST_MINUTES else {}
        except QueryError:  # the gap stays unobserved
            return {}

    def _ask_steps(self, end: int, window_min: int = 0, step_min: int = 0) -> dict[int, _Counts]:
        """Return the counts at a minute, and at each step of a window before it; or raise QueryError."""
        for meter in self._metrics.meters:
            promql = " or ".join(self._select_parts(meter))
            labels = ("destination", "instance", "part")
            query = Query("counts", promql, labels, window_s=window_min * 60, step_s=step_min * 60)
            if counts := _add_counts(ask_whole(self._store, query, time_of(end))):
                return counts
        return {}

    def _select_parts(self, meter: Meter) -> Iterator[str]:
        failed = [narrow(meter.timed, matchers) for matchers in meter.failures] or [meter.unclear]
        refused = narrow(meter.timed, meter.refusals) if meter.refusals else meter.refused
        fields = {"requests": meter.requests, "failed": failed, "errors": [meter.errors], "refused": [refused]}
        for field, selectors in fields.items():
            for number, selector in enumerate(filter(None, selectors)):
                of_scrapes = f"sum by (destination, {TARGET}) ({copy_destination(selector, self._metrics.label)})"
                of_processes = f"max by (destination, instance) ({of_scrapes})"
                yield f'label_replace({of_processes}, "part", "{field} {number}", "", "")'

    def _grow(self, start: int, end: int) -> dict[str, CountedRequests] | None:
        """Return the requests for each destination; None unless the same processes counted all the time."""
        first = self._at(start)
        growth = _subtract_counts(first, self._at(end)) if first else {}
        return growth if growth and not self._has_restarted(start, end) else None

    def grow_by_slot(self, slots: range) -> Iterator[tuple[int, dict[str, CountedRequests]]]:
        """Yield the first minute of each slot, with the known requests for each destination; or raise QueryError."""
        counts = self._ask_steps(slots.stop, slots.stop - slots.start, slots.step)
        for slot in slots:
            yield slot, _subtract_counts(counts.get(slot, {}), counts.get(slot + slots.step, {}))

    def _has_restarted(self, start: int, end: int) -> bool:
        signs = " or ".join(self._metrics.signs)
        promql = f"({self._metrics.start_time}) > {start * 60} and on (instance, job) ({signs})"
        return self._store.ask(Query("restarts", promql), time_of(end)).series != ()


def _add_counts(answer: Iterable[Series]) -> dict[int, _Counts]:
    """Return the counts at each minute of an answer."""
    counts = defaultdict[int, _Counts](lambda: defaultdict(float))
    for series in answer:
        labels = defaultdict[str, str](str, series.labels)
        key = (labels["instance"], labels["destination"], labels["part"].partition(" ")[0])
        for point in series.points:
            counts[minute_of(point.at)][key] += point.value
    return counts


def _subtract_counts(first: _Counts, last: _Counts) -> dict[str, CountedRequests]:
    """Return the requests for each destination whose counters weren't reset; none if the processes differ."""
    if {key[0] for key in first} != {key[0] for key in last}:
        return {}
    sums = defaultdict[str, dict[str, float]](lambda: defaultdict(float))
    reset = set()
    for key in first.keys() | last.keys():
        _, destination, field = key
        growth = last.get(key, 0) - first.get(key, 0)
        sums[destination][field] += growth
        if growth < 0:  # Traefik also forgets the counters of a route that it drops
            reset.add(destination)
    return {destination: CountedRequests(**fields) for destination, fields in sums.items() if destination not in reset}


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
    if down_min < 1 or errors < max(LEAST_ERRORS, USUAL_ERRORS * growth.requests):
        down_min = 0
    known_min = round(up_min + down_min)
    if not known_min:
        return []
    return [Span(gap.stop - known_min, gap.stop, round(up_min / (up_min + down_min), 9))]
