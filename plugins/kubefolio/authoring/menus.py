"""Change the pages in menus: `nav`, and the files of awesome-nav, awesome-pages and literate-nav."""

import posixpath
import re
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

import yaml

from kubefolio.authoring.links import is_below
from kubefolio.authoring.page_files import list_docs, read_leniently
from kubefolio.config.mkdocs_yml import list_plugins
from kubefolio.support.front_matter import name_after_file

_MENU_FILES = {
    "awesome-nav": ("filename", ".nav.yml"),
    "awesome-pages": ("filename", ".pages"),
    "literate-nav": ("nav_file", "SUMMARY.md"),
}
"""A plugin → the option that names its files, and its default."""
_ITEM = re.compile(r"(?P<bullet>(?P<indent>\s*)(?:[-*+]|\d+\.)\s+)(?:\[(?P<title>.*)\]\((?P<link>.*)\)|(?P<text>.*))")


def prune_menu(entry: object, paths: Collection[str], folder: str = "") -> Any:  # noqa: ANN401  # as YAML gives it
    """Return a menu entry without the pages in `paths`, and without the sections that this leaves empty.

    The entry is a list, a mapping by title, or a path relative to `folder`. A path that goes becomes None.
    """
    if isinstance(entry, list):
        return [kept for item in entry if (kept := prune_menu(item, paths, folder))]
    if isinstance(entry, dict):
        return {title: kept for title, item in entry.items() if (kept := prune_menu(item, paths, folder))}
    target = re.split("[#*]", str(entry))[0]  # without an anchor or a wildcard
    path = posixpath.normpath(posixpath.join(folder, target)).lstrip("/")
    return None if path in paths or f"{path}/" in paths or is_below(path, paths) else entry


def prune_menu_files(docs: Path, config: Mapping[str, Any], paths: Collection[str]) -> Iterator[tuple[str, str]]:
    """Yield path and new text of each menu plugin's file in docs/, without its entries for the pages in `paths`."""
    plugins = list_plugins(config)
    names = [(plugins[name] or {}).get(*option) for name, option in _MENU_FILES.items() if name in plugins]
    for path in list_docs(docs) if names and paths else ():
        folder, name = posixpath.split(path)
        if name not in names or path in paths:
            continue
        text = read_leniently(docs / path)
        if name.endswith(".md"):
            yield path, _prune_list(text, paths, folder)
            continue
        with suppress(yaml.YAMLError):  # the plugin reports it
            options = yaml.safe_load(text)
            if isinstance(options, dict) and "nav" in options:
                options["nav"] = prune_menu(options["nav"], paths, folder)
                yield path, yaml.safe_dump(options, sort_keys=False)


def _prune_list(markdown: str, paths: Collection[str], folder: str) -> str:
    """Return literate-nav's Markdown menu for a folder, without the pages in `paths` and without empty sections.

    It's read from the end, so that it's known at each section whether any of its children stayed.
    """
    kept = []
    depth_below = 0  # the indent of the nearest item below that stayed
    for line in reversed(markdown.split("\n")):
        item = _ITEM.match(line)
        if not item:
            kept.append(line)
            continue
        target = item["link"] or item["text"] or ""
        if (item["link"] or "*" in target) and prune_menu(target, paths, folder):
            kept.append(line)
        elif depth_below > len(item["indent"]):  # a section with children stays, without a link
            kept.append(item["bullet"] + (item["title"] or target))
        else:
            continue
        depth_below = len(item["indent"])
    return "\n".join(reversed(kept))


def has_menu_plugin(config: Mapping[str, Any]) -> bool:
    """Return whether a plugin makes the menu, or completes `nav`."""
    return not _MENU_FILES.keys().isdisjoint(list_plugins(config))


def add_to_menu(nav: list[Any], path: str, titles: Mapping[str, str], above: str = "") -> list[Any]:
    """Return a menu with one more page, in the section of the page's folder, which is added if there's none.

    `titles` translates the title of a new section. `above` is the folder that `nav` is the menu of, as it recurses.
    """
    name, is_deeper, _ = path.removeprefix(above).partition("/")
    if not is_deeper:
        return [*nav, path]
    folder = f"{above}{name}/"
    title = name_after_file(name)
    title = titles.get(title, title)
    for index, entry in enumerate(nav):
        targets = [target for _, _, target in walk_nav([entry])]
        if targets and all(target.startswith(folder) for target in targets):
            own_title, children = next(iter(entry.items())) if isinstance(entry, dict) else (title, entry)
            if isinstance(children, list):
                section = {own_title: add_to_menu(children, path, titles, folder)}
            else:
                section = {title: add_to_menu([entry], path, titles, folder)}
            return [*nav[:index], section, *nav[index + 1 :]]
    return [*nav, {title: add_to_menu([], path, titles, folder)}]


def walk_nav(nav: object, section: str = "") -> Iterator[tuple[str, str, str]]:
    """Yield section, title and path of each page of a navigation, as YAML gives it."""
    if not isinstance(nav, list):
        return
    for item in nav:
        entries = item if isinstance(item, dict) else {"": item}
        for title, target in entries.items():
            if isinstance(target, list):
                yield from walk_nav(target, section or title)
            else:
                yield section, title, str(target)


def translate_titles(nav: object, titles: Mapping[str, str]) -> Any:  # noqa: ANN401  # as YAML gives it
    """Return a navigation with its titles translated, where `titles` has a translation."""
    if isinstance(nav, list):
        return [translate_titles(item, titles) for item in nav]
    if isinstance(nav, dict):
        return {titles.get(title, title): translate_titles(item, titles) for title, item in nav.items()}
    return nav
