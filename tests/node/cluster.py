"""What the tests need of a cluster: a kubeconfig, and commands on its only node. That's our own node, or kind's."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.node.packages import unpack_node
from tests.real.servers.errors import ServerFailed
from tests.real.servers.process import last_lines, wait_until
from tests.real.servers.programs import find_kubectl

Command = Sequence[str | Path]

KIND = os.environ.get("KIND", "")
"""The name of a running kind cluster to use, instead of starting a node."""
PATIENCE_S = 420
"""How long to wait for a state. The machine may be busy."""
_SCRIPT = Path(__file__).with_name("node.sh")
_TOOLS = ("curl", "dpkg-deb", "git", "ip", "nsenter", "openssl", "pgrep", "unshare")


def run(*command: str | Path, stdin: str | Path = "") -> str:
    """Run a program with a text or a file as its input, and return its output. It must succeed."""
    options = {"capture_output": True, "text": True, "timeout": 2 * PATIENCE_S}
    if isinstance(stdin, Path):
        with stdin.open("rb") as file:
            result = subprocess.run(command, stdin=file, check=False, **options)
    else:
        result = subprocess.run(command, input=stdin, check=False, **options)
    if result.returncode:
        words = " ".join(map(str, command))
        raise ServerFailed(f"{words} ended with {result.returncode}:\n{result.stdout[-2000:]}{result.stderr[-2000:]}")
    return result.stdout


def wait_for(condition: Callable[[], object], expected: str) -> None:
    """Wait until a condition holds; `expected` says it in words."""
    wait_until(condition, expected, timeout_s=PATIENCE_S, poll_s=1)


def read_container_id(status: dict[str, Any]) -> str:
    """Return containerd's name for the container with this status."""
    return status["containerID"].removeprefix("containerd://")


@dataclass(frozen=True)
class Cluster:
    """A cluster of one node, with containerd."""

    folder: Path
    """Where clients may write."""
    client: Command
    """What comes before a command that needs the kubeconfig."""
    node: Command
    """What comes before a command that runs on the node."""
    stop_apiserver: Command
    start_apiserver: Command

    def kubectl(self, *arguments: str | Path, stdin: str | Path = "") -> str:
        """Run kubectl, and return its output."""
        return run(*self.client, find_kubectl(), *arguments, stdin=stdin)

    def ctr(self, *arguments: str, stdin: str | Path = "") -> None:
        """Run containerd's client on the kubelet's images and containers."""
        run(*self.node, "ctr", "--namespace=k8s.io", *arguments, stdin=stdin)

    def list_pods(self, namespace: str) -> list[dict[str, Any]]:
        """Return the pods of a namespace, with those that are being deleted."""
        return json.loads(self.kubectl("get", "pods", f"--namespace={namespace}", "--output=json"))["items"]

    def load_images(self, archive: Path) -> None:
        """Give the node the images of an archive."""
        self.ctr("images", "import", "-", stdin=archive)

    def kill_container(self, status: dict[str, Any]) -> None:
        """Kill all processes of the container with this status, at once."""
        container_id = read_container_id(status)
        self.ctr("tasks", "kill", "--all", "--signal=SIGKILL", container_id)

    @contextmanager
    def without_apiserver(self) -> Iterator[None]:
        """Stop the API server until the block ends."""
        run(*self.stop_apiserver)
        try:
            wait_for(lambda: not self._is_apiserver_ready(), "the API server has stopped")
            yield
        finally:
            run(*self.start_apiserver)
            wait_for(self._is_apiserver_ready, "the API server is back")

    def _is_apiserver_ready(self) -> bool:
        try:
            return self.kubectl("get", "--raw=/readyz") == "ok"
        except ServerFailed:
            return False


def connect_to_kind(folder: Path) -> Cluster:
    """Return the kind cluster that `$KIND` names."""
    kubeconfig = folder / "kubeconfig"
    kubeconfig.write_text(run("kind", "get", "kubeconfig", f"--name={KIND}"))
    node = ("docker", "exec", "--interactive", f"{KIND}-control-plane")
    manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml"
    set_aside = "/etc/kubernetes/kube-apiserver.yaml"
    return Cluster(
        folder,
        client=("env", f"KUBECONFIG={kubeconfig}", f"HOME={folder}"),
        node=node,
        stop_apiserver=(*node, "mv", manifest, set_aside),
        start_apiserver=(*node, "mv", set_aside, manifest),
    )


@contextmanager
def running_node(folder: Path) -> Iterator[Cluster]:
    """Run a node until the block ends. It also removes itself if this process is killed, which closes its input."""
    unpack_node(folder)
    script = (_SCRIPT, folder)
    log = folder / "node.log"
    with log.open("wb") as output:
        node = subprocess.Popen(
            [*script, "run"], stdin=subprocess.PIPE, stdout=output, stderr=output, start_new_session=True
        )
    with node:
        wait_for(lambda: (folder / "state/ready").exists() or node.poll() is not None, "the node is ready")
        if node.poll() is not None:
            raise ServerFailed(f"The node didn't start:\n{last_lines(log)}")
        inside = (*script, "in")
        yield Cluster(folder, inside, inside, (*script, "stop-apiserver"), (*script, "start-apiserver"))
    if node.returncode:
        raise ServerFailed(f"The node wasn't removed:\n{last_lines(log)}")


def find_obstacle() -> str:
    """Return why the tests can't run on this machine, or "" if they can."""
    if sys.platform != "linux" or os.uname().machine != "x86_64":
        return "it needs Linux on x86-64"
    if os.geteuid() != 0:
        return "it needs root"
    if KIND:
        return "" if shutil.which("kind") else "kind isn't installed"
    if not Path("/sys/fs/cgroup/memory/memory.oom_control").exists():
        return "its own node needs cgroup v1. With Docker: kind create cluster && make node-test KIND=kind"
    if missing := [tool for tool in _TOOLS if not shutil.which(tool)]:
        return f"it needs {', '.join(missing)}"
    if not os.access("/sys/fs/cgroup/memory", os.W_OK):
        return "cgroups are read-only, as in most containers"
    trial = "ip link add type bridge && ip link add type veth && ls /proc/sys/net/bridge"
    try:
        run("unshare", "--net", "--mount", "--cgroup", "sh", "-c", trial)
    except ServerFailed as error:
        return f"it needs namespaces, bridges, veth and br_netfilter ({str(error).splitlines()[-1]})"
    return ""


if __name__ == "__main__" and (obstacle := find_obstacle()):
    sys.exit(f"make node-test can't run here: {obstacle}")
