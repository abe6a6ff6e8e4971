"""Which claims are folders of one file system. The kubelet reports the whole file system for each of them."""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping
from math import isclose
from typing import NamedTuple

from msgspec.structs import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.storage import Volume, VolumeClaim
from kubefolio.model.data.shares import index_shares

ByClaim = Mapping[tuple[str, ...], float]
_TOLERANCE = 0.005
"""Kubelets measure the claims on one file system at different moments."""
_NEW_VOLUME = 0.05
"""The share of a new file system that its own records may take."""


class _Report(NamedTuple):
    """What the kubelet says of a claim's file system."""

    used: float
    size: float
    claim: tuple[str, ...]
    server: Hashable


def has_own_size(claim: VolumeClaim, file_system_bytes: float) -> bool:
    """Return whether a file system is about as large as its claim, or the claim states no size."""
    size = claim.capacity_bytes
    return isinstance(size, Missing) or not size or 0.75 * size <= file_system_bytes <= 1.1 * size


def number_servers(facts: FactSet, number: Callable[[str], int]) -> FactSet:
    """Return the facts with the `number` of each volume's file server, which stays when its address is taken out."""
    volumes = [replace(one, server_number=number(one.server)) if one.server else one for one in seen(facts.volumes)]
    return replace(facts, volumes=replace(facts.volumes, value=tuple(volumes))) if volumes else facts


def find_shared_claims(facts: FactSet, used_bytes: ByClaim, sizes: ByClaim) -> dict[tuple[str, ...], tuple[str, ...]]:
    """Return the claims that may be folders and report the same bytes as another, each with its file system's first.

    Two addresses may be one server, so such claims have no bytes of their own, but they stay two file systems.
    """
    volumes = {volume.name: volume for volume in seen(facts.volumes)}
    shares = index_shares(facts)
    nodes = {(pod.namespace, name): pod.node for pod in seen(facts.pods) if not pod.is_finished for name in pod.claims}
    by_node = defaultdict[str, list[_Report]](list)
    for claim in seen(facts.volume_claims):
        key = (claim.namespace, claim.name)
        volume = volumes.get(claim.volume)
        if key not in used_bytes or not sizes.get(key):
            continue
        if claim not in shares and not _may_be_folder(claim, volume, used_bytes[key], sizes[key]):
            continue
        node = nodes.get(key, "") if volume and volume.is_node_bound is True else ""
        server = (volume.server or volume.server_number or volume.driver) if volume else ""
        by_node[node].append(_Report(used_bytes[key], sizes[key], key, server))
    first_claims: dict[tuple[str, ...], tuple[str, ...]] = {}
    for reports in by_node.values():
        for alike in _group_alike(reports):
            by_server: dict[Hashable, tuple[str, ...]] = {}
            if len(alike) > 1:
                first_claims.update((one.claim, by_server.setdefault(one.server, one.claim)) for one in alike)
    return first_claims


def _may_be_folder(claim: VolumeClaim, volume: Volume | None, used: float, size: float) -> bool:
    """Return False for a volume that a driver made for its claim. Two new ones of those have equal numbers too."""
    if not has_own_size(claim, size):
        return True
    if volume and (volume.server or volume.server_number or (volume.is_node_bound is True and not volume.driver)):
        return True
    return claim.allows_many_nodes and used > _NEW_VOLUME * size


def _group_alike(reports: Iterable[_Report]) -> Iterator[list[_Report]]:
    """Yield the groups of reports with the same size and the same used bytes."""
    for of_size in _split_at_gaps(reports, "size"):
        yield from _split_at_gaps(of_size, "used")


def _split_at_gaps(reports: Iterable[_Report], field: str) -> list[list[_Report]]:
    groups: list[list[_Report]] = []
    for report in sorted(reports, key=lambda report: getattr(report, field)):
        if groups and isclose(getattr(groups[-1][0], field), getattr(report, field), rel_tol=_TOLERANCE):
            groups[-1].append(report)
        else:
            groups.append([report])
    return groups
