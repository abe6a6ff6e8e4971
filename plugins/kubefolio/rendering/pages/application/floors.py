"""The floors of an application's diagram: which of its workloads runs on which node."""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace

from kubefolio.facts.base import Missing
from kubefolio.facts.image import Image, parse_image
from kubefolio.facts.kinship import is_store
from kubefolio.facts.network import Service
from kubefolio.facts.storage import VolumeClaim
from kubefolio.facts.stores import STORES
from kubefolio.facts.workloads import Pod, Workload
from kubefolio.model.applications import Application
from kubefolio.model.data.shares import find_sharing
from kubefolio.model.data.storage import name_class
from kubefolio.model.ownership import key_of
from kubefolio.model.selection import selects
from kubefolio.model.software import plain, reword, software_catalogue
from kubefolio.model.status.workload_health import list_nodes_down
from kubefolio.model.version import COMMIT
from kubefolio.privacy.aliases import if_public
from kubefolio.rendering.components.condition import REASONS
from kubefolio.rendering.pages.application.delivery import short_revision
from kubefolio.rendering.pages.application.storage import (
    VolumeGauge,
    count_nfs_mounts,
    describe_nfs_mounts,
    describe_volume,
)
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.parts import count_nodes, format_more, join_known
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr, tr_known, trn

MAX_FLOORS = 4
"""With more nodes, one floor stands for all."""
MAX_PARTS = 24
"""More workloads are counted."""
MAX_NAME = 24
"""Longer names are shortened."""
MAX_WIDTH = 6
_NO_NODE = ""


@frozen
class Part:
    """A workload on one node, or an operator's pod."""

    name: str
    note: str
    """Its version, and its number of pods there."""
    state: str = ""
    """Why it fails, in a word."""
    is_open: bool = False
    volumes: tuple[VolumeGauge, ...] = ()


@frozen
class Floor:
    """A node with the application's workloads, drawn as a floor."""

    name: str
    parts: tuple[Part, ...]
    is_down: bool = False

    @property
    def width(self) -> int:
        """Number of parts side by side."""
        return min(len(self.parts), MAX_WIDTH)

    @property
    def is_open(self) -> bool:
        """Whether one of its workloads is exposed."""
        return any(part.is_open for part in self.parts)


@dataclass
class _Placement:
    """A workload with its pods on one node."""

    workload: Workload | None
    pods: list[Pod] = field(default_factory=list)

    @property
    def name(self) -> str:
        return str(self.workload.name if self.workload else self.pods[0].name)


_Volumes = Mapping[tuple[str, str], VolumeGauge]
"""Volumes by namespace and name of their claim."""


def list_floors(page_data: PageData, application: Application) -> tuple[Floor, ...]:
    """Return the floors, the exposed ones first."""
    sharing = find_sharing(page_data.facts, application.claims)
    volumes: _Volumes = {
        (claim.namespace, claim.name): _draw_volume(page_data, claim, is_shared=claim in sharing)
        for claim in application.claims
    }
    if not application.is_local:
        return _list_declared_floors(application, volumes)
    floors = _list_running_floors(page_data, application, volumes)
    return tuple(sorted(floors, key=lambda floor: not floor.is_open))


def _draw_volume(page_data: PageData, claim: VolumeClaim, *, is_shared: bool) -> VolumeGauge:
    name = "" if claim.named_by else if_public(claim.name)
    volume = replace(describe_volume(page_data, claim), name=name, is_shared=is_shared)
    return replace(volume, storage_class=name_class(claim)) if page_data.site.is_private else volume


def _list_declared_floors(application: Application, volumes: _Volumes) -> tuple[Floor, ...]:
    """Return one floor with the images and volumes in Git; none if it would be a frame around one box."""
    shares = describe_nfs_mounts(count_nfs_mounts(application))
    has_more = len(application.images) > 1 or application.has_address or volumes or shares
    if application.gitops or not has_more:
        return ()
    parts = _list_declared_parts(application)[:MAX_PARTS]
    for (_namespace, claim), volume in volumes.items():
        index = _find_user(claim.removeprefix(application.name), parts)
        parts[index] = replace(parts[index], volumes=(*parts[index].volumes, replace(volume, is_here=False)))
    parts[0] = replace(parts[0], volumes=parts[0].volumes + shares)
    return (Floor(tr("As Git declares it"), tuple(parts)),)


def _list_declared_parts(application: Application) -> list[Part]:
    """Return a part for each image. The first is the application itself, since its door isn't a sidecar's."""
    images = map(parse_image, application.images)
    parts = list(dict.fromkeys(Part(image.name, image.tag) for image in images))
    if len(parts) == 1 and not application.charts:
        return parts
    mains = [part for part in parts if part.name.removesuffix("-server") in application.names]
    mains += [part for part in parts if application.version and part.note == application.version]
    mains += [part for part in parts if part.name in application.name.split("-")]
    main = mains[0] if mains else Part(application.short_name, application.version)
    return [main, *(part for part in parts if part != main)]


def _find_user(claim: str, parts: list[Part]) -> int:
    """Return the index of the part that a claim is named after, else that of the application itself.

    `claim` is what follows the application's name. A store goes by several names: `-pg-1` and `-db-1` are PostgreSQL's.
    """
    words = claim.lstrip("-").split("-")
    named = [part for part in parts if plain(part.name) in words or part.name.partition("-")[0] in words]
    if named and named[0] != parts[0]:
        return parts.index(named[0])
    stores = [store for store in STORES if not set(store.words).isdisjoint(words)]
    if not stores and is_store(words[0]):
        stores = [store for store in STORES if store.role == "database"]
    images = {image for store in stores for image in store.images}
    return next((index for index, part in enumerate(parts) if part.name in images), 0)


def _list_running_floors(page_data: PageData, application: Application, volumes: _Volumes) -> Iterator[Floor]:
    """Yield each node with its workloads, exposed ones first; then the workloads without a node."""
    doors = _list_exposing_services(application)
    room = MAX_PARTS
    for name, placements in _place_workloads(page_data, application).items():
        parts = [_describe_part(page_data, placement, application.version, doors, volumes) for placement in placements]
        parts = [_shorten(part, application.name) for part in parts]
        parts.sort(key=lambda part: not part.is_open)
        is_down = name in list_nodes_down(page_data.facts)
        yield Floor(name or _label_without_node(page_data, application), _fit(parts, room), is_down)
        room = max(1, room - len(parts))


def _place_workloads(page_data: PageData, application: Application) -> dict[str, list[_Placement]]:
    """Return what stands on each floor, by the floor's name."""
    by_key = {key_of(workload): workload for workload in application.workloads}
    owners = {}
    for key in by_key:
        for pod in page_data.pods.get(key, ()):
            owners[id(pod)] = key

    floor_names = _name_floors(application.pods, list_nodes_down(page_data.facts))
    floors: dict[str, dict[Hashable, _Placement]] = {name: {} for name in (*floor_names.values(), _NO_NODE)}
    for pod in application.pods:
        floor = floors[floor_names.get(pod.node, _NO_NODE)]
        if owner := owners.get(id(pod)):
            images = tuple(image for image, _digest in pod.images)  # during an update, each version stands apart
            placement = floor.setdefault((owner, images), _Placement(by_key[owner]))
        else:
            placement = floor.setdefault(pod.name, _Placement(None))
        placement.pods.append(pod)

    placed = {owners.get(id(pod)) for pod in application.pods}
    for key, workload in by_key.items():
        if key not in placed:
            floors[_NO_NODE][key] = _Placement(workload)
    return {name: list(floor.values()) for name, floor in floors.items() if floor}


def _name_floors(pods: Iterable[Pod], down: frozenset[str]) -> dict[str, str]:
    """Return the name of each node's floor."""
    nodes = sorted({str(pod.node) for pod in pods if pod.node})
    if len(nodes) > MAX_FLOORS:
        return dict.fromkeys(nodes, count_nodes(len(nodes), len(down.intersection(nodes))))
    return {node: node for node in nodes}


def _list_exposing_services(application: Application) -> list[Service]:
    if application.zone == "inside":
        return []
    names = {service.name for service in application.exposed}
    for route in application.routes:
        names.update(backend.service for backend in route.backends)
    return [service for service in application.services if service.name in names]


def _fit(parts: list[Part], room: int) -> tuple[Part, ...]:
    if len(parts) <= room:
        return tuple(parts)
    shown = parts[: room - 1]
    return (*shown, Part(format_more(len(parts) - len(shown)), ""))


def _shorten(part: Part, application: str) -> Part:
    """Return a workload without the application's name as a prefix: `grafana`, not `kube-prometheus-stack-grafana`."""
    if len(part.name) <= MAX_NAME:
        return part
    return replace(part, name=part.name.replace(f"{application}-", ""))


def _label_without_node(page_data: PageData, application: Application) -> str:
    if isinstance(page_data.facts.pods.value, Missing):
        return tr("Pods were not read")
    if any(map(_is_waiting, application.pods)):
        return tr("Not on a node")
    if not application.pods and any(workload.ready for workload in application.workloads if "Job" not in workload.kind):
        return tr("Node not known")
    return tr("No pod now")


def _is_waiting(pod: Pod) -> bool:
    return pod.phase == "Pending" and not pod.node


def _describe_part(
    page_data: PageData, placement: _Placement, version: str, doors: list[Service], volumes: _Volumes
) -> Part:
    workload = placement.workload
    shares = describe_nfs_mounts(workload.nfs_mounts) if workload else ()
    notes = [_describe_version(page_data, placement, version)]
    if len(placement.pods) > 1:
        notes.append(trn("{count} pod", "{count} pods", len(placement.pods)))
    if workload:
        notes.append(workload.schedule)
    claims: list[tuple[str, str]] = []
    for pod in placement.pods:
        claims.extend((pod.namespace, name) for name in pod.claims)
    return Part(
        name=placement.name,
        note=join_known(*notes),
        state=_describe_failure(page_data, placement.pods),
        is_open=workload is not None and any(selects(service, workload) for service in doors),
        volumes=tuple(volumes[claim] for claim in dict.fromkeys(claims) if claim in volumes) + shares,
    )


def _describe_version(page_data: PageData, placement: _Placement, version: str) -> str:
    """Return the tag of the main image, unless it's a commit; for an operator's pod, with the software's name."""
    image = _find_main_image(placement, version)
    if COMMIT.fullmatch(image.tag):
        return ""
    if not placement.workload and (software := software_catalogue(page_data.facts).by_name.get(plain(image.name))):
        return f"{reword(software, page_data.facts).name} {image.tag}".strip()
    return image.tag and short_revision(image.tag)


def _find_main_image(placement: _Placement, version: str) -> Image:
    """Return the image with the name of the workload, else with this version: a sidecar may come first."""
    containers = placement.workload.containers if placement.workload else ()
    images = [parse_image(container.image) for container in containers]
    if placement.pods:
        in_pod = [parse_image(reference) for reference, _ in placement.pods[0].images]
        own_names = {image.name for image in images}
        images = [image for image in in_pod if image.name in own_names] or in_pod or images
    for image in images:
        if image.name and image.name in placement.name:
            return image
    with_version = [image for image in images if version and image.tag == version]
    return next(iter(with_version or images), parse_image(""))


def _describe_failure(page_data: PageData, pods: list[Pod]) -> str:
    for pod in pods:
        if pod.node in list_nodes_down(page_data.facts):
            return tr("Node down")
        if pod.reason in REASONS:
            word, _after_name = REASONS[pod.reason]
            return tr_known(word)
    return tr("Waiting for a node") if any(map(_is_waiting, pods)) else ""
