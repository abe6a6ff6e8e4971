"""Generated pages beside plugins that expect a file for each page."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
from mkdocs.commands.build import build
from mkdocs.config import load_config
from mkdocs.plugins import BasePlugin

from tests.engines.sites import SmallSite
from tests.forking import forked

READER = """
from pathlib import Path

def on_nav(nav, config, files):
    assert all(Path(file.abs_src_path).read_bytes() == file.content_bytes for file in files)
    Path("paths.txt").write_text("\\n".join(file.abs_src_path for file in files))
"""


@pytest.mark.slow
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


@pytest.mark.slow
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
    line, _, _last_line = outcome.output.strip().splitlines()
    assert outcome.code == 1
    assert "The 'mine.py' hook failed" in line
    assert "no luck" in line


def test_a_failing_plugin_is_named(tmp_path):
    site = SmallSite(tmp_path)
    site.configure()
    site.write("mkdocs.yml", "site_name: a\nplugins: [{macros: {module_name: gone}}, kubefolio]\n")
    assert "The 'macros' plugin failed with ImportError" in site.refuse("build")


@pytest.mark.slow
def test_a_plugin_can_read_each_generated_file_until_the_build_ends(tmp_path):
    site = SmallSite(tmp_path)
    site.configure(hooks=["mine.py"])
    site.write("mine.py", READER)
    subprocess.run([*forked("kubefolio"), "build"], cwd=tmp_path, check=True)
    paths = [Path(line) for line in site.read("paths.txt").splitlines()]
    assert [path for path in paths if path.name == "index.md"] == [tmp_path / "docs/index.md"]
    assert [path.exists() for path in paths if path.name == "data-index.md"] == [False]


@pytest.mark.slow
def test_a_failing_markdown_extension_names_the_page(tmp_path):
    site = SmallSite(tmp_path)
    site.configure()
    site.write("mkdocs.yml", site.read("mkdocs.yml") + "markdown_extensions: {pymdownx.snippets: {check_paths: true}}")
    site.write("docs/index.md", '--8<-- "gone.md"')
    assert "page 'index.md': Snippet at path 'gone.md'" in site.refuse("build")
