"""The fullest volumes, and their trends. Hidden applications aren't listed, and trends belong to the audit."""

from __future__ import annotations

from collections import defaultdict
from typing import NamedTuple

from kubefolio.model.data.storage import Stored
from kubefolio.model.usage.growth import Growth, find_growth
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.metrics.amounts import ValueBar, format_share
from kubefolio.rendering.pages.metrics.rankings import link_application, list_measured_volumes
from kubefolio.rendering.pages.parts import Link, format_size
from kubefolio.support.language import tr, trn

_MOST = 5
"""The table lists this many of the fullest volumes, and at most as many others that will be full soon."""
_NOTICEABLE = 0.002
"""The share of a volume's size by which its bytes must change."""
_DAYS_IN_WORDS = 14


class VolumeRow(NamedTuple):
    """A volume, and how full it is."""

    application: Link
    name: str
    bar: ValueBar
    size: str
    is_shared: bool
    other_claims: int = 0
    """Number of further claims on its file system."""
    trend: str = ""
    is_filling: bool = False


class _Trend(NamedTuple):
    words: str
    days_left: float = 0


_NO_TREND = _Trend("")


def rank_volumes(page_data: PageData) -> tuple[list[VolumeRow], int]:
    """Return the fullest file systems of applications' volumes, and how many volumes were compared."""
    owners = {
        volume: owner for owner in page_data.application_pages for volume in list_measured_volumes(page_data, owner)
    }
    by_file_system = defaultdict[tuple[str, ...], list[Stored]](list)
    for volume in sorted(owners, key=lambda volume: -volume.fullness):
        by_file_system[volume.shared_file_system or (volume.claim.namespace, volume.claim.name)].append(volume)
    groups = list(by_file_system.values())
    trends = {group[0]: _find_trend(page_data, group[0]) for group in groups} if page_data.site.shows_gaps else {}
    filling = [group for group in groups[_MOST:] if trends.get(group[0], _NO_TREND).days_left]
    filling.sort(key=lambda group: trends[group[0]].days_left)
    rows = []
    for volume, *others in (*groups[:_MOST], *filling[:_MOST]):
        trend = trends.get(volume, _NO_TREND)
        row = VolumeRow(
            application=link_application(page_data, owners[volume]),
            name=volume.claim.name,
            bar=ValueBar(format_share(volume.fullness, "Prometheus"), volume.fullness),
            size=format_size(volume.measured_size),
            is_shared=volume.own_bytes is None,
            other_claims=len(others),
            trend=trend.words,
            is_filling=bool(trend.days_left),
        )
        rows.append(row)
    return rows, len(owners)


def _find_trend(page_data: PageData, volume: Stored) -> _Trend:
    week = page_data.volume_weeks.get((volume.claim.namespace, volume.claim.name))
    growth = find_growth(week.points, volume.measured_size - (volume.used or 0)) if week else None
    if week is None or growth is None:
        return _NO_TREND
    if growth.days_left and week.is_resized is False:
        return _Trend(_word_forecast(growth.days_left), growth.days_left)
    if week.is_resized and volume.own_bytes is not None:  # a dataset without a quota changes size with its neighbours
        return _Trend(tr("Resized"))
    return _Trend(_word_growth(growth, volume.measured_size))


def _word_growth(growth: Growth, volume_bytes: float) -> str:
    if growth.swing < _NOTICEABLE * volume_bytes:
        return tr("Steady")
    if abs(growth.change) < growth.swing / 2:
        return tr("Varies by {size}", size=format_size(growth.swing))
    size = format_size(abs(growth.change))
    if growth.change > 0:
        return trn("Up {size} in {count} day", "Up {size} in {count} days", round(growth.days), size=size)
    return trn("Down {size} in {count} day", "Down {size} in {count} days", round(growth.days), size=size)


def _word_forecast(days: float) -> str:
    if days < 1:
        return tr("Full within a day")
    if days < _DAYS_IN_WORDS:
        return trn("Full in about {count} day", "Full in about {count} days", round(days))
    return trn("Full in about {count} week", "Full in about {count} weeks", round(days / 7))
