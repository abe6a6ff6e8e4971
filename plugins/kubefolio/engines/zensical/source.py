"""The owner's pages, with the order and the addresses that MkDocs gives them."""

from __future__ import annotations

import posixpath
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from babel.dates import format_date
from pymdownx.slugs import slugify  # type: ignore[import-untyped]

from kubefolio.pipeline.own_pages.stories import POSTS
from kubefolio.pipeline.own_pages.written import find_post_day, read_title, read_written, split_front
from kubefolio.rendering.markdown_extension import folder_of

_BLOG_DEFAULTS = {
    "post_url_format": "{date}/{slug}",
    "post_url_date_format": "yyyy/MM/dd",
    "post_url_max_categories": 1,
    "post_slugify_separator": "-",
    "categories_slugify_separator": "-",
}


@dataclass
class Source:
    """A file of the site, with the attributes that `SiteFile` needs."""

    src_uri: str
    url: str
    content_string: str = ""
    abs_src_path: str | None = None
    is_translated: bool = False


def read_pages(
    docs: Path,
    language: str,
    languages: Collection[str],
    blog: Mapping[str, Any] | None = None,
    unpublished: Collection[str] = (),
) -> dict[str, Source]:
    """Return the pages of one of the site's languages by path: `about.es.md` replaces `about.md` in `es`."""
    pages = {}
    for file in sorted(docs.rglob("[!.]*.md"), key=_order):
        path = file.relative_to(docs).as_posix()
        name, _, code = path.removesuffix(".md").rpartition(".")
        is_translated = bool(name) and code in languages
        if path in unpublished or (is_translated and code != language):
            continue
        if is_translated:
            path = f"{name}.md"
        text = read_written(file)
        pages[path] = Source(path, find_address(path, text, blog), text, str(file), is_translated)
    return pages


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


def _order(file: Path) -> tuple[object, ...]:
    """Return a sort key: a folder's index, its other files, then its folders; and translations after all others."""
    has_language = len(file.suffixes) > 1
    return has_language, file.parent.parts, file.name != "index.md", file.name
