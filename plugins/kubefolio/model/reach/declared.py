"""Find the network paths into a cluster from Git alone, by treating the declared objects as a live cluster."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from functools import reduce
from typing import Any

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Partial, Reading, Untrusted, collect_origins
from kubefolio.facts.exposure import Backend, Hop, Way
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.network import DeclaredNetwork, Route, Service
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.integrations import KINDS
from kubefolio.integrations.listeners import index_service_names
from kubefolio.integrations.shared.entrances import is_controller_of
from kubefolio.model.declared import group_by_cluster
from kubefolio.model.reach.ports import list_declared_on_nodes, widest
from kubefolio.model.reach.survey import Survey
from kubefolio.model.reach.tunnels import list_tunnels
from kubefolio.model.reach.wiring import place_of

CHARTS_ADD_MORE = Missing("Git doesn't show what charts and controllers add", "not-configured")
_ROUTE_FIELDS = {kind.name: kind.field for kind in KINDS if kind.fact is Route}
_OTHER_FIELDS = tuple(kind.field for kind in KINDS if kind.field in DeclaredNetwork.__struct_fields__)


def as_cluster(facts: FactSet) -> FactSet:
    """Return the routes, Gateways and Services in Git, in the fields where a cluster's would be."""
    objects: dict[str, list[Any]] = {field: [] for field in (*_ROUTE_FIELDS.values(), *_OTHER_FIELDS)}
    for application in seen(facts.declared_applications):
        for route in application.routes:
            if route.kind in _ROUTE_FIELDS:
                objects[_ROUTE_FIELDS[route.kind]].append(route)
        for field in _OTHER_FIELDS:
            objects[field] += getattr(application.network, field, ())
    for services in _assume_services(facts).values():
        objects["services"] += services
    origin = facts.declared_applications.origin
    readings = {field: Reading(tuple(declared), origin) for field, declared in objects.items()}
    for field in ("gateways", "istio_gateways"):
        readings[field] = replace(readings[field], origin=replace(origin, partial=Partial(CHARTS_ADD_MORE)))
    return replace(facts, **readings)


@once
def _assume_services(facts: FactSet) -> Mapping[tuple[str, str], list[Service]]:
    """Return stand-ins for Services that a tunnel or the `exposure` option names and Git lacks, by Helm release.

    For example, `grafana-http` is assumed to come from the unrendered chart of the release `grafana`.
    """
    applications = seen(facts.declared_applications)
    of_gateways = index_service_names(facts).values()
    targets = {target for target in _list_named_services(facts) if target.service not in of_gateways}
    for application in applications:
        targets -= set(map(place_of, (application.network or DeclaredNetwork()).services))
    releases = {_identify(application) for application in applications if application.charts}
    servers = {
        backend: _identify(application)
        for application in applications
        if application.is_rendered is False
        for backend in application.backends
    }
    assumed = defaultdict[tuple[str, str], list[Service]](list)
    for target in sorted(targets):
        nearby = (name for namespace, name in releases if namespace == target.namespace)
        names = [name for name in nearby if f"{target.service}-".startswith(f"{name}-")]
        if (names or target in servers) and not is_controller_of("", target.service):
            service = Service(target.namespace, target.service, Untrusted("ClusterIP"), (), ())
            assumed[servers.get(target) or (target.namespace, max(names, key=len))].append(service)
    return assumed


def _list_named_services(facts: FactSet) -> Iterator[Backend]:
    for tunnel in list_tunnels(facts).readable:
        yield from (rule.service for rule in tunnel.rules if rule.service)
    stated = facts.exposure.internet if facts.exposure else None
    for entry in stated or ():
        match entry.split("/"):
            case ["service", namespace, name]:
                yield Backend(Untrusted(namespace), Untrusted(name))


def _identify(application: DeclaredApplication) -> tuple[str, str]:
    return application.runs_in or application.namespace, application.name


def locate_applications(facts: FactSet, survey: Survey) -> Iterator[DeclaredApplication]:
    """Yield each application in Git with its network paths, traced separately in each cluster that it's deployed to."""
    members = group_by_cluster(facts)
    if len(members) == 1:
        yield from _locate_in_cluster(facts, survey)
        return
    located = {}
    for cluster, deployed in members.items():
        own = replace(facts, declared_applications=Reading(tuple(deployed), facts.declared_applications.origin))
        with collect_origins():  # each way has its own reason
            own_survey = Survey(as_cluster(own), survey.statements, survey.tunnels.readable)
        located[cluster] = _locate_in_cluster(own, own_survey)
    for application in seen(facts.declared_applications):
        copies = [next(located[cluster]) for cluster in application.clusters]
        yield reduce(_merge_ways, copies)


def _merge_ways(first: DeclaredApplication, other: DeclaredApplication) -> DeclaredApplication:
    """Return an application with the network paths that its copy in another cluster adds."""
    routes = []
    for route, same in zip(first.routes, other.routes, strict=True):
        ways = _add_open_ways(route.ways, same.ways)
        routes.append(replace(route, ways=ways, zone=widest(ways).zone))
    return replace(first, routes=tuple(routes), ways=_add_open_ways(first.ways, other.ways))


def _add_open_ways(ways: tuple[Way, ...], others: tuple[Way, ...]) -> tuple[Way, ...]:
    """Return `ways` plus the new network paths among `others` that may be reachable from outside the cluster."""
    return (*ways, *(way for way in others if way.zone != "inside" and way not in ways))


def _locate_in_cluster(facts: FactSet, survey: Survey) -> Iterator[DeclaredApplication]:
    """Yield one cluster's applications with their network paths, also through other applications' routes."""
    applications = [
        replace(application, routes=tuple(map(survey.locate_route, application.routes)))
        for application in seen(facts.declared_applications)
    ]
    guessed = {hop for application in applications for hop in (application.network or DeclaredNetwork()).guessed}
    by_backend = defaultdict[Backend, list[Way]](list)
    for application in applications:
        for way in _list_route_ways(application):
            for backend in way.backends:
                by_backend[backend].append(way)
    for application in applications:
        declared = (application.network or DeclaredNetwork()).services
        ways: list[Way] = []
        for service in (*declared, *_assume_services(facts).get(_identify(application), ())):
            ways += survey.locate_service(service).ways
            ways += by_backend[place_of(service)]
        for backend in application.backends:  # Git lacks the Services of an unrendered chart
            ways += survey.passed_on.get(backend, ())
        for workload in list_declared_on_nodes(application):
            ways.append(replace(survey.find_host_port_way(workload), hops=(workload,)))
        own = set(_list_route_ways(application))
        others = _mark_guesses((way for way in dict.fromkeys(ways) if way not in own), guessed)
        routes = tuple(replace(route, ways=_mark_guesses(route.ways, guessed)) for route in application.routes)
        yield replace(application, ways=others, routes=routes)


def _mark_guesses(ways: Iterable[Way], guessed: set[Hop]) -> tuple[Way, ...]:
    return tuple(replace(way, is_guess=not guessed.isdisjoint(way.hops)) for way in ways)


def _list_route_ways(application: DeclaredApplication) -> Iterator[Way]:
    for route in application.routes:
        yield from route.ways
