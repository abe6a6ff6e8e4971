"""Notices about the facts on every page."""

from __future__ import annotations

from datetime import timedelta

import msgspec
import pytest
from bs4 import BeautifulSoup
from markupsafe import Markup

from kubefolio.engines.page_content import find_content
from kubefolio.facts.factset import FactSet
from kubefolio.rendering.components.links import DATA, relative
from kubefolio.rendering.components.notice import PageOptions, build_notices, render_frame
from tests.rendering.components.inert import take_apart
from tests.scenarios import SITE, scenario
from tests.scenarios.moments import NOW


def standing_in(*fields: str) -> FactSet:
    facts = scenario("healthy")
    changes = {
        name: msgspec.structs.replace(
            getattr(facts, name), origin=msgspec.structs.replace(getattr(facts, name).origin, from_snapshot=True)
        )
        for name in fields
    }
    return msgspec.structs.replace(facts, **changes)


def above(facts: FactSet, page: str) -> Markup:
    return render_frame(facts, SITE, relative(page, DATA))[0]


def below(facts: FactSet, page: str) -> Markup:
    return render_frame(facts, SITE, relative(page, DATA))[1]


def texts(facts: FactSet, site: PageOptions = SITE, needs: tuple[str, ...] | None = None) -> list[str]:
    return [take_apart(notice).text for notice in build_notices(facts, site, needs)]


def read_age(facts: FactSet, site: PageOptions) -> list[str]:
    """Return what a page says about its age without JavaScript."""
    html = BeautifulSoup(render_frame(facts, site, "data/")[0], "html.parser")
    return [sentence.text for sentence in html.select(".kf-notice:not([hidden]) [data-since]")]


def test_recent_live_facts_have_no_notice() -> None:
    assert texts(scenario("healthy")) == []
    assert find_content(f"<main>{above(scenario('healthy'), 'data/')}</main>") == ""


def test_a_hidden_notice_has_no_text_for_a_search_index_or_a_feed() -> None:
    assert BeautifulSoup(above(scenario("healthy"), "data/"), "html.parser").text.strip() == ""


def test_recent_facts_give_the_same_bytes_whenever_they_are_built() -> None:
    sites = [PageOptions(now=NOW + timedelta(hours=hours)) for hours in (0, 23)]
    assert len({render_frame(scenario("healthy"), site, "data/") for site in sites}) == 1


def test_example_has_a_notice_on_every_page() -> None:
    facts = msgspec.structs.replace(scenario("healthy"), example=True)
    for needs in (None, ("nodes",), ("queries",)):
        assert texts(facts, needs=needs) == ["This is the built-in example: an invented cluster, not a real one."]


def test_example_is_never_marked_as_old() -> None:
    facts = msgspec.structs.replace(scenario("healthy"), example=True)
    assert read_age(facts, PageOptions(now=NOW + timedelta(days=400))) == []


def test_fallback_notice_is_only_on_pages_with_its_data() -> None:
    facts = standing_in("pods", "deployments")
    sentence = "Kubernetes API is unreachable; showing data from 2 Nov 2026, 09:30 UTC."
    assert texts(facts, needs=("pods",)) == [sentence]
    assert texts(facts) == [sentence]
    assert texts(facts, needs=("nodes", "queries")) == []


def test_sources_that_were_last_read_together_share_a_notice() -> None:
    (notice,) = texts(standing_in("pods", "queries", "documents"))
    assert notice.startswith("Unreachable: GitOps repository, Kubernetes API, Prometheus; showing")


@pytest.mark.parametrize(
    ("age", "max_age", "words"),
    [
        (timedelta(minutes=1), timedelta(seconds=1), "1 minute"),
        (timedelta(minutes=45), timedelta(minutes=10), "45 minutes"),
        (timedelta(minutes=90), timedelta(hours=1), "90 minutes"),
        (timedelta(hours=2), timedelta(hours=1), "2 hours"),
        (timedelta(hours=25), timedelta(hours=24), "25 hours"),
        (timedelta(hours=47), timedelta(hours=24), "47 hours"),
        (timedelta(days=2), timedelta(hours=24), "2 days"),
        (timedelta(days=400), timedelta(hours=24), "400 days"),
    ],
)
def test_notice_about_old_facts_has_their_age(age: timedelta, max_age: timedelta, words: str) -> None:
    site = PageOptions(now=NOW + age, max_age=max_age)
    assert read_age(scenario("healthy"), site) == [f"This data is {words} old."]


@pytest.mark.parametrize("age", [timedelta(0), timedelta(hours=24), timedelta(hours=-3)])
def test_recent_and_future_timestamps_are_not_old(age: timedelta) -> None:
    assert read_age(scenario("healthy"), PageOptions(now=NOW + age)) == []


def test_without_facts_there_is_no_age_and_time() -> None:
    assert texts(FactSet()) == []
    assert below(FactSet(), "data/") == ""


def test_notice_links_to_the_page_about_the_data() -> None:
    facts = msgspec.structs.replace(scenario("healthy"), example=True)
    assert ("href", "../../data/") in take_apart(above(facts, "applications/web/")).attributes
    assert ("href", "../data/") in take_apart(below(facts, "metrics/")).attributes


def test_time_of_the_facts_is_at_the_end_of_the_page() -> None:
    assert take_apart(below(scenario("healthy"), "")).text.startswith("As of 2 Nov 2026, 09:30 UTC.")
