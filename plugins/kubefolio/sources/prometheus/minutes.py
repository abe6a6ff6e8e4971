"""Read a query minute by minute, in pieces that every server's default limits allow."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field

from kubefolio.facts.base import Untrusted
from kubefolio.facts.metrics import Query
from kubefolio.facts.uptime import DAY_MIN, HOUR_MIN, Timeline, list_gaps
from kubefolio.sources.prometheus.repeats import ask_sampled_minutes
from kubefolio.sources.prometheus.store import MetricStore, QueryError
from kubefolio.sources.prometheus.wire import Labels

LONGEST_PIECE_MIN = 7 * DAY_MIN
"""Prometheus, Thanos and Mimir return at most 11,000 points of a series."""
POINTS_PER_PIECE = 300_000
POINTS_PER_COLLECTION = 10_000_000
"""Older days are left to the next collection."""
LONGEST_SILENCE_MIN = 90 * DAY_MIN
"""After so much time without a sample, there's no need to look further back."""
OVERLAP_MIN = 15
"""The last recorded minutes are read again, since samples can arrive late."""


@dataclass
class Collected:
    """What a server said about some minutes."""

    series: dict[Labels, list[Timeline]] = field(default_factory=lambda: defaultdict(list))
    """The pieces of all series with these labels."""
    warnings: dict[Untrusted, None] = field(default_factory=dict)
    error: QueryError | None = None
    """Why older minutes weren't read."""


def list_wanted(known: Timeline, period: range) -> list[range]:
    """Return the minutes to ask for, the latest first: new ones, and long gaps, which a server may fill later."""
    if not known:
        return [period]
    resume = max(period.start, known[-1].end - OVERLAP_MIN)
    gaps = [gap for gap in list_gaps(known, period.start, resume) if len(gap) >= HOUR_MIN]
    return [range(resume, period.stop), *reversed(gaps)]


def choose_piece_length(series_count: int) -> int:
    """Return how many minutes of so many series one request may ask for."""
    fitting = POINTS_PER_PIECE // max(1, series_count)
    return min(LONGEST_PIECE_MIN, max(HOUR_MIN, fitting))


def collect_minutes(store: MetricStore, query: Query, wanted: Iterable[range]) -> Collected:
    """Read these minutes, the latest first, until a request fails or enough was read."""
    collected = Collected()
    length = 6 * HOUR_MIN  # until we know how many series there are
    points = 0
    for minutes in wanted:
        end = minutes.stop
        last_heard = end
        while end > max(minutes.start, last_heard - LONGEST_SILENCE_MIN) and points < POINTS_PER_COLLECTION:
            piece = range(max(minutes.start, end - length), end)
            try:
                answer = ask_sampled_minutes(store, query, piece) if query.watches else store.ask_minutes(query, piece)
            except QueryError as error:
                collected.error = error
                return collected
            collected.warnings |= dict.fromkeys(answer.warnings)
            for labels, timeline in answer.series:
                collected.series[labels].append(timeline)
                points += len(piece)
                last_heard = piece.start
            length = choose_piece_length(len(collected.series))
            end = piece.start
    return collected
