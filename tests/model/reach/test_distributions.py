"""Ways in that are usual on k3s, Talos and EKS, where the plain reading of the objects is wrong."""

import pytest
import yaml

from kubefolio.cli.advice.exposure import examine_exposure
from kubefolio.collect.stated.stated_exposure import add_exposure
from kubefolio.config.settings import Settings
from kubefolio.facts.exposure import StatedExposure
from kubefolio.model.verdict import Stated
from tests.editions import answered
from tests.model.manifests import deployment, service, thing
from tests.model.reach import (
    HOME,
    HOST,
    LAN_ONLY,
    OPEN,
    PUBLIC,
    PUBLIC_TRAEFIK,
    TRAEFIK,
    balancer,
    cluster,
    gateway,
    ingress,
    ingress_route,
    judge_shop,
    route,
    shop,
)
from tests.privacy import public

LAN = "10.0.0.0/8"
FROM_LAN = f"ClientIP(`{LAN}`)"
AWS_CONTROLLER = deployment("kube-system/aws", "public.ecr.aws/eks/aws-load-balancer-controller:v2.13.0")


def annotate(prefix, values):
    return {prefix + key.replace("_", "-"): value for key, value in values.items()}


def at_host(name):
    return {"status": {"loadBalancer": {"ingress": [{"hostname": name}]}}}


def alb(class_name="alb", place="shop/shop", to="shop", **values):
    annotations = annotate("alb.ingress.kubernetes.io/", values)
    manifest = ingress(class_name, "", annotations, place, {HOST: to})
    if to != "shop":
        manifest["spec"]["rules"][0]["http"]["paths"][0]["backend"]["service"]["port"] = {"name": "use-annotation"}
    return manifest | at_host("k8s-a-1.eu-west-1.elb.amazonaws.com")


def nlb(**values):
    manifest = balancer("shop/nlb", to="shop") | at_host("k8s-a-1.elb.eu-west-1.amazonaws.com")
    manifest["metadata"]["annotations"] = annotate("service.beta.kubernetes.io/aws-load-balancer-", values)
    return manifest


def binding(place="shop/bound", to="shop", label="app", api="elbv2.k8s.aws/v1beta1"):
    return thing(api, "TargetGroupBinding", place, {"serviceRef": {"name": to, "port": 80}}, labels={label: "shop"})


def nginx(class_name="nginx", **values):
    return ingress(class_name, annotations=annotate("nginx.ingress.kubernetes.io/", values))


def workload(kind, place, labels, *images):
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"image": image} for image in images]}}
    return thing("apps/v1", kind, place, {"template": pod})


def authorization(**spec):
    spec = {"targetRefs": [{"kind": "HTTPRoute", "name": "shop"}], "authorization": spec}
    return gateway(), route(), thing("gateway.envoyproxy.io/v1alpha1", "SecurityPolicy", "shop/shop", spec)


def route_of_class(class_name):
    manifest = ingress_route()
    manifest["spec"]["ingressClassName"] = class_name
    return manifest


OF_TRAEFIK = annotate("svccontroller.k3s.cattle.io/", {"svcname": "traefik", "svcnamespace": "traefik"})
SERVICE_LB = workload("DaemonSet", "kube-system/svclb-traefik-0a1b2c3d", OF_TRAEFIK, "rancher/klipper-lb:v0.4.13")
CILIUM_SERVICE = thing(
    "v1", "Service", "edge/cilium-gateway-main", ownerReferences=[{"kind": "Gateway", "name": "main"}]
)
WITH_SIDECAR = workload("StatefulSet", "shop/shop", {"app": "shop"}, "acme/shop:1", "ghcr.io/tailscale/tailscale:v1")
PATHS = {
    "ALB": ("internet", AWS_CONTROLLER, alb()),
    "ALB for private ranges": ("network", alb(inbound_cidrs=LAN)),
    "ALB with security groups": ("unknown", alb(inbound_cidrs=LAN, security_groups="sg-1")),
    "ALB whose group has ranges": ("unknown", alb(), alb(place="blog/blog", to="ssl-redirect", inbound_cidrs=LAN)),
    "ALB with nginx's ranges": ("internet", nginx("aws-alb", whitelist_source_range=LAN)),
    "nginx with an ALB's ranges": ("internet", alb("nginx", inbound_cidrs=LAN)),
    "ALB action": ("unknown", alb(to="weighted")),
    "ALB redirect": ("inside", alb(to="ssl-redirect")),
    "proxy that may be in a target group": ("unknown", AWS_CONTROLLER, service("traefik/traefik"), ingress_route()),
    "own binding": ("unknown", binding()),
    "own binding in Auto Mode": ("unknown", binding(api="eks.amazonaws.com/v1")),
    "own binding beside a private ALB": ("unknown", binding(), alb(inbound_cidrs=LAN)),
    "own binding beside a public ALB": ("internet", binding(), alb()),
    "own binding of a node port": ("unknown", binding(to="port"), service("shop/port", to="shop", type="NodePort")),
    "own binding of a proxy": ("unknown", binding("traefik/bound", "traefik"), TRAEFIK, ingress_route()),
    "binding of another Service": ("inside", binding(to="blog"), binding("blog/bound")),
    "NLB by default": ("network", nlb(type="external")),
    "NLB that isn't internal": ("internet", nlb(type="external", internal="false")),
    "NLB with security groups": ("unknown", nlb(scheme="internet-facing", security_groups="sg-1")),
    "leftover loadBalancerIP": ("inside", service("shop/old", to="shop", loadBalancerIP=PUBLIC)),
    "ranges or a password": ("internet", nginx(whitelist_source_range=LAN, auth_type="basic", satisfy="any")),
    "ranges with TLS passed through": ("unknown", nginx(whitelist_source_range=LAN, ssl_passthrough="true")),
    "ranges of a canary": ("unknown", nginx(whitelist_source_range=LAN, canary="true")),
    "ranges or nothing else": ("network", nginx(whitelist_source_range=LAN, satisfy="any")),
    "allow list behind ServiceLB": ("unknown", SERVICE_LB, PUBLIC_TRAEFIK, LAN_ONLY, ingress_route("lan")),
    "ServiceLB at home": ("network", SERVICE_LB, TRAEFIK, LAN_ONLY, ingress_route("lan")),
    "ServiceLB on a public node": ("internet", SERVICE_LB, PUBLIC_TRAEFIK, ingress_route()),
    "Traefik's class": ("network", PUBLIC_TRAEFIK, balancer("lan/traefik-lan", "10.0.0.9"), route_of_class("lan")),
    "Cilium's Gateway on the host network": ("network", gateway() | {"status": {}}, CILIUM_SERVICE, route()),
    "Cilium's Ingress": ("unknown", thing("v1", "Service", "kube-system/cilium-ingress"), ingress("cilium", "")),
    "Envoy denies all": ("unknown", *authorization(defaultAction="Deny")),
    "Envoy's ranges": ("network", *authorization(rules=[{"action": "Allow", "principal": {"clientCIDRs": [LAN]}}])),
    "Tailscale sidecar": ("unknown", WITH_SIDECAR),
}


@pytest.mark.parametrize("name", PATHS)
def test_a_path_has_its_zone(name):
    expected, *objects = PATHS[name]
    assert judge_shop(cluster(*objects)) == expected


@pytest.mark.parametrize("name", [name for name, path in PATHS.items() if path[0] == "unknown"])
def test_a_doubt_survives_redaction_and_doctors_line_settles_it(name):
    _, *objects = PATHS[name]
    facts = cluster(*objects)
    assert shop(public(facts, names=OPEN)).zone == "unknown"
    (finding,) = examine_exposure(facts, "")
    stated = yaml.safe_load(finding.text.splitlines()[-1])["exposure"]
    assert shop(cluster(*objects, **stated)).zone == "unknown"
    answer = StatedExposure(internet=tuple(stated["unknown"]), key=stated.get("key", ""))
    assert isinstance(shop(add_exposure(cluster(*objects), Settings(exposure=answer))).exposure, Stated)


@pytest.mark.parametrize(
    ("condition", "expected"),
    [
        (FROM_LAN, "network"),
        (f"({FROM_LAN} || ClientIP(`192.168.0.0/16`))", "network"),
        (f"(Path(`/a`) || PathRegexp(`/(b||c)`)) && {FROM_LAN}", "network"),
        (f"({FROM_LAN} || PathPrefix(`/api`))", "internet"),
        (f"{FROM_LAN} || PathPrefix(`/api`)", "internet"),
        (f"!({FROM_LAN})", "internet"),
        (f"!{FROM_LAN}", "internet"),
    ],
)
def test_traefiks_client_ip_closes_only_if_every_request_must_match_it(condition, expected):
    assert (
        shop(answered(cluster(PUBLIC_TRAEFIK, ingress_route(match=f"Host(`{HOST}`) && {condition}")))).zone == expected
    )


@pytest.mark.parametrize(
    ("manifest", "has_tls"),
    [
        (alb(listen_ports='[{"HTTPS": 443}]'), True),
        (alb(listen_ports='[{"HTTP": 80}]'), False),
    ],
)
def test_an_alb_needs_no_certificate_in_its_ingress(manifest, has_tls):
    (way,) = shop(cluster(manifest)).ways
    assert way.tls is has_tls


@pytest.mark.parametrize(
    ("generated", "objects"),
    [
        (binding(label="ingress.k8s.aws/stack"), [alb(inbound_cidrs=LAN)]),
        (binding(label="ingress.k8s.aws/stack-name"), [alb(inbound_cidrs=LAN)]),
        (binding(label="ingress.eks.amazonaws.com/stack-name", api="eks.amazonaws.com/v1"), [alb(inbound_cidrs=LAN)]),
        (binding(label="service.k8s.aws/stack-name", to="nlb"), [nlb(type="external")]),
        (binding(label="gateway.k8s.aws.nlb/stack-name"), [gateway(address="10.0.0.9"), route()]),
    ],
)
def test_a_binding_that_the_controller_made_changes_nothing(generated, objects):
    application = shop(answered(cluster(generated, *objects)))
    assert application.zone == "network"
    assert application.ways == shop(answered(cluster(*objects))).ways


def test_the_owner_states_a_bound_service():
    assert shop(cluster(binding())).exposure.setting == 'exposure: {unknown: ["service/shop/shop"]}'
    assert shop(cluster(binding(), internet=["service/shop/shop"])).zone == "internet"


def test_traefik_may_add_tls_to_an_ingress_that_names_no_entry_point():
    (way,) = shop(cluster(PUBLIC_TRAEFIK, ingress("traefik"))).ways
    assert way.tls is None


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({"rules": [{"action": "Allow", "principal": {"clientCIDRs": ["198.51.100.0/24"]}}]}, "unknown"),
        ({"rules": [{"action": "Allow", "principal": {"clientCIDRs": ["0.0.0.0/0"]}}]}, "internet"),
        ({"defaultAction": "Allow"}, "internet"),
        ({"rules": []}, "network"),
        ({}, "network"),
    ],
)
def test_the_authorization_of_a_merged_policy_replaces_that_of_the_gateway(spec, expected):
    *objects, own = authorization(**spec)
    own["spec"]["mergeType"] = "JSONMerge"
    *_, shared = authorization(rules=[{"action": "Allow", "principal": {"clientCIDRs": [LAN]}}])
    shared["metadata"]["namespace"] = "edge"
    shared["spec"]["targetRefs"] = [{"kind": "Gateway", "name": "main"}]
    assert shop(answered(cluster(*objects, shared))).zone == "network"
    assert shop(answered(cluster(*objects, shared, own))).zone == expected


def test_an_unread_action_of_a_load_balancer_is_given_as_the_reason():
    reason = shop(cluster(alb(to="weighted"))).exposure.reason
    assert reason.missing == "it may be the target of a load balancer action, which kubefolio doesn't read"


def test_a_way_in_that_the_owner_has_not_listed_is_given_as_the_reason():
    facts = cluster(ingress(address=HOME), internet=["class/other"], others="unknown")
    assert shop(facts).exposure.reason.missing == "the owner hasn't said yet which ways in are public"
