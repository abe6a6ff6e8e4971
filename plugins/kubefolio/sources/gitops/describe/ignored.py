"""Name the applications that would be deployed if Argo CD or Flux weren't told to ignore their manifests."""

from collections.abc import Iterable, Iterator

from kubefolio.facts.image import parse_image
from kubefolio.facts.repository import DeclaredApplication, IgnoredApplication
from kubefolio.facts.software import find_known
from kubefolio.facts.values import text


def name_ignored(
    possible: Iterable[DeclaredApplication], deployed: Iterable[DeclaredApplication]
) -> tuple[IgnoredApplication, ...]:
    """Return the applications that only `possible` has, once for each name that they may have been listed under."""
    listed = {application.name for application in deployed if application.is_application}
    ignored = set()
    for application in possible:
        if not application.is_application or application.name in listed:
            continue
        names = {application.name, *application.former_names}
        other_names = tuple(sorted({*names, *map(text, _list_software(application))}))
        for name in names - listed:
            ignored.add(IgnoredApplication(application.runs_in or application.namespace, name, other_names))
    return tuple(sorted(ignored))


def _list_software(application: DeclaredApplication) -> Iterator[str]:
    """Yield the names of an application's images and charts, and the IDs of the software that they stand for."""
    images = (parse_image(image).name for image in application.images)
    for name in (*images, *(chart.name for chart in application.charts), *application.remote_software):
        yield name
        if software := find_known(name):
            yield software.id
