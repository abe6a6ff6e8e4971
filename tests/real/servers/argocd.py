"""Real Argo CD inside the tests' network namespace: Redis, the repo server and both controllers, as processes."""

from __future__ import annotations

import os
import shutil
import signal
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

import yaml

from tests.real.servers.control_plane import ControlPlane
from tests.real.servers.errors import ServerFailed
from tests.real.servers.git import HOST, GitServer
from tests.real.servers.kubeclient import KubeObject
from tests.real.servers.network import require_isolation
from tests.real.servers.process import Child, listens, running, wait_until
from tests.real.servers.programs import find_program

API = "/apis/argoproj.io/v1alpha1/namespaces/argocd"
IN_CLUSTER = "https://kubernetes.default.svc"

_REFRESH = "argocd.argoproj.io/refresh"
_TIMEOUT_S = 300
_SETTINGS = """
apiVersion: v1
kind: ConfigMap
metadata: {name: argocd-cm, labels: {app.kubernetes.io/part-of: argocd}}
data:
  resource.exclusions: |
    - {apiGroups: ["", discovery.k8s.io, coordination.k8s.io], kinds: [Endpoints, EndpointSlice, Lease]}
---
apiVersion: v1
kind: Secret
metadata: {name: argocd-secret, labels: {app.kubernetes.io/part-of: argocd}}
stringData: {server.secretkey: made-up}
---
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata: {name: default}
spec:
  sourceRepos: ["*"]
  destinations: [{server: "*", namespace: "*"}]
  clusterResourceWhitelist: [{group: "*", kind: "*"}]
"""
_COMPONENTS = (
    ("repo-server", 7001, "--port=7001 --metrics-port=7002 --redis=127.0.0.1:7000 --disable-tls --parallelismlimit=2"),
    (
        "applicationset-controller",
        7003,
        (
            "--namespace=argocd --argocd-repo-server=127.0.0.1:7001 --repo-server-plaintext"
            " --probe-addr=:7003 --metrics-addr=:7004 --webhook-addr=:7005"
        ),
    ),
    (
        "application-controller",
        7006,
        (
            "--namespace=argocd --repo-server=127.0.0.1:7001 --repo-server-plaintext --redis=127.0.0.1:7000"
            " --commit-server=127.0.0.1:7007 --metrics-port=7006 --status-processors=4 --operation-processors=2"
        ),
    ),
)
"""Name, the port that shows it's ready, and arguments. The namespace is ours, so the ports are free."""
_REDIS_PORT = 7000


@dataclass(frozen=True)
class ArgoCD:
    """A running Argo CD, with its Applications in the namespace `argocd`."""

    plane: ControlPlane
    controller: Child

    def applications(self) -> dict[str, dict[str, Any]]:
        """Return all Applications by name."""
        return {item["metadata"]["name"]: item for item in self.plane.server.get(f"{API}/applications")["items"]}

    def refresh(self, name: str) -> None:
        """Compare an Application with the newest commit, as a webhook would, and wait until that's done."""
        self.plane.server.patch(f"{API}/applications/{name}", {"metadata": {"annotations": {_REFRESH: "normal"}}})
        self._wait(name, lambda application: _REFRESH not in application["metadata"].get("annotations", {}), "is fresh")

    def refresh_set(self, name: str) -> None:
        """Ask an ApplicationSet to run its generators on the newest commit."""
        annotations = {"argocd.argoproj.io/application-set-refresh": "true"}
        self.plane.server.patch(f"{API}/applicationsets/{name}", {"metadata": {"annotations": annotations}})

    def wait_until_synced(self, *names: str) -> None:
        """Wait until these Applications exist and are Synced. After a commit, `refresh` them first."""
        for name in names:
            self.wait_for(name, lambda status: status["sync"]["status"] == "Synced", "is synced")

    def wait_for(self, name: str, condition: Callable[[KubeObject], object], expected: str) -> None:
        """Wait until an Application's status meets a condition. While a key is missing, it doesn't."""
        self._wait(name, lambda application: condition(application["status"]), expected)

    @contextmanager
    def stopped_controller(self) -> Iterator[None]:
        """Freeze the application controller until the block ends."""
        os.kill(self.controller.pid, signal.SIGSTOP)
        try:
            yield
        finally:
            os.kill(self.controller.pid, signal.SIGCONT)

    def _wait(self, name: str, condition: Callable[[KubeObject], object], expected: str) -> None:
        def holds() -> object:
            try:
                return condition(self.applications()[name])
            except KeyError:
                return False

        try:
            wait_until(holds, f"the Application {name} {expected}", timeout_s=_TIMEOUT_S, poll_s=0.5)
        except ServerFailed as error:
            error.add_note(yaml.safe_dump(self.applications().get(name, {}).get("status")))
            raise


def build_application(name: str, url: str, path: str, *, namespace: str = "", **source: object) -> dict[str, Any]:
    """Return an Application that syncs a folder by itself, into `namespace` or else one of its own name."""
    return {
        "apiVersion": "argoproj.io/v1alpha1",
        "kind": "Application",
        "metadata": {"namespace": "argocd", "name": name},
        "spec": {
            "project": "default",
            "source": {"repoURL": url, "path": path, "targetRevision": "main", **source},
            "destination": {"server": IN_CLUSTER, "namespace": namespace or name},
            "syncPolicy": {"automated": {"prune": True}, "syncOptions": ["CreateNamespace=true"]},
        },
    }


@contextmanager
def running_argocd(plane: ControlPlane, git: GitServer, directory: Path) -> Iterator[ArgoCD]:
    """Run Argo CD with its files and logs in `directory`. It trusts `git`, and has no workloads in the cluster.

    Raises:
        ServerNotFound: A program is not on this machine.
        ServerFailed: One of them did not start.
    """
    require_isolation("Argo CD")
    argocd = find_program("argocd")
    redis = [find_program("redis-server"), "--port", str(_REDIS_PORT), "--save", "", "--dir", directory]
    environment = _build_environment(plane, directory)
    shutil.copy(git.certificate, directory / HOST)
    plane.apply(_SETTINGS, "argocd")
    with ExitStack() as stack:

        def start(name: str, port: int, command: list[str | Path]) -> Child:
            process = running(
                command,
                name=name,
                log=directory / f"{name}.log",
                ready=partial(listens, port),
                env=environment | {"ARGOCD_BINARY_NAME": f"argocd-{name}"},
                stop_signal=signal.SIGKILL,
            )
            return stack.enter_context(process)

        start("redis", _REDIS_PORT, redis)
        children = {name: start(name, port, [argocd, *arguments.split()]) for name, port, arguments in _COMPONENTS}
        yield ArgoCD(plane, children["application-controller"])


def _build_environment(plane: ControlPlane, directory: Path) -> dict[str, str]:
    tools = [str(find_program(name).parent) for name in ("helm", "kustomize")]
    folders = ("HOME", "TMPDIR", "ARGOCD_TLS_DATA_PATH", "ARGOCD_SSH_DATA_PATH", "ARGOCD_PLUGINSOCKFILEPATH")
    return dict.fromkeys(folders, str(directory)) | {
        "PATH": os.pathsep.join([*tools, *os.get_exec_path()]),
        "KUBECONFIG": str(plane.server.kubeconfig),
        "ARGOCD_FAKE_IN_CLUSTER": "true",  # IN_CLUSTER then means the kubeconfig's cluster
        "ARGOCD_GPG_ENABLED": "false",
        "ARGOCD_ASK_PASS_SOCK": "@argocd-ask-pass",  # a path could be too long for a socket
        "GRPC_ENABLE_TXT_SERVICE_CONFIG": "false",
        "GOGC": "300",
    }
