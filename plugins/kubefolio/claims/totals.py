"""A part and its total, as in `nodes.ready/nodes.total`, and the expectation `all`."""

from __future__ import annotations

from dataclasses import replace
from itertools import filterfalse

from msgspec import structs

from kubefolio.claims.expectation import parse_amount, parse_terms
from kubefolio.claims.ledger import Claim
from kubefolio.claims.targets import BARE_NUMBER
from kubefolio.facts.base import Missing
from kubefolio.measures import Measure, Measurement
from kubefolio.measures.base import Bounds
from kubefolio.measures.days import find_range
from kubefolio.measures.part_and_total import is_built_in, is_part_of, list_pairs, name_with_total, split_total
from kubefolio.support.language import Message, trn

_INEXACT = Missing("its total isn't known exactly", "undecidable")
NOT_ITS_TOTAL = Message("it isn't a part of its total")


def advise_all(name: str) -> str:
    """Return how to expect all of a part or of `part/total`; empty if no total is known for it."""
    _, total = split_total(name)
    if total:
        return "To expect all of the total, write 'all'"
    if not name_with_total(name):
        return ""
    return f"To expect all, write the measure as {' or '.join(list_pairs(name))} and the expected value as 'all'"


def explain_no_total(part: Measure) -> str:
    """Return what to write if a claim expects `all`, but names no total."""
    if not is_built_in(part):
        return f"'all' needs a total. Write it after the measure, as in {part.id}/TOTAL"
    if pairs := list_pairs(part.id):
        return f"'all' needs a total. Write the measure as {' or '.join(pairs)}"
    return f"'all' needs a total, and '{part.id}' has none. Write a number, or a pair like nodes.ready/nodes.total"


def explain_wrong_total(claim: Claim, part: Measure, total: Measure | None) -> str:
    """Return why a claim's measure isn't a part of its total, and what to write; empty if it is, or names none.

    `total` is None if the site doesn't publish it.
    """
    _, written = split_total(claim.measure)
    if not written:
        return ""
    total_name = total.id if total else written
    if is_built_in(part) and (total is None or is_built_in(total)):
        if is_part_of(part.id, total_name):
            return ""
        return f"'{part.id}' isn't a part of '{total_name}'. {_advise_pair(part.id, total_name)}"
    if total and (part.unit == "text" or part.unit != total.unit):
        return f"'{part.id}' can't be a part of '{total_name}'. Name two numbers of the same unit"
    if written == claim.names[0]:
        return f"'{part.id}' can't be its own total. Write a part first, as in nodes.ready/nodes.total"
    return ""


def _advise_pair(part: str, total: str) -> str:
    if is_part_of(total, part):
        return f"Write the part first: {total}/{part}"
    if pair := name_with_total(part):
        return f"Write the measure as {pair}"
    return "It has no total of its own, so name it alone and expect a number"


def check_amounts(claim: Claim, part: Measure) -> None:
    """Raise ValueError if a part's count is compared with something else, such as `100%` or `3 of 3`.

    Today's number in its place would stay met when the total grows, so the advice leads to `all`.
    """
    _, total = split_total(claim.measure)
    name = f"{part.id}/{total}" if total else part.id
    advice = advise_all(name) if total or is_built_in(part) else ""
    if part.unit != "count" or not advice:
        return
    operands = [operand for term in parse_terms(claim.expect) for operand in term.operands]
    for operand in filterfalse(BARE_NUMBER.fullmatch, operands):  # a mistyped number has its own message
        try:
            parse_amount(operand, part.unit)
        except ValueError:
            raise ValueError(f"'{operand}' isn't a count. {advice}") from None


def add_total(claim: Claim, part: Measurement, total: Measurement) -> Measurement:
    """Return a measurement with its total. For `all`, it's only as certain as that total."""
    seen = find_range(total)
    is_exact = seen.low == seen.high
    if claim.expects_all and is_exact and part.ceiling is not None and part.ceiling < seen.low:
        part = _as_ceiling(part, part.ceiling)
    if isinstance(part.value, Missing):
        return part
    if not claim.expects_all:  # the total is only shown
        return replace(part, total=total) if is_exact else part
    origins = tuple(dict.fromkeys((*part.origins, *total.origins)))
    if is_exact:
        return replace(part, total=total, origins=origins, doubt=part.doubt or total.doubt)
    reason = total.value if isinstance(total.value, Missing) else total.gap or _INEXACT
    return Measurement(part.measure, reason, origins)


def cover_failures(part: Measurement, failures: Measurement) -> Measurement:
    """Return a part whose total has room for all that fails, also outside of applications, so it isn't `all`."""
    total = part.total
    if not (total and isinstance(total.value, int) and isinstance(part.value, int) and isinstance(failures.value, int)):
        return part
    outside = part.value + failures.value - total.value
    if outside <= 0:
        return part
    words = trn("(with {count} that isn't an application)", "(with {count} that aren't applications)", outside)
    whole = replace(total, value=total.value + outside)
    scope = part.scope if part.scope == failures.scope else ""  # its own words on other workloads would repeat these
    return replace(part, total=whole, qualifier=f"{part.qualifier} {words}".strip(), scope=scope)


def _as_ceiling(part: Measurement, ceiling: float) -> Measurement:
    """Return an uncertain count as the most that it can be, which is certain."""
    least = part.value if isinstance(part.value, int | float) else 0
    origins = tuple(structs.replace(origin, partial=None) for origin in part.origins)
    return Measurement(part.measure, ceiling, origins, doubt=part.doubt, bounds=Bounds(least, ceiling), form="most")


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
