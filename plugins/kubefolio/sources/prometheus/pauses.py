"""Find the minutes in which Gatus only repeated its last result, by its counter of results.

It checks nothing while its `connectivity` checker finds no internet. Our other probes can't stand still like that: the
blackbox exporter checks when it's scraped, and Uptime Kuma drops the series of a paused monitor.
"""

from collections.abc import Iterator, Mapping

from kubefolio.facts.metrics import Query
from kubefolio.facts.series import PROBE_LABELS
from kubefolio.facts.uptime import DAY_MIN, Span, Timeline, clip, combine, count_observed, intersect
from kubefolio.sources.prometheus.minutes import choose_piece_length
from kubefolio.sources.prometheus.repeats import ask_in_pieces, pair_with_usual
from kubefolio.sources.prometheus.store import MetricStore, Minutes
from kubefolio.sources.prometheus.wire import Labels

_ENDPOINT = PROBE_LABELS["gatus_results_endpoint_success"]
_SUM = f"sum by ({', '.join(_ENDPOINT)})"
_WITHOUT_RESULT = Query(
    "no result", f"0 * ({_SUM} (gatus_results_total) == {_SUM} (gatus_results_total offset 1m))", _ENDPOINT
)
"""A counter that was reset has changed too, and one that's absent says nothing."""
_EARLIER_MIN = DAY_MIN
"""So much time before the wanted minutes shows how often an endpoint is checked."""
_LATENESS = 1.5
"""A wait may be so many times the usual one, and a minute more, because checks queue and scrapes drift."""
_LONGEST_QUEUE_MIN = 15
"""In an outage, a check may wait so long for the timeouts of the others."""


def is_gatus(labels: Labels) -> bool:
    """Return whether a probe is an endpoint of Gatus."""
    return any(name == "name" for name, _ in labels)


def read_pauses(store: MetricStore, series: Mapping[Labels, Timeline]) -> Minutes:
    """Return the minutes in which a check of these probes was overdue, or raise QueryError."""
    endpoints = [timeline for labels, timeline in series.items() if is_gatus(labels)]
    wanted = ((Span(span.start - _EARLIER_MIN, span.end, 1),) for span in combine(endpoints, min))
    periods = [range(span.start, span.end) for span in combine(wanted, min)]
    answer = ask_in_pieces(store, _WITHOUT_RESULT, periods, choose_piece_length(len(endpoints)))
    pauses = []
    for labels, waits in answer.series:
        sampled = series.get(labels, ())  # a counter also stands still while it isn't scraped
        overdue = tuple(wait for wait in _list_overdue(waits) if not _is_queued(wait, sampled))
        pauses.append((labels, intersect([overdue, sampled])))
    return Minutes(pauses, answer.warnings)


def _list_overdue(waits: Timeline) -> Iterator[Span]:
    """Yield the end of each wait that's too long. A result stands for the usual time between two checks."""
    for wait, usual_min in pair_with_usual(waits):
        if wait.minutes > _LATENESS * usual_min + 1:
            yield Span(wait.start + usual_min, wait.end, 0)


def _is_queued(wait: Span, results: Timeline) -> bool:
    """Return whether a wait is short, and between two failures. It's then a part of that outage."""
    with_next_result = clip(results, wait.start, wait.end + 1)
    failed_min = count_observed(span for span in with_next_result if span.share == 0)
    return wait.minutes <= _LONGEST_QUEUE_MIN and failed_min > wait.minutes
