"""Pages of applications share one rendering of the theme only where that changes nothing."""

from __future__ import annotations

import pytest

from tests.engines.mkdocs.test_plugins import build_site, write_site

NAV = ["index.md", {"Cluster": ["applications/index.md", "applications/immich/index.md"]}]
PLUGINS = [{"kubefolio": {"only": ["applications"]}}]
NOTES = {
    "apps/loki.md": '<pre class="mermaid">graph LR; a --> b</pre>\n',
    "apps/tempo.md": "Run `tempo`.\n",
}
HOOK = """\
def on_page_context(context, page, config, nav):
    config.extra_css = ["own.css"] if "cilium" in page.url else []
    if "authentik" in page.url:
        page.meta["title"] = '<b>Ana\\'s</b>  "charts" &amp; more & <'
    if "velero" in page.url:
        del page.meta["description"]
"""
ADD_FOLDER = """\
def on_config(config):
    config.theme.dirs.insert(0, FOLDER)
"""
ADD_LOADER = """\
import jinja2
def on_env(env, config, files):
    env.loader = jinja2.ChoiceLoader([jinja2.FileSystemLoader(FOLDER), env.loader])
"""


def build_pages(folder, *, main=None, **options):
    folder.mkdir(exist_ok=True)
    (folder / "hook.py").write_text(HOOK)
    theme = {"name": "material"}
    if main:
        (folder / "overrides").mkdir(parents=True)
        (folder / "overrides/main.html").write_text('{% extends "base.html" %}' + main)
        theme["custom_dir"] = "overrides"
    site = build_site(write_site(folder, NOTES, PLUGINS, theme=theme, nav=NAV, hooks=["hook.py"], **options))
    return {page.parent.name: page.read_text("utf-8").strip() for page in site.glob("applications/*/index.html")}


@pytest.mark.slow
@pytest.mark.parametrize("options", [{"site_url": "https://example.org/a&b/"}, {"use_directory_urls": False}])
def test_pages_are_the_same_as_if_each_were_rendered_whole(tmp_path, options):
    shared = build_pages(tmp_path / "shared", **options)
    assert len(shared) > 30
    assert "diagrams.js" in shared["loki"]
    assert "own.css" in shared["cilium"]
    assert "Ana&#39;s" in shared["authentik"]
    assert 'name="description"' not in shared["velero"]
    assert shared == build_pages(tmp_path / "whole", main="{# nothing #}", **options)


@pytest.mark.slow
def test_the_owners_footer_can_differ_from_page_to_page(tmp_path):
    pages = build_pages(tmp_path, main="{% block footer %}at {{ page.url if page }}{% endblock %}")
    assert "at applications/loki/" in pages["loki"]
    assert "at applications/tempo/" in pages["tempo"]


@pytest.mark.slow
@pytest.mark.parametrize("adding", [ADD_FOLDER, ADD_LOADER], ids=["folder", "loader"])
def test_a_template_that_a_hook_adds_can_differ_from_page_to_page(tmp_path, adding):
    (tmp_path / "added").mkdir()
    main = '{% extends "base.html" %}{% block extrahead %}at {{ page.url if page }}{% endblock %}'
    (tmp_path / "added/main.html").write_text(main)
    (tmp_path / "adding.py").write_text(f"FOLDER = {str(tmp_path / 'added')!r}\n{adding}")
    site = build_site(write_site(tmp_path, {}, PLUGINS, nav=NAV, hooks=["adding.py"]))
    pages = {page.parent.name: page.read_text("utf-8") for page in site.glob("applications/*/index.html")}
    assert len(pages) > 30
    assert [name for name, page in pages.items() if f"at applications/{name}/" not in page] == []
