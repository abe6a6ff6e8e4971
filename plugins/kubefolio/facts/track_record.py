"""The track record: which platform software a GitOps repository declared over the years, and in which versions."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from datetime import date

import msgspec

from kubefolio.facts.editions import Public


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
    key: Public[int] = 0
    """A checksum of the commit and the options that it was read with."""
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
    """The files that the rest of the site shows, dated like the last commit."""
    unread: Public[int] = 0
    """How many samples the time limit has left for the next run."""


def record_samples(samples: Iterable[Sample]) -> dict[str, str | int | float | None]:
    """Return samples as a group of the history: by day, a word for the sample and one for each sighting."""
    values: dict[str, str | int | float | None] = {}
    for sample in samples:
        head = (sample.key, int(sample.is_complete), int(sample.is_cut), sample.withheld_by)
        rows = (head, *map(msgspec.structs.astuple, sample.sightings))
        values[sample.day.isoformat()] = " ".join(",".join(map(str, row)) for row in rows)
    return values


def recall_samples(values: Mapping[str, object]) -> list[Sample]:
    """Return the samples in a group of the history. A damaged one is left out, and so is read again."""
    samples = []
    for day, text in values.items():
        with suppress(ValueError):
            head, *words = str(text).split()
            key, is_complete, is_cut, withheld_by = map(int, head.split(","))
            sightings = tuple(map(_parse_sighting, words))
            samples.append(
                Sample(date.fromisoformat(day), key, bool(is_complete), bool(is_cut), withheld_by, sightings)
            )
    return samples


def _parse_sighting(word: str) -> Sighting:
    software, version, chart_version, chart, publisher = word.split(",")
    return Sighting(software, version, chart_version, int(chart), int(publisher))


def withhold_recorded(text: str, show: Callable[[str], str]) -> str:
    """Return a sample of the history without the software whose name `show` changes."""
    head, *words = text.split(" ")
    names = (word.partition(",")[0] for word in words)
    return " ".join((head, *(word for word, name in zip(words, names, strict=True) if show(name) == name)))
