"""URLs of pages, and links between them."""

from __future__ import annotations

import re

import pytest

from kubefolio.model.applications import applications
from kubefolio.rendering.components.links import application_pages, relative
from tests.scenarios import SHARES_HOSTILE, deliver, scenario
from tests.scenarios.objects import U, application

pytestmark = SHARES_HOSTILE

SAFE = re.compile(r"applications/[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?/")


@pytest.mark.parametrize(
    ("source", "target", "link"),
    [
        ("", "data/", "data/"),
        ("data/", "", "../"),
        ("data/", "data/", "./"),
        ("metrics/", "data/", "../data/"),
        ("applications/web/", "applications/", "../"),
        ("applications/", "applications/web/", "web/"),
        ("applications/web/", "data/#pods", "../../data/#pods"),
    ],
)
def test_links_are_relative(source: str, target: str, link: str) -> None:
    assert relative(source, target) == link


def test_application_url_is_its_name() -> None:
    (one,) = deliver(application("grafana"))
    assert application_pages((one,)) == {one: "applications/grafana/"}


def test_applications_with_the_same_name_have_different_urls() -> None:
    same = (application("web", namespace=U(namespace)) for namespace in ("a", "b"))
    pages = application_pages(deliver(*same, application("web", kind=U("HelmRelease")), application("other")))
    assert len(set(pages.values())) == 4
    assert any(page.startswith("applications/application-a-web-") for page in pages.values())


def test_url_does_not_change_when_another_application_is_removed() -> None:
    one, two = deliver(application("Web.App"), application("other.app"))
    assert application_pages((one, two))[one] == application_pages((one,))[one]


@pytest.mark.slow
def test_any_name_gives_a_safe_unique_url() -> None:
    found = applications(scenario("hostile"))
    pages = application_pages(found)
    assert len(set(pages.values())) == len(pages) == len(found)
    assert all(SAFE.fullmatch(page) for page in pages.values())


def test_a_name_cannot_take_another_applications_url() -> None:
    (victim,) = deliver(application("Web"))
    address = application_pages((victim,))[victim]
    (copy,) = deliver(application(address.removeprefix("applications/").removesuffix("/")))
    pages = application_pages((victim, copy))
    assert pages[victim] == address
    assert pages[copy] != address


@pytest.mark.slow
def test_urls_do_not_depend_on_the_order_of_applications() -> None:
    found = applications(scenario("hostile"))
    assert application_pages(found) == application_pages(tuple(reversed(found)))
