"""What a way says besides its zone: where it enters, for which hosts, and on whose word."""

import pytest
from msgspec.structs import replace

from kubefolio.facts.exposure import StatedExposure, Way
from kubefolio.facts.proxies import Cloudflared
from kubefolio.facts.routing import TunnelRule
from kubefolio.integrations.cloudflare_tunnel import parse_rules
from kubefolio.model.reach.ports import IPV6, NO_ADDRESS, doubt, judge_addresses, widest
from kubefolio.model.reach.statements import Statements, list_names
from kubefolio.model.reach.tunnels import has_forwarder, list_tunnels
from kubefolio.model.zones import locate
from tests.editions import answered
from tests.model.manifests import deployment, service, thing
from tests.model.reach import (
    DNS_TARGET,
    HOME,
    HOST,
    PUBLIC,
    TRAEFIK,
    TUNNEL,
    balancer,
    cluster,
    gateway,
    ingress,
    ingress_route,
    judge_shop,
    route,
    shop,
)
from tests.scenarios.objects import found

NODE_PORT = service("shop/open", to="shop", type="NodePort", ports=[{"port": 80, "nodePort": 30080}])
OWNED = {"ownerReferences": [{"kind": "Gateway", "name": "gone", "controller": True}]}


def rule(origin, host=HOST):
    return {"hostname": host, "service": origin}


@pytest.mark.parametrize(
    ("addresses", "zone", "reason"),
    [
        ([HOME, PUBLIC], "internet", None),
        (["2001:db8::1"], "internet", None),
        ([HOME, "2001:db8::1"], "unknown", IPV6),
        ([HOME, "2001:db8::1", PUBLIC], "internet", None),
        ([HOME], "network", None),
        ([], "unknown", NO_ADDRESS),
    ],
)
def test_the_most_open_address_decides_unless_it_is_only_ipv6(addresses, zone, reason):
    assert judge_addresses(addresses) == Way(zone, reason=reason)


@pytest.mark.parametrize(("zone", "is_stated"), [("internet", False), ("network", True)])
def test_evidence_proves_the_internet_but_one_statement_makes_the_rest_stated(zone, is_stated):
    ways = [Way(zone), Way(zone, is_stated=True)]
    assert widest(ways).is_stated is widest(reversed(ways)).is_stated is is_stated
    assert not doubt(ways[1], NO_ADDRESS).is_stated


@pytest.mark.parametrize(
    ("internet", "network", "winner"),
    [
        (["*.example.com"], ["entrypoint/lan"], "*.example.com"),
        (["class/traefik"], ["entrypoint/lan"], "entrypoint/lan"),
        (["entrypoint/lan"], ["gateway/main"], "entrypoint/lan"),
        (["class/traefik"], ["gateway/main"], "gateway/main"),
        (["entrypoint/websecure"], ["gateway/main"], "entrypoint/websecure"),
        (["class/traefik"], ["entrypoint/websecure"], "class/traefik"),
        (["gateway/main"], ["gateway/edge/main"], "gateway/edge/main"),
        (["*"], ["class/traefik"], "class/traefik"),
    ],
)
def test_the_most_specific_entry_counts(internet, network, winner):
    names = ["class/traefik", "entrypoint/lan", "entrypoint/websecure", *list_names("gateway", "edge/main")]
    assert Statements(StatedExposure(tuple(internet), tuple(network))).find(names, HOST).entry == winner


def test_an_entrance_with_a_dot_in_its_name_is_no_host():
    assert Statements(StatedExposure(("class/a.b", "nodes", HOST))).list_public_hosts("") == [HOST]


SERVICES = {
    "ClusterIP": ([], service("shop/open"), {}),
    "node port": ([("network", "service")], NODE_PORT, {}),
    "stated nodes": ([("internet", "service")], NODE_PORT, {"internet": ["nodes"]}),
    "load balancer beside stated nodes": (
        [("network", "service")],
        balancer("shop/open", HOME),
        {"internet": ["nodes"]},
    ),
    "pending load balancer": ([("network", "service")], balancer("shop/open"), {}),
    "Tailscale": ([("network", "tailnet")], balancer("shop/open", loadBalancerClass="tailscale"), {}),
    "stated ClusterIP": ([("internet", "tunnel")], service("shop/open"), {"internet": ["service/shop/open"]}),
    "tunnel": ([("internet", "tunnel")], service("shop/open"), {"rules": [rule("http://open.shop")]}),
    "tunnel to another": ([], service("shop/open"), {"rules": [rule("http://shop.shop")]}),
    "tunnel to its address": (
        [("network", "service"), ("internet", "tunnel")],
        balancer("shop/open", HOME),
        {"rules": [rule(f"https://{HOME}")]},
    ),
    "tunnel to another port of its address": (
        [("network", "service")],
        balancer("shop/open", HOME),
        {"rules": [rule(f"https://{HOME}:8443")]},
    ),
    "tunnel to its node port": (
        [("network", "service"), ("internet", "tunnel")],
        NODE_PORT,
        {"rules": [rule("http://192.168.1.2:30080")]},
    ),
    "tunnel to another node port": ([("network", "service")], NODE_PORT, {"rules": [rule("http://192.168.1.2:30081")]}),
    "tunnel to another machine": ([("network", "service")], NODE_PORT, {"rules": [rule("http://192.168.1.3:30080")]}),
}


def located_service(facts, name):
    return next(each for each in locate(facts).services.known if each.name == name)


@pytest.mark.parametrize("name", SERVICES)
def test_a_service_has_each_way_that_needs_no_route(name):
    expected, manifest, options = SERVICES[name]
    ways = located_service(answered(cluster(manifest, deployment("shop/open"), **options)), "open").ways
    assert [(way.zone, way.through) for way in ways] == expected
    assert not any(way.is_entrance for way in ways)


@pytest.mark.parametrize(
    ("proxy", "options", "zones"),
    [
        (TRAEFIK, {}, ["network"]),
        (TRAEFIK, {"rules": [rule("https://traefik.traefik")]}, ["internet"]),
        (TRAEFIK, {"internet": [HOST]}, ["internet"]),
        (service("traefik/traefik", type="NodePort"), {"internet": ["nodes"]}, ["internet"]),
        (TRAEFIK, {"internet": ["nodes"]}, ["network"]),
        (TRAEFIK | {"metadata": {"namespace": "edge", "name": "traefik", **OWNED}}, {}, ["network"]),
    ],
)
def test_a_proxys_service_is_as_open_as_its_routes_and_no_way_of_its_own(proxy, options, zones):
    located = located_service(answered(cluster(proxy, ingress_route(), **options)), "traefik")
    assert [way.zone for way in located.ways if way.is_entrance] == zones
    assert located.zone == "inside"


@pytest.mark.parametrize(
    ("expected", "objects", "options"),
    [
        ("internet", [ingress(address=HOME, annotations={DNS_TARGET: PUBLIC})], {}),
        ("network", [ingress(address="", annotations={DNS_TARGET: HOME})], {}),
        ("unknown", [ingress(address="", annotations={DNS_TARGET: f"{HOME},edge.example.com"})], {}),
        ("internet", [service("traefik/traefik", type="NodePort"), ingress_route()], {"internet": ["nodes"]}),
        ("network", [TRAEFIK, ingress_route()], {"internet": ["nodes"]}),
        ("internet", [gateway(name="external"), route(name="external")], {}),
        ("network", [gateway(address=HOME, name="external"), route(name="external")], {"internet": []}),
        (
            "network",
            [gateway(address=HOME, name="external"), route(name="external")],
            {"rules": [rule(f"https://{HOME}", "blog.example.com")]},
        ),
        ("internet", [ingress(address=PUBLIC), balancer("lan/ingress-nginx", HOME)], {}),
        ("internet", [ingress(address="", hosts={"": "shop"})], {"internet": ["service/shop/shop"]}),
        ("internet", [ingress(address=HOME, hosts={"*.example.com": "shop"})], {"internet": [HOST]}),
        ("network", [ingress(address=HOME, hosts={"*.example.org": "shop"})], {"internet": [HOST]}),
        ("unknown", [ingress(address=HOME, hosts={"": "shop"})], {"internet": [HOST]}),
        (
            "internet",
            [ingress(address=HOME, hosts={"": "shop"})],
            {"rules": [rule(f"https://{HOME}", "*.example.com")]},
        ),
    ],
)
def test_a_route_is_opened_by_dns_by_nodes_or_by_a_host_that_it_matches(expected, objects, options):
    assert judge_shop(cluster(*objects, **options)) == expected


def test_hosts_that_fare_alike_share_a_way():
    served = ingress_route(match=f"Host(`a.lan`) || Host(`{HOST}`) || Host(`b.lan`)")
    ways = shop(cluster(TRAEFIK, served, internet=[HOST])).ways
    assert {(way.zone, way.is_stated, way.hosts) for way in ways} == {
        ("network", False, ("a.lan", "b.lan")),
        ("internet", True, (HOST,)),
    }


def test_stating_a_public_entrance_leaves_its_evidence():
    assert [way.is_stated for way in shop(cluster(ingress(), internet=["class/nginx"])).ways] == [False]


def pod(phase, **metadata):
    spec = {"containers": [{"image": "cloudflare/cloudflared:2026.1.1"}]}
    statuses = [{"image": "cloudflare/cloudflared:2026.1.1"}]
    return thing("v1", "Pod", "tunnel/one", spec, status={"phase": phase, "containerStatuses": statuses}, **metadata)


STOPPED = TUNNEL | {"spec": TUNNEL["spec"] | {"replicas": 0}}


@pytest.mark.parametrize(
    ("objects", "is_hidden", "has_stopped"),
    [
        ([], False, False),
        ([TUNNEL], True, False),
        ([STOPPED], False, True),
        ([STOPPED, deployment("newt/newt", "fosrl/newt:1.5")], True, True),
        ([pod("Running")], True, False),
        ([pod("Succeeded")], False, False),
    ],
)
def test_only_a_tunnel_that_runs_hides_rules(objects, is_hidden, has_stopped):
    facts = cluster(*objects)
    tunnels = list_tunnels(facts)
    assert (bool(tunnels.hidden), tunnels.has_stopped, tunnels.lacks_answer) == (is_hidden, has_stopped, False)
    assert not any(has_forwarder(each) for each in facts.deployments.known if not each.desired or each.name == "shop")


TOLD = parse_rules({"ingress": [rule("http://shop.shop")]}, "tunnel")


@pytest.mark.parametrize(
    ("told", "is_hidden", "lacks_answer"),
    [
        (Cloudflared(rules=TOLD), False, False),
        (Cloudflared(rules=TOLD, is_relied_on=True), False, False),
        (Cloudflared(rules=(*TOLD, TunnelRule(address="localhost"))), True, False),
        (Cloudflared(rules=()), True, False),
        (Cloudflared(is_relied_on=True), True, True),
    ],
)
def test_what_a_tunnel_tells_replaces_the_owners_word(told, is_hidden, lacks_answer):
    facts = cluster(TUNNEL)
    workloads = [replace(each, proxy=told) if each.name == "cloudflared" else each for each in facts.deployments.known]
    tunnels = list_tunnels(replace(facts, deployments=found(*workloads)))
    assert (bool(tunnels.hidden), tunnels.lacks_answer) == (is_hidden, lacks_answer)
    assert [tunnel.rules for tunnel in tunnels.readable] == [told.rules or ()]
