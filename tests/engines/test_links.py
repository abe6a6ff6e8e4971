"""Every address in a published site leads to one of its files, on both engines."""

from __future__ import annotations

import gzip
import html
import json
import re
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import unquote, urljoin, urlsplit

import pytest

from tests.engines.bilingual import URL, build_bilingual

_ADDRESS = re.compile(
    r'\s(?:href|src|data-worker|data-index)="([^"]*)"|<loc>(.*?)</loc>|property="og:(?:url|image)" content="([^"]*)"'
)
SHAPES = {
    "our look": ({}, {}),
    "their look": ({"post_url_format": "{categories}/{slug}"}, {"look": False, "prefix": "cluster/"}),
    "short addresses": ({"post_url_format": "{date}/{file}", "post_url_date_format": "yyyy"}, {"prefix": "cluster/"}),
}


@pytest.fixture(
    scope="module",
    params=[(engine, shape) for engine in ("mkdocs", "zensical") for shape in SHAPES],
    ids=", ".join,
)
def site(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Path:
    engine, shape = request.param
    blog, options = SHAPES[shape]
    return build_bilingual(tmp_path_factory.mktemp(engine), engine, blog, **options)


def list_addresses(file: Path) -> Iterator[str]:
    """Yield the addresses in a page, a sitemap, a feed, a search index or the list for assistants."""
    if file.name in ("search.json", "search_index.json"):
        index = json.loads(file.read_bytes())
        above = "../" if file.name == "search_index.json" else "./"
        yield from (above + entry["location"] for entry in index.get("docs") or index["items"])
    elif file.name == "llms.txt":
        yield from re.findall(r"\]\((.*?)\)", file.read_text("utf-8"))
    elif file.name.endswith((".html", ".xml", ".xml.gz")):
        data = gzip.decompress(file.read_bytes()) if file.suffix == ".gz" else file.read_bytes()
        yield from (html.unescape("".join(groups)) for groups in _ADDRESS.findall(data.decode()))


def find_file(site: Path, address: str) -> Path:
    path = site / unquote(address.partition("#")[0].partition("?")[0].removeprefix(URL))
    return path / "index.html" if path.is_dir() else path


@pytest.mark.slow
def test_every_link_hreflang_sitemap_and_search_entry_leads_to_a_file(site: Path) -> None:
    followed = set()
    dead = {}
    for file in filter(Path.is_file, site.rglob("*")):
        name = file.relative_to(site).as_posix()
        for address in list_addresses(file):
            target = urljoin(URL + name, address)
            if urlsplit(target).netloc == urlsplit(URL).netloc:
                followed.add(target)
                if not (target.startswith(URL) and find_file(site, target).is_file()):
                    dead[target] = name
    assert dead == {}
    assert f"{URL}es/network/" in followed


@pytest.mark.slow
def test_a_post_and_its_translation_link_to_each_other(site: Path, request: pytest.FixtureRequest) -> None:
    if "zensical, their look" in request.node.name:
        pytest.skip("Zensical's own theme links to the home page of each language")
    pages = {page: page.read_text("utf-8") for page in site.glob("**/blog/**/index.html")}
    for title, language, translated in (("Three disks", "es", "Tres discos"), ("Mi túnel", "en", "My tunnel")):
        (page,) = [
            page for page, text in pages.items() if f"<title>{title}" in text and page_language(text) != language
        ]
        (link,) = re.findall(rf'<link rel="alternate" href="([^"]*)" hreflang="{language}"', pages[page])
        target = find_file(site, urljoin(URL + page.relative_to(site).as_posix(), link))
        assert f"<title>{translated}" in target.read_text("utf-8")


def page_language(text: str) -> str:
    return re.search(r'<html lang="(\w+)"', text)[1]
