"""List the containers of workloads and custom resources."""

from collections.abc import Sequence
from typing import NamedTuple

from kubefolio.sources.gitops.images import pod_specs, read_image
from kubefolio.sources.gitops.operated import (
    find_operator,
    name_operated_image,
    read_own_pod,
)
from kubefolio.sources.gitops.repository import (
    Build,
    Obj,
    mappings,
    string,
)

LONG_RUNNING = frozenset({"Deployment", "StatefulSet", "DaemonSet", "Rollout", "ReplicaSet", "ReplicationController"})
SHORT_LIVED = frozenset({"CronJob", "Job", "Pod"})


class Container(NamedTuple):
    """An image, and where it runs."""

    image: str
    workload: str = ""
    name: str = ""
    is_job: bool = False


def list_containers(objects: Sequence[Obj], kinds: frozenset[str]) -> list[Container]:
    """Return the containers of the objects of these kinds, without hooks."""
    containers = []
    for obj in objects:
        is_hook = obj.annotations.keys() & {"helm.sh/hook", "argocd.argoproj.io/hook"}
        if obj.kind not in kinds or is_hook:
            continue
        for spec in pod_specs(obj):
            for container in mappings(spec.get("containers")):
                image = read_image(container.get("image"))
                containers.append(Container(image, obj.name, string(container.get("name")), obj.kind in SHORT_LIVED))
    return containers


def has_lasting_workloads(build: Build) -> bool:
    """Return whether a build's manifests have containers other than those of jobs and operators."""
    return bool(list_containers(build.objects, LONG_RUNNING))


def list_operated_containers(objects: Sequence[Obj]) -> list[Container]:
    """Return the containers that known operators run, and those in the pod templates of custom resources."""
    operated = [Container(read_image(name_operated_image(obj)), obj.name) for obj in objects if find_operator(obj)]
    custom_kinds = frozenset(obj.kind for obj in objects if read_own_pod(obj)) - LONG_RUNNING
    return operated + list_containers(objects, custom_kinds)
