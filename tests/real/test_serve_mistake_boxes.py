"""A preview shows a mistake in the browser, keeps its other pages, and prints only new warnings."""

from urllib.error import HTTPError
from urllib.request import Request, urlopen

import pytest
from bs4 import BeautifulSoup
from playwright.sync_api import expect

from tests.engines.mkdocs.test_plugins import write_site
from tests.real.servers.preview import serve
from tests.real.servers.process import wait_until
from tests.real.test_serve_saves import HOOK, LEAK, PAGES, holding_builds, save, write_owners_site
from tests.scenarios.small_example import SMALL

GOOD = "# Rack\n\nText.\n"


@pytest.fixture(scope="module")
def served(tmp_path_factory):
    """Return the preview of a strict site, where MkDocs alone would stop at each warning."""
    folder = tmp_path_factory.mktemp("site")
    ours = {"kubefolio": {**SMALL, "only": ["applications", "evidence", "data"]}}
    plugins = ["autorefs", "include-markdown", ours, {"macros": {"on_error_fail": True}}, "kubefolio/gate"]
    pages = dict.fromkeys(["rack.md", "shelf.md", "apps/immich.md", "año nuevo.md", "what's-new.md"], GOOD)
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
        ("rack.md", "rack/", '{% include-markdown "gone.md" %}', "gone.md"),
        ("what's-new.md", "what%27s-new/", LEAK, "private-address"),
        ("rack.md", "rack/", '{{ measure("nodes.totl") }}', "docs/rack.md:5: unknown measure 'nodes.totl'"),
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
        (served.folder / "claims.yml").write_text("- {id: nodes, sais: some}")
        served.wait_for("claims.yml:1", "rack/")
        expect(page.locator(".kf-mistakes")).to_contain_text("claims.yml:1")
        expect(page.locator(".kf-mistakes")).to_be_in_viewport()
        assert "immich/" in served.read("applications/")
        with holding_builds(served):
            (served.folder / "claims.yml").unlink()
        expect(page.locator(".kf-mistakes")).to_have_count(0)


def test_every_stopped_build_names_the_error_of_a_plugin(tmp_path):
    pages = {"rack.md": GOOD, "blog/index.md": "# Blog\n"}
    write_site(tmp_path, pages, ["blog", {"kubefolio": {**SMALL, "only": ["data"]}}])
    with serve(tmp_path, "mkdocs", "serve") as preview:
        for builds, text in enumerate(("# Draft\n", "# Draft\n\nWithout a date.\n"), 1):
            save(preview, "blog/posts/draft.md", text)
            wait_until(lambda n=builds: preview.log.read_text().count("the build stopped") >= n, "the build stops")
            assert "blog/posts/draft.md" in read_box(preview, "rack/")


def test_a_warning_is_printed_when_it_appears_and_when_it_returns(served):
    counts = []
    for text in ("[Up](loft.md)", "[Up](loft.md) there", "Mended.", "[Up](loft.md)"):
        build_with(served, "rack.md", f"{GOOD}\n{text}\n")
        counts.append(served.log.read_text().count("a link 'loft.md'"))
    assert counts == [1, 1, 1, 2]


@pytest.mark.parametrize(
    ("line", "message"), [("title: Backups: how to", "not valid YAML"), ("template: gone.html", "no template")]
)
def test_invalid_front_matter_is_on_its_page(served, line, message):
    build_with(served, "rack.md", f"---\n{line}\n---\n{GOOD}")
    assert message in read_box(served, "rack/")
    assert read_box(served, "shelf/") == ""
    build_with(served, "rack.md", GOOD)


def test_a_broken_note_leaves_the_facts_of_its_application(served):
    build_with(served, "apps/immich.md", f'{GOOD}\n--8<-- "gone.txt"\n')
    assert "gone.txt" in read_box(served, "applications/immich/")
    assert "Healthy" in served.read("applications/immich/")
    build_with(served, "apps/immich.md", GOOD)


def test_a_quick_save_keeps_the_mistakes_that_only_a_build_finds(served):
    build_with(served, "rack.md", f"{GOOD}\n{LEAK}\n\n[Up](roof.md)\n")
    with holding_builds(served):
        save(served, "rack.md", f"{GOOD}\n{LEAK}\n\nMended.\n")
        served.wait_for("Mended.", "rack/")
        assert "private-address" in read_box(served, "rack/")
        assert "roof.md" not in read_box(served, "rack/")
    build_with(served, "rack.md", GOOD)


def test_a_refused_page_is_not_in_the_last_good_site_and_visitors_get_none_of_it(served):
    visit = Request(f"{served.url}rack/", headers={"X-Forwarded-For": "203.0.113.7"})
    with holding_builds(served):
        (served.folder / "fail").touch()
        save(served, "rack.md", f"{GOOD}\n{LEAK}\n")
    (served.folder / "fail").unlink()
    assert "The build stopped" in read_box(served, "rack/")
    assert LEAK not in served.read("rack/")
    with pytest.raises(HTTPError, match="503") as refused:
        urlopen(visit)
    refused.value.close()
    build_with(served, "rack.md", GOOD)


def test_a_mistake_in_a_translation_is_not_on_the_original(tmp_path):
    write_owners_site(tmp_path)
    (tmp_path / "docs/shelf.es.md").write_text(f"{PAGES['shelf.es.md']}\n[Arriba](loft.md) {LEAK}\n")
    with serve(tmp_path, "mkdocs", "serve") as preview:
        assert "loft.md" in read_box(preview, "es/shelf/")
        assert "private-address" in read_box(preview, "es/shelf/")
        assert read_box(preview, "shelf/") == ""


@pytest.mark.parametrize("command", ["kubefolio serve", "mkdocs serve --strict"])
def test_a_preview_starts_with_a_mistake(tmp_path, command):
    write_site(tmp_path, {"rack.md": "[3](measure:nodes.totl)"}, [{"kubefolio": {**SMALL, "only": ["data"]}}])
    with serve(tmp_path, *command.split()) as preview:
        assert "nodes.totl" in read_box(preview, "rack/")
