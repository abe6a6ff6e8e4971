"""Check claims against measures."""

import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from math import inf
from typing import Literal

from kubefolio.claims.expectation import build_test, is_all, parse_amount, parse_terms
from kubefolio.claims.ledger import Claim, Ledger
from kubefolio.claims.targets import NO_DIRECTION, assume_direction, settle_target
from kubefolio.claims.totals import (
    NOT_ITS_TOTAL,
    add_total,
    check_amounts,
    cover_failures,
    explain_no_total,
    explain_undecidable,
    explain_wrong_total,
)
from kubefolio.facts.base import Missing, Origin
from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.measures import Measurement
from kubefolio.measures.applications import explain_unknown
from kubefolio.measures.base import STAND_IN, Bounds, Unit, format_bounds, format_value
from kubefolio.measures.coverage import COVERED, find_least
from kubefolio.measures.part_and_total import name_failures, split_total
from kubefolio.support.errors import LedgerError
from kubefolio.support.frozen import frozen
from kubefolio.support.language import Message, use_language
from kubefolio.support.owner_file import read_duration
from kubefolio.support.problems import Problem, Severity
from kubefolio.support.terminal import plain

Outcome = Literal["holds", "fails", "cannot-tell", "stated"]


@frozen
class ClaimResult:
    """A claim and its result."""

    claim: Claim
    outcome: Outcome
    reason: str = ""
    """Why it can't be checked."""
    taken: Measurement | None = None

    @property
    def stops(self) -> bool:
        return self.outcome == "fails" and self.claim.severity == "fail"

    @property
    def is_so_far(self) -> bool:
        """Whether it's met on the days that a young source has, which are fewer than its window."""
        return self.outcome == "holds" and self.taken is not None and self.taken.age is not None

    @property
    def is_pending(self) -> bool:
        """Whether it can't be told until a preview has read Prometheus."""
        return self.outcome == "cannot-tell" and any(origin.is_pending for origin in self.origins)

    @property
    def origins(self) -> tuple[Origin, ...]:
        return self.taken.origins if self.taken else ()


_NUMBER = re.compile(r"(?<![\w.,])v?(\d+(?:[.,]\d+)*)")


def check_claims(ledger: Ledger, measured: Mapping[str, Measurement]) -> tuple[ClaimResult, ...]:
    """Return the result of each claim.

    A claim never fails because a value is missing, covers less time than the claim, or comes from an older
    snapshot. Then the outcome is `cannot-tell`, with the reason, unless the missing time couldn't change it.
    A row of results is judged on an older snapshot as it was then.
    """
    claims = [_settle(claim, measured) for claim in ledger.claims]
    mistakes = [mistake.at(claim.place) for claim in claims for mistake in _find_mistakes(claim, measured)]
    if mistakes:
        raise LedgerError(*mistakes)
    return tuple(_mind_rounding(_judge(claim, measured)) for claim in claims)


def _settle(claim: Claim, measured: Mapping[str, Measurement]) -> Claim:
    taken = find_measure(claim, measured) if claim.measure else None
    if taken is None:
        return claim
    if claim.is_target:  # a wrong total in a target only gets a remark
        claim = replace(claim, remark=_explain_wrong_total(claim, taken, measured))
    if not is_all(claim.expect) or taken.measure.unit == "text":
        claim = settle_target(claim, taken.measure.unit) if claim.typed else claim
        return assume_direction(claim, taken.measure)
    _, total_name = split_total(claim.measure)
    if not total_name and taken.measure.unit == "ratio":  # a share has its total built in
        return replace(claim, expect=">= 100 %")
    if not total_name and claim.is_target:
        claim = replace(claim, remark=explain_no_total(taken.measure))
    return replace(claim, expects_all=True)


def find_measure(claim: Claim, measured: Mapping[str, Measurement]) -> Measurement | None:
    """Return the measure of a claim, or its form for the claim's window (`name.30d`). Of `part/total`, the part."""
    part, _ = split_total(claim.measure)
    return _look_up(part, claim.window, measured)


def _find_total(claim: Claim, measured: Mapping[str, Measurement]) -> Measurement | None:
    _, total = split_total(claim.measure)
    return _look_up(total, claim.window, measured) if total else None


def _explain_wrong_total(claim: Claim, taken: Measurement, measured: Mapping[str, Measurement]) -> str:
    total = _find_total(claim, measured)
    return explain_wrong_total(claim, taken.measure, total.measure if total else None)


def _look_up(name: str, window: str, measured: Mapping[str, Measurement]) -> Measurement | None:
    return (measured.get(_add_window(name, window)) if window else None) or measured.get(name)


def _add_window(name: str, window: str) -> str:
    parts = parse_measure_name(name)
    return str(parts._replace(id=f"{parts.id}.{window}"))


def _find_mistakes(claim: Claim, measured: Mapping[str, Measurement]) -> Iterator[Problem]:
    if claim.stated:
        return
    part_name, total_name = split_total(claim.measure)
    taken = find_measure(claim, measured)
    total = _find_total(claim, measured)
    if taken is None or (total_name in claim.shown_names and total is None):
        yield Problem(Severity.ERROR, explain_unknown(total_name if taken else part_name, measured))
        return
    if claim.window and _add_window(part_name, claim.window) not in measured and not taken.measure.window:
        yield Problem(Severity.ERROR, f"'{part_name}' has no time window. Remove 'window'", heading=claim.id)
    try:
        _check_expectation(claim, taken, measured)
    except ValueError as error:
        yield Problem(Severity.ERROR, str(error), heading=_name_for_owner(claim, taken))


def _name_for_owner(claim: Claim, taken: Measurement | None) -> str:
    """Return what a claim is called in its file. The IDs of rows and targets are ours."""
    if claim.is_result:
        return claim.says
    return taken.measure.id if claim.is_target and taken else claim.id


def _check_expectation(claim: Claim, taken: Measurement, measured: Mapping[str, Measurement]) -> None:
    """Raise ValueError if a claim's expectation doesn't fit its measure."""
    if not claim.is_target:  # a target gets a remark instead
        if mistake := _explain_wrong_total(claim, taken, measured):
            raise ValueError(mistake)
        if claim.expects_all and not _find_total(claim, measured):
            raise ValueError(explain_no_total(taken.measure))
    if not claim.expects_all:
        check_amounts(claim, taken.measure)
    expect = ">= 0" if claim.expects_all else claim.expect  # any total will do to try the tolerance
    build_test(parse_terms(expect), taken.measure.unit, claim.tolerance)


def _judge(claim: Claim, measured: Mapping[str, Measurement]) -> ClaimResult:
    if claim.stated:
        return ClaimResult(claim, "stated", claim.stated)
    taken = find_measure(claim, measured)
    assert taken  # noqa: S101  # looked for above
    if _explain_wrong_total(claim, taken, measured):
        return ClaimResult(claim, "cannot-tell", NOT_ITS_TOTAL, taken)
    total = _find_total(claim, measured)
    if total and claim.shown_names == claim.names:
        taken = add_total(claim, taken, total)
    failures = measured.get(name_failures(taken.measure)) if claim.expects_all else None
    if failures and not failures.measure.is_owners:
        taken = cover_failures(taken, failures)
    if claim.lacks_direction:
        return ClaimResult(claim, "cannot-tell", NO_DIRECTION, taken)
    if claim.expects_all and taken.total:
        claim = replace(claim, expect=f">= {_spell_total(taken.total)}")
    if claim.is_result and taken.doubt == STAND_IN:  # a row stops no build, so an outage needn't excuse its miss
        taken = replace(taken, doubt="")
    return _judge_value(claim, taken)


def _spell_total(total: Measurement) -> str:
    """Return a total as an amount in an expectation, which has no exponent and only one reading."""
    whole = Decimal(str(total.value))
    if total.measure.unit == "ratio":
        return f"{whole * 100:f} %"
    text = f"{whole:f}"
    return f"{text}0" if re.search(r"\.\d{3}$", text) else text  # 1.125 could be 1125


def _judge_value(claim: Claim, taken: Measurement) -> ClaimResult:
    if isinstance(taken.value, Missing):
        return ClaimResult(claim, "cannot-tell", taken.value.missing, taken)
    if taken.gap:
        return ClaimResult(claim, "cannot-tell", taken.gap.missing, taken)
    if claim.expects_all and (reason := explain_undecidable(taken)):
        return ClaimResult(claim, "cannot-tell", reason, taken)
    if short := _covers_less(claim, taken):
        return _judge_part(claim, taken, short)
    if taken.bounds:
        return _judge_bounds(claim, taken, taken.bounds)
    answer = build_test(parse_terms(claim.expect), taken.measure.unit, claim.tolerance)(taken.value)
    if isinstance(answer, Missing):
        return ClaimResult(claim, "cannot-tell", answer.missing, taken)
    if not answer and taken.doubt:
        return ClaimResult(claim, "cannot-tell", Message("{reason}; it says otherwise", reason=taken.doubt), taken)
    return ClaimResult(claim, "holds" if answer else "fails", taken=taken)


def _judge_part(claim: Claim, taken: Measurement, reason: str) -> ClaimResult:
    """Judge a claim whose value covers only part of its window. A count of that part is a lower bound."""
    least = find_least(taken) if claim.window in ("", taken.measure.window) else None
    holds = None if least is None else decide(claim, replace(taken, bounds=Bounds(least, inf)))
    if holds is None:
        return ClaimResult(claim, "cannot-tell", reason, taken)
    return ClaimResult(claim, "holds" if holds else "fails", taken=taken)


def _mind_rounding(verdict: ClaimResult) -> ClaimResult:
    """Return a verdict whose value, as it's shown, doesn't contradict it.

    With a target of `<= 5 min`, 5.04 minutes is shown as "over 5 min".
    """
    claim = verdict.claim
    taken = verdict.taken
    if verdict.outcome == "cannot-tell" or not taken or not isinstance(taken.value, int | float):
        return verdict
    unit = taken.measure.unit
    test = build_test(parse_terms(claim.expect), unit, claim.tolerance)
    for target in list_targets(claim, unit):
        looks_the_same = format_value(target, unit) == format_value(taken.value, unit)
        if looks_the_same and test(_round_as_shown(target, unit)) != test(taken.value):
            return replace(verdict, taken=replace(taken, near=target))
    return verdict


def _round_as_shown(value: float, unit: Unit) -> float:
    """Return the number that a reader sees; the value itself if its text is no plain amount, like `2 h 15 min`."""
    with use_language("en"), suppress(ValueError):
        return float(parse_amount(format_value(value, unit), unit))
    return value


def list_targets(claim: Claim, unit: Unit) -> list[float]:
    """Return the numbers that a claim compares its value with."""
    return [float(parse_amount(operand, unit)) for term in parse_terms(claim.expect) for operand in term.operands]


def decide(claim: Claim, taken: Measurement) -> bool | None:
    """Return whether a claim holds wherever a value lies within its bounds; None if we can't tell."""
    unit = taken.measure.unit
    test = build_test(parse_terms(claim.expect), unit, claim.tolerance)
    return taken.decide(lambda value: test(value) is True, list_targets(claim, unit))


def _judge_bounds(claim: Claim, taken: Measurement, bounds: Bounds) -> ClaimResult:
    """Return the result of a claim about a value that's only known within bounds."""
    holds = decide(claim, taken)
    if isinstance(taken.value, int | float) and taken.value < bounds.low and taken.range_qualifier:
        taken = replace(taken.as_range(), value=bounds.high if holds else bounds.low)  # it's judged on a worse time
    if holds is False and taken.form == "least":  # the least wouldn't show that it's missed
        taken = replace(taken, value=bounds.high, form="most")
    if holds is not None:
        return ClaimResult(claim, "holds" if holds else "fails", taken=taken)
    low, high = format_bounds(bounds, taken.measure.unit)
    if bounds.high == inf:
        reason = Message("it's at least {low}, and may be more", low=low)
    elif taken.covered is None:
        reason = Message("it's between {low} and {high}", low=low, high=high)
    else:
        reason = Message("it's between {low} and {high}, depending on the time without data", low=low, high=high)
    return ClaimResult(claim, "cannot-tell", taken.doubt or reason, taken.as_range())


def _covers_less(claim: Claim, taken: Measurement) -> str:
    """Return why a value covers less time than the claim; empty if it doesn't."""
    wanted = claim.window or taken.measure.window
    measured = taken.measure.window
    if measured and read_duration(measured) < read_duration(wanted):
        return Message("the measure covers {measured}, but the claim says {wanted}", measured=measured, wanted=wanted)
    covered = taken.covered
    if isinstance(covered, Missing):
        return covered.missing
    if covered is None or taken.bounds or not wanted:
        return ""
    if covered >= COVERED * (taken.age or read_duration(wanted)):
        return ""
    days = round(covered.total_seconds() / 86400, 1)
    return Message("there are only {days} days of data, but the claim says {wanted}", days=days, wanted=wanted)


def find_other_numbers(words: str, claim: Claim) -> tuple[str, ...]:
    """Return the numbers in a text that are neither in the claim nor in its expectation."""
    said = " ".join((claim.says, *(text for _, _, text in claim.translations)))
    known, written = (
        [match[1].replace(",", ".") for match in _NUMBER.finditer(text)]
        for text in (f"{said} {claim.expect} {claim.tolerance}", words)
    )
    return tuple(number for number in written if number not in known)


def describe_other_numbers(numbers: Iterable[str], claim: Claim) -> str:
    """Return a warning about the numbers in a link's text that its claim lacks."""
    kind = "target" if claim.is_target else "claim"
    expected = "all" if claim.expects_all else claim.expect
    content = f"expects {expected}" if expected else f'says "{claim.says}"'
    return (
        f"the link to {kind} '{claim.id}' says {', '.join(numbers)}, but that {kind} {content} ({claim.place}). "
        "Correct one of them"
    )


def describe(verdict: ClaimResult) -> str:
    """Return how the check of a claim has ended, for its owner."""
    claim = verdict.claim
    taken = verdict.taken
    kind = "target" if claim.is_target else "claim"
    head = f"{'result' if claim.is_result else kind} '{_name_for_owner(claim, taken)}'"
    if taken is None:
        return f"{head} is stated: {verdict.reason}"
    if verdict.outcome == "cannot-tell":
        return f"{head} couldn't be checked: {plain(verdict.reason)} ({taken.measure.id})"
    failed = "was missed" if claim.is_target or claim.is_result else "failed"
    passed = "passed so far" if verdict.is_so_far else "passed"
    word = passed if verdict.outcome == "holds" else failed
    expected = "all" if claim.expects_all else claim.expect
    return f"{head} {word}: expected {expected}, found {plain(taken.text)} ({taken.measure.id})"
