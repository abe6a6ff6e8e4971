"""Ask a built site which attachments of unpublished pages it needs, and remove the others."""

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

from kubefolio.authoring.page_files import find_language, list_docs, read_leniently, without_language

_MARKUP = (".html", ".htm", ".xhtml", ".svg", ".xml")
_CODE = (".css", ".js", ".mjs", ".webmanifest")
_DATA = (".json", ".geojson", ".yaml", ".yml")
"""These count in the owner's files only, since a search index has all that the pages say."""
_NO_HOST = ("", "127.0.0.1", "localhost")
"""A site with such an address may be published on any host."""
_WORDS_FOR_READERS = ("alt", "title", "aria-label", "download", "id", "class", "name", "data-clipboard-text")
_LITERAL = re.compile(r"""(?=url\(([^"')\n]+)\)|"([^"\n]+)"|'([^'\n]+)'|`([^`\n]+)`)""")
"""Overlapping, so that a stray quote hides no string."""
_REFERENCE = re.compile(r"""\$ref: *["']?([^\s"']+)""")
"""How one part of an API's description loads another. Other YAML is only there to be read."""
_ADDRESS_IN_TEXT = re.compile(r"""(https?://[^\s"'<>|]*\w)|\b(?:click|link) +\S+ +(?:href +)?"([^"\n]+)""")
"""A whole URL, as in a command to copy, or a link in a Mermaid diagram."""
_COMMENT = re.compile(r"^[ \t]*(?:/\*.*?\*/|//[^\n]*)", re.DOTALL | re.MULTILINE)


def remove_unused(built: Path, docs: Path, attachments: Collection[str], site_url: str) -> list[str]:
    """Delete the attachments that nothing else in a site refers to, and return their paths in docs/."""
    site = _BuiltSite(built, docs, attachments, site_url)
    unused = site.list_unused()
    for attachment in unused:
        for path in site.copies[attachment]:
            (built / path).unlink()
            with suppress(OSError):  # the folders that are now empty go too, up to the first with other files
                for folder in Path(path).parents[:-1]:
                    (built / folder).rmdir()
    return sorted(unused)


class _BuiltSite:
    """The files of a built site, and the addresses in them."""

    def __init__(self, built: Path, docs: Path, attachments: Collection[str], site_url: str) -> None:
        """Index the files in the folder `built`, and find which of them are copies of the attachments in docs/."""
        self._built = built
        self._root = urlsplit(site_url)
        self._own = set(list_docs(docs))
        """The paths of the owner's files in docs/."""
        self._files = {_normalise(path): path for path in list_docs(built) if not path.startswith(".git/")}
        """Each file's path, by its address."""
        sources = _trace(self._files.values(), self._own)
        self._sources = {path: source for path, source in sources.items() if source in attachments}
        """Each attachment's path in docs/, by the path of its copy in the site."""
        self.copies = defaultdict[str, list[str]](list)
        """Each attachment's paths in the site, by its path in docs/."""
        for path, source in self._sources.items():
            self.copies[source].append(path)
        self._others = [path for path in self._files.values() if path not in self._sources]
        """The built files that aren't attachments, and so stay in any case."""
        pages = (Path(_normalise(path)) for path in self._others if path.endswith(".html"))
        self._page_folders = {folder.as_posix() for page in pages for folder in page.parents}
        """The folders with a page in or below them, from which a script's relative address may start."""
        self._endings = {_find_ending(path) for path in self._sources}
        """What every address of a copy has, however it's encoded. Most files have none of these."""

    def list_unused(self) -> set[str]:
        """Return the attachments that the other files don't refer to, directly or through each other."""
        unused = set(self.copies)
        waiting = list(self._others)
        while waiting and unused:
            referred_to = self._follow(waiting.pop())
            for attachment in unused.intersection(map(self._sources.get, referred_to)):
                unused.remove(attachment)
                waiting += self.copies[attachment]
        return unused

    def _follow(self, path: str) -> Iterator[str]:
        """Yield the built files that one refers to. One that can't refer to any attachment isn't parsed."""
        name = path.lower()
        is_own = without_language(path) in self._own or path in self._own
        if not (name.endswith((*_MARKUP, *_CODE)) or (is_own and name.endswith(_DATA))):
            return
        text = read_leniently(self._built / path)
        if not any(ending in text for ending in self._endings):
            return
        addresses, literals = _read_addresses(name, text)
        folder = posixpath.dirname(path)
        for link in addresses:
            yield from self._find(link, [folder])
        for literal in literals:
            if found := self._find(literal, [folder]):
                yield from found
            elif not name.endswith(".css"):
                yield from self._guess(literal, is_own=is_own and not name.endswith(_DATA))

    def _guess(self, literal: str, *, is_own: bool) -> list[str]:
        """Return the files that a string in a script may lead to, from any page that could run the script.

        Only what follows the last `}` counts, as in `${base}/a.png`. A name without a folder only counts if `is_own`
        says that the script is the owner's.
        """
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
        hosts = {(host or "").removeprefix("www.") for host in (address.hostname, self._root.hostname)}
        if len(hosts.difference(_NO_HOST)) > 1 or not address.path:
            return ""
        path = unquote(address.path)
        if path.startswith("/"):
            path = path.removeprefix(f"{self._root.path.rstrip('/')}/")
            folder = ""
        return _normalise(posixpath.normpath(posixpath.join("/", folder, path)).lstrip("/"))


class _AttributeReader(HTMLParser):
    """Collects what a browser may load. A name in a sentence or a comment isn't among it."""

    def __init__(self) -> None:
        super().__init__()
        self.values: list[str] = []
        """The texts that may be an address as a whole."""
        self.code: list[str] = []
        """Scripts and styles, whose strings may be addresses."""

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:  # noqa: ARG002
        """Collect a tag's attributes as possible addresses, and as code those that may have some, such as `style`."""
        for name, value in attrs:
            if value and name not in _WORDS_FOR_READERS:
                self.values.append(value)
                if name.endswith("srcset") or ("http-equiv", "refresh") in attrs:
                    self.values += re.split(r"[\s,;=]+", value)
                if not name.endswith(("href", "src", "content")):
                    self.code.append(value)

    def handle_data(self, data: str) -> None:
        """Collect the code of scripts and styles, and from other text only whole URLs and Mermaid's links."""
        if self.cdata_elem in ("script", "style"):
            self.code.append(data)
        else:
            self.values += map("".join, _ADDRESS_IN_TEXT.findall(data))


def _find_ending(path: str) -> str:
    """Return the last of a path's runs of characters that no address encodes: `cv.md` for `#cv.md#`."""
    runs: list[str] = re.findall(r"(?a)[\w.~-]+", path.removesuffix("/index.html"))
    return runs[-1] if runs else ""


def _read_addresses(name: str, text: str) -> tuple[list[str], list[str]]:
    """Return the addresses in a file, and the strings in its scripts and styles, which may be addresses."""
    if name.endswith((".yaml", ".yml")):
        return _REFERENCE.findall(text), []
    if not name.endswith(_MARKUP):
        return [], _list_literals(text)
    reader = _AttributeReader()
    reader.feed(text)
    return list(set(reader.values)), _list_literals("\n".join(reader.code))


def _list_literals(code: str) -> list[str]:
    """Return the quoted strings and `url()` values in a script or a stylesheet, unescaped, without comment lines."""
    literals = {"".join(groups) for groups in _LITERAL.findall(_COMMENT.sub("", code))}
    return [html.unescape(literal).replace("\\/", "/").replace("\\ ", " ") for literal in literals]


def _trace(built: Collection[str], own: set[str]) -> dict[str, str]:
    """Return the file in docs/ that each built file comes from. `own` has the paths of all files in docs/.

    Each language may have a copy. A plugin may also move a file, as the blog does. So a file that the site lacks at its
    own path is matched with the built files of the same name whose folders differ least.
    """
    sources = {path: source for path in built for source in (without_language(path), path) if source in own}
    moved = defaultdict[str, list[str]](list)
    for source in own.difference(built):
        moved[_name(source)].append(source)
    pairs = [(path, source) for path in built if path not in sources for source in moved[_name(path)]]
    placed = dict[str, int]()  # the least distance at which each source has a copy
    for distance, path, source in sorted((_measure_distance(*pair), *pair) for pair in pairs):
        if path not in sources and placed.setdefault(source, distance) == distance:
            sources[path] = source
    return sources


def _measure_distance(*paths: str) -> int:
    """Return how many folders only one of two paths has."""
    first, second = (set(without_language(path).split("/")[:-1]) for path in paths)
    return len(first ^ second)


def _name(path: str) -> str:
    """Return a file's name without a language, as `a.png` for `img/a.es.png`. An index.html has its folder's."""
    file = Path(path.replace("/index.html", ".html"))
    return Path(file.stem).stem + file.suffix if find_language(path, "") else file.name


def _normalise(path: str) -> str:
    """Return a path in one Unicode form, since a file system and a link may encode an accent differently."""
    return unicodedata.normalize("NFC", path)
