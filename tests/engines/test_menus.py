"""Menus and buttons lead only to pages with something to show, and say where the reader is."""

from __future__ import annotations

import pytest
import yaml
from bs4 import BeautifulSoup
from msgspec.structs import replace

from kubefolio.cli.setup.writers.starter import POST, Answers, build_starter, write_starter
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import read_snapshot, write_snapshot
from tests.engines.sites import SmallSite
from tests.scenarios.small_example import SMALL, write_small_example

BOTH = pytest.mark.parametrize("engine", ["mkdocs", "zensical"])


def write_cluster_without_prometheus(folder):
    write_small_example(folder, with_metrics=True)
    file = folder / SMALL["snapshot"]
    write_snapshot(replace(read_snapshot(file), queries=FactSet().queries), file)


def list_texts(site, page, selector):
    return [link.text.strip() for link in BeautifulSoup(site.read(f"site/{page}"), "html.parser").select(selector)]


@pytest.mark.slow
@BOTH
def test_a_new_site_offers_a_page_once_the_owner_has_written_it(tmp_path, engine):
    site = SmallSite(tmp_path, engine)
    write_starter(build_starter(Answers("Ann", "https://ann.example.org", engine=engine, **SMALL)), tmp_path)
    write_cluster_without_prometheus(tmp_path)
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("# email:", "email:"))
    site.succeed("build")
    assert list_texts(site, "index.html", ".kf-nav a") == ["Projects", "Cluster"]
    assert "Reliability" not in list_texts(site, "applications/index.html", ".kf-sub a")
    assert "Read my CV" not in site.read("site/index.html")
    assert "cv/" not in site.read("site/llms.txt")
    assert engine == "zensical" or "cv/" not in site.read("site/sitemap.xml")  # Zensical writes its own
    assert not [path for path, data in site.read_all().items() if "site" in path.parts and b"Your first note" in data]

    site.write("docs/cv.md", f"{site.read('docs/cv.md')}\nSpanish and English.\n")
    site.write(POST, site.read(POST).replace("draft: true", "").replace("TODO: ", ""))
    site.succeed("build")
    assert list_texts(site, "index.html", ".kf-nav a") == ["Projects", "Cluster", "Notes", "CV"]
    assert list_texts(site, "index.html", ".kf-button").count("Read my CV") == 2


@pytest.mark.slow
@BOTH
def test_in_the_owners_theme_every_page_has_its_tab_and_side_menu(tmp_path, engine):
    site = SmallSite(tmp_path, engine)
    pages = ["architecture", "applications", "reliability"]
    site.configure(**SMALL, look=False, prefix="cluster/", only=[*pages, "evidence", "data"])
    write_cluster_without_prometheus(tmp_path)
    config = yaml.safe_load(site.read("mkdocs.yml"))
    config["theme"]["features"] = ["navigation.tabs", "navigation.indexes", "navigation.prune"]
    config["nav"] = ["index.md", {"Cluster": [f"cluster/{page}/index.md" for page in pages]}]
    site.write("mkdocs.yml", yaml.safe_dump(config))
    site.succeed("build")
    for page in ("architecture", "applications/immich", "evidence"):
        path = f"cluster/{page}/index.html"
        assert list_texts(site, path, ".md-tabs__item--active") == ["Cluster"]
        assert list_texts(site, path, ".md-nav--primary .md-nav a") == ["Architecture", "Applications"]
    assert list_texts(site, "index.html", ".md-tabs__item--active") == ["Home"]


def build_guest(folder, engine, **config):
    site = SmallSite(folder, engine)
    site.configure(look=False, prefix="cluster/", only=["architecture", "applications"])
    site.write("docs/rack.md", "# Rack\n")
    theme = {"name": "material", "font": False, "features": ["navigation.tabs", "navigation.indexes"]}
    site.write("mkdocs.yml", yaml.safe_dump(yaml.safe_load(site.read("mkdocs.yml")) | config | {"theme": theme}))
    site.succeed("build")
    return site


@pytest.mark.slow
@BOTH
def test_a_nav_without_our_pages_gets_a_section_for_them(tmp_path, engine):
    site = build_guest(tmp_path, engine, nav=["index.md", {"Cluster": "rack.md"}])
    page = "cluster/applications/immich/index.html"
    assert list_texts(site, "index.html", ".md-tabs__item") == ["Home", "Cluster", "Live cluster"]
    assert list_texts(site, page, ".md-tabs__item--active") == ["Live cluster"]
    assert list_texts(site, page, ".md-nav--primary .md-nav a") == ["Architecture", "Applications"]


@pytest.mark.slow
@BOTH
@pytest.mark.parametrize(
    "config",
    [
        {"nav": ["index.md", {"Mine": "rack.md"}], "not_in_nav": "/cluster/"},
        {"nav": ["index.md", {"Mine": "cluster/applications/index.md"}]},
        {"nav": ["index.md", {"Mine": "/cluster/applications/"}]},
    ],
    ids=["kept out", "one page", "a link"],
)
def test_the_owners_choice_of_pages_stays(tmp_path, engine, config):
    assert list_texts(build_guest(tmp_path, engine, **config), "index.html", ".md-tabs__item") == ["Home", "Mine"]
