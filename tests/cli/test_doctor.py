"""`kubefolio doctor` without servers: the site's own files."""

from __future__ import annotations

import json
import re
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import yaml
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.collect.read import read_example
from kubefolio.facts.snapshot import encode_snapshot
from tests.model.manifests import deployment

EXAMPLE = encode_snapshot(read_example()).decode().replace('"example": true', '"example": false')


def doctor(*options: str) -> tuple[int, str]:
    done = CliRunner().invoke(main, ["doctor", *options])
    return done.exit_code, done.output


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Work in an empty folder, with a kubeconfig that has one context."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "docs").mkdir()
    kubeconfig = {
        "clusters": [{"name": "home", "cluster": {"server": "https://127.0.0.1:9"}}],
        "contexts": [{"name": "home", "context": {"cluster": "home", "user": "me"}}],
        "users": [{"name": "me", "user": {"token": "x"}}],
    }
    (tmp_path / "kubeconfig").write_text(yaml.safe_dump(kubeconfig))
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "kubeconfig"))
    return tmp_path


def write_site(**options: object) -> None:
    Path("mkdocs.yml").write_text(yaml.safe_dump({"site_name": "x", "plugins": [{"kubefolio": options}]}))


def test_without_a_site_doctor_says_how_to_start() -> None:
    assert doctor() == (0, "\n  - No site in this folder. To start one: kubefolio try\n")


def test_without_a_site_there_is_nothing_to_deploy() -> None:
    code, said = doctor("--deploy")
    assert "kubefolio init" in said.partition("Next")[2]
    assert code == 1


def test_a_site_without_sources_shows_the_demo_and_the_context_to_try() -> None:
    write_site()
    code, said = doctor()
    assert "! Sources  none yet, so the site shows the demo" in said
    assert "Next\n    kubefolio serve --from home    your own" in said
    assert code == 0


def test_a_misspelt_measure_in_a_claim_has_its_line() -> None:
    write_site()
    Path("claims.yml").write_text("- {id: a, says: b, measure: nodes.totl, expect: 3}\n")
    code, said = doctor()
    assert "✗ claims.yml:1: unknown measure 'nodes.totl'. Did you mean 'nodes.total'?" in said
    assert code == 2


def test_a_misspelt_option_of_mkdocs_is_an_error() -> None:
    write_site()
    with Path("mkdocs.yml").open("a") as file:
        file.write("site_nmae: y\n")
    code, said = doctor()
    assert "✗ mkdocs.yml: 'site_nmae': Unrecognised configuration name" in said
    assert code == 1


def test_a_cluster_without_prometheus_is_told_so_and_gets_each_command_once() -> None:
    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "fernledger", "namespace": "fernledger"}}
    system = {**service, "metadata": {"name": "kube-dns", "namespace": "kube-system"}}
    Path("dump.yaml").write_text(yaml.safe_dump_all([service, system, deployment("fernledger/fernledger")]))
    write_site(sources={"kubernetes": {"dump": "dump.yaml"}})
    _, said = doctor()
    assert "Found none in the cluster" in said
    assert said.partition("Next")[2].count("kubefolio review") == 1


def test_an_unreachable_cluster_is_an_error() -> None:
    write_site(sources={"kubernetes": "home"})
    code, said = doctor()
    assert "✗ Cluster     home doesn't answer at 127.0.0.1:9. Is your VPN on?" in said
    assert "kubectl --context home get nodes    has to work first" in said
    assert "! Prometheus  not connected, so uptime and usage are missing" in said
    assert "Found none" not in said
    assert code == 1


def test_a_repository_is_listed_with_its_applications(folder: Path) -> None:
    write_site(sources={"gitops": str(folder / "gone")})
    assert doctor()[0] == 1
    (folder / "infra").mkdir()
    application = {"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": {"name": "a"}}
    source = {"repoURL": "https://git.example/infra", "path": "a"}
    spec = {"project": "default", "source": source, "destination": {"namespace": "a"}}
    (folder / "infra/a.yaml").write_text(yaml.safe_dump(application | {"spec": spec}))
    code, said = doctor("--from", "infra")
    assert "✓ Git      infra, 1 application" in said
    assert code == 0


@pytest.mark.slow
@pytest.mark.parametrize(("max_age", "is_old"), [("1h", True), ("52w", False)])
def test_an_old_snapshot_is_a_warning(max_age: str, *, is_old: bool) -> None:
    at = f"{datetime.now(UTC) - timedelta(hours=3):%Y-%m-%dT%H:%M:%SZ}"
    Path("snapshot.json").write_text(re.sub(r'"observed_at":"[^"]*"', f'"observed_at":"{at}"', EXAMPLE))
    write_site(snapshot="snapshot.json", max_age=max_age)
    told = json.loads(CliRunner().invoke(main, ["doctor", "-o", "json"]).stdout)["findings"]
    assert [one["next"] == "kubefolio snapshot" for one in told if one["area"] == "Facts"] == [True] * is_old


def test_a_broken_snapshot_is_an_error() -> None:
    Path("old.json").write_text("{}")
    write_site(snapshot="old.json")
    code, said = doctor()
    assert "✗ old.json" in said
    assert code == 1
