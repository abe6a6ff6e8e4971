"""How far a workload's controller has got, by the rules of `kubectl rollout status`.

Whether its pods are ready is another question, which `model.status.workload_health` answers.
"""

from datetime import datetime

import msgspec

from kubefolio.facts.workloads import Progress
from kubefolio.integrations.shared.common import ConditionWire, find_condition
from kubefolio.integrations.shared.decode import Wire, convert


class _RollingUpdateWire(Wire):
    partition: int = 0


class _StrategyWire(Wire):
    type: str = ""
    rolling_update: _RollingUpdateWire | None = None


class ReplicaStatusWire(Wire):
    """The status that Deployments, StatefulSets and their likes have in common."""

    replicas: int = 0
    updated_replicas: int = 0
    ready_replicas: int = 0
    available_replicas: int | None = None
    conditions: list[ConditionWire] | None = None

    @property
    def is_warming_up(self) -> bool:
        """Whether a pod is ready, but not yet for `minReadySeconds`."""
        return (self.available_replicas or 0) < self.ready_replicas


class _StatusWire(ReplicaStatusWire):
    observed_generation: int = 0


class _DaemonStatusWire(Wire):
    observed_generation: int = 0
    desired_number_scheduled: int = 0
    current_number_scheduled: int = 0
    updated_number_scheduled: int = 0
    number_ready: int = 0
    number_available: int = 0


def _of_deployment(generation: int | None, status: _StatusWire | None, paused: bool | None) -> Progress:  # noqa: FBT001
    if paused:
        return "paused"
    if not status or not (status.observed_generation or status.replicas):
        return "unreported"
    if status.observed_generation < (generation or 0):
        return "updating"
    progressing = find_condition(status.conditions, "Progressing")
    if progressing.reason in ("ProgressDeadlineExceeded", "ReplicaSetCreateError"):
        return "failed"
    has_old_pods = status.replicas > status.updated_replicas
    is_under_way = progressing.reason in ("NewReplicaSetCreated", "FoundNewReplicaSet", "ReplicaSetUpdated")
    return "updating" if has_old_pods or is_under_way or status.is_warming_up else "done"


def _of_stateful_set(generation: int | None, status: _StatusWire | None, strategy: _StrategyWire | None) -> Progress:
    if not status or not (status.observed_generation or status.replicas):
        return "unreported"
    if status.observed_generation < (generation or 0):
        return "updating"
    strategy = strategy or _StrategyWire()
    if strategy.type == "OnDelete":
        return "done"
    held_back = strategy.rolling_update.partition if strategy.rolling_update else 0
    return "updating" if status.updated_replicas < status.replicas - held_back else "done"


def _of_daemon_set(generation: int | None, status: _DaemonStatusWire | None, strategy: str | None) -> Progress:
    if not status or not (status.observed_generation or status.current_number_scheduled):
        return "unreported"
    if status.observed_generation < (generation or 0):
        return "updating"
    if strategy == "OnDelete":
        return "done"
    has_old_pods = status.updated_number_scheduled < status.current_number_scheduled
    return "updating" if has_old_pods or status.number_available < status.number_ready else "done"


def _of_job(conditions: list[ConditionWire] | None, started_at: datetime | None) -> Progress:
    reached = {condition.type for condition in conditions or () if condition.status == "True"}
    if reached & {"Failed", "FailureTarget"}:
        return "failed"
    if reached & {"Complete", "SuccessCriteriaMet"}:
        return "done"
    if "Suspended" in reached:
        return "paused"
    return "updating" if started_at else "unreported"


def _of_cron_job(
    active: list[msgspec.Raw] | None, scheduled_at: datetime | None, succeeded_at: datetime | None
) -> Progress:
    if active:
        return "updating"
    if not scheduled_at or not succeeded_at:  # only its Jobs can tell; old servers don't record a success
        return "unreported"
    return "failed" if succeeded_at < scheduled_at else "done"


def _count_ready(status: _StatusWire | None) -> int:
    return status.ready_replicas if status else 0


def _count_ready_daemons(status: _DaemonStatusWire | None) -> int:
    return status.number_ready if status else 0


def _count_desired_daemons(status: _DaemonStatusWire | None) -> int:
    return status.desired_number_scheduled if status else 0


READY_REPLICAS = convert(_count_ready, "status")
READY_DAEMONS = convert(_count_ready_daemons, "status")
DESIRED_DAEMONS = convert(_count_desired_daemons, "status")
OF_DEPLOYMENT = convert(_of_deployment, "metadata.generation", "status", "spec.paused")
OF_STATEFUL_SET = convert(_of_stateful_set, "metadata.generation", "status", "spec.updateStrategy")
OF_DAEMON_SET = convert(_of_daemon_set, "metadata.generation", "status", "spec.updateStrategy.type")
OF_JOB = convert(_of_job, "status.conditions", "status.startTime")
OF_CRON_JOB = convert(_of_cron_job, "status.active", "status.lastScheduleTime", "status.lastSuccessfulTime")
