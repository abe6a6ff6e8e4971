"""The addresses that MkDocs and its blog give the owner's pages."""

import posixpath
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Any, get_args

from babel.dates import format_date
from pymdownx.slugs import slugify  # type: ignore[import-untyped]

from kubefolio.authoring.page_files import read_leniently
from kubefolio.authoring.stories import POSTS
from kubefolio.authoring.written import find_post_day, read_title, split_front
from kubefolio.config.project import Project
from kubefolio.rendering.components.links import CLUSTERS, PageName
from kubefolio.rendering.markdown_extension import folder_of

_BLOG_DEFAULTS = {
    "post_url_format": "{date}/{slug}",
    "post_url_date_format": "yyyy/MM/dd",
    "post_url_max_categories": 1,
    "post_slugify_separator": "-",
    "categories_slugify_separator": "-",
}


def find_address(path: str, text: str = "", blog: Mapping[str, Any] | None = None) -> str:
    """Return the URL of a page; a post's comes from its text, and from the options of the `blog` plugin."""
    front = split_front(text)[0] if path.startswith(POSTS) else {}
    if day := find_post_day(front):
        options = {**_BLOG_DEFAULTS, **(blog or {})}
        to_slug = slugify(case="lower")
        categories = list(front.get("categories") or ())[: options["post_url_max_categories"]]
        address = options["post_url_format"].format(
            categories="/".join(to_slug(str(name), options["categories_slugify_separator"]) for name in categories),
            date=format_date(day, options["post_url_date_format"], locale="en"),
            file=Path(path).stem,
            slug=front.get("slug") or to_slug(read_title(text, path), options["post_slugify_separator"]),
        )
        return f"{posixpath.normpath(f'blog/{address}')}/"
    return folder_of(path) if path.endswith("index.md") else f"{path.removesuffix('.md')}/"


def list_main_pages(prefix: str, clusters: Collection[str]) -> list[str]:
    """Return the paths of the generated pages that a site with these clusters can have, without applications'."""
    roots = [f"{prefix}{CLUSTERS}{name}/" for name in clusters] or [prefix]
    return [f"{root}{page}/index.md" for root in roots for page in get_args(PageName)]


def list_post_addresses(project: Project, paths: Collection[str]) -> set[str]:
    """Return the addresses of the posts among some files in docs/, without the last slash."""
    posts = [path for path in paths if path.startswith(POSTS) and path.endswith(".md")]
    if not posts:
        return set()
    blog = project.options_of("blog") or project.options_of("material/blog")
    return {find_address(path, read_leniently(project.docs / path), blog).rstrip("/") for path in posts}
