"""What the builds of a preview reuse, and what they don't."""

import pytest
from mkdocs.commands.build import build
from mkdocs.config import load_config

from tests.engines.mkdocs.test_plugins import write_site
from tests.scenarios.small_example import SMALL

pytestmark = pytest.mark.slow

OWN_FILES = {
    "measures": "computed: [{id: own.nodes, title: Before, definition: How many there are., value: length(nodes)}]",
    "standard": "exemptions: [{applications: [cilium], rules: ['*'], reason: Needed.}]\nrules: {quota: on}",
}
CHANGES = {"measures": ("Before", "Latest"), "standard": ("quota: on", "quota: off")}


def rebuild(config_file):
    """Build as `mkdocs serve` does, and return the generated files."""
    config = load_config(str(config_file))
    config.plugins.on_startup(command="serve", dirty=False)
    build(config, serve_url="http://127.0.0.1:8000/")
    return config.plugins["kubefolio"].build.made


@pytest.mark.parametrize("edition", ["private", "public"])
@pytest.mark.parametrize("option", OWN_FILES)
def test_pages_are_generated_again_only_when_the_owners_file_changes(tmp_path, option, edition):
    own = tmp_path / "own.yml"
    own.write_text(OWN_FILES[option])
    (tmp_path / "public.yml").write_text("audit: publish")
    options = {**SMALL, option: own.name, "edition": edition, "only": ["measures", "checks"]}
    config_file = write_site(tmp_path, {}, [{"kubefolio": options}])
    first = rebuild(config_file)
    (tmp_path / "docs/index.md").write_text("# Home\n\nSaved.\n")
    assert all(before is after for before, after in zip(first, rebuild(config_file), strict=True))
    own.write_text(OWN_FILES[option].replace(*CHANGES[option]))
    assert [file.content for file in rebuild(config_file)] != [file.content for file in first]


def test_other_plugins_change_a_reused_page_only_once(tmp_path):
    (tmp_path / "sign.py").write_text("on_post_page = lambda output, **_: f'{output}<p>Signed</p>'")
    ours = {"kubefolio": {**SMALL, "edition": "private", "only": ["data"]}}
    config_file = write_site(tmp_path, {}, [{"minify": {"minify_html": True}}, ours], hooks=["sign.py"])
    page = tmp_path / "site/data/index.html"
    rebuild(config_file)
    first = page.read_text()
    rebuild(config_file)
    assert page.read_text() == first


def test_reused_pages_load_the_script_that_a_first_diagram_adds(tmp_path):
    plugins = [{"kubefolio": {**SMALL, "look": False, "prefix": "cluster/", "only": ["data"]}}]
    config_file = write_site(tmp_path, {}, plugins)
    page = tmp_path / "site/cluster/data/index.html"
    rebuild(config_file)
    assert "mermaid" not in page.read_text()
    (tmp_path / "docs/index.md").write_text('# Home\n\n<pre class="mermaid"><code>graph LR</code></pre>\n')
    rebuild(config_file)
    assert "mermaid" in page.read_text()


def test_reused_pages_link_to_a_cv_once_it_is_written(tmp_path):
    portfolio = {"name": "Ann", "email": "ann@example.net", "cv": "cv.md"}
    plugins = [{"kubefolio": {**SMALL, "portfolio": portfolio, "only": ["data"]}}]
    config_file = write_site(tmp_path, {"cv.md": ""}, plugins, nav=["index.md", "data/index.md"])
    page = tmp_path / "site/data/index.html"
    rebuild(config_file)
    assert "Read my CV" not in page.read_text()
    (tmp_path / "docs/cv.md").write_text("## Work\n\nI run a cluster.\n")
    rebuild(config_file)
    assert "Read my CV" in (tmp_path / "site/index.html").read_text()
    assert "Read my CV" in page.read_text()
