"""The network plugin of a cluster, and whether it enforces network policies."""

from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import find_gap
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Workload
from kubefolio.integrations.kubernetes.cluster import K3S_NO_POLICIES, K3S_POLICIES
from kubefolio.model.software import our_software

NETWORKS = {
    "amazon-k8s-cni": "Amazon VPC CNI",
    "cilium/cilium": "Cilium",
    "containernetworking/azure-cns": "Azure CNI",
    "calico/node": "Calico",
    "calico/calico": "Calico",
    "flannel/flannel": "Flannel",
    "kindest/kindnetd": "kindnet",
    "antrea/antrea-agent": "Antrea",
    "cloudnativelabs/kube-router": "kube-router",
    "kubeovn/kube-ovn": "Kube-OVN",
}
"""By the image of their DaemonSet; the first match counts."""
OWN_NETWORKS = {"ovnkube-node": "OVN-Kubernetes", "sdn": "OpenShift SDN"}
"""DaemonSets of OpenShift, whose images only have digests."""
FLANNEL = "flannel.alpha.coreos.com/backend-type"
"""Annotation of nodes with Flannel; k3s runs it without a pod."""
ENFORCERS = (
    "cilium/cilium",
    "calico/node",
    "calico/calico",
    "antrea/antrea-agent",
    "antrea/antrea",
    "cloudnativelabs/kube-router",
    "kubeovn/kube-ovn",
    "weaveworks/weave-npc",
    "containernetworking/azure-npm",
    "networking/kube-network-policies",
)
"""Images of DaemonSets that enforce network policies."""
IGNORANT = frozenset({"Amazon VPC CNI", "Azure CNI", "Flannel"})
"""Networks that don't enforce network policies themselves."""
_LABELLED = {"cilium": "cilium/cilium", "calico-node": "calico/node", "canal": "calico/node"}
"""Images by the label `k8s-app`, which upstream's manifests set whatever the image is called."""
_AWS_AGENT = "amazon/aws-network-policy-agent"


class NetworkPlugin:
    """Recognises the plugin by the DaemonSets that run, and by the marks of nodes."""

    def __init__(self, facts: FactSet) -> None:
        self._daemon_sets = [daemon_set for daemon_set in seen(facts.daemon_sets) if daemon_set.ready]
        self._gap = find_gap(facts.daemon_sets)
        self._marks: set[str] = set()
        for node in seen(facts.nodes):
            self._marks.update(node.marks)

    @property
    def name(self) -> str:
        """Return its name; empty if unknown."""
        for image, name in NETWORKS.items():
            if self._runs(image):
                return name
        for daemon_set in self._daemon_sets:
            if daemon_set.name in OWN_NETWORKS:
                return OWN_NETWORKS[daemon_set.name]
        return "Flannel" if FLANNEL in self._marks else ""

    @property
    def enforces_policies(self) -> bool | None:
        """Return whether something enforces network policies; None if unknown."""
        if any(self._runs(image) for image in ENFORCERS):
            return True
        if any(daemon_set.enforces_policies or daemon_set.name in OWN_NETWORKS for daemon_set in self._daemon_sets):
            return True
        if K3S_NO_POLICIES not in self._marks:
            if K3S_POLICIES in self._marks:
                return True
            if FLANNEL in self._marks and not self._runs("flannel"):
                return None  # k3s, but no server says how it was started
        if self._gap or any(map(_may_enforce, self._daemon_sets)):
            return None
        return False if self.name in IGNORANT else None

    def _runs(self, image: str) -> bool:
        for daemon_set in self._daemon_sets:
            label = dict[str, str](daemon_set.labels).get("k8s-app", "")
            if daemon_set.runs(image) or _LABELLED.get(label) == image:
                return True
        return False


def _may_enforce(daemon_set: Workload) -> bool:
    """Return whether a DaemonSet could filter a node's traffic, and isn't known to do something else."""
    if daemon_set.runs(*NETWORKS, _AWS_AGENT):
        return daemon_set.enforces_policies is not False
    if any(our_software().of_image(container.image) for container in daemon_set.containers):
        return False
    is_privileged = any(container.privileged for container in daemon_set.containers)
    return daemon_set.host_network or is_privileged or daemon_set.namespace == "kube-system"
