"""The owner's words on a generated page: a note, and links to their pages about it."""

import posixpath
import re
from collections.abc import Iterable
from html import unescape

from markupsafe import Markup

from kubefolio.rendering.components.encode import encode, fill
from kubefolio.rendering.components.masking import mask, unmask
from kubefolio.support.language import tr

SLOT = "<!-- own words -->"
"""Their place in the template of a page."""
_HEADING = re.compile(r"(</?h)([1-6])(?=[ >])")
_TOP_LEVEL = 3
"""Of the headings in a note, below the heading "Notes"."""
_LINK_ATTRIBUTES = ("href", "src", "srcset", "poster", "data")
_TAG = re.compile(r"<[a-zA-Z][^>]*>")
_ATTRIBUTE = re.compile(rf"""(\s({"|".join(_LINK_ATTRIBUTES)})=(["'])?)((?(3).*?(?=\3)|[^\s>]+))""", re.DOTALL)
_PATH = re.compile(r"^(?:[^?#\s\x02]|(?<=&)#)+(?![^?#\s])")
"""A URL up to its query or anchor, unless it has a placeholder of Markdown's."""
_ABSOLUTE = re.compile(r"[\w+.-]+:|[/#?]")


def lower_headings(note: str) -> str:
    """Return the HTML of a note with its headings below those of the page that shows it."""
    top = min((int(level) for _, level in _HEADING.findall(note)), default=_TOP_LEVEL)
    return _HEADING.sub(lambda tag: f"{tag[1]}{min(6, int(tag[2]) - top + _TOP_LEVEL)}", note)


def move_links(html: str, old_folder: str, new_folder: str) -> str:
    """Return HTML whose relative links lead to the same files from another folder."""

    def move(attribute: re.Match[str]) -> str:
        return attribute[1] + move_attribute(attribute[2], attribute[4], old_folder, new_folder)

    return _TAG.sub(lambda tag: _ATTRIBUTE.sub(move, tag[0]), html)


def move_attribute(name: str, value: str, old_folder: str, new_folder: str) -> str:
    """Return the value of an HTML attribute, with its relative links starting from another folder."""

    def move(path: re.Match[str]) -> str:
        plain = unmask(path[0])  # from a cluster, so it may be a whole URL
        if _ABSOLUTE.match(unescape(plain)):  # entities may hide a scheme, as in Markdown's links to mailboxes
            return path[0]
        if plain != path[0]:
            return str.__str__(mask(_PATH.sub(move, plain)))
        moved = posixpath.relpath(posixpath.join("/", old_folder, plain), f"/{new_folder}")
        return f"{moved}/" if plain.endswith("/") else moved

    if name not in _LINK_ATTRIBUTES:
        return value
    urls = re.split(r",\s+|(?<=\d[wx]),", value) if name == "srcset" else [value]
    return ", ".join(_PATH.sub(move, url) for url in urls)


def render_page_list(pages: Iterable[tuple[str, str, bool]]) -> Markup:
    """Return a list from the title and link of each page, and whether it's private; empty without pages."""
    items = Markup()
    for title, link, is_private in pages:
        mark = " " + tr("(private page)") if is_private else ""
        items += Markup('<li><a href="{}">{}</a>{}</li>').format(link, encode(title), mark)
    html = '<div data-search-exclude><h2 class="kf-foreword__label">{}</h2><ul class="kf-foreword__pages">{}</ul></div>'
    return items and fill(html, tr("Related pages"), items)


def render_own_words(note: str, page_list: str) -> str:
    """Return the box with the HTML of a note and a list of pages; empty without both."""
    if note.strip():
        anchor = "" if ' id="notes"' in note else ' id="notes"'
        heading = tr("Notes")
        note = f'<h2 class="kf-hidden"{anchor}>{heading}</h2><div class="kf-prose">{note}</div>'
    return f'<div class="kf-foreword">{note}{page_list}</div>' if note.strip() or page_list else ""


def render_private_mark() -> Markup:
    """Return the line that marks a private page or note."""
    return fill('<p class="kf-notice" data-search-exclude>{}</p>', tr("Private: the public site leaves this out."))
