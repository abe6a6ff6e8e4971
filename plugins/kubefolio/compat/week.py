"""The drawing of a week that had no axes, from 1.4.0."""

from collections.abc import Sequence

from markupsafe import Markup

from kubefolio.facts.metrics import Point
from kubefolio.measures.queries import HOUR_S, WEEK_S
from kubefolio.rendering.components.encode import fill
from kubefolio.rendering.pages.base import World


def trace_week(world: World, points: Sequence[Point]) -> Markup:
    """Return the SVG path of hourly shares, 85 wide and 100 high. Hours without data stay empty."""
    end = world.facts.queries.origin.observed_at or points[-1].at
    heights: dict[int, int] = {}
    for point in points:
        step = round((WEEK_S - (end - point.at).total_seconds()) / HOUR_S) // 2
        heights[step] = max(heights.get(step, 1), round(100 * min(1, point.value)))
    path = []
    for step, height in heights.items():
        if step - 1 not in heights:
            path.append(f"M{step} 100")
        path.append(f"L{step} {100 - height}")
        if step + 1 not in heights:
            path.append("h1V100z")
    return fill('<path d="{}"/>', "".join(path))
