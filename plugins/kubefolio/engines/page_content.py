"""Find what a built page says, without the menus and other parts that its theme puts around that."""

from __future__ import annotations

import re
from functools import cache

_PLACES = (
    re.compile(r'<(main) id="main">'),  # our theme
    re.compile(r'<(article) class="md-content__inner[^>]*>'),  # Material's and Zensical's
    re.compile(r'<(\w+)\s[^<>]*\brole="main"[^>]*>'),  # the two that come with MkDocs
    re.compile(r"<(main)\b[^>]*>"),
    re.compile(r"<(article)\b[^>]*>"),
    re.compile(r"<(body)\b[^>]*>"),
)
"""Where themes have the content. The first that a page has counts."""
_OF_THEME = re.compile(
    r'<(nav|p|div|span|article|aside|form|a)\s[^<>]*?\b(?:id="__skip"|class="(?:'
    r"kf-in kf-(?:sub|up|about-page)|kf-tree|kf-toc|kf-extended|kf-post|kf-pages"
    r'|md-content__button|md-tags|md-source-file|md-feedback|md-post|md-pagination)[ "])[^>]*>'
    r'|<(p) class="kf-when">'
    r'|<(aside)(?=[^<>]*\bclass="kf-notice")[^<>]*\shidden\b[^<>]*>'
)
"""What themes add within that place: menus, buttons, tags, dates, and a blog's list of posts. Also a hidden notice."""
_PROSE = re.compile(r'<div class="kf-in kf-read">\s*<article class="kf-prose">(.*)</article>\s*</div>', re.DOTALL)
_ADDED_TITLE = re.compile(r'\A<h1(?: id="__skip")?>.*?</h1>', re.DOTALL)
"""For a page without a heading. One that Markdown makes has an ID of its own."""
_UNQUOTED = re.compile(r"<meta (?:charset|name|content|http-equiv)=\w")
"""Shows that a minifier has taken the quotes from attributes."""
_TAG = re.compile(r"""<[a-z][\w-]*\s(?>(?:[^>"']+|"[^"]*"|'[^']*')*)>""")
_VALUE = re.compile(r"""="[^"]*"|='[^']*'|=([^\s>]+)""")


def find_content(page: str) -> str:
    """Return the HTML of a page's content; empty if it has none, as a redirect."""
    if _UNQUOTED.search(page):
        page = _TAG.sub(_quote_values, page)
    if '<meta http-equiv="refresh"' in page.partition("<body")[0]:
        return ""
    start = next(filter(None, (place.search(page) for place in _PLACES)), None)
    if not start:
        return ""
    end, _ = _find_end(page, start[1], start.end())
    content = _remove_parts_of_theme(page[start.end() : end]).strip()
    prose = _PROSE.fullmatch(content)
    return prose[1].strip() if prose else content


def remove_added_title(content: str) -> str:
    """Return a page's content without the heading that the theme has made of its title."""
    return _ADDED_TITLE.sub("", content).strip()


def _quote_values(tag: re.Match[str]) -> str:
    return _VALUE.sub(lambda value: f'="{value[1]}"' if value[1] else value[0], tag[0])


def _remove_parts_of_theme(content: str) -> str:
    kept = []
    position = 0
    while part := _OF_THEME.search(content, position):
        kept.append(content[position : part.start()])
        _, position = _find_end(content, part[1] or part[2] or part[3], part.end())
    return "".join(kept) + content[position:]


def _find_end(text: str, name: str, position: int) -> tuple[int, int]:
    """Return where the end tag of the element that's open at a position begins and ends."""
    depth = 1
    for tag in _match_tags(name).finditer(text, position):
        depth += -1 if tag[1] else 1
        if not depth:
            return tag.span()
    return len(text), len(text)


@cache
def _match_tags(name: str) -> re.Pattern[str]:
    return re.compile(rf"<(/?){name}(?=[\s>])[^>]*>")
