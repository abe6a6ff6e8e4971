"""Every way into a cluster as the rows of one list, and the `exposure` option that the ticked rows stand for.

The option is as short as it can be, because it's committed: a gateway's entry covers all its hosts. A single host,
Service or workload only gets an entry if the paths wouldn't agree with its tick otherwise.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from typing import NamedTuple

from msgspec.structs import replace

from kubefolio.facts.exposure import GATEWAY_KINDS, Backend, StatedExposure, Way, Zone, is_entry
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import pick
from kubefolio.facts.merge import WORKLOAD_FIELDS, seen
from kubefolio.facts.repository import UNKNOWN_CLASS
from kubefolio.integrations import aws_load_balancer
from kubefolio.integrations.shared.entrances import hop, is_controller_of
from kubefolio.model.reach.ports import ALLOW_LIST, MASQUERADED, widest
from kubefolio.model.reach.split_hosts import MAY_BE_PASSED_ON
from kubefolio.model.reach.statements import EVERYTHING, list_names, matches_host, name_entry, name_route
from kubefolio.model.reach.suggestions import list_route_ways
from kubefolio.model.reach.upstreams import BEHIND_PROXY
from kubefolio.model.zones import has_only_git, locate, state_exposure, survey_of

_NO_ANSWER = StatedExposure()
_ALL_OPEN = StatedExposure(internet=(EVERYTHING,))


class WayIn(NamedTuple):
    """A host at a gateway, a route without a host, a Service, or a workload with ports on its nodes."""

    entry: str
    """Its name in the `exposure` option."""
    way: Way
    """Its most open path without any answer, with only this row's host."""
    zone: Zone
    """With the saved answer."""
    has_allow_list: bool = False
    """Whether that may keep the internet out, even if it reaches the gateway."""

    @property
    def gateway(self) -> str:
        """Return the entry of a route's gateway or class; empty for any other row."""
        return self.entry.partition("@")[2]

    @property
    def is_only_behind_proxy(self) -> bool:
        """Return whether it's a Service without a way in of its own, to which a proxy may pass requests on."""
        return self.way.reason == BEHIND_PROXY

    @property
    def is_proven(self) -> bool:
        """Return whether objects show that it's public, and the owner hasn't overruled them by hand."""
        return self.way.zone == "internet" and self.zone == "internet"


def list_ways_in(facts: FactSet) -> list[WayIn]:
    """Return the ways into a cluster, or those that Git declares."""
    saved = _index_ways(facts, facts.exposure or _NO_ANSWER)
    unanswered = _index_ways(facts, _NO_ANSWER) if facts.exposure else saved
    opened = _index_ways(facts, _ALL_OPEN)
    rows = []
    for entry, way in (saved | unanswered).items():
        evidence = replace(way, zone="unknown") if way.is_stated else way
        zone = saved[entry].zone if entry in saved else "network"
        at_most = opened.get(entry, way)
        has_allow_list = "@" in entry and (at_most.zone == "network" or at_most.reason in (ALLOW_LIST, MASQUERADED))
        rows.append(WayIn(entry, evidence, zone, has_allow_list))
    return rows


def list_entries(facts: FactSet) -> Iterator[str]:
    """Yield the entry of each way in, and of each Service, whatever the owner has answered."""
    yield from map(_name_service, _list_services(facts))
    yield from (entry for entry, _ in _name_ways(state_exposure(facts, _NO_ANSWER)))


def list_open_gateways(facts: FactSet, rows: Collection[WayIn]) -> set[str]:
    """Return the gateways that the saved answer calls public as a whole."""
    statements = survey_of(facts).statements
    named = {row.gateway for row in rows if any(map(statements.opens, list_names(row.way.through, row.way.entrance)))}
    with_exceptions = {row.gateway for row in rows if row.zone != "internet" and not row.has_allow_list}
    return named - with_exceptions - {""}


def list_possible_targets(facts: FactSet) -> list[WayIn]:
    """Return the Services to which something that can't be read may lead, such as a tunnel's rules."""
    survey = survey_of(facts)
    behind_actions = aws_load_balancer.list_namespaces_with_actions(facts)
    rows = []
    for service in sorted(set(_list_services(facts)) - survey.proxies):
        if survey.tunnels.hidden or service.namespace in behind_actions:
            way = Way("unknown", "tunnel", backends=(service,))
            rows.append(WayIn(_name_service(service), way, "inside"))
    return [row for row in rows if is_entry(row.entry)]


def _list_services(facts: FactSet) -> Iterator[Backend]:
    services = list(seen(facts.services))
    for application in seen(facts.declared_applications) if has_only_git(facts) else ():
        declared = application.network.services if application.network else ()
        services += declared
        is_unrendered = application.charts and application.is_rendered is False
        if is_unrendered and not declared and not is_controller_of("", application.name):
            yield Backend(application.runs_in or application.namespace, application.name)  # as most charts name it
    for service in services:
        if service.type != "ExternalName":
            yield Backend(service.namespace, service.name)


def state_ticks(facts: FactSet, rows: Collection[WayIn], ticked: Collection[str]) -> StatedExposure:
    """Return the option for a confirmed list. `ticked` has the entries of rows, and of whole gateways."""
    gateways = {row.gateway for row in rows if row.way.entrance != UNKNOWN_CLASS and is_entry(row.gateway)}
    in_use = {row.gateway for row in rows if row.entry in ticked}
    before = facts.exposure or _NO_ANSWER
    public = [row for row in rows if row.entry in ticked]
    private = [row for row in rows if row.entry not in ticked]
    internet = [*_keep_own(facts, before.internet or (), private), *sorted(gateways.intersection(ticked))]
    network = [*_keep_own(facts, before.network, public), *sorted(gateways.difference(ticked, in_use))]

    # An owner may have closed by hand what objects show to be public. Beside `others`, only a host's entry can do so.
    overruled = [row for row in private if row.way.zone == "internet"]
    stated = StatedExposure(others="unknown" if all(map(_find_exact_host, overruled)) else "network")

    paths = _index_ways(facts, _with_entries(stated, internet, network))
    for row in sorted(rows, key=lambda row: row.entry):
        zone = paths[row.entry].zone if row.entry in paths else "inside"
        if row.entry in ticked and zone != "internet":
            internet.append(row.entry)
        elif row.entry not in ticked and row.is_only_behind_proxy:
            # The owner has answered for the proxy's host, and may not know this Service. Only their own entry stays.
            network += [row.entry] if row.entry in before.network else []
        elif row in overruled and zone == "internet":
            network.append(_find_exact_host(row) or row.gateway or row.entry)
        elif row.entry not in ticked and zone in ("internet", "unknown"):
            network.append(row.entry)
    return _with_entries(stated, internet, network)


def _keep_own(facts: FactSet, entries: Iterable[str], opposite: Iterable[WayIn]) -> Iterator[str]:
    """Yield what the owner wrote by hand and no tick speaks against: hosts, patterns, and entries without a row."""
    hosts = [host for row in opposite for host in row.way.hosts]
    unmatched = survey_of(facts).statements.unmatched
    for entry in entries:
        is_host = "." in entry and "/" not in entry
        still_holds = is_host and not any(matches_host(entry, host) for host in hosts)
        if still_holds or (entry in unmatched and "@" not in entry):
            yield entry


def _find_exact_host(row: WayIn) -> str:
    hosts = row.way.hosts if row.gateway else ()
    return next((str(host) for host in hosts if "*" not in host and is_entry(host)), "")


def _with_entries(stated: StatedExposure, internet: list[str], network: list[str]) -> StatedExposure:
    return replace(stated, internet=tuple(dict.fromkeys(internet)), network=tuple(dict.fromkeys(network)))


def _index_ways(facts: FactSet, stated: StatedExposure) -> dict[str, Way]:
    """Return the most open path of each row by its entry, given an answer."""
    ways = defaultdict[str, list[Way]](list)
    for entry, way in _name_ways(state_exposure(facts, stated)):
        if way.zone != "inside" and is_entry(entry):
            ways[entry].append(way)
    return {entry: widest(_prefer_own(of_entry)) for entry, of_entry in ways.items()}


def _prefer_own(ways: list[Way]) -> list[Way]:
    """Return the paths that a row stands for. One through a proxy only has a row if the Service has no other."""
    return [way for way in ways if way.reason != BEHIND_PROXY] or ways


def _name_ways(facts: FactSet) -> Iterator[tuple[str, Way]]:
    """Yield each path with the entry of its row."""
    located = locate(facts)
    for way in list_route_ways(located):
        if way.through in GATEWAY_KINDS:
            for host in way.hosts:
                yield name_route(name_entry(way), way.hops[-1], host.lower()), replace(way, hosts=(host,))
            if not way.hosts:
                yield name_route(name_entry(way), way.hops[-1], ""), way

    proxies = set(map(_name_service, survey_of(facts).proxies))
    for way in _list_direct_ways(located):
        if way.reason in (MAY_BE_PASSED_ON, BEHIND_PROXY):
            yield _name_service(way.backends[0]), way
        elif way.through == "nodes":
            yield f"workload/{way.hops[0].namespace}/{way.hops[0].name}", way
        elif way.through in ("service", "tunnel", "tailnet") and name_entry(way) not in proxies:
            yield name_entry(way), way


def _list_direct_ways(located: FactSet) -> Iterator[Way]:
    for service in seen(located.services):
        yield from service.ways
    for workload in seen(*pick(located, WORKLOAD_FIELDS)):
        if workload.way:
            yield replace(workload.way, hops=(hop(workload.kind, workload),))
    for application in seen(located.declared_applications):
        yield from application.ways


def _name_service(service: Backend) -> str:
    return f"service/{service.namespace}/{service.service}"
