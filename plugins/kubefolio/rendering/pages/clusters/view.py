"""The overview of several clusters, and the home page of each."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime
from typing import NamedTuple

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import observation_times
from kubefolio.facts.fleet import Cluster, Fleet
from kubefolio.facts.problems import list_problems
from kubefolio.measures import Measurement
from kubefolio.measures.fleet import SUMS
from kubefolio.rendering.components.condition import ApplicationState
from kubefolio.rendering.components.links import (
    APPLICATIONS,
    CLUSTERS,
    ENVIRONMENTS,
    is_listed_elsewhere,
    relative,
    team_page,
)
from kubefolio.rendering.components.notice import DOWN, state_of
from kubefolio.rendering.components.tone import MarkedState
from kubefolio.rendering.pages.applications.record import find_record
from kubefolio.rendering.pages.applications.rows import list_known
from kubefolio.rendering.pages.base import Page, PageData
from kubefolio.rendering.pages.other_workloads import FailingWorkload, describe_other_failures
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr, tr_known

SHOWN = (
    ("applications.healthy", "applications.total"),
    ("nodes.ready", "nodes.total"),
    ("namespaces.total", ""),
    ("pods.running", ""),
)
"""Measures on the home page of a cluster, with their totals."""
COLUMNS = ("applications.total", "nodes.total", "cluster.version")
MAX_LISTED = 25
"""Applications that need attention on the overview; each cluster lists all of its own."""
NEVER = Missing("none of it could be read", "failed")


@frozen
class ClusterRow:
    """A cluster in the table."""

    name: str
    state: MarkedState
    reason: str
    """Why it, or a part of it, couldn't be read; else empty."""
    as_of: datetime | Missing
    """Time of its oldest fact."""
    attention: int | Missing = NEVER
    """Number of applications and other workloads that need attention."""
    numbers: tuple[Measurement, ...] = ()


@frozen
class AttentionRow:
    """An application that needs attention."""

    name: str
    link: str
    product: str
    condition: ApplicationState
    cluster: str
    team: str
    team_link: str


@frozen
class OverviewView:
    """Data of `page.md.j2`."""

    titles: list[str]
    """Titles of the columns with measures, without the name of a cluster."""
    rows: list[ClusterRow]
    attention: list[AttentionRow]
    more: int
    has_teams: bool
    sums: list[Measurement]


class Tile(NamedTuple):
    """A measure, with its total if it has one."""

    taken: Measurement
    whole: Measurement | None


@frozen
class FirstPageView:
    """Data of `first.md.j2`."""

    row: ClusterRow
    tiles: tuple[Tile, ...]
    pages: list[Page]


def build_overview(fleet: Fleet, data_by_cluster: Mapping[str, PageData], measured: Mapping[str, Measurement]) -> Page:
    """Return the page that compares the clusters."""
    rows = []
    attention = []
    for cluster in fleet:
        urgent = list(_list_attention(cluster.name, data_by_cluster[cluster.name]))
        others = describe_other_failures(data_by_cluster[cluster.name].facts)
        healthy = measured[f"{cluster.name}/applications.healthy"].value
        count = healthy if isinstance(healthy, Missing) else len(urgent) + others.total
        urgent += (_describe_workload(cluster.name, workload) for workload in others.named)
        numbers = tuple(measured[f"{cluster.name}/{name}"] for name in COLUMNS)
        rows.append(_row(cluster, count, numbers))
        attention.extend(urgent)
    attention.sort(key=lambda row: row.condition.tone != "bad")
    view = OverviewView(
        titles=[tr_known(taken.measure.title.rpartition(" (")[0]) for taken in rows[0].numbers],
        rows=rows,
        attention=attention[:MAX_LISTED],
        more=len(attention[MAX_LISTED:]),
        has_teams=any(row.team for row in attention),
        sums=[measured[name] for name in SUMS if name in measured],
    )
    description = tr("Every cluster of this site: its state, how old its facts are, and what they add up to.")
    return Page(CLUSTERS, "clusters/page.md.j2", tr("Clusters"), description, view, ())


def _list_attention(cluster: str, page_data: PageData) -> Iterator[AttentionRow]:
    for application, condition in page_data.conditions.items():
        record = find_record(page_data, application)
        if record.needs_attention:
            yield AttentionRow(
                name=application.short_name,
                link=relative(CLUSTERS, f"{CLUSTERS}{cluster}/{page_data.application_pages[application]}"),
                product=application.product,
                condition=replace(condition, why=condition.why or "; ".join(list_known(record.remarks))),
                cluster=cluster,
                team=application.team,
                team_link=f"{cluster}/{team_page(application.team)}" if application.team else "",
            )


def _describe_workload(cluster: str, workload: FailingWorkload) -> AttentionRow:
    link = f"{cluster}/{APPLICATIONS}#other-workloads"
    return AttentionRow(workload.name, link, "", workload.condition, cluster, team="", team_link="")


def build_first_page(cluster: Cluster, page_data: PageData, pages: Iterable[Page]) -> Page:
    """Return the home page of a cluster, which lists its other pages."""
    view = FirstPageView(
        row=_row(cluster),
        tiles=tuple(list_tiles(page_data.measured)),
        pages=[page for page in pages if _is_listed(page)],
    )
    description = tr("What is known of the cluster {name}.", name=cluster.name)
    return Page("", "clusters/first.md.j2", cluster.name, description, view, ())


def _is_listed(page: Page) -> bool:
    return page.address == ENVIRONMENTS or not is_listed_elsewhere(f"{page.address}index.md")


def list_tiles(measured: Mapping[str, Measurement]) -> Iterator[Tile]:
    """Yield measures with their totals, or with None if the measure is missing."""
    for part, whole in SHOWN:
        taken = measured[part]
        shows_total = whole and not isinstance(taken.value, Missing)
        yield Tile(taken, measured[whole] if shows_total else None)


def _row(cluster: Cluster, attention: int | Missing = NEVER, numbers: tuple[Measurement, ...] = ()) -> ClusterRow:
    times = observation_times(cluster.facts)
    state = state_of(cluster)
    problems = list_problems(cluster.facts)
    reason = tr_known(problems[0]) if problems else ""
    if len(problems) > 1:
        reason = tr("{problem}, and {count} more", problem=reason, count=len(problems) - 1)
    as_of = NEVER if state is DOWN or not times else times[0]
    return ClusterRow(cluster.name, state, reason, as_of, attention, numbers)
