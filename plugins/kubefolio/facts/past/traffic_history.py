"""Traffic as the history keeps it: one entry for each whole day.

    "method":      fingerprint of the options that decide which requests are kept
    "gateways":    "Envoy Gateway, Traefik"
    "marks":       "0a1b2c3d4e internet 9e8d7c6b5a 1f2e3d4c5b; …", the `Served.marks` of each fingerprint and audience
    "2026-11-08":  "1440; 0a1b2c3d4e 5210 3 30 212.4 internet 5 0.2 1 1440 0; 5f6a7b8c9d 80 - 0 1.9"

A day begins with the minutes whose requests it has. Then come, for each fingerprint of Services: requests, server
errors or `-`, requests without a response time, and the seconds that the others took. The audience and the fields of
`Caveats` follow, unless an older release recorded the day. A day with an outage can end with `Tally.outage_rates`.
"""

import re
from collections import defaultdict
from collections.abc import Mapping
from datetime import date, timedelta
from typing import cast, get_args

from kubefolio.facts.base import Reading
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import QueryResult
from kubefolio.facts.past.history import State, Values
from kubefolio.facts.traffic import WINDOW_DAYS, Audience, Caveats, Served, Tally, Traffic

_MINUTES = re.compile(r"[0-9]{1,5}")
_COUNT = r"([0-9]{1,15})"
_NUMBER = r"([0-9]+(?:\.[0-9]+)?(?:e[+-][0-9]{2})?)"
_TALLY = re.compile(
    rf"([0-9a-f]+) {_COUNT} ([0-9]{{1,15}}|-) (-?[0-9]{{1,15}}) {_NUMBER}"
    rf"(?: ({'|'.join(get_args(Audience))}) {_COUNT} {_NUMBER} {_COUNT} {_COUNT} {_NUMBER})?"
    rf"(?: {_NUMBER} {_NUMBER})?"
)

_Key = tuple[str, Audience]
"""The fingerprint of some Services, and who reached them."""


def recall_traffic(last: State) -> Traffic:
    """Return the traffic that the last state of a history has of the window before it."""
    values = last.traffic or {}
    observed = []
    tallies = defaultdict[_Key, list[Tally]](list)
    for age in range(WINDOW_DAYS, 0, -1):
        day = last.at.date() - timedelta(days=age)
        minutes, by_key = _parse_day(values, day)
        if minutes:
            observed.append((day, minutes))
        for key, tally in by_key.items():
            tallies[key].append(tally)
    gateways = tuple(filter(None, str(values.get("gateways", "")).split(", ")))
    entries = (entry.split() for entry in str(values.get("marks", "")).split("; "))
    marks = {tuple(words[:2]): tuple(words[2:]) for words in entries}
    served = tuple(
        Served((), fingerprint, tuple(days), audience, marks.get((fingerprint, audience), ()))
        for (fingerprint, audience), days in tallies.items()
    )
    has_past = min(values, default="never") < (last.at.date() - timedelta(days=WINDOW_DAYS)).isoformat()
    return Traffic(gateways, tuple(observed), served, str(values.get("method", "")), has_past)


def record_traffic(queries: Reading[QueryResult], last: State | None) -> Values | None:
    """Return the history's entries for the traffic. A day never replaces one that was observed for longer."""
    live = [result for result in seen(queries) if not (result.from_snapshot or queries.origin.from_snapshot)]
    traffic = next((result.traffic for result in live if result.traffic), None)
    if not (traffic and traffic.method):
        return None
    counted = defaultdict[date, dict[_Key, Tally]](dict)
    for served in traffic.served:
        for tally in served.tallies:
            counted[tally.day][served.fingerprint, served.known_audience] = tally
    recorded = (last.traffic if last else None) or {}
    values: Values = {"method": traffic.method, "gateways": ", ".join(traffic.gateways)}
    marked = (served for served in traffic.served if served.known_marks)
    values["marks"] = "; ".join(
        " ".join((served.fingerprint, served.known_audience, *served.known_marks)) for served in marked
    )
    for day, minutes in traffic.observed:
        recorded_minutes, _ = _parse_day(recorded, day)
        if minutes >= recorded_minutes:
            values[day.isoformat()] = _format_day(minutes, counted[day])
    return values


def merge_traffic(_key: str, earlier: str, later: str) -> str:
    """Return, of two computers' entries for a day, the one that was observed for longer."""
    minutes = [_MINUTES.fullmatch(str(entry).partition(";")[0]) for entry in (earlier, later)]
    return earlier if minutes[0] and minutes[1] and int(minutes[0][0]) > int(minutes[1][0]) else later


def _format_day(minutes: int, tallies: Mapping[_Key, Tally]) -> str:
    parts = [str(minutes)]
    for (fingerprint, audience), tally in sorted(tallies.items()):
        errors = "-" if tally.errors is None else tally.errors
        seconds = f"{tally.seconds:.5g}"
        part = f"{fingerprint} {tally.requests} {errors} {tally.requests - tally.timed} {seconds}"
        caveats = tally.known_caveats
        failed = f"{caveats.failed} {caveats.failed_seconds:.5g}"
        rates = "".join(f" {rate}" for rate in tally.outage_rates or ())
        parts.append(f"{part} {audience} {failed} {caveats.unanswered} {caveats.probes} {caveats.blind:.4g}{rates}")
    return "; ".join(parts)


def _parse_day(values: Values, day: date) -> tuple[int, dict[_Key, Tally]]:
    """Return a day's observed minutes and its tallies. A damaged day has none, so Prometheus is asked for it again."""
    minutes, *parts = str(values.get(day.isoformat(), "")).split("; ")
    tallies = {}
    for part in parts:
        match = _TALLY.fullmatch(part)
        if not match:
            return 0, {}
        fingerprint, requests, errors, untimed, seconds, _, *more = match.groups("0")
        failed, failed_seconds, unanswered, probes, blind, quiet, busy = more
        caveats = Caveats(int(failed), float(failed_seconds), int(unanswered), int(probes), float(blind))
        key = (fingerprint, cast("Audience", match[6] or "unknown"))
        known_errors = None if errors == "-" else int(errors)
        timed = int(requests) - int(untimed)
        rates = (float(quiet), float(busy)) if match[12] else None
        tallies[key] = Tally(day, int(requests), known_errors, timed, float(seconds), caveats, rates)
    return (int(minutes), tallies) if _MINUTES.fullmatch(minutes) else (0, {})
