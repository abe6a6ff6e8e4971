"""Where the volumes of a pod can be mounted, and where their data is."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from kubefolio.facts.base import need
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.scheduling import NodeTerms, Reason, recorded
from kubefolio.facts.storage import Volume, VolumeClaim
from kubefolio.integrations import INTEGRATIONS
from kubefolio.integrations.shared.placement import VolumePlace

_PROVIDERS_DISKS = (
    "cinder.csi.openstack.org",
    "csi.hetzner.cloud",
    "csi.proxmox.sinextra.dev",
    "csi.vsphere.vmware.com",
    "disk.csi.azure.com",
    "dobs.csi.digitalocean.com",
    "ebs.csi.aws.com",
    "ebs.csi.eks.amazonaws.com",
    "pd.csi.storage.gke.io",
)
_PROVIDERS_SHARES = ("efs.csi.aws.com", "file.csi.azure.com", "filestore.csi.storage.gke.io")
_APPLIANCES = ("csi.san.synology.com", "csi.trident.netapp.io", "org.democratic-csi.iscsi", "org.democratic-csi.nfs")
_SHARES = ("nfs.csi.k8s.io", "smb.csi.k8s.io")
_SHARE_PORTS = (445, 2049)
_ATTACHED = (*_PROVIDERS_DISKS, "driver.longhorn.io", "rbd.csi.ceph.com")
"""Endings of the names of drivers that attach a volume to a node."""
_NEVER_ATTACHED = (*_PROVIDERS_SHARES, *_SHARES)

ClaimKey = tuple[str, str]


@dataclass(frozen=True, slots=True)
class MountLimit:
    """How a PVC restricts a pod that has to move: the nodes that can mount it, and what may block the move."""

    node_terms: NodeTerms
    obstacle: Reason | None
    released_for: frozenset[str] | None = frozenset()
    """Owner kinds, like StatefulSet, whose pods the storage system deletes from a lost node; None if not known."""


UNKNOWN_MOUNT = MountLimit((), "storage")


def index_mounts(facts: FactSet) -> Mapping[ClaimKey, MountLimit]:
    """Return, for each bound PVC, where it can be mounted and what keeps its pods from moving."""
    releases: dict[str, frozenset[str] | None] = {}
    for integration in INTEGRATIONS:
        releases |= {release.driver: release.owner_kinds for release in integration.list_volume_releases(facts)}
    mounts: dict[ClaimKey, MountLimit] = {}
    for claim, volume in _list_bound(facts):
        node_terms = recorded(volume.rules).node_terms
        released_for = releases.get(volume.driver, frozenset())
        mounts[claim.namespace, claim.name] = MountLimit(node_terms, _find_obstacle(claim, volume), released_for)
    return mounts


def _list_bound(facts: FactSet) -> Iterator[tuple[VolumeClaim, Volume]]:
    volumes = {volume.name: volume for volume in facts.volumes.if_installed}
    for claim in facts.volume_claims.if_installed:
        if claim.volume in volumes:
            yield claim, volumes[claim.volume]


def _find_obstacle(claim: VolumeClaim, volume: Volume) -> Reason | None:
    modes = need(claim.access_modes)
    if volume.is_node_bound is True:
        return "data"
    if "ReadWriteOncePod" in modes:
        return "attached"
    if "ReadWriteMany" in modes or "ReadOnlyMany" in modes:
        return None
    if recorded(volume.rules).is_nfs or volume.driver in _NEVER_ATTACHED:
        return None
    return "attached" if volume.driver.endswith(_ATTACHED) else "storage"


def find_claims(facts: FactSet, *drivers: str) -> set[ClaimKey]:
    """Return the PVCs whose CSI driver's name ends with one of `drivers`."""
    return {(claim.namespace, claim.name) for claim, volume in _list_bound(facts) if volume.driver.endswith(drivers)}


def find_unlocated_claims(facts: FactSet, served_drivers: Iterable[str]) -> set[ClaimKey]:
    """Return the PVCs whose data may be on any node: not local, not external, and not of one of `served_drivers`."""
    located = (*_PROVIDERS_DISKS, *_PROVIDERS_SHARES, *_APPLIANCES, *served_drivers)
    on_servers_elsewhere = () if _has_file_server(facts) else ("", *_SHARES)
    claims: set[ClaimKey] = set()
    for claim, volume in _list_bound(facts):
        if not (
            volume.is_node_bound is True or volume.driver.endswith(located) or volume.driver in on_servers_elsewhere
        ):
            claims.add((claim.namespace, claim.name))
    return claims.difference(_index_places(facts))


def _has_file_server(facts: FactSet) -> bool:
    """Return whether a Service in the cluster serves NFS or SMB, apart from a storage system's per-volume shares."""
    volumes = {place.volume for place in _index_places(facts).values()}
    for service in seen(facts.services):
        serves_files = any(port.port in _SHARE_PORTS for port in service.ports)
        if serves_files and service.selector and service.name not in volumes:
            return True
    return False


@once
def _index_places(facts: FactSet) -> Mapping[ClaimKey, VolumePlace]:
    places: dict[str, VolumePlace] = {}
    for integration in INTEGRATIONS:
        places.update((place.volume, place) for place in integration.list_volume_places(facts))
    claims = facts.volume_claims.if_installed
    return {(claim.namespace, claim.name): places[claim.volume] for claim in claims if claim.volume in places}


def locate_share_managers(facts: FactSet) -> Mapping[ClaimKey, str]:
    """Return the node from which each `ReadWriteMany` claim is served, where the storage system tells."""
    return {claim: place.server for claim, place in _index_places(facts).items() if place.server}


def locate_replicas(facts: FactSet) -> Mapping[ClaimKey, set[str]]:
    """Return the nodes with a healthy replica of each claim, where the storage system tells."""
    ready: set[str] = {node.name for node in facts.nodes.known if node.ready is True}
    return {claim: ready & place.replica_nodes for claim, place in _index_places(facts).items()}
