"""Sites are published atomically."""

from __future__ import annotations

import os
import subprocess
import time
from pathlib import Path

import pytest

from kubefolio.publish.folders import LONGEST_BUILD_S, add_generation, replace_site
from kubefolio.publish.record import BuildRecord, write_record
from kubefolio.support.errors import PublishError


class StoppedError(Exception):
    """An error during a build."""


def write(site: Path, text: str) -> None:
    (site / "index.html").write_text(text)


def stop(site: Path) -> None:
    write(site, "half")
    raise StoppedError


def served(into: Path) -> str:
    return (into / "current/site/index.html").read_text()


def test_a_new_site_replaces_the_old_one(tmp_path: Path) -> None:
    site = tmp_path / "site"
    for text in ("one", "two"):
        with replace_site(site) as folder:
            write(folder, text)
            assert site.exists() is (text == "two")
    assert (site / "index.html").read_text() == "two"
    assert list(tmp_path.iterdir()) == [site]


def test_a_failed_build_leaves_the_old_site_and_nothing_else(tmp_path: Path) -> None:
    with replace_site(tmp_path / "site") as folder:
        write(folder, "good")
    with pytest.raises(StoppedError), replace_site(tmp_path / "site") as folder:
        stop(folder)
    assert (tmp_path / "site/index.html").read_text() == "good"
    assert list(tmp_path.iterdir()) == [tmp_path / "site"]


def test_a_site_is_published_where_the_system_finds_a_path_with_dots(tmp_path):
    (tmp_path / "real/site").mkdir(parents=True)
    (tmp_path / "link").symlink_to("real/site")
    with add_generation(tmp_path / "link/../www") as folder:
        write(folder, "new")
    assert served(tmp_path / "real/www") == "new"


def test_without_the_right_to_make_links_one_line_says_what_to_do(tmp_path, monkeypatch):
    def refuse(*_):
        raise OSError(22, "No privilege")

    monkeypatch.setattr(os, "symlink", refuse)
    with pytest.raises(PublishError, match=r"No privilege\. On Windows, use WSL"), add_generation(tmp_path) as folder:
        write(folder, "new")


def test_the_git_folder_of_a_work_tree_stays(tmp_path: Path) -> None:
    (tmp_path / "site").mkdir()
    (tmp_path / "site/.git").write_text("gitdir: ../.git/worktrees/site\n")
    (tmp_path / "site/gone.html").write_text("old")
    write(tmp_path / "site", "old")
    with replace_site(tmp_path / "site") as folder:
        write(folder, "new")
    assert sorted(file.name for file in (tmp_path / "site").iterdir()) == [".git", "index.html"]


def test_only_a_site_is_ever_replaced(tmp_path: Path) -> None:
    (tmp_path / "docs").mkdir()
    write(tmp_path / "docs", "mine")
    (tmp_path / "notes").mkdir()
    (tmp_path / "notes/todo.txt").write_text("mine")
    (tmp_path / "file").write_text("mine")
    (tmp_path / "www/current").mkdir(parents=True)
    before = sorted(tmp_path.rglob("*"))
    for name in (".", "docs", "notes", "file"):
        with pytest.raises(PublishError, match="Move them"), replace_site(tmp_path / name, tmp_path / "docs"):
            pass
    with pytest.raises(PublishError, match="Move it"), add_generation(tmp_path / "www"):
        pass
    assert sorted(tmp_path.rglob("*")) == before


def test_a_complete_generation_is_served_and_the_previous_one_kept(tmp_path: Path) -> None:
    for text in ("one", "two", "three"):
        with add_generation(tmp_path) as site:
            write(site, text)
            assert not (tmp_path / "current").exists() or served(tmp_path) != text
        assert served(tmp_path) == text
    assert (tmp_path / "previous/site/index.html").read_text() == "two"
    assert not (tmp_path / "current").readlink().is_absolute()


def test_a_failed_generation_is_never_served(tmp_path: Path) -> None:
    with add_generation(tmp_path) as site:
        write(site, "good")
    with pytest.raises(StoppedError), add_generation(tmp_path) as site:
        stop(site)
    assert served(tmp_path) == "good"
    assert len(list((tmp_path / "generations").iterdir())) == 1


def test_old_leftovers_are_deleted_but_never_the_served_site(tmp_path: Path) -> None:
    for text in ("one", "two"):
        with add_generation(tmp_path) as site:
            write(site, text)
    (tmp_path / "generations/killed/site").mkdir(parents=True)
    (tmp_path / "generations/at-work/site").mkdir(parents=True)
    old_s = time.time() - LONGEST_BUILD_S - 60
    for folder in (tmp_path / "generations").iterdir():
        if folder.name != "at-work":
            os.utime(folder, (old_s, old_s))
    with add_generation(tmp_path) as site:
        write(site, "three")
        left = {folder.name for folder in (tmp_path / "generations").iterdir()}
    assert "killed" not in left
    assert "at-work" in left
    assert len(left) == 4


@pytest.mark.parametrize("publish", [replace_site, add_generation])
def test_git_would_add_nothing_of_an_unfinished_build(tmp_path, publish):
    subprocess.run(["git", "init", "--quiet"], cwd=tmp_path, check=True)
    add = ["git", "add", "--all", "--dry-run"]
    with publish(tmp_path / "public") as site:
        (site / "index.html").write_text("not scanned yet")
        assert subprocess.check_output(add, cwd=tmp_path) == b""
    assert b"index.html" in subprocess.check_output(add, cwd=tmp_path)


def test_a_hidden_folder_of_the_last_build_goes_and_the_owners_stays(tmp_path):
    site = tmp_path / "site"
    for name in (".git", ".well-known"):
        (site / name).mkdir(parents=True)
    write_record(BuildRecord(hidden=(".well-known",)), site)
    with replace_site(site):
        pass
    assert [path.name for path in site.iterdir() if path.is_dir()] == [".git"]
