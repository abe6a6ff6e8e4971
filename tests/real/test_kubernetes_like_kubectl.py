"""With the same kubeconfig and environment, we reach what kubectl reaches, as the same user, in the same way."""

import json
import os
import subprocess
from urllib.parse import unquote, urlsplit

import pytest
import yaml

from kubefolio.config.environment import list_contexts
from kubefolio.sources.http import FetchError
from kubefolio.sources.kubernetes.client import KubernetesSettings, connect
from kubefolio.support.errors import SourceError
from tests.real.servers import faults
from tests.real.servers.kubeclient import ADMIN_TOKEN
from tests.real.servers.tunnel import running_tunnel

PATH = "/api/v1/namespaces/default"
PLUGIN = "client.authentication.k8s.io/v1"


@pytest.fixture
def use(tmp_path, monkeypatch):
    """Return a function that lists files in KUBECONFIG, each in a folder of its own; None is an absent file."""
    for name in ("HTTPS_PROXY", "HTTP_PROXY", "NO_PROXY", "ALL_PROXY", "KUBERNETES_SERVICE_HOST"):
        monkeypatch.delenv(name, raising=False)
        monkeypatch.delenv(name.lower(), raising=False)
    monkeypatch.setenv("HOME", str(tmp_path))

    def use(*documents):
        paths = [tmp_path / str(number) / "config" for number in range(len(documents))]
        for path, document in zip(paths, documents, strict=True):
            path.parent.mkdir()
            if document is not None:
                path.write_text(yaml.safe_dump(document) if document else "")
        monkeypatch.setenv("KUBECONFIG", os.pathsep.join(map(str, paths)))
        return paths[-1].parent

    return use


@pytest.fixture
def tunnel(apiserver):
    with running_tunnel(urlsplit(apiserver.url).port) as tunnel:
        yield tunnel


def config(server, name="home", user=None, cluster=None):
    address = {"server": server.url, "certificate-authority": str(server.ca_file)}
    return {
        "current-context": name,
        "contexts": [{"name": name, "context": {"cluster": name, "user": name}}],
        "clusters": [{"name": name, "cluster": address | (cluster or {})}],
        "users": [{"name": name, "user": user or {"token": ADMIN_TOKEN}}],
    }


def kubectl_connects(apiserver):
    command = [apiserver.kubectl_program, "get", "--raw", PATH]
    return subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, check=False).returncode == 0


def we_connect():
    try:
        return b'"default"' in connect(KubernetesSettings()).get(PATH)
    except SourceError, FetchError:
        return False


@pytest.mark.parametrize(
    ("files", "context", "connects"),
    [
        (["home", "work"], "home", True),
        (["work", "home"], "work", False),
        (["empty", "absent", "home"], "home", True),
        (["home", "home, locked out"], "home", True),
        (["only a choice", "work", "home"], "home", True),
        (["work, not chosen", "home"], "home", True),
    ],
    ids=str,
)
def test_the_first_file_that_sets_something_wins(files, context, connects, apiserver, use):
    work = config(apiserver, "work", {"token": "wrong"})
    documents = {
        "home": config(apiserver),
        "home, locked out": config(apiserver, user={"token": "wrong"}),
        "work": work,
        "work, not chosen": work | {"current-context": ""},
        "only a choice": {"current-context": "home", "contexts": None},
        "empty": {},
        "absent": None,
    }
    use(*(documents[name] for name in files))
    assert we_connect() == kubectl_connects(apiserver) == connects
    assert list_contexts()[0] == context


@pytest.mark.parametrize(
    ("user", "connects"),
    [
        ({"tokenFile": "token"}, True),
        ({"tokenFile": "token", "token": "", "exec": None, "client-key-data": ""}, True),
        ({"tokenFile": "token", "token": "expired"}, True),
        ({"tokenFile": "absent", "token": ADMIN_TOKEN}, True),
        ({"tokenFile": "absent"}, False),
        ({"exec": {"apiVersion": PLUGIN, "command": "./login", "interactiveMode": "Never", "env": None}}, True),
    ],
)
def test_credentials_are_found_beside_the_file_of_their_user(user, connects, apiserver, use):
    document = config(apiserver, user=user)
    users = document.pop("users")
    folder = use(document, {"users": users})
    credential = {"apiVersion": PLUGIN, "kind": "ExecCredential", "status": {"token": ADMIN_TOKEN}}
    (folder / "token").write_text(f"{ADMIN_TOKEN}\r\n")
    (folder / "login").write_text(f"#!/bin/sh\necho '{json.dumps(credential)}'\n")
    (folder / "login").chmod(0o700)
    assert we_connect() == kubectl_connects(apiserver) == connects


@pytest.mark.parametrize("scheme", ["http", "socks5"])
@pytest.mark.parametrize("login", ["", "me:p%40ss@"])
def test_proxy_url_is_used_whatever_no_proxy_says(scheme, login, apiserver, tunnel, use, monkeypatch):
    cluster = {
        "server": f"https://localhost:{tunnel.target_port}",
        "tls-server-name": "kubernetes",
        "proxy-url": f"{scheme}://{login}{tunnel.address}",
    }
    use(config(apiserver, cluster=cluster))
    monkeypatch.setenv("NO_PROXY", "*")
    assert kubectl_connects(apiserver)
    visit_of_kubectl = tunnel.visits.pop()
    assert we_connect()
    assert tunnel.visits == {visit_of_kubectl} == {("localhost", unquote(login[:-1]))}


def test_the_proxy_of_the_environment_needs_no_scheme(apiserver, tunnel, use, monkeypatch):
    cluster = {"server": f"https://cluster.localhost:{tunnel.target_port}", "tls-server-name": "kubernetes"}
    use(config(apiserver, cluster=cluster))
    monkeypatch.setenv("HTTPS_PROXY", tunnel.address)
    assert kubectl_connects(apiserver)
    visit_of_kubectl = tunnel.visits.pop()
    assert we_connect()
    assert tunnel.visits == {visit_of_kubectl}


def test_the_proxy_of_the_environment_is_not_used_for_this_machine(apiserver, tunnel, use, monkeypatch):
    use(config(apiserver))
    monkeypatch.setenv("HTTPS_PROXY", f"http://{tunnel.address}")
    assert kubectl_connects(apiserver)
    assert we_connect()
    assert not tunnel.visits


def test_a_busy_server_is_asked_as_often_as_kubectl_asks(apiserver, proxy, use):
    use(config(proxy))
    proxy.faults.set(PATH, faults.status(429, retry_after_s=0))
    assert not kubectl_connects(apiserver)
    assert not we_connect()
    agents = [
        request.headers["user-agent"].partition("/")[0] for request in proxy.faults.requests if request.path == PATH
    ]
    assert agents.count("kubefolio") == agents.count("kubectl") == 11
