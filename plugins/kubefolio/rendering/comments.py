"""Remove the owner's HTML comments from a page's Markdown, and from its HTML.

Any plugin or hook may take a comment for its mark, at any of its events. So a page keeps its comments until the site is
built, and only what the page is turned into earlier, such as a feed's abstract, loses them before that.
"""

import re

from kubefolio.support.page_text import replace_html_comments

_INSTRUCTIONS = (
    r"\s*more\s*-->",  # ends a post's excerpt
    r"\s*material/tags\b",
    r"nav-->",  # begins the menu of literate-nav
    r"\s*-+8<-+ +\[ *(?:start|end):",  # a section for snippets
    r"\s*(?:kubefolio: next|own words) -->",
    r"zensical:",
    r"! Font Awesome",  # the licence of an icon
    r"#\s*(?:[a-z]+\s+[a-z]+=|(?:else|endif)\s*-->)",  # for the server, such as `#include virtual="…"`
    r"/?email_off-->",  # for Cloudflare
)
"""What follows `<!--` in a comment that's written for a program."""
_NOTE_START = re.compile(rf"<!--(?!{'|'.join(_INSTRUCTIONS)})")
_COMMENT_OR_TAG = re.compile(
    r"(?P<comment><!--(?:-?>|.*?--!?>))"
    r"|<(?P<raw>script|style|textarea|title)(?=[\s>]).*?</(?P=raw)"
    r"""|<[a-z](?:=\s*"[^"]*"|=\s*'[^']*'|[^>])*+>""",
    re.DOTALL | re.IGNORECASE,
)
"""A `<!--` in a script or in an attribute begins no comment."""
_EMPTY = "<!-- -->"


def remove_from_html(html: str, settings: object = "") -> str:
    """Return HTML without its comments. Instructions stay, and so does a comment that some `settings` name."""
    if not _NOTE_START.search(html):
        return html
    return _COMMENT_OR_TAG.sub(lambda found: _drop_note(found[0], settings) if found["comment"] else found[0], html)


def remove_from_markdown(markdown: str, settings: object) -> str:
    """Return a page's text without such comments. Those in code stay."""
    # The added line keeps a `---` at the top from being taken for front matter.
    return replace_html_comments(f"\n{markdown}", lambda comment: _drop_note(comment, settings))[1:]


def empty_long_comments(markdown: str) -> str:
    """Return a page's text with an empty comment in place of each that has several lines.

    Markdown shows such a comment as text if it's indented or follows other words, and has several blocks.
    """

    def empty(comment: str) -> str:
        return _EMPTY if "\n" in comment and _NOTE_START.match(comment) else comment

    return replace_html_comments(f"\n{markdown}", empty)[1:]


def _drop_note(comment: str, settings: object) -> str:
    """Return nothing, unless a program needs the comment. A blog's options may name another end of excerpts."""
    is_needed = not _NOTE_START.match(comment) or comment in str(settings)
    return comment if is_needed else ""
