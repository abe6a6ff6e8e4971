"""Who can reach an application, by the IP addresses of its Gateways, Ingresses and Services."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from benchmarks.facts import read_objects
from kubefolio.collect.read import read_example
from kubefolio.facts.factset import FactSet
from kubefolio.facts.network import Backend, DeclaredNetwork, Route
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.routing import TunnelConfiguration, TunnelRule
from kubefolio.integrations.shared.addresses import zone_of
from kubefolio.model.applications import applications
from kubefolio.model.reach.statements import NOT_LISTED
from tests.editions import answered
from tests.model.manifests import deployment, service, thing
from tests.scenarios.objects import U, found

GATEWAY = "gateway.networking.k8s.io/v1"
TUNNEL = deployment("tunnel/cloudflared", "docker.io/cloudflare/cloudflared:2026.7.3")


def gateway(name: str, *addresses: str, protocol: str = "HTTPS") -> dict[str, Any]:
    listeners = [{"name": "web", "protocol": protocol, "port": 443, "allowedRoutes": {"namespaces": {"from": "All"}}}]
    status = {"addresses": [{"value": one} for one in addresses]}
    return thing(GATEWAY, "Gateway", f"edge/{name}", {"gatewayClassName": "x", "listeners": listeners}, status=status)


def route(*gateways: str) -> dict[str, Any]:
    parents = [{"namespace": "edge", "name": name} for name in gateways]
    return thing(
        GATEWAY, "HTTPRoute", "web/web", {"parentRefs": parents, "rules": [{"backendRefs": [{"name": "web"}]}]}
    )


def zone(*objects: dict[str, Any]) -> str:
    """Return the zone of the application `web` in a cluster with these objects."""
    world = read_objects((deployment("web/web"), service("web/web"), *objects))
    (web,) = (one for one in applications(world) if one.name == "web")
    if getattr(web.exposure, "reason", None) == NOT_LISTED:  # nothing but a private address is in doubt
        (web,) = (one for one in applications(answered(world)) if one.name == "web")
    return web.zone


@pytest.mark.parametrize(
    ("address", "scheme", "expected"),
    [
        ("34.78.101.7", "", "internet"),
        ("2600:1f18::1", "", "internet"),
        ("192.168.20.80", "", "network"),
        ("100.101.102.103", "", "network"),
        ("fd00::1", "", "network"),
        ("external.gateway.svc.cluster.local", "", "inside"),
        ("a1b2-123.eu-west-1.elb.amazonaws.com", "", "internet"),
        ("internal-a1b2-123.eu-west-1.elb.amazonaws.com", "", "network"),
        ("k8s-a-b-1.elb.eu-west-1.amazonaws.com", "", "unknown"),
        ("k8s-a-b-1.elb.eu-west-1.amazonaws.com", "internet-facing", "internet"),
        ("lb.example.com", "", "unknown"),
    ],
)
def test_ip_address_decides_the_zone(address: str, scheme: str, expected: str) -> None:
    assert zone_of(address, scheme) == expected


def test_ingress_has_the_zone_of_its_controllers_service() -> None:
    status = {"loadBalancer": {"ingress": [{"hostname": "k8s-a-b-1.elb.eu-west-1.amazonaws.com"}]}}
    rules = [{"host": "web.example.com", "http": {"paths": [{"backend": {"service": {"name": "web"}}}]}}]
    ingress = thing(
        "networking.k8s.io/v1", "Ingress", "web/web", {"ingressClassName": "nginx", "rules": rules}, status=status
    )
    door = service("edge/ingress-nginx-controller", type="LoadBalancer") | {"status": status}
    scheme = "service.beta.kubernetes.io/aws-load-balancer-scheme"
    door["metadata"]["annotations"] = {scheme: "internet-facing"}
    assert (zone(ingress), zone(ingress, door)) == ("unknown", "internet")


def test_application_has_the_most_public_zone_of_its_gateways() -> None:
    both = (gateway("out", "34.78.101.7"), gateway("home", "192.168.1.5"))
    assert zone(*both, route("home")) == "network"
    assert zone(*both, route("home", "out")) == "internet"
    assert zone(*both) == "inside"


def test_gateway_without_an_address_has_an_unknown_zone() -> None:
    assert zone(gateway("new"), route("new")) == "unknown"


def test_the_target_of_a_tunnel_is_never_guessed() -> None:
    closed = gateway("closed", "closed.edge.svc.cluster.local")
    assert zone(closed, route("closed")) == "inside"
    assert zone(closed, route("closed"), TUNNEL) == "unknown"


def test_ambiguous_tunnel_target_has_an_unknown_zone() -> None:
    assert zone(gateway("home", "192.168.1.5"), route("home"), TUNNEL) == "unknown"


def test_tunnel_target_in_git_decides_the_gateway() -> None:
    """Also in the public edition and without a cluster, where only Git has the target."""
    out, home = gateway("out", "192.168.1.4"), gateway("home", "192.168.1.5")
    world = read_objects((deployment("web/web"), service("web/web"), TUNNEL, out, home, route("out")))
    target = (Backend(U("edge"), U("envoy-out")),)
    path = Route(U("web"), U("web"), U("HTTPRoute"), (), (U("edge/out"),), (), tls=False)
    declared = DeclaredApplication(
        name=U("web"),
        namespace=U("tunnel"),
        engine="argocd",
        kind="Application",
        tunnel=target,
        network=DeclaredNetwork(tunnels=(TunnelConfiguration("tunnel", "web", (TunnelRule(service=target[0]),)),)),
        routes=(path,),
    )
    git = {"declared_applications": found(declared, source="gitops")}
    for facts in (msgspec.structs.replace(world, **git), FactSet(**git)):
        assert next(one.zone for one in applications(facts) if one.name == "web") == "internet"


def ingress(*addresses: str) -> dict[str, Any]:
    spec = {"ingressClassName": "nginx", "defaultBackend": {"service": {"name": "web"}}}
    status = {"loadBalancer": {"ingress": [{"ip": one} for one in addresses]}}
    return thing("networking.k8s.io/v1", "Ingress", "web/web", spec, status=status)


def balancer(place: str, address: str) -> dict[str, Any]:
    status = {"loadBalancer": {"ingress": [{"ip": address}]}}
    return thing("v1", "Service", place, {"type": "LoadBalancer"}, status=status)


def test_load_balancer_without_an_address_is_open_on_its_node_port() -> None:
    home = thing("v1", "Node", "/n1", status={"addresses": [{"type": "InternalIP", "address": "192.168.1.4"}]})
    waiting = service("web/web", type="LoadBalancer")
    assert zone(waiting, home) == "network"


def test_ingress_class_selects_the_controller() -> None:
    assert zone(ingress("34.78.101.7")) == "internet"
    assert zone(ingress()) == "unknown"
    assert zone(ingress(), balancer("nginx/ingress-nginx", "192.168.1.5")) == "network"


def test_traefik_route_has_the_zone_of_traefiks_service() -> None:
    one = thing("traefik.io/v1alpha1", "IngressRoute", "web/web", {"routes": [{"services": [{"name": "web"}]}]})
    assert zone(one) == "unknown"
    assert zone(one, balancer("kube-system/traefik", "192.168.1.5")) == "network"


def test_openshift_route_has_the_zone_of_its_router() -> None:
    status = {"ingress": [{"routerName": "default"}]}
    one = thing("route.openshift.io/v1", "Route", "web/web", {"to": {"kind": "Service", "name": "web"}}, status=status)
    assert zone(one) == "unknown"
    assert zone(one, balancer("openshift-ingress/router-default", "34.78.101.7")) == "internet"


@pytest.mark.parametrize(("address", "expected"), [("10.0.0.4", "network"), ("203.0.113.4", "unknown")])
def test_node_port_has_the_zone_of_the_nodes(address: str, expected: str) -> None:
    node = thing("v1", "Node", "/one", status={"addresses": [{"type": "InternalIP", "address": address}]})
    assert zone(node, service("web/open", "web", type="NodePort")) == expected


def test_example_has_the_expected_zones() -> None:
    zones = [one.zone for one in applications(read_example())]
    assert {one: zones.count(one) for one in ("internet", "network", "inside", "unknown")} == {
        "internet": 6,
        "network": 10,
        "inside": 17,
        "unknown": 0,
    }
