"""Incidents: hand-written postmortems, with what the cluster recorded."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from datetime import UTC, date, datetime, timedelta
from pathlib import PurePosixPath
from typing import Any, NamedTuple

import msgspec
import yaml
from markupsafe import Markup

from kubefolio.claims import Ledger, check_claims
from kubefolio.claims.expectation import spell_expectation
from kubefolio.claims.ledger import Claim
from kubefolio.facts.base import Missing, attempt
from kubefolio.measures.availability import Objective, read_window
from kubefolio.measures.base import describe_minutes
from kubefolio.measures.part_and_total import split_total
from kubefolio.rendering.components.encode import encode, fill
from kubefolio.rendering.components.links import relative
from kubefolio.rendering.components.tone import MarkedState
from kubefolio.rendering.components.verdict import render_measure, state_of_verdict, word_verdict
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.portfolio.incident_charts import OutageChart, chart_outages
from kubefolio.rendering.portfolio.incident_events import (
    Event,
    Outages,
    find_outages,
    format_minutes,
    join_names,
    list_down,
    list_events,
)
from kubefolio.rendering.portfolio.projects import parse_front
from kubefolio.support.errors import PageError
from kubefolio.support.frozen import frozen
from kubefolio.support.language import current_language, day_and_month, month, tr, tr_known
from kubefolio.support.problems import Place, Problem, Severity
from kubefolio.support.spelling import read_time
from kubefolio.support.text import Mistake, TextError, naming
from kubefolio.support.yaml_nodes import child, line_of

_ONLY_TIME = re.compile(r"\d\d?:")


class TimelineEntry(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """An entry that the owner wrote in the timeline."""

    said: str
    at: Any = None
    """Like `03:10` or `2026-11-08 04:10 +01:00`; without it, the entry follows the one before."""
    when: str = ""
    """Shown instead of a time, like `Later`."""

    @property
    def moment(self) -> datetime | None:
        """Return its time in UTC."""
        if not self.at:
            return None
        moment = datetime.fromisoformat(str(self.at))
        return moment.replace(tzinfo=moment.tzinfo or UTC).astimezone(UTC)


class Promise(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A follow-up action."""

    what: str
    measure: str = ""
    """Measure that shows whether it's done; without one it's the owner's word."""
    target: str = ""
    """Target of that measure; by default its target on the whole site."""


class Front(msgspec.Struct, frozen=True):
    """Front matter of an incident page."""

    title: str = ""
    summary: str = ""
    """One or two sentences for the home page."""
    timeline: tuple[TimelineEntry, ...] = ()
    promises: tuple[Promise, ...] = ()


@frozen
class Incident:
    """An incident page."""

    file: str
    address: str
    day: date
    front: Front


def parse_incident(file: str, address: str, front: Mapping[str, Any], node: yaml.Node | None = None) -> Incident:
    """Return an incident from its page's path and front matter; raise a PageError if that has a mistake."""
    try:
        day = date.fromisoformat(PurePosixPath(file).name[:10])
    except ValueError as error:
        raise PageError(
            Problem(Severity.ERROR, "the name must be a date. Rename it, as in 2026-11-08.md", f"docs/{file}")
        ) from error
    parsed = parse_front(file, front, Front, node)
    with naming(f"docs/{file}", PageError):
        timeline = _read_times(parsed.timeline, day, child(node, "timeline"))
    return Incident(file, address, day, msgspec.structs.replace(parsed, timeline=timeline))


def _read_times(timeline: tuple[TimelineEntry, ...], day: date, node: yaml.Node | None) -> tuple[TimelineEntry, ...]:
    """Return a timeline with its times in UTC. A time without a date is on the incident's day."""
    entries = list(timeline)
    mistakes = []
    previous = None
    for index, entry in enumerate(timeline):
        if not entry.at:
            continue
        typed = str(entry.at)
        line = line_of(child(child(node, "", str(index)), "at"))
        try:
            moment = read_time(typed, day)
        except ValueError as error:
            mistakes.append(Mistake(line, f"at: {error}"))
            continue
        if previous and moment < previous and _ONLY_TIME.match(typed):  # perhaps after midnight
            example = f"{day + timedelta(days=1)} {typed}"
            mistakes.append(Mistake(line, f"at: '{typed}' is before the entry above. Add its date, as in {example}"))
        entries[index] = msgspec.structs.replace(entry, at=moment)
        previous = moment
    if mistakes:
        raise TextError(*mistakes)
    return tuple(entries)


@frozen
class TimelineRow:
    """What the cluster recorded in one minute, and what the owner wrote about it."""

    label: str
    seen: list[Event]
    said: str
    is_down: bool


class FollowUp(NamedTuple):
    """Whether a promise was kept."""

    state: MarkedState
    proof: Markup
    what: str
    remark: str = ""
    """For the owner: why its own target can have no verdict."""


class IncidentLink(NamedTuple):
    """An incident in a list."""

    day: date
    title: str
    link: str
    minutes: str


@frozen
class IncidentView:
    """The data of an incident's page."""

    when: str
    down: tuple[tuple[str, str], ...]
    """How long it took and what was down, each with a label."""
    budget: str
    picture: OutageChart | None
    rows: list[TimelineRow]
    done: list[FollowUp]


def build_view(page_data: PageData, incident: Incident, front: Front) -> IncidentView:
    """Return the recorded data of an incident, merged with its front matter, whose texts are HTML."""
    outages = find_outages(page_data, incident.day)
    down = list_down(page_data, incident.day)
    events = list_events(page_data, outages, incident.day)
    when = say_day(incident.day)
    if outages:
        _, first_outage = outages[0]
        when += f", {first_outage.start:%H:%M} UTC"
    return IncidentView(
        when=when,
        down=_summarise(down),
        budget=_format_budget(page_data, down[0][0], incident.day) if down else "",
        picture=chart_outages(outages) if outages else None,
        rows=list(_list_rows(front.timeline, events, outages)),
        done=[_judge(page_data, promise, incident.address) for promise in front.promises],
    )


def _summarise(down: list[tuple[Objective, int]]) -> tuple[tuple[str, str], ...]:
    if not down:
        return ()
    names = join_names(tr_known(objective.title) for objective, _ in down)
    return (tr("How long"), _format_longest(down)), (tr("What was down"), names)


def _format_longest(down: list[tuple[Objective, int]]) -> str:
    longest = max((minutes for _, minutes in down), default=0)
    return describe_minutes(longest) if longest else ""


def say_day(day: date, *, weekday: bool = True) -> str:
    """Return a long date, like `Sunday 8 November 2026`."""
    text = tr("{day} {month} {year}", day=day.day, month=month(day, short=False), year=day.year)
    return f"{current_language().locale.days['format']['wide'][day.weekday()].capitalize()} {text}" if weekday else text


def _format_budget(page_data: PageData, objective: Objective, day: date) -> str:
    """Return the downtime and the error budget of the last 30 days; empty if the incident is older."""
    if objective.id in page_data.site.untargeted:
        return ""
    window = attempt(lambda: read_window(page_data.facts, objective, 30))
    if isinstance(window, Missing) or day < (window.end - timedelta(days=window.days)).date():
        return ""
    used = format_minutes(round(window.down_min))
    allowed = round(window.budget_min)
    return tr("{minutes} down, {allowed} allowed", minutes=used, allowed=allowed)


def _list_rows(said: Iterable[TimelineEntry], seen: list[Event], outages: Outages) -> Iterator[TimelineRow]:
    """Yield recorded events and the owner's entries in order of time; those of the same minute share a row."""
    texts: dict[tuple[datetime, int], tuple[str, str]] = {}
    last = datetime.min.replace(tzinfo=UTC)
    place = 0
    for entry in said:
        at = (entry.moment or last).replace(second=0, microsecond=0)
        place = 0 if entry.at else place + 1
        while (at, place) in texts:
            place += 1
        texts[at, place] = entry.when, entry.said
        last = at
    recorded: dict[tuple[datetime, int], list[Event]] = {}
    for record in seen:
        recorded.setdefault((record.at.replace(second=0, microsecond=0), 0), []).append(record)
    before: date | None = None
    for at, number in sorted({*texts, *recorded}):
        when, text = texts.get((at, number), ("", ""))
        label = when or ("" if number else _label(at, before))
        before = at.date()
        is_down = any(outage.start <= at < outage.end for _, outage in outages)
        yield TimelineRow(label=label, seen=recorded.get((at, number), []), said=text, is_down=is_down)


def _label(at: datetime, before: date | None) -> str:
    """Return the time of a row, with the date if it differs from the row before."""
    day = "" if before == at.date() else day_and_month(at)
    time = f"{at:%H:%M}" if at.hour or at.minute else ""
    return ", ".join(filter(None, (day, time)))


def _judge(page_data: PageData, promise: Promise, page: str) -> FollowUp:
    """Return whether a follow-up is done, and the evidence: its measure, or the owner's word.

    Raises:
        LedgerError: there's no such measure, or its target is invalid.
    """
    if not promise.measure:
        return FollowUp(MarkedState(tr("Done"), "good"), encode(tr("My word, no check")), promise.what)
    targets = (claim for claim in page_data.ledger.claims if claim.is_target)
    site_wide = next((claim for claim in targets if promise.measure in (claim.measure, claim.names[0])), None)
    measure = promise.measure
    expect = spell_expectation(promise.target)
    if site_wide and not expect:
        measure = site_wide.measure  # with its total
        expect = site_wide.expect
    part, _ = split_total(measure)
    if not expect and part in page_data.measured:  # the site's target was removed
        proof = render_measure(page_data.measured[part], page)
        return FollowUp(state_of_verdict("cannot-tell"), proof, promise.what)
    place = Place(page, 1)
    claim = Claim(promise.measure, promise.what, place, measure, expect, is_target=not promise.target, is_promise=True)
    (verdict,) = check_claims(Ledger((claim,)), page_data.measured)
    assert verdict.taken  # noqa: S101  # it has a measure
    title = site_wide.says if site_wide else tr_known(verdict.taken.measure.title)
    words = {"holds": MarkedState(tr("Done"), "good"), "fails": MarkedState(tr("Not yet"), "warn")}
    state = word_verdict(verdict) if verdict.is_so_far else words.get(verdict.outcome, state_of_verdict("cannot-tell"))
    proof = fill("{}: {}", encode(title), render_measure(verdict.taken, page))
    return FollowUp(state, proof, promise.what, verdict.claim.remark if promise.target else "")


def list_all(page_data: PageData, written: tuple[Incident, ...], page: str) -> tuple[IncidentLink, ...]:
    """Return incidents as links from a page."""
    links = []
    for incident in written:
        minutes = _format_longest(list_down(page_data, incident.day))
        links.append(IncidentLink(incident.day, incident.front.title, relative(page, incident.address), minutes))
    return tuple(links)
