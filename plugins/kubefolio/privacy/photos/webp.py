"""The metadata of a WebP file: the chunks that a viewer doesn't need, and all that follows the picture."""

import re
import struct
from collections.abc import Iterator

from kubefolio.privacy.photos.edits import Edit, FileBytes
from kubefolio.privacy.photos.tiff import keep_orientation

SIGNATURE = re.compile(rb"RIFF....WEBPVP8", re.DOTALL)
_KEPT = (b"VP8 ", b"VP8L", b"VP8X", b"ALPH", b"ANIM", b"ANMF", b"ICCP")
_HEADER = struct.Struct("<4sI")
"""A chunk's name and length. The whole file is a chunk, too."""
_FIRST_CHUNK = 12
_FLAGS = _FIRST_CHUNK + _HEADER.size
"""Where a first chunk VP8X says which other chunks the file has."""
_HAS_EXIF = 0x08
_HAS_XMP = 0x04


def list_edits(data: FileBytes) -> Iterator[Edit]:
    """Yield the edits that remove the metadata."""
    _, length = _HEADER.unpack_from(data)
    file_end = _HEADER.size + length
    edits = list(_reduce_chunks(data, min(file_end, len(data))))
    yield from edits
    yield Edit(file_end, len(data))
    if edits and data[_FIRST_CHUNK : _FIRST_CHUNK + 4] == b"VP8X":
        has_orientation = any(edit.new for edit in edits)
        gone = _HAS_XMP if has_orientation else _HAS_XMP | _HAS_EXIF
        yield Edit(_FLAGS, _FLAGS + 1, bytes([data[_FLAGS] & ~gone]))
    removed = sum(edit.end - edit.start - len(edit.new) for edit in edits)
    yield Edit(0, _HEADER.size, _HEADER.pack(b"RIFF", length - removed))


def _reduce_chunks(data: FileBytes, file_end: int) -> Iterator[Edit]:
    end = _FIRST_CHUNK
    while end + _HEADER.size <= file_end:
        start = end
        kind, length = _HEADER.unpack_from(data, start)
        if not kind.strip(b"\0"):
            return
        end = min(start + _HEADER.size + length + length % 2, file_end)
        if kind == b"EXIF" and (orientation := keep_orientation(data[start + _HEADER.size : end])):
            yield Edit(start, end, _HEADER.pack(kind, len(orientation)) + orientation)
        elif kind not in _KEPT:
            yield Edit(start, end)
