"""Hosts, volume claims and tunnels in manifests and Helm values."""

from __future__ import annotations

from typing import Any

import pytest

from kubefolio.facts.base import Missing
from kubefolio.facts.values import Body
from kubefolio.sources.gitops.describe import network, volumes
from kubefolio.sources.gitops.describe.entrances import read_network
from kubefolio.sources.gitops.describe.guesses.value_routes import read_route_values
from kubefolio.sources.gitops.describe.main_images import find_main_images
from kubefolio.sources.gitops.describe.network import ReleaseName
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder, UnrenderedChart

SHOP = ReleaseName("shop", "web")
GIBIBYTE = 1024**3


def manifest(kind: str, **spec: Any) -> Obj:
    return Obj({"kind": kind, "metadata": {"name": "shop"}, "spec": spec}, "shop.yaml", 1)


INGRESS = manifest("Ingress", ingressClassName="nginx", rules=[{"host": "shop.example"}])
GATEWAY = manifest("HTTPRoute", hostnames=["shop.example"], parentRefs=[{"name": "lan"}])
TRAEFIK = manifest("IngressRoute", entryPoints=["web"], routes=[{"match": "Host(`shop.example`)"}])
BY_HELM = {"ingress": {"className": "nginx", "hosts": [{"host": "{{ .Release.Name }}.example"}]}}
BY_COOKIE = {"configMap": {"session": {"cookies": [{"subdomain": "shop", "domain": "example"}]}}}
IN_VALUES = {"route": {"app": {"hostnames": ["shop.example"], "parentRefs": [{"name": "a", "namespace": "b"}]}}}


@pytest.mark.parametrize(
    ("objects", "values", "parent"),
    [
        ([INGRESS], {}, "nginx"),
        ([GATEWAY], {}, "web/lan"),
        ([TRAEFIK], {}, "web"),
        ([], BY_HELM, "nginx"),
        ([], IN_VALUES, "b/a"),
        ([], {"routes": [{"hostnames": ["shop.example"], "gateway": {"name": "a", "namespace": "b"}}]}, "b/a"),
        ([], {"ports": [{"port": 80, **BY_HELM}]}, "nginx"),
        ([], {"extraIngresses": [{"className": "nginx", "hosts": ["shop.example"]}]}, "nginx"),
        ([], {"route": {"dashboard": {"host": {"name": "shop.example"}, "parentRefs": [{"name": "lan"}]}}}, "web/lan"),
        ([], {"ingressRoute": {"enabled": True, "entryPoints": ["web"], "routes": [{"host": "shop.example"}]}}, "web"),
        ([], {"ingress": {"enabled": True, "className": "nginx", "tls": [{"hosts": ["shop.example"]}]}}, "nginx"),
        ([], {"ingress": {"class": "nginx", "hostnames": ["shop.example"]}}, "nginx"),
        ([], {"ingress": {"className": "nginx", "hosts": "shop.example"}}, "nginx"),
        ([], {"ingress": {"className": "nginx", "host": {"hostname": "shop.example"}}}, "nginx"),
        ([], {"ingress": {"className": "nginx", "subdomain": "shop", "domain": "example"}}, "nginx"),
        ([], {"ingress": {"className": "nginx", "host": "shop.example", "domain": "example"}}, "nginx"),
        ([], {"ingress": {"spec": {"ingressClassName": "nginx", "rules": [{"host": "shop.example"}]}}}, "nginx"),
        ([], {"ingress": {"enabled": True, "class": "nginx", "appHost": "shop.example", "dbHost": "a.b"}}, "nginx"),
        ([], {"externalUrl": "https://shop.example", "ingress": {"enabled": True, "class": "nginx"}}, "nginx"),
        ([], {"ingress": {"className": "nginx"}, "web": {"ingress": {"host": "shop.example"}}}, "nginx"),
        ([], {"ingress": {"className": "nginx", "web": {"host": "shop.example"}}}, "nginx"),
        ([], {"global": {"ingress": {"class": "other"}}, **BY_HELM}, "nginx"),
        ([], {"ingress": {"gateway": IN_VALUES["route"]["app"]}}, "b/a"),
        ([], {"hooks": {"enabled": True, "hostname": "shop.example", "gateway": {"name": "lan"}}}, "web/lan"),
        ([], {"virtualService": {"enabled": True, "hosts": ["shop.example"], "gateways": ["b/a"]}}, "b/a"),
        ([manifest("Shop", ingress={"className": "nginx", "host": "shop.example"})], {}, "nginx"),
        ([], BY_COOKIE | {"ingress": {"enabled": True, "className": "nginx"}}, "nginx"),
        ([], BY_COOKIE | {"ingress": {"gatewayAPI": {"enabled": True, "parentRefs": [{"name": "lan"}]}}}, "web/lan"),
    ],
)
def test_routes_come_from_manifests_and_values(objects: list[Obj], values: Body, parent: str) -> None:
    (route,) = network.routes(objects, [values], SHOP)
    assert (route.hosts, route.parents) == (("shop.example",), (parent,))


@pytest.mark.parametrize(
    "values",
    [
        {"ingress": {"enabled": False, "hosts": ["shop.example"]}},
        {"networkPolicy": {"ingress": [{"from": [{"podSelector": {}}]}]}},
        {"routes": [{"enabled": False, "hostnames": ["shop.example"]}]},
        {"hostAliases": [{"ip": "192.0.2.1", "hostnames": ["nas.example"]}]},
        {"ingress": [{"hostname": "shop.example", "service": "http://shop"}]},
        {"virtualService": {"enabled": True, "hosts": ["shop.example"]}},
    ],
    ids=["switched off", "rules of a network policy", "switched off in a list", "a pod's aliases", "a tunnel", "mesh"],
)
def test_values_without_a_route(values: Body) -> None:
    assert network.routes([], [values], SHOP) == ()


@pytest.mark.parametrize(
    ("route", "kind", "hosts"),
    [
        ({"enabled": True, "host": "shop.example"}, "Route", ("shop.example",)),
        ({"a": {"kind": "GRPCRoute", "hostnames": ["shop.example"]}}, "GRPCRoute", ("shop.example",)),
        ({"a": {"kind": "TCPRoute", "parentRefs": [{"name": "lan"}]}}, "TCPRoute", ()),
    ],
)
def test_values_tell_the_kind_of_a_route(route: Body, kind: str, hosts: tuple[str, ...]) -> None:
    assert [(each.kind, each.hosts) for each in network.routes([], [{"route": route}], SHOP)] == [(kind, hosts)]


def test_a_charts_url_alone_makes_no_route() -> None:
    assert not network.routes([], [{"externalUrl": "https://shop.example", "gatewayAPI": {"install": True}}], SHOP)


def test_a_name_on_a_tailnet_gets_no_domain() -> None:
    values = {"ingress": {"className": "tailscale", "host": "shop", "domain": "example"}}
    assert [route.hosts for route in network.routes([], [values], SHOP)] == [("shop",)]


@pytest.mark.parametrize("own", [BY_HELM, {"hostname": "a.example", "ingress": {"enabled": True, "class": "nginx"}}])
def test_an_ingress_with_hosts_keeps_its_class_to_itself(own: Body) -> None:
    values = own | {"files": {"ingress": {"host": "files.example"}}}
    assert [route.parents for route in network.routes([], [values], SHOP)] == [("nginx",), ()]


ON = {"enabled": True}


@pytest.mark.parametrize(
    ("version", "routes", "names"),
    [
        ("3.7.3", {"a": {}}, ["shop"]),
        ("3.7.3", {"a": {}, "b": {}}, ["shop-a", "shop-b"]),
        ("^3.5.0", {"a": {}, "b": {"primary": True}}, ["shop-a", "shop"]),
        ("3.7.3", {"a": {"nameOverride": "o"}}, ["shop-o"]),
        ("3.7.2", {"a": {}}, ["shop-a"]),
        ("2.6.0", {"a": ON, "b": {}}, ["shop", "shop-b"]),
        ("3.5.1", {"a": ON, "b": ON}, ["shop (a)", "shop (b)"]),
        ("5.1.0", {"a": {"suffix": "Web"}}, ["shop-web"]),
        ("5.1.0", {"a": {"forceRename": "${APP}-Web"}}, ["${APP}-web"]),
        ("${VERSION}", {"a": {}, "b": {"primary": True}}, ["shop-a", "shop (b)"]),
        ("${VERSION}", {"a": {}}, ["shop (a)"]),
        ("${VERSION}", {"a": {}, "b": {}}, ["shop-a", "shop-b"]),
        (">=3.0.0", {"a": {}}, ["shop"]),
        ("${VERSION}", {"a": {"prefix": "p"}}, ["p-shop"]),
    ],
)
def test_app_template_names_its_routes_by_its_version(version: str, routes: Body, names: list[str]) -> None:
    values = {"route": {key: route | {"hostnames": [f"{key}.example"]} for key, route in routes.items()}}
    chart = UnrenderedChart("app-template", values=values, release="shop", version=version)
    assert [route.name for route in network.routes([], [read_route_values(chart)], SHOP)] == names


def test_claims_come_from_manifests_templates_and_values() -> None:
    asked = {"resources": {"requests": {"storage": "2Gi"}}}
    objects = [
        manifest("PersistentVolumeClaim", **asked),
        manifest("StatefulSet", volumeClaimTemplates=[{"metadata": {"name": "data"}, "spec": asked}]),
    ]
    values = {
        "persistence": {
            "media": {"size": "1Gi"},
            "books": {"size": "1Gi", "existingClaim": "library"},
            "cache": {"size": "as much as there is"},
        }
    }
    found = {claim.name: claim.requested_bytes for claim in volumes.claims(objects, [values], SHOP)}
    assert isinstance(found.pop("shop-cache"), Missing)
    assert found == {"shop": 2 * GIBIBYTE, "data-shop-0": 2 * GIBIBYTE, "shop-media": GIBIBYTE}


def test_only_tunnels_have_targets() -> None:
    values = {"ingress": [{"service": "https://gateway.{{ .Release.Namespace }}.svc.cluster.local"}]}
    (target,) = network.tunnel(["docker.io/cloudflare/cloudflared:2025.1.0"], [], [values], SHOP)
    assert (target.namespace, target.service) == ("web", "gateway")
    assert not network.tunnel(["docker.io/library/nginx:1.27"], [], [values], SHOP)


def test_manifests_may_name_another_namespace() -> None:
    objects = [one.with_metadata(namespace="store") for one in (manifest("PersistentVolumeClaim"), GATEWAY)]
    (claim,), (route,) = volumes.claims(objects, [], SHOP), network.routes(objects, [], SHOP)
    assert (claim.namespace, route.namespace, route.parents) == ("store", "store", ("store/lan",))


def test_a_volume_without_a_class_gets_that_of_its_section_or_else_of_the_chart() -> None:
    values = {
        "global": {"defaultStorageClass": "usual"},
        "persistence": {"storageClass": "fast", "dataDir": {"Size": "1Gi"}},
        "redis": {"persistence": {"size": "1Gi"}},
        "db": {"persistence": {"size": "1Gi", "storageClass": "own"}},
        "cache": {"persistence": {"accessMode": "ReadWriteOnce"}},
    }
    found = {claim.name: claim.storage_class for claim in volumes.claims([], [values], SHOP)}
    assert found == {"shop-datadir": "fast", "shop-redis": "usual", "shop-db": "own"}


@pytest.mark.parametrize(("architecture", "count"), [("standalone", 1), ("replication", 2)])
def test_a_standalone_database_has_no_volume_for_replicas(architecture: str, count: int) -> None:
    part = {"persistence": {"enabled": True, "size": "8Gi"}}
    values = {"architecture": architecture, "primary": part, "readReplicas": part}
    assert len(volumes.claims([], [values], SHOP)) == count


def test_a_rule_that_asks_for_a_host_leads_only_that_one_to_its_service() -> None:
    def rule(service: str, *matches: Body) -> Body:
        return {"backendRefs": [{"name": service}], "matches": list(matches)}

    only_a = {"headers": [{"name": "Host", "value": "a.example"}]}
    rules = [rule("one", only_a), rule("also-by-path", only_a, {"path": {"value": "/b"}}), rule("any")]
    both = ("a.example", "b.example")
    (route,) = network.routes([manifest("HTTPRoute", hostnames=list(both), rules=rules)], [], SHOP)
    served = {service: hosts for (_, service), hosts in route.list_served()}
    assert served == {"one": ("a.example",), "also-by-path": both, "any": both}


@pytest.mark.parametrize(
    ("kind", "more", "names", "runs"),
    [
        ("Sandbox", {}, ["home-shop"], True),
        ("SandboxTemplate", {}, [], False),
        ("Search", {"version": "9.1.0"}, ["shop-home-0"], False),
    ],
)
def test_any_custom_resource_may_have_pods_and_claims(kind: str, more: Body, names: list[str], *, runs: bool) -> None:
    claim = {"metadata": {"name": "home"}, "spec": {"resources": {"requests": {"storage": "2Gi"}}}}
    pod = {"spec": {"containers": [{"image": "example/desk:1.1.0"}]}}
    obj = manifest(kind, podTemplate=pod, volumeClaimTemplates=[claim], **more)
    obj = obj.with_body(obj.body | {"apiVersion": "example.com/v1"})
    claims = [(each.name, each.requested_bytes) for each in volumes.claims([obj], [], SHOP)]
    assert claims == [(name, 2 * GIBIBYTE) for name in names]
    assert find_main_images("shop", RenderedFolder([obj])).images == (("example/desk:1.1.0",) if runs else ())


BALANCER = {"type": "LoadBalancer", "loadBalancerIP": "10.0.0.9"}


@pytest.mark.parametrize(
    "values",
    [
        {"server": {"serviceType": "LoadBalancer", "loadBalancerIP": "10.0.0.9"}},
        {"serviceType": "LoadBalancer", "loadBalancerIP": "10.0.0.9", "service": {"type": "", "loadBalancerIP": ""}},
        {"serviceType": "NodePort", "service": BALANCER},
        {"services": {"api": {"type": "ClusterIP"}, "game": BALANCER}},
        {"services": {"game": {"service": BALANCER}}},
        {"serviceType": "LoadBalancer", "service": {"loadBalancerIP": "10.0.0.9"}},
    ],
)
def test_values_ask_for_a_load_balancer_unless_their_section_is_off(values):
    (service,) = read_network([], unrendered(values), SHOP).services
    assert (service.type, service.external_addresses) == ("LoadBalancer", ("10.0.0.9",))
    assert not read_network([], unrendered({"part": values | {"enabled": False}}), SHOP).services


def unrendered(values):
    return [UnrenderedChart("shop", values=values, release="shop")]


def test_an_added_service_of_a_database_has_its_own_name():
    added = {"serviceTemplate": {"metadata": {"name": "db-lan"}, "spec": BALANCER}}
    (service,) = read_network([], unrendered({"managed": {"services": {"additional": [added]}}}), SHOP).services
    assert (service.name, service.external_addresses) == ("db-lan", ("10.0.0.9",))


def test_a_named_service_of_envoy_gets_its_gateways_address():
    infrastructure = {"parametersRef": {"name": "shop"}, "annotations": {"lbipam.cilium.io/ips": "10.0.0.9"}}
    proxy = manifest("EnvoyProxy", provider={"kubernetes": {"envoyService": {"name": "edge"}}})
    (service,) = read_network([manifest("Gateway", infrastructure=infrastructure), proxy], [], SHOP).services
    assert (service.name, service.requested_addresses) == ("edge", ("10.0.0.9",))
