"""What `model.failure.ceph` had in 1.1.0."""

from kubefolio.integrations.rook_ceph import DRIVER
from kubefolio.model.failure.daemons import AT_RISK
from kubefolio.model.failure.daemons import StorageDaemons as Ceph

__all__ = ["AT_RISK", "DRIVER", "Ceph"]
