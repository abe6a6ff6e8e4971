"""What's known of an application's objects beyond its rows in the reference lists."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator

from kubefolio.core.language import tr
from kubefolio.facts.delivery import RUNNING_KINDS
from kubefolio.facts.reference import ImageName
from kubefolio.model.applications import Application
from kubefolio.rendering.pages.application.storage import name_claim
from kubefolio.rendering.pages.base import World
from kubefolio.rendering.pages.parts import Detail, name_first
from kubefolio.rendering.pages.search_terms import list_served_hosts
from kubefolio.rendering.reference.shown import open_lists

_MAX_NAMES = 8
_WITH_ROWS = (*RUNNING_KINDS, "Service", "PersistentVolumeClaim")


def list_unlisted(world: World, application: Application) -> Iterator[Detail]:
    """Yield the images and volumes without a row, as those in another cluster, and the other objects by kind."""
    lists = open_lists(world)
    lines = (line for row in lists.select("images", application) for cell in row.cells for line in cell)
    with_row = {value.text for line in lines for value in line.values if isinstance(value, ImageName)}
    yield from (Detail(tr("Image"), image) for image in application.images if image not in with_row)
    if not application.is_local:
        volumes = {row.name for row in lists.select("volumes", application)}
        for claim in application.claims:
            row_name = application.name if claim.named_by else claim.name
            if row_name not in volumes:
                yield Detail(tr("Volume"), name_claim(claim))
    if world.has_cluster and not application.is_local:
        yield from (Detail(tr("Host"), host) for host in list_served_hosts(application))
    if world.site.is_private and application.gitops:
        names = defaultdict(list)
        for child in application.gitops.objects:
            if child.kind not in _WITH_ROWS or not application.is_local:
                names[child.kind].append(child.name)
        yield from (Detail(kind, name_first(names[kind], _MAX_NAMES)) for kind in sorted(names))
