"""Pages that use `facts`, built by each engine."""

import html
import json
import re
from pathlib import Path
from urllib.parse import urljoin

import pytest
import yaml
from bs4 import BeautifulSoup

from kubefolio.rendering.components.masking import HIDDEN_TAG, MASK
from tests.engines.sites import SmallSite

pytestmark = pytest.mark.slow

REFERENCE = (Path(__file__).parents[2] / "guide/docs/reference/blocks-and-macros.md").read_text("utf-8")
GUIDE = (Path(__file__).parents[2] / "guide/docs/how-to/use-cluster-data-in-your-pages.md").read_text("utf-8")
ODD = "<b>*odd*</b> [os]"
ODD_PAGE = """
{% set node = facts.nodes[0] %}
## Runs {{ node.kernel_version }}

{% include "part.txt" %} since {{ facts.observed_at }}

```yaml
kernel: {{ node.kernel_version }}
```

<a id="raw" href="{{ facts.applications[0].url }}">first</a>
{{ page.meta.update(description=node.kernel_version ~ facts.observed_at, tags=[node.kernel_version]) or "" }}
"""
FEED_HOOK = """
from pathlib import Path
abstracts = []
def on_page_content(html, page, **_):
    abstracts.append(page.markdown)
def on_post_build(config):
    Path(config.site_dir, "abstracts.txt").write_text("".join(abstracts), "utf-8")
"""


def write_site(folder, engine, kernel=ODD):
    site = SmallSite(folder, engine)
    site.configure(look=False, prefix="cluster/", only=["applications"])
    config = yaml.safe_load(site.read("mkdocs.yml"))
    config["plugins"][:0] = ["search", {"macros": {"on_undefined": "strict", "on_error_fail": True}}]
    config["markdown_extensions"] = ["tables", "toc", "pymdownx.superfences"]
    config["validation"] = {"links": {"unrecognized_links": "warn"}}
    if engine == "mkdocs":
        config["hooks"] = ["feed.py"]
        site.write("feed.py", FEED_HOOK)
    site.write("mkdocs.yml", yaml.safe_dump(config))
    (snapshot,) = folder.glob("*.json")
    snapshot.write_text(re.sub(r'("kernel_version": ?)"[^"]*"', rf'\1"{kernel}"', snapshot.read_text()))
    site.write("docs/part.txt", "Included {{ node.kernel_version | upper }}")
    title = "On {{ facts.nodes[0].kernel_version }}"
    heading = f"# {title}" if engine == "mkdocs" else f'---\ntitle: "{title}"\n---'
    site.write("docs/odd.md", heading + ODD_PAGE)
    site.write("docs/heading.md", "{% set node = facts.nodes[0] %}\n# {{ node.kernel_version }}\n")
    return site


@pytest.fixture(scope="module", params=["mkdocs", "zensical"])
def site(request, tmp_path_factory):
    site = write_site(tmp_path_factory.mktemp("facts"), request.param)
    examples = re.findall(r"```jinja\n(.*?)```", GUIDE, re.DOTALL)
    lists = re.findall(r"\| `(facts\.\w+)` \| (.*) \|", REFERENCE)
    assert lists
    for name, fields in lists:
        examples += [f"{{{{ {name}[0].{field} is defined or mistake }}}}" for field in re.findall("`(.*?)`", fields)]
    site.write("docs/deep/examples.md", "\n".join(examples))
    site.write("main.py", re.search(r"```python\n(.*?)```", GUIDE, re.DOTALL)[1])
    site.succeed("build", "--strict")
    return site


def read_page(site, address):
    return BeautifulSoup(site.read(f"site/{address}index.html"), "html.parser")


def test_the_guides_table_has_the_applications_of_the_site(site):
    rows = read_page(site, "deep/examples/").select("article table:not(.kf-ref) tbody tr")
    listed = read_page(site, "cluster/applications/")
    assert len(rows) == len(list(site.folder.glob("site/cluster/applications/*/index.html"))) > 0
    for row in rows:
        name, version, health, hosts = row.select("td")
        page = read_page(site, urljoin("deep/examples/", name.a["href"]))
        assert name.text in page.h1.text
        assert all(host in page.text for host in hosts.strings)
        shown = listed.select_one(f'tr:has(a[href$="{name.text}/"])').text
        assert health.text in shown
        assert version.text.replace("none", "") in shown


def test_the_guides_other_examples_print_nodes_and_images(site):
    article = read_page(site, "deep/examples/").article
    assert re.search(r"\w runs Talos with [\d.]+\sGiB", article.text)
    assert re.search(r"The system runs <code>[\w./-]+:[\w.-]+", str(article))


def test_odd_text_reads_the_same_everywhere(site):
    page = read_page(site, "odd/")
    assert page.h2.text == f"Runs {ODD}"
    assert page.select_one('nav a[href="#runs-boddb-os"]').text.strip() == f"Runs {ODD}"
    assert f"On {ODD}".replace("<", "\uff1c") in read_page(site, "").text
    assert f"Included {ODD.upper()}" in page.text
    assert page.pre.text.strip() == f"kernel: {ODD}"
    assert not page.select("b")
    assert not read_page(site, "heading/").select("b")
    assert read_page(site, urljoin("odd/", page.select_one("#raw")["href"])).h1
    (index,) = site.folder.glob("site/**/search*.json")
    assert f"Runs {ODD}" in html.unescape(str(json.loads(index.read_text())))


def test_no_mask_is_published(site):
    for file in site.folder.glob("site/**/*"):
        if file.suffix in (".html", ".json", ".md", ".txt", ".xml"):
            text = file.read_text("utf-8")
            assert not re.search(rf"{MASK.pattern}|{HIDDEN_TAG.pattern}|\\ufdd", text), file


@pytest.mark.parametrize("engine", ["mkdocs", pytest.param("zensical", marks=pytest.mark.nightly)])
def test_facts_print_in_the_language_of_the_site(tmp_path, engine):
    site = write_site(tmp_path, engine)
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("theme:", "theme:\n  language: es"))
    site.write("docs/ready.md", "Listo, {{ facts.nodes[0].ready }}")
    site.succeed("build")
    assert "Listo, sí" in read_page(site, "ready/").text


def test_a_macro_in_the_front_matter_gets_its_own_advice(tmp_path):
    site = write_site(tmp_path, "mkdocs")
    site.write("docs/title.md", '---\ntitle: "On {{ facts.nodes[0].name }}"\n---\nText')
    outcome = site.run("build", "--strict")  # Python may cache the site's hook, so files can change
    assert outcome.code == 1
    assert "Move it from the front matter" in outcome.output


@pytest.mark.parametrize("place", ["@", "```yaml\n@\n```", "```json\n@\n```"])
def test_the_scan_finds_private_data_that_was_masked(tmp_path, place):
    site = write_site(tmp_path, "mkdocs", kernel="bob@gmail")
    site.write("docs/leak.md", place.replace("@", "{{ facts.nodes[0].kernel_version }}.com"))
    outcome = site.run("build")
    assert outcome.code == 1
    assert "a mailbox" in outcome.output
