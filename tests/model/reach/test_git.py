"""Who can reach an application, from a repository alone."""

import pytest
import yaml

from kubefolio.collect.read import read_live
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.measures import measure_all
from kubefolio.model.applications import applications
from kubefolio.model.zones import state_exposure
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.kubernetes import KubernetesSettings
from tests.cli.ticking import tick
from tests.comparisons import CASES
from tests.editions import answered
from tests.model.manifests import deployment, service, thing
from tests.model.reach import API, HOME, HOST, OPEN, TUNNEL, gateway, ingress_route, route, shop
from tests.privacy import public
from tests.scenarios.moments import NOW
from tests.sources.gitops.conftest import write

HOMELABS = {
    "edgard+home-ops": None,
    "kyleseneker+homelab": StatedExposure(network=("*",)),
    "onedr0p+home-ops": None,
    "sholdee+home-ops": StatedExposure(internet=("gateway/external-gateway",)),
    "vehagn+homelab": None,
}
"""With the line that their owners would presumably write (model-labelled)."""


def read(folder):
    return read_live(Settings(sources=SourcesSettings(gitops=GitopsSettings(url=str(folder)))), NOW)


def application(name, **values):
    chart = {"repoURL": "https://charts.example.org", "chart": name, "helm": {"valuesObject": values}}
    folder = {"repoURL": "https://git.example.org/infra", "path": name}
    spec = {"destination": {"namespace": name}, "sources": [chart, folder]}
    return thing("argoproj.io/v1alpha1", "Application", f"argocd/{name}", spec)


@pytest.mark.parametrize(
    ("host", "origin", "expected"),
    [
        (HOST, "https://traefik.traefik", "internet"),
        ("blog.example.com", "https://traefik.traefik", "network"),
        ("buy.example.org", "http://shop-web.shop.svc:8080", "internet"),
        ("blog.example.com", "unix:/socket", "unknown"),
    ],
)
def test_a_tunnel_in_front_of_charts(tmp_path, host, origin, expected):
    rules = yaml.safe_dump({"ingress": [{"hostname": host, "service": origin}, {"service": "http_status:404"}]})
    traefik = application("traefik", service={"annotations": {"lbipam.cilium.io/ips": HOME}})
    files = {
        "argocd/all.yaml": [application("shop"), application("tunnel"), traefik],
        "shop/route.yaml": [ingress_route()],
        "traefik/namespace.yaml": [thing("v1", "Namespace", "/traefik")],
        "tunnel/all.yaml": [TUNNEL, thing("v1", "ConfigMap", "tunnel/rules") | {"data": {"config.yaml": rules}}],
    }
    facts = read(write(tmp_path / "infra", {name: yaml.safe_dump_all(objects) for name, objects in files.items()}))
    if expected == "network":
        facts = answered(facts)
    assert shop(facts).zone == expected
    saved = encode_snapshot(public(facts, names=OPEN))
    assert shop(decode_snapshot(saved)).zone == expected
    assert HOME.encode() not in saved


def read_folder(tmp_path, *objects):
    """Return the facts of one Application with `shop` and these objects."""
    manifests = [deployment("shop/shop"), service("shop/shop"), *objects]
    root = application("shop")
    del root["spec"]["sources"][0]
    return read(
        write(
            tmp_path / "infra",
            {"argocd/shop.yaml": yaml.safe_dump(root), "shop/all.yaml": yaml.safe_dump_all(manifests)},
        )
    )


@pytest.mark.parametrize(("replicas", "expected"), [(1, "internet"), (0, "unknown")])
def test_a_tunnel_has_the_rules_of_its_own_namespace_while_it_has_replicas(tmp_path, replicas, expected):
    rules = yaml.safe_dump({"ingress": [{"hostname": HOST, "service": "http://shop.shop.svc"}]})
    tunnel = TUNNEL | {"spec": TUNNEL["spec"] | {"replicas": replicas}}
    facts = read_folder(tmp_path, tunnel, thing("v1", "ConfigMap", "tunnel/rules") | {"data": {"config.yaml": rules}})
    assert shop(facts).zone == expected


def test_a_gateway_has_the_address_of_its_envoy_proxy(tmp_path):
    asked = {"provider": {"kubernetes": {"envoyService": {"annotations": {"metallb.io/loadBalancerIPs": HOME}}}}}
    edge = gateway()
    edge["spec"]["infrastructure"] = {"parametersRef": {"kind": "EnvoyProxy", "name": "lan"}}
    proxy = thing("gateway.envoyproxy.io/v1alpha1", "EnvoyProxy", "edge/lan", asked)
    assert shop(answered(read_folder(tmp_path, edge, proxy, route()))).zone == "network"


@pytest.mark.parametrize(
    ("options", "target", "is_followed"),
    [
        ({"name": "front"}, "front.edge", True),
        ({"name": "front", "type": "ClusterIP"}, "front.envoy-gateway-system.svc", True),
        ({"name": "front", "loadBalancerIP": HOME}, "front.envoy-gateway-system.svc.cluster.local", True),
        ({"patch": {"value": {"metadata": {"name": "tunnel-front"}}}}, "tunnel-front.tunnel", True),
        ({"name": "front"}, "back.edge", False),
    ],
)
@pytest.mark.parametrize("proxy_folder", ["edge", "envoy"])
@pytest.mark.parametrize("is_merged", [False, True])
def test_a_tunnel_leads_to_the_service_that_an_envoy_proxy_names(
    tmp_path, options, target, is_followed, proxy_folder, is_merged
):
    spec = {"mergeGateways": is_merged, "provider": {"kubernetes": {"envoyService": options}}}
    proxy = thing("gateway.envoyproxy.io/v1alpha1", "EnvoyProxy", "envoy/usual", spec)
    reference = {"kind": "EnvoyProxy", "namespace": "envoy", "name": "usual"}
    gateway_class = thing(API, "GatewayClass", "/envoy", {"parametersRef": reference})
    rules = yaml.safe_dump({"ingress": [{"hostname": "*.example.com", "service": f"https://{target}"}]})
    names = ("shop", "tunnel", "edge", "envoy")
    files = {
        "argocd/all.yaml": list(map(application, names)),
        **{f"{name}/namespace.yaml": [thing("v1", "Namespace", f"/{name}")] for name in names},
        "shop/route.yaml": [route()],
        "edge/gateway.yaml": [gateway()],
        f"{proxy_folder}/proxy.yaml": [proxy, gateway_class],
        "tunnel/all.yaml": [TUNNEL, thing("v1", "ConfigMap", "tunnel/rules") | {"data": {"config.yaml": rules}}],
    }
    facts = read(write(tmp_path, {name: yaml.safe_dump_all(objects) for name, objects in files.items()}))
    zones = {each.name: each.zone for each in applications(facts)}
    assert (zones["shop"] == "internet") is is_followed
    assert zones["tunnel"] != "internet"


@pytest.mark.parametrize(
    ("section", "kind"),
    [
        ({"gateway": {"parentRefs": [{"namespace": "edge", "name": "main"}]}}, "HTTPRoute"),
        ({"ingress": {"ingressClassName": "nginx"}}, "Ingress"),
    ],
)
def test_kanidm_s_operator_makes_a_route_for_its_domain(tmp_path, section, kind):
    server = thing("kaniop.rs/v1beta1", "Kanidm", "shop/login", {"domain": "login.example.com", **section})
    routes = [each for found in applications(read_folder(tmp_path, gateway(), server)) for each in found.routes]
    assert [(each.kind, each.hosts) for each in routes] == [(kind, ("login.example.com",))]


def test_an_open_question_about_a_gateway_leaves_the_number_of_applications_exact(tmp_path):
    edge = gateway()
    edge["spec"]["addresses"] = [{"value": HOME}]
    total = measure_all(read_folder(tmp_path, edge, route()))["applications.total"]
    assert total.gap is None


@pytest.mark.comparison
def test_one_answer_gives_every_application_of_upstreams_charts_a_zone():
    facts = read_live(Settings(sources=SourcesSettings(KubernetesSettings(dump=str(CASES / "stack.json")))), NOW)
    answered = tick(facts, "argo.example.com")
    assert {application.zone for application in applications(answered)} == {"internet", "network", "inside"}


@pytest.mark.slow
@pytest.mark.comparison
@pytest.mark.parametrize("name", HOMELABS)
def test_nine_of_ten_applications_with_a_route_have_a_zone(name):
    facts = answered(state_exposure(read(CASES / "gitops" / name), HOMELABS[name]))
    zones = [application.zone for application in applications(facts) if application.routes]
    assert zones.count("unknown") / len(zones) <= 0.1
