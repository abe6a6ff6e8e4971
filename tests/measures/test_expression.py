"""Custom measures computed from facts: missing values, errors and limits."""

from __future__ import annotations

from pathlib import Path

import msgspec
import pytest

from kubefolio.facts.base import Missing, Untrusted, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.measures import load_catalogue, measure_all
from kubefolio.measures.base import Unit, Value
from kubefolio.measures.expression import build_compute, parse_expression
from kubefolio.support.errors import SettingsError
from tests.privacy import public
from tests.privacy.test_names import namespaces
from tests.scenarios import scenario, without
from tests.scenarios.objects import found, node, workload


def value_of(expression: str, unit: Unit = "count", of: str = "", facts: FactSet | None = None) -> Value:
    whole = parse_expression(of) if of else None
    compute = build_compute(parse_expression(expression), whole, unit)
    return attempt(lambda: compute(facts or scenario("healthy")))


@pytest.mark.parametrize(
    ("expression", "value"),
    [
        ("length(nodes)", 3),
        ("length(nodes[?ready])", 3),
        ("length(nodes[?is_control_plane])", 3),
        ("length(nodes[?contains(roles, 'control-plane')])", 3),
        ("length(pods[?restarts > `1000`])", 0),
        ("length([deployments, stateful_sets][])", 2),
        ("max_by(deployments, &desired).desired", 2),
        ("length(sort_by(nodes, &name)[:2])", 2),
        ("nodes | length(@)", 3),
    ],
)
def test_number_is_computed_from_facts(expression: str, value: int) -> None:
    assert value_of(expression) == value


def test_sums_shares_and_texts_are_computed() -> None:
    nodes = found(node("a"), node("b", ready=False), node("c", os_image=Untrusted("Flatcar")))
    facts = msgspec.structs.replace(scenario("healthy"), nodes=nodes)
    assert value_of("length(nodes[?ready])", "ratio", "length(nodes)", facts) == pytest.approx(2 / 3)
    assert value_of("sum(nodes[].capacity.cpu_cores)", "cores", facts=facts) == sum(
        one.capacity.cpu_cores for one in nodes.known if not isinstance(one.capacity.cpu_cores, Missing)
    )
    assert str(value_of("nodes[].os_image", "text", facts=facts)).endswith("(2), Flatcar (1)")


@pytest.mark.parametrize(
    ("expression", "words"),
    [
        ("length(nodez)", "the facts have no field 'nodez'. Did you mean nodes"),
        ("length(nodes[?redy])", "Node has no field 'redy'. Did you mean ready"),
        ("nodes.name", r"Write \[\] before it"),
        ("max_by(pods, &restart).restarts", "Did you mean restarts"),
        ("deployments[].containers[].imag", "Did you mean image"),
        ("nodes[].capacity.cpu_core", "Did you mean cpu_cores"),
        ("length(nodes[?capacity.cpus > `3`])", "no field 'cpus'"),
        ("nodes[].{a: nam}", "Did you mean name"),
        ("[nodes[].nam, pods]", "Did you mean name"),
        ("length(nodes[?!redy || name == 'a'])", "Did you mean ready"),
        ("length(", "not valid JMESPath"),
        ("`3`", "uses no data"),
        ("schema", "no field 'schema'"),
    ],
)
def test_mistakes_are_reported_when_an_expression_is_parsed(expression: str, words: str) -> None:
    with pytest.raises(ValueError, match=words):
        parse_expression(expression)


def test_unread_facts_are_never_counted_as_zero() -> None:
    assert value_of("length(nodes)", facts=without(scenario("healthy"), "nodes")) == Missing(
        "the test took it away", "forbidden"
    )
    assert value_of("length(nodes)", facts=scenario("empty")) == 0


def test_one_missing_field_makes_the_result_missing() -> None:
    silent = node("b", ready=Missing("the node reports no Ready condition", "not-reported"))
    facts = msgspec.structs.replace(scenario("healthy"), nodes=found(node("a"), silent))
    for expression in ("length(nodes[?ready])", "length(nodes[?ready == `true`])", "length(nodes[?!ready])"):
        assert value_of(expression, facts=facts) == silent.ready


@pytest.mark.parametrize(
    ("expression", "unit", "words"),
    [
        ("nodes", "count", "gives a list where a number belongs"),
        ("nodes[0].name", "count", "gives a str"),
        ("nodes[9].capacity.cpu_cores", "cores", "gives nothing"),
        ("nodes[0].ready", "count", "gives a bool"),
        ("length(nodes[?name > `5`])", "count", "does not fit"),
        ("length(nodes[?zone > `5`])", "count", "does not fit"),
        ("sum(nodes[].name)", "count", "does not fit"),
        ("nodes[].ready", "text", "gives no text"),
        ("nodes[?name == 'none'].name", "text", "gives no text"),
    ],
)
def test_missing_value_has_a_reason(expression: str, unit: Unit, words: str) -> None:
    value = value_of(expression, unit)
    assert isinstance(value, Missing)
    assert words in value.missing


def test_expressions_can_only_access_facts() -> None:
    for name in ("__class__", "__struct_fields__", "encode", "_value"):
        for expression in (f"nodes[].{name}", f"length([nodes, pods][][].{name})"):
            with pytest.raises(ValueError, match=f"no field '{name}'"):
                parse_expression(expression)


FILE = """\
computed:
  - id: cilium.version
    title: Cilium version
    definition: Tag of the image that the DaemonSet cilium runs.
    unit: text
    value: daemon_sets[?name=='cilium'].containers[].image
  - id: nodes.ready_share
    title: Nodes ready
    definition: Share of the nodes that are ready.
    unit: ratio
    value: length(nodes[?ready])
    of: length(nodes)
"""


def catalogue_of(folder: Path, text: str) -> dict[str, object]:
    file = folder / "measures.yml"
    file.write_text(text, encoding="utf-8")
    taken = measure_all(scenario("healthy"), load_catalogue(str(file)))
    return {name: one.value for name, one in taken.items()}


def test_computed_measures_are_in_the_catalogue(tmp_path: Path) -> None:
    values = catalogue_of(tmp_path, FILE)
    assert values["nodes.ready_share"] == 1
    assert "cilium/cilium:" in str(values["cilium.version"])


@pytest.mark.parametrize(
    ("old", "new", "line", "words"),
    [
        ("name=='cilium'", "nam=='cilium'", 6, "Did you mean name"),
        ("nodes.ready_share", "nodes.total", 7, "this id is taken"),
        ("nodes.ready_share", "Nodes", 7, "can't be an id"),
        ("    of: length(nodes)\n", "", 10, "set 'of' if the unit is ratio"),
        ("unit: text", "unit: ratio", 5, "set 'of' if the unit is ratio"),
        ("title: Nodes ready", "title: ''", 8, "title is empty"),
        ("value: length(nodes[?ready])", "valu: 3", 11, "Did you mean 'value'"),
    ],
)
def test_mistake_in_the_file_has_its_line(tmp_path: Path, old: str, new: str, line: int, words: str) -> None:
    with pytest.raises(SettingsError, match=rf"measures\.yml:{line}: .*{words}"):
        catalogue_of(tmp_path, FILE.replace(old, new))


def test_workloads_are_counted() -> None:
    facts = msgspec.structs.replace(scenario("healthy"), deployments=found(workload("Deployment", "a", "b", desired=5)))
    assert value_of("sum(deployments[].desired)", facts=facts) == 5


@pytest.mark.parametrize(
    ("condition", "count"),
    [("name == 'monitoring'", 1), ("'zorg' == name", None), ("phase == 'Gone'", 0), ("name == `7`", 0)],
)
def test_a_name_that_may_be_behind_an_alias_is_not_counted_as_absent(condition, count):
    value = value_of(f"length(namespaces[?{condition}])", facts=public(namespaces("zorg", "monitoring")))
    assert (None if isinstance(value, Missing) else value) == count
