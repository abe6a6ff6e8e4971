"""What Prometheus says about the last week of each volume."""

from typing import NamedTuple

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.metrics import Point
from kubefolio.measures.catalogue import Catalogue
from kubefolio.measures.pod_usage import answer_beside
from kubefolio.measures.promql import answer, read_volume_usage
from kubefolio.model.usage.nodes import is_current
from kubefolio.model.usage.peaks import Peaks

_RESIZED = 1.02
"""A volume was resized if its size changed by more than this factor. That of a ZFS dataset varies slightly."""


class VolumeWeek(NamedTuple):
    """The used bytes of a volume, until now."""

    points: tuple[Point, ...]
    is_resized: bool | None
    """None if that isn't known."""
    peaks: Peaks | None = None


def read_volume_weeks(facts: FactSet, catalogue: Catalogue) -> dict[tuple[str, ...], VolumeWeek]:
    """Return the week of each volume that's still measured, by namespace and name of its claim."""
    result = answer(facts, catalogue.by_id["volume.week"])
    if isinstance(result, Missing):
        return {}
    resizes = read_volume_usage(facts, catalogue.by_id["volume.resized"])
    highest = answer_beside(facts, catalogue, "volume.peak", "volume.week")
    peaks = {series.labels: Peaks(series.points) for series in highest.known}
    weeks = {}
    for series in result.known:
        claim: tuple[str, ...] = tuple(value for _, value in series.labels)
        if is_current(facts, series.points, result.step_s):
            is_resized = resizes[claim] > _RESIZED if claim in resizes else None
            weeks[claim] = VolumeWeek(series.points, is_resized, peaks.get(series.labels))
    return weeks
