"""Find where the count of applications in Git may be wrong, although everything was read."""

import posixpath
from collections import defaultdict

from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.repository import MISSING_PATH, DeclaredApplication


def list_undecided(facts: FactSet) -> list[str]:
    """Return the Flux Kustomizations with custom resources that may run pods, which belong to no application."""
    declared = seen(facts.declared_applications)
    parents = {application.parent for application in declared}
    undecided: set[str] = set()
    for unit in declared:
        is_placed = unit.is_application or unit.runs_nothing or f"{unit.kind}/{unit.name}" in parents
        if unit.role == "kustomization" and unit.is_rendered is True and not is_placed:
            undecided.add(unit.name)
    return sorted(undecided)


def list_without_folder(facts: FactSet) -> list[str]:
    """Return the applications whose path Git lacks. They still count, as Argo CD keeps what it synced last."""
    declared = seen(facts.declared_applications)
    return sorted({each.name for each in declared if each.is_application and each.unknown == (MISSING_PATH,)})


def list_rival_folders(facts: FactSet) -> list[str]:
    """Return the folders that declare Applications of one name and namespace, of which only one can exist."""
    namesakes = defaultdict[tuple[object, ...], list[DeclaredApplication]](list)
    for each in seen(facts.declared_applications):
        if each.kind == "Application" and each.is_application:
            namesakes[each.cluster, each.server, each.own_namespace, each.name].append(each)
    rivals: set[str] = set()
    for applications in namesakes.values():
        folders = {posixpath.dirname(application.file) or "." for application in applications}
        if len(folders) > 1:
            rivals |= folders
    return sorted(rivals)
