"""Scrape a stack's targets, and write the samples as OpenMetrics.

No series ends with a staleness marker, so each is still returned for five minutes after its last sample.
"""

from collections.abc import Iterable, Iterator
from random import Random

from tests.real.stacks.charts import Target
from tests.real.stacks.exporters import Series
from tests.real.stacks.parts import HOUR, MINUTE, Span

HISTORY = Span(-6 * HOUR, 4 * MINUTE)
"""It reaches into the future, because the commands read the real clock some seconds after the samples were made."""
_RECENT = -21 * MINUTE
_OLD_INTERVAL_S = 4 * MINUTE
"""Older samples are only drawn in charts, so fewer will do."""


def write_samples(targets: Iterable[Target], began_at: int) -> str:
    """Return the samples of all targets, for a test that began at a Unix time."""
    random = Random(89)  # noqa: S311 - it only spreads the scrapes
    lines: list[str] = []
    for target in targets:
        times = _list_scrapes(target.interval_s, random.randrange(target.interval_s))
        endings = {time: f" {began_at + time}\n" for time in times}
        for series in target.series:
            labels = ",".join(f'{name}="{value}"' for name, value in (target.labels | series.labels).items())
            name = f"{series.metric}{{{labels}}} "
            lines += (f"{name}{value}{endings[time]}" for time, value in _scrape(series, times, began_at))
    return "".join(lines) + "# EOF\n"


def _list_scrapes(interval_s: int, delay_s: int) -> list[int]:
    old = range(int(HISTORY.start) + delay_s, _RECENT, _OLD_INTERVAL_S)
    recent = range(_RECENT + delay_s, int(HISTORY.end), interval_s)
    return [*old, *recent]


def _scrape(series: Series, times: list[int], began_at: int) -> Iterator[tuple[int, str]]:
    """Yield the times at which a series exists, each with its value."""
    start, end = series.span
    offset = began_at if series.is_time else 0
    digits = 3 if series.metric.endswith("_seconds_total") else 0
    constant = "" if callable(series.value) else f"{series.value + offset:.0f}"
    for time in times:
        if start <= time < end:
            yield time, constant or f"{series.value(time) + offset:.{digits}f}"
