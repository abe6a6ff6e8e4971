"""Describe changes to a file, so that one that needs none is hardly read."""

from collections.abc import Iterable
from mmap import mmap
from typing import NamedTuple

type FileBytes = bytes | mmap


class Edit(NamedTuple):
    """Replaces the bytes from `start` up to `end`. Without new ones, it removes them."""

    start: int
    end: int
    new: bytes = b""


def zero(data: FileBytes, start: int, end: int) -> Edit:
    """Return an edit that overwrites bytes with zeros, for a format whose offsets mustn't move."""
    end = min(end, len(data))
    return Edit(start, end, bytes(max(end - start, 0)))


def apply_edits(data: FileBytes, edits: Iterable[Edit]) -> bytes:
    """Return a file with the edits made. Of two that overlap, as they may in a damaged file, the first counts."""
    parts: list[bytes | memoryview] = []
    done = 0
    with memoryview(data) as view:
        for start, end, new in sorted(edits):
            if start >= done:
                parts += (view[done:start], new)
                done = end
        parts.append(view[done:])
        edited = b"".join(parts)
        parts.clear()  # a mapped file can't be closed while a view of it exists
    return edited
