"""The list in which the owner ticks what the internet reaches. `try` and `init` show it, and read whole lines."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence

from kubefolio.cli.setup.exposure_rows import Section, describe_possible_targets, list_sections
from kubefolio.cli.terminal.output import count
from kubefolio.cli.terminal.ticks import ask_ticks, lay_out, read_numbers
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.factset import FactSet
from kubefolio.model.reach.ways_in import WayIn, list_open_gateways, list_possible_targets, list_ways_in, state_ticks
from kubefolio.model.zones import survey_of
from kubefolio.support.terminal import plain

_IF_UNTICKED = "The rest then counts as private."
_FORWARDED = "If your router forwards a port, tick the gateway: whoever reaches that port can request all its hosts."
_SAVED = "Your answer is saved in your configuration, with aliases for private hosts and names."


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

    def change(self, words: Sequence[str]) -> list[str]:
        """Do what a line says, and return the lines to show. A wrong word raises ValueError."""
        if words == ["s"]:
            self.unfold()
            return list(self.draw())
        fixed = self.toggle(words)
        lines = list(self.draw())
        if fixed:
            lines.append(f"Proven to be public, and so still ticked: {', '.join(map(str, fixed))}.")
        if left_out := ", ".join(map(str, self._list_left_out())):
            lines.append(f"Not ticked with the gateway, because of an allow list: {left_out}.")
            lines.append("That counts as private. If a list admits the internet's addresses, tick its row too.")
        return lines

    def _list_left_out(self) -> Iterator[int]:
        """Yield the numbers of the unticked rows of ticked gateways."""
        for number, row in enumerate(self._number(), start=1):
            if isinstance(row, WayIn) and row.gateway in self.ticked and row.entry not in self.ticked:
                yield number

    def toggle(self, words: Sequence[str]) -> list[int]:
        """Change the ticks with these numbers, and return those that can't change. A wrong word raises ValueError."""
        numbered = self._number()
        before = set(self.ticked)  # a range over a gateway and its hosts changes each tick once
        fixed = []
        for number in read_numbers(words, len(numbered)):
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
            yield from lay_out(cells)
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


def can_ask(facts: FactSet) -> bool:
    """Return whether the list has a row that the owner could change."""
    return facts.edition != "public" and not facts.example and _Checklist(facts).has_choice


def has_new_rows(facts: FactSet, before: FactSet) -> bool:
    """Return whether the list has a way in that it lacked with earlier facts."""
    known = {row.entry for row in list_ways_in(before)}
    return any(row.entry not in known for row in list_ways_in(facts))


def ask_exposure(facts: FactSet, ask: Callable[[str, str], str]) -> StatedExposure | None:
    """Show the list until the owner confirms it, and return their answer; None if they skip it, or input ends.

    Enter only confirms once a tick has changed, so that nothing becomes private for someone who accepts every default.
    """
    if facts.edition == "public" or facts.example:
        return None
    checklist = _Checklist(facts)
    if not checklist.has_choice:
        return None
    above = _introduce(facts, checklist.rows)
    if not ask_ticks(checklist, lambda: ask("Internet", ""), above=above, if_unticked=_IF_UNTICKED):
        return None
    return state_ticks(facts, checklist.rows, checklist.ticked)


def _introduce(facts: FactSet, rows: Iterable[WayIn]) -> Iterator[str]:
    yield ""
    yield "Which of these does the internet reach?"
    if hidden := survey_of(facts).tunnels.hidden:
        yield f"{hidden.missing}."
    elif any(row.gateway for row in rows):
        yield _FORWARDED
    yield _SAVED
