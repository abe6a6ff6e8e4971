"""Passwords that nobody escaped, and commits that lead to a private repository."""

from datetime import UTC, datetime

import pytest
from msgspec.structs import replace

from kubefolio.facts.editions import Mark
from kubefolio.facts.past.history import State, rename
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.facts.urls import strip_credentials, strip_credentials_in
from kubefolio.facts.workloads import Tracking
from kubefolio.model.applications import applications
from kubefolio.privacy.decisions import Choice
from tests.privacy import public, redactor
from tests.privacy.test_names import namespaces
from tests.privacy.test_patterns import find
from tests.scenarios import scenario
from tests.scenarios.objects import U, found, workload

COMMIT = "4f9c2e17ab03d5586c1e0f7a92b4d3c8e6a1f057"


@pytest.mark.parametrize("user", ["shop", "", "ada@acme.dev"])
@pytest.mark.parametrize(
    "password",
    ["Hn4kW/T8qWz", "/Hn4kWT8qWz", "Hn4kWT8qWz/", "12/Hn4kWT8qWz2Ks+u==", "Hn4k#W?T8:qWz", "Hn4k/W@T8qWz"],
)
def test_no_part_of_a_password_in_a_url_is_published(user, password):
    url = f"postgres://{user}:{password}@db:5432/shop"
    assert strip_credentials(url) == "postgres://db:5432/shop"
    assert strip_credentials_in(f"`{url}`,{url}") == "`postgres://db:5432/shop`,postgres://db:5432/shop"
    steps = redactor(readmes="publish", commits="publish").texts.by_mark
    for mark in (Mark.README, Mark.MESSAGE, Mark.PUBLIC, Mark.URL):
        assert "Hn4k" not in steps[mark](url)
        assert "qWz" not in steps[mark](url)
    assert any("Hn4k" in value and "@db" not in value for value in find(url))


@pytest.mark.parametrize(
    "url",
    [
        "http://localhost:3000/@vite/client",
        "https://registry:5000/shop/web@sha256:0f1e",
        "oci://registry:${PORT}/web@v1",
        "https://unpkg.com/mermaid@11",
        "http://[::1]:8080/a@b",
    ],
)
def test_an_at_sign_in_a_path_ends_no_password(url):
    assert strip_credentials_in(url) == url
    assert find(url) == set()


def cluster(image):
    web = workload("Deployment", "zorg", "zorg", image, tracking=Tracking(version=U(COMMIT[:7])))
    return replace(scenario("empty"), namespaces=namespaces("zorg").namespaces, deployments=found(web))


@pytest.mark.parametrize("repository", ["ghcr.io/sam/zorg", "registry.acme.dev/backend"])
@pytest.mark.parametrize("tag", [COMMIT, f"sha-{COMMIT[:7]}", f"1.4.0-3-g{COMMIT[:8]}", f"main-{COMMIT[:7]}-1766"])
def test_an_application_with_an_alias_has_no_commit_to_search_for(repository, tag):
    facts = public(cluster(f"{repository}:{tag}"))
    assert COMMIT[:7].encode() not in encode_snapshot(facts)
    assert public(facts) == facts


def test_the_history_keeps_no_commit_of_a_name_that_was_taken_back():
    recall = redactor(cluster("ghcr.io/sam/zorg:2"), names=Choice(("shop",), alias=("zorg",))).recall
    versions = {"zorg (zorg)": f"sha-{COMMIT}", "zorg": "1.4.0", "shop (shop)": "sha-1a2b3c4"}
    line = rename(State(datetime(2026, 9, 1, tzinfo=UTC), versions=versions), recall)
    assert sorted(line.versions.values()) == ["1.4.0", "sha-1a2b3c4"]


def test_a_concealed_commit_is_no_version():
    (application,) = applications(public(cluster(f"ghcr.io/sam/zorg:sha-{COMMIT}")))
    assert (application.version, application.commit_tag) == ("", "")


def test_a_published_application_shows_its_commit():
    (application,) = applications(public(cluster(f"ghcr.io/sam/zorg:{COMMIT}"), names=Choice(("zorg",))))
    assert application.commit_tag == COMMIT[:7]
