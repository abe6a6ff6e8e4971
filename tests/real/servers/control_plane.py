"""A cluster with real controllers and a real scheduler. `kubelets` plays its nodes, so no container runs.

Controllers own the status of workloads, and delete objects whose owner doesn't exist: for a state that must stay as
it was stored, use `running_apiserver`. Nothing runs operators or gives a LoadBalancer an address.
"""

from __future__ import annotations

import signal
import sys
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from tests.real.servers import helm
from tests.real.servers.apiserver import running_apiserver
from tests.real.servers.kubeclient import ApiServer, KubeObject
from tests.real.servers.kubelets import SILENT, read_readiness
from tests.real.servers.process import running, wait_until
from tests.real.servers.programs import REPOSITORY, find_program

NODES = ("node-1", "node-2", "node-3")
"""The nodes that it starts with. The first is labelled as the control plane, and takes pods like the others."""


@dataclass(frozen=True)
class ControlPlane:
    """A running cluster."""

    server: ApiServer

    def apply(self, manifests: str | Iterable[KubeObject], namespace: str = "") -> None:
        """Apply YAML or objects with kubectl. A namespace that's given is created first."""
        text = manifests if isinstance(manifests, str) else yaml.safe_dump_all(manifests)
        if namespace:
            self.server.service_account(namespace, "default")
        self.server.kubectl("apply", f"--namespace={namespace}", "--filename=-", stdin=text)

    def helm(self, *arguments: str | Path, values: Mapping[str, object] | None = None) -> str:
        """Run Helm as the administrator, and return its output."""
        return helm.run(*arguments, values=values, kubeconfig=self.server.kubeconfig)

    def wait_for_rollout(self, namespace: str, workload: str) -> None:
        """Wait until kubectl calls a workload, such as `deployment/web`, rolled out."""
        self.server.kubectl("rollout", "status", f"--namespace={namespace}", workload, "--timeout=100s")

    def pods(self, namespace: str) -> list[dict[str, Any]]:
        """Return the pods of a namespace."""
        return self.server.get(f"/api/v1/namespaces/{namespace}/pods")["items"]

    def wait_for_pod(self, namespace: str, deployment: str) -> dict[str, Any]:
        """Wait until a Deployment with one replica is rolled out, and return its pod."""
        self.wait_for_rollout(namespace, f"deployment/{deployment}")
        staying = [pod for pod in self.pods(namespace) if "deletionTimestamp" not in pod["metadata"]]
        (pod,) = (pod for pod in staying if pod["metadata"]["name"].rsplit("-", 2)[0] == deployment)
        return pod

    def assign_address(self, namespace: str, service: str, address: str) -> None:
        """Give a LoadBalancer its address."""
        status = {"loadBalancer": {"ingress": [{"ip": address}]}}
        self.server.patch(f"/api/v1/namespaces/{namespace}/services/{service}/status", {"status": status})

    @contextmanager
    def extra_node(self, node: KubeObject) -> Iterator[None]:
        """Have another node, from `build_node`, until the block ends."""
        name = node["metadata"]["name"]
        self.server.raw("POST", "/api/v1/nodes", node)
        try:
            self.wait_for_node(name)
            yield
        finally:
            self.server.raw("DELETE", f"/api/v1/nodes/{name}")

    @contextmanager
    def failed_node(self, name: str) -> Iterator[None]:
        """Silence a node until the block ends. It begins when the controllers have noticed, after ten seconds."""
        pods = f"/api/v1/pods?fieldSelector=spec.nodeName={name}"
        self.server.kubectl("annotate", "node", name, f"{SILENT}=true")
        try:
            wait_until(lambda: "node.kubernetes.io/unreachable" in self._taints(name), f"{name} is unreachable")
            wait_until(lambda: "True" not in map(read_readiness, self.server.get(pods)["items"]), "no pod is ready")
            yield
        finally:
            self.server.kubectl("annotate", "node", name, f"{SILENT}-")
            self.wait_for_node(name)

    def wait_for_node(self, name: str) -> None:
        """Wait until the controllers let pods onto a node."""
        down = {"node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"}
        wait_until(lambda: read_readiness(self.server.get(f"/api/v1/nodes/{name}")) == "True", f"{name} is ready")
        wait_until(lambda: not down & self._taints(name), f"{name} takes pods")

    def _taints(self, name: str) -> set[str]:
        node = self.server.get(f"/api/v1/nodes/{name}")
        return {taint["key"] for taint in node["spec"].get("taints", ())}


def build_node(
    name: str,
    *,
    address: str = "192.168.7.100",
    labels: Mapping[str, str] | None = None,
    taints: Sequence[Mapping[str, str]] = (),
    cpu: str = "16",
    memory: str = "32Gi",
) -> dict[str, Any]:
    """Return a node as its kubelet would register it."""
    size = {"cpu": cpu, "memory": memory, "ephemeral-storage": "100Gi", "pods": "110"}
    usual_labels = {"kubernetes.io/hostname": name, "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64"}
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": {**usual_labels, **(labels or {})}},
        "spec": {"taints": list(taints)},
        "status": {
            "capacity": size,
            "allocatable": dict(size),
            "addresses": [{"type": "InternalIP", "address": address}],
            "nodeInfo": {
                "kubeletVersion": "v1.34.3",
                "osImage": "Ubuntu 24.04.3 LTS",
                "operatingSystem": "linux",
                "architecture": "amd64",
                "containerRuntimeVersion": "containerd://2.1.4",
            },
        },
    }


@contextmanager
def running_control_plane(
    directory: Path,
    *,
    crds: Collection[KubeObject] = (),
    node_grace_s: int = 10,
    retry_s: int = 10,
    options: Collection[str] = (),
) -> Iterator[ControlPlane]:
    """Run a cluster with `NODES`, with its data and logs in `directory`. A node may be silent for `node_grace_s`.

    The scheduler tries a waiting pod again after `retry_s`. `options` are for the API server.

    Raises:
        ServerNotFound: A program is not on this machine.
        ServerFailed: The nodes didn't get ready.
    """
    with ExitStack() as stack:
        apiserver = running_apiserver(directory, audit=False, crds=crds, for_controllers=True, options=options)
        server = stack.enter_context(apiserver)
        for number, name in enumerate(NODES, start=1):
            labels = {"node-role.kubernetes.io/control-plane": ""} if number == 1 else {}
            server.raw("POST", "/api/v1/nodes", build_node(name, address=f"192.168.7.{number}", labels=labels))
        for name, command in _list_commands(server, directory, node_grace_s, retry_s).items():
            process = running(
                command,
                name=name,
                log=directory / f"{name}.log",
                ready=lambda: True,  # they listen nowhere; the nodes show that they work
                env={"PYTHONPATH": str(REPOSITORY)},
                stop_signal=signal.SIGKILL,
            )
            stack.enter_context(process)
        plane = ControlPlane(server)
        for name in NODES:
            plane.wait_for_node(name)
        yield plane


def _list_commands(server: ApiServer, directory: Path, node_grace_s: int, retry_s: int) -> dict[str, list[str | Path]]:
    common = [f"--kubeconfig={server.kubeconfig}", "--secure-port=0", "--leader-elect=false"]
    return {
        "kubelets": [sys.executable, "-m", "tests.real.servers.kubelets", server.url, server.ca_file],
        "kube-scheduler": [
            find_program("kube-scheduler"),
            *common,
            # It can miss that a pod's victim is gone, and by default only tries that pod again after five minutes.
            # It looks for such pods every 30 seconds.
            f"--pod-max-in-unschedulable-pods-duration={retry_s}s",
        ],
        "kube-controller-manager": [
            find_program("kube-controller-manager"),
            *common,
            f"--root-ca-file={server.ca_file}",
            f"--flex-volume-plugin-dir={directory / 'flex'}",
            "--kube-api-qps=200",
            "--kube-api-burst=300",
            "--pvclaimbinder-sync-period=1s",
            "--node-monitor-period=1s",
            "--node-eviction-rate=100",
            f"--node-monitor-grace-period={node_grace_s}s",
        ],
    }
