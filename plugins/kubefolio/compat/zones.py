"""Released ways to ask for the zone of a route or a Gateway."""

from collections.abc import Collection, Iterable
from itertools import chain

from kubefolio.facts.base import Origin, Reading
from kubefolio.facts.exposure import ZONES, Backend, Way, Zone
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.network import DeclaredNetwork, Route
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.routing import TunnelConfiguration, TunnelRule
from kubefolio.integrations import tailscale
from kubefolio.model.reach.suggestions import is_local_host
from kubefolio.model.reach.tunnels import HIDDEN_RULES, SOME_TUNNEL
from kubefolio.model.zones import locate, survey_of


def find_tunnels(facts: FactSet) -> frozenset[Backend]:
    """Return the Services that tunnels from the internet lead to, according to Git."""
    return frozenset(chain.from_iterable(application.tunnel for application in seen(facts.declared_applications)))


def locate_declared(route: Route, targets: Collection[Backend]) -> Route:
    """Set the zone of a single route in Git, given the Services that a tunnel leads to."""
    rules = tuple(TunnelRule(service=target, has_path=True) for target in targets)
    application = DeclaredApplication(
        name=route.name,
        namespace=route.namespace,
        engine="argocd",
        kind="Application",
        routes=(route,),
        tunnel=tuple(targets),
        network=DeclaredNetwork(tunnels=(TunnelConfiguration(route.namespace, route.name, rules),)),
    )
    facts = FactSet(declared_applications=Reading((application,), Origin("gitops", "")))
    return survey_of(facts).locate_route(route)


@once
def locate_gateways(facts: FactSet) -> dict[str, Zone]:
    """Return the zone that can reach each Gateway, by `namespace/name`; without a cluster, according to Git."""
    located = locate(facts)
    zones: dict[str, Zone] = {}
    for application in seen(located.declared_applications):
        for route in application.routes:
            for way in route.ways:
                if way.through == "gateway":
                    zones[way.entrance] = most_open([way.zone, zones.get(way.entrance, way.zone)])
    for gateway in seen(located.gateways):
        zones[f"{gateway.namespace}/{gateway.name}"] = gateway.zone
    return zones


def most_open(zones: Iterable[Zone]) -> Zone:
    """Return the zone that's known to let the most people in."""
    return min(zones, key=ZONES.index, default="inside")


def looks_private(way: Way) -> bool:
    """Return whether a path that only a tunnel's unread rules put in doubt is on a tailnet, or has only local hosts."""
    is_behind_tunnel = way.reason is not None and way.reason.code in (HIDDEN_RULES, SOME_TUNNEL.code)
    is_on_tailnet = way.through == "tailnet" or way.entrance == tailscale.CLASS
    has_local_hosts = bool(way.hosts) and all(map(is_local_host, way.hosts))
    return is_behind_tunnel and (is_on_tailnet or has_local_hosts)
