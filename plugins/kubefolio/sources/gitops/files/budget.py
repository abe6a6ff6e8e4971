"""Count the work of rendering, so that no file can use up time or memory.

A unit of work is one value or 16 characters, read or made. Counting gives the same result on every machine.
Whatever can grow faster than its input calls `spend` first.
"""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass

from kubefolio.support.bounded_yaml import MAX_DEPTH

MAX_FILE_BYTES = 4_000_000
"""The size limit of a file. One more byte is read from a larger file, to show that it's too large."""
CHARACTERS_PER_UNIT = 16
MAX_TEMPLATE_WORK = 3_000_000
MAX_APPLICATION_WORK = 5_000_000
ASSURED_WORK = 40_000
"""The units of rendering work that each application is guaranteed. What it doesn't use goes to a shared pool."""
MAX_EXTRA_WORK = 10_000_000
"""The default size of the shared pool: the units of work that all applications may use beyond their guarantee."""
MAX_RENDER_S = 60.0
"""The default CPU seconds for rendering one release with the real Helm, whose work can't be counted in units."""
_WORK_PER_SECOND = 1_000_000


class LimitError(Exception):
    """Rendering reached a limit on work, time or size; the message says which."""


@dataclass(slots=True)
class Budget:
    """How many units of work rendering a template or an application may take, and how many it has taken."""

    limit: int
    spent: int = 0
    matching_s: float = 0.0
    """The CPU seconds spent on regular expressions, whose work can't be counted in units."""

    @property
    def left_s(self) -> float:
        """The budget's remaining units of work, converted to CPU seconds."""
        return (self.limit - self.spent) / _WORK_PER_SECOND - self.matching_s


_current: ContextVar[Budget | None] = ContextVar("budget", default=None)


def current_budget() -> Budget | None:
    """Return the work budget of the innermost `limited_to` block, which `spend` charges; None outside of one."""
    return _current.get()


@contextmanager
def limited_to(limit: int) -> Iterator[Budget]:
    """Limit the units of rendering work inside a `with` block. They're also charged to the enclosing budget."""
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


def take_assured[Result](results: Iterator[Result]) -> list[Result]:
    """Return an iterator's items as a list, cut short without an error if making them exceeds `ASSURED_WORK`."""
    taken: list[Result] = []
    with suppress(LimitError), limited_to(ASSURED_WORK):
        taken.extend(results)
    return taken


@dataclass(slots=True)
class SharedWork:
    """The pool of extra rendering work that all applications of a repository share, across all its revisions."""

    left: int
    has_run_out: bool = False

    @contextmanager
    def for_application(self) -> Iterator[None]:
        """Limit a `with` block to one application's work budget. What it uses beyond `ASSURED_WORK` drains the pool."""
        with limited_to(min(MAX_APPLICATION_WORK, ASSURED_WORK + self.left)) as budget:
            yield
        matching = int(round(budget.matching_s, 2) * _WORK_PER_SECOND)  # ordinary patterns cost nothing
        self.left = max(0, self.left + ASSURED_WORK - budget.spent - matching)
        self.has_run_out |= not self.left


def spend(units: int) -> None:
    """Charge units of rendering work to the current budget; raise LimitError if that exceeds its limit."""
    budget = _current.get()
    if budget is not None:
        budget.spent += units
        if budget.spent > budget.limit:
            raise LimitError(f"more than {budget.limit} units of work")


def spend_characters(count: int) -> None:
    """Charge the current work budget for reading or making a text of this length."""
    spend(1 + count // CHARACTERS_PER_UNIT)


def spend_on_text(text: str) -> str:
    """Charge the current work budget for copying a text, and return the text."""
    spend_characters(len(text))
    return text


def spend_on_top_level(value: object) -> None:
    """Charge the current work budget for a shallow copy of a string, list or mapping."""
    if isinstance(value, str):
        spend_characters(len(value))
    elif isinstance(value, (list, dict)):
        spend(len(value))


def spend_on_values(*values: object) -> None:
    """Charge the current work budget for walking through nested values. A YAML alias counts each time it's used."""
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
