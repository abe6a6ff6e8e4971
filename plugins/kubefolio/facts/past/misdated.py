"""Find the lines of a history that a wrong clock dated, and the entries in them that mustn't count.

The file keeps them all: a clock that's behind makes real days look like the future, and they count again afterwards.
"""

from __future__ import annotations

import re
from bisect import bisect_right
from collections.abc import Collection, Iterator, Sequence
from datetime import UTC, datetime, timedelta
from typing import Annotated

import msgspec
from msgspec.structs import replace

from kubefolio.support.clock import is_future

_Entries = dict[str, object]
_TIME = re.compile(r"(\d{4}-\d\d-\d\d)(?:T(\d\d:\d\d:\d\d))?")
_MARKER = "_until"
"""Ends the keys that say how far backups have been looked at. They're only true together."""
_LONGEST_READING = timedelta(days=4)
"""An entry about a day that ends later than this after its line is one that 1.9.0 merged from a misdated line."""


class Dated(msgspec.Struct, frozen=True):
    """A line of a history, as far as its clock matters."""

    at: Annotated[datetime, msgspec.Meta(tz=True)]


def find_well_dated[Time: (datetime, int)](times: Sequence[Time]) -> list[int]:
    """Return the positions of the longest chronological run that ends with the last time."""
    ends: list[int] = []  # for each length of a run, the position that ends it earliest
    predecessors: list[int] = []
    for index, time in enumerate(times):
        length = bisect_right(ends, time, key=times.__getitem__)
        predecessors.append(ends[length - 1] if length else -1)
        ends[length : length + 1] = [index]
    run = []
    index = len(times) - 1
    while index >= 0:
        run.append(index)
        index = predecessors[index]
    return run[::-1]


def find_true_end(times: Sequence[datetime], after: datetime | None) -> datetime:
    """Return the last of these times, unless a clock that was behind gave it. They follow a line dated `after`."""
    later = [time for time in times if after is None or time >= after] or times
    *longest_run, _ = find_well_dated([*later, max(later)])
    end = later[longest_run[-1]]
    # The order can't tell a last line that's behind from several before it that are ahead, but today's date can.
    return later[-1] if is_future(end, datetime.now(UTC)) else end


def drop_misdated[Line: Dated](
    lines: Sequence[Line], groups: Collection[str], present: datetime | None = None
) -> Iterator[Line]:
    """Yield the lines without what a wrong clock put into these growing groups, so that earlier values count again.

    A line from the future loses what hadn't happened yet at the next recording, which may be the one at `present`.
    A line from the past can add entries, but none about its own day, and replaces none.
    """
    times = [line.at for line in lines] + ([present] if present else [])
    run = find_well_dated(times)
    known: dict[str, set[str]] = {group: set() for group in groups}
    for position, line in enumerate(lines):
        following = run[bisect_right(run, position - 1)]
        kept: dict[str, _Entries] = {}
        for group in groups:
            values: _Entries = getattr(line, group) or {}
            if line.at > times[following]:
                values = _select_past(_drop_markers(values), times[following])
            elif following != position:
                values = _select_new(values, known[group], line.at)
            elif group == "backups":
                values = _select_past(values, line.at + _LONGEST_READING)
            known[group].update(values)
            kept[group] = values
        yield replace(line, **{group: values or None for group, values in kept.items()})


def _drop_markers(values: _Entries) -> _Entries:
    return {key: value for key, value in values.items() if not key.partition("@")[0].endswith(_MARKER)}


def _select_new(values: _Entries, known: set[str], wrong_time: datetime) -> _Entries:
    wrong_day = wrong_time.date().isoformat()
    return {key: value for key, value in values.items() if key not in known and not key.startswith(wrong_day)}


def _select_past(values: _Entries, present: datetime) -> _Entries:
    """Return the entries that name no time after the present, and no day that hasn't ended by then."""
    limit = present.astimezone(UTC).isoformat()

    def is_past(text: str) -> bool:
        return all(f"{day}T{time or '24'}" <= limit for day, time in _TIME.findall(text))

    return {key: value for key, value in values.items() if is_past(f"{key.partition('@')[0]} {value}")}
