"""The metadata of a TIFF file, and the Exif data of other formats, which has the same structure.

That's a chain of directories, one for each page. A directory's fields have a numbered tag, and point to their values.
"""

import re
import struct
from collections.abc import Iterator
from contextlib import suppress
from typing import NamedTuple

from kubefolio.privacy.photos.edits import Edit, FileBytes, zero

SIGNATURE = re.compile(rb"II[*+]\0|MM\0[*+]")
EXIF_PREFIX = b"Exif\0\0"

_IS_THUMBNAIL = 254
_ORIENTATION = 274
_PIXELS = ((273, 279), (324, 325))
"""The tags with the offsets and the lengths of strips, and those of tiles."""
_LAYOUT = (*range(254, 267), 273, 274, *range(277, 285), 292, 293, 296, 297, 317, *range(322, 326), *range(338, 342))
_COLOURS = (290, 291, 301, 318, 319, 320, 332, 334, 336, 342, 347, 529, 530, 531, 532, 34675)
_KEPT = frozenset((*_LAYOUT, *_COLOURS))
_OTHER_FORMATS = frozenset((513, 33421, 50706))
"""The tags of old JPEG compression and of a camera's raw data, whose pixels `_PIXELS` doesn't find."""
_SHORT = 3
_NUMBERS = {1: "B", _SHORT: "H", 4: "I", 13: "I", 16: "Q", 18: "Q"}
_VALUE_BYTES = {3: 2, 4: 4, 5: 8, 8: 2, 9: 4, 10: 8, 11: 4, 12: 8, 13: 4, 16: 8, 17: 8, 18: 8}
"""By a field's type; 1 for all others."""
_TURNED = range(2, 9)
"""The orientations other than upright."""


class _Field(NamedTuple):
    """An entry of a directory."""

    type: int
    number_of_values: int
    values: slice
    """Where its values are in the file. Short ones are in the entry itself."""
    entry: slice


class Directory(NamedTuple):
    """The fields of a page, or of a part of the Exif data."""

    fields: dict[int, _Field]
    """By tag."""
    place: slice
    next_offset: int
    """Where the next page's directory is; 0 after the last."""


class Reader:
    """Reads the directories of TIFF data. Its methods raise `struct.error` at an offset beyond the end."""

    def __init__(self, data: FileBytes | memoryview) -> None:
        """Take data that begins with `SIGNATURE`."""
        self._data = data
        self._order = "<" if data[0] == ord("I") else ">"
        is_big = ord("+") in data[2:4]
        self._offset = struct.Struct(self._order + ("Q" if is_big else "I"))
        self._count = struct.Struct(self._order + ("Q" if is_big else "H"))
        self._entry = struct.Struct(self._order + ("HHQQ" if is_big else "HHII"))
        self.header_bytes = 2 * self._offset.size

    def read_first(self) -> Directory:
        """Return the directory of the first page."""
        return self.read_directory(*self._offset.unpack_from(self._data, self._offset.size))

    def read_directory(self, start: int) -> Directory:
        """Return the directory at an offset."""
        (count,) = self._count.unpack_from(self._data, start)
        first_entry = start + self._count.size
        entries_end = first_entry + count * self._entry.size
        (next_offset,) = self._offset.unpack_from(self._data, entries_end)
        fields = {}
        for entry_start in range(first_entry, entries_end, self._entry.size):
            entry = slice(entry_start, entry_start + self._entry.size)
            tag, kind, number, offset = self._entry.unpack_from(self._data, entry_start)
            length = number * _VALUE_BYTES.get(kind, 1)
            if length <= self._offset.size:
                offset = entry.stop - self._offset.size
            fields[tag] = _Field(kind, number, slice(offset, offset + length), entry)
        return Directory(fields, slice(start, entries_end + self._offset.size), next_offset)

    def read_numbers(self, directory: Directory, tag: int) -> tuple[int, ...]:
        """Return the whole numbers in a field; none if the directory lacks it."""
        field = directory.fields.get(tag)
        if not field or field.type not in _NUMBERS:
            return ()
        layout = f"{self._order}{field.number_of_values}{_NUMBERS[field.type]}"
        return struct.unpack_from(layout, self._data, field.values.start)

    def pack_directory(self, fields: list[_Field], next_offset: int) -> bytes:
        """Return a directory with these fields, whose values stay where they are."""
        entries = b"".join(self._data[field.entry] for field in fields)
        return self._count.pack(len(fields)) + entries + self._offset.pack(next_offset)


def keep_orientation(exif: bytes) -> bytes:
    """Return Exif data that only has the orientation of the given data; empty if the picture is upright."""
    exif = exif.removeprefix(EXIF_PREFIX)
    orientation = 0
    if SIGNATURE.match(exif):
        with suppress(struct.error, ValueError, OverflowError):
            reader = Reader(exif)
            (orientation,) = reader.read_numbers(reader.read_first(), _ORIENTATION)
    if orientation not in _TURNED:
        return b""
    header = b"MM\0*" + struct.pack(">I", 8)
    return header + struct.pack(">HHHIHxxI", 1, _ORIENTATION, _SHORT, 1, orientation, 0)


def list_edits(data: FileBytes) -> Iterator[Edit]:
    """Yield the edits that remove the metadata: all that the pages don't need is overwritten."""
    reader = Reader(data)
    pages = _list_pages(reader)
    pixels = [_list_pixels(reader, page) for page in pages]
    is_raw = reader.read_numbers(pages[0], _IS_THUMBNAIL) == (1,) or data[8:10] == b"CR"
    if is_raw or not all(pixels) or any(_OTHER_FORMATS.intersection(page.fields) for page in pages):
        return
    needed = [slice(0, reader.header_bytes)]
    next_offsets = [*(page.place.start for page in pages[1:]), 0]
    for page, its_pixels, next_offset in zip(pages, pixels, next_offsets, strict=True):
        fields = [field for tag, field in page.fields.items() if tag in _KEPT]
        directory = reader.pack_directory(fields, next_offset)
        place = slice(page.place.start, page.place.start + len(directory))
        yield Edit(place.start, place.stop, directory)
        outside = (field.values for field in fields if not field.entry.start < field.values.start < field.entry.stop)
        needed += (place, *its_pixels, *outside)
    done = 0
    for start, end in sorted((part.start, part.stop) for part in needed):
        yield zero(data, done, start)
        done = max(done, end)
    yield Edit(done, len(data))


def _list_pages(reader: Reader) -> list[Directory]:
    """Return the first directory, and those that follow it apart from thumbnails."""
    directory = reader.read_first()
    pages = [directory]
    seen = {0, directory.place.start}
    while directory.next_offset not in seen:
        seen.add(directory.next_offset)
        directory = reader.read_directory(directory.next_offset)
        if reader.read_numbers(directory, _IS_THUMBNAIL) != (1,) and _list_pixels(reader, directory):
            pages.append(directory)
    return pages


def _list_pixels(reader: Reader, page: Directory) -> list[slice]:
    """Return where a page's strips or tiles are."""
    parts = []
    for offsets, lengths in _PIXELS:
        pairs = zip(reader.read_numbers(page, offsets), reader.read_numbers(page, lengths), strict=True)
        parts += [slice(offset, offset + length) for offset, length in pairs]
    return parts
