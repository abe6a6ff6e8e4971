"""`kubefolio try` on a cluster in which it finds no applications."""

import pytest
from click.testing import CliRunner

from kubefolio.cli import main


@pytest.mark.usefixtures("own_cache")
def test_it_tells_an_empty_cluster_from_missing_rights(start_apiserver, tmp_path, monkeypatch):
    server = start_apiserver()
    server.kubectl("create", "serviceaccount", "guest")
    monkeypatch.chdir(tmp_path)
    for kubeconfig, advice in (
        (server.kubeconfig, "Found no applications in the cluster.\n"),
        (server.kubeconfig_for("default/guest"), "kubefolio doctor --rbac"),
    ):
        result = CliRunner().invoke(main, ["try", "-"], env={"KUBECONFIG": str(kubeconfig)})
        assert result.exit_code == 3
        assert advice in result.stderr
        assert "YAML" not in result.stderr
        assert "Read the cluster:" not in result.stderr
