"""Read the uptime of an objective: what the history has, and the rest from the server.

An owner's query with a range, as in `rate(…[30m])`, has values after its last sample. Those minutes count as observed,
unless `gaps` finds that sample in the five minutes before the values end.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import chain

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.metrics import NOT_A_SHARE, SEVERAL_SERIES, Point, Query, QueryResult, Series
from kubefolio.facts.past.uptime_history import Memory
from kubefolio.facts.series import API_SERVERS
from kubefolio.facts.uptime import (
    DAY_MIN,
    HOUR_MIN,
    Span,
    Timeline,
    Uptime,
    average,
    clip,
    combine,
    count_observed,
    minute_of,
    overlay,
    subtract,
    time_of,
)
from kubefolio.sources.prometheus.catch_up import API_METRICS, CountedRequests, Counters, add_growth, close_gaps
from kubefolio.sources.prometheus.counters import settle_gaps
from kubefolio.sources.prometheus.gaps import GapCorrection, examine_gaps
from kubefolio.sources.prometheus.left_out import UnprobedHosts
from kubefolio.sources.prometheus.minutes import Collected, collect_minutes, list_wanted
from kubefolio.sources.prometheus.pauses import read_pauses
from kubefolio.sources.prometheus.probes import PublicServices
from kubefolio.sources.prometheus.services import Roster
from kubefolio.sources.prometheus.store import MetricStore, QueryError
from kubefolio.sources.prometheus.wire import Labels
from kubefolio.sources.prometheus.witnesses import WITNESSED_MIN, Witnesses
from kubefolio.support.arithmetic import exact_sum

YEAR_MIN = 365 * DAY_MIN
DETAIL_MIN = 90 * DAY_MIN
"""How far back single hosts are known."""
MOST_SPANS_PER_HOUR = 12
NO_ROUTES = Missing("the routes couldn't be read, which say what's a public service", "undecidable")


def read_uptime(store: MetricStore, query: Query, services: PublicServices, memory: Memory) -> list[QueryResult]:
    """Return a query's result with its uptime, followed by its averages. If it fails, the remembered days stay."""
    objective = query.id.partition(".")[0]
    now = minute_of(store.now)
    known = clip(memory.recall(objective), now - YEAR_MIN, now)
    rule = services.describe_rule(memory.exposure) if query.watches == "probes" else ""
    method = memory.fingerprint(f"{query.promql} {store.cluster} {rule}")
    is_unchanged = bool(method) and method == memory.method_of(objective)
    wanted = list_wanted(known if is_unchanged else (), range(now - YEAR_MIN, now))

    period = range(now - DETAIL_MIN, now)
    roster = Roster(services, memory, objective, period, is_unchanged=is_unchanged)
    left_out = UnprobedHosts(services, memory, objective, period, roster.recorded_until)
    collected = collect_minutes(store, query, wanted)
    observed: Timeline = ()
    try:
        _check_shares(collected)
        if query.watches != "probes":
            observed = _read_single(collected)
            if API_SERVERS in query.promql:
                observed = _close_api_gaps(store, observed, wanted[0])
        elif collected.series and services.is_unknown:
            collected.error = QueryError(NO_ROUTES)
        else:
            observed = _read_probes(store, query, roster, left_out, collected, wanted[0])
    except QueryError as unusable:
        collected.error = unusable
    error = collected.error

    spans = overlay(known, observed)
    corrections = list(examine_gaps(store, query, spans, wanted)) if observed else []
    uptime = Uptime(time_of(now), _finish(spans, corrections, now), method="" if error else method)
    if uptime.spans:
        uptime = replace(uptime, watched_since=memory.find_earlier_start(objective, uptime.spans[0].start))
    if query.watches == "probes":
        probed = (replace(host, spans=_finish(host.spans, corrections, now)) for host in roster.list_hosts())
        uptime = replace(
            uptime,
            hosts=(*probed, *left_out.list_hosts()),
            ignored=roster.list_ignored(),
            silent=roster.list_silent(),
            doubtful=roster.list_doubtful_hosts(),
            roles=(*roster.list_roles(), *left_out.list_roles()),
            is_public=roster.is_public,
            probed=left_out.probed if left_out.count else 0,
            left_out=left_out.count,
        )
    result = error.as_result(query) if error else query.answered(_average(uptime, YEAR_MIN))
    result = replace(result, uptime=uptime, warnings=tuple(collected.warnings))
    return [result, *_list_averages(objective, query, uptime)]


def _check_shares(collected: Collected) -> None:
    for piece in chain.from_iterable(collected.series.values()):
        for span in piece:
            if not 0 <= span.share <= 1:
                raise QueryError(NOT_A_SHARE, f"It was {span.share:g} on {time_of(span.start):%Y-%m-%d at %H:%M} UTC")


def _read_single(collected: Collected) -> Timeline:
    """Return the only series of an objective, or raise QueryError."""
    pieces = list(chain.from_iterable(collected.series.values()))
    spans = combine(pieces, min)
    if count_observed(spans) < exact_sum(map(count_observed, pieces)):
        raise QueryError(SEVERAL_SERIES, "Put avg() or min() around the query")
    return spans


def _close_api_gaps(store: MetricStore, timeline: Timeline, asked: range) -> Timeline:
    counters = Counters(store, API_METRICS)

    def grow(start: int, end: int) -> CountedRequests | None:
        return add_growth((counters.grow(start, end) or {}).values())

    return close_gaps(timeline, asked, grow)


def _read_probes(
    store: MetricStore, query: Query, roster: Roster, left_out: UnprobedHosts, collected: Collected, latest: range
) -> Timeline:
    """Return the mean of the public services. If the `latest` minutes shed new light on older ones, collect those."""
    roster.observe(_join_pieces(collected))
    if roster.is_public:
        left_out.select(roster.list_probed())
    start = roster.find_revised_start(latest)
    if left_out.has_new:
        start = min(start, latest.stop - WITNESSED_MIN)
    older = collect_minutes(store, query, [range(start, latest.start)])
    roster.observe({})  # if anything fails, nothing is recorded, so the next collection tries again
    if older.error:
        raise older.error
    _check_shares(older)
    for labels, pieces in older.series.items():
        collected.series[labels] += pieces
    sampled = _join_pieces(collected)
    pauses = read_pauses(store, sampled)
    collected.warnings |= older.warnings | dict.fromkeys(pauses.warnings)
    paused = dict(pauses.series)
    settled = settle_gaps(store, sampled, range(start, latest.stop))
    series = {labels: subtract(timeline, paused.get(labels, ())) for labels, timeline in settled.items()}
    roster.observe(series)
    if roster.is_public:  # the older minutes may have shown earlier beginnings
        left_out.select(roster.list_probed())
    witnessed = range(max(start, roster.began), latest.stop)
    witnesses = Witnesses(store, roster.services, witnessed, roster.list_timelines(), pauses.series)
    try:
        roster.complete(witnesses.complete)
        left_out.observe(witnesses.find_downtime(set(left_out.hosts.values())), series)
    except QueryError as error:  # the probes alone are an incomplete answer
        collected.warnings[Untrusted(f"endpoints or gateway: {error.detail or error.missing.missing}")] = None
    mean = roster.average()
    left_out.add_general(mean)
    return left_out.lower(mean)


def _join_pieces(collected: Collected) -> dict[Labels, Timeline]:
    return {labels: combine(pieces, min) for labels, pieces in collected.series.items()}


def _finish(timeline: Timeline, corrections: Sequence[GapCorrection], now: int) -> Timeline:
    for correction in corrections:
        timeline = correction.apply(timeline)
    return overlay(timeline, tuple(_average_restless_hours(timeline, now - 2 * HOUR_MIN)))


def _average_restless_hours(timeline: Timeline, end: int) -> Iterator[Span]:
    """Yield one span for each whole hour with many values: a share of requests differs every minute."""
    changes = Counter(span.start - span.start % HOUR_MIN for span in timeline)
    for start, count in changes.items():
        if count > MOST_SPANS_PER_HOUR and start < end:
            spans = clip(timeline, start, start + HOUR_MIN)
            if count_observed(spans) == HOUR_MIN:
                yield Span(start, start + HOUR_MIN, round(average(spans), 9))


def _average(uptime: Uptime, minutes: int) -> tuple[Series, ...]:
    end = minute_of(uptime.until)
    spans = clip(uptime.spans, end - minutes, end)
    return (Series((), (Point(uptime.until, average(spans)),)),) if spans else ()


def _list_averages(objective: str, query: Query, uptime: Uptime) -> Iterator[QueryResult]:
    """Yield the results under which owners' pages find an availability in `facts.queries`."""
    for days in (30, 90):
        if series := _average(uptime, days * DAY_MIN):
            yield replace(query.answered(series), id=f"{objective}.availability.{days}d")


def read_runs(store: MetricStore, query: Query) -> QueryResult:
    """Return the first and the last minute of each run of equal values, for a query with `days`."""
    end = minute_of(store.now) + 1
    collected = collect_minutes(store, query, [range(end - DETAIL_MIN, end)])
    if collected.error:
        return collected.error.as_result(query)
    series = []
    for labels, pieces in sorted(collected.series.items()):
        points = []
        for span in combine(pieces, min):
            points += [Point(time_of(span.start), span.share), Point(time_of(span.end - 1), span.share)]
        series.append(Series(labels, tuple(points)))
    return query.answered(tuple(series), tuple(collected.warnings))
