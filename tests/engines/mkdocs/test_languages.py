"""Sites in two languages, in real MkDocs builds."""

from __future__ import annotations

import html
import json
import logging
import re
from pathlib import Path

import pytest
from mkdocs.exceptions import Abort

from kubefolio.facts.snapshot import write_snapshot
from tests.collect.test_fleet import named
from tests.engines.mkdocs.test_plugins import build_site, failure_of, write_site
from tests.privacy import public
from tests.scenarios import scenario
from tests.scenarios.small_example import SMALL, write_small_example

PLUGINS = ["search", {"kubefolio": SMALL}, {"kubefolio/languages": {"also": ["es"]}}, "kubefolio/gate"]
SPANISH = "INHERIT: mkdocs.yml\ntheme:\n  language: es\nextra:\n  nav_titles:\n    Start: Inicio\n"
PAGES = {
    "index.md": "# Home\n\nSee [the other](other.md) and [the nodes](architecture/index.md).\n",
    "index.es.md": "# Portada\n\nMira [la otra](other.md) y [los nodos](architecture/index.md).\n",
    "other.md": "# Other\n\nOnly in English.\n",
}
NAV = ["index.md", {"Start": "other.md"}, "architecture/index.md"]


def write(folder: Path, spanish: str = SPANISH, **options: object) -> Path:
    config = write_site(folder, PAGES, PLUGINS, nav=NAV, site_url="https://example.net/me/", **options)
    (folder / "mkdocs.es.yml").write_text(spanish, encoding="utf-8")
    return config


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    config = write(tmp_path_factory.mktemp("two"))
    write_small_example(config.parent, with_metrics=True)
    return build_site(config)


def read(site: Path, page: str) -> str:
    return (site / page / "index.html").read_text("utf-8")


def test_each_language_has_its_pages_and_lang_attribute(site: Path) -> None:
    english, spanish = read(site, ""), read(site, "es")
    assert '<html lang="en"' in english
    assert "Home</h1>" in re.sub(r"<a class=\"headerlink.*?</a>", "", english)
    assert '<html lang="es"' in spanish
    assert "Portada" in spanish
    assert not (site / "index.es").exists()
    assert "Componentes de la plataforma" in read(site, "es/architecture")
    assert "Platform components" in read(site, "architecture")


def test_untranslated_page_is_shown_in_the_original_language(site: Path) -> None:
    other = read(site, "es/other")
    assert '<div lang="en">' in other
    assert other.index('<h1 lang="en"') < other.index('<div lang="en">')
    assert "Only in English." in other
    assert "<div lang=" not in read(site, "es/architecture") + read(site, "es") + read(site, "other")


def test_every_page_links_to_its_translation_without_javascript(site: Path) -> None:
    for page, there in (
        ("architecture", "/me/es/architecture/"),
        ("es/architecture", "/me/architecture/"),
        ("", "/me/es/"),
        ("es/other", "/me/other/"),
    ):
        html = read(site, page)
        assert re.search(rf'<a href="{there}" hreflang="\w+" lang="\w+">', html), page
        assert f'href="https://example.net{there}" hreflang=' in html.partition("</head>")[0], page


def test_sitemaps_list_each_page_in_every_language(site: Path) -> None:
    for name in ("sitemap.xml", "es/sitemap.xml"):
        text = (site / name).read_text("utf-8")
        assert text.startswith("<?xml"), name
        assert 'hreflang="es" href="https://example.net/me/es/architecture/"' in text, name
        assert 'hreflang="en" href="https://example.net/me/architecture/"' in text, name
    assert "<loc>https://example.net/me/es/architecture/</loc>" in text


def test_each_language_has_its_own_search_index(site: Path) -> None:
    found = {}
    for folder in (".", "es"):
        index = json.loads((site / folder / "search/search_index.json").read_text("utf-8"))
        found[folder] = (index["config"]["lang"], {entry["title"] for entry in index["docs"]})
    assert found["."][0] == ["en"]
    assert found["es"][0] == ["es"]
    assert "Fiabilidad" in found["es"][1] - found["."][1]


def test_navigation_titles_are_translated(site: Path) -> None:
    assert "Inicio" in read(site, "es/architecture")
    assert "Inicio" not in read(site, "architecture")


def test_both_languages_show_the_same_facts(site: Path) -> None:
    english, spanish = (json.loads((site / name / "facts.json").read_text("utf-8")) for name in (".", "es"))
    assert [one["value"] for one in english["measures"]] == [one["value"] for one in spanish["measures"]]


@pytest.mark.slow
def test_spanish_site_only_needs_the_theme_language(tmp_path: Path) -> None:
    config = write_site(tmp_path, {"index.md": "# Hola\n"}, [{"kubefolio": SMALL}])
    text = config.read_text("utf-8").replace("name: material", "name: material\n  language: es")
    config.write_text(text, encoding="utf-8")
    site = build_site(config)
    assert "Componentes de la plataforma" in read(site, "architecture")
    assert "clúster es inventado" in read(site, "")


@pytest.mark.slow
def test_a_single_language_can_be_built(tmp_path: Path) -> None:
    write(tmp_path)
    assert "Portada" in read(build_site(tmp_path / "mkdocs.es.yml"), "")


@pytest.mark.slow
def test_language_without_a_configuration_says_what_to_write(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    config = write(tmp_path)
    (tmp_path / "mkdocs.es.yml").unlink()
    assert "create mkdocs.es.yml, with the line INHERIT: mkdocs.yml" in failure_of(config, caplog)


@pytest.mark.slow
def test_configuration_with_the_wrong_language_is_refused(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    config = write(tmp_path, "INHERIT: mkdocs.yml\n")
    assert "mkdocs.es.yml: set theme.language to es" in failure_of(config, caplog)


@pytest.mark.slow
def test_private_data_is_found_in_every_language(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    config = write(tmp_path)
    (tmp_path / "docs/other.es.md").write_text("# Otra\n\nEl nodo está en 10.20.30.40.\n", encoding="utf-8")
    with pytest.raises(Abort):
        build_site(config)
    assert "docs/other.es.md:3:" in caplog.text
    assert not list((tmp_path / "site").glob("**/*.html"))


FLEET = {
    "index.md": '# Home\n\n{{ measure("nodes.total") }}: [clusters](clusters/index.md), {{ claim("some") }}.\n',
    "index.es.md": '# Portada\n\n{{ measure("nodes.total") }}: [clústeres](clusters/index.md), {{ claim("some") }}.\n',
}
LEDGER = '- {id: some, says: some nodes, measure: home/nodes.total, expect: "> 0"}\n'


def write_fleet(folder: Path, **clusters: dict[str, str]) -> Path:
    """Write a site of several clusters in two languages."""
    facts = {"kubefolio": {"clusters": clusters, "max_age": "1000w"}}
    macros = {"macros": {"on_undefined": "strict", "on_error_fail": True}}
    plugins = ["search", facts, PLUGINS[2], macros, "kubefolio/gate"]
    config = write_site(folder, FLEET, plugins, nav=["index.md", "clusters/index.md"], site_url="https://example.net/")
    (folder / "mkdocs.es.yml").write_text("INHERIT: mkdocs.yml\ntheme:\n  language: es\n", encoding="utf-8")
    (folder / "claims.yml").write_text(LEDGER, encoding="utf-8")
    for name, digit in (("home", "a"), ("edge", "b")):
        write_snapshot(named(public(scenario("healthy")), digit * 16), folder / f"{name}.json")
    return config


@pytest.mark.slow
def test_site_of_several_clusters_builds_strictly_in_both_languages(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    site = build_site(write_fleet(tmp_path, home={"snapshot": "home.json"}, edge={"snapshot": "edge.json"}))
    strict = [one.getMessage() for one in caplog.records if one.levelno >= logging.WARNING and "mkdocs" in one.name]
    assert strict == []
    english, spanish = ({path.relative_to(one) for path in one.rglob("*.html")} for one in (site, site / "es"))
    assert {path for path in english if path.parts[0] != "es"} - {Path("404.html")} == spanish - {Path("404.html")}
    for name in ("home", "edge"):
        assert "Componentes de la plataforma" in read(site, f"es/clusters/{name}/architecture")
        assert "Platform components" in read(site, f"clusters/{name}/architecture")
        assert f'<a href="/es/clusters/{name}/architecture/" hreflang="es"' in read(
            site, f"clusters/{name}/architecture"
        )
        values = [read_measures(site / there) for there in (f"clusters/{name}", f"es/clusters/{name}")]
        assert values[0] == values[1]
    assert "Dato más antiguo" in html.unescape(read(site, "es/clusters"))
    assert read_measures(site)["nodes.total"] == read_measures(site / "es")["nodes.total"] == 6


@pytest.mark.slow
def test_unreachable_cluster_is_reported_in_the_pages_language(tmp_path: Path) -> None:
    site = build_site(write_fleet(tmp_path, home={"snapshot": "home.json"}, lab={"snapshot": "none.json"}))
    for page in ("es", "es/clusters"):
        assert "lab: No se pudo leer el clúster." in html.unescape(read(site, page))
    text = html.unescape(read(site, "es/clusters"))
    assert "al menos 3, sin contar lab" in text
    assert "at least 3, without lab" not in text
    assert "at least 3, without lab" in html.unescape(read(site, "clusters"))


def read_measures(folder: Path) -> dict[str, object]:
    """Return the measures in `facts.json` by name."""
    found = json.loads((folder / "facts.json").read_text("utf-8"))["measures"]
    return {one["id"]: one["value"] for one in found}
