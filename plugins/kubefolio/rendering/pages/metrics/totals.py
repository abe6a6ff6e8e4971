"""CPU, memory and disk space of the whole cluster."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import NamedTuple

from markupsafe import Markup

from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.metrics import NO_SERIES, Point
from kubefolio.measures.pod_usage import answer_beside
from kubefolio.measures.promql import answer, latest
from kubefolio.measures.queries import HOUR_S
from kubefolio.measures.usage import add_up_peaks, add_up_week, find_node_total
from kubefolio.model.usage.nodes import NodeTotal, add_up_sizes, is_current
from kubefolio.model.usage.peaks import Peaks
from kubefolio.rendering.components.chart import LevelLine, draw_chart
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.metrics.amounts import CPU, DISK, MEMORY, Resource, Source, ValueBar, format_share
from kubefolio.rendering.pages.metrics.nodes import NodeLoad
from kubefolio.support.arithmetic import exact_sum
from kubefolio.support.language import tr

_MOSTLY = 0.9
"""If all nodes were measured for less of the week, a chart shows the share of those that were, without gaps."""


class Total(NamedTuple):
    """One resource of all nodes that were measured."""

    bar: ValueBar
    size: str = ""
    coverage: str = ""
    """Says so if those aren't exactly the cluster's nodes."""
    week: str = ""
    """The chart of the last 7 days."""
    amount: float | None = None
    """None unless it's known which nodes it covers."""
    nodes: frozenset[str] = frozenset()
    is_requested: bool = False


def add_up(page_data: PageData, load: NodeLoad) -> tuple[Source, dict[Resource, Total | None]]:
    """Return the source of the totals, and the total of each resource that it can know."""
    totals = {resource: _read_prometheus(page_data, load, resource) for resource in (CPU, MEMORY, DISK)}
    if load.source != "Prometheus" and not (totals[CPU] or totals[MEMORY]):
        return load.source, {resource: _add_amounts(load, resource) for resource in (CPU, MEMORY)}
    return "Prometheus", totals


def _read_prometheus(page_data: PageData, load: NodeLoad, resource: Resource) -> Total | None:
    """Return the sum of the nodes' rows, or else the answer to the query for the whole cluster."""
    week = _read_week(page_data, resource)
    of_nodes = find_node_total(page_data.facts, page_data.site.catalogue.by_id[f"cluster.{resource.name}"])
    if of_nodes:
        share = of_nodes.share
        total = _describe(load, resource, share, of_nodes.nodes)
    elif week:
        share = week[-1].value
        total = _describe(load, resource, share, load.exported[resource])
    else:
        return None
    if resource is DISK:
        total = _with_disk_size(total, share, _find_disk_size(page_data, of_nodes))
    return total._replace(week=_draw_week(page_data, resource, total, week, of_nodes))


def _draw_week(
    page_data: PageData, resource: Resource, total: Total, week: Sequence[Point], now: NodeTotal | None
) -> Markup:
    """Return the chart of a total: in cores or bytes if the nodes' sizes give those, else in percent.

    `week` is from the query for the whole cluster, which also knows of the nodes that were removed.
    """
    window = page_data.find_week(HOUR_S)
    title = tr(resource.title)
    by_time = add_up_week(page_data.facts, resource.name) if now else {}
    peaks = None
    if now and by_time and not (week and _has_removed_nodes(page_data)):
        amounts = [Point(at, then.share * then.size) for at, then in by_time.items() if not then.left_out]
        peaks = _read_peaks(page_data, resource)
        if len(amounts) >= _MOSTLY * len(by_time):
            marks = _list_marks(total, now.size)
            return draw_chart(title, amounts, resource.unit, window, top=now.size, marks=marks, peaks=peaks)
        week = [Point(at, then.share) for at, then in by_time.items()]
        if peaks:
            largest_size = max(then.size for then in by_time.values())
            shares = [Point(point.at, point.value / largest_size) for point in peaks.points]
            peaks = peaks._replace(points=shares, is_partial=True)
    return draw_chart(title, week, "ratio", window, top=1, marks=_list_marks(total, 1), peaks=peaks)


def _read_peaks(page_data: PageData, resource: Resource) -> Peaks | None:
    if resource is DISK:
        return None
    query, minutes = ("node.cpu_peak", 15) if resource is CPU else ("node.memory_average", 5)
    result = answer_beside(page_data.facts, page_data.site.catalogue, query, f"node.{resource.name}")
    points = add_up_peaks(page_data.facts, resource.name, result)
    return Peaks(points, average_minutes=minutes) if points else None


def _list_marks(total: Total, whole: float) -> list[LevelLine]:
    if not total.bar.requested:
        return []
    return [LevelLine("requested", total.bar.mark * whole, tr("Requested {amount}", amount=total.bar.requested))]


def _has_removed_nodes(page_data: PageData) -> bool:
    count = attempt(lambda: latest(page_data.facts, page_data.site.catalogue.by_id["cluster.removed_nodes"]))
    return not isinstance(count, Missing) and count > 0


def _find_disk_size(page_data: PageData, of_nodes: NodeTotal | None) -> float | Missing:
    """Return what the share of disks is of. An owner's query for that share needs their query for the size."""
    replaced = {query.id for query in page_data.site.catalogue.own_queries}
    if "cluster.disk_size" not in replaced and "cluster.disk" in replaced:
        return NO_SERIES
    if "cluster.disk_size" not in replaced and of_nodes:
        return of_nodes.size
    return attempt(lambda: latest(page_data.facts, page_data.site.catalogue.by_id["cluster.disk_size"]))


def _with_disk_size(total: Total, share: float, size: float | Missing) -> Total:
    """Return the total in bytes. Only Prometheus knows all disks of a node, and older snapshots lack their size."""
    if isinstance(size, Missing):
        return total
    return total._replace(bar=ValueBar(DISK.format(share * size), share), size=DISK.format(size))


def _read_week(page_data: PageData, resource: Resource) -> tuple[Point, ...]:
    """Return the used share in each hour; nothing unless the series reaches the present."""
    result = answer(page_data.facts, page_data.site.catalogue.by_id[f"cluster.{resource.name}"])
    if isinstance(result, Missing) or not result.known:
        return ()
    points = result.known[0].points
    return points if is_current(page_data.facts, points, result.step_s) else ()


def _add_amounts(load: NodeLoad, resource: Resource) -> Total | None:
    left_out = {name for name, node in load.nodes.items() if not node.adds_capacity}
    amounts = {name: amount for name, amount in load.read_amounts(resource).items() if name not in left_out}
    amount = exact_sum(amounts.values())
    is_partial = load.lacks_pods if load.source == "requests" else not load.nodes
    if not amounts or (is_partial and not amount):
        return None
    text = resource.format(amount, is_partial=is_partial)
    size = _add_sizes(load, resource, amounts)
    if not size:
        return Total(ValueBar(text), coverage=_describe_coverage(load, amounts))
    total = _describe(load, resource, amount / size, amounts)
    is_all_requests = load.source == "requests" and not is_partial
    bar = ValueBar(text, amount / size) if load.source == "requests" else total.bar._replace(text=text)
    if is_all_requests:
        bar = load.describe_requested(resource, amount, size)
    return total._replace(bar=bar, amount=amount, is_requested=load.source == "requests")


def _add_sizes(load: NodeLoad, resource: Resource, names: Collection[str]) -> float:
    """Return what some nodes have together; 0 unless it's known of each."""
    sizes = {name: load.find_size(name, resource) for name in names}
    if not all(sizes.values()):
        return 0
    return add_up_sizes((size, load.nodes[name].is_container) for name, size in sizes.items())


def _describe(load: NodeLoad, resource: Resource, share: float, names: Collection[str]) -> Total:
    """Return the total of the named nodes, as an amount if their size is known."""
    coverage = _describe_coverage(load, names)
    size = _add_sizes(load, resource, names)
    if not size:
        return Total(ValueBar(format_share(share, "Prometheus"), share), coverage=coverage)
    bar = ValueBar(resource.format(share * size), share)
    if not load.lacks_pods:
        amount = exact_sum(resource.add_requests(load.pods[name]) for name in names)
        requested = load.describe_requested(resource, amount, size)
        bar = bar._replace(mark=requested.length or 0, requested=requested.text)
    return Total(bar, resource.format(size), coverage, amount=share * size, nodes=frozenset(names))


def _describe_coverage(load: NodeLoad, names: Collection[str]) -> str:
    if not names or not load.nodes.keys() >= set(names):
        return tr("Which nodes this covers is not known.")
    whole = sum(not node.is_virtual for node in load.nodes.values())
    if len(names) < whole:
        return tr("Covers only {count} of {whole} nodes.", count=len(names), whole=whole)
    return ""
