"""Draw images for link previews, and measure text for them."""

from __future__ import annotations

import io
from collections.abc import Sequence
from functools import lru_cache

from PIL import Image, ImageDraw, ImageFont

from kubefolio.facts.network import Zone
from kubefolio.support.arithmetic import exact_sum
from kubefolio.support.files import package_path

WIDTH = 1200
HEIGHT = 630
MARGIN = 72
PAPER = "#fcfbf8"
INK = "#16191f"
QUIET = "#5a606a"
COLOURS: dict[Zone, str] = {"internet": "#2446c4", "network": "#b4581c", "unknown": "#8a5a00", "inside": "#262d38"}
"""The colours of the light map."""
MAX_LINES = 3
LEADING = 1.15
GAP = 12
_PADDING = 24
_ZONE_FONT_SIZES = range(34, 8, -2)
_FONTS = package_path("theme/assets/fonts")

Zones = tuple[tuple[Zone, int, str], ...]
"""Zone, number of applications, and label."""


@lru_cache(maxsize=64)
def draw_card(label: str, title: str, text: str, foot: str, zones: Zones = (), amounts: tuple[str, ...] = ()) -> bytes:
    """Return a PNG of 1200 by 630 pixels with a small map; the same text gives the same bytes.

    `amounts` has each zone's number in words, such as "6 applications".
    """
    image = Image.new("RGB", (WIDTH, HEIGHT), PAPER)
    draw = ImageDraw.Draw(image)
    draw.text((MARGIN, 56), label, font=find_font("geist-latin", 28, 500), fill=QUIET)
    y = _write(draw, 104, title, find_font("geist-latin", 68 if zones else 80, 620), INK)
    _write(draw, y + 20, text, find_font("geist-latin", 32, 400), QUIET)
    if zones:
        _draw_zones(draw, zones, amounts or [str(count) for _, count, _ in zones])
    draw.text((MARGIN, HEIGHT - 66), foot, font=find_font("geist-mono-latin", 24, 500), fill=QUIET)
    buffer = io.BytesIO()
    image.quantize(48, Image.Quantize.FASTOCTREE).save(buffer, "PNG")  # the default takes eight times as long
    return buffer.getvalue()


def _draw_zones(draw: ImageDraw.ImageDraw, zones: Zones, amounts: Sequence[str]) -> None:
    """Draw a box for each zone that's wide enough for its words. They share what's left by their numbers."""
    room = WIDTH - 2 * MARGIN - GAP * (len(zones) - 1)
    for size in _ZONE_FONT_SIZES:
        bold = find_font("geist-latin", size, 620)
        regular = find_font("geist-latin", size - 2, 400)
        least_widths = [
            max(bold.getlength(name), regular.getlength(amount)) + 2 * _PADDING
            for (_, _, name), amount in zip(zones, amounts, strict=True)
        ]
        if exact_sum(least_widths) <= room:
            break
    spare = max(room - exact_sum(least_widths), 0)
    whole = sum(count for _, count, _ in zones)
    x = float(MARGIN)
    for (zone, count, name), amount, least_width in zip(zones, amounts, least_widths, strict=True):
        width = least_width + spare * count / whole
        draw.rounded_rectangle((x, 400, x + width, 530), 14, fill=COLOURS[zone])
        draw.text((x + _PADDING, 456), name, font=bold, fill="#ffffff", anchor="ls")
        draw.text((x + _PADDING, 498), amount, font=regular, fill="#ffffff", anchor="ls")
        x += width + GAP


def find_font(name: str, size: int, weight: int) -> ImageFont.FreeTypeFont:
    font = ImageFont.truetype(_FONTS / f"{name}.woff2", size)
    font.set_variation_by_axes([weight])
    return font


def _write(draw: ImageDraw.ImageDraw, y: int, text: str, font: ImageFont.FreeTypeFont, fill: str) -> int:
    """Draw text in lines that fit, and return the y position below it."""
    for line in wrap(text, font, WIDTH - 2 * MARGIN)[:MAX_LINES]:
        draw.text((MARGIN, y), line, font=font, fill=fill)
        y += int(font.size * LEADING)
    return y


def wrap(text: str, font: ImageFont.FreeTypeFont, width: float) -> list[str]:
    """Split text into lines up to a width in pixels."""
    lines = [""]
    for word in text.split():
        longer = f"{lines[-1]} {word}".strip()
        if lines[-1] and font.getlength(longer) > width:
            lines.append(word)
        else:
            lines[-1] = longer
    return lines
