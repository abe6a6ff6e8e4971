"""A week of each application's resource usage, ready to be drawn."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from functools import cached_property

from markupsafe import Markup

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import missing_workloads
from kubefolio.facts.metrics import Point
from kubefolio.measures import Catalogue
from kubefolio.measures.base import Unit, format_value, is_upper_bound
from kubefolio.measures.promql import answer
from kubefolio.model.applications import Application
from kubefolio.model.usage.pods import PodMeter
from kubefolio.model.usage.workloads import index_owners, sum_workloads
from kubefolio.rendering.components.sparkline import draw_sparkline
from kubefolio.support.frozen import frozen
from kubefolio.support.language import mark, tr, tr_known

USES: tuple[tuple[str, str, Unit], ...] = (
    ("workload.cpu", mark("CPU"), "cores"),
    ("workload.memory", mark("Memory"), "bytes"),
    ("workload.restarts", mark("Restarts in 4 hours"), "count"),
)
"""Query, title and unit of each column, in order."""


@frozen
class Use:
    """A week of one resource of an application."""

    title: str
    unit: Unit
    step_s: int
    points: tuple[Point, ...] | Missing
    """In order of time; each is the sum over its workloads."""

    @property
    def last(self) -> str | Missing:
        return self.points if isinstance(self.points, Missing) else format_value(self.points[-1].value, self.unit)

    @cached_property
    def drawing(self) -> Markup | Missing:
        if isinstance(self.points, Missing):
            return self.points
        if not self.step_s:
            return Missing("there's only the current value", "not-reported")
        return draw_sparkline(tr("{title}, 7 days", title=tr_known(self.title)), self.points, self.unit, self.step_s)


def qualify(amount: str, *, is_partial: bool) -> str:
    """Return an amount, as a lower bound if a part of it isn't known."""
    if is_partial and is_upper_bound(amount):
        amount = "0"
    return f"≥\N{NO-BREAK SPACE}{amount}" if is_partial else amount


def index_usage(
    facts: FactSet, catalogue: Catalogue, applications: Iterable[Application]
) -> Mapping[Application, tuple[Use, ...]]:
    """Return the usage of each application, in the order of `USES`; each query result is read once."""
    applications = tuple(applications)
    owners = index_owners(applications)
    unread = missing_workloads(facts)
    usage: dict[Application, tuple[Use, ...]] = dict.fromkeys(applications, ())
    for query, title, unit in USES:
        result = answer(facts, catalogue.by_id[query])
        if isinstance(result, Missing):
            for application in usage:
                usage[application] += (Use(title, unit, 0, result),)
            continue
        sums = sum_workloads(result, owners)
        for application in usage:
            points = sums.get(application) or unread or _no_usage(application)
            usage[application] += (Use(title, unit, result.step_s, points),)
    if isinstance(facts.queries.value, Missing) and (now := facts.pod_usage.origin.observed_at):
        meter = PodMeter(facts)
        for application, (cpu, memory, restarts) in usage.items():
            if current := meter.measure(application.pods):
                cores = replace(cpu, points=(Point(now, current.cpu_cores or 0),))
                usage[application] = (cores, replace(memory, points=(Point(now, current.memory_bytes),)), restarts)
    return usage


def _no_usage(application: Application) -> Missing:
    if not application.workloads:
        return Missing("none of its objects is a workload", "not-reported")
    return Missing("Prometheus has no series of its workloads", "absent")
