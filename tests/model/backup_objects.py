"""The objects of each backup tool, for the claim `shop/orders-1`."""

from tests.model.manifests import deployment, thing

NIGHT = "2026-11-20T03:00:00Z"
LATER = "2026-11-21T03:00:00Z"
CEPH = "rook-ceph.rbd.csi.ceph.com"
EBS = "ebs.csi.aws.com"
KOPIUR = "kopiur.home-operations.com/v1alpha1"
CNPG = "postgresql.cnpg.io/v1"
BOUND = {"phase": "Bound"}


def volume(driver=CEPH, name="orders-1", owners=(), **spec):
    claim = {"volumeName": name, "resources": {"requests": {"storage": "5Gi"}}}
    csi = {"driver": driver, "volumeAttributes": {"pool": "blocks"}}
    return [
        thing("v1", "PersistentVolumeClaim", f"shop/{name}", claim, status=BOUND, ownerReferences=owners),
        thing("v1", "PersistentVolume", f"/{name}", {"csi": csi, **spec}),
    ]


def velero(snapshots=0, phase="Completed", **spec):
    status = {"phase": phase, "completionTimestamp": NIGHT, "csiVolumeSnapshotsCompleted": snapshots}
    return [thing("velero.io/v1", "Backup", "velero/nightly", {"storageLocation": "main", **spec}, status=status)]


def next_run(snapshots):
    status = {"phase": "Completed", "completionTimestamp": LATER, "csiVolumeSnapshotsCompleted": snapshots}
    return [thing("velero.io/v1", "Backup", "velero/next", {"storageLocation": "main"}, status=status)]


def released(time):
    spec = {"csi": {"driver": EBS}, "claimRef": {"namespace": "shop", "name": "gone"}}
    return [
        thing("v1", "PersistentVolume", "/gone", spec, status={"phase": "Released", "lastPhaseTransitionTime": time})
    ]


def data_mover(url=None, phase="Completed"):
    source = {"sourceNamespace": "shop", "sourcePVC": "orders-1"}
    owners = [{"kind": "Backup", "name": "nightly"}]
    done = {"phase": "Completed"}
    return [
        *velero(phase=phase, snapshotMoveData=True),
        thing("velero.io/v2alpha1", "DataUpload", "velero/a", source, status=done, ownerReferences=owners),
        thing("velero.io/v1", "BackupStorageLocation", "velero/main", {"provider": "aws", "config": {"s3Url": url}}),
    ]


def volsync(**status):
    status["lastSyncTime"] = NIGHT
    return [thing("volsync.backube/v1alpha1", "ReplicationSource", "shop/a", {"sourcePVC": "orders-1"}, status=status)]


def kopiur(url, resolved=({"pvc": "shop/orders-1"},)):
    spec = {"repository": {"kind": "ClusterRepository", "name": "main"}, "sources": [{"pvcSelector": {}}]}
    status = {"lastSuccessfulSnapshot": NIGHT, "resolved": {"sources": resolved}}
    return [
        thing(KOPIUR, "SnapshotPolicy", "shop/a", spec, status=status),
        thing(KOPIUR, "ClusterRepository", "/main", {"backend": {"s3": {"endpoint": url}}}),
    ]


def k8up(url, path="/data/orders-1"):
    return [thing("k8up.io/v1", "Snapshot", "shop/a", {"date": NIGHT, "paths": [path], "repository": f"s3:{url}/b"})]


def barman(url, server="orders-v2", **window):
    plugin = {"parameters": {"barmanObjectName": "main", "serverName": "orders-v2"}}
    spec = {"configuration": {"destinationPath": "s3://b", "endpointURL": url}}
    status = {"serverRecoveryWindow": {server: {"lastSuccessfulBackupTime": NIGHT, **window}}}
    return [
        thing(CNPG, "Cluster", "shop/orders", {"plugins": [plugin]}),
        thing("barmancloud.cnpg.io/v1", "ObjectStore", "shop/main", spec, status=status),
    ]


def database_backup(method, phase="completed"):
    spec = {"cluster": {"name": "orders"}, "method": method}
    status = {"phase": phase, "stoppedAt": NIGHT}
    return [thing(CNPG, "Cluster", "shop/orders"), thing(CNPG, "Backup", "shop/a", spec, status=status)]


def longhorn(url, *, available=True):
    api = "longhorn.io/v1beta2"
    return [
        thing(api, "Volume", "longhorn/orders-1", status={"lastBackupAt": NIGHT}),
        thing(api, "BackupTarget", "longhorn/default", {"backupTargetURL": url}, status={"available": available}),
    ]


def volume_of_gp2():
    claim, _ = volume()
    annotations = {"pv.kubernetes.io/migrated-to": EBS}
    return [claim, thing("v1", "PersistentVolume", "/orders-1", {"awsElasticBlockStore": {}}, annotations=annotations)]


def script_on_node(image="alpine:3"):
    pod = {
        "spec": {"containers": [{"image": image}], "volumes": [{"hostPath": {"path": "/var/lib/rancher/k3s/storage"}}]}
    }
    return [thing("batch/v1", "CronJob", "ops/backup", {"jobTemplate": {"spec": {"template": pod}}})]


def created(time, objects):
    """Return objects, the first of which was created at this time."""
    objects[0]["metadata"]["creationTimestamp"] = time
    return objects


def excluded(objects):
    objects[0]["metadata"]["labels"] = {"velero.io/exclude-from-backup": "true"}
    return objects


def k8up_run(reason="Succeeded"):
    status = {"conditions": [{"type": "Completed", "status": "True", "reason": reason}]}
    return [thing("k8up.io/v1", "Backup", "shop/a", status=status, creationTimestamp=NIGHT)]


def two_targets(chosen):
    longhorn_volume, nas = longhorn("nfs://nas:/b", available=False)
    _, cloud = longhorn("azblob://b@core.windows.net/")
    cloud["metadata"]["name"] = "cloud"
    return [longhorn_volume | {"spec": {"backupTargetName": chosen}}, nas, cloud]


SKIPPED = {"result": "Successful", "logs": "== Directory is empty skipping backup ==="}
NONE = (False, False)
NOT_KNOWN = (None, None)
SOMEWHERE = (True, None)
OFF_CLUSTER = (True, True)
CASES = {
    "no tool": (volume(), NONE),
    "snapshot in Ceph": (volume() + velero(1), NONE),
    "snapshot in a cloud": (volume(EBS) + velero(1), OFF_CLUSTER),
    "snapshot by an unknown driver": (volume("disk.example.com") + velero(1), SOMEWHERE),
    "too few snapshots": (volume(EBS) + volume(EBS, "other") + velero(1), NOT_KNOWN),
    "manifests only": (volume(EBS) + velero(), NONE),
    "data mover": (volume() + data_mover(), OFF_CLUSTER),
    "failure of another volume": (volume() + data_mover(phase="PartiallyFailed"), OFF_CLUSTER),
    "backup that's being deleted": (volume() + data_mover(phase="Deleting"), NONE),
    "data mover without its uploads": (volume() + velero(snapshotMoveData=True), NOT_KNOWN),
    "VolSync": (volume() + volsync(), SOMEWHERE),
    "kopiur": (volume() + kopiur(""), OFF_CLUSTER),
    "unresolved selector": (volume() + kopiur("", resolved=()), NOT_KNOWN),
    "K8up": (volume() + k8up("s3.amazonaws.com"), OFF_CLUSTER),
    "output of a command": (volume() + k8up("nas", "/shop-db.sql"), NOT_KNOWN),
    "Barman plugin": (volume(owners=[{"kind": "Cluster", "name": "orders"}]) + barman(""), OFF_CLUSTER),
    "another server in the store": (volume() + barman("", server="orders"), NONE),
    "Backup by a plugin": (volume() + database_backup("plugin"), SOMEWHERE),
    "failed Backup": (volume() + database_backup("plugin", "failed"), NONE),
    "snapshot of a database": (volume() + database_backup("volumeSnapshot"), NONE),
    "endpoint in a Secret": (volume() + longhorn("s3://b@us-east-1/"), SOMEWHERE),
    "target that's down": (volume() + longhorn("nfs://nas:/b", available=False), NOT_KNOWN),
    "Kasten": ([*volume(), deployment("k10/executor", "gcr.io/kasten-images/executor:8")], NOT_KNOWN),
    "restic beside it": ([*volume(), deployment("shop/saver", "restic/restic:1")], NOT_KNOWN),
    "restic elsewhere": ([*volume(), deployment("media/saver", "restic/restic:1")], NONE),
    "snapshot of a migrated volume": (volume_of_gp2() + velero(1), OFF_CLUSTER),
    "claim without an owner": (volume() + barman(""), OFF_CLUSTER),
    "script on a node": (volume() + script_on_node(), NOT_KNOWN),
    "Longhorn's CronJob": (volume() + script_on_node("longhornio/longhorn-manager:v1.9.0"), NONE),
    "snapshot of a claim that's gone": (created(LATER, volume(EBS)) + velero(1), NOT_KNOWN),
    "new claim beside an old one": (created(LATER, volume(EBS)) + volume(EBS, "old") + velero(1), NONE),
    "old claim beside a new one": (volume(EBS) + created(LATER, volume(EBS, "new")) + velero(1), OFF_CLUSTER),
    "excluded claim": (excluded(volume(EBS)) + velero(1), NONE),
    "claim beside an excluded one": (volume(EBS) + excluded(volume(EBS, "other")) + velero(1), OFF_CLUSTER),
    "driver without snapshots": (volume("efs.csi.aws.com") + velero(1), NONE),
    "spare snapshots of mixed drivers": (volume("disk.example.com") + volume(EBS, "other") + velero(3), NOT_KNOWN),
    "snapshots of more claims than are left": (volume(EBS) + velero(2), NOT_KNOWN),
    "claim that was deleted after the snapshot": (volume(EBS) + released(LATER) + velero(1), NOT_KNOWN),
    "claim that was deleted long ago": (volume(EBS) + released("2026-01-01T00:00:00Z") + velero(1), OFF_CLUSTER),
    "fewer snapshots in the next run": (volume(EBS) + volume(EBS, "other") + velero(2) + next_run(1), NOT_KNOWN),
    "snapshots by label": (volume(EBS) + velero(1, labelSelector={"matchLabels": {"a": "b"}}), NOT_KNOWN),
    "empty selector": (volume(EBS) + velero(1, labelSelector={}), OFF_CLUSTER),
    "snapshots by policy": (volume(EBS) + velero(1, resourcePolicy={"name": "skip"}), NOT_KNOWN),
    "upload of a namesake": (created(LATER, volume()) + data_mover(), NOT_KNOWN),
    "VolSync of a namesake": (created(LATER, volume()) + volsync(), NOT_KNOWN),
    "K8up of a namesake": (created(LATER, volume()) + k8up("nas"), NOT_KNOWN),
    "kopiur of a namesake": (created(LATER, volume()) + kopiur(""), NOT_KNOWN),
    "new claim on Longhorn's old volume": (created(LATER, volume()) + longhorn("s3://b@eu/"), SOMEWHERE),
    "new replica": (created(LATER, volume()) + barman(""), OFF_CLUSTER),
    "new database": (volume() + created(LATER, barman("")), NOT_KNOWN),
    "empty for VolSync": (volume() + volsync(latestMoverStatus=SKIPPED), NOT_KNOWN),
    "K8up without snapshot sync": (volume() + k8up_run(), NOT_KNOWN),
    "K8up that failed": (volume() + k8up_run("Failed"), NONE),
    "K8up of another claim": (volume() + k8up_run() + k8up("nas", "/data/other"), NONE),
    "own target is up": (volume() + two_targets("cloud"), OFF_CLUSTER),
    "own target is down": (volume() + two_targets("default"), NOT_KNOWN),
    "script": ([*volume(), thing("batch/v1", "CronJob", "shop/ordersdump")], NOT_KNOWN),
}
"""Objects, and whether they show a backup and one off-cluster; None if that's not known."""


def shop():
    """Return two nodes, and an application that mounts the claim and an NFS share."""
    volumes = [{"persistentVolumeClaim": {"claimName": "orders-1"}}, {"nfs": {"server": "planted", "path": "/planted"}}]
    workload = deployment("shop/shop")
    spec = workload["spec"]["template"]["spec"]
    spec["containers"][0]["name"] = "app"
    spec["volumes"] = volumes
    ready = {"conditions": [{"type": "Ready", "status": "True"}]}
    owners = [{"kind": "ReplicaSet", "name": "shop-5cdb7ccff", "controller": True}]
    status = {"phase": "Running", **ready}
    pod = thing("v1", "Pod", "shop/shop-5cdb7ccff-a", spec | {"nodeName": "a"}, status=status, ownerReferences=owners)
    return [workload, pod, thing("v1", "Node", "/a", status=ready), thing("v1", "Node", "/b", status=ready)]
