"""The life of the volume `shop/orders-1` with each backup tool: its own record of copies, and the tool's objects."""

from datetime import timedelta

from benchmarks.facts import NOW
from tests.model.backup_objects import CNPG, KOPIUR, shop, volume
from tests.model.manifests import thing

KEPT_DAYS = 7
_VELERO = "velero.io/v1"
_LONGHORN = "longhorn.io/v1beta2"


def find_night(days_ago):
    return NOW - timedelta(days=days_ago, hours=2)


def _stamp(days_ago):
    return None if days_ago is None else f"{find_night(days_ago):%FT%TZ}"


def _upload(backup, namespace, phase):
    return thing(
        _VELERO,
        "PodVolumeBackup",
        f"velero/{backup}-{namespace}",
        {"pod": {"namespace": namespace}},
        status={"phase": phase},
        annotations={"velero.io/pvc-name": "orders-1"},
        ownerReferences=[{"kind": "Backup", "name": backup}],
    )


class Life:
    """Nightly runs, the last one first: good, failed, skipped, or failed in part, for `others` or for `this` volume."""

    def __init__(self, tool, runs, *, is_unreachable=False, restored=None, cron=None):
        """`restored` is the night before which the volume was restored, under a new PVC."""
        self.tool = tool
        self.runs = runs
        self.cron = cron or {"CloudNativePG": "0 0 3 * * *", "kopiur": "H 3 * * *"}.get(tool, "0 3 * * *")
        self.is_unreachable = is_unreachable and tool in ("Velero", "Longhorn")  # the others only report failed runs
        self.restored = restored
        self.copies = [night for night, run in enumerate(runs) if run in ("good", "others")]
        if tool == "Velero":  # the others only prune after a good run
            self.copies = [night for night in self.copies if night < KEPT_DAYS]
        if tool == "Longhorn" and restored is not None:  # it's a new volume
            self.copies = [night for night in self.copies if night <= restored]
        self.newest = min(self.copies, default=None)
        self._failed = next((night for night, run in enumerate(runs) if run in ("failed", "this")), None)
        self.has_failed_since = self._failed is not None and (self.newest is None or self._failed < self.newest)

    def list_objects(self):
        """Return what the cluster has at the end."""
        claim, persistent = volume("driver.longhorn.io" if self.tool == "Longhorn" else "nfs.csi.k8s.io")
        born = _stamp(99 if self.restored is None else self.restored + 0.5)
        claim["metadata"]["creationTimestamp"] = born
        claim["spec"]["accessModes"] = ["ReadWriteOnce"]
        handle = "orders-1" if self.restored is None else "orders-restored"
        persistent["spec"]["csi"]["volumeHandle"] = handle
        own = {
            "Velero": self._list_velero(),
            "Longhorn": self._list_longhorn(handle),
            "CloudNativePG": self._list_cnpg(born),
            "VolSync": self._list_volsync(),
            "kopiur": self._list_kopiur(),
            "K8up": self._list_k8up(),
        }
        return [*shop(), claim, persistent, *own[self.tool]]

    def _list_velero(self):
        spec = {"storageLocation": "main", "defaultVolumesToFsBackup": True}
        location = {"provider": "aws", "objectStorage": {"bucket": "attic"}, "credential": {"name": "attic-login"}}
        phase = "Unavailable" if self.is_unreachable else "Available"
        yield thing(_VELERO, "BackupStorageLocation", "velero/main", location, status={"phase": phase})
        yield thing(_VELERO, "Schedule", "velero/nightly", {"schedule": self.cron, "template": spec})
        for night, run in enumerate(self.runs):
            name = f"{night:08x}"
            phase = {"good": "Completed", "skipped": "Completed", "failed": "Failed"}.get(run, "PartiallyFailed")
            status = {"phase": phase, "completionTimestamp": _stamp(night), "expiration": _stamp(night - KEPT_DAYS)}
            status["errors"] = int(phase == "PartiallyFailed")
            labels = {"velero.io/schedule-name": "nightly"}
            yield thing(_VELERO, "Backup", f"velero/{name}", spec, status=status, labels=labels)
            if run != "skipped":  # as when its pod doesn't run
                yield _upload(name, "shop", "Failed" if run == "this" else "Completed")
            if run == "others":
                yield _upload(name, "scans", "Failed")

    def _list_longhorn(self, handle):
        target = {"backupTargetURL": "s3://attic@eu/", "credentialSecret": "attic-login"}
        yield thing(
            _LONGHORN, "BackupTarget", "longhorn/default", target, status={"available": not self.is_unreachable}
        )
        job = {"task": "backup", "cron": self.cron, "groups": ["default"]}
        yield thing(_LONGHORN, "RecurringJob", "longhorn/nightly", job)
        for name, night in ({"orders-1": 50} | {handle: self.newest}).items():  # the old volume still names the PVC
            status = {"kubernetesStatus": {"namespace": "shop", "pvcName": "orders-1"}}
            status |= {"lastBackupAt": _stamp(night) or "", "lastBackup": "" if night is None else f"{night:08x}"}
            yield thing(_LONGHORN, "Volume", f"longhorn/{name}", status=status)
        for night, has_succeeded in self._list_ended():
            is_of_old_volume = self.restored is not None and night > self.restored
            status = {"state": "Completed", "backupCreatedAt": _stamp(night)} if has_succeeded else {"state": "Error"}
            labels = {"backup-volume": "orders-1" if is_of_old_volume else handle}
            place = f"longhorn/{night:08x}"
            yield thing(_LONGHORN, "Backup", place, status=status, labels=labels, creationTimestamp=_stamp(night))

    def _list_ended(self):
        return [(night, run in ("good", "others")) for night, run in enumerate(self.runs) if run != "skipped"]

    def _list_cnpg(self, born):
        plugin = {"name": "barman-cloud.cloudnative-pg.io", "parameters": {"barmanObjectName": "main"}}
        left_over = {"lastSuccessfulBackup": _stamp(50)} if self.copies else {}  # of the built-in Barman
        yield thing(CNPG, "Cluster", "shop/orders", {"plugins": [plugin]}, status=left_over, creationTimestamp=born)
        spec = {"cluster": {"name": "orders"}, "method": "plugin"}
        yield thing(CNPG, "ScheduledBackup", "shop/nightly", spec | {"schedule": self.cron})
        window = {
            "firstRecoverabilityPoint": _stamp(max(self.copies, default=None)),
            "lastSuccessfulBackupTime": _stamp(self.newest),
            "lastFailedBackupTime": _stamp(self._failed),
        }
        login = {"accessKeyId": {"name": "attic-login", "key": "id"}, "inheritFromIAMRole": False}
        store = {"configuration": {"destinationPath": "s3://attic", "s3Credentials": login}}
        status = {"serverRecoveryWindow": {"orders": window}}
        yield thing("barmancloud.cnpg.io/v1", "ObjectStore", "shop/main", store, status=status)
        for night, run in enumerate(self.runs):
            status = {"phase": "completed", "stoppedAt": _stamp(night)} if night in self.copies else {"phase": "failed"}
            if run != "skipped":
                yield thing(CNPG, "Backup", f"shop/{night:08x}", spec, status=status, creationTimestamp=_stamp(night))

    def _list_volsync(self):
        spec = {"sourcePVC": "orders-1", "trigger": {"schedule": self.cron}, "restic": {"repository": "attic-login"}}
        status = {"lastSyncTime": _stamp(self.newest)}
        if self.has_failed_since:
            status |= {"lastSyncStartTime": _stamp(self._failed), "latestMoverStatus": {"result": "Failed"}}
        elif self.copies:
            status["latestMoverStatus"] = {"result": "Successful", "logs": f"snapshot {self.newest:08x} saved"}
        yield thing("volsync.backube/v1alpha1", "ReplicationSource", "shop/orders", spec, status=status)

    def _list_kopiur(self):
        login = {"name": "attic-login", "namespace": "kopiur"}
        spec = {"backend": {"s3": {"bucket": "attic"}}, "encryption": {"passwordSecretRef": login}}
        yield thing(KOPIUR, "ClusterRepository", "/main", spec)
        spec = {"repository": {"kind": "ClusterRepository", "name": "main"}, "sources": [{"pvc": {"name": "orders-1"}}]}
        yield thing(
            KOPIUR, "SnapshotPolicy", "shop/orders", spec, status={"lastSuccessfulSnapshot": _stamp(self.newest)}
        )
        spec = {"policyRef": {"name": "orders"}, "schedule": {"cron": self.cron}}
        yield thing(KOPIUR, "SnapshotSchedule", "shop/nightly", spec)
        for night, has_succeeded in self._list_ended():
            status = {"phase": "Succeeded" if has_succeeded else "Failed", "timing": {"endTime": _stamp(night)}}
            yield thing(KOPIUR, "Snapshot", f"shop/run-{night}", {"policyRef": {"name": "orders"}}, status=status)

    def _list_k8up(self):
        s3 = {"endpoint": "https://s3.amazonaws.com", "bucket": "attic"}
        backend = {"s3": s3, "repoPasswordSecretRef": {"name": "attic-login", "key": "password"}}
        yield thing("k8up.io/v1", "Schedule", "shop/nightly", {"backend": backend, "backup": {"schedule": self.cron}})
        for night in self.copies:
            spec = {"date": _stamp(night), "paths": ["/data/orders-1"], "repository": f"s3:{s3['endpoint']}/attic"}
            yield thing("k8up.io/v1", "Snapshot", f"shop/{night:08x}", spec)
        for night, has_succeeded in self._list_ended():
            reason = "Succeeded" if has_succeeded else "Failed"
            status = {"conditions": [{"type": "Completed", "reason": reason, "lastTransitionTime": _stamp(night)}]}
            owners = [{"kind": "Schedule", "name": "nightly"}]
            yield thing("k8up.io/v1", "Backup", f"shop/run-{night}", status=status, ownerReferences=owners)
