"""The checks for host access and non-root agree with the API server's Pod Security admission."""

from itertools import product

import pytest

from benchmarks.facts import read_objects
from kubefolio.rendering.pages.base import PageData
from tests.model.manifests import thing
from tests.real.servers.errors import ApiError
from tests.real.servers.process import wait_until
from tests.scenarios import SITE

IN_BOTH = [
    {"seccompProfile": {"type": "Unconfined"}},
    {"seccompProfile": {"type": "RuntimeDefault"}},
    {"appArmorProfile": {"type": "Unconfined"}},
    {"appArmorProfile": {"type": "Localhost", "localhostProfile": "own"}},
    {"seLinuxOptions": {"type": "spc_t"}},
    {"seLinuxOptions": {"role": "system_r"}},
    {"seLinuxOptions": {"type": "container_engine_t", "level": "s0"}},
]
SYSCTLS = ["kernel.msgmax", "net.core.somaxconn", "net.ipv4.tcp_rmem", "net.ipv4.tcp_keepalive_time"]
OF_PODS = [
    {},
    {"hostNetwork": True},
    {"hostPID": True},
    {"hostIPC": True},
    {"hostIPC": False},
    {"volumes": [{"name": "data", "hostPath": {"path": "/"}}]},
    {"volumes": [{"name": "data", "nfs": {"server": "nas", "path": "/"}}]},
    *({"securityContext": context} for context in IN_BOTH),
    *({"securityContext": {"sysctls": [{"name": name, "value": "1"}]}} for name in SYSCTLS),
]
OF_CONTAINERS = [
    {"ports": [{"containerPort": 80}]},
    {"ports": [{"containerPort": 80, "hostPort": 80}]},
    {"startupProbe": {"httpGet": {"port": 80}}},
    {"livenessProbe": {"httpGet": {"port": 80, "host": "other.example"}}},
    {"readinessProbe": {"tcpSocket": {"port": 80, "host": "other.example"}}},
    {"lifecycle": {"preStop": {"httpGet": {"port": 80, "host": "other.example"}}}},
    {"securityContext": {"privileged": True}},
    {"securityContext": {"procMount": "Default"}},
    *({"securityContext": {"capabilities": {"add": [name]}}} for name in ("CHOWN", "NET_RAW", "SYS_ADMIN", "ALL")),
    *({"securityContext": context} for context in IN_BOTH),
]
USERS = [{}, {"runAsNonRoot": True}, {"runAsNonRoot": False}, {"runAsUser": 7}, {"runAsNonRoot": True, "runAsUser": 0}]
MAIN = {"name": "main", "image": "shop"}
SIDECAR = {"name": "sidecar", "image": "proxy", "restartPolicy": "Always"}


def ask_admission(server, level, spec):
    """Return why a level refuses a pod; empty if it's admitted. Nothing is stored."""
    pod = thing("v1", "Pod", f"{level}/shop", spec)
    try:
        server.raw("POST", f"/api/v1/namespaces/{level}/pods?dryRun=All", pod)
    except ApiError as error:
        if "violates PodSecurity" not in str(error):
            raise
        return str(error)
    return ""


def fails(check, spec):
    world = PageData(read_objects([thing("apps/v1", "Deployment", "shop/shop", {"template": {"spec": spec}})]), SITE)
    (application,) = world.application_pages
    return world.score(application).findings[check].outcome == "fail"


@pytest.fixture(scope="module", name="server")
def _server(control_plane):
    for level in ("baseline", "restricted"):
        metadata = {"name": level, "labels": {"pod-security.kubernetes.io/enforce": level}}
        control_plane.server.raw("POST", "/api/v1/namespaces", {"metadata": metadata})
        accounts = f"/api/v1/namespaces/{level}/serviceaccounts"
        wait_until(lambda path=accounts: control_plane.server.get(path)["items"], "the default account exists")
    return control_plane.server


def test_host_access_is_what_the_baseline_level_refuses(server):
    specs = [{"containers": [MAIN], **fields} for fields in OF_PODS]
    for fields in OF_CONTAINERS:
        specs.append({"containers": [MAIN | fields]})
        specs.append({"containers": [MAIN], "initContainers": [SIDECAR | fields]})
    refused = [spec for spec in specs if ask_admission(server, "baseline", spec)]
    assert [spec for spec in specs if fails("no-host-access", spec)] == refused
    assert 0 < len(refused) < len(specs)


def test_root_is_what_the_restricted_level_refuses_about_users(server):
    specs = [
        {
            "securityContext": pod,
            "containers": [MAIN | {"securityContext": main}],
            "initContainers": [SIDECAR | {"securityContext": sidecar}],
        }
        for pod, main, sidecar in product(USERS, repeat=3)
    ]
    refused = [spec for spec in specs if "runAs" in ask_admission(server, "restricted", spec)]
    assert [spec for spec in specs if fails("non-root", spec)] == refused
    assert 0 < len(refused) < len(specs)
