"""Arithmetic whose result doesn't depend on the version of Python."""

from collections.abc import Iterable
from math import fsum, isfinite
from typing import TypeVar

_Number = TypeVar("_Number", int, float)


def exact_sum(numbers: Iterable[_Number]) -> _Number:
    """Return the sum, correctly rounded and so the same in any order. Integers give an integer.

    `sum` rounds each step on Python 3.11, and compensates for that on later versions.
    """
    terms = list(numbers)
    total = sum(terms)  # type: ignore[misc]  # only for what `fsum` would convert or refuse
    if isinstance(total, int) or not isfinite(total):
        return total
    return fsum(terms)
