"""Which PersistentVolume in Git each claim in Git gets. In a cluster, the claim says so."""

from collections.abc import Container, Iterable, Sequence

from kubefolio.facts.base import Missing
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.storage import Volume, VolumeClaim


def bind_declared_claims(applications: Sequence[DeclaredApplication], cluster: object) -> dict[VolumeClaim, Volume]:
    """Return the volume of each claim in one cluster: by `volumeName`, by `claimRef`, or else by class and size."""
    rendered = [(each, each.details[each.clusters.index(cluster)]) for each in applications if each.details]
    volumes = {volume.name: volume for _, manifests in rendered for volume in manifests.volumes}
    if not volumes:
        return {}
    reserved = {
        (namespace, claim): volume for _, manifests in rendered for volume, namespace, claim in manifests.claim_refs
    }
    bound = {}
    unbound = {}
    for application, manifests in rendered:
        for claim in application.claims:
            name = claim.volume or reserved.get((claim.namespace, claim.name))
            if not name:
                unbound[claim] = manifests.volumes
            elif name in volumes:
                bound[claim] = volumes[name]

    taken = {*reserved.values(), *(volume.name for volume in bound.values())}
    for claim in sorted(unbound, key=lambda claim: -_read_size(claim.requested_bytes)):
        free = (volume for volume in volumes.values() if volume.name not in taken)
        if volume := _match(claim, free, beside=unbound[claim]):
            bound[claim] = volume
            taken.add(volume.name)
    return bound


def _match(claim: VolumeClaim, free: Iterable[Volume], beside: Container[Volume]) -> Volume | None:
    """Return the smallest volume of a claim's class that's large enough, as Kubernetes does.

    Those `beside` the claim, in its own application, come first: they're the ones that its selector would choose.
    """
    if not claim.storage_class:  # it gets the default class
        return None
    storage_class = "" if claim.storage_class == "-" else claim.storage_class
    needed = _read_size(claim.requested_bytes)
    in_class = (volume for volume in free if volume.storage_class == storage_class)
    fitting = [volume for volume in in_class if _read_size(volume.capacity_bytes) >= needed]
    return min(fitting, key=lambda volume: (volume not in beside, _read_size(volume.capacity_bytes)), default=None)


def _read_size(size: int | Missing) -> int:
    return 0 if isinstance(size, Missing) else size
