"""Git's logs are read once at a commit, and what's kept of them changes no result."""

import os
import shutil
import subprocess
from datetime import UTC, datetime

import pytest

from kubefolio.sources.gitops.files import git
from kubefolio.sources.gitops.files.log_cache import _MAX_BYTES, _MAX_FILES, LogCache
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.files.timeline import read_timeline
from kubefolio.sources.gitops.reader import read
from kubefolio.support.progress import Wait, listen
from tests.sources.gitops.conftest import GitFolder, write
from tests.sources.gitops.test_environments import cluster

SECRET = "once-committed-by-mistake"


def declare(staging, production, comment=""):
    files = cluster("staging", {"web": staging}) | cluster("production", {"web": production})
    return {path: f"{text}\n# {comment}\n" for path, text in files.items()}


@pytest.fixture
def repository(repository):
    repository.commit(declare("1.0.0", "1.0.0", SECRET), "add", "2026-03-01T12:00:00Z")
    repository.commit(declare("2.0.0", "1.0.0"), "try", "2026-03-02T12:00:00Z")
    repository.commit(declare("3.0.0", "1.0.0"), "try again", "2026-03-03T12:00:00Z")
    return repository


@pytest.fixture
def cache(tmp_path):
    return tmp_path / "cache"


def wrap_git(tmp_path, monkeypatch, line):
    """Put a Git on the PATH that runs a line of shell first."""
    write(tmp_path, {"bin/git": f'#!/bin/sh\n{line}\nexec {shutil.which("git")} "$@"\n'})
    (tmp_path / "bin/git").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path / 'bin'}{os.pathsep}{os.environ['PATH']}")


@pytest.fixture
def count_logs(tmp_path, monkeypatch):
    """Return a function that counts the logs that Git has printed since its last call."""
    calls = tmp_path / "calls"
    wrap_git(tmp_path, monkeypatch, f'echo "$*" >> {calls}')

    def count():
        lines = calls.read_text().split("\n")
        calls.unlink()
        return sum(" log " in line and "--max-count=1 " not in line for line in lines)

    return count


def read_as_without_cache(folder, cache):
    settings = GitopsSettings(url=str(folder))
    facts = read(settings, cache)
    assert facts == read(settings, None)
    return facts


def find_day_of_upgrade(facts):
    (web,) = facts.versions
    superseded_at = web.versions[-1].superseded_at
    return superseded_at and superseded_at.day


def test_sites_that_share_a_repository_each_read_its_logs_once(repository, cache, count_logs):
    options = [{}, {"path": "clusters/staging"}, {"environment": "staging"}, {"ref": "HEAD~1"}]
    sites = [GitopsSettings(url=str(repository.root), **own) for own in options]
    first = [read(site, cache) for site in sites]
    assert count_logs() >= len(sites)
    assert [read(site, cache) for site in sites] == first
    assert count_logs() == 0
    assert [read(site, None) for site in sites] == first


def test_an_uncommitted_version_is_dated_without_reading_the_logs_again(repository, cache, count_logs):
    settings = GitopsSettings(url=str(repository.root))
    assert find_day_of_upgrade(read(settings, cache)) == 2
    assert count_logs() == 2
    write(repository.root, declare("3.0.0", "2.0.0"))
    assert find_day_of_upgrade(read(settings, cache)) == 3
    assert count_logs() == 0


def test_an_uncommitted_application_has_no_commits(repository, cache):
    read_as_without_cache(repository.root, cache)
    write(repository.root, cluster("production", {"web": "1.0.0", "shop": "1.0.0"}))
    facts = read_as_without_cache(repository.root, cache)
    assert "shop" in {application.name for application in facts.history.applications}


def test_a_new_commit_replaces_what_was_kept(repository, cache):
    read_as_without_cache(repository.root, cache)
    files = set(cache.glob("gitops/logs/*"))
    repository.commit(declare("4.0.0", "2.0.0"), "promote", "2026-03-04T12:00:00Z")
    assert read_as_without_cache(repository.root, cache).history.commits == 4
    assert set(cache.glob("gitops/logs/*")) == files


def test_a_shallow_clone_is_read_once_at_each_depth(repository, cache, tmp_path, count_logs):
    subprocess.run(["git", "clone", "-q", "--depth=1", repository.root.as_uri(), tmp_path / "clone"], check=True)
    clone = GitFolder(tmp_path / "clone")
    for option, expected in (("--depth=1", (1, False)), ("--deepen=1", (2, False)), ("--unshallow", (3, True))):
        clone.git("fetch", option)
        history = read_as_without_cache(clone.root, cache).history
        assert (history.commits, history.complete) == expected
        count_logs()
        assert read(GitopsSettings(url=str(clone.root)), cache).history == history
        assert count_logs() == 0


def test_grafts_and_the_clones_settings_count_and_replacements_do_not(repository, cache):
    first = read_as_without_cache(repository.root, cache)
    repository.git("replace", "--graft", "HEAD")
    assert read_as_without_cache(repository.root, cache) == first
    repository.git("config", "log.showRoot", "false")
    assert read_as_without_cache(repository.root, cache).history != first.history
    write(repository.root, {".git/info/grafts": repository.git("rev-parse", "HEAD~0") + "\n"})
    assert read_as_without_cache(repository.root, cache).history.commits == 1


@pytest.mark.parametrize("attribute", ["-diff", "diff=converted"])
def test_versions_are_dated_however_the_clone_shows_differences(repository, attribute):
    repository.git("config", "diff.converted.textconv", "rev")
    repository.git("config", "diff.noprefix", "true")
    write(repository.root, {".gitattributes": f"*.yaml {attribute}\n"})
    assert find_day_of_upgrade(read(GitopsSettings(url=str(repository.root)), None)) == 2


def test_a_deleted_secret_is_not_in_the_cache(repository, cache):
    read_as_without_cache(repository.root, cache)
    kept = b"".join(file.read_bytes() for file in cache.rglob("*") if file.is_file())
    assert b"2.0.0" in kept
    assert SECRET.encode() not in kept


def test_a_cache_that_is_damaged_or_cannot_be_written_changes_nothing(repository, cache):
    first = read_as_without_cache(repository.root, cache)
    for file in cache.glob("gitops/logs/*"):
        file.write_bytes(file.read_bytes().replace(b"try again", b"try later")[:-1])
    assert read_as_without_cache(repository.root, cache) == first
    shutil.rmtree(cache / "gitops/logs")
    (cache / "gitops/logs").touch()
    assert read_as_without_cache(repository.root, cache) == first


@pytest.mark.parametrize(("files", "size", "left"), [(_MAX_FILES, 1, _MAX_FILES - 2), (3, _MAX_BYTES // 2, 1)])
def test_what_was_used_longest_ago_makes_room(repository, cache, files, size, left):
    read_as_without_cache(repository.root, cache)
    own = set(cache.glob("gitops/logs/*"))
    for file in own:
        os.utime(file, (0, 0))
    others = [cache / f"gitops/logs/{number}" for number in range(files)]
    read_as_without_cache(repository.root, cache)
    for number, file in enumerate(others, start=1):
        file.touch()
        os.truncate(file, size)
        os.utime(file, (number, number))
    read_as_without_cache(repository.root, cache)
    assert set(cache.glob("gitops/logs/*")) == {*own, *others[-left:]}


def test_the_timeline_follows_the_date_without_reading_the_log_again(repository, cache, count_logs):
    early = read_timeline(repository.root, "HEAD", datetime(2026, 3, 1, tzinfo=UTC), cache=LogCache(cache))
    assert count_logs() == 1
    late = read_timeline(repository.root, "HEAD", datetime(2026, 4, 1, tzinfo=UTC), cache=LogCache(cache))
    assert count_logs() == 0
    assert (len(early.commits), len(late.commits)) == (1, 3)


def test_a_slow_git_is_reported_while_it_runs(repository, tmp_path, monkeypatch):
    go_on = tmp_path / "go-on"
    wrap_git(tmp_path, monkeypatch, f"until [ -e {go_on} ]; do sleep 0.01; done")
    steps = []

    def release_git(step):
        steps.append(step)
        if steps[1:]:
            go_on.touch()

    with listen(release_git):
        assert git.run(repository.root, ["log", "-1", "--format=%s"], timeout_s=20) == b"try again\n"
    assert {(type(step), step.partition(",")[0]) for step in steps} == {(Wait, "waiting for git log")}
