"""Read the text in a picture with Tesseract."""

import os
from collections.abc import Iterator
from functools import cache
from threading import Lock
from typing import Any

from PIL import Image, ImageChops, ImageFilter, ImageOps

from kubefolio.support.files import package_path

_MAX_WIDTH_TO_ENLARGE, _ENLARGEMENT = 2000, 1.5
"""A screenshot that's no wider is probably from a screen with large pixels, on which letters are too small to read."""
_TILE_PIXELS, _TILE_WIDTH = 6_500_000, 8000
"""Tesseract needs about ten bytes for each pixel that it reads at once. A laptop's screen fits into one tile."""
_OVERLAP_X, _OVERLAP_Y = 1000, 100
"""Of two tiles, so that each word is whole in one of them."""
_SAMPLE_DISTANCE, _SAMPLES_ACROSS = 16, 5
"""The background of a pixel is the median of so many pixels around it, which is enough for a heading."""
_CONTRAST = 2
_ENGINE_LOCK = Lock()


@cache
def _start_engine() -> Any:  # noqa: ANN401  # tesserocr isn't installed on every system
    """Return Tesseract with our model; None if this system can't run it."""
    try:
        import tesserocr  # noqa: PLC0415

        tesserocr.set_leptonica_log_level(tesserocr.LeptLogLevel.NONE)
        variables = {"debug_file": os.devnull, "tessedit_do_invert": "0"}  # its text is always dark on white
        # The other modes look for the layout of a book, and skip a dense terminal as an illustration.
        return tesserocr.PyTessBaseAPI(
            str(package_path("assets/ocr")), psm=tesserocr.PSM.SPARSE_TEXT, variables=variables
        )
    except ImportError, RuntimeError:
        return None


def has_ocr() -> bool:
    """Return whether this system can read pictures."""
    return _start_engine() is not None


def recognise(picture: Image.Image, *, is_photo: bool = False) -> str:
    """Return the text in a grey picture."""
    scale = 1 if is_photo or picture.width > _MAX_WIDTH_TO_ENLARGE else _ENLARGEMENT
    texts = []
    for tile in _cut_into_tiles(picture, scale):
        enlarged = ImageOps.scale(tile, scale)
        texts.append(_read_tile(_remove_background(enlarged)))
    return "\n".join(texts)


def _cut_into_tiles(picture: Image.Image, scale: float) -> Iterator[Image.Image]:
    width = min(picture.width, _TILE_WIDTH)
    height = min(int(_TILE_PIXELS / scale**2 / width), _TILE_WIDTH)
    for top in range(0, max(picture.height - _OVERLAP_Y, 1), height - _OVERLAP_Y):
        for left in range(0, max(picture.width - _OVERLAP_X, 1), _TILE_WIDTH - _OVERLAP_X):
            yield picture.crop((left, top, min(left + width, picture.width), min(top + height, picture.height)))


def _remove_background(picture: Image.Image) -> Image.Image:
    """Return whatever stands out from its surroundings as dark on white.

    Tesseract tells ink from paper by one threshold for the whole picture, which loses a dark panel on a light page.
    """
    size = (picture.width // _SAMPLE_DISTANCE + 1, picture.height // _SAMPLE_DISTANCE + 1)
    samples = picture.resize(size, Image.Resampling.NEAREST)
    background = samples.filter(ImageFilter.MedianFilter(_SAMPLES_ACROSS))
    difference = ImageChops.difference(picture, background.resize(picture.size, Image.Resampling.NEAREST))
    return difference.point(lambda value: max(255 - _CONTRAST * value, 0))


def _read_tile(tile: Image.Image) -> str:
    engine = _start_engine()
    with _ENGINE_LOCK:
        engine.SetImageBytes(tile.tobytes(), tile.width, tile.height, 1, tile.width)
        text = str(engine.GetUTF8Text())
        engine.Clear()
    return text
