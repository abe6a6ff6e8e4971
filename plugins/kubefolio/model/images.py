"""The images that an application's pods run, which aren't those of its templates until an update has finished."""

from collections.abc import Iterator, Sequence

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.operated import OPERATED
from kubefolio.facts.image import parse_image
from kubefolio.facts.programs import select_deciding
from kubefolio.facts.workloads import Pod, Workload
from kubefolio.integrations.shared.evidence import Reference
from kubefolio.model.draft import Draft, RunningImage
from kubefolio.model.ownership import key_of
from kubefolio.model.selection import index_pods

JOBS = ("Job", "CronJob")
_SINGLE_RUNS = ("Job", "Run", "Runner", "Workflow")
"""Endings of the kinds whose pods come and go, like Tekton's TaskRun."""


def list_running_images(draft: Draft, facts: FactSet) -> tuple[RunningImage, ...]:
    """Return the images of the main containers of an application's workloads; without workloads, of its pods."""
    images: list[RunningImage] = []
    for workload in sorted(draft.workloads, key=_rank):
        images.extend(_list_of_workload(workload, index_pods(facts).get(key_of(workload), ())))
    if images:
        return tuple(images)
    return tuple(_list_of_pods(draft.pods))


def list_deciding_images(draft: Draft) -> tuple[RunningImage, ...]:
    """Return the running images that may say what an application is; `draft.images` must be set."""
    of_workloads = draft.images if draft.workloads else ()
    lasting = [running for running in of_workloads if running.subject.kind not in JOBS]
    jobs = [running for running in of_workloads if running.subject.kind in JOBS]
    operated_pods = _list_operated_pods(draft)
    if not draft.workloads:
        jobs = list(_list_of_pods([pod for pod in draft.pods if not _is_kept_running(pod)]))
    charts = (workload.tracking.chart for workload in draft.workloads)
    deciding = select_deciding(
        [draft.name, *dict.fromkeys(filter(None, charts))],
        lasting=lasting,
        operated=list(_list_of_pods(operated_pods)),
        jobs=jobs,
        has_unseen_program=not operated_pods and _has_operated_object(draft),
    )
    return tuple(deciding)


def _list_operated_pods(draft: Draft) -> list[Pod]:
    """Return the pods that something other than the application's workloads keeps running, such as an operator."""
    owners = {(owner.kind, owner.name) for owner in draft.pod_owners}
    of_known_operators = [pod for pod in draft.pods if pod.owner and (pod.owner.kind, pod.owner.name) in owners]
    return list(filter(_is_kept_running, (*of_known_operators, *draft.loose_pods)))


def _is_kept_running(pod: Pod) -> bool:
    return pod.owner is not None and not pod.is_finished and not pod.owner.kind.endswith(_SINGLE_RUNS)


def has_only_jobs(draft: Draft) -> bool:
    """Return whether nothing but Jobs and CronJobs says what an application is."""
    return bool(draft.images) and all(running.subject.kind in JOBS for running in draft.deciding_images)


def _has_operated_object(draft: Draft) -> bool:
    """Return whether an operator should run pods for an application, even if there's none, as in hibernation."""
    children = draft.gitops.objects if draft.gitops and not (draft.is_part or draft.is_divided) else ()
    return bool(draft.pod_owners) or any((child.group, child.kind) in OPERATED for child in children)


def _list_of_pods(pods: Sequence[Pod]) -> Iterator[RunningImage]:
    for pod in sorted(pods, key=lambda pod: (pod.is_finished, not pod.ready)):
        subject = Reference.to("Pod", pod)
        yield from (RunningImage(image, image, subject, pod.phase == "Pending") for image, _digest in pod.images)


def _rank(workload: Workload) -> tuple[bool, bool]:
    """Return a sort key: workloads with replicas first, and Jobs last, as a Job keeps the image that it once ran."""
    return (workload.kind == "Job", not workload.desired)


def _list_of_workload(workload: Workload, pods: Sequence[Pod]) -> Iterator[RunningImage]:
    pods = [pod for pod in pods if not pod.is_finished and pod.is_terminating is not True]
    serving = [pod for pod in pods if pod.ready] or [pod for pod in pods if pod.phase == "Running"]
    variants = {pod.images: pod for pod in serving}.values()  # most replicas run the same
    subject = Reference.to(workload.kind, workload)
    is_pending = bool(pods) and not serving
    for position, container in enumerate(workload.containers):
        others = (_find_other_image(workload, position, pod) for pod in variants)
        image = next(filter(None, others), container.image)
        yield RunningImage(image, container.image, subject, is_pending, is_sidecar=position > 0)


def _find_other_image(workload: Workload, position: int, pod: Pod) -> str:
    """Return the image that a pod runs instead of its template's, as during a rollout; empty if they're the same.

    Admission webhooks add containers, change registries and pin digests, so only names and tags are compared.
    """
    asked = parse_image(workload.containers[position].image)
    in_pod = [image for image, _digest in pod.images]
    namesakes = [image for image in in_pod if parse_image(image).name == asked.name]
    if not namesakes and len(in_pod) == len(workload.containers):
        namesakes = [in_pod[position]]
    if not namesakes or any(parse_image(image).tag in (asked.tag or "latest", "") for image in namesakes):
        return ""
    return namesakes[0]


def list_side_images(draft: Draft) -> Iterator[str]:
    """Yield the images of an application's sidecars, init containers and volumes, and of operators' pods."""
    for workload in draft.workloads:
        yield from (container.image for container in workload.all_containers[len(workload.containers) :])
        if not isinstance(workload.mounted_images, Missing):
            yield from workload.mounted_images
    for pod in draft.pods:
        if pod.tracking is not None and not pod.is_finished:
            yield from (image for image, _digest in pod.images)
