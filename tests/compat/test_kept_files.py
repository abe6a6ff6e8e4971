"""What a release kept outside a site's folder still works: its cache and its Git hook."""

import os
import shutil
import subprocess
import sys
from hashlib import sha256
from pathlib import Path

import pytest

from tests.compat.sites import FOLDER, NEWEST, copy_site, find_key, run

RELEASE = FOLDER / "1.8.0"
KEY = find_key("1.8.0")


def digest(text):
    return sha256(str(text).encode()).hexdigest()


@pytest.fixture
def cached_site(tmp_path, monkeypatch):
    """Enter a small site, with the cache of 1.8.0 where that release would have kept it."""
    site = shutil.copytree(RELEASE / "cached/source", tmp_path.resolve() / "site")
    monkeypatch.chdir(site)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    folder = tmp_path / "cache/kubefolio/last" / digest(site / "mkdocs.yml")[:16]
    shutil.copytree(RELEASE / "cached/last", folder)
    sources = digest(site / digest((str(site / "dump.json"), None)))[:16]
    (last_data,) = folder.glob("cluster.*-*.json")
    last_data.rename(folder / f"cluster.{sources}-{last_data.name.rpartition('-')[2]}")
    return site


@pytest.mark.slow
def test_the_scan_knows_the_cached_names_in_an_outage(cached_site, caplog):
    (cached_site / "dump.json").write_text("error: You must be logged in to the server\n")
    with (cached_site / "docs/index.md").open("a", encoding="utf-8") as page:
        page.write("I also run ledgerwood.\n")
    result = run("build", "--no-strict", key=KEY)
    assert result.exit_code == 1
    assert "index.md:2: name: a name that your site keeps private" in caplog.text


@pytest.mark.slow
def test_a_runbook_that_was_moved_and_edited_stops_the_build(cached_site):
    moved = (cached_site / "docs/runbooks/power-cut.md").rename(cached_site / "docs/outage.md")
    with moved.open("a", encoding="utf-8") as page:
        page.write("Then check the backups.\n")
    result = run("build", key=KEY)
    assert result.exit_code == 1
    assert "what was private would be public now: 1 file" in result.output


@pytest.mark.slow
def test_a_file_that_its_runbook_no_longer_names_stays_out(cached_site):
    runbook = cached_site / "docs/router.md"
    lines = runbook.read_text("utf-8").splitlines(keepends=True)
    runbook.write_text("".join(line for line in lines if "steps.txt" not in line), "utf-8")
    result = run("build", key=KEY)
    assert result.exit_code == 0, result.output
    assert not (cached_site / "site/assets/steps.txt").exists()


@pytest.mark.slow
def test_a_file_that_1_9_0_already_knew_as_once_private_stays_out(cached_site, tmp_path):
    (memory,) = tmp_path.glob("cache/kubefolio/last/*/docs.json")
    shutil.copy(FOLDER / "1.9.0/cached/docs.json", memory)
    (cached_site / "docs/router.md").unlink()
    result = run("build", key=KEY)
    assert result.exit_code == 0, result.output
    assert not (cached_site / "site/assets/steps.txt").exists()


@pytest.mark.slow
def test_the_stored_hook_stops_only_a_commit_with_something_private(tmp_path):
    site = copy_site(NEWEST, tmp_path)
    path = f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"
    environment = os.environ | {"KUBEFOLIO_ALIAS_KEY": KEY, "PATH": path}

    def git(*arguments):
        command = ["git", "-c", "user.name=Ada", "-c", "user.email=ada@example.org", *arguments]
        return subprocess.run(command, cwd=site, env=environment, capture_output=True, encoding="utf-8", check=False)

    git("init")
    shutil.copy(RELEASE / "git-hook/kubefolio-site-check.sh", site / ".git")
    Path(shutil.copy(RELEASE / "git-hook/pre-commit", site / ".git/hooks")).chmod(0o755)
    git("add", "-A")
    first = git("commit", "-m", "Start")
    assert first.returncode == 0, first.stderr
    with (site / "docs/index.md").open("a", encoding="utf-8") as page:
        page.write("\nThe router is at 192.168.1.20.\n")
    assert "Nothing was committed" in git("commit", "-am", "Add the router").stderr
