"""The line in which commands say how many names wait for a decision."""

from kubefolio.cli.terminal.output import Level, ResultLine
from kubefolio.privacy.waiting import Waiting


def describe_waiting(waiting: Waiting) -> ResultLine:
    """Return how many names wait, but not which: CI logs may be public. It's a warning if any seems to."""
    if waiting.doubt:
        level: Level = "warning" if waiting.aliases else "skipped"
        return ResultLine(level, f"how many are left to review is not known, since {waiting.doubt}", "Names")
    if waiting.aliases:
        return ResultLine("warning", f"{len(waiting.aliases)} to review; until then they stay private", "Names")
    return ResultLine("ok", "all of your own have a decision", "Names")
