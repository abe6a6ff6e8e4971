"""Built pages as Markdown, for grep and AI assistants: `index.md` next to each `index.html`, and `llms-full.txt`.

A copy is made from the finished page, so it has nothing that a plugin, a hook or a template took out of that.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path

from kubefolio.engines.page_content import find_content, remove_added_title
from kubefolio.engines.to_markdown import convert_for_grep, convert_page
from kubefolio.facts.factset import observation_times
from kubefolio.pipeline.build import Build
from kubefolio.rendering.components.notice import render_times
from kubefolio.rendering.portfolio.seo import LLMS
from kubefolio.support.cache import Results, keep_results
from kubefolio.support.files import read_if_there
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr, use_language

_FULL_TEXT = "llms-full.txt"
_ENCRYPTING = re.compile(r"(?<![a-z])(?<!lets[-_])encrypt")
_LINK_TARGET = re.compile(r"(?<=\]\()[^)]+")


@frozen
class BuiltPage:
    """A page that an engine has written."""

    path: str
    """Of its HTML file in the site."""
    address: str
    is_generated: bool

    @property
    def copy_path(self) -> str:
        """Return the path of its Markdown copy."""
        return f"{self.path.removesuffix('html')}md"


def wants_copies(build: Build) -> bool:
    """Return whether a site gets copies. A preview doesn't, nor a public site of which our pages are only a part."""
    return not build.policy.is_serving and (build.site.is_private or not build.is_guest)


def name_encrypting(names: Iterable[str]) -> str:
    """Return the first of these plugins and hooks that encrypts pages, which a copy would give away; else nothing."""
    return next(filter(_ENCRYPTING.search, names), "")


def remove_copies(site: Path, pages: Sequence[BuiltPage]) -> None:
    """Delete what an earlier build into this folder has made of these pages."""
    if (site / _FULL_TEXT).exists():
        for path in (_FULL_TEXT, *(page.copy_path for page in pages)):
            (site / path).unlink(missing_ok=True)


def write_copies(site: Path, pages: Sequence[BuiltPage], build: Build) -> None:
    """Write the copies of a built site's pages, but never over a file of the owner's or of another plugin's."""
    if not pages:
        return
    is_private = build.site.is_private
    texts: dict[BuiltPage, str] = {}
    with keep_results("markdown", build.portfolio.site_name, build.site.language, build.site.edition) as results:
        for page in pages:
            if text := _convert(site, page, results, is_private=is_private):
                texts[page] = text
    notice = _word_notice(build) if is_private else ""
    for page, text in texts.items():
        _write_new(site / page.copy_path, notice + text)

    root = build.portfolio.site_url or "/"
    listing = (read_if_there(site / LLMS) or b"").decode("utf-8", "surrogateescape")
    by_url = {root + address: page for page in texts for address in (page.address, page.copy_path)}
    listed = dict.fromkeys(by_url[url] for url in _LINK_TARGET.findall(listing) if url in by_url)
    if is_private:  # the menu lacks the pages of applications, and links in a page start from its folder
        parts = [f"<!-- {page.copy_path} -->\n{texts[page]}" for page in listed | dict.fromkeys(texts)]
        _write_new(site / _FULL_TEXT, notice + "\n".join(parts))
    elif listing:
        _write_new(site / _FULL_TEXT, "\n".join(texts[page] for page in listed))
    if listing:
        # The site's URL is that of the public site, so the private one's links are relative.
        listing = _link_to_copies(listing, by_url, "" if is_private else root)
        _write(site / LLMS, f"{listing}\n{notice.strip()}\n" if notice else listing)


def _convert(site: Path, page: BuiltPage, results: Results, *, is_private: bool) -> str:
    """Return a built page as Markdown; empty if it says nothing."""
    built = (read_if_there(site / page.path) or b"").decode("utf-8", "replace")
    html = find_content(built)
    if not (is_private or page.is_generated):
        html = remove_added_title(html)
    if not html:
        return ""
    convert = convert_for_grep if is_private else convert_page
    return convert(html, results, is_generated=page.is_generated)


def _word_notice(build: Build) -> str:
    """Return the paragraph which says that a file is private, and when its facts were read."""
    times = sorted(time for cluster in build.edition.clusters for time in observation_times(cluster.facts))
    with use_language(build.site.language):
        date = render_times(times or [build.site.now or datetime.now(UTC)], "./").striptags()
        warning = tr("This site has private data. Don't publish it.")
    return f"> **{warning}** {date}\n\n"


def _link_to_copies(listing: str, by_url: Mapping[str, BuiltPage], root: str) -> str:
    return _LINK_TARGET.sub(lambda url: root + by_url[url[0]].copy_path if url[0] in by_url else url[0], listing)


def _write_new(file: Path, text: str) -> None:
    if not file.exists():
        _write(file, text)


def _write(file: Path, text: str) -> None:
    file.write_bytes(text.encode("utf-8", "surrogateescape"))  # on Windows, text would get CRLF
