"""Publish only those icons and search languages that the finished site uses. Most sites use a few of the 340."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from contextlib import suppress
from importlib import resources
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files

from kubefolio.config.mkdocs_yml import PLUGIN
from kubefolio.engines.mkdocs.theme import SEARCH
from kubefolio.privacy.decoding import list_files
from kubefolio.rendering.components.icons import icon_rules, is_icon

_LANGUAGE = re.compile(r"assets/javascripts/lunr/min/lunr\.\w\w\.min\.js")
_TEXT = re.compile(r"\.(?:x?html?|css|[cm]?js|json|webmanifest|xml|svg|md|txt)$", re.IGNORECASE)
"""Files that can name others."""
_ANY_ICON = ".svg"
"""What a script names that puts an icon's name together."""
_MENTIONS = (
    (re.compile(rb"kf-icon--([\w-]*)"), "{}.svg"),
    (re.compile(rb"icons/([\w-]*)"), "{}.svg"),
    (re.compile(rb"assets/icons[\"'`]"), _ANY_ICON),
    (re.compile(rb"lunr\.(\w\w)\.min\.js"), "lunr.{}.min.js"),
)
"""How a text names an optional file, and that file's name. Each begins with a fixed text, which is quick to find."""
_LAST_WORD = re.compile(rb"[a-z0-9]+\Z")
_LONGEST_NAME = 64


class OptionalFiles:
    """Files that pages can link to like any other, but that are written last, if a published file names them."""

    def __init__(self) -> None:
        self._files: list[File] = []

    def hold_back(self, files: Files, *, with_languages: bool) -> None:
        """Take the optional files out of those that MkDocs is about to copy."""
        self._files = [
            file
            for file in files
            if file.inclusion.is_included() and (_is_our_icon(file) or (with_languages and _is_language(file)))
        ]
        for file in self._files:
            files.remove(file)

    def write_used(self, config: MkDocsConfig, private: Collection[str] = ()) -> None:
        """Write the files that the built site names outside of some private files, or that its search loads."""
        if not self._files:
            return
        names = set(_find_names(Path(config.site_dir), private))
        if search := config.plugins.get(SEARCH):
            names.update(f"lunr.{code}.min.js" for code in search.config.get("lang") or ())
        for file in self._files:
            name = file.src_uri.rpartition("/")[2]
            if name in names or (_ANY_ICON in names and is_icon(file.src_uri)):
                file.copy_file()


def _is_our_icon(file: File) -> bool:
    return file.generated_by == PLUGIN and is_icon(file.src_uri)


def _is_language(file: File) -> bool:
    """Return whether a file has Material's rules for searching in one language."""
    if not _LANGUAGE.fullmatch(file.src_uri):
        return False
    return Path(file.src_dir or "").is_relative_to(str(resources.files("material")))


def _find_names(site: Path, skipped: Collection[str]) -> Iterator[str]:
    """Yield the names of the optional files that the text files of a site mention."""
    every_icon = icon_rules().encode()  # in our stylesheet; a browser only loads those whose class a page has
    for path in filter(_TEXT.search, list_files(site)):
        if path in skipped or path.partition("/")[2] in skipped:  # each language has a copy
            continue
        with suppress(OSError):  # the scan reports it
            text = (site / path).read_bytes().replace(every_icon, b"")
            for mention, name in _MENTIONS:
                yield from (name.format(word.decode()) for word in set(mention.findall(text)))
            for before in text.split(b".svg")[:-1]:  # a file's name, however its folder is written
                yield from (f"{word.decode()}.svg" for word in _LAST_WORD.findall(before[-_LONGEST_NAME:]))
