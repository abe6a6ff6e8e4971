"""Minified libraries. In their code, `e.local` is no host, `token:n` is no password, and `notes` is no application."""

import re
from functools import cache

from kubefolio.privacy.as_read import is_search_index
from kubefolio.privacy.known import KnownIndex, KnownValue
from kubefolio.privacy.shipped import read_page_sources, read_styles_and_scripts
from kubefolio.support.mermaid import LIBRARY, read_mermaid

_CODE_FILE = re.compile(r"\.(?:[cm]?js|css)(?:\.map)?(?:\.gz|\.br)?$")
_CODE_SIGN = re.compile(rb"\) ?\{|=>|\}\.")
"""The start of a function's body, or of a style sheet's next rule. Data have neither."""
_MIN_BYTES = 8192
_MIN_LINE = 110
"""The mean length from which GitHub's Linguist takes a file for minified."""
_BYTES_PER_SIGN = 2000
_PATTERNS_OF_PROSE = ("private-address", "mac-address", "internal-host", "email", "password")
_UNLIKE_CODE = ("://", "curl ", "192.168.")
"""How a password in a URL or a command begins, and an address that's neither a version nor a part of a drawing."""


def is_library(file: str, start: bytes) -> bool:
    """Return whether a file of a site is a long and minified script or style sheet, given its first block."""
    if len(start) < _MIN_BYTES or not _CODE_FILE.search(file) or is_search_index(file):
        return False
    is_minified = len(start) > _MIN_LINE * start.count(b"\n")
    return is_minified and len(start) < _BYTES_PER_SIGN * len(_CODE_SIGN.findall(start))


def is_usual_in_libraries(kind: str, value: str) -> bool:
    """Return whether a finding proves nothing in a library, unlike a token, a key or a value of the cluster."""
    if value.startswith(_UNLIKE_CODE):
        return False
    return kind in _PATTERNS_OF_PROSE or (kind in ("name", "node") and _is_word_of_programmers(value))


@cache
def _is_word_of_programmers(name: str) -> bool:
    """Return whether our own code or our copy of Mermaid has a name, neither of which knows any cluster."""
    index = KnownIndex([KnownValue("name", name, "")])
    ours = map(str.encode, (*read_page_sources(), *read_styles_and_scripts()))
    return any(any(index.find(code.lower())) for code in (*ours, read_mermaid()[LIBRARY]))
