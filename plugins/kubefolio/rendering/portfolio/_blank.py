"""Tell whether the owner has written anything on a page."""

import re

from kubefolio.core._patterns import compile_later

_NOT_WRITTEN = compile_later(r"<!--[\s\S]*?-->|^#+ .*|^TODO:.*(?:\n[^\n#].*)*", re.MULTILINE)
"""Comments, headings, and the hints of a new site."""


def is_blank(markdown: str, empty_block: str = "") -> bool:
    """Return whether a page has no text. `empty_block` names a block that has nothing to list."""
    text = _NOT_WRITTEN.sub("", markdown).strip()
    return not text or bool(re.fullmatch(rf"""\{{\{{\s*portfolio\(["']{empty_block}["']\)\s*\}}\}}""", text))
