"""Which listeners of which Gateway serve a route, by the rules of the Gateway API."""

import re
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial

from msgspec import structs

from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Gateway, GatewayListener, ListenerSet, Route, Service
from kubefolio.facts.routing import ParentRef, RouteRule
from kubefolio.integrations.shared.addresses import covers
from kubefolio.integrations.shared.backends import index_services
from kubefolio.integrations.shared.decode import Text
from kubefolio.integrations.shared.entrances import (
    WEB,
    WEB_PORTS,
    Attachment,
    Detachment,
    Entrance,
    add_siblings,
    find_controllers,
    find_listening,
    find_other_ports,
    hop,
    is_controller_of,
    list_rules,
    name_product,
)
from kubefolio.integrations.traefik.assumed import list_class_aliases, name_class
from kubefolio.integrations.traefik.routers import serve_at_gateway

IN_MESH = Missing("the route only applies inside the mesh", "absent")
REFUSED = Missing("the route wasn't accepted", "absent")
NO_LISTENER = Missing("no listener of the gateway allows the route", "absent")
NO_GATEWAY = Missing("the gateway that its route names is not there", "absent")
_NO_CLASS = Missing("its Gateway names a GatewayClass that doesn't exist", "absent")
MERGED_CLASS = "gateway.envoyproxy.io/owning-gatewayclass"
"""The label of a Service that Envoy Gateway makes for all Gateways of a class."""
_PORT_NAMES = {80: "web", 8000: "web", 443: "websecure", 8443: "websecure"}
_PROTOCOLS = {
    "HTTPRoute": ("HTTP", "HTTPS"),
    "GRPCRoute": ("HTTP", "HTTPS"),
    "TLSRoute": ("TLS",),
    "TCPRoute": ("TCP", "TLS"),
    "UDPRoute": ("UDP",),
}


@once
def index_gateways(facts: FactSet) -> Mapping[str, Gateway]:
    """Return the Gateways by `namespace/name`."""
    return {f"{gateway.namespace}/{gateway.name}": gateway for gateway in seen(facts.gateways)}


@once
def _index_listener_sets(facts: FactSet) -> Mapping[str, ListenerSet]:
    listener_sets = seen(facts.experimental_listener_sets, facts.listener_sets)
    return {f"{listener_set.namespace}/{listener_set.name}": listener_set for listener_set in listener_sets}


@once
def _index_entrances(facts: FactSet) -> Mapping[str, Entrance]:
    entrances = {}
    controllers: dict[str, str] = {entry.name: entry.controller for entry in seen(facts.gateway_classes)}
    for name, gateway in index_gateways(facts).items():
        if gateway.is_waypoint:
            continue
        class_name = name_class(facts, gateway.class_name) if isinstance(gateway.class_name, str) else ""
        addresses = gateway.addresses or gateway.requested_addresses
        ports = WEB_PORTS.union(listener.port for listener in gateway.listeners)
        services = tuple(service for service in seen(facts.services) if _is_made_for(service, gateway))
        services = services or find_listening(facts, addresses, ports)
        if not services and class_name == "traefik":  # it serves all its Gateways itself
            services = find_controllers(facts, class_name)
        entrances[name] = Entrance(
            "gateway",
            name,
            hops=(hop("Gateway", gateway),),
            addresses=addresses,
            services=add_siblings(facts, services, {listener.port for listener in gateway.listeners}),
            could_have=partial(_could_be_made_for, name, index_service_names(facts).get(name), index_services(facts)),
            class_name=class_name,
            dns_targets=gateway.dns_targets,
            aliases=list_class_aliases(facts, class_name),
            product=name_product(controllers.get(class_name, ""), "envoy" if class_name == "eg" else class_name),
        )
    return entrances


def _is_made_for(service: Service, gateway: Gateway) -> bool:
    labels: dict[str, str] = dict(service.labels)
    if labels.get("gateway.envoyproxy.io/owning-gateway-name") == gateway.name:
        return labels.get("gateway.envoyproxy.io/owning-gateway-namespace") == gateway.namespace
    merged_class = labels.get(MERGED_CLASS)
    if merged_class and "gateway.envoyproxy.io/owning-gateway-name" not in labels:
        return merged_class == gateway.class_name
    if service.namespace != gateway.namespace:
        return False
    if service.owner and service.owner.kind == "Gateway":
        return service.owner.name == gateway.name
    return labels.get("gateway.networking.k8s.io/gateway-name") == gateway.name


@once
def index_service_names(facts: FactSet) -> Mapping[str, str]:
    """Return the names that EnvoyProxies in Git give to the Services of Gateways, by `namespace/name`."""
    names: dict[str, str] = {}
    for application in seen(facts.declared_applications):
        if application.network:
            names.update(application.network.gateway_services)
    return names


def _could_be_made_for(gateway: str, service_name: str | None, known: Container[Backend], target: Backend) -> bool:
    """Return whether a Service has the name that an EnvoyProxy or a controller gives to a Gateway's."""
    is_named = target.service == service_name
    return (is_named and target not in known) or _is_named_after(gateway, target)


def _is_named_after(gateway: str, target: Backend) -> bool:
    """Return whether a Service has a name that Cilium, Envoy Gateway, Istio, NGINX or Traefik gives to a Gateway's."""
    namespace, _, name = gateway.partition("/")
    if re.sub(r"-[0-9a-f]{8}$", "", target.service) == f"envoy-{namespace}-{name}":
        return True
    names = (name, f"cilium-gateway-{name}", f"envoy-{name}", f"{name}-istio", f"{name}-nginx")
    is_traefik = "traefik" in name and is_controller_of("traefik", target.service)
    return target.namespace == namespace and (target.service in names or is_traefik)


def list_entrances(facts: FactSet) -> Iterable[Entrance]:
    """Return the Gateways, without Istio's waypoints."""
    return _index_entrances(facts).values()


def list_attachments(facts: FactSet) -> Iterator[Attachment | Detachment]:
    """Yield what becomes of each route at each of its parents."""
    for route in seen(facts.http_routes, facts.grpc_routes, facts.tls_routes, facts.tcp_routes, facts.udp_routes):
        parents = route.parent_refs or tuple(map(_parse_parent, route.parents))
        if not parents:
            yield Detachment(route, Missing("the route names no gateway", "absent"))
        for parent in parents:
            for outcome in _attach(facts, route, parent):
                yield from serve_at_gateway(facts, outcome) if isinstance(outcome, Attachment) else [outcome]


def _parse_parent(gateway: str) -> ParentRef:
    namespace, _, name = gateway.rpartition("/")
    return ParentRef(Text(namespace), Text(name), Text("Gateway"))


def _attach(facts: FactSet, route: Route, parent: ParentRef) -> Sequence[Attachment | Detachment]:
    """Return where one of a route's `parentRefs` serves its rules, or why it doesn't."""
    parent_name = f"{parent.namespace}/{parent.name}"
    names_listener_set = parent.kind.endswith("ListenerSet")  # or the experimental XListenerSet
    listener_set = _index_listener_sets(facts).get(parent_name) if names_listener_set else None
    lacks_listener_set = names_listener_set and not listener_set
    gateway_name = listener_set.gateway if listener_set else parent_name
    gateway = None if lacks_listener_set else index_gateways(facts).get(gateway_name)

    # A route for a Service, or at one of Istio's waypoints, steers traffic inside the mesh and lets none in.
    if parent.kind in ("Service", "ServiceEntry") or (gateway and gateway.is_waypoint):
        return [Detachment(route, IN_MESH, is_mistake=False)]
    # `accepted` is the condition in the status, and None if no controller has reported it.
    if parent.accepted is False or (listener_set and listener_set.accepted is False):
        return [Detachment(route, REFUSED)]
    if gateway and not parent.accepted and _lacks_class(facts, gateway):
        return [Detachment(route, _NO_CLASS)]
    if gateway:
        return _attach_to_gateway(route, parent, gateway, listener_set, _index_entrances(facts)[gateway_name])
    # A Gateway is only known to be missing if all were read, and no controller has accepted the route for it.
    if parent.kind == "Gateway" and not parent.accepted and not facts.gateways.gap():
        return [Detachment(route, NO_GATEWAY)]
    return _attach_to_unread(route, parent, gateway_name)


def _lacks_class(facts: FactSet, gateway: Gateway) -> bool:
    """Return whether a cluster lacks a Gateway's class, so that no controller has taken the Gateway."""
    # Git doesn't show the classes that charts and controllers create.
    if not facts.deployments.was_asked or facts.gateway_classes.gap() or gateway.addresses:
        return False
    classes = [entry.name for entry in seen(facts.gateway_classes)]
    return bool(classes) and isinstance(gateway.class_name, str) and gateway.class_name not in classes


def _attach_to_unread(route: Route, parent: ParentRef, gateway_name: str) -> list[Attachment]:
    """Attach all rules of a route to a parent that may exist, but whose listeners aren't known."""
    entrance = Entrance("gateway", gateway_name, could_have=partial(_is_named_after, gateway_name))
    # Traefik's chart makes this Gateway, with a listener for each entry point and of its name.
    ports = frozenset({parent.section}) if parent.section and parent.name == "traefik-gateway" else WEB
    return [Attachment(route, rule, entrance, route.tls or None, ports=ports) for rule in list_rules(route)]


def _attach_to_gateway(
    route: Route, parent: ParentRef, gateway: Gateway, listener_set: ListenerSet | None, entrance: Entrance
) -> Sequence[Attachment | Detachment]:
    """Attach a route to the listeners that allow it: those of the ListenerSet that it names, or else the Gateway's."""
    offered = (listener_set or gateway).listeners
    listeners = [listener for listener in offered if _allows(listener, route, parent)]
    attachments = attach_to_listeners(route, route.hosts, entrance, listeners, offered)
    if not attachments and parent.accepted:  # the controller knows better
        ports = tuple(listener.port for listener in offered if listener.name == parent.section)
        return [
            Attachment(route, rule, entrance, route.tls or None, listener_ports=ports) for rule in list_rules(route)
        ]
    if listener_set:
        attachments = [replace(attachment, listener_set=listener_set) for attachment in attachments]
    return attachments or [Detachment(route, NO_LISTENER)]


def _allows(listener: GatewayListener, route: Route, parent: ParentRef) -> bool:
    if parent.section not in ("", listener.name) or parent.port not in (None, listener.port):
        return False
    if listener.allowed_namespaces == "Same" and route.namespace != parent.namespace:
        return False
    if listener.allowed_kinds and route.kind not in listener.allowed_kinds:
        return False
    is_standard = any(listener.protocol in protocols for protocols in _PROTOCOLS.values())
    if not is_standard:
        return bool(listener.allowed_kinds)
    return listener.protocol in _PROTOCOLS.get(route.kind, ())


def attach_to_listeners(
    route: Route,
    hosts: Sequence[Text],
    entrance: Entrance,
    allowing: Iterable[GatewayListener],
    offered: Iterable[GatewayListener],
) -> list[Attachment]:
    """Attach a route to the allowing listeners that have one of its hosts, separately for hosts with other ports."""
    candidates = tuple(allowing)
    all_ports = [listener.port for listener in offered]
    attachments = []
    for (tls, numbers), served in _group_by_ports(hosts, candidates).items():
        listeners = [listener for listener in candidates if any(covers(listener.hostname, host) for host in served)]
        names = tuple(listener.name for listener in listeners)
        own_ports = {listener.port for listener in listeners}
        other_ports = find_other_ports(all_ports, own_ports)
        ports = frozenset(_PORT_NAMES.get(port, str(port)) for port in own_ports)
        attachments += [
            Attachment(route, rule, entrance, tls, names, other_ports, ports, listener_ports=numbers)
            for rule in _narrow_rules(route, hosts, served)
        ]
    return attachments


def _group_by_ports(
    hosts: Sequence[Text], listeners: Sequence[GatewayListener]
) -> dict[tuple[bool, tuple[int, ...]], list[Text]]:
    """Return the served hosts by whether a listener gives them TLS, and by the ports with TLS or else those without."""
    groups: dict[tuple[bool, tuple[int, ...]], list[Text]] = {}
    for host in sorted({host for listener in listeners for host in _intersect(listener.hostname, hosts)}):
        own = [listener for listener in listeners if covers(listener.hostname, host)]
        with_tls = [listener for listener in own if listener.protocol in ("HTTPS", "TLS")]
        ports = tuple(sorted({listener.port for listener in with_tls or own}))
        groups.setdefault((bool(with_tls), ports), []).append(host)
    return groups


def _narrow_rules(route: Route, hosts: Sequence[Text], served: Sequence[Text]) -> Iterator[RouteRule]:
    """Yield each rule of a route with those of its hosts that are served, if it has any."""
    for rule in list_rules(route):
        asked = rule.hosts if set(rule.hosts) < set(hosts) else ()
        if own := {host for pattern in served for host in _intersect(pattern, asked)}:
            yield structs.replace(rule, hosts=tuple(sorted(own)))


def _intersect(hostname: Text, hosts: Sequence[Text]) -> list[Text]:
    if not hosts or any(covers(host, hostname) for host in hosts):
        return [hostname]
    return [host for host in hosts if covers(hostname, host)]
