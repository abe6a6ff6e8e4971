"""A DNS target in front of a private address may be a router that forwards a port."""

import pytest

from tests.model.manifests import thing
from tests.model.reach import DNS_TARGET, HOME, PUBLIC, balancer, cluster, gateway, ingress, judge_shop, route
from tests.model.reach.test_git import read_folder

TARGET = "router.example.net"
HOSTNAME = {"external-dns.alpha.kubernetes.io/hostname": TARGET}
POINTED = ingress("nginx", HOME, {DNS_TARGET: TARGET})


def record(kind, target):
    endpoint = {"dnsName": TARGET, "recordType": kind, "targets": [target]}
    return thing("externaldns.k8s.io/v1alpha1", "DNSEndpoint", "edge/router", {"endpoints": [endpoint]})


def named_controller():
    controller = balancer("edge/ingress-nginx", HOME)
    controller["metadata"]["annotations"] = HOSTNAME
    return controller


CASES = {
    "unexplained": ("unknown", [POINTED], {}),
    "record with a private address": ("network", [POINTED, record("A", HOME)], {}),
    "record with a public address": ("internet", [POINTED, record("A", PUBLIC)], {}),
    "record with another name": ("unknown", [POINTED, record("CNAME", "home.dynamic.example")], {}),
    "name of the controller": ("network", [POINTED, named_controller()], {}),
    "local name": ("network", [ingress("nginx", HOME, {DNS_TARGET: "Edge.home.arpa."})], {}),
    "stated as public": ("internet", [POINTED], {"internet": ["class/nginx"]}),
    "stated as private": ("network", [POINTED], {"network": ["class/nginx"]}),
    "nothing is public": ("network", [POINTED], {"internet": []}),
    "not sorted yet": ("unknown", [POINTED], {"internet": [], "unknown": ["class/nginx"]}),
}


@pytest.mark.parametrize("name", CASES)
def test_a_dns_target_needs_an_explanation(name):
    expected, objects, stated = CASES[name]
    assert judge_shop(cluster(*objects, **stated)) == expected


@pytest.mark.parametrize(("annotations", "expected"), [({}, "unknown"), (HOSTNAME, "network")])
def test_a_gateway_in_git_can_give_its_service_the_name_that_it_points_to(tmp_path, annotations, expected):
    edge = gateway(annotations={DNS_TARGET: TARGET})
    edge["spec"] |= {"addresses": [{"value": HOME}], "infrastructure": {"annotations": annotations}}
    assert judge_shop(read_folder(tmp_path, edge, route())) == expected
