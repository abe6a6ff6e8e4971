"""The plugin in real MkDocs builds of small sites."""

from __future__ import annotations

import html
import logging
import re
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

import pytest
import yaml
from mkdocs.commands.build import build
from mkdocs.config import load_config
from mkdocs.exceptions import Abort
from mkdocs.structure.files import get_files
from mkdocs_macros.plugin import MacrosPlugin

from kubefolio.collect.read import read_example
from kubefolio.engines.mkdocs.plugin import KubefolioPlugin
from kubefolio.facts.base import Missing, Origin, Reading
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import write_snapshot
from tests.rendering.single_cluster import render
from tests.scenarios.small_example import SMALL, write_small_example
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import kustomization, release

Build = Callable[..., Path]

PLUGINS = [{"kubefolio": SMALL}, {"macros": {"on_undefined": "strict", "on_error_fail": True}}]
WITHOUT_OPTIONS = ["kubefolio", *PLUGINS[1:]]


@pytest.fixture(autouse=True)
def _no_leftovers() -> Iterator[None]:
    """Check that nothing of ours stays in the class of mkdocs-macros, which keeps early registrations."""
    yield
    left = {name: vars(MacrosPlugin)[name] for name in ("_add_macros", "_add_variables", "_add_filters")}
    assert not any(left.values())


def write_site(folder: Path, pages: dict[str, str], plugins: list[object] = PLUGINS, **options: object) -> Path:
    """Write a site, with the snapshot for the options `SMALL`, and return its mkdocs.yml."""
    for name, text in {"index.md": "# Home\n", **pages}.items():
        file = folder / "docs" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text, encoding="utf-8")
    config = {"site_name": "test", "theme": {"name": "material", "font": False}, "plugins": plugins, **options}
    (folder / "mkdocs.yml").write_text(yaml.safe_dump(config), encoding="utf-8")
    write_small_example(folder)
    return folder / "mkdocs.yml"


def build_site(config_file: Path) -> Path:
    """Build a site, not strictly, and return its folder."""
    config = load_config(str(config_file))
    config.plugins.on_startup(command="build", dirty=False)
    build(config)
    return Path(config.site_dir)


def failure_of(config_file: Path, caplog: pytest.LogCaptureFixture) -> str:
    """Return the only error of a failed build."""
    with pytest.raises(Abort):
        build_site(config_file)
    errors = [record.getMessage() for record in caplog.records if record.levelno >= logging.ERROR]
    assert len(errors) == 1
    return errors[0]


def snapshot(folder: Path, facts: FactSet) -> dict[str, object]:
    write_snapshot(facts, folder / "facts.json")
    return {"kubefolio": {"snapshot": "facts.json"}}


@pytest.mark.slow
def test_the_plugin_adds_the_same_pages_as_render(tmp_path: Path) -> None:
    config = load_config(str(write_site(tmp_path, {}, WITHOUT_OPTIONS)))
    config.plugins.on_startup(command="build", dirty=False)
    config = config.plugins.on_config(config)
    files = config.plugins.on_files(get_files(config), config=config)
    plugin = config.plugins["kubefolio"]
    assert isinstance(plugin, KubefolioPlugin)
    site = replace(plugin.build.site, past=plugin.build.edition.clusters[0].past)
    expected = {file.path: file.content for file in render(plugin.build.edition.facts, site)}
    made = (file for file in files if file.generated_by and not file.src_uri.endswith((".png", "LICENSE.txt")))
    assert {file.src_uri: file.content_string for file in made} == expected
    assert "applications/grafana/index.md" not in expected
    assert "applications/cilium/index.md" in expected


@pytest.mark.slow
def test_without_options_every_page_says_that_it_is_an_example(tmp_path: Path) -> None:
    site = build_site(write_site(tmp_path, {"about.md": "# About\n\nBy me.\n"}, WITHOUT_OPTIONS))
    pages = [page for page in site.rglob("index.html") if page.parent.name != "assets"]
    assert len(pages) > 40
    assert [page for page in pages if "This is a demo" not in page.read_text("utf-8")] == []


@pytest.mark.slow
def test_a_measure_in_prose_is_the_number_of_the_generated_page(tmp_path: Path) -> None:
    site = build_site(
        write_site(
            tmp_path,
            {"about.md": '# About {{ measure("nodes.total").text }} nodes\n\n{{ measure("pods.total") }} pods\n'},
            WITHOUT_OPTIONS,
        )
    )
    text = (site / "about/index.html").read_text("utf-8")
    assert "About 3 nodes" in text
    pods = len(read_example().pods.known)
    assert f'<data class="kf-measure" value="{pods}"' in text
    assert f'<td><data class="kf-measure" value="{pods}"' in (site / "measures/index.html").read_text("utf-8")


def test_a_private_site_has_a_banner_on_every_page(tmp_path: Path) -> None:
    site = build_site(write_site(tmp_path, {}, [{"kubefolio": SMALL | {"edition": "private"}}, *PLUGINS[1:]]))
    for page in ("index.html", "architecture/index.html"):
        text = (site / page).read_text("utf-8")
        assert re.search(r'<body[^>]*><aside class="kf-demo">.*This site has private data', text)
        assert "&lt;body" not in text


@pytest.mark.slow
def test_a_link_to_a_measure_shows_its_current_value(tmp_path: Path) -> None:
    site = build_site(write_site(tmp_path, {"about.md": "# About\n\n[5](measure:nodes.total) nodes\n"}))
    text = (site / "about/index.html").read_text("utf-8")
    assert re.search(r'<data class="kf-measure" value="3"[^>]*>3</data></a> nodes', text)


def test_a_link_to_an_unknown_measure_stops_the_build(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    config = write_site(tmp_path, {"about.md": "# About\n\n[5](measure:node.total)\n"})
    with pytest.raises(Abort):
        build_site(config)
    assert "about.md: unknown measure 'node.total'. Did you mean 'nodes.total'" in caplog.text


@pytest.mark.slow
def test_facts_in_macros_can_be_iterated(tmp_path: Path) -> None:
    text = "# Nodes\n\n{% for node in facts.nodes %}\n- {{ node.name }}: {{ node.os_image }}\n{% endfor %}\n"
    site = build_site(write_site(tmp_path, {"machines.md": text}))
    written = (site / "machines/index.html").read_text("utf-8")
    assert [node.name for node in read_example().nodes.known if node.name not in html.unescape(written)] == []
    assert "Talos (v1.13.4)" in written


def test_an_unknown_measure_stops_the_build_with_a_suggestion(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    config = write_site(tmp_path, {"about.md": '{{ measure("node.total") }}\n'})
    with pytest.raises(SystemExit) as stopped:
        build_site(config)
    assert "Did you mean 'nodes.total'" in str(stopped.value) + caplog.text


def test_counting_facts_that_are_missing_stops_the_build(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    plugins = [snapshot(tmp_path, FactSet()), *PLUGINS[1:]]
    config = write_site(tmp_path, {"about.md": "{{ facts.pods | length }} pods\n"}, plugins)
    with pytest.raises(SystemExit) as stopped:
        build_site(config)
    assert "can't count this" in str(stopped.value) + caplog.text


@pytest.mark.slow
@pytest.mark.parametrize("name", ["reliability/index.md", "reliability.md"])
def test_hand_written_pages_are_never_overwritten(name: str, tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    config = write_site(tmp_path, {name: "# My metrics\n"})
    assert f"would replace docs/{name}" in failure_of(config, caplog)


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"sources": {"kubernets": "homelab"}}, "kubernets"),
        ({"sources": {"kubernetes": {"contxt": "homelab"}}}, "contxt"),
        ({"max_age": "tomorrow"}, "isn't a duration"),
        ({"edition": "secret"}, "secret"),
        ({"snapshot": "nowhere.json"}, "To save one: kubefolio snapshot"),
    ],
)
def test_an_invalid_option_is_one_line(
    tmp_path: Path, options: dict[str, object], message: str, caplog: pytest.LogCaptureFixture
) -> None:
    config = write_site(tmp_path, {}, [{"kubefolio": options}])
    said = failure_of(config, caplog)
    assert message in said
    assert "\n" not in said


def test_a_failed_source_is_a_warning_and_nothing_shows_zero(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    kubernetes = {"kubeconfig": str(tmp_path / "missing.yaml")}
    plugins = [{"kubefolio": {"sources": {"kubernetes": kubernetes}}}, *PLUGINS[1:]]
    site = build_site(write_site(tmp_path, {"about.md": '# About\n\n{{ measure("nodes.total") }}\n'}, plugins))
    assert [record.levelname for record in caplog.records if "the kubeconfig can't" in record.message] == ["WARNING"]
    assert "not measured" in (site / "about/index.html").read_text("utf-8")
    architecture = (site / "architecture/index.html").read_text("utf-8")
    assert "<data" not in architecture
    assert "The applications were not read" in architecture
    assert "As of" not in architecture


def test_error_details_are_logged_and_not_published(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO)
    sources = {
        "kubernetes": {"kubeconfig": str(tmp_path / "nowhere.yaml"), "context": "hidden-context"},
        "gitops": "http://127.0.0.1:1/hidden-team/infra.git",
    }
    site = build_site(write_site(tmp_path, {}, [{"kubefolio": {"sources": sources}}, *PLUGINS[1:]]))
    assert "fetching http://127.0.0.1:1/hidden-team/infra.git failed" in caplog.text
    assert "kubectl config get-contexts" in caplog.text
    text = html.unescape("".join(page.read_text("utf-8") for page in site.rglob("*.html")))
    assert "the kubeconfig can't be used" in text
    assert "the repository could not be fetched" in text
    for hidden in ("127.0.0.1", "hidden-", "nowhere", "--context", str(tmp_path)):
        assert hidden not in text


def test_fallback_data_is_marked_only_on_pages_that_show_it(tmp_path: Path) -> None:
    facts = read_example()
    origin = Origin("gitops", "/", facts.observed_at, from_snapshot=True, failure=Missing("the server is down"))
    facts = FactSet(nodes=facts.nodes, queries=facts.queries, repository=Reading(facts.repository.value, origin))
    site = build_site(write_site(tmp_path, {}, [snapshot(tmp_path, facts), *PLUGINS[1:]]))
    said = "GitOps repository is unreachable"
    assert said in (site / "delivery/index.html").read_text("utf-8")
    assert said not in (site / "reliability/index.html").read_text("utf-8")
    assert "the server is down" in (site / "data/index.html").read_text("utf-8").replace("&#32;", " ")


def test_macros_in_cluster_data_do_not_run(tmp_path: Path) -> None:
    facts = read_example()
    assert isinstance(facts.nodes.value, tuple)
    node = facts.nodes.value[0]
    evil = type(node)(
        **{name: getattr(node, name) for name in node.__struct_fields__} | {"os_image": "{{ 7 * 191 }}<script>"}
    )
    facts = FactSet(
        nodes=Reading((evil,), facts.nodes.origin), pods=Reading(Missing("no", "forbidden"), facts.pods.origin)
    )
    pages = {"machines.md": "{% for node in facts.nodes %}{{ node.os_image }}{% endfor %}\n"}
    site = build_site(write_site(tmp_path, pages, [snapshot(tmp_path, facts), *PLUGINS[1:]]))
    for page in ("measures", "architecture"):
        written = (site / page / "index.html").read_text("utf-8")
        assert "1337" not in written
        assert "}}<script>" not in written


def test_several_environments_have_a_page_in_the_navigation(tmp_path: Path) -> None:
    for name, version in (("staging", "2.0.0"), ("production", "1.0.0")):
        root = {f"clusters/{name}/apps.yaml": kustomization("apps", f"./apps/{name}")}
        write(tmp_path / "infra", root | {f"apps/{name}/web.yaml": release("web", version=version)})
    nav = ["index.md", {"Cluster": ["applications/index.md", "delivery/index.md"]}]
    plugins = [{"kubefolio": {"sources": {"gitops": "infra"}}}]
    site = build_site(write_site(tmp_path, {}, plugins, nav=nav))
    assert 'aria-current="page">Environments</a>' in (site / "environments/index.html").read_text("utf-8")
    assert ">Environments</a>" in (site / "applications/index.html").read_text("utf-8")
