"""The folder of `build --into` switches from one whole site to the next."""

from __future__ import annotations

import os
import subprocess
import time
from pathlib import Path

import pytest

from kubefolio.publish.generations import add_generation
from kubefolio.publish.work_folders import LONGEST_BUILD_S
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


@pytest.mark.parametrize("name", ["current", "previous"])
def test_the_owners_file_with_the_name_of_a_link_stays(tmp_path, name):
    (tmp_path / name).write_text("mine")
    with pytest.raises(PublishError, match="Move it"), add_generation(tmp_path):
        pass
    assert [(path.name, path.read_text()) for path in tmp_path.iterdir()] == [(name, "mine")]


def test_a_failed_first_build_leaves_no_folder(tmp_path):
    with pytest.raises(StoppedError), add_generation(tmp_path / "srv/www") as site:
        stop(site)
    assert not list(tmp_path.iterdir())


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
    killed, at_work, owners = "20260101T000000Z-killed", "20260101T000000Z-at-work", "family-tree"
    for name in (killed, at_work, owners):
        (tmp_path / "generations" / name / "site").mkdir(parents=True)
    old_s = time.time() - LONGEST_BUILD_S - 60
    for folder in (tmp_path / "generations").iterdir():
        if folder.name != at_work:
            os.utime(folder, (old_s, old_s))
    with add_generation(tmp_path) as site:
        write(site, "three")
        left = {folder.name for folder in (tmp_path / "generations").iterdir()}
    assert killed not in left
    assert {at_work, owners} <= left
    assert len(left) == 5


def test_git_adds_no_generation_but_still_the_owners_files_beside_them(tmp_path):
    subprocess.run(["git", "init", "--quiet"], cwd=tmp_path, check=True)
    (tmp_path / ".gitignore").write_text("!*.html\n")
    (tmp_path / "www").mkdir()
    (tmp_path / "www/notes.txt").write_text("mine")
    add = ["git", "add", "--all", "--dry-run"]
    with add_generation(tmp_path / "www") as site:
        write(site, "not scanned yet")
        assert b"index.html" not in subprocess.check_output(add, cwd=tmp_path)
    assert b"index.html" not in subprocess.check_output(add, cwd=tmp_path)
    assert b"notes.txt" in subprocess.check_output(add, cwd=tmp_path)
