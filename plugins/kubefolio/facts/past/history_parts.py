"""A history in two parts: the public one lacks some values, and the private one has them for the same times."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import date, datetime
from heapq import merge

from msgspec.structs import replace

from kubefolio.facts.past.history import GROWING_GROUPS, State, Values, find_period
from kubefolio.facts.past.misdated import find_well_dated

_GROUPS = ("measures", "ranges", "checks", "backups", "traffic")
"""Those that can have private values."""
IsPublic = Callable[[str, str], bool]
"""Returns whether a group's key is public."""


def select_public(line: State, is_public: IsPublic) -> State:
    """Return a line or a state without its private values."""
    groups = {}
    for group in _GROUPS:
        if values := getattr(line, group):
            groups[group] = {key: value for key, value in values.items() if is_public(group, key)} or None
    return replace(line, **groups)


def select_private(line: State, is_public: IsPublic) -> State:
    """Return a line with only its private values, and the day of its ranges, which a merge needs to widen them."""

    def is_kept(group: str, key: str) -> bool:
        return (group, key) == ("ranges", "day") or not is_public(group, key)

    return select_public(State(line.at, **{group: getattr(line, group) for group in _GROUPS}), is_kept)


def join_private(lines: list[State], private: Sequence[State], *, borrows: bool = True) -> list[State]:
    """Return the lines of a history with the values of its private part.

    With `borrows`, a line that another computer recorded gets the measures that this one saw on the same day.
    """
    if not private:
        return lines
    committed = _Replay()
    hidden = _Replay()
    joined = _Replay()
    joined_lines = []
    for line, private_lines in _pair(lines, private):
        changes = {}
        for group in _GROUPS:
            keys = committed.apply(group, [line]) + hidden.apply(group, private_lines)
            fallback = hidden.values[group]
            if group not in GROWING_GROUPS:
                keys.extend(fallback)  # these only hold for their own line, so any of them may come or go
                if not (private_lines and (borrows or private_lines[-1].at == line.at)):
                    fallback = {}  # another computer recorded this line, and has its private measures
            values = {key: committed.values[group].get(key, fallback.get(key)) for key in keys}
            changes[group] = joined.update(group, values)
        joined_lines.append(replace(line, **changes))
    return joined_lines


def _pair(lines: Sequence[State], private: Sequence[State]) -> Iterator[tuple[State, Sequence[State]]]:
    """Yield each line with the private lines that lead to its own; none if the private part lacks its day."""
    committed = {line.at for line in lines}
    by_day = defaultdict[date, list[int]](list)
    for position, line in enumerate(private):
        by_day[line.at.date()].append(position)
    displaced = _find_displaced(lines, private)
    end = 0
    for line in lines:
        if line.at in displaced:
            yield line, ()
            continue
        positions = [position for position in by_day[line.at.date()] if position >= end - 1]
        # Its own may have been thinned out, or the line is another computer's: then the day's values still hold.
        earlier = [position for position in positions if private[position].at <= line.at]
        is_unpaired = committed.isdisjoint(private[position].at for position in positions)
        start = end
        if chosen := earlier[-1:] or (is_unpaired and positions[:1]):
            start = min(start, chosen[0])
            end = chosen[0] + 1
        yield line, private[start:end]


def _find_displaced(lines: Sequence[State], private: Sequence[State]) -> set[datetime]:
    """Return the times that the two parts have in different places, as when a merge sorted a misdated line in one."""
    position_by_time = {line.at: position for position, line in enumerate(private)}
    positions = [position_by_time[line.at] for line in lines if line.at in position_by_time]
    in_order = set(find_well_dated([*positions, len(private)]))
    return {private[position].at for index, position in enumerate(positions) if index not in in_order}


def update_private(
    private: Sequence[State], before: Iterable[State], after: Iterable[State], is_public: IsPublic | None = None
) -> Iterator[State]:
    """Yield the private part's lines after a change of the history. Those of another branch in Git stay.

    So do the lines of `before`, until the next change: the history may fail to be written. With `is_public`, lines
    without a private value are left out, since they're another computer's.
    """
    after = list(after)
    stored = {line.at for line in before}
    new = set(_list_private_times(after, is_public)) if is_public else {line.at for line in after}
    times = sorted(new.union(line.at for line in private))
    last_of_period = {find_period(time, times[-1]): time for time in times}
    kept = stored.union(last_of_period.values()) - new
    others = ((line, replay) for line, replay in _play(private) if line.at in kept)
    own = ((line, replay) for line, replay in _play(after) if line.at in new)
    written = _Replay()
    previous = None
    for line, replay in merge(others, own, key=lambda step: step[0].at):
        # A line's own changes are enough, unless lines were skipped or the previous one is of the other branch.
        follows_previous = previous == (replay, replay.position - 1)
        previous = (replay, replay.position)
        changes = {}
        for group in _GROUPS:
            if follows_previous:
                values = getattr(line, group) or {}
            else:
                values = dict.fromkeys(written.values[group]) | replay.values[group]
            changes[group] = written.update(group, values)
        yield replace(State(line.at), **changes)


def _list_private_times(lines: Iterable[State], is_public: IsPublic) -> Iterator[datetime]:
    """Yield the times at which a private measure has a value, or a private entry is added."""
    present = set[tuple[str, str]]()
    for line in lines:
        added = False
        for group in _GROUPS:
            for key, value in (getattr(line, group) or {}).items():
                if is_public(group, key):
                    continue
                if group in GROWING_GROUPS:
                    added = True
                elif value is None:
                    present.discard((group, key))
                else:
                    present.add((group, key))
        if present or added:
            yield line.at


def _play(lines: Iterable[State]) -> Iterator[tuple[State, _Replay]]:
    """Yield each line with the values at that line, which only hold until the next one is asked for."""
    replay = _Replay()
    for line in lines:
        replay.position += 1
        for group in _GROUPS:
            replay.apply(group, [line])
        yield line, replay


class _Replay:
    """The values of each group at one line of a history. They change in place: a copy per line takes quadratic time."""

    def __init__(self) -> None:
        self.values: dict[str, Values] = {group: {} for group in _GROUPS}
        self.position = 0
        """How many lines `_play` has applied."""

    def apply(self, group: str, lines: Iterable[State]) -> list[str]:
        """Apply what these lines say about a group, and return the keys that changed."""
        keys: list[str] = []
        for line in lines:
            keys += self.update(group, getattr(line, group) or {}) or ()
        return keys

    def update(self, group: str, new: Values) -> Values | None:
        """Set these values of a group, of which None removes its key, and return those that differ from before."""
        values = self.values[group]
        changes = {key: value for key, value in new.items() if values.get(key) != value}
        for key, value in changes.items():
            if value is None:
                del values[key]
            else:
                values[key] = value
        return changes or None
