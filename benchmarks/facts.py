"""Facts of a cluster of any size, from manifests, without a server."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from datetime import UTC, datetime, timedelta
from typing import Any

import msgspec

from benchmarks.application import Layout
from benchmarks.manifests import NOW_S, Object
from benchmarks.world import build_world
from kubefolio.facts.base import Missing, Origin, Reading, Untrusted
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import Point, Query, QueryResult, Series
from kubefolio.integrations import KINDS
from kubefolio.measures.queries import USE, WEEK_S
from kubefolio.sources.kubernetes.connections import connect_workloads

NOW = datetime.fromtimestamp(NOW_S, UTC)
CORE = ("", "apps", "batch", "autoscaling", "policy", "networking.k8s.io", "storage.k8s.io")
"""API groups on every server: unused kinds in them are empty, others are absent."""


def build_facts(applications: int, layout: Layout = "mixed") -> FactSet:
    """Return the facts of a cluster of this size, with a week of usage for each Deployment."""
    facts = read_objects(build_world(applications, layout))
    answers = tuple(_answer(query, facts) for query in USE)
    queries = Reading(answers, Origin("prometheus", "/api/v1/query_range", NOW))
    return msgspec.structs.replace(facts, queries=queries)


def read_objects(world: Iterable[Object], now: datetime = NOW) -> FactSet:
    """Return the facts of a cluster with these objects."""
    objects = defaultdict[tuple[str, str], list[Object]](list)
    for one in world:
        objects[_place(one)].append(one)
    return FactSet(**connect_workloads({kind.field: _read(kind, objects, now) for kind in KINDS}))


def _place(one: Object) -> tuple[str, str]:
    """Return an object's API group and kind."""
    return one["apiVersion"].rpartition("/")[0], one["kind"]


def _read(kind: Any, every: Mapping[tuple[str, str], list[Object]], now: datetime) -> Reading[Any]:  # noqa: ANN401  # a row of KINDS
    origin = Origin("kubernetes", f"/{kind.resource}", now)
    objects = [one for group in kind.groups for one in every.get((group, kind.name), ())]
    if not objects and not set(kind.groups) & set(CORE):
        return Reading(Missing(f"the cluster does not serve {kind.resource}", "absent"), origin)
    wires = msgspec.json.decode(msgspec.json.encode(objects), type=list[kind.shape.wire])
    return Reading(tuple(kind.keep(kind.shape.parse_all(wires))), origin)


def _answer(query: Query, facts: FactSet) -> QueryResult:
    series = tuple(
        _series(query, number, one.namespace, one.name) for number, one in enumerate(facts.deployments.known)
    )
    return QueryResult(query.id, query.promql, series, query.step_s, query.window_s, (), query.digest)


def _series(query: Query, number: int, namespace: str, name: str) -> Series:
    labels = {"namespace": namespace, "workload": name, "workload_type": "deployment"}
    pairs = tuple((Untrusted(key), Untrusted(value)) for key, value in labels.items())
    return Series(pairs, tuple(_points(query, number)))


def _points(query: Query, number: int) -> Iterator[Point]:
    for step in range(WEEK_S // query.step_s + 1):
        wave = math.sin(number + step / 6) + math.sin(number * step)
        yield Point(NOW - timedelta(seconds=WEEK_S - step * query.step_s), round(2 + wave, 6))
