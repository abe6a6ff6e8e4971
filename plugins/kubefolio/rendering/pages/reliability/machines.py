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
from kubefolio.measures.promql import answer
from kubefolio.measures.queries import HOUR_S, WEEK_S
from kubefolio.model.usage.nodes import index_by_node
from kubefolio.rendering.components.encode import fill
from kubefolio.rendering.pages.base import World

MAX_NODES = 12
FULLEST = 5
"""Nodes that are shown if there are more than `MAX_NODES`."""
_AREA = '<svg viewBox="0 0 85 100" preserveAspectRatio="none" aria-hidden="true">{}</svg>'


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
    peaks: dict[str, float] = defaultdict(float)
    for column in columns:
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
        rows[name] = [_draw_usage(world, column.get(name, ())) for column in columns]
    return MachineTable([_title(world, resource) for resource in USES], rows, note)


def read_node_usage(world: World, query: str) -> dict[str, tuple[Point, ...]]:
    """Return the used share of a resource by node, in order of time."""
    return index_by_node(world.facts, answer(world.facts, world.site.catalogue.by_id[query]))


def _draw_usage(world: World, points: Sequence[Point]) -> UsageCell:
    """Return an area chart of the week, and the peak."""
    if not points:
        return UsageCell(Markup(), tr("not measured"))
    peak = max(point.value for point in points)
    return UsageCell(fill(_AREA, trace_week(world, points)), format_percent(peak, 0))


def trace_week(world: World, points: Sequence[Point]) -> Markup:
    """Return the SVG path of hourly shares, 85 wide and 100 high. Hours without data stay empty."""
    end = world.facts.queries.origin.observed_at or points[-1].at
    heights: dict[int, int] = {}
    for point in points:
        step = round((WEEK_S - (end - point.at).total_seconds()) / HOUR_S) // 2
        heights[step] = max(heights.get(step, 1), round(100 * min(1, point.value)))
    path = []
    for step, height in heights.items():
        if step - 1 not in heights:
            path.append(f"M{step} 100")
        path.append(f"L{step} {100 - height}")
        if step + 1 not in heights:
            path.append("h1V100z")
    return fill('<path d="{}"/>', "".join(path))


def _title(world: World, resource: Resource) -> str:
    """Return a column's title, with the capacity if all nodes have the same."""
    sizes = {getattr(node.capacity, resource.capacity_field) for node in seen(world.facts.nodes) if not node.is_virtual}
    size = sizes.pop() if len(sizes) == 1 else None
    if size is None or isinstance(size, Missing):
        return tr(resource.title)
    unit: Unit = "cores" if resource.query == "node.cpu" else "bytes"
    return tr(resource.title_with_size, size=format_value(size, unit))
