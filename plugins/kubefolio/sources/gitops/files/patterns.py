"""Match regular expressions from a repository within a time limit, since Python's can backtrack without end."""

import math
import re
import time
from collections.abc import Callable
from typing import Any

import regex

from kubefolio.sources.gitops.files.budget import MAX_APPLICATION_WORK, Budget, LimitError, current_budget

Match = re.Match[str]

MAX_MATCHING_S = 2
"""The CPU seconds that matching may take, for all regular expressions of one application together."""
MAX_COPIES = 10_000
"""The largest size that a pattern may have once counted repetitions are expanded: `x{8}` makes eight copies."""
SHORT_TEXT = 300
FEW_CHOICES = 2
NOT_IN_GO = re.compile(r"(?<!\\)(?:\\\\)*\(\?(?!P?<\w|[ims-]*[:)])")
"""Finds regular expression syntax that Go doesn't support, such as lookarounds and recursion."""
COUNT = re.compile(r"(\)?)\{(\d+)")


class Pattern:
    """A regular expression whose methods raise LimitError instead of running without end."""

    def __init__(self, pattern: str) -> None:
        """Compile a pattern, or raise ValueError."""
        if NOT_IN_GO.search(pattern) or _count_copies(pattern) > MAX_COPIES:
            raise ValueError("unsupported regular expression")
        try:
            self._compiled: Any = _timed(lambda _: regex.compile(pattern))
        except regex.error:
            raise ValueError("invalid regular expression") from None
        self.pattern = pattern
        self._is_simple = "(" not in pattern and sum(map(pattern.count, "*+?{|")) <= FEW_CHOICES

    def match(self, text: str) -> Match | None:
        """Return the match at the beginning of a text."""
        return self._find(self._compiled.match, text)

    def fullmatch(self, text: str) -> Match | None:
        """Return the match of a whole text."""
        return self._find(self._compiled.fullmatch, text)

    def search(self, text: str) -> Match | None:
        """Return the first match."""
        search: Callable[..., Match | None] = self._compiled.search
        return _timed(lambda left_s: search(text, concurrent=False, timeout=left_s))

    def finditer(self, text: str) -> list[Match]:
        """Return all matches."""
        return _timed(lambda left_s: list(self._compiled.finditer(text, concurrent=False, timeout=left_s)))

    def sub(self, replace: Callable[[Match], str], text: str) -> str:
        """Replace all matches."""
        return str(_timed(lambda left_s: self._compiled.sub(replace, text, concurrent=False, timeout=left_s)))

    def _find(self, method: Callable[..., Match | None], text: str) -> Match | None:
        if self._is_simple and len(text) <= SHORT_TEXT:  # reading the clock would take longer
            return method(text, concurrent=False)
        return _timed(lambda left_s: method(text, concurrent=False, timeout=left_s))


def _count_copies(pattern: str) -> int:
    """Return an upper bound for a pattern's size once repetitions such as `(ab){100}` are expanded."""
    counts = COUNT.findall(pattern)
    of_groups = math.prod(int(count) + 1 for group, count in counts if group)
    of_characters = sum(int(count) for group, count in counts if not group)
    of_groups <<= pattern.count(")+")  # (x)+ becomes x(x)*
    return of_groups * (of_characters + len(pattern))


def _timed[T](work: Callable[[float], T]) -> T:
    """Call `work` with the CPU seconds left for regular expressions and charge its time; raise LimitError if out."""
    budget = current_budget() or Budget(MAX_APPLICATION_WORK)
    left_s = min(MAX_MATCHING_S - budget.matching_s, budget.left_s)
    if left_s > 0:
        began = time.thread_time()
        try:
            return work(left_s)
        except TimeoutError, MemoryError:
            budget.spent = budget.limit
        finally:
            budget.matching_s += time.thread_time() - began
    raise LimitError(f"more than {MAX_MATCHING_S} s for matching patterns")
