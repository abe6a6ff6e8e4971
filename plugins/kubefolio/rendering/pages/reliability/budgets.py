"""Downtime against the error budget, as a bar for each objective."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import timedelta
from typing import NamedTuple

from markupsafe import Markup

from kubefolio.facts.base import Missing
from kubefolio.facts.uptime import clip, minute_of
from kubefolio.measures.availability import Objective, Outage, Window
from kubefolio.measures.availability.wording import describe_observed
from kubefolio.measures.base import DAY_MIN, Measurement, describe_minutes, format_bounds, format_value
from kubefolio.measures.coverage import describe_age
from kubefolio.rendering.components.encode import encode
from kubefolio.rendering.components.tone import Tone
from kubefolio.support.arithmetic import exact_sum
from kubefolio.support.frozen import frozen
from kubefolio.support.language import day_and_month, format_percent, tr, tr_known, trn

ROOM = 0.27
"""Smallest share of a bar whose label fits on a phone."""
_DOWNTIME_MARGIN = 1.06
_BUDGET_MARGIN = 1.3
"""The scale reaches this far beyond the largest budget, to leave room for its label."""

_BAR = Markup('<svg role="img" aria-label="{}, {}">{}</svg>')
_BUDGET = Markup('<rect class="is-room" y="22" width="{:.2f}%" height="30"/>')
_OUTAGE = Markup('<rect class="{}" x="{:.2f}%" y="22" width="{:.2f}%" height="30"><title>{}</title></rect>')
_OUTAGE_LABEL = Markup('<text class="is-in" x="{:.2f}%" y="42">{}</text>')
_LIMIT = Markup('<line x1="{0:.2f}%" x2="{0:.2f}%" y1="16" y2="56"/>')
_LIMIT_LABEL = Markup('<text class="is-limit" x="{:.2f}%" y="10" text-anchor="{}">{}</text>')

Windows = Mapping[Objective, Window | Missing]
Availabilities = Mapping[Objective, Measurement]
_TONES: dict[bool | None, Tone] = {True: "good", False: "bad", None: "warn"}


@frozen
class Budget:
    """How an objective did. If it wasn't measured, `bar` says why and the rest is empty."""

    title: str
    bar: Markup | Missing
    share: str = ""
    target: str = ""
    """Empty if there's none. `bar` then has the downtime in words."""
    verdict: Tone = "quiet"
    left: str = ""
    """The least that is left of the budget, or by which it was missed."""
    note: str = ""
    period: str = ""
    """Like `in the first 15 days on record`; empty if it's judged on its whole window."""
    scope: str = ""
    is_range: bool = False
    """Whether `share` has the least and the most that it can be."""


class _Span(NamedTuple):
    minutes: float
    label: str


def summarise_budgets(windows: Windows, availabilities: Availabilities, untargeted: Collection[str] = ()) -> str:
    """Return the page's heading: a missed target, else one that's in doubt, else the most used error budget."""
    measured = {objective: window for objective, window in windows.items() if isinstance(window, Window)}
    if not measured or any(availability.is_incomplete for availability in availabilities.values()):
        return tr("Reliability")
    if all(objective.id in untargeted for objective in windows):  # without a target, there's no error budget
        lowest = min(measured, key=lambda objective: measured[objective].share)
        return _summarise_uptime(tr_known(lowest.title), availabilities[lowest])
    targeted = {objective: window for objective, window in measured.items() if objective.id not in untargeted}
    if not targeted:
        return tr("Reliability")
    has_other_downtime = any(window.down_min for objective, window in measured.items() if objective.id in untargeted)
    if has_other_downtime and all(objective.is_met(availabilities[objective]) for objective in targeted):
        return tr("Reliability")  # good news would pass over the outage of a service without a target
    worst = _find_worst(targeted, availabilities)
    return f"{tr_known(worst.title)}: {_summarise_window(worst, targeted[worst], availabilities[worst])}"


def _find_worst(windows: Mapping[Objective, Window], availabilities: Availabilities) -> Objective:
    """Return the objective with the worst verdict; of several, the one that used most of its error budget."""

    def rank(objective: Objective) -> tuple[int, float]:
        window = windows[objective]
        verdict = objective.is_met(availabilities[objective])
        budget_used = window.down_min / (window.budget_min or 1)
        return (False, None, True).index(verdict), -budget_used

    if not any(window.down_min for window in windows.values()):
        return min(windows, key=rank)
    # An objective that's only in doubt for having less than a day on record must not displace real downtime.
    candidates = [objective for objective, window in windows.items() if window.down_min or window.held_min >= DAY_MIN]
    return min(candidates, key=rank)


def _summarise_uptime(title: str, availability: Measurement) -> str:
    """Return the heading of an objective without a target. Its row says what was observed."""
    if availability.remark and availability.form == "exact":
        return tr("{title}: observed uptime {share}", title=title, share=availability.amount)
    return tr("{title}: uptime {share}", title=title, share=availability.amount)


def _summarise_window(objective: Objective, window: Window, availability: Measurement) -> str:
    is_met = objective.is_met(availability)
    if is_met and availability.age:
        return tr("Target met so far")
    if is_met is None and window.held_min < DAY_MIN and not window.down_min:
        return f"{format_value(window.share, 'ratio')} {describe_observed(window)}"
    if is_met is None and window.unobserved_min and window.held_min >= DAY_MIN:
        low, high = format_bounds(window.bounds, "ratio")
        return tr("Between {low} and {high} up", low=low, high=high)
    if down := window.shown_down_min:
        allowed = window.shown_budget_min
        return trn(
            "{count} minute down, {allowed} allowed", "{count} minutes down, {allowed} allowed", down, allowed=allowed
        )
    is_all_observed = window.unobserved_min < 1 and not window.left_out
    return tr("No downtime in 30 days") if is_all_observed else tr("No downtime observed in 30 days")


def list_budgets(
    windows: Windows,
    outages: Mapping[Objective, Sequence[Outage]],
    availabilities: Availabilities,
    untargeted: Collection[str] = (),
) -> Iterator[Budget]:
    """Yield the downtime and the error budget of each objective, drawn to one scale."""
    scale = _choose_scale(windows)
    for objective, window in windows.items():
        title = tr_known(objective.title)
        if isinstance(window, Missing):
            yield Budget(title, window)
            continue
        availability = availabilities[objective]
        if objective.id in untargeted:
            down = trn("{count} minute down", "{count} minutes down", window.shown_down_min)
            yield Budget(title, encode(down), share=availability.text, note=availability.note)
            continue
        is_met = objective.is_met(availability)
        left_min = window.shown_budget_min - window.shown_down_min
        yield Budget(
            title=title,
            bar=_draw_bar(window, outages[objective], scale),
            share=(availability.as_range() if is_met is None else availability).amount,
            target=format_percent(objective.target),
            verdict=_TONES[is_met],
            left=describe_minutes(max(0, left_min - window.unobserved_min) if is_met else abs(left_min)),
            note=availability.note,
            scope=availability.scope,
            is_range=is_met is None or availability.form == "range",
            period=describe_age(window.age) if window.age else "",
        )


def _choose_scale(windows: Windows) -> float:
    """Return the minutes at full width."""
    minutes = 0.0
    for window in windows.values():
        if isinstance(window, Window):
            minutes = max(minutes, window.down_min * _DOWNTIME_MARGIN, window.budget_min * _BUDGET_MARGIN)
    return minutes or 1.0


def _list_spans(window: Window, outages: Sequence[Outage]) -> list[_Span]:
    """Return the outages in a window, and last the minutes down that no recorded outage explains."""
    start = window.end - timedelta(days=window.days)
    spans = []
    for outage in outages:
        if outage.is_measured and outage.end > start:
            inside = clip(window.timeline, minute_of(outage.start), minute_of(outage.end))
            down_min = exact_sum(span.down_min for span in inside) if inside else outage.down_min
            spans.append(_Span(down_min, f"{day_and_month(max(start, outage.start))}: {describe_minutes(down_min)}"))
    unexplained = window.down_min - exact_sum(span.minutes for span in spans)
    if unexplained >= 1:
        spans.append(_Span(unexplained, describe_minutes(unexplained)))
    return spans


def _draw_bar(window: Window, outages: Sequence[Outage], scale: float) -> Markup:
    shapes = []
    limit = 100 * window.budget_min / scale
    if window.budget_min > 0:
        shapes.append(_BUDGET.format(limit))

    css_class = "is-over" if window.left_min < 0 else "is-used"
    left = 0.0
    for span in _list_spans(window, outages):
        width = 100 * span.minutes / scale
        width_without_gap = max(0.2, width - 0.25)
        shapes.append(_OUTAGE.format(css_class, left, width_without_gap, encode(span.label)))
        if width >= 100 * ROOM:
            shapes.append(_OUTAGE_LABEL.format(left + 1, encode(span.label)))
        left += width

    allowed = encode(trn("{count} minute allowed", "{count} minutes allowed", window.shown_budget_min))
    down = encode(trn("{count} minute down", "{count} minutes down", window.shown_down_min))
    anchor = "middle" if limit > 100 * ROOM / 2 else "start"
    shapes.append(_LIMIT.format(limit))
    shapes.append(_LIMIT_LABEL.format(limit, anchor, allowed))
    return _BAR.format(down, allowed, Markup().join(shapes))
