"""The software that runs in the cluster, with versions, and how it was detected."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from operator import itemgetter

from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.image import parse_image
from kubefolio.facts.merge import WORKLOAD_FIELDS, seen
from kubefolio.facts.software import Group, Software
from kubefolio.model.applications import list_with_apart
from kubefolio.model.images import JOBS
from kubefolio.model.platform import platform
from kubefolio.model.software import reword, software_catalogue
from kubefolio.model.version import SUITES
from kubefolio.support.frozen import frozen
from kubefolio.support.language import mark, tr, tr_known

GROUPS: Mapping[Group, str] = {
    "people": mark("What people use"),
    "data": mark("Data"),
    "delivery": mark("Delivery"),
    "observability": mark("Observability"),
    "security": mark("Security"),
    "platform": mark("Platform"),
}
KUBERNETES = "Kubernetes"
SYSTEM = mark("Operating system")
LAYERS = (*GROUPS.values(), KUBERNETES, SYSTEM)
"""The layers of the technology stack, in the order from top to bottom in which the page shows them."""
INPUTS = {"nodes": mark("nodes"), **dict.fromkeys(WORKLOAD_FIELDS, mark("workloads"))}
"""Fields of the FactSet used for detection → their names on the page."""


@frozen
class Recognised:
    """Software that was detected in the cluster, with its version and its layer in the technology stack."""

    name: str
    layer: str
    version: str
    """The version, from the image tag or the node's status; empty if unknown."""
    software: Software | None = None
    """The software's row in the software catalogue; None for what nodes report, such as the operating system."""


def recognise_stack(facts: FactSet) -> tuple[Recognised, ...]:
    """Return all detected software, by layer and name. Leftover CRDs don't count."""
    by_name: dict[str, Recognised] = {}
    for software in (*_from_nodes(facts), *_from_applications(facts), *_from_images(facts)):
        if software.name not in by_name or (software.version and not by_name[software.name].version):
            by_name[software.name] = software
    return tuple(sorted(by_name.values(), key=lambda software: (LAYERS.index(software.layer), software.name.lower())))


def list_unread(facts: FactSet) -> tuple[str, ...]:
    """Return the resources that detection needs and that couldn't be read, each with its first reason."""
    lines: dict[str, str] = {}
    for field, name in INPUTS.items():
        value = getattr(facts, field).value
        if isinstance(value, Missing) and value.cause != "absent":
            lines.setdefault(name, tr("{what}: {reason}", what=tr(name), reason=tr_known(value.missing)))
    return tuple(lines.values())


def _from_nodes(facts: FactSet) -> Iterator[Recognised]:
    reported = platform(facts)
    if reported.distribution:
        yield Recognised(reported.distribution.name, KUBERNETES, reported.distribution.version)
    for runtime in reported.runtimes:
        yield Recognised(runtime.name, KUBERNETES, runtime.version)
    for system in reported.systems:
        yield Recognised(system.name, SYSTEM, system.version)


def _from_images(facts: FactSet) -> Iterator[Recognised]:
    """Yield the software of each image, first from the images that are named after it, and last from jobs.

    Other images may be its helpers, and a job may run an old client, so both may have other versions.
    """
    catalogue = software_catalogue(facts)
    ranked = []
    for workload in seen(*(getattr(facts, field) for field in WORKLOAD_FIELDS)):
        for container in workload.containers:
            if software := catalogue.of_image(container.image):
                image = parse_image(container.image)
                tag = "" if software.id in SUITES else image.tag
                label = workload.tracking.version if container is workload.containers[0] else ""  # not a sidecar's
                rank = (workload.kind in JOBS, image.name != software.id)
                ranked.append((rank, _recognise(reword(software, facts), tag or label)))
    yield from (recognised for _, recognised in sorted(ranked, key=itemgetter(0)))


def _from_applications(facts: FactSet) -> Iterator[Recognised]:
    all_applications = attempt(lambda: list_with_apart(facts))
    if isinstance(all_applications, Missing):
        return
    for application in all_applications:
        if application.software and (application.workloads or application.pods) and not application.is_hidden:
            yield _recognise(application.software, application.version)


def _recognise(software: Software, version: str) -> Recognised:
    return Recognised(software.name or software.id, GROUPS[software.group], version, software)
