"""Running isn't working: an application is affected if what it needs stays down."""

import pytest
from msgspec.structs import replace

from kubefolio.collect.stated.stated_dependencies import state_dependencies
from kubefolio.facts.dependencies import StatedDependencies
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.network import DeclaredNetwork
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.routing import TunnelConfiguration
from kubefolio.integrations.cloudflare_tunnel import parse_rules
from kubefolio.model.applications import applications
from kubefolio.model.failure.losses import forecast_failures
from kubefolio.model.zones import state_exposure
from kubefolio.privacy.decisions import Choice
from tests.model.failure.objects import app, cluster, coredns, node, part_of, served, stored_app
from tests.model.failure.test_forecast import WITH_ETCD, measure
from tests.model.manifests import thing
from tests.model.reach import HOME, PUBLIC, gateway, listener, route
from tests.model.running import conditions, owned_by
from tests.privacy import public, redactor
from tests.real.random_clusters import HOST
from tests.rendering.pages.test_failure import read
from tests.scenarios.objects import found

NODES = node("attic") + node("cellar") + node("shed")
PINNED = {"nodeSelector": {HOST: "attic"}}
TUNNEL = "cloudflare/cloudflared:2026.7.3"


def judge(facts):
    forecast = forecast_failures(facts)
    return {application.name: forecast.nodes["attic"].judge(application) for application in forecast.running}


def behind_traefik(place, *others, **options):
    """Return a cluster in which the owner says that the internet reaches `shop`, and nothing reaches `clock`."""
    traefik = served("traefik", place, image="traefik:v3.7.1", **options)
    arguments = ["--entryPoints.web.address=:80", "--providers.kubernetesingress"]
    traefik[0]["spec"]["template"]["spec"]["containers"][0]["args"] = arguments
    path = {"path": "/", "pathType": "Prefix", "backend": {"service": {"name": "shop", "port": {"number": 80}}}}
    spec = {"ingressClassName": "traefik", "rules": [{"host": "shop.example.com", "http": {"paths": [path]}}]}
    routing = [
        thing("networking.k8s.io/v1", "IngressClass", "/traefik", {"controller": "traefik.io/ingress-controller"}),
        thing("networking.k8s.io/v1", "Ingress", "shop/shop", spec),
    ]
    facts = cluster(NODES, traefik, routing, served("shop", "cellar"), app("clock", "cellar"), *others)
    return state_exposure(facts, StatedExposure(internet=("shop.example.com",)))


@pytest.mark.parametrize(
    ("dns", "outcome", "words"),
    [
        (coredns("attic", **PINNED), "affected", "names no longer resolve. Affected web (needs DNS)"),
        (coredns("attic", schedulerName="volcano"), "unknown", "DNS may stay down. Can't tell web (needs DNS)"),
        (coredns("attic"), "runs", "Names don't resolve until DNS has moved."),
        (coredns("attic", "shed"), "runs", "Every workload has a ready pod elsewhere."),
    ],
)
def test_everything_needs_dns_although_it_is_no_application(dns, outcome, words):
    facts = cluster(NODES, dns, app("web", "cellar"))
    assert judge(facts) == {"web": outcome}
    assert words in read(facts)
    assert measure(public(facts))["critical_nodes"].value == (outcome == "affected")


def test_a_route_needs_its_gateway():
    assert judge(behind_traefik("attic", **PINNED)) == {"traefik": "down", "shop": "affected", "clock": "runs"}


@pytest.mark.parametrize(("second", "outcome"), [([], "affected"), (app("other", "shed", image=TUNNEL), "unknown")])
def test_the_internet_needs_the_tunnel_wherever_its_rules_are(second, outcome):
    outcomes = judge(behind_traefik("shed", app("tunnel", "attic", image=TUNNEL, **PINNED), second))
    assert (outcomes["shop"], outcomes["clock"]) == (outcome, "runs")


@pytest.mark.parametrize(("options", "outcome"), [(PINNED, "affected"), ({"schedulerName": "volcano"}, "unknown")])
def test_a_loss_reaches_users_of_users_also_in_a_circle(options, outcome):
    users = served("api", "attic", uses=["ledger", "web"]) + served("web", "cellar", uses=["api"])
    facts = cluster(NODES, served("ledger", "attic", **options), users, app("abacus", "cellar"))
    outcomes = judge(facts)
    assert [outcomes[name] for name in ("api", "web", "abacus")] == [outcome, outcome, "runs"]
    assert forecast_failures(facts).survivors == 1


def test_an_application_works_without_the_receiver_of_its_logs_unless_the_owner_says_otherwise():
    users = served("web", "cellar", uses=["loki"]) + served("grafana", "cellar", uses=["loki"])
    facts = cluster(NODES, served("loki", "attic", **PINNED), users, app("shop", "cellar"))
    outcomes = judge(state_dependencies(facts, StatedDependencies(add={"shop": ("loki",)})))
    assert outcomes == {"loki": "down", "grafana": "affected", "web": "runs", "shop": "affected"}


def test_public_totals_include_the_users_of_a_hidden_application():
    facts = cluster(NODES, served("ledger", "attic", **PINNED), served("web", "cellar", uses=["ledger"]))
    shown = public(facts, names=Choice(hide=(redactor(facts).names.alias_of("ledger"),), others="publish"))
    assert forecast_failures(shown).survivors == 0
    assert measure(shown)["applications_down"].value == 2


def test_a_stated_port_may_not_need_the_tunnel():
    game = served("game", "cellar")
    game[-1]["spec"]["type"] = "NodePort"
    facts = cluster(NODES, game, app("tunnel", "attic", image=TUNNEL, **PINNED))
    assert judge(state_exposure(facts, StatedExposure(internet=("service/game/game",))))["game"] == "unknown"


def test_a_load_balancer_with_a_public_address_needs_no_tunnel():
    game = served("game", "cellar")
    game[-1]["spec"]["type"] = "LoadBalancer"
    game[-1]["status"] = {"loadBalancer": {"ingress": [{"hostname": "game.eu-west-1.elb.amazonaws.com"}]}}
    game[-1]["metadata"]["annotations"] = {"service.beta.kubernetes.io/aws-load-balancer-scheme": "internet-facing"}
    facts = cluster(NODES, game, app("tunnel", "attic", image=TUNNEL, **PINNED))
    assert applications(facts)[0].zone == "internet"
    assert judge(facts)["game"] == "runs"


def test_the_way_in_is_only_said_to_close_if_every_tunnel_is_lost():
    first = app("tunnel", "attic", image=TUNNEL)
    assert "until the tunnel has moved" in read(behind_traefik("shed", first))
    assert "until the tunnel" not in read(behind_traefik("shed", first, app("other", "shed", image=TUNNEL)))


KUBE_DNS = [thing("v1", "Service", "kube-system/kube-dns", {"selector": {"app": "unbound"}})]


@pytest.mark.parametrize(
    ("resolver", "outcome"),
    [
        (part_of("kube-system", app("unbound", "attic", **PINNED)) + KUBE_DNS, "affected"),
        (part_of("kube-system", app("unbound", "attic", **PINNED)), "runs"),
        (app("home-dns", "attic", image="coredns/coredns:1.12.4", **PINNED), "runs"),
    ],
)
def test_the_clusters_dns_is_what_its_service_selects_or_coredns_in_kube_system(resolver, outcome):
    assert judge(cluster(NODES, resolver, app("web", "cellar")))["web"] == outcome


@pytest.mark.parametrize(("on_host", "outcome"), [(True, "runs"), (False, "affected")])
def test_only_an_application_that_is_wholly_on_the_host_network_needs_no_dns(on_host, outcome):
    shop = part_of("shop", app("agent", "cellar", hostNetwork=True), app("web", "cellar", hostNetwork=on_host))
    assert judge(cluster(NODES, coredns("attic", **PINNED), shop)) == {"shop": outcome}


def test_a_volume_with_replicas_elsewhere_works_without_a_part_of_its_driver():
    web = stored_app("web", "cellar", "driver.longhorn.io", replicas=["cellar", "shed"])
    web[2]["spec"]["storageClassName"] = "longhorn"
    assert judge(cluster(NODES, app("longhorn", "attic", **PINNED), web)) == {"longhorn": "down", "web": "runs"}


@pytest.mark.parametrize(("scope", "outcome"), [("All", "affected"), ("Same", "runs")])
def test_a_route_needs_the_proxy_of_the_gateway_that_accepts_it(scope, outcome):
    proxy = part_of("edge", app("proxy", "attic", **PINNED))
    proxy[0]["metadata"]["ownerReferences"] = owned_by("Gateway/main")
    facts = cluster(NODES, proxy, [gateway(listener(scope=scope)), route()], served("shop", "cellar"))
    assert judge(facts)["shop"] == outcome


@pytest.mark.parametrize(("address", "outcome"), [(PUBLIC, "runs"), (HOME, "unknown")])
def test_a_gateway_may_need_the_tunnel_unless_its_service_has_a_public_address(address, outcome):
    proxy = part_of("edge", served("proxy", "shed"))
    proxy[-1]["spec"] |= {"type": "LoadBalancer", "ports": [{"port": 443}]}
    proxy[-1]["status"] = {"loadBalancer": {"ingress": [{"ip": address}]}}
    proxy[-1]["metadata"]["ownerReferences"] = owned_by("Gateway/main")
    tunnel = app("tunnel", "attic", image=TUNNEL, **PINNED)
    facts = cluster(NODES, proxy, [gateway(address=address), route()], served("shop", "cellar"), tunnel)
    assert judge(facts) == {"edge": "runs", "shop": outcome, "tunnel": "down"}


@pytest.mark.parametrize(
    ("name", "other_namespace", "outcome"),
    [("first", "edge", "affected"), ("settings", "lab", "affected"), ("settings", "edge", "unknown")],
)
def test_a_tunnels_rules_belong_to_the_connector_of_their_name_or_else_their_namespace(name, other_namespace, outcome):
    lost = part_of("edge", app("first", "attic", image=TUNNEL, **PINNED))
    other = part_of(other_namespace, app("second", "shed", image=TUNNEL))
    rules = parse_rules({"ingress": [{"hostname": "shop.example.com", "service": "http://shop.shop.svc"}]}, "edge")
    network = DeclaredNetwork(tunnels=(TunnelConfiguration("edge", name, rules),))
    declared = DeclaredApplication(name=name, namespace="edge", engine="argocd", kind="Application", network=network)
    facts = cluster(NODES, lost, other, served("shop", "cellar"))
    assert judge(replace(facts, declared_applications=found(declared, source="gitops")))["shop"] == outcome


def test_what_all_affected_applications_lack_is_said_once():
    text = read(cluster(NODES, coredns("attic", **PINNED), app("web", "cellar"), app("wiki", "cellar")))
    assert "Each needs DNS." in text
    assert "(needs DNS)" not in text


@pytest.mark.parametrize(
    ("spec", "status", "outcome"),
    [
        ({"loadBalancerClass": "io.cilium/l2-announcer"}, {}, "affected"),
        ({}, conditions("cilium.io/IPAMRequestSatisfied", "True"), "unknown"),
        ({"loadBalancerClass": "io.cilium/bgp-control-plane"}, {}, "runs"),
        ({}, {}, "runs"),
    ],
)
def test_an_address_that_cilium_announces_needs_the_control_plane(spec, status, outcome):
    *objects, door = served("media", "cellar", "shed")
    door["spec"] |= spec | {"type": "LoadBalancer"}
    door["status"] = status | {"loadBalancer": {"ingress": [{"ip": "192.168.10.80"}]}}
    facts = cluster(node("attic", labels=WITH_ETCD), NODES[1:], objects, [door], app("clock", "cellar"))
    assert judge(facts) == {"media": outcome, "clock": "runs"}
    (lost,) = (loss for loss in forecast_failures(public(facts)).nodes.values() if loss.stops_control_plane)
    assert lost.count_toll(2) == forecast_failures(facts).nodes["attic"].count_toll(2)
    assert not forecast_failures(facts).nodes["shed"].providers
