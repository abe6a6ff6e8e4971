"""The table with a chart for each node and resource, which 1.8.0 had as "Node history"."""

from __future__ import annotations

from typing import NamedTuple

from markupsafe import Markup

from kubefolio.core.frozen import frozen
from kubefolio.core.language import format_percent, tr
from kubefolio.measures.queries import HOUR_S
from kubefolio.rendering.components.chart import draw_chart
from kubefolio.rendering.components.usage import qualify
from kubefolio.rendering.pages.base import World
from kubefolio.rendering.pages.reliability.machines import USES, NodeWeek, Resource, build_node_history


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
    history = build_node_history(world)
    if history is None:
        return MachineTable([tr(resource.title) for resource in USES], {}, "")
    rows = {}
    for name, weeks in history.rows.items():
        rows[name] = [_draw_usage(world, resource, week) for resource, week in zip(USES, weeks, strict=True)]
    return MachineTable(history.titles, rows, history.note)


def _draw_usage(world: World, resource: Resource, week: NodeWeek) -> UsageCell:
    if not week.points:
        return UsageCell(Markup(), tr("not measured"))
    between = week.peaks.points if week.peaks else ()
    peak = max(point.value for point in (*week.points, *between))
    drawing = draw_chart(tr(resource.title), week.points, "ratio", world.find_week(HOUR_S), top=1, peaks=week.peaks)
    is_partial = not between and resource.query != "node.disk"
    return UsageCell(drawing, qualify(format_percent(peak, 0), is_partial=is_partial))
