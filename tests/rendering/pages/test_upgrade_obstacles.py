"""What the table of nodes says before an upgrade. `tests/real/test_evictions.py` asks the API server."""

from msgspec.structs import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.gaps import NOT_IN_DUMP
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.architecture.nodes import explain_budgets, list_pools
from kubefolio.rendering.pages.base import PageData
from kubefolio.support.language import Message, use_language
from tests.model.failure.objects import app, cluster, node
from tests.model.manifests import thing
from tests.privacy import public
from tests.scenarios import without

PRIVATE = PageOptions(edition="private")


def budget(place, allowed):
    spec = {"selector": {"matchLabels": {"app": place.partition("/")[0]}}}
    return [thing("policy/v1", "PodDisruptionBudget", place, spec, status={"disruptionsAllowed": allowed})]


FACTS = cluster(
    *(node("attic"), node("cellar"), node("shed", cordoned=True, ready="False")),
    *(app("db", "attic", "attic"), budget("db/primary", 0)),
    *(app("web", "attic", "cellar"), budget("web/web", 1)),
    *(app("chat", "cellar"), budget("chat/new", 1), budget("chat/old", 1)),
)


def read_table(facts, site=PRIVATE):
    world = PageData(facts, site)
    obstacles = {row.name: row.obstacles for pool in list_pools(world) for row in pool.nodes if row.obstacles}
    return obstacles, " ".join(explain_budgets(world))


def test_the_private_table_names_cordons_and_the_budgets_that_keep_pods_on_each_node():
    obstacles, notes = read_table(FACTS)
    assert obstacles == {
        "attic": ("db/primary allows no eviction",),
        "cellar": ("chat/new, chat/old select the same pod, so it can't be evicted",),
        "shed": ("Cordoned",),
    }
    assert "Longhorn and CloudNativePG lift some" in notes
    assert "missing" not in notes


def test_the_public_table_has_none_of_that():
    assert read_table(public(FACTS, gaps="publish"), PageOptions(publishes_gaps=True)) == ({}, "")


def test_budgets_that_were_not_read_or_recorded_are_not_taken_for_harmless():
    older = tuple(replace(each, allows_eviction=None, ignores_unready=None) for each in FACTS.disruption_budgets.known)
    for facts in (
        without(FACTS, "disruption_budgets", cause="forbidden"),
        without(FACTS, "pods", cause="forbidden"),
        replace(FACTS, disruption_budgets=replace(FACTS.disruption_budgets, value=older)),
    ):
        obstacles, notes = read_table(facts)
        assert "attic" not in obstacles
        assert "Disruption budgets may be missing here" in notes


def test_the_reason_for_missing_budgets_is_translated():
    reason = Missing(Message(NOT_IN_DUMP, kind="poddisruptionbudgets"), "not-dumped")
    with use_language("es"):
        _, notes = read_table(replace(FACTS, disruption_budgets=replace(FACTS.disruption_budgets, value=reason)))
    assert "el volcado no tiene poddisruptionbudgets" in notes
