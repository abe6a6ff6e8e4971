"""Traefik's counters of requests.

Those of routers and those of services both have the label `service`, so only that is matched. For the Service `web` in
the namespace `shop`, it is:

    Ingress                       shop-web-PORT@kubernetes
    IngressRoute                  shop-ROUTE-HASH@kubernetescrd
      each of several Services    shop-web-PORT@kubernetescrd
      a TraefikService            shop-NAME@kubernetescrd
    HTTPRoute, GRPCRoute          httproute-shop-ROUTE-gw-NAMESPACE-GATEWAY-ep-ENTRYPOINT-RULE-HASH-…@kubernetesgateway
      its Service, before 3.7.6   shop-web-http-PORT@kubernetesgateway, or without `http`
"""

import re
from collections import defaultdict
from collections.abc import Iterator
from hashlib import sha256

from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Route
from kubefolio.integrations.shared.meters import GRPC_ERRORS, Labelled, Meter, RequestMetrics, pair_branches

_STREAMS = "websocket|sse"
"""Protocols whose duration is that of a connection."""
_GRPC_UNKNOWN = "2"
"""The code of every gRPC call without a status in its headers: of a 503, but also of one that succeeded."""
_OF_CRD_RULE = re.compile(r"-[0-9a-f]{20}(?=@kubernetescrd$)")
_OF_GATEWAY_RULE = re.compile(r"(.+)-ep-.+-([0-9]+)-[0-9a-f]{20}(?:-.+)?(@kubernetesgateway)")


def describe_metrics(facts: FactSet) -> Iterator[RequestMetrics]:
    """Yield what Traefik exports. Only its routers count the 503 of an application that has no ready pod."""
    yield RequestMetrics(
        meters=(
            _build_meter("router", f'traefik_router_requests_total{{code=~"5..|{GRPC_ERRORS}"}}'),
            _build_meter("service"),
        ),
        label="service",
        parts="router, code, method, protocol",
        signs=("traefik_config_reloads_total", "traefik_router_requests_total", "traefik_service_requests_total"),
        started="min_over_time(process_start_time_seconds[1d])",
        expected=list(_list_labels(facts)),
        list_forms=_list_forms,
    )


def hash_match(match: str) -> str:
    """Return what stands for a rule of an IngressRoute in Traefik's names."""
    return sha256(match.encode(errors="replace")).hexdigest()[:20]


def _name(provider: str, *parts: str) -> str:
    words = re.findall(r"[^\W_]+", "-".join(parts))
    return f"{'-'.join(words)}@{provider}"


def _list_labels(facts: FactSet) -> Iterator[Labelled]:
    for ingress in seen(facts.ingresses):
        yield from _label_targets(ingress, "kubernetes")
    yield from _label_ingress_routes(facts)
    for route in seen(facts.http_routes, facts.grpc_routes):
        yield from _label_targets(route, "kubernetesgateway")
        yield from _label_targets(route, "kubernetesgateway", route.kind.lower().removesuffix("route"))
        for rule, branch in pair_branches(route):
            for gateway in route.parents:
                parts = (route.kind.lower(), route.namespace, route.name, "gw", gateway, "ep", branch.key)
                yield _name("kubernetesgateway", *parts), branch.backends, route, rule


def _label_targets(route: Route, provider: str, protocol: str = "") -> Iterator[Labelled]:
    for rule in route.rules:
        for target in rule.targets:
            backend = target.backend
            yield _name(provider, backend.namespace, backend.service, protocol, target.port), (backend,), route, rule


def _label_ingress_routes(facts: FactSet) -> Iterator[Labelled]:
    relays = {Backend(relay.namespace, relay.name): relay.backends for relay in seen(facts.traefik_services)}
    ports = defaultdict[Backend, list[str]](list)
    for service in seen(facts.services) if relays else ():
        for port in service.ports:
            ports[Backend(service.namespace, service.name)] += (str(port.port), port.name)
    services = set(ports)
    for route in seen(facts.ingress_routes):
        yield from _label_targets(route, "kubernetescrd")
        for rule, branch in pair_branches(route):
            backends = _follow(branch.backends, relays, services)
            yield _name("kubernetescrd", route.namespace, route.name, branch.key), backends, route, rule
            yield f"{_name('kubernetescrd', route.namespace, route.name)} edited", backends, route, rule
            for relay in relays.keys() & _follow(branch.backends, relays, set(relays)):
                label = _name("kubernetescrd", relay.namespace, relay.service)
                yield label, _follow(relays[relay], relays, services), route, rule
                for backend in relays[relay]:
                    for name in filter(None, ports.get(backend, ())):
                        yield _name("kubernetescrd", backend.namespace, backend.service, name), (backend,), route, rule


def _follow(
    backends: tuple[Backend, ...], relays: dict[Backend, tuple[Backend, ...]], services: set[Backend]
) -> tuple[Backend, ...]:
    """Return the Services that references lead to, through TraefikServices. One of each kind can have the same name."""
    reached = list(backends)
    for backend in reached:
        reached += [further for further in relays.get(backend, ()) if further not in reached]
    return tuple(backend for backend in reached if backend in services or backend not in relays)


def _list_forms(label: str) -> Iterator[str]:
    yield label
    if _OF_CRD_RULE.search(label):  # a rule had another hash before it was edited
        yield f"{_OF_CRD_RULE.sub('', label)} edited"
    if match := _OF_GATEWAY_RULE.fullmatch(label):
        yield match.expand(r"\1-ep-\2\3")


def _build_meter(kind: str, errors: str = "") -> Meter:
    timed = f'traefik_{kind}_requests_total{{protocol!~"{_STREAMS}"}}'
    return Meter(
        requests=(timed, f'traefik_{kind}_requests_total{{protocol=~"{_STREAMS}"}}'),
        errors=errors,
        timed=timed,
        duration=f'traefik_{kind}_request_duration_seconds_sum{{protocol!~"{_STREAMS}"}}',
        failures=(f'code=~"5..|499|{_GRPC_UNKNOWN}|{GRPC_ERRORS}"',),
        abandoned='code="499"',
        unclear=f'traefik_{kind}_requests_total{{code="{_GRPC_UNKNOWN}"}}',
        refusals='code=~"4..", code!="499"',
    )
