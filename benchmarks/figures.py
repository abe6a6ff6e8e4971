"""A figure that was measured in several rounds, and how far noise may have moved it."""

from __future__ import annotations

import statistics
from dataclasses import dataclass
from math import comb

CONFIDENCE = 0.9


@dataclass(frozen=True)
class Figure:
    """The value of each round. Figures are divided and subtracted round by round, so a slow minute cancels out."""

    values: tuple[float, ...]

    @property
    def median(self) -> float:
        """Return the middle value."""
        return statistics.median(self.values)

    @property
    def spread(self) -> tuple[float, float]:
        """Return the range that holds the true median nine times in ten, whatever the kind of noise (the sign test).

        Fewer than five rounds can't give that much confidence; their range is from the lowest value to the highest.
        """
        ordered = sorted(self.values)
        left_out = 0
        while _chance_of_enclosing(len(ordered), left_out + 1) >= CONFIDENCE:
            left_out += 1
        return ordered[left_out], ordered[-1 - left_out]

    def show(self, unit: str = "", digits: int = 1) -> str:
        """Return the median with its unit, and the spread in brackets if there were several rounds."""
        text = f"{self.median:,.{digits}f} {unit}".strip()
        if len(self.values) == 1:
            return text
        low, high = self.spread
        return f"{text} ({low:,.{digits}f} to {high:,.{digits}f})"

    def __mul__(self, factor: float) -> Figure:
        """Return the figure in another unit."""
        return Figure(tuple(value * factor for value in self.values))

    def __truediv__(self, other: Figure) -> Figure:
        """Return the ratio in each round."""
        return Figure(tuple(ours / theirs for ours, theirs in self._pair_with(other)))

    def __sub__(self, other: Figure) -> Figure:
        """Return the difference in each round."""
        return Figure(tuple(ours - theirs for ours, theirs in self._pair_with(other)))

    def _pair_with(self, other: Figure) -> list[tuple[float, float]]:
        """Return both values of each round. If the rounds differ in number, the other figure's median stands in."""
        if len(self.values) == len(other.values):
            return list(zip(self.values, other.values, strict=True))
        return [(value, other.median) for value in self.values]


def _chance_of_enclosing(rounds: int, left_out: int) -> float:
    """Return the chance that the true median lies within the values, without so many of them at each end."""
    ways_to_miss = 2 * sum(comb(rounds, below) for below in range(left_out + 1))
    return 1 - ways_to_miss / (1 << rounds)
