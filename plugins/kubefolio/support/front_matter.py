"""The front matter and the title of a page. MkDocs publishes broken front matter as text, without a word."""

from __future__ import annotations

import html
import re
from collections.abc import Collection, Iterator
from difflib import get_close_matches
from pathlib import PurePosixPath

import yaml

from kubefolio.support.bounded_yaml import YamlLimitError
from kubefolio.support.page_text import FRONT_MATTER, blank_code_blocks, blank_comments, blank_todos
from kubefolio.support.spelling import tidy
from kubefolio.support.text import Mistake, TextError, line_at
from kubefolio.support.yaml_nodes import construct, line_of, list_pairs, parse_yaml

_INTENDED = re.compile(r"\A\s*(?P<dashes>-{2,}|[\u2013\u2014]+-?)[^\S\n]*\n(?:#.*\n)*[^\S\n]*[\w-]+ ?:(?!//)")
"""Dashes with a key right below them. A horizontal rule has an empty line or prose there."""
_KEY = re.compile(r"\s*(?:#.*\n\s*)*[a-z_\"'][\w\"'-]*:\s")
_HEADING = re.compile(r"^#(?!#)(.+)$|^(\S.*)\n=+ *$|<h1\b[^>]*>(.+?)</h1>", re.MULTILINE)
_DECORATION = re.compile(r"\{.*\}|:[a-z][\w-]*:|\s#+\s*$")
"""Attribute lists, macros, icons, and closing hashes."""
_SIMILARITY = 0.87
"""Above that of `resource` and `source`: other plugins have keys of their own."""


def parse_front_matter(page: str) -> yaml.Node | None:
    """Return a page's front matter, with the page's line numbers; None without one, TextError if it's broken."""
    block = FRONT_MATTER.match(page)
    intended = _INTENDED.match(page)
    if not block:
        if intended:
            raise TextError(Mistake(line_at(page, intended.start("dashes")), _explain_dashes(page)))
        return None
    try:
        root = parse_yaml(f"\n{block[1]}")
    except TextError as error:
        if intended or _KEY.match(block[1]) or isinstance(error.__cause__, YamlLimitError):
            raise
        return None
    if isinstance(root, yaml.MappingNode):
        return root
    if intended:
        raise TextError(Mistake(line_of(root), "put a space after the colon, as in 'title: My lab'"))
    return None


def find_front_mistakes(page: str) -> tuple[Mistake, ...]:
    """Return why MkDocs would publish a page's front matter as text."""
    try:
        construct(parse_front_matter(page))
    except TextError as error:
        return error.mistakes
    return ()


def _explain_dashes(page: str) -> str:
    if re.match(r"---[ \t]*\n", page):
        return "the front matter has no end. Close it with --- and a line break"
    return "front matter must begin in the first line, with --- and nothing else"


def find_misspelt(root: yaml.Node | None, known: Collection[str]) -> Iterator[Mistake]:
    """Yield a mistake for each key that was meant to be one of these, such as `Decisions` or `decision`."""
    keys = {str(key.value): key for key, _ in list_pairs(root)}
    absent = [name for name in known if name not in keys]
    for name, key in keys.items():
        word = tidy(name).lower()
        swapped = [other for other in absent if sorted(other) == sorted(word)]
        if close := swapped or get_close_matches(word, absent, 1, _SIMILARITY):
            yield Mistake(line_of(key), f"unknown key '{name}'. Did you mean '{close[0]}'?")


def find_title(body: str, path: str) -> str:
    """Return the title of a page that sets none, as MkDocs does: its heading as plain text, else its file's name."""
    from markdown import markdown  # noqa: PLC0415  # slow to import

    visible = blank_code_blocks(blank_comments(blank_todos(body)))
    if heading := _HEADING.search(visible):
        words = _DECORATION.sub("", heading[1] or heading[2] or heading[3])
        rendered = markdown(f"# {words} #")
        if title := html.unescape(re.sub(r"<[^>]*>", "", rendered)).strip():
            return title
    return name_after_file(PurePosixPath(path).stem)


def name_after_file(stem: str) -> str:
    """Return the title that MkDocs makes of a file's or a folder's name."""
    name = re.sub(r"[-_]", " ", stem)
    return name.capitalize() if name.islower() else name
