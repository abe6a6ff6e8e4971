"""What storage systems tell about the nodes that a volume needs."""

from kubefolio.facts.workloads import Workload
from kubefolio.support.frozen import frozen


@frozen
class VolumePlace:
    """Where a storage system keeps and serves one volume."""

    volume: str
    """The name of the PersistentVolume, not of its claim. With another name, it's ignored."""
    replica_nodes: frozenset[str]
    """Those with a healthy replica."""
    server: str = ""
    """The node from which it's shared, if it is."""


@frozen
class VolumeRelease:
    """Which pods a storage system force-deletes on a lost node, so that their volumes can move.

    Yield one for each CSI driver, with its full name. Without one, the model assumes that no pod is force-deleted.
    """

    driver: str
    owner_kinds: frozenset[str] | None
    """None if that wasn't read."""


@frozen
class DaemonGroup:
    """Daemons with one role that serve all volumes of a driver. Each has a Deployment.

    Yield a group for each role, such as Ceph's monitors. The model counts each group's ready pods against `needed`, so
    in a mixed group one role would make up for the loss of another.
    """

    driver: str
    """The ending of its name."""
    deployments: tuple[Workload, ...]
    needed: int
    """With so many left, volumes are sure to be served."""
