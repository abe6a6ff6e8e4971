"""Find the highest values of a week, and keep only those, so that a snapshot stays small."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import datetime, timedelta
from operator import attrgetter

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.cluster import Node
from kubefolio.facts.metrics import Point, Query, QueryResult, Series
from kubefolio.sources.prometheus.store import Store
from kubefolio.sources.prometheus.wire import Labels

_DAY_S = 86400
_DAY = timedelta(days=1)
_VALUE = attrgetter("value")


def ask_for_highest_day(store: Store, query: Query) -> QueryResult:
    """Return the highest value of each series in the last 7 days, at the start of its day in UTC.

    The query's ranges are `1d`. They're shortened for the first and the last day, which the week only has a part of.
    """
    midnight = store.now.replace(hour=0, minute=0, second=0, microsecond=0)
    start = store.now - 7 * _DAY
    parts = (
        (_shorten_ranges(query, midnight - 6 * _DAY - start), midnight - 6 * _DAY),
        (replace(query, window_s=5 * _DAY_S, step_s=_DAY_S), midnight),
        (_shorten_ranges(query, store.now - midnight), store.now),
    )
    days = defaultdict[Labels, list[Point]](list)
    warnings: tuple[Untrusted, ...] = ()
    for part, end in parts:
        result = store.ask(part, end)
        if isinstance(result.series, Missing):
            return replace(query.answered(result.series), detail=result.detail)
        warnings = warnings or result.warnings
        for series in result.series:
            for point in series.points:
                began_at = midnight if point.at > midnight else max(start, point.at - _DAY)
                days[series.labels].append(Point(began_at, point.value))
    highest = tuple(Series(labels, (max(days[labels], key=_VALUE),)) for labels in sorted(days))
    return query.answered(highest, warnings)


def _shorten_ranges(query: Query, span: timedelta) -> Query:
    seconds = max(1, round(span.total_seconds()))
    return replace(query, promql=query.promql.replace("[1d", f"[{seconds}s"))


def keep_peaks_of_nodes(result: QueryResult, nodes: Iterable[Node], capacity_field: str) -> QueryResult:
    """Return each node's highest share, and its share at the time when all nodes together used the most."""
    if isinstance(result.series, Missing):
        return result
    sizes = {node.name: getattr(node.capacity, capacity_field) for node in nodes}
    totals = defaultdict[datetime, float](float)
    for series in result.series:
        size = sizes.get(dict(series.labels)[Untrusted("nodename")], 0)
        for point in series.points:
            totals[point.at] += 0 if isinstance(size, Missing) else point.value * size
    busiest_at = max(totals, key=totals.__getitem__, default=None)
    kept = []
    for series in result.series:
        highest = max(series.points, key=_VALUE, default=None)
        points = tuple(point for point in series.points if point is highest or point.at == busiest_at)
        kept.append(Series(series.labels, points))
    return replace(result, series=tuple(kept))
