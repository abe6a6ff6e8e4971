"""Find a GPS position in a photo, wherever in the file it is: a phone's previews have their own."""

import re
import struct
from contextlib import suppress

from kubefolio.privacy.photos.tiff import Reader

_EXIF_STARTS = (re.compile(rb"II\*\0"), re.compile(rb"MM\0\*"))
"""Separate patterns are much faster than a single one."""
_XMP = re.compile(rb"exif:GPS\w+(?:\s*=\s*[\"']|>)\s*[^\"'<\s]")
_GPS = 0x8825
"""The tag of the field that points to the directory with the position."""


def has_position(photo: bytes) -> bool:
    """Return whether a photo's Exif or XMP data says where it was taken."""
    starts = (found.start() for pattern in _EXIF_STARTS for found in pattern.finditer(photo))
    return any(_has_gps_fields(memoryview(photo)[start:]) for start in starts) or bool(_XMP.search(photo))


def _has_gps_fields(exif: memoryview) -> bool:
    with suppress(struct.error):  # pixels may look like the start of Exif data
        reader = Reader(exif)
        offsets = reader.read_numbers(reader.read_first(), _GPS)
        return bool(offsets and reader.read_directory(offsets[0]).fields)
    return False
