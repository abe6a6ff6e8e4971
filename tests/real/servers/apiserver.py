"""A real Kubernetes API server: etcd and kube-apiserver with RBAC and an audit log.

There are no controllers, no scheduler and no kubelet: what a test stores stays as it stored it.
"""

from __future__ import annotations

import signal
from collections.abc import Callable, Collection, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import urllib3

from tests.real.servers.crds import seed_crds, wait_until_served
from tests.real.servers.kubeclient import ADMIN_TOKEN, ApiServer, KubeObject
from tests.real.servers.kubeconfig import write_kubeconfig
from tests.real.servers.ports import LOOPBACK, free_ports
from tests.real.servers.process import Child, answers, run_tool, running, wait_until
from tests.real.servers.programs import find_kubectl, find_program

_AUDIT_POLICY = """\
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules: [{level: Metadata}]
"""

_EGRESS = """\
apiVersion: apiserver.k8s.io/v1beta1
kind: EgressSelectorConfiguration
egressSelections:
  - name: cluster
    connection: {proxyProtocol: HTTPConnect, transport: {uds: {udsName: SOCKET}}}
"""

_WITHOUT_CONTROLLERS = (
    "--service-cluster-ip-range=10.96.0.0/16",
    # Without their controllers, the first two reject all pods, and the third leaves new nodes tainted.
    "--disable-admission-plugins=ServiceAccount,ResourceQuota,TaintNodesByCondition",
)
_WITH_CONTROLLERS = (
    "--service-cluster-ip-range=10.96.0.0/16,fd00:96::/112",
    # No container runs that could answer a webhook.
    "--disable-admission-plugins=MutatingAdmissionWebhook,ValidatingAdmissionWebhook",
)
_OWN_NAMESPACES = {"default", "kube-node-lease", "kube-public", "kube-system"}


@dataclass(frozen=True)
class _Programs:
    etcd: Path
    apiserver: Path
    kubectl: Path
    openssl: Path


@contextmanager
def running_apiserver(
    directory: Path,
    *,
    audit: bool = True,
    crds: Collection[KubeObject] = (),
    for_controllers: bool = False,
    egress: str = "",
    options: Collection[str] = (),
    port: int = 0,
) -> Iterator[ApiServer]:
    """Run etcd and kube-apiserver with their data, keys and logs in `directory`, which must be empty or absent.

    Args:
        directory: The folder for all that they write.
        audit: Log the metadata of every request to `ApiServer.audit_log`.
        crds: The CustomResourceDefinitions that it serves from the start; see `definitions.build_crds`.
        for_controllers: Set it up for `running_control_plane`.
        egress: The Unix socket of a tunnel that takes all its connections to pods, as Konnectivity would.
        options: Further options of kube-apiserver.
        port: Where it listens; by default, on a free port.

    Raises:
        ServerNotFound: A program is not on this machine.
        ServerFailed: One of the two did not become ready.
    """
    programs = _find_programs(for_controllers=for_controllers)
    directory.mkdir(parents=True, exist_ok=True)
    etcd_port, peer_port, free_port = free_ports(3)
    port = port or free_port
    etcd_url = f"http://{LOOPBACK}:{etcd_port}"
    url = f"https://{LOOPBACK}:{port}"
    ca_file = directory / "certs" / "apiserver.crt"
    with ExitStack() as stack:
        etcd = _etcd(programs, directory, etcd_url, peer_port)
        stack.enter_context(_started(directory, "etcd", etcd, partial(answers, f"{etcd_url}/health")))
        seed_crds(etcd_url, crds)
        apiserver = _apiserver(programs, directory, etcd_url, port)
        apiserver += _WITH_CONTROLLERS if for_controllers else _WITHOUT_CONTROLLERS
        apiserver += options
        if egress:
            apiserver += _egress(directory, egress)
        if audit:
            apiserver += _audit(directory)
        ready = partial(answers, f"{url}/readyz", ca_file=ca_file)
        stack.enter_context(_started(directory, "kube-apiserver", apiserver, ready))
        pool = stack.enter_context(urllib3.PoolManager(ca_certs=str(ca_file), maxsize=32, retries=False, timeout=60.0))
        kubeconfig = write_kubeconfig(directory / "kubeconfig.yaml", url=url, token=ADMIN_TOKEN, ca_file=ca_file)
        server = ApiServer(
            url, etcd_url, ca_file, ADMIN_TOKEN, kubeconfig, directory / "audit.log", programs.kubectl, pool
        )
        wait_until_served(server, crds)
        wait_until(partial(_has_own_objects, server), "the API server has created its namespaces and its Service")
        yield server


def _has_own_objects(server: ApiServer) -> bool:
    namespaces = {namespace["metadata"]["name"] for namespace in server.get("/api/v1/namespaces")["items"]}
    return namespaces >= _OWN_NAMESPACES and bool(server.get("/api/v1/services")["items"])


def _find_programs(*, for_controllers: bool) -> _Programs:
    apiserver = find_program("kube-apiserver")
    if for_controllers:  # they need a server of their own version, and envtest's assets have none of them
        apiserver = find_program("kube-controller-manager").with_name(apiserver.name)
    return _Programs(
        etcd=find_program("etcd"),
        apiserver=apiserver,
        kubectl=find_kubectl(),
        openssl=find_program("openssl"),
    )


def _started(
    directory: Path, name: str, command: list[str | Path], ready: Callable[[], bool]
) -> AbstractContextManager[Child]:
    """Run a server that spends memory to save garbage collections, and is killed, as a clean end takes seconds."""
    log = directory / f"{name}.log"
    return running(command, name=name, log=log, ready=ready, env={"GOGC": "300"}, stop_signal=signal.SIGKILL)


def _etcd(programs: _Programs, directory: Path, url: str, peer_port: int) -> list[str | Path]:
    return [
        programs.etcd,
        f"--data-dir={directory / 'etcd'}",
        f"--listen-client-urls={url}",
        f"--advertise-client-urls={url}",
        f"--listen-peer-urls=http://{LOOPBACK}:{peer_port}",
        "--unsafe-no-fsync",
        "--heartbeat-interval=30",
        "--election-timeout=150",  # even alone, it waits this long before it leads
        "--log-level=error",
    ]


def _apiserver(programs: _Programs, directory: Path, etcd_url: str, port: int) -> list[str | Path]:
    key = directory / "service-accounts.key"
    run_tool([programs.openssl, "ecparam", "-genkey", "-name", "prime256v1", "-noout", "-out", key])
    tokens = directory / "tokens.csv"
    tokens.write_text(f"{ADMIN_TOKEN},admin,1,system:masters\n", encoding="utf-8")
    return [
        programs.apiserver,
        f"--etcd-servers={etcd_url}",
        f"--cert-dir={directory / 'certs'}",
        f"--bind-address={LOOPBACK}",
        f"--advertise-address={LOOPBACK}",
        "--endpoint-reconciler-type=none",
        f"--secure-port={port}",
        f"--token-auth-file={tokens}",
        "--authorization-mode=RBAC",
        "--service-account-issuer=https://kubernetes.default.svc",
        f"--service-account-signing-key-file={key}",
        f"--service-account-key-file={key}",
        "--allow-privileged=true",
        "--watch-cache=false",  # it costs time at the start, and answers 429 until it's filled
        "--enable-priority-and-fairness=false",
        "--storage-media-type=application/json",
    ]


def _egress(directory: Path, socket: str) -> list[str | Path]:
    config = directory / "egress.yaml"
    config.write_text(_EGRESS.replace("SOCKET", socket), encoding="utf-8")
    return [f"--egress-selector-config-file={config}"]


def _audit(directory: Path) -> list[str | Path]:
    policy = directory / "audit-policy.yaml"
    policy.write_text(_AUDIT_POLICY, encoding="utf-8")
    return [
        f"--audit-policy-file={policy}",
        f"--audit-log-path={directory / 'audit.log'}",
        "--audit-log-maxsize=1000",
    ]
