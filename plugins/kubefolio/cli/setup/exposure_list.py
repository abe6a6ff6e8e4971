"""The list in which the owner ticks what the internet reaches. `try` and `init` show it, and read whole lines."""

from __future__ import annotations

import re
import shutil
from collections.abc import Callable, Iterable, Iterator, Sequence

import click

from kubefolio.cli.setup.exposure_rows import Section, describe_possible_targets, list_sections
from kubefolio.cli.terminal.output import count
from kubefolio.core.terminal import plain
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import FactSet
from kubefolio.model.reach.ways_in import WayIn, list_open_gateways, list_possible_targets, list_ways_in, state_ticks
from kubefolio.model.zones import survey_of

_NUMBERS = re.compile(r"(?P<first>[0-9]{1,6})(-(?P<last>[0-9]{1,6}))?")
_MAX_LINES = 1_000
"""Of input. A pipe may never end, as from `yes`."""
_INDENT = "      "
_FORWARDED = "If your router forwards a port, tick the gateway: whoever reaches that port can request all its hosts."


class _Checklist:
    """The numbered rows, and which of them are ticked."""

    def __init__(self, facts: FactSet) -> None:
        self.rows = list_ways_in(facts)
        listed = {row.entry for row in self.rows}
        self.folded = [row for row in list_possible_targets(facts) if row.entry not in listed]
        """The Services without a way in of their own. Few owners need them, so they're listed on request."""
        self.sections = list_sections(facts, self.rows)
        self.ticked = {row.entry for row in self.rows if row.zone == "internet"}
        self.ticked |= list_open_gateways(facts, self.rows)
        if not self.rows:
            self.unfold()

    @property
    def has_choice(self) -> bool:
        return bool(self.folded) or not all(row.is_proven for row in self.rows)

    def unfold(self) -> None:
        """Add the folded Services at the end, so that no number changes."""
        if self.folded:
            self.sections.append(describe_possible_targets(self.folded))
        self.rows += self.folded
        self.folded = []

    def _number(self) -> list[Section | WayIn]:
        """Return what has a number, in the order of the numbers."""
        numbered: list[Section | WayIn] = []
        for section in self.sections:
            if section.gateway:
                numbered.append(section)
            numbered += section.labels
        return numbered

    def toggle(self, words: Sequence[str]) -> list[int]:
        """Change the ticks with these numbers, and return those that can't change. A wrong word raises ValueError."""
        numbered = self._number()
        numbers: set[int] = set()
        for word in words:
            numbers.update(_read_numbers(word, len(numbered)))
        before = set(self.ticked)  # a range over a gateway and its hosts changes each tick once
        fixed = []
        for number in sorted(numbers):
            chosen = numbered[number - 1]
            if _is_fixed(chosen):
                fixed.append(number)
            elif isinstance(chosen, Section):
                self._set_gateway(chosen, is_ticked=chosen.gateway not in before)
            elif chosen.entry not in before:
                self.ticked.add(chosen.entry)
            else:
                self._untick(chosen)
        return fixed

    def _set_gateway(self, section: Section, *, is_ticked: bool) -> None:
        free = [row for row in section.labels if not row.is_proven]
        if is_ticked:
            self.ticked.update([section.gateway], (row.entry for row in free if not row.has_allow_list))
        else:
            self.ticked.difference_update([section.gateway], (row.entry for row in free))

    def _untick(self, row: WayIn) -> None:
        self.ticked.discard(row.entry)
        if not row.has_allow_list:  # a gateway's tick stands for all its other hosts, also for later ones
            self.ticked.discard(row.gateway)

    def draw(self) -> Iterator[str]:
        """Yield the lines of the list."""
        total = len(self._number())
        numbers = (f"{number:{len(str(total))}}" for number in range(1, total + 1))
        for section in self.sections:
            yield ""
            if section.gateway:
                yield f"{next(numbers)} {self._draw_box(section, section.gateway)} {section.title}"
            else:
                yield section.title
            cells = []
            for row, label in section.labels.items():
                cells.append(f"{next(numbers)} {self._draw_box(row, row.entry)} {plain(label)}")
            yield from _lay_out(cells)
        yield ""
        if any(row.is_proven for row in self.rows):
            yield "[*] A public address or a tunnel's rule shows that it's public."
        if self.folded:
            more = count(len(self.folded), "more Service")
            yield f"If a tunnel leads straight to a Service, type s to list {more}."

    def _draw_box(self, numbered: Section | WayIn, entry: str) -> str:
        if _is_fixed(numbered):
            return "[*]"
        return "[x]" if entry in self.ticked else "[ ]"


def _is_fixed(numbered: Section | WayIn) -> bool:
    rows = numbered.labels if isinstance(numbered, Section) else [numbered]
    return all(row.is_proven for row in rows)


def _read_numbers(word: str, total: int) -> range:
    numbers = _NUMBERS.fullmatch(word)
    if numbers is None:
        raise ValueError(f"{word[:40]} isn't a number. Type the numbers of rows, ok to confirm, or q to skip")
    first = int(numbers["first"])
    last = int(numbers["last"] or first)
    if not 1 <= first <= last <= total:
        raise ValueError(f"{word} isn't in the list. Choose from 1 to {total}")
    return range(first, last + 1)


def _lay_out(cells: Sequence[str]) -> Iterator[str]:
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


def can_ask(facts: FactSet) -> bool:
    """Return whether the list has a row that the owner could change."""
    return facts.edition != "public" and not facts.example and _Checklist(facts).has_choice


def ask_exposure(facts: FactSet, ask: Callable[[str, str], str]) -> StatedExposure | None:
    """Show the list until the owner confirms it, and return their answer; None if they skip it, or input ends.

    Enter only confirms once a tick has changed, so that nothing becomes private for someone who accepts every default.
    """
    if facts.edition == "public" or facts.example:
        return None
    checklist = _Checklist(facts)
    if not checklist.has_choice:
        return None
    at_first = set(checklist.ticked)
    _say([*_introduce(facts, checklist.rows), *checklist.draw()])
    for _ in range(_MAX_LINES):
        has_changed = checklist.ticked != at_first
        _say(_explain_keys(has_changed=has_changed), end="\n")
        try:
            words = ask("Internet", "").replace(",", " ").lower().split()
        except EOFError:
            return None
        if words == ["ok"] or (has_changed and not words):
            return state_ticks(facts, checklist.rows, checklist.ticked)
        if words in ([], ["q"]):
            return None
        _say(_change(checklist, words))
    return None


def _change(checklist: _Checklist, words: Sequence[str]) -> list[str]:
    """Do what a line says, and return the lines to show."""
    if words == ["s"]:
        checklist.unfold()
        return list(checklist.draw())
    try:
        fixed = checklist.toggle(words)
    except ValueError as error:
        return ["", str(error)]
    lines = list(checklist.draw())
    if fixed:
        lines.append(f"Proven to be public, and so still ticked: {', '.join(map(str, fixed))}.")
    return lines


def _introduce(facts: FactSet, rows: Iterable[WayIn]) -> Iterator[str]:
    yield ""
    yield "Which of these does the internet reach?"
    if hidden := survey_of(facts).tunnels.hidden:
        yield f"{hidden.missing}."
    elif any(row.gateway for row in rows):
        yield _FORWARDED


def _explain_keys(*, has_changed: bool) -> Iterator[str]:
    yield "Type numbers to tick or untick, as in 1 3-5. Once you confirm, the rest counts as private."
    if has_changed:
        yield "Enter confirms. q skips, and saves nothing."
    else:
        yield "To confirm the list as it is, type ok. Enter skips it."


def _say(lines: Iterable[str], end: str = "") -> None:
    click.echo("\n".join(f"  {plain(line)}".rstrip() for line in lines) + end, err=True)
