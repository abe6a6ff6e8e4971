"""A numbered list to tick. It reads whole lines, so it also works with a screen reader or a pipe."""

from __future__ import annotations

import re
import shutil
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Protocol

import click

from kubefolio.support.terminal import plain

_NUMBERS = re.compile(r"(?P<first>[0-9]{1,6})(-(?P<last>[0-9]{1,6}))?")
_MAX_LINES = 1_000
"""Of input. A pipe may never end, as from `yes`."""
_INDENT = "      "
_HOW_TO = "Type numbers to tick or untick, and ok to confirm, as in: 1 3-5 ok"


class _Checklist(Protocol):
    """Numbered rows, and which of them are ticked."""

    ticked: set[str]

    def draw(self) -> Iterable[str]:
        """Return the lines of the list."""

    def change(self, words: Sequence[str]) -> list[str]:
        """Do what a typed line says, and return the lines to show. A wrong word raises ValueError."""


def ask_ticks(checklist: _Checklist, read_line: Callable[[], str], *, above: Iterable[str], if_unticked: str) -> bool:
    """Show a list until the owner confirms it; return False if they skip it, or input ends.

    Enter only confirms once a tick has changed, so that nothing is decided for someone who accepts every default.
    """
    at_first = set(checklist.ticked)
    _say([*above, *checklist.draw()])
    for _ in range(_MAX_LINES):
        has_changed = checklist.ticked != at_first
        keys = "Enter confirms too. q skips, and saves nothing." if has_changed else "Enter alone skips the list."
        _say([_HOW_TO, f"{if_unticked} {keys}"], end="\n")
        try:
            words = read_line().replace(",", " ").lower().split()
        except EOFError:
            return False
        if not words:
            return has_changed
        if words == ["q"]:
            return False
        confirms = words[-1] == "ok"
        changes = words[:-1] if confirms else words
        try:
            if changes:
                _say(checklist.change(changes))
        except ValueError as error:
            _say(["", str(error)])
            continue
        if confirms:
            return True
    return False


def read_numbers(words: Iterable[str], total: int) -> list[int]:
    """Return the sorted numbers that words like `1` and `3-5` stand for. A wrong word raises ValueError."""
    chosen: set[int] = set()
    for word in words:
        numbers = _NUMBERS.fullmatch(word)
        if numbers is None:
            raise ValueError(f"{word[:40]} isn't a number. Type the numbers of rows, then ok to confirm, or q to skip")
        first = int(numbers["first"])
        last = int(numbers["last"] or first)
        if not 1 <= first <= last <= total:
            raise ValueError(f"{word} isn't in the list. Choose from 1 to {total}")
        chosen.update(range(first, last + 1))
    return sorted(chosen)


def lay_out(cells: Sequence[str]) -> Iterator[str]:
    """Yield cells below each other; many cells in as many columns as fit the terminal, to be read downwards."""
    room = shutil.get_terminal_size().columns - len(_INDENT)
    for columns in range(max(1, len(cells) // 4), 0, -1):
        height = -(-len(cells) // columns)
        parts = [cells[start : start + height] for start in range(0, len(cells), height)]
        widths = [max(map(len, part)) + 2 for part in parts]
        if sum(widths) <= room:
            break
    for line in range(height):
        padded = (part[line].ljust(width) for part, width in zip(parts, widths, strict=True) if line < len(part))
        yield f"    {''.join(padded)}".rstrip()


def _say(lines: Iterable[str], end: str = "") -> None:
    click.echo("\n".join(f"  {plain(line)}".rstrip() for line in lines) + end, err=True)
