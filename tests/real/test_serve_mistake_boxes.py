"""A preview shows a mistake in the browser, keeps its other pages, and prints only new warnings."""

import pytest
from bs4 import BeautifulSoup
from playwright.sync_api import expect

from tests.engines.mkdocs.test_plugins import write_site
from tests.real.servers.preview import serve
from tests.real.test_serve_saves import HOOK, holding_builds, save
from tests.scenarios.small_example import SMALL

GOOD = "# Rack\n\nText.\n"


@pytest.fixture(scope="module")
def served(tmp_path_factory):
    """Return the preview of a strict site, where MkDocs alone would stop at each warning."""
    folder = tmp_path_factory.mktemp("site")
    ours = {"kubefolio": {**SMALL, "only": ["applications", "evidence", "data"]}}
    plugins = [ours, {"macros": {"on_error_fail": True}}, "kubefolio/gate"]
    pages = dict.fromkeys(["rack.md", "shelf.md", "apps/immich.md", "año nuevo.md"], GOOD)
    snippets = {"pymdownx.snippets": {"check_paths": True}}
    write_site(folder, pages, plugins, hooks=["hold.py"], strict=True, markdown_extensions=[snippets])
    (folder / "hold.py").write_text(HOOK)
    with serve(folder, "mkdocs", "serve") as preview:
        yield preview


def read_box(preview, address):
    page = preview.read(address)
    assert page
    return "".join(box.text for box in BeautifulSoup(page, "html.parser").select(".kf-mistakes"))


def build_with(preview, path, text):
    with holding_builds(preview):
        save(preview, path, text)


@pytest.mark.parametrize(
    ("path", "address", "mistake", "message"),
    [
        ("rack.md", "rack/", "[3](measure:nodes.totl)", "Did you mean 'nodes.total'?"),
        ("rack.md", "rack/", '--8<-- "<b>gone.txt"', "<b>gone.txt"),
        ("año nuevo.md", "a%C3%B1o%20nuevo/", "[Up](attic.md)", "attic.md"),
        ("apps/immich.md", "applications/immich/", "[A node](claim:nodse)", "nodse"),
    ],
)
def test_a_mistake_is_on_its_page_alone_until_it_is_mended(served, path, address, mistake, message):
    build_with(served, path, f"{GOOD}\n{mistake}\n")
    build_with(served, "shelf.md", f"# Shelf {len(mistake)}\n")
    assert message in read_box(served, address)
    assert f"Shelf {len(mistake)}" in served.read("shelf/")
    assert read_box(served, "shelf/") == ""
    build_with(served, path, GOOD)
    assert read_box(served, address) == ""


def test_a_build_that_stops_leaves_the_last_site_and_the_browser_recovers(served, browser):
    with browser.page() as page:
        page.goto(f"{served.url}rack/")
        with holding_builds(served):
            (served.folder / "claims.yml").write_text("- {id: nodes, sais: some}")
        expect(page.locator(".kf-mistakes")).to_contain_text("claims.yml:1")
        expect(page.locator(".kf-mistakes")).to_be_in_viewport()
        assert "Immich" in served.read("applications/")
        with holding_builds(served):
            (served.folder / "claims.yml").unlink()
        expect(page.locator(".kf-mistakes")).to_have_count(0)


def test_a_warning_is_printed_when_it_appears_and_when_it_returns(served):
    counts = []
    for text in ("[Up](loft.md)", "[Up](loft.md) there", "Mended.", "[Up](loft.md)"):
        build_with(served, "rack.md", f"{GOOD}\n{text}\n")
        counts.append(served.log.read_text().count("a link 'loft.md'"))
    assert counts == [1, 1, 1, 2]


def test_a_preview_starts_with_a_mistake(tmp_path):
    write_site(tmp_path, {"rack.md": "[3](measure:nodes.totl)"}, [{"kubefolio": {**SMALL, "only": ["data"]}}])
    with serve(tmp_path, "kubefolio", "serve") as preview:
        assert "nodes.totl" in read_box(preview, "rack/")
