"""Which pods are judged on their own, because no workload speaks for them."""

import pytest

from benchmarks.facts import read_objects
from kubefolio.facts.base import NotReadError
from kubefolio.model.security.pod_groups import list_all_pod_groups, list_pod_groups
from tests.model.running import LATER, pod, workload


@pytest.mark.parametrize(
    ("fields", "kinds"),
    [
        ({}, ["Deployment"]),
        ({"owner": ""}, ["Deployment", "Pod"]),
        ({"owner": "Cluster/db"}, ["Deployment", "Pod"]),
        ({"owner": "Node/attic"}, ["Deployment"]),
        ({"owner": "", "status": {"phase": "Succeeded"}}, ["Deployment"]),
        ({"owner": "", "deletionTimestamp": LATER}, ["Deployment"]),
    ],
    ids=str,
)
def test_a_pod_without_a_workload_counts_unless_it_is_static_or_going_away(fields, kinds):
    assert [group.kind for group in list_all_pod_groups(read_objects([workload(), pod(**fields)]))] == kinds


@pytest.mark.parametrize("host_network", [True, False])
def test_such_a_pod_is_a_workload_of_one(host_network):
    bare = pod(owner="")
    bare["spec"]["hostNetwork"] = host_network
    (group,) = list_all_pod_groups(read_objects([bare]))
    assert (group.desired, group.ready, group.host_network) == (1, 1, host_network)


def test_the_pod_of_an_unread_workload_cannot_be_judged():
    facts = read_objects([pod()])
    with pytest.raises(NotReadError):
        list_pod_groups(facts, (), facts.pods.known)


@pytest.mark.parametrize("owner", ["ReplicaSet/shop-5d8", "Node/attic"])
def test_a_pod_of_a_workload_or_a_node_adds_no_group(owner):
    facts = read_objects([workload(), pod(owner=owner)])
    assert list_pod_groups(facts, (), facts.pods.known) == ()
