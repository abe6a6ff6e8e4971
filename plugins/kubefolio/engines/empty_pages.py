"""Pages with nothing to show yet. They keep their address, but are in no menu."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any

from kubefolio.authoring.menus import prune_menu
from kubefolio.authoring.stories import POSTS, SiteFile
from kubefolio.authoring.written import split_front
from kubefolio.pipeline.build import Build
from kubefolio.rendering.pages.base import Document
from kubefolio.rendering.portfolio.written import is_blank

_BLOG = f"{POSTS.partition('/')[0]}/"
EMPTY_META = {"is_empty": True, "search": {"exclude": True}}
"""Front matter that keeps a page out of the sitemap and the search."""


def find_empty_pages(build: Build, written: Sequence[SiteFile]) -> frozenset[str]:
    """Return the paths of generated pages without data, of a blank CV, and of lists without entries.

    The owner's own preview leads to the blank CV and to drafts of posts, since they're left to write.
    """
    documents = (file for file in build.made if isinstance(file, Document))
    empty = {document.path for document in documents if "menu" in str(document.meta.get("hide"))}
    if build.is_guest:  # the owner's own pages aren't ours to judge
        return frozenset(empty)
    profile = build.profile
    blocks = {} if build.shows_todos else {profile.cv: ""}
    if not build.portfolio.projects:
        blocks[f"{profile.projects}index.md"] = "projects"
    if not build.portfolio.incidents:
        blocks[f"{profile.incidents}index.md"] = "incidents"
    if not any(_is_post(page, counts_drafts=build.shows_todos) for page in written):
        blocks[f"{_BLOG}index.md"] = ""
    for page in written:
        if page.src_uri in blocks and is_blank(split_front(page.content_string)[1], blocks[page.src_uri]):
            empty.add(page.src_uri)
    return frozenset(empty)


def _is_post(page: SiteFile, *, counts_drafts: bool) -> bool:
    is_in_blog = page.src_uri.startswith(_BLOG) or "posts" in page.src_uri.split("/")
    if not is_in_blog or page.src_uri == f"{_BLOG}index.md":
        return False
    return counts_drafts or not split_front(page.content_string)[0].get("draft")


def prune_nav(nav: Any, paths: Collection[str]) -> Any:  # noqa: ANN401  # as YAML gives it
    """Return a navigation without some pages, and without the sections that have nothing else."""
    return prune_menu(nav, paths) or (nav and ["index.md"])  # engines would replace an empty one by all pages
