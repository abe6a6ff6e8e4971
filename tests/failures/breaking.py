"""Change a cluster's objects as Kubernetes does when one thing fails. Argo CD hasn't noticed yet."""

from datetime import timedelta
from functools import partial
from typing import NamedTuple

_RUNS_PODS = ("Deployment", "StatefulSet", "DaemonSet", "Rollout", "Cluster")
_WAITING = {"crash": "CrashLoopBackOff", "image": "ImagePullBackOff", "config": "CreateContainerConfigError"}


class Failure(NamedTuple):
    """One thing that can fail."""

    kind: str
    place: tuple[str, str]
    apply: object
    """Takes the objects, the one that fails, the time, and a source of randomness."""


def place_of(item):
    return item["metadata"].get("namespace", ""), item["metadata"]["name"]


def list_failures(objects):
    """Yield a failure of each workload, node, volume, backup, certificate and source in Git."""
    for item in objects:
        kind = item["kind"]
        fail = partial(Failure, kind, place_of(item))
        status = item.get("status", {})
        if kind in _RUNS_PODS and any(map(_is_ready, _list_pods(objects, item))):
            yield fail(_break_workload)
        if kind == "Pod" and _owner_of(item)[0] == "Node":
            yield fail(_break_static_pod)
        if kind == "CronJob" and status.get("lastSuccessfulTime"):
            yield fail(_fail_next_run)
        if (item["apiVersion"], kind) == ("v1", "Node"):
            yield fail(_stop_node)
        if kind == "PersistentVolumeClaim":
            yield fail(_lose_volume)
        is_saved = kind == "PodVolumeBackup" and status["phase"] == "Completed"
        if is_saved and _name_backup(item) == place_of(_find_last_backup(objects))[1]:
            yield fail(_fail_volume_backup)
        if kind == "Backup" and item is _find_last_backup(objects):
            yield fail(_fail_backup)
        if kind == "Certificate":
            yield fail(_expire)
        if kind == "Application":
            yield fail(_lose_source)


def find_object(objects, failure):
    return next(item for item in objects if (item["kind"], place_of(item)) == (failure.kind, failure.place))


def _format(moment):
    return f"{moment:%Y-%m-%dT%H:%M:%SZ}"


def _owner_of(pod):
    owner = (pod["metadata"].get("ownerReferences") or [{"kind": "", "name": ""}])[0]
    if owner["kind"] == "ReplicaSet":
        return "Deployment", owner["name"].rpartition("-")[0]
    return owner["kind"], owner["name"]


def _list_pods(objects, workload):
    namespace, name = place_of(workload)
    owner = (workload["kind"].replace("Rollout", "Deployment"), name)
    pods = (item for item in objects if item["kind"] == "Pod" and place_of(item)[0] == namespace)
    return [pod for pod in pods if _owner_of(pod) == owner]


def _is_ready(item):
    conditions = item.get("status", {}).get("conditions", ())
    return any((condition["type"], condition["status"]) == ("Ready", "True") for condition in conditions)


def _set_ready(item, status, **fields):
    others = [condition for condition in item["status"].get("conditions", ()) if condition["type"] != "Ready"]
    item["status"]["conditions"] = [*others, {"type": "Ready", "status": status, **fields}]


def _recount(objects, workload):
    ready = sum(map(_is_ready, _list_pods(objects, workload)))
    counts = ("readyReplicas", "availableReplicas", "numberReady", "numberAvailable", "readyInstances")
    workload["status"] |= {field: ready for field in counts if field in workload["status"]}


def _break_pod(pod, way):
    _set_ready(pod, "False")
    if way == "unschedulable":
        pod["spec"].pop("nodeName", None)
        scheduled = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable"}
        pod["status"] = {"phase": "Pending", "conditions": [scheduled]}
        return
    for container in pod["status"].get("containerStatuses", ()):
        container["ready"] = False
        if way in _WAITING:
            container["state"] = {"waiting": {"reason": _WAITING[way]}}


def _break_workload(objects, workload, _now, chance):
    way = chance.choice([*_WAITING, "unready", "unschedulable", "no-pods"])
    for pod in _list_pods(objects, workload):
        if way == "no-pods":
            objects.remove(pod)
        else:
            _break_pod(pod, way)
    _recount(objects, workload)


def _break_static_pod(_objects, pod, _now, chance):
    _break_pod(pod, chance.choice(["crash", "unready"]))


def _fail_next_run(objects, cron_job, now, _chance):
    namespace, name = place_of(cron_job)
    started = _format(now - timedelta(minutes=30))
    owner = {"apiVersion": "batch/v1", "kind": "CronJob", "name": name, "controller": True}
    metadata = {"namespace": namespace, "name": f"{name}-99999999", "creationTimestamp": started}
    status = {"failed": 1, "conditions": [{"type": "Failed", "status": "True", "reason": "BackoffLimitExceeded"}]}
    job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata | {"ownerReferences": [owner]}}
    objects.append(job | {"spec": cron_job["spec"]["jobTemplate"]["spec"], "status": status})
    cron_job["status"]["lastScheduleTime"] = started


def _stop_node(objects, node, now, _chance):
    _set_ready(node, "Unknown", reason="NodeStatusUnknown", lastTransitionTime=_format(now - timedelta(days=2)))
    for item in objects:
        if item["kind"] == "Pod" and item["spec"].get("nodeName") == place_of(node)[1]:
            _set_ready(item, "False")
    for item in objects:
        if item["kind"] in _RUNS_PODS and _list_pods(objects, item):
            _recount(objects, item)


def _lose_volume(objects, claim, _now, chance):
    name = claim["spec"].get("volumeName")
    on_longhorn = [item for item in objects if item["kind"] == "Volume" and place_of(item)[1] == name]
    if on_longhorn and chance.random() < 0.7:
        on_longhorn[0]["status"] |= {"robustness": "faulted", "state": "detached"}
    else:
        claim["status"]["phase"] = "Lost"


def _name_backup(volume_backup):
    metadata = volume_backup["metadata"]
    return metadata["labels"].get("velero.io/backup-name") or _owner_of(volume_backup)[1]


def _find_last_backup(objects):
    backups = (item for item in objects if (item["apiVersion"], item["kind"]) == ("velero.io/v1", "Backup"))
    return max(backups, key=lambda backup: backup["status"]["completionTimestamp"])


def _fail_volume_backup(objects, volume_backup, _now, _chance):
    volume_backup["status"]["phase"] = "Failed"
    _find_last_backup(objects)["status"] |= {"phase": "PartiallyFailed", "errors": 1}


def _fail_backup(objects, backup, _now, _chance):
    backup["status"]["phase"] = "Failed"
    for item in objects:
        if item["kind"] == "PodVolumeBackup" and _name_backup(item) == place_of(backup)[1]:
            item["status"]["phase"] = "Failed"


def _expire(_objects, certificate, now, _chance):
    ended = now - timedelta(days=3)
    certificate["status"] |= {"notAfter": _format(ended), "renewalTime": _format(ended - timedelta(days=30))}
    _set_ready(certificate, "False", reason="Expired")


def _lose_source(_objects, application, _now, _chance):
    message = "Failed to load target state: authentication required"
    application["status"]["conditions"] = [{"type": "ComparisonError", "message": message}]
    application["status"]["sync"] = {"status": "Unknown"}
