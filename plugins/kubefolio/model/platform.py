"""The distribution, cloud provider, operating system and network of a cluster."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping

from kubefolio.facts.cluster import Node
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.model.cni import NetworkPlugin
from kubefolio.support.frozen import frozen

SYSTEMS = {
    "Talos Linux": r"Talos \(v?(?P<version>[^)]+)\)",
    "Ubuntu": r"Ubuntu (?P<version>\S+)",
    "Debian": r"Debian GNU/Linux (?P<version>\d+)",
    "Flatcar": r"Flatcar Container Linux by \w+ (?P<version>\S+)",
    "Bottlerocket": r"Bottlerocket OS (?P<version>\S+)",
    "Fedora CoreOS": r"Fedora CoreOS (?P<version>\S+)",
    "Red Hat Enterprise Linux CoreOS": r"Red Hat Enterprise Linux CoreOS (?P<version>\S+)",
    "Red Hat Enterprise Linux": r"Red Hat Enterprise Linux (?!CoreOS)(?P<version>\S+)",
    "Rocky Linux": r"Rocky Linux (?P<version>\S+)",
    "AlmaLinux": r"AlmaLinux (?P<version>\S+)",
    "Amazon Linux": r"Amazon Linux (?P<version>\S+)",
    "Container-Optimized OS": r"Container-Optimized OS from Google(?P<version>)",
    "Azure Linux": r"(?:Azure Linux|CBL-Mariner(?:/Linux)?) (?P<version>\S+)",
    "Windows Server": r"Windows Server (?P<version>\d+)",
    "openSUSE MicroOS": r"openSUSE MicroOS(?P<version>)",
    "openSUSE Leap": r"openSUSE Leap (?:Micro )?(?P<version>\S+)",
    "NixOS": r"NixOS (?P<version>\S+)",
    "Alpine Linux": r"Alpine Linux v?(?P<version>\S+)",
    "Raspbian": r"Raspbian GNU/Linux (?P<version>\d+)",
}
"""For each operating system, a pattern for the `osImage` that its nodes report."""
RUNTIMES = {
    "containerd": r"containerd://(?P<version>.+)",
    "CRI-O": r"cri-o://(?P<version>.+)",
    "Docker Engine": r"docker://(?P<version>.+)",
}
MANAGED = {
    "Amazon EKS": r"v(?P<version>\S+-eks-\w+)|eks\.amazonaws\.com/nodegroup",
    "Google Kubernetes Engine": r"v(?P<version>\S+-gke\.\d+)|cloud\.google\.com/gke-nodepool",
    "Azure Kubernetes Service": r"kubernetes\.azure\.com/cluster",
    "DigitalOcean Kubernetes": r"doks\.digitalocean\.com/node-id",
    "Linode Kubernetes Engine": r"lke\.linode\.com/pool-id",
}
"""Distributions with a managed control plane, each with a pattern for a node's version, label or annotation."""
DISTRIBUTIONS = MANAGED | {
    "OpenShift": r"node\.openshift\.io/os_id",
    "k3s": r"v(?P<version>\S+\+k3s\d+)",
    "RKE2": r"v(?P<version>\S+\+rke2r\d+)",
    "k0s": r"v(?P<version>\S+\+k0s.*)",
    "minikube": r"minikube\.k8s\.io/version",
    "MicroK8s": r"microk8s\.io/cluster",
    "kOps": r"kops\.k8s\.io/instancegroup",
    "kind": r"kind://",
    "kubeadm": r"kubeadm\.alpha\.kubernetes\.io/cri-socket",
}
"""A pattern for the nodes of each distribution. The first match counts, since minikube and kind use kubeadm."""
PROVIDERS = {
    "aws": "AWS",
    "gce": "Google Cloud",
    "azure": "Azure",
    "digitalocean": "DigitalOcean",
    "linode": "Linode",
    "hcloud": "Hetzner Cloud",
    "openstack": "OpenStack",
    "vsphere": "vSphere",
    "scaleway": "Scaleway",
}
"""The name of each cloud provider, by the scheme of a node's provider ID, such as `aws://`."""


@frozen
class Reported:
    """Software that nodes report, with all its versions."""

    name: str
    version: str


@frozen
class Platform:
    """What a cluster runs on."""

    distribution: Reported | None
    """The Kubernetes distribution, such as Amazon EKS, k3s or OpenShift; None if unknown."""
    provider: str
    """The cloud provider, such as `AWS`; empty if none is known."""
    is_managed: bool
    """Whether the provider runs the control plane."""
    network: str
    """The CNI plugin; empty if unknown."""
    enforces_policies: bool | None
    """Whether network policies are enforced; None if unknown."""
    runtimes: tuple[Reported, ...]
    systems: tuple[Reported, ...]


@once
def platform(facts: FactSet) -> Platform:
    """Return what the cluster runs on, as far as its nodes and DaemonSets tell."""
    nodes = seen(facts.nodes)
    distribution = _find_distribution(facts)
    network = NetworkPlugin(facts)
    has_control_plane = any(node.is_control_plane for node in nodes)
    return Platform(
        distribution=distribution,
        provider=next((PROVIDERS[node.provider] for node in nodes if node.provider in PROVIDERS), ""),
        is_managed=bool(distribution and distribution.name in MANAGED and not has_control_plane),
        network=network.name,
        enforces_policies=network.enforces_policies,
        runtimes=tuple(_match_nodes(nodes, RUNTIMES, lambda node: (node.container_runtime,))),
        systems=tuple(_match_nodes(nodes, SYSTEMS, lambda node: (node.os_image,))),
    )


def list_reported(node: Node) -> list[str]:
    """Return the names of a node's distribution, container runtime and operating system, as far as they're known."""
    reported = (
        *_match_nodes([node], DISTRIBUTIONS, _marks),
        *_match_nodes([node], RUNTIMES, lambda node: (node.container_runtime,)),
        *_match_nodes([node], SYSTEMS, lambda node: (node.os_image,)),
    )
    return [software.name for software in reported]


def _find_distribution(facts: FactSet) -> Reported | None:
    distribution = next(_match_nodes(seen(facts.nodes), DISTRIBUTIONS, _marks), None)
    if distribution and distribution.name == "OpenShift":
        versions = seen(facts.cluster_versions)
        return Reported(distribution.name, versions[0].version if versions else "")
    return distribution


def _marks(node: Node) -> Iterable[str]:
    return (node.kubelet_version, f"{node.provider}://", *node.marks)


def _match_nodes(
    nodes: Iterable[Node], patterns: Mapping[str, str], texts_of: Callable[[Node], Iterable[str]]
) -> Iterator[Reported]:
    """Yield each software whose pattern matches a text of some node, such as its OS image, with the versions found."""
    variants = {tuple(texts_of(node)) for node in nodes}  # most nodes are alike
    for name, pattern in patterns.items():
        versions = set()
        for texts in variants:
            for text in texts:
                if match := re.match(pattern, text):
                    versions.add(match.groupdict().get("version") or "")
                    break
        if versions:
            yield Reported(name, ", ".join(sorted(versions - {""})))
