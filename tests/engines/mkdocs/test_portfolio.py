"""The portfolio in real MkDocs builds."""

from __future__ import annotations

import html
import logging
from pathlib import Path

import pytest
from mkdocs.exceptions import Abort

from tests.engines.mkdocs.test_plugins import build_site, failure_of, write_site
from tests.scenarios.small_example import SMALL

MACROS = {"macros": {"on_undefined": "strict", "on_error_fail": True}}
PROJECT = "---\ntitle: Watch\nsummary: It watches.\ntechnologies: [Loki]\napplications: [{}]\n---\n\n# Watch\n\nText.\n"


def write(folder: Path, application: str = "loki", home: str = "hero targets projects", **options: object) -> Path:
    plugins = [{"kubefolio": SMALL | {"portfolio": options}}, MACROS]
    pages = {
        "index.md": "\n\n".join(f'{{{{ portfolio("{name}") }}}}' for name in home.split()),
        "projects/index.md": '# Projects\n\n{{ portfolio("projects") }}\n',
        "projects/watch.md": PROJECT.format(application),
    }
    return write_site(folder, pages, plugins)


@pytest.fixture(scope="module")
def usual_site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return build_site(write(tmp_path_factory.mktemp("usual")))


def test_home_page_shows_the_owner_and_live_measures(tmp_path: Path) -> None:
    targets = [{"measure": "nodes.ready/nodes.total", "target": "all"}, {"measure": "gitops.share", "target": "95 %"}]
    home = (build_site(write(tmp_path, name="Robin", targets=targets)) / "index.html").read_text("utf-8")
    assert "<h1><span>Robin</span></h1>" in home
    assert home.count('<div class="kf-target">') == 2
    assert 'href="projects/watch/"' in html.unescape(home)


@pytest.mark.slow
def test_a_project_shows_its_applications_state_and_the_list_only_problems(usual_site: Path) -> None:
    page, cards = ((usual_site / name / "index.html").read_text("utf-8") for name in ("projects/watch", "projects"))
    assert page.index("</h1>") < page.index("Text.") < page.index("1 of 1 application healthy")
    assert "healthy" not in cards
    assert 'href="watch/"' in html.unescape(cards)


@pytest.mark.slow
def test_an_unknown_application_is_a_warning(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    build_site(write(tmp_path, "lokki"))
    warnings = [one.getMessage() for one in caplog.records if one.levelno == logging.WARNING]
    assert any("docs/projects/watch.md:5: unknown application 'lokki'. Did you mean 'loki'?" in w for w in warnings)


def test_an_unknown_block_stops_the_build(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    with pytest.raises(SystemExit) as stopped:
        build_site(write(tmp_path, home="heroo"))
    assert "Did you mean hero?" in str(stopped.value) + caplog.text


def test_an_unknown_measure_stops_the_build(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    assert "Did you mean 'nodes.ready'?" in failure_of(
        write(tmp_path, targets=[{"measure": "nodes.redy", "target": "3"}]), caplog
    )


@pytest.mark.slow
def test_the_owners_templates_override_ours(tmp_path: Path) -> None:
    config = write(tmp_path)
    (tmp_path / "mine").mkdir()
    (tmp_path / "mine" / "main.html").write_text('{% extends "base.html" %}{% block footer %}mine{% endblock %}')
    text = config.read_text("utf-8").replace("name: material", "name: material\n  custom_dir: mine")
    config.write_text(text)
    home = (build_site(config) / "index.html").read_text("utf-8")
    assert "kf-foot" not in home
    assert "kf-head" in home


@pytest.mark.slow
def test_unsupported_material_options_are_a_warning(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    config = write(tmp_path)
    (tmp_path / "mine/partials").mkdir(parents=True)
    (tmp_path / "mine/partials/header.html").write_text("mine")
    theme = "name: material\n  custom_dir: mine\n  features: [navigation.tabs]\n  palette: {scheme: slate}"
    config.write_text(config.read_text("utf-8").replace("name: material", theme))
    build_site(config)
    (warning,) = (one.getMessage() for one in caplog.records if "look: false" in one.getMessage())
    assert "theme.features, theme.palette, mine/partials/header.html: not used" in warning


@pytest.mark.slow
def test_look_false_keeps_materials_theme(tmp_path: Path) -> None:
    config = write(tmp_path)
    config.write_text(config.read_text("utf-8").replace("- kubefolio:\n", "- kubefolio:\n    look: false\n"))
    site = build_site(config)
    home = (site / "index.html").read_text("utf-8")
    assert "md-header" in home
    assert "kf-head" not in home
    assert "This is the built-in example" in home
    assert "@layer kubefolio" in (site / "assets/kubefolio.css").read_text("utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("extension", ["tables", {"tables": {"use_align_attribute": True}}])
def test_columns_are_aligned_by_classes(tmp_path: Path, extension: object) -> None:
    table = "\n\n| a | b | c |\n|:--|:-:|--:|\n| 1 | 2 | 3 |\n"
    config = write_site(tmp_path, {"table.md": f"# T{table}"}, [{"kubefolio": SMALL}], markdown_extensions=[extension])
    page = (build_site(config) / "table/index.html").read_text("utf-8")
    for name, side in (("1", "left"), ("2", "center"), ("3", "right")):
        assert f'<td class="kf-{side}">{name}</td>' in page


@pytest.mark.slow
def test_the_package_includes_the_theme(usual_site: Path) -> None:
    home = (usual_site / "index.html").read_text("utf-8")
    assert 'rel="preload" href="assets/fonts/geist-latin.woff2"' in home
    assert (usual_site / "assets/fonts/geist-latin.woff2").exists()
    assert list(usual_site.rglob("*.map")) == []


def test_link_previews_and_llms_txt_exist(tmp_path: Path) -> None:
    config = write(tmp_path, name="Robin")
    config.write_text(config.read_text("utf-8") + "site_url: https://example.net/me/\n", encoding="utf-8")
    site = build_site(config)
    home, project = ((site / name).read_text("utf-8") for name in ("index.html", "projects/watch/index.html"))
    assert 'content="https&#58;&#47;&#47;example&#46;net&#47;me&#47;assets&#47;cards&#47;home&#46;png"' in home
    assert "cards&#47;projects&#45;watch&#46;png" in project
    assert (site / "assets/cards/projects-watch.png").read_bytes().startswith(b"\x89PNG")
    assert "- [Watch](https://example.net/me/projects/watch/index.md)" in (site / "llms.txt").read_text("utf-8")
    assert "# Watch" in (site / "llms-full.txt").read_text("utf-8")
    assert "og:title" not in (site / "404.html").read_text("utf-8")


@pytest.mark.slow
def test_only_the_owners_email_address_may_be_published(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    plugins = [{"kubefolio": SMALL | {"portfolio": {"email": "ann@smith.dev"}}}, "kubefolio/gate"]
    site = build_site(write_site(tmp_path, {"index.md": "# Home\n"}, plugins))
    assert "mailto:ann@smith.dev" in (site / "index.html").read_text("utf-8")
    with pytest.raises(Abort):
        build_site(write_site(tmp_path, {"index.md": "# Bob: bob@smith.dev\n"}, plugins))
    assert "email: a mailbox" in caplog.text


@pytest.mark.slow
def test_the_home_pages_map_has_anchors_and_a_copy_in_markdown(tmp_path: Path) -> None:
    config = write(tmp_path, home="runs")
    config.write_text(config.read_text("utf-8") + "validation: {anchors: warn}\nstrict: true\n", "utf-8")
    (tmp_path / "docs/about.md").write_text("# About\n\n[Loki](index.md#app-loki)\n")
    site = build_site(config)
    assert ' id="app-loki"' in (site / "index.html").read_text("utf-8")
    drawing, _, rest = (site / "index.md").read_text("utf-8").partition("## What runs here")
    assert "(applications/loki/)" in drawing
    assert "- Runs as: " in drawing
    assert "[See the map](architecture/)" in rest
