"""Hand-written pages that are rendered from their front matter and text.

The texts of the front matter go through Markdown with the page, so that links, claims and macros work in them.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

import msgspec
from markupsafe import Markup

from kubefolio.support.errors import PageError
from kubefolio.support.frozen import frozen
from kubefolio.support.page_text import blank_comments, blank_todos

TEXTS = {
    "decisions": ("chose", "over", "why", "cost"),
    "lessons": ("happened", "changed"),
    "timeline": ("said",),
    "promises": ("what",),
}
"""Lists in the front matter whose items have Markdown → those fields."""
_NEXT = "<!-- kubefolio: next -->"
_PARAGRAPH = re.compile(r"\s*<p>((?:(?!</p>).)*)</p>\s*", re.DOTALL)
_TITLE = re.compile(r"<h1\b[^>]*>(.*?)(?:<a class=\"headerlink\".*?)?</h1>\s*", re.DOTALL)
_OUTLINE = re.compile(
    r"<!--.*?-->|(?P<heading><h2\b.*?</h2>)|<(?P<end>/)?(?P<block>section|div|details|blockquote)\b", re.DOTALL
)
"""A comment, a heading, or the start or end of an element that can have one."""


@frozen
class Section:
    """A heading and the text below it."""

    heading: Markup
    body: Markup


@frozen
class Text:
    """The text of a page, by section."""

    intro: Markup
    """The text above the first heading."""
    sections: tuple[Section, ...]


def from_page(html: str) -> Markup:
    """Mark the HTML of a hand-written page as safe."""
    return Markup(html)  # noqa: S704  # the owner's own HTML


def join_texts(front: msgspec.Struct, body: str) -> str:
    """Return a page's Markdown with the texts of its front matter."""
    return f"\n\n{_NEXT}\n\n".join((*_list_texts(front), body))


def _list_texts(front: msgspec.Struct) -> list[str]:
    texts: list[str] = []
    for name, fields in TEXTS.items():
        for item in getattr(front, name, ()):
            texts += [getattr(item, field) for field in fields]
    return texts


def split_texts[T: msgspec.Struct](front: T, html: str) -> tuple[T, Text]:
    """Return the front matter with its texts as HTML, and the rest of the page."""
    *parts, body = html.split(_NEXT)
    if len(parts) < len(_list_texts(front)):  # as when a preview shows a macro's error in place of the page
        raise PageError("its front matter isn't shown, because a failed macro or a plugin has replaced the page")
    texts = iter(parts)
    changed = {
        name: tuple(_fill(item, fields, texts) for item in getattr(front, name))
        for name, fields in TEXTS.items()
        if hasattr(front, name)
    }
    return msgspec.structs.replace(front, **changed), read_text(body)


def read_heading(html: str) -> Markup:
    """Return the content of a page's main heading; empty without one."""
    heading = _TITLE.search(html)
    return from_page(heading[1] if heading else "")


def read_text(html: str) -> Text:
    """Return the sections of a page, without its title."""
    intro, *rest = _split_at_headings(_TITLE.sub("", html, count=1))
    pairs = zip(rest[::2], rest[1::2], strict=True)
    sections = tuple(Section(from_page(heading), from_page(text)) for heading, text in pairs)
    return Text(from_page(intro.strip()), sections)


def _split_at_headings(html: str) -> Iterator[str]:
    """Yield text and headings in turn. A heading inside a block, such as the map, stays in its text."""
    depth = 0
    done = 0
    for tag in _OUTLINE.finditer(html):
        if tag["block"]:
            depth += -1 if tag["end"] else 1
        elif tag["heading"] and depth <= 0:
            yield html[done : tag.start()]
            yield tag["heading"]
            done = tag.end()
    yield html[done:]


def _fill(item: msgspec.Struct, fields: tuple[str, ...], texts: Iterator[str]) -> msgspec.Struct:
    """Return an item with its texts as HTML; a single paragraph loses its <p>."""
    html = {}
    for field in fields:
        text = next(texts).strip()
        if paragraph := _PARAGRAPH.fullmatch(text):
            text = paragraph[1]
        html[field] = from_page(text)
    return msgspec.structs.replace(item, **html)


def is_blank(markdown: str, empty_block: str = "") -> bool:
    """Return whether a page has no text. `empty_block` names a block that has nothing to list."""
    text = re.sub(r"(?m)^#+ .*", "", blank_comments(blank_todos(markdown))).strip()
    return not text or bool(re.fullmatch(rf"""\{{\{{\s*portfolio\(["']{empty_block}["']\)\s*\}}\}}""", text))
