"""What's known of an application's objects beyond its rows in the reference lists."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator

from kubefolio.facts.delivery import RUNNING_KINDS
from kubefolio.facts.kind_names import split_entry
from kubefolio.facts.reference import ImageName
from kubefolio.model.applications import Application
from kubefolio.rendering.pages.application.storage import name_claim
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.parts import Detail, name_first
from kubefolio.rendering.pages.search_terms import list_served_hosts
from kubefolio.rendering.reference.shown import ShownLists, open_lists
from kubefolio.support.language import tr

_MAX_NAMES = 8
_WITH_ROWS = (*RUNNING_KINDS, "Service", "PersistentVolumeClaim")


def list_unlisted(page_data: PageData, application: Application) -> Iterator[Detail]:
    """Yield an application's images, volumes, hosts and other objects that have no row in the reference lists."""
    lists = open_lists(page_data)
    yield from _list_images_without_row(lists, application)
    if not application.is_local:  # as when Argo CD deploys it to another cluster, whose objects aren't read
        yield from _list_volumes_without_row(lists, application)
        if page_data.has_cluster:  # from Git alone, its hosts have rows
            yield from (Detail(tr("Host"), host) for host in list_served_hosts(application))
    if page_data.site.is_private and application.gitops:
        names_by_kind = defaultdict(list)
        of_named_kinds = set(_list_named_objects(lists, application))
        for child in application.gitops.objects:
            has_row = child.kind in _WITH_ROWS and application.is_local
            if not has_row and (child.group, child.kind, child.namespace, child.name) not in of_named_kinds:
                names_by_kind[child.kind].append(child.name)
        yield from (Detail(kind, name_first(names_by_kind[kind], _MAX_NAMES)) for kind in sorted(names_by_kind))


def _list_named_objects(lists: ShownLists, application: Application) -> Iterator[tuple[str, str, str, str]]:
    """Yield API group, Kind, namespace and name of each of an application's rows in the list of a named kind."""
    for key, listing in lists.listings.items():
        if listing.named_kind:
            _, group = split_entry(key)
            for row in lists.select(key, application):
                yield group, listing.named_kind.kind, row.namespace, row.name


def _list_images_without_row(lists: ShownLists, application: Application) -> Iterator[Detail]:
    lines = (line for row in lists.select("images", application) for cell in row.cells for line in cell)
    with_row = {value.text for line in lines for value in line.values if isinstance(value, ImageName)}
    return (Detail(tr("Image"), image) for image in application.images if image not in with_row)


def _list_volumes_without_row(lists: ShownLists, application: Application) -> Iterator[Detail]:
    with_row = {row.name for row in lists.select("volumes", application)}
    for claim in application.claims:
        # If a chart or an operator names the PVC, we only guess that name, so the row has the application's name.
        row_name = application.name if claim.named_by else claim.name
        if row_name not in with_row:
            yield Detail(tr("Volume"), name_claim(claim))
