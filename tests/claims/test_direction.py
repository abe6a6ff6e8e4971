"""A number alone in a target means "that or better", wherever the target is written."""

import json
import subprocess
import sys
from dataclasses import replace
from html import unescape

import pytest

from kubefolio.claims import check_claims
from kubefolio.claims.results import parse_results
from kubefolio.measures import MEASURES, Measurement, load_catalogue, measure_all
from kubefolio.measures.applications import VERSION
from kubefolio.measures.direction import find_direction
from kubefolio.measures.named_kinds import build_measures
from tests.claims.test_places import FLEET, MEASURED, as_claim, as_row, as_target, judge
from tests.engines.sites import SmallSite
from tests.scenarios import scenario

in_every_target = pytest.mark.parametrize("place", [as_target, as_row])
OWN_FILE = """
power: {query: sum(watts), price: 0.3 EUR}
availability: [{id: shop, title: Shop, query: min(up), down: It doesn't answer.}]
measures:
  - {id: shop.errors, title: Errors, definition: Errors., query: sum(errors), unit: ratio}
  - {id: traffic.success_rate, title: Mine, definition: Mine., query: sum(mine), unit: ratio}
  - {id: storage.latency, title: Mine, definition: Mine., query: sum(mine), unit: ratio}
"""
BAD_NEWS = """
    alerts.firing applications.degraded applications.internet applications.out_of_sync backups.longest_gap
    backups.recovery_point cpu.requested cpu.requested_share cpu.usage cpu.used databases.recovery_point
    databases.replication_lag delivery.failure_rate delivery.lead_time delivery.recovery_time dependencies.circles
    disk.usage failure.applications_down failure.critical_nodes failure.critical_zones gitops.strays gitops.unmanaged
    memory.requested memory.requested_share memory.usage memory.used pods.failed pods.pending pods.restarts
    pods.startup_time prometheus.query_time restarts.24h restores.age restores.duration storage.latency
    traffic.response_time upgrades.with_outage
"""
"""The measures that get worse as they rise."""


def judge_value(place, measure, target, value):
    return judge(place, measure.id, target, {measure.id: Measurement(measure, value, ())})


def test_every_built_in_measure_has_a_direction():
    measures = (*MEASURES, VERSION, *build_measures("widgets.example.org", scenario("healthy")))
    undecided = [measure.id for measure in measures if not find_direction(measure)]
    assert not undecided, "add these to measures/direction.py"


@in_every_target
def test_a_worse_value_never_meets_a_bare_target(place):
    for measure in MEASURES:
        if measure.unit == "text":
            continue
        target, values = ("95 %", [0, 0.94, 0.95, 0.96, 1]) if measure.unit == "ratio" else ("5", [0, 4, 5, 6, 900])
        best_first = values if measure.id in BAD_NEWS.split() else reversed(values)
        outcomes = [judge_value(place, measure, target, value).outcome for value in best_first]
        assert outcomes == ["holds", "holds", "holds", "fails", "fails"], measure.id


@in_every_target
@pytest.mark.parametrize(
    ("measure", "target", "expect"),
    [
        ("applications.degraded", "0", "<= 0"),
        ("applications.degraded/applications.active", "1", "<= 1"),
        ("applications.healthy/applications.active", "1", ">= 1"),
        ("pods.restarts@web", "3", "<= 3"),
        ("probes.availability.365d@web", "99,9 %", ">= 99.9 %"),
        ("api.error_budget.90d", "10 min", ">= 10 min"),
        ("traffic.response_time", "300ms", "<= 300ms"),
        ("delivery.failure_rate", "5%", "<= 5%"),
        ("backups.longest_gap", "1h30m", "<= 1h30m"),
        ("memory.used", "90 GiB", "<= 90 GiB"),
        ("cluster.version", "1.34", ">= 1.34"),
        ("version@web", "2.1", ">= 2.1"),
        ("pods.restarts", "3+", ">= 3"),
        ("pods.restarts", "= 3", "== 3"),
    ],
)
def test_a_target_takes_the_direction_of_its_family_and_keeps_an_operator(place, measure, target, expect):
    assert judge(place, measure, target, MEASURED).claim.expect == expect


@in_every_target
def test_the_direction_holds_for_one_cluster_and_for_a_sum(place):
    assert [judge(place, name, "2", FLEET).claim.expect for name in ("lab/pods.failed", "pods.failed")] == ["<= 2"] * 2


def test_a_bare_number_in_a_claim_is_exact():
    measure = MEASURED["pods.restarts"].measure
    assert [judge_value(as_claim, measure, "3", value).outcome for value in (2, 3, 4)] == ["fails", "holds", "fails"]


def test_a_row_takes_its_unit_from_the_heading_and_its_direction_from_the_measure():
    table = "| What | Target (%) | Value |\n|-|-|-|\n| Disk | 90 | [1](result:disk.usage) |"
    measured = {"disk.usage": Measurement(MEASURED["disk.usage"].measure, 0.97, ())}
    (verdict,) = check_claims(parse_results(table, "a.md"), measured)
    assert (verdict.claim.expect, verdict.outcome) == ("<= 90 %", "fails")


@pytest.fixture
def own(tmp_path):
    (tmp_path / "measures.yml").write_text(OWN_FILE)
    return measure_all(scenario("healthy"), load_catalogue(str(tmp_path / "measures.yml")))


@in_every_target
@pytest.mark.parametrize("name", ["shop.errors", "traffic.success_rate", "storage.latency"])
def test_an_owners_measure_needs_an_operator_even_with_a_built_in_name(place, name, own):
    for value in (0, 0.99, 1):
        verdict = judge_value(place, own[name].measure, "99 %", value)
        assert verdict.outcome == "cannot-tell"
        assert 'Write ">= 99 %" or "<= 99 %"' in verdict.claim.remark
    assert judge_value(place, own[name].measure, "<= 99 %", 0).outcome == "holds"


@in_every_target
def test_an_owners_availability_is_a_minimum_and_power_a_maximum(place, own):
    assert judge(place, "shop.availability.30d", "99 %", own).claim.expect == ">= 99 %"
    for name in ("power.usage", "power.energy.30d", "power.cost.30d"):
        assert judge(place, name, "80", own).claim.expect == "<= 80"
    namesake = replace(own["shop.errors"].measure, id="power.usage", unit="count")
    assert judge_value(place, namesake, "80", 1).outcome == "cannot-tell"


@pytest.mark.slow
def test_a_target_without_a_direction_gets_advice_and_stops_no_build(tmp_path):
    site = SmallSite(tmp_path)
    site.configure(
        measures="measures.yml", portfolio={"name": "Ana", "targets": [{"measure": "my.nodes", "target": 1}]}
    )
    site.write("measures.yml", "computed: [{id: my.nodes, title: Mine, definition: Mine., value: length(nodes)}]")
    table = "| What | Target | Value |\n|---|---|---|\n| Machines | 2 | [x](result:my.nodes) |"
    site.write("docs/index.md", f'# Home\n\n{table}\n\n{{{{ portfolio("targets") }}}}\n')
    promises = [
        {"what": "Mine.", "measure": "my.nodes", "target": "3"},
        {"what": "Few restarts.", "measure": "pods.restarts", "target": "1000000"},
    ]
    site.write("docs/incidents/2026-11-08.md", f"---\ntitle: Night\npromises: {json.dumps(promises)}\n---\n")
    command = [sys.executable, "-m", "mkdocs", "build", "--strict"]
    by_mkdocs = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert by_mkdocs.returncode == 0, by_mkdocs.stderr
    for output in (by_mkdocs.stderr, site.succeed("build"), site.succeed("check")):
        for number in "123":
            assert f'Write ">= {number}" or "<= {number}"' in " ".join(output.split())
    assert {claim["verdict"] for claim in json.loads(site.read("site/evidence.json"))["claims"]} == {"cannot-tell"}
    assert unescape(site.read("site/index.html")).count("Can't tell") == 2
    incident = unescape(site.read("site/incidents/2026-11-08/index.html"))
    assert (incident.count("Can't tell"), incident.count("Done")) == (1, 1)
