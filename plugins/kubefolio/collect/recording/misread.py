"""Keep what an earlier release misread out of the history's changes: to correct it is no removal and no upgrade."""

from collections.abc import Iterator

from kubefolio.facts.image import parse_image
from kubefolio.facts.past.history import State, Values, find_counterpart
from kubefolio.facts.repository import UNREAD_BASE
from kubefolio.model.applications import Application, list_copies
from kubefolio.model.ignored import list_ignored
from kubefolio.rendering.pages.base import PageData

COUNTING: Values = {"ignored": "left out", "versions": "own"}
"""Marks the states that have neither mistake."""
_IGNORED = "ignored"
_OTHER_VERSION = "other version"


def list_misread(page_data: PageData, last: State) -> Values:
    """Return a pair for `State.regrouped`, like `wiki (wiki)`, for each application that an earlier release misread.

    An application that the owner has begun to ignore since is really gone. The pairs stay in later states, because
    the lines of one day are joined.
    """
    ignored = [application.name for application in list_ignored(page_data.facts)]
    if last.counting:
        names = (*ignored, *(application.name for application in page_data.application_pages))
        recorded = last.regrouped or {}
        pairs = (pair for pair in map(_pair, names) if recorded.get(pair) in (_IGNORED, _OTHER_VERSION))
        return {pair: recorded[pair] for pair in pairs}
    misread: Values = {_pair(name): _IGNORED for name in ignored if find_counterpart(name, last)}
    for application, suffix in list_copies(page_data.application_pages):
        if any(_may_be_of_another(version, application) for version in _list_recorded(application, suffix, last)):
            misread[_pair(application.name)] = _OTHER_VERSION
    return misread


def _pair(name: str) -> str:
    return f"{name} ({name})"


def _list_recorded(application: Application, suffix: str, last: State) -> Iterator[str]:
    """Yield the versions that the last state has under an application's name, or its software's."""
    names = [application.name, application.software.name] if application.software else [application.name]
    for name in names:
        if version := (last.versions or {}).get(f"{name}{suffix}"):
            yield str(version)


def _may_be_of_another(version: str, application: Application) -> bool:
    """Return whether a version that an application no longer has may be that of a helper or a neighbouring project."""
    if not application.version or version == application.version:
        return False
    tags = {parse_image(image).tag for image in application.images}
    labels = {workload.tracking.version for workload in application.workloads}
    if version in tags | labels:
        return True
    # The facts don't have the releases of remote bases.
    unread = application.declared.application.unknown if application.declared else ()
    bases = sum(reason.startswith(UNREAD_BASE) for reason in unread)
    return bases > 1 or (bases == 1 and bool(application.charts or application.images))
