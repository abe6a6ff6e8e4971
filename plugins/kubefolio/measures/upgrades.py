"""Upgrades, and whether something was down with them: what the history of a cluster says."""

from __future__ import annotations

from datetime import timedelta
from functools import partial
from math import inf

from kubefolio.facts.base import Missing, NotReadError
from kubefolio.facts.factset import FactSet
from kubefolio.facts.past.history import NO_HISTORY, YEAR, Change, History
from kubefolio.measures.base import Bounds, Measure, Windowed
from kubefolio.measures.coverage import describe_part
from kubefolio.model.applications import applications

WHAT = "Upgrades of Kubernetes, the operating system or an application that the history recorded in the last year."
HIT = "Upgrades in the last year with an outage on any day on which the upgrade may have happened."
"""Those days run from the last snapshot of the old version to the first of the new one."""
_MINUTE = timedelta(minutes=1)


def list_upgrades(past: History) -> tuple[Change, ...]:
    """Return the upgrades of a year, newest first; a NotReadError where the history is too short for any."""
    if len(past) < 2:  # noqa: PLR2004  # a change has two sides
        raise NotReadError(Missing("the history begins with the next snapshot", "undecidable"))
    return past.upgrades


def _count(past: History, facts: FactSet, *, hit: bool) -> Windowed:
    applications(facts)  # the history is of these
    hits = [upgrade.is_hit for upgrade in list_upgrades(past)]
    recorded = past[-1].at - past[0].at
    qualifier = describe_part(recorded / _MINUTE, YEAR / _MINUTE) if recorded < YEAR else ""
    count = hits.count(True) if hit else len(hits)
    if not hit or None not in hits:
        return Windowed(count, None, "", qualifier=qualifier)
    if not count:
        raise NotReadError(Missing("what was down around some of them isn't known", "undecidable"))
    return Windowed(count, None, "", Bounds(count, inf), qualifier)


def build_measures(past: History) -> tuple[Measure, ...]:
    count, count_hit = (partial(_count, past, hit=hit) for hit in (False, True))
    return (
        Measure("upgrades.total", "Upgrades", WHAT, count),
        Measure("upgrades.with_outage", "Upgrades with an outage", HIT, count_hit),
    )


MEASURES = build_measures(NO_HISTORY)
