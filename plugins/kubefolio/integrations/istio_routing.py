"""Istio's own Gateways and VirtualServices."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache, partial

import msgspec

from kubefolio.facts.base import Missing
from kubefolio.facts.details import ConfigUse
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.network import GatewayListener, IstioGateway, Route, Service
from kubefolio.facts.routing import PathMatch, RoutedTo, RoutePath
from kubefolio.integrations import external_dns
from kubefolio.integrations.listeners import IN_MESH, NO_GATEWAY, NO_LISTENER, attach_to_listeners
from kubefolio.integrations.shared.addresses import find_service
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.common import Kind
from kubefolio.integrations.shared.decode import Text, Wire, constant, convert
from kubefolio.integrations.shared.entrances import Attachment, Detachment, Entrance, hop, list_rules
from kubefolio.integrations.shared.routes import NAMESPACE, ROUTE, NamedWire, use_for_tls

_VERSIONS = "networking.istio.io/v1 networking.istio.io/v1beta1 networking.istio.io/v1alpha3"
_NO_PROXY = Missing("its Gateway selects no pod", "absent")
_PROTOCOLS = ("http", "tcp", "tls")
_GATEWAYS = ("spec.gateways[]", *(f"spec.{protocol}[].match[].gateways[]" for protocol in _PROTOCOLS))
_DESTINATIONS = tuple(f"spec.{protocol}[].route[].destination.host" for protocol in _PROTOCOLS)


class _PortWire(Wire):
    name: str = ""
    number: int = 0
    protocol: str = ""


class _TlsWire(Wire):
    credential_name: str | None = None


class _ServerWire(Wire):
    hosts: list[str] | None = None
    port: _PortWire | None = None
    tls: _TlsWire | None = None


class _UriWire(Wire):
    exact: str | None = None
    prefix: str | None = None
    regex: str | None = None


class _MatchWire(Wire):
    uri: _UriWire | None = None
    gateways: list[str] | None = None


class _NumberWire(Wire):
    number: int | None = None


class _DestinationWire(Wire):
    host: str | None = None
    port: _NumberWire | None = None


class _TargetWire(Wire):
    destination: _DestinationWire | None = msgspec.field(default_factory=_DestinationWire)
    weight: int | str | None = None


class _HttpWire(Wire):
    match: list[_MatchWire] | None = None
    route: list[_TargetWire] | None = None
    delegate: NamedWire | None = None


def _read_paths(namespace: str | None, rules: list[_HttpWire]) -> tuple[RoutePath, ...]:
    """Return the paths of a VirtualService, without those that only the mesh has."""
    paths = []
    for rule in rules:
        targets = tuple(_list_targets(namespace, rule))
        for match in rule.match or [_MatchWire()]:
            if match.gateways != ["mesh"]:
                path, kind = _read_uri(match.uri or _UriWire())
                paths.append(RoutePath(Text(path), kind, targets))
    return tuple(paths)


def _read_uri(uri: _UriWire) -> tuple[str, PathMatch]:
    if uri.regex:
        return uri.regex, "pattern"
    return (uri.exact, "exact") if uri.exact else (uri.prefix or "", "prefix")


def _list_targets(namespace: str | None, rule: _HttpWire) -> Iterator[RoutedTo]:
    """Yield the ports that a rule names. Beside a destination with a weight, one without gets no requests."""
    is_weighted = any(target.weight for target in rule.route or ())
    for target in rule.route or ():
        destination = target.destination or _DestinationWire()
        port = (destination.port or _NumberWire()).number
        for service in _read_destinations(namespace, [destination.host] if destination.host else []):
            yield RoutedTo(service, Text(str(port or "")), is_idle=is_weighted and not target.weight)


def _read_certificates(servers: list[_ServerWire] | None) -> tuple[ConfigUse, ...]:
    return use_for_tls(*(server.tls.credential_name for server in servers or () if server.tls))


def _read_servers(namespace: str | None, servers: list[_ServerWire] | None) -> tuple[GatewayListener, ...]:
    """Return a listener for each host, which is written as `[namespace/]host`."""
    listeners = []
    for server in servers or ():
        port = server.port or _PortWire()
        for entry in server.hosts or ():
            scope, _, host = entry.rpartition("/")
            only_from = {".": namespace or "", "*": ""}.get(scope, scope)
            hostname = Text("" if host == "*" else host)
            listener = GatewayListener(
                Text(port.name), Text(port.protocol), port.number, hostname, allowed_namespaces=Text(only_from)
            )
            listeners.append(listener)
    return tuple(listeners)


def _read_gateways(namespace: str | None, *lists: list[str]) -> tuple[Text, ...]:
    gateways = set()
    for name in set[str]().union(*lists) - {"mesh"}:
        place = find_service(name, namespace or "")  # the older form is like the host name of a Service
        gateways.add(Text(f"{place.namespace}/{place.service}" if place else name))
    return tuple(sorted(gateways))


def _read_hosts(hosts: list[str], *gateways: list[str]) -> tuple[Text, ...]:
    """Return the hosts at a gateway; those of the mesh are Services, or other people's sites."""
    if "*" in hosts or not _read_gateways("", *gateways):
        return ()
    return tuple(sorted(map(Text, hosts)))


def _read_destinations(namespace: str | None, *lists: list[str]) -> tuple[Backend, ...]:
    hosts = (host for host in set[str]().union(*lists) if "." not in host or ".svc" in host)
    services = {find_service(host, namespace or "") for host in hosts}
    return tuple(sorted(service for service in services if service))


def _read_delegates(namespace: str | None, delegates: list[NamedWire]) -> tuple[Text, ...]:
    return tuple(Text(f"{delegate.namespace or namespace}/{delegate.name}") for delegate in delegates)


@once
def _index_gateways(facts: FactSet) -> Mapping[str, tuple[IstioGateway, Entrance]]:
    gateways = {}
    find_services = cache(partial(_find_services, facts))  # most Gateways have the same selector
    for gateway in seen(facts.istio_gateways):
        name = f"{gateway.namespace}/{gateway.name}"
        gateways[name] = (gateway, _build_entrance(name, gateway, find_services(gateway.selector)))
    return gateways


def _find_services(facts: FactSet, selector: Iterable[tuple[Text, Text]]) -> tuple[Service, ...]:
    """Return the Services of the pods that a Gateway selects, in any namespace."""
    wanted = set(selector)
    proxies = [workload for workload in seen(facts.deployments, facts.daemon_sets) if wanted <= set(workload.labels)]

    def leads_to_proxy(service: Service) -> bool:
        labels = set(service.selector)
        nearby = (proxy for proxy in proxies if proxy.namespace == service.namespace)
        return bool(wanted and labels) and (wanted <= labels or any(labels <= set(proxy.labels) for proxy in nearby))

    return tuple(filter(leads_to_proxy, seen(facts.services)))


def _build_entrance(name: str, gateway: IstioGateway, services: tuple[Service, ...]) -> Entrance:
    return Entrance(
        "gateway",
        name,
        hops=(hop("Gateway", gateway),),
        services=services,
        could_have=lambda target: any(target.service in (value, f"istio-{value}") for _, value in gateway.selector),
        class_name="istio",
        dns_targets=gateway.dns_targets,
    )


def list_entrances(facts: FactSet) -> Iterable[Entrance]:
    """Return Istio's Gateways."""
    return [entrance for _, entrance in _index_gateways(facts).values()]


def list_attachments(facts: FactSet) -> Iterator[Attachment | Detachment]:
    """Yield what becomes of each VirtualService; a delegate has the hosts and Gateways of its root."""
    routes = seen(facts.virtual_services)
    delegating = [route for route in routes if route.delegates]
    for route in routes:
        roots = [root for root in delegating if f"{route.namespace}/{route.name}" in root.delegates]
        for root in roots or [route]:
            if not root.parents:
                yield Detachment(route, IN_MESH, is_mistake=False)
            for name in root.parents:
                yield from _attach(facts, route, root, name)


def _attach(facts: FactSet, route: Route, root: Route, name: str) -> Sequence[Attachment | Detachment]:
    if name not in _index_gateways(facts):
        if not facts.istio_gateways.gap():
            return [Detachment(route, NO_GATEWAY)]
        return [Attachment(route, rule, Entrance("gateway", name), tls=None) for rule in list_rules(route)]
    gateway, entrance = _index_gateways(facts)[name]
    if _selects_nothing(facts, gateway):
        return [Detachment(route, _NO_PROXY)]
    listeners = [listener for listener in gateway.listeners if listener.allowed_namespaces in ("", root.namespace)]
    attachments = attach_to_listeners(route, root.hosts, entrance, listeners, gateway.listeners)
    return attachments or [Detachment(route, NO_LISTENER)]


def _selects_nothing(facts: FactSet, gateway: IstioGateway) -> bool:
    """Return whether a Gateway is known to select no pod, and no workload that's scaled to zero."""
    pod_labels = _list_pod_labels(facts)
    wanted = frozenset(gateway.selector)
    return bool(wanted and pod_labels) and not any(wanted <= labels for labels in pod_labels)


@once
def _list_pod_labels(facts: FactSet) -> set[frozenset[tuple[Text, Text]]]:
    """Return the labels of each pod and pod template; nothing unless those of a whole cluster were read."""
    pods = seen(facts.pods)
    if any(reading.gap() for reading in (facts.pods, facts.deployments)) or any(pod.rules is None for pod in pods):
        return set()
    labels = {frozenset(pod.rules.labels) for pod in pods if pod.rules}
    labels.update(frozenset(workload.labels) for workload in seen(facts.deployments, facts.daemon_sets))
    return labels


INTEGRATION = Integration(
    name="Istio gateways",
    understood="Gateways and VirtualServices with their delegates, but not `exportTo` or authorization policies.",
    kinds=(
        Kind(
            "istio_gateways",
            f"{_VERSIONS} Gateway",
            selector="spec.selector",
            listeners=convert(_read_servers, NAMESPACE, "spec.servers"),
            uses=convert(_read_certificates, "spec.servers"),
            dns_targets=external_dns.TARGETS,
        ),
        Kind(
            "virtual_services",
            f"{_VERSIONS} VirtualService",
            **ROUTE
            | {
                "hosts": convert(_read_hosts, "spec.hosts[]", *_GATEWAYS, types=[list[str]] * 5),
                "parents": convert(_read_gateways, NAMESPACE, *_GATEWAYS, types=[str, *[list[str]] * 4]),
                "backends": convert(_read_destinations, NAMESPACE, *_DESTINATIONS, types=[str, *[list[str]] * 3]),
                "paths": convert(_read_paths, NAMESPACE, "spec.http[]"),
                "delegates": convert(_read_delegates, NAMESPACE, "spec.http[].delegate"),
                "dns_targets": external_dns.TARGETS,
                "tls": constant(value=False),
            },
        ),
    ),
    list_entrances=list_entrances,
    list_attachments=list_attachments,
)
