"""The reference lists in the owner's pages and READMEs, on each engine."""

import html
import re

import pytest

from benchmarks.facts import read_objects
from kubefolio.facts.snapshot import write_snapshot
from tests.engines.sites import ENGINES, SmallSite
from tests.rendering.pages.test_lists import ingress, wiki

pytestmark = pytest.mark.slow
PUBLIC = "audit: hide\nnames: {others: publish}\ndomains: {others: publish}\n"
RUNBOOK = """\
# Runbook

{{ portfolio("application", name="wiki") }}

{{ portfolio("services", namespace="docs", columns=["address", "ports"]) }}
"""


def create_site(folder, engine="mkdocs", *, macros=False, **options):
    site = SmallSite(folder, engine)
    sources = {} if "clusters" in options else {"snapshot": "private.json"}
    site.configure(only=["applications"], max_age="36500d", **sources, **options)
    if macros:
        site.write("mkdocs.yml", site.read("mkdocs.yml").replace("plugins:\n", "plugins:\n- macros\n"))
    write_snapshot(read_objects([*wiki(), ingress("wiki.example.org")]), folder / "private.json")
    site.write("public.yml", PUBLIC)
    site.write("docs/runbook.md", RUNBOOK)
    return site


def read_text(site, address, folder="site"):
    return " ".join(html.unescape(re.sub("<.*?>", " ", site.read(f"{folder}/{address}/index.html"))).split())


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize("macros", [False, True])
def test_blocks_work_in_spanish_and_plain_material_with_several_clusters(engine, macros, tmp_path):
    clusters = {"lab": {"snapshot": "lab.json"}, "home": {"snapshot": "private.json"}}
    site = create_site(tmp_path, engine, macros=macros, clusters=clusters, look=False, prefix="live/")
    write_snapshot(read_objects(wiki("diary")), tmp_path / "lab.json")
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("theme:\n", "theme:\n  language: es\n"))
    site.write("docs/runbook.md", RUNBOOK.replace("namespace=", 'cluster="lab", namespace='))
    site.succeed("build", "--private")
    text = read_text(site, "runbook", "site-private")
    assert "/data en wiki, solo lectura 192.168.7.9:/tank/pages NFS" in text
    assert "Dirección en el clúster Puertos diary.docs.svc 80/TCP" in text
    assert 'href="../live/clusters/home/applications/wiki/index.html"' in site.read("site-private/runbook/index.html")


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize("macros", [False, True])
@pytest.mark.parametrize(
    ("block", "problem"),
    [
        ('"application", name="wikki"', "unknown application 'wikki'. Did you mean 'wiki'?"),
        ('"services", columns=["prots"]', "unknown column 'prots'. Did you mean 'ports'?"),
        ('"application"', "it needs a name"),
    ],
)
def test_a_wrong_name_gets_file_line_and_the_nearest_match(engine, macros, block, problem, tmp_path):
    site = create_site(tmp_path, engine, macros=macros)
    site.write("docs/runbook.md", f"{RUNBOOK}\n{{{{ portfolio({block}) }}}}\n")
    output = " ".join(site.run("build", "--private").output.split())
    assert "docs/runbook.md:7: " in output
    assert problem in output


def test_each_mistake_has_a_line_of_its_own(tmp_path):
    site = create_site(tmp_path, macros=False)
    site.write("docs/runbook.md", '{{ portfolio("volumse") }}\n\n{{ portfolio("hots") }}\n')
    assert re.findall(r"✗ docs/runbook.md:(\d)", site.run("build", "--private").output) == ["1", "3"]


def test_without_the_key_a_block_has_nothing_new_and_the_build_says_so_once(tmp_path):
    site = create_site(tmp_path)
    assert " ".join(site.succeed("build").split()).count("reference: publish") == 1
    text = read_text(site, "runbook")
    assert "wiki.example.org" in text
    assert "This list isn't public." in text
    assert not re.search(r"login|/data|\.svc|ghcr", text + read_text(site, "applications/wiki"))
    assert not (tmp_path / "site/applications/lists").exists()


@pytest.mark.parametrize("engine", ENGINES)
def test_the_lists_give_way_to_a_page_of_the_owner(engine, tmp_path):
    site = create_site(tmp_path, engine)
    site.write("docs/applications/lists/hosts.md", "# My own hosts\n")
    site.succeed("build", "--private")
    assert "My own hosts" in read_text(site, "applications/lists/hosts", "site-private")
    assert "wiki.example.org" in read_text(site, "applications/lists-live/hosts", "site-private")
    assert 'href="lists-live/hosts/index.html"' in html.unescape(site.read("site-private/applications/index.html"))


def test_a_readme_gets_a_list_once_it_is_published(tmp_path):
    site = create_site(tmp_path)
    site.write("README.md", "<!-- kubefolio: volumes -->\n<!-- /kubefolio -->\n")
    assert "reference: publish" in site.run("readme").output
    site.write("public.yml", f"{PUBLIC}reference: publish\n")
    site.succeed("review", "--yes")
    site.succeed("readme")
    assert "| pages | /data in wiki, read-only | NFS | wiki |" in site.read("README.md")


def test_the_tag_of_a_note_leads_to_its_application(tmp_path):
    site = create_site(tmp_path, look=False)
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("plugins:\n", "plugins:\n- tags\n"))
    site.write("docs/apps/wiki.md", "---\ntags: [family]\n---\nOur pages.\n")
    site.write("docs/tags.md", "# Tags\n\n<!-- material/tags -->\n")
    site.succeed("build")
    listing = site.read("site/tags/index.html").partition("<article")[2]
    assert re.findall(r'href="([^"]*wiki[^"]*)"', listing) == ["../applications/wiki/"]
