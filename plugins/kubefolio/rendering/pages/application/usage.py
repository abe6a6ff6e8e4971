"""The charts of an application: its CPU, its memory and its fullest volume."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from markupsafe import Markup

from kubefolio.facts.base import Missing
from kubefolio.facts.metrics import Point
from kubefolio.facts.workloads import Pod
from kubefolio.measures.queries import STEP_OF_USE_S
from kubefolio.model.applications import Application
from kubefolio.model.usage.peaks import Peaks
from kubefolio.model.usage.pods import CurrentUsage, list_running
from kubefolio.rendering.components.chart import ChartWindow, LevelLine, draw_chart
from kubefolio.rendering.components.usage import Use
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.metrics.amounts import CPU, MEMORY, Resource, read_amount
from kubefolio.rendering.pages.metrics.rankings import list_measured_volumes
from kubefolio.rendering.pages.parts import format_size
from kubefolio.support.arithmetic import exact_sum
from kubefolio.support.language import tr, tr_known


class UsageChart(NamedTuple):
    """A chart with its title and its present value."""

    title: str
    amount: str
    detail: str
    drawing: Markup
    note: str = ""
    """Why the amount differs from the end of the line."""


def list_usage_charts(page_data: PageData, application: Application) -> Iterator[UsageChart]:
    """Yield the charts that have data. The lines of requests and limits belong to the audit."""
    if not page_data.facts.queries.origin.observed_at:
        return
    window = page_data.find_week(STEP_OF_USE_S)
    running = list_running(application.pods) if page_data.site.shows_gaps else []
    for resource, use in zip((CPU, MEMORY), page_data.usage[application], strict=False):
        if not use.step_s:  # the query has no answer, or there's only the current value
            continue
        current = page_data.current_usage.get(application)
        now = read_amount(resource, current)
        amount = resource.format(now.value, is_partial=now.is_partial) if now else ""
        title = tr_known(use.title)
        peaks = page_data.peaks.get((application, resource.name))
        points = _choose_points(page_data, resource, use, peaks)
        if resource is MEMORY and current:
            points = _end_with(points, current, window)
        # The query for peaks may have failed, but the week's highest value is at least the present one.
        if now and not peaks and all(now.value > point.value for point in points):
            peaks = Peaks(is_partial=True)
        marks = list(_list_marks(resource, running))
        headline = now.value if now else 0
        if drawing := draw_chart(title, points, use.unit, window, marks=marks, peaks=peaks, headline=headline):
            yield UsageChart(title, amount, "", drawing, _explain_headline(page_data, resource, current) if now else "")
    if page_data.volume_weeks and application.claims:
        yield from _chart_fullest_volume(page_data, application, window)


def _choose_points(page_data: PageData, resource: Resource, use: Use, peaks: Peaks | None) -> tuple[Point, ...]:
    """Return the week's reliable points, or without any, its highest peak."""
    points = () if isinstance(use.points, Missing) else use.points
    if (
        resource is CPU and page_data.partly_watched
    ):  # an average of which Prometheus missed a part would look like a dip
        points = tuple(point for point in points if point.at not in page_data.partly_watched)
    if peaks and not points:  # a short job runs between two points
        return (max(peaks.points, key=lambda point: point.value),)
    return points


def _end_with(points: tuple[Point, ...], current: CurrentUsage, window: ChartWindow) -> tuple[Point, ...]:
    """Return points whose present one is the memory of the running pods. A workload's series outlasts its pods."""
    if points and points[-1].at == window.end and current.source == "Prometheus" and not current.is_partial:
        return (*points[:-1], Point(window.end, current.memory_bytes))
    return points


def _explain_headline(page_data: PageData, resource: Resource, current: CurrentUsage | None) -> str:
    """Return what the present amount and the line are, if they're measured differently."""
    if current and current.source != "Prometheus":
        return tr("The number is from metrics-server, and the line from Prometheus.")
    if resource is CPU and page_data.pod_meter:
        return tr("The number is a 15-minute average. The line has 4-hour averages.")
    return ""


def _chart_fullest_volume(page_data: PageData, application: Application, window: ChartWindow) -> Iterator[UsageChart]:
    volume = max(list_measured_volumes(page_data, application), key=lambda volume: volume.fullness, default=None)
    if volume and (week := page_data.volume_weeks.get((volume.claim.namespace, volume.claim.name))):
        detail = tr("of {size}", size=format_size(volume.measured_size))
        if volume.own_bytes is None:
            detail = f"{detail}, {tr('whole file system')}"
        drawing = draw_chart(tr("In use"), week.points, "bytes", window, top=volume.measured_size, peaks=week.peaks)
        yield UsageChart(volume.claim.name, format_size(volume.used or 0), detail, drawing)


def _list_marks(resource: Resource, pods: Sequence[Pod]) -> Iterator[LevelLine]:
    """Yield what the pods request now, and their limit if every container has one."""
    if requested := resource.add_requests(pods):
        yield LevelLine("requested", requested, tr("Requested {amount}", amount=resource.format(requested)))
    limits = [size.cpu_limit if resource is CPU else size.memory_limit for pod in pods for size in pod.sizes]
    if limits and all(limits) and all(pod.sizes for pod in pods):
        yield LevelLine("limit", exact_sum(limits), tr("Limit {amount}", amount=resource.format(exact_sum(limits))))
