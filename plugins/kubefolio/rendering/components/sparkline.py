"""Sparklines, and since when a value has been what it is."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime, time, timedelta
from itertools import pairwise

from markupsafe import Markup

from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.metrics import Point
from kubefolio.facts.past.history import State
from kubefolio.measures.base import Measurement, Unit, format_value
from kubefolio.rendering.components.encode import encode, fill, format_day
from kubefolio.support.language import tr

HEIGHT, EDGE = 30, 2
"""Height of the drawing in its own units, and its margin above and below the line."""

_SVG = Markup(
    '<svg class="kf-spark" viewBox="0 0 {} {}" role="img" aria-label="{}" preserveAspectRatio="none">'
    '<path d="{}"/></svg>'
)
_RUN = re.compile("(h1){2,}")


def draw_sparkline(title: str, points: tuple[Point, ...], unit: Unit, step_s: int, ground: float = 0) -> Markup:
    """Return a sparkline of points in order of time, from `ground` to the maximum, with gaps for missing points."""
    values = [point.value for point in points]
    least, most, last = (format_value(value, unit) for value in (min(values), max(values), values[-1]))
    words = encode(tr("{name}: last {last}, from {least} to {most}", name=title, last=last, least=least, most=most))
    places = [round((point.at - points[0].at).total_seconds() / step_s) for point in points]
    line = join_runs("".join(_path([value - ground for value in values], places)))
    return fill(_SVG, max(1, places[-1]), HEIGHT, words, line)


def join_runs(path: str) -> str:
    """Return an SVG path with `h3` instead of `h1h1h1`."""
    return _RUN.sub(lambda run: f"h{len(run[0]) // 2}", path)


def _path(values: list[float], places: list[int]) -> Iterator[str]:
    """Yield SVG path commands; an isolated point is a line of length 0, which round caps make visible."""
    top = max(values) or 1.0
    foot = HEIGHT - EDGE
    room = HEIGHT - 2 * EDGE
    before = None
    height = 0
    for value, place in zip(values, places, strict=True):
        y = foot - round(value / top * room) if value > 0 else foot
        if before is not None and place - before == 1:
            yield f"l1{y - height:+d}" if y != height else "h1"
        else:
            yield f"M{place} {y}h0"
        before = place
        height = y


RESTLESS = 9
"""A number that changed more often than this in 90 days is compared with the first value."""


class Trends:
    """The measures in a cluster's history, by the last state of each day."""

    def __init__(self, past: Iterable[State]) -> None:
        self._days = {datetime.combine(state.at, time(), UTC): state.measures or {} for state in past}

    def has_record(self, taken: Measurement) -> bool:
        """Return whether a measure had a value on any recorded day."""
        id_ = parse_measure_name(taken.measure.id).in_cluster
        return any(id_ in measures for measures in self._days.values())

    def find(self, taken: Measurement) -> tuple[str, Markup] | None:
        """Return the trend of a measure, like `up from 93.10% since 16 Aug`, and a sparkline of 90 days.

        Days without data are gaps. None if the value never changed.
        """
        id_ = parse_measure_name(taken.measure.id).in_cluster
        now = taken.observed_at
        unit = taken.measure.unit
        if now is None or not isinstance(taken.value, int | float):
            return None
        known = {day: measures.get(id_) for day, measures in self._days.items() if day < now}
        known[datetime.combine(now, time(), UTC)] = taken.value
        days = {day: value for day, value in known.items() if isinstance(value, int | float)}
        texts = {value: format_value(value, unit) for value in {*days.values()}}
        changes = [day for day, later in pairwise(days) if texts[days[day]] != texts[days[later]]]
        if not changes:
            return None
        recent = tuple(Point(day, value) for day, value in days.items() if day > now - timedelta(days=90))
        is_restless = sum(day >= recent[0].at for day in changes) > RESTLESS and recent[0].value != taken.value
        last = recent[0].at if is_restless else changes[-1]  # the change was on the next day, or during a gap
        was = {"before": texts[days[last]], "day": format_day(last, now)}
        is_up = taken.value > days[last]
        values = [point.value for point in recent]
        words = tr("up from {before} since {day}", **was) if is_up else tr("down from {before} since {day}", **was)
        ground = min(0.9 * max(values), *values, max(values))  # so that small changes look small
        return words, draw_sparkline(tr("90 days"), recent, unit, 86400, ground)
