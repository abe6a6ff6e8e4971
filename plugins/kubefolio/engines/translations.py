"""Correct the links between languages in a built site.

Each language is built alone, and takes a page's address for that of its translations. But a post's address comes from
its title, and some pages, such as a blog's categories, are only in one language.
"""

from __future__ import annotations

import html
import re
from collections.abc import Mapping, Sequence
from functools import partial
from itertools import permutations
from pathlib import Path
from urllib.parse import quote, unquote, urljoin, urlsplit

from kubefolio.engines.sitemap import repack_sitemap

Addresses = Mapping[str, Mapping[str, str]]
"""By the folder of each language, empty for the main one: the addresses of its pages by their paths in docs/."""

_LINK = re.compile(r'<(?P<tag>a|link|xhtml:link)\s(?=[^<>]*\bhreflang=)[^<>]*?\bhref="(?P<href>[^"]*)"[^<>]*>')


def link_translations(site: Path, site_url: str, addresses: Addresses, pages: Sequence[Path] | None = None) -> None:
    """Lead each link to the real translation. Without one, readers get its home page, and robots no link."""
    translations = {}
    for here, there in permutations(addresses, 2):
        for path in addresses[here].keys() & addresses[there].keys():
            translations[unquote(there + addresses[here][path])] = unquote(there + addresses[there][path])
    root = f"{site_url.rstrip('/')}/"

    def correct(link: re.Match[str], file: Path) -> str:
        href = html.unescape(link["href"])
        target = urljoin(root + quote(file.relative_to(site).as_posix()), href)
        address = unquote(target.removeprefix(root))
        if not target.startswith(root) or _exists(site / address):
            return link[0]
        if address in translations and _exists(site / translations[address]):
            address = translations[address]
        elif link["tag"] == "a":
            address = max((folder for folder in addresses if address.startswith(folder)), key=len)
        else:
            return ""
        start = root if urlsplit(href).netloc else urlsplit(root).path
        return link[0].replace(link["href"], html.escape(start + quote(address)), 1)

    for file in (*site.rglob("*.html"), *site.rglob("sitemap.xml")) if pages is None else pages:
        built = file.read_bytes().decode("utf-8", "surrogateescape")
        corrected = _LINK.sub(partial(correct, file=file), built) if "hreflang" in built else built
        if corrected != built:
            file.write_bytes(corrected.encode("utf-8", "surrogateescape"))
            repack_sitemap(file)


def _exists(page: Path) -> bool:
    return page.is_file() or (page / "index.html").is_file()
