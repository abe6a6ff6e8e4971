"""What reading a file gives, and how large a file may be for that."""

import msgspec

MAX_BYTES = 256 << 20
"""Of a file, also when it's unpacked."""
MAX_PAGES = 1000
"""Of a PDF, and the frames of an animation."""
MAX_MEGAPIXELS = 80
"""Of a picture with all its frames. With these limits, reading a file takes less than 1 GiB."""
MAX_COPIED_MEGAPIXELS = 40
"""Of a WebP, an AVIF or one picture in a PDF, whose decoders hold several copies of it."""
MAX_MEGAPIXELS_IN_PDF = 1000
"""Of all pictures in one PDF, which are read one after the other."""


class Text(msgspec.Struct, frozen=True, tag=True):
    """Text in a file."""

    text: str
    is_from_ocr: bool = False
    embedded_hash: str = ""
    """For a file inside a text, its SHA-256. A page changes with each build, while the file in it doesn't."""


class UnreadPart(msgspec.Struct, frozen=True, tag=True):
    """A file, or a part of one, that may have text that we can't read."""

    reason: str
    """What it is, such as `a damaged picture`. It never quotes the file."""
    embedded_hash: str = ""


class GpsPosition(msgspec.Struct, frozen=True, tag=True):
    """A photo says where it was taken. A build only removes that from a photo that's a file of its own."""

    embedded_hash: str = ""


Part = Text | UnreadPart | GpsPosition

TOO_LARGE = UnreadPart(f"a file of more than {MAX_BYTES >> 20} MiB")
NO_OCR = UnreadPart("a picture, which needs tesserocr on this system")
NO_MEMORY = UnreadPart("a file that needs more memory than this system has")
