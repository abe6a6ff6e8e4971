"""The environments page: which versions wait for production, differ, or are missing."""

from __future__ import annotations

from datetime import UTC, datetime

import msgspec
import pytest

from kubefolio.facts.repository import ApplicationVersions, EnvironmentVersion, Repository
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.environments.view import build_pages
from tests.scenarios import SITE, scenario
from tests.scenarios.objects import U, found

STAGES = ("dev", "staging", "production")


def world_of(versions: dict[str, tuple[str, ...]], names: tuple[str, ...] = STAGES) -> PageData:
    """Return the facts of these applications and versions; an empty version means not deployed."""
    moved = datetime(2026, 5, 6, tzinfo=UTC)
    rows = [
        ApplicationVersions(
            U(app),
            U("apps"),
            tuple(
                EnvironmentVersion(U(name), U(text), superseded_at=moved if text != cells[0] else None)
                for name, text in zip(names, cells, strict=True)
                if text
            ),
        )
        for app, cells in versions.items()
    ]
    repository = Repository(U("r"), U(""), U(""), None, 1, 1, tuple(map(U, names)), U(""))
    facts = msgspec.structs.replace(
        scenario("healthy"), application_versions=found(*rows), repository=found(repository)
    )
    return PageData(facts, SITE)


def page(versions: dict[str, tuple[str, ...]], names: tuple[str, ...] = STAGES):
    made = build_pages(world_of(versions, names))
    return made[0].view if made else None


def test_only_different_applications_have_a_row_grouped_by_reason() -> None:
    view = page(
        {
            "router": ("v280", "v280", "v247"),
            "account": ("v749", "v737", "v737"),
            "jobs": ("", "", "v10"),
            "web": ("v1", "v1", "v1"),
        }
    )
    assert view
    assert view.heading == "Production is behind in 1 of 4 applications"
    rows = {group.title: [(row.name, row.why) for row in group.rows] for group in view.groups}
    assert rows == {
        "Waiting for production": [("router", "33 versions behind, since 6 May")],
        "Being tried": [("account", "12 versions ahead, since 6 May")],
        "Not everywhere": [("jobs", "")],
    }
    assert [(cell.span, cell.text, cell.tone) for cell in view.groups[0].rows[0].cells] == [
        (2, "v280", "new"),
        (1, "v247", "late"),
    ]
    assert [name for name, _, _ in view.same] == ["web"]


@pytest.mark.parametrize("versions", [("1.3.0", "1.3.0", "1.4.0"), ("v9", "", "v10"), ("2.0", "1.9.1", "1.9.2")])
def test_production_is_not_behind_an_older_version(versions) -> None:
    view = page({"router": versions})
    assert view.heading == "No application is waiting for production"
    (group,) = view.groups
    assert group.title == "Newer in production"
    assert [cell.text for cell in group.rows[0].cells if cell.tone == "new"] == [versions[-1]]


def test_production_is_only_newer_if_every_version_before_it_is_older() -> None:
    names = ("dev-a", "dev-b", "dev-c", "staging-a", "staging-b", "prod")
    assert "is behind in 1 of 1" in page({"router": ("", "", "", "1.3.0", "1.5.0", "1.4.0")}, names).heading


@pytest.mark.parametrize(
    "versions", [("name-3dk2m9q", "name-7xw4b2c"), ("latest", "1.2"), ("16.4", "16"), ("9182736", "1827364")]
)
def test_versions_without_an_order_only_differ(versions) -> None:
    view = page({"router": ("", *versions)})
    (group,) = view.groups
    assert (view.heading, group.title) == ("1 of 1 applications differ", "Different versions")
    assert group.rows[0].why == "Different since 6 May"


def test_applications_without_a_version_are_not_called_equal() -> None:
    rows = [ApplicationVersions(U("web"), U("apps"), tuple(EnvironmentVersion(U(name), U("")) for name in STAGES))]
    repository = Repository(U("r"), U(""), U(""), None, 1, 1, tuple(map(U, STAGES)), U(""))
    facts = msgspec.structs.replace(
        scenario("healthy"), application_versions=found(*rows), repository=found(repository)
    )
    view = build_pages(PageData(facts, SITE))[0].view
    assert (view.heading, view.same, [name for name, _, _ in view.unnamed]) == (
        "Git names no versions to compare",
        (),
        ["web"],
    )


def test_no_page_without_comparable_environments() -> None:
    assert page({"web": ("v1",)}, ("production",)) is None
    assert page({"web": ("v1", ""), "db": ("", "v1")}, ("cloud", "home")) is None


def test_without_production_no_environment_is_behind() -> None:
    view = page({"web": ("v1", "v2"), "db": ("v1", "v1")}, ("cloud", "home"))
    assert view
    assert (view.heading, view.groups[0].title) == ("1 of 2 applications differ", "Different versions")


def test_many_environments_share_a_column_by_their_stage() -> None:
    names = ("dev", "staging-eu", "staging-us", "prod-asia", "prod-eu", "prod-us")
    view = page({"web": ("v3", "v2", "v2", "v1", "v1", "v2")}, names)
    assert view
    assert view.columns == ("Dev", "staging-eu, staging-us", "prod-asia and 2 more")
    assert [cell.text for cell in view.groups[0].rows[0].cells] == ["v3", "v2", "v1, v2"]


def test_long_groups_are_folded() -> None:
    view = page({f"app-{number:03}": ("v2", "v1", "v1") for number in range(120)})
    assert view
    assert (len(view.groups[0].rows), len(view.groups[0].more)) == (25, 95)
