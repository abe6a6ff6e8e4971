"""Remove what an earlier run wrote into a folder that also has the owner's files."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

import msgspec

from kubefolio.support.files import write_whole

OUR_MARK = b"---\ngenerated: kubefolio\n"
"""First bytes of every generated page, which hand-written pages don't have."""
WRITTEN = ".kubefolio-files.json"
"""Has the path and the hash of each file that the last run wrote."""


def is_our_page(path: Path) -> bool:
    """Return whether a Markdown file is a generated page."""
    with path.open("rb") as file:
        return file.read(len(OUR_MARK)) == OUR_MARK


def replace_listed_files(folder: Path, contents: Mapping[str, bytes]) -> None:
    """Write files by their paths, and remove the others of earlier runs. The owner's files and links stay."""
    for path in list(find_earlier_files(folder)):
        if path.relative_to(folder).as_posix() not in contents:
            path.unlink(missing_ok=True)
            _remove_empty_parents(path, folder)
    hashes = {path: sha256(content).hexdigest() for path, content in contents.items()}
    write_whole(folder / WRITTEN, msgspec.json.encode(hashes), mode=0o644)  # first, in case this run is interrupted
    for name, content in contents.items():
        write_whole(folder / name, content, mode=0o644)


def find_earlier_files(folder: Path) -> Iterator[Path]:
    """Yield the listed pages that still have our mark, and the other listed files that nobody has changed."""
    try:
        hashes = msgspec.json.decode((folder / WRITTEN).read_bytes(), type=dict[str, str])
    except FileNotFoundError, msgspec.MsgspecError:
        yield from _find_unlisted_pages(folder)
        return
    for name, written_hash in hashes.items():
        path = folder / name
        if path.is_file() and not path.is_symlink() and path.resolve().is_relative_to(folder.resolve()):
            is_page = path.suffix == ".md"
            if is_our_page(path) if is_page else sha256(path.read_bytes()).hexdigest() == written_hash:
                yield path


def _find_unlisted_pages(folder: Path) -> Iterator[Path]:
    """Yield the generated pages in a folder without a list; not those of a folder in it that has one."""
    for parent, folders, names in os.walk(folder):
        folders[:] = [name for name in folders if name[0] != "." and not Path(parent, name, WRITTEN).exists()]
        page = Path(parent, "index.md")
        if page.name in names and not page.is_symlink() and is_our_page(page):
            yield page


def _remove_empty_parents(path: Path, folder: Path) -> None:
    """Remove the folders of a deleted file, whose names can be private too."""
    with suppress(OSError):  # it isn't empty
        for parent in path.relative_to(folder).parents[:-1]:
            (folder / parent).rmdir()
