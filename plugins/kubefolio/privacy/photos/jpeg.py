"""The metadata of a JPEG file: its comments, most application segments, and all that follows the picture."""

import re
from collections.abc import Iterator

from kubefolio.privacy.photos.edits import Edit, FileBytes
from kubefolio.privacy.photos.tiff import EXIF_PREFIX, keep_orientation

SIGNATURE = re.compile(rb"\xff\xd8\xff")
_MARKER = re.compile(rb"\xff[\xc0-\xcf\xd9-\xfe]")
"""Begins a segment, or ends the picture. Compressed pixels never have these bytes."""
_END = b"\xff\xd9"
_APP0 = b"\xff\xe0"
_APP1 = b"\xff\xe1"
"""With the markers above it, as far as that of a comment, these are the segments that a decoder can skip."""
_COLOURS = re.compile(rb"\xff\xe2..ICC_PROFILE\0|\xff\xee..Adobe", re.DOTALL)
_JFIF = b"JFIF\0"
_JFIF_BYTES = 12
"""The version and the pixels' density. A thumbnail's width, height and pixels follow."""


def list_edits(data: FileBytes) -> Iterator[Edit]:
    """Yield the edits that remove the metadata."""
    end = 2
    while marker := _MARKER.search(data, end):
        start = marker.start()
        if marker[0] == _END:  # a phone appends previews, a depth map or a video
            yield Edit(marker.end(), len(data))
            return
        length = int.from_bytes(data[marker.end() : marker.end() + 2])
        end = marker.end() + length
        if marker[0] >= _APP0 and not _COLOURS.match(data[start:end]):
            yield Edit(start, end, _reduce(marker[0], data[start + 4 : end]))


def _reduce(marker: bytes, content: bytes) -> bytes:
    """Return what a viewer needs of a segment, as a segment; empty if that's nothing."""
    if marker == _APP0 and content.startswith(_JFIF):
        kept = content[:_JFIF_BYTES].ljust(_JFIF_BYTES + 2, b"\0")
    elif marker == _APP1 and content.startswith(EXIF_PREFIX) and (orientation := keep_orientation(content)):
        kept = EXIF_PREFIX + orientation
    else:
        return b""
    return marker + (len(kept) + 2).to_bytes(2) + kept
