"""Claims and colours in the owner's theme. Chromium is the judge."""

from __future__ import annotations

import pytest
import yaml
from playwright.sync_api import expect

from tests.engines.sites import SmallSite

CLAIMS = "- {id: nodes, says: 3 nodes, measure: nodes.total, expect: '>= 3'}\n"
PAGE = """# Home

[A link](index.md)

<div style="height: 1500px"></div>
<div class="card" style="transform: scale(1.01); text-align: end">It has [3 nodes](claim:nodes)</div>
<div style="height: 1500px"></div>
"""


@pytest.fixture(scope="module")
def home(tmp_path_factory):
    site = SmallSite(tmp_path_factory.mktemp("theme"))
    site.configure(look=False, prefix="cluster/")
    config = yaml.safe_load(site.read("mkdocs.yml"))
    config["theme"]["palette"] = {"primary": "lime"}
    site.write("mkdocs.yml", yaml.safe_dump(config))
    site.write("claims.yml", CLAIMS)
    site.write("docs/index.md", PAGE)
    site.succeed("build")
    return (site.folder / "site/index.html").as_uri()


@pytest.mark.parametrize("action", ["hover", "focus", "tap"])
def test_a_claim_shows_its_value_and_date_without_scripts(browser, home, action):
    viewport = {"width": 390, "height": 800}
    with browser.engine.new_context(viewport=viewport, has_touch=action == "tap", java_script_enabled=False) as context:
        page = context.new_page()
        page.goto(home)
        tip = page.locator(".kf-tip")
        expect(tip).to_be_hidden()
        getattr(page.locator(".kf-fact" if action == "focus" else ".kf-claim"), action)()
        expect(tip).to_be_in_viewport(ratio=0.99)
        expect(tip).to_contain_text("Met Nodes: 3 Checked on 22 Nov 2026")
        assert page.url == home
        tip.locator("a").click()
        assert page.url.endswith("/cluster/evidence/#claim-nodes")


def test_our_links_have_the_themes_colour_unless_the_owner_sets_ours(browser, home):
    with browser.page() as page:
        page.goto(home)
        theirs = page.get_by_text("A link").evaluate("link => getComputedStyle(link).color")
        expect(page.locator(".kf-tip a")).to_have_css("color", theirs)
        page.add_style_tag(content=":root { --kf-accent: rgb(1, 2, 3) }")
        expect(page.locator(".kf-tip a")).to_have_css("color", "rgb(1, 2, 3)")
