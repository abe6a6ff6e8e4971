"""What was deployed last, and the upgrades, additions and removals of the last year."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime, timedelta
from itertools import groupby
from typing import NamedTuple

from markupsafe import Markup

from kubefolio.facts.base import Missing
from kubefolio.facts.past.history import YEAR, Change
from kubefolio.measures.availability.beginning import find_creation
from kubefolio.measures.upgrades import list_upgrades
from kubefolio.privacy.aliases import if_public
from kubefolio.rendering.components.encode import fill, format_day
from kubefolio.rendering.components.sparkline import join_runs
from kubefolio.rendering.pages.base import PageData
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr, trn

MAX_LAST = 6
MAX_UPGRADES = 3


class ChangeLine(NamedTuple):
    """A line in a list of changes or workloads."""

    when: Markup
    name: str
    note: str


@frozen
class Latest:
    """The latest deployments or changes."""

    title: str
    lines: list[ChangeLine]


@frozen
class UpgradeMarks:
    """The marks on the timeline for upgrades with an outage, or for others."""

    is_hit: bool
    path: str


@frozen
class Upgrades:
    """A timeline of upgrades, one unit wide for each day."""

    heading: str
    with_outage: str
    days: int
    recorded_path: str
    """SVG path along the days that the history has."""
    marks: tuple[UpgradeMarks, ...]
    first_day: str
    last_day: str
    lines: list[ChangeLine]
    outage_count: str = ""
    """Like `2 with an outage`; empty if that isn't known."""


class _Event(NamedTuple):
    at: datetime
    name: str
    note: str


def describe_latest(page_data: PageData) -> Latest:
    """Return the latest deployments; else the latest changes to workloads, or without a cluster in Git."""
    if events := list(_list_deployments(page_data)):
        title = tr("Recent deployments")
    else:
        title = tr("Recent changes")
        events = list(_list_workload_changes(page_data) if page_data.has_cluster else _list_commits(page_data))
    latest = sorted(events, reverse=True)[:MAX_LAST]
    return Latest(title, [ChangeLine(_format_when(event.at, page_data), event.name, event.note) for event in latest])


def _list_deployments(page_data: PageData) -> Iterator[_Event]:
    for application in page_data.without_site:
        if application.gitops and application.gitops.history:
            last = application.gitops.history[-1]
            if last.at:
                note = shorten(last.revision)
                if note and application.gitops.has_chart_revisions:
                    note = tr("chart {version}", version=note)
                yield _Event(last.at, application.short_name, note)


def _list_workload_changes(page_data: PageData) -> Iterator[_Event]:
    for application in page_data.without_site:
        for workload in application.workloads:
            if workload.last_change and not workload.owner and not workload.tracking.made_by:
                yield _Event(workload.last_change.at, workload.name, workload.last_change.manager)


def _list_commits(page_data: PageData) -> Iterator[_Event]:
    for application in page_data.with_apart:
        history = application.declared.history if application.declared else None
        if history and history.last:
            commit = history.last[0]
            yield _Event(commit.committed_at, application.short_name, shorten(commit.id))


def _format_when(time: datetime, page_data: PageData) -> Markup:
    day = format_day(time, page_data.observed_at, clock=True)
    return fill('<time datetime="{}">{}</time>', f"{time.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}", day)


def shorten(revision: str) -> str:
    """Return a short commit hash; a chart version stays."""
    first = revision.partition(",")[0].rpartition(":")[2]
    return first[:7] if re.fullmatch(r"[0-9a-f]{40}|[0-9a-f]{64}", first) else first


def draw_upgrades(page_data: PageData) -> Upgrades | None:
    """Return a timeline of the last year's upgrades; None if there were none."""
    total = page_data.measured["upgrades.total"].value
    if isinstance(total, Missing) or not total:
        return None
    past = page_data.site.past
    upgrades = list_upgrades(past)
    now = past[-1].at
    begin = max(past[0].at, now - timedelta(days=365))
    first_day = format_day(begin, now)
    heading = trn("{count} upgrade since {day}", "{count} upgrades since {day}", len(upgrades), day=first_day)
    hit = [upgrade for upgrade in upgrades if upgrade.is_hit][:MAX_UPGRADES]
    return Upgrades(
        heading=heading,
        outage_count=_count_outages(page_data),
        with_outage="; ".join(
            f"{page_data.shorten(upgrade.name)} {upgrade.after}, {format_day(upgrade.at, now)}" for upgrade in hit
        ),
        days=(now - begin).days + 1,
        recorded_path=_draw_days({(state.at - begin).days for state in past}),
        marks=tuple(_draw_marks(upgrades, begin)),
        first_day=first_day,
        last_day=format_day(now, now),
        lines=[_describe_upgrade(page_data, upgrade, now) for upgrade in upgrades[:MAX_UPGRADES]],
    )


def _count_outages(page_data: PageData) -> str:
    count = page_data.measured["upgrades.with_outage"].value
    if isinstance(count, Missing):
        return ""
    if page_data.measured["upgrades.with_outage"].bounds:
        return tr("At least {count} with an outage", count=count)
    return tr("{count} with an outage", count=count) if count else tr("None with an outage")


def _draw_days(days: set[int]) -> str:
    path = ""
    for day in sorted(days):
        if day >= 0:
            path += "h1" if day - 1 in days else f"M{day} 9h1"
    return join_runs(path)


def _draw_marks(upgrades: Sequence[Change], begin: datetime) -> Iterator[UpgradeMarks]:
    outcomes = {(upgrade.at - begin).days: upgrade.is_hit for upgrade in upgrades}
    for outcome in (False, True, None):
        if path := "".join(f"M{day} 0v18" for day, is_hit in outcomes.items() if is_hit is outcome):
            yield UpgradeMarks(bool(outcome), path)


def _describe_upgrade(page_data: PageData, upgrade: Change, now: datetime) -> ChangeLine:
    return ChangeLine(
        _format_date(upgrade.at, now), page_data.shorten(upgrade.name), f"{upgrade.before} → {upgrade.after}"
    )


def _format_date(time: datetime, now: datetime) -> Markup:
    return fill('<time datetime="{}">{}</time>', f"{time:%Y-%m-%d}", format_day(time, now))


def list_added_and_removed(page_data: PageData) -> tuple[ChangeLine, ...]:
    """Return the applications that came or went in the last year, newest first."""
    past = page_data.site.past
    changes = [change for change in past.changes if change.kind != "upgraded" and past[-1].at - change.at < YEAR]
    lines = []
    for at, group in groupby(changes, key=lambda change: change.at):
        real = _drop_disclosures(page_data, list(group))
        may_be_renamed = len({change.kind for change in real}) > 1  # the history has only names
        for change in real:
            name = page_data.shorten(change.name if change.name in page_data.by_full_name else if_public(change.name))
            word = tr("added") if change.kind == "added" else tr("removed")
            note = tr("{change} or renamed", change=word) if may_be_renamed else word
            lines.append(ChangeLine(_format_date(at, past[-1].at), name or tr("A private application"), note))
    return tuple(lines)


def _drop_disclosures(page_data: PageData, changes: Sequence[Change]) -> list[Change]:
    """Return the changes of one record, without those that may only mean that the owner published a name."""
    is_new = {change: _is_new(page_data, change) for change in changes if change.kind == "added"}
    removed = [change for change in changes if change.kind == "removed"]
    named = [change for change in removed if if_public(change.name)]
    may_be_approval = named != removed and not all(is_new.values())  # an alias went, and a name came
    if named:  # an old application may be one of these under a new name
        added = list(is_new)
    elif may_be_approval:
        added = [change for change in is_new if is_new[change]]
    else:
        added = [change for change in is_new if is_new[change] is not False]
    return added + (named if may_be_approval else removed)


def _is_new(page_data: PageData, addition: Change) -> bool | None:
    """Return whether an application was created after the last complete record that lacks it; None if unknown."""
    past = page_data.site.past
    complete = (state.at for state in reversed(past) if state.at < addition.at and not state.gaps)
    creations = map(find_creation, page_data.by_full_name.get(addition.name, ()))
    created_at = max(filter(None, creations), default=None)
    return created_at >= next(complete, past[0].at) if created_at else None
