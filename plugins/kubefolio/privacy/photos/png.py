"""The metadata of a PNG file: the chunks that a viewer doesn't need, and all that follows the picture."""

import re
import struct
import zlib
from collections.abc import Iterator

from kubefolio.privacy.photos.edits import Edit, FileBytes
from kubefolio.privacy.photos.tiff import keep_orientation

SIGNATURE = re.compile(rb"\x89PNG\r\n\x1a\n")
_COLOURS = (b"tRNS", b"gAMA", b"cHRM", b"sRGB", b"iCCP", b"cICP", b"mDCV", b"cLLI", b"sBIT", b"bKGD")
_ANIMATION = (b"acTL", b"fcTL", b"fdAT")
_KEPT = frozenset((*_COLOURS, *_ANIMATION, b"pHYs"))
"""Besides the critical chunks, whose names begin with a capital."""
_CHECKSUM_BYTES = 4


def list_edits(data: FileBytes) -> Iterator[Edit]:
    """Yield the edits that remove the metadata."""
    end = 8
    kind = b""
    while kind != b"IEND":
        start = end
        length, kind = struct.unpack_from(">I4s", data, start)
        if not kind.isalpha():
            return
        end = start + 8 + length + _CHECKSUM_BYTES
        if kind == b"eXIf":
            orientation = keep_orientation(data[start + 8 : end - _CHECKSUM_BYTES])
            yield Edit(start, end, _pack_chunk(kind, orientation) if orientation else b"")
        elif kind[:1].islower() and kind not in _KEPT:
            yield Edit(start, end)
    yield Edit(end, len(data))


def _pack_chunk(kind: bytes, content: bytes) -> bytes:
    return len(content).to_bytes(4) + kind + content + zlib.crc32(kind + content).to_bytes(_CHECKSUM_BYTES)
