"""`public.yml` is committed, so a review writes nothing of a hidden application into it."""

import pytest
from msgspec.structs import asdict

from kubefolio.privacy.applications.hidden_entries import keep_earlier_entries, withhold_entries
from kubefolio.privacy.decisions import Choice, read_decisions
from kubefolio.privacy.review import list_groups, make_decisions
from tests.privacy import redactor
from tests.privacy.releases import DOMAIN, read_releases, release, run_in_terminal, start_site

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("own_cache")]

RELEASES = (
    release("zither", host="tunes", web="ghcr.io/okapi/zither:1.0.0", proxy="hub.lemur.dev/wombat/tapir:2.0.0"),
    release("zither-blocklist"),
    release("quince", host="fruit"),
)
TELLING = ("zither", "okapi", "lemur", "wombat", "tapir", "tunes")
PUBLISH_ALL = {"Accept": "no", "Publish, alias or hide": "p"}


@pytest.fixture(autouse=True)
def _own_key(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))


def find_telling(site):
    text = (site.folder / "public.yml").read_text()
    return [word for word in TELLING if word in text]


def test_accepting_the_suggestions_writes_nothing_of_a_hidden_application(tmp_path):
    site = start_site(tmp_path, *RELEASES, hide=["zither"], others="publish")
    assert "so you can commit it" in site.succeed("review", "--yes")
    assert find_telling(site) == []
    assert "ghcr.io/ada/quince" in read_decisions(site.folder).names.publish


def test_publishing_whole_groups_writes_nothing_of_it_and_leaves_nothing_to_ask(tmp_path):
    site = start_site(tmp_path, *RELEASES)
    site.write("public.yml", "audit: hide\nnames: {hide: [zither]}\n")
    assert "so you can commit it" in run_in_terminal(site, "review", PUBLISH_ALL)
    assert find_telling(site) == []
    assert {"ghcr.io/ada/quince", f"fruit.{DOMAIN}"} <= set(read_decisions(site.folder).names.publish)
    assert "No new names" in site.succeed("review")


def test_a_host_that_the_owner_published_on_purpose_stays_and_is_pointed_out(tmp_path):
    site = start_site(tmp_path, *RELEASES)
    site.write("public.yml", f"audit: hide\nnames: {{hide: [zither], publish: [tunes.{DOMAIN}]}}\n")
    said = site.succeed("review", "--yes")
    assert f"tunes.{DOMAIN}" in repr(read_decisions(site.folder))
    assert "something of a hidden application" in said
    assert "so you can commit it" not in said


def test_hiding_a_published_application_removes_the_entries_of_earlier_reviews():
    facts = read_releases(*RELEASES)
    staying = {"ghcr.io/ada/quince", f"fruit.{DOMAIN}"}
    going = ("zither", "ghcr.io/okapi/zither", "*/wombat/tapir", "hub.lemur.dev", f"tunes.{DOMAIN}")
    earlier = redactor(facts, names=Choice(publish=(*staying, *going))).names
    groups = list_groups(earlier, [facts])
    groups[0].decide("hide", ["zither"])
    decisions = make_decisions(groups, earlier)
    now = redactor(facts, **asdict(keep_earlier_entries(decisions, earlier))).names
    assert set(withhold_entries(decisions, groups, earlier, now, [facts]).names.publish) == staying


def test_publishing_a_name_with_a_hidden_one_in_it_hides_it_too_and_says_so(tmp_path):
    site = start_site(tmp_path, RELEASES[0], release("zither-blocklist", "zither-blocklist"), RELEASES[2])
    site.write("public.yml", "audit: hide\nnames: {hide: [zither]}\n")
    said = run_in_terminal(site, "review", PUBLISH_ALL)
    assert "Hidden instead of published, so as not to reveal what you hide: zither-blocklist" in said
    site.succeed("build")
    assert [page.parent.name for page in site.folder.glob("site/applications/*/index.html")] == ["quince"]
