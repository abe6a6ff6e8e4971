"""Find what a built site loads against the Content-Security-Policy.

No script runs, so what a script loads is only found for Google Analytics, giscus and a repository's stars.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from fnmatch import fnmatchcase
from functools import lru_cache
from html.parser import HTMLParser
from pathlib import Path

from kubefolio.privacy.decoding import list_files
from kubefolio.privacy.scripts import DIRECTIVES, INLINE, Sources
from kubefolio.support.mermaid import has_diagram

_Load = tuple[str, str]
"""A directive of the policy, and a URL or a keyword."""

_ORIGIN = re.compile(r"(https?:)?//(?:[^/@]*@)?([a-z0-9*._-]+(?::\d+)?)")
_ATTRIBUTES = {
    ("audio", "src"): "media-src",
    ("embed", "src"): "object-src",
    ("form", "action"): "form-action",
    ("iframe", "src"): "frame-src",
    ("image", "href"): "img-src",
    ("image", "xlink:href"): "img-src",
    ("img", "src"): "img-src",
    ("img", "srcset"): "img-src",
    ("input", "src"): "img-src",
    ("object", "data"): "object-src",
    ("script", "src"): "script-src",
    ("source", "src"): "media-src",
    ("source", "srcset"): "img-src",
    ("track", "src"): "media-src",
    ("video", "poster"): "img-src",
    ("video", "src"): "media-src",
}
_LINKS = {"stylesheet": "style-src", "icon": "img-src", "manifest": "manifest-src", "modulepreload": "script-src"}
_IN_TAG = r"""(?:[^>"'\s]++|\s|"[^"]*"|'[^']*')"""
_MAY_LOAD = re.compile(
    r"<(?:!--.*?-->|(script|style|textarea)\b.*?</\1\s*>"
    rf"|(?:link|image|\w{_IN_TAG}*?\s(?:src\w*|data|action|poster|style|on\w+|data-md-component)\s*=)(?>{_IN_TAG}*)>)",
    re.DOTALL | re.IGNORECASE,
)
"""The elements that are worth parsing, and those whose content isn't HTML."""
_CSS_COMMENT = re.compile(r"/\*.*?\*/", re.DOTALL)
_CSS_URL = re.compile(r"""(@import\s*(?:url\()?|url\()\s*["']?((?:https?://|//|data:)[^"')\s]+)""")
_FONT_FACE = re.compile(r"(@font-face[^}]*)")
_MATHS = re.compile(r"katex|mathjax", re.IGNORECASE)
_TAG_MANAGER = "https://www.googletagmanager.com"
_FOLLOWED_BY: Mapping[str, list[_Load]] = {
    "https://fonts.googleapis.com": [("font-src", "https://fonts.gstatic.com")],
    "https://cdn.credly.com": [("frame-src", "https://www.credly.com")],
    "https://giscus.app": [("frame-src", "https://giscus.app"), ("style-src", "https://giscus.app")],
    _TAG_MANAGER: [
        ("connect-src", "https://*.google-analytics.com"),
        ("connect-src", "https://*.analytics.google.com"),
    ],
}
"""What a stylesheet or script from an origin goes on to load."""
_REPOSITORY_APIS = {"https://github.com/": "https://api.github.com", "https://gitlab.com/": "https://gitlab.com"}
"""Where the theme asks for the stars of `repo_url`."""


class _Page(HTMLParser):
    """Collects what a page loads."""

    def __init__(self) -> None:
        super().__init__()
        self.loads: list[_Load] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.loads += _list_in_element(tag, {name: value.strip() for name, value in attrs if value})

    def handle_data(self, data: str) -> None:
        if self.cdata_elem == "style":
            self.loads += [("style-src", INLINE), *_list_in_styles(data)]
        elif self.cdata_elem == "script":
            self.loads += _list_in_script(data)


def find_blocked(site: Path, host: str, allowed: Mapping[str, list[str]]) -> dict[str, list[str]]:
    """Return the sources that each directive lacks, for a built site that nginx serves at a host."""
    loads = trace_blocked(site, host, add_sources(allowed, [("style-src", INLINE)]))
    return add_sources({}, loads)


def add_sources(allowed: Sources, loads: Collection[_Load]) -> dict[str, list[str]]:
    """Return a setting that also allows these sources."""
    setting = {directive: list(sources) for directive, sources in allowed.items()}
    for directive, source in sorted(loads):
        setting.setdefault(directive, []).append(source)
    return setting


def trace_blocked(site: Path, host: str, allowed: Sources, generated: Collection[str] = ()) -> dict[_Load, list[str]]:
    """Return each directive and source that the policy lacks, with the files of the site that need it."""
    needed = defaultdict(set)
    for file in list_files(site):
        for directive, url in _list_loads(site, file, is_generated=file in generated):
            source = _name_source(url, host)
            for load in ((directive, source), *_list_following(directive, url, source, allowed)):
                needed[load].add(file)
    return {
        (directive, source): sorted(files)
        for (directive, source), files in sorted(needed.items())
        if _is_blocked(directive, source, allowed)
    }


def _is_blocked(directive: str, source: str, allowed: Sources) -> bool:
    return not any(_allows(rule, source) for rule in (*DIRECTIVES[directive].split(), *allowed.get(directive, ())))


def _list_following(directive: str, url: str, source: str, allowed: Sources) -> list[_Load]:
    """Return what a browser may go on to load after a URL."""
    if directive == "object-src":  # Chromium shows a PDF or a page in a frame
        return [("frame-src", source)]
    if source in _FOLLOWED_BY or "//" not in source:
        return _FOLLOWED_BY.get(source, [])
    if directive == "script-src" and _MATHS.search(url):
        return [("font-src", source), ("style-src", INLINE)]
    # We can't read that stylesheet. Once it's allowed, the owner has decided about its fonts.
    may_have_fonts = directive == "style-src" and _is_blocked(directive, source, allowed)
    return [("font-src", source)] if may_have_fonts else []


def _name_source(url: str, host: str) -> str:
    """Return what allows a URL in a policy."""
    if url == INLINE:
        return url
    if url.startswith("data:"):
        return "data:"
    origin = _ORIGIN.match(url.lower())
    if not origin or origin[2] == host:
        return "'self'"
    return f"{origin[1] or 'https:'}//{origin[2]}"


def _allows(pattern: str, source: str) -> bool:
    scheme, _, host = source.partition("//")
    if not host:
        return pattern == source
    return pattern == scheme or any(fnmatchcase(form, pattern.rstrip("/")) for form in (source, host))


def _list_loads(site: Path, file: str, *, is_generated: bool) -> set[_Load]:
    if not (file.endswith((".html", ".css")) or fnmatchcase(file, "assets/inline.*.js")):
        return set()
    data = (site / file).read_bytes()
    if is_generated and file.endswith(".html"):  # only the owner's note can load something that their own pages don't
        data = data.partition(b'<h2 id="notes">')[2]
    text = data.decode("utf-8", "replace")
    if file.endswith(".css"):
        return set(_list_in_styles(text))
    if file.endswith(".js"):
        return set(_list_in_script(text))
    loads = {load for element in _MAY_LOAD.finditer(text) for load in _parse_element(element[0])}
    return loads - {("style-src", INLINE)} if has_diagram(text) else loads


@lru_cache(maxsize=1024)  # those of the theme are on every page
def _parse_element(html: str) -> list[_Load]:
    page = _Page()
    page.feed(html)
    return page.loads


def _list_in_script(script: str) -> Iterator[_Load]:
    if _TAG_MANAGER in script:
        yield "script-src", _TAG_MANAGER


def _list_in_element(tag: str, attributes: Mapping[str, str]) -> Iterator[_Load]:
    for name, value in attributes.items():
        if directive := _ATTRIBUTES.get((tag, name)):
            urls = value.split(",") if name == "srcset" else [value]
            yield from ((directive, url.strip()) for url in urls)
        elif name == "style":
            yield "style-src", INLINE
            yield from _list_in_styles(value)
        elif name.startswith("on"):
            yield "script-src", INLINE
    address = attributes.get("href", "")
    if tag == "link":
        for relation in _LINKS.keys() & attributes.get("rel", "").split():
            yield _LINKS[relation], address
    if attributes.get("data-md-component") == "source":
        yield from (("connect-src", api) for start, api in _REPOSITORY_APIS.items() if address.startswith(start))


def _list_in_styles(css: str) -> Iterator[_Load]:
    for part in _FONT_FACE.split(_CSS_COMMENT.sub("", css)):
        directive = "font-src" if part.startswith("@font-face") else "img-src"
        for how, url in _CSS_URL.findall(part):
            yield "style-src" if how.startswith("@import") else directive, url
