"""The applications that use the most, and the fullest volumes. Hidden applications are in neither list."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from kubefolio.model.applications import Application
from kubefolio.model.data.storage import Stored
from kubefolio.model.usage.pods import list_running
from kubefolio.privacy.aliases import is_hidden
from kubefolio.rendering.components.links import METRICS, relative
from kubefolio.rendering.pages.base import World
from kubefolio.rendering.pages.metrics.amounts import (
    CPU,
    DISK,
    MEMORY,
    Amount,
    Bar,
    Resource,
    Source,
    format_share,
    read_amount,
)
from kubefolio.rendering.pages.parts import Link, format_size

_MOST = {MEMORY: 8, CPU: 3}
"""How many of the largest users of each resource are listed."""
_MOST_VOLUMES = 5


_Column = dict[Application, Amount]


class Ranking(NamedTuple):
    """The largest applications, with a bar for each resource that was measured."""

    sources: Sequence[Source]
    """Where the usage is from; empty for a ranking by requests."""
    resources: list[Resource]
    rows: dict[Link, list[Bar | None]]
    unmeasured: int
    """Number of running applications that no source knows."""
    applications: Sequence[Application] = ()
    """Those that have a row."""


class VolumeRow(NamedTuple):
    """A volume, and how full it is."""

    application: Link
    name: str
    bar: Bar
    size: str
    is_shared: bool
    other_claims: int = 0
    """Number of further claims on its file system."""


def rank_applications(world: World) -> Ranking:
    """Return the applications that use the most, or else those that request the most."""
    usage = world.current_usage
    columns = {resource: read_column(world, resource) for resource in _MOST}
    running = [application for application in world.application_pages if list_running(application.pods)]
    unmeasured = sum(application not in columns[MEMORY] for application in running)
    if not usage and not world.site.shows_gaps:
        # Missing requests are a failed check, so neither a zero nor the end of the list may point to them.
        # Even a short list, subtracted from the totals, says something about the rest.
        count = min(_MOST[MEMORY], len(running) // 2) if world.site.shows_audit else 0
        largest = _find_largest(columns[MEMORY], count)
        chosen = largest if len(largest) == count else []
        del columns[CPU]
    else:
        chosen = [largest for resource, count in _MOST.items() for largest in _find_largest(columns[resource], count)]
    if usage and (data := _read_data(world, chosen)):
        columns[DISK] = data
    has_marks = bool(usage) and world.site.shows_gaps
    bars = [_draw(column, resource, chosen, has_marks=has_marks) for resource, column in columns.items()]
    rows = {_link(world, application): [column.get(application) for column in bars] for application in chosen}
    sources = sorted({current.source for current in usage.values()})
    return Ranking(sources, list(columns), rows, unmeasured, chosen)


def read_column(world: World, resource: Resource) -> _Column:
    """Return what each measured application uses; if none is measured, what each requests."""
    column = {}
    for application in world.application_pages:
        if not world.current_usage:
            is_partial = bool(world.facts.pods.gap(application.namespace))
            column[application] = Amount(resource.add_requests(application.pods), is_partial)
        elif amount := read_amount(resource, world.current_usage.get(application)):
            column[application] = amount
    return column


def _read_data(world: World, applications: Sequence[Application]) -> _Column:
    column = {}
    for application in applications:
        volumes = _list_volumes(world, application)
        if measured := [volume.own_bytes for volume in volumes if volume.own_bytes is not None]:
            column[application] = Amount(sum(measured), len(measured) < len(application.claims))
    return column


def _list_volumes(world: World, application: Application) -> list[Stored]:
    """Return the volumes of an application that are measured and not hidden."""
    volumes = [world.storage.of(claim) for claim in application.claims if not is_hidden(claim.name, claim.namespace)]
    return [volume for volume in volumes if volume.measured_size]


def _find_largest(column: _Column, count: int) -> list[Application]:
    users = [application for application, amount in column.items() if amount.value > 0]
    return sorted(users, key=lambda application: -column[application].value)[:count]


def _draw(
    column: _Column, resource: Resource, chosen: Sequence[Application], *, has_marks: bool
) -> dict[Application, Bar]:
    """Return the bars of a column, all to one scale."""
    amounts = {application: column[application] for application in chosen if application in column}
    requests = {application: resource.add_requests(application.pods) if has_marks else 0 for application in amounts}
    scale = max((0, *requests.values(), *(amount.value for amount in amounts.values()))) or 1
    bars = {application: Bar("") for application in chosen if resource is DISK and not application.claims}
    for application, amount in amounts.items():
        text = resource.format(amount.value, is_partial=amount.is_partial)
        requested = requests[application]
        label = resource.format(requested) if requested else ""
        bars[application] = Bar(text, amount.value / scale, requested / scale, label)
    return bars


def rank_volumes(world: World) -> tuple[list[VolumeRow], int]:
    """Return the fullest file systems of applications' volumes, and how many volumes were compared."""
    owners = {volume: owner for owner in world.application_pages for volume in _list_volumes(world, owner)}
    by_file_system = defaultdict[tuple[str, ...], list[Stored]](list)
    for volume in sorted(owners, key=lambda volume: -volume.fullness):
        by_file_system[volume.shared_file_system or (volume.claim.namespace, volume.claim.name)].append(volume)
    rows = []
    for volume, *others in list(by_file_system.values())[:_MOST_VOLUMES]:
        bar = Bar(format_share(volume.fullness, "Prometheus"), volume.fullness)
        size = format_size(volume.measured_size)
        link = _link(world, owners[volume])
        rows.append(VolumeRow(link, volume.claim.name, bar, size, volume.own_bytes is None, len(others)))
    return rows, len(owners)


def _link(world: World, application: Application) -> Link:
    has_namesake = len(world.by_name[application.name]) > 1 and application.namespace
    name = f"{application.name} ({application.namespace})" if has_namesake else application.name
    return Link(name, relative(METRICS, world.application_pages[application]))
