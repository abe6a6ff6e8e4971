"""Open a picture, and read each of its frames as a visitor sees it."""

import warnings
from collections.abc import Iterator
from io import BytesIO

from PIL import Image, ImageOps, ImageSequence

from kubefolio.privacy.media.ocr import has_ocr, recognise
from kubefolio.privacy.media.parts import (
    MAX_COPIED_MEGAPIXELS,
    MAX_MEGAPIXELS,
    MAX_PAGES,
    NO_MEMORY,
    NO_OCR,
    Part,
    Text,
    UnreadPart,
)

_FORMATS = ("PNG", "JPEG", "GIF", "WEBP", "AVIF", "TIFF", "BMP", "ICO")
"""What browsers show. Pillow knows more, and would run Ghostscript for one of them."""
_MIN_SIDE = 6
"""No letter can be read in fewer pixels."""
_MIN_PHOTO_SIDE = 3000
"""A JPEG that's this large is a photo, which is read at half its size."""
_BACKDROP = 150
"""The grey behind what's transparent. Both black and white text stand out from it."""


def read_picture(data: bytes) -> Iterator[Part]:
    """Yield the text of each frame that differs from the one before, or why the picture can't be read."""
    try:
        with warnings.catch_warnings(action="ignore"), Image.open(BytesIO(data), formats=_FORMATS) as picture:
            parts = list(_read_frames(picture))
    except Image.DecompressionBombError:
        parts = [_refuse_size(MAX_MEGAPIXELS)]
    except MemoryError:
        parts = [NO_MEMORY]
    except Exception:  # noqa: BLE001  # each of Pillow's decoders has errors of its own for damaged data
        parts = [UnreadPart("a damaged picture")]
    yield from parts


def _read_frames(picture: Image.Image) -> Iterator[Part]:
    # The further frames of a phone's JPEG are its depth map and the like, which no browser shows.
    frames = 1 if picture.format == "MPO" else getattr(picture, "n_frames", 1)
    limit = MAX_COPIED_MEGAPIXELS if picture.format in ("WEBP", "AVIF") else MAX_MEGAPIXELS
    if frames > MAX_PAGES:
        yield UnreadPart(f"an animation of more than {MAX_PAGES:,} frames")
        return
    previous = None
    for _, frame in zip(range(frames), ImageSequence.Iterator(picture), strict=False):
        if frames * frame.width * frame.height > limit * 1e6:
            yield _refuse_size(limit, is_animated=frames > 1)
            return
        full_size = frame.size
        if min(full_size) >= _MIN_PHOTO_SIDE:
            frame.draft("L", (frame.width // 2, frame.height // 2))  # only a JPEG can do this
        is_photo = frame.size != full_size
        grey = to_grey(frame)
        ImageOps.exif_transpose(grey, in_place=True)
        if grey != previous:
            yield from read_pixels(grey, is_photo=is_photo)
        previous = grey


def _refuse_size(megapixels: int, *, is_animated: bool = False) -> UnreadPart:
    if is_animated:
        return UnreadPart(f"an animation of more than {megapixels} megapixels in all")
    return UnreadPart(f"a picture of more than {megapixels} megapixels")


def to_grey(picture: Image.Image) -> Image.Image:
    """Return a copy of a picture in shades of grey, without transparency."""
    if picture.mode.startswith("I"):  # 16 bits, which a conversion would clip to white
        picture = picture.point(lambda value: value / 256)
    if not picture.has_transparency_data:
        return picture.convert("L")
    translucent = picture if picture.mode == "RGBA" else picture.convert("RGBA")
    grey = Image.new("L", picture.size, _BACKDROP)
    grey.paste(translucent.convert("L"), mask=translucent.getchannel("A"))
    grey.info = dict(picture.info)
    return grey


def read_pixels(grey: Image.Image, *, is_photo: bool = False) -> Iterator[Part]:
    """Yield the text in a grey picture, if it's large enough to have any."""
    if min(grey.size) >= _MIN_SIDE:
        yield Text(recognise(grey, is_photo=is_photo), is_from_ocr=True) if has_ocr() else NO_OCR
