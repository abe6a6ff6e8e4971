"""One folder gives a public and a private site, with notes, and with links to and from applications."""

import re

import pytest
import yaml
from bs4 import BeautifulSoup

from tests.engines import test_labels
from tests.engines.sites import SmallSite
from tests.scenarios.small_example import SMALL, write_small_example

pytestmark = pytest.mark.slow

PRIVATE = "---\nprivate: true\napplications: [immich, loki]\ndate: 2025-01-05\ncategories: [Quill]\n---\n"
SECRET = '# Quill\n\nAt 10.7.0.12, [1](measure:scorecard.share).\n\n{{ portfolio("track_record") }}\n\n'
POST = "---\ndate: 2026-01-01\napplications: [immich]\nlinks: [index.md%s]\n---\n# Post\n\n[a](app:immich)\n"
PUBLIC_FILES = {
    "index.md": '# Home\n\n[a](app:immich#notes) <a href="app:loki">b</a> [c](lab/architecture.md)\n',
    "plain.md": '# Plain\n\nSee this and that.\n\n--8<-- "part.txt"\n',
    "../part.txt": "Also it, [a](app:loki).\n",
    "facts.md": "# Facts\n\n{{ facts.nodes | length }} <a href='/lab/metrics/'>a</a>\n",
    "sizes.md": '{{ portfolio("volumes", application=["cilium", "immich"]) }}\n',
    "example.md": '{% raw %}`{{ portfolio("application", name="loki") }}`{% endraw %}\n',
    "blog/index.md": "# Blog\n",
    "blog/posts/post.md": POST % "",
    "apps/immich.md": "# My own page\n",
    "lab/apps/immich.md": "# Photos\n\n![](a.svg) [a](../../plain.md) [b](app:loki) {{ facts.nodes | length }} nodes\n",
    "lab/apps/immich.es.md": "Las fotos.\n",
    "lab/apps/a.svg": "<svg/>",
    "computed.md": '<img src="../{{ "shared/" ~ "rack" }}.svg">\n',
    "shared/rack.svg": "<svg id='rack'/>",
    "lab/architecture.md": "Three PCs. [a](../plain.md)\n",
}
PRIVATE_FILES = {
    "plain.md": '# Plain\n\nSee [this](quill.md) and <a href="../ops/a/">that</a>.\n\n--8<-- "part.txt"\n',
    "../part.txt": "[Also](/blog/2025/01/05/quill/) [it](quill.md), [a](app:loki).\n",
    "blog/posts/post.md": POST % ", {Quill: [quill.md]}",
    "quill.md": f'{PRIVATE}{SECRET}![](quill/a.svg)\n\n--8<-- "docs/steps.md"\n\n```mermaid\ngraph LR; a\n```\n',
    "quill.es.md": SECRET,
    "quill.md~": SECRET,
    "quill/a.svg": "<svg/>",
    "shared/wiring.md": f"{PRIVATE}![[Pasted image.svg]] Run `restore.sh` beside rack.svg.\n",
    "shared/old/shot.svg": "<svg class='kf-icon--gitea'/>",
    "img/Pasted image.svg": "<svg id='pasted'/>",
    "restore.sh": SECRET,
    "blog/posts/quill.svg": "<svg id='quill'/>",
    "lab/apps/loki.txt": SECRET,
    "steps.md": "Quill\n",
    "lab/metrics.md": PRIVATE + SECRET,
    "ops/a.md": SECRET + '{{ portfolio("application", name="loki") }}\n',
    "ops/a.txt": SECRET,
    "plain.es.md": PRIVATE + SECRET,
    "blog/posts/quill.md": PRIVATE + SECRET,
    "lab/projects/quill.md": PRIVATE + SECRET,
    "lab/apps/loki.md": PRIVATE + SECRET,
}


def write_site(folder, engine, files, *entries):
    site = SmallSite(folder, engine)
    options = {"engine": engine, "prefix": "lab/", "private_docs": "ops/", **SMALL}
    plugins = ["search", "blog", {"kubefolio": options}, {"kubefolio/languages": {"also": ["es"]}}, "macros"]
    config = {
        "site_name": "Ana",
        "site_url": "https://ana.example.org/",
        "theme": {"name": "material", "font": False},
        "markdown_extensions": ["pymdownx.snippets"],
        "nav": ["index.md", *entries, "plain.md", "blog/index.md", "lab/architecture.md"],
        "plugins": [*plugins, "kubefolio/gate"],
    }
    site.write("mkdocs.yml", yaml.safe_dump(config))
    site.write("mkdocs.es.yml", "INHERIT: mkdocs.yml\ntheme:\n  language: es\n")
    site.write("public.yml", "audit: hide\n")
    write_small_example(folder)
    for path, text in files.items():
        site.write(f"docs/{path}", text)
    return site


@pytest.fixture(scope="module", params=["mkdocs", "zensical"])
def engine(request):
    return request.param


@pytest.fixture(scope="module")
def site(tmp_path_factory, engine):
    """The private site is built first, so that the public one meets its caches."""
    entry = {"Quill": ["quill.md", {"Quill": "ops/a.md"}]}
    site = write_site(tmp_path_factory.mktemp("both"), engine, PUBLIC_FILES | PRIVATE_FILES, entry)
    site.succeed("build", "--private", "-d", str(site.folder / "private"))
    site.succeed("build")
    return site


def select(site, page, selector):
    return BeautifulSoup(site.read(f"{page}/index.html"), "html.parser").select(selector)


def list_links(site, page, selector=".kf-foreword"):
    links = select(site, page, f"{selector} :is(a, img):not(.headerlink)")
    return [(link.get("href") or link["src"]).removeprefix("./") for link in links]


def read_built(site):
    built = site.folder / "site"
    return {str(path.relative_to(built)): path.is_file() and path.read_bytes() for path in built.rglob("*")}


def test_private_pages_change_no_public_byte(site, tmp_path):
    twin = write_site(tmp_path, site.engine, PUBLIC_FILES)
    twin.succeed("build")
    assert site.read("site/shared/rack.svg") == "<svg id='rack'/>"
    assert {path for path, _ in read_built(site).items() ^ read_built(twin).items()} == set()


@pytest.mark.parametrize("page", ["quill", "ops/a", "lab/projects/quill", "lab/applications/loki", "es/plain"])
def test_the_private_site_marks_private_pages(site, page):
    (main,) = select(site, f"private/{page}", "main")
    assert "10.7.0.12" in main.text
    assert ("Privado: " if page.startswith("es/") else "Private: the public site leaves this out.") in main.text
    assert "Private: " not in site.read("private/plain/index.html")


def test_the_private_menu_gets_the_pages_of_private_folders(site):
    links = list_links(site, "private", "header nav")
    assert "shared/wiring/index.html" in links
    assert not [link for link in links if "apps/" in link or "/quill" in link]


def test_a_note_stands_at_the_top_with_links_from_its_own_file(site):
    page = "site/lab/applications/immich"
    assert "3 nodes" in select(site, page, ".kf-top .kf-foreword")[0].text
    assert list_links(site, page, ".kf-foreword .kf-prose") == ["../../apps/a.svg", "../../../plain/", "../loki/"]
    assert select(site, "site/es/lab/applications/immich", ".kf-foreword .kf-prose")[0].text.strip() == "Las fotos."
    assert list_links(site, "site/lab/architecture") == ["../../plain/"]


def test_an_application_lists_the_pages_about_it(site):
    links = list_links(site, "site/lab/applications/immich", ".kf-foreword__pages")
    assert links == ["../../../apps/immich/", "../../../blog/2026/01/01/post/", "../../../sizes/"]
    assert select(site, "site/lab/applications/loki", ".kf-foreword") == []
    assert select(site, "private/lab/applications/loki", ".kf-foreword__pages li")[0].text == "Quill (private page)"
    assert select(site, "private/lab/applications/loki", ".kf-foreword h2")[-1].text == "Related pages"


def test_each_table_of_an_application_has_a_heading_to_link_to(site):
    page = "private/lab/applications/immich"
    headings = select(site, page, ".kf-refs > h3")
    assert [heading.text for heading in headings] == [table["aria-label"] for table in select(site, page, ".kf-ref")]
    assert "#list-volumes" in list_links(site, page, ".kf-refs > h3")
    assert len(select(site, page, "#list-volumes")) == 1


def test_links_reach_applications_from_pages_snippets_and_excerpts(site):
    links = ["lab/applications/immich/#notes", "lab/applications/loki/", "lab/architecture/"]
    assert list_links(site, "site", "article") == list_links(site, "site/es", "article") == links
    assert list_links(site, "site/plain", "article") == ["../lab/applications/loki/"]
    assert "app:" not in site.read("site/blog/index.html")


def test_only_a_page_with_data_says_how_old_it_is(site):
    assert [len(select(site, f"site/{page}", ".kf-as-of")) for page in ("plain", "facts")] == [0, 1]


def test_one_build_names_every_place_with_an_old_name(tmp_path, engine):
    site = SmallSite(tmp_path, engine)
    site.configure(only=["applications"])
    site.write("docs/a.md", "[a](app:imich)\n\n`[a](app:imich)` [b](applications/imich/index.md)\n\n[c]: app:imich\n")
    site.write("docs/b.md", "---\napplications: [imich]\n---\n[a](app:)\n\n[b](measure:version@imich)\n")
    site.write("docs/projects/a.md", "---\napplications:\n  - loki\n  - imich\n---\n")
    site.write("docs/apps/imich.md", "Mine.\n")
    output = site.refuse("build")
    places = set(re.findall(r"docs/(\S+): .*Did you mean '?immich", output))
    assert places == {"a.md:1", "a.md:3", "a.md:5", "b.md:2", "b.md:6", "projects/a.md:4", "apps/imich.md"}
    assert "docs/b.md:4: unknown application ''" in output


def test_links_follow_aliases_and_clusters_and_leave_hidden_applications_out(tmp_path, engine):
    clusters = {
        name: test_labels.write_dump(tmp_path / f"{name}.json", ["thorin"], ["quillon", "marzipan"])
        for name in ("home", "edge")
    }
    site = test_labels.write_site(tmp_path, engine, "clusters.home", clusters=clusters, portfolio={"cluster": "home"})
    site.write("public.yml", "audit: hide\nnames: {hide: [marzipanzone]}\n")
    site.write("docs/a.md", "[a](app:quillonzone) [b](app:edge/quillonzone) [c](app:marzipanzone)\n")
    site.write("docs/apps/quillonzone.md", "My words.\n")
    site.write("docs/apps/marzipanzone.md", "Marzipan.\n")
    site.succeed("build")
    links = list_links(site, "site/a", "article")
    assert [link.split("/")[2] for link in links] == ["home", "edge"]
    assert "My words." in site.read(f"site/a/{links[1]}index.html")
    assert not re.findall("(?i)quillon|marzipan", str(read_built(site)))


def test_a_macro_cannot_work_out_the_path_of_a_private_page_and_include_it(tmp_path, engine):
    site = SmallSite(tmp_path, engine)
    site.configure()
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("plugins:\n", "plugins:\n- macros\n"))
    site.write("docs/keys.md", "---\nprivate: true\n---\nUnder the mat.\n")
    site.write("docs/a.md", '{% for name in ["keys"] %}{% include name ~ ".md" %}{% endfor %}\n')
    assert "includes docs/keys.md, which is private" in site.refuse("build")


def test_the_scan_first_offers_to_make_the_page_private(tmp_path):
    site = SmallSite(tmp_path)
    site.configure()
    site.write("docs/a.md", "Reboot 10.7.0.12.\n")
    assert re.search("'private: true'.*repository must be private.*kubefolio review", site.refuse("build"))
    site.write("docs/a.md", "---\nprivate: maybe\n---\n")
    assert "docs/a.md:2: 'private' must be true or false" in site.refuse("build", "--no-strict")
