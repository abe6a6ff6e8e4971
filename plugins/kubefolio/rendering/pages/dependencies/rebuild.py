"""Rebuilding the cluster: what to bring, the order of start, and what would be lost."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import timedelta

from babel.lists import format_list
from markupsafe import Markup

from kubefolio.facts.gaps import NEWER_KINDS, find_gap, pick
from kubefolio.facts.merge import APPLICATION_FIELDS
from kubefolio.measures.base import describe_minutes
from kubefolio.model.applications import Application
from kubefolio.model.data.storage import date_backups
from kubefolio.model.dependencies.rebuild import Stage, list_circles, list_secret_circles, list_stages
from kubefolio.model.dependencies.waves import index_main_waves
from kubefolio.model.reference.scope import count_unrendered
from kubefolio.model.stack import GROUPS
from kubefolio.rendering.components.encode import encode
from kubefolio.rendering.components.links import DEPENDENCIES
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.dependencies.belongings import Need, list_belongings, list_needs
from kubefolio.rendering.pages.dependencies.data import (
    DataRow,
    describe_lost,
    list_data,
    list_unowned_data,
    list_volumes,
)
from kubefolio.rendering.pages.uses import link_some
from kubefolio.support.frozen import frozen
from kubefolio.support.language import current_language, tr, trn

MAX_LINKS = 200
"""In all steps together."""
MAX_STEPS = 30
MAX_CIRCLES = 8
MAX_NAMED = 8


@frozen
class RebuildStep:
    """Applications that start together."""

    title: str
    applications: Markup
    data: str
    lost: str


@frozen
class Rebuild:
    """Data of `rebuild.html.j2`. Circles, backups and what's missing from Git are empty unless gaps are shown."""

    belongings: list[str]
    """What Git can't restore, on a public site."""
    not_in_git: Markup
    steps: list[RebuildStep]
    more_steps: int
    circles: list[Markup]
    more_circles: int
    data: list[DataRow]
    more_data: int
    needs: Sequence[Need] = ()
    """What Git can't restore, on the private site."""
    unrendered: int = 0
    """How many charts and remote bases may need Secrets that `needs` lacks."""


def plan_rebuild(page_data: PageData) -> Rebuild | None:
    """Return how to get the cluster back; None without applications."""
    if not page_data.application_pages:
        return None
    stages = list_stages(page_data.facts)
    if not stages:
        return None
    shown = stages if page_data.site.is_private else stages[:MAX_STEPS]
    room = MAX_LINKS if len(page_data.application_pages) <= MAX_LINKS else MAX_LINKS // len(shown)

    with_gaps = list(page_data.application_pages) if page_data.site.shows_gaps else []
    by_hand = [application for application in with_gaps if not (application.gitops or application.declared)]
    if find_gap(*pick(page_data.facts, APPLICATION_FIELDS), tolerate=NEWER_KINDS):
        by_hand = []  # a controller whose objects weren't read may deploy them
    with_data = [application for application in with_gaps if application.claims]
    circles = list(filter(page_data.hidden.isdisjoint, _list_all_circles(page_data))) if with_gaps else []
    data = list_data(page_data, with_data)
    steps = [_describe_stage(page_data, stage, room) for stage in shown]
    return Rebuild(
        belongings=[] if page_data.site.is_private else list(list_belongings(page_data, stages[0])),
        needs=list(list_needs(page_data, stages[0])) if page_data.site.is_private else (),
        unrendered=count_unrendered(page_data.facts) if page_data.site.is_private else 0,
        not_in_git=link_some(page_data, by_hand, DEPENDENCIES, MAX_NAMED),
        steps=list(_number_namesakes(steps)),
        more_steps=len(stages) - len(shown),
        circles=[link_some(page_data, circle, DEPENDENCIES, MAX_NAMED) for circle in circles[:MAX_CIRCLES]],
        more_circles=len(circles[MAX_CIRCLES:]),
        data=[*data, *list_unowned_data(page_data)],
        more_data=len(with_data) - len(data),
    )


def _list_all_circles(page_data: PageData) -> list[list[Application]]:
    circles = list_circles(page_data.facts)
    return [*circles, *(circle for circle in list_secret_circles(page_data.facts) if circle not in circles)]


def _describe_stage(page_data: PageData, stage: Stage, room: int) -> RebuildStep:
    most_used_first = sorted(stage.applications, key=lambda member: -len(page_data.dependencies.used_by(member)))
    members = stage.applications if stage.is_foundation else most_used_first
    volumes = list_volumes(page_data, stage.applications)
    data = trn("{count} volume", "{count} volumes", len(volumes)) if volumes else ""
    lost = ""
    if page_data.site.shows_gaps and page_data.has_cluster:
        lost = describe_lost(page_data, volumes)
        oldest = date_backups(volumes)
        if oldest and page_data.observed_at:
            age = max(page_data.observed_at - oldest, timedelta())
            data = tr("Backups up to {span} old", span=describe_minutes(age.total_seconds() / 60))
    title = _name_foundation(members) if stage.is_foundation else _name_stage(page_data, members)
    names = link_some(page_data, members, DEPENDENCIES, room)
    if (
        page_data.site.is_private and members[room:]
    ):  # people work through all of them, but links would make the page large
        names = Markup(", ").join(encode(member.short_name) for member in members)
    return RebuildStep(title, names, data, lost)


def _number_namesakes(steps: Sequence[RebuildStep]) -> Iterator[RebuildStep]:
    """Tell steps with the same title apart. A wave takes several if its applications wait for each other."""
    totals = Counter(step.title for step in steps)
    parts = Counter[str]()
    for step in steps:
        parts[step.title] += 1
        if totals[step.title] == 1:
            yield step
        else:
            title = tr("{title}, part {number}", title=step.title, number=parts[step.title])
            yield replace(step, title=title)


def _name_foundation(members: Sequence[Application]) -> str:
    groups = {member.software.group for member in members if member.software}
    if "delivery" not in groups:
        return tr("Network")
    return tr("Network and delivery") if len(groups) > 1 else tr("Delivery")


def _name_stage(page_data: PageData, members: Sequence[Application]) -> str:
    """Return the name of its sync wave, else what its applications are for."""
    waves = {index_main_waves(page_data.facts).get(member, 0) for member in members}
    if len(waves) == 1 and len(page_data.by_wave) > 1:
        wave = waves.pop()
        if name := dict(page_data.site.waves).get(wave):
            return name
        if wave:
            return tr("Sync wave {number}", number=str(wave).replace("-", "\N{MINUS SIGN}"))
    groups = Counter(member.software.group if member.software else "people" for member in members)
    titles = [tr("Applications") if group == "people" else tr(GROUPS[group]) for group, _ in groups.most_common()]
    return format_list([titles[0], *map(str.lower, titles[1:])], locale=current_language().locale)
