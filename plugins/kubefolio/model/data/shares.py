"""Which claims name the same storage, so that it counts once in a total.

A PersistentVolume binds one claim, so a share that several namespaces mount has a volume for each, and each declares a
size. Folders side by side on one server are not the same storage: provisioners make one for each claim.
"""

import re
from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping

from msgspec.structs import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.storage import Volume, VolumeClaim
from kubefolio.model.data.declared_volumes import bind_declared_claims
from kubefolio.model.declared import group_by_cluster

_Path = tuple[str, ...]
"""A server or a storage system, and then the folders on it."""
_SEPARATOR = re.compile(r"[/\\]")
_PER_CLAIM = re.compile(r"\$\{pvc?\.metadata\.")
"""The drivers for NFS and SMB fill this in when they mount a volume, so equal addresses are different folders."""
_GENERATED_NAME = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
"""A provisioner names a volume after its claim's UID."""


class SizeCounter:
    """Counts claims one after another, so that the parts of a total add up to it, however they're grouped."""

    def __init__(self, facts: FactSet) -> None:
        self._shares = index_shares(facts)
        self._counted: dict[Hashable, int] = {}

    def count(self, claim: VolumeClaim, size: int | Missing) -> int | Missing:
        """Return the bytes that a claim adds to those before it. A share is as large as its largest claim."""
        share = self._shares.get(claim)
        if share is None or isinstance(size, Missing):
            return size
        before = self._counted.get(share, 0)
        self._counted[share] = max(before, size)
        return max(0, size - before)


def count_sizes(facts: FactSet, claims: Iterable[VolumeClaim]) -> list[int | Missing]:
    """Return the bytes that each of some claims adds to their total."""
    counter = SizeCounter(facts)
    return [counter.count(claim, claim.size) for claim in claims]


def find_sharing(facts: FactSet, claims: Iterable[VolumeClaim]) -> set[VolumeClaim]:
    """Return those of some claims that name the same storage as another of them."""
    shares = index_shares(facts)
    return set(_keep_shared({claim: shares[claim] for claim in claims if claim in shares}))


@once
def index_shares(facts: FactSet) -> Mapping[VolumeClaim, Hashable]:
    """Return the claims that name the same storage as another, each with a value that's equal for them."""
    if facts.edition == "public":
        return {claim: claim.share_number for claim in _list_claims(facts) if claim.share_number}
    in_cluster = _find_shares((claim, _locate(volume, cluster="")) for claim, volume in _bind_in_cluster(facts))
    in_git = _find_shares((claim, _locate(volume, cluster)) for claim, volume, cluster in _bind_in_git(facts))
    return {**in_git, **in_cluster}


@once
def find_made_to_share(facts: FactSet) -> frozenset[VolumeClaim]:
    """Return the claims that many nodes may mount, and whose volume no provisioner made, such as a NAS's export.

    Other claims have no say in this, so it tells nothing about hidden applications.
    """
    if facts.edition == "public":
        return frozenset(claim for claim in _list_claims(facts) if claim.is_made_to_share)
    by_hand = [claim for claim, volume in _bind_in_cluster(facts) if not _GENERATED_NAME.search(volume.name)]
    by_hand += [claim for claim, _volume, _cluster in _bind_in_git(facts)]
    return frozenset(claim for claim in by_hand if claim.allows_many_nodes)


def number_shares(facts: FactSet, number: Callable[[str], int]) -> FactSet:
    """Return the facts with each claim's `share_number` and `is_made_to_share`, which outlast names and addresses."""
    shares = index_shares(facts)
    made_to_share = find_made_to_share(facts)
    if facts.edition == "public" or not (shares or made_to_share):
        return facts

    def add_number(claim: VolumeClaim) -> VolumeClaim:
        share_number = number(str(shares[claim])) if claim in shares else 0
        return replace(claim, share_number=share_number, is_made_to_share=claim in made_to_share)

    def add_numbers(claims: Iterable[VolumeClaim]) -> tuple[VolumeClaim, ...]:
        return tuple(map(add_number, claims))

    if claims := add_numbers(seen(facts.volume_claims)):
        facts = replace(facts, volume_claims=replace(facts.volume_claims, value=claims))
    if declared := tuple(replace(each, claims=add_numbers(each.claims)) for each in seen(facts.declared_applications)):
        facts = replace(facts, declared_applications=replace(facts.declared_applications, value=declared))
    return facts


def _list_claims(facts: FactSet) -> Iterator[VolumeClaim]:
    yield from seen(facts.volume_claims)
    for application in seen(facts.declared_applications):
        yield from application.claims


def _bind_in_cluster(facts: FactSet) -> Iterator[tuple[VolumeClaim, Volume]]:
    volumes = {volume.name: volume for volume in seen(facts.volumes)}
    for claim in seen(facts.volume_claims):
        if claim.has_volume and claim.volume in volumes:
            yield claim, volumes[claim.volume]


def _bind_in_git(facts: FactSet) -> Iterator[tuple[VolumeClaim, Volume, str]]:
    for cluster, applications in group_by_cluster(facts).items():
        for claim, volume in bind_declared_claims(applications, cluster).items():
            yield claim, volume, str(cluster)


def _locate(volume: Volume, cluster: str) -> _Path:
    """Return where a volume's files are; empty if that isn't known. Only a file server is the same in each cluster."""
    location = volume.location
    if location is None:
        return (f"{cluster} {volume.handle[0]}", *volume.handle[1:]) if volume.handle else ()
    if _PER_CLAIM.search(location.address):
        return ()
    if location.kind == "SMB":  # it ignores the case of names
        server, *folders = _split(location.address.lower()) or ("",)
    elif location.kind == "NFS":
        server, _, path = location.address.partition(":/" if ":/" in location.address else ":")
        folders = _split(path)
    else:
        nodes = volume.rules.node_terms if volume.rules else ()
        return (f"{cluster} {nodes}", *_split(location.address)) if location.address else ()
    return (f"{location.kind} {server.lower().strip('[].')}", *folders) if server else ()


def _split(path: str) -> list[str]:
    return [name for name in _SEPARATOR.split(path) if name not in ("", ".")]


def _find_shares(located: Iterable[tuple[VolumeClaim, _Path]]) -> dict[VolumeClaim, _Path]:
    """Return the claims that overlap, each with the path of the largest one that's at, above or below its own.

    A small claim on an export's root, as a provisioner has, thus doesn't make one share of the larger ones below it.
    """
    largest: set[_Path] = set()
    largest_below: dict[_Path, _Path] = {}
    shares = {}
    for claim, path in sorted((pair for pair in located if pair[1]), key=_largest_first):
        parents = [path[:length] for length in range(1, len(path) + 1)]
        share = next((parent for parent in parents if parent in largest), None) or largest_below.get(path)
        if share is None:
            share = path
            largest.add(path)
            for parent in parents:
                largest_below.setdefault(parent, path)
        shares[claim] = share
    return _keep_shared(shares)


def _largest_first(located: tuple[VolumeClaim, _Path]) -> tuple[int, _Path]:
    claim, path = located
    size = 0 if isinstance(claim.size, Missing) else claim.size
    return -size, path


def _keep_shared[Share](shares: Mapping[VolumeClaim, Share]) -> dict[VolumeClaim, Share]:
    counts = Counter(shares.values())
    return {claim: share for claim, share in shares.items() if counts[share] > 1}
