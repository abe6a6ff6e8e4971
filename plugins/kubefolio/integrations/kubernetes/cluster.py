"""Nodes, namespaces and custom resource definitions."""

import re
from hashlib import sha256

from kubefolio.facts.base import Missing
from kubefolio.facts.cluster import K3D_MARK, MINIKUBE_MARK, Condition, Taint
from kubefolio.integrations.kubernetes import scheduling
from kubefolio.integrations.shared.common import (
    LABELS,
    Amounts,
    ConditionWire,
    Kind,
    condition,
    label,
    opposite,
    parse_amount,
    parse_moment,
    parse_resources,
)
from kubefolio.integrations.shared.decode import Text, Wire, convert

ROLE_PREFIX = "node-role.kubernetes.io/"
LABEL_MARKS = (
    "cloud.google.com/gke-nodepool",
    "doks.digitalocean.com/node-id",
    "eks.amazonaws.com/nodegroup",
    "kops.k8s.io/instancegroup",
    "kubernetes.azure.com/cluster",
    "lke.linode.com/pool-id",
    "microk8s.io/cluster",
    MINIKUBE_MARK,
    "node.openshift.io/os_id",
)
"""Labels of nodes that only one distribution or cloud uses."""
POOLS = (
    "karpenter.sh/nodepool",
    "eks.amazonaws.com/nodegroup",
    "cloud.google.com/gke-nodepool",
    "kubernetes.azure.com/agentpool",
    "doks.digitalocean.com/node-pool",
    "kops.k8s.io/instancegroup",
    "k8s.scaleway.com/pool-name",
    "node.cluster.x-k8s.io/pool",
)
"""Labels with the name of a node's pool."""
KUBEADM_MARK = "kubeadm.alpha.kubernetes.io/cri-socket"
"""Annotation of nodes that kubeadm set up."""
FLANNEL_MARK = "flannel.alpha.coreos.com/backend-type"
"""Annotation of Flannel, which k3s runs without a pod."""
K3S_ARGS = "k3s.io/node-args"
K3S_POLICIES = "k3s.io/network-policy"
K3S_NO_POLICIES = "k3s.io/disable-network-policy"
"""Marks of ours: k3s enforces network policies, unless its arguments turn that off."""
_VIRTUAL_LABELS = frozenset(
    {
        ("type", "virtual-kubelet"),
        ("eks.amazonaws.com/compute-type", "fargate"),
        ("vcluster.loft.sh/fake-node", "true"),
    }
)
_VIRTUAL_TAINT = "virtual-kubelet.io/provider"


class AddressWire(Wire):
    type: str = ""
    address: str = ""


def roles(labels: dict[str, str] | None) -> tuple[Text, ...]:
    return tuple(sorted(Text(key.removeprefix(ROLE_PREFIX)) for key in labels or {} if key.startswith(ROLE_PREFIX)))


def pool(labels: dict[str, str] | None) -> Text:
    return Text(next(((labels or {})[key] for key in POOLS if key in (labels or {})), ""))


def conditions(found: list[ConditionWire] | None) -> tuple[Condition, ...]:
    return tuple(
        Condition(
            Text(entry.type), Text(entry.status), Text(entry.reason or ""), parse_moment(entry.last_transition_time)
        )
        for entry in found or ()
    )


def _read_taints(taints: list[scheduling.TaintWire] | None) -> tuple[Taint, ...]:
    return tuple(Taint(Text(taint.key or ""), Text(taint.effect or "")) for taint in taints or ())


def provider(provider_id: str | None) -> Text:
    """Return the scheme of a provider ID; the rest can name accounts and machines."""
    scheme, mark, _ = (provider_id or "").partition("://")
    return Text(scheme if mark else "")


def marks(
    labels: dict[str, str] | None, kubeadm_socket: str | None, flannel: str | None, k3s: str | None
) -> tuple[Text, ...]:
    is_off = re.search(r"--disable-network-policy(?!\W{1,3}false)", k3s or "")
    is_server = '"server"' in (k3s or "")  # an agent isn't told
    annotations = {
        KUBEADM_MARK: kubeadm_socket,
        FLANNEL_MARK: flannel,
        K3S_NO_POLICIES: is_off,
        K3S_POLICIES: is_server and not is_off,
        K3D_MARK: k3s and (labels or {}).get("kubernetes.io/hostname", "").startswith("k3d-"),
    }
    label_keys = [key for key in LABEL_MARKS if key in (labels or {})]
    return tuple(map(Text, (*label_keys, *(key for key, value in annotations.items() if value))))


def _is_virtual(
    labels: dict[str, str] | None, taints: list[scheduling.TaintWire] | None, annotations: dict[str, str] | None
) -> bool:
    kwok = (annotations or {}).get("kwok.x-k8s.io/node")
    has_label = not _VIRTUAL_LABELS.isdisjoint((labels or {}).items())
    return has_label or kwok == "fake" or any(taint.key == _VIRTUAL_TAINT for taint in taints or ())


def devices(capacity: Amounts | None) -> tuple[tuple[Text, int], ...]:
    """Return extended resources, such as `nvidia.com/gpu`."""
    resources = capacity or {}
    extended = sorted(key for key in resources if "/" in key and not key.partition("/")[0].endswith("kubernetes.io"))
    return tuple((Text(key), int(parse_amount(resources, key) or 0)) for key in extended)


def _count_gpus(labels: dict[str, str] | None) -> int:
    """Return the number of cards by NVIDIA's labels. With the MIG strategy `single`, those count slices instead.

    The node's capacity is of no use, because one shared card can be advertised as many.
    """
    labels = labels or {}
    count = labels.get("nvidia.com/gpu.count", "")
    counts_slices = "-MIG-" in labels.get("nvidia.com/gpu.product", "")
    return int(count) if count.isdecimal() and not counts_slices else 0


def addresses(found: list[AddressWire] | None) -> tuple[tuple[Text, Text], ...]:
    return tuple((Text(entry.type), Text(entry.address)) for entry in found or ())


def _read_marks(labels: dict[str, str] | None, annotations: dict[str, str] | None) -> tuple[Text, ...]:
    return marks(labels, *map((annotations or {}).get, (KUBEADM_MARK, FLANNEL_MARK, K3S_ARGS)))


def _read_extensions(
    labels: dict[str, str] | None, annotations: dict[str, str] | None
) -> tuple[tuple[Text, Text], ...]:
    """Read Talos' extensions. A version that can't be a label's value is in an annotation, as the schematic is."""
    prefix = "extensions.talos.dev/"
    written = sorted(((labels or {}) | (annotations or {})).items())
    return tuple((Text(key.removeprefix(prefix)), Text(version)) for key, version in written if key.startswith(prefix))


def identity(name: str | None, uid: str | None) -> str:
    """Return the cluster's ID, which is made from the UID of `kube-system`."""
    return sha256(uid.encode()).hexdigest()[:16] if name == "kube-system" and uid else ""


class _VersionWire(Wire):
    name: str = ""
    served: bool = False


def _list_served(versions: list[_VersionWire] | None) -> tuple[Text, ...]:
    return tuple(Text(version.name) for version in versions or () if version.served)


_ANNOTATIONS = "metadata.annotations"
KINDS = (
    Kind(
        "nodes",
        "v1 Node",
        roles=convert(roles, LABELS),
        ready=condition("Ready", Missing("the node's kubelet does not report", "not-reported")),
        schedulable=opposite("spec.unschedulable"),
        taints=convert(_read_taints, "spec.taints"),
        rules=scheduling.OF_NODE,
        conditions=convert(conditions, "status.conditions"),
        capacity=convert(parse_resources, "status.capacity"),
        allocatable=convert(parse_resources, "status.allocatable"),
        os_image="status.nodeInfo.osImage",
        kernel_version="status.nodeInfo.kernelVersion",
        kubelet_version="status.nodeInfo.kubeletVersion",
        container_runtime="status.nodeInfo.containerRuntimeVersion",
        architecture="status.nodeInfo.architecture",
        zone=label("topology.kubernetes.io/zone"),
        instance_type=label("node.kubernetes.io/instance-type"),
        provider=convert(provider, "spec.providerID"),
        marks=convert(_read_marks, LABELS, _ANNOTATIONS),
        devices=convert(devices, "status.capacity"),
        extensions=convert(_read_extensions, LABELS, _ANNOTATIONS),
        gpus=convert(_count_gpus, LABELS),
        pool=convert(pool, LABELS),
        addresses=convert(addresses, "status.addresses"),
        region=label("topology.kubernetes.io/region"),
        is_virtual=convert(_is_virtual, LABELS, "spec.taints", _ANNOTATIONS),
    ),
    Kind(
        "namespaces",
        "v1 Namespace",
        pod_security=label("pod-security.kubernetes.io/enforce"),
        istio_dataplane=label("istio.io/dataplane-mode"),
        istio_injection=label("istio-injection"),
        istio_revision=label("istio.io/rev"),
        linkerd_injection="metadata.annotations[linkerd.io/inject]",
        cluster=convert(identity, "metadata.name", "metadata.uid"),
        created_at="metadata.creationTimestamp",
        waypoint=label("istio.io/use-waypoint"),
        labels=LABELS,
    ),
    Kind(
        "custom_resource_definitions",
        "apiextensions.k8s.io/v1 CustomResourceDefinition",
        group="spec.group",
        kind="spec.names.kind",
        versions=convert(_list_served, "spec.versions"),
    ),
)
