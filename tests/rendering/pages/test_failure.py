"""The section on what happens if a node fails."""

import html
import re

from kubefolio.facts.factset import FactSet
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.application.health import warn_of_single_node
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.dependencies.view import build_pages
from kubefolio.rendering.pages.templating import render_template
from tests.model.failure.objects import app, cluster, node, stored_app
from tests.model.manifests import thing
from tests.privacy import public, redactor
from tests.real.random_clusters import ZONE
from tests.scenarios import scenario

PRIVATE = PageOptions(edition="private")
CLIENT = {"name": "main", "image": "example/app:1", "env": [{"name": "URL", "value": "http://ledger.ledger.svc"}]}
HOMELAB = (
    node("attic") + node("cellar"),
    app("ledger", "attic", kind="StatefulSet"),
    [thing("v1", "Service", "ledger/ledger", {"selector": {"app": "ledger"}})],
    app("shop", "cellar", containers=[CLIENT]),
    app("model", "attic", memory="6Gi"),
    app("wiki", "cellar", memory="3Gi"),
    stored_app("photos", "attic", "driver.longhorn.io"),
)


def render(facts, site=PRIVATE):
    (page,) = build_pages(PageData(facts, site))
    return render_template(page.template, page.view)


def read(facts, site=PRIVATE):
    return " ".join(html.unescape(re.sub(r"<[^>]*>", " ", render(facts, site))).split())


def test_the_worst_node_comes_first_with_its_reasons():
    text = read(cluster(*HOMELAB))
    assert text.startswith("If attic fails, 4 applications are down or affected")
    assert "no node was switched off" in text
    assert "model (needs 6 GiB; 5 GiB free)" in text
    assert "StatefulSet isn't moved ledger" in text
    assert "Affected shop (uses ledger)" in text


def test_a_closed_row_says_that_the_control_plane_stops():
    server = node("shed", labels={"node-role.kubernetes.io/control-plane": ""})
    assert "shed (Control plane) 0 down, control plane stops" in read(cluster(*HOMELAB, server))


def test_weak_points_are_private_by_default():
    text = read(cluster(*HOMELAB), PageOptions())
    assert "No application is sure to survive every possible failure of a node." in text
    assert "attic" not in text


def test_a_hidden_application_is_counted_but_in_no_edge():
    facts = cluster(*HOMELAB)
    alias = redactor(facts).names.alias_of("ledger")
    text = read(public(facts, names=Choice(hide=(alias,), others="publish")))
    assert "3 down, 1 affected" in text
    assert not re.search("ledger|hidden-|uses", text)


def test_an_applications_own_page_agrees():
    facts = cluster(*HOMELAB)
    world = PageData(facts, PRIVATE)
    (photos,) = world.by_name["photos"]
    (note,) = warn_of_single_node(world, photos)
    assert note.text.startswith("If attic fails, it stays down. Its volume is only released")
    assert list(warn_of_single_node(PageData(facts, PageOptions()), photos)) == []


def test_nothing_is_predicted_without_the_constraints():
    assert "If a node fails Can't tell: recorded before kubefolio read this." in read(scenario("healthy"))
    assert "fails" not in read(FactSet())


def test_a_hundred_nodes_are_all_listed_on_a_small_page():
    nodes = [node(f"node{number}", labels={ZONE: f"zone{number % 3}"}) for number in range(100)]
    applications = [app(f"app{number}", f"node{number % 100}") for number in range(200)]
    page = render(cluster(*nodes, *applications))
    assert len(set(re.findall(r">(?:node|zone)\d+<", page))) == 103
    assert len(page) < 60_000
