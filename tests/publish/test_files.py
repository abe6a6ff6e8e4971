"""Hashed names, modification times and compressed files for nginx."""

from __future__ import annotations

import gzip
import re
from pathlib import Path

import brotli
import pytest

from kubefolio.publish.files import HASHED, content_time, finish_site
from tests.publish.tiny import write_site


def finished(folder: Path, pages: dict[str, str], before: Path | None = None) -> Path:
    for path, text in pages.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text(text)
    finish_site(folder, before)
    return folder


def loaded(page: Path) -> list[str]:
    return re.findall(r'(?:src|href)="([^"]+)"', page.read_text())


def test_pages_link_to_hashed_assets(tmp_path: Path) -> None:
    write_site(tmp_path, 1)
    finish_site(tmp_path / "page/..")
    for page in ("index.html", "page/index.html", "only/1/index.html", "404.html"):
        files = loaded(tmp_path / page)
        assert len(files) == 4
        for file in files:
            assert HASHED.search(file), file
            base = tmp_path if file.startswith("/") else (tmp_path / page).parent
            assert "1" in (base / file.lstrip("/")).read_text()
    assert (tmp_path / "assets/site.css").exists()


def test_a_hashed_name_only_depends_on_the_content(tmp_path: Path) -> None:
    for folder, number in (("a", 1), ("b", 1), ("c", 2)):
        write_site(tmp_path / folder, number)
        finish_site(tmp_path / folder)
    one, same, other = (loaded(tmp_path / folder / "index.html") for folder in "abc")
    assert one == same
    assert not set(one) & set(other)


@pytest.mark.parametrize(
    "element",
    [
        '<link rel="stylesheet" href="https://elsewhere.example/site.css">',
        '<script src="//elsewhere.example/site.js"></script>',
        '<link rel="stylesheet" href="assets/main.57a0d79d.min.css">',
        '<link rel="stylesheet" href="assets/not-there.css">',
        '<script src="../../outside.js"></script>',
        '<a href="assets/site.css">the stylesheet</a>',
        '<link rel="next" href="page/">',
    ],
)
def test_other_files_keep_their_name(element: str, tmp_path: Path) -> None:
    files = {"assets/site.css": "a", "assets/main.57a0d79d.min.css": "b", "index.html": element}
    assert (finished(tmp_path / "site", files) / "index.html").read_text() == element


def test_files_are_precompressed_if_that_saves_space(tmp_path: Path) -> None:
    site = finished(tmp_path, {"index.html": "word " * 1000, "small.html": "short", "photo.png": "x" * 5000})
    content = (site / "index.html").read_bytes()
    assert gzip.decompress((site / "index.html.gz").read_bytes()) == content
    assert brotli.decompress((site / "index.html.br").read_bytes()) == content
    names = {"index.html", "index.html.gz", "index.html.br", "small.html", "photo.png"}
    assert {file.name for file in site.iterdir()} == names


def test_modification_time_only_depends_on_the_content(tmp_path: Path) -> None:
    texts = {"a": "a" * 2000, "b": "a" * 2000, "c": "b" * 2000}
    sites = [finished(tmp_path / name, {"index.html": text}) for name, text in texts.items()]
    for name in ("index.html", "index.html.gz", "index.html.br"):
        first, again, other = ((site / name).stat().st_mtime for site in sites)
        assert first == again == content_time(b"a" * 2000)
        assert first != other


def read_site(site: Path) -> dict[str, tuple[bytes, float]]:
    return {file.name: (file.read_bytes(), file.stat().st_mtime) for file in site.iterdir()}


def test_unchanged_files_are_not_compressed_again(tmp_path: Path) -> None:
    before = finished(tmp_path / "before", {"same.html": "same " * 1000, "other.html": "old " * 1000})
    quickly_packed = brotli.compress(b"same " * 1000, quality=0)
    (before / "same.html.br").write_bytes(quickly_packed)
    pages = {"same.html": "same " * 1000, "other.html": "new " * 1000}
    later = read_site(finished(tmp_path / "later", pages, before))
    fresh = read_site(finished(tmp_path / "fresh", pages))
    assert [name for name in fresh if later[name] != fresh[name]] == ["same.html.br"]
    assert later["same.html.br"][0] == quickly_packed


@pytest.mark.parametrize("suffix", [".gz", ".br"])
def test_damaged_files_of_the_last_build_are_not_published_again(suffix: str, tmp_path: Path) -> None:
    pages = {"index.html": "word " * 1000}
    before = finished(tmp_path / "before", pages)
    expected = read_site(before)
    file = before / f"index.html{suffix}"
    whole = file.read_bytes()
    with_name = whole[:3] + b"\x08" + whole[4:10] + b"name\0" + whole[10:]
    others = (gzip.compress(b"other", mtime=0), brotli.compress(b"other"))
    for number, damaged in enumerate((b"", whole[:-1], whole + b"more", with_name, *others)):
        file.write_bytes(damaged)
        assert read_site(finished(tmp_path / str(number), pages, before)) == expected
