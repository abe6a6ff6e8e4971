"""Take a sample of the platform software that Git declares, and join the samples to a bar for each component."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from datetime import date
from itertools import groupby, pairwise
from typing import NamedTuple
from zlib import crc32

from msgspec.structs import replace

from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.repository import FLUX_ITSELF, list_controllers
from kubefolio.facts.software import Software
from kubefolio.facts.track_record import Sample, Sighting, TrackRecord
from kubefolio.model.applications import Application, list_units
from kubefolio.model.declared import list_unread
from kubefolio.model.layers import LAYER_OF
from kubefolio.model.publisher import find_publisher
from kubefolio.model.software import name_chart, our_software
from kubefolio.model.version import EXACT
from kubefolio.support.frozen import frozen
from kubefolio.support.versions import shorten_version

_UNREAD_FILES = ("broken", "limit")
_OF_AN_OPERATOR = "-instance"
"""The end of a chart like `flux-instance`, which has the version of the software's operator."""
_MAX_DIGITS = 6
_CHECKSUMS = 1000
"""Enough to tell a product's few charts apart, and too few to give a name away."""
_ADDED_LATER = {"alloy", "argo-events", "dragonfly-operator", "onepassword-connect", "pocket-id-operator", "qnap-csi"}
_SAMPLED = LAYER_OF.keys() - _ADDED_LATER
"""The software that samples look for. A saved sample doesn't say that, so more would seem to begin with an upgrade."""


def take_sample(facts: FactSet, day: date, is_hidden: Callable[[Application], bool] = lambda _: False) -> Sample:
    """Return the platform software in facts that were read from Git alone."""
    declared = attempt(lambda: list_units(facts))
    if isinstance(declared, Missing) or not declared:
        return Sample(day)
    installers = defaultdict[str, list[Application]](list)
    installers.update({software: [] for software in list_controllers(seen(facts.declared_applications))})
    is_in_doubt = any(problem.kind_of_problem in _UNREAD_FILES for problem in seen(facts.document_problems))
    for application in declared:
        software = application.software
        if software is None or software.id not in _SAMPLED or is_hidden(application):
            continue
        if _may_be_namesake(application, software):
            is_in_doubt = True
        else:
            installers[software.id].append(application)
    sightings = tuple(_sight(software, installers[software]) for software in sorted(installers))
    unread = [part for part in list_unread(facts) if part.tool != FLUX_ITSELF]
    return Sample(day, is_complete=not (is_in_doubt or unread), sightings=sightings)


def _may_be_namesake(application: Application, software: Software) -> bool:
    """Return whether an application has images, and yet nothing but its name says that it's this software."""
    packages = [str(chart.name) for chart in application.charts]
    packages += (name for declared in application.declarations for name in declared.application.remote_software)
    is_installed = our_software().is_installed(software, application.name, packages, application.images)
    return bool(application.images) and not is_installed


def _sight(software: str, installers: Sequence[Application]) -> Sighting:
    """Return the versions that all applications with this software agree on. Of several charts, one counts."""
    version = shorten_version(*filter(None, (application.version for application in installers)))
    charts = [
        chart
        for application in installers
        for chart in application.charts
        if chart.repository and our_software().is_chart_of(name_chart(chart), application.software)
        if not chart.name.endswith(_OF_AN_OPERATOR)
    ]
    if not charts:
        return Sighting(software, version)
    main = min(charts, key=lambda chart: (len(chart.name), chart))
    pinned = [chart.version if EXACT.fullmatch(chart.version) else "" for chart in charts if chart.name == main.name]
    name, publisher = (crc32(text.encode(errors="replace")) % _CHECKSUMS for text in (main.name, find_publisher(main)))
    return Sighting(software, version, shorten_version(*pinned), name, publisher)


def find_track_record(facts: FactSet) -> TrackRecord | None:
    """Return the track record of the facts' repository; None if it wasn't read."""
    return next((repository.track_record for repository in seen(facts.repository)), None)


class Versions(NamedTuple):
    """The first and the last version of a component, both of the software or both of one chart."""

    first: str
    """Empty if it can't be compared with the last."""
    last: str
    is_of_chart: bool


@frozen
class Bar:
    """When a repository declared one component."""

    software: str
    runs: tuple[tuple[date, date], ...]
    """The first and last day of each unbroken run of samples that have the component, oldest first."""
    gaps: tuple[tuple[date, date], ...]
    """The days between two runs, if no sample between them was read fully."""
    since: date
    """The start of the last run, or of the earliest one that only `gaps` of a single sample separate from it."""
    is_current: bool
    is_removed: bool
    """Whether a complete sample after the last run lacks the component."""
    upgrades: tuple[date, ...]
    versions: Versions | None
    """From `since` on."""

    @property
    def until(self) -> date:
        """Return the day of the last sample that has the component."""
        return self.runs[-1][1]


def list_bars(record: TrackRecord) -> Iterator[Bar]:
    """Yield a bar for each component of a past sample, in the order of the layers."""
    samples = (*record.past, record.present)
    by_software = [{sighting.software: _clear_zeros(sighting) for sighting in sample.sightings} for sample in samples]
    for software in LAYER_OF:
        sightings = [in_sample.get(software) for in_sample in by_software]
        if any(sightings[:-1]):
            yield _join(software, samples, sightings)


def _clear_zeros(sighting: Sighting) -> Sighting:
    """Return a sighting without the version 0.0, which older histories have for 0.0.31 or a placeholder."""
    version, chart_version = ("" if text == "0.0" else text for text in (sighting.version, sighting.chart_version))
    return replace(sighting, version=version, chart_version=chart_version)


def _join(software: str, samples: Sequence[Sample], sightings: Sequence[Sighting | None]) -> Bar:
    """Return the bar of a component, given its sighting in each sample."""
    positions = groupby(range(len(samples)), key=lambda position: sightings[position] is not None)
    runs = [list(run) for is_seen, run in positions if is_seen]
    gaps = []
    start = runs[0][0]
    for before, after in pairwise(runs):
        lacking = samples[before[-1] + 1 : after[0]]
        was_removed = any(sample.is_complete for sample in lacking)
        if not was_removed:
            gaps.append((samples[before[-1]].day, samples[after[0]].day))
        if was_removed or len(lacking) > 1:
            start = after[0]
    steps = zip(samples[1:], pairwise(sightings), strict=True)
    later = samples[runs[-1][-1] + 1 :]
    return Bar(
        software,
        runs=tuple((samples[run[0]].day, samples[run[-1]].day) for run in runs),
        gaps=tuple(gaps),
        since=samples[start].day,
        is_current=not later,
        is_removed=any(sample.is_complete for sample in later),
        upgrades=tuple(sample.day for sample, (old, new) in steps if old and new and _is_upgrade(old, new)),
        versions=_span_versions([sighting for sighting in sightings[start:] if sighting]),
    )


def _compare(old: Sighting, new: Sighting) -> Versions | None:
    """Return the versions of two sightings if they can be compared.

    Two publishers may number charts of one name differently. A chart that only moved keeps its major version.
    """
    if old.version and new.version:
        return Versions(old.version, new.version, is_of_chart=False)
    if not (old.chart_version and new.chart_version) or old.chart != new.chart:
        return None
    has_same_major = old.chart_version.partition(".")[0] == new.chart_version.partition(".")[0]
    is_same_chart = old.publisher == new.publisher or has_same_major
    return Versions(old.chart_version, new.chart_version, is_of_chart=True) if is_same_chart else None


def _is_upgrade(old: Sighting, new: Sighting) -> bool:
    versions = _compare(old, new)
    return versions is not None and _rank(versions.first) < _rank(versions.last)


def _rank(release: str) -> list[str]:
    """Return what puts 1.9 before 1.10."""
    return [number.zfill(_MAX_DIGITS) for number in release.split(".")]


def _span_versions(sightings: Sequence[Sighting]) -> Versions | None:
    """Return the versions of the first and the last sighting; only the last, if they can't be compared."""
    last = sightings[-1]
    if versions := _compare(sightings[0], last):
        return versions
    if last.version or last.chart_version:
        return Versions("", last.version or last.chart_version, is_of_chart=not last.version)
    return None
