"""Keep private how much is used of what only the owner's network reaches."""

from collections.abc import Iterator

from msgspec.structs import replace

from kubefolio.facts.base import Reading
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import ROUTE_FIELDS, seen
from kubefolio.facts.traffic import Served, Tally, Traffic
from kubefolio.privacy.decisions import Decisions


def withhold_traffic(located: FactSet, decisions: Decisions) -> FactSet:
    """Return the facts with only the traffic that may be public: by default, of routes that the internet reaches."""
    results = seen(located.queries)
    if decisions.traffic == "publish" or not any(result.traffic for result in results):
        return located
    public = set[Backend]()
    for route in seen(*(getattr(located, field) for field in ROUTE_FIELDS)):
        public.update(*(way.backends for way in route.ways if way.zone == "internet"))

    def keep(traffic: Traffic) -> Traffic:
        if decisions.traffic == "hide":  # without a method, its empty days don't replace those in the history
            return replace(traffic, served=(), method="")
        return replace(traffic, served=tuple(_keep(traffic, public)))

    kept = (replace(result, traffic=keep(result.traffic)) if result.traffic else result for result in results)
    return replace(located, queries=Reading(tuple(kept), located.queries.origin))


def _keep(traffic: Traffic, public: set[Backend]) -> Iterator[Served]:
    """Yield the traffic of public routes. Of a counter that they share with others, only the sharing stays."""
    settled = {served.backends for served in traffic.served if served.known_audience != "unknown"}
    for served in traffic.served:
        if served.audience == "internet":
            yield served
        elif served.audience == "mixed":
            yield replace(served, tallies=tuple(Tally(tally.day, 0, 0, 0, 0) for tally in served.tallies))
        elif served.backends not in settled and not public.isdisjoint(served.backends):  # as in an older snapshot
            yield served if public.issuperset(served.backends) else replace(served, tallies=())
