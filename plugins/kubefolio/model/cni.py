"""The network plugin of a cluster, and whether it enforces network policies."""

from collections.abc import Callable, Iterator

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import find_gap
from kubefolio.facts.image import is_image_of, parse_image
from kubefolio.facts.kinship import RUNTIMES
from kubefolio.facts.merge import seen
from kubefolio.facts.recognised import Role
from kubefolio.facts.workloads import Workload
from kubefolio.integrations.kubernetes.cluster import K3S_NO_POLICIES, K3S_POLICIES
from kubefolio.integrations.shared.recogniser import Recogniser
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
"""The name of each CNI plugin, by the image of its DaemonSet; the first match counts."""
OWN_NETWORKS = {"ovnkube-node": "OVN-Kubernetes", "sdn": "OpenShift SDN"}
"""OpenShift's CNI plugins by the name of their DaemonSet, since their images only have digests."""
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
"""CNI plugins that don't enforce network policies."""
_LABELLED = {"cilium": "cilium/cilium", "calico-node": "calico/node", "canal": "calico/node"}
"""The CNI image that each value of the label `k8s-app` stands for, which recognises renamed images too."""
_CALICO = ("calico/node", "calico/calico")
_WITH_OWN_POLICIES = ("antrea/antrea-agent", "antrea/antrea", "kubeovn/kube-ovn")
_PLAIN_NETWORKS = tuple(image for image, name in NETWORKS.items() if name in IGNORANT)
_BYSTANDERS = (
    "amazon/aws-network-policy-agent",  # its argument decides
    "brancz/kube-rbac-proxy",
    "eks/eks-pod-identity-agent",
    "metallb/speaker",
    "rancher/klipper-lb",
    "sig-storage/csi-node-driver-registrar",
    "sig-storage/livenessprobe",
)
"""Images of DaemonSets that are known not to enforce network policies, and aren't in the software catalogue."""
_FILTERS = frozenset({"antrea", "calico", "cilium", "kube-ovn", "neuvector"})
"""IDs in the software catalogue of products that may enforce network policies, with any of their images."""


class NetworkPlugin:
    """Recognises the CNI plugin by the DaemonSets that run, and by the labels and annotations of nodes."""

    def __init__(self, facts: FactSet) -> None:
        self._facts = facts
        self._daemon_sets = _list_ready(facts)
        self._gap = find_gap(facts.daemon_sets)
        self._marks: set[str] = set()
        for node in seen(facts.nodes):
            self._marks.update(node.marks)

    @property
    def name(self) -> str:
        """Return the CNI plugin's name, such as `Cilium`; empty if unknown."""
        for image, name in NETWORKS.items():
            if any(_runs(daemon_set, image) for daemon_set in self._daemon_sets):
                return name
        for daemon_set in self._daemon_sets:
            if daemon_set.name in OWN_NETWORKS:
                return OWN_NETWORKS[daemon_set.name]
        return "Flannel" if FLANNEL in self._marks else ""

    @property
    def enforces_policies(self) -> bool | None:
        """Return whether something enforces network policies; None if unknown."""
        if _ENFORCING.find(self._facts):
            # Git may be ahead of the cluster, or describe another one.
            return None if any(each.skips_policies for each in seen(self._facts.declared_applications)) else True
        has_plain_network = bool(_PLAIN.find(self._facts))
        if K3S_NO_POLICIES not in self._marks:
            if K3S_POLICIES in self._marks:
                return True
            if FLANNEL in self._marks and not has_plain_network:
                return None  # k3s, but no server says how it was started
        if self._gap or _MAYBE_ENFORCING.find(self._facts):
            return None
        return False if has_plain_network or FLANNEL in self._marks else None


def _list_ready(facts: FactSet) -> list[Workload]:
    return [daemon_set for daemon_set in seen(facts.daemon_sets) if daemon_set.ready]


def _runs(daemon_set: Workload, *images: str) -> bool:
    label = dict[str, str](daemon_set.labels).get("k8s-app", "")
    return daemon_set.runs(*images) or _LABELLED.get(label) in images


def _enforces(daemon_set: Workload) -> bool:
    if daemon_set.enforces_policies is None:
        return False
    return daemon_set.enforces_policies or daemon_set.name in OWN_NETWORKS or _runs(daemon_set, *ENFORCERS)


def _may_enforce(daemon_set: Workload) -> bool:
    """Return whether a DaemonSet could enforce network policies, such as a privileged one with an unknown image."""
    if daemon_set.enforces_policies is None:
        return True
    is_privileged = any(container.privileged for container in daemon_set.containers)
    reaches_node = daemon_set.host_network or is_privileged or daemon_set.namespace == "kube-system"
    return reaches_node and not all(_is_bystander(container.image) for container in daemon_set.containers)


def _is_bystander(image: str) -> bool:
    if is_image_of(image, *_PLAIN_NETWORKS, *_BYSTANDERS):
        return True
    software = our_software().of_image(image)
    return software is not None and software.id not in _FILTERS and parse_image(image).name not in RUNTIMES


def _recognise(role: Role, has_role: Callable[[Workload], bool]) -> Recogniser:
    def find(facts: FactSet) -> list[tuple[str, str, str]]:
        return [(each.kind, each.namespace, each.name) for each in _list_ready(facts) if has_role(each)]

    return Recogniser(role, find)


def _list_with_unread_policies(facts: FactSet) -> Iterator[tuple[str, str, str]]:
    """Yield the DaemonSets of CNI plugins whose custom policies weren't read: Antrea, Kube-OVN, at times Calico."""
    calicos = facts.calico_global_policies.value
    lacks_calicos = isinstance(calicos, Missing) and calicos.cause in ("absent", "not-dumped")
    for daemon_set in _list_ready(facts):
        if _runs(daemon_set, *_WITH_OWN_POLICIES) or (lacks_calicos and _runs(daemon_set, *_CALICO)):
            yield daemon_set.kind, daemon_set.namespace, daemon_set.name


def has_unread_policies(facts: FactSet) -> bool:
    """Return whether the CNI plugin has custom policy kinds that weren't read, as Antrea does."""
    return bool(_WITH_UNREAD_POLICIES.find(facts))


_WITH_UNREAD_POLICIES = Recogniser("agent-with-own-policies", _list_with_unread_policies)
_ENFORCING = _recognise("policy-agent", _enforces)
_MAYBE_ENFORCING = _recognise("maybe-policy-agent", _may_enforce)
_PLAIN = _recognise("network", lambda daemon_set: daemon_set.runs(*_PLAIN_NETWORKS))
RECOGNISERS = (_ENFORCING, _MAYBE_ENFORCING, _PLAIN, _WITH_UNREAD_POLICIES)
