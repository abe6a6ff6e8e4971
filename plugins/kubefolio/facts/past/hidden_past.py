"""Move what a history has of hidden applications into lines of their own, and back once they're listed again."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Iterable, Sequence
from datetime import datetime

from msgspec.structs import replace

from kubefolio.facts.measure_name import parse_measure_name
from kubefolio.facts.past.history import State, Values, join_line, unfold
from kubefolio.facts.software import plain

_MEASURED = ("measures", "ranges", "backups")
"""The groups whose keys may end with `@` and an application."""


def select_applications(lines: Sequence[State], is_chosen: Callable[[str], bool]) -> list[State]:
    """Return the lines that say something about the chosen applications, with only that."""
    names = set(filter(is_chosen, {name for line in lines for name in line.applications or ()}))
    if not names:
        return []
    owners = ((key, str(value).split(",")) for line in lines for key, value in (line.owners or {}).items())
    software = {key for key, applications in owners if names.issuperset(applications)}
    plain_names = set(map(plain, names))  # before 1.5.0, no line said that `Sonarr` is the version of `sonarr`

    def has_version(key: str) -> bool:
        return key in software or plain(key) in plain_names

    def has_measure(key: str) -> bool:
        return parse_measure_name(key).application.rpartition("/")[2] in names

    tests: dict[str, Callable[[str], bool]] = {
        "applications": names.__contains__,
        "regrouped": lambda pair: pair.partition(" (")[0] in names,
        **dict.fromkeys(("versions", "revisions", "owners"), has_version),
        **dict.fromkeys(_MEASURED, has_measure),
    }
    selected = []
    for line in lines:
        groups = {group: _select(getattr(line, group), test) for group, test in tests.items()}
        if any(groups.values()):
            selected.append(replace(State(line.at), **groups))
    return selected


def _select(values: Values | None, is_chosen: Callable[[str], bool]) -> Values | None:
    return {key: value for key, value in (values or {}).items() if is_chosen(key)} or None


def end_observation(lines: Sequence[State], at: datetime) -> State:
    """Return the line which says that from this time on, nothing is known of these lines' health and measures."""
    *_, last = unfold(lines)
    unseen: Values = dict.fromkeys(last.applications or (), "")
    return State(at, applications=unseen or None, measures=dict.fromkeys(last.measures or ()) or None)


def merge_by_time(lines: Iterable[State]) -> list[State]:
    """Return one line for each time, oldest first. Of two with the same time, the later one wins."""
    by_time: dict[datetime, State] = {}
    for line in lines:
        by_time[line.at] = join_line(by_time[line.at], line) if line.at in by_time else line
    return [by_time[at] for at in sorted(by_time)]


def put_back(lines: Sequence[State], selected: Iterable[State]) -> list[State]:
    """Return a history's lines with the selected values. Each joins the next line, since their own may be thinned out.

    What a line has already wins, so doing this twice changes nothing.
    """
    restored = list(lines)
    times = [line.at for line in lines]
    for line in reversed(list(selected)):
        position = bisect_left(times, line.at)
        if position < len(times) and line.at.date() >= times[0].date():  # the owner may have begun a new history
            restored[position] = join_line(line, restored[position])
    return restored
