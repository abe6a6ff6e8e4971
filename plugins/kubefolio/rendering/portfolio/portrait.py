"""Scale down the owner's portrait in a built site, since a camera's file would be most of the home page's weight."""

from io import BytesIO
from pathlib import Path

from kubefolio.support.files import write_whole

_WIDTH, _HEIGHT = 960, 1040
"""Twice the size in which pages show it, for sharp screens."""


def scale_down(file: Path) -> bool:
    """Make a photo just large enough to cover its frame, and return whether that made the file smaller."""
    from PIL import Image, ImageOps  # noqa: PLC0415  # slow to import

    scaled = BytesIO()
    try:
        with Image.open(file) as photo:
            is_jpeg = photo.format in ("JPEG", "MPO")  # a phone adds further frames, such as a depth map
            if min(photo.size) <= _HEIGHT or (getattr(photo, "is_animated", False) and not is_jpeg):
                return False
            photo.draft(None, (_HEIGHT, _HEIGHT))
            upright = ImageOps.exif_transpose(photo)
            smooth = upright.convert("RGBA") if upright.mode == "P" else upright
            small = ImageOps.cover(smooth, (_WIDTH, _HEIGHT), Image.Resampling.LANCZOS)
            small.save(
                scaled, "JPEG" if is_jpeg else photo.format, quality=85, icc_profile=photo.info.get("icc_profile")
            )
    except OSError, ValueError, KeyError, Image.DecompressionBombError:  # such as SVG, which needs no scaling
        return False
    if len(scaled.getvalue()) >= file.stat().st_size:
        return False
    write_whole(file, scaled.getvalue(), mode=0o644)
    return True
