"""Which sync waves can be compared. A wave only orders what one Application syncs."""

from collections import defaultdict
from collections.abc import Mapping
from typing import NamedTuple

from kubefolio.facts.delivery import GitopsApplication, ManagedObject
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.model.applications import Application, list_with_apart

NO_PARENT = ""
"""Stands for whatever else makes Applications: ApplicationSets, or a person. Their waves are only the owner's wish."""


class _Place(NamedTuple):
    """The Application that syncs another one, and the wave in which it does."""

    parent: str
    wave: int


@once
def index_waves(facts: FactSet) -> Mapping[Application, Mapping[str, int]]:
    """Return the wave in which each ancestor gets to each application of Argo CD, the nearest ancestor first."""
    in_cluster = _index_cluster(facts)
    in_git = _index_git(facts)
    waves = {}
    for application in list_with_apart(facts):
        if application.deployed_by != "Argo CD":
            continue
        if application.gitops:
            waves[application] = _climb(in_cluster.get(_qualify(application.gitops)), in_cluster)
        elif application.declared:
            declared = application.declared.application
            place = in_git.get(declared.parent) if application.declared.is_part else _place_declared(declared)
            waves[application] = _climb(place, in_git)
    return waves


@once
def find_main_parent(facts: FactSet) -> str:
    """Return the parent whose waves order the most applications."""
    waves = defaultdict[str, list[int]](list)
    for by_parent in index_waves(facts).values():
        for parent, wave in by_parent.items():
            waves[parent].append(wave)
    ordering = [parent for parent in waves if len(set(waves[parent])) > 1]
    return max(ordering, key=lambda parent: len(waves[parent]), default=NO_PARENT)


@once
def index_main_waves(facts: FactSet) -> Mapping[Application, int]:
    """Return each application's wave in the main parent. Outside that, the outermost wave that the owner set counts."""
    parent = find_main_parent(facts)
    main_waves = {}
    for application, waves in index_waves(facts).items():
        outermost = next(filter(None, reversed(list(waves.values()))), 0)
        main_waves[application] = outermost if parent == NO_PARENT else waves.get(parent, outermost)
    return main_waves


def _climb(place: _Place | None, places: Mapping[str, _Place]) -> dict[str, int]:
    waves: dict[str, int] = {}
    while place and place.parent not in waves:  # a root may sync itself
        waves[place.parent] = place.wave
        place = places.get(place.parent)
    return waves


def _qualify(unit: GitopsApplication | ManagedObject) -> str:
    return f"{unit.namespace}/{unit.name}"


def _index_cluster(facts: FactSet) -> dict[str, _Place]:
    units = seen(facts.argocd_applications)
    parents = {
        _qualify(child): _qualify(unit) for unit in units for child in unit.objects if child.kind == "Application"
    }
    return {_qualify(unit): _Place(parents.get(_qualify(unit), NO_PARENT), unit.sync_wave) for unit in units}


def _index_git(facts: FactSet) -> dict[str, _Place]:
    units = (declared for declared in seen(facts.declared_applications) if declared.kind == "Application")
    return {f"Application/{unit.name}": _place_declared(unit) for unit in units}


def _place_declared(unit: DeclaredApplication) -> _Place:
    return _Place(unit.parent if unit.parent.startswith("Application/") else NO_PARENT, unit.sync_wave or 0)
