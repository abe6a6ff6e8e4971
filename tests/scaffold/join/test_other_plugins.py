"""Generated pages beside plugins that expect a file for each page."""

from __future__ import annotations

from pathlib import Path

import pytest
from mkdocs.commands.build import build
from mkdocs.config import load_config
from mkdocs.plugins import BasePlugin

from tests.engines.sites import SmallSite


def test_a_feed_plugin_only_sees_the_owners_pages(tmp_path):
    seen = []

    class Feed(BasePlugin):
        def on_page_content(self, _html, *, page, **_others):
            seen.append(Path(page.file.abs_src_path).name)

    SmallSite(tmp_path).configure()
    config = load_config(str(tmp_path / "mkdocs.yml"))
    config.plugins["rss"] = Feed()
    build(config)
    assert seen == ["index.md"]
    assert (tmp_path / "site/data/index.html").exists()


@pytest.mark.parametrize(
    "code",
    [
        "raise ValueError('no\\nluck')",
        "def on_nav(nav, **_): raise ValueError('no luck')",
        "from mkdocs.exceptions import PluginError\ndef on_page_content(html, **_): raise PluginError('no luck')",
    ],
)
def test_a_failing_hook_is_named_in_one_line(tmp_path, code):
    site = SmallSite(tmp_path)
    site.configure(hooks=["mine.py"])
    site.write("mine.py", code)
    outcome = site.run("build")
    (line,) = outcome.output.strip().splitlines()
    assert outcome.code == 1
    assert "The hook 'mine.py' failed" in line
    assert "no luck" in line


def test_a_failing_plugin_is_named(tmp_path):
    site = SmallSite(tmp_path)
    site.configure()
    site.write("mkdocs.yml", "site_name: a\nplugins: [{macros: {module_name: gone}}, kubefolio]\n")
    assert "The plugin 'macros' failed with ImportError" in site.refuse("build")
