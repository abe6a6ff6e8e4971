"""Take software out of a track record. An alias wouldn't do: its layer and versions would tell what it is."""

from collections.abc import Callable
from functools import cache
from zlib import crc32

from msgspec.structs import replace

from kubefolio.facts.factset import FactSet
from kubefolio.facts.track_record import Sample
from kubefolio.model.software import our_software, plain
from kubefolio.model.track_record import find_track_record
from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.names import key_of


def sum_decisions(decisions: Decisions) -> int:
    """Return the checksum of the decisions that keep software out of a track record."""
    return crc32(repr((decisions.software, decisions.names.alias, decisions.names.hide)).encode())


def withhold_track_record(facts: FactSet, decisions: Decisions, show: Callable[[str], str]) -> FactSet:
    """Return the facts with a track record that only has software whose ID and name `show` leaves as they are."""
    record = find_track_record(facts)
    if record is None:
        return facts

    @cache
    def is_public(software_id: str) -> bool:
        software = our_software().by_name.get(plain(software_id))
        if software is None or decisions.software == "alias":
            return False
        return all(show(name) == name for name in (software_id, key_of(software.name)))

    def withhold(sample: Sample) -> Sample:
        public = tuple(sighting for sighting in sample.sightings if is_public(sighting.software))
        if public == sample.sightings:
            return sample
        return replace(sample, sightings=public, withheld_by=sum_decisions(decisions))

    record = replace(record, past=tuple(map(withhold, record.past)), present=withhold(record.present))
    repositories = tuple(replace(repository, track_record=record) for repository in facts.repository.known)
    return replace(facts, repository=replace(facts.repository, value=repositories))
