"""The objects that the cluster's API server has during the test."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any

from tests.real.stacks.charts import Stack
from tests.real.stacks.exporters import name_image
from tests.real.stacks.machines import NFS_SERVER
from tests.real.stacks.parts import LONG_AGO, Claim, Cluster, Machine, Pod, Run, Workload, make_id

Manifest = dict[str, Any]
REQUESTED_CORES = 0.25
REQUESTED_BYTES = 2**29
"""Every container requests the same."""
_STORAGE_CLASSES = {"csi": "longhorn", "nfs": "", "local": "local-path", "hostPath": "local-path"}


class Objects:
    """Describes a cluster with one monitoring stack, for a test that began at a Unix time."""

    def __init__(self, cluster: Cluster, stack: Stack, began_at: int) -> None:
        """Keep what all objects depend on."""
        self._cluster = cluster
        self._stack = stack
        self._began_at = began_at

    def __iter__(self) -> Iterator[Manifest]:
        """Yield every object."""
        for namespace in ("kube-system", *self._cluster.applications):
            yield self._make("v1", "Namespace", "", namespace) | {"status": {"phase": "Active"}}
        for node in (*self._cluster.nodes, self._cluster.virtual_node):
            yield self._describe_node(node)
        for workload in self._cluster.workloads:
            yield from self._list_controllers(workload)
            yield from (self._describe_pod(workload, pod) for pod in workload.pods if pod.span.has(0))
            for claim in workload.claims:
                yield from self._list_storage(workload, claim)

    def _stamp(self, time: float) -> str:
        return f"{datetime.fromtimestamp(self._began_at + time, UTC):%Y-%m-%dT%H:%M:%SZ}"

    def _make(self, version: str, kind: str, namespace: str, name: str, **metadata: Any) -> Manifest:
        usual = {"name": name, "namespace": namespace, "uid": make_id(kind, name)[:32]}
        usual["creationTimestamp"] = self._stamp(LONG_AGO)
        return {"apiVersion": version, "kind": kind, "metadata": usual | metadata}

    def _describe_node(self, node: Machine) -> Manifest:
        labels = {"kubernetes.io/hostname": node.name}
        taints = []
        if node is self._cluster.nodes[0]:
            labels["node-role.kubernetes.io/control-plane"] = ""
        if node is self._cluster.virtual_node:
            labels |= {"type": "virtual-kubelet", "kubernetes.io/role": "agent"}
            taints.append({"key": "virtual-kubelet.io/provider", "value": "cloud", "effect": "NoSchedule"})
        if not node.is_up:
            taints.append({"key": "node.kubernetes.io/unreachable", "effect": "NoExecute"})
        capacity = {"cpu": str(node.cores), "memory": str(node.memory), "pods": "110"}
        status = {
            "capacity": capacity,
            "allocatable": capacity | {"cpu": f"{node.cores * 900}m", "memory": str(node.memory * 7 // 8)},
            "conditions": [{"type": "Ready", "status": "True" if node.is_up else "Unknown"}],
            "addresses": [{"type": "InternalIP", "address": node.address}, {"type": "Hostname", "address": node.name}],
            "nodeInfo": {"kubeletVersion": "v1.34.0", "architecture": "amd64", "operatingSystem": "linux"},
        }
        return self._make("v1", "Node", "", node.name, labels=labels) | {"spec": {"taints": taints}, "status": status}

    def _label(self, workload: Workload) -> dict[str, str]:
        if not workload.application:
            return {"tier": "control-plane"}
        labels = {"app.kubernetes.io/instance": workload.application, "app.kubernetes.io/name": workload.name}
        if workload.application == "monitoring":
            labels |= {"helm.sh/chart": self._stack.chart, "app.kubernetes.io/managed-by": "Helm"}
        return labels

    def _name_image(self, workload: Workload, container: str) -> str:
        return self._stack.image if workload.application == "monitoring" else name_image(workload, container)

    def _describe_pod_spec(self, workload: Workload, pod: Pod) -> Manifest:
        resources = {"requests": {"cpu": str(REQUESTED_CORES), "memory": str(REQUESTED_BYTES)}}
        containers = [
            {"name": name, "image": self._name_image(workload, name), "resources": resources}
            for name in pod.group_runs()
        ]
        volumes = [
            {"name": claim.name, "persistentVolumeClaim": {"claimName": claim.name}} for claim in workload.claims
        ]
        return {"containers": containers, "volumes": volumes}

    def _list_controllers(self, workload: Workload) -> Iterator[Manifest]:
        """Yield a workload, and the Jobs of a CronJob."""
        labels = self._label(workload)
        template = {"metadata": {"labels": labels}, "spec": self._describe_pod_spec(workload, workload.pods[-1])}
        if workload.kind in ("Job", "CronJob"):
            yield from (self._describe_job(workload, pod, template) for pod in workload.pods)
        if workload.kind == "CronJob":
            spec = {"schedule": "0 * * * *", "jobTemplate": {"spec": {"template": template}}}
            status = {"lastScheduleTime": self._stamp(workload.pods[-1].span.start)}
            cron_job = self._make("batch/v1", "CronJob", workload.namespace, workload.name, labels=labels)
            yield cron_job | {"spec": spec, "status": status}
        if workload.kind in ("Deployment", "StatefulSet", "DaemonSet"):
            pods = [pod for pod in workload.pods if pod.claims_to_run]
            spec = {"replicas": len(pods), "selector": {"matchLabels": labels}, "template": template}
            wanted = ("replicas", "updatedReplicas", "desiredNumberScheduled", "updatedNumberScheduled")
            ready = ("readyReplicas", "availableReplicas", "numberReady", "numberAvailable")
            counts = dict.fromkeys(wanted, len(pods)) | dict.fromkeys(ready, sum(pod.node.is_up for pod in pods))
            controller = self._make("apps/v1", workload.kind, workload.namespace, workload.name, labels=labels)
            yield controller | {"spec": spec, "status": counts}

    def _describe_job(self, workload: Workload, pod: Pod, template: Manifest) -> Manifest:
        _kind, name = workload.find_owner(pod)
        owners = [_refer_to("CronJob", workload.name)] if workload.kind == "CronJob" else []
        status: Manifest = {"startTime": self._stamp(pod.span.start)}
        if pod.claims_to_run:
            status["active"] = 1
        else:
            status |= {"succeeded": 1, "completionTime": self._stamp(pod.succeeded_at)}
            status["conditions"] = [{"type": "Complete", "status": "True"}]
        metadata = {"labels": self._label(workload), "ownerReferences": owners}
        metadata["creationTimestamp"] = status["startTime"]
        job = self._make("batch/v1", "Job", workload.namespace, name, **metadata)
        return job | {"spec": {"template": template}, "status": status}

    def _describe_pod(self, workload: Workload, pod: Pod) -> Manifest:
        labels = self._label(workload)
        if workload.kind == "Deployment":
            labels["pod-template-hash"] = pod.owner.rpartition("-")[2]
        created = self._stamp(pod.span.start)
        metadata = {"uid": pod.uid, "labels": labels, "creationTimestamp": created}
        metadata["ownerReferences"] = [_refer_to(*workload.find_owner(pod))]
        status = {
            "phase": "Running" if pod.claims_to_run else "Succeeded",
            "startTime": created,
            "conditions": [{"type": "Ready", "status": str(pod.claims_to_run and pod.node.is_up)}],
            "containerStatuses": [self._describe_container(workload, pod, runs) for runs in pod.group_runs().values()],
        }
        spec = self._describe_pod_spec(workload, pod) | {"nodeName": pod.node.name}
        return self._make("v1", "Pod", workload.namespace, pod.name, **metadata) | {"spec": spec, "status": status}

    def _describe_container(self, workload: Workload, pod: Pod, runs: list[Run]) -> Manifest:
        """Return the status of a container. On a dead node, nobody has updated it."""
        *earlier, run = runs
        running = {"running": {"startedAt": self._stamp(run.span.start)}}
        return {
            "name": run.container,
            "image": self._name_image(workload, run.container),
            "containerID": f"containerd://{make_id(pod.uid, run.container, run.span.start)}",
            "ready": pod.claims_to_run,
            "restartCount": len(earlier),
            "state": running if pod.claims_to_run else self._describe_end(run, "Completed", 0),
            "lastState": self._describe_end(earlier[-1], "Error", 137) if earlier else {},
        }

    def _describe_end(self, run: Run, reason: str, exit_code: int) -> Manifest:
        times = {"startedAt": self._stamp(run.span.start), "finishedAt": self._stamp(run.span.end)}
        return {"terminated": {"reason": reason, "exitCode": exit_code, **times}}

    def _list_storage(self, workload: Workload, claim: Claim) -> Iterator[Manifest]:
        """Yield a claim and its volume."""
        volume = workload.name_volume(claim)
        size = {"storage": f"{claim.requested_gib}Gi"}
        nodes = sorted({pod.node.name for pod in workload.pods if pod.claims_to_run})
        mode = "ReadWriteMany" if claim.source == "nfs" or len(nodes) > 1 else "ReadWriteOnce"
        common = {"accessModes": [mode], "storageClassName": _STORAGE_CLASSES[claim.source]}
        labels = self._label(workload)
        yield self._make("v1", "PersistentVolumeClaim", workload.namespace, claim.name, labels=labels) | {
            "spec": common | {"volumeName": volume, "resources": {"requests": size}},
            "status": {"phase": "Bound", "accessModes": [mode], "capacity": size},
        }
        spec = common | {"capacity": size, "claimRef": {"namespace": workload.namespace, "name": claim.name}}
        if claim.source == "csi":
            spec["csi"] = {"driver": "driver.longhorn.io", "volumeHandle": volume, "fsType": "ext4"}
        elif claim.source == "nfs":
            spec["nfs"] = {"server": NFS_SERVER, "path": f"/export/{workload.namespace}"}
        else:
            spec[claim.source] = {"path": f"/opt/local-path-provisioner/{volume}_{workload.namespace}_{claim.name}"}
            on_node = {"key": "kubernetes.io/hostname", "operator": "In", "values": nodes}
            spec["nodeAffinity"] = {"required": {"nodeSelectorTerms": [{"matchExpressions": [on_node]}]}}
        yield self._make("v1", "PersistentVolume", "", volume) | {"spec": spec, "status": {"phase": "Bound"}}


def _refer_to(kind: str, name: str) -> Manifest:
    version = {"Node": "v1", "Job": "batch/v1", "CronJob": "batch/v1"}.get(kind, "apps/v1")
    return {"apiVersion": version, "kind": kind, "name": name, "uid": make_id(kind, name)[:32], "controller": True}
