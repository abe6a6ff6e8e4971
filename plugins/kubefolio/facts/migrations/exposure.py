"""Give ways to the facts of 1.0.0, which recorded only zones, and rules to its tunnels."""

from collections.abc import Callable, Iterator
from typing import Any

from kubefolio.facts.merge import ROUTE_FIELDS

_Document = dict[str, Any]
_ENTRANCES = {"Ingress": "class", "IngressRoute": "entrypoint", "IngressRouteTCP": "entrypoint", "Route": "router"}


def add_ways(list_facts: Callable[[str], list[_Document]]) -> None:
    """Add ways where a public snapshot lacks them. It has no addresses to find them by."""
    zones = {_name(gateway): gateway.get("zone", "unknown") for gateway in list_facts("gateways")}
    routes = [route for field in ROUTE_FIELDS for route in list_facts(field) if not route.get("ways")]
    on_network = set()
    for route in routes:
        route["ways"] = list(_list_ways(route, zones))
        if any(way["zone"] == "network" for way in route["ways"]):
            on_network.add(str(route.get("backends")))
    for route in routes:
        if str(route.get("backends")) in on_network:  # a known zone came first
            route["ways"] = [way for way in route["ways"] if way["zone"] != "unknown"]
    for service in list_facts("services"):
        zone = service.get("zone", "unknown")
        if zone != "inside" and not service.get("ways"):
            hops = [_hop(service, "Service")]
            service["ways"] = [{"zone": zone, "through": "service", "entrance": _name(service), "hops": hops}]


def _list_ways(route: _Document, zones: dict[str, str]) -> Iterator[_Document]:
    kind = str(route.get("kind"))
    for parent in _list(route, "parents") or [""]:
        yield {
            "zone": zones.get(str(parent), route.get("zone", "unknown")),
            "through": _ENTRANCES.get(kind, "gateway"),
            "entrance": parent,
            "hosts": _list(route, "hosts"),
            "backends": _list(route, "backends"),
            "hops": [_hop(route, kind)],
        }


def add_networks(applications: list[_Document]) -> None:
    """Turn the targets of tunnels into rules for some of all requests, unless the ways were found already."""
    routes = [route for application in applications for route in _list(application, "routes")]
    if any(isinstance(fact, dict) and fact.get("ways") for fact in (*applications, *routes)):
        return
    for application in applications:
        if application.get("network") is None:
            rules = [{"service": target, "has_path": True} for target in _list(application, "tunnel")]
            namespace = application.get("runs_in") or application.get("namespace")
            tunnel = {"namespace": namespace, "name": application.get("name"), "rules": rules}
            application["network"] = {"tunnels": [tunnel] if rules else []}


def _list(fact: _Document, field: str) -> list[Any]:
    items = fact.get(field)
    return items if isinstance(items, list) else []


def _name(fact: _Document) -> str:
    return f"{fact.get('namespace')}/{fact.get('name')}"


def _hop(fact: _Document, kind: str) -> _Document:
    return {"namespace": fact.get("namespace"), "name": fact.get("name"), "kind": kind}
