"""Mark an application's version and sync status as incomplete if some of its pods or workloads weren't read."""

from dataclasses import replace
from typing import TypeVar

from kubefolio.facts.base import Cause
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import NEWER_KINDS, find_gap, pick
from kubefolio.facts.merge import APPLICATION_FIELDS, WORKLOAD_FIELDS
from kubefolio.integrations import KINDS
from kubefolio.model.draft import Draft
from kubefolio.model.status.drift import Comparison
from kubefolio.model.verdict import NotKnown, Shown
from kubefolio.model.version import Version

T = TypeVar("T", Version, Comparison)

_TOLERATED: set[Cause] = {*NEWER_KINDS, "not-configured"}  # Git alone gives versions, too
_LONG_RUNNING = {kind.name: kind.field for kind in KINDS if kind.field in WORKLOAD_FIELDS and "Job" not in kind.name}


def qualify(verdict: Shown[T] | NotKnown, draft: Draft, facts: FactSet) -> Shown[T] | NotKnown:
    """Return a version or sync verdict, with `unread` set to the reason if some pods or workloads weren't read."""
    inputs = pick(facts, ("pods", *WORKLOAD_FIELDS, *APPLICATION_FIELDS))
    gap = find_gap(*inputs, namespace=draft.namespace, tolerate=_TOLERATED)
    if gap is None or isinstance(verdict, NotKnown):
        return verdict
    return Shown(replace(verdict.value, unread=gap), verdict.evidence)


def qualify_version(verdict: Shown[Version] | NotKnown, draft: Draft, facts: FactSet) -> Shown[Version] | NotKnown:
    """Return the version verdict, or NotKnown if the application has workloads of a kind that wasn't read.

    If only its StatefulSet was read and not its Deployment, the version found could be that of its Redis.
    """
    kinds = {child.kind for child in draft.gitops.objects} if draft.gitops else set()
    fields = tuple(field for kind, field in _LONG_RUNNING.items() if kind in kinds)
    if draft.images and (gap := find_gap(*pick(facts, fields), namespace=draft.namespace, tolerate=_TOLERATED)):
        return NotKnown(gap)
    return qualify(verdict, draft, facts)
