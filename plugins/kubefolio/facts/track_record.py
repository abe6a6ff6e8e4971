"""The track record: which platform software a GitOps repository declared over the years, and in which versions."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from datetime import date

import msgspec

from kubefolio.facts.editions import Public

_RECORDED = re.compile(r"20[\d-]+ [\d,]+( [a-z0-9-]+(,(\d+\.\d+)?){2},\d+,\d+)*")
"""A day, and its sample in the history."""


class Sighting(msgspec.Struct, frozen=True, omit_defaults=True):
    """A platform component that one commit declared. Charts are told apart by checksums, so no name is kept."""

    software: Public[str]
    """Its ID in the software catalogue."""
    version: Public[str] = ""
    """The software's release, like `1.20`; empty if Git doesn't say."""
    chart_version: Public[str] = ""
    chart: Public[int] = 0
    publisher: Public[int] = 0


class Sample(msgspec.Struct, frozen=True, omit_defaults=True):
    """What the repository declared at the start of a day."""

    day: Public[date]
    commit: Public[int] = 0
    """A checksum of the commit's ID; 0 if no commit was read."""
    options: Public[int] = 0
    """A checksum of the options that the commit was read with."""
    is_complete: Public[bool] = False
    """Whether the whole commit was understood. Only then does it prove that other software was absent."""
    is_cut: Public[bool] = False
    """Whether it's the first sample only because a shallow clone has no earlier commits."""
    withheld_by: Public[int] = 0
    """A checksum of the decisions in `public.yml` that took software out; 0 if nothing was taken out."""
    sightings: Public[tuple[Sighting, ...]] = ()


class TrackRecord(msgspec.Struct, frozen=True, omit_defaults=True):
    """The samples of a repository."""

    past: Public[tuple[Sample, ...]]
    """Oldest first."""
    present: Public[Sample]
    """Of the last commit, and dated like it."""
    unread: Public[int] = 0
    """How many samples the time limit has left for the next run."""


def record_samples(samples: Iterable[Sample]) -> dict[str, str | int | float | None]:
    """Return samples as a group of the history: by day, a word for the sample and one for each sighting."""
    values: dict[str, str | int | float | None] = {}
    for sample in (sample for sample in samples if sample.commit):
        head = (sample.commit, sample.options, int(sample.is_complete), int(sample.is_cut), sample.withheld_by)
        rows = (head, *map(msgspec.structs.astuple, sample.sightings))
        values[sample.day.isoformat()] = " ".join(",".join(map(str, row)) for row in rows)
    return values


def recall_samples(values: Mapping[str, object]) -> list[Sample]:
    """Return the samples in a group of the history. A damaged one is left out, and so is read again."""
    samples = []
    for day, text in values.items():
        with suppress(ValueError):
            samples.append(_parse_sample(day, str(text)))
    return samples


def _parse_sample(day: str, text: str) -> Sample:
    if not _RECORDED.fullmatch(f"{day} {text}"):
        raise ValueError(f"the sample of {day} is damaged")
    head, *words = text.split()
    commit, options, is_complete, is_cut, withheld_by = map(int, head.split(","))
    sightings = tuple(map(_parse_sighting, words))
    return Sample(date.fromisoformat(day), commit, options, bool(is_complete), bool(is_cut), withheld_by, sightings)


def _parse_sighting(word: str) -> Sighting:
    software, version, chart_version, chart, publisher = word.split(",")
    return Sighting(software, version, chart_version, int(chart), int(publisher))


def withhold_recorded(text: str, show: Callable[[str], str]) -> str:
    """Return a sample of the history without the software whose name `show` changes."""
    head, *words = text.split(" ")
    names = (word.partition(",")[0] for word in words)
    return " ".join((head, *(word for word, name in zip(words, names, strict=True) if show(name) == name)))
