"""Generated pages beside plugins that expect a file for each page."""

from __future__ import annotations

from pathlib import Path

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
