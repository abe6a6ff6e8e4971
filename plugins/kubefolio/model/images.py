"""The images that an application's pods run, which aren't those of its templates until an update has finished."""

from collections.abc import Iterator, Sequence

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.image import parse_image
from kubefolio.facts.workloads import Pod, Workload
from kubefolio.integrations.shared.evidence import Reference
from kubefolio.model.draft import Draft, RunningImage
from kubefolio.model.ownership import key_of
from kubefolio.model.selection import index_pods


def list_running_images(draft: Draft, facts: FactSet) -> tuple[RunningImage, ...]:
    """Return the images of the main containers of an application's workloads; without workloads, of its pods."""
    images: list[RunningImage] = []
    for workload in sorted(draft.workloads, key=_rank):
        images.extend(_list_of_workload(workload, index_pods(facts).get(key_of(workload), ())))
    if images:
        return tuple(images)
    for pod in sorted(draft.pods, key=lambda pod: (pod.is_finished, not pod.ready)):
        subject = Reference.to("Pod", pod)
        images.extend(RunningImage(image, image, subject, pod.phase == "Pending") for image, _digest in pod.images)
    return tuple(images)


def _rank(workload: Workload) -> tuple[bool, bool]:
    """Return a sort key: workloads with replicas first, and Jobs last, as a Job keeps the image that it once ran."""
    return (workload.kind == "Job", not workload.desired)


def _list_of_workload(workload: Workload, pods: Sequence[Pod]) -> Iterator[RunningImage]:
    pods = [pod for pod in pods if not pod.is_finished and pod.is_terminating is not True]
    serving = [pod for pod in pods if pod.ready] or [pod for pod in pods if pod.phase == "Running"]
    variants = {pod.images: pod for pod in serving}.values()  # most replicas run the same
    for position, container in enumerate(workload.containers):
        others = (_find_other_image(workload, position, pod) for pod in variants)
        image = next(filter(None, others), container.image)
        yield RunningImage(image, container.image, Reference.to(workload.kind, workload), bool(pods) and not serving)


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
