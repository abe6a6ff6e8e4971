"""Nodes, namespaces, custom resource definitions, and the cluster's version."""

from datetime import datetime

import msgspec

from kubefolio.facts.base import NOT_RECORDED, Missing, Namespaced, Untrusted
from kubefolio.facts.editions import AliasedNode, Name, Private, PrivateAddress, Public
from kubefolio.facts.exposure import Way
from kubefolio.facts.scheduling import NodeRules


class ServerVersion(msgspec.Struct, frozen=True):
    git_version: Public[Untrusted]
    """With the distribution's suffix, as in `v1.34.6+k3s1`."""
    platform: Public[Untrusted | Missing] = NOT_RECORDED
    endpoint: Private[Untrusted] = Untrusted("")
    """The API server's URL in the kubeconfig; empty for a dump, from inside a pod, and in older snapshots."""


class ClusterVersion(msgspec.Struct, frozen=True):
    """OpenShift's own version, not that of Kubernetes."""

    name: Public[Untrusted]
    version: Public[Untrusted]


NOT_STATED = Missing("not set on the object", "not-reported")


class Resources(msgspec.Struct, frozen=True, omit_defaults=True):
    """Amounts of resources; Missing where an object doesn't state one."""

    cpu_cores: Public[float | Missing] = NOT_STATED
    memory_bytes: Public[int | Missing] = NOT_STATED
    ephemeral_storage_bytes: Public[int | Missing] = NOT_STATED
    pods: Public[int | Missing] = NOT_STATED
    """Only nodes and quotas state it."""
    others: Private[tuple[tuple[Untrusted, Untrusted], ...]] = ()
    """A container's devices and huge pages, with their amounts as they're written."""


class Taint(msgspec.Struct, frozen=True):
    key: Name[Untrusted]
    effect: Public[Untrusted]


class Condition(msgspec.Struct, frozen=True):
    """An entry of `status.conditions`, without its message, which can contain addresses."""

    type: Public[Untrusted]
    status: Public[Untrusted]
    reason: Public[Untrusted | Missing] = NOT_RECORDED
    since: Public[datetime | Missing | None] = NOT_RECORDED


MINIKUBE_MARK = "minikube.k8s.io/version"
K3D_MARK = "k3d.io/node"
"""A mark of ours: k3d only shows in a node's name, which may be private."""


class Node(msgspec.Struct, frozen=True):
    name: AliasedNode[Untrusted]
    roles: Name[tuple[Untrusted, ...]]
    """From `node-role.kubernetes.io/<role>`; empty for a worker."""
    ready: Public[bool | Missing]
    """Missing if the kubelet doesn't report."""
    schedulable: Public[bool]
    """False if it's cordoned."""
    taints: Public[tuple[Taint, ...]]
    conditions: Public[tuple[Condition, ...]]
    capacity: Public[Resources]
    allocatable: Public[Resources]
    os_image: Public[Untrusted]
    """As in `Talos (v1.13.4)`."""
    kernel_version: Public[Untrusted]
    kubelet_version: Public[Untrusted]
    container_runtime: Public[Untrusted]
    """As in `containerd://2.1.6`."""
    architecture: Public[Untrusted]
    zone: Name[Untrusted]
    instance_type: Public[Untrusted]
    provider: Public[Untrusted] = Untrusted("")
    """The scheme of `spec.providerID`, such as `aws`, `gce` or `kind`."""
    marks: Public[tuple[Untrusted, ...]] = ()
    """Names of well-known labels and annotations of distributions, without their values."""
    devices: Public[tuple[tuple[Untrusted, int], ...]] = ()
    """Extended resources, such as `nvidia.com/gpu`, and how many of each pods may request."""
    pool: Name[Untrusted] = Untrusted("")
    """Its node group, by the provider or Karpenter."""
    addresses: PrivateAddress[tuple[tuple[Untrusted, Untrusted], ...]] = ()
    """Type and address, as in `status.addresses`."""
    created_at: Public[datetime | Missing | None] = NOT_RECORDED
    region: Name[Untrusted | Missing] = NOT_RECORDED
    way: Public[Way | None] = None
    """Who can reach its ports; set by `model.zones`."""
    rules: Private[NodeRules | None] = None
    """None in older snapshots and in the public edition."""
    is_virtual: Public[bool] = False
    """Whether it only stands for capacity elsewhere, as that of virtual-kubelet does; False in older snapshots."""
    gpus: Public[int] = 0
    """The number of physical cards; 0 unless NVIDIA's labels state it. `devices` may count shares of them."""
    extensions: Private[tuple[tuple[Untrusted, Untrusted], ...]] = ()
    """Name and version of each of Talos' system extensions. `schematic` has the Image Factory's ID."""

    @property
    def is_down(self) -> bool:
        """Return whether it isn't ready, or its kubelet stopped reporting."""
        if isinstance(self.ready, Missing):
            return any(condition.type == "Ready" for condition in self.conditions)
        return not self.ready

    @property
    def adds_capacity(self) -> bool:
        """Return whether its CPU and memory belong in the cluster's totals."""
        return not (self.is_down or self.is_virtual)

    @property
    def is_container(self) -> bool:
        """Return whether it's a container of kind, k3d or minikube, and so reports all that its host has."""
        is_minikube = MINIKUBE_MARK in self.marks and not self.os_image.startswith("Buildroot")  # its VMs run that
        return self.provider == "kind" or K3D_MARK in self.marks or is_minikube

    @property
    def is_control_plane(self) -> bool:
        return "control-plane" in self.roles or "master" in self.roles


class Namespace(msgspec.Struct, frozen=True, omit_defaults=True):
    name: Name[Untrusted]
    phase: Public[Untrusted]
    pod_security: Public[Untrusted]
    istio_dataplane: Public[Untrusted]
    istio_injection: Public[Untrusted]
    istio_revision: Name[Untrusted] = Untrusted("")
    linkerd_injection: Public[Untrusted] = Untrusted("")
    cluster: Public[str] = ""
    """The cluster's ID, only for `kube-system`: the beginning of the SHA-256 of its UID."""
    created_at: Public[datetime | None] = None
    team: Private[Untrusted] = Untrusted("")
    waypoint: Name[Untrusted | Missing] = NOT_RECORDED
    labels: Private[tuple[tuple[Untrusted, Untrusted], ...]] = ()


class CustomResourceDefinition(msgspec.Struct, frozen=True):
    name: Name[Untrusted]
    """As in `applications.argoproj.io`."""
    group: Name[Untrusted | Missing] = NOT_RECORDED
    kind: Name[Untrusted | Missing] = NOT_RECORDED
    versions: Public[tuple[Untrusted, ...] | Missing] = NOT_RECORDED


class NodeUsage(msgspec.Struct, frozen=True):
    """What a node uses now, according to metrics-server."""

    name: AliasedNode[Untrusted]
    cpu_cores: Public[float]
    memory_bytes: Public[int]


class PodUsage(Namespaced, frozen=True):
    """What a pod uses now, according to metrics-server."""

    cpu_cores: Public[float]
    memory_bytes: Public[int]
