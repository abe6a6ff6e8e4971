"""Resource usage of applications: the sum of their workloads."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

import msgspec

from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.cluster import PodUsage
from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import Point, QueryResult, Series
from kubefolio.measures.promql import BY_ID
from kubefolio.measures.queries import STEP_OF_USE_S, WORKLOAD
from kubefolio.model.applications import list_with_apart
from kubefolio.rendering.components.usage import USES, Use
from kubefolio.rendering.pages.base import PageData
from tests.scenarios import scenario, without
from tests.scenarios.moments import NOW
from tests.scenarios.objects import U, application, found, managed, owned_by, pod, workload

Row = tuple[tuple[str, str, str], Sequence[float | None]]


def facts(*rows: Row, query: str = "workload.cpu") -> FactSet:
    """Return facts with two applications and these series."""
    asked = BY_ID[query]
    series = tuple(Series(tuple(zip(map(U, WORKLOAD), map(U, names), strict=True)), points(*line)) for names, line in rows)  # fmt: skip # noqa: E501
    answer = QueryResult(asked.id, asked.promql, series, asked.step_s, asked.window_s, ())
    return msgspec.structs.replace(
        scenario("healthy"),
        argocd_applications=found(shop(), application("blog", [managed("CronJob", "web", "blog")])),
        deployments=found(workload("Deployment", "web", "shop", "a"), workload("Deployment", "web", "cart", "a")),
        cron_jobs=found(workload("CronJob", "web", "blog", "a")),
        queries=Reading((answer,), scenario("healthy").queries.origin),
    )


def shop() -> GitopsApplication:
    return application("shop", [managed("Deployment", "web", "shop"), managed("Deployment", "web", "cart")])


def points(*values: float | None) -> tuple[Point, ...]:
    return tuple(
        Point(NOW + timedelta(seconds=STEP_OF_USE_S * place), value)
        for place, value in enumerate(values)
        if value is not None
    )


def used(world: FactSet, name: str) -> tuple[Use, ...]:
    one = next(one for one in list_with_apart(world) if one.name == name)
    return PageData(world).usage[one]


def test_usage_of_an_applications_workloads_is_summed() -> None:
    world = facts(
        (("web", "shop", "deployment"), (1, 2, None)),
        (("web", "cart", "deployment"), (10, None, 30)),
        (("web", "other", "deployment"), (100, 100, 100)),
    )
    cpu = used(world, "shop")[0]
    assert cpu.points == points(11, 2, 30)
    assert cpu.last == "30\u00a0CPU"


def test_usage_of_jobs_counts_for_their_cron_job() -> None:
    assert used(facts((("web", "blog", "job"), (1, 2))), "blog")[0].points == points(1, 2)


def test_workloads_of_different_kinds_are_not_mixed() -> None:
    cpu = used(facts((("web", "shop", "statefulset"), (1,))), "shop")[0]
    assert cpu.points == Missing("Prometheus has no series of its workloads", "absent")


def test_a_failed_query_is_missing_for_every_application() -> None:
    uses = used(facts((("web", "shop", "deployment"), (1,))), "shop")
    assert [use.title for use in uses] == [title for _, title, _ in USES]
    reason = Missing("this snapshot doesn't have this query", "not-reported")
    assert [use.points for use in uses[1:]] == [reason] * 2


def test_unread_workloads_are_not_shown_as_none() -> None:
    world = without(facts((("web", "shop", "deployment"), (1,))), "deployments")
    assert used(world, "shop")[0].points == Missing("the test took it away", "forbidden")


def test_an_application_without_workloads_has_no_usage() -> None:
    world = facts((("web", "shop", "deployment"), (1,)))
    world = msgspec.structs.replace(world, argocd_applications=found(application("empty", [])))
    assert used(world, "empty")[0].points == Missing("none of its objects is a workload", "not-reported")


def test_without_prometheus_usage_comes_from_the_metrics_api() -> None:
    named = ("shop-a", "shop-b")
    world = msgspec.structs.replace(
        facts(),
        queries=FactSet().queries,
        pods=found(*(pod(name, owner=owned_by("ReplicaSet", "shop-1a2b3c")) for name in named)),
        pod_usage=found(*(PodUsage(U("web"), U(name), 0.2, 1024) for name in named)),
    )
    cpu, memory, restarts = used(world, "shop")
    assert (cpu.last, memory.last) == ("0.4\N{NO-BREAK SPACE}CPU", "2\N{NO-BREAK SPACE}KiB")
    assert isinstance(cpu.drawing, Missing)
    assert restarts.points == FactSet().queries.value
