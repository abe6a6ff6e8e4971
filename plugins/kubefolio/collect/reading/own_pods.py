"""The pods that serve the site. A build sees them start, but nobody can read its pages until they have.

While the site's own pods start, the builder counts them as Ready, and records no history.
"""

import os
from datetime import datetime, timedelta

from msgspec.structs import replace

from kubefolio.facts.base import Reading, Untrusted
from kubefolio.facts.delivery import RUNNING_KINDS, GitopsApplication
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Pod, Workload
from kubefolio.model.status.workload_health import STARTING, TIME_TO_START

_TIME_TO_BUILD = timedelta(minutes=3)
"""For this long, another replica that has no failure is taken to be in its first build."""


def finish_own_start(facts: FactSet, now: datetime) -> FactSet | None:
    """Return the facts as they are once this build is served; None unless the site's own pods are starting.

    A new pod only becomes Ready through its first build, so that build sees its own rollout unfinished.
    """
    pods = [pod for pod in seen(facts.pods) if _name_deployment(pod) and not pod.is_finished]
    own_pod = next((pod for pod in pods if pod.name == os.environ.get("HOSTNAME")), None)
    if own_pod is None:
        return None
    own_deployment = _name_deployment(own_pod)
    replicas = [pod for pod in pods if _name_deployment(pod) == own_deployment]
    is_start_over = own_pod.ready and not any(_is_younger(pod, TIME_TO_START, now) for pod in replicas)
    if is_start_over:
        return None

    staying = [pod for pod in replicas if pod.is_terminating is not True]
    serving = [pod for pod in staying if pod.ready or pod is own_pod or _is_in_first_build(pod, now)]
    has_stuck_replica = serving != staying
    when_served = _mark_ready(facts, serving)
    for deployment in seen(facts.deployments):
        if (deployment.namespace, deployment.name) == own_deployment:
            # While this pod isn't Ready, ProgressDeadlineExceeded may only mean that its first build is slow.
            has_really_failed = own_pod.ready and deployment.progress == "failed"
            has_trouble = has_stuck_replica or has_really_failed
            when_served = _finish_rollout(when_served, deployment, len(serving), has_trouble=has_trouble)
    is_starting = when_served is not facts or _is_rolling_out(replicas, own_pod)
    return when_served if is_starting else None


def _mark_ready(facts: FactSet, pods: list[Pod]) -> FactSet:
    """Return facts in which these pods are Running and Ready; the same object if they already are."""
    for pod in pods:
        started = replace(pod, ready=True, phase=Untrusted("Running"), reason=Untrusted(""))
        facts = _exchange(facts, "pods", pod, started)
    return facts


def _is_rolling_out(replicas: list[Pod], own_pod: Pod) -> bool:
    """Return whether a replica is terminating, belongs to another ReplicaSet, or isn't Ready."""
    return any(pod.is_terminating is True or pod.owner != own_pod.owner or not pod.ready for pod in replicas)


def _finish_rollout(facts: FactSet, deployment: Workload, ready: int, *, has_trouble: bool) -> FactSet:
    """Return facts in which the site's Deployment has `ready` pods, as it will once this build is served.

    If that completes the rollout, it's marked as done. An Argo CD Application that runs nothing else becomes Healthy,
    since this rollout was what held it back. With `has_trouble`, only the count changes, so a real failure shows.
    """
    counted = replace(deployment, ready=min(ready, deployment.desired))
    if has_trouble or ready < deployment.desired or deployment.progress == "paused":
        return _exchange(facts, "deployments", deployment, counted)
    health_during_rollout = "Degraded" if deployment.progress == "failed" else "Progressing"
    for application in seen(facts.argocd_applications):
        if application.health == health_during_rollout and _runs_only(application, deployment):
            healthy = replace(application, health=Untrusted("Healthy"))
            facts = _exchange(facts, "argocd_applications", application, healthy)
    is_under_way = deployment.progress in ("updating", "failed")
    return _exchange(facts, "deployments", deployment, replace(counted, progress="done") if is_under_way else counted)


def _exchange(facts: FactSet, field: str, old: object, new: object) -> FactSet:
    """Return facts with `new` in the place of `old`; the same object if the two are equal."""
    if old == new:
        return facts
    reading = getattr(facts, field)
    exchanged = tuple(new if fact is old else fact for fact in reading.value)
    return replace(facts, **{field: Reading(exchanged, reading.origin)})


def _runs_only(application: GitopsApplication, deployment: Workload) -> bool:
    """Return whether this Deployment is all that an Application runs, so that no other workload affects its health."""
    running = [(child.namespace, child.name) for child in application.objects if child.kind in RUNNING_KINDS]
    return application.is_local and running == [(deployment.namespace, deployment.name)]


def _is_in_first_build(pod: Pod, now: datetime) -> bool:
    """Return whether a replica that isn't Ready is probably building its first site: it's new and hasn't failed."""
    return pod.reason in STARTING and not pod.restarts and _is_younger(pod, _TIME_TO_BUILD, now)


def _is_younger(pod: Pod, age: timedelta, now: datetime) -> bool:
    """Return whether a pod was created less than `age` ago; False if its creation time is unknown."""
    return isinstance(pod.created_at, datetime) and now - pod.created_at < age


def _name_deployment(pod: Pod) -> tuple[str, str] | None:
    """Return the namespace and name of a pod's Deployment; None if no ReplicaSet owns the pod.

    Kubernetes names a ReplicaSet `DEPLOYMENT-HASH`, so the name is there without reading the ReplicaSet.
    """
    if pod.owner is None or pod.owner.kind != "ReplicaSet":
        return None
    return (pod.namespace, pod.owner.name.rpartition("-")[0])
