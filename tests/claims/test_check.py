"""Verdicts of claims: true, false, undecidable."""

from __future__ import annotations

from datetime import UTC, datetime

import msgspec
import pytest

from kubefolio.claims import ClaimResult, check_claims, parse_ledger
from kubefolio.claims.check import describe, find_other_numbers
from kubefolio.claims.results import parse_results
from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.factset import FactSet
from kubefolio.measures import measure_all
from kubefolio.support.errors import LedgerError
from tests.scenarios import LEDGER, scenario, without


def verdicts(facts: FactSet) -> dict[str, ClaimResult]:
    return {one.claim.id: one for one in check_claims(LEDGER, measure_all(facts))}


def check_one(text: str, facts: FactSet) -> ClaimResult:
    return check_claims(parse_ledger(text, "claims.yml"), measure_all(facts))[0]


def test_healthy_scenario_has_every_outcome() -> None:
    outcomes = {name: verdict.outcome for name, verdict in verdicts(scenario("healthy")).items()}
    assert outcomes == {
        "nodes": "holds",
        "applications": "fails",
        "version": "holds",
        "share": "holds",
        "probes": "fails",
        "intrusions": "stated",
    }


def test_only_a_failing_claim_of_severity_fail_stops_a_build() -> None:
    assert [name for name, one in verdicts(scenario("healthy")).items() if one.stops] == ["probes"]


def test_claims_never_fail_without_data() -> None:
    outcomes = {verdict.outcome for verdict in verdicts(scenario("missing")).values()}
    assert outcomes == {"cannot-tell", "stated"}
    assert verdicts(scenario("missing"))["nodes"].reason == "the source did not answer"


def test_forbidden_resource_is_undecidable_and_absent_one_is_zero() -> None:
    assert verdicts(without(scenario("healthy"), "nodes"))["nodes"].outcome == "cannot-tell"
    assert verdicts(scenario("empty"))["nodes"].outcome == "fails"


def test_fallback_snapshot_never_fails_a_claim() -> None:
    facts = scenario("healthy")
    old = msgspec.structs.replace(facts.nodes.origin, from_snapshot=True, failure=Missing("timed out"))
    three = msgspec.structs.replace(facts, nodes=Reading(facts.nodes.value, old))
    two = msgspec.structs.replace(facts, nodes=Reading(facts.nodes.known[:2], old))
    assert verdicts(three)["nodes"].outcome == "holds"
    assert verdicts(two)["nodes"].outcome == "cannot-tell"
    assert "the last snapshot" in verdicts(two)["nodes"].reason


def test_window_selects_the_matching_measure() -> None:
    taken = verdicts(scenario("healthy"))["probes"].taken
    assert taken
    assert taken.measure.id == "probes.availability.30d"


@pytest.mark.parametrize(
    ("measure", "expect", "words"),
    [
        ("node.total", "3", "Did you mean 'nodes.total'"),
        ("xyzzy", "3", "unknown measure 'xyzzy'"),
        ("nodes.total", "contains x", "is for text"),
        ("gitops.share", "'>= 99'", "Write 99 %"),
    ],
)
def test_invalid_claim_is_a_ledger_error(measure: str, expect: str, words: str) -> None:
    with pytest.raises(LedgerError, match=rf"^claims\.yml:1: .*{words}"):
        check_one(f"- {{id: a, says: b, measure: {measure}, expect: {expect}}}", scenario("healthy"))


def test_window_of_a_measure_of_one_moment_is_an_error_of_the_ledger() -> None:
    with pytest.raises(LedgerError, match=r"'nodes\.total' has no time window\. Remove 'window'"):
        check_one("- {id: a, says: b, measure: nodes.total, window: 30d, expect: 3}", scenario("healthy"))


def test_log_line_has_expected_and_measured_value() -> None:
    lines = {name: describe(one) for name, one in verdicts(scenario("healthy")).items()}
    assert lines["probes"] == ("claim 'probes' failed: expected >= 99.9 %, found 99.86% (probes.availability.30d)")
    assert lines["nodes"].endswith("passed: expected == 3, found 3 (nodes.total)")
    assert "is stated: nothing" in lines["intrusions"]
    assert "couldn't be checked: the source did not answer" in describe(verdicts(scenario("missing"))["nodes"])


def test_page_text_that_contradicts_the_ledger_is_reported() -> None:
    claim = LEDGER.claims[1]
    assert find_other_numbers("30+ services", claim) == ()
    assert find_other_numbers("40+ services on 3 nodes", claim) == ("40", "3")


def test_verdict_has_the_time_of_its_oldest_fact() -> None:
    taken = verdicts(scenario("healthy"))["share"].taken
    assert taken
    assert taken.observed_at == datetime(2026, 11, 2, 9, 30, tzinfo=UTC)


def test_missed_row_stays_missed_while_its_source_is_down() -> None:
    facts = scenario("healthy")
    old = msgspec.structs.replace(facts.nodes.origin, from_snapshot=True, failure=Missing("timed out"))
    two = msgspec.structs.replace(facts, nodes=Reading(facts.nodes.known[:2], old))
    table = "| What | Target | Value |\n|-|-|-|\n| Nodes | >= 3 | [3](result:nodes.total) |\n"
    (verdict,) = check_claims(parse_results(table, "docs/a.md"), measure_all(two))
    assert (verdict.outcome, verdict.stops) == ("fails", False)
