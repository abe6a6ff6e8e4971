"""Tell a file's format from its first bytes, and read the text in it. What isn't listed here is unread."""

import binascii
import re
import tarfile
import unicodedata
import zipfile
import zlib
from collections.abc import Callable, Iterator
from hashlib import sha256
from io import BytesIO
from pathlib import Path

import msgspec

from kubefolio.privacy.decoding import BLOCK, UNPACKING_ERRORS, ZIP, decode_base64, decode_wide, read_unpacked, unescape
from kubefolio.privacy.media.parts import (
    MAX_BYTES,
    NO_MEMORY,
    NO_OCR,
    TOO_LARGE,
    GpsPosition,
    Part,
    Text,
    UnreadPart,
)
from kubefolio.privacy.photos.position import has_position
from kubefolio.support.cache import read_cached, write_cached
from kubefolio.support.files import cache_folder

_PICTURE = re.compile(
    rb"\x89PNG|\xff\xd8\xff|GIF8[79]a|RIFF....WEBP|....ftypavi[fs]|II\*\0|MM\0\*|BM....\0\0\0\0|\0\0\x01\0[^\0f]\0",
    re.DOTALL,
)
"""PNG, JPEG, GIF, WebP, AVIF, TIFF, BMP and ICO."""
_FONT = re.compile(
    rb"wOF[F2]|OTTO\0|ttcf\0|(?:\0\x01\0\0|true)\0.{7}[A-Za-z/0-9 ]{4}|.{8}[\0-\x02]\0[\x01\x02]\0.{22}LP", re.DOTALL
)
"""WOFF, OpenType, TrueType and EOT."""
_PDF = b"%PDF-"
_INVENTORY = b"# Sphinx inventory version 2"
_DOCUMENTS_IN_TEXT = (b"{\\rtf", b"%!PS")
"""These keep their pictures in codes of their own."""
_TAR = re.compile(rb".{257}ustar", re.DOTALL)
_OF_OFFICE_FILES = frozenset({"[Content_Types].xml", "mimetype"})
"""Word, LibreOffice and the like spread one word over several tags, so a search of their XML misses it."""
_UNKNOWN = UnreadPart("a video, or another format that the scan doesn't know")
_OFFICE_FILE = UnreadPart("an Office file")

_IN_BASE64 = (b"iVBORw0KGgo", b"/9j/4", b"R0lGOD", b"JVBERi0")
"""How a PNG, a JPEG, a GIF and a PDF begin, which notebooks and draw.io embed without a data URL."""
_DRAWIO = b"<mxfile"
_PACKED_DRAWING = re.compile(rb"<diagram[^<>]*>\s*([A-Za-z0-9+/]{200,})")
_EMBEDDED = re.compile(
    rb"(?:base64,|(?<![A-Za-z0-9+/])(?=%b))" % b"|".join(_IN_BASE64) + rb"((?:[A-Za-z0-9+/\s]++|[%&\\][#\w/]{1,6};?)++)"
)
"""Base64 with line breaks, and with the escapes of URLs, XML and JSON."""
_NO_BASE64 = re.compile(rb"[^A-Za-z0-9+/]+")
_MIN_EMBEDDED_BYTES = 200
"""Less shows no text. Manuals have such examples, and style sheets such pixels."""
_NOT_CACHED = frozenset({NO_OCR, NO_MEMORY})
"""These are about this system, and not about the file."""
_PARTS = msgspec.msgpack.Decoder(list[Part])


def is_media(data: bytes) -> bool:
    """Return whether these bytes are from a file that isn't plain text."""
    return b"\0" in data or data.startswith((_PDF, _INVENTORY, *_DOCUMENTS_IN_TEXT)) or bool(_PICTURE.match(data))


def may_have_media(block: bytes) -> bool:
    """Return False if a search of these bytes finds all the text in them."""
    return is_media(block) or _may_embed_files(block)


def _may_embed_files(text: bytes) -> bool:
    return any(start in text for start in (b"base64,", _DRAWIO, *_IN_BASE64))


def read_media(file: Path) -> list[Part]:
    """Return the texts that a search of a file's bytes would miss, and what stays unread.

    Raises:
        Unreadable: the file can't be opened or unpacked.
    """
    data = read_unpacked(file, MAX_BYTES)
    return [TOO_LARGE] if data is None else list(dict.fromkeys(_read(data, is_whole_file=True)))


def _read(data: bytes, *, is_whole_file: bool = False) -> Iterator[Part]:
    """Yield the parts of a file, or of one inside another."""
    if _FONT.match(data):
        return
    if _PICTURE.match(data):
        yield from _recall(_read_picture, data)
    elif data.startswith(_PDF):
        yield from _recall(_read_pdf, data)
    elif data.startswith(_INVENTORY):
        yield _read_inventory(data)
    elif data.startswith(_DOCUMENTS_IN_TEXT):
        yield _OFFICE_FILE
    elif data.startswith(ZIP) or _TAR.match(data):
        yield from _read_archive(data) if is_whole_file else [UnreadPart("an archive inside another file")]
    elif b"\0" in (text := decode_wide(data)):
        yield _UNKNOWN
        yield from _read_position(data)
    else:
        yield from _read_embedded(text)


def _read_picture(data: bytes) -> Iterator[Part]:
    from kubefolio.privacy.media.pictures import read_picture  # noqa: PLC0415  # slow to import

    return read_picture(data)


def _read_pdf(data: bytes) -> Iterator[Part]:
    from kubefolio.privacy.media.pdfs import read_pdf  # noqa: PLC0415  # slow to import

    return read_pdf(data)


def _read_position(data: bytes) -> list[Part]:
    return [GpsPosition()] if has_position(data) else []


def _recall(read: Callable[[bytes], Iterator[Part]], data: bytes) -> list[Part]:
    """Return the parts of a file from the cache, or read them. What's private in them is decided anew each time."""
    path = cache_folder() / "media-texts" / sha256(data).hexdigest()
    if cached := read_cached(path):
        return _PARTS.decode(cached)
    parts = [_normalise(part) for part in (*read(data), *_read_position(data))]
    if _NOT_CACHED.isdisjoint(parts):
        write_cached(path, msgspec.msgpack.encode(parts))
    return parts


def _normalise(part: Part) -> Part:
    """Return a part without what a PDF's fonts leave in its text: ligatures, and halves of UTF-16 pairs."""
    if not isinstance(part, Text):
        return part
    text = unicodedata.normalize("NFKC", part.text)
    return Text(text.encode(errors="replace").decode(), part.is_from_ocr)


def _read_inventory(data: bytes) -> Part:
    """Return the text of an `objects.inv`, which is compressed after its four lines of comments."""
    unpacker = zlib.decompressobj()
    try:
        text = unpacker.decompress(data.split(b"\n", 4)[-1], 16 * BLOCK)
    except zlib.error:
        text = b""
    return Text(text.decode("utf-8", "replace")) if unpacker.eof else UnreadPart("a damaged or huge objects.inv")


def _read_archive(data: bytes) -> Iterator[Part]:
    """Yield the parts of each file in a ZIP or tar archive."""
    try:
        if data.startswith(ZIP):
            yield from _read_zip(data)
            return
        with tarfile.open(fileobj=BytesIO(data), mode="r:") as archive:
            for entry in archive:
                member = archive.extractfile(entry) if entry.isfile() else None
                yield from _read(member.read(MAX_BYTES)) if member else ()
    except (*UNPACKING_ERRORS, tarfile.TarError, OSError):
        yield UnreadPart("a damaged archive")


def _read_zip(data: bytes) -> Iterator[Part]:
    with zipfile.ZipFile(BytesIO(data)) as archive:
        if _OF_OFFICE_FILES.intersection(archive.namelist()):
            yield _OFFICE_FILE
        elif sum(entry.file_size for entry in archive.infolist()) > MAX_BYTES:
            yield TOO_LARGE
        else:
            for entry in archive.infolist():
                yield from _read(archive.read(entry))


def _read_embedded(text: bytes) -> Iterator[Part]:
    """Yield the parts of the files that a text has in base64, such as a picture in an SVG."""
    for packed in _PACKED_DRAWING.findall(text) if _DRAWIO in text else ():
        drawings = [drawing for _, drawing in decode_base64(packed)]
        if not drawings:
            yield UnreadPart("a damaged or huge drawing")
        yield from _read_embedded(b"<".join(drawings))
    for match in _EMBEDDED.finditer(text) if _may_embed_files(text) else ():
        letters = _NO_BASE64.sub(b"", unescape(match[1]))
        embedded = binascii.a2b_base64(letters[:-1] if len(letters) % 4 == 1 else letters + b"==")
        if len(embedded) >= _MIN_EMBEDDED_BYTES:
            for part in _read(embedded):
                yield msgspec.structs.replace(part, embedded_hash=sha256(embedded).hexdigest())
