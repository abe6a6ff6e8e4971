"""Claims and measures are consistent across the example site."""

from __future__ import annotations

import html
import json
import re
from collections import defaultdict
from collections.abc import Iterator
from html.parser import HTMLParser
from pathlib import Path

import pytest

from kubefolio.measures import load_catalogue
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.portfolio.blocks import Portfolio
from kubefolio.rendering.portfolio.profile import Profile
from kubefolio.support.language import tr_known, use_language
from tests.real.servers.chromium import Browser
from tests.real.site import ROOT
from tests.scenarios import SITE, scenario

PAGE = "projects/homelab/"
SPANISH = "es"
MEASURES = load_catalogue(str(ROOT / "measures.yml")).measures


@pytest.fixture(scope="module")
def site(published_site: Path) -> Path:
    """Return the project's own site."""
    return published_site


class Shown(HTMLParser):
    """The measures on a page, from its `data` elements: definition, value and text."""

    def __init__(self) -> None:
        """Start with none."""
        super().__init__(convert_charrefs=True)
        self.found: list[tuple[str, str, str]] = []
        self._open: tuple[str, str] | None = None
        self._text = ""

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        """Begin a measure."""
        given = dict(attrs)
        if tag == "data" and "kf-measure" in str(given.get("class")):
            self._open, self._text = (str(given["title"]), str(given["value"])), ""

    def handle_data(self, data: str) -> None:
        """Collect its text."""
        self._text += data

    def handle_endtag(self, tag: str) -> None:
        """End it."""
        if tag == "data" and self._open:
            _, value = self._open
            own_text = re.sub(rf"^({re.escape(value)}) (?:of|de) \d+", r"\1", self._text)  # a total is another measure
            self.found.append((*self._open, own_text))
            self._open = None


def list_pages(site: Path) -> list[Path]:
    """Return the pages of a site in one language."""
    return [page for page in sorted(site.rglob("*.html")) if not page.is_relative_to(site / SPANISH)]


def measures_of(site: Path) -> Iterator[tuple[str, str, str, str]]:
    """Yield page, definition, value and text of the measures on a site's pages in one language."""
    for page in list_pages(site):
        shown = Shown()
        shown.feed(page.read_text("utf-8"))
        for definition, value, text in shown.found:
            yield page.relative_to(site).as_posix(), definition, value, text


def measure_named(title: str) -> str:
    """Return the name of the measure with this definition; if several have it, all their names.

    What an element has a definition of that no measure of the catalogue has, such as a part of one, is its own name.
    """
    named = [one.id for one in MEASURES if title.startswith(tr_known(one.definition)[:450])]
    return " or ".join(named) or title


def folder_of(site: Path, language: str) -> Path:
    return site / ("" if language == "en" else language)


def is_shortened(short: tuple[str, str], long: tuple[str, str]) -> bool:
    return short[0] == long[0] and long[1].startswith((f"{short[1]} ", f"{short[1]}, "))


def shown_on_pages(site: Path, language: str) -> tuple[dict[str, set[tuple[str, str]]], dict[str, set[str]]]:
    """Return the values with their texts, and the pages, of each measure."""
    values, pages = defaultdict(set), defaultdict(set)
    with use_language(language):
        for page, definition, value, text in measures_of(folder_of(site, language)):
            name = measure_named(definition)
            values[name].add((value, text))
            pages[name].add(page)
    for shown in values.values():  # a row of results says what a value covers beside its title
        shown -= {short for short in shown for long in shown if is_shortened(short, long)}
    return values, pages


@pytest.mark.parametrize("language", ["en", SPANISH])
def test_a_measure_has_the_same_value_on_all_pages(site: Path, language: str) -> None:
    values, pages = shown_on_pages(site, language)
    one_each = {name: shown for name, shown in values.items() if " or " not in name}
    assert {name: shown for name, shown in one_each.items() if len(shown) > 1} == {}
    assert all(len(shown) <= len(name.split(" or ")) for name, shown in values.items() if " or " in name)
    assert len(one_each) >= 40
    assert sum(len(places) > 1 for places in pages.values()) >= 15
    assert len(pages["nodes.total"]) >= 3


@pytest.mark.parametrize("language", ["en", SPANISH])
def test_json_files_match_the_pages(site: Path, language: str) -> None:
    """Compares `facts.json`, `evidence.json` and the badges."""
    folder, (values, _) = folder_of(site, language), shown_on_pages(site, language)
    compared = defaultdict(set)
    for file, name, told in told_to_machines(folder):
        if name in values:
            ((value, text),) = values[name]
            shown = {"value": value, "text": text}
            assert {key: shown[key] for key in told} == told, (file, name)
            compared[file].add(name)
    badges = {path.stem for path in folder.glob("badges/*.json")}
    assert len(badges) >= 4
    assert compared["badges"] == badges
    assert len(compared["evidence.json"]) >= 7
    assert len(compared["facts.json"]) >= 40


def told_to_machines(site: Path) -> Iterator[tuple[str, str, dict[str, str]]]:
    """Yield file, name, and value or text of each measure in the JSON files."""
    for one in json.loads((site / "facts.json").read_text("utf-8"))["measures"]:
        if one["missing"] is None:
            yield "facts.json", one["id"], {"value": str(one["value"]), "text": one["text"]}
    for one in json.loads((site / "evidence.json").read_text("utf-8"))["claims"]:
        if one["verdict"] in ("holds", "fails"):
            yield "evidence.json", one["measure"], {"value": str(one["observed"]), "text": one["observed_text"]}
    for badge in sorted(site.glob("badges/*.json")):
        message = json.loads(badge.read_text("utf-8"))["message"]
        assert f">{message}</text>" in html.unescape(badge.with_suffix(".svg").read_text("utf-8"))
        yield "badges", badge.stem, {"text": message}


def test_evidence_json_matches_the_pages(site: Path) -> None:
    shown = {(definition, value, text) for page, definition, value, text in measures_of(site) if "evidence" in page}
    claims = json.loads((site / "evidence.json").read_text("utf-8"))["claims"]
    compared = [one for one in claims if one["verdict"] in ("holds", "fails")]
    assert len(compared) >= 7
    for claim in compared:
        values = {(value, text) for title, value, text in shown if title.startswith(claim["definition"][:450])}
        assert (str(claim["observed"]), claim["observed_text"]) in values, claim["id"]


def test_every_claim_links_to_its_evidence(site: Path) -> None:
    missing = []
    for language in ("en", SPANISH):
        folder = folder_of(site, language)
        evidence = html.unescape((folder / "evidence/index.html").read_text("utf-8"))
        rows = set(re.findall(r'id="claim-([^"]+)"', evidence))
        pages = {page: html.unescape(page.read_text("utf-8")) for page in list_pages(folder)}
        links = [(page, name) for page, text in pages.items() for name in re.findall(r'#claim-([^"]+)"', text)]
        assert len(links) > 20
        missing += [(page, name) for page, name in links if name not in rows]
    assert missing == []


SHEET_MM = """article => {
    document.querySelector("main").innerHTML = article;
    const sheet = document.querySelector(".kf-sheet");
    sheet.style.minHeight = 0;
    return sheet.getBoundingClientRect().height / 96 * 25.4;
}"""
LINE = "<li>Moved 60 services to Kubernetes, one team at a time, on weekdays, and wrote down what went wrong.</li>"


def test_the_cv_length_warning_matches_the_printed_page(site: Path, browser: Browser) -> None:
    profile = Profile(name="Robin", role="Engineer", email="robin@example.net", cv="cv.md")
    portfolio = Portfolio(PageData(scenario("healthy"), SITE), profile, (), "Robin")

    def lay_out(lines: int) -> tuple[str, bool]:
        warnings = []
        article = portfolio.lay_out(
            "cv.md", f"<p>Lead.</p><h2>Work</h2><ul>{LINE * lines}</ul>", "cv/", warnings.extend
        )
        return str(article), bool(warnings)

    longest = max(lines for lines in range(10, 60) if not lay_out(lines)[1])
    with browser.page() as page:
        page.goto((site / "cv/index.html").as_uri())
        page.add_style_tag(path=site / "assets/kubefolio.css")
        heights = [page.evaluate(SHEET_MM, lay_out(lines)[0]) for lines in (longest - 1, longest + 2)]
    assert heights[0] < 297 < heights[1]
