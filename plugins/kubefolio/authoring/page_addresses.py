"""Make room for the owner's pages, and lead from regrouped applications to their successors."""

import posixpath
import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, get_args

from markupsafe import Markup

from kubefolio.facts.fleet import Fleet
from kubefolio.model.reference import LISTINGS
from kubefolio.rendering.components.links import METRICS, PageName, Places, relative
from kubefolio.rendering.pages.base import File
from kubefolio.support.page_text import blank_code

_LINK = re.compile(r"(?P<start>\]\(|\]: )(?P<path>[\w./-]+/index\.md)(?:#[\w-]*)?")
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
    """Return the page that replaces a regrouped application's: its only successor, or else their folder's index."""
    return paths[0] if len(paths) == 1 else f"{posixpath.commonpath(paths)}/index.md"


def _list_rivals(address: str) -> tuple[str, ...]:
    """Return the files that would be published at an address."""
    return (f"{address}index.md", f"{address}README.md", f"{address.removesuffix('/')}.md", f"{address}index.html")


def give_way_to_own_metrics(places: Places, clusters: Fleet, is_owners: Callable[[str], object]) -> Places:
    """Return the places without the generated Metrics page if the owner has a file at its address.

    `is_owners` says whether a path in docs/ is the owner's. The page stays if it's the only generated one.
    """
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


def _find_present_path(path: str, docs: Path, moved: Moved) -> str:
    """Return the successor of a generated page; any other path, and a page of the owner's, stays."""
    return _choose_successor(moved[path]) if path in moved and not (docs / path).exists() else path


def follow_moves_in_nav(nav: Any, docs: Path, moved: Moved) -> Any:  # noqa: ANN401  # as YAML gives it
    """Return a navigation with each old page replaced, or left out if its successor is listed already."""
    listed = set(_list_paths(nav))

    def follow(entry: object) -> object:
        """Return an entry with its old pages replaced; None if nothing is left of it."""
        if entry and isinstance(entry, list):
            return [item for item in map(follow, entry) if item] or None
        if isinstance(entry, dict):
            items = {title: follow(item) for title, item in entry.items()}
            return items if items == entry or all(items.values()) else None
        if not isinstance(entry, str):
            return entry
        path = _find_present_path(entry, docs, moved)
        if path != entry and path in listed:
            return None
        listed.add(path)
        return path

    return follow(nav)


def _list_paths(entry: object) -> Iterator[object]:
    """Yield the target of each entry in a navigation, at any depth."""
    if isinstance(entry, dict):
        yield from _list_paths(list(entry.values()))
    elif isinstance(entry, list):
        for item in entry:
            yield from _list_paths(item)
    else:
        yield entry


def follow_moves_in_links(markdown: str, page: str, docs: Path, moved: Moved) -> str:
    """Return the Markdown of the page at this path in `docs`, with its links to old pages replaced."""
    folder = posixpath.dirname(page)

    def follow(link: re.Match[str]) -> str:
        """Return a link that leads to the successor if its page has moved. A link in code stays."""
        path = posixpath.normpath(posixpath.join(folder, link["path"]))
        if path not in moved or blank_code(markdown)[link.start()] == " ":
            return link[0]
        successor = _find_present_path(path, docs, moved)
        return link[0] if successor == path else link["start"] + relative(folder, successor)

    return _LINK.sub(follow, markdown)


def redirect_moved(moved: Moved, paths: Collection[str]) -> Iterator[File]:
    """Yield a redirect from each regrouped application's old address to its successor.

    `paths` has the site's files. There's no redirect if they lack the successor, or if one has the old address.
    """
    for old_page, successors in moved.items():
        new_page = _choose_successor(successors)
        source = old_page.removesuffix("index.md")
        target = new_page.removesuffix("index.md")
        if new_page in paths and not any(rival in paths for rival in _list_rivals(source)):
            yield File(f"{source}index.html", str(_REDIRECT.format(link=relative(source, target))))
