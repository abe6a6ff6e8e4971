"""The public edition: no private text, but the same relations and numbers."""

from __future__ import annotations

import gc
import re

import msgspec
import pytest

from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.editions import Mark
from kubefolio.facts.factset import FactSet, readings
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import QueryResult, Series
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.facts.workloads import Owner
from kubefolio.measures import measure_all
from kubefolio.model.zones import locate
from kubefolio.privacy.columns import list_columns
from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.redact import Redactor
from kubefolio.privacy.transform import WITHHELD, Transform
from tests.privacy import KEY, edition, public, redactor, second_edition
from tests.scenarios import BUILDERS, SHARES_HOSTILE, scenario
from tests.scenarios.objects import U, application, found, node, pod
from tests.scenarios.typewalk import fact_types, fill

pytestmark = SHARES_HOSTILE


@pytest.mark.slow
@pytest.mark.parametrize("name", sorted(BUILDERS.keys() - {"hostile"}))  # texts that differ by what is cut are one
def test_measures_are_equal_in_both_editions(name: str) -> None:
    assert _numbers(edition(name)) == _numbers(scenario(name))


def _numbers(facts: FactSet) -> dict[str, object]:
    """Return the values of all measures; for missing ones the cause, since reasons are redacted."""
    taken = ((name, one.value) for name, one in measure_all(facts).items() if one.measure.unit != "text")
    return {name: value.cause if isinstance(value, Missing) else value for name, value in taken}


@pytest.mark.slow
@pytest.mark.parametrize("name", BUILDERS)
def test_redacting_twice_changes_nothing(name: str) -> None:
    once = edition(name)
    assert public(once) == once
    assert redactor(scenario("healthy"), once).redact(once) == once


@pytest.mark.parametrize("name", BUILDERS)
@pytest.mark.slow
def test_same_facts_and_key_give_the_same_edition(name: str) -> None:
    assert encode_snapshot(second_edition(name)) == encode_snapshot(edition(name))


@pytest.mark.slow
def test_private_facts_are_freed_without_the_garbage_collector() -> None:
    def count_private() -> int:
        return sum(type(kept) is FactSet and kept.edition == "private" for kept in gc.get_objects())

    gc.disable()
    try:
        before = count_private()
        public(BUILDERS["healthy"]())
        assert count_private() == before
    finally:
        gc.enable()


def everything(*, skips_private: bool = False) -> tuple[FactSet, dict[str, list[str]]]:
    """Return facts with a unique text in every field, and the texts by privacy mark."""
    count = iter(range(10**6))
    facts = msgspec.structs.replace(
        FactSet(),
        **{
            name: Reading((fill(kind, lambda: f"text{next(count)}"),), getattr(FactSet(), name).origin)
            for name, kind in fact_types().items()
        },
    )
    texts: dict[str, list[str]] = {mark.name: [] for mark in Mark}

    def leaf(mark: Mark, _place: str) -> object:
        return lambda text: texts[mark.name].append(text) or text

    step = Transform(leaf, hides=skips_private).compile(FactSet)  # type: ignore[arg-type]  # a function for the protocol
    assert step
    step(facts)
    return facts, texts


def test_no_private_text_is_in_a_public_snapshot() -> None:
    facts, texts = everything()
    written = encode_snapshot(public(facts, gaps="publish", traffic="publish")).decode()
    written = re.sub(r'"is_renamed":true,"name":"\w+"', "", written)  # the owner chose that name, for visitors
    assert len(texts["PRIVATE"]) >= 3
    assert len(texts["PRIVATE_ADDRESS"]) >= 5
    for mark in ("PRIVATE", "PRIVATE_ADDRESS", "COUNTED", "NODE", "HOST", "NAME", "MESSAGE", "README"):
        assert [text for text in texts[mark] if f'"{text}"' in written] == [], mark
    _, shown = everything(skips_private=True)  # a private field takes all its parts with it
    located = encode_snapshot(locate(facts)).decode()  # ways are worked out anew
    located = re.sub(r'"(sightings|controllers)":\[.*?\]', "", located)  # these only keep the catalogue's software
    assert [text for text in shown["PUBLIC"] if f'"{text}"' in located and text not in written] == []


def test_public_snapshot_round_trips() -> None:
    facts = public(decode_snapshot(encode_snapshot(scenario("healthy"))))
    assert decode_snapshot(encode_snapshot(facts)) == facts
    assert facts.edition == "public"


def test_a_node_has_the_same_alias_everywhere() -> None:
    facts = msgspec.structs.replace(
        FactSet(),
        nodes=found(node("talos-7")),
        pods=found(pod("kube-apiserver-talos-7", node=U("talos-7"))),
        argocd_applications=found(application("agent-on-talos-7")),
    )
    seen = public(facts)
    alias = seen.nodes.known[0].name
    assert alias.startswith("node-")
    assert (seen.pods.known[0].node, seen.pods.known[0].name) == (alias, f"kube-apiserver-{alias}")
    assert seen.argocd_applications.known[0].name == f"agent-on-{alias}"
    assert seen.argocd_applications.known[0].sources[0].path == f"apps/agent-on-{alias}"


def test_a_node_named_like_a_word_is_only_replaced_where_it_means_the_node() -> None:
    facts = msgspec.structs.replace(FactSet(), nodes=found(node("server")), pods=found(pod("server", node=U("server"))))
    seen = public(facts)
    assert seen.pods.known[0].node == seen.nodes.known[0].name != "server"
    assert seen.pods.known[0].name == "server"


def test_name_of_a_node_is_found_behind_dashes_in_owners_and_in_metrics() -> None:
    crash = "rook-ceph-crashcollector-samwise"
    labels = ((U("nodename"), U("samwise")), (U("release"), U("6.18")))
    result = QueryResult("a", "b", (Series(labels, ()),), 0, 0, ())
    facts = msgspec.structs.replace(
        FactSet(),
        nodes=found(node("samwise")),
        pods=found(pod(crash, node=U("samwise"), owner=Owner(U("Node"), U("samwise"))), pod("samwise-gamgee")),
        queries=found(result),
    )
    seen = public(facts)
    (other, static), alias = seen.pods.known, seen.nodes.known[0].name
    assert (static.name, static.owner) == (f"rook-ceph-crashcollector-{alias}", Owner(U("Node"), alias))
    assert other.name.startswith("name-")
    assert seen.queries.known[0].known[0].labels == ((U("nodename"), alias), labels[1])
    assert "samwise" not in encode_snapshot(public(msgspec.structs.replace(facts, pods=FactSet().pods))).decode()


def test_a_harmless_text_with_a_line_break_is_kept() -> None:
    text = "fix: restart the pod\n\nIt used 95% of its memory & crashed at 03:00."
    assert redactor(scenario("healthy")).texts.text(text) == text


def test_published_node_names_are_not_replaced() -> None:
    facts = msgspec.structs.replace(FactSet(), nodes=found(node("talos-7")))
    assert public(facts, nodes="publish").nodes.known[0].name == "talos-7"


def test_aliases_depend_on_the_key() -> None:
    facts = msgspec.structs.replace(FactSet(), nodes=found(node("talos-7")))
    other = Redactor(Decisions(), b"another key of another owner", (facts,)).redact(facts)
    assert other.nodes.known[0].name != public(facts).nodes.known[0].name


def test_aliases_do_not_depend_on_other_facts() -> None:
    small = msgspec.structs.replace(FactSet(), nodes=found(node("talos-7")))
    large = msgspec.structs.replace(scenario("healthy"), nodes=found(node("a-1"), node("talos-7")))
    assert public(small).nodes.known[0].name == public(large).nodes.known[1].name


def test_private_values_of_live_facts_are_also_redacted_in_the_snapshot() -> None:
    live = msgspec.structs.replace(FactSet(), nodes=found(node("talos-7")))
    recorded = msgspec.structs.replace(FactSet(), pods=found(pod("etcd-talos-7")))
    both = redactor(live, recorded)
    assert both.redact(recorded).pods.known[0].name == f"etcd-{both.redact(live).nodes.known[0].name}"


def test_private_value_that_can_be_missing_is_withheld() -> None:
    class Fact(msgspec.Struct, frozen=True):
        number: int | Missing
        text: str
        maybe: int | None

    step = Transform(lambda _mark, _place: None, hides=True).compile(Fact)
    assert step
    assert step(Fact(7, "x", 3)) == Fact(WITHHELD, "", None)


def test_private_numbers_must_be_optional() -> None:
    class Fact(msgspec.Struct, frozen=True):
        number: int

    with pytest.raises(TypeError, match=r"number: is private, so its type must allow for nothing"):
        Transform(lambda _mark, _place: None, hides=True).compile(Fact)


def test_table_has_every_alias_and_no_secret() -> None:
    token = "ghp_" + "a1B2c3D4e5" * 3
    facts = msgspec.structs.replace(FactSet(), nodes=found(node("talos-7")), pods=found(pod(f"x-{token}")))
    one = redactor(facts)
    seen = one.redact(facts)
    assert token not in encode_snapshot(seen).decode()
    assert one.aliases.table() == {seen.nodes.known[0].name: "talos-7", seen.pods.known[0].node: "node-1"}


def test_example_keeps_all_readings_with_aliases() -> None:
    assert {name for name, reading in readings(public(scenario("healthy"))) if seen(reading)} == {
        name for name, reading in readings(scenario("healthy")) if seen(reading)
    }
    assert KEY


def test_columns_have_every_text_that_the_redactor_visits():
    facts, visited = everything()
    listed = {mark.name: set() for mark in Mark}
    for column in list_columns(facts):
        listed[column.mark.name].update(column.texts)
    assert listed == {mark: set(texts) - {""} for mark, texts in visited.items()}
