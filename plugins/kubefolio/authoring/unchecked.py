"""Find claims, measures and blocks that a built site shows as they were typed, so that nothing checked them."""

from __future__ import annotations

import html
import re
from collections.abc import Iterator, Mapping
from pathlib import Path

from kubefolio.authoring.own_texts import SNIPPET, read_own_files
from kubefolio.config.project import Project
from kubefolio.privacy.decoding import list_pages
from kubefolio.rendering.mentions import NOT_PROSE
from kubefolio.support.page_text import FRONT_MATTER, blank_code
from kubefolio.support.problems import Place, Problem, Severity
from kubefolio.support.text import line_at

_SCHEME = r"(?i:claim|measure)s?:(?: |%20)*[\w./@-]+"
_MACRO = r"\{\{-?\s*(?:(?:claim|measure|portfolio)\s*\(|facts\.)[^{}<\n]*(?:\}\})?"
_LEFT = re.compile(
    rf"""(?:\[[^\[\]<>\n]*)?(?P<link>\] ?[(\[] ?{_SCHEME}[)\]]?)|href=["']?(?P<address>{_SCHEME})|(?P<macro>{_MACRO})"""
)
_SIGNS = (b"claim:", b"claims:", b"measure:", b"measures:", b"{{")
"""A page without these needs no closer look."""
_IN_FRONT_MATTER = "Move it from the front matter into the page's text. Without 'title:', its '# heading' is the title"
_OUTSIDE_PAGES = (
    "Macros don't run in snippets, templates or settings. "
    "Move it into a page, or into a file in docs/ that the page reads with {% include 'FILE' %}"
)


def find_unchecked(site: Path, project: Project) -> Iterator[Problem]:
    """Yield a fault for each claim link, measure link or macro that a built site shows as it was typed."""
    texts: dict[str, str] = {}
    reported = set()
    for page in list_pages(site):
        data = (site / page).read_bytes()
        lower = data.lower()
        if not any(sign in lower for sign in _SIGNS):
            continue
        for left in _LEFT.finditer(NOT_PROSE.sub("", data.decode(errors="replace"))):
            typed = html.unescape(left["address"] or left[0])
            if typed in reported:  # a title or a footer is on many pages
                continue
            reported.add(typed)
            texts = texts or dict(read_own_files(project))
            if place := _locate(_list_spellings(left), str(page), texts):
                advice = _advise(left, place, texts)
                text = f"{typed} is published as you typed it, and isn't checked"
                yield Problem(Severity.FAULT, text, *place, remedy=advice)


def _is_front_matter(place: Place, texts: Mapping[str, str]) -> bool:
    """Return whether a line is in its file's front matter. `texts` has the owner's files by path."""
    front = FRONT_MATTER.match(texts.get(place.file, ""))
    return front is not None and place.line <= front[0].count("\n")


def _is_page(place: Place, texts: Mapping[str, str]) -> bool:
    """Return whether a place is in one of the owner's Markdown files that no other one includes."""
    path = place.file
    snippets = (snippet for text in texts.values() for snippet in SNIPPET.findall(text))
    return path.endswith(".md") and not any(f"/{path}".endswith(f"/{Path(name).as_posix()}") for name in snippets)


def _advise(left: re.Match[str], place: Place, texts: Mapping[str, str]) -> str:
    """Return how to fix the unrendered macro or link `left`, which depends on the place where the owner typed it."""
    if left["macro"] and _is_front_matter(place, texts):
        return _IN_FRONT_MATTER
    if "portfolio" in (left["macro"] or ""):
        return "Write it as a paragraph of its own, between empty lines"
    if left["macro"] and not _is_page(place, texts):
        return _OUTSIDE_PAGES
    if left["macro"]:
        return "It needs the 'macros' plugin, and 'render_macros: true' if that's off for this page"
    return (
        "Write [words](claim:id) or [number](measure:id) in the text of a page, not in a title, attribute or template"
    )


def _list_spellings(left: re.Match[str]) -> list[str]:
    """Return the texts to search the owner's files for, to find an unrendered link or macro; the most exact first."""
    if address := left["address"]:
        return [f'"{address}', f"'{address}", address.replace("%20", " ")]
    return [html.unescape(left[0]), left["link"] or left["macro"].partition("&")[0]]


def _locate(spellings: list[str], page: str, texts: Mapping[str, str]) -> Place | None:
    """Return the file and line where the owner typed one of the spellings, or else the built `page` that shows it.

    `texts` has the owner's files by path. Return None if they only have it in code: that's an example, which got into a
    menu without its `<code>` tags.
    """
    stem = page.removesuffix(".html")
    endings = (f"/{stem}.md", f"/{stem.removesuffix('/index')}.md")
    paths = sorted(texts, key=lambda path: (not path.endswith(endings), len(path)))
    for spelling in spellings:
        holders = [path for path in paths if spelling in texts[path]]
        for path in holders:
            position = blank_code(texts[path]).find(spelling)
            if position >= 0:
                return Place(path, line_at(texts[path], position))
        if holders:
            return None
    return Place(page)
