"""What became of each day's requests. Those that never arrived are estimated from the outages in the uptime."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import date, timedelta
from functools import cached_property
from math import inf
from statistics import median_low
from typing import NamedTuple

from kubefolio.facts.base import collect_origins
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import ROUTE_FIELDS, seen
from kubefolio.facts.traffic import Served, Tally, Traffic
from kubefolio.facts.uptime import (
    DAY_MIN,
    HOUR_MIN,
    HostUptime,
    Span,
    Timeline,
    Uptime,
    combine,
    list_gaps,
    split,
    subtract,
    time_of,
)
from kubefolio.support.arithmetic import exact_sum


class Sums(NamedTuple):
    """Requests by what became of them."""

    requests: int = 0
    good: int = 0
    errors: int = 0
    unanswered: int = 0
    """They may have failed."""
    timed: int = 0
    seconds: float = 0
    probes: float = 0
    """The most good ones that probes sent."""
    failed_probes: float = 0
    least_lost: float = 0
    most_lost: float = 0
    """Both are of the requests that failed before a counter."""
    more_lost: float = 0
    """What may have been lost beyond `most_lost` and beyond a gap's share of the time, at a busy time of day."""


def add_up(parts: Iterable[Sums]) -> Sums:
    """Return the sum of each field."""
    return Sums(*map(exact_sum, zip(*parts, strict=True)))


class Outages:
    """The minutes on each day in which the uptime shows that requests failed."""

    def __init__(self, facts: FactSet) -> None:
        self._facts = facts
        uptimes = {result.id: result.uptime for result in seen(facts.queries) if result.uptime}
        self.probes: Uptime | None = uptimes.get("probes.uptime")
        self._off = combine((tuple(span for span in uptime.spans if span.is_off) for uptime in uptimes.values()), min)
        self.off = count_down(self._off)
        """The nodes had no power."""
        spans = self.probes.spans if self.probes else ()
        self.general = self._count(span for span in spans if span.share == 0 and span.coverage == 1)
        """All probes failed."""
        gaps = list_gaps(spans, spans[0].start, spans[-1].end) if spans else ()
        self.unwatched = count_down(tuple(Span(gap.start, gap.stop, 0) for gap in gaps))
        """Nothing is known of any host."""

    def _count(self, spans: Iterable[Span]) -> Counter[date]:
        return count_down(subtract(tuple(span for span in spans if span.share < 1), self._off))

    @cached_property
    def _hosts(self) -> Mapping[Backend | str, list[HostUptime]]:
        """The hosts with each fingerprint, and those of the routes to each Service."""
        index = defaultdict[Backend | str, list[HostUptime]](list)
        by_name = defaultdict[str, list[HostUptime]](list)
        for host in self.probes.hosts if self.probes else ():
            index[host.fingerprint].append(host)
            by_name[host.host].append(host)
        with collect_origins():  # the routes only lead to the evidence, so they're no source of a value
            routes = seen(*(getattr(self._facts, field) for field in ROUTE_FIELDS))
        for route in routes:
            for backend in route.backends:
                index[backend] += [host for name in route.hosts for host in by_name[name]]
        return index

    def find_own(self, served: Served) -> tuple[Counter[date], bool]:
        """Return the minutes in which the hosts of some Services were down, and whether a probe watches them."""
        hosts = [host for mark in served.known_marks for host in self._hosts[mark]]
        for backend in served.backends:  # the marks are more exact, but lack the hosts without a probe
            hosts += [host for host in self._hosts[backend] if not (served.known_marks and host.is_probed)]
        down = self._count(combine((host.spans for host in hosts), min))
        return down, any(host.is_probed for host in hosts)


def count_down(timeline: Timeline) -> Counter[date]:
    """Return the minutes down on each day."""
    days = split(timeline, DAY_MIN).items()
    return Counter({time_of(start).date(): round(exact_sum(span.down_min for span in spans)) for start, spans in days})


@once
def find_outages(facts: FactSet) -> Outages:
    """Return the outages of a cluster."""
    return Outages(facts)


class Account:
    """The requests for some Services. An outage loses as many of them as its hours have on other days."""

    def __init__(self, served: Served, traffic: Traffic, outages: Outages, today: date) -> None:
        self._served = served
        self._outages = outages
        self._tallies = {tally.day: tally for tally in served.tallies}
        self._observed = dict(traffic.observed)
        self._down, self._is_probed = outages.find_own(served)
        self._usual_s = _find_usual_seconds(served)
        self._rates = _list_rates(served, self._observed, self._down)
        most = max((tally.requests for tally in served.tallies), default=0)
        rates = sorted(self._rates.values()) or [most / DAY_MIN]
        self._quiet_rate = rates[len(rates) // 4]
        self._busy_rate = rates[-1 - len(rates) // 4]
        visited = [tally.day for tally in served.tallies if tally.requests] or [date.max]
        self._first_day = visited[0]
        self._last_day = today - timedelta(days=1) if visited[-1] == max(self._observed) else visited[-1]

    def sum_days(self) -> Iterator[tuple[date, Sums]]:
        """Yield the sums of each day that has a tally or an outage."""
        for day in self._tallies.keys() | filter(self._is_in_use, {*self._outages.off, *self._down}):
            tally = self._find_tally(day)
            caveats = tally.known_caveats
            errors = tally.errors or 0
            good = max(0, tally.requests - _count_failed(tally))
            failed_probes = min(errors + caveats.unanswered, caveats.probes * self._down[day] / DAY_MIN)
            least_lost, most_lost, more_lost = self._estimate_lost(day)
            sums = Sums(
                requests=tally.requests,
                good=good,
                errors=errors,
                unanswered=caveats.unanswered,
                timed=tally.timed,
                seconds=tally.seconds + max(0, caveats.failed * self._usual_s - caveats.failed_seconds),
                probes=min(good, caveats.probes - failed_probes),
                failed_probes=failed_probes,
                least_lost=least_lost,
                most_lost=most_lost,
                more_lost=more_lost,
            )
            yield day, sums

    def _estimate_lost(self, day: date) -> tuple[float, float, float]:
        """Return a day's `least_lost`, `most_lost` and `more_lost`. A probe can fail while visitors get in."""
        least_min, most_min = self._find_lost_minutes(day)
        unwatched_min = self._outages.unwatched[day]
        if not (most_min or unwatched_min):
            return 0, 0, 0
        day_rate = max(self._busy_rate, self._rates.get(day, 0))
        lacking = self._count_lacking(day, max)
        if rates := self._find_tally(day).outage_rates:
            quiet, busy = rates
            busy *= day_rate / self._busy_rate if self._busy_rate else 1
            return min(least_min * quiet, lacking), most_min * busy, unwatched_min * max(0, busy - self._quiet_rate)
        # The traffic of those hours isn't known: they may have had none, or all of a day's requests within one hour.
        minutes = most_min + unwatched_min
        worst = min(lacking, day_rate * DAY_MIN * min(1, minutes / HOUR_MIN))
        least = min(least_min * self._quiet_rate, self._count_lacking(day, median_low))
        return least, most_min * day_rate, max(0, worst - minutes * day_rate)

    def _count_lacking(self, day: date, choose: Callable[[list[float]], float]) -> float:
        """Return the requests that a day lacks beside the other day whose rate is chosen."""
        others = [rate for other, rate in self._rates.items() if other != day]
        return max(0, choose(others or [inf]) * DAY_MIN - self._find_tally(day).requests)

    def _find_tally(self, day: date) -> Tally:
        return self._tallies.get(day) or Tally(day, 0, 0, 0, 0)

    def _is_in_use(self, day: date) -> bool:
        return self._first_day <= day <= self._last_day

    def _find_lost_minutes(self, day: date) -> tuple[float, float]:
        """Return the least and the most minutes of a day in which requests failed without being counted."""
        down_min = self._down[day]
        off_min = self._outages.off[day]
        uncounted_min = down_min - self._count_seen_minutes(day) if down_min else 0
        most_min = max(uncounted_min, self._find_tally(day).known_caveats.blind * DAY_MIN)
        least_min = min(down_min, most_min)
        if not self._is_in_use(day):
            return least_min, most_min
        if not self._is_probed and self._served.audience != "private":
            most_min = max(most_min, self._outages.general[day])
        return least_min + off_min, min(DAY_MIN, most_min + off_min)

    def _count_seen_minutes(self, day: date) -> float:
        """Return the minutes of a day's outages that the gateway saw. Those in a gap may count on a later day."""
        gap_min = max(0, DAY_MIN - self._observed.get(day, 0) - self._outages.off[day])
        later = min((other for other in self._tallies if other > day), default=date.max)
        return self._convert_failures(day) + min(gap_min, self._convert_failures(later))

    def _convert_failures(self, day: date) -> float:
        """Return the minutes that a day's failures stand for. Without the usual traffic, the probes' is enough."""
        tally = self._find_tally(day)
        quiet, _busy = tally.outage_rates or (0, 0)
        rate = max(quiet, tally.known_caveats.probes / DAY_MIN) or self._busy_rate
        return _count_failed(tally) / rate if rate else 0


def _count_failed(tally: Tally) -> int:
    caveats = tally.known_caveats
    return max(caveats.failed, (tally.errors or 0) + caveats.unanswered)


def _list_rates(served: Served, observed: Mapping[date, int], down: Counter[date]) -> dict[date, float]:
    """Return the requests per minute on each day that was up for long enough to tell."""
    rates = {}
    for tally in served.tallies:
        up_min = observed.get(tally.day, 0) - max(down[tally.day], tally.known_caveats.blind * DAY_MIN)
        answered = tally.requests - (tally.errors or 0)
        if answered and up_min >= DAY_MIN / 2:
            rates[tally.day] = answered / up_min
    return rates


def _find_usual_seconds(served: Served) -> float:
    """Return how long a good answer took. A failure is no fast answer, so it counts as at least that."""
    timed = sum(tally.timed - tally.known_caveats.failed for tally in served.tallies)
    seconds = exact_sum(tally.seconds - tally.known_caveats.failed_seconds for tally in served.tallies)
    return seconds / timed if timed > 0 else 0
