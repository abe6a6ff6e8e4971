"""Say how much of a window was observed."""

from kubefolio.facts.uptime import DAY_MIN
from kubefolio.measures.availability.periods import SLACK_MIN, Window
from kubefolio.measures.base import describe_minutes, format_bounds
from kubefolio.measures.coverage import COVERED, describe_age, describe_gap, describe_part
from kubefolio.support.language import tr


def describe_observed(window: Window) -> str:
    """Return words like `in the 12 days observed`."""
    return describe_part(window.measured_min, window.days * DAY_MIN, SLACK_MIN)


def is_vague(window: Window) -> bool:
    """Return whether so much of a window is unobserved that its availability is shown as a range."""
    harmless_min = window.left_min if window.left_min >= 0 else (1 - COVERED) * window.judged_min
    return window.unobserved_min > harmless_min and window.held_min >= DAY_MIN


def qualify(window: Window) -> str:
    """Return the words that must follow an availability; empty for a whole window whose gaps hardly matter."""
    if is_vague(window):
        return describe_gap(window.unobserved_min)
    if window.age:
        return describe_age(window.age)
    return describe_observed(window) if window.is_short else ""


def describe_scope(window: Window) -> str:
    """Return words like `with 3 of 4 public services fully monitored`; empty if all have a probe."""
    if not window.probed:
        return ""
    whole = window.probed + window.left_out
    return tr("with {part} of {whole} public services fully monitored", part=window.probed, whole=whole)


def qualify_budget(window: Window) -> str:
    """Return the words that must follow what's left of an error budget; empty if all its days were observed."""
    period = describe_age(window.age) if window.age else ""
    return describe_gap(window.unobserved_min) or period


def describe_coverage(window: Window) -> str:
    """Return how much of a window wasn't observed, with both bounds; empty if all of it was."""
    if window.unobserved_min < 1:
        return ""
    low, high = format_bounds(window.bounds, "ratio")
    if window.age:
        return tr(
            "No data for {time}, so it was up between {low} and {high} {period}.",
            time=describe_minutes(window.unobserved_min),
            period=describe_age(window.age),
            low=low,
            high=high,
        )
    return tr(
        "No data for {time}, so it was up between {low} and {high} of the {days} days.",
        time=describe_minutes(window.unobserved_min),
        days=window.days,
        low=low,
        high=high,
    )
