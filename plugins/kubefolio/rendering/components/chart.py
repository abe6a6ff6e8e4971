"""The site's chart: a line over time, with both axes and its highest value in words, or several lines to compare.

The line's coordinates are the values themselves, in the unit of the axis, so `chart.js` reads them from the drawing.
Labels are HTML, which keeps its size while the drawing stretches.
"""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from decimal import Decimal
from functools import lru_cache
from math import floor, isclose, log, log10
from operator import attrgetter
from typing import NamedTuple

from markupsafe import Markup

from kubefolio.facts.metrics import Point
from kubefolio.measures.base import Unit, format_value, is_upper_bound
from kubefolio.model.usage.peaks import Peaks
from kubefolio.rendering.components.encode import encode, fill, format_day, keep_hyphenated
from kubefolio.rendering.components.usage import qualify
from kubefolio.support.language import current_language, localise, tr

WEEK = timedelta(days=7)
_DAY_S = 86400
_BINARY_UNITS = ("B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB")
_SYMBOLS = {"cores": "CPU", "seconds": "s", "minutes": "min", "days": "d", "watts": "W", "kwh": "kWh"}
_ROUND_TOPS = (1, 2, 4, 6, 8, 10)
"""The first digits of an axis's top. Half of each is round too."""
_GAP = 1.6
"""Points more than this many steps apart have a gap between them. A range's last step may be half a step longer."""
_DATES = 4
_WITH_YEAR = timedelta(days=300)
"""In a window this long, dates include their year, so fewer of them fit."""
_FARTHEST_MARK = 20
"""A mark above this multiple of the highest value would flatten the line, so it's only given in words."""
_OVERSHOOT = 1.02
"""The axis ends at the capacity unless a value exceeds this multiple of it."""
_STEADY = 1e-5
_LEAST_TOP = 1e-6
_THOUSAND = 1000
_SMALL = 10
"""In a line's path, smaller heights are written with three digits, and others with two decimals."""
_LONE_POINT = re.compile(r"M[^ M]+(?: [^ M]+){3}(?=M|$)")
_TIME = attrgetter("at")
_VALUE = attrgetter("value")
_MARK = '<path class="is-{}" d="M0 {}H{}"/>'
_CHART = (
    '<div class="kf-chart" data-search-exclude><div class="kf-chart__y" aria-hidden="true">{}</div>'
    '<svg viewBox="0 {} {} {}" preserveAspectRatio="none" role="img" aria-label="{}"'
    ' data-start="{}" data-step="{}" data-unit="{}">{}</svg>'
    '<div class="kf-chart__x" aria-hidden="true">{}</div>{}</div>'
)
_NO_WORDS = Markup()


class ChartWindow(NamedTuple):
    """The time that a chart shows."""

    start: datetime
    end: datetime
    step_s: int


class LevelLine(NamedTuple):
    """A horizontal line, such as the pods' requests."""

    kind: str
    """`requested` or `limit`."""
    value: float
    text: str


class _Axis(NamedTuple):
    """The ends of the vertical axis, in its own unit."""

    top: float
    bottom: float
    symbol: str


class _Frame(dict[datetime, tuple[float, str]]):
    """What all charts of a window share. It gives the place of each time, as a number and as text."""

    def __init__(self, window: ChartWindow) -> None:
        super().__init__()
        self._window = window
        self.steps = _write_number(max(1, self[window.end][0]))
        self.start = f"{window.start:%Y-%m-%dT%H:%MZ}"
        self.dates = _label_dates(window)

    def __missing__(self, at: datetime) -> tuple[float, str]:
        place = (at - self._window.start).total_seconds() / self._window.step_s
        self[at] = (place, f"{place:.5g}")
        return self[at]


def draw_chart(
    title: str,
    points: Sequence[Point],
    unit: Unit,
    window: ChartWindow,
    *,
    top: float = 0,
    marks: Sequence[LevelLine] = (),
    peaks: Peaks | None = None,
    headline: float = 0,
) -> Markup:
    """Return a chart of points in order of time; nothing if none is in the window. `top` is the capacity, if any.

    The axis has the unit of the capacity, or else of `headline`, the present amount that stands above the chart.
    Without `peaks`, nothing is known about the time between two points, and the words only describe the points.
    """
    shown = crop(points, window)
    if not shown:
        return Markup()
    peak = max(shown, key=_VALUE)
    lowest = min(map(_VALUE, shown))
    # A request or limit far above the values would flatten the line, so only the legend has it.
    drawn = [mark for mark in marks if mark.value <= max(top, _FARTHEST_MARK * peak.value)]
    highest = max((peak.value, *map(_VALUE, drawn)))

    divisor, symbol = _choose_scale(unit, top or headline or max(highest, -lowest))
    is_whole = unit == "count" and all(float(point.value).is_integer() for point in shown)
    axis_bottom = -_round_up(-lowest / divisor, is_whole=is_whole) if lowest < 0 else 0
    if top and highest <= _OVERSHOOT * top:  # the values fit the capacity
        axis_top = top / divisor
    elif axis_bottom and highest <= 0:  # the whole line is at or below zero
        axis_top = 0
    else:
        step = max(divisor, _choose_scale(unit, highest)[0])  # a limit of 2 GiB ends the axis at 2,048 MiB
        axis_top = _round_up(highest / step, is_whole=is_whole) * (step / divisor)

    frame = _lay_out(window, current_language().code)
    shapes = [fill(_MARK, mark.kind, _write_number(-mark.value / divisor), frame.steps) for mark in drawn]
    shapes.append(_draw_line(shown, frame, divisor))
    # "Highest" below the chart must not be less than the present amount above it.
    stated_peak = Point(window.end, headline) if peaks and headline > peak.value else peak
    peak_words = _describe_peak(stated_peak, lowest if len(shown) > 1 else None, unit, window, peaks)
    words = fill("<p><span>{}</span>{}</p>", peak_words, _write_legend(marks, drawn, shown, window))
    return _assemble(title, window, _Axis(axis_top, axis_bottom, symbol), shapes, words)


def compare_shares(title: str, lines: Mapping[str, Sequence[Point]], window: ChartWindow) -> Markup:
    """Return a chart with a line for each name; nothing without points. The points must be in the window.

    It has no legend. Its lines are numbered in their order, and `.kf-key` shows the colour of a number.
    """
    shares = [point.value for points in lines.values() for point in points]
    if not shares:
        return Markup()
    divisor, symbol = _choose_scale("ratio", 1)
    top = _round_up(max(shares) / divisor, is_whole=True)
    bottom = -_round_up(-min(shares) / divisor, is_whole=True) if min(shares) < 0 else 0
    frame = _lay_out(window, current_language().code)
    shapes = [
        fill('<g data-line="{}" data-label="{}">{}</g>', number, encode(name), _draw_line(points, frame, divisor))
        for number, (name, points) in enumerate(lines.items())
        if points
    ]
    return _assemble(title, window, _Axis(top, bottom, symbol), shapes)


def crop(points: Sequence[Point], window: ChartWindow) -> Sequence[Point]:
    """Return the points, which are in order of time, from the window's start."""
    return points[bisect_left(points, window.start, key=_TIME) :]


def _assemble(
    title: str, window: ChartWindow, axis: _Axis, shapes: Sequence[Markup], words: Markup = _NO_WORDS
) -> Markup:
    language = current_language().code
    frame = _lay_out(window, language)
    return fill(
        _CHART,
        _label_values(axis.top, axis.bottom, axis.symbol, language),
        _write_number(0 - axis.top),
        frame.steps,
        _write_number(axis.top - axis.bottom),
        encode(title),
        frame.start,
        window.step_s,
        axis.symbol,
        Markup().join(shapes),
        frame.dates,
        words,
    )


def _draw_line(points: Sequence[Point], frame: _Frame, divisor: float) -> Markup:
    trace = _trace(points, frame, divisor)
    line = fill('<path d="{}"/>', trace)
    if dots := "".join(_LONE_POINT.findall(trace)):
        return fill('<g class="is-dots"><path d="{}"/></g>{}', dots, line)
    return line


def _write_legend(
    marks: Sequence[LevelLine], drawn: Sequence[LevelLine], points: Sequence[Point], window: ChartWindow
) -> Markup:
    """Return the marks' texts, the drawn ones first, and the time of the last point if the line ends early."""
    legend = [fill(' <span class="is-{}">{}</span>', mark.kind, mark.text) for mark in drawn]
    legend += [fill(" <span>{}</span>", mark.text) for mark in marks if mark not in drawn]
    if early_end := describe_early_end(points, window):
        legend.append(fill(" <span>{}</span>", early_end))
    return Markup().join(legend)


def describe_early_end(points: Sequence[Point], window: ChartWindow) -> str:
    """Return when a line ends; empty if it reaches the window's end."""
    ends_early = (window.end - points[-1].at).total_seconds() >= window.step_s / 2
    if ends_early and len(points) > 1 and window.step_s < _DAY_S:
        return tr("Last point on {time} UTC", time=format_day(points[-1].at, window.end, clock=True))
    return ""


def find_peak(top: Point, peaks: Peaks | None) -> tuple[Point, bool]:
    """Return the earliest of the highest values, given a line's highest point, and whether the truth may be higher."""
    if not peaks:
        return top, True
    peak = min((*peaks.points, top), key=lambda point: (-point.value, point.at))
    return peak, peaks.is_partial or peaks.average_minutes > 0  # averages are only taken at steps


def format_amount(value: float, unit: Unit) -> str:
    """Return a value of a chart, without decimals that don't matter."""
    if unit == "count":  # it may be a rate
        return _write_label(value)
    return format_value(value, unit).replace(localise(".0\N{NO-BREAK SPACE}"), "\N{NO-BREAK SPACE}")


def _choose_scale(unit: Unit, largest: float) -> tuple[float, str]:
    """Return how much one unit of the axis is, and its symbol."""
    if unit in ("bytes", "bytes_per_second"):
        power = min(int(log(max(largest, 1), 1024) + 1e-9), len(_BINARY_UNITS) - 1)
        return 1024**power, _BINARY_UNITS[power] + ("" if unit == "bytes" else "/s")
    if unit == "ratio":
        return 0.01, "%"
    return 1, unit if unit.isupper() else _SYMBOLS.get(unit, "")


def _round_up(value: float, *, is_whole: bool) -> float:
    """Return the least round number that isn't below a value. For whole things, half of it is whole too."""
    if value <= 0 or (is_whole and value <= 2):  # noqa: PLR2004
        return 2 if is_whole else 1
    magnitude = 10.0 ** floor(log10(max(value, _LEAST_TOP)))
    return next(digit * magnitude for digit in _ROUND_TOPS if digit * magnitude >= value * (1 - 1e-9))


def _write_number(value: float) -> str:
    return f"{value:.4g}" if abs(value) < _THOUSAND else f"{value:.0f}"


def _trace(points: Sequence[Point], frame: _Frame, divisor: float) -> str:
    """Return the line. Each run begins with a line of length 0, which shows a lone point as a dot."""
    commands = []
    previous = -2 * _GAP
    for point in points:
        place, x = frame[point.at]
        height = point.value / divisor
        y = f"{-height:.3g}" if -_SMALL < height < _SMALL else f"{round(-height, 2):.10g}"
        commands.append(f" {x} {y}" if place - previous < _GAP else f"M{x} {y} {x} {y}")
        previous = place
    return "".join(commands)


def _describe_peak(top: Point, lowest: float | None, unit: Unit, window: ChartWindow, peaks: Peaks | None) -> str:
    """Return the words below a chart. A single point has no lowest value.

    They say "Highest ≥" if the value is an average, or comes from one of several containers. They say "Highest point"
    if only the chart's points are known, as for disks, the history and the owner's queries.
    """
    peak, may_be_higher = find_peak(top, peaks)
    amount = format_amount(peak.value, unit)
    is_flat = (
        lowest is not None and isclose(peak.value, lowest, rel_tol=_STEADY) and format_amount(lowest, unit) == amount
    )
    if is_flat and peaks and not peaks.is_partial:
        return tr("Steady at {amount}", amount=amount)
    if is_flat:
        return tr("All points at {amount}", amount=amount)
    day = format_day(peak.at, window.end)
    if not peaks or (may_be_higher and is_upper_bound(amount)):
        return tr("Highest point {amount}, on {day}", amount=amount, day=day)
    words = tr("Highest {amount}, on {day}", amount=qualify(amount, is_partial=may_be_higher), day=day)
    # The present value of a node that has just booted, for one, is about a shorter time.
    if peaks.average_minutes and any(format_amount(point.value, unit) == amount for point in peaks.points):
        return keep_hyphenated(tr("{peak} ({minutes}-minute average)", peak=words, minutes=peaks.average_minutes))
    return words


def _write_label(value: float) -> str:
    """Return a number with at least three digits that matter, and no exponent."""
    digits = f"{value:z.3g}" if abs(value) < _THOUSAND else f"{value:.0f}"
    return localise(f"{Decimal(digits):,f}")


@lru_cache(maxsize=256)
def _label_values(top: float, bottom: float, symbol: str, _language: str) -> Markup:
    """Return the labels of the vertical axis, from the top, where the unit is."""
    labels = [_write_label(value) for value in (top, (top + bottom) / 2, bottom)]
    if symbol.endswith("iB") and top >= 1:  # rounded like the capacity above the chart
        labels[0] = localise(f"{top:,.1f}".removesuffix(".0"))
    separator = "" if symbol in ("", "%") else "\N{NO-BREAK SPACE}"
    return fill("<span>{}{}{}</span><span>{}</span><span>{}</span>", labels[0], separator, symbol, *labels[1:])


@lru_cache(maxsize=16)
def _lay_out(window: ChartWindow, _language: str) -> _Frame:
    return _Frame(window)


def _label_dates(window: ChartWindow) -> Markup:
    """Return the labels of the horizontal axis: the times at its ends, and evenly between them, in UTC."""
    span = window.end - window.start
    count = _DATES if span < _WITH_YEAR else _DATES - 1
    times = [window.start + span * place / (count - 1) for place in range(count)]
    if span.total_seconds() < (_DATES - 1) * _DAY_S and window.step_s < _DAY_S:
        labels = [format_day(time, window.end, clock=True) for time in (window.start, window.end)]
    else:
        labels = [format_day(time, window.end) for time in times]
    return Markup().join(fill("<span>{}</span>", label) for label in labels)
