"""The clients trust the CAs that kubectl trusts, and follow the same variables to a proxy."""

import json
import subprocess
from urllib.parse import urlsplit

import pytest

from kubefolio.sources.forward_proxy import find_proxy
from kubefolio.sources.http import FetchError
from kubefolio.sources.kubernetes import client as kubernetes
from kubefolio.sources.prometheus import client as prometheus
from tests.real.certificates import NAME, write_chain
from tests.real.servers.faults import Answer, Faults
from tests.real.servers.httpserver import serving
from tests.real.servers.programs import find_kubectl
from tests.real.servers.tunnel import running_tunnel


@pytest.fixture
def server(tmp_path):
    """Return the URL of a server whose certificates are in `tmp_path`."""
    with serving(lambda _: Answer(body=b"{}"), Faults(), write_chain(tmp_path)) as url:
        yield url


def answers(connection):
    try:
        return connection.get("/version") == b"{}"
    except FetchError:
        return False


@pytest.mark.parametrize(
    ("authority", "name", "is_trusted"),
    [
        ("root", NAME, True),
        ("intermediate", NAME, True),
        ("server", NAME, True),
        ("other", NAME, False),
        ("root", "another.invalid", False),
    ],
)
def test_a_server_is_trusted_if_kubectl_trusts_it(server, tmp_path, authority, name, is_trusted):
    cluster = {"server": server, "certificate-authority": f"{authority}.crt", "tls-server-name": name}
    config = {
        "clusters": [{"name": "lab", "cluster": cluster}],
        "users": [{"name": "lab", "user": {"token": "word"}}],
        "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": "lab"}}],
        "current-context": "lab",
    }
    file = tmp_path / "kubeconfig"
    file.write_text(json.dumps(config))
    kubectl = subprocess.run([find_kubectl(), f"--kubeconfig={file}", "get", "--raw=/version"], check=False)
    assert (kubectl.returncode == 0) is is_trusted
    assert answers(kubernetes.connect(kubernetes.KubernetesSettings(kubeconfig=str(file)))) is is_trusted


@pytest.mark.parametrize("scheme", ["http", "socks5"])
def test_prometheus_is_reached_through_https_proxy(server, tmp_path, monkeypatch, scheme):
    settings = prometheus.PrometheusSettings(url=f"https://{NAME}", ca_file=str(tmp_path / "root.crt"))
    with running_tunnel(urlsplit(server).port) as tunnel:
        monkeypatch.setenv("HTTPS_PROXY", f"{scheme}://ann:word@{tunnel.address}")
        monkeypatch.setenv("NO_PROXY", "example.net")
        assert answers(prometheus.connect(settings))
    assert tunnel.visits == {(NAME, "ann:word")}


@pytest.mark.parametrize(
    ("host", "is_direct"),
    [("a.example.net", True), ("myexample.net", False), ("192.0.2.7", True), ("nas:9", True), ("nas:8", False)],
)
def test_no_proxy_takes_domains_networks_and_ports(monkeypatch, host, is_direct):
    monkeypatch.setenv("HTTPS_PROXY", "proxy.invalid:3128")
    monkeypatch.setenv("NO_PROXY", "*.example.net, 192.0.2.0/24,nas:9")
    assert (find_proxy(f"https://{host}") is None) is is_direct
