"""The highest usage of the last week, which is mostly between two points of a chart."""

from collections.abc import Sequence
from typing import NamedTuple

from kubefolio.facts.metrics import Point


class Peaks(NamedTuple):
    """The highest values that were measured between the points of a chart."""

    points: Sequence[Point] = ()
    is_partial: bool = False
    """Whether they're about a part of what the chart adds up, so that the total may have been higher."""
    average_minutes: int = 0
    """0 for single samples."""
