"""What the module of a tool declares."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from kubefolio.facts.backups import DeclaredBackup, Store, Trait
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet
from kubefolio.facts.values import Body
from kubefolio.facts.workloads import Pod, Workload
from kubefolio.integrations.shared.charts import KnownChart
from kubefolio.integrations.shared.common import Kind
from kubefolio.integrations.shared.entrances import Attachment, Detachment, Entrance, Forwarder, Guard, Upstream
from kubefolio.integrations.shared.evidence import (
    BackupCopy,
    BackupDoubt,
    BackupRun,
    LastStart,
    Manifest,
    NodeDisks,
    Redundancy,
    Reference,
    Restores,
    StorageSystem,
)
from kubefolio.integrations.shared.git_routes import RouteInGit
from kubefolio.integrations.shared.meters import RequestMetrics
from kubefolio.integrations.shared.placement import DaemonGroup, VolumePlace, VolumeRelease
from kubefolio.integrations.shared.running import Delivery, PodOwner
from kubefolio.integrations.shared.safeguards import Membership, Safeguard, SafeguardKind
from kubefolio.integrations.shared.schedules import Schedule


def _no_evidence(*_subjects: object) -> tuple[()]:
    return ()


@dataclass(frozen=True, kw_only=True, eq=False)
class Integration:
    """A tool: which kinds to read, and the evidence that they give. Only `model` makes verdicts of it.

    A kind whose fact is a `Route` or a `Workload` counts as one everywhere. Other evidence comes from the functions
    below, which use whatever could be read and never raise NotReadError.
    """

    name: str
    understood: str
    """One sentence for the guide: how far kubefolio understands the tool."""
    kinds: tuple[Kind, ...] = ()
    charts: tuple[KnownChart, ...] = ()
    routes_in_git: tuple[RouteInGit, ...] = ()
    """How to read routes from Git. A kind of route that isn't listed here is read from Git as from a cluster."""

    added_pod_labels: tuple[str, ...] = ()
    """Labels that it adds to pods and to the selectors of their Services, and that no pod template has."""
    pod_owner_fields: tuple[str, ...] = ()
    """Fields of FactSet that `list_pod_owners` reads."""
    list_pod_owners: Callable[[FactSet], Iterable[PodOwner]] = _no_evidence
    list_deliveries: Callable[[FactSet], Iterable[Delivery]] = _no_evidence

    backup_fields: Mapping[str, str] = field(default_factory=dict)
    """Fields of FactSet that must be read before "no backup" can be said, with their names on a page."""
    destination_fields: tuple[str, ...] = ()
    """Fields of FactSet that say where its backups are kept."""
    audit_fields: tuple[str, ...] = ()
    """Fields of FactSet that only the audit needs, so that a public site without it lacks them."""
    list_stores: Callable[[FactSet], Iterable[tuple[Reference, Store | None]]] = _no_evidence
    """Each object that says where its backups go, with that place. From Git alone, it gets `Rendered`'s fields."""
    list_idle_stores: Callable[[FactSet], Iterable[Reference]] = _no_evidence
    """The objects among those that nothing is seen to write to."""
    declare_stores: Callable[[Sequence[Body]], Iterable[Body]] | None = None
    """The objects for `list_stores` that its controller makes from some of an application's manifests."""
    default_password_secret: str = ""
    """The Secret beside its stores that it encrypts volumes with, if it makes that with a default password."""
    list_backups: Callable[[FactSet], Iterable[BackupCopy | BackupDoubt]] = _no_evidence
    list_last_starts: Callable[[FactSet], Iterable[LastStart]] = _no_evidence
    """When each schedule last started a backup, if the backups themselves weren't read."""
    list_all_backups: Callable[[FactSet], Iterable[BackupCopy]] | None = None
    """Also yields earlier backups, if `list_backups` only has the latest."""
    list_backup_runs: Callable[[FactSet], Iterable[BackupRun]] = _no_evidence
    """The runs that have ended, for warnings about failures. `BackupRun` has the rules."""
    failure_fields: tuple[str, ...] = ()
    """Fields of FactSet with the failed runs, for `list_backup_runs`. If unread, a copy counts until a run is due."""
    list_backup_schedules: Callable[[FactSet], Iterable[Reference]] = _no_evidence
    """The objects that set up backups, even if none has run. `list_schedules` has the rows for the list."""
    list_restores: Callable[[FactSet], Iterable[Restores]] = _no_evidence
    declare_backups: Callable[[Manifest], Iterable[DeclaredBackup]] = _no_evidence
    list_traits: Callable[[Manifest], Iterable[Trait]] = _no_evidence
    """Finds the settings that the methods of its declared backups depend on."""
    list_redundancy: Callable[[FactSet], Iterable[Redundancy]] = _no_evidence
    list_storage_systems: Callable[[FactSet], Iterable[StorageSystem]] = _no_evidence
    list_disks: Callable[[FactSet], Iterable[NodeDisks]] = _no_evidence
    list_volume_places: Callable[[FactSet], Iterable[VolumePlace]] = _no_evidence
    list_volume_releases: Callable[[FactSet], Iterable[VolumeRelease]] = _no_evidence
    list_daemon_groups: Callable[[FactSet], Iterable[DaemonGroup]] = _no_evidence

    schedule_fields: tuple[str, ...] = ()
    """Fields of FactSet that `list_schedules` reads."""
    list_schedules: Callable[[FactSet], Iterable[Schedule]] = _no_evidence

    safeguard_fields: Mapping[SafeguardKind, str] = field(default_factory=dict)
    """What `list_safeguards` yields, with the field of FactSet that it reads."""
    list_safeguards: Callable[[FactSet], Iterable[Safeguard]] = _no_evidence
    list_memberships: Callable[[FactSet, Workload, Sequence[Pod]], Iterable[Membership]] = _no_evidence
    """The mesh of a workload with these running pods."""

    exposure_fields: tuple[str, ...] = ()
    """Fields of FactSet besides routes that must be read before "not open to the internet" can be said."""
    forwarders: tuple[Forwarder, ...] = ()
    list_entrances: Callable[[FactSet], Iterable[Entrance]] = _no_evidence
    list_attachments: Callable[[FactSet], Iterable[Attachment | Detachment]] = _no_evidence
    list_relays: Callable[[FactSet], Iterable[tuple[Backend, Backend]]] = _no_evidence
    """What a route can name instead of a Service, each with a Service that it leads to."""
    list_upstreams: Callable[[FactSet], Iterable[Upstream]] = _no_evidence
    list_guards: Callable[[FactSet, Attachment], Iterable[Guard]] = _no_evidence
    describe_metrics: Callable[[FactSet], Iterable[RequestMetrics]] = _no_evidence
    """How its gateways count requests; at most one."""
