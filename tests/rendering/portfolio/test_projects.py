"""Projects: their front matter, and the live state of their applications."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import date, timedelta

import pytest
from msgspec import structs

from kubefolio.claims import check_claims
from kubefolio.config.settings import choose_texts
from kubefolio.facts.base import Missing
from kubefolio.facts.past import history
from kubefolio.measures import CATALOGUE
from kubefolio.rendering.components.tone import MarkedState
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.portfolio.blocks import Portfolio
from kubefolio.rendering.portfolio.home import count_goals, list_apps, list_goals
from kubefolio.rendering.portfolio.profile import (
    Profile,
    Target,
    claim_targets,
    parse_profile,
    read_objectives,
)
from kubefolio.rendering.portfolio.projects import Part, ProjectPage, Status, parse_project, read_status
from kubefolio.support.errors import KubefolioError, PageError
from tests.model.reach import cluster
from tests.scenarios import SITE, scenario
from tests.scenarios.objects import found, workload


def world(name: str = "healthy") -> PageData:
    return PageData(scenario(name), SITE)


def project(*applications: str, **front: object) -> ProjectPage:
    return parse_project("projects/a.md", "projects/a/", {"title": "A", "applications": list(applications), **front})


def read_profile(options: dict[str, object]) -> None:
    profile = parse_profile(options)
    read_objectives(profile)
    check_claims(claim_targets(profile, world().measured, CATALOGUE), world().measured)


def portfolio(name: str, *projects: ProjectPage) -> Portfolio:
    return Portfolio(world(name), Profile(), projects, "My site")


def test_state_of_a_project_is_that_of_its_worst_application() -> None:
    here = world()
    states = {name: str(one[0].health) for name, one in here.by_full_name.items()}
    live = read_status(here, project(*states), "projects/a/")
    healthy = sum(state == "Healthy" for state in states.values())
    assert str(live.state.text) == f"{healthy} of {len(states)} applications healthy"  # type: ignore[union-attr]


def test_an_application_that_is_named_in_two_ways_counts_once() -> None:
    here = world()
    (web,) = here.by_name["web"]
    assert len(read_status(here, project("web", f"{web.namespace}/web"), "").parts) == 1


def test_unread_applications_are_not_healthy() -> None:
    broken = portfolio("missing", project("webb"))
    assert "kf-state" not in broken.cards("")


def test_a_project_without_applications_is_not_healthy() -> None:
    live = read_status(world(), project(), "")
    assert isinstance(live.state, Missing)


@pytest.mark.parametrize("front", [{"applications": "web"}, {"technologies": 3}, {"order": "first"}])
def test_front_matter_of_another_type_names_the_file(front: dict[str, object]) -> None:
    with pytest.raises(PageError, match=r"docs/projects/a\.md: front matter"):
        parse_project("projects/a.md", "projects/a/", front)


def test_other_front_matter_keys_are_ignored() -> None:
    assert parse_project("projects/a.md", "projects/a/", {"title": "A", "icon": "x", "claims": []}).front.title == "A"


def test_blocks_have_no_empty_lines() -> None:
    decisions = [{"title": "T", "chose": "[Cilium](claim:c)", "over": "kube-proxy"}]
    here = portfolio("healthy", project("web", "db", technologies=["Cilium"], decisions=decisions))
    for name in ("hero", "projects", "runs"):
        block = here.block(name, "")
        assert "\n\n" not in block
        assert block.startswith("<section")
    assert "<li>Cilium <span>over kube&#45;proxy</span></li>" in here.block("projects", "")


@pytest.mark.slow
@pytest.mark.parametrize("name", ["healthy", "empty", "forbidden", "missing", "hostile", "hostile-reasons"])
def test_every_block_renders_in_every_scenario(name: str) -> None:
    here = portfolio(name, project("web", technologies=["<script>alert(1)</script>"]))
    for block in ("hero", "targets", "projects", "runs", "incident", "incidents", "notes", "map"):
        html = here.block(block, "projects/a/")
        assert "<script" not in html
        assert "{{" not in html


def test_missing_options_leave_no_empty_elements() -> None:
    here = portfolio("healthy")
    assert (
        here.block("hero", "")
        == '<section class="kf-in kf-hero" aria-label="My site">\n<h1><span>My site</span></h1>\n</section>'
    )
    assert [here.block(name, "") for name in ("targets", "projects", "incident", "notes")] == [""] * 4


def test_an_unknown_block_names_the_closest() -> None:
    with pytest.raises(PageError, match="Did you mean projects"):
        portfolio("healthy").block("project", "")


TARGETS = [
    {"measure": "nodes.ready/nodes.total", "target": "all"},
    {"measure": "gitops.share", "target": "100 %", "title": "In Git"},
    {"measure": "cpu.used", "target": "<= 2"},
]


def with_targets(name: str) -> PageData:
    """Return a scenario with verdicts for the targets."""
    here, profile = world(name), parse_profile({"targets": TARGETS})
    return replace(here, ledger=claim_targets(profile, here.measured, CATALOGUE))


def test_a_target_has_its_verdict_and_total() -> None:
    goals = list_goals(with_targets("healthy"), parse_profile({"targets": TARGETS}), "", lambda _: None)
    assert [(one.title, one.whole, one.target) for one in goals[:2]] == [
        ("Nodes ready", "3", "all"),
        ("In Git", "", "100%"),
    ]
    assert count_goals(goals).startswith(("Two targets. ", "Three targets. "))


def test_a_target_with_a_total_of_zero_stays_without_a_verdict() -> None:
    goals = list_goals(with_targets("empty"), parse_profile({"targets": TARGETS}), "", lambda _: None)
    assert (goals[0].title, goals[0].state.text) == ("Nodes ready", "Can't tell")


def test_applications_have_their_everyday_name() -> None:
    used = list_apps(world(), parse_profile({"everyday": {"web": "The shop", "gone": "Nothing"}}))
    assert [one.words for one in used] == ["The shop"]


def test_a_phone_lists_the_owners_own_applications_as_the_map_does() -> None:
    deployments = found(
        workload("Deployment", "name-p8rvff7", "name-p8rvff7", "registry.example/me/secret:1"),
        workload("Deployment", "shop", "shop", "registry.example/me/shop:1"),
        workload("Deployment", "stopped", "stopped", "registry.example/me/stopped:1", desired=0, ready=0),
        workload("Deployment", "jellyfin", "jellyfin", "jellyfin/jellyfin:10.10.0"),
        workload("Deployment", "traefik", "traefik", "traefik:v3.1"),
    )
    used = list_apps(PageData(structs.replace(scenario("empty"), deployments=deployments), SITE), Profile())
    assert [row.name for row in used] == ["Jellyfin", "shop", "name-p8rvff7"]


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"nam": "x"}, "nam"),
        ({"targets": [{"measure": "nodes.redy", "target": "3"}]}, "Did you mean 'nodes.ready'"),
        ({"targets": [{"measure": "nodes.ready"}]}, "nodes.ready: has no target"),
        ({"targets": [{"measure": "nodes.ready", "target": "many"}]}, "nodes.ready: 'many' isn't a count"),
        (
            {"targets": [{"measure": "api.availability.30d", "target": "some"}]},
            "targets: 'some' isn't a num",
        ),
        ({"email": "robin"}, "isn't an email address"),
        ({"available": {"text": "Hire me", "until": "soon"}}, "until: 'soon' isn't a date"),
        ({"links": [{"name": "x", "url": "javascript:alert(1)"}]}, "must begin with https"),
        ({"links": [{"name": "x"}]}, "url"),
    ],
)
def test_a_mistake_in_the_profile_is_one_line(options: dict[str, object], message: str) -> None:
    with pytest.raises(KubefolioError, match=message):
        read_profile(options)


def test_an_option_may_have_a_text_for_each_language() -> None:
    options = {"role": {"en": "Engineer", "es": "Ingeniera"}, "everyday": {"immich": {"en": "Photos"}}, "links": []}
    assert choose_texts(options, "es") == {"role": "Ingeniera", "everyday": {"immich": "Photos"}, "links": []}


def test_expired_availability_is_hidden_and_reported() -> None:
    profile = parse_profile({"available": {"text": "Open to new roles", "until": "2027-03-01"}, "says": "x" * 46})
    assert profile.availability(date(2027, 3, 1))
    assert profile.availability(date(2027, 3, 2)) is None
    says, available = profile.problems(date(2027, 3, 2))
    assert "says: has 46 characters. Shorten it to 45" in says
    assert "available: ended on 2027-03-01" in available


def test_a_project_whose_health_is_unknown_is_not_called_unhealthy() -> None:
    unknown = MarkedState("Not known", "quiet")
    assert Status((Part("web", "", unknown, ""), Part("db", "", unknown, ""))).state == unknown


@pytest.mark.parametrize(
    "words",
    [
        {},
        {"lead": "I run three machines."},
        {"lead": "An sre in Valencia."},
        {"says": "SRE in Valencia"},
        {"lead": "I live in Valencia."},
        {"lead": "I never misread a graph."},
    ],
)
def test_the_home_page_names_the_role_and_the_town_once(words) -> None:
    profile = Profile(role="SRE", location="Valencia, Spain", **words)
    shown = re.findall(r"\w+", Portfolio(world(), profile, (), "My site").block("hero", "").lower())
    assert shown.count("sre") == shown.count("valencia") == 1


@pytest.mark.parametrize(("recorded", "unmeasured"), [({}, 0), ({"api.availability.30d": 0.5}, 1)])
def test_a_tile_has_no_trend_and_only_says_not_measured_if_it_once_had_a_value(recorded, unmeasured) -> None:
    facts = cluster()
    profile = Profile(targets=(Target("nodes.total", "1"), Target("api.availability.30d")))
    past = history.History(
        [history.State(facts.observed_at - timedelta(days=1), measures={"nodes.total": 2, **recorded})]
    )
    here = PageData(facts, replace(SITE, past=past), claim_targets(profile, PageData(facts).measured, CATALOGUE))
    tiles = Portfolio(here, profile, (), "My site").block("targets", "")
    assert tiles.count(">not measured<") == unmeasured
    assert "down from" not in tiles
