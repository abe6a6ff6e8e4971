"""Data of the home page: targets, projects, applications, the latest incident and posts."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import date
from functools import partial

from kubefolio.claims import ClaimResult
from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.kinship import ALIASED
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.measures import Measurement
from kubefolio.measures.availability import read_window
from kubefolio.model.applications import Application, find_group, is_switched_off
from kubefolio.model.software import describe, find_reworded
from kubefolio.model.stack import SYSTEM
from kubefolio.model.unlisted import UnlistedSoftware
from kubefolio.rendering.components.links import APPLICATIONS, ARCHITECTURE, DELIVERY, RELIABILITY, relative
from kubefolio.rendering.components.tone import MarkedState
from kubefolio.rendering.components.verdict import evidence_of, format_target, is_unavailable, word_verdict
from kubefolio.rendering.last_miss import describe_last_miss
from kubefolio.rendering.pages.base import PageData, find_kubernetes_version
from kubefolio.rendering.pages.other_workloads import describe_other_failures
from kubefolio.rendering.portfolio.profile import Profile, Target
from kubefolio.rendering.portfolio.projects import FindPage, ProjectPage, Status, read_status
from kubefolio.support.frozen import frozen
from kubefolio.support.language import format_number, mark, tr, tr_known, trn

MAX_TARGETS = 4
"""Targets at the top of the home page."""
MAX_RUNNING = 8
"""Rows in each list of what runs."""
NUMBERS = ("", "", mark("two"), mark("three"), mark("four"), mark("five"), mark("six"), mark("seven"), mark("eight"))
"""Numbers that headings spell out."""
PLATFORM = (
    "cilium",
    "calico",
    "flannel",
    "istio",
    "argo-cd",
    "flux",
    "longhorn",
    "rook-ceph",
    "cloudnative-pg",
    "prometheus",
)
"""Platform software that has an everyday name."""
_LINK = re.compile(r"\[([^\]]*)\]\([^)]*\)")


def spell(number: int) -> str:
    return tr_known(NUMBERS[number]) if 1 < number < len(NUMBERS) else format_number(number)


def capitalise(text: str) -> str:
    return text[:1].upper() + text[1:]


@frozen
class Goal:
    """A target with its measured value."""

    title: str
    taken: Measurement
    whole: str
    """The total that the number is a part of; empty if there is none."""
    state: MarkedState
    target: str
    evidence: str
    trend: str
    """Like `up from 93.10% since 16 Aug`; empty if it never changed. Our own tile doesn't show it."""
    why: str
    """Text of the link to an explanation; empty if there is none."""
    link: str
    last_miss: str = ""
    """What it showed before its data disappeared, if that was off target."""

    @property
    def number(self) -> Measurement:
        """The measurement without its total and its remark, which a tile shows in smaller type."""
        return replace(self.taken, qualifier="", scope="", total=None)


def list_goals(page_data: PageData, profile: Profile, page: str, find: FindPage) -> tuple[Goal, ...]:
    """Return the first targets that this cluster can measure, or once could."""
    verdicts = {verdict.claim.measure: verdict for verdict in page_data.verdicts if verdict.claim.is_target}
    goals = []
    for target in profile.targets:
        verdict = verdicts.get(target.measure) or verdicts.get(f"{profile.cluster}/{target.measure}")
        if verdict is None:
            continue
        goal = _goal(page_data, target, verdict, page, find)
        if not is_unavailable(goal.taken.value) or page_data.trends.has_record(goal.taken):
            goals.append(goal)
    return tuple(goals[:MAX_TARGETS])


def _goal(page_data: PageData, target: Target, verdict: ClaimResult, page: str, find: FindPage) -> Goal:
    taken = verdict.taken
    assert taken  # noqa: S101  # a target has a measure
    why, address = _explain(page_data, taken, expects_all=verdict.claim.expects_all)
    pasts = {other.site.cluster: other.site.past for other in page_data.others}
    past = pasts.get(parse_measure_name(taken.measure.id).cluster, page_data.site.past)
    explained = find(target.page) if target.page else None
    if explained and explained.title:
        why = why or explained.title
        address = explained.link
    return Goal(
        title=verdict.claim.sentence,
        taken=taken,
        whole=taken.total.amount if taken.total else "",
        state=word_verdict(verdict),
        target=format_target(verdict, is_brief=True),
        evidence=evidence_of(verdict.claim.id, page),
        trend=trend[0] if (trend := page_data.trends.find(taken)) else "",
        why=why,
        link=relative(page, address) if why else "",
        last_miss=describe_last_miss(verdict, past),
    )


def _explain(page_data: PageData, taken: Measurement, *, expects_all: bool) -> tuple[str, str]:
    """Return a short explanation of a number, or an empty text, and the URL of the page with details."""
    _, id_, application = parse_measure_name(taken.measure.id)
    if application:
        return "", ""
    for objective in page_data.site.catalogue.objectives:
        if id_.startswith(f"{objective.id}.availability."):
            window = attempt(partial(read_window, page_data.facts, objective, int(taken.measure.window.rstrip("d"))))
            down = 0 if isinstance(window, Missing) else window.shown_down_min
            words = trn("{count} minute down", "{count} minutes down", down) if down else ""
            return words, f"{page_data.root}{RELIABILITY}"
    if id_ == "gitops.share":
        unmanaged = page_data.measured.get("gitops.unmanaged", taken).value
        # What isn't managed through Git is part of the audit.
        missed = unmanaged if isinstance(unmanaged, int) and page_data.site.shows_audit else 0
        return _link_to_missed(page_data, missed, f"{page_data.root}{DELIVERY}")
    if id_ == "applications.degraded" and isinstance(taken.value, int) and taken.value and not taken.measure.is_owners:
        words = tr("See what fails") if page_data.site.places.has(APPLICATIONS) else ""
        return words, f"{page_data.root}{APPLICATIONS}"
    total = taken.total
    if expects_all and total and isinstance(taken.value, int):  # such as "all nodes are ready"
        missed = max(0, total.value - taken.value) if isinstance(total.value, int) and not taken.gap else 0
        # Applications that are scaled to zero or suspended miss no target, but explain why the total looks too low.
        stopped = _count_stopped(page_data, total) if total.measure.id == "applications.active" else 0
        if stopped and not missed:
            return trn(
                "{count} more is stopped", "{count} more are stopped", stopped
            ), f"{page_data.root}{APPLICATIONS}"
        return _link_to_missed(page_data, missed, _find_list(page_data, taken, missed))
    return "", f"{page_data.root}{APPLICATIONS}"


def _count_stopped(page_data: PageData, active: Measurement) -> int:
    """Return how many applications `applications.active` leaves out; 0 if that isn't known."""
    if active.measure.is_owners:  # the owner's measure of that name may count something else
        return 0
    total = page_data.measured["applications.total"].value
    return total - active.value if isinstance(total, int) and isinstance(active.value, int) else 0


def _link_to_missed(page_data: PageData, missed: int, address: str) -> tuple[str, str]:
    """Return the text and URL of a link to those that miss a target; no text if the site lacks that page."""
    if missed and address and page_data.site.places.has(address):
        return trn("The one that isn't", "The {count} that aren't", missed), address
    return "", address


def _find_list(page_data: PageData, taken: Measurement, missed: int) -> str:
    """Return the URL of the page that names all that a count leaves out; empty if none does."""
    id_ = "" if taken.measure.is_owners else parse_measure_name(taken.measure.id).id
    if id_ == "nodes.ready":
        return f"{page_data.root}{ARCHITECTURE}"
    active = [application for application in page_data.conditions if not is_switched_off(application)]
    compared = (*page_data.conditions, *page_data.apart)
    unhealthy = sum(application.health != "Healthy" for application in (*active, *page_data.apart))
    listed = {
        "applications.healthy": unhealthy + len(describe_other_failures(page_data.facts).named),
        "applications.synced": sum(application.sync not in ("", "Synced") for application in compared),
    }
    return f"{page_data.root}{APPLICATIONS}" if listed.get(id_, 0) >= missed else ""


def count_goals(goals: tuple[Goal, ...]) -> str:
    """Return a heading: how many targets were met."""
    met = sum(goal.state.tone == "good" for goal in goals)
    missed = sum(goal.state.tone == "bad" for goal in goals)
    head = trn("One target.", "{number} targets.", len(goals), number=capitalise(spell(len(goals))))
    is_so_far = any(goal.state.tone == "good" and goal.taken.age for goal in goals)
    if met == len(goals):
        all_met = tr("Both met.") if met == 2 else trn("Met.", "All met.", met)  # noqa: PLR2004
        if is_so_far:
            all_met = trn("Met so far.", "All met so far.", met)
        return f"{head} {all_met}"
    parts = []
    if is_so_far:
        parts.append(trn("one met so far", "{number} met so far", met, number=spell(met)))
    elif met:
        parts.append(trn("one met", "{number} met", met, number=spell(met)))
    if missed:
        parts.append(trn("one missed", "{number} missed", missed, number=spell(missed)))
    if met + missed < len(goals) and not (met and missed):  # a third part would make the heading too long
        undecided = [goal.taken for goal in goals if goal.state.tone == "warn"]
        is_open = any(taken.bounds or not isinstance(taken.value, Missing) for taken in undecided)
        parts.append(tr("the rest still open") if is_open else tr("the rest not measured"))
    return f"{head} {capitalise(', '.join(parts))}."


@frozen
class Card:
    """A project in a list."""

    project: ProjectPage
    link: str
    live: Status
    choices: list[tuple[str, str]]
    """Its decisions, each with the alternative."""


def build_card(page_data: PageData, project: ProjectPage, page: str) -> Card:
    """Return the card of a project, with links from the page at this URL."""
    choices = []
    for decision in project.front.decisions:
        if decision.over:
            chosen = _LINK.sub(r"\1", decision.chose)
            alternative = _LINK.sub(r"\1", decision.over)
            choices.append((chosen, alternative))
    return Card(project, relative(page, project.address), read_status(page_data, project, page), choices)


@frozen
class Running:
    """An application or platform software, in everyday words."""

    words: str
    name: str
    state: MarkedState | None = None
    """Only set if it's unhealthy."""
    version: str = ""
    icon: str = ""
    """Only set if the icon isn't to be found by the name."""


def list_apps(page_data: PageData, profile: Profile) -> tuple[Running, ...]:
    """Return the applications with an everyday name from the owner; by default, those for end users, aliases last."""
    if isinstance(page_data.applications, Missing):
        return ()
    running = []
    if profile.everyday:
        for name, words in profile.everyday.items():
            if found := page_data.find(name):
                running.append(_running(*found[-1], words))
    else:
        for application in sorted(page_data.conditions, key=lambda application: bool(ALIASED.search(application.name))):
            if find_group(application) == "people" and not is_switched_off(application):
                words = "" if isinstance(application.software, UnlistedSoftware) else describe(application.software)
                running.append(_running(page_data, application, words))
    return tuple(running[:MAX_RUNNING])


def _running(page_data: PageData, application: Application, words: str) -> Running:
    state = page_data.conditions[application].state
    name = application.short_name
    if application.software and application.software.name:
        name = application.qualify(application.software.name)
    return Running(words or application.short_name, name, state if state.is_trouble else None, icon=application.icon)


def list_platform(page_data: PageData) -> tuple[Running, ...]:
    """Return the platform software with versions, from the operating system up."""
    systems = [part for part in page_data.stack if part.layer == SYSTEM]
    running = [Running(tr_known(SYSTEM), system.name, version=system.version) for system in systems]
    version = find_kubernetes_version(page_data)
    if not isinstance(version.value, Missing):
        running.append(Running("Kubernetes", "Kubernetes", version=version.text))
    by_id = {part.software.id: part for part in page_data.stack if part.software}
    for software_id in PLATFORM:
        part = by_id.get(software_id)
        if part:
            reworded = find_reworded(software_id, page_data.facts)
            icon = reworded.icon if reworded else ""
            running.append(Running(describe(part.software), part.name, version=part.version, icon=icon))
    return tuple(running[:MAX_RUNNING])


@frozen
class BlogPost:
    """A blog post."""

    title: str
    text: str
    address: str
    day: date
