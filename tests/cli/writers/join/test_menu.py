"""A site without `nav` gets one section, in every theme. The menu that the engine made before is the judge."""

from __future__ import annotations

import subprocess

import pytest
from bs4 import BeautifulSoup

from kubefolio.privacy.scripts import find_scripts
from tests.engines.sites import SmallSite
from tests.forking import forked

MATERIAL = ".md-nav--primary .md-nav__link .md-ellipsis"
SECTION = ["Clúster", "Arquitectura", "Aplicaciones", "Métricas", "Dependencias", "Entrega", "Fiabilidad"]
"""Without Checks, which is empty until the owner picks a protection."""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("engine", "theme", "entries"),
    [
        ("mkdocs", "{name: material, language: es}", MATERIAL),
        ("zensical", "{name: material, language: es}", MATERIAL),
        ("mkdocs", "{name: mkdocs, locale: es}", ".navbar-nav:first-child a"),
        ("mkdocs", "{name: readthedocs, locale: es}", ".wy-menu :is(a, .caption)"),
    ],
)
def test_the_menu_gets_one_section_in_the_sites_language(tmp_path, engine, theme, entries):
    site = SmallSite(tmp_path)
    site.write("mkdocs.yml", f"site_name: Taller\ntheme: {theme}\n")
    for name in ("index", "zona", "B10", "b2", "b10", "apuntes_viejos/red", "guias/uno", "guias/README", "guias/a/b"):
        site.write(f"docs/{name}.md", f"# Sobre {name}\n")

    def read_menu():
        page = BeautifulSoup(site.read("site/index.html"), "html.parser")
        return [entry.get_text(strip=True) for entry in page.select(entries)]

    subprocess.run([*forked(engine), "build"], cwd=tmp_path, check=True, capture_output=True)
    before = read_menu()
    site.succeed("init", "--engine", engine)
    site.succeed("build", "--strict")
    at = before.index("Guias")
    assert read_menu() == [*before[:at], *SECTION, *before[at:]]
    assert "&amp;#" not in site.read("site/cluster/applications/cert-manager/index.html")
    assert not list(tmp_path.rglob("*nav.yml"))


@pytest.mark.parametrize(
    ("value", "runs"), [(r'"a\u0026: \"b\""', False), ('"a" + run() + "b"', True), ("run()", True)]
)
def test_the_page_data_of_readthedocs_may_only_be_constants(value, runs):
    page = f"<script>\n// Current page data\nvar mkdocs_page_name = {value};\n</script>"
    assert any(find_scripts(page.encode())) == runs
