"""Real Mermaid draws our diagrams in Chromium, under the Content-Security-Policy of nginx."""

import json
from random import Random

import pytest
import yaml
from markupsafe import escape
from playwright.sync_api import expect

from kubefolio.facts.base import Missing
from kubefolio.rendering.diagram.text import Box, Diagram, write_mermaid
from kubefolio.rendering.diagram.views import draw_diagram
from kubefolio.rendering.pages.base import World
from tests.comparisons import CASES
from tests.engines.sites import SmallSite
from tests.model.reach.test_git import read
from tests.real.test_authoring import NGINX

PAGE = """# Diagrams

{{ portfolio("diagram") }}

{{ portfolio("diagram", applications="ai-chat, ollama") }}

{{ portfolio("diagram", view="nodes") }}
"""
WORDS = r"""end subgraph click style classDef graph o x 1. - + # % ; : " ' ` * _ \ | & ñ 日本 --> "] %%{init:{}}%%
<b> <br> &amp; #35; **a** [a](b) $$x$$ fa:fa-car www.example.com {{a}} \n"""
AWKWARD = [*WORDS.split(), "direction TB", "<img src=x>"]


def publish(folder, engine="mkdocs", theme="material", **options):
    site = SmallSite(folder, engine)
    site.configure(**options)
    config = yaml.safe_load(site.read("mkdocs.yml"))
    config["plugins"].insert(1, "macros")
    config["theme"] |= {"name": theme, "highlightjs": False}
    site.write("mkdocs.yml", yaml.safe_dump(config))
    site.write("docs/index.md", PAGE)
    site.succeed("build", "--into", "out")
    return folder / "out"


@pytest.fixture(scope="module")
def published(tmp_path_factory):
    return publish(tmp_path_factory.mktemp("diagrams"))


def check_example(url, browser):
    with browser.page(width=390) as page:
        page.goto(url, wait_until="commit")
        expect(page.locator(".kf-drawing svg")).to_have_count(3, timeout=60_000)
        expect(page.locator(".kf-drawing .edgeLabel").get_by_text("sign-in")).to_be_visible()
        expect(page.locator(".kf-drawing .node.internet > rect").first).to_have_css("stroke", "rgb(74, 108, 247)")
        assert "ai-chat → qdrant (database)" in page.locator("body").aria_snapshot()
        assert page.evaluate("document.documentElement.scrollWidth") <= 390
        assert [message.text for message in page.console_messages() if message.type == "error"] == []
        assert all(request.url.startswith(url) for request in page.requests())


def test_the_examples_diagrams_are_drawn_and_remain_a_list(published, serve_site, browser):
    url = serve_site(published, NGINX).url
    check_example(url, browser)
    with browser.page(scripts=False) as page:
        page.goto(url)
        assert page.get_by_text("ai-chat → qdrant (database)").bounding_box()["width"] > 100


@pytest.mark.parametrize(("engine", "theme"), [("zensical", "material"), ("mkdocs", "mkdocs")])
def test_they_are_drawn_in_the_owners_theme(engine, theme, tmp_path, serve_site, browser):
    published = publish(tmp_path, engine, theme, look=False, prefix="cluster/")
    check_example(serve_site(published, NGINX).url, browser)


def check_labels(diagrams, published, serve_site, browser):
    """Draw diagrams on a page beside the published one, and compare each box with its text."""
    blocks = [
        f'<div class="kf-drawing" data-mermaid="{escape(json.dumps(write_mermaid(diagram)))}"><ul></ul></div>'
        for diagram in diagrams
    ]
    head = '<meta charset="utf-8"><link rel="stylesheet" href="assets/kubefolio.css">'
    script = '<script src="assets/diagrams.js" defer></script>'
    (published / "current/site/other.html").write_text("".join(["<!doctype html>", head, *blocks, script]), "utf-8")
    (published / "current/site/other.html.inline-styles").touch()
    with browser.page() as page:
        page.goto(f"{serve_site(published, NGINX).url}/other.html", wait_until="commit")
        expect(page.locator(".kf-drawing svg")).to_have_count(len(diagrams), timeout=60_000)
        for diagram, drawing in zip(diagrams, page.locator(".kf-drawing").all(), strict=True):
            labels = drawing.locator(".node .nodeLabel").all_text_contents()
            assert sorted(labels) == sorted("".join(box.lines) for box in diagram.boxes)


def test_awkward_names_stay_text(published, serve_site, browser):
    random = Random(1)  # noqa: S311  # no secret
    names = AWKWARD + [random.choice(["", " "]).join(random.sample(AWKWARD, 3)) for _ in range(20)]
    diagram = Diagram(" ".join(AWKWARD))
    for name in names:
        diagram.add(Box((name,), shape=random.choice(["plain", "outside", "store"])))
    diagram.add(*diagram.boxes[:2], label=diagram.title)
    check_labels([diagram], published, serve_site, browser)


@pytest.mark.comparison
def test_public_repositories_are_drawn_from_git_alone(published, serve_site, browser):
    diagrams = []
    for folder in sorted((CASES / "gitops").iterdir()):
        world = World(read(folder))
        if not isinstance(world.applications, Missing):  # one has none without its cluster
            diagrams += [draw_diagram(world), draw_diagram(world, names=world.by_name)]
    assert len(diagrams) >= 12
    assert max(len(diagram.boxes) for diagram in diagrams) <= 15
    check_labels(diagrams, published, serve_site, browser)
