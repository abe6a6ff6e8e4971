"""Kubernetes objects as a running cluster has them: with their status, and with what their controllers create."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from hashlib import sha256
from typing import Any, NamedTuple
from uuid import UUID

Object = dict[str, Any]
Labels = dict[str, str]

HOUR_S = 3600
DAY_S = 24 * HOUR_S
NOW_S = int(datetime(2026, 11, 20, 12, tzinfo=UTC).timestamp())
"""The time at which the cluster has these objects."""
GATEWAY = "gateway.networking.k8s.io"
RUN_S = 100
"""How long a Job runs."""
KEPT_JOBS = 3
_SUFFIX_LETTERS = "bcdfghjklmnpqrstvwxz2456789"
_REPLICA_COUNTS = ("replicas", "updatedReplicas", "readyReplicas", "availableReplicas")
_DAEMON_COUNTS = ("desiredNumberScheduled", "updatedNumberScheduled", "numberReady", "numberAvailable")
_SIZE = {"storage": "10Gi"}
_STORAGE: Object = {"accessModes": ["ReadWriteOnce"], "storageClassName": "block"}
_CLAIM = _STORAGE | {"resources": {"requests": _SIZE}}
_TOKEN_SOURCES = [
    {"serviceAccountToken": {"expirationSeconds": 3607, "path": "token"}},
    {"configMap": {"name": "kube-root-ca.crt", "items": [{"key": "ca.crt", "path": "ca.crt"}]}},
]
_TOLERATIONS = [
    {"key": f"node.kubernetes.io/{taint}", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}
    for taint in ("not-ready", "unreachable")
]


class Meta(NamedTuple):
    """The metadata of an object."""

    name: str
    namespace: str = ""
    labels: Labels = {}  # noqa: RUF012  # never changed
    owner: Object | None = None

    @property
    def selector(self) -> Object:
        """Return the selector that a Helm chart makes of these labels."""
        keys = [key for key in self.labels if key.endswith(("/name", "/instance", "/component"))]
        return {"matchLabels": {key: self.labels[key] for key in keys}}

    def derive(self, suffix: str, owner: Object | None = None) -> Meta:
        """Return the metadata of an object that is named after this one."""
        return self._replace(name=f"{self.name}-{suffix}", owner=owner)


def hash_text(text: str) -> str:
    """Return 64 hexadecimal digits that depend on a text."""
    return sha256(text.encode()).hexdigest()


def pick_number(seed: str, below: int) -> int:
    """Return an arbitrary number, the same one for the same seed."""
    return int(hash_text(seed), 16) % below


def pick_suffix(seed: str, length: int = 5) -> str:
    """Return letters like those at the end of a pod's name."""
    numbers = bytes.fromhex(hash_text(seed))[:length]
    return "".join(_SUFFIX_LETTERS[number % len(_SUFFIX_LETTERS)] for number in numbers)


def format_time(seconds: int) -> str:
    """Return a time as the API server writes it."""
    return f"{datetime.fromtimestamp(seconds, UTC):%Y-%m-%dT%H:%M:%SZ}"


def build_conditions(*types: str) -> Object:
    """Return a status in which these conditions are true."""
    since = format_time(NOW_S - DAY_S)
    return {"conditions": [{"type": name, "status": "True", "lastTransitionTime": since} for name in types]}


def build_object(
    version: str, kind: str, meta: Meta, spec: Object | None = None, status: Object | None = None
) -> Object:
    """Return an object of any kind."""
    metadata: Object = {
        "name": meta.name,
        "uid": str(UUID(hash_text(f"{kind} {meta.namespace} {meta.name}")[:32])),
        "creationTimestamp": format_time(NOW_S - 40 * DAY_S),
        "generation": 1,
        "labels": meta.labels,
    }
    if meta.namespace:
        metadata["namespace"] = meta.namespace
    if meta.owner:
        reference = {key: meta.owner[key] for key in ("apiVersion", "kind")}
        reference |= {key: meta.owner["metadata"][key] for key in ("name", "uid")}
        metadata["ownerReferences"] = [reference | {"controller": True}]
    parts = {"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec, "status": status}
    return {key: part for key, part in parts.items() if part}


def list_rollouts(deployment: str) -> dict[str, int]:
    """Return the start of each revision of a Deployment by its hash, oldest first. Two are in the last week."""
    delay_s = pick_number(deployment, DAY_S)
    return {pick_suffix(f"{deployment} {days}", 10): NOW_S - days * DAY_S - delay_s for days in (20, 10, 4, 1)}


def list_runs(schedule: str, start: int, end: int) -> range:
    """Return the times at which an hourly or daily CronJob starts."""
    minute, hour, *_ = schedule.split()
    period_s = HOUR_S if hour == "*" else DAY_S
    offset_s = int(minute) * 60 + int(hour.replace("*", "0")) * HOUR_S
    return range(start + (offset_s - start) % period_s, end, period_s)


def build_deployment(meta: Meta, pod_spec: Object, replicas: int, nodes: Sequence[str]) -> Iterator[Object]:
    """Yield a Deployment, its old and new ReplicaSets, and its pods on some of the nodes."""
    spec = {"replicas": replicas, "selector": meta.selector, "template": _build_template(meta, pod_spec)}
    status = _build_counts(_REPLICA_COUNTS, replicas) | build_conditions("Available")
    deployment = build_object("apps/v1", "Deployment", meta, spec, status)
    yield deployment
    rollouts = list_rollouts(meta.name)
    *old_revisions, revision = rollouts
    for old in old_revisions:
        yield build_object("apps/v1", "ReplicaSet", meta.derive(old, deployment), spec | {"replicas": 0})
    current = meta.derive(revision, deployment)._replace(labels=meta.labels | {"pod-template-hash": revision})
    replica_set = build_object("apps/v1", "ReplicaSet", current, spec)
    yield replica_set
    for index in range(replicas):
        pod = current.derive(pick_suffix(f"{meta.name} {index}"), replica_set)
        yield _build_pod(pod, pod_spec, nodes, rollouts[revision])


def build_stateful_set(meta: Meta, pod_spec: Object, nodes: Sequence[str]) -> Iterator[Object]:
    """Yield a StatefulSet with one pod, and that pod's volume `data`."""
    spec = {
        "replicas": 1,
        "serviceName": meta.name,
        "selector": meta.selector,
        "template": _build_template(meta, pod_spec),
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": _CLAIM}],
    }
    stateful_set = build_object("apps/v1", "StatefulSet", meta, spec, _build_counts(_REPLICA_COUNTS, 1))
    yield stateful_set
    claim = f"data-{meta.name}-0"
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": claim}}]
    yield _build_pod(meta.derive("0", stateful_set), pod_spec | {"volumes": volumes}, nodes)
    yield from build_volume(meta._replace(name=claim))


def build_daemon_set(meta: Meta, pod_spec: Object, nodes: Sequence[str]) -> Iterator[Object]:
    """Yield a DaemonSet and its pods."""
    spec = {"selector": meta.selector, "template": _build_template(meta, pod_spec)}
    daemon_set = build_object("apps/v1", "DaemonSet", meta, spec, _build_counts(_DAEMON_COUNTS, len(nodes)))
    yield daemon_set
    for node in nodes:
        yield _build_pod(meta.derive(pick_suffix(f"{meta.name} {node}"), daemon_set), pod_spec, [node])


def build_cron_job(meta: Meta, pod_spec: Object, schedule: str, nodes: Sequence[str]) -> Iterator[Object]:
    """Yield a CronJob, and its last Jobs with their completed pods."""
    pod_spec = pod_spec | {"restartPolicy": "Never"}
    job_spec = {"template": _build_template(meta, pod_spec)}
    runs = list_runs(schedule, 0, NOW_S - RUN_S)[-KEPT_JOBS:]
    spec = {"schedule": schedule, "jobTemplate": {"spec": job_spec}}
    status = {"lastScheduleTime": format_time(runs[-1]), "lastSuccessfulTime": format_time(runs[-1] + RUN_S)}
    cron_job = build_object("batch/v1", "CronJob", meta, spec, status)
    yield cron_job
    for start in runs:
        run = meta.derive(str(start // 60), cron_job)
        outcome = {"succeeded": 1, "startTime": format_time(start), "completionTime": format_time(start + RUN_S)}
        job = build_object(
            "batch/v1", "Job", run, job_spec, outcome | build_conditions("SuccessCriteriaMet", "Complete")
        )
        yield job
        pod = run.derive(pick_suffix(run.name), job)._replace(labels=meta.labels | {"job-name": run.name})
        yield _build_pod(pod, pod_spec, nodes, start)


def build_service(meta: Meta, port: int, serial: int) -> Object:
    """Return the Service of the pods with these labels. Its address follows from its serial number."""
    spec = {
        "type": "ClusterIP",
        "clusterIP": f"10.96.{serial // 250 + 1}.{serial % 250 + 1}",
        "selector": meta.selector["matchLabels"],
        "ports": [{"name": "http", "port": port, "targetPort": 8080}, {"name": "metrics", "port": 9090}],
    }
    return build_object("v1", "Service", meta, spec)


def build_volume(meta: Meta) -> Iterator[Object]:
    """Yield a claim and its PersistentVolume."""
    name = f"pvc-{UUID(hash_text(meta.name)[:32])}"
    bound: Object = {"phase": "Bound"}
    yield build_object("v1", "PersistentVolumeClaim", meta, _CLAIM | {"volumeName": name}, bound | {"capacity": _SIZE})
    spec = _STORAGE | {
        "capacity": _SIZE,
        "persistentVolumeReclaimPolicy": "Delete",
        "claimRef": {"namespace": meta.namespace, "name": meta.name},
        "csi": {"driver": "ebs.csi.aws.com", "volumeHandle": name},
    }
    yield build_object("v1", "PersistentVolume", Meta(name), spec, bound)


def _build_template(meta: Meta, pod_spec: Object) -> Object:
    return {"metadata": {"labels": meta.labels}, "spec": pod_spec}


def _build_counts(fields: Sequence[str], pods: int) -> Object:
    return {"observedGeneration": 1, **dict.fromkeys(fields, pods)}


def _build_pod(meta: Meta, template: Object, nodes: Sequence[str], start: int = NOW_S - 20 * DAY_S) -> Object:
    """Return a pod on one of the nodes. Admission gives it a token volume, whose name no other replica has."""
    token = f"kube-api-access-{pick_suffix(meta.name)}"
    mount = {"name": token, "readOnly": True, "mountPath": "/var/run/secrets/kubernetes.io/serviceaccount"}
    spec = template | {
        "serviceAccountName": template.get("serviceAccountName", "default"),
        "nodeName": nodes[pick_number(meta.name, len(nodes))],
        "volumes": [*template.get("volumes", ()), {"name": token, "projected": {"sources": _TOKEN_SOURCES}}],
        "tolerations": _TOLERATIONS,
    }
    is_done = spec.get("restartPolicy") == "Never"
    status = build_conditions("PodScheduled") if is_done else build_conditions("PodScheduled", "Ready")
    status["phase"] = "Succeeded" if is_done else "Running"
    status["podIP"] = f"10.244.{pick_number(meta.name, 251)}.{pick_number(token, 250) + 1}"
    status["startTime"] = format_time(start)
    for field, statuses in (("containers", "containerStatuses"), ("initContainers", "initContainerStatuses")):
        containers = template.get(field, ())
        state = _build_state(start, has_ended=is_done or field == "initContainers")
        spec[field] = [one | {"volumeMounts": [*one.get("volumeMounts", ()), mount]} for one in containers]
        status[statuses] = [_build_container_status(meta.name, one, state) for one in spec[field]]
    pod = build_object("v1", "Pod", meta, spec, status)
    pod["metadata"]["creationTimestamp"] = status["startTime"]
    return pod


def _build_state(start: int, *, has_ended: bool) -> Object:
    started = {"startedAt": format_time(start)}
    if has_ended:
        return {"terminated": {**started, "finishedAt": format_time(start + RUN_S), "exitCode": 0}}
    return {"running": started}


def _build_container_status(pod: str, container: Object, state: Object) -> Object:
    """Return the status of a container. One in ten of those that run has restarted."""
    image = container["image"]
    identity = f"{pod} {container['name']}"
    is_running = "running" in state
    return {
        "name": container["name"],
        "image": image,
        "imageID": f"{image.partition(':')[0]}@sha256:{hash_text(image)}",
        "containerID": f"containerd://{hash_text(identity)}",
        "ready": is_running,
        "state": state,
        "restartCount": int(is_running and pick_number(identity, 10) == 0),
        "volumeMounts": container["volumeMounts"],
    }
