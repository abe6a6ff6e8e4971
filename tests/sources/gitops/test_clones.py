"""Repositories as people have them: with either hash, made by any Git, and cloned in part."""

import os
import shutil
import subprocess

import pytest

from kubefolio.rendering.pages.delivery.changes import shorten
from kubefolio.sources.gitops.files.checkout import has_uncommitted_manifests, locate_store
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from kubefolio.support.errors import SourceError
from kubefolio.support.files import cache_folder
from tests.sources.gitops.conftest import GitFolder, write
from tests.sources.gitops.manifests import application, of_chart

HASHES = ("sha1", "sha256")
pytestmark = pytest.mark.usefixtures("own_cache")


def make(folder, algorithm="sha1"):
    """Return a repository with two commits, which clones may filter."""
    subprocess.run(["git", "init", "-q", "-b", "main", f"--object-format={algorithm}", folder], check=True)
    repository = GitFolder(folder)
    repository.git("config", "uploadpack.allowFilter", "true")
    for name in ("old", "new"):
        repository.commit({"a.yaml": application(name, of_chart("c"))}, name)
    return repository


@pytest.fixture(params=HASHES)
def _default_hash(request, tmp_path, monkeypatch):
    """Put a Git on the PATH that creates repositories with this hash, unless it's told another."""
    is_init = 'case " $* " in *" -C "*" init "*" --bare "*)'
    script = f'#!/bin/sh\n{is_init} export GIT_DEFAULT_HASH={request.param};; esac\nexec {shutil.which("git")} "$@"\n'
    write(tmp_path, {"bin/git": script})
    (tmp_path / "bin/git").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path / 'bin'}{os.pathsep}{os.environ['PATH']}")


@pytest.mark.slow
@pytest.mark.usefixtures("_default_hash")
@pytest.mark.parametrize("algorithm", HASHES)
@pytest.mark.parametrize("by_id", [False, True])
def test_a_remote_is_fetched_whatever_its_hash_and_gits_default(tmp_path, algorithm, by_id):
    remote = make(tmp_path / "remote", algorithm)
    commit = remote.git("rev-parse", "HEAD")
    facts = read(GitopsSettings(url=remote.root.as_uri(), ref=commit if by_id else None), None)
    assert (facts.repository.commit, facts.declared[0].name, facts.history.commits) == (commit, "new", 2)
    assert shorten(commit) == remote.git("rev-parse", "--short=7", "HEAD")


@pytest.mark.slow
def test_the_cache_follows_a_remote_that_was_empty_and_is_made_anew(tmp_path):
    settings = GitopsSettings(url=(tmp_path / "remote").as_uri())
    subprocess.run(["git", "init", "-q", "--object-format=sha256", tmp_path / "remote"], check=True)
    with pytest.raises(SourceError):
        read(settings, cache_folder())
    for algorithm in ("sha256", "sha1", "sha256"):
        shutil.rmtree(tmp_path / "remote")
        commit = make(tmp_path / "remote", algorithm).git("rev-parse", "HEAD")
        assert read(settings, cache_folder()).repository.commit == commit


@pytest.mark.parametrize("algorithm", HASHES)
def test_an_unknown_branch_is_named_and_costs_no_cache(tmp_path, algorithm):
    url = make(tmp_path / "remote", algorithm).root.as_uri()
    commit = read(GitopsSettings(url=url), cache_folder()).repository.commit
    with pytest.raises(SourceError, match="couldn't find remote ref nope"):
        read(GitopsSettings(url=url, ref="nope"), cache_folder())
    store = locate_store(GitopsSettings(url=url), cache_folder())
    assert subprocess.run(["git", f"--git-dir={store}", "cat-file", "-e", commit], check=False).returncode == 0


@pytest.mark.parametrize("algorithm", HASHES)
def test_changes_are_uncommitted_when_git_says_so(tmp_path, algorithm):
    repository = make(tmp_path / "own", algorithm)
    for files in ({}, {"a.yaml": "changed: true\n"}):
        write(repository.root, files)
        is_changed = bool(repository.git("status", "--porcelain"))
        assert has_uncommitted_manifests(GitopsSettings(url=str(repository.root)), cache_folder()) == is_changed


@pytest.mark.parametrize("without", ["blob:none", "tree:0"])
def test_a_partial_clone_without_its_remote_is_not_called_damaged_and_the_advice_works(tmp_path, without):
    remote = make(tmp_path / "remote")
    no_upkeep = "--config=maintenance.auto=false"  # or the advice starts a repack, which races with the next read
    remote.git("clone", "--quiet", no_upkeep, f"--filter={without}", remote.root.as_uri(), "../clone")
    remote.root.rename(tmp_path / "away")
    past = GitopsSettings(url=str(tmp_path / "clone"), ref="HEAD~1")
    assert read(GitopsSettings(url=past.url), None).declared[0].name == "new"
    with pytest.raises(SourceError, match="clone is a partial clone") as caught:
        read(past, None)
    assert "delete" not in str(caught.value).lower()

    (tmp_path / "away").rename(remote.root)
    subprocess.run(str(caught.value).rpartition(": ")[2].split(), cwd=past.url, check=True)
    shutil.rmtree(remote.root)
    assert read(past, None).declared[0].name == "old"


@pytest.mark.parametrize("is_cache", [False, True])
def test_only_our_own_clone_is_to_be_deleted_when_it_lacks_a_file(tmp_path, is_cache):
    repository = make(tmp_path / "own")
    settings = GitopsSettings(url=repository.root.as_uri() if is_cache else str(repository.root), ref="main")
    read(settings, cache_folder())
    store = locate_store(settings, cache_folder())
    blob = repository.git("rev-parse", "HEAD:a.yaml")
    next(store.rglob(blob[2:])).unlink()
    for parsed in (file for file in (cache_folder() / "gitops").iterdir() if file.is_file()):
        parsed.unlink()
    with pytest.raises(SourceError) as caught:
        read(settings, cache_folder())
    assert (f"Delete {store}" if is_cache else "git fsck") in str(caught.value)
    assert ("delete" in str(caught.value).lower().replace(str(store), "")) == is_cache
