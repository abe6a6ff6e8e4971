"""The Gateway API: Gateways and their routes."""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from kubefolio.facts.details import ConfigUse
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.network import GatewayListener
from kubefolio.facts.routing import Branch, ParentRef, RoutePath, RouteRule
from kubefolio.integrations import external_dns
from kubefolio.integrations.listeners import list_attachments, list_entrances
from kubefolio.integrations.shared.addresses import split_list
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.common import LABELS, ConditionWire, Kind
from kubefolio.integrations.shared.decode import Conversion, Text, Wire, constant, convert
from kubefolio.integrations.shared.entrances import Upstream
from kubefolio.integrations.shared.routes import (
    ADDRESS_ANNOTATIONS,
    NAMESPACE,
    PATH_MATCHES,
    ROUTE,
    NamedWire,
    TargetWire,
    backends,
    either,
    read_status,
    read_targets,
)

GATEWAY = "gateway.networking.k8s.io"


class _ParentWire(NamedWire):
    kind: str = "Gateway"
    section_name: str = ""
    port: int | None = None

    def locate(self, namespace: str | None, *, accepted: bool | None = None) -> ParentRef:
        place = Text(self.namespace or namespace or "")
        return ParentRef(place, Text(self.name), Text(self.kind), Text(self.section_name), self.port, accepted)


class _ParentStatusWire(Wire):
    parent_ref: _ParentWire | None = None
    conditions: list[ConditionWire] | None = None


class _KindWire(Wire):
    kind: str = ""


class _ExtensionWire(_KindWire):
    name: str = ""


class _MirrorWire(Wire):
    backend_ref: NamedWire | None = None


class _FilterWire(Wire):
    extension_ref: _ExtensionWire | None = None
    request_mirror: _MirrorWire | None = None


class _RuleWire(Wire):
    backend_refs: list[TargetWire] | None = None


class _HeaderWire(Wire):
    name: str = ""
    value: str = ""
    type: str = "Exact"


class _MatchWire(Wire):
    headers: list[_HeaderWire] | None = None


class _HttpRuleWire(_RuleWire):
    matches: list[_MatchWire] | None = None
    filters: list[_FilterWire] | None = None


class _PathWire(Wire):
    type: str | None = None
    value: str | None = None


class _PathMatchWire(_MatchWire):
    path: _PathWire | None = None


class _PathRuleWire(_HttpRuleWire):
    """A rule of an HTTPRoute. That of a GRPCRoute has no paths."""

    matches: list[_PathMatchWire] | None = None  # type: ignore[assignment]


class _CertificateWire(NamedWire):
    kind: str | None = None


class _TlsWire(Wire):
    certificate_refs: list[_CertificateWire] | None = None


class _NamespacesWire(Wire, rename={"scope": "from"}):
    scope: str = "Same"


class _AllowedWire(Wire):
    namespaces: _NamespacesWire | None = None
    kinds: list[_KindWire] | None = None


class _ListenerWire(Wire):
    name: str = ""
    protocol: str = ""
    port: int = 0
    hostname: str | None = None
    allowed_routes: _AllowedWire | None = None
    tls: _TlsWire | None = None


def gateways(namespace: str | None, parents: list[_ParentWire] | None) -> tuple[Text, ...]:
    """Return the parents of a route as `namespace/name`."""
    return tuple(sorted({_name_parent(namespace, parent) for parent in parents or ()}))


def _name_parent(namespace: str | None, parent: NamedWire | None) -> Text:
    return Text(f"{parent.namespace or namespace or ''}/{parent.name}" if parent else "")


def _read_parents(
    namespace: str | None, parents: list[_ParentWire] | None, statuses: list[_ParentStatusWire] | None
) -> tuple[ParentRef, ...]:
    references = []
    for parent in parents or ():
        conditions: list[ConditionWire] = []
        for status in statuses or ():
            if status.parent_ref and status.parent_ref.locate(namespace) == parent.locate(namespace):
                conditions += status.conditions or ()
        references.append(parent.locate(namespace, accepted=_is_accepted(conditions)))
    return tuple(references)


def _is_accepted(conditions: list[ConditionWire] | None) -> bool | None:
    return read_status(conditions or (), "Accepted")


def _read_backends(
    namespace: str | None, rules: Sequence[_RuleWire] | None, statuses: list[_ParentStatusWire] | None
) -> tuple[Backend, ...]:
    """Return the Services of a route, without one that's known to lack a ReferenceGrant."""
    references: list[NamedWire] = []
    for rule in rules or ():
        references += rule.backend_refs or ()
    services = backends(namespace, references)
    foreign = [service for service in services if service.namespace != namespace]
    if len(foreign) == 1 and statuses and all(map(_lacks_grant, statuses)):  # the status doesn't say which
        return tuple(service for service in services if service not in foreign)
    return services


def _lacks_grant(status: _ParentStatusWire) -> bool:
    return any(condition.reason == "RefNotPermitted" for condition in status.conditions or ())


def _read_rules(
    namespace: str | None, hosts: list[str], rules: list[_HttpRuleWire] | None, statuses: list[_ParentStatusWire] | None
) -> tuple[RouteRule, ...]:
    """Return the rules of a route, joined unless their hosts or Traefik's middlewares make them differ."""
    permitted = _read_backends(namespace, rules, statuses)
    joined = defaultdict[tuple[tuple[Text, ...], tuple[Text, ...]], list[TargetWire]](list)
    branches = defaultdict[object, list[Branch]](list)
    paths = defaultdict[object, list[RoutePath]](list)
    for position, rule in enumerate(rules or ()):
        key = _list_matched_hosts(hosts, rule), _name_middlewares(namespace, rule)
        joined[key] += rule.backend_refs or ()
        paths[key] += _read_paths(namespace, rule)
        branches[key].append(Branch(str(position), backends(namespace, list(rule.backend_refs or ()))))
    read = []
    for key, references in joined.items():
        matched, middlewares = key
        own = tuple(backend for backend in backends(namespace, [*references]) if backend in permitted)
        targets = read_targets(namespace, references)
        read.append(
            RouteRule(
                matched, own, middlewares, targets=targets, branches=tuple(branches[key]), paths=tuple(paths[key])
            )
        )
    return tuple(read)


def _read_mirrors(namespace: str | None, rules: list[_HttpRuleWire] | None) -> tuple[Backend, ...]:
    mirrors = (step.request_mirror for rule in rules or () for step in rule.filters or () if step.request_mirror)
    return backends(namespace, [mirror.backend_ref for mirror in mirrors if mirror.backend_ref])


def _read_paths(namespace: str | None, rule: _HttpRuleWire) -> Iterator[RoutePath]:
    targets = read_targets(namespace, rule.backend_refs or ())
    for match in rule.matches or [_MatchWire()]:
        path = getattr(match, "path", None) or _PathWire()
        yield RoutePath(Text(path.value or ""), PATH_MATCHES.get(path.type, "prefix"), targets)


def _read_port_targets(namespace: str | None, rules: list[_RuleWire] | None) -> tuple[RoutePath, ...]:
    return tuple(RoutePath(targets=read_targets(namespace, rule.backend_refs or ())) for rule in rules or ())


def _read_certificates(listeners: list[_ListenerWire] | None) -> tuple[ConfigUse, ...]:
    uses = []
    for listener in listeners or ():
        references = (listener.tls or _TlsWire()).certificate_refs or ()
        secrets = [reference for reference in references if reference.kind in (None, "Secret")]
        uses += [
            ConfigUse(
                "Secret",
                Text(secret.name),
                "tls",
                namespace=Text(secret.namespace or ""),
                hosts=either(listener.hostname),
            )
            for secret in secrets
        ]
    return tuple(dict.fromkeys(uses))


def _list_matched_hosts(hosts: list[str], rule: _HttpRuleWire) -> tuple[Text, ...]:
    """Return the hosts of a route, or those of them that a rule asks for in the header `host`."""
    asked: set[str] = set()
    for match in rule.matches or [_MatchWire()]:
        exact = (header for header in match.headers or () if header.type == "Exact")
        named = {header.value for header in exact if header.name.lower() == "host"}
        asked.update(named.intersection(hosts) or hosts)
    return tuple(Text(host) for host in hosts if host in asked)


def _name_middlewares(namespace: str | None, rule: _HttpRuleWire) -> tuple[Text, ...]:
    extensions = (step.extension_ref for step in rule.filters or () if step.extension_ref)
    return tuple(Text(f"{namespace}-{extension.name}") for extension in extensions if extension.kind == "Middleware")


def _read_listeners(listeners: list[_ListenerWire] | None) -> tuple[GatewayListener, ...]:
    return tuple(map(_read_listener, listeners or ()))


def _read_listener(listener: _ListenerWire) -> GatewayListener:
    allowed = listener.allowed_routes or _AllowedWire()
    return GatewayListener(
        name=Text(listener.name),
        protocol=Text(listener.protocol),
        port=listener.port,
        hostname=Text(listener.hostname or ""),
        allowed_namespaces=Text((allowed.namespaces or _NamespacesWire()).scope),
        allowed_kinds=tuple(Text(entry.kind) for entry in allowed.kinds or ()),
    )


def _backends_in(rules: object) -> Conversion:
    types = [str, rules, list[_ParentStatusWire]]
    return convert(_read_backends, NAMESPACE, "spec.rules", "status.parents", types=types)


GATEWAY_ROUTE: dict[str, str | Conversion] = ROUTE | {
    "hosts": "spec.hostnames[]",
    "parents": convert(gateways, NAMESPACE, "spec.parentRefs"),
    "parent_refs": convert(_read_parents, NAMESPACE, "spec.parentRefs", "status.parents"),
    "backends": _backends_in(list[_RuleWire]),
    "labels": LABELS,
    "tls": constant(value=False),
}
_PORT_ROUTE = GATEWAY_ROUTE | {"hosts": constant(()), "paths": convert(_read_port_targets, NAMESPACE, "spec.rules")}
_LISTENER_SET = {
    "gateway": convert(_name_parent, NAMESPACE, "spec.parentRef"),
    "listeners": convert(_read_listeners, "spec.listeners"),
    "accepted": convert(_is_accepted, "status.conditions"),
    "uses": convert(_read_certificates, "spec.listeners"),
}


def _describe_http_route(rules: object) -> dict[str, str | Conversion]:
    types = [str, list[str], rules, list[_ParentStatusWire]]
    return GATEWAY_ROUTE | {
        "backends": _backends_in(rules),
        "side_backends": convert(_read_mirrors, NAMESPACE, "spec.rules", types=[str, rules]),
        "rules": convert(_read_rules, NAMESPACE, "spec.hostnames[]", "spec.rules", "status.parents", types=types),
    }


def list_upstreams(facts: FactSet) -> Iterator[Upstream]:
    """Yield the backends of kinds that aren't read, such as Envoy Gateway's Backend, which can name any Service."""
    relays = {Backend(relay.namespace, relay.name) for relay in seen(facts.traefik_services)}
    for route in seen(facts.http_routes, facts.grpc_routes, facts.tls_routes, facts.tcp_routes, facts.udp_routes):
        paths = [*route.paths, *(path for rule in route.rules for path in rule.paths)]
        services = {target.backend for path in paths for target in path.targets}
        for backend in route.backends if paths else ():  # an older snapshot doesn't tell the kinds
            if backend not in services and backend not in relays and "@" not in backend.service:
                yield Upstream(backend)


INTEGRATION = Integration(
    name="Gateway API",
    understood="Gateways, ListenerSets and all five kinds of routes, with the listeners that accept them.",
    kinds=(
        Kind(
            "gateways",
            f"{GATEWAY}/v1 {GATEWAY}/v1beta1 Gateway",
            listeners=convert(_read_listeners, "spec.listeners"),
            uses=convert(_read_certificates, "spec.listeners"),
            addresses="status.addresses[].value",
            class_name="spec.gatewayClassName",
            requested_addresses=convert(
                lambda addresses, *annotations: split_list(*addresses, *annotations),
                "spec.addresses[].value",
                *(f"spec.infrastructure.annotations[{key}]" for key in ADDRESS_ANNOTATIONS),
                types=[list[str], *[str] * len(ADDRESS_ANNOTATIONS)],
            ),
            dns_targets=external_dns.TARGETS,
            dns_names=external_dns.GATEWAY_NAMES,
            labels=LABELS,
        ),
        Kind(
            "gateway_classes",
            f"{GATEWAY}/v1 {GATEWAY}/v1beta1 GatewayClass",
            controller="spec.controllerName",
            labels=LABELS,
        ),
        Kind("listener_sets", f"{GATEWAY}/v1 ListenerSet", **_LISTENER_SET),
        Kind("experimental_listener_sets", "gateway.networking.x-k8s.io/v1alpha1 XListenerSet", **_LISTENER_SET),
        Kind("http_routes", f"{GATEWAY}/v1 {GATEWAY}/v1beta1 HTTPRoute", **_describe_http_route(list[_PathRuleWire])),
        Kind("grpc_routes", f"{GATEWAY}/v1 GRPCRoute", **_describe_http_route(list[_HttpRuleWire])),
        Kind(
            "tls_routes",
            f"{GATEWAY}/v1 {GATEWAY}/v1alpha3 {GATEWAY}/v1alpha2 TLSRoute",
            **GATEWAY_ROUTE
            | {"tls": constant(value=True), "paths": convert(_read_port_targets, NAMESPACE, "spec.rules")},
        ),
        Kind("tcp_routes", f"{GATEWAY}/v1 {GATEWAY}/v1alpha2 TCPRoute", **_PORT_ROUTE),
        Kind("udp_routes", f"{GATEWAY}/v1 {GATEWAY}/v1alpha2 UDPRoute", **_PORT_ROUTE),
    ),
    list_entrances=list_entrances,
    list_attachments=list_attachments,
    list_upstreams=list_upstreams,
)
