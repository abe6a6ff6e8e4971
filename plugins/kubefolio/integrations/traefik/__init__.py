"""Traefik: its own kinds of routes, its entry points and its middlewares.

`arguments` and `matchers` parse; `instances` knows what runs; `routers` serves routes there, unless they have `faults`.
Where the arguments can't be seen, `assumed` goes by names.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence

import msgspec
from msgspec.structs import replace

from kubefolio.facts.dependencies import Mention
from kubefolio.facts.details import ConfigUse
from kubefolio.facts.exposure import Backend, Clients
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.routing import Branch, RoutedTo, RoutePath, RouteRule
from kubefolio.facts.values import string
from kubefolio.integrations import external_dns
from kubefolio.integrations.shared.addresses import classify_clients
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.common import LABELS, Kind
from kubefolio.integrations.shared.decode import Conversion, Text, Wire, constant, convert
from kubefolio.integrations.shared.entrances import (
    Attachment,
    Guard,
)
from kubefolio.integrations.shared.mentions import list_url_hosts
from kubefolio.integrations.shared.routes import (
    BASIC_AUTH,
    NAMESPACE,
    ROUTE,
    NamedWire,
    TargetWire,
    backends,
    find_idle,
    is_there,
    name_external_auth,
    read_targets,
    use_for_tls,
)
from kubefolio.integrations.traefik import assumed, middlewares
from kubefolio.integrations.traefik.chart import CHART
from kubefolio.integrations.traefik.instances import list_upstreams
from kubefolio.integrations.traefik.matchers import SYNTAXES, parse_match
from kubefolio.integrations.traefik.metrics import describe_metrics, hash_match
from kubefolio.integrations.traefik.routers import list_attachments, list_entrances

TRAEFIK = "traefik.io/v1alpha1 traefik.containo.us/v1alpha1"
TRAEFIK_HOST = re.compile(r"(?<!!)Host(?:SNI|Header)?\(([^)]*)\)")
TRAEFIK_NAME = re.compile(r"[`\"]([^`\"]+)[`\"]")
ANNOTATION = "metadata.annotations[traefik.ingress.kubernetes.io/router.{}]"
"""Of an Ingress."""
DASHBOARD_SERVICES = ("api@internal", "dashboard@internal")
"""What a route names in place of a Service to lead to Traefik itself."""


class _ServiceWire(TargetWire):
    middlewares: list[NamedWire] | None = None


class _RuleWire(Wire):
    match: str = ""
    syntax: str = ""
    services: list[_ServiceWire] | None = None
    middlewares: list[NamedWire] | None = None


class _TcpServiceWire(NamedWire):
    port: int | str | None = None
    weight: int | str | None = None


class _TcpRuleWire(Wire):
    match: str = ""
    syntax: str = ""
    services: list[_TcpServiceWire] | None = None
    middlewares: list[NamedWire] | None = None


def traefik_hosts(rules: list[str]) -> tuple[Text, ...]:
    """Return the hosts that the matchers of some rules name."""
    arguments = TRAEFIK_NAME.findall(" ".join(TRAEFIK_HOST.findall(" ".join(rules))))
    return tuple(sorted(set(arguments)))


def _read_hosts(rules: Sequence[_RuleWire | _TcpRuleWire]) -> tuple[Text, ...]:
    return traefik_hosts([rule.match for rule in rules])


def _read_backends(namespace: str | None, rules: Sequence[_RuleWire | _TcpRuleWire]) -> tuple[Backend, ...]:
    services: list[NamedWire] = []
    for rule in rules:
        services += rule.services or ()
    return backends(namespace, services)


def _read_rules(
    namespace: str | None,
    rules: Sequence[_RuleWire | _TcpRuleWire],
    tls: dict[str, msgspec.Raw] | None,
    parents: list[NamedWire] | None = None,
) -> tuple[RouteRule, ...]:
    read: list[RouteRule] = []
    for wire in msgspec.convert(rules, list[_RuleWire], from_attributes=True):
        services = wire.services or []
        rule = RouteRule(
            backends=_read_backends(namespace, [wire]),
            middlewares=_name_middlewares(namespace, wire.middlewares),
            targets=read_targets(namespace, services),
            crosses_namespaces=_crosses_namespaces(namespace, [*services, *(wire.middlewares or ())]),
            has_tls=tls is not None,
            is_understood=not parents and not any(service.middlewares for service in services),
            branches=(Branch(hash_match(wire.match), _read_backends(namespace, [wire])),),
        )
        read += _split_by_match(rule, wire)
    return tuple(read)


def _split_by_match(rule: RouteRule, wire: _RuleWire) -> Iterator[RouteRule]:
    """Yield a rule once for each group of hosts that it admits the same clients to."""
    match = parse_match(wire.match)
    if match is None:
        yield replace(rule, hosts=_read_hosts([wire]), is_understood=False)
        return
    with_port = {target.backend for target in rule.targets}
    targets = (*rule.targets, *(RoutedTo(backend) for backend in rule.backends if backend not in with_port))
    hosts_by_rule = defaultdict[RouteRule, list[Text]](list)
    for requests in match.alternatives:
        refusing = (*match.invalid_in, requests.void_in)
        invalid_in = tuple(default for default in SYNTAXES if (wire.syntax or default) in refusing)
        paths = tuple(RoutePath(Text(path), match, targets) for path, match in requests.paths)
        part = replace(rule, invalid_in=invalid_in, clients=requests.clients, paths=paths)
        if requests.is_pattern or not requests.host:
            yield replace(part, has_host_pattern=requests.is_pattern, pattern_domain=Text(requests.host))
        else:
            hosts_by_rule[part].append(Text(requests.host))
    for part, hosts in hosts_by_rule.items():
        yield replace(part, hosts=tuple(hosts))


def _read_certificate(tls: dict[str, msgspec.Raw] | None) -> tuple[ConfigUse, ...]:
    name = msgspec.json.decode((tls or {}).get("secretName", b"null"))
    return use_for_tls(string(name))


def _read_class(name: str | None, annotation: str | None) -> str:
    return name or annotation or ""


def _name_middlewares(namespace: str | None, references: list[NamedWire] | None) -> tuple[Text, ...]:
    return tuple(middlewares.name_middleware(entry.name, entry.namespace or namespace) for entry in references or ())


def _crosses_namespaces(namespace: str | None, references: list[NamedWire] | None) -> bool:
    for reference in references or ():
        is_elsewhere = "@" not in reference.name and (reference.namespace or namespace) != namespace
        if is_elsewhere or reference.name.endswith(middlewares.OF_CRD):
            return True
    return False


def _name_plugins(plugins: dict[str, msgspec.Raw] | None) -> tuple[Text, ...]:
    return tuple(Text(name.lower()) for name in plugins or ())


def _read_sign_in(
    address: str | None, basic: Wire | None, digest: Wire | None, plugins: dict[str, msgspec.Raw] | None
) -> str:
    if any(middlewares.asks_for_oidc(name, msgspec.json.decode(raw)) for name, raw in (plugins or {}).items()):
        return "OIDC"
    return BASIC_AUTH if basic or digest else name_external_auth(address)


def _read_mentions(address: str | None) -> tuple[Mention, ...]:
    """Return the host of a `forwardAuth`. A bare name is in Traefik's namespace, which a middleware doesn't tell."""
    return tuple(Mention("guard", "", host) for host in list_url_hosts(address or "")[:1])


def _read_clients(
    ranges: list[str] | None, older_name: list[str] | None, depth: int | None = None, older_depth: int | None = None
) -> Clients:
    """Return whom an allow list admits. With a depth, a header decides in place of the client's address."""
    clients = classify_clients(ranges or older_name or ())
    return "listed" if (depth or older_depth) and clients == "private" else clients


class _MirroringWire(NamedWire):
    mirrors: list[NamedWire] | None = None


class _FailoverWire(Wire):
    service: NamedWire | None = None
    fallback: NamedWire | None = None


def _read_spread(
    namespace: str | None,
    weighted: list[TargetWire],
    hashed: list[NamedWire],
    mirroring: _MirroringWire | None,
    failover: _FailoverWire | None,
) -> tuple[Backend, ...]:
    services: list[NamedWire] = [*weighted, *hashed]
    if mirroring:
        services += [mirroring, *(mirroring.mirrors or ())]
    if failover:
        services += filter(None, (failover.service, failover.fallback))
    return backends(namespace, services)


def list_guards(facts: FactSet, attachment: Attachment) -> Iterator[Guard]:
    """Yield what Traefik puts in front of a rule, or may."""
    yield from middlewares.list_guards(facts, attachment)
    yield from assumed.list_doubts(facts, attachment)


def list_relays(facts: FactSet) -> Iterator[tuple[Backend, Backend]]:
    """Yield each TraefikService with each Service that it leads to."""
    for service in seen(facts.traefik_services):
        for backend in service.backends:
            yield Backend(service.namespace, service.name), backend


_UDP_ROUTE: dict[str, str | Conversion] = ROUTE | {
    "hosts": constant(()),
    "parents": "spec.entryPoints[]",
    "backends": convert(backends, NAMESPACE, "spec.routes[].services[]"),
    "tls": constant(value=False),
    "class_name": convert(_read_class, "spec.ingressClassName", "metadata.annotations[kubernetes.io/ingress.class]"),
    "labels": LABELS,
    "dns_targets": external_dns.TARGETS,
}


def _describe_route(rules: object, *parents: str) -> dict[str, str | Conversion]:
    types = [str, rules, dict[str, msgspec.Raw], list[NamedWire]]
    return _UDP_ROUTE | {
        "hosts": convert(_read_hosts, "spec.routes[]", types=[rules]),
        "backends": convert(_read_backends, NAMESPACE, "spec.routes[]", types=[str, rules]),
        "rules": convert(_read_rules, NAMESPACE, "spec.routes[]", "spec.tls", *parents, types=types),
        "tls": convert(is_there, "spec.tls"),
        "uses": convert(_read_certificate, "spec.tls"),
    }


TRAEFIK_ROUTE = _describe_route(list[_RuleWire], "spec.parentRefs")
_DEPTHS = ("spec.ipAllowList.ipStrategy.depth", "spec.ipWhiteList.ipStrategy.depth")
_RANGES = ("spec.ipAllowList.sourceRange", "spec.ipWhiteList.sourceRange")

INTEGRATION = Integration(
    name="Traefik",
    understood=(
        "Entry points, routes, sign-in and IP allow lists. kubefolio reads Traefik's arguments, but not its "
        "configuration files. The only plugins that it understands are those for OIDC."
    ),
    kinds=(
        Kind("ingress_routes", f"{TRAEFIK} IngressRoute", **TRAEFIK_ROUTE),
        Kind("ingress_routes_tcp", f"{TRAEFIK} IngressRouteTCP", **_describe_route(list[_TcpRuleWire])),
        Kind("ingress_routes_udp", f"{TRAEFIK} IngressRouteUDP", **_UDP_ROUTE),
        Kind(
            "traefik_services",
            f"{TRAEFIK} TraefikService",
            backends=convert(
                _read_spread,
                NAMESPACE,
                "spec.weighted.services[]",
                "spec.highestRandomWeight.services[]",
                "spec.mirroring",
                "spec.failover",
            ),
            idle_backends=convert(find_idle, NAMESPACE, "spec.weighted.services[]", types=[str, list[TargetWire]]),
        ),
        Kind(
            "middlewares",
            f"{TRAEFIK} Middleware",
            sign_in=convert(
                _read_sign_in, "spec.forwardAuth.address", "spec.basicAuth", "spec.digestAuth", "spec.plugin"
            ),
            clients=convert(_read_clients, *_RANGES, *_DEPTHS),
            chain=convert(_name_middlewares, NAMESPACE, "spec.chain.middlewares"),
            labels=LABELS,
            plugins=convert(_name_plugins, "spec.plugin"),
            redirects_to_https=convert(lambda scheme: scheme == "https", "spec.redirectScheme.scheme", types=[str]),
            crosses_namespaces=convert(_crosses_namespaces, NAMESPACE, "spec.chain.middlewares"),
            mentions=convert(_read_mentions, "spec.forwardAuth.address"),
        ),
        Kind(
            "tcp_middlewares",
            f"{TRAEFIK} MiddlewareTCP",
            sign_in=constant(""),
            clients=convert(_read_clients, *_RANGES),
            chain=constant(()),
            labels=LABELS,
            plugins=constant(()),
            redirects_to_https=constant(None),
            mentions=constant(()),
            crosses_namespaces=constant(None),
        ),
    ),
    exposure_fields=("traefik_services",),
    list_entrances=list_entrances,
    list_attachments=list_attachments,
    list_relays=list_relays,
    list_upstreams=list_upstreams,
    list_guards=list_guards,
    describe_metrics=describe_metrics,
    charts=(CHART,),
)
