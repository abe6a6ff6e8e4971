"""Suggest an `exposure` option that settles unknown exposure, and is careful not to call anything public private."""

import re
from collections.abc import Sequence
from itertools import chain

from msgspec.structs import replace

from kubefolio.facts.exposure import StatedExposure, Way, is_entry
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import ROUTE_FIELDS, seen
from kubefolio.facts.network import Route
from kubefolio.facts.repository import UNKNOWN_CLASS
from kubefolio.integrations import tailscale
from kubefolio.integrations.shared.addresses import LOCAL_DOMAINS, is_tailnet_address
from kubefolio.model.reach.ports import IPV6, NO_ADDRESS, PUBLIC_NODES, SEVERAL_CONTROLLERS
from kubefolio.model.reach.routes import MAY_BE_FORWARDED, OUTWARD_NAME
from kubefolio.model.reach.statements import format_option, name_entry
from kubefolio.model.reach.tunnels import HIDDEN_RULES, SOME_TUNNEL, list_tunnels
from kubefolio.model.zones import survey_of

_MAX_HOSTS = 8
_ABOUT_ENTRANCE = (NO_ADDRESS, IPV6, PUBLIC_NODES, SEVERAL_CONTROLLERS, MAY_BE_FORWARDED)
_LOCAL_SUBDOMAINS = (".local", ".lan", ".internal")
_INWARD_NAME = re.compile(r"\b(internal|private|lan)\b[^/]*$")


def suggest_option(located: FactSet, ways: Sequence[Way]) -> str:
    """Return the `exposure` option extended to settle these paths, and to keep possibly public routes public."""
    stated = located.exposure or StatedExposure()
    internet = [*(stated.internet or ()), *_list_closed_by_omission(located)]
    network = list(stated.network)
    for way in [way for way in ways if not way.is_entrance] or ways:  # its routes stand for a gateway
        entrance = name_entry(way)
        exact = replace(way, hosts=tuple(host for host in way.hosts if "*" not in host))
        if entrance in _list_inward_entrances(located):
            network.append(entrance)
        elif way.reason == NO_ADDRESS and exact.hosts and entrance in _list_tunnelled_entrances(located):
            network += (host for host in exact.hosts if is_entry(host) and host not in _list_public_hosts(located))
        elif way.reason == NO_ADDRESS and way.hosts and all(map(is_local_host, way.hosts)):
            network += filter(is_entry, way.hosts)
        elif way.reason in _ABOUT_ENTRANCE and way.entrance != UNKNOWN_CLASS:
            internet.append(entrance)
        elif not _is_behind_tunnel(way):
            internet += name_exactly(exact)
    if not internet and len(network) == len(stated.network):
        return format_option(["service/NAMESPACE/NAME"], network)
    return format_option(dict.fromkeys(internet) or stated.internet, dict.fromkeys(network))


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


def looks_private(way: Way) -> bool:
    """Return whether a path that only a tunnel's unread rules put in doubt is on a tailnet, or has only local hosts."""
    is_on_tailnet = way.through == "tailnet" or way.entrance == tailscale.CLASS
    has_local_hosts = bool(way.hosts) and all(map(is_local_host, way.hosts))
    return _is_behind_tunnel(way) and (is_on_tailnet or has_local_hosts)


def _is_behind_tunnel(way: Way) -> bool:
    return way.reason is not None and way.reason.code in (HIDDEN_RULES, SOME_TUNNEL.code)


def _list_routes(located: FactSet) -> list[Route]:
    routes = list(seen(*(getattr(located, field) for field in ROUTE_FIELDS)))
    for application in seen(located.declared_applications):
        routes += application.routes
    return routes


def _list_route_ways(located: FactSet) -> list[Way]:
    return list(chain.from_iterable(route.ways for route in _list_routes(located)))


@once
def _list_public_hosts(located: FactSet) -> set[str]:
    return set(chain.from_iterable(way.hosts for way in _list_route_ways(located) if way.zone == "internet"))


@once
def _list_closed_by_omission(located: FactSet) -> list[str]:
    """Return entries to suggest for `exposure.internet`: for routes that a tunnel or port forward may make public."""
    ways = _list_route_ways(located)
    tunnelled = [way for way in ways if _is_behind_tunnel(way) and not looks_private(way)]
    outward = [way for way in tunnelled if rate_entrance(located, way.entrance) >= 0]
    if outward or _list_public_hosts(located):  # the tunnel has a likelier target than an internal gateway
        tunnelled = outward
    private_hosts: set[str] = {host for way in ways for host in way.hosts if is_local_host(host)}
    if tunnelled and located.edition != "public":
        private_hosts |= survey_of(located).list_restricted_hosts()
    entries = set(chain.from_iterable(map(name_exactly, tunnelled))) - private_hosts
    with_private_hosts = {name_entry(way) for way in ways if private_hosts.intersection(way.hosts)}
    if len(entries) > _MAX_HOSTS and with_private_hosts.isdisjoint(map(name_entry, tunnelled)):
        entries = set(map(name_entry, tunnelled))
    entries.update(name_entry(way) for way in ways if way.reason == MAY_BE_FORWARDED)
    return sorted(entries)


@once
def _list_inward_entrances(located: FactSet) -> set[str]:
    """Return `exposure` entries for gateways named `internal`, `private` or `lan`, unless evidence contradicts that."""
    if list_tunnels(located).hidden:
        return set()
    ways = [way for route in _list_routes(located) for way in route.ways if not _is_of_other_class(route, way)]
    inward = [way for way in ways if _INWARD_NAME.search(way.entrance)]
    outward = (way for way in ways if way.zone == "internet" and not _INWARD_NAME.search(way.entrance))
    public_elsewhere = {host for way in outward for host in way.hosts}
    entries = set(map(name_entry, inward))
    for way in inward:
        # A host's entry in `exposure` opens all of its ways, so it says nothing about this one.
        is_explained = way.is_stated and way.hosts and public_elsewhere.issuperset(way.hosts)
        if way.zone != "network" and way.reason != NO_ADDRESS and not is_explained:
            entries.discard(name_entry(way))
    return entries


def _is_of_other_class(route: Route, way: Way) -> bool:
    """Return whether a way leads through a class that merely has the same controller as its Ingress's own."""
    return route.kind == "Ingress" and way.through == "class" and way.entrance != "".join(route.parents)


@once
def _list_tunnelled_entrances(located: FactSet) -> set[str]:
    """Return `exposure` entries for the gateways whose public hosts are known from the rules of tunnels."""
    tunnels = list_tunnels(located)
    if tunnels.hidden:
        return set()
    hops = {tunnel.hop for tunnel in tunnels.readable}
    return {name_entry(way) for way in _list_route_ways(located) if not hops.isdisjoint(way.hops)}
