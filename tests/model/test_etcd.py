"""Where the members of a cluster's own etcd are."""

import pytest
from msgspec.structs import replace

from kubefolio.model.etcd import find_etcd_members
from tests.scenarios import scenario
from tests.scenarios.objects import found, node, pod

SERVER = node("a", "control-plane")
OF_K3S = node("b", "control-plane", os_image="Ubuntu 24.04")


@pytest.mark.parametrize(
    ("nodes", "pods", "members"),
    [
        ([SERVER], [pod("etcd-b", "kube-system", component="etcd", node="b", ready=False)], {"b": False}),
        ([OF_K3S], [pod("etcd-0", "shop", component="etcd"), pod("dns", "kube-system")], {}),
        ([SERVER, node("b", "control-plane", ready=False), node("c")], [], {"a": True, "b": False}),
        ([SERVER, OF_K3S], [], {}),
        ([SERVER, node("c", "etcd")], [], {"c": True}),
    ],
)
def test_static_pods_count_then_the_role_of_nodes_then_the_servers_of_talos(nodes, pods, members):
    assert find_etcd_members(replace(scenario("empty"), nodes=found(*nodes), pods=found(*pods))) == members
