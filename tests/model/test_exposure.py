"""Which ways count for an application, and when a look is complete enough for its zone."""

import pytest

from benchmarks.facts import read_objects
from kubefolio.facts.exposure import StatedExposure, Way
from kubefolio.model.applications import applications
from kubefolio.model.exposure import ELSEWHERE, is_only_entrance
from kubefolio.model.verdict import NotKnown
from kubefolio.model.zones import state_exposure
from tests.model.manifests import deployment, service
from tests.model.running import argo_application, judge
from tests.model.upstream import pod_spec, running, synced
from tests.privacy import public
from tests.scenarios import without


def balanced(name, address):
    status = {"loadBalancer": {"ingress": [{"ip": address}]}}
    return service(f"shop/{name}", "shop", type="LoadBalancer") | {"status": status}


SHOP = deployment("shop/shop")
OUTSIDE = balanced("outside", "34.78.101.7")
AT_HOME = balanced("home", "192.168.1.5")


def test_only_the_widest_ways_are_the_evidence():
    verdict = judge(SHOP, AT_HOME, OUTSIDE).exposure
    assert (verdict.value, [each.name for each in verdict.evidence]) == ("internet", ["outside"])


@pytest.mark.parametrize(("door", "zone"), [(OUTSIDE, "internet"), (AT_HOME, "unknown")])
def test_anything_less_than_the_internet_needs_a_complete_look(door, zone):
    assert applications(without(read_objects([SHOP, door]), "ingresses"))[0].zone == zone


def test_what_runs_in_another_cluster_has_no_zone():
    assert judge(argo_application(destination={"name": "edge"})).exposure == NotKnown(ELSEWHERE)


def test_a_service_inside_the_cluster_is_no_address():
    inside, reachable = judge(SHOP, service("shop/shop")), judge(SHOP, service("shop/shop"), AT_HOME)
    assert (inside.has_address, reachable.has_address) == (False, True)
    assert [each.name for each in reachable.exposed] == ["home"]


@pytest.mark.parametrize(("own", "expected"), [("inside", True), ("internet", False)])
def test_a_gateway_may_have_its_zone_only_for_others(own, expected):
    assert is_only_entrance([Way("internet", "service", is_entrance=True), Way(own, "gateway")]) is expected


def test_a_port_of_unread_nodes_has_their_reason():
    spec = {"containers": [{"image": "acme/shop:1", "ports": [{"containerPort": 80, "hostPort": 80}]}]}
    facts = without(read_objects(running("DaemonSet", "shop/shop", spec)), "nodes")
    assert applications(facts)[0].exposure.reason == facts.nodes.value


@pytest.mark.parametrize(("image", "zone"), [("fosrl/newt:1.5.0", "unknown"), ("redis:8", "inside")])
def test_a_tunnel_needs_no_service_to_reach_its_own_application(image, zone):
    beside = running("Deployment", "shop/beside", pod_spec(image))
    found = applications(
        read_objects([*synced("shop", [SHOP, *beside]), deployment("wiki/wiki"), service("wiki/wiki")])
    )
    assert found[0].zone == zone


def test_a_public_snapshot_keeps_its_zones_whatever_the_owner_states_later():
    private = read_objects([SHOP, OUTSIDE])
    saved = public(private)
    assert state_exposure(saved, StatedExposure()) is saved
    assert state_exposure(private, None) is private
    assert applications(saved)[0].zone == "internet"
