"""Charts of incidents: the hours of an outage, and the last 30 days."""

from __future__ import annotations

from collections import defaultdict
from datetime import timedelta
from typing import NamedTuple

from markupsafe import Markup

from kubefolio.rendering.components.encode import encode, fill
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.portfolio.incident_events import (
    LEAST,
    Outages,
)
from kubefolio.support.frozen import frozen
from kubefolio.support.language import day_and_month, tr, tr_known

AROUND = timedelta(minutes=30)
"""Time shown before and after an outage."""
DAY_WIDTH = 20
_BAR = '<rect class="{}" x="{}" y="44" width="13" height="72" rx="2"/>'


class OutageSpan(NamedTuple):
    """The place of an outage in its chart."""

    start_percent: int
    width_percent: int


@frozen
class OutageChart:
    """When each service was down."""

    bars: tuple[tuple[str, list[OutageSpan]], ...]
    """Each service's title, with its outages."""
    first: str
    last: str
    words: str


def chart_outages(outages: Outages) -> OutageChart:
    """Return the chart of at least one outage."""
    first = min(outage.start for _, outage in outages) - AROUND
    last = max(outage.end for _, outage in outages) + AROUND
    bars = defaultdict[str, list[OutageSpan]](list)
    phrases = []
    for objective, outage in outages:
        start_percent = round((outage.start - first) / (last - first) * 100)
        width_percent = round((outage.end - outage.start) / (last - first) * 100)
        bars[tr_known(objective.title)].append(OutageSpan(start_percent, max(1, width_percent)))
        phrases.append(tr("down from {start} to {end}", start=f"{outage.start:%H:%M}", end=f"{outage.end:%H:%M}"))
    words = "; ".join(dict.fromkeys(phrases))
    return OutageChart(tuple(bars.items()), f"{first:%H:%M}", f"{last:%H:%M} UTC", words[:1].upper() + words[1:])


def draw_bars(page_data: PageData) -> Markup:
    """Return a chart of the last 30 full days of the first measured availability; empty if there is none."""
    objectives = page_data.site.catalogue.objectives
    days = page_data.days_of(objectives[0])[-31:-1] if objectives else ()
    if not days:
        return Markup()
    shapes = []
    words = [tr("{name}, last 30 days", name=tr_known(objectives[0].title))]
    for index, day in enumerate(days):
        x = index * DAY_WIDTH
        if day.share is None or day.is_doubtful:
            shapes.append(fill(_BAR, "is-unknown", x))
        elif day.down_min < LEAST:
            shapes.append(fill(_BAR, "is-up", x))
        else:
            name = day_and_month(day.date)
            down = tr("{minutes} min down", minutes=round(day.down_min))
            words.append(f"{name}: {down}")
            shapes.append(fill(_BAR, "is-down", x))
            shapes.append(fill('<text class="is-said" x="{}" y="10">{}</text>', x, encode(name)))
            shapes.append(fill('<text x="{}" y="33">{}</text>', x, encode(down)))
    return fill(
        '<svg class="kf-bars" viewBox="0 0 600 150" role="img" aria-label="{}">{}<text x="0" y="140">{}</text>'
        '<text x="593" y="140" text-anchor="end">{}</text></svg>',
        encode("; ".join(words)),
        Markup().join(shapes),
        encode(day_and_month(days[0].date)),
        encode(day_and_month(days[-1].date)),
    )
