"""The site's chart: a line over time, with both axes and its highest value in words.

The line's coordinates are the values themselves, in the unit of the axis, so `chart.js` reads them from the drawing.
Labels are HTML, which keeps its size while the drawing stretches.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta
from functools import lru_cache
from math import floor, log, log10
from operator import attrgetter
from typing import NamedTuple

from markupsafe import Markup

from kubefolio.core.language import current_language, localise, tr
from kubefolio.facts.metrics import Point
from kubefolio.measures.base import Unit, format_value
from kubefolio.rendering.components.encode import fill, format_day

WEEK = timedelta(days=7)
_DAY_S = 86400
_BINARY_UNITS = ("B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB")
_SYMBOLS = {"cores": "CPU", "seconds": "s", "minutes": "min", "days": "d", "watts": "W", "kwh": "kWh"}
_ROUND_TOPS = (1, 2, 4, 6, 8, 10)
"""The first digits of an axis's top. Half of each is round too."""
_GAP = 1.6
"""Points that are more steps apart have a gap between them. A range's last step may be half a step longer."""
_DATES = 4
_CHART = (
    '<div class="kf-chart" data-search-exclude><div class="kf-chart__y" aria-hidden="true">{}</div>'
    '<svg viewBox="0 {} {} {}" preserveAspectRatio="none" role="img" aria-label="{}"'
    ' data-start="{}" data-step="{}" data-unit="{}">{}<path d="{}"/></svg>'
    '<div class="kf-chart__x" aria-hidden="true">{}</div><p><span>{}</span>{}</p></div>'
)


class Window(NamedTuple):
    """The time that a chart shows."""

    start: datetime
    end: datetime
    step_s: int


class Mark(NamedTuple):
    """A horizontal line, such as the pods' requests."""

    kind: str
    """`requested` or `limit`."""
    value: float
    text: str


def draw_chart(
    points: Sequence[Point], unit: Unit, window: Window, *, top: float = 0, marks: Sequence[Mark] = ()
) -> Markup:
    """Return a chart of points in order of time; nothing if none is in the window. `top` is the capacity, if any."""
    shown = [point for point in points if point.at >= window.start]
    if not shown:
        return Markup()
    peak = max(shown, key=attrgetter("value"))
    lowest = min(shown, key=attrgetter("value")).value
    highest = max(peak.value, *(mark.value for mark in marks), top)
    divisor, symbol = _choose_scale(unit, max(highest, -lowest))
    axis_top = top / divisor if 0 < top == highest else _round_up(highest / divisor, is_whole=unit == "count")
    axis_bottom = -_round_up(-lowest / divisor, is_whole=unit == "count") if lowest < 0 else 0
    steps = _write_number(max(1, (window.end - window.start).total_seconds() / window.step_s))
    lines = [f'<path class="is-{mark.kind}" d="M0 {_write_number(-mark.value / divisor)}H{steps}"/>' for mark in marks]
    words = _describe_peak(peak, unit, window, is_steady=len(shown) > 1 and peak.value == lowest)
    language = current_language().code
    return fill(
        _CHART,
        _label_values(axis_top, axis_bottom, symbol, language),
        _write_number(-axis_top),
        steps,
        _write_number(axis_top - axis_bottom),
        words,
        f"{window.start:%Y-%m-%dT%H:%MZ}",
        window.step_s,
        symbol,
        Markup("".join(lines)),  # noqa: S704  # only numbers and our own words
        "".join(_trace(shown, window, divisor)),
        _label_dates(window, language),
        words,
        Markup().join(fill(' <span class="is-{}">{}</span>', mark.kind, mark.text) for mark in marks),
    )


def format_amount(value: float, unit: Unit) -> str:
    """Return a value of a chart, without decimals that don't matter."""
    text = format_value(round(value, 2) if unit == "ratio" and abs(value) >= 0.01 else value, unit)  # noqa: PLR2004
    return text.replace(localise(".00"), "").replace(localise(".0\N{NO-BREAK SPACE}"), "\N{NO-BREAK SPACE}")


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
    magnitude = 10.0 ** floor(log10(value))
    return next(digit * magnitude for digit in _ROUND_TOPS if digit * magnitude >= value * (1 - 1e-9))


def _write_number(value: float) -> str:
    return f"{value:.4g}" if abs(value) < 1000 else f"{value:.0f}"  # noqa: PLR2004


def _trace(points: Sequence[Point], window: Window, divisor: float) -> Iterator[str]:
    """Yield the commands of the line. Each run begins with a line of length 0, which shows a lone point as a dot."""
    start = window.start
    step = timedelta(seconds=window.step_s)
    previous = -2 * _GAP
    for point in points:
        place = (point.at - start) / step
        height = -point.value / divisor
        pair = f"{place:.5g} {height:.3g}" if -1000 < height < 1000 else f"{place:.5g} {height:.0f}"  # noqa: PLR2004
        yield f" {pair}" if place - previous < _GAP else f"M{pair} {pair}"
        previous = place


def _describe_peak(peak: Point, unit: Unit, window: Window, *, is_steady: bool) -> str:
    amount = format_amount(peak.value, unit)
    if is_steady:
        return tr("Steady at {amount}", amount=amount)
    return tr("Highest {amount}, on {day}", amount=amount, day=format_day(peak.at, window.end))


@lru_cache(maxsize=256)
def _label_values(top: float, bottom: float, symbol: str, _language: str) -> Markup:
    """Return the labels of the vertical axis, from the top, where the unit is."""
    labels = [localise(f"{float(f'{value:.3g}'):,.10g}") for value in (top, (top + bottom) / 2, bottom)]
    separator = "" if symbol in ("", "%") else "\N{NO-BREAK SPACE}"
    return fill("<span>{}{}{}</span><span>{}</span><span>{}</span>", labels[0], separator, symbol, *labels[1:])


@lru_cache(maxsize=16)
def _label_dates(window: Window, _language: str) -> Markup:
    """Return the labels of the horizontal axis: the times at its ends, and evenly between them, in UTC."""
    span = window.end - window.start
    times = [window.start + span * place / (_DATES - 1) for place in range(_DATES)]
    if span.total_seconds() < (_DATES - 1) * _DAY_S and window.step_s < _DAY_S:
        labels = [format_day(time, window.end, clock=True) for time in (window.start, window.end)]
    else:
        labels = [format_day(time, window.end) for time in times]
    return Markup().join(fill("<span>{}</span>", label) for label in labels)
