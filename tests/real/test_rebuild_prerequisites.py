"""On a real API server, the rebuild names the endpoint and a store's token, and an older role still builds."""

import json
import subprocess

import pytest
import yaml

from kubefolio.sources.kubernetes.rbac import NAME, render_rbac
from tests.forking import forked
from tests.model.dependencies.test_prerequisites import OPERATOR, WIKI, store
from tests.real.conftest import skip_or_fail_without_server
from tests.real.servers.apiserver import running_apiserver
from tests.real.servers.definitions import build_crds
from tests.rendering.pages.rendered import read_texts


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    namespaces = [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}} for name in ("keys", "wiki")]
    crds = build_crds("external-secrets.io")
    with skip_or_fail_without_server(), running_apiserver(tmp_path_factory.mktemp("stores"), crds=crds) as running:
        running.kubectl("create", "--filename=-", stdin=yaml.safe_dump_all([*namespaces, *OPERATOR, *WIKI, store()]))
        yield running


@pytest.mark.parametrize(
    ("withheld", "details"),
    [
        ((), "safe.example.org, Secret keys/strongbox-token"),
        (("secretstores", "clustersecretstores"), "its login is not known"),
    ],
)
def test_a_strict_build_says_what_its_role_lets_it_know(server, tmp_path, withheld, details):
    account = f"{NAME}-{len(withheld)}"
    documents = list(yaml.safe_load_all(render_rbac("keys").replace(f"name: {NAME}\n", f"name: {account}\n")))
    (role,) = (each for each in documents if each["kind"] == "ClusterRole")
    for rule in role["rules"]:
        rule["resources"] = [resource for resource in rule["resources"] if resource not in withheld]
    server.kubectl("apply", "--filename=-", stdin=yaml.safe_dump_all(documents))
    sources = {"kubernetes": {"kubeconfig": str(server.kubeconfig_for(f"keys/{account}"))}}
    plugins = [{"kubefolio": {"sources": sources}}, "kubefolio/gate"]
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/index.md").write_text("# Home\n")
    (tmp_path / "mkdocs.yml").write_text(json.dumps({"site_name": "Lab", "theme": "material", "plugins": plugins}))

    subprocess.run([*forked("kubefolio"), "build", "--private"], cwd=tmp_path, check=True)

    first = read_texts((tmp_path / "site-private/dependencies/index.html").read_text(), ".kf-rebuild li")[0]
    assert f"The API server's endpoint: {server.url} " in first
    assert f"ClusterSecretStore strongbox ({details})" in first
