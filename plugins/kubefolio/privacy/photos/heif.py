"""The metadata of an AVIF or HEIC file: Exif, XMP, thumbnails, and what follows the picture, such as a video.

The file is a tree of boxes. A box `meta` lists items, and where their data is. Since those offsets mustn't move, the
metadata is overwritten, and gets a type that viewers skip. The orientation is a property of the picture, and stays.
"""

import io
import re
import struct
from collections.abc import Iterator
from itertools import takewhile
from typing import NamedTuple

from kubefolio.privacy.photos.edits import Edit, FileBytes, zero

SIGNATURE = re.compile(rb"....ftyp(?:....)*?(?:avi[fs]|hei[cxms]|hev[cx]|m[is]f1)", re.DOTALL)
_SKIPPED = b"free"
_PICTURE_BOXES = (b"ftyp", b"meta", b"mdat", b"moov", b"moof", b"mini")
_METADATA_BOXES = (b"uuid", b"udta", b"udes", b"xml ", b"mpvd", b"sefd", b"skip", _SKIPPED)
_PARENT_BOXES = (b"moov", b"trak", b"iprp", b"ipco")
_METADATA_ITEMS = (b"Exif", b"mime", b"uri ")
_VERSION_BYTES = 4
"""Many boxes begin with a version and flags."""
_MAX_DEPTH = 5
_IN_FILE = 0
_IN_IDAT = 1
"""What an item's offsets count from."""


class _Box(NamedTuple):
    kind: bytes
    start: int
    content: int
    """Where its header ends."""
    end: int


def list_edits(data: FileBytes) -> Iterator[Edit]:
    """Yield the edits that remove the metadata."""
    all_boxes = _list_boxes(data, 0, len(data))
    boxes = list(takewhile(lambda box: box.kind != b"ftyp" or not box.start, all_boxes))  # a second begins a video
    picture_end = max(box.end for box in boxes if box.kind in _PICTURE_BOXES)
    if any(box.kind == b"mdat" for box in boxes):  # otherwise, what follows may be the pixels
        yield Edit(picture_end, len(data))
    yield from _clear_boxes(data, [box for box in boxes if box.end <= picture_end], depth=0)


def _list_boxes(data: FileBytes, start: int, end: int) -> Iterator[_Box]:
    """Yield the boxes between two offsets, up to the first that's damaged."""
    while start + 8 <= end:
        length, kind = struct.unpack_from(">I4s", data, start)
        content = start + 8
        if length == 1:
            length = int.from_bytes(data[content : content + 8])
            content += 8
        box_end = min(start + length, end) if length else end
        if box_end < content:
            return
        yield _Box(kind, start, content, box_end)
        start = box_end


def _clear_boxes(data: FileBytes, boxes: list[_Box], depth: int) -> Iterator[Edit]:
    if depth > _MAX_DEPTH:
        return
    for box in boxes:
        if box.kind in _METADATA_BOXES:
            yield Edit(box.start + 4, box.start + 8, _SKIPPED)
            yield zero(data, box.content, box.end)
        elif box.kind in _PARENT_BOXES:
            yield from _clear_boxes(data, list(_list_boxes(data, box.content, box.end)), depth + 1)
        elif box.kind == b"meta":
            children = list(_list_boxes(data, box.content + _VERSION_BYTES, box.end))
            yield from _clear_boxes(data, children, depth + 1)
            yield from _clear_items(data, {child.kind: child for child in children})


def _clear_items(data: FileBytes, boxes: dict[bytes, _Box]) -> Iterator[Edit]:
    """Yield the edits that remove the metadata and the thumbnails among the items of a box `meta`."""
    if b"iinf" not in boxes or b"iloc" not in boxes:
        return
    type_offsets = dict(_list_items(data, boxes[b"iinf"]))
    removed = {item for item, offset in type_offsets.items() if data[offset : offset + 4] in _METADATA_ITEMS}
    if b"iref" in boxes:
        removed.update(_list_thumbnails(data, boxes[b"iref"]))
    idat = boxes[b"idat"].content if b"idat" in boxes else len(data)
    extents = list(_list_extents(data, boxes[b"iloc"], idat))
    needed = {start for item, start, _ in extents if item not in removed}  # an encoder stores equal data once
    for item, start, end in extents:
        if item in removed and start not in needed:
            yield zero(data, start, end)
    for item in removed.intersection(type_offsets):
        yield Edit(type_offsets[item], type_offsets[item] + 4, _SKIPPED)


def _list_items(data: FileBytes, iinf: _Box) -> Iterator[tuple[int, int]]:
    """Yield the ID of each item, and the offset of its type."""
    count_bytes = 4 if data[iinf.content] else 2
    for entry in _list_boxes(data, iinf.content + _VERSION_BYTES + count_bytes, iinf.end):
        id_bytes = {2: 2, 3: 4}.get(data[entry.content])  # older versions have no type
        if id_bytes:
            id_start = entry.content + _VERSION_BYTES
            id_end = id_start + id_bytes
            yield int.from_bytes(data[id_start:id_end]), id_end + 2


def _list_thumbnails(data: FileBytes, iref: _Box) -> Iterator[int]:
    """Yield the IDs of the items that are a thumbnail of another."""
    id_bytes = 4 if data[iref.content] else 2
    for reference in _list_boxes(data, iref.content + _VERSION_BYTES, iref.end):
        if reference.kind == b"thmb":
            yield int.from_bytes(data[reference.content : reference.content + id_bytes])


def _list_extents(data: FileBytes, iloc: _Box, idat: int) -> Iterator[tuple[int, int, int]]:
    """Yield an item's ID, a start and an end for each piece of data. `idat` is where that box's content begins."""
    stream = io.BytesIO(data[iloc.content : iloc.end])

    def read(size: int) -> int:
        number = stream.read(size)
        if len(number) < size:
            raise ValueError("the box is cut off")
        return int.from_bytes(number)

    version = read(_VERSION_BYTES) >> 24
    offset_bytes, length_bytes = divmod(read(1), 16)
    base_bytes, index_bytes = divmod(read(1), 16)
    id_bytes = 4 if version > 1 else 2
    for _ in range(read(id_bytes) if length_bytes else 0):
        item = read(id_bytes)
        origin = read(2) % 16 if version else _IN_FILE
        read(2)  # the file that has the data, which is always this one
        base = read(base_bytes) + (idat if origin == _IN_IDAT else 0)
        for _ in range(read(2)):
            read(index_bytes if version else 0)
            start = base + read(offset_bytes)
            end = start + read(length_bytes)
            if origin in (_IN_FILE, _IN_IDAT):
                yield item, start, end
