"""Real Traefik inside the tests' network namespace, with the arguments and the address of its pod."""

from __future__ import annotations

import re
import signal
import ssl
import time
import warnings
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import urllib3

from tests.real.servers.control_plane import ControlPlane
from tests.real.servers.network import INTERNET, require_isolation
from tests.real.servers.process import listens, running
from tests.real.servers.programs import find_program

PORTS = {"web": (80, 8000), "websecure": (443, 8443)}
"""Entry point → its port on the Service and on the pod, as in Traefik's chart."""

_ENTRY_POINT = re.compile(r"(--entrypoints\.[^.]+\.address=):(\d+)", re.IGNORECASE)
_STAY_OFFLINE = ("--global.checkNewVersion=false", "--global.sendAnonymousUsage=false")
_IDLE_SAMPLES = 5
"""Together longer than its pause between two configurations."""
_UNCHECKED = urllib3.util.create_urllib3_context(cert_reqs=ssl.CERT_NONE)
"""Without a context, each request would load the system's certificates."""


@dataclass(frozen=True)
class Traefik:
    """A running instance. It takes a moment to notice objects, so wait for the answer that shows it."""

    address: str
    log: Path
    pid: int

    def is_idle(self) -> bool:
        """Return whether all its threads sleep. It logs a configuration well before it serves it."""
        for _ in range(_IDLE_SAMPLES):
            for stat in Path(f"/proc/{self.pid}/task").glob("*/stat"):
                if stat.read_text().rpartition(")")[2].split()[0] != "S":
                    return False
            time.sleep(0.05)
        return True

    def get(
        self, port: int, host: str, path: str = "/", *, source: str = INTERNET, tls: bool = False
    ) -> urllib3.BaseHTTPResponse:
        """Send one request to a port of the pod, from the address `source`. Redirects aren't followed."""
        options = {"source_address": (source, 0), "retries": False, "timeout": 60}
        if tls:
            pool = urllib3.HTTPSConnectionPool(
                self.address, port, cert_reqs="NONE", ssl_context=_UNCHECKED, server_hostname=host, **options
            )
        else:
            pool = urllib3.HTTPConnectionPool(self.address, port, **options)
        with pool, warnings.catch_warnings(action="ignore", category=urllib3.exceptions.InsecureRequestWarning):
            return pool.request("GET", path, headers={"Host": host})


def list_usual_arguments(namespace: str) -> list[str]:
    """Return the arguments of Traefik's chart that matter for routing, with all three providers."""
    return [
        "--entryPoints.websecure.http.tls=true",
        "--providers.kubernetescrd",
        "--providers.kubernetescrd.allowEmptyServices=true",
        "--providers.kubernetesingress",
        "--providers.kubernetesingress.allowEmptyServices=true",
        f"--providers.kubernetesingress.ingressendpoint.publishedservice={namespace}/traefik",
        "--providers.kubernetesgateway",
        "--providers.kubernetesgateway.statusaddress.service.name=traefik",
        f"--providers.kubernetesgateway.statusaddress.service.namespace={namespace}",
    ]


def build_traefik(
    namespace: str,
    *,
    arguments: Sequence[str] | None = None,
    ports: Mapping[str, tuple[int, int]] = PORTS,
    service_type: str = "LoadBalancer",
) -> list[dict[str, Any]]:
    """Return a namespace with the Deployment and the Service `traefik`. Each of `ports` becomes an entry point."""
    if arguments is None:
        arguments = list_usual_arguments(namespace)
    labels = {"app.kubernetes.io/name": "traefik", "app.kubernetes.io/instance": namespace}
    container = {"name": "traefik", "image": "docker.io/traefik:v3.7.1", "args": list(arguments), "ports": []}
    service = {"type": service_type, "selector": labels, "ports": []}
    for name, (service_port, pod_port) in ports.items():
        container["args"].append(f"--entryPoints.{name}.address=:{pod_port}/tcp")
        container["ports"].append({"name": name, "containerPort": pod_port})
        service["ports"].append({"name": name, "port": service_port, "targetPort": name})
    template = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
    deployment = {"selector": {"matchLabels": labels}, "template": template}
    metadata = {"namespace": namespace, "name": "traefik", "labels": labels}
    return [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}},
        {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": deployment},
        {"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": service},
    ]


def build_gateway(namespace: str) -> list[dict[str, Any]]:
    """Return the GatewayClass and the Gateway `traefik`, which takes all routes on the entry point `web`."""
    listener = {"name": "web", "protocol": "HTTP", "port": 8000, "allowedRoutes": {"namespaces": {"from": "All"}}}
    gateway_class = {
        "apiVersion": "gateway.networking.k8s.io/v1",
        "kind": "GatewayClass",
        "metadata": {"name": "traefik"},
        "spec": {"controllerName": "traefik.io/gateway-controller"},
    }
    gateway = {
        "apiVersion": "gateway.networking.k8s.io/v1",
        "kind": "Gateway",
        "metadata": {"namespace": namespace, "name": "traefik"},
        "spec": {"gatewayClassName": "traefik", "listeners": [listener]},
    }
    return [gateway_class, gateway]


@contextmanager
def running_traefik(plane: ControlPlane, namespace: str, directory: Path, name: str = "traefik") -> Iterator[Traefik]:
    """Run the one pod of a Deployment, with its log in `directory`.

    Raises:
        ServerNotFound: Traefik is not on this machine.
        ServerFailed: It refused its arguments.
    """
    require_isolation("Traefik")
    program = find_program("traefik")
    pod = plane.wait_for_pod(namespace, name)
    address = pod["status"]["podIP"]
    declared = pod["spec"]["containers"][0]["args"]
    arguments = [_ENTRY_POINT.sub(rf"\g<1>{address}:\2", argument) for argument in declared]
    first_port = int(_ENTRY_POINT.search(" ".join(declared))[2])
    with running(
        [program, *arguments, *_STAY_OFFLINE, "--providers.providersThrottleDuration=100ms"],
        name="Traefik",
        log=directory / f"{namespace}-{name}.log",
        ready=lambda: listens(first_port, address),
        env={"KUBECONFIG": str(plane.server.kubeconfig), "HOME": str(directory)},
        stop_signal=signal.SIGKILL,
    ) as child:
        yield Traefik(address, child.log, child.pid)
