"""The list of hosts, with a row for each host and path of a route, and for each host of a Service."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from itertools import product
from typing import NamedTuple

from msgspec.structs import replace

from kubefolio.facts.base import Untrusted
from kubefolio.facts.exposure import Backend, Way
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import ROUTE_FIELDS, seen
from kubefolio.facts.network import Route
from kubefolio.facts.reference import (
    ApplicationId,
    Code,
    Line,
    Reach,
    Row,
    Table,
    Term,
    Url,
)
from kubefolio.facts.repository import UNKNOWN_CLASS
from kubefolio.facts.routing import RoutedTo, RoutePath, RouteRule, ServedRule, TunnelRule
from kubefolio.integrations import tailscale
from kubefolio.integrations.listeners import IN_MESH
from kubefolio.integrations.shared.entrances import list_rules
from kubefolio.model.reach.ports import widest
from kubefolio.model.reach.tunnels import find_port, is_tunnelled, list_tunnels
from kubefolio.model.reference.definition import Column, Listing, remark, say, show
from kubefolio.model.reference.scope import GATEWAY_KINDS, Scope, Subject
from kubefolio.support.language import mark

_WITHOUT_PAGES = re.compile("TCP|UDP|TLS|GRPC")
"""In the names of the kinds of routes that no browser is meant to open."""
_PATTERN_SIGN = re.compile(r"[*()|$^?+{\[\\]")
_ANY_REST = re.compile(r"(?<=/)(\*|\.\*|\(\.\*\))$")
"""Ends a pattern that is only a prefix, like `/*` for the load balancers of AWS and Google, or `/docs/(.*)`."""
_ENTRANCES = {
    "gateway": "Gateway {0}",
    "class": "IngressClass {0}",
    "entrypoint": "Traefik {0}",
    "router": "Router {0}",
    "service": "Service {0}",
    "tunnel": mark("Tunnel"),
    "tailnet": "Tailscale",
}
_STATED = mark("as the owner states")
_INFERRED = mark("inferred from the owner's list")


class _Place(NamedTuple):
    host: str
    path: str = ""
    match: str = "prefix"
    is_host_pattern: bool = False


class _Entry(NamedTuple):
    subject: Subject
    kind: str
    place: _Place
    served: Sequence[ServedRule]
    targets: Sequence[RoutedTo]
    is_guess: bool = False
    is_web: bool = True
    """False for a protocol that no browser opens."""


def _list_entries(scope: Scope) -> Iterator[_Entry]:
    for route in scope.routes:
        is_in_mesh = route.ways and all(way.reason == IN_MESH for way in route.ways)
        if not is_in_mesh:
            yield from _list_of_route(scope, route)
    yield from _list_of_services(scope)


def _list_of_services(scope: Scope) -> Iterator[_Entry]:
    """Yield a row for each host that leads to a Service without a route: by a tunnel, a tailnet or external-dns."""
    owners_by_way = _index_way_owners(scope)
    has_tunnel = any(way.through == "tunnel" for way in owners_by_way)
    tunnel_rules = _index_tunnel_rules(scope.git or scope.facts) if has_tunnel else {}
    for way, owners in owners_by_way.items():
        if way.through not in ("service", "tunnel", "tailnet"):
            continue
        namespace, _, name = map(Untrusted, way.entrance.partition("/"))
        subject = scope.describe(("Service", namespace, name))
        subject = subject._replace(applications=subject.applications or owners)
        service = Backend(namespace, name)
        served = [ServedRule(RouteRule(), way)]
        for host in dict.fromkeys(way.hosts):
            rules = tunnel_rules.get((host, service), []) if way.through == "tunnel" else []
            for rule in rules:  # each has its own path, port and protocol
                is_path_unknown = rule.has_path and not rule.path  # older snapshots didn't record it
                place = _build_place(host, RoutePath(rule.path, "pattern" if is_path_unknown else "prefix"))
                targets = [RoutedTo(service, Untrusted(str(rule.port or "")))]
                is_web = rule.tls is not None  # None is neither HTTP nor HTTPS
                yield _Entry(subject, "Service", place, served, targets, way.is_guess, is_web)
            if not rules:
                is_web = can_browse("Service", way) and host not in way.unlinked_hosts
                yield _Entry(subject, "Service", _Place(host), served, [RoutedTo(service)], way.is_guess, is_web)


def _index_way_owners(scope: Scope) -> dict[Way, tuple[ApplicationId, ...]]:
    """Return the network paths to Services; from Git, each with its application, as the Service may not be in Git."""
    if scope.git:
        return {way: (key,) for key, application in scope.applications.items() for way in application.ways}
    return {way: () for service in seen(scope.facts.services) for way in service.ways}


def _index_tunnel_rules(facts: FactSet) -> dict[tuple[str, Backend | None], list[TunnelRule]]:
    """Return the rules of all tunnels, by their host and the Service that they name."""
    rules = defaultdict[tuple[str, Backend | None], list[TunnelRule]](list)
    forwarding = (rule for tunnel in list_tunnels(facts).readable for rule in tunnel.forward(""))
    for rule in dict.fromkeys(forwarding):
        rules[rule.host, rule.service].append(rule)
    return rules


def _list_of_route(scope: Scope, route: Route) -> Iterator[_Entry]:
    """Yield a row for each host and path of a route: first those that a controller serves, then the others."""
    served = defaultdict[_Place, list[ServedRule]](list)
    targets_by_place = defaultdict[_Place, list[RoutedTo]](list)
    for place, path, rule in _list_served_places(scope, route):
        served[place].append(rule)
        targets_by_place[place] += path.targets
    for place, path in _list_unserved_places(route, served):
        targets_by_place[place] += path.targets
    is_guess = any(way.is_guess for way in route.ways)
    is_web = not _WITHOUT_PAGES.search(route.kind)
    for place, targets in targets_by_place.items():
        if not (place.host or is_web):  # a TCPRoute, for one, has neither a host nor a path to list
            continue
        services = [("Service", target.backend.namespace, target.backend.service) for target in targets]
        subject = scope.describe(
            (route.kind, route.namespace, route.name), services, audience="public" if served[place] else "audit"
        )
        # List each port of a Service once, however many rules name it, and with whatever weights.
        unweighted = dict.fromkeys(RoutedTo(target.backend, target.port) for target in targets)
        yield _Entry(subject, route.kind, place, served[place], list(unweighted), is_guess, is_web)


def _list_served_places(scope: Scope, route: Route) -> Iterator[tuple[_Place, RoutePath, ServedRule]]:
    """Yield each host and path that a controller serves. If a cluster was read, skip those with no working backend."""
    for served in route.served_rules or _assume_rules(route):
        for place, path in _list_places(route, served.rule, served.way.hosts):
            is_dropped = path.targets and not any(target.backend in served.rule.backends for target in path.targets)
            if not is_dropped or scope.git:
                yield place, path, served


def _list_unserved_places(route: Route, served: Collection[_Place]) -> Iterator[tuple[_Place, RoutePath]]:
    """Yield each host and path that a route asks for, and that isn't among the served ones."""
    served_paths = {place.path for place in served}
    for rule in list_rules(route):
        for place, path in _list_places(route, rule, rule.hosts):
            # A rule with a wildcard or no host is served under the hostname of its Gateway's listener.
            has_listeners_host = place.path in served_paths and (not place.host or "*" in place.host)
            if place not in served and not has_listeners_host:
                yield place, path


def _assume_rules(route: Route) -> list[ServedRule]:
    """Return a rule for each way to a route whose rules weren't followed, as in a public snapshot."""
    return [ServedRule(RouteRule(way.hosts, way.backends), way) for way in route.ways if way.through]


def _list_places(route: Route, rule: RouteRule, hosts: Sequence[str]) -> Iterator[tuple[_Place, RoutePath]]:
    paths = rule.paths or route.paths or [RoutePath(targets=rule.targets or tuple(map(RoutedTo, rule.backends)))]
    for host, path in product(hosts or [rule.pattern_domain], paths):
        yield _build_place(host, path, is_host_pattern=rule.has_host_pattern), path


def _build_place(host: str, path: RoutePath, *, is_host_pattern: bool = False) -> _Place:
    start = _ANY_REST.sub("", path.path)
    if start != path.path and path.match != "exact" and not _PATTERN_SIGN.search(start):
        path = RoutePath(Untrusted(start))
    is_everything = path.path == "/" and path.match == "prefix"
    match = "pattern" if _PATTERN_SIGN.search(path.path) else path.match
    return _Place("" if host == "*" else host, "" if is_everything else path.path, match, is_host_pattern)


def can_browse(kind: str, way: Way) -> bool:
    """Return whether a way through an object of this kind is meant for a browser."""
    return way.through == "tunnel" if kind == "Service" else not _WITHOUT_PAGES.search(kind)


def _build_url(entry: _Entry) -> Url:
    """Return the URL that a visitor opens. A tunnel's edge has HTTPS, whatever the route behind it has."""
    host, path, match, _ = entry.place
    if not entry.served:
        return Url(host, path)
    best = max(entry.served, key=_rank_for_visitors)
    port = find_port(best.way, best.ports)
    if match == "pattern" or not entry.is_web:
        return Url(host, path, port=port)
    if best.way.tls or is_tunnelled(best.way):
        return Url(host, path, "https", port)
    may_have_proxy = best.way.is_stated and best.way.zone == "internet"
    return Url(host, path, "web" if best.way.tls is None or may_have_proxy else "http", port)


def _rank_for_visitors(served: ServedRule) -> tuple[bool, ...]:
    return is_tunnelled(served.way), served.way.tls is True, not find_port(served.way, served.ports)


def _read_url(entry: _Entry) -> Iterator[Line]:
    place = entry.place
    if place.host:
        yield show(_build_url(entry))
    else:
        yield say(
            mark("Some hosts, at {0}") if place.is_host_pattern else mark("Any host, at {0}"), Code(place.path or "/")
        )
    if place.is_host_pattern:
        yield remark(mark("a regular expression chooses the hosts"))
    if place.match != "prefix":
        yield remark(mark("exact path") if place.match == "exact" else mark("path pattern"))
    if entry.is_guess:
        yield remark(mark("(guessed)"))


def _read_reach(entry: _Entry) -> Iterator[Line]:
    if not entry.served:
        yield say(mark("Not served"))
        return
    way = widest(each.way for each in entry.served)
    yield show(Reach(way.zone))
    if way.is_stated:
        yield remark(_INFERRED if way.is_inferred else _STATED)


def _read_gateways(entry: _Entry) -> Iterator[Line]:
    ways_by_gateway = defaultdict[Line, list[Way]](list)
    for each in entry.served:
        name = each.way.entrance.rpartition("/")[2]
        if name not in ("", UNKNOWN_CLASS):
            ways_by_gateway[say(_ENTRANCES.get(each.way.through, ""), name)].append(each.way)
    # With split DNS, the row's zone is only that of the most open gateway.
    has_several_zones = len({each.way.zone for each in entry.served}) > 1
    for gateway, ways in ways_by_gateway.items():
        yield gateway
        if has_several_zones:
            yield remark("", Reach(widest(ways).zone))
    if entry.kind != "Service":
        yield remark("", Term(entry.kind), entry.subject.name)


def doubt_private_rows(table: Table) -> Table:
    """Return the list with each host as unknown that only looks private: `may_be_forwarded`, for finished rows."""
    return replace(table, rows=tuple(row if _needs_no_answer(row) else _doubt_row(row) for row in table.rows))


def _needs_no_answer(row: Row) -> bool:
    lines = [line for cell in row.cells for line in cell]
    if any(line.form in (_STATED, _INFERRED) for line in lines):
        return True
    entrances = [line for line in lines if line.form in _ENTRANCES.values()]
    of_class = say(_ENTRANCES["class"], tailscale.CLASS)
    return bool(entrances) and all(line.form == _ENTRANCES["tailnet"] or line == of_class for line in entrances)


def _doubt_row(row: Row) -> Row:
    return replace(row, cells=tuple(tuple(map(_doubt_line, cell)) for cell in row.cells))


def _doubt_line(line: Line) -> Line:
    return replace(line, values=(Reach("unknown"),)) if line.values == (Reach("network"),) else line


def _read_services(entry: _Entry) -> Iterator[Line]:
    for target in entry.targets:
        backend = target.backend
        is_beside = backend.namespace == entry.subject.namespace
        name = backend.service if is_beside else f"{backend.namespace}/{backend.service}"
        yield say("{0}:{1}", name, target.port) if target.port else show(name)


LISTING = Listing[_Entry](
    key="hosts",
    title=mark("Hosts"),
    description=mark("Each host and path: who reaches it, and which Service answers."),
    newer_details=mark("The snapshot didn't record the paths of routes."),
    fields=(*ROUTE_FIELDS, *GATEWAY_KINDS, "services"),
    list_entries=_list_entries,
    columns=(
        Column("name", mark("URL"), _read_url, is_essential=True),
        Column("reach", mark("Reachable from"), _read_reach),
        Column("gateway", mark("Through"), _read_gateways),
        Column("service", mark("Service"), _read_services, is_essential=True),
    ),
)
