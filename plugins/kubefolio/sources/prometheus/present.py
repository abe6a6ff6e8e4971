"""End a chart with the present. Its other points are at multiples of its step, so the last may be hours old."""

from datetime import timedelta

from msgspec.structs import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.metrics import Query, QueryResult, Series
from kubefolio.sources.prometheus.store import MetricStore
from kubefolio.sources.prometheus.week import ask_steps, join_points


def ask_until_now(store: MetricStore, query: Query) -> QueryResult:
    """Return the result of a range query, whose last point is the answer to an instant query."""
    past = ask_steps(store, query)
    if isinstance(past.series, Missing):
        return past
    at = store.second
    if query.counts_events:  # at the end of the present step, so that each event is in exactly one step
        at += timedelta(seconds=-at.timestamp() % query.step_s)
    present = store.ask(Query(query.id, query.present, query.labels), at)
    if isinstance(present.series, Missing):
        return replace(past, series=present.series, detail=present.detail)
    # A later point of a chart would be taken for the present value, but a peak may be in any step.
    last = at - timedelta(seconds=1 if query.peaks_by else query.step_s / 2)
    earlier = [Series(line.labels, tuple(point for point in line.points if point.at <= last)) for line in past.series]
    return replace(past, series=join_points([*earlier, *present.series]), warnings=past.warnings or present.warnings)
