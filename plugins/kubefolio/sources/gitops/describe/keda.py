"""Follow routes through the interceptor of KEDA's HTTP add-on, which scales a Service up and forwards to it by host."""

from collections.abc import Iterable, Iterator, Mapping

from msgspec.structs import replace

from kubefolio.facts.network import Backend, Route
from kubefolio.facts.routing import RouteRule
from kubefolio.facts.values import mapping, mappings, string, strings, text
from kubefolio.sources.gitops.describe.network import ReleaseName
from kubefolio.sources.gitops.files.repository import Obj

_GROUP = "http.keda.sh"
_INTERCEPTOR = "interceptor"


def follow_interceptor(routes: Iterable[Route], objects: Iterable[Obj], place: ReleaseName) -> tuple[Route, ...]:
    """Return routes with KEDA's HTTP interceptor replaced by the Service that it forwards each host to."""
    targets = dict(_list_targets(objects, place))
    return tuple(_follow_route(route, targets) for route in routes)


def _list_targets(objects: Iterable[Obj], place: ReleaseName) -> Iterator[tuple[str, Backend]]:
    """Yield each host of an HTTPScaledObject or an InterceptorRoute with its Service."""
    for obj in objects:
        if obj.group != _GROUP:
            continue
        target = mapping(obj.spec.get("scaleTargetRef") or obj.spec.get("target"))
        if service := string(target.get("service")):
            backend = Backend(text(place.of(obj).namespace), text(service))
            for rule in (obj.spec, *mappings(obj.spec.get("rules"))):
                yield from ((host, backend) for host in strings(rule.get("hosts")))


def _follow_route(route: Route, targets: Mapping[str, Backend]) -> Route:
    if not any(_INTERCEPTOR in backend.service for backend in route.backends):
        return route
    written = route.rules or (RouteRule(route.hosts, route.backends),)
    rules = tuple(_follow_rule(rule, rule.hosts or route.hosts, targets) for rule in written)
    backends = {backend for rule in rules for backend in rule.backends}
    return replace(route, rules=rules if route.rules else (), backends=tuple(sorted(backends)))


def _follow_rule(rule: RouteRule, hosts: Iterable[str], targets: Mapping[str, Backend]) -> RouteRule:
    behind = {targets[host] for host in hosts if host in targets}
    direct = {backend for backend in rule.backends if _INTERCEPTOR not in backend.service}
    if len(behind) != 1 or direct == set(rule.backends):
        return rule
    ports = tuple(target for target in rule.targets if target.backend in direct)
    return replace(rule, backends=tuple(sorted(direct | behind)), targets=ports)
