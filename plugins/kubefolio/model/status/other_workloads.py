"""The failures of workloads that belong to no application.

The distribution installs some of those, such as DNS and the network plugin, and a person applies others by hand. They
aren't listed while they work, so that a failure changes no count of applications.
"""

from collections.abc import Iterator

from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Pod, Workload
from kubefolio.integrations import INTEGRATIONS
from kubefolio.integrations.shared.running import PodOwner
from kubefolio.model.applications import list_with_apart
from kubefolio.model.ownership import Key, key_of
from kubefolio.model.selection import index_pods
from kubefolio.model.status.health import Health
from kubefolio.model.status.workload_health import (
    POD_FAILURES,
    PartHealth,
    judge_cron_job,
    judge_job,
    judge_pod,
    judge_replicas,
)
from kubefolio.model.verdict import Shown
from kubefolio.model.zones import has_only_git


@once
def list_other_failures(facts: FactSet) -> tuple[Health, ...]:
    """Return the health of each failing workload that no application has, the worst first.

    Raise NotReadError if the applications aren't known.
    """
    if has_only_git(facts):
        return ()
    listed = _list_keys_of_applications(facts)
    judged = [Health((part,), is_serving=part.serving > 0) for part in _judge_unlisted(facts, listed)]
    failing = [health for health in judged if health.status == "Degraded"]
    return tuple(sorted(failing, key=lambda health: (health.is_serving, health.cause.rank)))


def _list_keys_of_applications(facts: FactSet) -> set[Key]:
    """Return the workloads, pods and other objects whose health is that of an application."""
    keys: set[Key] = set()
    for application in list_with_apart(facts):
        keys.update(map(key_of, application.workloads))
        keys.update(("Pod", pod.namespace, pod.name) for pod in application.pods)
        if isinstance(application.health_verdict, Shown):
            subjects = (part.subject for part in application.health_verdict.value.parts)
            keys.update((subject.kind, subject.namespace, subject.name) for subject in subjects)
    return keys


def _judge_unlisted(facts: FactSet, listed: set[Key]) -> Iterator[PartHealth]:
    pods_by_owner = index_pods(facts)

    def is_unlisted(key: Key) -> bool:
        pods = pods_by_owner.get(key, ())
        return key not in listed and not any(("Pod", pod.namespace, pod.name) in listed for pod in pods)

    workloads = seen(facts.deployments, facts.stateful_sets, facts.daemon_sets, facts.rollouts)
    owners: dict[Key, Workload | PodOwner] = {key_of(workload): workload for workload in workloads}
    for integration in INTEGRATIONS:
        owners |= {(owner.kind, owner.namespace, owner.name): owner for owner in integration.list_pod_owners(facts)}
    for key in filter(is_unlisted, owners):
        yield judge_replicas(owners[key], facts)
    for cron_job in seen(facts.cron_jobs):
        if is_unlisted(key_of(cron_job)):
            yield judge_cron_job(cron_job, _list_runs(cron_job, facts), (), facts)
    for job in seen(facts.jobs):
        if not _is_scheduled(job) and is_unlisted(key_of(job)):
            yield from _judge_unfinished(job, facts)
    for key, pods in pods_by_owner.items():
        # A pod without an owner is a leftover, such as one for debugging.
        if key not in owners and key[0] not in ("Pod", "Job") and is_unlisted(key):
            yield from filter(None, (_judge_without_workload(pod, facts) for pod in pods))


def _is_scheduled(job: Workload) -> bool:
    return job.owner is not None and job.owner.kind == "CronJob"


def _list_runs(cron_job: Workload, facts: FactSet) -> list[Workload]:
    nearby = (job for job in seen(facts.jobs) if job.namespace == cron_job.namespace)
    return [job for job in nearby if job.owner and job.owner.name == cron_job.name]


def _judge_unfinished(job: Workload, facts: FactSet) -> Iterator[PartHealth]:
    part = judge_job(job, facts)
    if part.state != "run-failed":
        yield part


def _judge_without_workload(pod: Pod, facts: FactSet) -> PartHealth | None:
    """Return the health of a static pod, or of one whose owner wasn't read; None if it shows no failure of its own."""
    part = judge_pod(pod, facts)
    is_static = pod.owner is not None and pod.owner.kind == "Node"
    # Other owners, such as a CI pipeline, run pods that needn't get ready.
    has_failed = part.state in POD_FAILURES.values() or (is_static and part.state == "unavailable")
    # A pipeline's step that failed isn't restarted, although a sidecar may keep its pod running.
    has_ended = pod.reason in ("Error", "OOMKilled") and not pod.restarts and not is_static
    return part if has_failed and not has_ended else None
