"""The list of incidents: simultaneous outages of several objectives are one."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from kubefolio.measures.availability import Objective, Outage
from kubefolio.measures.base import describe_minutes
from kubefolio.rendering.components.links import RELIABILITY, relative
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.parts import Link
from kubefolio.support.arithmetic import exact_sum
from kubefolio.support.frozen import frozen
from kubefolio.support.language import day_and_month, month, tr, tr_known

_MAX_PLACES = 3


@frozen
class IncidentRow:
    """An incident in the list."""

    day: str
    """Its date in ISO format, for the anchor."""
    date: str
    title: str
    link: str
    """The owner's account of it; empty if there's none."""
    what: str


@dataclass
class _Incident:
    """Outages that overlap, in the order of their start."""

    objectives: list[Objective] = field(default_factory=list)
    outages: list[Outage] = field(default_factory=list)

    @property
    def start(self) -> datetime:
        return self.outages[0].start

    @property
    def end(self) -> datetime:
        return max(outage.end for outage in self.outages)

    @property
    def is_measured(self) -> bool:
        return self.outages[0].is_measured

    def is_continued_by(self, outage: Outage) -> bool:
        return outage.is_measured == self.is_measured and outage.start <= self.end


def list_incident_rows(page_data: PageData, outages: Mapping[Objective, Sequence[Outage]]) -> list[IncidentRow]:
    """Return the incidents, the latest first."""
    accounts = {day: Link(title, relative(RELIABILITY, address)) for day, title, address in page_data.site.incidents}
    rows = []
    for incident in reversed(_merge_outages(outages)):
        start = incident.start
        day = start.date().isoformat()
        account = accounts.get(day) or Link(_describe_times(incident), "")
        date = tr("{day} {month}", day=start.day, month=month(start, short=False))
        rows.append(IncidentRow(day, date, account.title, account.address, _describe_effect(incident)))
    return rows


def _merge_outages(outages: Mapping[Objective, Sequence[Outage]]) -> list[_Incident]:
    timeline: list[tuple[Outage, Objective]] = []
    for objective, its_outages in outages.items():
        timeline.extend((outage, objective) for outage in its_outages)
    incidents: list[_Incident] = []
    for outage, objective in sorted(timeline, key=lambda pair: pair[0].start):
        if not incidents or not incidents[-1].is_continued_by(outage):
            incidents.append(_Incident())
        incidents[-1].objectives.append(objective)
        incidents[-1].outages.append(outage)
    return incidents


def _describe_times(incident: _Incident) -> str:
    until = f"{incident.end:%H:%M}"
    if incident.end.date() != incident.start.date():
        until = f"{day_and_month(incident.end)}, {until}"
    return tr("{start} to {end} UTC", start=f"{incident.start:%H:%M}", end=until)


def _describe_effect(incident: _Incident) -> str:
    """Return how long each objective was down. Those with the same duration share a phrase."""
    by_objective = defaultdict[Objective, list[Outage]](list)
    for objective, outage in zip(incident.objectives, incident.outages, strict=True):
        by_objective[objective].append(outage)
    names = defaultdict[str, list[str]](list)
    for objective, outages in by_objective.items():
        names[_describe_outages(outages)].append(tr_known(objective.title))
    return "; ".join(f"{', '.join(titles)}: {effect}" for effect, titles in names.items())


def _describe_outages(outages: Sequence[Outage]) -> str:
    minutes = exact_sum(outage.minutes for outage in outages)
    length = describe_minutes(minutes)
    if not outages[0].is_measured:
        return tr("no data for {time}, counted neither as up nor as down", time=length)
    is_total = round(exact_sum(outage.down_min for outage in outages)) >= round(minutes)
    if is_total and any(outage.is_off for outage in outages):
        return tr("down for {time}, until the first node booted", time=length)
    if any(outage.may_be_longer for outage in outages):
        length = tr("{amount} or more", amount=length)
    if any(outage.is_estimate for outage in outages):
        length = tr("about {time}, at an unknown time in this period", time=length)
    if is_total:
        return tr("down for {time}", time=length)
    places = {place.partition("://")[2] or place for outage in outages for place in outage.places}
    effect = tr("some down for {time}", time=length)
    return f"{effect} ({', '.join(sorted(places)[:_MAX_PLACES])})" if places else effect
