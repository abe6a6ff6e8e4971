"""The README beside an application's manifests.

Its text is untrusted. It's parsed as CommonMark, and the HTML is written here: a few tags around encoded text, which
neither Markdown nor macros read again. Raw HTML is dropped, and images become links, so no other origin is asked.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cache
from typing import TYPE_CHECKING
from urllib.parse import unquote

from markupsafe import Markup

from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import Application
from kubefolio.privacy.aliases import ALIAS
from kubefolio.rendering.components.encode import MAX_CHARACTERS, encode, fill
from kubefolio.rendering.pages.application.source import Forge, find_forge
from kubefolio.support.frozen import frozen

if TYPE_CHECKING:
    from markdown_it import MarkdownIt
    from markdown_it.token import Token

_KEPT = ("p", "ul", "ol", "li", "blockquote", "em", "strong", "s", "table", "thead", "tbody", "tr", "th", "td")
_TAGS = {tag: tag for tag in (*_KEPT, "hr", "br")} | {"h1": "h3", "h2": "h3"}
_TAGS |= dict.fromkeys(("h3", "h4", "h5", "h6"), "h4")
_FRONT_MATTER = re.compile(r"\A---\n.*?\n---\n", re.DOTALL)
_HTML = re.compile(r"<!--.*?(?:-->|\Z)|<(script|style)\b.*?(?:</\1>|\Z)|<[^<>]*>", re.DOTALL | re.IGNORECASE)


@frozen
class ReadmeView:
    """A rendered README."""

    file: str
    html: Markup
    is_cut: bool


def render_readme(facts: FactSet, application: Application) -> ReadmeView | None:
    """Return an application's README; None if it has none, or this edition doesn't show it."""
    readme = application.declared.application.readme if application.declared else None
    if readme is None:
        return None
    tokens = _load_parser().parse(_FRONT_MATTER.sub("", readme.text))
    if tokens and tokens[0].tag == "h1":
        _open, _title, _close, *tokens = tokens  # the page has its own
    writer = _Writer(find_forge(facts), posixpath.dirname(readme.file))
    html = Markup().join(writer.write(tokens))
    return ReadmeView(readme.file, html, readme.is_cut) if html else None


@cache
def _load_parser() -> MarkdownIt:
    from markdown_it import MarkdownIt  # noqa: PLC0415  # most builds show no README

    return MarkdownIt("commonmark").enable(["table", "strikethrough"])


def _encode_lines(text: str) -> Markup:
    """Encode a text of any length, with its line breaks."""
    lines = []
    for line in text.expandtabs(4).rstrip("\n").split("\n"):
        starts = range(0, len(line), MAX_CHARACTERS)
        lines.append(Markup().join(encode(line[start : start + MAX_CHARACTERS]) for start in starts))
    return Markup("&#10;").join(lines)


@dataclass
class _Writer:
    forge: Forge
    folder: str
    is_in_link: bool = False

    def write(self, tokens: Iterable[Token]) -> Iterator[Markup]:
        for token in tokens:
            if token.type == "inline":
                yield from self.write(token.children or ())
            elif token.type in ("link_open", "link_close", "image"):
                yield self._write_link(token)
            elif token.type == "softbreak":
                yield Markup(" ")
            elif token.tag in _TAGS:
                yield _write_tag(token)
            else:
                yield _write_text(token)

    def _write_link(self, token: Token) -> Markup:
        if token.type == "link_close":
            end = Markup("</a>") if self.is_in_link else Markup()
            self.is_in_link = False
            return end
        target = str(token.attrs.get("href") or token.attrs.get("src") or "")
        address = "" if self.is_in_link else self._resolve(target)
        start = fill('<a href="{}" rel="nofollow noreferrer">', encode(address)) if address else Markup()
        if token.type == "link_open":
            self.is_in_link = self.is_in_link or bool(address)
            return start
        label = encode(token.content or posixpath.basename(target))
        return fill("{}{}</a>", start, label) if address else label

    def _resolve(self, target: str) -> str:
        """Return the web address that a link leads to; empty for any other."""
        if target.startswith(("https://", "http://")):
            return "" if ALIAS.search(target) else target
        path = unquote(re.split("[#?]", target)[0])
        if not path or ":" in path or path.startswith("//"):
            return ""
        path = posixpath.normpath(posixpath.join(self.folder, path)).lstrip("/")
        return "" if path.startswith("..") else self.forge.link(path)


def _write_tag(token: Token) -> Markup:
    if token.hidden:  # the paragraphs of a tight list
        return Markup()
    if "start" in token.attrs:
        return fill('<ol start="{}">', int(token.attrs["start"]))
    if token.type == "table_open":
        return Markup('<table tabindex="0">')
    return fill("</{}>" if token.nesting < 0 else "<{}>", _TAGS[token.tag])


def _write_text(token: Token) -> Markup:
    if token.type in ("fence", "code_block"):
        return fill('<pre tabindex="0"><code>{}</code></pre>', _encode_lines(token.content))
    if token.type == "code_inline":
        return fill("<code>{}</code>", _encode_lines(token.content))
    if token.type == "html_block":
        words = _HTML.sub(" ", token.content).strip()
        return fill("<p>{}</p>", _encode_lines(words)) if words else Markup()
    return Markup(" ") if token.type == "html_inline" else _encode_lines(token.content)
