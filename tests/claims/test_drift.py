"""Forty changes to a cluster each fail one of ten claims; unreachable sources never do.

The claims are true of the built-in example; each drift changes what was read, as the cluster, its repository or its
metrics would change it.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Callable
from datetime import timedelta
from functools import cache
from pathlib import Path
from typing import Any

import msgspec
import pytest
from click.testing import CliRunner

from kubefolio.claims import ClaimResult, check_claims, parse_ledger
from kubefolio.cli import main
from kubefolio.collect.read import read_example
from kubefolio.facts.base import Missing, Reading, SourceName, Untrusted
from kubefolio.facts.factset import FactSet, fields_of, readings
from kubefolio.facts.metrics import Point
from kubefolio.facts.past.history import NO_HISTORY
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.facts.uptime import DAY_MIN, Span, Uptime, minute_of
from kubefolio.measures import CATALOGUE, MEASURES, Measurement, measure_all, measure_on_demand

CLAIMS = """\
- {id: nodes, says: a 3-node cluster, measure: nodes.total, expect: == 3}
- {id: quorum, says: no loss is tolerated, measure: etcd.failures_tolerated, expect: == 0}
- {id: applications, says: 30+ applications, measure: applications.healthy, expect: '>= 30'}
- {id: kubernetes, says: Kubernetes 1.34 or 1.35, measure: cluster.version, expect: '>= 1.34, < 1.36'}
- {id: talos, says: Talos 1.13, measure: nodes.os, expect: ~ 1.13}
- {id: gitops, says: 97 % are in Git, measure: gitops.share, expect: '>= 97 %'}
- {id: api, says: 99.9 % uptime, measure: api.availability, window: 30d, expect: '>= 99.9 %'}
- {id: probes, says: 99.5 % uptime, measure: probes.availability, window: 30d, expect: '>= 99.5 %'}
- {id: restarts, says: few restarts, measure: restarts, window: 24h, expect: <= 250}
- {id: memory, says: three machines of 32 GB, measure: memory.capacity, expect: == 96 GiB, tolerance: 4 %}
"""

Drift = Callable[[FactSet], FactSet]
replace = msgspec.structs.replace
example = cache(read_example)


def with_items(facts: FactSet, field: str, items: tuple[Any, ...]) -> FactSet:
    return replace(facts, **{field: Reading(items, getattr(facts, field).origin)})


def nodes(change: Callable[[tuple[Any, ...]], tuple[Any, ...]]) -> Drift:
    return lambda facts: with_items(facts, "nodes", change(facts.nodes.known))


def each_node(only: int | None = None, **fields: object) -> Drift:
    return nodes(lambda all_: tuple(replace(n, **fields) if only in (None, i) else n for i, n in enumerate(all_)))


def more_nodes(count: int, **fields: object) -> Drift:
    return nodes(lambda all_: (*all_, *(replace(all_[-1], name=Untrusted(f"new-{i}"), **fields) for i in range(count))))


def memory(node_bytes: int, only: int | None = None) -> Drift:
    def change(all_: tuple[Any, ...]) -> tuple[Any, ...]:
        return tuple(
            replace(n, capacity=replace(n.capacity, memory_bytes=node_bytes)) if only in (None, i) else n
            for i, n in enumerate(all_)
        )

    return nodes(change)


def members(count: int) -> Drift:
    control_plane = (Untrusted("control-plane"),)
    return more_nodes(count, roles=control_plane)


def etcd_pods(count: int) -> Drift:
    def change(facts: FactSet) -> FactSet:
        pod = replace(facts.pods.known[0], namespace=Untrusted("kube-system"), component=Untrusted("etcd"))
        return with_items(
            facts,
            "pods",
            (
                *facts.pods.known,
                *(replace(pod, name=Untrusted(f"etcd-{i}"), node=Untrusted(f"server-{i}")) for i in range(count)),
            ),
        )

    return change


def applications(**fields: object) -> Drift:
    def change(facts: FactSet) -> FactSet:
        items = facts.argocd_applications.known
        return with_items(facts, "argocd_applications", tuple(replace(one, **fields) for one in items))

    return change


def some_applications(count: int, health: str) -> Drift:
    def change(facts: FactSet) -> FactSet:
        items = facts.argocd_applications.known
        worse = tuple(replace(one, health=Untrusted(health)) for one in items[:count])
        return with_items(facts, "argocd_applications", (*worse, *items[count:]))

    return change


def version(text: str) -> Drift:
    return lambda facts: with_items(facts, "version", (replace(facts.version.known[0], git_version=Untrusted(text)),))


def by_hand(field: str, count: int) -> Drift:
    def change(facts: FactSet) -> FactSet:
        items = getattr(facts, field).known
        nobody = replace(items[0].tracking, argocd_id=Untrusted(""))
        made = tuple(replace(items[0], name=Untrusted(f"by-hand-{i}"), tracking=nobody) for i in range(count))
        return with_items(facts, field, (*items, *made))

    return change


def forgotten(facts: FactSet) -> FactSet:
    items = facts.argocd_applications.known
    return with_items(facts, "argocd_applications", tuple(one for one in items if one.name != "kube-prometheus-stack"))


def answer(name: str, value: float) -> Drift:
    asked = next(one.query.id for one in MEASURES if one.id == name and one.query)

    def change(facts: FactSet) -> FactSet:
        assert asked in {one.id for one in facts.queries.known}
        results = tuple(_answer(one, value) if one.id == asked else one for one in facts.queries.known)
        return with_items(facts, "queries", results)

    return change


def uptime(objective: str, share: float, days: int = 30, age_days: int = 400) -> Drift:
    query = CATALOGUE.by_id[f"{objective}.uptime"]

    def change(facts: FactSet) -> FactSet:
        end = minute_of(facts.observed_at)
        spans = (Span(end - days * DAY_MIN, end, share),)
        minutes = Uptime(facts.observed_at, spans, watched_since=end - age_days * DAY_MIN)
        others = (result for result in facts.queries.known if result.id != query.id)
        return with_items(facts, "queries", (*others, replace(query.answered(()), uptime=minutes)))

    return change


def _answer(result: Any, value: float) -> Any:  # one of many kinds of results
    points = (Point(result.known[0].points[-1].at, value),)
    return replace(result, series=(replace(result.known[0], points=points),))


DRIFTS: dict[str, tuple[Drift, ...]] = {
    "nodes": (more_nodes(1), more_nodes(2), nodes(lambda all_: all_[:2]), nodes(lambda _all: ())),
    "quorum": (members(2), members(4), etcd_pods(3), etcd_pods(5)),
    "applications": (
        some_applications(6, "Degraded"),
        some_applications(20, "Missing"),
        applications(health=Untrusted("Degraded")),
    ),
    "kubernetes": (version("v1.33.9"), version("v1.36.0"), version("v1.36.0-rc.1"), version("v2.0.0+k3s1")),
    "talos": (
        each_node(os_image=Untrusted("Talos (v1.14.0)")),
        each_node(os_image=Untrusted("Talos (v1.12.9)")),
        each_node(1, os_image=Untrusted("Talos (v1.14.1)")),
        each_node(os_image=Untrusted("Debian GNU/Linux 13.2")),
    ),
    "gitops": (by_hand("deployments", 1), by_hand("deployments", 30), by_hand("stateful_sets", 2), forgotten),
    "api": tuple(uptime("api", value) for value in (0.9989, 0.995, 0.5, 0.0)),
    "probes": tuple(uptime("probes", value) for value in (0.9949, 0.99, 0.9, 0.0)),
    "restarts": tuple(answer("restarts.24h", value) for value in (251.0, 300.5, 9000.0, 250.0001)),
    "memory": (
        memory(16 * 1024**3),
        memory(64 * 1024**3),
        memory(16 * 1024**3, 1),
        nodes(lambda all_: all_[:2]),
    ),
}
EVERY_DRIFT = [(claim, number) for claim, drifts in DRIFTS.items() for number in range(len(drifts))]


def check(facts: FactSet) -> dict[str, ClaimResult]:
    verdicts = check_claims(parse_ledger(CLAIMS, "claims.yml"), measure_on_demand(facts, CATALOGUE, NO_HISTORY))
    return {one.claim.id: one for one in verdicts}


def test_all_claims_hold_before_the_drift() -> None:
    assert {name: one.outcome for name, one in check(example()).items()} == dict.fromkeys(DRIFTS, "holds")


@pytest.mark.parametrize(("claim", "number"), EVERY_DRIFT)
def test_each_drift_fails_its_claim(claim: str, number: int) -> None:
    assert check(DRIFTS[claim][number](example()))[claim].outcome == "fails"


def everything_drifted() -> FactSet:
    facts = example()
    for name in ("nodes", "applications", "kubernetes", "api", "probes", "restarts"):
        facts = DRIFTS[name][0](facts)
    return facts


@pytest.mark.parametrize("field", [name for name, _ in readings(FactSet())])
@pytest.mark.slow
def test_unreadable_resource_never_fails_a_claim(field: str) -> None:
    facts = example()
    gone = Reading(Missing("it did not answer"), getattr(facts, field).origin)
    outcomes = {name: one.outcome for name, one in check(replace(facts, **{field: gone})).items()}
    assert "fails" not in outcomes.values(), outcomes


@pytest.mark.parametrize("source", ["kubernetes", "gitops", "prometheus"])
@pytest.mark.parametrize("cause", ["failed", "forbidden", "not-configured", "not-reported", "undecidable"])
def test_failed_source_never_fails_a_claim(source: SourceName, cause: Any) -> None:  # a Cause
    facts = everything_drifted()
    origin = next(reading.origin for _, reading in readings(facts) if reading.origin.source == source)
    gone = dict.fromkeys(fields_of(source), Reading(Missing("it did not answer", cause), origin))
    verdicts = check(replace(facts, **gone))
    of_source = [one for one in verdicts.values() if source in {origin.source for origin in one.origins}]
    assert {one.outcome for one in of_source} <= {"cannot-tell"}
    assert all(one.reason == "it did not answer" for one in of_source)


def test_query_result_from_a_snapshot_never_fails_a_claim() -> None:
    facts = everything_drifted()
    old = tuple(replace(one, from_snapshot=True) for one in facts.queries.known)
    verdicts = check(with_items(facts, "queries", old))
    assert [verdicts[name].outcome for name in ("api", "probes", "restarts")] == ["cannot-tell"] * 3
    assert verdicts["nodes"].outcome == "fails"


def test_query_result_with_a_warning_never_fails_a_claim() -> None:
    facts = everything_drifted()
    warned = tuple(replace(one, warnings=(Untrusted("partial response"),)) for one in facts.queries.known)
    assert check(with_items(facts, "queries", warned))["api"].outcome == "cannot-tell"


@pytest.mark.parametrize(
    ("name", "value", "expect", "outcome"),
    [
        ("traffic.requests", 119_000, "> 1000", "holds"),
        ("traffic.requests", 119_000, "<= 1000", "fails"),
        ("traffic.requests", 119_000, "> 200000", "cannot-tell"),
        ("traffic.requests", 119_000, "< 200000", "cannot-tell"),
        ("traffic.requests", 119_000, "> 1000, < 200000", "cannot-tell"),
        ("traffic.requests", 119_000, ">= 119000", "cannot-tell"),  # it may be 118,500
        ("restarts.24h", 1, "== 0", "fails"),
        ("restarts.24h", 0, "== 0", "cannot-tell"),
        ("crowdsec.detections", 3, ">= 3", "holds"),
        ("traffic.response_time", 3, "> 1", "cannot-tell"),
    ],
)
def test_a_count_over_a_part_of_its_window_is_a_lower_bound(name, value, expect, outcome):
    taken = Measurement(measure_all(example())[name].measure, value, (), covered=timedelta(hours=5))
    ledger = parse_ledger(f"- {{id: a, says: b, measure: {name}, expect: '{expect}'}}", "claims.yml")
    assert check_claims(ledger, {name: taken})[0].outcome == outcome


@pytest.mark.parametrize(("days", "outcome"), [(12.0, "cannot-tell"), (29.6, "cannot-tell"), (29.8, "holds")])
def test_without_bounds_a_window_longer_than_the_data_is_undecidable(days: float, outcome: str) -> None:
    measured = measure_all(example())
    name = "api.availability.30d"
    short = {
        name: dataclasses.replace(measured[name], covered=timedelta(days=days), bounds=None),
        "x": measured["nodes.total"],
    }
    ledger = parse_ledger("- {id: a, says: b, measure: api.availability, window: 30d, expect: '>= 1 %'}", "claims.yml")
    (verdict,) = check_claims(ledger, short)
    assert verdict.outcome == outcome
    assert (f"{days} days" in verdict.reason) is (outcome != "holds")


@pytest.mark.parametrize(
    ("share", "expect", "outcome"),
    [
        (1.0, ">= 99.9 %", "cannot-tell"),
        (0.5, ">= 99.9 %", "fails"),
        (1.0, ">= 40 %", "holds"),
        (1.0, "> 60 %, < 61 %", "cannot-tell"),
        (1.0, "!= 50 %", "cannot-tell"),
    ],
)
def test_twelve_days_only_decide_what_the_other_days_cannot_change(share: float, expect: str, outcome: str) -> None:
    ledger = parse_ledger(f"- {{id: a, says: b, measure: api.availability.30d, expect: '{expect}'}}", "claims.yml")
    (verdict,) = check_claims(ledger, measure_all(uptime("api", share, days=12)(example())))
    assert verdict.outcome == outcome
    assert ("between 40% and 100%" in verdict.reason) is (outcome == "cannot-tell")


@pytest.mark.slow
@pytest.mark.parametrize("source", ["kubernetes", "gitops", "prometheus"])
@pytest.mark.parametrize("with_snapshot", [False, True], ids=["alone", "snapshot-behind"])
def test_check_never_fails_while_a_source_is_down(
    source: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, *, with_snapshot: bool
) -> None:
    """Unreachable sources, with a fallback whose facts would fail most claims."""
    monkeypatch.chdir(tmp_path)
    Path("claims.yml").write_text(CLAIMS, encoding="utf-8")
    Path("kubeconfig").write_text(KUBECONFIG, encoding="utf-8")
    write_snapshot(replace(everything_drifted(), example=False), Path("facts.json"))
    dead = {
        "kubernetes": ("--from", "dead"),
        "gitops": ("--from", "file:///gone"),
        "prometheus": ("--prometheus", "http://127.0.0.1:1"),
    }
    monkeypatch.setenv("KUBECONFIG", "kubeconfig")
    if with_snapshot:
        Path("mkdocs.yml").write_text("plugins: [{kubefolio: {snapshot: facts.json}}]\n", encoding="utf-8")
    result = CliRunner().invoke(main, ["check", *dead[source]])
    assert result.exit_code in (0, 3), result.output
    assert "expected" not in result.stdout


KUBECONFIG = """\
apiVersion: v1
kind: Config
clusters: [{name: dead, cluster: {server: "http://127.0.0.1:1"}}]
users: [{name: dead, user: {token: made-up}}]
contexts: [{name: dead, context: {cluster: dead, user: dead}}]
current-context: dead
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("share", "expect", "outcome"),
    [(1.0, "> 30 min", "cannot-tell"), (1.0, "> 0", "holds"), (1.0, "> 50 min", "fails"), (0.99, "> 0", "fails")],
)
def test_a_young_site_misses_no_error_budget_that_it_can_still_earn(share: float, expect: str, outcome: str) -> None:
    ledger = parse_ledger(f"- {{id: a, says: b, measure: api.error_budget.30d, expect: '{expect}'}}", "claims.yml")
    (verdict,) = check_claims(ledger, measure_all(uptime("api", share, days=6, age_days=6)(example())))
    assert verdict.outcome == outcome
