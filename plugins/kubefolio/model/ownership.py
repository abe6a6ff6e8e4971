"""Find out which GitOps controller manages an object.

Argo CD lists an Application's objects in its status, and annotates each one with a tracking ID. Flux lists them in the
inventory of a Kustomization, and labels them. What a ResourceSet of Flux Operator generates is managed by whatever
applies that ResourceSet.

Workloads from the owner's files in k3s' `manifests` folder are unmanaged, and not the distribution's.
"""

from collections.abc import Container, Iterable, Iterator, Mapping
from functools import partial

from kubefolio.facts.base import Untrusted
from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import known, known_gitops_applications, known_workloads, seen
from kubefolio.facts.workloads import Pod, Tracked, Workload
from kubefolio.integrations import INTEGRATIONS, KINDS
from kubefolio.integrations.shared.recogniser import Recogniser
from kubefolio.integrations.shared.running import Delivery
from kubefolio.model.makers import Maker, judge_maker
from kubefolio.support.frozen import frozen

Key = tuple[str, str, str]
"""Kind, namespace and name of an object."""

OBJECTS = {kind.field: kind.name for kind in KINDS if issubclass(kind.fact, Tracked) and kind.fact is not Workload}
"""Kinds besides workloads that people create by hand, by their field of FactSet."""

_API_SERVERS_OWN = ("Service", "default", "kubernetes")
_KNOWN_KINDS = frozenset((group, kind.name) for kind in KINDS for group in kind.groups)
"""The kinds that kubefolio reads. A custom resource of any other kind in Git may explain an operator's objects."""


@frozen
class Ownership:
    """The cluster's workloads in three lists: managed by Argo CD or Flux, unmanaged, and undecided."""

    owned: tuple[tuple[Workload, str], ...]
    """The workloads that a GitOps controller manages, each with its Application or Flux object as `kind/name`."""
    unmanaged: tuple[Workload, ...]
    undecided: tuple[Workload, ...] = ()
    """The workloads that may have been created by hand, or by an operator for something in Git."""


@frozen
class Orphan:
    """An object that no GitOps controller manages, and that's not a workload."""

    kind: str
    namespace: Untrusted
    name: Untrusted


class Register:
    """Finds the Argo CD or Flux application that manages an object."""

    def __init__(self, delivered: Iterable[GitopsApplication]) -> None:
        self.listed: dict[Key, GitopsApplication] = {}
        self._doubts: dict[Key, str] = {}
        """Why Git may lack each listed object; empty if any application lists it without a doubt."""
        self._by_mark: dict[tuple[str, str], GitopsApplication] = {}
        self._destinations: set[str] = set()
        """Namespaces that get unknown custom resources, or a release whose objects aren't listed."""
        self._charts: set[str] = set()
        """The names of the Helm releases that k3s installs for HelmChart objects in Git."""
        for application in delivered:
            if application.is_local:
                self._add(application)

    def _add(self, application: GitopsApplication) -> None:
        for child in application.objects:
            key = (child.kind, child.namespace, child.name)
            if not child.doubt or key not in self.listed:
                self.listed[key] = application
                self._doubts[key] = child.doubt
            if child.doubt == "leftover":
                continue
            if (child.group, child.kind) == ("helm.cattle.io", "HelmChart"):
                self._charts.add(child.name)
            is_custom = "." in child.group and not child.group.endswith(".k8s.io")
            if is_custom and (child.group, child.kind) not in _KNOWN_KINDS:
                self._destinations.add(child.namespace)
        if application.kind == "HelmRelease":
            self._destinations.add(application.destination_namespace)
        if application.kind == "Application":
            # A tracking ID has the namespace only if that isn't Argo CD's own.
            self._by_mark["Application", application.name] = application
            self._by_mark["Application", f"{application.namespace}_{application.name}"] = application
        else:
            self._by_mark[application.kind, f"{application.namespace}/{application.name}"] = application

    def owner_of(self, kind: str, item: Tracked) -> GitopsApplication | None:
        """Return the Argo CD or Flux object that lists an object, else the one that the object's metadata names."""
        if listing := self.listed.get((kind, item.namespace, item.name)):
            return listing
        return (
            self._find_by_tracking_id(kind, item)
            or self._by_mark.get(("HelmRelease", item.tracking.flux_helm_release))
            or self._by_mark.get(("Kustomization", item.tracking.flux_kustomization))
        )

    def find_manager(self, kind: str, item: Tracked) -> GitopsApplication | None:
        """Return the Argo CD or Flux object that manages an object.

        Flux's labels don't count if its inventory disagrees. Argo CD also lists leftovers, and copies of its objects.
        """
        if generator := self._find_by_resource_set(item):
            return generator
        owner = self.owner_of(kind, item)
        doubt = self._doubts.get((kind, item.namespace, item.name))
        is_copy = doubt == "uncompared" and item.tracking.argocd_id and not self._find_by_tracking_id(kind, item)
        if owner is None or is_copy or doubt == "leftover":
            return None
        has_inventory = owner.kind == "Kustomization" and owner.objects and owner.last_sync == "succeeded"
        is_left_out = has_inventory and not item.owner and (kind, item.namespace, item.name) not in self.listed
        return None if is_left_out else owner

    def has_chart_of(self, item: Tracked) -> bool:
        """Return whether an object's Helm release comes from a k3s HelmChart that a GitOps controller applies."""
        return item.tracking.helm_release.partition("/")[2] in self._charts

    def may_have_owner_of(self, item: Tracked) -> bool:
        """Return whether an object that an operator created may trace back to a custom resource in Git."""
        if not item.owner or item.tracking.made_by or item.namespace in self._destinations:
            return True
        owners = ((item.owner.kind, namespace, item.owner.name) for namespace in (item.namespace, ""))
        return any(owner in self.listed and self._doubts[owner] != "leftover" for owner in owners)

    def _find_by_resource_set(self, item: Tracked) -> GitopsApplication | None:
        """Return the Argo CD or Flux object that applies the ResourceSet which generated an object."""
        if not item.tracking.flux_resource_set:
            return None
        namespace, _, name = item.tracking.flux_resource_set.partition("/")
        key = ("ResourceSet", namespace, name)
        return None if self._doubts.get(key) == "leftover" else self.listed.get(key)

    def _find_by_tracking_id(self, kind: str, item: Tracked) -> GitopsApplication | None:
        """Return the Application that an Argo CD tracking ID names: `<app>:<group>/<kind>:<namespace>/<name>`."""
        application, _, target = item.tracking.argocd_id.partition(":")
        if target.partition("/")[2] != f"{kind}:{item.namespace}/{item.name}":
            return None  # copied from another object
        return self._by_mark.get(("Application", application))


@once
def index_deliveries(facts: FactSet) -> Mapping[Key, Delivery]:
    """Return the status of each Argo CD Application and Flux object, by its kind, namespace and name."""
    deliveries = {}
    for integration in INTEGRATIONS:
        for delivery in integration.list_deliveries(facts):
            deliveries[identify(delivery.application)] = delivery
    return deliveries


def resolve(facts: FactSet, delivered: Iterable[GitopsApplication]) -> list[GitopsApplication]:
    """Return Argo CD and Flux objects with their destination cluster and their sources' URLs filled in."""
    deliveries = index_deliveries(facts)
    return [deliveries[identify(application)].application for application in delivered]


@once
def _build_register(facts: FactSet) -> Register:
    return Register(resolve(facts, known_gitops_applications(facts)))


@once
def find_managed_workloads(facts: FactSet) -> Ownership:
    """Return which workloads GitOps controllers manage, leaving out what operators and the distribution created."""
    workloads = known_workloads(facts)
    register = _build_register(facts)
    owned = []
    unmanaged = []
    undecided = []
    for workload in workloads:
        if owner := register.find_manager(workload.kind, workload):
            if not workload.owner:  # operators copy their object's labels
                owned.append((workload, f"{owner.kind}/{owner.name}"))
        elif key_of(workload) in _MANUAL.find(facts):
            unmanaged.append(workload)
        elif key_of(workload) in _MAYBE_MANUAL.find(facts):
            undecided.append(workload)
    return Ownership(tuple(owned), tuple(unmanaged), tuple(undecided))


def _list_made_by(wanted: Maker, facts: FactSet) -> Iterator[Key]:
    """Yield the workloads that GitOps doesn't manage and whose creator is `wanted`, such as `operator`.

    An operator's workload has the creator `unknown` if it can't trace back to a custom resource in Git.
    """
    workloads = known_workloads(facts)
    register = _build_register(facts)
    for workload in workloads:
        if register.find_manager(workload.kind, workload) or register.has_chart_of(workload):
            continue
        maker = judge_maker(facts, workload)
        if maker == "operator" and not register.may_have_owner_of(workload):
            maker = "unknown"
        if maker == wanted:
            yield key_of(workload)


def list_orphans(facts: FactSet) -> tuple[Orphan, ...]:
    """Return the orphaned resources besides workloads."""
    unmanaged = [(kind, item.namespace, item.name) for kind, item in _list_unmanaged_objects(facts)]
    return tuple(Orphan(*key) for key in unmanaged if key in _MANUAL_OBJECTS.find(facts))


def _list_unmanaged_objects(facts: FactSet) -> Iterator[tuple[str, Tracked]]:
    register = _build_register(facts)
    known(facts.stateful_sets, *(getattr(facts, field) for field in OBJECTS))
    for field, kind in OBJECTS.items():
        for item in getattr(facts, field).if_recorded:
            if not register.find_manager(kind, item):
                yield kind, item


def _list_manual_objects(facts: FactSet) -> Iterator[Key]:
    stateful_sets = {(workload.namespace, workload.name) for workload in seen(facts.stateful_sets)}
    marked: list[Workload | Pod] = [*seen(facts.deployments), *seen(facts.pods)]
    of_operators = {(item.namespace, item.name) for item in marked if item.tracking and item.tracking.made_by}
    for kind, item in _list_unmanaged_objects(facts):
        if _is_from_kubernetes(kind, item, stateful_sets) or _build_register(facts).has_chart_of(item):
            continue
        # Longhorn names a budget after what it protects, and doesn't mark it.
        is_for_operator = kind == "PodDisruptionBudget" and (item.namespace, item.name) in of_operators
        if not is_for_operator and judge_maker(facts, item) == "person":
            yield kind, item.namespace, item.name


_MANUAL = Recogniser("manual", partial(_list_made_by, "person"))
_MAYBE_MANUAL = Recogniser("maybe-manual", partial(_list_made_by, "unknown"))
_MANUAL_OBJECTS = Recogniser("manual-object", _list_manual_objects)
RECOGNISERS = (_MANUAL, _MAYBE_MANUAL, _MANUAL_OBJECTS)


def _is_from_kubernetes(kind: str, item: Tracked, stateful_sets: Container[tuple[str, str]]) -> bool:
    """Return whether Kubernetes created an object, but didn't set its owner."""
    if kind == "PersistentVolumeClaim":
        return bool(stateful_sets_of(item, stateful_sets))
    return (kind, item.namespace, item.name) == _API_SERVERS_OWN


def stateful_sets_of(claim: Tracked, known: Container[tuple[str, str]]) -> tuple[tuple[str, str], ...]:
    """Return the StatefulSets that may have created a claim, `<template>-<StatefulSet>-<number>`."""
    *words, number = claim.name.split("-")
    if not number.isdigit():
        return ()
    candidates = ((claim.namespace, "-".join(words[start:])) for start in range(1, len(words)))
    return tuple(candidate for candidate in candidates if candidate in known)


def key_of(workload: Workload) -> Key:
    """Return a workload's kind, namespace and name."""
    return (workload.kind, workload.namespace, workload.name)


def identify(application: GitopsApplication) -> Key:
    """Return kind, namespace and name of an Argo CD or Flux object."""
    return (str(application.kind), str(application.namespace), str(application.name))
