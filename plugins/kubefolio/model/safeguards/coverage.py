"""How much a protection covers, and the state that follows from it."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Literal

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import NEWER_KINDS, find_gap, pick

Found = Literal["works", "partly", "written", "unknown", "absent"]
"""written: set up, but not seen to work; absent: known not to be there, though recommended."""


@dataclass(frozen=True)
class Coverage:
    """The verdict on a protection."""

    state: Found
    covered: int = 0
    total: int = 0
    unknown: int = 0
    """How many of the total may or may not be covered."""
    tools: tuple[str, ...] = ()
    at: datetime | None = None
    """The time that matters, such as that of the last backup or the next renewal."""
    gap: Missing | None = None
    """Why the total may be too small, if only that keeps it from working."""

    @property
    def lacking(self) -> int:
        """Return how many are known not to be covered."""
        return self.total - self.covered - self.unknown


def judge_coverage(
    covered: int,
    total: int,
    *,
    unknown: int = 0,
    tools: Iterable[str] = (),
    is_set_up: bool = True,
    has_effect: bool = True,
    at: datetime | None = None,
) -> Coverage:
    """Return the verdict on a share. It only works if an effect was seen, and is only absent if nothing is unknown."""
    state: Found
    if has_effect and covered == total:
        state = "works"
    elif has_effect and covered:
        state = "partly"
    elif covered or is_set_up:
        state = "written"
    elif unknown:
        state = "unknown"
    else:
        state = "absent"
    return Coverage(state, covered, total, unknown, tuple(sorted(set(tools) - {""}, key=str.lower)), at)


def require_complete_look(coverage: Coverage, facts: FactSet, fields: Iterable[str]) -> Coverage:
    """Return the verdict on a total of these kinds. It only works partly if more of them may exist than were read."""
    if coverage.state == "works" and (gap := find_gap(*pick(facts, fields), tolerate=NEWER_KINDS)):
        return replace(coverage, state="partly", gap=gap)
    return coverage
