"""The applications that use the most. Hidden applications aren't listed."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from kubefolio.model.applications import Application
from kubefolio.model.data.storage import Stored
from kubefolio.model.usage.pods import list_running
from kubefolio.privacy.aliases import is_hidden
from kubefolio.rendering.components.links import METRICS, relative
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.metrics.amounts import (
    CPU,
    DISK,
    MEMORY,
    Resource,
    Source,
    UsedAmount,
    ValueBar,
    read_amount,
)
from kubefolio.rendering.pages.metrics.volume_data import VolumeData
from kubefolio.rendering.pages.parts import Link
from kubefolio.support.language import tr

MOST_LISTED = {MEMORY: 8, CPU: 3}
"""How many of the largest users of each resource are listed."""


_Column = dict[Application, UsedAmount]


class Ranking(NamedTuple):
    """The largest applications, with a bar for each resource that was measured."""

    sources: Sequence[Source]
    """Where the usage is from; empty for a ranking by requests."""
    resources: list[Resource]
    rows: dict[Link, list[ValueBar | None]]
    unmeasured: int
    """Number of running applications that no source knows."""
    applications: Sequence[Application] = ()
    """Those that have a row."""


def rank_applications(page_data: PageData) -> Ranking:
    """Return the applications that use the most, or else those that request the most."""
    usage = page_data.current_usage
    columns = {resource: read_column(page_data, resource) for resource in MOST_LISTED}
    running = [application for application in page_data.application_pages if list_running(application.pods)]
    unmeasured = sum(application not in columns[MEMORY] for application in running)
    if not usage and not page_data.site.shows_gaps:
        # Missing requests are a failed check, so neither a zero nor the end of the list may point to them.
        # Even a short list, subtracted from the totals, says something about the rest.
        count = min(MOST_LISTED[MEMORY], len(running) // 2) if page_data.site.shows_audit else 0
        largest = _find_largest(columns[MEMORY], count)
        chosen = largest if len(largest) == count else []
        del columns[CPU]
    else:
        chosen = [
            largest for resource, count in MOST_LISTED.items() for largest in _find_largest(columns[resource], count)
        ]
    bars = {resource: _draw(column, resource, chosen) for resource, column in columns.items()}
    if usage and (data := _draw_data(VolumeData(page_data), chosen)):
        bars[DISK] = data
    rows = {
        link_application(page_data, application): [column.get(application) for column in bars.values()]
        for application in chosen
    }
    sources = sorted({current.source for current in usage.values()})
    return Ranking(sources, list(bars), rows, unmeasured, chosen)


def read_column(page_data: PageData, resource: Resource) -> _Column:
    """Return what each measured application uses; if none is measured, what each requests."""
    column = {}
    for application in page_data.application_pages:
        if not page_data.current_usage:
            is_partial = bool(page_data.facts.pods.gap(application.namespace))
            column[application] = UsedAmount(resource.add_requests(application.pods), is_partial)
        elif amount := read_amount(resource, page_data.current_usage.get(application)):
            column[application] = amount
    return column


def _draw_data(data: VolumeData, chosen: Sequence[Application]) -> dict[Application, ValueBar]:
    """Return the bars of the data in volumes; none if no volume of these applications was measured."""
    if data.measure(claim for application in chosen for claim in application.claims) is None:
        return {}
    column = {}
    without_own = {}
    for application in chosen:
        claims = data.list_own([application])
        if not claims:
            without_own[application] = ValueBar(tr("Shared") if application.claims else "")
        elif amount := data.measure(claims):
            column[application] = amount
    return without_own | _draw(column, DISK, chosen)


def list_measured_volumes(page_data: PageData, application: Application) -> list[Stored]:
    """Return the volumes of an application that are measured and not hidden."""
    volumes = [
        page_data.storage.of(claim) for claim in application.claims if not is_hidden(claim.name, claim.namespace)
    ]
    return [volume for volume in volumes if volume.measured_size]


def _find_largest(column: _Column, count: int) -> list[Application]:
    users = [application for application, amount in column.items() if amount.value > 0]
    return sorted(users, key=lambda application: -column[application].value)[:count]


def _draw(column: _Column, resource: Resource, chosen: Sequence[Application]) -> dict[Application, ValueBar]:
    """Return the bars of a column, all to one scale."""
    amounts = {application: column[application] for application in chosen if application in column}
    scale = max((amount.value for amount in amounts.values()), default=0) or 1
    bars = {}
    for application, amount in amounts.items():
        bars[application] = ValueBar(resource.format(amount.value, is_partial=amount.is_partial), amount.value / scale)
    return bars


def link_application(page_data: PageData, application: Application) -> Link:
    """Return the link to an application."""
    return Link(application.short_name, relative(METRICS, page_data.application_pages[application]))
