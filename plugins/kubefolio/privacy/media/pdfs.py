"""Read a PDF: the text of its pages, its pictures, and all its strings, such as links, comments and metadata."""

import logging
import re
import sys
import warnings
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from io import BytesIO
from logging.handlers import BufferingHandler
from typing import Any

from pypdf import PageObject, PdfReader, apply_configuration
from pypdf.errors import DependencyError, FileNotDecryptedError, LimitReachedError
from pypdf.generic import ArrayObject, DictionaryObject, IndirectObject, StreamObject, TextStringObject

from kubefolio.privacy.media.parts import (
    MAX_COPIED_MEGAPIXELS,
    MAX_MEGAPIXELS_IN_PDF,
    MAX_PAGES,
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
_TOO_COMPLEX = UnreadPart("a PDF with very large drawings")
_DAMAGED = UnreadPart("a damaged PDF")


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
        except Exception:  # noqa: BLE001  # damaged data raises whatever it leads to in pypdf and Pillow
            parts.append(_DAMAGED)
    if any(record.name in _LOSES_CONTENT for record in log):
        parts.append(_DAMAGED)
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
    yield from _read_pages(reader.pages, [stream for stream in streams if _get(stream, "/Subtype") == "/Form"])
    if any("/EF" in entry for entry in dictionaries):
        yield UnreadPart("a PDF with an attachment")
    if any(map(_hides_its_letters, dictionaries)):
        yield UnreadPart("a PDF with a font that doesn't tell its letters")
    if pictures:
        from kubefolio.privacy.media.pictures import read_pixels, to_grey  # noqa: PLC0415  # a CV needs no OCR

        for picture in pictures:
            yield from read_pixels(to_grey(picture.decode_as_image()))
            picture.decoded_self = None  # pypdf would keep the pixels of all pictures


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


def _read_pages(pages: Sequence[PageObject], forms: Sequence[StreamObject]) -> Iterator[Part]:
    """Yield the text of each page. `forms` are the drawings that pages can include."""
    size = 0
    for drawing in (*pages, *forms):
        instructions = _read_instructions(drawing)
        size += len(instructions)
        if size > _MAX_DRAWING_BYTES:
            yield _TOO_COMPLEX
            return
        if _INLINE_PICTURE.search(instructions):
            yield UnreadPart("a PDF with an inline picture")
    for page in pages:
        text = page.extract_text()
        yield Text(text)
        # Some printer drivers turn each letter into its outline.
        if not text.strip() and _measure_drawing(page) > _MANY_INSTRUCTIONS:
            yield UnreadPart("a PDF with a page that only has drawings")


def _read_instructions(drawing: DictionaryObject) -> bytes:
    contents = drawing.get_contents() if isinstance(drawing, PageObject) else drawing
    return contents.get_data() if isinstance(contents, StreamObject) else b""


def _measure_drawing(page: PageObject) -> int:
    """Return the bytes of a page's instructions, with those of the forms that it lists."""
    resources = _get(page, "/Resources") or DictionaryObject()
    included = [entry.get_object() for entry in (_get(resources, "/XObject") or {}).values()]
    forms = [entry for entry in included if _get(entry, "/Subtype") == "/Form"]
    return sum(len(_read_instructions(drawing)) for drawing in (page, *forms))


def _hides_its_letters(font: DictionaryObject) -> bool:
    """Return whether this is a font whose codes are only the numbers of its shapes."""
    if _get(font, "/Type") != "/Font" or "/ToUnicode" in font:
        return False
    return _get(font, "/Subtype") == "/Type3" or _get(font, "/Encoding") in ("/Identity-H", "/Identity-V")
