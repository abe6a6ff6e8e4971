"""Take software out of a track record and a repository's controllers. With an alias, its layer would tell it."""

from collections.abc import Callable
from functools import cache
from zlib import crc32

from msgspec.structs import replace

from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.track_record import Sample
from kubefolio.model.software import our_software, plain
from kubefolio.model.track_record import find_track_record
from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.names import key_of

_NAMESPACES = {"argo-cd": "argocd", "flux": "flux-system"}
"""Where each controller is installed by default. To hide that namespace is to hide the controller."""


def sum_decisions(decisions: Decisions) -> int:
    """Return the checksum of the decisions that keep software out of a track record."""
    return crc32(repr((decisions.software, decisions.names.alias, decisions.names.hide)).encode())


def withhold_track_record(facts: FactSet, decisions: Decisions, show: Callable[[str], str]) -> FactSet:
    """Return the facts with only the controllers and past software whose ID and name `show` leaves as they are."""
    if not seen(facts.repository):
        return facts

    @cache
    def is_public(software_id: str) -> bool:
        software = our_software().by_name.get(plain(software_id))
        if software is None or decisions.software == "alias":
            return False
        names = (software_id, key_of(software.name), _NAMESPACES.get(software_id, software_id))
        return all(show(name) == name for name in names)

    def withhold(sample: Sample) -> Sample:
        public = tuple(sighting for sighting in sample.sightings if is_public(sighting.software))
        if public == sample.sightings:
            return sample
        return replace(sample, sightings=public, withheld_by=sum_decisions(decisions))

    if record := find_track_record(facts):
        record = replace(record, past=tuple(map(withhold, record.past)), present=withhold(record.present))
    repositories = tuple(
        replace(repository, track_record=record, controllers=tuple(filter(is_public, repository.controllers)))
        for repository in facts.repository.known
    )
    return replace(facts, repository=replace(facts.repository, value=repositories))
