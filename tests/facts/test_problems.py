"""Lists of failed readings."""

from __future__ import annotations

import msgspec

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.problems import failed_sources, list_problems, sum_up_problems
from kubefolio.support.language import Message
from tests.scenarios import scenario, without
from tests.scenarios.objects import missing


def test_healthy_scenario_has_no_problem() -> None:
    assert list_problems(scenario("healthy")) == ()


def test_absent_forbidden_and_unconfigured_resources_are_not_problems() -> None:
    assert list_problems(FactSet()) == ()
    assert list_problems(scenario("forbidden")) == ()
    assert list_problems(without(scenario("healthy"), "nodes", cause="absent")) == ()


def test_a_common_cause_is_reported_once() -> None:
    assert list_problems(scenario("missing")) == ("the source did not answer",)


def test_each_failure_is_reported() -> None:
    facts = msgspec.structs.replace(scenario("healthy"), pods=missing("pods: 500"), nodes=missing("nodes: 500"))
    assert list_problems(facts) == ("nodes: 500", "pods: 500")


def test_fallback_is_reported_with_the_failure_it_replaces() -> None:
    pods = scenario("healthy").pods
    origin = msgspec.structs.replace(pods.origin, from_snapshot=True, failure=Missing("kubernetes: pods: timed out"))
    facts = msgspec.structs.replace(scenario("healthy"), pods=msgspec.structs.replace(pods, origin=origin))
    assert list_problems(facts) == ("kubernetes: pods: timed out. Using the last snapshot",)


def test_kinds_that_fail_for_one_reason_share_a_line():
    def failed(kind, reason):
        return missing(Message("kubernetes: {kind}: {reason}", kind=kind, reason=reason))

    facts = msgspec.structs.replace(
        scenario("healthy"),
        nodes=failed("nodes", "HTTP 500"),
        pods=failed("pods", "HTTP 500"),
        services=failed("services", "timed out"),
    )
    assert sum_up_problems(facts) == ["kubernetes: nodes: HTTP 500 (and 1 more)", "kubernetes: services: timed out"]


def test_queries_are_summed_up_whatever_their_ids_contain():
    queries = scenario("healthy").queries
    timed_out = msgspec.structs.replace(queries.known[0], series=Missing("timed out", "failed"))
    results = tuple(msgspec.structs.replace(timed_out, id=name) for name in ("disk: free", "disk: used"))
    facts = msgspec.structs.replace(scenario("healthy"), queries=msgspec.structs.replace(queries, value=results))
    assert sum_up_problems(facts) == ["prometheus: query disk: free: timed out (and 1 more)"]


def test_failed_query_is_reported() -> None:
    queries = scenario("healthy").queries
    failed = msgspec.structs.replace(queries.known[0], series=Missing("timed out", "failed"))
    unknown = msgspec.structs.replace(queries.known[1], series=Missing("no such series", "absent"))
    facts = msgspec.structs.replace(
        scenario("healthy"), queries=msgspec.structs.replace(queries, value=(failed, unknown))
    )
    assert list_problems(facts) == (f"prometheus: query {failed.id}: timed out",)


def test_source_failed_if_all_its_readings_did() -> None:
    assert failed_sources(FactSet()) == ()
    assert failed_sources(scenario("healthy")) == ()
    assert failed_sources(scenario("missing")) == ("kubernetes", "gitops", "prometheus")
    assert failed_sources(msgspec.structs.replace(scenario("healthy"), pods=missing("pods: 500"))) == ()


def test_query_from_a_snapshot_is_reported() -> None:
    queries = scenario("healthy").queries
    recorded = msgspec.structs.replace(queries.known[0], from_snapshot=True)
    facts = msgspec.structs.replace(scenario("healthy"), queries=msgspec.structs.replace(queries, value=(recorded,)))
    assert list_problems(facts) == (f"prometheus: query {recorded.id}: it failed, so this is from the last snapshot",)
