"""Young sources, one-sided bounds and rounding, from a value to its verdict."""

from datetime import timedelta
from math import inf

import pytest

from kubefolio.claims import ClaimResult, check_claims
from kubefolio.claims.ledger import Claim, Ledger
from kubefolio.facts.factset import FactSet
from kubefolio.measures.base import Bounds, Measure, Unit, Windowed, format_value, take
from kubefolio.measures.coverage import qualify_value
from kubefolio.rendering.components.verdict import format_target, render_caveat, word_verdict
from kubefolio.support.problems import Place

DAY = timedelta(days=1)


def judge(value: Windowed, expect: str, unit: Unit = "ratio") -> ClaimResult:
    taken = take(Measure("it", "It", "", lambda _: value, unit, window="30d"), FactSet())
    claim = Claim("it", "It", Place("claims.yml", 1), "it", expect)
    return check_claims(Ledger((claim,)), {"it": taken})[0]


@pytest.mark.parametrize(
    ("value", "covered", "age", "text", "word"),
    [
        (0.9999, 15, 15, "99.99% in the first 15 days on record", "Met so far"),
        (0.98, 15, 15, "98% in the first 15 days on record", "Missed"),
        (1, 10, 15, "100% in the 10 days observed", "Can't tell"),
        (1, 15, 40, "100% in the 15 days observed", "Can't tell"),
        (1, 0.5, 0.5, "100% in the 12\u00a0h observed", "Can't tell"),
        (1, 30, 40, "100%", "Met"),
    ],
)
def test_a_young_source_is_judged_on_the_days_that_it_has(value, covered, age, text, word):
    verdict = judge(qualify_value(value, covered * DAY, 30 * DAY, age * DAY), ">= 99.9 %")
    assert (verdict.taken.text, word_verdict(verdict).text) == (text, word)
    assert ("met so far" in render_caveat(verdict)) == (word == "Met so far")


@pytest.mark.parametrize(("expect", "outcome"), [(">= 5", "holds"), ("< 10", "fails"), (">= 30", "cannot-tell")])
def test_a_lower_bound_only_decides_what_more_could_not_change(expect, outcome):
    verdict = judge(Windowed(10, None, "", Bounds(10, inf)), expect, "count")
    assert (verdict.taken.text, verdict.outcome) == ("10 or more" if verdict.reason else "at least 10", outcome)
    assert verdict.reason in ("", "it's at least 10, and may be more")


@pytest.mark.parametrize(
    ("value", "unit", "expect", "text", "outcome"),
    [
        (5.04, "minutes", "<= 5 min", "over 5 min", "fails"),
        (4.97, "minutes", "< 5 min", "under 5 min", "holds"),
        (4.97, "minutes", "<= 5 min", "5 min", "holds"),
        (1440.2, "minutes", "<= 24 h", "over 1 d", "fails"),
        (0.2004, "seconds", "<= 200 ms", "over 200 ms", "fails"),
        (62.5, "seconds", "<= 62 s", "over 62 s", "fails"),
        (99.5, "seconds", "<= 100 s", "under 100 s", "holds"),
        (0.99996, "ratio", ">= 99.995 %", "over 99.995%", "holds"),
        (0.99905, "ratio", ">= 99.9 %", "99.90%", "holds"),
        (0.4996, "ratio", ">= 50 %", "under 50%", "fails"),
    ],
)
def test_a_shown_value_never_contradicts_its_verdict(value, unit, expect, text, outcome):
    verdict = judge(Windowed(value, None, ""), expect, unit)
    assert (verdict.taken.text.replace("\u00a0", " "), verdict.outcome) == (text, outcome)


@pytest.mark.parametrize(("expect", "text"), [("<= 75 s", "75 s"), ("<= 90 s", "1.5 min"), ("<= 2 h", "2 h")])
def test_a_target_in_seconds_is_not_rounded_to_minutes(expect, text):
    verdict = judge(Windowed(1, None, ""), expect, "seconds")
    assert format_target(verdict).replace("\u00a0", " ") == f"at most {text}"


@pytest.mark.parametrize(
    ("value", "unit", "text"),
    [
        (0.04, "minutes", "under 0.1 min"),
        (-0.04, "minutes", "under 0 min"),
        (0, "minutes", "0 min"),
        (0.00001, "seconds", "under 0.1 ms"),
        (0.3, "count", "under 1"),
        (0.00001, "ratio", "under 0.01%"),
        (0.9999999, "ratio", "99.99%"),
    ],
)
def test_rounding_never_turns_something_into_nothing(value, unit, text):
    assert format_value(value, unit).replace("\u00a0", " ") == text


def test_a_claim_with_a_value_and_no_verdict_is_not_called_unmeasured():
    verdict = judge(Windowed(0.07, None, "", Bounds(0.07, 8)), "< 200 ms", "seconds")
    assert render_caveat(verdict).striptags() == "(can't tell)"


def test_many_seconds_read_as_hours():
    assert format_value(86_340, "seconds") == "23\u00a0h 59\u00a0min"
