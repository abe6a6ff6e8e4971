"""Find how visitors reach a cluster's applications, so that the site can be exposed the same way."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from typing import Literal

from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.network import GatewayListener, Route
from kubefolio.facts.routing import Middleware
from kubefolio.integrations.traefik.middlewares import find_chain
from kubefolio.model.applications import list_with_apart
from kubefolio.model.reach.suggestions import rate_entrance
from kubefolio.model.zones import locate
from kubefolio.support.frozen import frozen


@frozen
class EntranceChoice:
    """A Gateway, an Ingress class or Traefik's entry points, with the routes that use it."""

    kind: Literal["Gateway", "Ingress", "IngressRoute"]
    name: str
    """`namespace/name`, the class, or the entry points with commas; empty for the default."""
    routes: tuple[Route, ...] = ()
    is_public: bool = False
    listeners: tuple[GatewayListener, ...] = ()
    redirects: tuple[tuple[Route, Middleware], ...] = ()
    """The routes that one of Traefik's middlewares redirects to HTTPS."""
    twins: tuple[Route, ...] = ()
    """The IngressRoutes without TLS that only redirect to one of `routes`."""

    @property
    def label(self) -> str:
        """Return kind and name, as in `Gateway istio-ingress/main`."""
        return f"{self.kind} {self.name}".strip()

    def list_neighbours(self, address: str) -> list[Route]:
        """Return the routes with a host in the domain of an address."""
        domains = {address, _domain_of(address)}
        return [route for route in self.routes if not domains.isdisjoint(map(_domain_of, route.hosts))]

    @property
    def has_http_redirect(self) -> bool:
        """Return whether a route without backends asks for one of the Gateway's HTTP listeners."""
        plain = [listener for listener in self.listeners if listener.protocol == "HTTP"]
        parents = [parent for route in self.routes if not route.backends for parent in route.parent_refs]
        return any(parent.section == each.name or parent.port == each.port for parent in parents for each in plain)

    def list_models(self, address: str) -> list[Route]:
        """Return the routes of applications that are most like a public site at an address."""
        serving = [route for route in self.routes if _serves_application(route)]
        replaced = [route for route in serving if address in route.hosts]
        neighbours = [route for route in self.list_neighbours(address) if _serves_application(route)]
        closest = replaced or neighbours or serving
        return [route for route in closest if route.zone == "internet"] or closest


def _serves_application(route: Route) -> bool:
    """Return False for a redirect, a route that's rejected, and cert-manager's answer to a challenge."""
    is_rejected = {parent.accepted for parent in route.parent_refs} == {False}
    return bool(route.backends) and not is_rejected and not route.name.startswith("cm-acme-http-solver-")


def _domain_of(host: str) -> str:
    return host.partition(".")[2] if host.count(".") > 1 else host


def list_entrances(facts: FactSet, address: str) -> list[EntranceChoice]:
    """Return the cluster's entrances, the likeliest for an address first. The address may be empty."""
    located = locate(facts)
    entrances = [
        *_list_gateways(located),
        *_group_routes(located, "Ingress", seen(located.ingresses)),
        *_group_routes(located, "IngressRoute", seen(located.ingress_routes)),
    ]
    is_address_served = any(_may_serve(entrance, address) for entrance in entrances)

    def rank(entrance: EntranceChoice) -> tuple[bool, int, bool, int, int, bool]:
        neighbours = sum(map(_serves_application, entrance.list_neighbours(address)))
        serving = sum(map(_serves_application, entrance.routes))
        has_tls = any(route.tls for route in entrance.routes)  # their twins without TLS usually redirect
        rating = rate_entrance(facts, entrance.name)
        may_serve = not address or _may_serve(entrance, address)
        if is_address_served and not may_serve:
            rating = min(rating, 0)  # it may be public, but for other hosts
        return entrance.is_public, rating, may_serve, neighbours, serving, has_tls

    return sorted(entrances, key=rank, reverse=True)


def _may_serve(entrance: EntranceChoice, address: str) -> bool:
    """Return whether an entrance has a listener for an address, or needs none."""
    hostnames = [listener.hostname or "*" for listener in entrance.listeners]
    return not hostnames or any(fnmatchcase(address, hostname) for hostname in hostnames)


def _list_gateways(facts: FactSet) -> list[EntranceChoice]:
    entrances = []
    for gateway in seen(facts.gateways):
        if any(listener.protocol in ("HTTP", "HTTPS") for listener in gateway.listeners):
            name = f"{gateway.namespace}/{gateway.name}"
            routes = tuple(route for route in seen(facts.http_routes) if name in route.parents)
            entrances.append(EntranceChoice("Gateway", name, routes, gateway.zone == "internet", gateway.listeners))
    return entrances


def _group_routes(
    facts: FactSet, kind: Literal["Ingress", "IngressRoute"], routes: tuple[Route, ...]
) -> list[EntranceChoice]:
    groups = defaultdict[str, list[Route]](list)
    plain = [route for route in routes if kind == "IngressRoute" and not route.tls]
    twins = [route for route, _ in _list_redirects(facts, plain) if _has_secure_twin(route, routes)]
    for route in routes:
        if route in twins:
            continue
        if route.hosts or kind == "Ingress":  # Traefik's dashboard has no host
            groups[",".join(route.parents)].append(route)
    entrances = []
    for name, members in groups.items():
        is_public = any(route.zone == "internet" for route in members)
        redirects = tuple(_list_redirects(facts, members))
        own_twins = tuple(twin for twin in twins if _has_secure_twin(twin, members))
        entrances.append(EntranceChoice(kind, name, tuple(members), is_public, redirects=redirects, twins=own_twins))
    return entrances


def _has_secure_twin(route: Route, others: Sequence[Route]) -> bool:
    """Return whether a route with TLS serves the same host to the same visitors. A tunnel may only use plain HTTP."""
    secure = (other for other in others if other.tls and set(other.hosts) & set(route.hosts))
    return any(other.zone == "internet" or route.zone != "internet" for other in secure)


def _list_redirects(facts: FactSet, routes: list[Route]) -> Iterator[tuple[Route, Middleware]]:
    for route in routes:
        names = [name for rule in route.rules for name in rule.middlewares]
        for middleware in find_chain(facts, route, names).values():
            if middleware and middleware.redirects_to_https:
                yield route, middleware


def is_ambiguous(entrances: list[EntranceChoice]) -> bool:
    """Return whether only the owner can say which entrance is for visitors."""
    return len(entrances) > 1 and sum(entrance.is_public for entrance in entrances) != 1


def find_open_routes(facts: FactSet) -> tuple[Route, ...]:
    """Return the routes that expose applications to the internet."""
    known = attempt(lambda: list_with_apart(facts))
    if isinstance(known, Missing):
        return ()
    routes: list[Route] = []
    for application in known:
        with_domain = (route for route in application.routes if any("." in host for host in route.hosts))
        routes += [route for route in with_domain if route.zone == "internet"]
    return tuple(routes)


def suggest_address(facts: FactSet) -> str:
    """Suggest a host in the domain of an application that's exposed to the internet; empty if there is none."""
    domains = Counter[str]()
    for route in find_open_routes(facts):
        domains.update(map(_domain_of, route.hosts))
    if not domains:
        return ""
    domain, _ = domains.most_common(1)[0]
    return f"portfolio.{domain}"
