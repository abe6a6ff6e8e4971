"""The copy of Mermaid that a site with diagrams serves itself."""

from __future__ import annotations

import gzip
import re
import zlib
from functools import cache
from pathlib import Path

import brotli

from kubefolio.support.files import package_path

LIBRARY = "assets/mermaid/mermaid.min.js"
_LICENCE = "assets/mermaid/LICENSE.txt"
_ELEMENT = re.compile(r"""<(?:pre|div)\b[^<>]* class=["']?mermaid["'\s>]""")
_FENCE = re.compile(r"(?:```|~~~)[ {.]*mermaid\b")
FOR_THEME = "assets/mermaid/for-theme.js"
"""The script that makes Material and Zensical load the site's copy of Mermaid instead of a CDN's."""


def has_diagram(html: str) -> bool:
    """Return whether HTML has a Mermaid diagram."""
    return "mermaid" in html and bool(_ELEMENT.search(html))


def may_have_diagram(markdown: str) -> bool:
    """Return whether Markdown has the source of a diagram."""
    return bool(_FENCE.search(markdown)) or has_diagram(markdown)


@cache
def read_mermaid() -> dict[str, bytes]:
    """Return the library, its licence and the script for other themes, by their paths in a site."""
    library = gzip.decompress(package_path(f"{LIBRARY}.gz").read_bytes())
    return {LIBRARY: library, **{path: package_path(path).read_bytes() for path in (_LICENCE, FOR_THEME)}}


def is_our_copy(file: Path) -> bool:
    """Return whether a file of a site is our library byte for byte, plain or compressed."""
    if not file.as_posix().endswith((LIBRARY, f"{LIBRARY}.gz", f"{LIBRARY}.br")):
        return False
    try:
        data = file.read_bytes()
        if file.suffix == ".gz":
            data = gzip.decompress(data)
        elif file.suffix == ".br":
            data = brotli.decompress(data)
    except OSError, EOFError, zlib.error, brotli.error:
        return False
    return data == read_mermaid()[LIBRARY]
