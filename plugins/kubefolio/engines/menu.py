"""What we add to the owner's menu: the cluster's section in somebody else's site, and private pages."""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Mapping
from typing import Any

from pathspec import GitIgnoreSpec

from kubefolio.authoring.menus import add_to_menu, has_menu_plugin, walk_nav
from kubefolio.pipeline.build import Build
from kubefolio.rendering.components.links import CLUSTERS
from kubefolio.rendering.pages import MENU
from kubefolio.rendering.pages.base import Document, File
from kubefolio.support.language import tr, use_language
from kubefolio.support.problems import Problem, Severity


def name_section(language: str, other_titles: Iterable[str]) -> str:
    """Return a title that the menu doesn't have yet."""
    with use_language(language):
        is_taken = tr("Cluster").lower() in map(str.lower, other_titles)
        return str(tr("Live cluster") if is_taken else tr("Cluster"))


def list_menu_pages(generated: Iterable[File], prefix: str) -> list[str]:
    """Return the paths of the section's pages, in their order."""
    pages = [file for file in generated if isinstance(file, Document)]
    shown = {page.path for page in pages if "menu" not in str(page.meta.get("hide"))}
    paths = [f"{prefix}{address}index.md" for address in (CLUSTERS, *MENU)]
    return [path for path in paths if path in shown]


def list_pages_to_add(build: Build, targets: Iterable[str]) -> list[str]:
    """Return the pages of a new section, for a menu with these paths and links, and log where those pages are.

    There are none if the menu has a generated page already. MkDocs' `not_in_nav` keeps pages out.
    """
    prefix = build.places.folder
    generated = {file.path for file in build.made if isinstance(file, Document)}
    generated -= build.links.notes.by_page.keys()  # the menu has those for the owner's notes
    named = {target if target.endswith(".md") else f"{target.strip('/')}/index.md" for target in targets}
    pages = list_menu_pages(build.made, prefix)
    if generated & named or not pages:
        return []
    wanted = _drop_unwanted(pages, build.project.config)
    if wanted:
        step = f"add 'not_in_nav: /{prefix}' to your configuration" if prefix else "list them in 'not_in_nav'"
        place = f"are at the end of the menu. To keep them out of it, {step}"
    else:
        place = "'not_in_nav' keeps them out of the menu"
    address = (wanted or pages)[0].removesuffix("index.md")
    build.report([Problem(Severity.NOTE, f"the cluster's pages begin at {address}, and {place}")])
    return wanted


def _drop_unwanted(pages: Iterable[str], config: Mapping[str, Any]) -> list[str]:
    unwanted = GitIgnoreSpec.from_lines(str(config.get("not_in_nav") or "").splitlines())
    return [path for path in pages if not unwanted.match_file(path)]


def add_private_pages(nav: Any, build: Build) -> Any:  # noqa: ANN401  # as YAML gives it
    """Return a `nav` with a section for each folder's private pages that it lacks, unless another page lists them."""
    if not (build.site.is_private and build.prose.private and nav and isinstance(nav, list)):
        return nav
    config = build.project.config
    if has_menu_plugin(config):
        return nav
    notes = build.links.notes
    listed = {posixpath.normpath(path) for _, _, path in walk_nav(nav)} | notes.paths | {*notes.by_page.values()}
    lists = tuple(filter(None, (build.profile.projects, build.profile.incidents)))
    pages = [path for path in build.prose.private - listed if not path.startswith(lists) and "/posts/" not in path]
    titles = (config.get("extra") or {}).get("nav_titles") or {}
    for path in sorted(_drop_unwanted(pages, config), key=_rank):
        if "/" in path:
            nav = add_to_menu(nav, path, titles)
    return nav


def _rank(path: str) -> str:
    """Return what sorts a folder's index before its other pages."""
    return path.removesuffix("index.md").removesuffix("README.md")
