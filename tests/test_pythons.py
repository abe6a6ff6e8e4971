"""Every Python that kubefolio accepts gives the same result."""

import ast
import re

import pytest

from tests.installing import ROOT

POSSESSIVE = r"(?:[*+?]|\{[\d,]+\})\+"
POSSESSIVE_GROUP = re.compile(rf"(?:^|(?<!\()\)){POSSESSIVE}(?![*+?])")
"""A string that begins with such a quantifier follows another, or a variable, which may end with a group."""


def list_sources():
    return [file for folder in ("plugins", "hooks", "tools") for file in sorted((ROOT / folder).rglob("*.py"))]


def find_possessive_groups(source):
    """Yield the lines of the strings that have one."""
    if not re.search(r"[*+?}]\+", source):
        return
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Constant) and isinstance(node.value, str | bytes):
            text = node.value.decode("latin-1") if isinstance(node.value, bytes) else node.value
            without_escapes = re.sub(r"\\.", "x", text)
            if POSSESSIVE_GROUP.search(without_escapes):
                yield node.lineno


@pytest.mark.parametrize(
    ("source", "lines"),
    [
        (r'r"(?:ab)*+"', [1]),
        (r'rb"(a|\\)++"', [1]),
        (r'rf"(?:{a}b){{3,}}+"', [1]),
        (r'f"{GROUP}?+"', [1]),
        (r'GROUP + "*+"', [1]),
        (r'r"(?>(?:ab)*)[ab]*+\)*+"', []),
    ],
)
def test_a_possessive_group_is_found_however_it_is_written(source, lines):
    assert list(find_possessive_groups(source)) == lines


def test_no_pattern_has_a_possessive_group():
    """Before Python 3.11.5, `(?:ab)*+` matches `a`: https://github.com/python/cpython/issues/106052."""
    found = []
    for file in list_sources():
        found += [f"{file}:{line}" for line in find_possessive_groups(file.read_text("utf-8"))]
    assert found == [], "write (?>(?:…)*) instead of (?:…)*+"
