"""`kubefolio doctor` with real servers: reachable, forbidden and unreachable ones."""

from __future__ import annotations

import re
from contextlib import chdir
from pathlib import Path

from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.cli.deploy.writers.cluster import read_object
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.kubernetes.rbac import NAME, render_rbac
from tests.real.conftest import StartPrometheus
from tests.real.servers.kubeclient import ApiServer
from tests.real.servers.ports import free_ports
from tests.real.servers.process import wait_until

NAMESPACE = "kubefolio-doctor"
SAMPLES = "# TYPE up gauge\nup 1 1700000000\n# EOF\n"


def doctor(folder: Path, *options: str, kubeconfig: Path | None = None) -> tuple[int, str]:
    """Run `kubefolio doctor` in a folder without a site; return exit code and output."""
    runner = CliRunner(env={"KUBECONFIG": str(kubeconfig or folder / "none")})
    with chdir(folder):
        done = runner.invoke(main, ["doctor", *options], catch_exceptions=False)
    return done.exit_code, done.output


def test_a_reachable_cluster_is_ok(apiserver: ApiServer, tmp_path: Path) -> None:
    _, said = doctor(tmp_path, "--from", "-", kubeconfig=apiserver.kubeconfig)
    assert re.search(r"✓ Cluster +\S+, Kubernetes v1\.", said)
    assert "you may not list" not in said


def test_forbidden_resources_are_listed_with_the_command_that_grants_access(
    apiserver: ApiServer, tmp_path: Path
) -> None:
    manifests = render_rbac(NAMESPACE).split("\n---\n")
    apiserver.kubectl("apply", "--filename=-", stdin="\n---\n".join(one for one in manifests if "Binding" not in one))
    code, said = doctor(tmp_path, "--from", "-", kubeconfig=apiserver.kubeconfig_for(f"{NAMESPACE}/{NAME}"))
    assert re.search(r"! Rights +you may not list ", said)
    assert re.search(r"kubefolio doctor --rbac \| kubectl apply -f - +as an admin", said)
    assert code == 0, said
    (binding,) = re.findall(r"kubectl (create clusterrolebinding .*) NAME", said)
    apiserver.kubectl(*binding.split(), "doctors-user")
    wait_until(lambda: "pods" in apiserver.kubectl("auth", "can-i", "--list", "--as=doctors-user"), "it grants rights")


def test_the_right_to_list_is_enough_to_read_one_object(apiserver: ApiServer) -> None:
    apiserver.kubectl("create", "serviceaccount", "lister", "--namespace=default")
    apiserver.kubectl("create", "clusterrole", "lister", "--verb=list", "--resource=ingresses")
    apiserver.kubectl(
        "create", "clusterrolebinding", "lister", "--clusterrole=lister", "--serviceaccount=default:lister"
    )
    cluster = KubernetesSettings(kubeconfig=str(apiserver.kubeconfig_for("default/lister")))
    apiserver.kubectl("create", "ingress", "listed", "--namespace=default", "--default-backend=web:80")
    try:
        wait_until(lambda: read_object(cluster, "Ingress", "default", "listed"), "the Ingress is read")
        assert read_object(cluster, "Ingress", "default", "other") == {}
    finally:
        apiserver.kubectl("delete", "ingress", "listed", "--namespace=default")


def test_a_misspelt_context_suggests_the_closest(apiserver: ApiServer, tmp_path: Path) -> None:
    known = apiserver.kubectl("config", "get-contexts", "--output=name").strip()
    code, said = doctor(tmp_path, "--from", known[:-1], kubeconfig=apiserver.kubeconfig)
    assert f"Did you mean the context '{known}'?" in said
    assert code == 2


def test_an_unreachable_prometheus_is_an_error(tmp_path: Path) -> None:
    (port,) = free_ports(1)
    code, said = doctor(tmp_path, "--prometheus", f"http://127.0.0.1:{port}")
    assert re.search(r"✗ Prometheus +Prometheus can't be reached", said)
    assert code == 1


def test_a_prometheus_without_exporters_lists_unmeasured_values(
    start_prometheus: StartPrometheus, tmp_path: Path
) -> None:
    code, said = doctor(tmp_path, "--prometheus", start_prometheus(SAMPLES).url)
    assert "✓ Prometheus" in said
    assert re.search(r"! Prometheus +has nothing on ", said)
    assert code == 0, said
