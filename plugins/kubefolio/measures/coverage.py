"""Say how much of its window a value covers."""

from dataclasses import replace
from datetime import timedelta
from math import ceil, floor

from kubefolio.facts.base import NOT_RECORDED, Missing
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.metrics import Query, QueryResult
from kubefolio.measures.base import DAY_MIN, Measurement, Windowed, describe_minutes
from kubefolio.support.language import tr, trn

COVERED = 0.99
"""Part of a window that needs data; restarts of a metrics server leave gaps."""
_LEAST_AGE = timedelta(days=1)
"""Younger records get no verdict of their own: they haven't seen a day and a night."""
_SUMS = (
    *("traffic.requests", "restarts.24h", "network_policies.refused", "mesh.encrypted"),
    *(f"crowdsec.{name}" for name in ("detections", "blocked_requests", "dropped_packets", "appsec_blocks", "matches")),
)
"""The counts that can only grow with more of their window. An owner's count may be a mean or a minimum."""
_ROUNDING = 0.005
"""The most that rounding to three digits adds to a count."""


def find_least(taken: Measurement) -> int | None:
    """Return the least that a count over a part of its window is over all of it; None for other values."""
    name = parse_measure_name(taken.measure.id).id
    if taken.measure.is_owners or name not in _SUMS or not isinstance(taken.value, int | float):
        return None
    return ceil(floor(taken.value) * (1 - _ROUNDING))


def describe_part(observed_min: float, window_min: float, slack_min: float = 0) -> str:
    """Return words like `in the 12 days observed`. A day that only lacks the slack counts as whole."""
    if observed_min < 2 * DAY_MIN:
        return tr("in the {time} observed", time=describe_minutes(observed_min))
    days = min(floor((observed_min + slack_min) / DAY_MIN), ceil(window_min / DAY_MIN) - 1)
    return trn("in the {count} day observed", "in the {count} days observed", days)


def is_young(age: timedelta, window: timedelta) -> bool:
    """Return whether records that began so long ago are judged on their own time, instead of the whole window."""
    return _LEAST_AGE <= age < window


def describe_gap(minutes: float) -> str:
    """Return words like `with no data for 3 h`; empty for less than a minute."""
    return tr("with no data for {time}", time=describe_minutes(minutes)) if minutes >= 1 else ""


def describe_age(age: timedelta) -> str:
    """Return words like `in the first 15 days on record`. The source may be older than its records."""
    return trn("in the first day on record", "in the first {count} days on record", count_days(age))


def count_days(age: timedelta) -> int:
    """Return the whole days of a record. A server's first sample comes a little after its start."""
    return (age + timedelta(hours=1)).days


def qualify_value(value: float, covered: timedelta, window: timedelta, age: timedelta | None = None) -> Windowed:
    """Return a value with the time that it covers, which is said unless that's nearly the whole window.

    For a share or a mean, pass the `age` of its source: the time since the earliest sign of it, in the history too.
    If that's inside the window, the value is judged on that time and is "met so far"; gaps in it are still unknown.
    Any bounds that you add must then be about the result's `age`. Pass none for a sum, which grows with its window.
    """
    if age and is_young(age, window) and covered < COVERED * window:
        young = replace(qualify_value(value, covered, age), age=age)
        return replace(young, qualifier=young.qualifier or describe_age(age))
    if covered >= COVERED * window:
        return Windowed(value, min(covered, window), "")
    if not covered:
        return Windowed(value, covered, "", qualifier=tr("with little or no data"))
    minute = timedelta(minutes=1)
    window_min = window / minute
    slack_min = min(window_min * (1 - COVERED), DAY_MIN / 8)
    qualifier = describe_part(covered / minute, window_min, slack_min)
    return Windowed(value, covered, "", qualifier=qualifier, range_qualifier=describe_gap((window - covered) / minute))


def qualify_result(value: float, result: QueryResult, query: Query) -> Windowed | float:
    """Return the value of a query with the time that it covers; bare if there's no window, or in an older snapshot."""
    if not query.looks_back_s or result.covered_s == NOT_RECORDED:
        return value
    if isinstance(result.covered_s, Missing):
        return Windowed(value, result.covered_s, "", qualifier=tr("over an unknown time"))
    return qualify_value(value, timedelta(seconds=result.covered_s), timedelta(seconds=query.looks_back_s))
