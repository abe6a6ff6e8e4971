"""Applications as Git declares them, with their history."""

import posixpath
from collections import defaultdict, deque
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import chain

from msgspec.structs import replace

from kubefolio.core.language import mark
from kubefolio.facts.base import NOT_RECORDED, Missing, NotReadError, Partial, Untrusted, need, note_origins
from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import APPLICATION_FIELDS, seen
from kubefolio.facts.repository import ApplicationHistory, DeclaredApplication, Unread

PARTLY_READ = Missing(mark("a part of the repository wasn't read"), "undecidable")


@dataclass(frozen=True)
class Declared:
    """An application in Git."""

    application: DeclaredApplication
    history: ApplicationHistory | None

    @property
    def is_part(self) -> bool:
        """Return whether it has no object of its own, but is one of several that are applied together."""
        return self.application.role == "manifests"

    @property
    def place(self) -> str:
        """Return the file that declares it, with the line if that's known."""
        if self.application.line:
            return f"{self.application.file}:{self.application.line}"
        return self.application.file


def _key(application: ApplicationHistory | DeclaredApplication) -> tuple[str, str, str]:
    return (application.kind, application.name, application.namespace)


@once
def list_declared(facts: FactSet) -> tuple[Declared, ...]:
    """Return every application in Git."""
    histories = defaultdict[tuple[str, str, str], deque[ApplicationHistory]](deque)
    for repository_history in seen(facts.history):
        for history in repository_history.applications:
            histories[_key(history)].append(history)
    declarations = []
    for application in seen(facts.declared_applications):
        of_namesakes = histories[_key(application)]  # in the order of the applications
        declarations.append(Declared(application, of_namesakes.popleft() if of_namesakes else None))
    return tuple(declarations)


def name_environments(facts: FactSet, application: DeclaredApplication) -> tuple[str, ...]:
    """Return the environments that deploy an application, if several are shown together and Git tells."""
    if application.is_shared:
        return ()
    names = [name for repository in seen(facts.repository) for name in repository.shown_environments]
    return tuple(name for number, name in enumerate(names) if number in application.environments)


@once
def list_comparable(facts: FactSet) -> tuple[Declared, ...]:
    """Return what Git declares for the live cluster. Of copies that may each be its own, that's what they share."""
    copies = defaultdict[tuple[str, ...], list[Declared]](list)
    for declared in list_declared(facts):
        unit = declared.application.parent if declared.is_part else ""
        copies[(*_key(declared.application), unit)].append(declared)
    possible = _find_possible_environments(facts)
    comparable: list[Declared] = []
    for namesakes in copies.values():
        own = [each for each in namesakes if possible.intersection(each.application.environments)] or namesakes
        are_copies = len({each.application.environments for each in own}) > 1
        comparable += _keep_common(own) if are_copies else own
    return tuple(comparable)


def _find_possible_environments(facts: FactSet) -> set[int]:
    """Return the environments that the live cluster may be, by the folders that it applies."""
    folders = defaultdict[tuple[str, str], list[tuple[set[str], tuple[int, ...]]]](list)
    possible = set[int]()
    for declared in seen(facts.declared_applications):
        folders[declared.kind, declared.name].append((_list_folders(declared), declared.environments))
        possible.update(declared.environments)
    for unit in chain.from_iterable(seen(getattr(facts, field)) for field in APPLICATION_FIELDS):
        copies = folders[unit.kind, unit.name]
        if len(copies) > 1:
            possible &= {number for paths, numbers in copies if paths == _list_folders(unit) for number in numbers}
    return possible


def _list_folders(unit: DeclaredApplication | GitopsApplication) -> set[str]:
    return {posixpath.normpath(source.path) for source in unit.sources if source.path and not source.chart} - {"."}


def _keep_common(copies: Sequence[Declared]) -> list[Declared]:
    """Return one declaration without the versions that differ, or none if the copies are in different files."""
    first = copies[0].application
    others = [copy.application for copy in copies[1:]]
    if any(other.file != first.file for other in others):
        return []
    charts = tuple(
        chart if all(chart in other.charts for other in others) else replace(chart, version=Untrusted(""))
        for chart in first.charts
    )
    images = tuple(image for image in first.images if all(image in other.images for other in others))
    common = replace(first, charts=charts, images=images)
    if any((other.main_images, other.main_tag) != (first.main_images, first.main_tag) for other in others):
        common = replace(common, main_images=NOT_RECORDED, main_tag=Untrusted(""))
    has_one_history = len({copy.history for copy in copies}) == 1
    return [Declared(common, copies[0].history if has_one_history else None)]


@once
def index_declared(facts: FactSet) -> Mapping[tuple[str, str], Declared]:
    """Return what Git declares by kind and name, without duplicates. Git often doesn't tell the object's namespace."""
    by_name: dict[tuple[str, str], list[Declared]] = defaultdict(list)
    for declared in list_comparable(facts):
        by_name[declared.application.kind, declared.application.name].append(declared)
    return {key: namesakes[0] for key, namesakes in by_name.items() if len(namesakes) == 1}


@once
def group_by_cluster(facts: FactSet) -> Mapping[object, Sequence[DeclaredApplication]]:
    """Return what's deployed to each cluster. A namespace and a name mean something only within one."""
    members: dict[object, list[DeclaredApplication]] = {}
    for application in seen(facts.declared_applications):
        for cluster in application.clusters:
            members.setdefault(cluster, []).append(application)
    return members


def list_unread(facts: FactSet) -> tuple[Unread, ...]:
    """Return the parts of the repository that may deploy more applications."""
    repositories = facts.repository.value
    return () if isinstance(repositories, Missing) or not repositories else repositories[0].unread


def check_unread(facts: FactSet, count: int) -> None:
    """Mark a count of declared applications as partial if there may be more; raise NotReadError if it would be 0."""
    origin = facts.declared_applications.origin
    if not facts.declared_applications.known:
        for application_set in seen(facts.declared_application_sets):
            need(application_set.children)  # some repositories leave all to what only the cluster knows
    if not list_unread(facts):
        return
    if not count:
        raise NotReadError(PARTLY_READ, origin)
    note_origins(replace(origin, partial=Partial(PARTLY_READ)))
