"""Read `private: true` in a page or a `.meta.yml`. MkDocs ignores what it can't read, which would publish the page."""

import posixpath
import re
from collections.abc import Iterable, Iterator
from difflib import SequenceMatcher
from functools import lru_cache
from pathlib import Path

import yaml

from kubefolio.authoring.page_files import PAGE_OR_COPY, read_leniently
from kubefolio.support.front_matter import find_misspelt, parse_front_matter
from kubefolio.support.page_text import FRONT_MATTER, blank_code
from kubefolio.support.problems import Problem, Severity
from kubefolio.support.spelling import tidy
from kubefolio.support.text import Mistake, TextError, line_at
from kubefolio.support.yaml_nodes import construct, line_of, list_pairs

_HEAD = re.compile(
    r"\A(?:[^\w\n]*\n)*?(?=[^\w\n]*?[-+\u2013\u2014]{2})[^\w\n]*\n(?!\n).*?(?:\n[ \t]*[-+]{3}|\Z)", re.DOTALL
)
"""What was meant as front matter, even with the wrong dashes or without an end."""
_YES = r"(?:true|yes|y|on|1|s[ií]|verdadero|ja|oui|sim)"
_SETTING = re.compile(
    r"""(?:^|[{\[,])[^\w\n#*{\[,]*(?P<key>\w[\w.-]{3,30})["']?(?:[ \t]*[:=\uff1a]| (?=true))"""
    rf"""[ \t"']*(?P<yes>{_YES}["']?[ \t]*(?:[,}}\]#\r]|$))?""",
    re.IGNORECASE | re.MULTILINE,
)
"""A key at any depth, and whether its value is a yes."""
_STRAY = re.compile(
    r"""^(?:<!--|## (?=private: true))?[^\w\n#*>|-]*(?!privacy)(?P<key>\w+)["' \t:=]+(?:true|yes)[^\w\n]*(?:#.*)?$""",
    re.IGNORECASE | re.MULTILINE,
)
"""A mark outside the front matter. A formatter that doesn't know front matter makes a heading of it."""
_SIMILARITY = 0.7
"""Enough for `privado`, `privé` and `is_private`, and too much for `primary`."""
_MAX_BYTES = 1 << 16
_MISPLACED = (
    "'{key}' isn't in the front matter. Begin the file with three lines: ---, private: true and ---. "
    "If it's only text, put it between backticks"
)
_UNCLEAR = (
    "'{key}' doesn't make anything private here. Write 'private: true' at the start of its line. "
    "If it means something else, add 'private: false'"
)
PrivateMark = bool | tuple[Problem, ...] | None
"""Whether a file is private; a problem for each reason why that's unclear; or None if nothing says."""


class MarkReader:
    """Finds the mark that counts for each file in docs/."""

    def __init__(self, docs: Path, files: Iterable[str], meta_name: str) -> None:
        """Read the marks of all folders. `files` has the paths in docs/, and `meta_name` is usually `.meta.yml`."""
        self._docs = docs
        self._by_folder: dict[str, PrivateMark] = {}
        for path in sorted(files):
            folder, name = posixpath.split(path)
            if name == meta_name and (mark := self._read(path)) is not None:
                self._by_folder[folder] = mark
            elif not PAGE_OR_COPY.fullmatch(name) and _is_misnamed_mark(docs / path):
                text = f"only a file named {meta_name} can mark a folder. Rename it"
                self._by_folder.setdefault(folder, (Problem(Severity.ERROR, text, f"docs/{path}"),))

    def list_private_folders(self) -> list[str]:
        """Return the folders below docs/ that are marked as private."""
        return [folder for folder, mark in self._by_folder.items() if folder and mark is True]

    def find_mark(self, path: str) -> PrivateMark:
        """Return a file's own mark, or else the nearest folder's; None if there's none.

        An unclear mark is skipped if the nearest clear one says private, since the file stays out either way.
        """
        marks = [self._read(path)] if PAGE_OR_COPY.fullmatch(path) else []
        folder = path
        while folder:
            folder = posixpath.dirname(folder)
            marks.append(self._by_folder.get(folder))
        given = [mark for mark in marks if mark is not None]
        clear = [mark for mark in given if isinstance(mark, bool)]
        return True if clear[:1] == [True] else next(iter(given), None)

    def _read(self, path: str) -> PrivateMark:
        """Return the mark in a page or a `.meta.yml`, or the problems that make it unclear."""
        read = read_private_mark if PAGE_OR_COPY.fullmatch(path) else read_folder_mark
        try:
            return read(read_leniently(self._docs / path))
        except TextError as error:
            return tuple(Problem(Severity.ERROR, why, f"docs/{path}", line) for line, why in error.mistakes)


@lru_cache(maxsize=4096)
def read_private_mark(page: str) -> bool | None:
    """Return whether a page calls itself private; None if it doesn't say. Raise a TextError if that's unclear.

    MkDocs ignores a misspelt key or broken front matter, so a failed attempt at the mark would publish the page.
    """
    page = page.replace("\0", "")  # of UTF-16
    head = FRONT_MATTER.match(page) or _HEAD.match(page)
    attempts = list(_find_attempts(head[0])) if head else []
    try:
        root = parse_front_matter(page) if attempts else None
        front = construct(root)
    except TextError:
        if any(map(_is_meant_as_mark, attempts)):
            raise
        root = None
    if root and (key := _find_key(root)):
        if not isinstance(front[key.value], bool):
            raise TextError(Mistake(line_of(key), "'private' must be true or false, without quotes"))
        return bool(front[key.value])

    for attempt in attempts:
        if root and attempt["yes"]:  # valid YAML, but the key is nested, or only resembles `private`
            raise _explain(page, attempt, _UNCLEAR)
        if not root and _is_meant_as_mark(attempt):  # it only looks like front matter, as with the wrong dashes
            raise _explain(page, attempt, _MISPLACED)
    body_start = head.end() if root and head else 0
    _refuse_stray_mark(page, body_start)
    return None


def _is_meant_as_mark(attempt: re.Match[str]) -> bool:
    """Return whether a setting is `private` with any value, or a similar key that says yes."""
    return bool(attempt["yes"]) or attempt["key"].lower() == "private"


def _refuse_stray_mark(page: str, body_start: int) -> None:
    """Raise a TextError if a page's body has a line like `private: true` outside of code."""
    if any(_may_be_mark(stray["key"]) for stray in _STRAY.finditer(page)):  # `blank_code` is slow
        for stray in _STRAY.finditer(blank_code(page, keeps_comments=True), body_start):
            if _may_be_mark(stray["key"]):
                raise _explain(page, stray, _MISPLACED)


def read_folder_mark(text: str) -> bool | None:
    """Return whether a `.meta.yml` calls its folder private, as `read_private_mark` does for a page."""
    body = text.removeprefix("---")
    try:
        return read_private_mark(f"---\n# Its first line may be empty.\n{body}\n---\n")
    except TextError as error:
        raise TextError(*(Mistake(max(line - 2, 1), why) for line, why in error.mistakes)) from error


def _is_misnamed_mark(file: Path) -> bool:
    """Return whether a file tries to mark its folder as a `.meta.yml` does. It's hidden, or its name is similar."""
    is_similar = any(_resembles(word.removesuffix("data"), "meta") for word in re.split(r"[._]", file.name))
    if not (is_similar or file.name.startswith(".")) or not file.is_file() or file.stat().st_size > _MAX_BYTES:
        return False
    text = read_leniently(file)
    if not is_similar:  # such as `.pages`, but `.env` has settings of its own
        return "private: true" in text.splitlines()
    is_meant = file.name.startswith(".")  # so the key counts at any depth
    attempts = (each for each in _find_attempts(text) if is_meant or each[0].lstrip("\"'")[0].isalpha())
    return any(attempt["yes"] for attempt in attempts)


@lru_cache(maxsize=4096)
def _resembles(word: str, meant: str) -> bool:
    """Return whether a word is close enough to `meant` to be a typo or a translation of it."""
    return SequenceMatcher(None, tidy(word).lower().replace("é", "e"), meant).ratio() >= _SIMILARITY


def _may_be_mark(key: str) -> bool:
    """Return whether the owner may have meant `private` by a key, such as `is_private` or `privado`."""
    return "privat" in key.lower() or _resembles(key, "private")


def _find_attempts(head: str) -> Iterator[re.Match[str]]:
    """Yield the settings in front matter whose key may be a mark."""
    return (setting for setting in _SETTING.finditer(head) if _may_be_mark(setting["key"]))


def _explain(page: str, setting: re.Match[str], text: str) -> TextError:
    """Return an error at the line of a setting in a page. `text` is the message, with `{key}` for the setting's key."""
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
