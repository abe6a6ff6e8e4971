"""Read a PDF: the text of its pages, its pictures, and all its strings, such as links, comments and metadata."""

import logging
import math
import re
import sys
import warnings
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from io import BytesIO
from itertools import accumulate, chain
from logging.handlers import BufferingHandler
from typing import Any

from pypdf import PageObject, PdfReader, apply_configuration
from pypdf.errors import DependencyError, FileNotDecryptedError, LimitReachedError
from pypdf.generic import ArrayObject, DictionaryObject, IndirectObject, StreamObject, TextStringObject

from kubefolio.privacy.media.parts import (
    MAX_COPIED_MEGAPIXELS,
    MAX_MEGAPIXELS_IN_PDF,
    MAX_PAGES,
    NO_MEMORY,
    Part,
    Text,
    UnreadPart,
)

_MAX_DRAWING_BYTES = 32 << 20
"""Of the instructions that draw all pages, which pypdf reads at about a megabyte each second."""
_MANY_INSTRUCTIONS = 2000
"""Bytes. A page without text and pictures that has more isn't blank."""
_INLINE_PICTURE = re.compile(rb"(?:^|\s)BI\s*/[A-Za-z]+[\s/\[][^()]{1,400}?\sID\s")
_LOSES_CONTENT = ("pypdf.filters", "pypdf._text_extraction._interpreter")
"""pypdf goes on after an error in these modules, and only logs what it has skipped."""
_MAX_PICTURE_BYTES = MAX_COPIED_MEGAPIXELS * 4_100_000
_LIMITS: dict[str, Any] = dict.fromkeys(("image_maximum_buffer_size", "zlib_maximum_output_length"), _MAX_PICTURE_BYTES)
"""pypdf's own are too low for a scanned page."""
_DAMAGED = UnreadPart("a damaged PDF")
_TOO_COMPLEX = UnreadPart("a PDF with very large drawings")
_SAVED_AGAIN = re.compile(rb"startxref\s+[1-9]\d*\s+%%EOF\s+(?:%[^\r\n]*+\s++)*+\d+\s+\d+\s+obj")
"""Objects after the end of a version. The end of the first page of a PDF that's made for the web has a 0."""

type _Turn = tuple[int, bool]
"""How a page shows a picture: its degrees counterclockwise, and whether it's first flipped upside down."""


def read_pdf(data: bytes) -> Iterator[Part]:
    """Yield the texts in a PDF, and each reason why a part of it can't be read."""
    parts: list[Part] = []
    with _record_log() as log, warnings.catch_warnings(action="ignore"), apply_configuration(**_LIMITS):
        try:
            parts.extend(_read_document(PdfReader(BytesIO(data))))
        except FileNotDecryptedError, DependencyError:
            parts.append(UnreadPart("a PDF that's encrypted, or has pictures in a rare format"))
        except LimitReachedError:
            parts.append(_TOO_COMPLEX)
        except MemoryError:
            parts.append(NO_MEMORY)
        except Exception:  # noqa: BLE001  # damaged data raises whatever it leads to in pypdf and Pillow
            parts.append(_DAMAGED)
    if any(record.name in _LOSES_CONTENT for record in log):
        parts.append(_DAMAGED)
    if _SAVED_AGAIN.search(data):
        parts.append(UnreadPart("a PDF that still has its earlier versions"))
    yield from parts


@contextmanager
def _record_log() -> Iterator[Sequence[logging.LogRecord]]:
    """Keep pypdf's messages out of the build's log, since they quote the file."""
    handler = BufferingHandler(capacity=sys.maxsize)
    logger = logging.getLogger("pypdf")
    logger.propagate = False
    logger.addHandler(handler)
    try:
        yield handler.buffer
    finally:
        logger.removeHandler(handler)


def _read_document(reader: PdfReader) -> Iterator[Part]:
    if len(reader.pages) > MAX_PAGES:
        yield UnreadPart(f"a PDF of more than {MAX_PAGES:,} pages")
        return
    objects = list(_list_objects(reader.trailer))
    dictionaries = [entry for entry in objects if isinstance(entry, DictionaryObject)]
    streams = [entry for entry in dictionaries if isinstance(entry, StreamObject)]
    pictures = _select_pictures(streams)
    megapixels = [_get(picture, "/Width") * _get(picture, "/Height") / 1e6 for picture in pictures]
    if max(megapixels, default=0) > MAX_COPIED_MEGAPIXELS or sum(megapixels) > MAX_MEGAPIXELS_IN_PDF:
        yield UnreadPart("a PDF with too many pixels")
        return

    yield Text("\n".join(entry for entry in objects if isinstance(entry, TextStringObject)))
    for stream in streams:
        if _get(stream, "/Type") == "/Metadata":
            yield Text(stream.get_data().decode("utf-8", "replace"))
    forms = [stream for stream in streams if _get(stream, "/Subtype") == "/Form"]
    sizes = chain(map(_measure_drawing, reader.pages), (len(form.get_data()) for form in forms))
    if any(size > _MAX_DRAWING_BYTES for size in accumulate(sizes)):
        yield _TOO_COMPLEX
        return
    if any(_INLINE_PICTURE.search(_read_instructions(drawing)) for drawing in (*reader.pages, *forms)):
        yield UnreadPart("a PDF with an inline picture")
    turns = {(0, False)}  # pypdf doesn't tell how a form turns its picture back
    yield from _read_pages(reader.pages, turns)
    if any("/EF" in entry for entry in dictionaries):
        yield UnreadPart("a PDF with an attachment")
    if any(map(_hides_its_letters, dictionaries)):
        yield UnreadPart("a PDF with a font that doesn't tell its letters")
    for picture in pictures:
        yield from _read_picture(picture, turns)


def _read_picture(picture: StreamObject, turns: set[_Turn]) -> Iterator[Part]:
    """Yield a picture's text in each way that the pages turn any picture. A scanner may store a page sideways."""
    from PIL import ImageOps  # noqa: PLC0415  # a PDF with only text needs neither

    from kubefolio.privacy.media.pictures import read_pixels, to_grey  # noqa: PLC0415

    grey = to_grey(picture.decode_as_image())
    picture.decoded_self = None  # pypdf would keep the pixels of all pictures
    for degrees, is_flipped in sorted(turns):
        yield from read_pixels((ImageOps.flip(grey) if is_flipped else grey).rotate(degrees, expand=True))


def _list_objects(trailer: DictionaryObject) -> Iterator[object]:
    """Yield each object of a PDF once."""
    seen = set[int]()
    waiting: list[object] = [trailer]
    while waiting:
        entry = waiting.pop()
        if isinstance(entry, IndirectObject):
            if entry.idnum not in seen:
                seen.add(entry.idnum)
                waiting.append(entry.get_object())
            continue
        if isinstance(entry, DictionaryObject):
            waiting += entry.values()
        elif isinstance(entry, ArrayObject):
            waiting += entry
        yield entry


def _get(dictionary: DictionaryObject, key: str) -> Any:  # noqa: ANN401  # any of a PDF's types
    """Return a value, also if it's in an object of its own; None if there's none."""
    value = dictionary.get(key)
    return None if value is None else value.get_object()


def _select_pictures(streams: Sequence[StreamObject]) -> list[StreamObject]:
    """Return the pictures, without those that only say where another one is transparent."""
    pictures = [stream for stream in streams if _get(stream, "/Subtype") == "/Image"]
    masks = {id(_get(picture, "/SMask")) for picture in pictures}
    return [picture for picture in pictures if id(picture) not in masks]


def _read_pages(pages: Sequence[PageObject], turns: set[_Turn]) -> Iterator[Part]:
    """Yield the text of each page, and add to `turns` how it shows its pictures."""
    for page in pages:
        text = page.extract_text(visitor_operand_before=partial(_note_turn, turns, page))
        yield Text(text)
        # Some printer drivers turn each letter into its outline.
        if not text.strip() and _measure_drawing(page) > _MANY_INSTRUCTIONS:
            yield UnreadPart("a PDF with a page that only has drawings")


def _note_turn(
    turns: set[_Turn], page: PageObject, operator: bytes, operands: list[str], matrix: list[float], _text_matrix: object
) -> None:
    """Add to `turns` if an instruction of a page draws a picture, or a form that may have one."""
    if operator == b"Do":
        right_x, right_y, up_x, up_y = matrix[:4]
        degrees = 90 * round(math.degrees(math.atan2(right_y, right_x)) / 90) - page.rotation
        # Browsers flip each form, and flip the pictures in it back.
        is_flipped = right_x * up_y < right_y * up_x and operands[0] not in _list_forms(page)
        turns.add((degrees % 360, is_flipped))


def _read_instructions(drawing: DictionaryObject) -> bytes:
    contents = drawing.get_contents() if isinstance(drawing, PageObject) else drawing
    return contents.get_data() if isinstance(contents, StreamObject) else b""


def _measure_drawing(page: PageObject) -> int:
    """Return the bytes of a page's instructions, with those of the forms that it lists."""
    return sum(len(_read_instructions(drawing)) for drawing in (page, *_list_forms(page).values()))


def _list_forms(page: PageObject) -> dict[str, StreamObject]:
    """Return the drawings that a page can include, by their names."""
    resources = _get(page, "/Resources") or DictionaryObject()
    included = {name: entry.get_object() for name, entry in (_get(resources, "/XObject") or {}).items()}
    return {name: entry for name, entry in included.items() if _get(entry, "/Subtype") == "/Form"}


def _hides_its_letters(font: DictionaryObject) -> bool:
    """Return whether this is a font whose codes are only the numbers of its shapes."""
    if _get(font, "/Type") != "/Font" or "/ToUnicode" in font:
        return False
    return _get(font, "/Subtype") == "/Type3" or _get(font, "/Encoding") in ("/Identity-H", "/Identity-V")
