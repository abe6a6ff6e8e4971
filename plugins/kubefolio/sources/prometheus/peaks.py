"""Find the highest values of a week, and keep only those, so that a snapshot stays small."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime, timedelta
from operator import attrgetter

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.cluster import Node
from kubefolio.facts.metrics import Point, Query, QueryResult, Series
from kubefolio.sources.prometheus.kept_answers import BLOCK_S, round_down
from kubefolio.sources.prometheus.store import MetricStore
from kubefolio.sources.prometheus.week import Part, ask_in_parts, join_points

_VALUE = attrgetter("value")
_EARLIER = {Untrusted("reason"): Untrusted("earlier")}


def ask_for_highest_day(store: MetricStore, query: Query) -> QueryResult:
    """Return the highest value of each series in the last 7 days, at a time of its day in UTC."""
    return ask_in_parts(store, query, _keep_highest)


def ask_for_peaks_of_containers(store: MetricStore, query: Query) -> QueryResult:
    """Return the highest values of the last three days, and with the `reason` "earlier" those of the days before."""
    three_days_ago = round_down(store.second - timedelta(days=3), BLOCK_S)

    def join(parts: Sequence[Part]) -> Iterator[Series]:
        return _keep_highest([_mark_as_earlier(part) if part.end <= three_days_ago else part for part in parts])

    return ask_in_parts(store, query, join, three_days_ago)


def _mark_as_earlier(part: Part) -> Part:
    marked = []
    for series in part.series:
        labels = _EARLIER | dict(series.labels)
        marked.append(Series(tuple(sorted(labels.items())), series.points))
    return part._replace(series=tuple(marked))


def _keep_highest(parts: Sequence[Part]) -> Iterator[Series]:
    """Yield the highest value of each series, at the start of the first part that has it."""
    dated = (
        Series(series.labels, (Point(part.start, point.value),))
        for part in parts
        for series in part.series
        for point in series.points
    )
    for series in join_points(dated):
        yield Series(series.labels, (max(series.points, key=_VALUE),))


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
