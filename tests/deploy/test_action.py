"""The GitHub action: its scripts, run like on a runner."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from tests.guide_workflows import list_examples
from tests.model.manifests import thing
from tests.real.certificates import write_chain
from tests.real.servers.faults import Answer, Faults
from tests.real.servers.httpserver import serving
from tests.real.servers.programs import find_program

ROOT = Path(__file__).parents[2]
STEPS = {one.get("name"): one for one in yaml.safe_load((ROOT / "action.yml").read_text("utf-8"))["runs"]["steps"]}

pytestmark = pytest.mark.skipif(not shutil.which("jq"), reason="runners have jq")


@pytest.fixture
def repository(tmp_path: Path) -> Path:
    """Return a Git repository with a site, and the kubefolio that the action installs."""
    (tmp_path / "kubefolio/bin").mkdir(parents=True)
    (tmp_path / "kubefolio/bin/kubefolio").symlink_to(Path(sys.executable).with_name("kubefolio"))
    (tmp_path / "repository/site").mkdir(parents=True)
    git(tmp_path / "repository", "init", "--quiet")
    return tmp_path / "repository"


def git(folder: Path, *command: str) -> None:
    who = ("-c", "user.name=Ann", "-c", "user.email=ann@example.net")
    subprocess.run(["git", *who, *command], cwd=folder, check=True)


def run(
    step: str, folder: Path, arguments: str, command_name: str = "check", **variables: str
) -> subprocess.CompletedProcess[str]:
    temp = next(one for one in folder.parents if (one / "kubefolio").is_dir())
    known = {"RUNNER_TEMP": str(temp), "GITHUB_STEP_SUMMARY": str(temp / "summary.md")}
    environment = {**os.environ, **known, "COMMAND": command_name, "ARGUMENTS": arguments, "PULL_REQUEST": ""}
    command = ["bash", "--noprofile", "--norc", "-eo", "pipefail", "-c", STEPS[step]["run"]]
    return subprocess.run(command, cwd=folder, env=environment | variables, capture_output=True, text=True, check=False)


@pytest.mark.slow
def test_a_failed_claim_is_annotated_at_its_line(repository: Path) -> None:
    site = repository / "site"
    (site / "docs").mkdir()
    (site / "mkdocs.yml").write_text("site_name: Ann\nplugins: [kubefolio]\n")
    (site / "claims.yml").write_text("- id: a\n  says: 100% of 99 nodes\n  measure: nodes.total\n  expect: 99\n")
    done = run("Check", site, "--strict")
    assert done.returncode == 1, done.stderr
    assert '::error file=site/claims.yml,line=1::"100%25 of 99 nodes"%0A' in done.stdout


@pytest.mark.slow
def test_an_annotation_begins_its_line_and_escapes_its_file(repository: Path) -> None:
    site = (repository / "site").rename(repository / "cv, notes")
    (site / "mkdocs.yml").write_text("plugins: [kubefolio: {unknown: 1}]\n")
    assert run("Check", site, "").stdout.startswith("\n::error file=cv%2C notes/mkdocs.yml,line=1::")


@pytest.mark.slow
def test_a_site_without_mistakes_passes(repository: Path) -> None:
    (repository / "site/docs").mkdir()
    (repository / "site/mkdocs.yml").write_text("site_name: Ann\nplugins: [kubefolio]\n")
    done = run("Check", repository / "site", "")
    assert done.returncode == 0, done.stderr
    assert "::" not in done.stdout


@pytest.mark.slow
@pytest.mark.parametrize("example", list_examples("check"))
def test_the_guides_check_reads_the_committed_snapshot_on_a_runner_without_a_kubeconfig(example, repository):
    site = repository / "site"
    (site / "docs").mkdir()
    (site / "mkdocs.yml").write_text("site_name: Ann\nplugins: [kubefolio: {sources: {kubernetes: {context: lab}}}]\n")
    (site / "claims.yml").write_text("- {id: a, says: Some nodes, measure: nodes.total, expect: '> 0'}\n")
    node = thing("v1", "Node", "/one", uid="a", resourceVersion="1")
    (site / "cluster.yaml").write_text(yaml.safe_dump({"apiVersion": "v1", "kind": "List", "items": [node]}))
    for command in (("review", "--yes"), ("snapshot",)):
        kubefolio = Path(sys.executable).with_name("kubefolio")
        subprocess.run([kubefolio, *command, "--from=cluster.yaml"], cwd=site, check=True)
    done = run("Check", site, example.arguments, KUBECONFIG=str(site / "none"))
    assert done.returncode == 0, done.stdout + done.stderr
    assert "1 passed" in done.stdout


def test_an_unknown_command_fails(repository):
    assert run("Know the command", repository, "", "build").returncode == 2
    assert run("Know the command", repository, "", "diff").returncode == 0


@pytest.mark.slow
def test_a_pull_request_gets_one_comment_and_those_of_other_workflows_stay(repository, tmp_path):
    find_program("gh")
    comments = ["A diff of another workflow"]

    def github(request):
        if request.method == "POST":
            comments.extend((json.loads(request.body)["body"], "A later one"))
        elif request.method == "PATCH":
            comments[int(request.path.rpartition("/")[2])] = json.loads(request.body)["body"]
        listed = [{"id": number, "body": body, "user": {"type": "Bot"}} for number, body in enumerate(comments)]
        return Answer(body=json.dumps(listed).encode())

    application = """apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: immich, namespace: argocd}
spec:
  source: {repoURL: "https://charts.example.net", chart: immich, targetRevision: VERSION}
  destination: {namespace: immich, server: "https://kubernetes.default.svc"}
"""
    for version in ("0.9.0", "0.10.0", "0.11.0"):
        (repository / "immich.yaml").write_text(application.replace("VERSION", version))
        git(repository, "add", ".")
        git(repository, "commit", "--quiet", "--message", version)
    with serving(github, Faults(), write_chain(tmp_path)) as url:
        runner = {
            "GH_HOST": url.removeprefix("https://"),
            "GH_ENTERPRISE_TOKEN": "word",
            "GH_NO_UPDATE_NOTIFIER": "1",
            "GITHUB_REPOSITORY": "me/lab",
            "PULL_REQUEST": "7",
            "SSL_CERT_FILE": str(tmp_path / "root.crt"),
        }
        for commits in ("HEAD~2 HEAD~1", "HEAD~2 HEAD"):
            done = run("Diff", repository, commits, **runner)
            assert (done.returncode, done.stdout) == (0, ""), done.stderr
    first, ours, last = comments
    assert (first, last) == ("A diff of another workflow", "A later one")
    assert "0.11.0" in ours
    assert "0.10.0" in (repository.parent / "summary.md").read_text("utf-8")


@pytest.mark.slow
def test_a_stale_readme_is_annotated_at_its_marker(repository: Path) -> None:
    (repository / "README.md").write_text("# Lab\n<!-- kubefolio: hardware -->\n<!-- /kubefolio -->\n")
    (repository / "mkdocs.yml").write_text("plugins: {kubefolio: {hardware: [{name: NAS}]}}\n")
    git(repository, "add", ".")
    git(repository, "commit", "--quiet", "--message", "Start")
    done = run("Check", repository, "", "readme")
    assert done.returncode == 1, done.stdout
    assert "::error file=README.md,line=2::the table 'hardware' is out of date" in done.stdout
