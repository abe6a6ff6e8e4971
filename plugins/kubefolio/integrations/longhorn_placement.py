"""Longhorn: where the data of a volume are, and what it does about a lost node."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from operator import itemgetter

from msgspec.structs import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.storage import DiskRoom, LonghornNode, LonghornSetting, LonghornVolume
from kubefolio.integrations.shared.common import Kind
from kubefolio.integrations.shared.decode import Text, convert
from kubefolio.integrations.shared.placement import VolumePlace, VolumeRelease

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


@once
def _index_handles(facts: FactSet) -> Mapping[str, str]:
    names = {str(volume.longhorn_volume): str(volume.name) for volume in seen(facts.volumes) if volume.longhorn_volume}
    # The volume from before a restore may still be there, with the name of the PersistentVolume.
    return {name: f"{name}/replaced" for name in names.values()} | names


def name_persistent_volume(facts: FactSet, volume: str) -> str:
    """Return the name of the PersistentVolume that has one of Longhorn's volumes as its `volumeHandle`."""
    return _index_handles(facts).get(volume, volume)


@once
def index_volumes(facts: FactSet) -> Mapping[str, LonghornVolume]:
    """Return Longhorn's volumes by the names of their PersistentVolumes."""
    return {name_persistent_volume(facts, volume.name): volume for volume in seen(facts.longhorn_volumes)}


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
        yield VolumePlace(name_persistent_volume(facts, volume), frozenset(nodes), servers.get(volume, ""))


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
    """Return the facts as they'd be with another replica of each volume for which Longhorn would find a second node."""
    nodes = {node.name: node for node in seen(facts.longhorn_nodes)}
    sizes = {str(volume.name): volume.capacity_bytes for volume in seen(facts.volumes)}
    written = {name: volume.written_bytes for name, volume in index_volumes(facts).items()}
    confined = {name for name, volume in index_volumes(facts).items() if volume.is_confined is True}
    replicas = list(seen(facts.longhorn_replicas))
    healthy = {name_persistent_volume(facts, replica.volume): replica for replica in replicas if replica.healthy}
    originals = {volume: replica for volume, replica in healthy.items() if volume in volumes}
    holders = {place.volume: place.replica_nodes for place in list_volume_places(facts)}
    for volume, original in originals.items():
        size = sizes.get(volume)
        if volume in confined or not isinstance(size, int):
            continue
        data = written.get(volume)
        needed = DiskRoom(data if isinstance(data, int) else size, size)
        others = [node for node in nodes.values() if node.name not in holders[volume]]
        if node := _take_room(others, needed):
            nodes[node.name] = node
            replicas.append(replace(original, node=node.name))
    return replace(
        facts,
        longhorn_nodes=replace(facts.longhorn_nodes, value=tuple(nodes.values())),
        longhorn_replicas=replace(facts.longhorn_replicas, value=tuple(replicas)),
    )


def _take_room(nodes: Iterable[LonghornNode], needed: DiskRoom) -> LonghornNode | None:
    """Return the node with the roomiest disk that fits a replica, as it would be afterwards."""
    fitting = []
    for node in nodes:
        disks = _list_room(node) if node.ready is True and node.schedulable else ()
        for position, disk in enumerate(disks):
            writable = disk.writable_bytes - needed.writable_bytes
            left = DiskRoom(writable, disk.unpromised_bytes - needed.unpromised_bytes)
            if left.writable_bytes >= 0 and left.unpromised_bytes >= 0:
                after = replace(node, room=(*disks[:position], left, *disks[position + 1 :]))
                fitting.append((left.unpromised_bytes, after))
    return max(fitting, key=itemgetter(0))[1] if fitting else None


def _list_room(node: LonghornNode) -> tuple[DiskRoom, ...]:
    if isinstance(node.room, Missing):  # older snapshots only have a node's totals
        free = min(node.available_bytes, node.capacity_bytes - node.scheduled_bytes)
        return (DiskRoom(free, free),)
    return node.room
