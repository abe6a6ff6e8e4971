"""Write an `exposure` option for the owner to complete. It states nothing that they haven't stated."""

import re
from collections.abc import Sequence
from itertools import chain

from msgspec.structs import replace

from kubefolio.facts.exposure import StatedExposure, Way, is_entry
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import ROUTE_FIELDS, seen
from kubefolio.facts.network import Route
from kubefolio.facts.repository import UNKNOWN_CLASS
from kubefolio.integrations.shared.addresses import LOCAL_DOMAINS, is_tailnet_address
from kubefolio.model.reach.ports import IPV6, NO_ADDRESS, PUBLIC_NODES, SEVERAL_CONTROLLERS
from kubefolio.model.reach.routes import MAY_BE_FORWARDED, OUTWARD_NAME, UNEXPLAINED_TARGET
from kubefolio.model.reach.statements import EVERYTHING, NOT_LISTED, format_stated, name_entry
from kubefolio.model.reach.tunnels import HIDDEN_RULES, SOME_TUNNEL, list_tunnels
from kubefolio.model.reach.upstreams import BEHIND_PRIVATE_PROXY, UNREAD_UPSTREAMS

SOME_SERVICE = "service/NAMESPACE/NAME"
_ABOUT_FORWARDING = (MAY_BE_FORWARDED, UNEXPLAINED_TARGET)
_ABOUT_ENTRANCE = (NO_ADDRESS, IPV6, PUBLIC_NODES, SEVERAL_CONTROLLERS, NOT_LISTED, *_ABOUT_FORWARDING)
_LOCAL_SUBDOMAINS = (".local", ".lan", ".internal")
_INWARD_NAME = re.compile(r"\b(internal|private|lan)\b[^/]*$")


def suggest_option(located: FactSet, ways: Sequence[Way]) -> str:
    """Return `suggest_exposure` as a line. It has real names, so it's not for the owner to copy."""
    return format_stated(suggest_exposure(located, ways))


def suggest_exposure(located: FactSet, ways: Sequence[Way]) -> StatedExposure:
    """Return the owner's `exposure` option, with the entries that would settle these paths under `unknown`."""
    stated = located.exposure or StatedExposure()
    unknown = {*stated.unknown, *_list_closed_by_omission(located)}
    for way in [way for way in ways if not way.is_entrance] or ways:  # its routes stand for a gateway
        unknown.update(_list_settling_entries(located, way))
    unknown.difference_update(stated.internet or (), stated.network)
    entries = sorted(filter(is_entry, unknown)) or [SOME_SERVICE]
    return replace(stated, unknown=tuple(entries))


def _list_settling_entries(located: FactSet, way: Way) -> list[str]:
    """Return the entry for a path's gateway if the doubt is about all of that gateway, and otherwise narrower ones."""
    if way.reason in (UNREAD_UPSTREAMS, BEHIND_PRIVATE_PROXY):
        return [EVERYTHING]
    entrance = name_entry(way)
    exact = replace(way, hosts=tuple(host for host in way.hosts if "*" not in host))
    if way.reason == NO_ADDRESS and exact.hosts and entrance in _list_tunnelled_entrances(located):
        return [host for host in exact.hosts if host not in _list_public_hosts(located)]
    is_about_entrance = way.reason in _ABOUT_ENTRANCE or _is_behind_tunnel(way)
    if is_about_entrance and way.entrance != UNKNOWN_CLASS:
        return [entrance]
    return name_exactly(exact)


def name_exactly(way: Way) -> list[str]:
    """Return the narrowest `exposure` entries for a network path: its hosts, else its Services, else its gateway."""
    hosts = [str(host) for host in way.hosts if is_entry(host)]
    if hosts and way.through not in ("service", "tailnet"):  # a Service is stated by its name
        return hosts
    if way.backends:
        return [f"service/{backend.namespace}/{backend.service}" for backend in way.backends]
    return [name_entry(way)] if way.through else []


def rate_entrance(facts: FactSet, name: str) -> int:
    """Return 1 if a gateway or class seems meant for the internet, -1 if it seems private, and otherwise 0."""
    if name in list_tailnet_entrances(facts) or _INWARD_NAME.search(name):
        return -1
    return 1 if OUTWARD_NAME.search(name) else 0


@once
def list_tailnet_entrances(facts: FactSet) -> set[str]:
    """Return the names of the Gateways and Ingress classes whose addresses are all on a tailnet."""
    addresses = {f"{gateway.namespace}/{gateway.name}": set(gateway.addresses) for gateway in seen(facts.gateways)}
    for ingress in seen(facts.ingresses):
        addresses.setdefault(",".join(ingress.parents), set()).update(ingress.addresses)
    return {name for name, own in addresses.items() if own and all(map(is_tailnet_address, own))}


def is_local_host(host: str) -> bool:
    """Return whether a host is in a private domain, or in a subdomain named like one: `nas.lan.example.com`."""
    below_domain = host.rsplit(".", 2)[0]
    return host.endswith((*LOCAL_DOMAINS, ".ts.net")) or below_domain.endswith(_LOCAL_SUBDOMAINS)


def _is_behind_tunnel(way: Way) -> bool:
    return way.reason is not None and way.reason.code in (HIDDEN_RULES, SOME_TUNNEL.code)


def _list_routes(located: FactSet) -> list[Route]:
    routes = list(seen(*(getattr(located, field) for field in ROUTE_FIELDS)))
    for application in seen(located.declared_applications):
        routes += application.routes
    return routes


def list_route_ways(located: FactSet) -> list[Way]:
    """Return the paths to every route, in the cluster or in Git."""
    return list(chain.from_iterable(route.ways for route in _list_routes(located)))


@once
def _list_public_hosts(located: FactSet) -> set[str]:
    return set(chain.from_iterable(way.hosts for way in list_route_ways(located) if way.zone == "internet"))


@once
def _list_closed_by_omission(located: FactSet) -> set[str]:
    """Return entries for the routes that would count as private as soon as `exposure.internet` left them out."""
    entries = set[str]()
    for way in list_route_ways(located):
        if _is_behind_tunnel(way) or way.reason in _ABOUT_FORWARDING:
            entries.update(_list_settling_entries(located, way))
    return entries


@once
def _list_tunnelled_entrances(located: FactSet) -> set[str]:
    """Return `exposure` entries for the gateways whose public hosts are known from the rules of tunnels."""
    tunnels = list_tunnels(located)
    if tunnels.hidden:
        return set()
    hops = {tunnel.hop for tunnel in tunnels.readable}
    return {name_entry(way) for way in list_route_ways(located) if not hops.isdisjoint(way.hops)}
