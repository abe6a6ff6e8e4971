"""The longer view of the cluster's totals, from the history."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import UTC, datetime, time, timedelta
from typing import NamedTuple

from markupsafe import Markup

from kubefolio.facts.metrics import Point
from kubefolio.facts.past.history import YEAR
from kubefolio.rendering.components.chart import WEEK, ChartWindow, draw_chart
from kubefolio.rendering.components.encode import format_day
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.metrics.amounts import Resource
from kubefolio.rendering.pages.metrics.totals import Total
from kubefolio.support.language import tr

_DAY = timedelta(days=1)


class LongView(NamedTuple):
    """The recorded shares of each resource, with one value a day."""

    title: str
    charts: Mapping[Resource, Markup]


def draw_long_view(page_data: PageData, totals: Mapping[Resource, Total | None]) -> LongView | None:
    """Return the last year of the history; None unless it covers more than the week that Prometheus has."""
    now = page_data.facts.queries.origin.observed_at
    if now is None:
        return None
    today = datetime.combine(now, time(), UTC)
    days = {
        resource: _list_days(page_data, resource, today) for resource, total in totals.items() if total and total.week
    }
    start = min((points[0].at for points in days.values() if points), default=today)
    if today - start <= WEEK:
        return None
    window = ChartWindow(start, today, int(_DAY.total_seconds()))
    charts = {resource: draw_chart(tr(resource.title), days[resource], "ratio", window, top=1) for resource in days}
    return LongView(tr("Since {day}", day=format_day(start, now)), charts)


def _list_days(page_data: PageData, resource: Resource, today: datetime) -> list[Point]:
    """Return the last recorded share of each day that has one."""
    shares = {}
    for state in page_data.site.past:
        day = datetime.combine(state.at, time(), UTC)
        share = (state.measures or {}).get(f"{resource.name}.usage")
        if isinstance(share, int | float) and today - YEAR < day <= today:
            shares[day] = share
    return [Point(day, shares[day]) for day in sorted(shares)]
