"""Writing generated files to a folder."""

from __future__ import annotations

from pathlib import Path

import pytest

from kubefolio.core.errors import PageError
from kubefolio.rendering.pages.base import File
from kubefolio.rendering.pages.layout import write_tree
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
        assert written == {file.path for file in files}
    assert all((tmp_path / file.path).read_bytes() == file.content.encode() for file in files)


def test_hand_written_page_is_never_overwritten(tmp_path: Path) -> None:
    (tmp_path / "architecture").mkdir()
    page = tmp_path / "architecture" / "index.md"
    page.write_text("# My own\n")
    with pytest.raises(PageError, match=r"architecture/index\.md: kubefolio didn't write this file"):
        write_tree(render(scenario("healthy"), SITE), tmp_path)
    assert page.read_text() == "# My own\n"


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
