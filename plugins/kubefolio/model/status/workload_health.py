"""The health of one part of an application: a workload, an operator's custom resource, or a bare pod."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import get_args

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Pod, Workload
from kubefolio.integrations.shared.evidence import Reference
from kubefolio.integrations.shared.running import HealthState, PodOwner
from kubefolio.model.ownership import key_of
from kubefolio.model.selection import index_pods
from kubefolio.model.status.recurring import is_evicted_repeatedly, is_in_crash_loop, is_overdue
from kubefolio.support.frozen import frozen

STARTING = frozenset({"", "ContainerCreating", "PodInitializing", "SchedulingGated"})
"""Normal reasons for a pod that isn't ready."""
TIME_TO_START = timedelta(minutes=10)
"""How long a pod may take to start and not count as failed: the default of `progressDeadlineSeconds`."""
POD_FAILURES: Mapping[str, HealthState] = {
    "CrashLoopBackOff": "crashing",
    "Error": "crashing",
    "OOMKilled": "crashing",
    "ErrImageNeverPull": "no-image",
    "ErrImagePull": "no-image",
    "ImageInspectError": "no-image",
    "ImagePullBackOff": "no-image",
    "InvalidImageName": "no-image",
    "RegistryUnavailable": "no-image",
    "SignatureValidationFailed": "no-image",
    "ContainerCannotRun": "cannot-start",
    "CreateContainerConfigError": "cannot-start",
    "CreateContainerError": "cannot-start",
    "PostStartHookError": "cannot-start",
    "PreCreateHookError": "cannot-start",
    "PreStartHookError": "cannot-start",
    "RunContainerError": "cannot-start",
    "StartError": "cannot-start",
}
"""The health state for each failure reason in a pod's status."""
_RANKS = {state: rank for rank, state in enumerate(get_args(HealthState))}


@frozen
class PartHealth:
    """The health of one workload, pod or other object of an application."""

    state: HealthState
    subject: Reference
    pod: Pod | None = None
    """The pod that explains a failure."""
    ready: int = 0
    desired: int = 0
    serving: int = 0
    """The ready pods that can be relied on: not on a node that's down, between two crashes, or being deleted."""

    @property
    def rank(self) -> tuple[int, int]:
        """Return a sort key that puts an application's worst part first: by state, then by the most restarts."""
        return (_RANKS[self.state], -self.pod.restarts if self.pod else 0)


def judge_replicas(owner: Workload | PodOwner, facts: FactSet) -> PartHealth:
    """Return the health of something that keeps a number of pods running, such as a Deployment."""
    pods = index_pods(facts).get((owner.kind, owner.namespace, owner.name), ())
    keeps_being_evicted = is_evicted_repeatedly(pods, facts.pods.origin.observed_at)
    pods = tuple(pod for pod in pods if not pod.is_finished)
    ready = owner.ready
    if owner.progress == "unreported":
        ready = max(ready, sum(pod.ready for pod in pods))
    if ready >= owner.desired:  # those that are being deleted have been replaced
        pods = tuple(pod for pod in pods if pod.is_terminating is not True)
    worst = _find_worst(pods, facts)
    state = _choose_state(owner, ready, worst.state if worst else None, facts)
    if keeps_being_evicted and _RANKS["evicted"] < _RANKS[state]:
        state = "evicted"
    subject = Reference.to(owner.kind, owner)
    serving = _count_serving(owner, pods, facts)
    return PartHealth(state, subject, worst.pod if worst else None, ready, owner.desired, serving)


def _count_serving(owner: Workload | PodOwner, pods: Sequence[Pod], facts: FactSet) -> int:
    if isinstance(owner, PodOwner) and owner.is_failing:
        return 0
    if not pods:
        return owner.ready
    return sum(pod.is_terminating is not True and _find_pod_state(pod, facts) == "healthy" for pod in pods)


def _choose_state(owner: Workload | PodOwner, ready: int, of_pods: HealthState | None, facts: FactSet) -> HealthState:
    has_failing_pod = of_pods not in (None, "starting")
    if not owner.desired and not has_failing_pod:
        return "stopped"
    pods_explain_failure = of_pods == "node-down" or (has_failing_pod and not ready)
    if owner.progress == "failed" and not pods_explain_failure:
        return "update-failed"
    if of_pods and has_failing_pod:
        return of_pods
    if isinstance(owner, PodOwner) and owner.is_failing:
        return "degraded"
    if owner.progress == "updating":
        return "updating" if ready else "starting"
    return _judge_count(owner, ready, is_starting=of_pods == "starting" or _is_recent(_created_at(owner), facts))


def _judge_count(owner: Workload | PodOwner, ready: int, *, is_starting: bool) -> HealthState:
    if ready < owner.desired:
        return "starting" if is_starting else "unavailable"
    return "paused" if owner.progress == "paused" else "healthy"


def _created_at(owner: Workload | PodOwner) -> datetime | None:
    return owner.created_at if isinstance(owner, Workload) else None


def judge_job(job: Workload, facts: FactSet) -> PartHealth:
    """Return a Job's health. A pod that failed doesn't count while the Job tries again."""
    subject = Reference.to(job.kind, job)
    pods = index_pods(facts).get(key_of(job), ())
    last = find_latest(pods)
    failed_pod = last if last and last.phase == "Failed" else None
    if job.progress == "failed":
        return PartHealth("run-failed", subject, failed_pod)
    if job.progress == "done" or job.ready >= job.desired:
        return PartHealth("completed", subject)
    if job.suspended is True or job.progress == "paused":
        return PartHealth("suspended", subject)
    if failed_pod and job.progress != "updating":
        return PartHealth("run-failed", subject, failed_pod)
    worst = _find_worst([pod for pod in pods if not pod.is_finished], facts)
    if worst and worst.pod:
        is_only_unready = worst.state == "unavailable" and worst.pod.phase != "Pending"
        if not is_only_unready:  # a Job's pod needn't get ready, but it has to start
            return replace(worst, subject=subject)
    return PartHealth("running", subject)


def judge_cron_job(
    cron_job: Workload, jobs: Sequence[Workload], loose_pods: Sequence[Pod], facts: FactSet
) -> PartHealth:
    """Return a CronJob's health: by its last run, unless several schedules have passed without a success."""
    last = _judge_last_run(cron_job, jobs, loose_pods, facts)
    completed = [job for job in jobs if judge_job(job, facts).state == "completed"]
    is_unexplained = last.state != "suspended" and _RANKS["overdue"] < last.rank[0]
    if is_unexplained and is_overdue(cron_job, completed, facts.cron_jobs.origin.observed_at):
        return PartHealth("overdue", last.subject)
    return last


def _judge_last_run(
    cron_job: Workload, jobs: Sequence[Workload], loose_pods: Sequence[Pod], facts: FactSet
) -> PartHealth:
    """Return the health of a CronJob's last run that ended or is stuck; by its pods if its Jobs weren't read."""
    subject = Reference.to(cron_job.kind, cron_job)
    if cron_job.suspended is True:
        return PartHealth("suspended", subject)
    if cron_job.progress == "done":  # the Jobs that succeeded may have been deleted, and older ones kept
        return PartHealth("completed", subject)
    runs = (judge_job(job, facts) for job in sort_latest_first(jobs))
    last = next((run for run in runs if run.state not in ("running", "suspended")), None)
    if not jobs and (pod := find_latest([pod for pod in loose_pods if _is_run_of(pod, cron_job)])):
        last = judge_pod(pod, facts)
    if cron_job.progress == "failed":
        return PartHealth("run-failed", subject, last.pod if last else None)
    if last:
        return replace(last, subject=subject)
    return PartHealth("scheduled", subject)


def _is_run_of(pod: Pod, cron_job: Workload) -> bool:
    return pod.owner is not None and pod.owner.kind == "Job" and pod.owner.name.rpartition("-")[0] == cron_job.name


def judge_pod(pod: Pod, facts: FactSet) -> PartHealth:
    """Return a pod's health, such as `healthy`, `starting` or `crashing`."""
    if pod.is_finished:
        state: HealthState = "run-failed" if pod.phase == "Failed" else "completed"
    else:
        state = _find_pod_state(pod, facts)
    fails = state not in ("healthy", "starting", "completed")
    return PartHealth(state, Reference.to("Pod", pod), pod if fails else None)


def _find_pod_state(pod: Pod, facts: FactSet) -> HealthState:
    if pod.node in list_nodes_down(facts):  # what the pod reports is out of date
        return "node-down"
    if pod.is_terminating is not True and is_in_crash_loop(pod, facts.pods.origin.observed_at):
        return "crashing"
    if pod.ready:
        return "healthy"
    if pod.is_terminating is True:  # its successor comes next
        return "starting"
    if pod.reason in POD_FAILURES:
        return POD_FAILURES[pod.reason]
    if _is_recent(pod.started_at or pod.created_at, facts) and pod.reason in (*STARTING, "Unschedulable"):
        return "starting"  # an autoscaler may be adding a node
    return "unschedulable" if pod.reason == "Unschedulable" else "unavailable"


def _find_worst(pods: Sequence[Pod], facts: FactSet) -> PartHealth | None:
    """Return the health of the pod that's in the worst state; None if all are healthy."""
    troubled = [judge_pod(pod, facts) for pod in pods if _find_pod_state(pod, facts) != "healthy"]
    return min(troubled, key=lambda part: part.rank, default=None)


def _is_recent(moment: datetime | Missing | None, facts: FactSet) -> bool:
    now = facts.pods.origin.observed_at
    return isinstance(moment, datetime) and now is not None and now - moment < TIME_TO_START


@once
def list_nodes_down(facts: FactSet) -> frozenset[str]:
    """Return the nodes that aren't ready, or have stopped reporting."""
    return frozenset(node.name for node in seen(facts.nodes) if node.is_down)


def find_latest(pods: Sequence[Pod]) -> Pod | None:
    """Return the pod that started last."""
    return max(pods, key=lambda pod: (pod.started_at is not None, pod.started_at, pod.name), default=None)


def sort_latest_first(jobs: Sequence[Workload]) -> list[Workload]:
    """Return Jobs sorted by creation time, the newest first."""
    return sorted(jobs, key=lambda job: (job.created_at is not None, job.created_at, job.name), reverse=True)
