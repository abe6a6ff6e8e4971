"""What all collections of a day saw of a measure, so that its last value can't hide a worse or an uncertain one.

In the history, `ranges` has the date as `day`, and a `DayRange` as four numbers for each measure that needs one.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime, timedelta
from math import floor, inf, isfinite
from typing import NamedTuple

from kubefolio.core.owner_file import read_duration
from kubefolio.facts.base import Missing
from kubefolio.facts.past.history import State, Values
from kubefolio.measures.base import Bounds, Measurement
from kubefolio.measures.coverage import COVERED, find_least


class DayRange(NamedTuple):
    """The least and the most value of a day, and the widest bounds. By default, nothing is known."""

    least: float = inf
    most: float = -inf
    low: float = -inf
    high: float = inf

    def widen(self, other: DayRange) -> DayRange:
        """Return the range that includes another one."""
        least = min(self.least, other.least)
        most = max(self.most, other.most)
        return DayRange(least, most, min(self.low, other.low), max(self.high, other.high))


def find_range(taken: Measurement) -> DayRange:
    """Return the range of a single measurement."""
    if not isinstance(taken.value, int | float) or taken.gap:
        return DayRange()
    return DayRange(taken.value, taken.value, *(taken.bounds or _find_bounds(taken, taken.value)))


def _find_bounds(taken: Measurement, value: float) -> Bounds:
    """Return what a value without bounds of its own says about its whole window."""
    covered = taken.covered
    window = read_duration(taken.measure.window) if taken.measure.window else timedelta()
    if covered is None or (not isinstance(covered, Missing) and covered >= COVERED * (taken.age or window)):
        return Bounds(value, value)
    least = find_least(taken)
    return Bounds(-inf if least is None else least, inf)


def has_ranges(state: State, moment: datetime) -> bool:
    """Return whether a state has the ranges of a moment's day. Older releases recorded none."""
    return (state.ranges or {}).get("day") == moment.date().isoformat()


def recall_range(state: State, name: str) -> DayRange:
    """Return the range of a measure on a state's day, up to that state."""
    if text := (state.ranges or {}).get(name):
        with suppress(TypeError, ValueError):
            return DayRange(*map(float, str(text).split()))
        return DayRange()
    return _span((state.measures or {}).get(name))


def _span(value: object) -> DayRange:
    return DayRange(value, value, value, value) if isinstance(value, int | float) else DayRange()


def record_ranges(measured: Mapping[str, Measurement], recorded: Values, now: datetime, last: State | None) -> Values:
    """Return the history's ranges after this collection, which has `recorded` these values."""
    ranges: Values = {"day": now.date().isoformat()}
    for name, taken in measured.items():
        is_old = any(origin.from_snapshot for origin in taken.origins)
        day = DayRange() if is_old else find_range(taken)
        if last and has_ranges(last, now):
            day = day.widen(recall_range(last, name))
        day = DayRange(*map(round_down, day))
        if day != _span(recorded.get(name)):
            ranges[name] = " ".join(map(str, day))
    return ranges


def round_down(value: float) -> float:
    """Return a number with the six decimals that the history keeps."""
    return floor(value * 1e6 + 1e-3) / 1e6 if isinstance(value, float) and isfinite(value) else value
