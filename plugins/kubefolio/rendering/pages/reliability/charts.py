"""The owner's own charts."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta

from markupsafe import Markup

from kubefolio.facts.base import Missing
from kubefolio.facts.metrics import NO_SERIES
from kubefolio.measures.promql import answer
from kubefolio.privacy.aliases import is_hidden
from kubefolio.rendering.components.chart import draw_chart, format_amount
from kubefolio.rendering.components.diagnosis import hide_reason
from kubefolio.rendering.pages.base import PageData
from kubefolio.support.frozen import frozen


@frozen
class ChartLine:
    """A series with its last value."""

    name: str
    drawing: Markup
    last: str


@frozen
class OwnChart:
    """The result of one of the owner's queries."""

    title: str
    definition: str
    lines: list[ChartLine] | Missing


def list_charts(page_data: PageData) -> Iterator[OwnChart]:
    """Yield each chart with its lines, or why it has none."""

    def tell(missing: Missing) -> Missing:
        return missing if page_data.site.is_private else hide_reason(missing)

    for chart in page_data.site.catalogue.charts:
        result = answer(page_data.facts, chart.query)
        if isinstance(result, Missing):
            yield OwnChart(chart.title, chart.definition, tell(result))
            continue
        window = page_data.find_week(result.step_s, timedelta(seconds=result.window_s))
        lines = []
        for series in result.known:
            if series.points and not is_hidden(*(value for _label, value in series.labels)):
                name = ", ".join(value for _label, value in series.labels)
                latest = series.points[-1].value
                drawing = draw_chart(chart.title, series.points, chart.unit, window, headline=abs(latest))
                lines.append(ChartLine(name, drawing, format_amount(latest, chart.unit)))
        yield OwnChart(chart.title, chart.definition, lines or tell(NO_SERIES))
