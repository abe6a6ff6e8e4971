"""Facts of a cluster of any size, from manifests, without a server."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from datetime import UTC, datetime, timedelta
from typing import Any

import msgspec

from benchmarks.world import Object, build_world, name_of
from kubefolio.facts.base import Missing, Origin, Reading, Untrusted
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import Point, Query, QueryResult, Series
from kubefolio.integrations import KINDS
from kubefolio.measures.queries import USE, WEEK_S
from kubefolio.sources.kubernetes.connections import connect_workloads

NOW = datetime(2026, 11, 20, 12, tzinfo=UTC)
CORE = ("", "apps", "batch", "autoscaling", "policy", "networking.k8s.io", "storage.k8s.io")
"""API groups on every server: unused kinds in them are empty, others are absent."""


def build_facts(applications: int) -> FactSet:
    """Return the facts of a cluster of this size, with a week of usage for each application."""
    return add_usage(read_objects(build_world(applications)), applications)


def add_usage(facts: FactSet, applications: int) -> FactSet:
    """Return the facts with a week of usage for each application."""
    answers = tuple(_answer(query, applications) for query in USE)
    queries = Reading(answers, Origin("prometheus", "/api/v1/query_range", NOW))
    return msgspec.structs.replace(facts, queries=queries)


def read_objects(world: Iterable[Object]) -> FactSet:
    """Return the facts of a cluster with these objects."""
    objects = defaultdict[tuple[str, str], list[Object]](list)
    for one in world:
        objects[_place(one)].append(one)
    return FactSet(**connect_workloads({kind.field: _read(kind, objects) for kind in KINDS}))


def _place(one: Object) -> tuple[str, str]:
    """Return an object's API group and kind."""
    return one["apiVersion"].rpartition("/")[0], one["kind"]


def _read(kind: Any, every: Mapping[tuple[str, str], list[Object]]) -> Reading[Any]:  # noqa: ANN401  # a row of KINDS
    origin = Origin("kubernetes", f"/{kind.resource}", NOW)
    objects = [one for group in kind.groups for one in every.get((group, kind.name), ())]
    if not objects and not set(kind.groups) & set(CORE):
        return Reading(Missing(f"the cluster does not serve {kind.resource}", "absent"), origin)
    wires = msgspec.json.decode(msgspec.json.encode(objects), type=list[kind.shape.wire])
    return Reading(tuple(kind.shape.parse_all(wires)), origin)


def _answer(query: Query, applications: int) -> QueryResult:
    series = tuple(_series(query, number) for number in range(applications))
    return QueryResult(query.id, query.promql, series, query.step_s, query.window_s, (), query.digest)


def _series(query: Query, number: int) -> Series:
    name = Untrusted(name_of(number))
    labels = {"namespace": name, "workload": name, "workload_type": Untrusted("deployment")}
    pairs = tuple(sorted((Untrusted(key), value) for key, value in labels.items()))
    return Series(pairs, tuple(_points(query, number)))


def _points(query: Query, number: int) -> Iterator[Point]:
    for step in range(WEEK_S // query.step_s + 1):
        wave = math.sin(number + step / 6) + math.sin(number * step)
        yield Point(NOW - timedelta(seconds=WEEK_S - step * query.step_s), round(2 + wave, 6))
