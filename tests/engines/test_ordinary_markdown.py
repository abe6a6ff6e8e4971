"""A new site takes the Markdown that people write on GitHub, and a post's links work in its excerpt."""

import re
from pathlib import Path
from urllib.parse import urljoin

import pytest
import yaml
from bs4 import BeautifulSoup
from jinja2 import Environment
from markdown import markdown

from kubefolio.cli.setup.writers.starter import Answers, build_starter, write_starter
from kubefolio.rendering.components.encode import encode
from kubefolio.rendering.components.masking import mask
from kubefolio.rendering.macros.anchors import Anchors
from kubefolio.rendering.macros.unmasking import unmask_html
from kubefolio.rendering.markdown_extension import KubefolioExtension
from tests.engines.sites import SmallSite

TEXT = """
## Next steps {#next}

{# Only for me #}
It's ~~fast~~ slow,[^why] at ~5/~6 ms.

- [x] Back up
- [ ] Restore, which takes much longer than anybody thought that it would
    - [ ] Nested

> [!NOTE]
> Drain first.

> [!WARNING]
> This wipes the disk.

## Later

More.

[^why]: The disks are old.
"""
POST = """---
date: 2026-09-01
---
# Nodes

I run {{ measure("nodes.total") }},[^1] see [my CV](../../cv.md), [below](#rest) and <me@example.org>.
<a href='../../../../../cv/?a=b#c'>HTML</a> <img src="../../../../../assets/a.png"> <a href="https://example.net/">Far</a>
{% set app = facts.applications | selectattr("name", "eq", "immich") | first %}[Photos]({{ app.url }})
<a href="{{ app.url }}">Photos</a> <a href="{{ app.name | replace('immich', 'https://example.net/') }}">Far</a>
`<a href="code">`

<!-- more -->

## Rest

[^1]: At home.
"""
BASE = "https://example.com/lab/"


def read_extensions(config):
    return yaml.safe_load(config.replace("!ENV", ""))["markdown_extensions"]


@pytest.fixture(scope="module", params=["mkdocs", "zensical"])
def site(request, tmp_path_factory):
    site = SmallSite(tmp_path_factory.mktemp("markdown"))
    write_starter(build_starter(Answers("Sam")), site.folder)
    site.write("docs/plain.md", f"# Plain\n{TEXT}")
    site.write("docs/projects/moving.md", f"---\ntitle: Moving\nsummary: To new disks.\n---\n{TEXT}")
    site.write("docs/blog/posts/nodes.md", POST if request.param == "mkdocs" else POST.replace("../" * 5, "../" * 2))
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("SITE_URL", BASE)
        site.succeed("build", "--engine", request.param)
    return site


@pytest.mark.slow
@pytest.mark.parametrize("address", ["plain", "projects/moving"])
def test_a_page_has_tasks_footnotes_alerts_and_its_own_anchors(site, address):
    page = BeautifulSoup(site.read(f"site/{address}/index.html"), "html.parser").main
    assert page.select_one("h2#next").text.startswith("Next steps")
    assert page.find("del").text == "fast"
    assert [box.has_attr("checked") for box in page.select(".task-list input")] == [True, False, False]
    assert [title.text for title in page.select(".admonition-title")] == ["Note", "Warning"]
    assert "disks are old" in page.find(id=page.select_one(".footnote-ref")["href"][1:]).text
    assert "~5/~6" in page.text
    assert "Only for me" not in page.text


@pytest.mark.slow
@pytest.mark.parametrize("address", ["blog/", "blog/2026/09/01/nodes/"])
def test_links_lead_to_the_same_places_from_a_post_and_its_excerpt(site, address):
    page = BeautifulSoup(site.read(f"site/{address}index.html"), "html.parser")
    paragraph = page.select_one("main p:-soup-contains('I run')")
    links = [urljoin(BASE + address, link.get("href") or link["src"]) for link in paragraph.select("a, img")]
    assert links == [
        f"{BASE}evidence/#claim-nodes-total",
        f"{BASE}blog/2026/09/01/nodes/#fn:1",
        f"{BASE}cv/",
        f"{BASE}blog/2026/09/01/nodes/#rest",
        "mailto:me@example.org",
        f"{BASE}cv/?a=b#c",
        f"{BASE}assets/a.png",
        "https://example.net/",
        f"{BASE}applications/immich/",
        f"{BASE}applications/immich/",
        "https://example.net/",
    ]
    assert paragraph.code.text == '<a href="code">'


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_an_alert_and_a_footnote_can_be_translated_as_the_guide_says(tmp_path, engine):
    guide = (Path(__file__).parents[2] / "guide/docs/reference/blocks-and-macros.md").read_text("utf-8")
    footnotes = re.search(r"  - footnotes:\n.*\n", guide)[0]
    alert = re.search(r"`(> \[!NOTE\] .+?)`", guide)[1]
    site = SmallSite(tmp_path, engine)
    site.configure()
    extensions = f"markdown_extensions:\n{footnotes}  - pymdownx.quotes: {{callouts: true}}\n"
    site.write("mkdocs.yml", site.read("mkdocs.yml") + extensions)
    site.write("docs/index.md", f"# Hola\n\n{alert}\n> Es lento.[^1]\n\n[^1]: Son discos viejos.\n")
    site.succeed("build")
    page = BeautifulSoup(site.read("site/index.html"), "html.parser")
    assert page.select_one(".admonition-title").text == "Nota"
    assert page.select_one(".footnote-backref")["title"] == "Volver a la nota 1 en el texto"


@pytest.mark.parametrize("url", ["javascript:alert(1)", "javascr\tipt:alert(1)"])
@pytest.mark.parametrize("html", ['<code><a href="{}">a</a></code>', '<object data="{}">', '<button formaction="{}">'])
def test_a_script_from_a_cluster_is_no_target(html, url):
    assert unmask_html(html.format(mask(url))) == html.format("#")


def test_the_demo_takes_the_same_markdown():
    demo = (Path(__file__).parents[2] / "mkdocs.yml").read_text("utf-8")
    assert read_extensions(demo) == read_extensions(build_starter(Answers("Sam"))["mkdocs.yml"])


@pytest.mark.parametrize("text", ["~~a~~", "[x] a", "[^1]", "[^1]: a", "[!NOTE]", "> [!NOTE]", "a {#b}"])
@pytest.mark.parametrize("before", ["", "- ", "> ", "## "])
@pytest.mark.parametrize("protect", [encode, mask])
def test_text_from_a_cluster_triggers_no_extension(before, text, protect):
    page = f"{before}{protect(text)}\n\nEnd\n\n[^1]: Note"
    extensions = ["attr_list", "footnotes", "pymdownx.quotes", "pymdownx.tasklist", "pymdownx.tilde"]
    extensions.append(KubefolioExtension())
    html = markdown(page, extensions=extensions, extension_configs={"pymdownx.quotes": {"callouts": True}})
    assert BeautifulSoup(html, "html.parser").find().text.strip() == text


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ("## A {#a}\nb {# c #}", "## A {#a}\nb "),
        ("## A {#a .wide}", "## A {#a .wide}"),
        ("## A {#app-{{ 1 + 1 }}}", "## A {#app-2}"),
        ("${#names[@]}", "${#names[@]}"),
        ("{#a} b #}{#a#}{#- b -#}{#\n## C {#c}\n#}{#{{ d }}#}{#e {{ f }} #}", ""),
        ("{% raw %}{#a}{% endraw %} {{ '{#b}' }}", "{#a} {#b}"),
    ],
)
def test_anchors_are_text_and_comments_stay_comments(source, expected):
    assert Environment(extensions=[Anchors], autoescape=True).from_string(source).render() == expected
