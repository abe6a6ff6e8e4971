"""`kubefolio diff` of two commits of a real repository."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest
from click.testing import CliRunner

from kubefolio.cli import main
from tests.comparisons import CASES
from tests.model.manifests import thing
from tests.sources.gitops.conftest import GitFolder

CASE = CASES / "gitops" / "vehagn+homelab"
ROUTE, IMAGE = "k8s/infra/monitoring/grafana/http-route.yaml", "k8s/apps/media/jellyfin"
COMMENT = """### This opens grafana to the internet

| | | Before | After |
|---|---|---|---|
| **Check** | grafana | Through internal: `grafana.stonegarden.dev` | The internet: `grafana.stonegarden.dev` |
| Removed | whoami |  |  |
| Upgraded | Jellyfin | 10.11.11 | 10.11.12 |
"""


@pytest.fixture(name="repository", scope="module")
def _repository(tmp_path_factory: pytest.TempPathFactory) -> GitFolder:
    """Return the repository with a commit that upgrades, removes and opens something."""
    root = tmp_path_factory.mktemp("diff") / "homelab"
    shutil.copytree(CASE, root, copy_function=shutil.copyfile)
    for path in (root, *root.rglob("*")):
        path.chmod(0o755 if path.is_dir() else 0o644)
    repository = GitFolder(root)
    repository.commit({}, "Base")
    (root / ROUTE).write_text((root / ROUTE).read_text().replace("name: internal", "name: external"))
    for file in (root / IMAGE).rglob("*.yaml"):
        file.write_text(file.read_text().replace("10.11.11", "10.11.12"))
    shutil.rmtree(root / "k8s/apps/dev/whoami")
    repository.commit({}, "Release")
    return repository


def diff(repository: GitFolder, *arguments: str) -> str:
    return CliRunner().invoke(main, ["diff", "-C", str(repository.root), *arguments]).output


@pytest.mark.comparison
@pytest.mark.slow
def test_pull_request_comment_lists_new_internet_exposure(repository: GitFolder) -> None:
    assert diff(repository, "HEAD^1", "HEAD", "-o", "markdown") == COMMENT


@pytest.mark.comparison
@pytest.mark.slow
def test_a_single_commit_is_compared_with_the_work_tree(repository: GitFolder) -> None:
    said = diff(repository, "HEAD~1")
    assert (
        "Opened    grafana  Through internal: grafana.stonegarden.dev → The internet: grafana.stonegarden.dev" in said
    )
    assert "  Removed   whoami\n  Upgraded  Jellyfin 10.11.12\n" in said
    assert diff(repository, "HEAD") == "\n  ✓ No changes in 30 applications.\n"


def test_a_repository_without_applications_is_not_unchanged(tmp_path: Path) -> None:
    repository = GitFolder(tmp_path)
    repository.commit({"values.yaml": "a: b\n"}, "Base")
    assert "✗ Found no applications of Argo CD or Flux. Name your GitOps" in diff(repository, "HEAD")


def test_an_error_is_no_part_of_the_markdown(tmp_path: Path) -> None:
    GitFolder(tmp_path).commit({"values.yaml": "a: b\n"}, "Base")
    result = CliRunner().invoke(main, ["diff", "-C", str(tmp_path), "-o", "markdown", "HEAD^1", "HEAD"])
    assert (result.exit_code, result.stdout) == (1, "")
    assert "fetch-depth: 0" in result.stderr


def test_a_folder_of_the_repository_compares_its_commits(tmp_path: Path) -> None:
    repository = GitFolder(tmp_path)
    for version in ("0.9.0", "0.10.0"):
        source = {"repoURL": "https://charts.example.net", "chart": "immich", "targetRevision": version}
        spec = {"source": source, "destination": {"namespace": "immich", "server": "https://kubernetes.default.svc"}}
        application = thing("argoproj.io/v1alpha1", "Application", "argocd/immich") | {"spec": spec}
        repository.commit({"cluster/immich.yaml": json.dumps(application)}, version)
    assert "0.10.0" in CliRunner().invoke(main, ["diff", "-C", str(tmp_path / "cluster"), "HEAD^1", "HEAD"]).stdout


@pytest.mark.comparison
def test_a_commit_missing_from_a_shallow_clone_says_what_to_set(repository: GitFolder) -> None:
    said = "This checkout doesn't have the commit release. In GitHub Actions, set\n    fetch-depth: 0 for actions/"
    assert said in diff(repository, "release", "HEAD")


@pytest.mark.parametrize(
    ("before", "after", "area"),
    [("12.0.0-rc.1", "12.0.0", "Upgraded"), ("12.0.0", "12.0.0-rc.1", "Downgraded"), ("12.0.0", "latest", "Changed")],
)
def test_a_comment_only_names_a_direction_if_the_tags_have_an_order(tmp_path, before, after, area):
    repository = GitFolder(tmp_path / "infra")
    for tag in (before, after):
        pod = {"spec": {"containers": [{"name": "grafana", "image": f"grafana/grafana:{tag}"}]}}
        spec = {"selector": {"matchLabels": {}}, "template": pod}
        deployment = thing("apps/v1", "Deployment", "monitoring/grafana", spec)
        repository.commit({"apps/grafana/all.yaml": json.dumps(deployment)}, "Change")
    assert f"| {area} | Grafana | {before} | {after} |" in diff(repository, "HEAD~1", "HEAD", "-o", "markdown")
