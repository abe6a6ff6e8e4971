"""Badges and `facts.json`: the same values as the pages."""

from __future__ import annotations

import json
import re
from dataclasses import replace
from html import unescape
from pathlib import Path
from xml.etree import ElementTree as ET

import pytest

from kubefolio.collect.read import read_example
from kubefolio.facts.base import Missing
from kubefolio.measures import CATALOGUE
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.badges.files import LABELS, build_files
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.layout import render_page
from kubefolio.rendering.pages.measures.view import build_pages as measures
from kubefolio.support.errors import SettingsError
from tests.scenarios import BUILDERS, SHARES_HOSTILE, SITE, scenario

pytestmark = SHARES_HOSTILE

STYLED = "{0}.svg flat-square/{0}.svg for-the-badge/{0}.svg"
GUIDE = Path(__file__).parents[3] / "guide/docs/reference/your-files.md"


def files(world: str, *badges: str) -> dict[str, str]:
    site = replace(SITE, badges=badges) if badges else SITE
    return {file.path: file.content for file in build_files(PageData(scenario(world), site))}


def title_of(svg: str) -> str:
    root = ET.fromstring(svg)  # noqa: S314  # ours
    title = root.find("{http://www.w3.org/2000/svg}title")
    assert title is not None
    return title.text or ""


def test_default_badges_are_of_what_the_cluster_has_in_three_styles() -> None:
    made, absent = files("healthy"), ("argocd.", "flux.", "power.")
    names = [name for name in LABELS if not name.startswith(absent)]
    assert {path for path in made if path.startswith("badges/")} == {
        f"badges/{form}" for name in names for form in (f"{name}.json", *STYLED.format(name).split())
    }
    assert 'rx="3"' in made["badges/nodes.total.svg"]
    assert 'rx="3"' not in made["badges/flat-square/nodes.total.svg"]
    assert ">KUBERNETES</text>" in made["badges/for-the-badge/cluster.version.svg"]


def test_badge_markdown_links_to_the_site_and_skips_missing_measures() -> None:
    def show(site: PageOptions) -> str:
        world = PageData(read_example(), site)
        return unescape(render_page(measures(world)[0], world).content)

    page = show(replace(SITE, address="https://docs.example.org/"))
    root = "https://docs.example.org/"
    assert f"\n[![Kubernetes]({root}badges/for-the-badge/cluster.version.svg)]({root})\n" in page
    assert f"\n[![Uptime]({root}badges/flat-square/cluster.uptime.svg)]({root})\n" in page
    assert "flux.version.svg" not in page
    assert "Badges for your README" not in show(SITE)


def test_an_empty_list_makes_none() -> None:
    made = build_files(PageData(scenario("healthy"), replace(SITE, badges=())))
    assert [file.path for file in made] == ["facts.json"]


def test_a_badge_for_shields_has_its_form() -> None:
    badge = json.loads(files("healthy", "nodes.ready")["badges/nodes.ready.json"])
    assert badge == {"schemaVersion": 1, "label": "Nodes ready", "message": "3", "color": "blue"}


def test_a_picture_says_as_of_when_it_is() -> None:
    svg = files("healthy", "nodes.ready")["badges/nodes.ready.svg"]
    assert title_of(svg) == "Nodes ready: 3, as of 2 Nov 2026, 09:30 UTC"
    assert "style=" not in svg


def test_an_availability_below_its_objective_is_red() -> None:
    badge = json.loads(files("healthy", "api.availability.30d")["badges/api.availability.30d.json"])
    assert (badge["message"], badge["color"]) == ("99.86%", "red")


def test_what_is_missing_is_grey_and_shows_no_number() -> None:
    made = files("missing", "nodes.ready")
    badge = json.loads(made["badges/nodes.ready.json"])
    assert (badge["message"], badge["color"], badge["isError"]) == ("not measured", "lightgrey", True)
    assert title_of(made["badges/nodes.ready.svg"]) == "Nodes ready: not measured, as of 2 Nov 2026, 09:30 UTC"


def test_a_badge_of_no_measure_is_one_line() -> None:
    with pytest.raises(SettingsError, match=r"badges: unknown measure 'nodes\.redy'. Did you mean 'nodes\.ready'\?"):
        CATALOGUE.check_badges(("nodes.total", "nodes.redy"))
    CATALOGUE.check_badges(None)
    CATALOGUE.check_badges(("nodes.total",))


@pytest.mark.parametrize("world", BUILDERS)
@pytest.mark.slow
def test_facts_hold_what_the_pages_show(world: str) -> None:
    taken = PageData(scenario(world), SITE).measured
    document = json.loads(files(world)["facts.json"])
    assert [one["id"] for one in document["measures"]] == sorted(taken)
    for one in document["measures"]:
        measurement = taken[one["id"]]
        assert one["text"] == measurement.text
        if isinstance(measurement.value, Missing):
            assert (one["value"], one["missing"]) == (None, measurement.value.missing)
        else:
            assert (one["value"], one["missing"]) == (measurement.value, None)


def test_every_field_is_in_the_guide() -> None:
    document = json.loads(files("healthy")["facts.json"])
    guide = GUIDE.read_text("utf-8")
    named = set(re.findall(r"`(?:measures\[\]\.)?([a-z_]+)`", guide))
    assert {*document, *document["measures"][0]} - {"measures"} <= named


@pytest.mark.parametrize("world", ["hostile", "hostile-reasons"])
def test_no_text_leaves_a_picture(world: str) -> None:
    for path, text in files(world).items():
        if path.endswith(".svg"):
            tags = [element.tag.rpartition("}")[2] for element in ET.fromstring(text).iter()]  # noqa: S314
            assert [tag for tag in tags if tag not in ("svg", "path")] == ["title", *["rect"] * 3, "g", "text", "text"]
