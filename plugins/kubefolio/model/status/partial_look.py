"""Mark an application's version and sync status as incomplete if some of its pods or workloads weren't read."""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import replace

from kubefolio.facts.base import Cause, Missing, Reading
from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.gaps import NEWER_KINDS, find_gap, list_skipped, pick
from kubefolio.facts.image import parse_image
from kubefolio.facts.kinship import is_companion
from kubefolio.facts.merge import APPLICATION_FIELDS, WORKLOAD_FIELDS, seen
from kubefolio.integrations import KINDS
from kubefolio.model.draft import Draft
from kubefolio.model.ownership import key_of
from kubefolio.model.selection import index_pods
from kubefolio.model.status.drift import Comparison
from kubefolio.model.verdict import NotKnown, Shown
from kubefolio.model.version import Version

_TOLERATED: set[Cause] = {*NEWER_KINDS, "not-configured"}  # Git alone gives versions, too
_WORKLOADS = {kind.name: kind.field for kind in KINDS if kind.field in WORKLOAD_FIELDS}


def qualify[T: (Version, Comparison)](
    verdict: Shown[T] | NotKnown, draft: Draft, facts: FactSet
) -> Shown[T] | NotKnown:
    """Return a version or sync verdict, with `unread` set to the reason if some pods or workloads weren't read."""
    inputs = pick(facts, ("pods", *WORKLOAD_FIELDS, *APPLICATION_FIELDS))
    gap = find_gap(*inputs, namespace=draft.namespace, tolerate=_TOLERATED)
    if gap is None or isinstance(verdict, NotKnown):
        return verdict
    return Shown(replace(verdict.value, unread=gap), verdict.evidence)


def find_unread_workload(namespace: str, gitops: GitopsApplication | None, facts: FactSet) -> Missing | None:
    """Return why an application may have a workload that wasn't read; None if nothing points to one."""
    gaps = {kind: gap for kind, reading in _list_incomplete_kinds(facts) if (gap := reading.gap(namespace))}
    if not gaps:
        return None
    if gitops and gitops.objects:
        kinds: set[str] = {child.kind for child in gitops.objects}
    elif not facts.pods.gap(namespace):
        kinds = _index_unread_kinds(facts).get(namespace, set())
    else:
        kinds = set(gaps)
    return next((gap for kind, gap in gaps.items() if kind in kinds), None)


@once
def _list_incomplete_kinds(facts: FactSet) -> list[tuple[str, Reading[object]]]:
    readings = ((kind, getattr(facts, field)) for kind, field in _WORKLOADS.items())
    return [(kind, reading) for kind, reading in readings if find_gap(reading, tolerate=_TOLERATED)]


def _has_only_companions(draft: Draft) -> bool:
    return all(is_companion(parse_image(running.image).name, draft.name) for running in draft.images)


@once
def _index_unread_kinds(facts: FactSet) -> Mapping[str, set[str]]:
    """Return, by namespace, the kinds of the workloads that were skipped, or only show as owners of pods and Jobs."""
    owners = {*index_pods(facts)}
    owners.update((job.owner.kind, job.namespace, job.owner.name) for job in seen(facts.jobs) if job.owner)
    skipped = list_skipped(facts)
    for kind, field in _WORKLOADS.items():
        owners.update((kind, item.namespace, item.name) for item in skipped.get(field, ()))
    kinds = defaultdict[str, set[str]](set)
    for kind, namespace, _ in owners.difference(map(key_of, seen(*pick(facts, WORKLOAD_FIELDS)))):
        kinds[namespace].add(kind)
        if kind == "Deployment":  # a pod only names its ReplicaSet
            kinds[namespace].add("Rollout")
    return kinds


def qualify_version(verdict: Shown[Version] | NotKnown, draft: Draft, facts: FactSet) -> Shown[Version] | NotKnown:
    """Return the version verdict, or NotKnown if the application has an unread workload that may be its main one.

    If only its StatefulSet was read and not its Deployment, the version found could be that of its Redis.
    """
    kinds = {child.kind for child in draft.gitops.objects} if draft.gitops else set()
    fields = tuple(field for kind, field in _WORKLOADS.items() if kind in kinds and "Job" not in kind)
    gap = find_gap(*pick(facts, fields), namespace=draft.namespace, tolerate=_TOLERATED)
    if not gap and _list_incomplete_kinds(facts) and _has_only_companions(draft):
        gap = find_unread_workload(draft.namespace, draft.gitops, facts)
    if gap and draft.images:
        return NotKnown(gap)
    return qualify(verdict, draft, facts)
