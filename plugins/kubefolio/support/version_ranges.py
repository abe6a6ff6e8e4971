"""Ranges of versions as Helm, Argo CD and Flux read them: `>=1.2, <2 || ^3`, `1.x`, `~1.2.3`, `1.2 - 1.4`."""

import re
from itertools import takewhile

from kubefolio.support.frozen import frozen
from kubefolio.support.versions import VersionNumber

_BOUND = r"v?((?:\d+|[xX*])(?:\.(?:\d+|[xX*])){0,2})(?:-([0-9A-Za-z.-]+))?(?:\+[0-9A-Za-z.-]+)?"
_COMPARISON = re.compile(rf"(>=|=>|<=|=<|!=|~>|[=><^~]|)\s*{_BOUND}(?:\s*,\s*(?=\S)|\s+|$)", re.ASCII)
_FROM_TO = re.compile(r"([^\s,]+)\s+-\s+([^\s,]+)")
_SIGNS = {"": "=", "=>": ">=", "=<": "<=", "~>": "~"}
_MAX_CHARACTERS = 512
_COMPLETE = 3
_ODD_BOUNDS: dict[tuple[str, tuple[int, ...]], tuple[int, ...]] = {
    ("~", (0, 0, 0)): (),
    ("!=", ()): (0, 0, 0),
    (">", ()): (0, 0, 0),
    ("^", ()): (0, 0, 0),
    ("<=", ()): (0, 0),
}
"""What Helm makes of `~0.0.0`, and of `*` after these signs."""


@frozen
class VersionBound:
    """A sign and a bound. If the bound `is_line`, it stands for all versions that begin with its numbers."""

    sign: str
    bound: VersionNumber
    is_line: bool = False

    def allows(self, version: VersionNumber) -> bool:
        """Return whether a version is on the right side of the bound."""
        length = len(self.bound.numbers)
        is_below = version < self.bound
        is_at = self._shares(version, length) if self.is_line else version == self.bound
        leading_zeros = len(list(takewhile(lambda number: number == 0, self.bound.numbers)))
        return {
            "=": is_at and not is_below,
            "!=": not is_at,
            "<": is_below,
            "<=": is_below or is_at,
            ">": not is_below and not is_at,
            ">=": not is_below,
            "~": not is_below and self._shares(version, min(length, 2)),
            "^": not is_below and self._shares(version, min(length, leading_zeros + 1)),
        }[self.sign]

    def _shares(self, version: VersionNumber, count: int) -> bool:
        return version.first(count) == self.bound.first(count)


@frozen
class VersionRange:
    """Alternatives, each with comparisons that must all hold."""

    alternatives: tuple[tuple[VersionBound, ...], ...]

    def __contains__(self, version: VersionNumber) -> bool:
        """Return whether a version is in the range. A pre-release only is if the alternative names one."""
        for comparisons in self.alternatives:
            if version.prerelease and not any(comparison.bound.prerelease for comparison in comparisons):
                continue
            if all(comparison.allows(version) or _escapes(version, comparison) for comparison in comparisons):
                return True
        return False


def _escapes(version: VersionNumber, comparison: VersionBound) -> bool:
    """Return whether Helm lets a version pass `!=1.2.x`: it only excludes those with the bound's pre-release."""
    lacks_only_patch = len(comparison.bound.numbers) == _COMPLETE - 1
    return comparison.sign == "!=" and lacks_only_patch and version.prerelease != comparison.bound.prerelease


def parse_range(text: str) -> VersionRange | None:
    """Return the range that a text means; None if it's none."""
    if len(text) > _MAX_CHARACTERS:
        return None
    alternatives = tuple(map(_parse_alternative, text.split("||")))
    return VersionRange(alternatives) if all(alternatives) else None


def _parse_alternative(text: str) -> tuple[VersionBound, ...]:
    rest = _FROM_TO.sub(r">=\1 <=\2", text.strip())
    comparisons = []
    while match := _COMPARISON.match(rest):
        sign = _SIGNS.get(match[1], match[1])
        numbers = tuple(map(int, takewhile(str.isdigit, match[2].split("."))))
        numbers = _ODD_BOUNDS.get((sign, numbers), numbers)
        comparisons.append(VersionBound(sign, VersionNumber(numbers, match[3] or ""), len(numbers) < _COMPLETE))
        rest = rest[match.end() :]
    return () if rest else tuple(comparisons)
