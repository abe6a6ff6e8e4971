"""End a chart with the present. Thanos and Mimir may move a range back to a multiple of its step, by hours."""

from collections.abc import Iterable
from datetime import datetime, timedelta

from msgspec.structs import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.metrics import Point, Query, QueryResult, Series
from kubefolio.sources.prometheus.store import Store
from kubefolio.sources.prometheus.wire import Labels


def ask_until_now(store: Store, query: Query) -> QueryResult:
    """Return the result of a range query, whose last point is the answer to an instant query."""
    past = store.ask(query)
    if isinstance(past.series, Missing):
        return past
    step = timedelta(seconds=query.step_s)
    at = _find_end_of_steps(past.series, store.now, step) if query.counts_events else store.now
    present = store.ask(Query(query.id, query.present, query.labels), at)
    if isinstance(present.series, Missing):
        return past
    points: dict[Labels, list[Point]] = {}
    for series in past.series:
        points[series.labels] = [point for point in series.points if point.at <= at - step / 2]
    for series in present.series:
        points.setdefault(series.labels, []).extend(series.points)
    joined = tuple(Series(labels, tuple(points[labels])) for labels in sorted(points) if points[labels])
    return replace(past, series=joined, warnings=past.warnings or present.warnings)


def _find_end_of_steps(answer: Iterable[Series], now: datetime, step: timedelta) -> datetime:
    """Return the end of the answer's step that contains the present, so that each event is in exactly one step."""
    for series in answer:
        if series.points:
            whole_second = datetime.fromtimestamp(round(now.timestamp()), now.tzinfo)
            return whole_second + (series.points[0].at - whole_second) % step
    return now
