"""Choose the site's volume and replicas, so that it stays online without one of its nodes if the cluster allows."""

from __future__ import annotations

import re
from dataclasses import field
from typing import Any

from msgspec.structs import replace

from kubefolio.cli.deploy.writers.cluster import find_storage_class, read_object
from kubefolio.collect.reading.losses import is_unreadable
from kubefolio.facts.base import Missing
from kubefolio.facts.cluster import Node
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.storage import StorageClass, VolumeClaim
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.support.frozen import frozen

_SHARED = "ReadWriteMany"
_EXCLUSIVE = "ReadWriteOnce"
_LONGHORN = "driver.longhorn.io"
_UNSHARED_LONGHORN = {("migratable", "true"), ("dataLocality", "strict-local"), ("numberOfReplicas", "1")}
"""Parameters for the disk of a virtual machine, and for a volume that's gone with one node."""
_FILE_SERVER = re.compile(r"\b(nfs|cephfs|juicefs|efs-ap|ontap-nas)\b")
"""A StorageClass has no access modes, but its provisioner or one of `_PROTOCOL_PARAMETERS` may name a file server."""
_PROTOCOL_PARAMETERS = ("fsType", "csi.storage.k8s.io/fstype", "protocol", "provisioningMode", "backendType")
_ON_ONE_NODE = (
    "the site runs on one node, with a ReadWriteOnce volume.\n"
    "In a drain, it's offline until the volume has moved.\n"
    "If the node dies or the volume is local, that can last until the node is back.\n"
    "To stay online, it needs two nodes and a new volume that's ReadWriteMany"
)
_NEEDS_NFS = "the replicas share a Longhorn volume. Check that each node has an NFSv4 client"


@frozen
class Placement:
    """The chart's values for the volume and the pods, and what the owner should know about them."""

    persistence: dict[str, Any] = field(default_factory=dict)
    replicas: int = 1
    has_separate_nodes: bool = False
    warning: str = ""


def plan_replicas(facts: FactSet) -> Placement:
    """Return the placement without a volume. On a single node, the budget of two replicas would block each drain."""
    workers = _list_workers(facts)
    return Placement(replicas=1 if len(workers) == 1 else 2, has_separate_nodes=len(workers) > 1)


def plan_placement(
    facts: FactSet, claim: VolumeClaim | None, cluster: KubernetesSettings | None, *, is_private: bool
) -> Placement:
    """Return the placement of a site that's built in its pods. `claim` is from an earlier deployment."""
    may_have_claim = is_unreadable(facts.volume_claims.value)
    may_share = len(_list_workers(facts)) > 1 and not (is_private or may_have_claim)
    pods = plan_replicas(facts)
    usual = find_storage_class(facts)
    warnings = []
    if claim:
        persistence = describe_claim(claim)
    elif may_share and (shared := _find_shared_class(facts, cluster)):
        persistence = {"storageClass": shared.name, "accessMode": _SHARED}
        if shared != usual:
            warnings.append(f"the replicas share a volume of the class {shared.name}. Check that it suits private data")
        if _may_lack_nfs(facts, shared):
            warnings.append(_NEEDS_NFS)
    elif usual:
        persistence = {"storageClass": usual.name, "accessMode": _EXCLUSIVE}
    else:
        return Placement() if is_private else pods
    if is_private:
        return Placement(persistence)
    if persistence["accessMode"] == _EXCLUSIVE:
        return Placement(persistence, warning=_ON_ONE_NODE if len(seen(facts.nodes)) > 1 else "")
    return Placement(persistence, pods.replicas, pods.has_separate_nodes, "\n".join(warnings))


def find_claim(facts: FactSet, release: str, namespace: str) -> VolumeClaim | None:
    """Return the claim that the chart has created for a release. It outlives the release."""
    claims = (claim for claim in seen(facts.volume_claims) if claim.namespace == namespace)
    return next((claim for claim in claims if claim.name == f"{release}-history"), None)


def describe_claim(claim: VolumeClaim) -> dict[str, str]:
    """Return the values that leave a claim as it is: its class and mode can't change, and it can't shrink."""
    values = {"storageClass": claim.storage_class, "accessMode": _SHARED if _is_shared(claim) else _EXCLUSIVE}
    if not isinstance(claim.requested_bytes, Missing):
        values["size"] = _format_quantity(claim.requested_bytes)
    return values


def _format_quantity(size_bytes: int) -> str:
    for unit, factor in (("Gi", 2**30), ("G", 10**9), ("Mi", 2**20), ("M", 10**6)):
        if size_bytes % factor == 0:
            return f"{size_bytes // factor}{unit}"
    return str(size_bytes)


def _is_shared(claim: VolumeClaim) -> bool:
    return not isinstance(claim.access_modes, Missing) and _SHARED in claim.access_modes


def _list_workers(facts: FactSet) -> list[Node]:
    """Return the nodes that take ordinary pods, including those that are cordoned or down for now."""
    workers = []
    for node in seen(facts.nodes):
        lasting = [taint for taint in node.taints if not taint.key.startswith("node.kubernetes.io/")]
        if not node.is_virtual and all(taint.effect == "PreferNoSchedule" for taint in lasting):
            workers.append(node)
    return workers


def _find_shared_class(facts: FactSet, cluster: KubernetesSettings | None) -> StorageClass | None:
    shared = tuple(candidate for candidate in seen(facts.storage_classes) if _can_share(candidate, cluster))
    return find_storage_class(replace(facts, storage_classes=replace(facts.storage_classes, value=shared)))


def _can_share(storage_class: StorageClass, cluster: KubernetesSettings | None) -> bool:
    """Return whether a class is known to provision file systems that several nodes can mount."""
    manifest = read_object(cluster, "StorageClass", "", storage_class.name)
    parameters = manifest.get("parameters") or {}
    folders = [str(value) for key, value in parameters.items() if key.lower() in ("subdir", "pathpattern")]
    if not manifest or any("${" not in folder for folder in folders):  # a fixed folder holds the owner's files
        return False
    if storage_class.provisioner == _LONGHORN:
        is_for_existing_volumes = storage_class.name == "longhorn-static"
        return not is_for_existing_volumes and all(parameters.get(key) != value for key, value in _UNSHARED_LONGHORN)
    protocols = [str(parameters.get(key)) for key in _PROTOCOL_PARAMETERS]
    return any(map(_FILE_SERVER.search, (storage_class.provisioner, *protocols)))


def _may_lack_nfs(facts: FactSet, storage_class: StorageClass) -> bool:
    """Return whether nothing shows that the nodes can mount Longhorn's shares. Talos's kubelet has the client."""
    is_talos = all(node.os_image.startswith("Talos") for node in _list_workers(facts))
    claims = [claim for claim in seen(facts.volume_claims) if claim.storage_class == storage_class.name]
    return storage_class.provisioner == _LONGHORN and not is_talos and not any(map(_is_shared, claims))
