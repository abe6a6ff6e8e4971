"""`try` and `init` find the cluster's store, and read it through the proxy of a real API server."""

import re
import time
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import urlsplit

import pytest
import urllib3
from click.testing import CliRunner

from benchmarks.facts import read_objects
from kubefolio.cli import main
from kubefolio.cli.advice.metrics import discover
from kubefolio.config.mkdocs_yml import read_options
from kubefolio.sources.kubernetes import list_services
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.prometheus.discovery import list_candidates
from tests.cli.test_try import running
from tests.real.conftest import pod, skip_or_fail_without_server
from tests.real.servers.apiserver import running_apiserver
from tests.real.servers.prometheus import running_prometheus
from tests.real.servers.tunnel import running_tunnel
from tests.real.test_serve import until
from tests.scenarios.clone import clone_demo, edit_config

POD_ADDRESS = "192.0.2.1"
"""Never dialled: the API server's tunnel leads to the test's Prometheus."""
USING = "Using Prometheus at default/prometheus-server, through the API server"


def build(kind, name, **fields):
    return {"apiVersion": "v1", "kind": kind, "metadata": {"namespace": "default", "name": name}, **fields}


def service(name, port):
    return build("Service", name, spec={"ports": [{"name": "http", "port": port}]})


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    """Return a cluster with a Service that has no pods, and a Prometheus that can't afford queries by the minute."""
    folder = tmp_path_factory.mktemp("discovery")
    now = int(time.time())
    samples = "".join(f'up{{job="apiserver"}} 1 {at}\n' for at in range(now - 86400, now, 240)) + "# EOF\n"
    with skip_or_fail_without_server(), ExitStack() as stack:
        store = stack.enter_context(running_prometheus(folder / "store", samples, "--query.max-samples=1000"))
        socket = f"{stack.enter_context(TemporaryDirectory())}/egress"
        stack.enter_context(running_tunnel(urlsplit(store.url).port, socket))
        server = stack.enter_context(running_apiserver(folder / "api", audit=False, egress=socket))
        running_pod = pod("store") | {"status": {"phase": "Running", "podIP": POD_ADDRESS}}
        address = {"ip": POD_ADDRESS, "targetRef": {"kind": "Pod", "namespace": "default", "name": "store"}}
        subset = {"addresses": [address], "ports": [{"name": "http", "port": 9090}]}
        server.create_many(
            [
                running_pod,
                service("prometheus-operated", 9090),
                service("prometheus-server", 80),
                build("Endpoints", "prometheus-server", subsets=[subset]),
                build("ServiceAccount", "guest"),
            ]
        )
        server.kubectl("create", "deployment", "shop", "--image=shop:1")
        yield server


def test_init_takes_the_store_that_answers_and_doctor_names_its_failed_query(cluster, tmp_path, monkeypatch):
    monkeypatch.setenv("KUBECONFIG", str(cluster.kubeconfig))
    monkeypatch.chdir(tmp_path)
    assert USING in CliRunner().invoke(main, ["init", ".", "--name", "Ann", "--from", "-"]).output
    assert read_options(Path("mkdocs.yml"))["sources"]["prometheus"] == "http://prometheus-server.default.svc:80"
    doctor = CliRunner().invoke(main, ["doctor"])
    said = " ".join(doctor.output.split())
    assert "✗ Prometheus api.uptime, container.restarts, databases." in said
    assert "Prometheus answered HTTP 422" in said
    assert "too many samples" in said
    assert "✓ Prometheus" not in said
    assert doctor.exit_code == 1


@pytest.mark.parametrize("path", ["team", "existing", "later", "clone", "edited clone"])
def test_every_path_through_init_connects_it(path, cluster, tmp_path, monkeypatch):
    monkeypatch.setenv("KUBECONFIG", str(cluster.kubeconfig))
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    folder = clone_demo(tmp_path) if "clone" in path else tmp_path
    monkeypatch.chdir(folder)
    init = ["init", ".", "--name", "Ann"]
    if path == "existing":
        Path("mkdocs.yml").write_text("site_name: Mine\n")
    elif path == "later":
        CliRunner().invoke(main, init)
    elif path == "edited clone":
        edit_config(folder, "  - kubefolio:\n", "  - kubefolio:\n      sources: {kubernetes: '-'}\n")
    flags = {"team": ["--team", "--from", "-"], "edited clone": []}.get(path, ["--from", "-"])
    assert USING in CliRunner().invoke(main, [*init, *flags]).output
    assert read_options(Path("mkdocs.yml"))["sources"]["prometheus"] == "http://prometheus-server.default.svc:80"


@pytest.mark.nightly
def test_try_reads_it_without_configuration(cluster, tmp_path, monkeypatch, capfd):
    folder = tmp_path / "empty"
    folder.mkdir()
    monkeypatch.setenv("KUBECONFIG", str(cluster.kubeconfig))
    with running(folder, "try", "-") as (said, _):
        url = re.search(r"Open (http://[\d.:]+)", said)[1]
        failure = "<code>api.uptime</code>: Prometheus answered HTTP 422"
        until(lambda: failure in urllib3.request("GET", f"{url}/data/").data.decode())
    printed = capfd.readouterr().err
    assert USING in printed
    assert "too many samples" in printed


def test_without_the_right_it_says_how_else_to_connect(cluster):
    services = list_services(KubernetesSettings(kubeconfig=str(cluster.kubeconfig)))
    url, (warning,) = discover(services, KubernetesSettings(kubeconfig=str(cluster.kubeconfig_for("default/guest"))))
    assert url == ""
    assert "you may not get services/proxy" in warning.text
    assert "port-forward svc/prometheus-operated 9090:9090" in warning.next


@pytest.mark.parametrize(
    ("name", "port", "prefix"),
    [
        ("kube-prometheus-stack-prometheus", 9090, ""),
        ("vmsingle-stack", 8429, ""),
        ("vm-victoria-metrics-single-server", 8428, ""),
        ("vmselect-stack", 8481, "/select/0/prometheus"),
        ("thanos-query-frontend", 10902, ""),
        ("mimir-gateway", 80, "/prometheus"),
    ],
)
def test_stores_are_told_from_their_neighbours(name, port, prefix):
    neighbours = [service("prometheus-grafana", 80), service("vmagent-victoria-metrics", 8429), service("minio", 9090)]
    services = read_objects([*neighbours, service(name, port)]).services.known
    assert [candidate.url for candidate in list_candidates(services)] == [f"http://{name}.default.svc:{port}{prefix}"]
