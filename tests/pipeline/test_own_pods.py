"""A site that's built in the cluster sees its own pods start."""

import json
from datetime import UTC, datetime, timedelta

import pytest
from click.testing import CliRunner

from benchmarks.facts import read_objects
from kubefolio.cli import main
from kubefolio.pipeline._own_pods import is_site_starting
from kubefolio.pipeline.publish.record import read_record
from tests.model.manifests import deployment, thing

NOW = datetime(2026, 10, 1, tzinfo=UTC)
CONFIG = """
site_name: x
theme: {name: material, font: false}
plugins: [kubefolio: {sources: {kubernetes: {dump: cluster.json}}}]
"""


@pytest.fixture(autouse=True)
def _in_a_pod(monkeypatch):
    monkeypatch.setenv("HOSTNAME", "site-new-own")


def pod(name, *, ready=True, minutes=1, kind="ReplicaSet"):
    owner = {"kind": kind, "name": name.rpartition("-")[0], "controller": True}
    status = {"phase": "Running", "conditions": [{"type": "Ready", "status": str(ready)}]}
    created = (NOW - timedelta(minutes=minutes)).isoformat()
    spec = {"containers": [{"name": "main", "image": "example/app:1.0"}]}
    return thing("v1", "Pod", f"web/{name}", spec, status=status, ownerReferences=[owner], creationTimestamp=created)


@pytest.mark.parametrize(
    ("pods", "expected"),
    [
        ([pod("site-new-own")], False),
        ([pod("site-new-own", ready=False, minutes=60)], True),
        ([pod("site-new-own", ready=False, kind="Job")], False),
        ([pod("site-new-own"), pod("site-new-second", ready=False)], True),
        ([pod("site-new-own"), pod("site-old-first", minutes=60)], True),
        ([pod("site-new-own", minutes=60), pod("site-new-second", ready=False, minutes=60)], False),
        ([pod("site-new-own"), pod("shop-new-first", ready=False)], False),
        ([pod("site-new-second", ready=False)], False),
    ],
)
def test_only_the_start_of_the_sites_own_pods_counts(pods, expected):
    assert is_site_starting(read_objects(pods), NOW) is expected


def test_the_history_begins_when_the_own_pod_is_ready(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/index.md").write_text("# Home\n")
    (tmp_path / "mkdocs.yml").write_text(CONFIG)
    for ready in (False, True):
        items = [deployment("web/site", ready=int(ready)), pod("site-new-own", ready=ready)]
        (tmp_path / "cluster.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
        result = CliRunner().invoke(main, ["build", "--no-strict", "--into=www"])
        assert result.exit_code == 0, result.output
        assert read_record(tmp_path / "www/current").is_site_starting is not ready
        assert (tmp_path / "history.jsonl").exists() is ready
