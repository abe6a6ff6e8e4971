"""Divide the objects of each "unit", an Argo CD Application or a Flux object, among applications."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import astuple, replace

from kubefolio.facts.base import Missing
from kubefolio.facts.delivery import GitopsApplication, ManagedObject
from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.members import RELEASE_KINDS, Group
from kubefolio.facts.grouping.rules import group_synced
from kubefolio.facts.kinship import ALIASED, is_collection, is_similar_name, list_runs
from kubefolio.model.declared import Declared, list_comparable
from kubefolio.model.draft import ENGINES, Draft
from kubefolio.model.grouping.group_record import GroupRecord
from kubefolio.model.grouping.members import Members, describe_application
from kubefolio.model.ownership import Key, identify


class Units:
    """The applications that Argo CD and Flux deploy: one per Application or Flux object, or several if it's divided."""

    def __init__(
        self,
        facts: FactSet,
        delivered: Sequence[GitopsApplication],
        declared: Mapping[tuple[str, str], Declared],
        members: Members,
        record: GroupRecord,
    ) -> None:
        self._members = members
        self._record = record
        self._lacks_workloads = isinstance(facts.deployments.value, Missing)
        self._wholes: dict[Key, Draft] = {}
        self._parts: list[Draft] = []
        self._divisions: dict[Key, _Division] = {}
        self._in_git = defaultdict[str, list[Declared]](list)
        self._split_in_git: dict[tuple[str, str], Declared] = {}
        for part in list_comparable(facts):
            if "stated" in part.application.bonds:
                self._split_in_git[part.application.namespace, part.application.name] = part
            elif part.is_part:
                self._in_git[part.application.parent].append(part)
        for unit in delivered:
            draft = Draft(unit.name, unit.destination_namespace, ENGINES.get(unit.engine, ""), unit, bonds={"unit"})
            draft.declare(declared.get((unit.kind, unit.name)))
            self._wholes[identify(unit)] = draft
        for unit in delivered:
            if self._may_be_several(unit):
                self._divide(unit)

    def list_drafts(self) -> list[Draft]:
        """Return the applications: one per Argo CD or Flux object that may run pods, plus those split off from them."""
        return [*self._parts, *filter(self._may_run, self._wholes.values())]

    def find(self, unit: GitopsApplication, key: Key) -> Draft | None:
        """Return the application of an object that this Argo CD Application or Flux object applies."""
        division = self._divisions.get(identify(unit))
        if division and (draft := division.find(key)):
            return draft
        whole = self._wholes[identify(unit)]
        return whole if self._may_run(whole) else None

    def is_divided(self, unit: GitopsApplication) -> bool:
        """Return whether the objects of an Argo CD Application or Kustomization may be in different applications."""
        return identify(unit) in self._divisions

    def split(self, whole: Draft, group: Group) -> Draft:
        """Return a new application for a group of workloads that `mkdocs.yml` splits off from `whole`."""
        whole.is_divided = True
        part = whole.make_part(group.name, group.namespace)
        part.bonds.update(group.bonds)
        if whole.gitops:
            objects = [child for child in whole.gitops.objects if group.name in list_runs(child.name)]
            part.gitops = _narrow_unit(whole.gitops, group.name, objects)
            part.declare(self._split_in_git.get((group.namespace, group.name)))
        return part

    def _may_run(self, whole: Draft) -> bool:
        unit = whole.gitops
        return unit is not None and (not unit.is_parent or any(self._members.list_applied(unit)))

    def _may_be_several(self, unit: GitopsApplication) -> bool:
        charts = [source for source in unit.sources if source.chart]
        if unit.kind == "HelmRelease" or len(charts) == 1:
            return False
        if not unit.is_local or (unit.kind == "Application" and self._lacks_workloads):
            return False  # only its controller knows how it is, and only as a whole
        if declared := self._wholes[identify(unit)].declared:
            in_git = declared.application
            return in_git.listed is not True or not (in_git.images or in_git.charts)  # else Git has decided
        return True

    def _divide(self, unit: GitopsApplication) -> None:
        """Divide the workloads of an Argo CD Application or a Flux Kustomization among applications, and record that.

        A workload goes to the application that Git has for it, else where the grouping rules put it, else it stays.
        """
        whole = self._wholes[identify(unit)]
        division = _Division(unit)
        for release in self._list_child_releases(unit):
            division.add(release)
        applied = list(self._members.list_applied(unit))
        parts_in_git = [whole.make_declared_part(declared) for declared in self._in_git[f"{unit.kind}/{unit.name}"]]
        for part in parts_in_git:
            division.add(part)
        # A step, like a Kustomization called `apps`, applies applications, and needn't be one itself.
        is_step = unit.kind == "Kustomization" or bool(division.drafts)
        if not is_step and len(applied) <= 1:
            return

        unsettled = [key for key in applied if not division.settle(key, self._members.describe(key).instance)]
        name = "" if parts_in_git else unit.name  # if Git has divided it, the rules name no part after it
        # After redaction, new parts of a private unit can't get aliases, so only groups recorded before it are used.
        is_private = ALIASED.search(f"{whole.namespace}/{unit.name}")
        may_group = self._record.exists or not is_private
        parts_by_rules = self._apply_rules(division, unsettled, name, is_step=is_step) if may_group else []
        division.kept.update(key for key in applied if key not in division.by_member)
        if division.drafts:
            whole.is_divided = not division.kept
            self._divisions[identify(unit)] = division
            self._parts += division.narrow([*parts_in_git, *parts_by_rules])

    def _list_child_releases(self, unit: GitopsApplication) -> Iterator[Draft]:
        """Yield the HelmReleases and Applications that a unit applies, other than itself, if they may run pods."""
        whole = self._wholes[identify(unit)]
        for child in unit.objects:
            release = self._wholes.get((child.kind, child.namespace, child.name))
            is_other_release = release is not whole and child.kind in RELEASE_KINDS
            if release and is_other_release and self._may_run(release):
                yield release

    def _apply_rules(self, division: _Division, keys: Sequence[Key], name: str, *, is_step: bool) -> list[Draft]:
        """Assign these objects to applications by the grouping rules, and return the applications that this creates."""
        if not keys:
            return []
        known = {describe_application(draft, draft.namespace): draft for draft in division.drafts}
        by_key = {member.key: draft for member, draft in known.items()}
        members = [*known, *map(self._members.describe, keys)]
        parts = []
        groups = self._record.recall(keys) if self._record.exists else group_synced(members, name, is_step=is_step)
        for group in self._record.use(groups):
            draft = by_key.get(group.joins) if group.joins else None
            if draft is None:
                draft = self._wholes[identify(division.unit)].make_part(group.name, group.namespace)
                division.add(draft)
                parts.append(draft)
            draft.bonds.update(group.bonds)
            for member in group.members:
                division.assign(astuple(member), draft)
        return parts


class _Division:
    """Which application each object of one Argo CD Application or Flux Kustomization belongs to."""

    def __init__(self, unit: GitopsApplication) -> None:
        self.unit = unit
        self.drafts: list[Draft] = []
        self.by_member: dict[Key, Draft] = {}
        self.kept: set[Key] = set()
        """The workloads that weren't split off, and stay with the Application or Kustomization itself."""
        self._in_git: dict[tuple[str, str], Draft] = {}
        self._by_name: dict[tuple[str, str], Draft] = {}
        self._by_namespace = defaultdict[str, list[Draft]](list)

    def add(self, draft: Draft) -> None:
        self.drafts.append(draft)
        self._by_name[draft.namespace, draft.name] = draft
        self._by_namespace[draft.namespace].append(draft)
        for name in draft.declared.application.object_names if draft.declared else ():
            if name == draft.name or (draft.namespace, name) not in self._in_git:
                self._in_git[draft.namespace, name] = draft

    def assign(self, key: Key, draft: Draft) -> None:
        self.by_member[key] = draft
        self._by_name.setdefault(key[1:], draft)

    def settle(self, key: Key, instance: str) -> bool:
        """Assign an object to the application in Git named like it or its Helm release; return whether there is one."""
        _, namespace, name = key
        draft = self._in_git.get((namespace, name)) or self._in_git.get((namespace, instance))
        if draft:
            self.assign(key, draft)
        return draft is not None

    def find(self, key: Key) -> Draft | None:
        """Return an object's application: as assigned, else `shop` for `shop-db`, else its namespace's only one."""
        _, namespace, name = key
        if key in self.kept:
            return None
        if draft := self.by_member.get(key) or self._in_git.get((namespace, name)):
            return draft
        for run in list_runs(name):
            if draft := self._by_name.get((namespace, run)):
                return draft
        neighbours = self._by_namespace[namespace]
        is_dedicated = not (is_collection(namespace) and is_collection(self.unit.name))
        return neighbours[0] if len(neighbours) == 1 and is_dedicated and not self.kept else None

    def narrow(self, parts: Sequence[Draft]) -> list[Draft]:
        """Give each split-off application only its share of the GitOps inventory, and drop any that has no objects."""
        objects = defaultdict[Draft | None, list[ManagedObject]](list)
        for child in self.unit.objects:
            objects[self.find((child.kind, child.namespace, child.name))].append(child)
        for part in parts:
            part.gitops = _narrow_unit(self.unit, part.name, objects[part])
        return [part for part in parts if objects[part] or not self.unit.objects]


def _narrow_unit(unit: GitopsApplication, name: str, objects: Sequence[ManagedObject]) -> GitopsApplication:
    """Return a copy of an Application or Kustomization with only one part's objects, charts and sync status."""
    sources = tuple(source for source in unit.sources if not source.chart or is_similar_name(source.chart, name))
    sync: str = unit.sync
    states = {child.status for child in objects}
    if unit.kind == "Application" and sync == "OutOfSync" and sync not in states:
        sync = "Synced" if "Synced" in states else "Unknown"
    return replace(unit, sync=sync, objects=tuple(objects), sources=sources, app_version="")
