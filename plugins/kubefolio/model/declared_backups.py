"""What Git alone says about the backups of an application."""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from kubefolio.facts.backups import CopyMethod, DeclaredBackup, Trait, VolumeTraits
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.storage import VolumeClaim
from kubefolio.integrations.evidence import is_included
from kubefolio.model.applications import Application


def list_declared_backups(facts: FactSet, application: Application) -> list[DeclaredBackup]:
    """Return the backups that it declares, and those of others that cover one of its claims."""
    return list(_read_plan(facts).find_coverage(application))


def count_covered_claims(facts: FactSet, application: Application) -> int:
    """Return how many of its claims a declared backup may cover."""
    return len(set().union(*_read_plan(facts).find_coverage(application).values()))


class _Plan:
    """The backups of a repository, and the settings that they depend on."""

    def __init__(self, facts: FactSet) -> None:
        self._shared: dict[DeclaredBackup, None] = {}
        self._cluster_traits: set[Trait] = set()
        self._objects: dict[tuple[str, str, str], list[VolumeTraits]] = defaultdict(list)
        for declared in seen(facts.declared_applications):
            self._shared.update(dict.fromkeys(backup for backup in _backups_of(declared) if backup.included))
            for subject in declared.volume_traits:
                if subject.scope == "cluster":
                    self._cluster_traits.update(subject.traits)
                else:
                    self._objects[subject.scope, subject.namespace, subject.name].append(subject)

    def find_coverage(self, application: Application) -> dict[DeclaredBackup, list[VolumeClaim]]:
        """Return its backups with the claims of each. Git may not show the claim that one of its own is for."""
        if application.declared is None:
            return {}
        coverage: dict[DeclaredBackup, list[VolumeClaim]] = {}
        for part in application.declarations:
            coverage.update(self._list_own(part.application, application.claims))
        for backup in self._shared:
            if claims := [claim for claim in application.claims if self._covers(backup, claim)]:
                coverage[backup] = claims
        return coverage

    def _list_own(
        self, declared: DeclaredApplication, claims: Sequence[VolumeClaim]
    ) -> Iterator[tuple[DeclaredBackup, list[VolumeClaim]]]:
        for backup in _backups_of(declared):
            if backup.included or not self._can_copy(backup, []):
                continue
            if named := [
                claim for claim in claims if claim.name in backup.claims or self._is_of_database(claim, backup)
            ]:
                yield backup, named
            elif not backup.claims or not claims or declared.is_rendered is not True:
                yield backup, list(claims)

    def _is_of_database(self, claim: VolumeClaim, backup: DeclaredBackup) -> bool:
        return any(backup.database in subject.traits for subject in self._objects["claim", claim.namespace, claim.name])

    def _covers(self, backup: DeclaredBackup, claim: VolumeClaim) -> bool:
        if backup.storage not in claim.storage_class:
            return False
        if not is_included(claim.namespace, backup.included, backup.excluded):
            return False
        objects = [
            *self._objects["namespace", "", claim.namespace],
            *self._objects["class", "", claim.storage_class],
            *self._objects["volume", "", claim.volume],
            *self._objects["claim", claim.namespace, claim.name],
            *self._objects["pod", claim.namespace, claim.name],
        ]
        return self._can_copy(backup, objects)

    def _can_copy(self, backup: DeclaredBackup, objects: list[VolumeTraits]) -> bool:
        def holds(trait: Trait) -> bool:
            return trait in self._cluster_traits or any(trait in subject.traits for subject in objects)

        for method in backup.methods:
            if all(map(holds, method.needs)) and not any(map(holds, method.unless)) and _finds(backup, method, objects):
                return True
        return not backup.methods


def _finds(backup: DeclaredBackup, method: CopyMethod, objects: list[VolumeTraits]) -> bool:
    for subject in objects:
        labels = dict(subject.labels)
        is_selected = not backup.selectors or any(selector.selects(labels) for selector in backup.selectors)
        if is_selected and subject.scope in method.finds_by:
            return True
    return not method.finds_by


def _backups_of(declared: DeclaredApplication) -> tuple[DeclaredBackup, ...]:
    return () if isinstance(declared.backups, Missing) else declared.backups


@once
def _read_plan(facts: FactSet) -> _Plan:
    return _Plan(facts)
