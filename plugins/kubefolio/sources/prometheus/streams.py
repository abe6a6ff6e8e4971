"""Whose requests a gateway's counter has: for which Services and hosts, and from whom."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from kubefolio.facts.exposure import Backend, Way
from kubefolio.facts.network import Route
from kubefolio.facts.routing import RouteRule
from kubefolio.facts.traffic import Audience
from kubefolio.integrations.shared.backends import NO_PORT
from kubefolio.integrations.shared.meters import Labelled


class Stream(NamedTuple):
    """The requests that a gateway counts under one label."""

    names: tuple[str, ...]
    """The gateway with each form of the label."""
    backends: tuple[Backend, ...] = ()
    """Empty if no route has the label today."""
    hosts: frozenset[str] = frozenset()
    audience: Audience | None = None
    """None if the gateway serves no rule with the label."""


def group_streams(gateway: str, expected: Iterable[Labelled]) -> dict[str, Stream]:
    """Return the stream of each label. It's only public if all rules with this label are, for all their hosts."""
    backends = defaultdict[str, set[Backend]](set)
    hosts = defaultdict[str, set[str]](set)
    audiences = defaultdict[str, set[Audience]](set)
    for label, services, route, rule in expected:
        backends[label].update(services)
        hosts[label].update(rule.hosts or route.hosts)
        audiences[label].update(_list_audiences(route, rule, services))
    return {
        label: Stream(
            (f"{gateway} {label}",), tuple(sorted(services)), frozenset(hosts[label]), _combine(audiences[label])
        )
        for label, services in backends.items()
        if services
    }


def _list_audiences(route: Route, rule: RouteRule, services: tuple[Backend, ...]) -> Iterator[Audience]:
    """Yield who can reach each host of a route's rule; nothing for a host at which the gateway doesn't serve it.

    A way is a path by which clients reach the route. Those for the rule's Services and host count, or else all.
    """
    ways = [way for way in route.ways if set(way.backends).intersection(services)] or route.ways
    for host in rule.hosts or route.hosts or ("",):
        ways_to_host = [way for way in ways if host in way.hosts or not way.hosts] or ways
        if _are_all_ports_missing(ways_to_host, services):  # no request can reach the Services
            continue
        zones = {way.zone for way in ways_to_host if not way.is_rejected}
        admits_public_addresses = rule.clients != "private"
        if "internet" in zones and admits_public_addresses:
            yield "internet"
        elif "unknown" in zones or not ways:
            yield "unknown"
        elif zones:
            yield "private"


def _are_all_ports_missing(ways: Iterable[Way], services: tuple[Backend, ...]) -> bool:
    """Return whether each of these Services lacks the port that the route names."""
    without_port = {backend for way in ways if way.reason == NO_PORT for backend in way.backends}
    return bool(without_port) and without_port.issuperset(services)


def _combine(audiences: set[Audience]) -> Audience | None:
    if len(audiences) > 1:
        return "mixed" if "internet" in audiences else "unknown"
    return next(iter(audiences), None)
