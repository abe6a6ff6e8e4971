"""What diagrams show. `tests/real/test_diagrams.py` has Mermaid draw them."""

import pytest

from benchmarks.facts import build_facts
from examples.homelab.record import SNAPSHOT
from kubefolio.facts.base import NotReadError
from kubefolio.facts.snapshot import read_snapshot
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.diagram.text import list_lines, write_mermaid
from kubefolio.rendering.diagram.views import draw_diagram
from kubefolio.rendering.pages.base import World
from tests.engines.sites import SmallSite
from tests.model.failure.objects import cluster, node, served
from tests.model.manifests import thing
from tests.privacy import public, redactor


@pytest.fixture(scope="module")
def example():
    return World(read_snapshot(SNAPSHOT))


def read(world, view="ways", names=()):
    return list(list_lines(draw_diagram(world, view, names)))


def test_the_overview_shows_each_way_in(example):
    title, internet, _host_ports, network = read(example)
    assert title.endswith("applications on 3 nodes")
    assert internet == "The internet → cloudflared → external gateway → ai-chat, authentik, forgejo, podinfo, portfolio"
    assert network.startswith("Private network → internal gateway → argo-cd, freshrss, ")


def test_chosen_applications_have_no_arrows_to_storage_or_monitoring(example):
    assert read(example, names=["ai-chat", "ollama", "renovate"]) == [
        "The internet → cloudflared → external gateway → ai-chat",
        "ai-chat → authentik (sign-in)",
        "ai-chat → ollama",
        "ai-chat → qdrant (database)",
        "renovate",
    ]


def test_nodes_have_their_role_and_size(example):
    title, first, *others = read(example, "nodes")
    assert title == "Talos Linux, Cilium, Istio, Longhorn"
    assert first.replace("\N{NO-BREAK SPACE}", " ") == "talos-cp-01: Control plane: 12 CPU, 31 GiB"
    assert len(others) == 2


def test_what_is_not_known_is_dashed():
    mermaid = write_mermaid(draw_diagram(World(build_facts(3))))
    assert "The internet" not in mermaid
    assert "stroke-dasharray" in mermaid


def test_any_cluster_fits_into_fifteen_boxes():
    objects = []
    names = [f"shop{number}" for number in range(40)]
    for number, name in enumerate(names):
        backend = {"service": {"name": name, "port": {"number": 80}}}
        spec = {"ingressClassName": f"class{number}", "defaultBackend": backend}
        objects += node(f"node{number}", memory=f"{number + 1}Gi") + served(name, "node0", uses=[names[-number]])
        objects.append(thing("networking.k8s.io/v1", "Ingress", f"{name}/{name}", spec))
    world = World(cluster(objects))
    for arguments, rest in ((["ways"], "other entrances"), (["ways", names[:20]], "more"), (["nodes"], "Other sizes")):
        assert len(draw_diagram(world, *arguments).boxes) <= 15
        assert rest in " ".join(read(world, *arguments))


def test_an_alias_is_counted_and_a_hidden_application_has_no_arrow():
    facts = cluster(served("immich", "", uses=["ledger", "diary"]), served("ledger", ""), served("diary", ""))
    names = Choice(publish=("immich",), hide=(redactor(facts).names.alias_of("diary"),))
    assert read(World(public(facts, names=names)), names=["immich"]) == ["immich → 1 application"]


def test_an_unknown_name_in_a_page_has_its_file_line_and_a_suggestion(tmp_path):
    site = SmallSite(tmp_path)
    site.configure_small()
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("- kubefolio/gate", "- macros\n- kubefolio/gate"))
    site.write("docs/index.md", '# Home\n\n{{ portfolio("diagram", applications=["imich"]) }}\n')
    assert "docs/index.md:3: unknown application 'imich'. Did you mean 'immich'?" in site.refuse("build")


def test_the_whole_cluster_never_stands_in_for_applications_that_are_gone(example):
    with pytest.raises(NotReadError, match="none of these"):
        draw_diagram(example, names=["gone"])
