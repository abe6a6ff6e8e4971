"""Arithmetic whose result doesn't depend on the order of the numbers."""

from collections.abc import Iterable
from math import fsum, isfinite


def exact_sum[Number: (int, float)](numbers: Iterable[Number]) -> Number:
    """Return the sum, correctly rounded and so the same in any order. Integers give an integer."""
    terms = list(numbers)
    total = sum(terms)  # only for what `fsum` would convert or refuse
    if isinstance(total, int) or not isfinite(total):
        return total
    return fsum(terms)
