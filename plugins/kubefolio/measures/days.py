"""What all collections of a day saw of a measure, so that its last value can't hide a worse or an uncertain one."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from math import floor, inf, isfinite

from kubefolio.facts.base import Missing
from kubefolio.facts.past.day_ranges import DayRange, has_ranges, recall_range, span_value
from kubefolio.facts.past.history import State, Values
from kubefolio.measures.base import Bounds, Measurement
from kubefolio.measures.coverage import COVERED, find_least
from kubefolio.support.owner_file import read_duration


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


def record_ranges(measured: Mapping[str, Measurement], recorded: Values, now: datetime, last: State | None) -> Values:
    """Return the history's ranges after this collection, which has `recorded` these values."""
    ranges: Values = {"day": now.date().isoformat()}
    for name, taken in measured.items():
        is_old = any(origin.from_snapshot for origin in taken.origins)
        day = DayRange() if is_old else find_range(taken)
        if last and has_ranges(last, now):
            day = day.widen(recall_range(last, name))
        day = DayRange(*map(round_down, day))
        if day != span_value(recorded.get(name)):
            ranges[name] = " ".join(map(str, day))
    return ranges


def round_down(value: float) -> float:
    """Return a number with the six decimals that the history keeps."""
    return floor(value * 1e6 + 1e-3) / 1e6 if isinstance(value, float) and isfinite(value) else value
