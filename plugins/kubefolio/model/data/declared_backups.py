"""What Git alone says about the backups of an application.

The owner's own CronJob counts if it copies a whole mount, as `restic backup /data` does. If Velero itself isn't in Git,
its node agent and CSI snapshots are assumed to be on.

Database dumps, partial copies and sidecars are listed, but cover no particular volume. The same goes for the backups of
a database's chart, and those of database operators other than CloudNativePG.

The labels that an unrendered chart would add aren't known, and very long scripts aren't read.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from kubefolio.facts.backups import EXPORT_JOB, CopyMethod, DeclaredBackup, Trait, VolumeTraits
from kubefolio.facts.base import Missing
from kubefolio.facts.dependencies import list_nearest
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.stages import stage
from kubefolio.facts.storage import VolumeClaim
from kubefolio.facts.stores import POSTGRESQL, STORES
from kubefolio.integrations.shared.evidence import is_included
from kubefolio.model.applications import Application
from kubefolio.model.declared import group_by_cluster
from kubefolio.support.language import tr

_DUMPED = tuple(re.compile(store.dump_words) for store in STORES if store.dump_words)
"""For each kind of database, the words found in its name and in its dump tool's: `pg` in `pg_dump`."""
_Address = tuple[str, str]
"""An application's namespace and name."""


def list_declared_backups(facts: FactSet, application: Application) -> list[DeclaredBackup]:
    """Return the backups that Git declares for an application, including cluster-wide ones that cover its PVCs."""
    return list(_find_coverage(facts, application))


def list_backups_of_claim(facts: FactSet, application: Application, name: str) -> list[DeclaredBackup]:
    """Return the backups that Git declares for one PVC of an application."""
    coverage = _find_coverage(facts, application)
    return [backup for backup, claims in coverage.items() if any(claim.name == name for claim in claims)]


def name_backup_tool(backup: DeclaredBackup) -> str:
    """Return the name to show for a backup's tool: a product's name as it is, or "an export job", translated."""
    return tr(EXPORT_JOB) if backup.tool == EXPORT_JOB else backup.tool


def count_covered_claims(facts: FactSet, application: Application) -> int:
    """Return how many of an application's PVCs are possibly covered by a backup that Git declares."""
    return len(set().union(*_find_coverage(facts, application).values()))


class _Plan:
    """All backups that Git declares for one cluster, with the labels and settings that decide which PVCs they cover."""

    def __init__(self, declarations: Sequence[DeclaredApplication]) -> None:
        self._shared: dict[DeclaredBackup, None] = {}
        self._cluster_traits: set[Trait] = set()
        self._objects: dict[tuple[str, str, str], list[VolumeTraits]] = defaultdict(list)
        self._by_namespace = defaultdict[str, list[DeclaredBackup]](list)
        """The backups that name a PVC or a database, by namespace, whichever application declares them."""
        self._claims = defaultdict[str, list[VolumeClaim]](list)
        self._dumps = _index_dumps(declarations)
        for declared in declarations:
            for backup in _backups_of(declared):
                if backup.claims or backup.database:
                    self._by_namespace[backup.namespace].append(backup)
            for claim in declared.claims:
                self._claims[claim.namespace].append(claim)
            self._shared.update(dict.fromkeys(backup for backup in _backups_of(declared) if backup.included))
            for subject in declared.volume_traits:
                if subject.scope == "cluster":
                    self._cluster_traits.update(subject.traits)
                else:
                    self._objects[subject.scope, subject.namespace, subject.name].append(subject)

    def find_coverage(
        self, application: Application, declared: DeclaredApplication
    ) -> dict[DeclaredBackup, list[VolumeClaim]]:
        """Map each backup of an application to the PVCs that it covers; to [] for a dump, or if Git lacks the PVC."""
        coverage: dict[DeclaredBackup, list[VolumeClaim]] = {}
        for part in application.declarations:
            coverage.update(self._list_own(part.application, application.claims))
        coverage.update(self._list_naming(declared, application.claims))
        for backup in self._dumps[_locate(declared), declared.file]:
            coverage[backup] = []
        for backup in self._shared:
            if claims := [claim for claim in application.claims if self._covers(backup, claim)]:
                coverage[backup] = claims
        return coverage

    def _list_own(
        self, declared: DeclaredApplication, claims: Sequence[VolumeClaim]
    ) -> Iterator[tuple[DeclaredBackup, list[VolumeClaim]]]:
        for backup in _backups_of(declared):
            if backup.included or backup.is_remote or not self._can_copy(backup, []):
                continue
            if named := self._list_named(backup, claims):
                yield backup, named
            elif self._list_named(backup, self._claims[backup.namespace]):
                continue  # it's for another application
            elif backup.is_limited:
                yield backup, []
            elif not backup.claims or not claims:
                yield backup, list(claims)
            elif declared.is_rendered is not True:
                unnamed = [claim for claim in claims if claim.named_by == "chart"]
                yield backup, unnamed if len(unnamed) <= len(backup.claims) else []

    def _list_naming(
        self, declared: DeclaredApplication, claims: Sequence[VolumeClaim]
    ) -> Iterator[tuple[DeclaredBackup, list[VolumeClaim]]]:
        """Yield (backup, PVCs) for each backup in an application's namespaces that names its PVC or database."""
        home = declared.runs_in or declared.namespace
        for namespace in sorted({home, *(claim.namespace for claim in claims)} - {""}):
            for backup in self._by_namespace[namespace]:
                named = self._list_named(backup, claims)
                is_mounted = namespace == home and not set(backup.claims).isdisjoint(declared.mounts)
                is_only_copier = backup.is_remote and backup in _backups_of(declared) and not declared.claims
                is_for_application = named or is_mounted
                if is_for_application and not is_only_copier and self._can_copy(backup, []):
                    yield backup, named

    def _list_named(self, backup: DeclaredBackup, claims: Sequence[VolumeClaim]) -> list[VolumeClaim]:
        nearby = (claim for claim in claims if backup.namespace in ("", claim.namespace))
        return [claim for claim in nearby if claim.name in backup.claims or self._is_of_database(claim, backup)]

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


def _locate(declared: DeclaredApplication) -> _Address:
    return declared.runs_in or declared.namespace, declared.name


def _index_dumps(applications: Sequence[DeclaredApplication]) -> dict[tuple[_Address, str], list[DeclaredBackup]]:
    """Return the dump jobs, such as `pg_dump`, by namespace, name and file of the application that they dump."""
    files = defaultdict[_Address, dict[str, str]](dict)
    mounters = defaultdict[tuple[str, str], set[_Address]](set)
    for declared in applications:
        if declared.is_application:  # the step that installs it may have its name
            address = _locate(declared)
            files[address][declared.file] = declared.file
            for claim in declared.mounts:
                mounters[address[0], claim].add(address)
    dumps = defaultdict[tuple[_Address, str], list[DeclaredBackup]](list)
    for declarer in applications:
        for backup in _backups_of(declarer):
            if backup.is_remote and (dumped := _find_dumped(backup, declarer, mounters)):
                nearest = list_nearest(declarer.file, files[dumped])
                if len(nearest) == 1 and _name_site(nearest[0]) == _name_site(declarer.file):
                    dumps[dumped, nearest[0]].append(backup)
    return dumps


def _name_site(file: str) -> list[str]:
    """Return the folders of a path that may name its cluster: `clusters` and `home` for `clusters/home/db/x.yaml`."""
    folders = pairwise(("", *file.split("/")[:-1]))
    return [folder for parent, folder in folders if parent in ("", "clusters") or stage(folder) is not None]


def _find_dumped(
    backup: DeclaredBackup, declarer: DeclaredApplication, mounters: Mapping[tuple[str, str], set[_Address]]
) -> _Address | None:
    """Return namespace and name of the application that a dump job dumps; None unless exactly one fits.

    Among the job's connections, `pg_dump` fits `shop-postgres`; else the job `shop-dump` fits `shop`; else `pg_dump`
    fits a database that an operator runs. An SQLite dump fits the application that shares the job's PVC.
    """
    if backup.tool == "sqlite3":
        return _find_sharer(backup.namespace, declarer, mounters)
    words = next((words for words in _DUMPED if words.search(backup.tool)), None)
    if words is None or isinstance(declarer.connections, Missing):
        return None
    is_postgres = words.pattern == POSTGRESQL.dump_words
    nearby = [one for one in declarer.connections if one.namespace == backup.namespace]
    candidates = (
        [one for one in declarer.connections if words.search(one.name)]
        or [one for one in nearby if backup.name.startswith(f"{one.name}-")]
        or [one for one in declarer.connections if one.store == "database" and is_postgres]
    )
    used = {(one.namespace, one.name) for one in candidates}
    return used.pop() if len(used) == 1 else None


def _find_sharer(
    namespace: str, job: DeclaredApplication, mounters: Mapping[tuple[str, str], set[_Address]]
) -> _Address | None:
    """Return the only other application that mounts a job's PVCs; None if one of them may belong to another chart."""
    sharers = {claim: mounters.get((namespace, claim), set()) - {_locate(job)} for claim in job.mounts}
    unshared = {claim for claim, others in sharers.items() if not others}
    everyone = set().union(*sharers.values())
    is_certain = len(everyone) == 1 and unshared <= {claim.name for claim in job.claims}
    return everyone.pop() if is_certain else None


def _backups_of(declared: DeclaredApplication) -> tuple[DeclaredBackup, ...]:
    return () if isinstance(declared.backups, Missing) else declared.backups


def _find_coverage(facts: FactSet, application: Application) -> dict[DeclaredBackup, list[VolumeClaim]]:
    if application.declared is None:
        return {}
    declared = application.declared.application
    return _read_plans(facts)[declared.cluster].find_coverage(application, declared)


@once
def _read_plans(facts: FactSet) -> dict[object, _Plan]:
    return {cluster: _Plan(declarations) for cluster, declarations in group_by_cluster(facts).items()}
