"""Find the minutes for which a server only repeats an older sample, by the samples' own times.

Prometheus does that for five minutes. Without this, a node that reboots in four would never have been away.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain
from statistics import median_high

from msgspec.structs import replace

from kubefolio.facts.base import Untrusted
from kubefolio.facts.metrics import Query
from kubefolio.facts.promql_text import STRING, list_selectors, strip_comments
from kubefolio.facts.series import PROBE_LABELS
from kubefolio.facts.uptime import DAY_MIN, HOUR_MIN, Span, Timeline, join, subtract
from kubefolio.sources.prometheus.store import MetricStore, Minutes
from kubefolio.sources.prometheus.wire import Labels

_NEIGHBOURS = 10
"""So many samples before and after a pause say how often a series is scraped."""
_FREQUENT_SCRAPES = {18: "34s", 38: "17s"}
"""With more than so many samples in ten minutes, the next one is due within this time."""


def ask_sampled_minutes(store: MetricStore, query: Query, minutes: range) -> Minutes:
    """Return a query's values without the minutes in which a sample was due and didn't come, or raise QueryError."""
    answer = store.ask_minutes(query, minutes)
    if not answer.series or not _reads_single_samples(query.promql):
        return answer
    pauses = _ask_day_by_day(store, _select_pauses(query), range(minutes.start - HOUR_MIN, minutes.stop))
    gaps = {labels: tuple(_list_unusual(timeline)) for labels, timeline in pauses.series}
    if any(gap.minutes == 1 for gap in chain.from_iterable(gaps.values())):
        for labels, timeline in _ask_skipped_minutes(store, query, minutes):
            gaps[labels] = subtract(gaps.get(labels, ()), timeline)
    series = [(labels, subtract(timeline, gaps.get(labels, ()))) for labels, timeline in answer.series]
    return Minutes(series, (*answer.warnings, *pauses.warnings))


def _ask_day_by_day(store: MetricStore, query: Query, minutes: range) -> Minutes:
    """Return the values of a query that reads dozens of samples for each minute, or raise QueryError."""
    return ask_in_pieces(store, query, [minutes], DAY_MIN)


def ask_in_pieces(store: MetricStore, query: Query, periods: Iterable[range], piece_min: int) -> Minutes:
    """Return the values of a query in periods that don't overlap, or raise QueryError."""
    spans = defaultdict[Labels, list[Span]](list)
    warnings: list[Untrusted] = []
    for minutes in periods:
        for start in range(0, len(minutes), piece_min):
            answer = store.ask_minutes(query, minutes[start : start + piece_min])
            warnings += answer.warnings
            for labels, timeline in answer.series:
                spans[labels] += timeline
    return Minutes([(labels, join(pieces)) for labels, pieces in spans.items()], tuple(warnings))


def _reads_single_samples(promql: str) -> bool:
    """Return whether a query reads the latest samples of named metrics. A rate over a range spans its own gaps."""
    code = re.sub(STRING, "", strip_comments(promql))
    return bool(list_selectors(promql)) and "[" not in code and "__name__" not in code


def _select_pauses(query: Query) -> Query:
    """Return a query with a value in each minute that has no new sample.

    It counts samples, since `timestamp()` takes Prometheus 2 hundreds of times as long for a week.
    """
    present = []
    fresh = []
    for selector in list_selectors(query.promql):
        group = _group(query, selector)
        on_time = f"count_over_time({selector}[59s999ms])"
        for samples, due_within in _FREQUENT_SCRAPES.items():
            frequent = f"count_over_time({selector}[10m]) > {samples}"
            on_time += f" unless ({frequent} unless count_over_time({selector}[{due_within}]))"
        present.append(f"{group} ({selector})")
        fresh.append(f"{group} ({on_time})")
    return replace(query, promql=f"({' or '.join(present)}) unless ({' or '.join(fresh)})")


def _ask_skipped_minutes(store: MetricStore, query: Query, minutes: range) -> Iterator[tuple[Labels, Timeline]]:
    """Yield the minutes that lie between two samples of a series that's scraped every 61 to 89 seconds.

    It has a sample less than 30 seconds before and after such a minute. A missed scrape at 60 seconds can't have both.
    """
    skipped = []
    for selector in list_selectors(query.promql):
        before = f"count_over_time({selector}[29s] offset 2m)"
        after = f"count_over_time({selector}[29s] offset 31s)"
        is_seldom = f"count_over_time({selector}[10m]) <= 10"
        skipped.append(f"{_group(query, selector)} ({before} and {after} and {is_seldom})")
    one_later = range(minutes.start + 1, minutes.stop + 1)
    for labels, timeline in _ask_day_by_day(store, replace(query, promql=" or ".join(skipped)), one_later).series:
        yield labels, tuple(replace(span, start=span.start - 1, end=span.end - 1) for span in timeline)


def _group(query: Query, selector: str) -> str:
    labels = PROBE_LABELS[selector] if query.watches == "probes" else ()
    return f"group by ({', '.join(labels)})"


def _list_unusual(pauses: Timeline) -> Iterator[Span]:
    """Yield the pauses that are longer than those around them: a probe may only run every five minutes."""
    return (pause for pause, usual_min in pair_with_usual(pauses) if pause.minutes > usual_min)


def pair_with_usual(pauses: Timeline) -> Iterator[tuple[Span, int]]:
    """Yield each pause between two samples, with the minutes of the longest usual one around it."""
    waits = []  # for each sample, the minutes until the next one, less one
    positions = []
    end = 0
    for pause in pauses:
        waits += [0] * min(_NEIGHBOURS, pause.start - end - 1)
        positions.append(len(waits))
        waits.append(pause.minutes)
        end = pause.end
    waits += [0] * _NEIGHBOURS
    for pause, at in zip(pauses, positions, strict=True):
        before = _find_longest_usual(waits[at - _NEIGHBOURS : at])
        after = _find_longest_usual(waits[at + 1 : at + 1 + _NEIGHBOURS])
        yield pause, max(before, after)


def _find_longest_usual(waits: Sequence[int]) -> int:
    """Return the longest pause without a missed sample. At 130 seconds, most have one minute, and some have two."""
    shortest = min(waits)
    return max(median_high(waits), shortest + 1 if shortest else 0)
