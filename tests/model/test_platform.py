"""Detection of distribution, operating system and CNI."""

from __future__ import annotations

import json
from typing import Any

import msgspec
import pytest

from benchmarks.facts import read_objects
from kubefolio.facts.base import Missing
from kubefolio.facts.cluster import Node
from kubefolio.integrations.kubernetes.cluster import K3S_ARGS
from kubefolio.measures import measure_all
from kubefolio.model.platform import platform
from tests.model.manifests import read_world, thing
from tests.scenarios import scenario
from tests.scenarios.objects import U, found, node

SYSTEMS = {
    "Talos (v1.13.4)": ("Talos Linux", "1.13.4"),
    "Ubuntu 24.04.3 LTS": ("Ubuntu", "24.04.3"),
    "Debian GNU/Linux 13 (trixie)": ("Debian", "13"),
    "Flatcar Container Linux by Kinvolk 4230.2.3 (Oklo)": ("Flatcar", "4230.2.3"),
    "Bottlerocket OS 1.49.0 (aws-k8s-1.34)": ("Bottlerocket", "1.49.0"),
    "Red Hat Enterprise Linux CoreOS 418.94.2025 (Plow)": ("Red Hat Enterprise Linux CoreOS", "418.94.2025"),
    "Red Hat Enterprise Linux 9.6 (Plow)": ("Red Hat Enterprise Linux", "9.6"),
    "Windows Server 2022 Datacenter": ("Windows Server", "2022"),
    "CBL-Mariner/Linux 2.0": ("Azure Linux", "2.0"),
    "openSUSE MicroOS": ("openSUSE MicroOS", ""),
    "Something of one's own": None,
}
MARKS: dict[str, dict[str, Any]] = {
    "Amazon EKS": {"kubelet_version": U("v1.33.4-eks-99d6cc0")},
    "Google Kubernetes Engine": {"kubelet_version": U("v1.33.4-gke.1134000")},
    "Azure Kubernetes Service": {"marks": (U("kubernetes.azure.com/cluster"),)},
    "OpenShift": {"marks": (U("node.openshift.io/os_id"),)},
    "k3s": {"kubelet_version": U("v1.34.1+k3s1")},
    "RKE2": {"kubelet_version": U("v1.34.1+rke2r1")},
    "k0s": {"kubelet_version": U("v1.34.1+k0s")},
    "minikube": {"marks": (U("minikube.k8s.io/version"), U("kubeadm.alpha.kubernetes.io/cri-socket"))},
    "kind": {"provider": U("kind"), "marks": (U("kubeadm.alpha.kubernetes.io/cri-socket"),)},
    "kubeadm": {"marks": (U("kubeadm.alpha.kubernetes.io/cri-socket"),)},
}


def of(*nodes: Node, **fields: Any) -> Any:
    return platform(msgspec.structs.replace(scenario("empty"), nodes=found(*nodes), **fields))


@pytest.mark.parametrize("text", SYSTEMS)
def test_operating_system_comes_from_the_kubelet(text: str) -> None:
    systems = of(node("a", os_image=U(text))).systems
    assert next(((one.name, one.version) for one in systems), None) == SYSTEMS[text]


@pytest.mark.parametrize("name", MARKS)
def test_distribution_is_detected_by_version_or_labels(name: str) -> None:
    assert of(node("a", **MARKS[name])).distribution.name == name


@pytest.mark.parametrize(
    ("world", "name", "provider", "network"),
    [
        ("gke", "Google Kubernetes Engine", "Google Cloud", "Cilium"),
        ("eks", "Amazon EKS", "AWS", "Amazon VPC CNI"),
        ("aks", "Azure Kubernetes Service", "Azure", "Azure CNI"),
    ],
)
def test_managed_control_plane_is_detected(world: str, name: str, provider: str, network: str) -> None:
    facts = read_world(world)
    found_one = platform(facts)
    assert found_one.distribution
    assert (found_one.distribution.name, found_one.provider, found_one.network) == (name, provider, network)
    assert found_one.is_managed
    control_plane = measure_all(facts)["nodes.control_plane"].value
    assert isinstance(control_plane, Missing)
    assert "provider runs the control plane" in control_plane.missing


def test_k3s_runs_flannel_without_a_pod() -> None:
    marked = thing("v1", "Node", "/pi", annotations={"flannel.alpha.coreos.com/backend-type": "vxlan"})
    assert platform(read_objects([marked])).network == "Flannel"


def test_openshift_has_its_own_version() -> None:
    marked = thing("v1", "Node", "/one", labels={"node.openshift.io/os_id": "rhcos"})
    version = thing("config.openshift.io/v1", "ClusterVersion", "/version", status={"desired": {"version": "4.20.3"}})
    found_one = platform(read_objects([marked, version])).distribution
    assert found_one
    assert (found_one.name, found_one.version) == ("OpenShift", "4.20.3")


def daemon(name: str, image: str, *args: str) -> dict[str, Any]:
    """Return a DaemonSet that runs."""
    spec = {"template": {"spec": {"containers": [{"name": name, "image": image, "args": list(args)}]}}}
    return thing("apps/v1", "DaemonSet", f"kube-system/{name}", spec, status={"numberReady": 1})


def k3s(*args: str) -> dict[str, Any]:
    """Return a k3s server, which enforces network policies itself."""
    words = json.dumps(["server", *args])
    return thing("v1", "Node", "/pi", annotations={"flannel.alpha.coreos.com/backend-type": "vxlan", K3S_ARGS: words})


AWS = daemon("aws-node", "602401143452.dkr.ecr.eu-west-1.amazonaws.com/amazon-k8s-cni:v1.20.1-eksbuild.3")
AGENT = "602401143452.dkr.ecr.eu-west-1.amazonaws.com/amazon/aws-network-policy-agent:v1.2.4-eksbuild.1"
AZURE = daemon("azure-cns", "mcr.microsoft.com/containernetworking/azure-cns:v1.6.21")


@pytest.mark.parametrize(
    ("objects", "enforces"),
    [
        ([AWS, daemon("agent", AGENT, "--enable-ipv6=false", "--enable-network-policy=true")], True),
        ([AWS, daemon("agent", AGENT, "--enable-network-policy=false")], False),
        ([AWS, daemon("cilium", "quay.io/cilium/cilium:v1.18.0")], True),
        ([daemon("anetd", "gke.gcr.io/cilium/cilium:v1.16.8-gke.1")], True),
        ([AZURE], False),
        ([AZURE, daemon("azure-npm", "mcr.microsoft.com/containernetworking/azure-npm:v1.6.27")], True),
        ([daemon("kube-flannel-ds", "ghcr.io/flannel-io/flannel:v0.27.4")], False),
        ([k3s()], True),
        ([k3s("--disable-network-policy", "true")], False),
        ([k3s("--disable-network-policy=false")], True),
        ([daemon("kindnet", "docker.io/kindest/kindnetd:v20250512-df8de77b")], None),
        ([], None),
    ],
)
def test_network_policies_need_a_cni_that_enforces_them(
    objects: list[dict[str, Any]], *, enforces: bool | None
) -> None:
    assert platform(read_objects(objects)).enforces_policies is enforces


def agent(image: str, place: str = "tools/agent", ready: int = 1, **spec: Any) -> dict[str, Any]:
    containers = [{"image": image, "securityContext": spec.pop("context", None)}, {"image": "metallb/speaker:v0.15"}]
    template = {"metadata": {"labels": spec.pop("labels", {})}, "spec": {"containers": containers, **spec}}
    return thing("apps/v1", "DaemonSet", place, {"template": template}, status={"numberReady": ready})


@pytest.mark.parametrize(
    ("beside", "enforces"),
    [
        (agent("acme/agent:1"), False),
        (agent("acme/agent:1", hostNetwork=True), None),
        (agent("acme/agent:1", context={"privileged": True}), None),
        (agent("acme/agent:1", "kube-system/agent"), None),
        (agent("python:3", hostNetwork=True), None),
        (agent("nginx:1", hostNetwork=True), None),
        (agent("prometheus/node-exporter:v1", hostNetwork=True), False),
        (agent("quay.io/cilium/cilium:v1.18.0", ready=0), False),
        (agent("acme/agent:1", labels={"k8s-app": "canal"}), True),
        (agent("acme/agent@sha256:0a", "openshift-sdn/sdn"), True),
    ],
)
def test_an_unknown_agent_that_reaches_the_node_may_enforce_policies(
    beside: dict[str, Any], *, enforces: bool | None
) -> None:
    assert platform(read_objects([AZURE, beside])).enforces_policies is enforces


def test_flannel_without_a_pod_may_be_that_of_k3s_which_enforces_policies() -> None:
    marked = thing("v1", "Node", "/pi", annotations={"flannel.alpha.coreos.com/backend-type": "vxlan"})
    assert platform(read_objects([marked])).enforces_policies is None
    assert platform(read_objects([marked, daemon("flannel", "flannel/flannel:v0.27.4")])).enforces_policies is False


def test_openshift_names_its_network_by_the_daemon_set() -> None:
    assert platform(read_objects([agent("acme/agent@sha256:0a", "openshift-sdn/sdn")])).network == "OpenShift SDN"


def test_one_server_among_the_nodes_shows_that_the_control_plane_is_not_managed() -> None:
    assert not of(node("a", "control-plane"), node("b", **MARKS["Amazon EKS"])).is_managed
