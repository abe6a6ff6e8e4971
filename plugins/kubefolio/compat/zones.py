"""Released ways to ask for the zone of a route or a Gateway."""

from collections.abc import Collection, Iterable
from itertools import chain

from kubefolio.facts.base import Origin, Reading
from kubefolio.facts.exposure import ZONES, Backend, Zone
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.network import DeclaredNetwork, Route
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.routing import TunnelConfiguration, TunnelRule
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
