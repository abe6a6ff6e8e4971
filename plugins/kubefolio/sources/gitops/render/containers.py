"""List the containers of workloads and custom resources."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from kubefolio.facts.image import is_image_of
from kubefolio.facts.software import find_known, plain
from kubefolio.facts.values import mappings, string
from kubefolio.sources.gitops.files.budget import spend_on_values
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder
from kubefolio.sources.gitops.render.images import find_in_values, pod_specs, read_image
from kubefolio.sources.gitops.render.operated import find_operator, name_operated_image, read_own_pod

LONG_RUNNING = frozenset({"Deployment", "StatefulSet", "DaemonSet", "Rollout", "ReplicaSet", "ReplicationController"})
SHORT_LIVED = frozenset({"CronJob", "Job", "Pod"})
_INSTANCE_KIND = re.compile(r"(?:Cluster|Installation|Instance|Server)$")
_OWN_IMAGE_KEY = re.compile(
    r"(?!.*(?:backup|exporter|init|metrics|monitor|proxy|reload|sidecar))(?:\w+\.)?image|", re.IGNORECASE
)
"""Matches the keys of a custom resource's main image, like `image` or `storage.image`, but not `backup.image`."""
_VERSION = re.compile(r"v?\d[\w.+-]*")


class DeclaredContainer(NamedTuple):
    """A container's image and name, with the name of its workload."""

    image: str
    workload: str = ""
    name: str = ""
    is_job: bool = False
    is_sidecar: bool = False
    """Whether it comes after another container in its workload."""


def list_containers(objects: Sequence[Obj], kinds: frozenset[str]) -> list[DeclaredContainer]:
    """Return the containers of the objects of these kinds, without hooks."""
    containers = []
    for obj in objects:
        is_hook = obj.annotations.keys() & {"helm.sh/hook", "argocd.argoproj.io/hook"}
        if obj.kind not in kinds or is_hook:
            continue
        is_job = obj.kind in SHORT_LIVED
        for spec in pod_specs(obj):
            for position, container in enumerate(mappings(spec.get("containers"))):
                image = read_image(container.get("image"))
                name = string(container.get("name"))
                containers.append(DeclaredContainer(image, obj.name, name, is_job, is_sidecar=position > 0))
    return containers


def has_lasting_workloads(build: RenderedFolder) -> bool:
    """Return whether rendered manifests have a long-running workload, such as a Deployment, that is no hook."""
    return bool(list_containers(build.objects, LONG_RUNNING))


def list_operated_containers(objects: Sequence[Obj]) -> list[DeclaredContainer]:
    """Return the containers that known operators run, and those in the pod templates of custom resources."""
    operated = [
        DeclaredContainer(read_image(name_operated_image(obj)), obj.name) for obj in objects if find_operator(obj)
    ]
    custom_kinds = frozenset(obj.kind for obj in objects if read_own_pod(obj)) - LONG_RUNNING
    told = [DeclaredContainer(image, obj.name) for obj in objects for image in _list_product_images(obj)]
    return operated + told + list_containers(objects, custom_kinds)


def name_subject(obj: Obj) -> str:
    """Return the software that an unknown custom resource stands for, from its kind: `neo4j` for Neo4jCluster."""
    return plain(_INSTANCE_KIND.sub("", obj.kind)) if "." in obj.group and not find_operator(obj) else ""


def _list_product_images(obj: Obj) -> set[str]:
    """Return a custom resource's versioned images, if both its kind and its API group name the same known software."""
    subject = name_subject(obj)
    software = subject and (find_known(obj.kind) or find_known(subject))
    if not software or not software.images:
        return set()
    if obj.is_delivery or plain(software.id) not in plain(obj.group):
        return set()
    spend_on_values(obj.spec)
    written = [image for image in find_in_values(obj.spec) if image.tag]
    named = {image.reference for image in written if is_image_of(image.name, *software.images)}
    tags = {image.tag for image in written if not image.name and _OWN_IMAGE_KEY.fullmatch(".".join(image.path))}
    if _VERSION.fullmatch(version := string(obj.spec.get("version"))):
        tags = {version}
    return named or {f"{software.images[0]}:{tag}" for tag in tags}
