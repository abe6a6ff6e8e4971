"""What a first visit loads, and that nothing moves after the first paint. Nothing here is timed."""

from __future__ import annotations

from functools import cache
from typing import get_args

import pytest

from kubefolio.rendering.components.links import PageName
from tests.real.kinds import OF_THE_DEMO, OF_TWO_CLUSTERS
from tests.real.servers.nginx import running_nginx
from tests.real.site import ROOT

MAX_BYTES = 250_000
LIST_FILES = """async () => {
  const icons = [...document.querySelectorAll(".kf-icon")].map(icon => getComputedStyle(icon).maskImage.split('"')[1]);
  const pictures = [...document.images].map(picture => picture.src);
  await document.fonts.ready;
  const loaded = performance.getEntriesByType("resource").map(file => file.name);
  return [location.href, ...loaded, ...pictures, ...icons].filter(url => url?.startsWith("http"));
}"""
"""Also the pictures and icons that only load further down, or on another screen."""
LIST_LATE_FONTS = """async () => {
  await document.fonts.ready;
  const fonts = performance.getEntriesByType("resource").filter(file => file.name.endsWith(".woff2"));
  const preloaded = [...document.querySelectorAll("link[as=font]")].map(link => link.href);
  return fonts.map(font => font.name).filter(url => !preloaded.includes(url));
}"""


@pytest.fixture(scope="module")
def origin(published_site, site_port, tmp_path_factory):
    folder = tmp_path_factory.mktemp("nginx")
    with running_nginx(folder, published_site.parents[1], ROOT / "nginx.conf", port=site_port) as nginx:
        yield nginx.url


def test_no_page_of_the_demo_loads_more_than_250_kb(published_site, origin, browser, http):
    @cache
    def weigh(url):
        answer = http.request("GET", url, headers={"Accept-Encoding": "gzip"}, decode_content=False)
        return len(answer.data) + sum(len(f"{name}: {value}\r\n") for name, value in answer.headers.items())

    weights = {}
    with browser.page() as page:
        for file in published_site.rglob("*.html"):
            address = file.relative_to(published_site).as_posix()
            page.goto(f"{origin}/{address}")
            weights[address] = sum(map(weigh, set(page.evaluate(LIST_FILES))))
    assert weights["index.html"] > weigh(f"{origin}/assets/kubefolio.css") + weigh(f"{origin}/")
    assert {address: weight for address, weight in weights.items() if weight > MAX_BYTES} == {}


def test_every_font_of_a_page_is_preloaded(origin, browser):
    late = {}
    for kind, address in OF_THE_DEMO.items():
        with browser.page() as page:  # a stylesheet from the cache brings the fonts of earlier pages
            page.goto(f"{origin}/{address}")
            if fonts := page.evaluate(LIST_LATE_FONTS):
                late[kind] = fonts
    assert late == {}


def test_lighthouse_measures_every_kind_of_page():
    assert set(get_args(PageName)) <= {*OF_THE_DEMO, *OF_TWO_CLUSTERS}
