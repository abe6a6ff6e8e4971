"""The metadata of a GIF file: its comments, most application extensions, and all that follows the picture."""

import re
from collections.abc import Iterator

from kubefolio.privacy.photos.edits import Edit, FileBytes

SIGNATURE = re.compile(rb"GIF8[79]a")
_FRAME = b","
_EXTENSION = b"!"
_END = b";"
_KEPT = (b"!\xf9", b"!\xff\x0bNETSCAPE2.0", b"!\xff\x0bANIMEXTS1.0", b"!\xff\x0bICCRGBG1012")
"""The extensions with a frame's timing, with the number of loops, and with a colour profile."""
_HAS_PALETTE = 0x80


def list_edits(data: FileBytes) -> Iterator[Edit]:
    """Yield the edits that remove the metadata."""
    start = 13 + _measure_palette(flags=data[10])
    while (kind := data[start : start + 1]) in (_FRAME, _EXTENSION):
        if kind == _FRAME:
            end = _skip_blocks(data, start + 11 + _measure_palette(flags=data[start + 9]))
        else:
            end = _skip_blocks(data, start + 2)
            if not data[start:end].startswith(_KEPT):
                yield Edit(start, end)
        start = end
    if kind == _END:
        yield Edit(start + 1, len(data))


def _measure_palette(flags: int) -> int:
    """Return the bytes of the palette that follows the header of the file or of a frame."""
    colours = 2 << (flags & 0b111)
    return 3 * colours if flags & _HAS_PALETTE else 0


def _skip_blocks(data: FileBytes, start: int) -> int:
    """Return the end of a run of blocks. Each begins with its length, and the last is empty."""
    while length := data[start]:
        start += 1 + length
    return start + 1
