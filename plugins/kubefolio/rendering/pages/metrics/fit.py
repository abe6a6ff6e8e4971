"""The table of memory requests and limits that don't fit. It belongs to the audit."""

from __future__ import annotations

from typing import NamedTuple

from kubefolio.core.language import tr
from kubefolio.facts.base import Missing
from kubefolio.facts.merge import seen
from kubefolio.measures.promql import answer
from kubefolio.model.usage.fit import FitJudge, Misfit
from kubefolio.privacy.aliases import if_public, is_hidden
from kubefolio.rendering.components.encode import format_day
from kubefolio.rendering.pages.base import World
from kubefolio.rendering.pages.metrics.rankings import link_application
from kubefolio.rendering.pages.parts import Link, format_size

_MOST = 10
_URGENT = ("killed", "over", "close")


class FitRow(NamedTuple):
    """A container, and the evidence that its request or limit doesn't fit."""

    application: Link
    container: str
    highest: str
    setting: str
    finding: str
    is_urgent: bool


def list_misfits(world: World) -> tuple[list[FitRow], int]:
    """Return the containers that were killed, then those with the most memory at stake, and how many more there are."""
    queries = world.site.catalogue.by_id
    peaks = answer(world.facts, queries["container.peaks"])
    memory = answer(world.facts, queries["workload.memory"])
    now = world.facts.queries.origin.observed_at
    if not world.site.shows_gaps or isinstance(peaks, Missing) or isinstance(memory, Missing) or now is None:
        return [], 0
    if peaks.warnings:  # the highest value may be in the part that's missing
        return [], 0
    judge = FitJudge(peaks, memory, now)
    found = [misfit for application in world.application_pages for misfit in judge.judge(application, world.pods)]
    misfits = [misfit for misfit in found if not is_hidden(misfit.workload, misfit.container.name)]
    misfits.sort(key=lambda misfit: (misfit.problem != "killed", -misfit.bytes_at_stake * misfit.pods))
    urgent_first = sorted(misfits, key=lambda misfit: misfit.problem not in _URGENT)
    chosen = sorted(urgent_first[:_MOST], key=misfits.index)
    return [_describe(world, misfit) for misfit in chosen], len(misfits) - len(chosen)


def explain_unjudged(world: World) -> Missing | None:
    """Return why the containers couldn't be compared, if Prometheus was asked and didn't give a whole answer."""
    asked = (result for result in seen(world.facts.queries) if result.id == "container.peaks")
    result = next(asked, None) if world.site.is_private else None
    if result and isinstance(result.series, Missing):
        return result.series
    return Missing("Prometheus's answer may be incomplete", "failed") if result and result.warnings else None


def _describe(world: World, misfit: Misfit) -> FitRow:
    container = misfit.container
    is_urgent = misfit.problem in _URGENT
    if is_urgent:
        limit = container.memory_limit
        setting = tr("limit {size}", size=format_size(limit)) if limit else tr("no limit")
    else:
        request = container.memory_request
        setting = tr("request {size}", size=format_size(request)) if request else tr("no request")
    has_own_name = misfit.workload not in (*misfit.application.names, container.name)
    names = (misfit.workload, container.name) if has_own_name else (container.name,)
    name = ": ".join(filter(if_public, names))
    link = link_application(world, misfit.application)
    highest = format_size(misfit.highest_bytes) if misfit.highest_bytes else tr("not measured")
    return FitRow(link, name, highest, setting, _word(world, misfit), is_urgent)


def _word(world: World, misfit: Misfit) -> str:
    if misfit.killed_at:
        return tr("Ran out of memory on {day}", day=format_day(misfit.killed_at, world.observed_at))
    if misfit.problem == "over":
        return tr("Used more than the limit that it has now")
    if misfit.problem == "close":
        return tr("Came close to its limit")
    if misfit.problem == "no-request":
        return tr("The scheduler doesn't count this memory")
    if misfit.problem == "low-request":
        return tr("Used {size} more than it requests", size=format_size(misfit.bytes_at_stake))
    return tr("Reserves {size} more in each pod", size=format_size(misfit.bytes_at_stake))
