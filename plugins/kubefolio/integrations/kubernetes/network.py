"""Services and Ingresses."""

from collections.abc import Iterable, Iterator

from kubefolio.facts.details import ConfigUse
from kubefolio.facts.exposure import Backend, Clients
from kubefolio.facts.network import ServicePort
from kubefolio.facts.routing import RoutePath, RouteRule
from kubefolio.integrations import aws_load_balancer, cilium, external_dns, ingress_nginx, tailscale, traefik
from kubefolio.integrations.shared.addresses import classify_clients, split_list
from kubefolio.integrations.shared.common import LABELS, SCRAPE, Kind, default, is_true
from kubefolio.integrations.shared.decode import Conversion, Text, Wire, constant, convert
from kubefolio.integrations.shared.routes import (
    ADDRESS_ANNOTATIONS,
    NAMESPACE,
    PATH_MATCHES,
    ROUTE,
    TargetWire,
    either,
    read_targets,
    services,
)
from kubefolio.integrations.traefik.middlewares import split_middlewares

_STATUS_HOSTS = "status.loadBalancer.ingress[].hostname"
BALANCER = ("status.loadBalancer.ingress[].ip", _STATUS_HOSTS)
AWS = "metadata.annotations[service.beta.kubernetes.io/aws-load-balancer-{}]"


def _addresses(addresses: Iterable[str | None]) -> tuple[Text, ...]:
    return tuple(sorted({Text(address) for address in addresses if address and address != "None"}))


def inside(several: list[str] | None, one: str | None) -> tuple[Text, ...]:
    return _addresses(several or [one])


def _has_address(addresses: list[str], names: list[str]) -> bool:
    return bool(outside(addresses, names))


def outside(
    addresses: list[str],
    names: list[str],
    several: list[str] | None = None,
    name: str | None = None,
    asked: str | None = None,
) -> tuple[Text, ...]:
    return _addresses([*addresses, *names, *(several or ()), name, asked])


def _read_external_addresses(
    service_type: str | None, asked: str | None, name: str | None, *lists: list[str] | None
) -> tuple[Text, ...]:
    """Return the addresses of a Service. `loadBalancerIP` stays behind when its type changes, without effect."""
    addresses = [name, asked if service_type == "LoadBalancer" else None]
    for listed in lists:
        addresses += listed or ()
    return _addresses(addresses)


def scheme(asked: str | None, internal: str | None, azure: str | None, google: str | None, nlb: str | None) -> Text:
    """Return `internal` or `internet-facing` if annotations ask a cloud's load balancer for it."""
    if asked:
        return Text(asked)
    if "true" in (internal, azure) or google == "Internal":
        return Text("internal")
    if internal == "false":
        return Text("internet-facing")
    return Text("internal" if nlb in ("external", "nlb-ip") else "")  # the default of AWS' own controller


def _read_clients(ranges: list[str] | None, annotation: str | None, security_groups: str | None) -> Clients:
    return "listed" if security_groups else classify_clients(ranges or split_list(annotation))


def _read_ingress_clients(class_name: str | None, older_class: str | None, *annotations: str | None) -> Clients:
    """Return whom an Ingress admits, by the annotations of its own controller."""
    of_aws = len(aws_load_balancer.CLIENT_PATHS)
    if aws_load_balancer.is_own_class(class_name or older_class or ""):
        return aws_load_balancer.read_clients(*annotations[:of_aws])
    return ingress_nginx.read_effective_clients(*annotations[of_aws:])


class _ServicePortWire(Wire):
    name: str | None = None
    port: int | None = None
    protocol: str | None = None
    node_port: int | None = None
    target_port: int | str | None = None


def _read_ports(ports: list[_ServicePortWire] | None) -> tuple[ServicePort, ...]:
    return tuple(map(_read_port, ports or ()))


def _read_port(wire: _ServicePortWire) -> ServicePort:
    target = Text(str(wire.target_port or wire.port or ""))
    return ServicePort(Text(wire.name or ""), wire.port or 0, Text(wire.protocol or ""), target, wire.node_port)


class _BackendPortWire(Wire):
    name: str = ""
    number: int = 0


class _ServiceWire(Wire):
    name: str = ""
    port: _BackendPortWire | None = None


class _BackendWire(Wire):
    service: _ServiceWire | None = None


class _PathWire(Wire):
    backend: _BackendWire | None = None
    path: str | None = None
    path_type: str | None = None


class _HttpWire(Wire):
    paths: list[_PathWire] | None = None


class _RuleWire(Wire):
    host: str | None = None
    http: _HttpWire | None = None


class _TlsWire(Wire):
    hosts: list[str] | None = None
    secret_name: str | None = None


def _find_host(
    rule: _RuleWire, class_name: str | None, certificates: list[_TlsWire] | None, status_hosts: list[str]
) -> str | None:
    """Return the host of a rule. Tailscale's Ingress asks for a name in `tls`, and gets its host in the status."""
    asked = certificates[0].hosts[0] if certificates and certificates[0].hosts else None
    if class_name == tailscale.CLASS and rule.host in (None, "", asked):
        return tailscale.find_full_name(status_hosts, asked)
    return rule.host


def _read_hosts(
    rules: list[_RuleWire], class_name: str | None, certificates: list[_TlsWire] | None, status_hosts: list[str]
) -> tuple[Text, ...]:
    hosts = (_find_host(rule, class_name, certificates, status_hosts) for rule in rules or [_RuleWire()])
    return tuple(sorted(set(map(Text, filter(None, hosts)))))


def _list_services(rules: list[_RuleWire]) -> Iterator[_ServiceWire]:
    for rule in rules:
        for path in (rule.http or _HttpWire()).paths or ():
            if path.backend and path.backend.service:
                yield path.backend.service


def _read_backends(namespace: str | None, rules: list[_RuleWire], fallback: _ServiceWire | None) -> tuple[Backend, ...]:
    names = [service.name for service in _list_services(rules)]
    return services(namespace, names, fallback.name if fallback else None)


def _read_rules(
    namespace: str | None,
    rules: list[_RuleWire],
    fallback: _ServiceWire | None,
    class_name: str | None,
    certificates: list[_TlsWire] | None,
    status_hosts: list[str],
    *router: str | None,
) -> tuple[RouteRule, ...]:
    middlewares, *tls = router
    read = []
    for rule in rules or [_RuleWire()]:
        named = _list_services([rule]) if rules else filter(None, [fallback])
        read.append(
            RouteRule(
                hosts=either(_find_host(rule, class_name, certificates, status_hosts)),
                backends=_read_backends(namespace, [rule], fallback),
                middlewares=split_middlewares(middlewares),
                targets=read_targets(namespace, map(_as_target, named)),
                has_tls=any(tls) and "false" not in tls,
                paths=_read_paths(namespace, rule, fallback),
            )
        )
    return tuple(read)


def _read_paths(namespace: str | None, rule: _RuleWire, fallback: _ServiceWire | None) -> tuple[RoutePath, ...]:
    """Return the paths of a rule. Without any, all its requests go to the default backend."""
    paths = []
    for wire in (rule.http or _HttpWire()).paths or [_PathWire(_BackendWire(fallback))]:
        service = (wire.backend or _BackendWire()).service
        targets = read_targets(namespace, [_as_target(service)] if service else [])
        paths.append(RoutePath(Text(wire.path or ""), PATH_MATCHES.get(wire.path_type, "prefix"), targets))
    return tuple(paths)


def _read_certificates(certificates: list[_TlsWire] | None) -> tuple[ConfigUse, ...]:
    return tuple(
        ConfigUse("Secret", Text(entry.secret_name), "tls", hosts=tuple(map(Text, entry.hosts or ())))
        for entry in certificates or ()
        if entry.secret_name
    )


def _as_target(service: _ServiceWire) -> TargetWire:
    port = service.port or _BackendPortWire()
    return TargetWire(service.name, port=port.name or port.number)


def _has_tls(
    entries: list[_TlsWire] | None, by_traefik: str | None, aws_ports: str | None, *certificates: str | None
) -> bool:
    return bool(entries or by_traefik == "true" or any(certificates) or "HTTPS" in (aws_ports or ""))


_CERTIFICATES = (
    aws_load_balancer.ANNOTATION.format("certificate-arn"),
    "metadata.annotations[networking.gke.io/managed-certificates]",
    "metadata.annotations[ingress.gcp.kubernetes.io/pre-shared-cert]",
    "metadata.annotations[appgw.ingress.kubernetes.io/appgw-ssl-certificate]",
)
_ROUTER = tuple(map(traefik.ANNOTATION.format, ("middlewares", "tls", "tls.certresolver", "tls.options")))
_RULES = (NAMESPACE, "spec.rules[]", "spec.defaultBackend.service")
_CLASS = ("spec.ingressClassName", "metadata.annotations[kubernetes.io/ingress.class]")
_TAILNET = ("spec.ingressClassName", "spec.tls", _STATUS_HOSTS)
_CLIENTS = (*_CLASS, *aws_load_balancer.CLIENT_PATHS, *ingress_nginx.CLIENT_PATHS)
_INGRESS: dict[str, str | Conversion] = ROUTE | {
    "hosts": convert(_read_hosts, "spec.rules[]", *_TAILNET),
    "parents": convert(either, *_CLASS),
    "backends": convert(_read_backends, *_RULES),
    "rules": convert(
        _read_rules,
        *_RULES,
        *_TAILNET,
        *_ROUTER,
        types=[str, list[_RuleWire], _ServiceWire, str, list[_TlsWire], list[str], *[str] * len(_ROUTER)],
    ),
    "tls": convert(
        _has_tls,
        "spec.tls",
        traefik.ANNOTATION.format("tls"),
        aws_load_balancer.ANNOTATION.format("listen-ports"),
        *_CERTIFICATES,
        types=[list[_TlsWire], str, str, *[str] * len(_CERTIFICATES)],
    ),
    "addresses": convert(outside, *BALANCER),
    "has_address": convert(_has_address, *BALANCER),
    "scheme": aws_load_balancer.ANNOTATION.format("scheme"),
    "dns_targets": external_dns.TARGETS,
    "entry_points": convert(split_list, traefik.ANNOTATION.format("entrypoints"), types=[str]),
    "sign_in": ingress_nginx.SIGN_IN,
    "host_aliases": ingress_nginx.HOST_ALIASES,
    "side_backends": ingress_nginx.DEFAULT_BACKEND,
    "redirects": ingress_nginx.REDIRECTS,
    "clients": convert(_read_ingress_clients, *_CLIENTS, types=[str] * len(_CLIENTS)),
    "class_name": "spec.ingressClassName",
    "labels": LABELS,
    "funnel": tailscale.FUNNEL,
    "uses": convert(_read_certificates, "spec.tls"),
}

KINDS = (
    Kind(
        "services",
        "v1 Service",
        type=default("spec.type", "ClusterIP", str),
        selector="spec.selector",
        ports=convert(_read_ports, "spec.ports"),
        labels=LABELS,
        scraped=is_true(SCRAPE),
        cluster_addresses=convert(inside, "spec.clusterIPs", "spec.clusterIP"),
        external_addresses=convert(
            _read_external_addresses,
            "spec.type",
            "spec.loadBalancerIP",
            "spec.externalName",
            "spec.externalIPs",
            *BALANCER,
            types=[str, str, str, list[str], list[str], list[str]],
        ),
        assigned_addresses=convert(outside, *BALANCER, "spec.externalIPs"),
        scheme=convert(
            scheme,
            AWS.format("scheme"),
            AWS.format("internal"),
            "metadata.annotations[service.beta.kubernetes.io/azure-load-balancer-internal]",
            "metadata.annotations[networking.gke.io/load-balancer-type]",
            AWS.format("type"),
        ),
        headless=convert(lambda address: address == "None", "spec.clusterIP", types=[str]),
        requested_addresses=convert(
            split_list,
            *(f"metadata.annotations[{key}]" for key in ADDRESS_ANNOTATIONS),
            types=[str] * len(ADDRESS_ANNOTATIONS),
        ),
        clients=convert(
            _read_clients,
            "spec.loadBalancerSourceRanges",
            "metadata.annotations[service.beta.kubernetes.io/load-balancer-source-ranges]",
            AWS.format("security-groups"),
        ),
        on_tailnet=tailscale.ON_TAILNET,
        needs_lease=cilium.NEEDS_LEASE,
        ways=constant(()),
        dns_names=external_dns.SERVICE_NAMES,
        tailnet_name=convert(tailscale.find_full_name, _STATUS_HOSTS, f"metadata.annotations[{tailscale.HOSTNAME}]"),
    ),
    Kind("ingresses", "networking.k8s.io/v1 Ingress", **_INGRESS),
    Kind("ingress_classes", "networking.k8s.io/v1 IngressClass", controller="spec.controller"),
)
