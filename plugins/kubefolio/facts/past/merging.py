"""Put the lines that several computers added to a history into one order, each with what was seen at its time."""

from __future__ import annotations

import heapq
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import datetime
from itertools import groupby, pairwise
from operator import attrgetter
from typing import Any, NamedTuple

from msgspec.structs import replace

from kubefolio.facts.past.backup_history import drop_older_restore, merge_backups
from kubefolio.facts.past.day_ranges import widen_ranges
from kubefolio.facts.past.delivery_history import merge_deployments
from kubefolio.facts.past.history import GROUPS, GROWING_GROUPS, State, Values, join_line, subtract_state
from kubefolio.facts.past.misdated import drop_misdated, find_true_end
from kubefolio.facts.past.traffic_history import merge_traffic
from kubefolio.facts.past.uptime_history import merge_uptime

_MERGERS: Mapping[str, Callable[[str, Any, Any], Any]] = {
    "down": lambda _day, *minutes: max(minutes),
    "uptime": merge_uptime,
    "backups": merge_backups,
    "traffic": merge_traffic,
    "deployments": merge_deployments,
}
"""For each growing group, what a key's value is if two computers recorded an earlier and a later one."""
_WITHOUT_DAYS: dict[str, None] = dict.fromkeys(GROWING_GROUPS)
_ONLY_DAYS: dict[str, None] = dict.fromkeys(set(GROUPS).difference(GROWING_GROUPS))


class Branched(NamedTuple):
    """A line of a file, and the position of the line that it changes; None for a first line."""

    line: State
    base: int | None


def merge_histories(histories: Iterable[Sequence[State]]) -> list[State]:
    """Return the lines of several histories as one. Each begins with a first line, and may repeat another's days."""
    lines: list[Branched] = []
    for history in histories:
        for position, line in enumerate(history):
            lines.append(Branched(line, len(lines) - 1 if position else None))
    return list(straighten(lines))


def straighten(lines: Sequence[Branched]) -> Iterator[State]:
    """Yield lines that each change the one before. The order of the file stays until it first branches."""
    forks = (base for position, (_line, base) in enumerate(lines) if base != (position - 1 if position else None))
    shared = min((0 if base is None else base + 1 for base in forks), default=len(lines))
    yield from (line for line, _base in lines[:shared])
    if shared == len(lines):
        return
    last = State(lines[0].line.at)
    for line, _base in lines[:shared]:
        last = join_line(last, replace(line, **_WITHOUT_DAYS), drops=True)
    branches = _list_branches(lines, shared)
    end = branches[-1].end
    seen = heapq.merge(*(_sort_branch(last, branch, end) for branch in branches), key=attrgetter("at"))
    recorded: dict[str, Values] = {group: {} for group in GROWING_GROUPS}
    for time, states in groupby(seen, key=attrgetter("at")):
        state = last
        changes = State(time)
        for of_branch in states:
            state = _add_earlier(replace(of_branch, **_WITHOUT_DAYS), state)
            changes = join_line(changes, replace(of_branch, **_ONLY_DAYS))
        days = _merge_ends(branches) if time == end else {group: getattr(changes, group) for group in GROWING_GROUPS}
        new_days = {group: _record(recorded[group], values) for group, values in days.items()}
        yield replace(subtract_state(state, last), unknown=changes.unknown, **new_days)
        last = state


class _Branch(NamedTuple):
    """The lines that lead to one that no other line changes."""

    lines: list[State]
    has_own_start: bool
    """Whether they begin with a first line, and not after the shared ones."""
    end: datetime
    """The last time that no wrong clock gave."""


def _list_branches(lines: Sequence[Branched], shared: int) -> list[_Branch]:
    """Return the branches after the shared lines, in the order of their last times."""
    bases = {base for _line, base in lines}
    branches = []
    for end in (position for position in range(shared, len(lines)) if position not in bases):
        backwards = []
        position: int | None = end
        while position is not None and position >= shared:
            line, position = lines[position]
            backwards.append(line)
        own = backwards[::-1]
        last_time = find_true_end(
            [line.at for line in own], after=None if position is None else lines[position].line.at
        )
        trusted = list(drop_misdated(own, GROWING_GROUPS, last_time))
        branches.append(_Branch(trusted, has_own_start=position is None, end=last_time))
    return sorted(branches, key=attrgetter("end"))


def _sort_branch(at_fork: State, branch: _Branch, end: datetime) -> Iterable[State]:
    """Return the states of a branch in the order of time. A wrong clock dated those after the end of all branches."""
    states = (state for state in _unfold_branch(at_fork, branch) if state.at <= end)
    is_in_order = all(line.at <= following.at for line, following in pairwise(branch.lines))
    return states if is_in_order else sorted(states, key=attrgetter("at"))  # sorting holds all states in memory


def _unfold_branch(at_fork: State, branch: _Branch) -> Iterator[State]:
    """Yield the states of a branch. Growing groups only have their changes."""
    state = State(at_fork.at) if branch.has_own_start else at_fork
    for line in branch.lines:
        state = join_line(state, replace(line, **_WITHOUT_DAYS), drops=True)
        yield replace(state, unknown=line.unknown, **{group: getattr(line, group) for group in GROWING_GROUPS})


def _add_earlier(state: State, earlier: State) -> State:
    """Return a state with what the one before it, which may be another computer's, says about the same day.

    Two lines of one time are one collection, of which one computer has since hidden or published a part.
    """
    groups = {}
    for group in GROUPS:
        values = getattr(state, group)
        if group == "gaps" and state.applications is not None:
            values = values or {}
        if values is None and group not in GROWING_GROUPS:
            values = {} if group in ("measures", "ranges", "checks") else getattr(earlier, group)
        if state.at == earlier.at and values is not None:
            values = (getattr(earlier, group) or {}) | values
        groups[group] = values
    state = replace(state, cluster=state.cluster or earlier.cluster, **groups)
    return replace(state, ranges=widen_ranges(earlier, state))


def _merge_ends(branches: Sequence[_Branch]) -> dict[str, Values]:
    """Return the entries of the growing groups that all branches have recorded since they parted."""
    merged: dict[str, Values] = {group: {} for group in GROWING_GROUPS}
    for branch in branches:
        for group, values in merged.items():
            of_branch: Values = {}
            for line in branch.lines:
                of_branch |= getattr(line, group) or {}
            if group == "backups":
                of_branch = drop_older_restore(of_branch, values)
            for key, value in of_branch.items():
                values[key] = _merge_value(group, key, values.get(key), value)
    return merged


def _merge_value(group: str, key: str, earlier: object, later: Any) -> Any:  # noqa: ANN401  # each group has its types
    if earlier is None or earlier == later or type(earlier) is not type(later):
        return later
    return _MERGERS[group](key, earlier, later)


def _record(recorded: Values, values: Values | None) -> Values | None:
    """Add entries to those that were written, and return the new ones."""
    new = {key: value for key, value in (values or {}).items() if key not in recorded or recorded[key] != value}
    recorded |= new
    return new or None
