"""Read `private: true` in a page or a `.meta.yml`. MkDocs ignores what it can't read, which would publish the page."""

import re
from collections.abc import Iterator
from difflib import SequenceMatcher
from functools import lru_cache

import yaml

from kubefolio.core.front_matter import FRONT_MATTER, find_misspelt, parse_front_matter
from kubefolio.core.page_text import blank_code
from kubefolio.core.spelling import tidy
from kubefolio.core.text import Mistake, TextError, line_at
from kubefolio.core.yaml_nodes import construct, line_of, list_pairs

_HEAD = re.compile(r"\A\W*?[-+\u2013\u2014]{2,}[^\w\n]*\n(?!\n).*?(?:\n\s*[-+]{3}|\Z)", re.DOTALL)
"""What was meant as front matter, even with the wrong dashes or without an end."""
_SETTING = re.compile(
    r"""(?:^|[{\[,])[^\w\n#*]*(?P<key>\w[\w .-]{3,20}?)["']?\s*(?:[:=\uff1a]|\s(?=true))"""
    r"""[ \t"']*(?P<word>\w+(?=["']?[ \t]*(?:[,}\]#\r]|$)))?""",
    re.MULTILINE,
)
"""A key at any depth, with its value if that's a single word."""
_STRAY = re.compile(r"^[^\w\n#*>|-]*(?P<key>\w+)\W+(?:true|yes)[^\w\n]*(?:#.*)?$", re.IGNORECASE | re.MULTILINE)
_NO = ("", "false", "no", "off", "public")
_SIMILARITY = 0.7
"""Enough for `privado`, `privé` and `is_private`, and too much for `primary`."""
_MISPLACED = (
    "'{key}' isn't in the front matter. Begin the file with three lines: ---, private: true and ---. "
    "If it's only text, put it between backticks"
)
_UNCLEAR = (
    "'{key}' doesn't make anything private here. Write 'private: true' at the start of its line. "
    "If it means something else, add 'private: false'"
)


@lru_cache(maxsize=4096)
def read_private_mark(page: str) -> bool | None:
    """Return whether a page calls itself private; None if it doesn't say. Raise a TextError if that's unclear."""
    page = page.replace("\0", "")  # of UTF-16
    head = FRONT_MATTER.match(page) or _HEAD.match(page)
    attempts = list(_find_attempts(head[0])) if head else []
    try:
        root = parse_front_matter(page) if attempts else None
        front = construct(root)
    except TextError:
        if any(map(_means_private, attempts)) or any(attempt["key"].lower() == "private" for attempt in attempts):
            raise
        root = None
    if root and (key := _find_key(root)):
        if not isinstance(front[key.value], bool):
            raise TextError(Mistake(line_of(key), "'private' must be true or false, without quotes"))
        return bool(front[key.value])
    for attempt in filter(_means_private, attempts):
        raise _explain(page, attempt, _UNCLEAR if root else _MISPLACED)
    if any(resembles(stray["key"], "private") for stray in _STRAY.finditer(page)):  # `blank_code` is slow
        for stray in _STRAY.finditer(blank_code(page), head.end() if root and head else 0):
            if resembles(stray["key"], "private"):
                raise _explain(page, stray, _MISPLACED)
    return None


def read_folder_mark(text: str) -> bool | None:
    """Return the same for the text of a `.meta.yml`."""
    body = text.removeprefix("---")
    try:
        return read_private_mark(f"---\n# Its first line may be empty.\n{body}\n---\n")
    except TextError as error:
        raise TextError(*(Mistake(max(line - 2, 1), why) for line, why in error.mistakes)) from error


@lru_cache(maxsize=4096)
def resembles(word: str, meant: str) -> bool:
    """Return whether a word is this one, or may be a slip for it."""
    return SequenceMatcher(None, tidy(word).lower().replace("é", "e"), meant).ratio() >= _SIMILARITY


def _find_attempts(head: str) -> Iterator[re.Match[str]]:
    """Yield the settings in front matter whose key may be a mark."""
    return (setting for setting in _SETTING.finditer(head) if resembles(setting["key"], "private"))


def _means_private(setting: re.Match[str]) -> bool:
    """Return whether a setting's value can be a yes, in any language."""
    word = (setting["word"] or "").lower()
    return word == "1" or not (word in _NO or word.isdigit())


def _explain(page: str, setting: re.Match[str], text: str) -> TextError:
    return TextError(Mistake(line_at(page, setting.start("key")), text.format(key=setting["key"])))


def _find_key(front: yaml.Node) -> yaml.Node | None:
    """Return the `private` key, with or without capitals; raise a TextError if it's repeated or misspelt."""
    keys = [key for key, _ in list_pairs(front) if tidy(str(key.value)).lower() == "private"]
    if len(keys) > 1:
        raise TextError(Mistake(line_of(keys[1]), "'private' is there twice. Remove one"))
    if keys:
        return keys[0]
    if misspelt := list(find_misspelt(front, ["private"])):
        raise TextError(*misspelt)
    return None
