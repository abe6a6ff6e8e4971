"""Scenarios: small clusters as FactSets. Each bug gets one first."""

from __future__ import annotations

from datetime import timedelta
from functools import cache
from pathlib import Path
from typing import Any

import msgspec
import pytest

from kubefolio.claims import parse_ledger
from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.cluster import ServerVersion
from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.factset import FactSet, readings
from kubefolio.facts.past.history import History, State
from kubefolio.model.applications import Application, list_with_apart
from kubefolio.rendering.components.notice import PageOptions
from tests.scenarios.healthy import build_healthy
from tests.scenarios.hostile import build_hostile, build_hostile_reasons
from tests.scenarios.moments import BUILD, NOW
from tests.scenarios.objects import U, application, found, managed, missing, workload

DOWN = {f"{NOW - timedelta(days=day):%Y-%m-%d}": 0 for day in range(5)}
PAST = History(
    (
        State(
            NOW - timedelta(days=4),
            versions={"Kubernetes": "v1.34.5"},
            measures={"nodes.total": 2, "gitops.share": 0.5},
        ),
        State(
            NOW - timedelta(days=3),
            versions={"Kubernetes": "v1.34.6"},
            measures={"nodes.total": 3, "gitops.share": 0.5},
            down=DOWN,
        ),
    )
)
"""Two recorded states, with an upgrade without downtime."""
SITE = PageOptions(now=BUILD, past=PAST)
"""The public site, built five minutes after the facts were collected."""

LEDGER = parse_ledger((Path(__file__).parent / "claims.yml").read_text("utf-8"), "claims.yml")
"""Claims about the healthy scenario, with each kind of expectation and verdict."""

FORBIDDEN = ("pods", "daemon_sets", "ingresses", "argocd_applications", "volume_claims", "custom_resource_definitions")
"""Forbidden resources in the scenario `forbidden`."""


def build_empty() -> FactSet:
    """Return the facts of an empty cluster; an API server always has a version."""
    changes = {name: Reading((), reading.origin) for name, reading in readings(build_healthy())}
    changes["version"] = found(ServerVersion(U("v1.34.6")), locator="/version")
    return msgspec.structs.replace(FactSet(), **changes)


def build_forbidden() -> FactSet:
    """Return the healthy scenario with forbidden resources."""
    changes = {name: missing(f"the service account may not list {name}", "forbidden") for name in FORBIDDEN}
    return msgspec.structs.replace(build_healthy(), **changes)


def build_missing() -> FactSet:
    """Return the facts of three failed sources."""
    changes = {
        name: missing("the source did not answer", source=reading.origin.source)
        for name, reading in readings(build_healthy())
    }
    return msgspec.structs.replace(FactSet(), **changes)


def build_huge(count: int = 300) -> FactSet:
    """Return the healthy scenario with this many applications and workloads."""
    names = [f"app-{i:04}" for i in range(count)]
    return msgspec.structs.replace(
        build_healthy(),
        argocd_applications=found(*(application(name, [managed("Deployment", name, name)]) for name in names)),
        deployments=found(*(workload("Deployment", name, name, "nginx:1.29") for name in names)),
    )


BUILDERS = {
    "healthy": build_healthy,
    "empty": build_empty,
    "forbidden": build_forbidden,
    "missing": build_missing,
    "hostile": build_hostile,
    "hostile-reasons": build_hostile_reasons,
    "huge": build_huge,
}
SHARES_HOSTILE = pytest.mark.xdist_group("hostile")
"""For files that use the scenario `hostile`: one worker redacts and renders it for all."""


@cache
def scenario(name: str) -> FactSet:
    """Return the facts of a scenario, built once."""
    return BUILDERS[name]()


def deliver(*delivered: GitopsApplication, **fields: Reading[Any]) -> tuple[Application, ...]:
    """Return all that has a page in a cluster with these Argo CD Applications and `fields`."""
    return list_with_apart(msgspec.structs.replace(scenario("empty"), argocd_applications=found(*delivered), **fields))


def without(facts: FactSet, *fields: str, cause: str = "forbidden") -> FactSet:
    """Return the facts with these fields missing."""
    origins = {name: getattr(facts, name).origin for name in fields}
    reason = Missing("the test took it away", cause)  # type: ignore[arg-type]  # one of the causes
    return msgspec.structs.replace(facts, **{name: Reading(reason, origin) for name, origin in origins.items()})
