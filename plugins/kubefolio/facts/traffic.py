"""The requests that gateways counted on each whole day, by the Services that they were for."""

from collections.abc import Iterable
from datetime import date
from typing import Literal

import msgspec
from msgspec.structs import astuple

from kubefolio.facts.base import NOT_RECORDED, Missing
from kubefolio.facts.editions import Public
from kubefolio.facts.exposure import Backend
from kubefolio.support.arithmetic import exact_sum

TRAFFIC = "traffic"
"""The ID of the query result that has the traffic."""
WINDOW_DAYS = 30

Audience = Literal["internet", "private", "mixed", "unknown"]
"""Who reached the routes of a counter. It's `mixed` if the internet reached some of them, but maybe not all."""


class Caveats(msgspec.Struct, frozen=True, array_like=True):
    """What would make a day's requests look better than they were for visitors."""

    failed: Public[int] = 0
    """Timed requests that aren't known to have had a good answer."""
    failed_seconds: Public[float] = 0
    unanswered: Public[int] = 0
    """The most requests that may have failed without being counted as errors."""
    probes: Public[int] = 0
    """The most requests that known probes sent."""
    blind: Public[float] = 0
    """The share of the day in which requests may have failed uncounted, apart from what the uptime shows."""


class Tally(msgspec.Struct, frozen=True, array_like=True):
    """The requests of one day, from midnight UTC."""

    day: Public[date]
    requests: Public[int]
    errors: Public[int | None]
    """Answers with a status from 500; None if the gateway doesn't count all of them."""
    timed: Public[int]
    """Requests whose response time counts: no WebSockets, and no quick refusals that the gateway tells apart."""
    seconds: Public[float]
    """The sum of their response times."""
    caveats: Public[Caveats | None] = None
    """None if they weren't recorded."""
    outage_rates: Public[tuple[float, float] | None] = None
    """Requests per minute at the times of the day's outages, on a quiet and a busy other day; None if not known."""

    @property
    def known_caveats(self) -> Caveats:
        """Its caveats; none for a day that an older release recorded."""
        return self.caveats or Caveats()


class Served(msgspec.Struct, frozen=True):
    """The requests for one Service, or for several that the gateway's counters don't tell apart."""

    backends: Public[tuple[Backend, ...]]
    fingerprint: Public[str]
    """Stands for the Services in the history; empty without an alias key."""
    tallies: Public[tuple[Tally, ...]]
    """Oldest first, without the days on which these Services weren't observed."""
    audience: Public[Audience | Missing] = NOT_RECORDED
    """As it was on those days. The same Services can have one entry for each audience."""
    marks: Public[tuple[str, ...] | Missing] = NOT_RECORDED
    """Fingerprints of the labels and hosts that its routes have had, to know them after a rename or a deletion."""

    @property
    def known_marks(self) -> tuple[str, ...]:
        """Its marks; none if an older release recorded it."""
        return () if isinstance(self.marks, Missing) else self.marks

    @property
    def known_audience(self) -> Audience:
        """Its audience; `unknown` if an older release recorded it."""
        return "unknown" if isinstance(self.audience, Missing) else self.audience


class Traffic(msgspec.Struct, frozen=True):
    """What the gateways counted in the last whole days. Their labels name hosts and namespaces, so none is kept."""

    gateways: Public[tuple[str, ...]] = ()
    """The names of the tools that counted, such as `Traefik`."""
    observed: Public[tuple[tuple[date, int], ...]] = ()
    """Each day that has data, oldest first, with the minutes whose requests it has.

    Those of a gap that the counters ran through count on the day when they were scraped again.
    """
    served: Public[tuple[Served, ...]] = ()
    method: Public[str] = ""
    """Fingerprint of the options that decide which requests are kept."""
    has_past: Public[bool | Missing] = NOT_RECORDED
    """Whether a day before the window was recorded, so that a lack of its first days is a gap."""


NO_TRAFFIC = Traffic()


def add_by_day(tallies: Iterable[Tally]) -> tuple[Tally, ...]:
    """Return one tally for each day, oldest first. A day's errors are only known if those of all its parts are."""
    sums: dict[date, Tally] = {}
    for tally in tallies:
        earlier = sums.get(tally.day)
        sums[tally.day] = _add(earlier, tally) if earlier else tally
    return tuple(sums[day] for day in sorted(sums))


def _add(first: Tally, second: Tally) -> Tally:
    errors = None if first.errors is None or second.errors is None else first.errors + second.errors
    seconds = round(first.seconds + second.seconds, 3)
    pairs = zip(astuple(first.known_caveats), astuple(second.known_caveats), strict=True)
    caveats = Caveats(*(left + right for left, right in pairs))
    rates = None
    if first.outage_rates and second.outage_rates:
        quiet, busy = (round(exact_sum(pair), 4) for pair in zip(first.outage_rates, second.outage_rates, strict=True))
        rates = (quiet, busy)
    requests = first.requests + second.requests
    return Tally(first.day, requests, errors, first.timed + second.timed, seconds, caveats, rates)
