"""Isolation and mutual TLS follow the rules that Cilium and Istio document."""

import pytest

from benchmarks.facts import read_objects
from kubefolio.facts.base import Missing, attempt
from kubefolio.model.security.workload_security import Protection
from tests.model.manifests import deployment, thing
from tests.model.upstream import AMBIENT, istio, pod, pod_spec, policy, running, shop

EVERY_NAMESPACE = {"matchExpressions": [{"key": "k8s:io.kubernetes.pod.namespace", "operator": "Exists"}]}
ALL = {"fromEntities": ["all"]}
OWN = {"selector": {"matchLabels": {"app": "shop"}}}


def cilium(*ingress, namespace="shop", status=None, **spec):
    kind = "CiliumNetworkPolicy" if namespace else "CiliumClusterwideNetworkPolicy"
    spec |= {"endpointSelector": {}, "ingress": ingress}
    return thing("cilium.io/v2", kind, f"{namespace}/policy", spec, status=status)


@pytest.mark.parametrize(
    ("policies", "is_closed"),
    [
        ([cilium({})], True),
        ([cilium({"fromEndpoints": [EVERY_NAMESPACE]})], False),
        ([cilium({"fromEndpoints": [EVERY_NAMESPACE | {"matchLabels": {"app": "web"}}]})], True),
        ([cilium({"fromEndpoints": [{}]})], True),
        ([cilium({"fromEndpoints": [{}]}, namespace="")], False),
        ([cilium(ALL | {"toPorts": [{"ports": [{"port": "80"}]}]})], True),
        ([cilium(ALL | {"toPorts": [{"ports": [{"port": "0", "protocol": "ANY"}]}]})], False),
        ([cilium({"toPorts": [{"ports": [{"port": "0"}]}]})], False),
        ([cilium({"toPorts": [{"ports": [{"port": "80"}]}]})], True),
        ([cilium({"fromCIDR": ["10.0.0.0/24"], "toPorts": [{"ports": [{"port": "0"}]}]})], True),
        ([cilium(ALL), cilium(ingressDeny=[ALL], namespace="")], True),
        ([cilium(ALL, ingressDeny=[{"fromEntities": ["world"]}])], False),
        ([cilium({}, enableDefaultDeny={"ingress": False})], False),
        ([cilium(enableDefaultDeny={"ingress": True})], False),
        ([cilium({}, status={"conditions": [{"type": "Valid", "status": "False"}]})], False),
    ],
)
def test_cilium_isolates_a_workload(policies, is_closed):
    facts = read_objects([deployment("shop/shop"), *policies])
    assert Protection(facts).isolation(facts.deployments.known[0], "Ingress").is_closed == is_closed


def peers(mode, namespace="shop", year=2026, port_mode="", **spec):
    spec["mtls"] = {"mode": mode}
    if port_mode:
        spec["portLevelMtls"] = {"80": {"mode": port_mode}}
    created = f"{year}-01-01T00:00:00Z"
    return thing("security.istio.io/v1", "PeerAuthentication", f"{namespace}/mtls", spec, creationTimestamp=created)


@pytest.mark.parametrize(
    ("policies", "mode"),
    [
        ([peers("STRICT"), peers("PERMISSIVE", year=2025)], "PERMISSIVE"),
        ([peers("STRICT"), peers("UNSET", port_mode="DISABLE", **OWN)], "PERMISSIVE"),
        ([peers("STRICT", port_mode="STRICT", **OWN)], "STRICT"),
        ([peers("STRICT", port_mode="DISABLE")], "STRICT"),
        ([peers("STRICT", "istio-system"), peers("UNSET")], "STRICT"),
        ([peers("STRICT", "istio-system", **OWN)], "PERMISSIVE"),
    ],
)
def test_istio_picks_the_mode(policies, mode):
    namespace = thing("v1", "Namespace", "/shop", labels={"istio-injection": "enabled"})
    facts = read_objects([namespace, deployment("shop/shop"), *policies])
    assert Protection(facts).encryption(facts.deployments.known[0]).mode == mode


MESH_PORT = {"ports": [{"port": 15008}]}
IN_MESH = pod("media/wiki", "", pod_spec("acme/wiki:1"), annotations=AMBIENT)
OUTSIDE_MESH = pod("shop/shop-2", "ReplicaSet/shop-5d8f7c9b6d", pod_spec("example.com/shop:1.0"))
OF_BLUE_TEAM = {"matchLabels": {"io.cilium.k8s.namespace.labels.team": "blue"}}
MAY_OPEN_MESH = cilium(ALL | {"toPorts": [{"ports": [{"port": "15008"}]}]}, namespace="")
MAY_OPEN_MESH["spec"]["endpointSelector"] = OF_BLUE_TEAM


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        ([*shop(AMBIENT), OUTSIDE_MESH, policy(MESH_PORT)], "open to the mesh"),
        ([*shop(AMBIENT), policy({"ports": [{"port": 80}]})], "closed"),
        ([*shop(), policy(MESH_PORT)], "closed"),
        ([*shop(), IN_MESH, policy(MESH_PORT)], "closed"),
        ([*shop(AMBIENT), policy(), MAY_OPEN_MESH], "not known"),
        ([*shop(AMBIENT), policy()], "closed"),
    ],
)
def test_the_port_of_the_ambient_mesh_only_opens_pods_in_that_mesh(objects, expected):
    facts = read_objects(objects)
    isolation = attempt(lambda: Protection(facts).isolation(facts.deployments.known[0], "Ingress"))
    if isinstance(isolation, Missing):
        assert expected == "not known"
    else:
        assert (isolation.is_closed, isolation.is_open_to_mesh) == (
            expected == "closed",
            expected == "open to the mesh",
        )


@pytest.mark.parametrize(
    ("others", "is_required"), [([], True), (running("Deployment", "shop/till", pod_spec("till")), False)]
)
def test_mutual_tls_is_required_only_if_all_running_workloads_require_it(others, is_required):
    facts = read_objects([*istio(), *shop(AMBIENT), deployment("shop/stopped"), *others])
    own = [workload for workload in facts.deployments.known if workload.namespace == "shop"]
    assert Protection(facts).requires_encryption(own) is is_required
    assert not Protection(facts).requires_encryption([])


@pytest.mark.parametrize(("peers", "is_open"), [({}, True), ({"toFQDNs": [{"matchName": "example.com"}]}, False)])
def test_cilium_lets_everything_out_by_a_rule_with_every_port_and_no_peers(peers, is_open):
    (policy,) = read_objects([cilium(egress=[peers | {"toPorts": [{"ports": [{"port": "0"}]}]}])]).cilium_policies.known
    assert policy.rules[0].allows_all_egress == is_open
