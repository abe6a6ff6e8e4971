"""The steps of the workflow of `init --deploy image`, run in a shallow clone as on a runner."""

import os
import subprocess
from pathlib import Path

import pytest
import yaml

from tests.cli.writers.own_site import HOST, write_own_site
from tests.cli.writers.test_beside import git, load
from tests.cli.writers.test_upgrade import init
from tests.engines.sites import SmallSite
from tests.real.servers import helm

DIGEST = f"sha256:{'a' * 64}"


def push(folder, branch="main"):
    git("-C", folder, "add", "--all")
    git("-C", folder, "commit", "--message=change")
    git("-C", folder, "push", "../origin", f"HEAD:refs/heads/{branch}")


def run_step(number):
    """Run one of the workflow's scripts in the runner's clone."""
    steps = load("runner/.github/workflows/kubefolio-notes-site-image.yml")["jobs"]["image"]["steps"]
    script = [step["run"] for step in steps if "run" in step][number]
    variables = {"GITHUB_OUTPUT": "../output", "GITHUB_REF_NAME": "main", "GITHUB_RUN_NUMBER": "7", "DIGEST": DIGEST}
    environment = os.environ | variables | {"TMPDIR": str(Path.cwd())}
    command = ["bash", "-ec", script]
    return subprocess.run(command, cwd="runner", env=environment, capture_output=True, text=True, check=False)


@pytest.fixture(autouse=True)
def _clones(tmp_path, monkeypatch):
    """Work beside the repository `origin`, and the clones `owner` and `runner`. The site is in a subfolder."""
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    write_own_site(tmp_path / "owner/notes")
    monkeypatch.chdir(tmp_path / "owner/notes")
    git("init", "..")
    git("remote", "add", "origin", "https://github.com/me/lab")
    init("image")
    monkeypatch.chdir(tmp_path)
    git("init", "--bare", "--initial-branch=main", "origin")
    push("owner")
    git("clone", "--depth=1", (tmp_path / "origin").as_uri(), "runner")


@pytest.mark.slow
def test_the_new_image_is_deployed_though_the_owner_pushed_meanwhile():
    values = Path("owner/notes/deploy/values.yaml")
    values.write_text(values.read_text().replace("not-built-yet", "older") + "nodeSelector:\n  tag: mine\n")
    push("owner")
    assert run_step(1).returncode == 0
    deployed = yaml.safe_load(git("-C", "origin", "show", "main:notes/deploy/values.yaml"))
    manifests = helm.template(Path("owner/notes/vendor/kubefolio"), deployed, name="a", namespace="a")
    assert f"image: ghcr.io/me/lab/notes/kubefolio:site-7@{DIGEST}\n" in manifests
    assert deployed["nodeSelector"] == {"tag": "mine"}


@pytest.mark.slow
def test_a_refused_push_fails_the_job():
    git("-C", "origin", "config", "receive.hideRefs", "refs/heads/main")
    result = run_step(1)
    assert result.returncode == 1
    assert "Allow CI to push to main" in result.stderr


@pytest.mark.slow
@pytest.mark.parametrize(("snapshot", "flag"), [("snapshot.json", "--no-encrypt"), ("snapshot.age", "--encrypt")])
def test_the_data_come_from_the_only_collector(snapshot, flag):
    SmallSite(Path("runner/notes")).succeed("init", flag)
    assert run_step(0).returncode == 0
    assert Path("output").read_text().endswith(f"url=https://{HOST}/\ncollected=\n")
    git("init", "collector")
    for name in (snapshot, "history.jsonl"):
        Path("collector", name).write_text(f"collected {name}")
    push("collector", "snapshots/home")

    assert run_step(0).returncode == 0
    assert Path("output").read_text().endswith("collected=yes\n")
    for name in (snapshot, "history.jsonl"):
        assert Path("runner/notes", name).read_text() == f"collected {name}"

    git("-C", "origin", "branch", "snapshots/edge", "snapshots/home")
    assert "several branches" in run_step(0).stderr
