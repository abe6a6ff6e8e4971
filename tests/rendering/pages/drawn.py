"""Read a chart as a person does: from the line's place in the drawing, and the labels of the axes."""

from __future__ import annotations

import re
from typing import NamedTuple

from bs4 import BeautifulSoup, Tag

_SIZES = {"": 1, "CPU": 1, "%": 0.01, "B": 1, "KiB": 2**10, "MiB": 2**20, "GiB": 2**30, "TiB": 2**40}
_LINE = ":is(svg, [data-line]) > path:not([class])"
_NUMBER = r"-?\d[\d,]*(?:\.\d+)?(?:e[-+]\d+)?"


class Chart(NamedTuple):
    """What a chart shows. Values are in cores, in bytes or shares; places go from 0 at the left to 1 at the right."""

    ticks: list[float]
    """The labels of the vertical axis, from the top."""
    dates: list[str]
    runs: list[list[tuple[float, float]]]
    """The places and values in each unbroken part of the line."""
    marks: dict[str, float]
    """The value at which each horizontal line is, by the words of its legend."""
    words: str


def read_amount(text: str) -> float:
    """Return the first amount in a text, in cores, in bytes or as a share."""
    number, unit = re.search(rf"({_NUMBER})\s?(%|CPU|[KMGT]?i?B|)", text.replace("\N{MINUS SIGN}", "-")).groups()
    return float(number.replace(",", "")) * _SIZES[unit]


def read_charts(page: str, selector: str) -> list[Chart]:
    """Return the charts in the elements that a CSS selector finds. One with several lines counts once for each."""
    charts = BeautifulSoup(page, "html.parser").select(f"{selector} .kf-chart")
    return [_read_chart(chart, line) for chart in charts for line in chart.select(_LINE)]


def read_node_charts(page: str, node: str) -> list[Chart]:
    """Return the lines that have a node's colour in "Node history", each with the words of its cell in the table."""
    html = BeautifulSoup(page, "html.parser")
    (row,) = html.select(f".kf-use tbody tr:-soup-contains({node})")
    colour = row.select_one(".kf-key")["data-line"]
    charts = []
    for chart, cell in zip(html.select(".kf-trends .kf-chart"), row.select("td"), strict=True):
        line = chart.select_one(f'[data-line="{colour}"] > path')
        charts.append(_read_chart(chart, line)._replace(words=" ".join(cell.text.split())))
    return charts


def _read_chart(chart: Tag, drawn: Tag) -> Chart:
    def read(selector: str) -> list[str]:
        return [" ".join(element.text.split()) for element in chart.select(selector)]

    first, *others = read(".kf-chart__y span")
    unit = re.sub(_NUMBER, "", first)
    ticks = [read_amount(first), *(read_amount(label + unit) for label in others)]
    left, top, width, height = map(float, chart.svg["viewbox"].split())

    def measure(y: float) -> float:
        return ticks[0] + (y - top) / height * (ticks[-1] - ticks[0])

    runs = []
    for run in drawn["d"].split("M")[1:]:
        numbers = list(map(float, run.split()))
        pairs = dict.fromkeys(zip(numbers[::2], numbers[1::2], strict=True))
        runs.append([((x - left) / width, measure(y)) for x, y in pairs])
    marks = {}
    for line in chart.select("path[class]"):
        (legend,) = read(f"p .{line['class'][0]}")
        marks[legend] = measure(float(re.findall(_NUMBER, line["d"])[1]))
    return Chart(ticks, read(".kf-chart__x span"), runs, marks, next(iter(read("p span")), ""))
