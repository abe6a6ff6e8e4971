"""A cluster of four applications, each with any choice of policies, security settings, probes, quotas and backups."""

from tests.model.backup_objects import NIGHT
from tests.model.manifests import deployment, service, thing
from tests.privacy.test_weak_points import APPLICATIONS, cilium_policy, claim, k8up, network_policy, volsync

SETTINGS = (
    {"securityContext": {"runAsNonRoot": True}},
    {"securityContext": {"runAsUser": 1000, "readOnlyRootFilesystem": True}},
    {"securityContext": {"privileged": True}},
    {"livenessProbe": {"tcpSocket": {"port": 80}}},
    {"readinessProbe": {"tcpSocket": {"port": 80}}},
)


def quota(name):
    return [
        thing("v1", "ResourceQuota", f"{name}/{name}", {"hard": {"pods": "9"}}),
        thing("v1", "LimitRange", f"{name}/{name}", {"limits": [{"type": "Container", "default": {"cpu": "1"}}]}),
    ]


def velero(name):
    done = {"phase": "Completed", "completionTimestamp": NIGHT, "csiVolumeSnapshotsCompleted": 1}
    spec = {"includedNamespaces": [name]}
    return [
        thing("velero.io/v1", "Schedule", f"velero/{name}", {"schedule": "0 3 * * *", "template": spec}),
        thing("velero.io/v1", "Backup", f"velero/{name}", spec, status=done),
        thing("velero.io/v1", "Restore", f"velero/{name}", {"backupName": name, **spec}, status=done),
    ]


def replication(name):
    """Return VolSync's source alone. Its cache is a volume, and so a part of what runs."""
    return volsync(name)[:1]


def longhorn(name):
    """Stand for a backup, which Longhorn notes on the volume."""
    return [thing("longhorn.io/v1beta2", "RecurringJob", f"longhorn-system/{name}", {"task": "backup"})]


def choose_protections(chance):
    """Return for each application some functions that make objects, and some settings of its container."""
    every = (network_policy, cilium_policy, quota, velero, replication, k8up, longhorn, *SETTINGS)
    return {name: chance.sample(every, chance.randrange(len(every))) for name in APPLICATIONS}


def build_cluster(deliver, protections):
    objects = [deployment("kube-system/cilium", "quay.io/cilium/cilium:v1.18.0")]
    for number in (1, 2):
        room = {"cpu": "4", "memory": "8Gi", "pods": "110"}
        status = {"conditions": [{"type": "Ready", "status": "True"}], "capacity": room, "allocatable": room}
        objects.append(thing("v1", "Node", f"/worker-{number}", status=status))
    for name in APPLICATIONS:
        chosen = protections.get(name, ())
        own = [*_run(name, chosen), service(f"{name}/{name}"), claim(f"{name}/{name}", "5Gi")]
        for protect in filter(callable, chosen):
            own += protect(name)
        objects += [thing("v1", "Namespace", f"/{name}"), *own, *deliver(name, own), _store(name, longhorn in chosen)]
    return objects


def _run(name, chosen):
    workload = deployment(f"{name}/{name}", f"{name}/{name}:1.0")
    spec = workload["spec"]["template"]["spec"]
    spec["volumes"] = [{"persistentVolumeClaim": {"claimName": name}}]
    for setting in chosen:
        spec["containers"][0] |= {} if callable(setting) else setting
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": f"{name}-5d8f", "controller": True}
    pod = thing(
        "v1",
        "Pod",
        f"{name}/{name}-5d8f-x2b4c",
        {**spec, "nodeName": "worker-1"},
        status={"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]},
        labels={"app": name, "pod-template-hash": "5d8f"},
        ownerReferences=[owner],
    )
    return [workload, pod]


def _store(name, is_backed_up):
    status = {"kubernetesStatus": {"namespace": name, "pvcName": name}, "lastBackupAt": NIGHT if is_backed_up else ""}
    return thing("longhorn.io/v1beta2", "Volume", f"longhorn-system/{name}", {"numberOfReplicas": 2}, status=status)
