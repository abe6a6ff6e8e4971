"""Applications as Git declares them, with their history."""

from collections import defaultdict, deque
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from msgspec.structs import replace

from kubefolio.core.language import mark
from kubefolio.facts.base import Missing, NotReadError, Partial, need, note_origins
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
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
    """Return the environments that deploy an application, if several are shown together."""
    names = [name for repository in seen(facts.repository) for name in repository.shown_environments]
    return tuple(name for number, name in enumerate(names) if number in application.environments)


@once
def index_declared(facts: FactSet) -> Mapping[tuple[str, str], Declared]:
    """Return what Git declares by kind and name, without duplicates. Git often doesn't tell the object's namespace."""
    by_name: dict[tuple[str, str], list[Declared]] = defaultdict(list)
    for declared in list_declared(facts):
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
