"""What stops a build, with every engine. The rules that need a cluster are in `tests/real/test_staying_online.py`."""

from __future__ import annotations

import json
from datetime import UTC, datetime, timedelta

import pytest

from kubefolio.facts.base import Missing, Origin, Reading
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.publish.loop import Metrics
from tests.engines.sites import ENGINES, SmallSite

FALSE_CLAIM = "- {id: nodes, says: 3 nodes, measure: nodes.total, expect: '== 3'}\n"
TRUE_CLAIM = "- {id: nodes, says: 0 nodes, measure: nodes.total, expect: '== 0'}\n"
FAILED = Missing("kubernetes: pods: HTTP 500", "failed")


def save_facts(site, *, days_old=0, pods=()):
    origin = Origin("kubernetes", "/api/v1", datetime.now(UTC) - timedelta(days=days_old))
    write_snapshot(FactSet(nodes=Reading((), origin), pods=Reading(pods, origin)), site.folder / "saved.json")


@pytest.fixture(params=ENGINES)
def site(request, tmp_path):
    """Return the site of a cluster without nodes, with an earlier build."""
    site = SmallSite(tmp_path, request.param)
    site.configure(snapshot="saved.json")
    site.write("site/index.html", "The old site")
    save_facts(site)
    return site


def test_a_failed_claim_stops_the_build(site):
    site.write("claims.yml", FALSE_CLAIM)
    output = site.refuse("build")
    assert "claims.yml:1: claim 'nodes' failed: expected == 3, found 0" in output
    assert "1 of your claims failed" in output


def test_a_failed_source_stops_the_build(site):
    save_facts(site, pods=FAILED)
    assert "kubernetes: pods: HTTP 500. To see why: kubefolio doctor" in site.refuse("build")


def test_old_facts_stop_the_build_if_configured(site):
    save_facts(site, days_old=3)
    site.configure(snapshot="saved.json", old_facts="fail")
    assert "the data is 3 days old" in site.refuse("build")


@pytest.mark.slow
def test_warnings_and_a_kind_that_was_never_permitted_stop_nothing(site):
    save_facts(site, days_old=3, pods=Missing("the service account may not list pods", "forbidden"))
    site.write("claims.yml", FALSE_CLAIM.replace("}", ", severity: warn}"))
    assert "the data is 3 days old" in site.succeed("build")
    assert "This data is 3 days old." in site.read("site/evidence/index.html")


@pytest.mark.parametrize(
    ("path", "text", "reason"),
    [
        ("index.md", "[5 nodes](claim:nodes)", "the link to claim 'nodes' says 5, but that claim expects"),
        ("index.md", "[3](measure:nodes.totl)", "docs/index.md: unknown measure 'nodes.totl'. Did you mean"),
        ("index.md", "[gone](nowhere.md)", "nowhere.md"),
        ("evidence.md", "Mine", "a generated page would replace docs/evidence.md"),
    ],
)
def test_a_mistake_on_a_page_stops_the_build(site, path, text, reason):
    site.write("claims.yml", TRUE_CLAIM)
    site.write(f"docs/{path}", f"# Page\n\n{text}\n")
    assert reason in site.refuse("build")


@pytest.mark.slow
def test_an_exception_that_is_no_longer_needed_only_warns(site):
    exempt = {"file": "index.html", "kind": "email", "value": "me@example.org", "reason": "my address"}
    site.configure(snapshot="saved.json", exempt=[exempt])
    assert "no longer needed" in site.succeed("build")


def test_private_data_stops_even_a_site_that_stays_online(site):
    site.write("docs/index.md", "# Home\n\nssh 192.168.7.20\n")
    output = site.refuse("build", "--no-strict")
    assert "docs/index.md:" in output
    assert "the new site was refused" in output


@pytest.mark.slow
def test_a_site_that_stays_online_shows_its_problems_and_counts_them(site):
    save_facts(site, days_old=3, pods=FAILED)
    site.configure(snapshot="saved.json", old_facts="fail")
    site.write("mkdocs.yml", site.read("mkdocs.yml") + "strict: true\n")
    site.write("claims.yml", FALSE_CLAIM)
    site.write("docs/index.md", "# Home\n\n[7](measure:pods.total) pods, [gone](nowhere.md)\n")

    output = site.succeed("build", "--no-strict", "--into", "www")

    for problem in ("claim 'nodes' failed", "HTTP 500", "3 days old", "nowhere.md"):
        assert output.count(problem) == 1
    assert "not measured" in site.read("www/current/site/index.html")
    (claim,) = json.loads(site.read("www/current/site/evidence.json"))["claims"]
    assert claim["verdict"] == "fails"
    metrics = Metrics()
    metrics.record(site.folder / "www/current/site", 1, good=True)
    assert metrics.registry.get_sample_value("kubefolio_claims_failed") == 1
    assert metrics.registry.get_sample_value("kubefolio_sources_failed") == 1
    assert metrics.registry.get_sample_value("kubefolio_build_problems") == 4
    assert site.run("check").code == 1


@pytest.mark.slow
def test_a_hook_that_returns_nothing_leaves_the_page_as_it_is(site):
    site.configure(snapshot="saved.json", hooks=["adds.py", "looks.py"])
    site.write("adds.py", "def on_page_markdown(markdown, **_):\n    return markdown + 'From a hook'\n")
    site.write("looks.py", "def on_page_markdown(markdown, page, **_):\n    assert page.url is not None\n")
    site.succeed("build")
    assert "From a hook" in site.read("site/index.html")


@pytest.mark.slow
def test_properdocs_fills_in_a_measure(tmp_path):
    """Its other cases only run at night."""
    site = SmallSite(tmp_path, "properdocs")
    site.configure(snapshot="saved.json")
    save_facts(site)
    site.write("docs/index.md", "# Home\n\nI have [7391](measure:nodes.total) nodes.\n")
    site.succeed("build")
    assert "7391" not in site.read("site/index.html")
    assert "measure:nodes" not in site.read("site/index.html")
