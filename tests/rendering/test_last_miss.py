"""A target whose data has disappeared still says that it was missed."""

from dataclasses import replace
from datetime import timedelta
from html import unescape

import markdown
import pytest

from kubefolio.claims import check_claims
from kubefolio.claims.results import parse_results
from kubefolio.facts.base import Missing
from kubefolio.facts.past.history import History, State
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.last_miss import describe_last_miss
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.portfolio.home import list_goals
from kubefolio.rendering.portfolio.profile import parse_profile
from kubefolio.rendering.results import ResultTables
from tests.claims.test_places import MEASURED, as_row, as_target, judge
from tests.scenarios import scenario
from tests.scenarios.moments import NOW

GONE = "pods.restarts@shop"
"""The cluster has no such application."""
UNREAD = {name: replace(taken, value=Missing("no answer", "failed")) for name, taken in MEASURED.items()}


def record(*days):
    """Return a history with these measures, of which the last are yesterday's."""
    return History(State(NOW - timedelta(days=len(days) - index), measures=day) for index, day in enumerate(days))


@pytest.mark.parametrize(
    ("values", "ending"),
    [([0, 40], "off target at 40"), ([40, None, None], "off target at 40"), ([40, 3, None], ""), ([None], "")],
)
def test_only_the_newest_value_of_a_deleted_application_counts(values, ending):
    past = record(*({} if value is None else {GONE: value} for value in values))
    verdict = judge(as_row, GONE, "3")
    assert verdict.outcome == "cannot-tell"
    assert describe_last_miss(verdict, past).rpartition(", ")[2] == ending


@pytest.mark.parametrize(("ready", "ending"), [(2, "off target at 2 of 3"), (3, "")])
def test_all_is_judged_by_the_total_of_that_day(ready, ending):
    verdict = judge(as_target, "nodes.ready/nodes.total", "all", UNREAD)
    past = record({"nodes.ready": ready, "nodes.total": 3})
    assert describe_last_miss(verdict, past).rpartition(", ")[2] == ending


def test_a_value_of_today_needs_no_earlier_one():
    assert not describe_last_miss(judge(as_row, "nodes.total", "1"), record({"nodes.total": 0}))


def test_the_row_and_the_tile_say_it():
    past = record({GONE: 40}, {})
    words = describe_last_miss(judge(as_row, GONE, "3"), past)
    assert words.replace("\xa0", " ").startswith(f"last measured on {past[0].at.day} {past[0].at:%b %Y}")

    table = f"| What | Target | Value |\n|-|-|-|\n| Restarts | 3 | [1](result:{GONE}) |"
    verdicts = check_claims(parse_results(table, "docs/a.md"), MEASURED)
    tables = ResultTables(verdicts, {"": past}, lambda html, _: html, "a/", "a.md")
    assert words in unescape(tables.replace_tables(markdown.markdown(table, extensions=["tables"])))

    profile = parse_profile({"targets": [{"measure": GONE, "target": "3"}]})
    page_data = PageData(scenario("healthy"), PageOptions(past=past), as_target(GONE, "3", MEASURED))
    (goal,) = list_goals(page_data, profile, "", lambda _: None)
    assert goal.last_miss == words
