"""What Longhorn and Velero create. Much of it has only a label, or an owner that isn't its controller."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from examples.homelab.world.names import Obj, identity, owner, suffix
from examples.homelab.world.pods import PodPlan, build_pod
from examples.homelab.world.workloads import Circumstances, last_runs, run_job, run_workload

_API = "longhorn.io/v1beta2"
_NAMESPACE = "longhorn-system"
_MARK = {"longhorn.io/managed-by": "longhorn-manager"}
_VERSION = "v1.12.1"
_MANAGER = f"longhorn-manager:{_VERSION}"
_SIDECARS = {"attacher": "v4.11.0", "provisioner": "v5.3.0", "resizer": "v2.1.0", "snapshotter": "v8.5.0"}
_RESTARTS = {
    ("DaemonSet", _NAMESPACE, "longhorn-csi-plugin"): 3,
    ("Deployment", _NAMESPACE, "csi-attacher"): 2,
    ("Deployment", _NAMESPACE, "csi-provisioner"): 1,
}
_VELERO = "docker.io/velero/velero:v1.18.0"


def run_longhorn(around: Circumstances) -> Iterator[Obj]:
    """Yield Longhorn's CSI driver, engine image, instance managers, and the one setting that kubefolio reads."""
    around = replace(around, restarts=_RESTARTS)
    for part, tag in _SIDECARS.items():
        sidecar = _build_workload("Deployment", f"csi-{part}", f"csi-{part}:{tag}")
        sidecar["spec"]["replicas"] = 3
        yield from run_workload(sidecar, around)
    yield from run_workload(_build_workload("DaemonSet", "longhorn-csi-plugin", _MANAGER), around)

    image = _build_object(_API, "EngineImage", "ei-5c1f0a7e")
    engine = _build_workload("DaemonSet", "engine-image-ei-5c1f0a7e", f"longhorn-engine:{_VERSION}")
    yield image
    yield from run_workload(_own_loosely(engine, image), around)

    template = _build_template("instance-manager", f"longhorn-instance-manager:{_VERSION}", is_privileged=True)
    for node in around.cluster.workers:
        name = f"instance-manager-{suffix(node.name, 10)}"
        parent = owner("InstanceManager", name, _API, namespace=_NAMESPACE)
        yield _build_object(_API, "InstanceManager", name)
        yield build_pod(template, _NAMESPACE, PodPlan(name, parent, node, around.booted))
    yield _build_object(_API, "Setting", "node-down-pod-deletion-policy") | {"value": "do-nothing"}


def run_recurring_job(item: Obj, around: Circumstances) -> list[Obj]:
    """Return a RecurringJob, with the CronJob that Longhorn creates."""
    _, _, name = identity(item)
    template = _build_template(name, _MANAGER, is_privileged=False)
    template["spec"]["restartPolicy"] = "OnFailure"
    cron_job = _build_object("batch/v1", "CronJob", name)
    cron_job["spec"] = {
        "schedule": item["spec"]["cron"],
        "successfulJobsHistoryLimit": 1,
        "jobTemplate": {"spec": {"template": template}},
    }
    return [item, *run_workload(_own_loosely(cron_job, item), around)]


def run_schedule(item: Obj, around: Circumstances) -> list[Obj]:
    """Return a Schedule, with the last three maintenance Jobs of the Kopia repository of each of its namespaces."""
    objects = [item]
    container = {"name": "velero-repo-maintenance-container", "image": _VELERO}
    pod = {"containers": [container], "restartPolicy": "Never", "serviceAccountName": "velero"}
    for namespace in item["spec"]["template"]["includedNamespaces"]:
        repository = f"{namespace}-offsite-kopia"
        labels = {"velero.io/repo-name": repository}
        spec = {"template": {"metadata": {"labels": labels}, "spec": pod}}
        for run in last_runs("20 */1 * * *", 3):
            name = f"{repository}-maintain-job-{int(run.timestamp()) * 1000}"
            objects += run_job({"name": name, "namespace": "velero", "labels": labels}, spec, run, around)
    return objects


def _build_object(api_version: str, kind: str, name: str) -> Obj:
    metadata = {"name": name, "namespace": _NAMESPACE, "labels": _MARK}
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata}


def _build_workload(kind: str, name: str, image: str) -> Obj:
    template = _build_template(name, image, is_privileged=kind == "DaemonSet")
    spec = {"selector": {"matchLabels": {"app": name}}, "template": template}
    return _build_object("apps/v1", kind, name) | {"spec": spec}


def _build_template(name: str, image: str, *, is_privileged: bool) -> Obj:
    context = {"privileged": is_privileged}
    container = {"name": name, "image": f"docker.io/longhornio/{image}", "securityContext": context}
    spec = {"containers": [container], "serviceAccountName": "longhorn-service-account"}
    return {"metadata": {"labels": _MARK | {"app": name}}, "spec": spec}


def _own_loosely(item: Obj, parent: Obj) -> Obj:
    kind, namespace, name = identity(parent)
    reference = owner(kind, name, _API, namespace=namespace)
    del reference["controller"]
    return item | {"metadata": item["metadata"] | {"ownerReferences": [reference]}}
