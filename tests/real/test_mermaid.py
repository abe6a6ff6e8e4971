"""The owner's Mermaid fences are drawn from the site's own copy, which only a site with a fence has."""

from __future__ import annotations

import re
import sys
from functools import partial
from itertools import product

import pytest
import yaml
from playwright.sync_api import expect

from tests.engines.sites import SmallSite
from tests.real.servers.ports import LOOPBACK, free_port
from tests.real.servers.process import answers, running
from tests.real.site import ROOT

FENCE = "# Way\n\n```mermaid\ngraph TB\n  Git --> Argo --> Web\n```\n"
EXTENSIONS = """markdown_extensions:
- pymdownx.snippets
- pymdownx.superfences:
    custom_fences:
    - {name: mermaid, class: mermaid%s}
"""
AS_IN_MATERIAL = ", format: !!python/name:pymdownx.superfences.fence_code_format ''"
EVERY_SITE = pytest.mark.parametrize(("engine", "look"), list(product(("mkdocs", "zensical"), (True, False))))


def write_site(folder, engine, text, *, look, url="https://small.example.org/"):
    site = SmallSite(folder, engine)
    site.configure(look=look, prefix="" if look else "cluster/")
    config = yaml.safe_load(site.read("mkdocs.yml")) | {"site_url": url}
    config["plugins"].insert(0, "macros")
    site.write("mkdocs.yml", yaml.safe_dump(config) + EXTENSIONS % ("" if look else AS_IN_MATERIAL))
    site.write("docs/way.md", text)
    return site


def assert_drawn(browser, url):
    with browser.page() as page:
        page.goto(url)
        assert not [request.url for request in page.requests() if "mermaid.min" in request.url]
        page.goto(f"{url}way/")
        picture = page.locator(".kf-diagram, div.mermaid:empty")  # the themes draw into a closed shadow root
        expect(picture).to_be_visible()
        assert picture.bounding_box()["height"] > 200
        assert [request.url for request in page.requests() if not request.url.startswith(url)] == []


@EVERY_SITE
def test_a_site_without_a_fence_has_no_mermaid(tmp_path, engine, look):
    site = write_site(tmp_path, engine, '# Way\n\n{{ portfolio("diagram") }}\n', look=look)
    site.succeed("build")
    assert "kf-layers" in site.read("site/way/index.html")
    assert list(tmp_path.glob("site/**/*mermaid*")) == []


@EVERY_SITE
def test_a_fence_is_drawn_below_a_path_without_another_origin(tmp_path, engine, look, serve_site, browser):
    port = free_port()
    url = f"http://{LOOPBACK}:{port}/site/"
    write_site(tmp_path, engine, FENCE, look=look, url=url).succeed("build")
    serve_site(tmp_path, port=port)
    assert_drawn(browser, url)


@pytest.mark.nightly
@EVERY_SITE
def test_a_fence_is_drawn_while_serving(tmp_path, engine, look, browser):
    port = free_port()
    url = f"http://{LOOPBACK}:{port}/"
    write_site(tmp_path, engine, FENCE, look=look, url=url)
    commands = {
        "mkdocs": ["mkdocs", "serve", "-f", tmp_path / "mkdocs.yml", "--dev-addr", f"{LOOPBACK}:{port}"],
        "zensical": ["kubefolio", "serve", "-C", tmp_path, "--port", port],
    }
    is_ready = partial(answers, f"{url}way/")
    with running([sys.executable, "-m", *commands[engine]], name=engine, log=tmp_path / "log", ready=is_ready):
        assert_drawn(browser, url)


@pytest.mark.nightly
@EVERY_SITE
def test_a_fence_in_a_snippet_is_drawn_under_the_policy_of_nginx(tmp_path, engine, look, serve_site, browser):
    site = write_site(tmp_path, engine, '--8<-- "way.txt"\n', look=look)
    site.write("way.txt", FENCE)
    site.succeed("build", "--into", "out")
    assert_drawn(browser, serve_site(tmp_path / "out", ROOT / "nginx.conf").url + "/")


def test_a_label_shows_text_from_the_cluster_as_text(tmp_path, serve_site, browser):
    label = "<b>*.a</b> [x]; #1"
    site = write_site(tmp_path, "mkdocs", FENCE.replace("Web", 'Web["{{ facts.nodes[0].kernel_version }}"]'), look=True)
    site.write("small.json", re.sub(r'("kernel_version": ?)"[^"]*"', rf'\1"{label}"', site.read("small.json")))
    site.succeed("build")
    with browser.page() as page:
        page.goto(f"{serve_site(tmp_path / 'site').url}/way/")
        expect(page.locator(".kf-diagram svg")).to_contain_text(label)
