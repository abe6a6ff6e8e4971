"""A part and its total, as in `nodes.ready/nodes.total`, and the expectation `all`."""

from __future__ import annotations

from dataclasses import replace

from kubefolio.claims.expectation import parse_terms
from kubefolio.claims.ledger import Claim
from kubefolio.core.language import Message
from kubefolio.facts.base import Missing
from kubefolio.measures import Measurement
from kubefolio.measures.days import find_range

_INEXACT = Missing("its total isn't known exactly", "undecidable")
NO_TOTAL = "'all' needs a total. Write it after the measure, as in nodes.ready/nodes.total"


def check_total(claim: Claim, part: Measurement, total: Measurement) -> None:
    """Raise ValueError if a claim can't compare this part with this total."""
    part_name, total_name = claim.names
    operands = [operand for term in parse_terms(claim.expect) for operand in term.operands]
    if part.measure.unit == "text" or part.measure.unit != total.measure.unit:
        raise ValueError(f"'{part_name}' can't be a part of '{total_name}'. Name two numbers of the same unit")
    if part_name == total_name:
        raise ValueError(f"'{part_name}' can't be its own total. Write a part first, as in nodes.ready/nodes.total")
    if part.measure.unit != "ratio" and any(operand.endswith("%") for operand in operands):
        raise ValueError("a part of a total can't be compared with a percentage. Write all, or a number")


def add_total(claim: Claim, part: Measurement, total: Measurement) -> Measurement:
    """Return a measurement with its total. For `all`, it's only as certain as that total."""
    seen = find_range(total)
    is_exact = seen.low == seen.high
    if isinstance(part.value, Missing):
        return part
    if not claim.expects_all:  # the total is only shown
        return replace(part, total=total) if is_exact else part
    origins = tuple(dict.fromkeys((*part.origins, *total.origins)))
    if is_exact:
        return replace(part, total=total, origins=origins, doubt=part.doubt or total.doubt)
    reason = total.value if isinstance(total.value, Missing) else total.gap or _INEXACT
    return Measurement(part.measure, reason, origins)


def explain_undecidable(taken: Measurement) -> str:
    """Return why a number can't show that it's all of its total; empty if it can."""
    total = taken.total.value if taken.total else None
    if not (isinstance(taken.value, int | float) and isinstance(total, int | float)):
        return Message("it has no total")
    if total == 0:
        return Message("the total is zero")
    if taken.value > total:
        return Message("it's larger than its total")
    return ""
