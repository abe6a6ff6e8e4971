"""Count the work of rendering, so that no file can use up time or memory.

A unit of work is one value or 16 characters, read or made. Counting gives the same result on every machine.
Whatever can grow faster than its input calls `spend` first.
"""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass
from typing import TypeVar

from kubefolio.core.bounded_yaml import MAX_DEPTH

MAX_FILE_BYTES = 4_000_000
"""Of a larger file, one more byte is read, which shows that it's too large."""
CHARACTERS_PER_UNIT = 16
MAX_TEMPLATE_WORK = 3_000_000
MAX_APPLICATION_WORK = 5_000_000
ASSURED_WORK = 40_000
"""What an application may use whatever the others did. What it leaves is theirs."""
MAX_EXTRA_WORK = 10_000_000
"""What all applications of a repository together may use beyond that, by default."""
MAX_RENDER_S = 20.0
"""Helm's work can't be counted, so all its charts share this CPU time by default."""
_WORK_PER_SECOND = 1_000_000
_Result = TypeVar("_Result")


class LimitError(Exception):
    """Rendering reached a limit; the text names it."""


@dataclass(slots=True)
class Budget:
    """The work that a template or an application may cause."""

    limit: int
    spent: int = 0
    matching_s: float = 0.0
    """CPU time of regular expressions, whose work can't be counted."""

    @property
    def left_s(self) -> float:
        """The CPU time that the rest of its work is worth."""
        return (self.limit - self.spent) / _WORK_PER_SECOND - self.matching_s


_current: ContextVar[Budget | None] = ContextVar("budget", default=None)


def current_budget() -> Budget | None:
    """Return the budget that `spend` charges."""
    return _current.get()


@contextmanager
def limited_to(limit: int) -> Iterator[Budget]:
    """Limit the work inside the block. It also counts for the budget around it."""
    spend(1)
    outer = _current.get()
    if outer:
        limit = min(limit, outer.limit - outer.spent)
    budget = Budget(limit, matching_s=outer.matching_s if outer else 0.0)
    token = _current.set(budget)
    try:
        yield budget
    finally:
        _current.reset(token)
        budget.spent = min(budget.spent, limit)  # what was refused wasn't done
        if outer:
            outer.spent += budget.spent
            outer.matching_s = budget.matching_s


def take_assured(results: Iterator[_Result]) -> list[_Result]:
    """Return the results that are found with an application's assured work: many may read what's stored once."""
    taken: list[_Result] = []
    with suppress(LimitError), limited_to(ASSURED_WORK):
        taken.extend(results)
    return taken


@dataclass(slots=True)
class SharedWork:
    """The work that the applications of a repository share, in all its revisions."""

    left: int
    has_run_out: bool = False

    @contextmanager
    def for_application(self) -> Iterator[None]:
        """Limit the work inside the block to what's left for one more application."""
        with limited_to(min(MAX_APPLICATION_WORK, ASSURED_WORK + self.left)) as budget:
            yield
        matching = int(round(budget.matching_s, 2) * _WORK_PER_SECOND)  # ordinary patterns cost nothing
        self.left = max(0, self.left + ASSURED_WORK - budget.spent - matching)
        self.has_run_out |= not self.left


def spend(units: int) -> None:
    """Count work, or raise LimitError."""
    budget = _current.get()
    if budget is not None:
        budget.spent += units
        if budget.spent > budget.limit:
            raise LimitError(f"more than {budget.limit} units of work")


def spend_characters(count: int) -> None:
    """Count the work of reading or making a text of this length."""
    spend(1 + count // CHARACTERS_PER_UNIT)


def spend_on_text(text: str) -> str:
    """Count the work of copying a text, and return it."""
    spend_characters(len(text))
    return text


def spend_on_top_level(value: object) -> None:
    """Count the work of copying a value, without the values in it."""
    if isinstance(value, str):
        spend_characters(len(value))
    elif isinstance(value, (list, dict)):
        spend(len(value))


def spend_on_values(*values: object) -> None:
    """Count the work of walking through values; a shared part counts each time that it's reached."""
    level = list(values)
    for depth in range(MAX_DEPTH + 1):
        weight = 1 + depth // 8  # printing indents each line once for each level
        below: list[object] = []
        characters = 0
        for value in level:
            if isinstance(value, str):
                characters += len(value)
            elif isinstance(value, dict):
                spend(len(value) * weight)
                below += value
                below += value.values()
            elif isinstance(value, list):
                spend(len(value) * weight)
                below += value
        spend_characters(characters)
        if not below:
            return
        level = below
    raise LimitError(f"a value is nested deeper than {MAX_DEPTH} levels")
