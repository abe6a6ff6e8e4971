"""Find the units that run nothing, and the application that each of them serves.

A unit runs nothing if all its objects are known, and none of them can start a pod. So an unread chart, a remote base,
a plugin's output and an operator's resource all count as running, unless the chart or base is known to have only CRDs.
A plugin whose folder has a kustomization is taken to print that.

Such a unit serves an application if that's the only one which uses its objects:

- A route is used by the application behind its backends, and a Service by the one whose pods it selects.
- A PVC, a ConfigMap or a Secret is used by the workloads that name it. So is what creates the Secret.
- Objects without a known user, such as policies, only go along in a namespace that the application has to itself.
  A route or a Service never does, since it may lead out of the cluster.

Names and folders are no evidence of use.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cached_property

from msgspec.structs import astuple

from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.idle import UnitName, is_package_of_definitions, is_setting
from kubefolio.facts.kinship import has_hidden_alias
from kubefolio.facts.merge import WORKLOAD_FIELDS, seen
from kubefolio.facts.network import Route
from kubefolio.facts.rendered import Rendered
from kubefolio.facts.security import Certificate, SecretSource
from kubefolio.facts.workloads import Workload
from kubefolio.model.draft import Draft
from kubefolio.model.ownership import Key
from kubefolio.model.selection import selects


def name_unit(draft: Draft) -> UnitName:
    """Return the names under which the public edition's facts record a unit."""
    kind = ""
    origin = ""
    if draft.gitops:
        kind = draft.gitops.kind
        origin = draft.gitops.namespace
    elif draft.declared:
        kind = draft.declared.application.kind
        origin = draft.declared.application.file
    return UnitName(kind, draft.namespace, draft.name, origin, draft.environments)


def mark_idle_units(drafts: Sequence[Draft], facts: FactSet) -> None:
    """Set `runs_nothing` and `serves` of each draft."""
    if facts.edition == "public":
        for draft, served in _recall(drafts, facts):
            draft.runs_nothing = True
            draft.serves = served
        return
    for draft in drafts:
        draft.runs_nothing = _runs_nothing(draft)
    users = _Users([draft for draft in drafts if draft.has_page and not draft.runs_nothing], facts)
    for draft in drafts:
        if draft.runs_nothing:
            draft.serves = users.find_served(draft)


def find_hidden_folders(drafts: Sequence[Draft], facts: FactSet) -> set[Draft]:
    """Return the units that run nothing and that the public edition hides."""
    idle = (draft for draft, _ in _recall(drafts, facts))
    return {draft for draft in idle if has_hidden_alias(f"{draft.namespace}/{draft.name}")}


def _recall(drafts: Sequence[Draft], facts: FactSet) -> Iterator[tuple[Draft, Draft | None]]:
    """Yield each unit that public facts record as running nothing, with the application that it serves."""
    if not facts.idle_units:
        return
    by_name = {name_unit(draft): draft for draft in drafts}
    for recorded in facts.idle_units:
        *names, served = astuple(recorded)
        if draft := by_name.get(UnitName(*names)):
            yield draft, by_name.get(served)


def _runs_nothing(draft: Draft) -> bool:
    """Return whether a unit is known to run nothing. If both Git and the cluster have it, they must agree."""
    if draft.workloads or draft.pods or draft.pod_owners or draft.scheduled_jobs:
        return False
    unit = draft.gitops
    if unit and not all(is_setting(child.group, child.kind) for child in unit.objects):
        return False
    if draft.declared:
        return draft.declared.application.runs_nothing
    return unit is not None and not draft.is_part and _lists_all_objects(unit)


def _lists_all_objects(unit: GitopsApplication) -> bool:
    """Return whether a controller's list of objects can stand in for Git. It may lack the hooks of a chart."""
    if unit.images:
        return False
    charts = [source for source in unit.sources if source.chart]
    has_only_crds = {child.kind for child in unit.objects} == {"CustomResourceDefinition"}
    if not (has_only_crds or all(is_package_of_definitions(source.chart, source.repository) for source in charts)):
        return False
    if unit.kind != "Application":
        return bool(unit.objects or charts)
    # If Argo CD can't render the source, its status is Unknown, and it only lists what's left in the cluster.
    if unit.objects:
        return unit.sync in ("Synced", "OutOfSync")
    # No list means no objects only if the status names the commit that was rendered. A dump may have been trimmed.
    return unit.sync == "Synced" and bool(unit.revision)


class _Users:
    """Knows which running applications use each object."""

    def __init__(self, running: Sequence[Draft], facts: FactSet) -> None:
        self._running = running
        self._facts = facts

    @cached_property
    def _by_object(self) -> defaultdict[Key, set[Draft]]:
        users = defaultdict[Key, set[Draft]](set)
        for draft in self._running:
            for key in _list_used(draft):
                users[key].add(draft)
        return users

    @cached_property
    def _by_namespace(self) -> defaultdict[str, set[Draft]]:
        tenants = defaultdict[str, set[Draft]](set)
        for draft in self._running:
            tenants[draft.namespace].add(draft)
            for workload in _list_workloads(draft):
                tenants[workload.namespace].add(draft)
        return tenants

    @cached_property
    def _secrets_in_cluster(self) -> dict[Key, str]:
        sources = seen(self._facts.sealed_secrets, self._facts.external_secrets)
        return _index_secrets(sources, seen(self._facts.certificates))

    def find_served(self, unit: Draft) -> Draft | None:
        """Return the only application that a unit without workloads serves; None if nothing shows one."""
        ways_in: set[Key] = {("Service", service.namespace, service.name) for service in unit.services}
        ways_in.update(map(_identify_route, unit.routes))
        served: set[Draft] = set()
        unused: list[Key] = []
        for key in _list_objects(unit):
            kind, namespace, _ = key
            if users := self._find_users(key, unit):
                served |= users
            elif kind == "Service" or key in ways_in:
                return None
            elif kind != "Namespace":
                unused.append(key)
        if len(served) != 1:
            return None
        for _, namespace, _ in unused:
            if _keep_neighbours(self._by_namespace[namespace], unit) != served:
                return None
        return served.pop()

    def _find_users(self, key: Key, unit: Draft) -> set[Draft]:
        kind, namespace, _ = key
        if kind == "Service" and not unit.gitops:
            return self._find_selected(key, unit)
        users = self._by_object[key]
        if secret := self._name_secret(key, unit):
            users = self._by_object["Secret", namespace, secret]
        users = _keep_neighbours(users, unit)
        for route in unit.routes:  # it kept those with a backend that no application declares
            if _identify_route(route) != key:
                continue
            for backend in route.backends:
                behind = self._find_users(("Service", backend.namespace, backend.service), unit)
                if not behind:
                    return set()
                users |= behind
        return users

    def _find_selected(self, key: Key, unit: Draft) -> set[Draft]:
        """Return the applications in Git whose pods a unit's Service selects."""
        _, namespace, name = key
        selected = set()
        for service in _get_manifests(unit).services:
            if (service.namespace, service.name) != (namespace, name):
                continue
            for draft in _keep_neighbours(self._by_namespace[namespace], unit):
                if any(selects(service, workload) for workload in _list_workloads(draft)):
                    selected.add(draft)
        return selected

    def _name_secret(self, key: Key, unit: Draft) -> str:
        """Return the Secret that an object creates; empty if none is known."""
        if unit.gitops:
            return self._secrets_in_cluster.get(key, "")
        manifests = _get_manifests(unit)
        sources = (*manifests.sealed_secrets, *manifests.external_secrets)
        return _index_secrets(sources, manifests.certificates).get(key, "")


def _index_secrets(sources: Sequence[SecretSource], certificates: Sequence[Certificate]) -> dict[Key, str]:
    secrets: dict[Key, str] = {(source.kind, source.namespace, source.name): source.target for source in sources}
    for certificate in certificates:
        if certificate.details:
            secrets["Certificate", certificate.namespace, certificate.name] = certificate.details.secret
    return secrets


def _keep_neighbours(drafts: set[Draft], unit: Draft) -> set[Draft]:
    """Return the applications that are in a unit's cluster."""
    clusters = _list_clusters(unit)
    return {draft for draft in drafts if clusters & _list_clusters(draft)}


def _list_clusters(draft: Draft) -> set[object]:
    if draft.gitops:
        return {""} if draft.gitops.is_local else {draft.gitops.destination_cluster}
    return set(draft.declared.application.clusters) if draft.declared else {""}


def _get_manifests(draft: Draft) -> Rendered:
    """Return an application's objects in Git; none if the cluster has them."""
    details = draft.declared.application.details if draft.declared and not draft.gitops else ()
    return details[0] if details else Rendered()


def _list_workloads(draft: Draft) -> list[Workload]:
    manifests = _get_manifests(draft)
    workloads = list(draft.workloads)
    for field in WORKLOAD_FIELDS:
        workloads += getattr(manifests, field, ())
    return workloads


def _list_objects(unit: Draft) -> list[Key]:
    if unit.gitops:
        return [(child.kind, child.namespace, child.name) for child in unit.gitops.objects]
    return [(kind, namespace, name) for kind, namespace, name, _ in _get_manifests(unit).files]


def _identify_route(route: Route) -> Key:
    return route.kind, route.namespace, route.name


def _list_used(draft: Draft) -> Iterator[Key]:
    yield from map(_identify_route, draft.routes)
    yield from (("Service", service.namespace, service.name) for service in draft.services)
    yield from (("PersistentVolumeClaim", claim.namespace, claim.name) for claim in draft.claims)
    for workload in _list_workloads(draft):
        for use in workload.details.uses if workload.details else ():
            yield use.kind, use.namespace or workload.namespace, use.name
