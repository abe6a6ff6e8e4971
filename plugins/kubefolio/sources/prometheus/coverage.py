"""Find out for how much of its window a query has data. Prometheus answers for 30 days, even if it has two minutes."""

from msgspec.structs import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.metrics import Query, QueryResult
from kubefolio.facts.promql_text import close_comment, list_selectors
from kubefolio.sources.prometheus.present import ask_until_now
from kubefolio.sources.prometheus.store import MetricStore

_SAMPLES = 288
"""So many moments of a window are looked at: every five minutes of a day."""
_MINUTE_S = 60


def ask_with_coverage(store: MetricStore, query: Query) -> QueryResult:
    """Return the result of a query; if it looks back, with the time for which there's data."""
    result = ask_until_now(store, query) if query.present else store.ask(query)
    if not query.looks_back_s or isinstance(result.series, Missing) or not result.series:
        return result
    series = store.ask(Query(query.id, _count_observed_seconds(query))).series
    if isinstance(series, Missing):
        return replace(result, covered_s=series)
    seconds = [point.value for counted in series for point in counted.points]
    return replace(result, covered_s=round(max(seconds, default=0)))


def _count_observed_seconds(query: Query) -> str:
    """Return PromQL for the time in which any of a query's series existed. Very young ones count by the minute."""
    sources = [close_comment(query.observed)] if query.observed else list_selectors(query.promql)
    present = " or ".join(f"group({source})" for source in sources) or "vector(1)"
    step_s = max(query.looks_back_s // _SAMPLES, _MINUTE_S)
    whole = f"{step_s} * count_over_time(({present})[{query.looks_back_s}s:{step_s}s])"
    recent = f"{_MINUTE_S} * count_over_time(({present})[{3 * step_s}s:{_MINUTE_S}s])"
    return f"{whole} > {2 * step_s} or {recent}"
