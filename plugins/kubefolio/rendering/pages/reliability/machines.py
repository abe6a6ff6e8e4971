"""How full the nodes were in the last week."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from statistics import median
from typing import NamedTuple

from markupsafe import Markup

from kubefolio.core.frozen import frozen
from kubefolio.core.language import format_percent, mark, tr
from kubefolio.facts.base import Missing
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import Point
from kubefolio.measures.base import Unit, format_value
from kubefolio.measures.pod_usage import answer_beside
from kubefolio.measures.promql import answer
from kubefolio.measures.queries import HOUR_S
from kubefolio.model.usage.nodes import index_by_node
from kubefolio.model.usage.peaks import Peaks
from kubefolio.rendering.components.chart import draw_chart
from kubefolio.rendering.components.usage import qualify
from kubefolio.rendering.pages.base import World

MAX_NODES = 12
FULLEST = 5
"""Nodes that are shown if there are more than `MAX_NODES`."""


class Resource(NamedTuple):
    """A column of the table."""

    query: str
    capacity_field: str
    title: str
    title_with_size: str


USES = (
    Resource("node.cpu", "cpu_cores", mark("CPU"), "{size}"),
    Resource("node.memory", "memory_bytes", mark("Memory"), mark("{size} memory")),
    Resource("node.disk", "ephemeral_storage_bytes", mark("All disks"), mark("All disks")),  # the size is of one
)


class UsageCell(NamedTuple):
    """A week of one resource of a node."""

    drawing: Markup
    peak: str


@frozen
class MachineTable:
    """The usage of nodes."""

    titles: list[str]
    rows: dict[str, list[UsageCell]]
    """By the name of the node."""
    note: str
    """Says so if only some nodes have a row."""


def build_machine_table(world: World) -> MachineTable:
    """Return the usage of all nodes, or of the fullest in a large cluster."""
    columns = [read_node_usage(world, resource.query) for resource in USES]
    between = [_read_peaks(world, resource.query) for resource in USES]
    peaks: dict[str, float] = defaultdict(float)
    for column in (*columns, *between):
        for name, points in column.items():
            peaks[name] = max(peaks[name], *(point.value for point in points))
    names = sorted(peaks)
    note = ""
    if len(names) > MAX_NODES:
        names = sorted(names, key=lambda name: -peaks[name])[:FULLEST]
        share = format_value(median(peaks.values()), "ratio")
        note = tr(
            "The {count} fullest of {whole}. The median is {share}.", count=FULLEST, whole=len(peaks), share=share
        )
    rows = {}
    for name in names:
        rows[name] = [
            _draw_usage(world, use, column.get(name, ()), highest.get(name, ()))
            for use, column, highest in zip(USES, columns, between, strict=True)
        ]
    return MachineTable([_title(world, resource) for resource in USES], rows, note)


def read_node_usage(world: World, query: str) -> dict[str, tuple[Point, ...]]:
    """Return the used share of a resource by node, in order of time."""
    return index_by_node(world.facts, answer(world.facts, world.site.catalogue.by_id[query]))


def _read_peaks(world: World, query: str) -> dict[str, tuple[Point, ...]]:
    if query == "node.disk":
        return {}
    return index_by_node(world.facts, answer_beside(world.facts, world.site.catalogue, f"{query}_peak", query))


def _draw_usage(world: World, resource: Resource, points: Sequence[Point], highest: Sequence[Point]) -> UsageCell:
    """Return a chart of the week, and the peak."""
    if not points:
        return UsageCell(Markup(), tr("not measured"))
    peak = max(point.value for point in (*points, *highest))
    minutes = 15 if resource.query == "node.cpu" else 0
    peaks = Peaks(highest, average_minutes=minutes) if highest else None
    drawing = draw_chart(tr(resource.title), points, "ratio", world.find_week(HOUR_S), top=1, peaks=peaks)
    is_partial = not highest and resource.query != "node.disk"
    return UsageCell(drawing, qualify(format_percent(peak, 0), is_partial=is_partial))


def _title(world: World, resource: Resource) -> str:
    """Return a column's title, with the capacity if all nodes have the same."""
    sizes = {getattr(node.capacity, resource.capacity_field) for node in seen(world.facts.nodes) if not node.is_virtual}
    size = sizes.pop() if len(sizes) == 1 else None
    if size is None or isinstance(size, Missing):
        return tr(resource.title)
    unit: Unit = "cores" if resource.query == "node.cpu" else "bytes"
    return tr(resource.title_with_size, size=format_value(size, unit))
