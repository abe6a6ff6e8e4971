"""A generated heading has at most ten words, or twelve in Spanish. What it covers is in the lines below it."""

from dataclasses import replace
from datetime import timedelta
from itertools import combinations

import pytest

from kubefolio.rendering.components.links import Places
from kubefolio.rendering.components.tone import MarkedState
from kubefolio.rendering.portfolio.home import count_goals, list_goals
from kubefolio.rendering.portfolio.profile import parse_profile
from kubefolio.support.language import use_language
from tests.measures.test_timeline import DAY, observed
from tests.rendering.pages.rendered import list_long_headings, read_texts
from tests.rendering.portfolio.test_projects import TARGETS, with_targets
from tests.rendering.single_cluster import render
from tests.scenarios import LEDGER, SITE, scenario

each_language = pytest.mark.parametrize("language", ["en", "es"])
NO_TARGETS = ("probes", "api")
UPTIMES = {
    "first hours": [(605, 0, 1)],
    "young": [(16 * DAY, 0, 1)],
    "young with a gap": [(16 * DAY, 5 * DAY + 200, 1), (DAY, 0, 1)],
    "whole": [(40 * DAY, 0, 1)],
    "down with a gap": [(40 * DAY, 9 * DAY, 1), (5 * DAY, 4 * DAY, 0), (4 * DAY, 0, 1)],
}


def show_reliability(uptime, **options):
    facts = observed(*UPTIMES[uptime], probed=3, left_out=1)
    files = render(facts, replace(SITE, places=Places(only=("reliability",)), **options))
    return next(file.content for file in files if file.path == "reliability/index.md")


@each_language
@pytest.mark.parametrize("name", ["healthy", "empty", "forbidden", "missing"])
def test_the_headings_of_every_page_are_short(name, language):
    files = render(scenario(name), replace(SITE, edition="private", language=language), LEDGER)
    pages = "".join(file.content for file in files if file.path.endswith(".md"))
    assert list_long_headings(pages, language) == []


@each_language
@pytest.mark.parametrize("untargeted", [(), NO_TARGETS], ids=["target", "no target"])
@pytest.mark.parametrize("uptime", UPTIMES)
def test_the_headings_about_uptime_are_short(uptime, untargeted, language):
    page = show_reliability(uptime, untargeted=untargeted, language=language)
    assert list_long_headings(page, language) == []


@pytest.mark.parametrize(("untargeted", "heading"), [((), "Target met so far"), (NO_TARGETS, "observed uptime 100%")])
def test_only_the_first_row_says_what_an_uptime_covers(untargeted, heading):
    page = show_reliability("young", untargeted=untargeted)
    assert read_texts(page, "h1") == [f"Reliability: Public services: {heading}"]
    for words in ("in the first 16 days on record", "with 3 of 4 public services fully monitored"):
        assert words in read_texts(page, ".kf-budget dt")[0]
        assert page.count(words) == 1


@each_language
def test_the_heading_of_targets_is_short_whatever_their_verdicts(language):
    goal, *_ = list_goals(with_targets("healthy"), parse_profile({"targets": TARGETS}), "", lambda _: None)
    young = replace(goal.taken, age=timedelta(days=3))
    goals = [replace(goal, taken=young, state=MarkedState("", tone)) for tone in ("good", "bad", "warn", "quiet")]
    with use_language(language):
        headings = [f"<h2>{count_goals(some)}</h2>" for count in (1, 2, 3) for some in combinations(goals, count)]
    assert list_long_headings("".join(headings), language) == []
