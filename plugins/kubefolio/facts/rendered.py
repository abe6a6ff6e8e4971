"""The objects in an application's rendered manifests, for the reference lists."""

import msgspec

from kubefolio.facts import security, storage
from kubefolio.facts.backups import (
    BackupRepository,
    DeclaredSchedule,
    ObjectStore,
    ResticSchedule,
    SnapshotPolicy,
    SnapshotSchedule,
)
from kubefolio.facts.base import Untrusted
from kubefolio.facts.details import StartSecret
from kubefolio.facts.editions import Private, Public
from kubefolio.facts.network import Service
from kubefolio.facts.workloads import Pod, Workload

UNKNOWN_REPLICAS = -1
"""Of a workload whose manifest has a variable in place of the number, or leaves it to an autoscaler."""


class CustomManifest(msgspec.Struct, frozen=True):
    """An object in the API group of a kind that the owner names."""

    group: Private[Untrusted]
    kind: Private[Untrusted]
    namespace: Private[Untrusted]
    """Its own, or else its application's."""
    name: Private[Untrusted]
    file: Private[Untrusted]
    has_own_namespace: Public[bool] = True


class Rendered(msgspec.Struct, frozen=True, omit_defaults=True):
    """What Git has for one application in one environment, without guesses. Most fields are FactSet's."""

    files: Private[tuple[tuple[Untrusted, Untrusted, Untrusted, Untrusted], ...]] = ()
    """Kind, namespace, name and file of each object."""
    unrendered: Public[int] = 0
    """The number of its charts and remote bases whose objects are missing here."""
    hashed: Private[tuple[tuple[Untrusted, Untrusted, Untrusted], ...]] = ()
    """Kind, namespace and name of each Secret and ConfigMap to whose name kustomize adds a hash."""
    claim_refs: Private[tuple[tuple[Untrusted, Untrusted, Untrusted], ...]] = ()
    """The name of each PersistentVolume that's reserved for a claim, with that claim's namespace and name."""

    pods: Private[tuple[Pod, ...]] = ()
    deployments: Private[tuple[Workload, ...]] = ()
    stateful_sets: Private[tuple[Workload, ...]] = ()
    daemon_sets: Private[tuple[Workload, ...]] = ()
    jobs: Private[tuple[Workload, ...]] = ()
    cron_jobs: Private[tuple[Workload, ...]] = ()
    rollouts: Private[tuple[Workload, ...]] = ()
    services: Private[tuple[Service, ...]] = ()
    service_accounts: Private[tuple[security.ServiceAccount, ...]] = ()
    certificates: Private[tuple[security.Certificate, ...]] = ()
    sealed_secrets: Private[tuple[security.SecretSource, ...]] = ()
    external_secrets: Private[tuple[security.SecretSource, ...]] = ()
    volume_claims: Private[tuple[storage.VolumeClaim, ...]] = ()
    volumes: Private[tuple[storage.Volume, ...]] = ()
    backup_schedules: Private[tuple[storage.BackupSchedule, ...]] = ()
    longhorn_jobs: Private[tuple[storage.LonghornJob, ...]] = ()
    databases: Private[tuple[storage.Database, ...]] = ()
    database_backups: Private[tuple[storage.DatabaseBackup, ...]] = ()
    object_stores: Private[tuple[ObjectStore, ...]] = ()
    replication_sources: Private[tuple[storage.ReplicationSource, ...]] = ()
    schedules: Private[tuple[DeclaredSchedule, ...]] = ()
    secret_stores: Private[tuple[security.SecretStore, ...]] = ()
    cluster_secret_stores: Private[tuple[security.SecretStore, ...]] = ()
    start_secrets: Private[tuple[StartSecret, ...]] = ()
    """Those that its Flux object and its charts' values name."""
    backup_locations: Private[tuple[storage.BackupLocation, ...]] = ()
    longhorn_backup_targets: Private[tuple[storage.LonghornBackupTarget, ...]] = ()
    kopiur_policies: Private[tuple[SnapshotPolicy, ...]] = ()
    kopiur_schedules: Private[tuple[SnapshotSchedule, ...]] = ()
    kopiur_repositories: Private[tuple[BackupRepository, ...]] = ()
    kopiur_cluster_repositories: Private[tuple[BackupRepository, ...]] = ()
    k8up_schedules: Private[tuple[ResticSchedule, ...]] = ()
    custom: Private[tuple[CustomManifest, ...]] = ()
    """Empty once its source has made the rows of the named kinds."""


_OWN_FIELDS = ("files", "unrendered", "hashed", "claim_refs", "schedules", "start_secrets", "custom")
OBJECT_FIELDS = tuple(field for field in Rendered.__struct_fields__ if field not in _OWN_FIELDS)
