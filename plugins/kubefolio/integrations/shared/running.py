"""What integrations tell the model about health and delivery, in terms that are the same for every tool."""

from typing import Literal

from kubefolio.facts.base import Missing
from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.workloads import Progress, Tracked
from kubefolio.support.frozen import frozen

HealthState = Literal[
    "node-down",
    "volume-faulted",
    "crashing",
    "no-image",
    "cannot-start",
    "update-failed",
    "unschedulable",
    "unavailable",
    "evicted",
    "run-failed",
    "overdue",
    "missing",
    "degraded",
    "dead-end",
    "updating",
    "starting",
    "waiting",
    "paused",
    "healthy",
    "running",
    "stopped",
    "scheduled",
    "suspended",
    "completed",
]
"""An application is in the first state that one of its parts is in: a stopped part doesn't stop the others."""


class PodOwner(Tracked, frozen=True):
    """An operator's object that runs pods without a workload, such as a database.

    Its kind, namespace and name must be those in its pods' owner references, or the pods aren't matched with it. Name
    the fields that you read in `Integration.pod_owner_fields`, so that the model notices when they're unread.
    """

    kind: str
    desired: int
    ready: int
    progress: Progress
    is_failing: bool = False
    """Whether its operator reports a failure, even if all pods are ready."""


@frozen
class Delivery:
    """What a GitOps controller knows about one of its applications.

    Yield one for every application that was read, even without a status: the model looks each one up, and fails if
    it isn't there.
    """

    application: GitopsApplication
    """With the cluster and the sources that other objects show."""
    state: HealthState | None
    """None if it says nothing about health."""
    watches_health: bool
    """Whether `state` is about the objects as they are now, and not about the last deployment."""
    not_compared: Missing
    """Why its sync status is neither Synced nor OutOfSync, in case it isn't."""
    is_faulty: bool = False
    """Whether it should compare and doesn't, for the reason in `not_compared`. Equal versions then prove nothing."""
