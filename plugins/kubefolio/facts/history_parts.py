"""A history in two files: the one that's committed lacks some values, and a private one has them for the same times."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from heapq import merge

from msgspec.structs import replace

from kubefolio.facts.history import State, Values, unfold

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


def join_private(lines: list[State], private: Sequence[State]) -> list[State]:
    """Return the lines of a history with the values of its private file."""
    if not private:
        return lines
    changes = _fold(_overlay(lines, private))
    return [replace(line, **_read_groups(change)) for line, change in zip(lines, changes, strict=True)]


def update_private(private: Sequence[State], before: Iterable[State], after: Iterable[State]) -> Iterator[State]:
    """Yield the private file's lines after a change of the history. Those of another branch in Git stay."""
    times = {line.at for line in before}
    others = (state for state in unfold(private) if state.at not in times)
    return _fold(merge(others, _unfold_groups(after), key=lambda state: state.at))


def _read_groups(line: State) -> dict[str, Values | None]:
    return {group: getattr(line, group) for group in _GROUPS}


def _unfold_groups(lines: Iterable[State]) -> Iterator[State]:
    return unfold(replace(State(line.at), **_read_groups(line)) for line in lines)


def _overlay(lines: Sequence[State], private: Sequence[State]) -> Iterator[State]:
    """Yield the groups of each state from both files. One that another computer recorded has no private measures."""
    times = {line.at for line in private}
    remaining = unfold(private)
    known = State(private[0].at)
    for own in _unfold_groups(lines):
        known = State(own.at, backups=known.backups, traffic=known.traffic)
        if own.at in times:
            known = next((state for state in remaining if state.at == own.at), known)
        yield replace(own, **{group: (getattr(known, group) or {}) | (getattr(own, group) or {}) for group in _GROUPS})


def _fold(states: Iterable[State]) -> Iterator[State]:
    """Yield the line that leads to each state."""
    last: dict[str, Values] = {group: {} for group in _GROUPS}
    for state in states:
        changes = {}
        for group, old in last.items():
            new = last[group] = getattr(state, group) or {}
            changed = {key: value for key, value in new.items() if old.get(key) != value}
            changes[group] = (changed | dict.fromkeys(old.keys() - new.keys())) or None
        yield replace(State(state.at), **changes)
