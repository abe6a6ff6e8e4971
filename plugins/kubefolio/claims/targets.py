"""Read a target as its owner means it: in its measure's direction, and in the language and the unit of its table."""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal

from babel import Locale, UnknownLocaleError
from babel.numbers import get_decimal_symbol, get_group_symbol

from kubefolio.claims.expectation import is_bare, parse_amount, parse_terms
from kubefolio.claims.ledger import Claim, TypedTarget
from kubefolio.measures import Measure
from kubefolio.measures.direction import find_direction
from kubefolio.support.language import Message

BARE_NUMBER = re.compile(r"[-+]?[\d.,' _]*\d")
_ONE_GROUP = re.compile(r"(?<![\d.,])([1-9]\d{0,2})([.,])(\d{3})(?![\d.,])")
"""A number like `1.500`, which is 1500 or 1.5."""
_ONE_PERCENT = Decimal("0.01")
_SYMBOLS = {"seconds": "s", "minutes": "min", "days": "d", "bytes": "B"}
"""The units that a reader can't guess, and the symbol of each."""
_OPERATORS = {"minimum": ">=", "maximum": "<="}
NO_DIRECTION = Message("its target doesn't say whether it's a minimum or a maximum")


def assume_direction(claim: Claim, measure: Measure) -> Claim:
    """Return a target whose number alone has become "that or better", or that has a remark if we don't know which."""
    if not claim.lacks_direction:
        return claim
    amount = claim.expect
    if direction := find_direction(measure):
        return replace(claim, expect=f"{_OPERATORS[direction]} {amount}")
    advice = f'Write ">= {amount}" or "<= {amount}"'
    return replace(claim, remark=f"kubefolio can't tell whether '{amount}' is a minimum or a maximum. {advice}")


def settle_target(claim: Claim, unit: str) -> Claim:
    """Return a row's claim with a target that has only one reading for a measure in this unit.

    If the typed target had several, the claim's `remark` says which was taken.
    """
    typed = claim.typed
    terms = parse_terms(claim.expect)
    if typed is None or unit == "text" or any(term.operator in ("in", "contains") for term in terms):
        return claim
    comparisons = []
    is_guessed = False
    for term in terms:
        amount, is_clear = _settle_amount(term.operands[0], typed, unit)
        comparisons.append(f"{term.operator} {amount}")
        is_guessed = is_guessed or not is_clear
    expect = ", ".join(comparisons)
    if is_bare(claim.expect):
        expect = expect.removeprefix("== ")
    if parse_terms(expect) == terms and not is_guessed:
        return claim
    remark = f"the target '{typed.text}' is read as '{expect}'. Write that, or what you mean" if is_guessed else ""
    return replace(claim, expect=expect, remark=remark)


def _settle_amount(amount: str, typed: TypedTarget, unit: str) -> tuple[str, bool]:
    """Return an amount with its unit and without a mark for thousands, and whether the page leaves no doubt."""
    is_clear = True
    if unit != "ratio" and (number := _ONE_GROUP.search(amount)):
        before, mark, after = number.groups()
        group_mark, decimal_mark = _find_marks(typed.language)
        is_whole = unit == "count" and amount == number[0]  # unlike `1.125k`
        is_clear = mark == group_mark or (mark == decimal_mark and not is_whole)
        if mark == group_mark or is_whole:
            amount = amount.replace(number[0], f"{before}{after}")
        elif mark == "," or not is_clear:
            decimals = after[:-1] if after.endswith("0") else f"{after}0"  # only three have two readings
            amount = amount.replace(number[0], f"{before}.{decimals}")
    if not BARE_NUMBER.fullmatch(amount):
        return amount, is_clear
    for symbol in typed.units:
        with suppress(ValueError):  # the heading's unit may be for other rows
            parse_amount(f"{amount} {symbol}", unit)
            return f"{amount} {symbol}", is_clear
    with suppress(ValueError):  # the check of the claim reports it
        if unit == "ratio" and _ONE_PERCENT < parse_amount(f"{amount} %", unit) <= 1:
            return f"{amount} %", is_clear
        value = parse_amount(amount, unit)
        if value and unit == "ratio":
            return f"{(value * 100).normalize():f} %", False
        if value and unit in _SYMBOLS:
            return f"{amount} {_SYMBOLS[unit]}", False
    return amount, is_clear


def _find_marks(language: str) -> tuple[str, str]:
    """Return a language's mark for thousands and its decimal mark."""
    try:
        locale = Locale.parse(language.replace("-", "_"))
    except ValueError, UnknownLocaleError:
        return "", ""
    return get_group_symbol(locale), get_decimal_symbol(locale)
