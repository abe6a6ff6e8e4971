"""Lead from pages of 0.1.0 and of regrouped applications to their successors: in `nav`, in links, and for visitors."""

import posixpath
import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, get_args

from markupsafe import Markup

from kubefolio.compat.notice import notify_renamed
from kubefolio.core.page_text import blank_code
from kubefolio.facts.fleet import Cluster, Fleet
from kubefolio.facts.merge import APPLICATION_FIELDS, seen
from kubefolio.measures.standard.rules import KNOWN
from kubefolio.model.reference import LISTINGS
from kubefolio.rendering.components.links import METRICS, PageName, Places, relative
from kubefolio.rendering.pages.base import File

MOVED_PAGES = {
    "metrics/": "reliability/",  # only in a site without our Metrics page
    "nodes/": "architecture/",
    "storage/": "architecture/",
    "break-glass/": "architecture/",
    "security/": "checks/",
    "scorecard/": "checks/",
    **{f"scorecard/{rule}/": "checks/" for rule in KNOWN},
}
_METRICS_ANCHORS = ("", "metrics", "cluster", "applications", "nodes", "volumes", "traffic", "more")
"""Other anchors of that page were about uptime."""
_PAGE = re.compile(r"(?P<root>(?:clusters/[^/]+/)?)(?P<address>.+/)index\.md")
_LINK = re.compile(r"(?P<start>\]\(|\]: )(?P<path>[\w./-]+/index\.md)(?:#(?P<anchor>[\w-]*))?")
_REDIRECT = Markup("""<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="robots" content="noindex">
<meta http-equiv="refresh" content="0; url={link}">
<title>This page has moved</title>
</head>
<body><main><h1><a href="{link}">This page has moved</a></h1></main></body>
</html>
""")


Moved = Mapping[str, Sequence[str]]
"""The paths of its successors, by the path of an application's page that's gone."""


def _choose_successor(paths: Sequence[str]) -> str:
    """Return the only page, else the list that has them all."""
    return paths[0] if len(paths) == 1 else f"{posixpath.commonpath(paths)}/index.md"


def _list_rivals(address: str) -> tuple[str, ...]:
    """Return the files that would be published at an address."""
    return (f"{address}index.md", f"{address}README.md", f"{address.removesuffix('/')}.md", f"{address}index.html")


def give_way_to_own_metrics(places: Places, clusters: Fleet, is_owners: Callable[[str], object]) -> Places:
    """Return the places without the Metrics page if the owner has a file at its address, which used to be free."""
    roots = [f"clusters/{cluster.name}/" if cluster.name else "" for cluster in clusters]
    if not any(is_owners(path) for root in roots for path in _list_rivals(f"{places.folder}{root}{METRICS}")):
        return places
    others = tuple(page for page in places.only or get_args(PageName) if page != "metrics")
    return replace(places, only=others or places.only)


def give_way_to_own_lists(places: Places, clusters: Fleet, is_owners: Callable[[str], object]) -> Places:
    """Return the places with the reference lists in a folder where none has the address of a file of the owner's.

    The first such folder after `applications/lists/` is `applications/lists-live/`.
    """
    roots = [f"clusters/{cluster.name}/" if cluster.name else "" for cluster in clusters]
    addresses = [f"{places.folder}{root}{places.lists}{key}/" for root in roots for key in LISTINGS]
    if not any(is_owners(path) for address in addresses for path in _list_rivals(address)):
        return places
    return give_way_to_own_lists(replace(places, lists=f"{places.lists.removesuffix('/')}-live/"), clusters, is_owners)


def _upgrade_path(path: str, docs: Path, moved: Moved | None, *, has_metrics: bool) -> str:
    """Return the successor of a generated page; any other path, and a page of the owner's, stays."""
    if moved and path in moved and not (docs / path).exists():
        return _choose_successor(moved[path])
    page = _PAGE.fullmatch(path)
    if not page or page["address"] not in MOVED_PAGES or (docs / path).exists():
        return path
    if page["address"] == METRICS and has_metrics:
        rivals = _list_rivals(f"{page['root']}{METRICS}")
        if not any((docs / rival).exists() for rival in rivals):
            return path
    successor = f"{page['root']}{MOVED_PAGES[page['address']]}index.md"
    notify_renamed(f"the page {path}", successor)
    return successor


def upgrade_nav(nav: Any, docs: Path, moved: Moved | None = None, *, has_metrics: bool = True) -> Any:  # noqa: ANN401  # as YAML gives it
    """Return a navigation with each old page replaced, or left out if its successor is listed already."""
    listed = set(_list_paths(nav))

    def upgrade(entry: object) -> object:
        """Return None for an entry of which nothing is left."""
        if entry and isinstance(entry, list):
            return [item for item in map(upgrade, entry) if item] or None
        if isinstance(entry, dict):
            items = {title: upgrade(item) for title, item in entry.items()}
            return items if items == entry or all(items.values()) else None
        if not isinstance(entry, str):
            return entry
        path = _upgrade_path(entry, docs, moved, has_metrics=has_metrics)
        if path != entry and path in listed:
            return None
        listed.add(path)
        return path

    return upgrade(nav)


def _list_paths(entry: object) -> Iterator[object]:
    if isinstance(entry, dict):
        yield from _list_paths(list(entry.values()))
    elif isinstance(entry, list):
        for item in entry:
            yield from _list_paths(item)
    else:
        yield entry


def upgrade_links(markdown: str, page: str, docs: Path, moved: Moved | None = None, *, has_metrics: bool = True) -> str:
    """Return the Markdown of the page at this path in `docs`, with its links to old pages replaced."""
    folder = posixpath.dirname(page)

    def upgrade(link: re.Match[str]) -> str:
        path = posixpath.normpath(posixpath.join(folder, link["path"]))
        page = _PAGE.fullmatch(path)
        is_old = path in (moved or ()) or (page and page["address"] in MOVED_PAGES)
        if not is_old or blank_code(markdown)[link.start()] == " ":
            return link[0]
        has_anchor = (link["anchor"] or "") in _METRICS_ANCHORS
        successor = _upgrade_path(path, docs, moved, has_metrics=has_metrics and has_anchor)
        return link[0] if successor == path else link["start"] + relative(folder, successor)

    return _LINK.sub(upgrade, markdown)


def build_redirects(clusters: Fleet, paths: Collection[str], prefix: str = "") -> Iterator[File]:
    """Yield a redirect at each old address that's free; `paths` are the site's pages, generated or written."""
    for cluster in clusters:
        root = f"clusters/{cluster.name}/" if cluster.name else ""
        successors = MOVED_PAGES | _list_parents(cluster)
        if f"{prefix}{root}{METRICS}index.md" in paths:
            successors[METRICS] = METRICS
        for old, new in successors.items():
            yield from _redirect(f"{root}{old}", f"{prefix}{root}{new}", paths)


def redirect_moved(moved: Moved, paths: Collection[str]) -> Iterator[File]:
    """Yield a redirect at the old address of each regrouped application, if that's free."""
    for old, successors in moved.items():
        yield from _redirect(
            old.removesuffix("index.md"), _choose_successor(successors).removesuffix("index.md"), paths
        )


def _redirect(source: str, target: str, paths: Collection[str]) -> Iterator[File]:
    if f"{target}index.md" in paths and not any(rival in paths for rival in _list_rivals(source)):
        yield File(f"{source}index.html", str(_REDIRECT.format(link=relative(source, target))))


def _list_parents(cluster: Cluster) -> dict[str, str]:
    """Return the pages that each app-of-apps had; the Delivery page shows them now."""
    applications = seen(*(getattr(cluster.facts, field) for field in APPLICATION_FIELDS))
    names = [application.name for application in applications if application.is_parent]
    return {f"applications/{name}/": "delivery/" for name in names if re.fullmatch(r"(?!hidden-)[a-z0-9-]+", name)}
