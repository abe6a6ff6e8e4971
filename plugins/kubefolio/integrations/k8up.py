"""K8up: backups of a namespace's volumes with restic."""

from collections.abc import Iterator, Sequence

from kubefolio.core.language import mark
from kubefolio.facts.backups import CopyMethod, DeclaredBackup, DeclaredSchedule, Destination, Trait
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.common import ConditionWire, Kind, find_condition, moment
from kubefolio.integrations.shared.decode import Text, convert
from kubefolio.integrations.shared.destinations import locate_address, read_store
from kubefolio.integrations.shared.evidence import BackupCopy, BackupDoubt, Manifest, Reference
from kubefolio.integrations.shared.schedules import read_counts

MOUNTS = "/data/"
"""A backup job mounts each claim below this, by its name."""
COMMAND = Missing("K8up saves the output of a command, and doesn't say which volume that covers", "not-reported")
_UNLISTED = Missing("K8up completed a backup, and doesn't list its snapshots", "not-reported")
_OPTED_IN = Trait("k8up-opted-in")
_OPTED_OUT = Trait("k8up-opted-out")
_ONLY_ANNOTATED = Trait("k8up-only-annotated")
_METHODS = (
    CopyMethod(needs=(_OPTED_IN,), finds_by=("claim",)),
    CopyMethod(unless=(_OPTED_OUT, _ONLY_ANNOTATED), finds_by=("claim",)),
)


def _has_succeeded(conditions: list[ConditionWire] | None) -> bool:
    return find_condition(conditions, "Completed").reason == "Succeeded"


def _read_claims(paths: list[str] | None) -> tuple[Text, ...]:
    return tuple(Text(path.removeprefix(MOUNTS)) for path in paths or () if path.startswith(MOUNTS))


def _locate_repository(repository: str | None) -> Destination:
    backend, _, address = (repository or "").partition(":")
    return "outside" if backend in ("azure", "b2", "gs") else locate_address(address)


def list_backups(facts: FactSet) -> Iterator[BackupCopy | BackupDoubt]:
    """Yield each snapshot of a claim."""
    yield from _doubt_unlisted(facts)
    for snapshot in seen(facts.k8up_snapshots):
        if snapshot.completed_at is None:
            continue
        if not snapshot.claims:
            yield BackupDoubt(COMMAND, snapshot.namespace)
        for name in snapshot.claims:
            yield BackupCopy(
                by="K8up",
                last=snapshot.completed_at,
                tool="K8up",
                claim=(snapshot.namespace, name),
                evidence=(Reference.to("Snapshot", snapshot),),
                destination=snapshot.destination,
                name=snapshot.name,
                store=snapshot.store,
            )


def _doubt_unlisted(facts: FactSet) -> Iterator[BackupDoubt]:
    """Yield a doubt for each Backup that left no Snapshot, as with `skipSnapshotSync`."""
    times = [(item.namespace, item.completed_at) for item in seen(facts.k8up_snapshots) if item.completed_at]
    latest = dict(sorted(times))
    for run in seen(facts.k8up_backups):
        listed_at = latest.get(run.namespace)
        is_unlisted = listed_at is None or (run.created_at and listed_at < run.created_at)
        if run.succeeded and is_unlisted:
            yield BackupDoubt(_UNLISTED, run.namespace)


def declare_backups(manifest: Manifest) -> Iterator[DeclaredBackup]:
    """Yield a Schedule that makes backups; others only check or prune."""
    if manifest.is_a("k8up.io", "Schedule") and manifest.get("backup"):
        yield DeclaredBackup(
            "K8up",
            manifest.kind,
            manifest.name,
            included=(manifest.namespace,),
            selectors=manifest.selectors("backup.labelSelectors"),
            methods=_METHODS,
        )


def list_traits(manifest: Manifest) -> Iterator[Trait]:
    """Yield whether a claim opts in or out, and whether its access modes or the chart's values ask it to."""
    if manifest.is_a("", "PersistentVolumeClaim"):
        modes = manifest.texts("accessModes")
        if "k8up.io/backup" in manifest.annotations:
            yield _OPTED_IN if manifest.annotations["k8up.io/backup"].lower() in ("1", "t", "true") else _OPTED_OUT
        elif modes and "ReadWriteOnce" not in modes and "ReadWriteMany" not in modes:
            yield _ONLY_ANNOTATED
    if manifest.is_a("", "k8up") and manifest.get("k8up.skipWithoutAnnotation"):
        yield _ONLY_ANNOTATED


def _declare_schedules(manifests: Sequence[Manifest]) -> Iterator[DeclaredSchedule]:
    """Yield each Schedule that makes backups."""
    for manifest in manifests:
        if manifest.is_a("k8up.io", "Schedule") and manifest.get("backup"):
            source = (manifest.kind, manifest.namespace, manifest.name)
            retention = read_counts(manifest, "prune.retention", "keepLast", "keepYearly")
            yield DeclaredSchedule("K8up", source, manifest.text("backup.schedule"), retention)


INTEGRATION = Integration(
    name="K8up",
    understood="The snapshots of each volume and where their repository is, but not failures or restores.",
    kinds=(
        Kind(
            "k8up_snapshots",
            "k8up.io/v1 Snapshot",
            claims=convert(_read_claims, "spec.paths"),
            completed_at=moment("spec.date"),
            destination=convert(_locate_repository, "spec.repository"),
            store=convert(read_store, "spec.repository"),
        ),
        Kind("k8up_backups", "k8up.io/v1 Backup", succeeded=convert(_has_succeeded, "status.conditions")),
    ),
    backup_fields=dict.fromkeys(("k8up_snapshots", "k8up_backups"), mark("K8up's snapshots")),
    unread_schedules="Schedule",
    declare_schedules=_declare_schedules,
    list_backups=list_backups,
    declare_backups=declare_backups,
    list_traits=list_traits,
)
