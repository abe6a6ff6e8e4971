"""Turn links to unpublished files into text: visitors would read the path, and find nothing there."""

import posixpath
import re
from collections.abc import Collection
from urllib.parse import unquote, urlsplit

from kubefolio.authoring.links import is_below, resolve_link, rewrite_html_links, rewrite_links
from kubefolio.authoring.page_files import PAGE_SUFFIXES

_DIAGRAM_LINK = re.compile(
    r'^(?P<margin>(?:[ \t]*>)*)[ \t]*(?:click|link) +\S+ +(?:href +)?"(?P<target>[^"#\n]+).*', re.MULTILINE
)
"""A line of Mermaid that makes a box a link."""


def unlink_drafts(markdown: str, path: str, unpublished: Collection[str], site_url: str = "") -> str:
    """Return the text of the page at a path in docs/, without its links to the unpublished paths and addresses."""
    unquoted = unquote(markdown)
    if not any(posixpath.basename(each.rstrip("/*")) in unquoted for each in unpublished):
        return markdown
    site_url = f"{site_url.rstrip('/')}/"
    is_index = posixpath.basename(path) in ("index.md", "README.md")

    def keep_published(target: str) -> str | None:
        """Return a link's target unchanged, or None if any way to read it leads to something unpublished."""
        paths = [resolve_link(target, posixpath.dirname(path))]
        roots = (site_url, urlsplit(site_url).path)
        paths += [resolve_link(target.removeprefix(root), "") for root in roots if target.startswith(root)]
        # A guess only counts if it's unpublished itself, and not for being below an unpublished folder.
        guesses = [f"*/{unquote(target)}"]  # some plugins find a file by its name alone
        if not (is_index or target.endswith(PAGE_SUFFIXES)):  # a browser starts from the page's address
            from_address = resolve_link(target, posixpath.splitext(path)[0])
            if target.startswith("../"):
                paths.append(from_address)
            else:
                guesses.append(from_address)
        is_unpublished = any(each in unpublished for each in (*paths, *guesses))
        return None if is_unpublished or any(is_below(each, unpublished) for each in paths) else target

    markdown = _DIAGRAM_LINK.sub(lambda link: link[0] if keep_published(link["target"]) else link["margin"], markdown)
    return rewrite_html_links(rewrite_links(markdown, keep_published), keep_published)
