"""Read the hosts and Services of the routes that only Git shows, since no cluster is asked for their kinds."""

from collections.abc import Callable, Iterable, Iterator

from kubefolio.facts.dependencies import Mention
from kubefolio.facts.network import Backend, Route
from kubefolio.facts.routing import RouteRule
from kubefolio.integrations import cloudflare_tunnel
from kubefolio.integrations._shared.entrances import is_controller_of
from kubefolio.sources.gitops._files.repository import Obj, dotted, mapping, mappings, string, strings, text


def _make_rule(hosts: Iterable[object], namespace: str, services: Iterable[object]) -> RouteRule:
    backends = {_make_backend(service, namespace) for service in map(string, services) if service}
    return RouteRule(tuple(text(host) for host in map(string, hosts) if host), tuple(sorted(backends)))


def _make_backend(service: str, namespace: str) -> Backend:
    other_namespace, _, name = service.rpartition("/")  # as NGINX allows
    return Backend(text(other_namespace or namespace), text(name))


def _read_http_proxy(obj: Obj, namespace: str) -> Iterator[RouteRule]:
    """Yield nothing for a root that only hands its host to other namespaces."""
    rules = (*mappings(obj.spec.get("routes")), mapping(obj.spec.get("tcpproxy")))
    services = [service.get("name") for rule in rules for service in mappings(rule.get("services"))]
    included = {string(proxy.get("namespace")) or namespace for proxy in mappings(obj.spec.get("includes"))}
    if services or included == {namespace}:
        yield _make_rule([dotted(obj.spec, "virtualhost.fqdn")], namespace, services)


def _read_domain_mapping(obj: Obj, namespace: str) -> Iterator[RouteRule]:
    yield _make_rule([obj.name], namespace, [dotted(obj.spec, "ref.name")])


def _read_virtual_server(obj: Obj, namespace: str) -> Iterator[RouteRule]:
    if services := [upstream.get("service") for upstream in mappings(obj.spec.get("upstreams"))]:
        yield _make_rule([obj.spec.get("host")], namespace, services)


def _read_apisix_route(obj: Obj, namespace: str) -> Iterator[RouteRule]:
    """Yield nothing for a rule with only `upstreams`, which are outside the cluster."""
    for rule in mappings(obj.spec.get("http")):
        if services := [backend.get("serviceName") for backend in mappings(rule.get("backends"))]:
            yield _make_rule(strings(dotted(rule, "match.hosts")), namespace, services)


def _read_tunnel_binding(obj: Obj, namespace: str) -> Iterator[RouteRule]:
    """Yield nothing for a proxy, whose own routes tell where the host leads."""
    for host, backend in _list_bound(obj, namespace):
        if not is_controller_of("", backend.service):
            yield RouteRule((text(host),), (backend,))


def _list_bound(obj: Obj, namespace: str) -> Iterator[tuple[str, Backend]]:
    """Yield each host of a TunnelBinding with its Service. A subject's `target` replaces the one that it names."""
    for subject in mappings(obj.body.get("subjects")):
        host = string(dotted(subject, "spec.fqdn"))
        target = string(dotted(subject, "spec.target")) or f"http://{string(subject.get('name'))}"
        (rule,) = cloudflare_tunnel.parse_rules({"ingress": [{"service": target}]}, namespace)
        if host and rule.service:
            yield host, rule.service


def list_tunnel_mentions(obj: Obj, namespace: str) -> Iterator[Mention]:
    """Yield the tunnel's operator for the routes of each host that a TunnelBinding sends to a proxy."""
    for host, backend in _list_bound(obj, namespace):
        if is_controller_of("", backend.service):
            yield Mention("gateway", "", "", middleware=host, software="cloudflare-operator")


_READERS: dict[tuple[str, str], tuple[str, Callable[[Obj, str], Iterator[RouteRule]]]] = {
    ("projectcontour.io", "HTTPProxy"): ("contour", _read_http_proxy),
    ("serving.knative.dev", "DomainMapping"): ("knative", _read_domain_mapping),
    ("k8s.nginx.org", "VirtualServer"): ("nginx", _read_virtual_server),
    ("apisix.apache.org", "ApisixRoute"): ("apisix", _read_apisix_route),
    ("networking.cfargotunnel.com", "TunnelBinding"): ("cloudflare", _read_tunnel_binding),
}
"""By group and kind: the usual class, and how to read the rules."""
KINDS = frozenset(kind for _, kind in _READERS)


def read_other_route(obj: Obj, namespace: str) -> Route | None:
    """Return an object as a route; None if it's of another kind, or names no host."""
    if (obj.group, obj.kind) not in _READERS:
        return None
    usual_class, read_rules = _READERS[obj.group, obj.kind]
    rules = tuple(rule for rule in read_rules(obj, namespace) if rule.hosts)
    if not rules:
        return None
    classes = [value for key, value in obj.annotations.items() if key.endswith("/ingress.class")]
    class_name = next(filter(None, map(string, (*classes, obj.spec.get("ingressClassName")))), usual_class)
    return Route(
        namespace=text(namespace),
        name=text(obj.name),
        kind=text(obj.kind),
        hosts=tuple(sorted({host for rule in rules for host in rule.hosts})),
        parents=(text(class_name),),
        class_name=text(class_name),
        backends=tuple(sorted({backend for rule in rules for backend in rule.backends})),
        tls=bool(obj.spec.get("tls") or dotted(obj.spec, "virtualhost.tls")),
        rules=rules,
    )
