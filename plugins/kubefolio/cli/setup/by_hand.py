"""Ask which of the folders that nothing deploys the owner applies by hand."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import click

from kubefolio.cli.setup.questions import ask
from kubefolio.cli.terminal.ticks import ask_ticks, lay_out, read_numbers
from kubefolio.config.overrides import override
from kubefolio.facts.factset import FactSet
from kubefolio.facts.repository import UndeployedFolder
from kubefolio.model.declared import list_undeployed
from kubefolio.rendering.pages.undeployed import group_folders
from kubefolio.support.terminal import plain

_MAX_ROWS = 30
_QUESTION = "Nothing was found that deploys these folders. Which do you apply by hand, or with a script?"


class _Checklist:
    """The folders, with many of one parent in a single row."""

    def __init__(self, folders: Sequence[UndeployedFolder]) -> None:
        self.rows = group_folders(folders, _MAX_ROWS)
        self.ticked: set[str] = set()

    def draw(self) -> Iterator[str]:
        width = len(str(len(self.rows)))
        cells = []
        for number, row in enumerate(self.rows, start=1):
            box = "[x]" if row.path in self.ticked else "[ ]"
            cells.append(f"{number:{width}} {box} {plain(row.label)}")
        yield ""
        yield from lay_out(cells)
        yield ""

    def change(self, words: Sequence[str]) -> list[str]:
        self.ticked ^= {self.rows[number - 1].path for number in read_numbers(words, len(self.rows))}
        return list(self.draw())

    def list_ticked(self) -> list[str]:
        """Return each ticked folder by itself, so that a later one beside it isn't taken for applied too."""
        paths: list[str] = []
        for row in self.rows:
            if row.path in self.ticked:
                paths += (str(folder.path) for folder in row.members)
        return paths


def list_offered(facts: FactSet) -> list[UndeployedFolder]:
    """Return the folders that are worth a question, unlike archives and tests."""
    return [folder for folder in list_undeployed(facts) if not folder.is_set_aside]


def ask_by_hand(facts: FactSet) -> list[str] | None:
    """Return the folders that the owner applies by hand; None if there are none to ask about, or they skip it.

    The answer overrides `applied_by_hand` until the command ends, so don't ask inside a shorter `override`.
    """
    folders = list_offered(facts)
    if not folders:
        return None
    checklist = _Checklist(folders)
    if_unticked = "The rest stays off the site."
    if not ask_ticks(checklist, lambda: ask("By hand", ""), above=["", _QUESTION], if_unticked=if_unticked):
        return None
    by_hand = checklist.list_ticked()
    click.get_current_context().with_resource(override(applied_by_hand=by_hand))
    return by_hand
