"""What a target last showed before its data disappeared, so that losing the data doesn't hide a miss."""

from collections.abc import Sequence

from kubefolio.claims import ClaimResult
from kubefolio.claims.expectation import build_test, parse_terms
from kubefolio.facts.base import Missing
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.past.day_ranges import has_ranges
from kubefolio.facts.past.history import State
from kubefolio.measures.base import format_value
from kubefolio.rendering.components.encode import format_day
from kubefolio.support.language import tr


def describe_last_miss(verdict: ClaimResult, past: Sequence[State]) -> str:
    """Return words like `last measured on 3 Jan 2027, off target at 40`; empty unless that's the newest value."""
    taken = verdict.taken
    claim = verdict.claim
    if verdict.outcome != "cannot-tell" or taken is None or taken.measure.unit == "text" or claim.lacks_direction:
        return ""
    if not (isinstance(taken.value, Missing) or taken.gap):
        return ""
    # The measure of an application that's gone has lost its name, but the claim and the history still have it.
    part_name = parse_measure_name(taken.measure.id).in_cluster
    written, *totals = [parse_measure_name(name).in_cluster for name in claim.names]
    for state in reversed(past):
        values = state.measures or {}
        value = values.get(part_name, values.get(written))
        is_carried_over = bool(state.ranges) and not has_ranges(state, state.at)  # its collection took no measures
        if is_carried_over or not isinstance(value, int | float):
            continue
        unit = taken.measure.unit
        amount = format_value(value, unit)
        if claim.expects_all:
            total = values.get(totals[0]) if totals else None
            if not isinstance(total, int | float) or value >= total:
                return ""
            amount = tr("{count} of {whole}", count=amount, whole=format_value(total, unit))
        elif build_test(parse_terms(claim.expect), unit, claim.tolerance)(value):
            return ""
        return tr("last measured on {day}, off target at {value}", day=format_day(state.at, None), value=amount)
    return ""
