"""Keep from visitors why a value is missing. That's for the owner, in the build's log and on the private site."""

from dataclasses import replace

from kubefolio.claims import ClaimResult
from kubefolio.facts.base import Missing
from kubefolio.measures import Measurement
from kubefolio.support.language import Message

NO_DATA = Message("there's no data for it")
_PARTLY_READ = Message("only a part of its data is known")
_FOR_ALL = ("failed", "pending", "withheld")
"""A source that's down or still being read, and a value that the owner keeps private."""


def hide_reason(missing: Missing) -> Missing:
    """Return what visitors learn about a missing value."""
    return missing if missing.cause in _FOR_ALL else Missing(NO_DATA, missing.cause)


def hide_diagnosis(taken: Measurement) -> Measurement:
    """Return a measurement that doesn't say why its value is missing, unless visitors need to know."""
    return replace(taken, value=hide_reason(taken.value)) if isinstance(taken.value, Missing) else taken


def word_for_visitors(verdict: ClaimResult) -> ClaimResult:
    """Return a verdict whose reason doesn't say why its value is missing or partial."""
    if verdict.taken is None:
        return verdict
    taken = hide_diagnosis(verdict.taken)
    if isinstance(taken.value, Missing):
        return replace(verdict, taken=taken, reason=taken.value.missing)
    return replace(verdict, reason=_PARTLY_READ) if taken.gap else verdict
