"""The zone that each kind of path gives, by upstream's specifications."""

import pytest

from kubefolio.facts.factset import readings
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.measures import measure_all
from tests.editions import answered
from tests.model.manifests import deployment, service, thing
from tests.model.reach import (
    API,
    DNS_TARGET,
    HOME,
    HOST,
    LAN_ONLY,
    OPEN,
    PUBLIC,
    PUBLIC_TRAEFIK,
    TRAEFIK,
    TUNNEL,
    balancer,
    cluster,
    gateway,
    ingress,
    ingress_route,
    judge_shop,
    listener,
    route,
    shop,
    traefik,
)
from tests.privacy import public
from tests.scenarios import without

ISTIO = "networking.istio.io/v1"
TO_SHOP = {"route": [{"destination": {"host": "shop.shop.svc.cluster.local"}}]}
ISTIO_PROXY = (deployment("edge/proxy"), balancer("edge/proxy", PUBLIC))
TUNNEL_RECORD = {"dnsName": "edge.example.com", "recordType": "CNAME", "targets": ["1234.cfargotunnel.com"]}


def istio_gateway(host="*"):
    server = {"hosts": [host], "port": {"number": 80, "protocol": "HTTP"}}
    return thing(ISTIO, "Gateway", "edge/door", {"selector": {"app": "proxy"}, "servers": [server]})


def virtual_service(rule=TO_SHOP, gateways=("edge/door",), place="shop/shop"):
    return thing(ISTIO, "VirtualService", place, {"hosts": [HOST], "gateways": gateways, "http": [rule]})


def agent(**pod):
    return thing("apps/v1", "DaemonSet", "shop/shop", {"template": {"spec": pod}})


def own_balancer(*addresses, **spec):
    return balancer("shop/shop-db", *addresses, ports={"sql": 5432}, to="shop", **spec)


def openshift_route(admitted):
    status = {"ingress": [{"routerName": "default", "conditions": [{"type": "Admitted", "status": admitted}]}]}
    router = balancer("openshift-ingress/router-default", PUBLIC)
    return router, thing("route.openshift.io/v1", "Route", "shop/shop", {"to": {"name": "shop"}}, status=status)


PATHS = {
    "HTTPRoute": ("internet", gateway(), route()),
    "refused route": ("inside", gateway(), route(condition={"type": "Accepted", "status": "False"})),
    "no ReferenceGrant": ("inside", gateway(), route(place="edge/shop", condition={"reason": "RefNotPermitted"})),
    "listener for its own namespace": ("inside", gateway(listener(scope="Same")), route()),
    "listener for other hosts": ("inside", gateway(listener(hostname="*.example.org")), route()),
    "no such section": ("inside", gateway(), route(sectionName="other")),
    "no such Gateway": ("inside", gateway(), route(name="gone")),
    "mesh route": ("inside", gateway(), route(kind="Service")),
    "TCPRoute": ("internet", gateway(listener("tcp", 5432)), route("TCPRoute")),
    "UDPRoute": ("internet", gateway(listener("udp", 53)), route("UDPRoute")),
    "ListenerSet": (
        "internet",
        gateway(listener(scope="Same")),
        thing(API, "ListenerSet", "edge/extra", {"parentRef": {"name": "main"}, "listeners": [listener()]}),
        route(kind="ListenerSet", name="extra"),
    ),
    "Gateway with private source ranges": (
        "network",
        gateway(),
        balancer("edge/envoy", PUBLIC, loadBalancerSourceRanges=["10.0.0.0/8"]),
        route(),
    ),
    "private Gateway called external": ("unknown", gateway(address=HOME, name="external"), route(name="external")),
    "VirtualService": ("internet", *ISTIO_PROXY, istio_gateway(), virtual_service()),
    "VirtualService of the mesh": ("inside", *ISTIO_PROXY, istio_gateway(), virtual_service(gateways=["mesh"])),
    "Istio server for its own namespace": ("inside", *ISTIO_PROXY, istio_gateway("./*"), virtual_service()),
    "delegate": (
        "internet",
        *ISTIO_PROXY,
        istio_gateway(),
        virtual_service({"delegate": {"namespace": "shop", "name": "shop"}}, ["door"], "edge/root"),
        virtual_service(gateways=[]),
    ),
    "Ingress in front of Istio": (
        "internet",
        deployment("edge/proxy"),
        service("edge/proxy"),
        ingress("alb", place="edge/alb", hosts={"*.example.com": "proxy"}),
        istio_gateway(),
        virtual_service(),
    ),
    "ExternalName": (
        "internet",
        ingress(place="edge/shop"),
        thing("v1", "Service", "edge/shop", {"type": "ExternalName", "externalName": "shop.shop.svc.cluster.local"}),
    ),
    "nginx allow list": ("network", ingress(annotations={"nginx.ingress.kubernetes.io/whitelist-source-range": HOME})),
    "Traefik allow list": ("network", PUBLIC_TRAEFIK, LAN_ONLY, ingress_route("lan")),
    "Traefik's own entry point": ("inside", PUBLIC_TRAEFIK, ingress_route(entry_point="traefik")),
    "Traefik's second Service": (
        "network",
        PUBLIC_TRAEFIK,
        balancer("traefik/traefik-lan", HOME, ports={"lan": 443}, to="traefik"),
        ingress_route(entry_point="lan"),
    ),
    "two Traefiks": ("unknown", PUBLIC_TRAEFIK, balancer("lan/traefik", HOME), ingress_route()),
    "TraefikService": (
        "internet",
        PUBLIC_TRAEFIK,
        traefik("TraefikService", "split", {"weighted": {"services": [{"name": "shop"}]}}),
        ingress_route(to="split"),
    ),
    "admitted Route": ("internet", *openshift_route("True")),
    "rejected Route": ("inside", *openshift_route("False")),
    "dual stack": ("unknown", own_balancer(HOME, "2001:db8::1")),
    "public source ranges": ("unknown", own_balancer(PUBLIC, loadBalancerSourceRanges=["198.51.100.1/32"])),
    "source ranges for all": ("internet", own_balancer(PUBLIC, loadBalancerSourceRanges=["0.0.0.0/0"])),
    "address shared with an Ingress": ("internet", own_balancer(PUBLIC), ingress(place="blog/blog")),
    "private route beside an unknown one": ("unknown", ingress(address=HOME), ingress_route()),
    "host network": ("network", agent(hostNetwork=True)),
    "host port": ("network", agent(containers=[{"ports": [{"hostPort": 53}]}])),
    "host port on loopback": ("inside", agent(containers=[{"ports": [{"hostPort": 53, "hostIP": "127.0.0.1"}]}])),
    "Tailscale Ingress": ("network", ingress("tailscale", "")),
    "Tailscale Service": ("network", own_balancer(loadBalancerClass="tailscale")),
    "Funnel": ("internet", ingress("tailscale", "", {"tailscale.com/funnel": "true"})),
    "hidden tunnel": ("unknown", TUNNEL),
    "another hidden tunnel": ("unknown", deployment("newt/newt", "fosrl/newt:1.5"), TRAEFIK, ingress_route()),
    "DNS record of a tunnel": (
        "internet",
        TUNNEL,
        gateway(address=HOME, annotations={DNS_TARGET: "edge.example.com"}),
        thing("externaldns.k8s.io/v1alpha1", "DNSEndpoint", "tunnel/dns", {"endpoints": [TUNNEL_RECORD]}),
        route(),
    ),
}


@pytest.mark.parametrize("name", PATHS)
def test_a_path_has_its_zone_or_none_if_a_kind_is_forbidden(name):
    expected, *objects = PATHS[name]
    facts = cluster(*objects)
    assert judge_shop(facts) == expected
    for field, reading in readings(facts):
        if field != "deployments" and isinstance(reading.value, tuple) and reading.value:
            assert judge_shop(without(facts, field)) in (expected, "unknown"), field


@pytest.mark.parametrize("name", ["ListenerSet", "refused route", "host port", "hidden tunnel", "TraefikService"])
def test_a_public_snapshot_keeps_the_zone(name):
    expected, *objects = PATHS[name]
    facts = cluster(*objects)
    saved = encode_snapshot(public(answered(facts) if expected == "network" else facts, names=OPEN))
    assert shop(decode_snapshot(saved)).zone == expected


def test_the_evidence_is_the_whole_path():
    verdict = shop(cluster(gateway(), balancer("edge/envoy", PUBLIC), route())).exposure
    assert [f"{step.kind} {step.name}" for step in verdict.evidence] == [
        "Service envoy",
        "Gateway main",
        "HTTPRoute shop",
    ]


@pytest.mark.parametrize(
    ("attached", "share"),
    [
        (route(sectionName="http"), 0),
        (route(port=443), 1),
        (ingress("traefik", annotations={"traefik.ingress.kubernetes.io/router.tls": "true"}), 1),
    ],
)
def test_tls_is_that_of_the_routes_own_listener(attached, share):
    facts = cluster(gateway(listener("http", 80), listener()), attached)
    assert measure_all(facts)["scorecard.route"].value == share


def test_the_number_on_the_internet_needs_every_verdict():
    assert measure_all(cluster(ingress()))["applications.internet"].value == 1
    assert "Cloudflare Tunnel" in str(measure_all(cluster(TUNNEL))["applications.internet"].value)
