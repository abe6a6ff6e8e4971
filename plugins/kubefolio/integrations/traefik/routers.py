"""Turn routes into routers, as the Traefiks that run do."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from msgspec import structs

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Route
from kubefolio.facts.proxies import EntryPoint
from kubefolio.facts.routing import RouteRule
from kubefolio.integrations.shared.addresses import covers, zone_of
from kubefolio.integrations.shared.entrances import Attachment, Detachment, Entrance, find_listening, list_rules
from kubefolio.integrations.traefik.assumed import MAY_REDIRECT, NOT_EXPOSED, attach_own_route
from kubefolio.integrations.traefik.faults import list_faults
from kubefolio.integrations.traefik.instances import (
    ADMIN_ENTRY_POINTS,
    CRD,
    GATEWAY,
    GATEWAY_CONTROLLER,
    INGRESS_CONTROLLER,
    NGINX,
    Instance,
    find_ports,
    list_instances,
    list_unread_entrances,
    watches,
)
from kubefolio.integrations.traefik.middlewares import Chain, asks_for_https, find_chain

_NOT_TAKEN = Missing(
    "no running Traefik picks up the route. Compare its class, namespace and labels with Traefik's settings", "absent"
)
_NO_ENTRY_POINT = Missing("Traefik has no entry point for the route", "absent")
_ONLY_REDIRECTS = Missing("the route only redirects to HTTPS", "absent")
_WITHOUT_PORT = (_NO_ENTRY_POINT, NOT_EXPOSED)
_HTTP_KINDS = ("Ingress", "IngressRoute", "HTTPRoute", "GRPCRoute")
_ALL_PORTS = range(2**16)
_Outcome = Attachment | Detachment


def list_entrances(facts: FactSet) -> Iterator[Entrance]:
    """Yield the entry points, whether or not they have a route."""
    yield from list_unread_entrances(facts)
    for instance in list_instances(facts) or ():
        for entrances in instance.entrances.values():
            yield from entrances


def list_attachments(facts: FactSet) -> Iterator[_Outcome]:
    """Yield what becomes of each rule of the routes of Traefik's own kinds."""
    instances = list_instances(facts)
    for route in seen(facts.ingress_routes, facts.ingress_routes_tcp, facts.ingress_routes_udp):
        if instances is None:
            yield from attach_own_route(facts, route)
            continue
        for rule in list_rules(route):
            yield from _serve(facts, route, rule, route.parents)


def serve_ingress(facts: FactSet, ingress: Route) -> list[_Outcome]:
    """Return what the Traefiks make of an Ingress; nothing if they aren't known, or it's another controller's."""
    instances = list_instances(facts)
    if instances is None:
        return []
    if not any(instance.takes(ingress) for instance in instances):
        return [Detachment(ingress, _NOT_TAKEN)] if _has_no_other_controller(facts, ingress, instances) else []
    named = Entrance("class", "".join(ingress.parents), addresses=ingress.addresses)
    outcomes = []
    for rule in list_rules(ingress):
        for target in rule.targets:  # each path is a router
            path = structs.replace(rule, backends=(target.backend,), targets=(target,))
            outcomes += _serve(facts, ingress, path, ingress.entry_points)
    return [_rename(facts, outcome, named) for outcome in outcomes]


def _has_no_other_controller(facts: FactSet, ingress: Route, instances: Sequence[Instance]) -> bool:
    if facts.ingress_classes.gap() or any(NGINX in instance.providers for instance in instances):
        return False
    controllers: dict[str, str] = {entry.name: entry.controller for entry in seen(facts.ingress_classes)}
    class_name = "".join(ingress.parents)
    if class_name in controllers:
        return controllers[class_name] == INGRESS_CONTROLLER
    if ingress.addresses:  # nobody clears the status when a class changes
        listening = set(find_listening(facts, ingress.addresses))
        return any(listening.intersection(instance.services) for instance in instances)
    is_for_traefik = bool(ingress.class_name) or not class_name or "traefik" in class_name
    return is_for_traefik and set(controllers.values()) <= {INGRESS_CONTROLLER}


def serve_at_gateway(facts: FactSet, attachment: Attachment) -> list[_Outcome]:
    """Return what the Traefiks make of a rule at a Gateway; the attachment itself if it isn't known to be theirs."""
    instances = list_instances(facts)
    classes = [entry.name for entry in seen(facts.gateway_classes) if entry.controller == GATEWAY_CONTROLLER]
    if instances is None or attachment.entrance.class_name not in classes or not attachment.listeners:
        return [attachment]
    outcomes: list[_Outcome] = []
    for instance in instances:
        if attachment.entrance.name in instance.gateways:
            outcomes += _serve_listeners(facts, instance, attachment)
    outcomes = _sum_up(outcomes) or [Detachment(attachment.route, _NOT_TAKEN)]
    return [_rename(facts, outcome, attachment.entrance) for outcome in outcomes]


def _serve_listeners(facts: FactSet, instance: Instance, attachment: Attachment) -> Iterator[_Outcome]:
    if not watches(instance.providers[GATEWAY], attachment.route.namespace):
        return
    for listener in instance.gateways[attachment.entrance.name].listeners:
        if listener.name not in attachment.listeners:
            continue
        hosts = tuple(host for host in attachment.rule.hosts if covers(listener.hostname, host))
        rule = structs.replace(attachment.rule, hosts=hosts, has_tls=listener.protocol in ("HTTPS", "TLS"))
        points = [point for point in instance.settings.entry_points if point.port == listener.port]
        if listener.protocol == "HTTP":
            points = [point for point in points if not point.has_tls]
        yield from _build_routers(facts, instance, attachment.route, rule, points)


def _serve(facts: FactSet, route: Route, rule: RouteRule, entry_points: tuple[str, ...]) -> list[_Outcome]:
    outcomes: list[_Outcome] = []
    for instance in list_instances(facts) or ():
        if instance.takes(route):
            names = entry_points
            if not names and not rule.is_understood:  # a parent's may be any
                names = tuple(instance.entrances)
            points = instance.choose_entry_points(names, is_udp=route.kind == "IngressRouteUDP")
            outcomes += _build_routers(facts, instance, route, rule, points)
    return _sum_up(outcomes) or [Detachment(route, _NOT_TAKEN)]


def _sum_up(outcomes: Sequence[_Outcome]) -> list[_Outcome]:
    """Return where a rule is served; if that's nowhere, the most telling reason."""
    dropped = [outcome for outcome in outcomes if isinstance(outcome, Detachment)]
    dropped.sort(key=lambda outcome: (not outcome.is_mistake, outcome.reason in _WITHOUT_PORT))
    served: list[_Outcome] = [outcome for outcome in outcomes if isinstance(outcome, Attachment)]
    if refusals := tuple(each for each in dropped if each.is_mistake and each.reason not in _WITHOUT_PORT):
        served = [replace(outcome, refusals=refusals) for outcome in outcomes if isinstance(outcome, Attachment)]
    return served or [*dropped[:1]]


def _build_routers(
    facts: FactSet, instance: Instance, route: Route, rule: RouteRule, points: Sequence[EntryPoint]
) -> Iterator[_Outcome]:
    if not points:
        yield Detachment(route, _NO_ENTRY_POINT, rule.backends)
    is_http = route.kind in _HTTP_KINDS
    for point in points:
        router = rule
        if is_http:
            middlewares = (*point.middlewares, *rule.middlewares)
            router = structs.replace(rule, middlewares=middlewares, has_tls=rule.has_tls or point.has_tls)
        chain = find_chain(facts, route, router.middlewares)
        faults = list(list_faults(facts, instance, route, router, chain))
        redirects = is_http and _redirects(point, router, chain)
        if certain := [fault for fault in faults if fault.is_certain]:
            yield Detachment(route, certain[0].reason, rule.backends, certain[0].subject)
        elif redirects:
            yield Detachment(route, _ONLY_REDIRECTS, rule.backends, is_mistake=False)
        elif not instance.entrances[point.name]:
            yield Detachment(route, NOT_EXPOSED, rule.backends, point.name, point.name not in ADMIN_ENTRY_POINTS)
        else:
            doubts = [fault.reason for fault in faults]
            if redirects is None:
                doubts.append(MAY_REDIRECT)
            yield from _attach(instance, point, route, router, next(iter(doubts), None))


def _redirects(point: EntryPoint, router: RouteRule, chain: Chain) -> bool | None:
    """Return whether every request is redirected; None if a trusted proxy can say that it came by HTTPS."""
    if point.redirects and router.has_tls == point.has_tls:  # TLS routers and plain ones don't compete
        return True
    if router.has_tls or not asks_for_https(chain):
        return False
    return None if point.trusts_headers else True


def _attach(
    instance: Instance, point: EntryPoint, route: Route, router: RouteRule, doubt: Missing | None
) -> Iterator[Attachment]:
    needs_idle = route.kind == "IngressRoute" and not instance.providers[CRD].allows_empty_services
    for entrance in instance.entrances[point.name]:
        other_ports: set[int] = set()
        for service in entrance.services:
            other_ports = {port.port for port in service.ports} - find_ports(service, point)
        ports = frozenset({point.name})
        yield Attachment(
            route,
            router,
            entrance,
            router.has_tls,
            (),
            frozenset(other_ports),
            ports,
            doubt,
            needs_idle_backends=needs_idle,
        )


def _rename(facts: FactSet, outcome: _Outcome, named: Entrance) -> _Outcome:
    """Call an entry point by the class or the Gateway that a route names."""
    if isinstance(outcome, Detachment):
        return outcome
    # An address in a status that is no Service's comes from Traefik's options: something forwards it.
    elsewhere = [address for address in named.addresses if not find_listening(facts, [address], _ALL_PORTS)]
    entrance = replace(
        outcome.entrance,
        kind=named.kind,
        name=named.name,
        hops=(*outcome.entrance.hops, *named.hops),
        addresses=tuple(address for address in elsewhere if zone_of(address) in ("internet", "unknown")),
        dns_targets=named.dns_targets,
    )
    return replace(outcome, entrance=entrance)
