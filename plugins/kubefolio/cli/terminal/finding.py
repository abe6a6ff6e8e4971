"""What commands report, in whichever format."""

from __future__ import annotations

from typing import Literal

from kubefolio.support.frozen import frozen
from kubefolio.support.problems import Problem
from kubefolio.support.terminal import plain_lines

Level = Literal["ok", "warning", "error", "unverified", "skipped", "change"]
INDENT = "    "
"""Before each line of a finding's text after the first."""


@frozen
class ResultLine:
    """A line in a command's result."""

    level: Level
    text: str
    """One sentence; further lines are indented below it."""
    area: str = ""
    """Topic, shown before the text; a file replaces it."""
    file: str = ""
    line: int = 0
    """Starts at 1; 0 for the whole file."""
    next: str = ""
    """Next commands, one per line, each with an optional `  # ` comment."""

    @classmethod
    def of(cls, problem: Problem, level: Level, area: str = "") -> ResultLine:
        """Return the line that shows a problem. Reports get its file if it has a line there."""
        if problem.line:
            return cls(level, plain_lines(problem.sentences), area, problem.file, problem.line)
        return cls(level, plain_lines(problem.text), area)
