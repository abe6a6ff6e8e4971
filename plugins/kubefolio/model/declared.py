"""Applications as Git declares them, with their history."""

import posixpath
from collections import defaultdict, deque
from collections.abc import Mapping, Sequence
from itertools import chain

from msgspec.structs import replace

from kubefolio.facts.base import NOT_RECORDED, Missing, NotReadError, Partial, Untrusted, need, note_origins
from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import APPLICATION_FIELDS, seen
from kubefolio.facts.repository import ApplicationHistory, DeclaredApplication, UndeployedFolder, Unread
from kubefolio.support.frozen import frozen
from kubefolio.support.language import mark

PARTLY_READ = Missing(mark("a part of the repository wasn't read"), "undecidable")


@frozen
class Declared:
    """An application as Git declares it, with its commit history."""

    application: DeclaredApplication
    history: ApplicationHistory | None

    @property
    def is_part(self) -> bool:
        """Return whether the application is plain manifests that have no Application or HelmRelease of their own."""
        return self.application.role == "manifests"

    @property
    def place(self) -> str:
        """Return the file that declares the application, as `path:line` if the line is known."""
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
    """Return the environments that deploy an application, such as `prod`; none unless the site shows several."""
    if application.is_shared:
        return ()
    names = [name for repository in seen(facts.repository) for name in repository.shown_environments]
    return tuple(name for number, name in enumerate(names) if number in application.environments)


@once
def list_comparable(facts: FactSet) -> tuple[Declared, ...]:
    """Return the applications in Git that can be compared with the live cluster.

    If Git has copies for `staging` and `prod` and the cluster may be either, only what both agree on is kept.
    """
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
    """Return the numbers of the Git environments that the live cluster may be, by the folders that it syncs."""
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
    """Return a list of one application with what all its per-environment copies agree on; [] if their files differ."""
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
    """Return Git's applications by kind and name, as Git often omits the namespace. Ambiguous names are left out."""
    by_name: dict[tuple[str, str], list[Declared]] = defaultdict(list)
    for declared in list_comparable(facts):
        by_name[declared.application.kind, declared.application.name].append(declared)
    return {key: namesakes[0] for key, namesakes in by_name.items() if len(namesakes) == 1}


@once
def group_by_cluster(facts: FactSet) -> Mapping[object, Sequence[DeclaredApplication]]:
    """Return Git's applications by the cluster that they're deployed to, as names are only unique within a cluster."""
    members: dict[object, list[DeclaredApplication]] = {}
    for application in seen(facts.declared_applications):
        for cluster in application.clusters:
            members.setdefault(cluster, []).append(application)
    return members


def list_unread(facts: FactSet) -> tuple[Unread, ...]:
    """Return the parts of the repository that couldn't be read, and may deploy more applications."""
    repositories = facts.repository.value
    return () if isinstance(repositories, Missing) or not repositories else repositories[0].unread


def list_undeployed(facts: FactSet) -> tuple[UndeployedFolder, ...]:
    """Return the folders of the repository that nothing deploys; none in public facts."""
    return next((repository.undeployed for repository in seen(facts.repository)), ())


def list_broken_files(facts: FactSet) -> tuple[str, ...]:
    """Return the applications' files that can't be parsed, and their declarations that name a missing path."""
    declared = seen(facts.declared_applications)
    paths = {path for application in declared for path in application.paths}
    declarations = {(application.file, application.line) for application in declared}
    files = set[str]()
    for problem in seen(facts.document_problems):
        is_deployed = not paths.isdisjoint((problem.file, posixpath.dirname(problem.file)))
        is_broken = problem.kind_of_problem == "broken" and is_deployed
        if is_broken or (problem.kind_of_problem == "not-found" and (problem.file, problem.line) in declarations):
            files.add(problem.file)
    return tuple(sorted(files))


def check_unread(facts: FactSet, count: int) -> None:
    """If parts of Git weren't read, flag the result being computed as partial; raise NotReadError if `count` is 0."""
    origin = facts.declared_applications.origin
    if not facts.declared_applications.known:
        for application_set in seen(facts.declared_application_sets):
            need(application_set.children)  # some repositories leave all to what only the cluster knows
    if not list_unread(facts):
        return
    if not count:
        raise NotReadError(PARTLY_READ, origin)
    note_origins(replace(origin, partial=Partial(PARTLY_READ)))
