"""How much a protection covers, and the state that follows from it."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import Literal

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
