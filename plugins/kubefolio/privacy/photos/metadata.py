"""Remove the metadata from the pictures of a built site."""

import mmap
import re
import struct
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path

from kubefolio.privacy.decoding import list_files
from kubefolio.privacy.photos import gif, heif, jpeg, png, tiff, webp
from kubefolio.privacy.photos.edits import Edit, FileBytes, apply_edits

type _ListEdits = Callable[[FileBytes], Iterator[Edit]]

_FORMATS: dict[re.Pattern[bytes], _ListEdits] = {
    module.SIGNATURE: module.list_edits for module in (png, jpeg, webp, gif, heif, tiff)
}
_SIGNATURE_BYTES = 64
_TEXTS = (".html", ".md", ".css", ".js", ".json", ".svg", ".xml", ".txt")
"""Most of a site's files, which needn't be opened. Any other is judged by its first bytes, as a browser does."""


def strip_pictures(site: Path) -> tuple[str, ...]:
    """Remove the metadata from every picture of a site, and return the files that had some."""
    stripped = []
    for file in list_files(site):
        if not file.endswith(_TEXTS) and (picture := _read_stripped(site / file)):
            (site / file).unlink()  # it may be a link to the owner's original
            (site / file).write_bytes(picture)
            stripped.append(file)
    return tuple(stripped)


def _read_stripped(path: Path) -> bytes | None:
    """Return a picture without its metadata; None if it has none, or if the file is no picture."""
    if not path.is_file():
        return None
    try:
        with path.open("rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as data:
            return strip_metadata(data)
    except OSError, ValueError:  # it's empty, or the scan reports that it can't be read
        return None


def strip_metadata(data: FileBytes) -> bytes | None:
    """Return a picture without its metadata; None if it has none, or is in no format that we know.

    A damaged file loses the metadata that comes before the damage, and keeps the rest for the scan to judge.
    """
    start = data[:_SIGNATURE_BYTES]
    list_edits = next((lister for signature, lister in _FORMATS.items() if signature.match(start)), None)
    if not list_edits:
        return None
    edits = []
    with suppress(struct.error, IndexError, ValueError, OverflowError):
        for edit in list_edits(data):
            if data[edit.start : edit.end] != edit.new:
                edits.append(edit)  # noqa: PERF401  # an error mustn't lose the earlier ones
    return apply_edits(data, edits) if edits else None
