"""Uptime as the history keeps it: the minutes of each day, from midnight UTC.

    "api":                      fingerprint of how it's measured
    "api 2026-11-08":           "190 up, 30 down, 5 unobserved, 60 off, 10 0.5, 1145 up"
    "probes 2026-11-08":        "1400 up, 40 up of 0.75", where a quarter of the services had no data
    "probes roles":             "0a1b2c3d 0a1b2c3d internet 0; …": probe, host, role, and the minute since when
    "probes 2026-11-08 hosts":  "0a1b2c3d 4e5f6a7b: 1440 up; 8c9d0e1f: 10 down, 1430 up"

Hosts have a fingerprint that's made with the alias key. It names nothing, and stays when a name is published or hidden.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from dataclasses import field
from datetime import UTC, datetime

import msgspec

from kubefolio.facts.base import NOT_RECORDED, Missing, Reading
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import QueryResult
from kubefolio.facts.past.history import State, Values
from kubefolio.facts.traffic import NO_TRAFFIC, Traffic
from kubefolio.facts.uptime import (
    DAY_MIN,
    LOOKBACK_MIN,
    ProbeRole,
    Span,
    Timeline,
    Uptime,
    clip,
    join,
    minute_of,
    overlay,
    split,
    time_of,
)
from kubefolio.support.frozen import frozen

_HOSTS = " hosts"
_ROLES = " roles"
_UNOBSERVED = "unobserved"
_OFF = "off"
_SHARES = {"up": 1.0, "down": 0.0, _OFF: 0.0}
_WORDS = {1.0: "up", 0.0: "down"}
_RUN = re.compile(r"([1-9][0-9]{0,3}) (up|down|off|unobserved|0\.[0-9]+)(?: of (0\.0*[1-9][0-9]*))?")


@frozen
class Memory:
    """What earlier collections saw."""

    values: Values = field(default_factory=dict)
    fingerprint: Callable[[str], str] = lambda _: ""
    """Returns what stands for a private text; empty without an alias key."""
    traffic: Traffic = NO_TRAFFIC
    traffic_options: str = ""
    """The options that decide which requests are kept. When they change, all days are asked for again."""
    exposure: StatedExposure | None = None
    """The option as it's written, for fingerprints. Its aliases stay the same when a host comes or goes."""
    downtime: Values = field(default_factory=dict)
    """The minutes down on each day, which is all that 0.1.0 and 1.0.0 recorded."""

    def find_earlier_start(self, objective: str, first: int) -> int | Missing:
        """Return the last minute of the first day on record, if that day ended before an objective's `first` minute."""
        midnights = [midnight for midnight, _ in self._list_days(objective, "")]
        days_with_minutes = {key.partition(" ")[2] for key in self.values}
        for day in self.downtime.keys() - days_with_minutes:
            with suppress(ValueError):  # there's no such day
                midnights.append(_parse_midnight(day))
        ends = [midnight + DAY_MIN - 1 for midnight in midnights]
        return min((end for end in ends if end < first), default=NOT_RECORDED)

    def method_of(self, objective: str) -> str:
        """Return the fingerprint of how an objective was measured last."""
        return str(self.values.get(objective, ""))

    def recall(self, objective: str) -> Timeline:
        """Return all that's recorded of an objective."""
        spans: list[Span] = []
        for midnight, text in self._list_days(objective, ""):
            spans += _parse_day(text, midnight)
        return join(spans)

    def recall_hosts(self, objective: str, since: int) -> dict[str, Timeline]:
        """Return the timeline of each host by its fingerprint, without the days before a minute."""
        spans = defaultdict[str, list[Span]](list)
        for midnight, text in self._list_days(objective, _HOSTS):
            if midnight + DAY_MIN > since:
                for fingerprint, timeline in _parse_hosts(text, midnight).items():
                    spans[fingerprint] += timeline
        return {fingerprint: join(of_host) for fingerprint, of_host in spans.items()}

    def recall_roles(self, objective: str) -> Iterator[ProbeRole]:
        """Yield what each probe was seen to watch."""
        for entry in str(self.values.get(objective + _ROLES, "")).split("; "):
            with suppress(msgspec.ValidationError):  # the routes say it again
                yield msgspec.convert(entry.split(), ProbeRole, strict=False)

    def _list_days(self, objective: str, suffix: str) -> Iterator[tuple[int, str]]:
        pattern = re.compile(rf"{re.escape(objective)} (\d{{4}}-\d\d-\d\d){suffix}")
        for key, text in self.values.items():
            if match := pattern.fullmatch(key):
                with suppress(ValueError):  # there's no such day
                    yield _parse_midnight(match[1]), str(text)


NO_MEMORY = Memory()


def record_all_uptime(queries: Reading[QueryResult], last: State | None) -> Values | None:
    """Return the history's entries for all objectives. A partial answer isn't recorded, so it's asked for again."""
    recorded = last.uptime if last else None
    values: Values = {}
    for result in seen(queries):
        is_old = result.from_snapshot or queries.origin.from_snapshot
        if result.uptime and not (result.warnings or is_old):
            values |= record_uptime(result.id.partition(".")[0], result.uptime, recorded or {})
    return values or None


def record_uptime(objective: str, uptime: Uptime, recorded: Values) -> Values:
    """Return the history's entries for an objective. Minutes that only the `recorded` ones have are kept."""
    end = minute_of(uptime.until) - LOOKBACK_MIN  # later ones may only repeat the last sample before a gap
    values: Values = {}
    for midnight, spans in split(clip(uptime.spans, 0, end), DAY_MIN).items():
        key = f"{objective} {time_of(midnight).date()}"
        earlier = _parse_day(str(recorded.get(key, "")), midnight)
        values[key] = _format_day(overlay(earlier, spans), midnight)
    for midnight, hosts in _split_hosts(uptime, end).items():
        key = f"{objective} {time_of(midnight).date()}{_HOSTS}"
        merged = _parse_hosts(str(recorded.get(key, "")), midnight)
        for fingerprint, spans in hosts.items():
            merged[fingerprint] = overlay(merged.get(fingerprint, ()), spans)
        values[key] = _format_hosts(merged, midnight)
    if values and uptime.method:
        values[objective] = uptime.method
        if uptime.roles:
            entries = (f"{role.fingerprint} {role.service} {role.role} {role.since}" for role in uptime.roles)
            values[objective + _ROLES] = "; ".join(entries)
    return values


def merge_uptime(key: str, earlier: str, later: str) -> str:
    """Return an entry with the minutes that either of two computers recorded."""
    if key.endswith(_HOSTS):
        hosts = _parse_hosts(str(earlier), 0)
        for fingerprint, spans in _parse_hosts(str(later), 0).items():
            hosts[fingerprint] = overlay(hosts.get(fingerprint, ()), spans)
        return _format_hosts(hosts, 0)
    return _format_day(overlay(_parse_day(str(earlier), 0), _parse_day(str(later), 0)), 0) or later


def _parse_midnight(day: str) -> int:
    return minute_of(datetime.fromisoformat(day).replace(tzinfo=UTC))


def _split_hosts(uptime: Uptime, end: int) -> dict[int, dict[str, Timeline]]:
    days = defaultdict[int, dict[str, Timeline]](dict)
    for host in uptime.hosts:
        if host.fingerprint:
            for midnight, spans in split(clip(host.spans, 0, end), DAY_MIN).items():
                days[midnight][host.fingerprint] = spans
    return days


def _format_day(spans: Timeline, midnight: int) -> str:
    runs = []
    position = midnight
    for span in spans:
        if position < span.start:
            runs.append(f"{span.start - position} {_UNOBSERVED}")
        word = _WORDS.get(span.share) or f"{span.share:.9f}".rstrip("0")
        coverage = f" of {span.coverage:.9f}".rstrip("0") if span.coverage < 1 else ""
        runs.append(f"{span.minutes} {_OFF if span.is_off else word}{coverage}")
        position = span.end
    return ", ".join(runs)


def _parse_day(text: str, midnight: int) -> Timeline:
    """Return the spans of a day. A damaged day is unobserved, so Prometheus is asked for it again."""
    spans = []
    start = midnight
    for run in text.split(", "):
        match = _RUN.fullmatch(run)
        if not match:
            return ()
        end = start + int(match[1])
        word = match[2]
        if word != _UNOBSERVED:
            share = float(_SHARES.get(word, word))
            spans.append(Span(start, end, share, is_off=word == _OFF, coverage=float(match[3] or 1)))
        start = end
    return tuple(spans) if start <= midnight + DAY_MIN else ()


def _format_hosts(hosts: Mapping[str, Timeline], midnight: int) -> str:
    alike = defaultdict(list)
    for fingerprint in sorted(hosts):
        alike[hosts[fingerprint]].append(fingerprint)
    return "; ".join(f"{' '.join(group)}: {_format_day(spans, midnight)}" for spans, group in alike.items())


def _parse_hosts(text: str, midnight: int) -> dict[str, Timeline]:
    hosts: dict[str, Timeline] = {}
    for group in text.split("; "):
        fingerprints, _, day = group.partition(": ")
        if spans := _parse_day(day, midnight):
            hosts |= dict.fromkeys(fingerprints.split(), spans)
    return hosts
