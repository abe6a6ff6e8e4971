"""Ask a built site which attachments of private pages it needs, and remove the others."""

import filecmp
import html
import posixpath
import re
import unicodedata
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit

from kubefolio.pipeline.own_pages.page_files import find_language, list_docs, read_leniently

_MARKUP = (".html", ".htm", ".xhtml", ".svg", ".xml")
_CODE = (".css", ".js", ".mjs", ".webmanifest")
_DATA = (".json", ".geojson", ".yaml", ".yml")
"""These count in the owner's files only, since a search index has all that the pages say."""
_WORDS_FOR_READERS = ("alt", "title", "aria-label", "download", "id", "class", "name", "data-clipboard-text")
_LITERAL = re.compile(r"""(?=url\(([^"')\n]+)\)|"([^"\n]+)"|'([^'\n]+)'|`([^`\n]+)`|\$ref: *(\S+))""")
"""Overlapping, so that a stray quote hides no string."""
_COMMENT = re.compile(r"^[ \t]*(?:/\*.*?\*/|//[^\n]*)", re.DOTALL | re.MULTILINE)


def remove_unused(built: Path, docs: Path, attachments: Collection[str], site_url: str) -> list[str]:
    """Delete the attachments that nothing else in a site refers to, and return their paths in docs/."""
    site = _BuiltSite(built, docs, attachments, site_url)
    unused = site.list_unused()
    for path in (path for attachment in unused for path in site.copies[attachment]):
        (built / path).unlink()
        with suppress(OSError):  # it has other files
            for folder in Path(path).parents[:-1]:
                (built / folder).rmdir()
    return sorted(unused)


class _BuiltSite:
    """The files of a built site, and the addresses in them."""

    def __init__(self, built: Path, docs: Path, attachments: Collection[str], site_url: str) -> None:
        self._built = built
        self._docs = docs
        self._root = urlsplit(site_url)
        self._own = set(list_docs(docs))
        self._files = {_normalise(path): path for path in list_docs(built) if not path.startswith(".git/")}
        """Each file's path, by its address."""
        self._attachments = attachments
        self._by_size = defaultdict[int, list[str]](list)
        for path in attachments:
            with suppress(OSError):  # a broken symbolic link
                self._by_size[(docs / path).stat().st_size].append(path)
        self._sources = {path: source for path in self._files.values() if (source := self._find_source(path))}
        self.copies = defaultdict[str, list[str]](list)
        """Each attachment's paths in the site, by its path in docs/."""
        for path, source in self._sources.items():
            self.copies[source].append(path)
        self._others = [path for path in self._files.values() if path not in self._sources]
        pages = (Path(_normalise(path)) for path in self._others if path.endswith(".html"))
        self._page_folders = {folder.as_posix() for page in pages for folder in page.parents}
        self._endings = {re.split(r"(?a)[^\w.-]", path.removesuffix("/index.html"))[-1] for path in self._sources}
        """What every address of a copy has, however it's encoded. Most files have none of these."""

    def _find_source(self, path: str) -> str | None:
        """Return the attachment that a file is a copy of. Each language has a copy, and the blog moves its files."""
        for source in (path, _without_language(path)):
            if source in self._own:
                return source if source in self._attachments else None
        file = self._built / path
        alike = self._by_size.get(file.stat().st_size, []) if file.is_file() else []
        for source in sorted(alike, key=lambda source: (Path(source).name != file.name, source)):
            if source.endswith(file.suffix) and filecmp.cmp(self._docs / source, file, shallow=False):
                return source
        return None

    def list_unused(self) -> set[str]:
        """Return the attachments that the other files don't refer to, directly or through each other."""
        unused = set(self.copies)
        waiting = list(self._others)
        while waiting and unused:
            for attachment in unused.intersection(map(self._sources.get, self._follow(waiting.pop()))):
                unused.remove(attachment)
                waiting += self.copies[attachment]
        return unused

    def _follow(self, path: str) -> Iterator[str]:
        """Yield the files that a file refers to."""
        name = path.lower()
        is_own = _without_language(path) in self._own or path in self._own
        if not (name.endswith((*_MARKUP, *_CODE)) or (is_own and name.endswith(_DATA))):
            return
        text = read_leniently(self._built / path)
        if not any(ending in text for ending in self._endings):
            return
        addresses, literals = _read_markup(text) if name.endswith(_MARKUP) else ([], _list_literals(text))
        folder = posixpath.dirname(path)
        for link in addresses:
            yield from self._find(link, [folder])
        for literal in literals:
            if found := self._find(literal, [folder]):
                yield from found
            elif not name.endswith(".css"):
                yield from self._guess(literal, is_own=is_own)

    def _guess(self, literal: str, *, is_own: bool) -> list[str]:
        """Return the files that a script's string leads to from any page. A theme's bare names mean its own files."""
        end = literal.rpartition("}")[2].lstrip("./")
        is_address = any(ending in end for ending in self._endings) and "." in end and "//" not in literal
        return self._find(end, self._page_folders) if is_address and (is_own or "/" in end) else []

    def _find(self, link: str, folders: Iterable[str]) -> list[str]:
        """Return the files that an address leads to from some folders."""
        targets = filter(None, (self._resolve(link, folder) for folder in folders))
        addresses = (address for target in targets for address in (target, f"{target}/index.html"))
        return [self._files[address] for address in addresses if address in self._files]

    def _resolve(self, link: str, folder: str) -> str:
        """Return the path in the site that an address in a folder leads to; empty if it leads elsewhere."""
        try:
            address = urlsplit(link.strip().replace("\\", "/"))
        except ValueError:
            return ""
        if address.netloc not in ("", self._root.netloc) or not address.path:
            return ""
        path = unquote(address.path)
        if path.startswith("/"):
            path = path.removeprefix(f"{self._root.path.rstrip('/')}/")
            folder = ""
        return _normalise(posixpath.normpath(posixpath.join("/", folder, path)).lstrip("/"))


class _AttributeReader(HTMLParser):
    """Collects what a browser may load. Text and comments aren't among it."""

    def __init__(self) -> None:
        super().__init__()
        self.values: list[str] = []
        self.code: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:  # noqa: ARG002
        for name, value in attrs:
            if value and name not in _WORDS_FOR_READERS:
                self.values.append(value)
                if name.endswith("srcset") or name == "content":
                    self.values += re.split(r"[\s,;=]+", value)
                if not name.endswith(("href", "src")):
                    self.code.append(value)

    def handle_data(self, data: str) -> None:
        if self.cdata_elem in ("script", "style"):
            self.code.append(data)


def _read_markup(text: str) -> tuple[list[str], list[str]]:
    """Return the values of the attributes in HTML or XML, and the strings in its scripts and styles."""
    reader = _AttributeReader()
    reader.feed(text)
    return list(set(reader.values)), _list_literals("\n".join(reader.code))


def _list_literals(code: str) -> list[str]:
    literals = {"".join(groups) for groups in _LITERAL.findall(_COMMENT.sub("", code))}
    return [html.unescape(literal).replace("\\/", "/").replace("\\ ", " ") for literal in literals]


def _without_language(path: str) -> str:
    folder, _, rest = path.partition("/")
    return rest if find_language(f"page.{folder}.md", "") else path


def _normalise(path: str) -> str:
    return unicodedata.normalize("NFC", path)
