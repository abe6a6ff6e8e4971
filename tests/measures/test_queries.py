"""Tests of the catalogue's queries."""

from __future__ import annotations

import promql_parser
import pytest

from kubefolio.facts.metrics import Query
from kubefolio.measures import MEASURES, QUERIES
from kubefolio.measures.owner import find_promql_error


def test_query_names_are_unique() -> None:
    assert len({query.id for query in QUERIES}) == len(QUERIES)


@pytest.mark.parametrize("query", QUERIES, ids=lambda query: query.id)
def test_range_query_windows_are_multiples_of_the_step(query: Query) -> None:
    assert bool(query.window_s) == bool(query.step_s)
    assert not query.window_s or query.window_s % query.step_s == 0


def list_grouped_labels(expression) -> set[str]:
    """Return the labels by which an expression's outermost aggregations group, and those that a join adds."""
    if isinstance(expression, promql_parser.ParenExpr | promql_parser.SubqueryExpr):
        return list_grouped_labels(expression.expr)
    if isinstance(expression, promql_parser.AggregateExpr):
        return set(expression.modifier.labels if expression.modifier else ())
    if isinstance(expression, promql_parser.BinaryExpr):
        joined = expression.modifier and expression.modifier.group_labels
        return {*list_grouped_labels(expression.lhs), *list_grouped_labels(expression.rhs), *(joined or ())}
    if isinstance(expression, promql_parser.Call) and expression.args:
        return list_grouped_labels(expression.args[0])
    return set()


@pytest.mark.parametrize("query", [query for query in QUERIES if not query.watches], ids=lambda query: query.id)
def test_kept_labels_match_the_querys_grouping(query: Query) -> None:
    for promql in filter(None, (query.promql, query.present)):
        assert set(query.labels) == list_grouped_labels(promql_parser.parse(promql))


def test_every_measures_query_is_in_the_catalogue() -> None:
    assert {measure.query for measure in MEASURES if measure.query} <= set(QUERIES)


@pytest.mark.parametrize("query", QUERIES, ids=lambda query: query.id)
def test_built_in_queries_are_valid_promql(query: Query) -> None:
    assert find_promql_error(query.promql) == ""
