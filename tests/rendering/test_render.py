"""Writing generated files to a folder."""

from __future__ import annotations

from pathlib import Path

import pytest

from kubefolio.rendering.pages.base import File
from kubefolio.rendering.pages.layout import write_tree
from kubefolio.support.errors import PageError
from tests.rendering.pages.rendered import private_files
from tests.rendering.single_cluster import render
from tests.scenarios import SHARES_HOSTILE, SITE, scenario

pytestmark = SHARES_HOSTILE


@pytest.mark.parametrize("world", ["healthy", "missing", "hostile"])
@pytest.mark.slow
def test_generated_files_can_be_written_twice(world: str, tmp_path: Path) -> None:
    files = private_files(world)
    for _ in range(2):
        write_tree(files, tmp_path)
        written = {str(path.relative_to(tmp_path)) for path in tmp_path.rglob("*") if path.is_file()}
        assert written == {".kubefolio-files.json", *(file.path for file in files)}
    assert all((tmp_path / file.path).read_bytes() == file.content.encode() for file in files)


def test_hand_written_page_is_never_overwritten(tmp_path: Path) -> None:
    (tmp_path / "architecture").mkdir()
    page = tmp_path / "architecture" / "index.md"
    page.write_text("# My own\n")
    with pytest.raises(PageError, match=r"architecture/index\.md: kubefolio didn't write this file"):
        write_tree(render(scenario("healthy"), SITE), tmp_path)
    assert page.read_text() == "# My own\n"


def page(path: str) -> File:
    return File(path, "---\ngenerated: kubefolio\n---\n")


def list_tree(folder: Path) -> set[str]:
    return {path.relative_to(folder).as_posix() for path in folder.rglob("[!.]*")}


def test_files_and_folders_of_an_earlier_run_are_removed(tmp_path: Path) -> None:
    write_tree((page("index.md"), page("applications/zorg/index.md"), File("badges/zorg.svg", "<svg/>")), tmp_path)
    write_tree((page("index.md"),), tmp_path)
    assert list_tree(tmp_path) == {"index.md"}
    assert "zorg" not in (tmp_path / ".kubefolio-files.json").read_text()


def test_what_the_owner_added_copied_or_changed_stays(tmp_path: Path) -> None:
    write_tree((page("a/index.md"), page("b/index.md"), File("facts.json", "{}")), tmp_path)
    theirs = {"a/rack.png": "", "a/copy.md": page("").content, "b/index.md": "# Mine\n", "facts.json": "[]"}
    for path, text in theirs.items():
        (tmp_path / path).write_text(text)
    write_tree((), tmp_path)
    assert list_tree(tmp_path) == {"a", "b", *theirs}


def test_pages_of_a_release_without_a_list_are_removed_but_not_those_of_another_folder(tmp_path: Path) -> None:
    write_tree((page("zorg/index.md"),), tmp_path)
    (tmp_path / ".kubefolio-files.json").unlink()
    write_tree((page("index.md"),), tmp_path / "es")
    write_tree((), tmp_path)
    assert list_tree(tmp_path) == {"es", "es/index.md"}


def test_a_list_removes_nothing_outside_its_folder(tmp_path: Path) -> None:
    write_tree((page("index.md"),), tmp_path / "other")
    write_tree((page("../other/index.md"),), tmp_path / "pages")
    write_tree((), tmp_path / "pages")
    assert (tmp_path / "other/index.md").exists()


def test_nothing_is_written_or_removed_if_a_hand_written_page_is_in_the_way(tmp_path: Path) -> None:
    write_tree((page("old.md"),), tmp_path)
    (tmp_path / "z.md").write_text("# Mine\n")
    with pytest.raises(PageError):
        write_tree((page("a.md"), page("z.md")), tmp_path)
    assert list_tree(tmp_path) == {"old.md", "z.md"}


def test_page_that_mentions_our_mark_counts_as_hand_written(tmp_path: Path) -> None:
    (tmp_path / "a.md").write_text("---\ntitle: mine\n---\nWe write\ngenerated: kubefolio\ninto each page.\n")
    with pytest.raises(PageError, match="kubefolio didn't write this file"):
        write_tree((File("a.md", "x"),), tmp_path)


def test_binary_file_counts_as_hand_written(tmp_path: Path) -> None:
    (tmp_path / "a.md").write_bytes(b"\xff\xfe\x00")
    with pytest.raises(PageError, match="kubefolio didn't write this file"):
        write_tree((File("a.md", "x"),), tmp_path)


def test_unwritable_folder_is_one_error(tmp_path: Path) -> None:
    (tmp_path / "architecture").write_text("a file")
    with pytest.raises(PageError, match="can't be written"):
        write_tree(render(scenario("healthy"), SITE), tmp_path)
