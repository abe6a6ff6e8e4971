"""Claims, targets and rows of results take the same measures and expectations."""

import json
import re
from dataclasses import replace
from html import unescape

import pytest
import yaml
from msgspec import structs

from benchmarks.facts import NOW, read_objects
from kubefolio.claims import check_claims, parse_ledger
from kubefolio.claims.results import parse_results
from kubefolio.claims.totals import explain_no_total
from kubefolio.facts.base import Missing, Origin, Partial
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.measures import CATALOGUE, measure_all
from kubefolio.measures.base import STAND_IN, Bounds
from kubefolio.measures.fleet import measure_fleet
from kubefolio.measures.part_and_total import is_part_of, list_pairs, name_with_total, split_total
from kubefolio.rendering.markdown_extension import find
from kubefolio.rendering.mentions import replace_mentions
from kubefolio.rendering.portfolio.profile import claim_targets, parse_profile
from kubefolio.support.errors import KubefolioError
from tests.engines.sites import SmallSite
from tests.model import backup_objects
from tests.privacy.audited_cluster import APPLICATIONS, build_cluster, longhorn
from tests.privacy.test_weak_points import by_hand
from tests.scenarios import scenario

MEASURED = measure_all(scenario("healthy"))
NODES = "nodes.ready/nodes.total"
BACKUPS = "storage.backed_up/storage.volumes"


def as_claim(measure, expect, _measured):
    return parse_ledger(yaml.safe_dump([{"id": "a", "says": "A", "measure": measure, "expect": expect}]), "claims.yml")


def as_target(measure, expect, measured):
    profile = parse_profile({"targets": [{"measure": measure, "target": expect}], "cluster": "home"})
    return claim_targets(profile, measured, CATALOGUE)


def as_row(measure, expect, _measured):
    return parse_results(f"| What | Target | Value |\n|---|---|---|\n| A | {expect} | [1](result:{measure}) |", "a.md")


everywhere = pytest.mark.parametrize("place", [as_claim, as_target, as_row])


def judge(place, measure, expect, measured=MEASURED):
    (verdict,) = check_claims(place(measure, expect, measured), measured)
    return verdict


def with_nodes(ready, total, **of_total):
    return {
        **MEASURED,
        "pods.running@web": MEASURED["pods.running@web"],
        "nodes.ready": replace(MEASURED["nodes.ready"], value=ready),
        "nodes.total": replace(MEASURED["nodes.total"], value=total, **of_total),
    }


FLEET = measure_fleet({"home": with_nodes(3, 3), "lab": with_nodes(1, 2)})


def test_a_bare_number_has_the_meaning_of_its_place():
    assert [judge(as_claim, "nodes.total", number).outcome for number in "234"] == ["fails", "holds", "fails"]
    assert [judge(as_target, "nodes.total", number).outcome for number in "234"] == ["holds", "holds", "fails"]
    assert [judge(as_row, "nodes.total", number).outcome for number in "234"] == ["holds", "holds", "fails"]
    shares = [judge(place, "gitops.share", "95 %").claim.expect for place in (as_claim, as_target, as_row)]
    assert shares == ["95 %", ">= 95 %", ">= 95 %"]


@everywhere
@pytest.mark.parametrize(
    ("measure", "expect", "outcome", "text"),
    [
        ("home/nodes.total", "== 3", "holds", "3"),
        ("nodes.total", "== 5", "holds", "5"),
        ("Home/Nodes.Total", "at least 3", "holds", "3"),
        ("lab/nodes.total", "3 or more", "fails", "2"),
        ("lab/nodes.total", "menos de 3", "holds", "2"),
        ("lab/nodes.total", "2+", "holds", "2"),
        ("lab/nodes.total", "in [1, 3]", "fails", "2"),
        (NODES, "all", "fails", "4 of 5"),
        ("nodes.ready / nodes.total", "all", "fails", "4 of 5"),
        (f"home/{NODES}", "All", "holds", "3 of 3"),
        ("home/pods.running@web/nodes.total", "all", "fails", "0 of 3"),
        ("lab/nodes.ready/lab/nodes.total", "= all", "fails", "1 of 2"),
    ],
)
def test_every_place_has_the_same_verdict(place, measure, expect, outcome, text):
    verdict = judge(place, measure, expect, FLEET)
    assert (verdict.outcome, verdict.taken.text) == (outcome, text)


@pytest.mark.parametrize("name", ["home/nodes.total", "version@media/app.v2", "home/pods.running@media/a.io", "a.b/"])
def test_other_slashes_name_no_total(name):
    assert split_total(name) == (name, "")


def test_a_clusters_pages_have_only_the_claims_about_it():
    assert [claim.measure for claim in as_claim(f"home/{NODES}", "all", {}).about("home").claims] == [NODES]
    assert as_claim("home/nodes.ready/lab/nodes.total", "all", {}).about("home").claims == ()


@everywhere
@pytest.mark.parametrize(
    "measured",
    [
        with_nodes(0, 0),
        with_nodes(3, 2),
        with_nodes(3, Missing("no answer", "failed")),
        with_nodes(Missing("no answer", "failed"), 3),
        with_nodes(3, 3, bounds=Bounds(3, 5)),
        with_nodes(3, 3, origins=(Origin("kubernetes", "", NOW, partial=Partial(Missing("forbidden"))),)),
    ],
    ids=["none", "larger part", "unknown total", "unknown part", "inexact total", "partly read"],
)
def test_all_is_not_met_without_evidence(place, measured):
    assert judge(place, NODES, "all", measured).outcome == "cannot-tell"


def test_an_old_total_fails_no_claim():
    assert judge(as_claim, NODES, "all", with_nodes(2, 3, doubt=STAND_IN)).outcome == "cannot-tell"


@everywhere
@pytest.mark.parametrize(
    ("measure", "expect", "message"),
    [
        ("nodes.ready/nodes.totl", "all", "unknown measure 'nodes.totl'. Did you mean 'nodes.total'?"),
        ("nodes.redy/nodes.total", "all", "unknown measure 'nodes.redy'. Did you mean 'nodes.ready'?"),
        (NODES, ">= 95 %", "all of the total, write 'all'"),
        ("storage.backed_up", "100%", f"as {BACKUPS} and the expected value as 'all'"),
        ("nodes.ready", "== nodes.total", f"as {NODES} and the expected value as 'all'"),
        (NODES, "3 of 3", "all of the total, write 'all'"),
        ("nodes.ready", "3/3", f"as {NODES} and the expected value as 'all'"),
        (NODES, "all nodes", "all of the total, write 'all'"),
        ("storage.backed_up", "every volume", f"as {BACKUPS} and the expected value as 'all'"),
        ("gitops.owned", "100%", "as gitops.share and the expected value as 'all'"),
    ],
)
def test_a_mistake_gets_one_line(place, measure, expect, message):
    with pytest.raises(KubefolioError) as raised:
        judge(place, measure, expect)
    (line,) = str(raised.value).splitlines()
    assert message in line


@pytest.mark.parametrize("place", [as_claim, as_row])
@pytest.mark.parametrize(
    ("measure", "advice"),
    [("nodes.ready", NODES), ("storage.backed_up", BACKUPS), ("pods.running@web", "Write a number")],
)
def test_all_needs_a_total(place, measure, advice):
    with pytest.raises(KubefolioError, match=f"'all' needs a total.*{advice}"):
        judge(place, measure, "all")


@pytest.mark.parametrize("expect", ["all", ">= 1"])
@pytest.mark.parametrize(
    ("measure", "advice"),
    [
        ("nodes.ready/nodes.workers", f"Write the measure as {NODES}"),
        ("nodes.ready/memory.capacity", f"Write the measure as {NODES}"),
        ("nodes.total/nodes.ready", f"Write the part first: {NODES}"),
        ("nodes.total/nodes.total", "It has no total"),
        ("gitops.owned/workloads.total", "gitops.share"),
        ("home/nodes.ready/lab/nodes.total", f"Write the measure as home/{NODES}"),
    ],
)
def test_another_total_is_refused_or_leaves_a_target_without_a_verdict(measure, advice, expect):
    measured = FLEET if "lab/" in measure else MEASURED
    for place in (as_claim, as_row):
        with pytest.raises(KubefolioError, match=advice):
            judge(place, measure, expect, measured)
    verdict = judge(as_target, measure, expect, measured)
    assert (verdict.outcome, verdict.taken.total) == ("cannot-tell", None)
    assert advice in verdict.claim.remark


def test_the_advised_total_of_each_measure_is_accepted():
    pairs = [pair for name in MEASURED if (pair := name_with_total(name))]
    assert len(pairs) > 30
    for pair in (*pairs, "applications.healthy/applications.total", "storage.backed_up/storage.claims"):
        assert not judge(as_target, pair, "all").claim.remark


@everywhere
def test_any_pair_with_an_own_measure_is_judged(place):
    ready = MEASURED["nodes.ready"]
    measured = {**MEASURED, "racks.slots": replace(ready, measure=replace(ready.measure, is_owners=True))}
    assert judge(place, "nodes.total/racks.slots", "all", measured).outcome == "holds"


def test_a_target_with_a_number_does_not_show_its_total():
    texts = [judge(place, NODES, ">= 2").taken.text for place in (as_claim, as_row, as_target)]
    assert texts == ["3 of 3", "3 of 3", "3"]


def test_a_targets_mistake_names_its_measure():
    targets = [{"measure": BACKUPS, "target": "all"}, {"measure": "storage.backed_up", "target": "100 %"}]
    with pytest.raises(KubefolioError, match=r"mkdocs.yml:1: storage.backed_up: '100 %'"):
        check_claims(claim_targets(parse_profile({"targets": targets}), MEASURED, CATALOGUE), MEASURED)


def measure_backups(*, proven, missing):
    """Return the measures of a cluster with one stated backup, and maybe a proven and a missing one."""
    objects = backup_objects.volume(name="stated")
    objects += [*backup_objects.volume(), *backup_objects.volsync()] if proven else []
    objects += backup_objects.volume(name="missing") if missing else []
    facts = read_objects(objects)
    claims = tuple(structs.replace(each, stated_backup=each.name == "stated") for each in facts.volume_claims.known)
    return measure_all(structs.replace(facts, volume_claims=structs.replace(facts.volume_claims, value=claims)))


@everywhere
@pytest.mark.parametrize(("proven", "text"), [(True, "at most 2 of 3"), (False, "at most 1 of 2")])
def test_a_volume_without_a_backup_misses_all_beside_a_stated_one(place, proven, text):
    before = measure_backups(proven=proven, missing=False)
    after = measure_backups(proven=proven, missing=True)
    assert judge(place, BACKUPS, "all", before).outcome == "cannot-tell"
    verdict = judge(place, BACKUPS, "all", after)
    assert (verdict.outcome, verdict.taken.text) == ("fails", text)
    assert after["storage.backed_up"].value == before["storage.backed_up"].value
    assert judge(place, BACKUPS, "all", measure_fleet({"home": before, "lab": after})).outcome == "fails"


def test_a_target_of_all_without_a_total_still_builds_but_is_not_met():
    verdict = judge(as_target, "nodes.ready", "all")
    assert verdict.outcome == "cannot-tell"
    assert "'all' needs a total" in verdict.claim.remark


@everywhere
@pytest.mark.parametrize(("share", "outcome"), [(1.0, "holds"), (0.999, "fails")])
def test_all_of_a_share_is_100_percent(place, share, outcome):
    measured = {"gitops.share": replace(MEASURED["gitops.share"], value=share)}
    assert judge(place, "gitops.share", "all", measured).outcome == outcome


def test_a_total_may_be_tiny():
    measured = {name: replace(MEASURED[name], value=0.00001) for name in ("cpu.used", "cpu.requested")}
    assert judge(as_claim, "cpu.used/cpu.requested", "all", measured).outcome == "holds"


@pytest.mark.parametrize(("unit", "value"), [("count", 1.125), ("ratio", 1.5)])
def test_an_own_total_may_have_any_value(unit, value):
    ready = MEASURED["nodes.ready"]
    own = replace(ready, value=value, measure=replace(ready.measure, unit=unit, is_owners=True))
    assert judge(as_claim, "own.part/own.total", "all", {"own.part": own, "own.total": own}).outcome == "holds"


def test_a_text_may_be_the_word_all():
    measured = {"nodes.os": replace(MEASURED["nodes.os"], value="all")}
    assert judge(as_claim, "nodes.os", "all", measured).outcome == "holds"


def test_a_backup_tools_cache_needs_no_backup():
    cache = backup_objects.volume(name="cache", owners=[{"kind": "ReplicationSource", "name": "a", "controller": True}])
    measured = measure_all(read_objects([*backup_objects.volume(), *backup_objects.volsync(), *cache]))
    verdict = judge(as_claim, BACKUPS, "all", measured)
    assert (verdict.outcome, verdict.taken.text) == ("holds", "1 of 1")


def write_site(folder, without_backup, severity="fail", **decisions):
    """Return a public site that says in all three places that every volume is backed up."""
    site = SmallSite(folder)
    protections = {name: [longhorn] for name in APPLICATIONS if name != without_backup}
    portfolio = {"name": "Ana", "targets": [{"measure": BACKUPS, "target": "all"}]}
    site.configure(snapshot="private.json", portfolio=portfolio)
    target = [each for each in backup_objects.longhorn("s3://backups@eu/") if each["kind"] == "BackupTarget"]
    facts = read_objects([*build_cluster(by_hand, protections), *target])
    (folder / "private.json").write_bytes(encode_snapshot(facts))
    site.write("public.yml", yaml.safe_dump({"audit": "hide", "names": {"others": "publish"}} | decisions))
    site.write("claims.yml", f"- {{id: safe, says: Safe, measure: {BACKUPS}, expect: all, severity: {severity}}}")
    table = f"| What | Target | Value |\n|---|---|---|\n| Backups | all | [x](result:{BACKUPS}) |"
    site.write("docs/index.md", f'# Home\n\n[Safe](claim:safe).\n\n{table}\n\n{{{{ portfolio("targets") }}}}\n')
    return site


@pytest.mark.slow
def test_every_volume_is_backed_up_publishes_both_numbers_and_no_other(tmp_path):
    site = write_site(tmp_path, without_backup="")
    site.succeed("build", "--no-strict")
    evidence = json.loads(site.read("site/evidence.json"))["claims"]
    assert [(claim["verdict"], claim["observed"], claim["total"]) for claim in evidence] == [("holds", 4, 4)] * 3
    assert [(claim["observed_text"], claim["expected"]) for claim in evidence] == [("4", ">= 4")] * 3
    published = {measure["id"] for measure in json.loads(site.read("site/facts.json"))["measures"]}
    assert {"storage.backed_up", "storage.volumes"} <= published
    assert "storage.off_cluster" not in published
    lines = [" ".join(line.split()) for line in site.succeed("check").splitlines()]
    assert {"✓ Claims 1 passed", "✓ Targets 1 met", "✓ Results 1 met"} <= set(lines)


@pytest.mark.slow
def test_a_hidden_volume_without_a_backup_fails_the_claim(tmp_path):
    hidden = APPLICATIONS[0]
    site = write_site(tmp_path, without_backup=hidden, names={"others": "publish", "hide": [hidden]})
    outcome = site.run("build")
    assert outcome.code == 1
    assert "expected all, found 3 of 4" in outcome.output


@pytest.mark.slow
def test_the_site_does_not_tell_which_volume_has_no_backup(tmp_path):
    built = []
    for name in APPLICATIONS[:2]:
        site = write_site(tmp_path / name, without_backup=name, severity="warn")
        site.succeed("build", "--no-strict")
        built.append({path: site.read(f"site/{path}") for path in ("index.html", "evidence.json", "facts.json")})
    assert built[0] == built[1]
    assert "Volumes backed up: 3 of 4" in unescape(built[0]["index.html"])


@pytest.mark.slow
def test_a_target_with_a_number_keeps_its_total_private_and_check_explains_the_others(tmp_path):
    site = write_site(tmp_path, without_backup="")
    targets = [
        {"measure": "storage.off_cluster/storage.backed_up", "target": "2"},
        {"measure": "nodes.ready", "target": "all"},
        {"measure": "nodes.total/nodes.ready", "target": "all"},
    ]
    site.configure(snapshot="private.json", portfolio={"name": "Ana", "targets": targets})
    site.write("claims.yml", "[]")
    table = "| What | Target | Value |\n|---|---|---|\n| Pods | >= 0 | [x](result:pods.running / pods.total) |"
    site.write("docs/index.md", f'# Home\n\n{table}\n\n{{{{ portfolio("targets") }}}}\n')
    site.succeed("build", "--no-strict")
    assert "storage.off_cluster" in site.read("site/facts.json")
    for path in ("facts.json", "evidence.json"):
        assert "storage.backed_up" not in site.read(f"site/{path}")
    assert "result:" not in site.read("site/index.html")
    output = " ".join(site.succeed("check").split())
    assert f"No verdict: 'all' needs a total. Write the measure as {NODES}" in output
    assert f"Write the part first: {NODES}" in output
    assert "mkdocs.yml:" in output


@pytest.mark.parametrize("name", [NODES, "nodes.ready / nodes.total"])
def test_a_link_to_two_measures_says_what_to_write(name):
    html = f'<a href="measure:{name}">3 of 3</a>'
    with pytest.raises(KubefolioError, match=r"two links, as in .*measure:nodes.ready\) of .*measure:nodes.total\)"):
        replace_mentions(html, lambda mention: find(MEASURED, mention.name, "measure", "").text)


@pytest.mark.parametrize("cluster", ["", "home/"])
def test_all_of_a_total_is_offered_its_parts_first(cluster):
    pairs = list_pairs(f"{cluster}storage.volumes")
    expected = [BACKUPS, "storage.off_cluster/storage.volumes", "storage.volumes/storage.claims"]
    assert pairs == [f"{cluster}{pair}" for pair in expected]
    assert [pair for pair in pairs if not is_part_of(*split_total(pair))] == []
    assert f"as {BACKUPS} or " in explain_no_total(MEASURED["storage.volumes"].measure)


@pytest.mark.slow
def test_check_says_why_a_target_has_no_verdict(tmp_path):
    site = SmallSite(tmp_path)
    site.configure(portfolio={"targets": [{"measure": "probes.availability.30d", "target": "99 %"}]})
    assert re.search(r"- Targets +0 met, 1 without a verdict.*No verdict: \w", site.succeed("check"), re.DOTALL)
