"""Decide which application each object of a cluster belongs to."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain, starmap
from typing import NamedTuple

from msgspec.structs import astuple, replace

from kubefolio.facts.base import NotReadError
from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.gaps import permitted
from kubefolio.facts.grouping.corrections import list_split_parts
from kubefolio.facts.grouping.members import Bond, Group, MemberKey
from kubefolio.facts.grouping.rules import group_unmarked, split_off
from kubefolio.facts.kind_names import split_entry
from kubefolio.facts.kinship import list_runs
from kubefolio.facts.merge import APPLICATION_FIELDS, ROUTE_FIELDS, WORKLOAD_FIELDS, known, seen
from kubefolio.facts.named_kinds import NamedKind
from kubefolio.facts.network import Route, Service
from kubefolio.facts.workloads import Tracked, Workload
from kubefolio.integrations import INTEGRATIONS
from kubefolio.integrations.shared.running import PodOwner
from kubefolio.integrations.traefik import DASHBOARD_SERVICES
from kubefolio.model.declared import Declared, index_declared
from kubefolio.model.draft import Deployer, Draft
from kubefolio.model.grouping.group_record import GroupRecord
from kubefolio.model.grouping.idle_claims import list_idle_claims
from kubefolio.model.grouping.idle_units import find_hidden_folders
from kubefolio.model.grouping.members import Members, describe_application
from kubefolio.model.grouping.units import Units
from kubefolio.model.images import list_deciding_images, list_running_images
from kubefolio.model.makers import find_operator
from kubefolio.model.ownership import Key, Register, key_of, resolve
from kubefolio.model.selection import index_pods, index_selected, index_selected_owners
from kubefolio.model.status.health import is_missing_workload
from kubefolio.model.system_namespaces import is_of_platform

__all__ = ["ADDONS", "VERSION", "GroupingOutline", "find_drafts", "gather", "outline"]

ADDONS = frozenset({"aws-vpc-cni"})
"""Add-ons with the labels of a Helm release that doesn't exist."""
VERSION = re.compile(r"v?\d+\.\d.*")
"""Some installers use a version as the name of a release."""
_OUTSIDE_TEMPLATE = ("kind", "name", "owner", "tracking", "desired", "ready", "progress", "created_at", "template_from")


def gather(facts: FactSet, declared: Mapping[tuple[str, str], Declared], *, with_steps: bool = False) -> list[Draft]:
    """Return the applications of a cluster, each with its objects.

    What only deploys others, like a Kustomization without pods, is left out, unless `with_steps` asks for those that
    weren't divided. If the cluster uses Argo CD or Flux, so is what was applied by hand and has no Service or PVC.
    """
    grouping = _start(facts, declared)
    drafts = []
    for draft in grouping.collect():
        draft.has_page = not draft.is_step or _has_lost_workload(draft, facts)
        if draft.has_page or (with_steps and not draft.is_divided):
            draft.images = list_running_images(draft, facts)
            draft.deciding_images = list_deciding_images(draft)
            drafts.append(draft)
    if grouping.has_controller:
        return [draft for draft in drafts if not draft.is_leftover]
    return drafts


def _has_lost_workload(draft: Draft, facts: FactSet) -> bool:
    """Return whether a Kustomization has applied a workload that's gone. It's then an application that fails."""
    unit = draft.gitops
    if unit is None or draft.is_divided or not unit.is_local:
        return False
    return any(is_missing_workload(child, facts) for child in unit.objects)


class GroupingOutline(NamedTuple):
    """The applications of a cluster without their objects, and the decisions that grouped workloads into them."""

    drafts: Sequence[Draft]
    groups: tuple[Group, ...]


@once
def outline(facts: FactSet) -> GroupingOutline:
    """Return the cluster's applications and grouping decisions, to be recorded before names get aliases."""
    grouping = _start(facts, index_declared(facts))
    return GroupingOutline(grouping.list_drafts(), tuple(sorted(grouping.record.used, key=lambda group: group.members)))


def find_drafts(facts: FactSet, kind: NamedKind) -> dict[tuple[str, str], Draft | None]:
    """Return the application of each object of a named kind, by namespace and name. That changes no application."""
    grouping = _finish_grouping(facts)
    return dict(grouping.find_custom(kind))


@once
def _finish_grouping(facts: FactSet) -> _Grouping:
    grouping = _start(facts, index_declared(facts))
    grouping.collect()
    grouping.add_custom(facts.named_kinds)
    return grouping


def _start(facts: FactSet, declared: Mapping[tuple[str, str], Declared]) -> _Grouping:
    delivered = permitted(*(getattr(facts, name) for name in APPLICATION_FIELDS))
    kinds = [getattr(facts, name) for name in WORKLOAD_FIELDS]
    try:
        workloads = permitted(*kinds) or known(*kinds)  # "none" needs every kind
    except NotReadError:
        if not delivered:
            raise
        workloads = ()
    return _Grouping(facts, resolve(facts, delivered), declared, _fill_templates(workloads))


def _fill_templates(workloads: Sequence[Workload]) -> Iterable[Workload]:
    """Give each workload the pod template that it borrows, as a Rollout does by `workloadRef`.

    A Deployment with no replicas that only lends its template is left out.
    """
    by_key = {key_of(workload): workload for workload in workloads}
    filled = dict(by_key)
    for workload in workloads:
        template = by_key.get(("Deployment", workload.namespace, workload.template_from))
        if workload.template_from and template:
            own = {name: getattr(workload, name) for name in _OUTSIDE_TEMPLATE}
            filled[key_of(workload)] = replace(template, **own, links=workload.links + template.links)
            if not template.desired:
                filled.pop(key_of(template), None)
    return filled.values()


def _list_presumed(namespace: str, neighbours: Sequence[Draft]) -> list[tuple[str, str]]:
    """Return (namespace, name) of applications that an unlabelled workload may have been listed under before.

    That's the only application in its namespace or, if there's none, one named after the namespace.
    """
    if len(neighbours) == 1:
        return [(neighbours[0].namespace, neighbours[0].name), *neighbours[0].former]
    return [] if neighbours or namespace == "default" else [(namespace, namespace)]


def _list_absorbed(group: Group) -> list[tuple[str, str]]:
    """Return (namespace, name) of a group's workloads that could be applications by themselves, as former names.

    For the workloads `web`, `web-worker` and `db`, these are `web` and `db`.
    """
    if group.name == group.namespace or group.joins or len(group.members) == 1:
        return []
    names = {member.name for member in group.members}
    return [(group.namespace, name) for name in sorted(names) if names.isdisjoint(list_runs(name)[1:])]


class _Grouping:
    """Finds the application of each object."""

    def __init__(
        self,
        facts: FactSet,
        delivered: Sequence[GitopsApplication],
        declared: Mapping[tuple[str, str], Declared],
        workloads: Iterable[Workload],
    ) -> None:
        self._facts = facts
        self._delivered = delivered
        self._register = Register(delivered)
        self._pods = index_pods(facts)
        self._workloads = {key_of(workload): workload for workload in workloads}
        self._selected = index_selected(seen(facts.services), self._workloads.values())
        self._objects: dict[Key, Tracked] = dict(self._workloads)
        """The objects that were read and can own other objects: workloads, Gateways and operators' custom resources."""
        for gateway in seen(facts.gateways):
            self._objects["Gateway", gateway.namespace, gateway.name] = gateway
        self._pod_owners: dict[Key, PodOwner] = {}
        for integration in INTEGRATIONS:
            for owner in integration.list_pod_owners(facts):
                self._pod_owners[owner.kind, owner.namespace, owner.name] = owner
        self._objects |= self._pod_owners
        for service, owners in index_selected_owners(facts).items():
            self._selected[service] += owners
        self._members = Members(facts, self._workloads, self._selected)

        self.has_controller = bool(delivered)
        self.record = GroupRecord(facts)
        self._units = Units(facts, delivered, declared, self._members, self.record)
        self._split_off: dict[tuple[Draft | None, str], Draft] = {}
        """The applications that `mkdocs.yml` splits off, by the application that each was taken from and its name."""
        self._by_object: dict[Key, Draft | None] = {}
        self._by_name: dict[tuple[str, str], Draft] = {}
        for draft in self._units.list_drafts():
            self._add_names(draft)
        self._assign_workloads()
        self._split()

    def list_drafts(self) -> list[Draft]:
        """Return all applications."""
        return list(dict.fromkeys((*self._units.list_drafts(), *self._by_name.values(), *self._split_off.values())))

    def collect(self) -> Iterable[Draft]:
        """Return all applications with their objects."""
        self._add_workloads()
        mounted_by = self._add_pods()
        self._add_claims(mounted_by)
        by_service = self._add_services()
        self._add_routes(by_service)
        return self.list_drafts()

    def add_custom(self, kinds: Iterable[NamedKind]) -> None:
        """Let the objects of named kinds be owners, once all other objects have their applications."""
        for kind in kinds:
            for row in kind.rows:
                key = (kind.kind, row.namespace, row.name)
                if key not in self._objects and not self._by_object.get(key):
                    self._objects[key] = row
                    self._by_object.pop(key, None)

    def find_custom(self, kind: NamedKind) -> Iterator[tuple[tuple[str, str], Draft | None]]:
        """Yield namespace and name of each object, with the application of its pods or else of its own marks."""
        _, group = split_entry(kind.name)
        register = Register(_list_only(unit, group) for unit in self._delivered)  # another group may have this Kind
        for row in kind.rows:
            key = (kind.kind, row.namespace, row.name)
            of_pods = self._find(key) if key in self._pods else None
            yield (row.namespace, row.name), of_pods or self._find_by_marks(kind.kind, row, register)

    def _add_names(self, draft: Draft) -> None:
        if draft.is_divided or not (draft.gitops and draft.gitops.is_local):  # else its name is another's here
            return
        self._by_name.setdefault((draft.namespace, draft.name), draft)
        if draft.gitops.kind == "HelmRelease":  # what Flux calls its release
            self._by_name.setdefault((draft.namespace, f"{draft.namespace}-{draft.name}"), draft)

    def _assign_workloads(self) -> None:
        """Find the application of everything that has pods: by its labels and annotations, else by grouping rules."""
        neighbours = defaultdict[str, dict[str, Draft]](dict)
        unmarked = defaultdict[str, list[Key]](list)
        other_pod_owners = [key for key in self._pods if key not in self._objects and key[0] != "Node"]
        for key in (*self._workloads, *self._pod_owners, *other_pod_owners):
            kind, namespace, _ = key
            if draft := self._find(key):
                neighbours[namespace][draft.name] = draft
            elif kind == "Pod" and not self._members.has_service(key):
                continue  # such as a pod for debugging
            elif not is_of_platform(self._facts, namespace):
                unmarked[namespace].append(key)
        for service in seen(self._facts.services):
            self._find_by_marks("Service", service)  # a release of which no workload was read still has a name
        for namespace, keys in unmarked.items():
            self._assign_unmarked(namespace, keys, neighbours[namespace])

    def _find(self, key: Key) -> Draft | None:
        """Return the application of an object, and remember it."""
        if key not in self._by_object:
            self._by_object[key] = None  # owners may go round in a circle
            if item := self._objects.get(key):
                self._by_object[key] = self._find_by_marks(key[0], item)
            else:
                self._by_object[key] = self._find_unread(key)
        return self._by_object[key]

    def _find_unread(self, key: Key) -> Draft | None:
        """Return the application of an object that wasn't read: by a GitOps inventory, else by its pods' labels."""
        if gitops := self._register.listed.get(key):
            return self._units.find(gitops, key)
        for pod in self._pods.get(key, ()):
            if pod.tracking:
                return self._find_by_marks("Pod", Tracked(pod.namespace, pod.name, tracking=pod.tracking))
        return None

    def _find_by_marks(self, kind: str, item: Tracked, register: Register | None = None) -> Draft | None:
        """Return the application of an object, by its controller, owner, Helm release or labels."""
        gitops = (register or self._register).owner_of(kind, item)
        asks_owner = gitops is None or self._units.is_divided(gitops)  # operators copy the marks of the whole unit
        if asks_owner and item.owner and (draft := self._find((item.owner.kind, item.namespace, item.owner.name))):
            return draft
        if gitops:
            return self._units.find(gitops, (kind, item.namespace, item.name))
        return self._find_by_release(item) or self._find_by_labels(item) or self._find_by_operator(item)

    def _find_by_operator(self, item: Tracked) -> Draft | None:
        """Return the application of the operator that created an object, if both are in one namespace."""
        operator = find_operator(self._facts, item)
        return self._find(key_of(operator)) if operator else None

    def _find_by_release(self, item: Tracked) -> Draft | None:
        marks = item.tracking
        names_release = marks.instance and marks.instance not in ADDONS
        has_helm_labels = marks.managed_by == "Helm" and marks.chart and names_release
        if not (marks.helm_release or has_helm_labels):
            return None
        namespace, _, release = marks.helm_release.partition("/")
        name = release or marks.instance.removesuffix(f"-{item.namespace}")
        return self._get_or_add(namespace or item.namespace, name, ["release"], "Helm")

    def _find_by_labels(self, item: Tracked) -> Draft | None:
        name = item.tracking.part_of or item.tracking.instance or item.tracking.name
        if draft := self._by_name.get((item.namespace, name)):
            return draft
        stands_alone = isinstance(item, Workload) and not item.owner
        if not (name and stands_alone) or is_of_platform(self._facts, item.namespace):
            return None
        if item.tracking.made_by and (operator := self._find_by_operator(item)):
            operator.former.append((item.namespace, name))
            return operator
        return self._get_or_add(item.namespace, name, ["label"])

    def _get_or_add(self, namespace: str, name: str, bonds: Iterable[Bond], deployed_by: Deployer = "") -> Draft:
        if VERSION.fullmatch(name):
            name = namespace
        draft = self._by_name.setdefault((namespace, name), Draft(name, namespace))
        draft.deployed_by = draft.deployed_by or deployed_by
        draft.bonds.update(bonds)
        return draft

    def _assign_unmarked(self, namespace: str, keys: Sequence[Key], neighbours: Mapping[str, Draft]) -> None:
        """Group the workloads that no GitOps controller, Helm release or label claims.

        An owned one follows its owner.
        """
        made = [key for key in keys if self._has_known_owner(key)]
        roots = sorted(set(keys).difference(made))
        known = dict(neighbours)
        for run in chain.from_iterable(list_runs(name) for _, _, name in roots):
            if namesake := self._by_name.get((namespace, run)):  # none of its workloads may have been read
                known.setdefault(namesake.name, namesake)
        members = [describe_application(draft, namespace) for draft in known.values()]
        members += [self._members.describe(key) for key in roots if not self.record.has(key)]
        for group in self.record.use((*self.record.recall(roots), *group_unmarked(members, namespace))):
            draft = known.get(group.name) or self._get_or_add(namespace, group.name, ())
            draft.bonds.update(group.bonds)
            if not (group.joins or draft.gitops):
                draft.former += _list_presumed(namespace, list(neighbours.values()))
            draft.former += _list_absorbed(group)
            self._by_object |= dict.fromkeys(map(astuple, group.members), draft)
        for key in made:
            del self._by_object[key]
        for key in made:
            self._find(key)

    def _has_known_owner(self, key: Key) -> bool:
        workload = self._workloads.get(key)
        if workload is None or workload.owner is None:
            return False
        owner = (workload.owner.kind, workload.namespace, workload.owner.name)
        return owner in self._workloads or owner in self._pod_owners

    def _split(self) -> None:
        """Split off the workloads that `mkdocs.yml` declares to be separate applications."""
        by_draft = defaultdict[Draft, list[Key]](list)
        for key, draft in self._by_object.items():
            if draft:
                by_draft[draft].append(key)
        for whole, keys in by_draft.items():
            groups = self.record.recall(keys, stated=True)
            if not groups and (names := list_split_parts(self._facts.splits or (), whole.namespace, whole.name)):
                groups = split_off(starmap(MemberKey, keys), names)
            for group in self.record.use(groups):
                part = self._units.split(whole, group)
                self._split_off[whole, part.name] = part
                self._by_object |= dict.fromkeys(map(astuple, group.members), part)

    def _add_workloads(self) -> None:
        for key, workload in self._workloads.items():
            draft = self._by_object[key]
            is_scheduled_run = workload.owner and workload.owner.kind == "CronJob"
            is_operators_run = workload.kind == "Job" and workload.tracking.made_by
            if draft and (is_scheduled_run or is_operators_run):
                draft.scheduled_jobs.append(workload)
            elif draft:
                draft.workloads.append(workload)
        for key, owner in self._pod_owners.items():
            if draft := self._by_object[key]:
                draft.pod_owners.append(owner)

    def _add_pods(self) -> Mapping[tuple[str, str], Sequence[Draft]]:
        """Add the pods, and return the applications that mount each claim, or would if they had pods."""
        mounted_by = defaultdict[tuple[str, str], list[Draft]](list)
        for key, pods in self._pods.items():
            if draft := self._find(key):
                draft.pods.extend(pods)
                if key not in self._workloads and key not in self._pod_owners:
                    draft.loose_pods.extend(pods)
                for claim in {claim for pod in pods for claim in pod.claims}:
                    mounted_by[key[1], claim].append(draft)
        for key, workload in self._workloads.items():
            if draft := self._by_object[key]:
                for claim in list_idle_claims(self._facts, workload):
                    mounted_by[workload.namespace, claim].append(draft)
        return mounted_by

    def _add_claims(self, mounted_by: Mapping[tuple[str, str], Sequence[Draft]]) -> None:
        """Add each PVC to the applications that mount it, else to the one that its owner or labels point to."""
        for claim in seen(self._facts.volume_claims):
            if not claim.holds_own_data:
                continue
            users = mounted_by.get((claim.namespace, claim.name), ())
            for user in set(users):
                user.claims.append(claim)
            if not users and (draft := self._find_for_unmounted(claim)):
                draft.claims.append(claim)

    def _find_for_unmounted(self, claim: Tracked) -> Draft | None:
        marked = self._find_by_marks("PersistentVolumeClaim", claim)
        namesakes = (self._split_off.get((marked, run)) for run in list_runs(claim.name))
        return next(filter(None, namesakes), marked)

    def _add_services(self) -> Mapping[tuple[str, str], Draft]:
        """Add the Services, and return the application of each."""
        by_service: dict[tuple[str, str], Draft] = {}
        for service in seen(self._facts.services):
            if draft := self._find_for_service(service):
                draft.services.append(service)
                by_service[service.namespace, service.name] = draft
        return by_service

    def _find_for_service(self, service: Service) -> Draft | None:
        """Return the application whose pods a Service selects, else the one that the Service's labels point to."""
        marked = self._find_by_marks("Service", service)
        selected = [self._find(key) for key in self._selected[service.namespace, service.name]]
        if marked and marked in selected:
            return marked
        namesake = self._find_namesake(service) if service.selector else None
        return next(filter(None, selected), marked or namesake)

    def _find_namesake(self, item: Tracked) -> Draft | None:
        """Return the application with a workload of the same name, for a Service or a route that leads nowhere."""
        drafts = (self._find((kind, item.namespace, item.name)) for kind in ("Deployment", "StatefulSet", "DaemonSet"))
        return next(filter(None, drafts), None)

    def _add_routes(self, by_service: Mapping[tuple[str, str], Draft]) -> None:
        """Add each route to the applications behind its backends, else to the application that deploys the route."""
        traefiks = {draft for draft in self.list_drafts() for workload in draft.workloads if workload.runs("traefik")}
        hidden_folders = find_hidden_folders(self.list_drafts(), self._facts)
        for route in seen(*(getattr(self._facts, name) for name in ROUTE_FIELDS)):
            reached = set()
            for backend in route.backends:
                service = (backend.namespace, backend.service)
                if draft := by_service.get(service) or self._find(("Service", *service)):
                    reached.add(draft)
                elif backend.service in DASHBOARD_SERVICES and len(traefiks) == 1:
                    reached |= traefiks
            if not reached and (owner := self._find_by_marks(route.kind, route)):
                reached.add(owner)
            if not reached and any(way.is_rejected for way in route.ways) and (namesake := self._find_namesake(route)):
                reached.add(namesake)
            folder = self._find_by_marks(route.kind, route) if hidden_folders else None
            if folder and folder in hidden_folders:  # it keeps the route, or a published page would show its hosts
                for draft in reached:
                    _add_ways(draft, route)
                reached = {folder}
            for draft in reached:
                draft.routes.append(route)


def _list_only(unit: GitopsApplication, group: str) -> GitopsApplication:
    """Return an Argo CD or Flux object whose inventory only has the objects of one API group."""
    return replace(unit, objects=tuple(child for child in unit.objects if child.group == group))


def _add_ways(draft: Draft, route: Route) -> None:
    """Let an application be as exposed as a route makes it, without giving it the route."""
    own = {Backend(service.namespace, service.name) for service in draft.services}
    for way in route.ways:
        if not own.isdisjoint(way.backends) or own.isdisjoint(route.backends):
            draft.ways.append(way)
