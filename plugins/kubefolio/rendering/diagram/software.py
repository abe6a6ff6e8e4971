"""The well-known software that the stack shows, and which of it runs."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import replace

from kubefolio.facts.base import need
from kubefolio.facts.image import parse_image
from kubefolio.facts.merge import WORKLOAD_FIELDS, seen
from kubefolio.facts.software import Software, find_known
from kubefolio.facts.workloads import Workload
from kubefolio.model.applications import Application
from kubefolio.model.layers import GATEWAY, PLATFORM_LAYERS, TUNNEL
from kubefolio.model.software import reword, software_catalogue
from kubefolio.privacy.aliases import is_hidden
from kubefolio.rendering.diagram.text import Box
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.parts import format_more
from kubefolio.support.language import mark, tr_known
from kubefolio.support.versions import shorten_version

CLOUDFLARE = "Cloudflare Tunnel"
_MAX_IN_LAYER = 10


def find_software(page_data: PageData) -> dict[str, Box]:
    """Return a box for each software that runs, by its ID; without a cluster, for each that Git declares."""
    sightings = defaultdict[Software, list[tuple[Application | None, str]]](list)
    for software, application, version in _list_sightings(page_data):
        sightings[software].append((application, version))
    boxes = {}
    for software, places in sightings.items():
        own = [(application, version) for application, version in places if _is_main(software, application)]
        applications, versions = zip(*(own or places), strict=True)
        boxes[software.id] = Box(
            (name_software(software),),
            icon=software.icon,
            version=shorten_version(*versions),
            application=applications[0],
        )
    return boxes


def list_platform(running: Mapping[str, Box], ways_in: list[Box]) -> Iterator[Box]:
    """Yield the boxes of all layers, except tunnels and gateways that are already drawn in a way in."""
    drawn = {box.texts[0] for box in ways_in}
    for layer, purposes in PLATFORM_LAYERS.items():
        boxes = []
        for purpose, ids in purposes.items():
            for software_id in filter(running.__contains__, ids.split()):
                (name,) = running[software_id].lines
                is_ambient = software_id == "istio" and "ztunnel" in running
                lines = (name, tr_known(mark("Ambient service mesh") if is_ambient else purpose))
                if purpose not in (TUNNEL, GATEWAY) or name not in drawn:
                    boxes.append(replace(running[software_id], lines=lines, layer=tr_known(layer)))
        if len(boxes) > _MAX_IN_LAYER:
            rest = boxes[_MAX_IN_LAYER - 1 :]
            boxes[_MAX_IN_LAYER - 1 :] = [Box((format_more(len(rest)),), layer=tr_known(layer))]
        yield from boxes


def name_software(software: Software) -> str:
    """Return what a diagram calls a platform component."""
    return CLOUDFLARE if software.id == "cloudflared" else software.name or software.id


def _list_sightings(page_data: PageData) -> Iterator[tuple[Software, Application | None, str]]:
    """Yield software with its application and version. That of hidden applications is left out."""
    owners: dict[int, Application] = {}
    for application in need(page_data.all_applications):
        owners |= dict.fromkeys(map(id, application.workloads), application)
    catalogue = software_catalogue(page_data.facts)
    for application in need(page_data.applications):
        runs = any(map(_is_running, application.workloads)) or not page_data.has_cluster
        is_bundle = application.workloads and application.software and application.software.id.endswith("stack")
        if runs and application.software and not is_bundle:  # a bundle's images say what it's made of
            yield application.software, application, application.version
    if not page_data.has_cluster:  # else its workloads show it
        yield from ((controller, None, "") for controller in _list_controllers(page_data))
        yield from _list_further_charts(page_data)
    for workload in seen(*(getattr(page_data.facts, field) for field in WORKLOAD_FIELDS)):
        owner = owners.get(id(workload))
        if owner in page_data.hidden or is_hidden(workload.name, workload.namespace) or not _is_running(workload):
            continue
        for container in workload.containers:
            software = catalogue.of_image(container.image)
            software = software and reword(software, page_data.facts)
            if software and not _is_main(software, owner):
                yield software, owner, parse_image(container.image).tag


def _list_further_charts(page_data: PageData) -> Iterator[tuple[Software, Application, str]]:
    """Yield the other software that applications install by chart, like Sealed Secrets in a chart of several tools."""
    catalogue = software_catalogue(page_data.facts)
    for application in need(page_data.applications):
        for chart in application.charts:
            software = catalogue.of_remote_chart(chart)
            software = software and reword(software, page_data.facts)
            if software and not _is_main(software, application):
                yield software, application, ""


def _list_controllers(page_data: PageData) -> Iterator[Software]:
    """Yield Argo CD or Flux if it deploys the repository, since it's often installed by hand."""
    for repository in seen(page_data.facts.repository):
        for controller in filter(None, map(find_known, repository.controllers)):
            yield reword(controller, page_data.facts)


def _is_main(software: Software, application: Application | None) -> bool:
    return application is not None and application.software == software


def _is_running(workload: Workload) -> bool:
    if workload.kind == "CronJob":
        return workload.suspended is not True
    return workload.kind != "Job" and workload.desired > 0
