"""Policies, monitors and backups of the healthy scenario: one of every kind."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from kubefolio.facts.backups import (
    BackupRepository,
    DatabaseBackupRun,
    ObjectStore,
    RecoveryWindow,
    ResticRun,
    ResticSchedule,
    ResticSnapshot,
    SnapshotPolicy,
    SnapshotRun,
    SnapshotSchedule,
)
from kubefolio.facts.base import Reading
from kubefolio.facts.network import GatewayClass, Monitor
from kubefolio.facts.security import (
    Certificate,
    CiliumPolicy,
    CiliumRule,
    OrderedPolicy,
    PeerAuthentication,
    SecretSource,
    SecretStore,
    ServiceAccount,
)
from kubefolio.facts.selector import Selector
from kubefolio.facts.storage import (
    Backup,
    BackupLocation,
    BackupSchedule,
    CephCluster,
    CephPool,
    Database,
    DatabaseBackup,
    LonghornBackup,
    LonghornBackupTarget,
    LonghornJob,
    LonghornNode,
    LonghornReplica,
    LonghornSetting,
    LonghornVolume,
    ReplicationSource,
    Restore,
    VolumeBackup,
)
from kubefolio.facts.workloads import LimitRange
from tests.scenarios.moments import NOW
from tests.scenarios.objects import U, found, scraper

GIB = 1024**3
YESTERDAY = NOW - timedelta(days=1)


def platform() -> dict[str, Reading[Any]]:
    """Return the readings of the platform's resources."""
    return _security() | _longhorn() | _backups() | _more_storage()


def _security() -> dict[str, Reading[Any]]:
    web = Selector(((U("app"), U("web")),))
    rule = CiliumRule(web, (U("Egress"),), False, False, False)
    return {
        "limit_ranges": found(LimitRange(U("web"), U("defaults"), (U("cpu"),), (U("memory"),))),
        "service_accounts": found(
            ServiceAccount(U("web"), U("default"), None), ServiceAccount(U("web"), U("web"), False)
        ),
        "cilium_policies": found(CiliumPolicy(U("web"), U("web-egress"), (rule,))),
        "cilium_clusterwide_policies": found(CiliumPolicy(U(""), U("everyone"), (rule,))),
        "calico_policies": found(OrderedPolicy(U("web"), U("dns"), (), ())),
        "calico_global_policies": found(OrderedPolicy(U(""), U("dns"), (), ())),
        "admin_policies": found(OrderedPolicy(U(""), U("dns"), (), ())),
        "baseline_policies": found(OrderedPolicy(U(""), U("dns"), (), ())),
        "cluster_policies": found(OrderedPolicy(U(""), U("dns"), (), ())),
        "peer_authentications": found(PeerAuthentication(U("istio-system"), U("default"), U("STRICT"), Selector(), 0)),
        "certificates": found(
            Certificate(U("web"), U("web"), True, NOW + timedelta(days=60), NOW + timedelta(days=30))
        ),
        "sealed_secrets": found(SecretSource(U("SealedSecret"), U("web"), U("token"), True)),
        "external_secrets": found(SecretSource(U("ExternalSecret"), U("db"), U("login"), False)),
        "secret_stores": found(SecretStore(U("SecretStore"), U("db"), U("vault"), (), ((U("db"), U("vault-token")),))),
        "cluster_secret_stores": found(SecretStore(U("ClusterSecretStore"), U(""), U("cloud"))),
        "service_monitors": found(Monitor(U("ServiceMonitor"), U("web"), U("web"), web, False, ())),
        "pod_monitors": found(Monitor(U("PodMonitor"), U("db"), U("db"), Selector(((U("app"), U("db")),)), True, ())),
        "prometheuses": found(scraper("ServiceMonitor")),
        "prometheus_agents": found(scraper("PodMonitor")),
    }


def _longhorn() -> dict[str, Reading[Any]]:
    system = U("longhorn-system")
    volume = LonghornVolume(
        namespace=system,
        name=U("pvc-data"),
        claim_namespace=U("web"),
        claim=U("data"),
        written_bytes=4 * GIB,
        replicas=2,
        jobs=(),
        groups=(),
        last_backup_at=YESTERDAY,
    )
    replicas = (
        LonghornReplica(system, U("pvc-data-r-1"), U("pvc-data"), U("node-1"), True),
        LonghornReplica(system, U("pvc-data-r-2"), U("pvc-data"), U("node-2"), False),
    )
    return {
        "longhorn_volumes": found(volume),
        "longhorn_replicas": found(*replicas),
        "longhorn_nodes": found(LonghornNode(system, U("node-1"), True, True, 900 * GIB, 500 * GIB, 100 * GIB)),
        "longhorn_settings": found(LonghornSetting(U("node-down-pod-deletion-policy"))),
        "longhorn_failed_backups": found(LonghornBackup(system, U("backup-1"), U("pvc-gone"), False, YESTERDAY)),
        "longhorn_jobs": found(LonghornJob(system, U("nightly"), U("backup"), (U("default"),), U("0 2 * * *"))),
        "longhorn_backup_targets": found(LonghornBackupTarget(system, U("default"), True)),
    }


def _backups() -> dict[str, Reading[Any]]:
    velero, included = U("velero"), (U("web"),)
    return {
        "backup_schedules": found(
            BackupSchedule(velero, U("nightly"), U("Enabled"), included, (), YESTERDAY, U("@daily"))
        ),
        "backups": found(
            Backup(
                namespace=velero,
                name=U("nightly-1"),
                schedule=U("nightly"),
                location=U("default"),
                moves_data=False,
                phase=U("Completed"),
                included=included,
                excluded=(),
                errors=0,
                completed_at=YESTERDAY,
                expires_at=NOW + timedelta(days=29),
            )
        ),
        "volume_backups": found(
            VolumeBackup(velero, U("nightly-1-a"), U("nightly-1"), U("web"), U("data"), U("Completed"), YESTERDAY)
        ),
        "restores": found(
            Restore(velero, U("trial"), U("nightly-1"), U("Completed"), YESTERDAY, (), (), is_filtered=False)
        ),
        "replication_sources": found(ReplicationSource(U("web"), U("data"), U("data"), completed_at=None)),
        "gateway_classes": found(GatewayClass(U("istio"), U("istio.io/gateway-controller"))),
        "backup_locations": found(BackupLocation(velero, U("default"), U("aws"), True, U("Available"), "outside")),
        "database_backups": found(DatabaseBackup(U("db"), U("db"), U("db"), U("0 0 3 * * *"), False, YESTERDAY)),
        "databases": found(Database(U("db"), U("db"), 1, U("Failing over"), True, YESTERDAY)),
    }


def _more_storage() -> dict[str, Reading[Any]]:
    db = U("db")
    data = U("data")
    rook = U("rook-ceph")
    return {
        "data_uploads": found(VolumeBackup(U("velero"), data, U("nightly-1"), db, data, U("Failed"), YESTERDAY)),
        "database_backup_runs": found(DatabaseBackupRun(db, db, db, U("plugin"), U("completed"), YESTERDAY, YESTERDAY)),
        "object_stores": found(ObjectStore(db, db, "outside", (RecoveryWindow(db, YESTERDAY, None),))),
        "kopiur_policies": found(SnapshotPolicy(db, data, ((db, data),), False, ((db, db),), None)),
        "kopiur_repositories": found(BackupRepository(db, db, "cluster")),
        "kopiur_cluster_repositories": found(BackupRepository(U(""), U("default"), "outside")),
        "kopiur_schedules": found(SnapshotSchedule(db, data, U("H * * * *"), data)),
        "kopiur_failed_snapshots": found(SnapshotRun(db, db, U("gone"), False, YESTERDAY)),
        "k8up_schedules": found(ResticSchedule(db, db, U("@daily-random"), "unknown")),
        "k8up_backups": found(ResticRun(db, db, None, False)),
        "k8up_snapshots": found(ResticSnapshot(db, db, (data,), None, "unknown")),
        "ceph_clusters": found(CephCluster(rook, rook, U("HEALTH_OK"), False, 900 * GIB, 90 * GIB)),
        "ceph_block_pools": found(CephPool(rook, data, data, spares=2)),
        "ceph_filesystems": found(CephPool(rook, data, data, spares=1)),
    }
