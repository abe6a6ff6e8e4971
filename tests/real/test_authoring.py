"""Material's authoring features in Chromium, served by nginx with our Content-Security-Policy."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from playwright.sync_api import expect

from kubefolio.cli.setup.writers.starter import Answers, build_starter
from kubefolio.privacy.scripts import add_policies
from kubefolio.support.mermaid import LIBRARY, is_our_copy, read_mermaid
from tests.cli.writers.join.existing import copy_existing_site
from tests.engines.sites import SmallSite
from tests.real.servers.chromium import settle

NGINX = Path(__file__).parents[2] / "nginx.conf"
DIAGRAMS = """# Diagrams

```mermaid
graph LR
  A -->
```

```mermaid
graph LR
  Git -->|pull| Argo[Argo CD]
  subgraph Cluster
    Argo --> Web & Photos[(Photos)]
  end
```

```mermaid
sequenceDiagram
  Visitor->>Gateway: GET /
  Note over Gateway: checks the token
```
"""
TEXT = """# Text

!!! tip
    Drain first.

??? danger "Reset"
    Wipes the disk.

```yaml title="values.yaml" linenums="1" hl_lines="2"
replicas: 3
image: web
```
""" + "".join(f'\n=== "Tab {number}"\n    Block {number}\n' for number in range(1, 8))
RUNS_INLINE = """() => {
  document.head.append(Object.assign(document.createElement("script"), {text: "window.ran = true"}));
  return window.ran === true;
}"""


@pytest.fixture(scope="module", params=["mkdocs", pytest.param("zensical", marks=pytest.mark.nightly)])
def published(request, tmp_path_factory):
    """Publish both pages with the extensions of a new site. They have the policy twice: as a header and as a tag."""
    site = SmallSite(tmp_path_factory.mktemp("authoring"), request.param)
    site.configure(snapshot=None)
    starter = build_starter(Answers("Sam"))["mkdocs.yml"].replace("!ENV", "")
    extensions = {"markdown_extensions": yaml.safe_load(starter)["markdown_extensions"]}
    site.write("mkdocs.yml", site.read("mkdocs.yml") + yaml.safe_dump(extensions))
    site.write("docs/index.md", TEXT)
    site.write("docs/diagrams.md", DIAGRAMS)
    site.succeed("build", "--into", "out")
    add_policies(site.folder / "out/current/site")
    for compressed in (site.folder / "out/current/site").rglob("*.html.gz"):
        compressed.unlink()
    return site.folder / "out"


def test_diagrams_are_drawn_from_the_site_without_inline_scripts(published, serve_site, browser):
    url = serve_site(published, NGINX).url
    with browser.page(width=390) as page:
        page.goto(f"{url}/diagrams/")
        page.locator(".kf-diagram").get_by_text("checks the token").wait_for()
        expect(page.locator("main pre")).to_contain_text("A -->")
        box = page.locator(".kf-diagram .node rect").first
        expect(box).to_have_css("fill", "rgb(244, 242, 236)")
        page.emulate_media(color_scheme="dark")
        expect(box).to_have_css("fill", "rgb(25, 30, 37)", timeout=20_000)
        assert page.evaluate("document.documentElement.scrollWidth") == 390
        assert [message.text for message in page.console_messages() if message.type == "error"] == []
        assert all(request.url.startswith(url) for request in page.requests())
        assert not page.evaluate(RUNS_INLINE)


def test_tabs_admonitions_and_copy_buttons_work_without_mermaid(published, serve_site, browser):
    with browser.page() as page:
        page.context.grant_permissions(["clipboard-read", "clipboard-write"])
        answer = page.goto(serve_site(published, NGINX).url)
        assert "unsafe" not in answer.headers["content-security-policy"] + answer.text()
        assert "diagrams." not in "".join(request.url for request in page.requests())
        page.get_by_text("Tab 6").click()
        page.keyboard.press("ArrowRight")
        expect(page.locator(".tabbed-block:visible")).to_have_text("Block 7")
        expect(page.get_by_text("Reset")).to_have_css("color", "rgb(176, 30, 60)")
        page.get_by_text("Reset").click()
        expect(page.get_by_text("Wipes the disk.")).to_be_visible()
        page.get_by_role("button", name="Copy").click()
        page.get_by_text("Copied").wait_for()
        assert page.evaluate("navigator.clipboard.readText()") == "replicas: 3\nimage: web"


def test_the_gate_only_trusts_the_unchanged_library(published, tmp_path):
    for ending in ("", ".gz", ".br"):
        assert is_our_copy(published / f"current/site/{LIBRARY}{ending}")
    SmallSite(tmp_path).write(LIBRARY, read_mermaid()[LIBRARY].decode() + "// 10.9.8.7")
    assert not is_our_copy(tmp_path / LIBRARY)


@pytest.mark.nightly
def test_a_joined_site_draws_its_diagrams_and_our_map_after_instant_navigation(
    tmp_path, serve_site, browser, monkeypatch
):
    site = copy_existing_site(tmp_path, "mkdocs.yml")
    url = serve_site(site.folder / "out/current/site", NGINX).url
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("https://taller.example.org", url))
    monkeypatch.setenv("SITE_URL", url)  # else a loopback address has no sitemap, which instant navigation needs
    site.succeed("init", "--from", "private.json")
    site.succeed("review", "--yes")
    site.succeed("build", "--into", "built")
    (site.folder / "out").mkdir()
    (site.folder / "built/current").resolve().rename(site.folder / "out/current")
    with browser.page() as page:
        settle(page, url)
        page.evaluate("window.isFirstPage = true")
        page.get_by_role("link", name="un clúster en casa").click()
        page.locator("div.mermaid").wait_for()
        page.locator(".md-tabs").get_by_text("Clúster").click()
        page.locator(".kf-map.js .app > a").first.click()
        page.locator(".kf-map.on").wait_for()
        assert page.evaluate("window.isFirstPage")
