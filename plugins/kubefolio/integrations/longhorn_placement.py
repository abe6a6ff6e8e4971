"""Longhorn: where the data of a volume are, and what it does about a lost node."""

from collections import defaultdict
from collections.abc import Collection, Iterator

from msgspec.structs import replace

from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.storage import LonghornNode, LonghornSetting
from kubefolio.integrations._shared.common import Kind
from kubefolio.integrations._shared.decode import Text, convert
from kubefolio.integrations._shared.placement import VolumePlace, VolumeRelease

DRIVER = "driver.longhorn.io"
_POLICY = "node-down-pod-deletion-policy"
_DELETE_BOTH = "delete-both-statefulset-and-deployment-pod"
_DELETED_OWNERS = {
    "delete-statefulset-pod": ("StatefulSet",),
    "delete-deployment-pod": ("ReplicaSet",),
    _DELETE_BOTH: ("ReplicaSet", "StatefulSet"),
}


def _read_policy(name: str | None, value: str | None) -> str:
    """Return the value of the one setting that matters; others can be addresses."""
    return value if name == _POLICY and value in _DELETED_OWNERS else ""


SETTINGS = Kind(
    "longhorn_settings",
    "longhorn.io/v1beta2 Setting",
    pod_deletion_policy=convert(_read_policy, "metadata.name", "value"),
)


def list_volume_places(facts: FactSet) -> Iterator[VolumePlace]:
    """Yield each volume that has a healthy replica, unless some replicas weren't read."""
    if facts.longhorn_replicas.gap():
        return
    holders = defaultdict[str, set[str]](set)
    for replica in seen(facts.longhorn_replicas):
        if replica.healthy:
            holders[replica.volume].add(replica.node)
    servers: dict[str, str] = {}
    for pod in seen(facts.pods):
        if pod.owner and pod.owner.kind == "ShareManager":
            servers[pod.owner.name] = pod.node
    for volume, nodes in holders.items():
        yield VolumePlace(volume, frozenset(nodes), servers.get(volume, ""))


def list_volume_releases(facts: FactSet) -> Iterator[VolumeRelease]:
    """Yield which pods Longhorn deletes on a node that's down."""
    kinds: set[str] = set()
    for setting in seen(facts.longhorn_settings):
        kinds.update(_DELETED_OWNERS.get(setting.pod_deletion_policy, ()))
    is_known = kinds or not facts.longhorn_settings.gap()
    yield VolumeRelease(DRIVER, frozenset(kinds) if is_known else None)


def release_all(facts: FactSet) -> FactSet:
    """Return the facts as they'd be if Longhorn deleted the pods of both Deployments and StatefulSets."""
    setting = LonghornSetting(Text(_POLICY), _DELETE_BOTH)
    return replace(facts, longhorn_settings=replace(facts.longhorn_settings, value=(setting,)))


def add_replicas(facts: FactSet, volumes: Collection[str]) -> FactSet:
    """Return the facts as they'd be with another replica of each volume, on a second node with disk space for it."""
    nodes = {node.name: node for node in seen(facts.longhorn_nodes)}
    sizes = {volume.name: volume.capacity_bytes for volume in seen(facts.volumes)}
    replicas = list(seen(facts.longhorn_replicas))
    originals = {replica.volume: replica for replica in replicas if replica.healthy and replica.volume in volumes}
    holders = {place.volume: place.replica_nodes for place in list_volume_places(facts)}
    for volume, original in originals.items():
        size = sizes.get(volume)
        usable = [node for node in nodes.values() if node.ready is True and node.schedulable]
        node = max((node for node in usable if node.name not in holders[volume]), key=_measure_free, default=None)
        if node and isinstance(size, int) and size <= _measure_free(node):
            nodes[node.name] = replace(
                node, available_bytes=node.available_bytes - size, scheduled_bytes=node.scheduled_bytes + size
            )
            replicas.append(replace(original, node=node.name))
    return replace(
        facts,
        longhorn_nodes=replace(facts.longhorn_nodes, value=tuple(nodes.values())),
        longhorn_replicas=replace(facts.longhorn_replicas, value=tuple(replicas)),
    )


def _measure_free(node: LonghornNode) -> int:
    return min(node.available_bytes, node.capacity_bytes - node.scheduled_bytes)
