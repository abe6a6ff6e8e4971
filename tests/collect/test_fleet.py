"""Sites of several clusters: settings, totals and pages."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import timedelta
from html import unescape
from pathlib import Path
from posixpath import dirname, normpath

import msgspec
import pytest

from kubefolio.claims import NO_CLAIMS, parse_ledger
from kubefolio.collect.edition import Edition, choose_cluster, list_site_problems
from kubefolio.collect.read import read_example
from kubefolio.config.load import parse_settings
from kubefolio.config.mkdocs_yml import PLUGIN
from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.cluster import Namespace
from kubefolio.facts.factset import FactSet, cluster_of
from kubefolio.facts.fleet import Cluster, unread
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.measures import CATALOGUE, Measurement, measure_all
from kubefolio.measures.fleet import SUMS, measure_fleet
from kubefolio.pipeline.generate import measure_each, render
from kubefolio.rendering.components.notice import DOWN, SNAPSHOT, state_of
from kubefolio.rendering.pages.base import page_data_of
from kubefolio.rendering.portfolio.blocks import Portfolio
from kubefolio.rendering.portfolio.profile import claim_targets, parse_profile
from kubefolio.support.errors import LedgerError, SettingsError, SnapshotError
from tests.editions import read_site
from tests.privacy import edition, public
from tests.rendering.components.inert import take_apart, to_html
from tests.reports import add_texts
from tests.scenarios import SHARES_HOSTILE, SITE, scenario, without
from tests.scenarios.moments import BUILD
from tests.scenarios.objects import U, application, found

pytestmark = SHARES_HOSTILE

DAY = timedelta(days=1)
HERE = Path("/site")


def fleet(**facts: FactSet) -> Edition:
    return Edition(tuple(Cluster(name, one, DAY, is_live=False) for name, one in facts.items()))


def measure(edition: Edition) -> dict[str, Measurement]:
    return measure_fleet(measure_each(edition.clusters))


def named(facts: FactSet, cluster: str) -> FactSet:
    """Return the facts with a cluster ID."""
    system = Namespace(U("kube-system"), U("Active"), U(""), U(""), U(""), cluster=cluster)
    return msgspec.structs.replace(facts, namespaces=found(system))


HEALTHY = public(scenario("healthy"))
TWO = fleet(home=HEALTHY, edge=HEALTHY)
DOWN_TOO = fleet(home=HEALTHY, edge=unread(Missing("it was not there", "failed")))


@pytest.mark.parametrize(
    ("clusters", "said"),
    [
        ({"Home": {"snapshot": "a"}}, "'Home' can't be a name. Use up to 63 lower-case letters, digits and -"),
        ({"../x": {"snapshot": "a"}}, "'../x' can't be a name"),
        ({"a" * 64: {"snapshot": "a"}}, "can't be a name"),
        ({"<script>": {"snapshot": "a"}}, "'<script>' can't be a name"),
        ({"home": {}}, "home: add 'sources', 'snapshot' or both"),
        ({"home": {"snapshot": "a"}, "lab": {"snapshot": "a"}}, "home and lab have the same snapshot"),
        ({"home": {"snapshot": "a", "sanpshot": "b"}}, "unknown option 'sanpshot'"),
        ({"home": {"snapshot": "a", "max_age": "soon"}}, "soon"),
        ({"home": "a.json"}, "home: must be keys with values"),
        (["home"], "clusters: must be keys with values"),
    ],
)
def test_invalid_cluster_options_are_one_line(clusters: object, said: str) -> None:
    with pytest.raises(SettingsError, match=re.escape(said)) as error:
        parse_settings({"clusters": clusters}, HERE)
    assert "\n" not in str(error.value)
    assert str(error.value).startswith(PLUGIN)


def test_one_cluster_beside_several_is_refused() -> None:
    with pytest.raises(SettingsError, match="move 'sources' and 'snapshot' below the cluster"):
        parse_settings({"clusters": {"home": {"snapshot": "a"}}, "snapshot": "b"}, HERE)


def test_cluster_settings_equal_those_of_a_single_cluster() -> None:
    given = {"clusters": {"home": {"snapshot": "a", "max_age": "2h"}, "lab": {"sources": {"kubernetes": "lab"}}}}
    settings = parse_settings(given, HERE)
    home, lab = given["clusters"].values()
    assert settings.of_cluster("home") == parse_settings(home | {"cluster_names": ["home", "lab"]}, HERE)
    assert settings.of_cluster("lab") == parse_settings(lab | {"cluster_names": ["lab", "home"]}, HERE)


def test_totals_add_up_the_clusters() -> None:
    one, both = measure_all(HEALTHY), measure(TWO)
    for name in SUMS:
        value = one[name].value
        if isinstance(value, Missing):
            assert isinstance(both[name].value, Missing)
        else:
            assert both[name].value == pytest.approx(2 * float(value))
    assert both["home/nodes.total"].value == one["nodes.total"].value
    assert "gitops.share" not in both
    assert "home/gitops.share" in both


def test_a_missing_value_makes_the_total_missing() -> None:
    taken = measure(DOWN_TOO)["nodes.total"]
    known = measure_all(HEALTHY)["nodes.total"].text
    assert isinstance(taken.value, Missing)
    assert (taken.value.missing, taken.value.cause) == (f"at least {known}, without edge", "failed")
    assert taken.note == f"at least {known}, without edge"


def test_a_resource_missing_in_one_cluster_adds_nothing() -> None:
    lacking = without(HEALTHY, "application_sets", cause="absent")
    taken = measure(fleet(home=HEALTHY, bare=lacking))
    assert taken["application_sets.total"].value == measure_all(HEALTHY)["application_sets.total"].value
    assert isinstance(measure(fleet(bare=lacking))["application_sets.total"].value, Missing)


def test_pages_of_a_cluster_equal_those_of_a_single_cluster_site() -> None:
    files = {one.path for one in render(TWO.clusters, SITE, NO_CLAIMS)}
    alone = {one.path for one in render((Cluster("", HEALTHY),), SITE, NO_CLAIMS) if not one.path.startswith("assets/")}
    for name in ("home", "edge"):
        own = {path.removeprefix(f"clusters/{name}/") for path in files if path.startswith(f"clusters/{name}/")}
        assert own == alone | {"index.md"}
    assert {"clusters/index.md", "evidence/index.md", "facts.json", "evidence.json", "data/status.json"} <= files


@pytest.mark.slow
def test_the_same_facts_give_the_same_bytes() -> None:
    assert render(TWO.clusters, SITE, NO_CLAIMS) == render(TWO.clusters, SITE, NO_CLAIMS)


def test_pages_link_to_the_others_of_their_cluster() -> None:
    pages = {one.path: one.content for one in render(TWO.clusters, SITE, NO_CLAIMS)}
    page = pages["clusters/edge/measures/index.md"]
    assert 'title: "Measures &#40;edge&#41;"' in page
    for link in (
        '<a href="../../">Clusters</a>',
        '<a href="../">edge</a>',
        '<a href="../applications/">Applications</a>',
    ):
        assert link in page
    assert "kf-cluster" not in pages["clusters/index.md"]


@pytest.mark.slow
def test_links_lead_to_pages_of_the_right_cluster() -> None:
    story = "incidents/2026-11-08/"
    site = replace(SITE, incidents=(("2026-11-08", "The night", story),), subject="home")
    example = read_example()
    files = render(fleet(home=example, edge=example).clusters, site, NO_CLAIMS)
    there, links = {story, *(one.path.removesuffix("index.md") for one in files)}, set()
    for one in files:
        for address in re.findall(r'<a\b[^>]* href="([^"]+)', one.content if one.path.endswith(".md") else ""):
            link = unescape(address).partition("#")[0].partition("?")[0]
            if link and ":" not in link:
                links.add((one.path, f"{normpath(f'{dirname(one.path)}/{link}')}{'/' * link.endswith('/')}"))
    assert {(page, link) for page, link in links if link not in there} == set()
    assert {page for page, link in links if link == story} == {"clusters/home/reliability/index.md"}


def test_the_overview_names_broken_applications_with_their_cluster_and_team() -> None:
    shop = application("shop", [], health=U("Degraded"), team=U("sales"))
    broken = msgspec.structs.replace(HEALTHY, argocd_applications=found(shop))
    pages = {one.path: one.content for one in render(fleet(home=HEALTHY, edge=broken).clusters, SITE, NO_CLAIMS)}
    row = next(one for one in pages["clusters/index.md"].split("<tr") if "edge/applications/shop/" in unescape(one))
    assert re.search(r"shop.*Not healthy.*edge.*edge/applications/teams/sales/.*sales", unescape(row), re.DOTALL)


def test_the_overview_never_counts_unknown_health_as_good() -> None:
    git = ("repository", "declared_applications")
    declared = msgspec.structs.replace(FactSet(), **{name: getattr(read_example(), name) for name in git})
    pages = {one.path: one.content for one in render(fleet(home=HEALTHY, git=declared).clusters, SITE, NO_CLAIMS)}
    rows = {
        name: re.search(rf'href="{name}/applications/">(.*?)</a>', unescape(pages["clusters/index.md"]))
        for name in ("home", "git")
    }
    assert {name: bool(row and "not measured" in row[1]) for name, row in rows.items()} == {"home": False, "git": True}


def test_the_overview_lists_unreachable_clusters() -> None:
    pages = {one.path: one.content for one in render(DOWN_TOO.clusters, SITE, NO_CLAIMS)}
    overview = take_apart(to_html(pages["clusters/index.md"].split("\n---\n", 1)[1])).text
    assert "edge: The cluster could not be read." in overview
    assert "Could not be read" in overview
    assert [state_of(one) for one in DOWN_TOO.clusters] == [SNAPSHOT, DOWN]
    assert [problem.text for problem in list_site_problems(DOWN_TOO)] == ["edge: it was not there"]


@pytest.mark.slow
def test_hostile_cluster_text_is_escaped_on_the_overview() -> None:
    hostile = fleet(home=edition("hostile"), edge=edition("hostile-reasons"))
    for one in render(hostile.clusters, SITE, NO_CLAIMS):
        if one.path in ("clusters/index.md", "clusters/home/index.md", "clusters/edge/index.md"):
            parts = take_apart(to_html(one.content.split("\n---\n", 1)[1]))
            assert "script" not in parts.tags
            assert "{{" not in one.content
            assert "{%" not in one.content


def test_claims_are_about_one_cluster_or_all() -> None:
    text = """
- {id: one, says: three, measure: home/nodes.total, expect: "> 0"}
- {id: all, says: some, measure: nodes.total, expect: "> 0"}
"""
    ledger = parse_ledger(text, "claims.yml")
    assert [(one.id, one.measure) for one in ledger.about("home").claims] == [("one", "nodes.total")]
    assert ledger.about("edge").claims == ()
    pages = {one.path: one.content for one in render(TWO.clusters, SITE, ledger)}
    assert "claim-one" in pages["evidence/index.md"]
    assert "claim-all" in pages["evidence/index.md"]
    assert "claim-one" in pages["clusters/home/evidence/index.md"]
    assert "claim-one" not in pages["clusters/edge/evidence/index.md"]


def test_a_claim_without_a_needed_cluster_name_suggests_one() -> None:
    ledger = parse_ledger('- {id: a, says: b, measure: gitops.share, expect: "> 0"}', "claims.yml")
    with pytest.raises(LedgerError, match=r"unknown measure 'gitops\.share'. Did you mean 'home/gitops\.share'"):
        render(TWO.clusters, SITE, ledger)


def snapshots(folder: Path, **facts: FactSet) -> dict[str, object]:
    for name, one in facts.items():
        write_snapshot(one, folder / f"{name}.json")
    return {"clusters": {name: {"snapshot": f"{name}.json"} for name in facts}}


def test_a_missing_snapshot_does_not_affect_other_clusters(tmp_path: Path) -> None:
    given = snapshots(tmp_path, home=HEALTHY)
    (tmp_path / "lab.json").write_text("no snapshot")
    options = {"clusters": {**given["clusters"], "edge": {"snapshot": "e.json"}, "lab": {"snapshot": "lab.json"}}}  # type: ignore[dict-item]
    said: list[str] = []
    made = read_site(parse_settings(options, tmp_path), BUILD, report=add_texts(said))
    assert [state_of(one) for one in made.clusters] == [SNAPSHOT, DOWN, DOWN]
    assert [line.partition(":")[0] for line in said] == ["edge", "lab"]
    assert {problem.text for problem in list_site_problems(made)} >= {
        f"{name}: the cluster's snapshot could not be read" for name in ("edge", "lab")
    }


def test_facts_of_another_cluster_are_refused(tmp_path: Path) -> None:
    options = snapshots(tmp_path, home=named(HEALTHY, "a" * 16), lab=named(HEALTHY, "a" * 16))
    with pytest.raises(SettingsError, match="home and lab are the same cluster"):
        read_site(parse_settings(options, tmp_path), BUILD)
    one = {"clusters": {"home": {"snapshot": "home.json", "id": "b" * 16}}}
    with pytest.raises(SnapshotError, match=f"home: the data is from the cluster {'a' * 16}, not {'b' * 16}"):
        read_site(parse_settings(one, tmp_path), BUILD)


def test_the_example_cannot_be_one_of_several_clusters(tmp_path: Path) -> None:
    options = snapshots(tmp_path, home=msgspec.structs.replace(HEALTHY, example=True))
    with pytest.raises(SnapshotError, match="home: the snapshot is the demo's"):
        read_site(parse_settings(options, tmp_path), BUILD)


def test_a_private_value_of_one_cluster_is_private_in_all(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", "k" * 32)
    options = snapshots(tmp_path, home=scenario("healthy"), edge=scenario("healthy"))
    made = read_site(parse_settings(options | {"aliases": {"table": "t.json"}}, tmp_path), BUILD)
    home, edge = made.clusters
    assert made.known_values
    assert home.facts == edge.facts
    assert home.facts.edition == "public"
    private = read_site(parse_settings(options | {"edition": "private"}, tmp_path), BUILD)
    assert (private.clusters[0].facts, private.known_values) == (scenario("healthy"), ())


def test_the_portfolio_shows_the_chosen_cluster() -> None:
    measured = measure(TWO)
    assert choose_cluster(TWO.clusters, "").name == "home"
    with pytest.raises(SettingsError, match=r"unknown cluster 'lab'\. Use one of home, edge"):
        choose_cluster(TWO.clusters, "lab")
    with pytest.raises(SettingsError, match="Remove it"):
        choose_cluster((Cluster("", HEALTHY),), "home")
    world = page_data_of(choose_cluster(TWO.clusters, "edge"), SITE, NO_CLAIMS, measured)
    assert all(address.startswith("clusters/edge/applications/") for address in world.application_pages.values())
    profile = parse_profile({"cluster": "edge", "targets": [{"measure": "gitops.share", "target": "95 %"}]})
    assert claim_targets(profile, measured, CATALOGUE).claims[0].measure == "edge/gitops.share"
    assert measured["edge/cluster.version"].text in unescape(Portfolio(world, profile, (), "Ada").block("runs", ""))


def test_the_public_edition_keeps_the_cluster_id() -> None:
    facts = named(scenario("healthy"), "0123456789abcdef")
    assert cluster_of(public(facts)) == "0123456789abcdef"
    assert cluster_of(scenario("healthy")) == ""
    assert isinstance(unread(Missing("x", "failed")).nodes, Reading)
