"""The `track_record` block: a bar for each platform component, and the words for its dates and versions.

When a bar gets each label:

- "Since Jan 2024": the component was added in that month, and every later sample has it.
- "Apr 2023 to Jul 2025": it last appears in July 2025, and a later, complete sample shows that it was removed.
- "At least Apr 2023 to Jul 2025": it may have been there for longer.
- "Since at least Jan 2024": the months before weren't read.
- "with gaps in the data": an incomplete sample lacks it, and the samples on both sides have it.
- "(first seen in Oct 2021)": it came back after a complete sample, or several incomplete ones in a row, lacked it. The
  other dates are those of its latest period.
- "Seen in Apr 2024": its latest period is over, and has only one sample.
- "version 1.14 to 1.20": these are the software's first and last versions. After "Helm chart", they're the chart's.
- "now version 1.20": the first version isn't known, or can't be compared.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date, timedelta
from typing import NamedTuple

from kubefolio.facts.track_record import TrackRecord
from kubefolio.model.layers import LAYER_OF
from kubefolio.model.software import our_software, plain
from kubefolio.model.track_record import Bar, Versions, find_track_record, list_bars
from kubefolio.rendering.diagram.software import name_software
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.portfolio.home import capitalise, spell
from kubefolio.support.frozen import frozen
from kubefolio.support.language import month, tr, tr_known, trn

_MONTHS_AS_YEARS = 24
_LABEL_STEPS = (1, 3, 6, 12, 24)
"""Months between the labels of the axis."""
_MAX_STEPS = 5
_LAST_LABEL_PERCENT = 88
"""With these two limits, the labels fit on a phone."""


class _Span(NamedTuple):
    """A part of the axis, in percent."""

    start: float
    width: float


@frozen
class _Row:
    name: str
    is_past: bool
    words: str
    runs: tuple[_Span, ...]
    gaps: tuple[_Span, ...]
    notches: str
    """One SVG path for all: each element costs time in every plugin that parses the page."""


@frozen
class _Chart:
    """A track record, ready to print."""

    heading: str
    first: str
    last: str
    labels: Mapping[str, float]
    """The text and the position of each label on the axis."""
    layers: Mapping[str, list[_Row]]
    seen_once: list[str]
    """The name and month of each past component that only one sample has. These get no row."""

    @property
    def legend(self) -> list[str]:
        """A sentence for each mark that's drawn."""
        rows = [row for of_layer in self.layers.values() for row in of_layer]
        is_drawn = {
            tr("A notch is a newer version."): any(row.notches for row in rows),
            tr("Grey tools are no longer found in Git."): any(row.is_past for row in rows),
            tr("A dot is a single sampled commit."): any(not run.width for row in rows for run in row.runs),
            tr("Dashes mark where the repository couldn't be read fully."): any(row.gaps for row in rows),
        }
        return [sentence for sentence, applies in is_drawn.items() if applies]


def _index_bars(page_data: PageData) -> dict[str, Bar]:
    """Return the bars by software ID."""
    record = find_track_record(page_data.facts)
    return {bar.software: bar for bar in list_bars(record)} if record else {}


def build_chart(page_data: PageData) -> _Chart | None:
    """Return the chart of the site's track record; None if no bar began before the last commit's month."""
    record = find_track_record(page_data.facts)
    bars = _index_bars(page_data).values()
    if record is None or not bars:
        return None
    first = min(bar.runs[0][0] for bar in bars)
    last = record.present.day
    if _count_months(first) >= _count_months(last):
        return None

    def place(day: date) -> float:
        return round(100 * (day - first).days / max((last - first).days, 1), 1)

    def place_spans(periods: tuple[tuple[date, date], ...]) -> tuple[_Span, ...]:
        return tuple(_Span(place(start), round(place(end) - place(start), 1)) for start, end in periods)

    layers: dict[str, list[_Row]] = {layer: [] for layer in LAYER_OF.values()}
    seen_once = []
    for bar in sorted(bars, key=lambda bar: (not bar.is_current, bar.runs[0][0], bar.until)):
        name = name_software(our_software().by_name[plain(bar.software)])
        if bar.runs[0][0] == bar.until and not bar.is_current:
            seen_once.append(f"{name} ({_say_month(bar.until)})")
            continue
        words = _describe_bar(bar, record)
        notches = "".join(f"M{place(day)} 0v1" for day in bar.upgrades)
        row = _Row(name, not bar.is_current, words, place_spans(bar.runs), place_spans(bar.gaps), notches)
        layers[LAYER_OF[bar.software]].append(row)
    return _Chart(
        heading=_describe_length(first, last, is_lower_bound=_may_be_older(first, record)),
        first=_say_month(_find_last_day(first, record)),  # the month of its commit, as the bars give it
        last=_say_month(last),
        labels={text: place(day) for day, text in _label_axis(first, last) if place(day) <= _LAST_LABEL_PERCENT},
        layers={tr_known(layer): rows for layer, rows in layers.items() if rows},
        seen_once=seen_once,
    )


def _label_axis(first: date, last: date) -> Iterator[tuple[date, str]]:
    """Yield evenly spaced starts of months with their labels, which for a long period are years."""
    months = range(_count_months(first), _count_months(last) + 1)
    step = next((step for step in _LABEL_STEPS if len(months) <= step * _MAX_STEPS), _LABEL_STEPS[-1])
    for count in months:
        if count % step == 0:
            day = date(count // 12, count % 12 + 1, 1)
            yield day, _say_month(day) if step % 12 else str(day.year)


def _count_months(day: date) -> int:
    return 12 * day.year + day.month - 1


def describe_dates(page_data: PageData) -> dict[str, str]:
    """Return when each component was in Git, like `In Git since Jan 2024`, by its ID in the software catalogue."""
    record = find_track_record(page_data.facts)
    dates = {}
    for software, bar in _index_bars(page_data).items():
        if record and bar.is_current:
            dates[software] = _mention_gaps(tr("In Git since {month}", month=_say_start(bar, record)), bar)
        else:
            dates[software] = tr("In Git until {month}", month=_say_month(bar.until, is_bound=not bar.is_removed))
    return dates


def _describe_bar(bar: Bar, record: TrackRecord) -> str:
    """Return a bar's period with at most one addition: its gaps, its earlier start, or a current bar's versions."""
    period = _describe_period(bar, record)
    earliest = bar.runs[0][0]
    if bar.since < bar.runs[-1][0]:
        return _mention_gaps(period, bar)
    if earliest < bar.since:
        return tr("{dates} (first seen in {month})", dates=period, month=_say_month(_find_last_day(earliest, record)))
    return f"{period}, {_describe_versions(bar.versions)}" if bar.is_current and bar.versions else period


def _describe_period(bar: Bar, record: TrackRecord) -> str:
    """Return the dates of a bar's last part. "Seen" and "At least" claim neither a start nor an end."""
    if bar.is_current:
        return tr("Since {month}", month=_say_start(bar, record))
    if bar.since == bar.until:
        return tr("Seen in {month}", month=_say_month(bar.since))
    start = _say_month(_find_last_day(bar.since, record))
    if bar.is_removed and not _may_be_older(bar.since, record):
        return capitalise(tr("{start} to {end}", start=start, end=_say_month(bar.until)))
    return tr("At least {start} to {end}", start=start, end=_say_month(bar.until))


def _mention_gaps(dates: str, bar: Bar) -> str:
    return (
        tr("{dates}, with gaps in the data", dates=dates) if any(bar.since <= start for start, _ in bar.gaps) else dates
    )


def _say_start(bar: Bar, record: TrackRecord) -> str:
    """Return the month in which a component was added; "at least" if the sample before leaves several open."""
    added = _find_last_day(bar.since, record)
    before = [sample for sample in record.past if sample.day < bar.since]
    is_vague = bool(before) and _count_months(before[-1].day) < _count_months(added)
    return _say_month(added, is_bound=is_vague or _may_be_older(bar.since, record))


def _find_last_day(day: date, record: TrackRecord) -> date:
    """Return the last day whose commits a sample has. A past one is taken at the start of its day."""
    return day - timedelta(days=1) if day <= record.past[-1].day else day


def _may_be_older(day: date, record: TrackRecord) -> bool:
    """Return whether a day is that of the first sample, and earlier commits weren't read."""
    oldest = record.past[0]
    return day == oldest.day and bool(oldest.is_cut or record.unread)


def _say_month(day: date, *, is_bound: bool = False) -> str:
    text = f"{month(day)}\N{NO-BREAK SPACE}{day.year}"
    return tr("at least {month}", month=text) if is_bound else text


def _describe_versions(versions: Versions) -> str:
    first, last, is_of_chart = versions
    numbers = tr("{start} to {end}", start=first, end=last) if first not in ("", last) else last
    text = tr("Helm chart {version}", version=numbers) if is_of_chart else tr("version {version}", version=numbers)
    return text if first else tr("now {version}", version=text)


def _describe_length(first: date, last: date, *, is_lower_bound: bool) -> str:
    """Return how many whole years and months a track record covers."""
    months = _count_months(last) - _count_months(first)
    years, rest = divmod(months, 12)
    if months < _MONTHS_AS_YEARS:
        length = trn("one month", "{number} months", months, number=spell(months))
    elif rest:
        length = trn("{years} years and {count} month", "{years} years and {count} months", rest, years=years)
    else:
        length = tr("{number} years", number=spell(years))
    if is_lower_bound:
        return tr("At least {length} in Git", length=length)
    return capitalise(tr("{length} in Git", length=length))
