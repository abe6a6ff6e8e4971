"""Facts and measures in macros."""

from __future__ import annotations

import html
import re

import pytest
from jinja2 import Environment, StrictUndefined, UndefinedError

from kubefolio.collect.read import read_example
from kubefolio.facts.factset import FactSet
from kubefolio.measures import measure_all
from kubefolio.rendering.components.prose import Printed
from kubefolio.rendering.markdown_extension import find
from kubefolio.support.errors import PageError
from tests.scenarios import SHARES_HOSTILE, scenario
from tests.scenarios.hostile_strings import HOSTILE

pytestmark = SHARES_HOSTILE


def written(template: str, facts: FactSet) -> str:
    """Render a template like the macros plugin: without sandbox and escaping."""
    environment = Environment(undefined=StrictUndefined, autoescape=False)  # noqa: S701
    return environment.from_string(template).render(facts=Printed(facts))


def test_facts_can_be_iterated_compared_and_counted() -> None:
    facts = scenario("healthy")
    text = (
        "{% for node in facts.nodes if node.name != 'node-2' %}{{ node.name }} {% endfor %}{{ facts.nodes | length }}"
    )
    assert html.unescape(written(text, facts)) == "node-1 node-3 3"
    assert written("{% if facts.nodes %}yes{% endif %}", facts) == "yes"
    assert written("{% for node in facts.nodes %}{{ node.ready }} {% endfor %}", facts) == "yes yes yes "


def test_missing_facts_cannot_be_counted_or_taken_for_zero() -> None:
    facts = scenario("missing")
    assert written("{% if facts.nodes %}some{% else %}none known{% endif %}", facts) == "none known"
    assert "not measured" in written("{{ facts.nodes }}", facts)
    with pytest.raises(PageError, match="can't count this: the source did not answer"):
        written("{{ facts.nodes | length }}", facts)


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("{{ facts.nods }}", "unknown field 'nods'. Did you mean 'nodes'?"),
        ("{{ (facts.nodes | first).nam }}", "unknown field 'nam'. Did you mean 'name'?"),
        ("{{ facts.__wrapped__ }}", "__wrapped__"),
    ],
)
def test_unknown_field_stops_the_build(text: str, said: str) -> None:
    with pytest.raises((UndefinedError, PageError), match=re.escape(said)):
        written(text, scenario("healthy"))


@pytest.mark.parametrize(
    ("text", "meant", "unread"),
    [
        ("{{ facts.pvcs }}", "volume_claims", "kopiur_policies"),
        ("{{ facts.sts }}", "stateful_sets", "schema"),
        ("{{ facts.nodes[0].size }}", "capacity", "nodes"),
    ],
)
def test_a_field_that_resembles_none_is_answered_with_those_that_exist(text, meant, unread):
    with pytest.raises(UndefinedError, match="Choose from: ") as caught:
        written(text, read_example())
    offered = str(caught.value).partition("Choose from: ")[2].split(", ")
    assert meant in offered
    assert unread not in offered


def test_hostile_facts_are_escaped_in_macros() -> None:
    text = (
        "{% for one in facts.namespaces %}{{ one.name }}\n{% endfor %}{{ facts.nodes | map(attribute='name') | join }}"
    )
    page = written(text, scenario("hostile"))
    assert not {"<", ">", "{", "}", "[", "`", "|", "*", "\x00", "\u202e"} & set(page)


HINT = "The Measures page lists them"


def test_measure_is_found_by_its_name() -> None:
    assert find(measure_all(scenario("healthy")), "nodes.total", "measure", HINT).value == 3


def test_misspelt_measure_is_told_what_is_close() -> None:
    with pytest.raises(PageError, match=r"unknown measure 'node.total'. Did you mean 'nodes\.total'"):
        find(measure_all(FactSet()), "node.total", "measure", HINT)
    with pytest.raises(PageError, match=HINT):
        find(measure_all(FactSet()), "zzz", "measure", HINT)


@pytest.mark.parametrize("text", HOSTILE, ids=lambda text: ascii(text[:20]))
def test_any_unknown_measure_is_one_error(text: str) -> None:
    with pytest.raises(PageError):
        find(measure_all(FactSet()), text, "measure", HINT)
