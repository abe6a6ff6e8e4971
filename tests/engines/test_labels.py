"""With nothing approved, visitors read labels such as "Worker 1", and never an alias."""

import json
import re
from datetime import timedelta
from pathlib import Path

import pytest
import yaml
from bs4 import BeautifulSoup
from msgspec.structs import replace

from kubefolio.collect.read import read_example
from kubefolio.facts.past.history import State
from kubefolio.facts.past.history_file import encode_lines
from kubefolio.facts.snapshot import encode_snapshot
from tests.engines.sites import SmallSite
from tests.model.manifests import deployment, thing
from tests.scenarios.healthy import build_healthy

pytestmark = pytest.mark.slow

NOTHING_APPROVED = "software: alias\nnodes: alias\ngaps: publish\ncommits: publish\nreadmes: publish\n"
HOME = '---\nprose: false\n---\n# Home\n\n{{ portfolio("map") }}\n\n{{ portfolio("diagram") }}\n'
OWN_PAGE = """\
# Mine

{% for node in FACTS.nodes %}
## Node {{ node.name }}
{% endfor %}

{% for app in FACTS.applications %}
- <a href="{{ app.url }}" title="{{ app.name }}">{{ app.name }}</a> `{{ app.namespace }}`
  {{ app.images }} {{ app.hosts }}
{% endfor %}

{% for pod in FACTS.pods %}{{ pod.name }} on {{ pod.node }}. {% endfor %}
"""
SPOKEN = ("title", "alt", "aria-label", "aria-description", "placeholder", "data-label")


def write_dump(file, nodes, applications):
    """The first node is the control plane."""
    objects = []
    for name in nodes:
        roles = {"node-role.kubernetes.io/control-plane": ""} if name == nodes[0] else {}
        status = {"conditions": [{"type": "Ready", "status": "True"}], "capacity": {"cpu": "4", "memory": "8Gi"}}
        objects.append(
            {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": roles}, "status": status}
        )
    for number, name in enumerate(applications):
        image = f"registry.quillon.lan/family/{name}:1.{number}"
        spec = {"nodeName": nodes[number % len(nodes)], "containers": [{"name": "main", "image": image}]}
        objects += [
            {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": f"{name}zone"}},
            deployment(f"{name}zone/{name}", image),
            thing("v1", "Pod", f"{name}zone/{name}-debug", spec, status={"phase": "Running"}),
        ]
    file.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    return {"sources": {"kubernetes": {"dump": file.name}}}


def write_site(folder, engine="mkdocs", facts="facts", *, spanish=False, **options):
    site = SmallSite(folder, engine)
    options = {"engine": engine, "aliases": {"table": "aliases.json"}, "max_age": "3650d", **options}
    plugins = ["search", {"kubefolio": options}, {"macros": {"on_undefined": "strict", "on_error_fail": True}}]
    if spanish:
        plugins.append({"kubefolio/languages": {"also": ["es"]}})
        site.write("mkdocs.es.yml", "INHERIT: mkdocs.yml\ntheme:\n  language: es\n")
    config = {"site_name": "Lab", "site_url": "https://lab.example.org/", "theme": {"name": "material", "font": False}}
    site.write("mkdocs.yml", yaml.safe_dump({**config, "plugins": [*plugins, "kubefolio/gate"]}))
    site.write("public.yml", NOTHING_APPROVED)
    site.write("docs/index.md", HOME)
    if engine == "zensical" or not spanish:
        site.write("docs/headed.md", f"# On {{{{ {facts}.nodes[0].name }}}}\n")
        site.write("docs/titled.md", f'---\ntitle: "{{{{ {facts}.nodes[0].name }}}}"\n---\nText.\n')
    site.write("docs/own.md", OWN_PAGE.replace("FACTS", facts))
    return site


def read_as_visitor(file: Path) -> str:
    """Return what a visitor reads or hears of a file, which leaves out URLs, scripts and JSON for programs."""
    if file.suffix in (".html", ".svg"):
        soup = BeautifulSoup(file.read_text("utf-8"), "html.parser")
        spoken = [tag[name] for tag in soup.find_all() for name in SPOKEN if tag.has_attr(name)]
        previews = [tag["content"] for tag in soup.select("meta[content]") if "://" not in tag["content"]]
        return " ".join((soup.get_text(), *spoken, *previews))
    if file.suffix == ".json" and "search" in file.name:
        index = json.loads(file.read_text("utf-8"))
        return " ".join(f"{entry['title']} {entry['text']}" for entry in index.get("docs") or index["items"])
    if file.suffix in (".md", ".txt", ".csv", ".xml") and "assets" not in file.parts:
        return re.sub(r"\]\([^)]*\)|https://lab\.example\.org/[^\s<\"]*", "", file.read_text("utf-8"))
    return ""


def find_aliases(site):
    """Return where a visitor reads an alias, or only its first letters."""
    codes = {alias.partition("-")[2][:5] for alias in json.loads(site.read("aliases.json"))}
    assert codes
    code = re.compile(f".{{0,40}}\\b(?:{'|'.join(codes)}).{{0,20}}", re.IGNORECASE)
    texts = {file: read_as_visitor(file) for file in (site.folder / "site").rglob("*.*")}
    words = {file: " ".join(set(re.findall(r"\S*[-@]\S*", text))) for file, text in texts.items()}
    return {
        str(file.relative_to(site.folder)): found[0] for file, text in words.items() if (found := code.search(text))
    }


def read_page(site, address):
    return read_as_visitor(site.folder / "site" / address / "index.html")


@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_a_dump_shows_labels_in_both_languages_and_keeps_aliases_in_urls(tmp_path, engine):
    source = write_dump(tmp_path / "dump.json", ["thorin", "balin", "dwalin"], ["quillon", "marzipan"])
    site = write_site(tmp_path, engine, spanish=True, badges=["version@quillonzone"], **source)
    site.write("docs/apps/quillonzone.md", "My own words about it.\n")
    site.succeed("build")
    assert find_aliases(site) == {}
    assert re.findall(r"Node (Control plane|Worker \d)", read_page(site, "own"))[:3] == [
        "Control plane",
        "Worker 1",
        "Worker 2",
    ]
    assert "Aplicación privada 2" in read_page(site, "es/applications")
    assert "Plano de control" in read_page(site, "es/own")
    label, alias = re.search(
        r"(Private application \d) is quillonzone \((.*)\)", site.succeed("review", "--labels")
    ).groups()
    assert site.read(f"site/applications/{alias}/index.html").count(f"<title>{label}") == 1
    assert "My own words" in read_page(site, f"applications/{alias}")
    assert f"applications/{alias}/" in site.read("site/own/index.html")


@pytest.mark.parametrize("read", [build_healthy, read_example])
def test_a_cluster_with_git_metrics_and_backups_shows_no_alias(tmp_path, read):
    (tmp_path / "private.json").write_bytes(encode_snapshot(replace(read(), example=False)))
    site = write_site(tmp_path, snapshot="private.json")
    site.succeed("build", "--no-strict")
    assert find_aliases(site) == {}
    assert "Control plane" in read_page(site, "own")


def test_an_application_has_one_number_in_all_clusters_and_a_node_its_role_in_each(tmp_path):
    home = write_dump(tmp_path / "home.json", ["thorin", "balin"], ["quillon", "marzipan", "tangram"])
    edge = write_dump(tmp_path / "edge.json", ["balin", "gloin"], ["tangram"])
    site = write_site(tmp_path, facts="clusters.edge", clusters={"home": home, "edge": edge})
    site.succeed("build")
    assert find_aliases(site) == {}
    legend = site.succeed("review", "--labels")
    assert "home: Worker 1 is balin" in legend
    assert "edge: Control plane is balin" in legend
    label, alias = re.search(r"(Private application \d) is tangramzone \((.*)\)", legend).groups()
    for cluster in ("home", "edge"):
        assert f"{label} ({cluster})" in read_page(site, f"clusters/{cluster}/applications/{alias}")
    assert "Node Private node" in read_page(site, "own")


def test_a_new_application_leaves_the_feeds_earlier_entries_as_they_are(tmp_path):
    facts = replace(read_example(), example=False)
    (tmp_path / "private.json").write_bytes(encode_snapshot(facts))
    site = write_site(tmp_path, snapshot="private.json")
    alias = re.search(r"Private application 1 is .* \((.*)\)", site.succeed("review", "--labels"))[1]
    lines = [
        State(facts.observed_at - timedelta(days=3), applications={alias: ""}, versions={alias: "1.0"}),
        State(facts.observed_at - timedelta(days=2), versions={alias: "1.1"}),
        State(facts.observed_at - timedelta(days=1), applications={"name-bbbbbbb": ""}),
    ]
    (tmp_path / "history.jsonl").write_bytes(encode_lines(lines))
    site.succeed("build", "--no-strict")
    feed = site.read("site/feed.xml")
    assert "<title>A private application went from 1.0 to 1.1.</title>" in feed
    assert not re.search(r"application \d|name-", feed)
    assert find_aliases(site) == {}


@pytest.mark.parametrize("tag", ["1.27-quillon", "1.27.quillon", "quillon-1.27"])
def test_a_version_with_a_private_name_gets_one_label(tmp_path, tag):
    """A label right after a dot would read as a host in `.private`, and the gate would stop the build."""
    objects = [thing("v1", "Node", "/thorin"), deployment("quillon/quillon", f"nginx:{tag}")]
    (tmp_path / "dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    site = write_site(tmp_path, sources={"kubernetes": {"dump": "dump.json"}})
    site.write("public.yml", "audit: hide\n")
    site.write("docs/own.md", "# Mine\n")
    site.succeed("build", "--no-strict")
    assert "Private application 1 (1.27)" in read_page(site, "applications")
