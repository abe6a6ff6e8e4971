"""What the rules of grouping are given, and what they return."""

import re
from collections.abc import Mapping
from typing import Literal

import msgspec

from kubefolio.facts.editions import Name, Public
from kubefolio.facts.kinship import GENERAL_CHARTS, RUNTIMES, is_collection, is_component
from kubefolio.support.frozen import frozen

WORKLOADS = frozenset({"Deployment", "StatefulSet", "DaemonSet", "Rollout", "DeploymentConfig", "CronJob"})
"""A Job or a Pod alone is a task, not an application."""
RELEASE_KINDS = frozenset({"HelmRelease", "Application"})
_KIND_SUFFIX = re.compile(r"-(deployment|deploy|statefulset|daemonset|cronjob)$")
_UNNAMED_RELEASE = "release-name"
"""What `helm template` calls a release by default."""

Bond = Literal["unit", "release", "label", "name", "folder", "use", "namespace", "stated"]
"""Why objects are one application. unit: they're synced together; use: one is the only user of another."""


class MemberKey(msgspec.Struct, frozen=True, order=True):
    """Identifies an object."""

    kind: Public[str]
    namespace: Name[str]
    name: Name[str]


@frozen
class Member:
    """Something that runs: a workload, an operator's object, a chart that wasn't rendered, or a whole application."""

    key: MemberKey
    title: str
    """What it would be called alone."""
    instance: str = ""
    """Its Helm release, or another instance that its labels name."""
    part_of: str = ""
    images: tuple[str, ...] = ()
    is_application: bool = False
    """Whether it's one already, like a HelmRelease. Others can join it, but two of these never join."""
    is_store: bool = False
    """Whether its kind or its chart says that it's a database or a cache."""
    has_service: bool = False
    hosts: frozenset[str] = frozenset()
    uses: frozenset[MemberKey] = frozenset()
    folder: str = ""
    """Only Git knows it, like `file`."""
    file: str = ""


class Group(msgspec.Struct, frozen=True, omit_defaults=True):
    """The members of one application."""

    name: Name[str]
    namespace: Name[str]
    members: Public[tuple[MemberKey, ...]]
    bonds: Public[tuple[Bond, ...]] = ()
    joins: Public[MemberKey | None] = None
    """The application that they belong to, if it's one already."""

    @property
    def is_unit(self) -> bool:
        """Whether it's the application that the Application or the Kustomization itself stands for."""
        return "unit" in self.bonds and self.joins is None


def is_telling(name: str) -> bool:
    """Return whether a name can be that of an application, unlike `worker`, `nginx` or `apps`."""
    return not (is_collection(name) or is_component(name) or name in RUNTIMES or name in GENERAL_CHARTS)


def describe_workload(key: MemberKey, pod_labels: Mapping[str, str], part_of: str, images: tuple[str, ...]) -> Member:
    """Return a workload as a member. Its instance is that of its pods: Argo CD may overwrite its own label."""
    label = pod_labels.get("app", "")
    instance = pod_labels.get("app.kubernetes.io/instance") or pod_labels.get("release", "")
    if instance == _UNNAMED_RELEASE:
        instance = pod_labels.get("app.kubernetes.io/name", "")
    return Member(
        key,
        title=_KIND_SUFFIX.sub("", label if is_telling(label) else key.name).removeprefix(f"{_UNNAMED_RELEASE}-"),
        instance=instance,
        part_of="" if is_collection(part_of) else part_of,
        images=images,
    )
