"""Divide rendered manifests among applications.

Workloads are grouped first. Each other object goes to the application that it points to, is named after, or shares a
folder with.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from msgspec.structs import replace

from kubefolio.facts.grouping import members as rules
from kubefolio.facts.grouping.corrections import Split, list_split_parts
from kubefolio.facts.grouping.rules import split_off
from kubefolio.facts.kinship import is_collection, is_companion, is_store, list_prefixes, name_folder
from kubefolio.facts.software import find_known
from kubefolio.facts.values import dotted, nested, string
from kubefolio.sources.gitops.describe.members import Members
from kubefolio.sources.gitops.describe.shared_stores import Services, group_apart
from kubefolio.sources.gitops.describe.volumes import list_mounts
from kubefolio.sources.gitops.files.folders import list_parents
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder, UnrenderedChart


@dataclass(eq=False)
class ObjectGroup:
    """The objects of one application."""

    name: str
    namespace: str
    folder: str
    objects: list[Obj] = field(default_factory=list)
    release: Obj | None = None
    """The HelmRelease or Application that these objects belong with, such as the release that a database serves."""
    charts: list[UnrenderedChart] = field(default_factory=list)
    bonds: tuple[rules.Bond, ...] = ()
    former_names: set[str] = field(default_factory=set)

    @property
    def is_store(self) -> bool:
        """Whether the group is a database or a cache, going by its name or its chart."""
        spec = self.release.spec if self.release else {}
        charts = (string(dotted(spec, key)) for key in ("chart.spec.chart", "chartRef.name", "source.chart"))
        return any(map(is_store, (self.name, *charts)))

    @property
    def is_unit(self) -> bool:
        """Whether the group is the application that the applying Application or Kustomization itself stands for."""
        return "unit" in self.bonds and self.release is None


class NumberedGroup(NamedTuple):
    """An application's group of objects in a cacheable form: indexes into the build instead of objects and charts."""

    name: str
    namespace: str
    folder: str
    objects: list[int]
    release: int | None
    charts: list[int]
    bonds: tuple[rules.Bond, ...]
    former_names: set[str]

    def fill(self, build: RenderedFolder) -> ObjectGroup:
        """Return the `ObjectGroup` with the objects and charts that the indexes point to in this build."""
        objects = [build.objects[position] for position in self.objects]
        release = None if self.release is None else build.objects[self.release]
        charts = [build.unrendered[position] for position in self.charts]
        return ObjectGroup(
            self.name, self.namespace, self.folder, objects, release, charts, self.bonds, self.former_names
        )


Division = tuple[list[NumberedGroup], list[int]]
"""A build's objects divided into applications, and the indexes of the objects that belong to none."""


def number_division(groups: Sequence[ObjectGroup], rest: Sequence[Obj], build: RenderedFolder) -> Division:
    """Return groups and leftover objects in a cacheable form, as indexes into the build's lists."""
    positions = {id(item): at for items in (build.objects, build.unrendered) for at, item in enumerate(items)}

    def locate(items: Sequence[object]) -> list[int]:
        return [positions[id(item)] for item in items]

    numbered = []
    for group in groups:
        release = positions[id(group.release)] if group.release else None
        contents = {"objects": locate(group.objects), "release": release, "charts": locate(group.charts)}
        fields: dict[str, Any] = vars(group) | contents
        numbered.append(NumberedGroup(**fields))
    return numbered, locate(rest)


def divide(
    objects: Sequence[Obj],
    name: str = "",
    splits: tuple[Split, ...] = (),
    charts: Sequence[UnrenderedChart] = (),
    shared_stores: Services = (),
) -> tuple[list[ObjectGroup], list[Obj]]:
    """Return the applications among manifests that are applied by hand, and the objects that belong to none.

    An application that has a folder to itself is named after that folder.
    """
    members = Members(RenderedFolder(list(objects), unrendered=list(charts)), "")
    found = group_apart(list(members.by_key.values()), members, shared_stores, name, is_step=True)
    own_folders = _name_own_folders(found, members)
    for position, group in enumerate(found):
        folders = {own_folders.get(key) for key in group.members}
        if len(folders) == 1 and (folder := folders.pop()) and not group.joins:
            found[position] = replace(group, name=folder)
    return distribute(found, members, name, splits)


def distribute(
    found: Sequence[rules.Group], members: Members, unit: str, splits: tuple[Split, ...]
) -> tuple[list[ObjectGroup], list[Obj]]:
    """Return grouped workloads with their other objects, after the splits from `mkdocs.yml`, and the leftovers."""
    own_folders = _name_own_folders(found, members)
    owners = _Owners(members, unit)
    for whole in found:
        parts = split_off(whole.members, list_split_parts(splits, whole.namespace, whole.name))
        left = set(whole.members).difference(*(part.members for part in parts))
        for part in parts:
            owners.add(part).former_names.add(whole.name)
        if left or whole.joins:
            kept = replace(whole, members=tuple(sorted(left)))
            group = owners.add(kept)
            group.former_names.update(_list_other_names(kept, members, own_folders))
    routes_last = sorted(members.others, key=lambda obj: obj.kind != "Service")
    rest = [obj for obj in routes_last if not owners.assign(obj)]
    return owners.groups, rest


def _list_other_names(
    group: rules.Group, members: Members, own_folders: Mapping[rules.MemberKey, str]
) -> Iterator[str]:
    """Yield the names that a group's workloads would have as separate applications: their folders' or their own."""
    are_stores = not group.joins and all(members.by_key[key].is_store for key in group.members)
    for key in group.members:
        if key in own_folders:
            yield own_folders[key]
        if are_stores or not (key in own_folders or key.name.startswith(f"{group.name}-")):
            yield key.name


def _name_own_folders(found: Sequence[rules.Group], members: Members) -> dict[rules.MemberKey, str]:
    """Return each workload's folder name, like `notes` for `apps/notes`, if no other application shares the folder."""
    users = Counter[str]()
    for group in found:
        users.update({members.by_key[key].folder for key in group.members})
        if group.joins and not (members.by_key[group.joins].is_store or is_store(group.name)):
            users[members.by_key[group.joins].folder] += 1
    names = {}
    for key, member in members.by_key.items():
        name = name_folder(member.folder)
        if users[member.folder] == 1 and not is_collection(name):
            names[key] = name
    return names


_Clue = tuple[str, object]
"""A hint that ties an object to an application, such as `("claim", "data")` for a PVC that it mounts."""


class _Owners:
    """Finds the application that a Service, route, PVC, ConfigMap or other object without pods belongs to."""

    def __init__(self, members: Members, unit: str) -> None:
        self.groups: list[ObjectGroup] = []
        self._members = members
        self._unit = unit
        self._by_clue: dict[_Clue, set[ObjectGroup]] = defaultdict(set)

    def add(self, found: rules.Group) -> ObjectGroup:
        """Add an application for a group of workloads, and index the names, folders and PVCs that point to it."""
        keys = (found.joins, *found.members) if found.joins else found.members
        folders = [self._members.by_key[key].folder for key in keys]
        group = ObjectGroup(found.name, found.namespace, min(folders, key=len), bonds=found.bonds)
        if found.joins:
            group.release = self._members.objects[found.joins][0]
        for key in found.members:
            group.objects += self._members.objects.get(key, ())
            group.charts += self._members.charts.get(key, ())
        clues: list[_Clue] = [("name", group.name), ("namespace", group.namespace)]
        clues += [("claim", name) for name in list_mounts(filter(None, (group.release, *group.objects)), group.charts)]
        clues += [("ConfigMap", name) for name in _list_config_maps(group.objects)]
        for key, folder in zip(keys, folders, strict=True):
            clues += [("member", key), ("name", key.name), ("folder", name_folder(folder))]
        for clue in clues:
            self._by_clue[clue].add(group)
        self.groups.append(group)
        return group

    def assign(self, obj: Obj) -> bool:
        """Add an object to its application, and return whether it has one."""
        namespace = self._members.find_namespace(obj)
        services = sorted({name for (_, name), _ in self._members.list_served(obj)})
        reached = {self._find(_list_service_clues(service), namespace) for service in services}
        reached.discard(None)
        if len(reached) > 1:
            return False  # each of its hosts goes to what it leads to
        owner = reached.pop() if reached else self._find(self._list_clues(obj, namespace), namespace)
        if owner is None and len(self.groups) == 1 and not is_collection(self._unit):
            owner = self.groups[0]
        if owner is None or (owner.is_store and _is_for_other(obj, owner)):
            return False
        owner.objects.append(obj)
        if obj.kind == "Service":
            self._by_clue["service", obj.name].add(owner)
        return True

    def _find(self, clues: Iterator[_Clue], namespace: str) -> ObjectGroup | None:
        for clue in clues:
            groups = self._by_clue.get(clue, ())
            candidates = [group for group in groups if not namespace or group.namespace in ("", namespace)]
            if len(candidates) > 1 and clue[0] in ("folder", "name"):
                candidates = [group for group in candidates if not group.is_store]
            if len(candidates) == 1:
                return candidates[0]
        return None

    def _list_clues(self, obj: Obj, namespace: str) -> Iterator[_Clue]:
        """Yield what may tie an object to an application, strongest first: selector, mount, name, folder, namespace."""
        if obj.kind == "Service":
            yield from (("member", key) for key in sorted(self._members.selected.get((namespace, obj.name), ())))
        if obj.kind == "PersistentVolumeClaim":
            yield "claim", obj.name
        if obj.kind == "ConfigMap":
            yield "ConfigMap", obj.name
        yield "claim", string(obj.spec.get("sourcePVC"))
        yield "name", string(dotted(obj.spec, "cluster.name"))
        yield from (("name", prefix) for prefix in list_prefixes(obj.name))
        folders = map(name_folder, list_parents(obj.file))
        yield from (("folder", folder) for folder in folders if not is_collection(folder))
        if self._by_clue.get(("name", namespace)):
            yield "namespace", namespace


def _list_config_maps(workloads: Sequence[Obj]) -> set[str]:
    """Return the names of the ConfigMaps that these workloads mount as volumes."""
    return {string(dotted(section, "configMap.name")) for obj in workloads for section in nested(obj.spec)}


def _is_for_other(obj: Obj, database: ObjectGroup) -> bool:
    """Return whether a Job or ExternalSecret beside a database is for another product, like `temporal-schema`."""
    product = obj.name.partition("-")[0]
    is_for_database = product in database.name or is_store(obj.name) or is_companion(obj.name)
    is_product = product == name_folder(database.folder) or find_known(product) is not None
    return obj.kind in ("Job", "ExternalSecret") and is_product and not is_for_database


def _list_service_clues(service: str) -> Iterator[_Clue]:
    yield "service", service
    yield from (("name", prefix) for prefix in list_prefixes(service))
