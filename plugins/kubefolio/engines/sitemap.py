"""The packed copy that MkDocs makes of a sitemap."""

import zlib
from pathlib import Path


def repack_sitemap(sitemap: Path) -> None:
    """Write the copy again, if there's one. What `gzip` writes depends on the day and on the version of Python."""
    packed = sitemap.with_name(f"{sitemap.name}.gz")
    if sitemap.is_file() and packed.is_file():
        packed.write_bytes(zlib.compress(sitemap.read_bytes(), zlib.Z_BEST_COMPRESSION, wbits=16 + zlib.MAX_WBITS))
