"""The list of applications: unhealthy ones first, with the reason."""

from __future__ import annotations

import re
from dataclasses import replace

import msgspec
import pytest

from kubefolio.collect.read import read_example
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.rendering.pages.applications.view import build_pages
from kubefolio.rendering.pages.base import PageData
from tests.rendering.pages.rendered import pages, seen
from tests.rendering.single_cluster import render
from tests.scenarios import LEDGER, SITE
from tests.scenarios.objects import found, missing

PAGE = "applications/index.md"


def view(facts: FactSet):
    """Return the list of applications."""
    return build_pages(PageData(facts, SITE))[0].view


def test_unhealthy_applications_come_first_with_a_reason() -> None:
    (_, first), (_, rest) = view(read_example()).groups
    assert [(row.name, row.state.text, row.what) for row in first] == [
        ("paperless-ngx", "Crashing", "214 restarts since 21 Nov"),
        ("jellyfin", "Healthy", "Runs 10.11.10, though Git says 10.11.11"),
    ]
    assert (len(rest), rest[0].what) == (31, "Chat with language models")


def test_empty_columns_are_left_out() -> None:
    facts = read_example()
    bare = msgspec.structs.replace(facts, queries=FactSet().queries, argocd_applications=missing("", "absent"))
    assert view(facts).columns - view(bare).columns == {"git", "cpu", "memory"}


def test_without_a_cluster_applications_have_no_health() -> None:
    facts, none = read_example(), FactSet()
    declared = ("declared_applications", "declared_application_sets", "repository", "history")
    shown = view(msgspec.structs.replace(none, **{name: getattr(facts, name) for name in declared}))
    assert not shown.has_cluster
    assert "state" not in shown.columns
    assert [title for title, _ in shown.groups] == [""]


def test_team_is_a_column_a_filter_and_a_page() -> None:
    facts = read_example()
    assert isinstance(facts.argocd_applications.value, tuple)
    named = tuple(
        msgspec.structs.replace(one, team="Web & Co" if one.name == "immich" else "")
        for one in facts.argocd_applications.value
    )
    reading = msgspec.structs.replace(facts.argocd_applications, value=named)
    world = PageData(msgspec.structs.replace(facts, argocd_applications=reading), replace(SITE, edition="private"))
    whole, team = build_pages(world)
    assert "team" in whole.view.columns
    assert "team" in {key for key, _, _ in whole.view.filters}
    assert [(name, count) for name, _, count in whole.view.teams] == [("Web & Co", 1)]
    assert (team.title, [row.name for _, rows in team.view.groups for row in rows]) == ("Web & Co", ["immich"])


def test_unread_routes_are_not_shown_as_none() -> None:
    assert "Inside only" not in seen(pages("forbidden")[PAGE]).text


def test_unread_applications_have_a_reason() -> None:
    assert isinstance(view(FactSet()).total, Missing)
    assert "not measured" in seen(pages("missing")[PAGE]).text


@pytest.mark.slow
def test_unknown_health_is_not_reported_as_none_healthy() -> None:
    facts = read_example()
    unread = {name: missing("", "forbidden") for name in ("pods", "stateful_sets", "daemon_sets")}
    unjudged = [
        msgspec.structs.replace(application, health="Unknown") for application in facts.argocd_applications.known
    ]
    facts = msgspec.structs.replace(facts, argocd_applications=found(*unjudged), deployments=found(), **unread)
    text = seen(next(file.content for file in render(facts, SITE, LEDGER) if file.path == PAGE)).text
    assert re.search(r"(\d+) applications: \1 whose health isn't known", text)
