"""Argo Rollouts: a Rollout is a workload like a Deployment, which updates in steps."""

from collections.abc import Mapping

import msgspec

from kubefolio.facts.workloads import Progress
from kubefolio.integrations.kubernetes.progress import ReplicaStatusWire
from kubefolio.integrations.kubernetes.workloads import workload_kind
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.common import default, find_condition
from kubefolio.integrations.shared.decode import Text, convert

_PHASES: Mapping[str, Progress] = {
    "Healthy": "done",
    "Progressing": "updating",
    "Paused": "paused",
    "Degraded": "failed",
}


class _StatusWire(ReplicaStatusWire):
    phase: str = ""
    observed_generation: str | int = ""
    """A number in a string; before version 0.10, a hash."""
    workload_observed_generation: str = ""
    pause_conditions: list[msgspec.Raw] | None = None


def _read_progress(
    status: _StatusWire | None,
    generation: int | None,
    workload_generation: str | None,
    paused: bool | None,  # noqa: FBT001  # a value of the API
) -> Progress:
    if not status:
        return "unreported"
    observed = str(status.observed_generation)
    if observed.isdecimal() and int(observed) < (generation or 0):
        return "updating"
    if workload_generation and workload_generation != status.workload_observed_generation:
        return "updating"
    return _PHASES.get(status.phase) or _infer_progress(status, paused=bool(paused))


def _infer_progress(status: _StatusWire, *, paused: bool) -> Progress:
    """Return the progress of a Rollout without a phase, which came with version 1.0."""
    is_invalid = find_condition(status.conditions, "InvalidSpec").status == "True"
    if is_invalid or find_condition(status.conditions, "Progressing").status == "False":
        return "failed"
    if paused or status.pause_conditions:
        return "paused"
    return "updating" if status.replicas > status.updated_replicas or status.is_warming_up else "done"


def _count_ready(status: _StatusWire | None) -> int:
    return status.ready_replicas if status else 0


def _name_deployment(kind: str | None, name: str | None) -> Text:
    return Text(name if name and kind == "Deployment" else "")


INTEGRATION = Integration(
    name="Argo Rollouts",
    understood=(
        "Rollouts, which are treated like Deployments. The site shows paused and aborted updates, but not analysis "
        "results."
    ),
    kinds=(
        workload_kind(
            "rollouts",
            "argoproj.io/v1alpha1 Rollout",
            desired=default("spec.replicas", 1),
            ready=convert(_count_ready, "status"),
            progress=convert(
                _read_progress,
                "status",
                "metadata.generation",
                "metadata.annotations[rollout.argoproj.io/workload-generation]",
                "spec.paused",
            ),
            template_from=convert(_name_deployment, "spec.workloadRef.kind", "spec.workloadRef.name"),
        ),
    ),
    added_pod_labels=("rollouts-pod-template-hash",),
)
