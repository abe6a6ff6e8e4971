"""Remove the comments from the pages of a built site, when no plugin needs them any more."""

import re
from pathlib import Path

from kubefolio.authoring.page_files import without_language
from kubefolio.privacy.decoding import list_pages
from kubefolio.rendering.comments import remove_from_html
from kubefolio.support.files import read_if_there

_BODY = re.compile(r"<body[\s>]")
"""What's above it has none of a page's Markdown, but may have a comment by which a service verifies the site."""


def remove_comments(built: Path, docs: Path) -> None:
    """Remove the comments from each page's body. An HTML file in docs/ is published as it is."""
    for path in list_pages(built):
        data = read_if_there(built / path) or b""
        if b"<!--" not in data or (docs / path).is_file() or (docs / without_language(path)).is_file():
            continue
        page = data.decode("utf-8", "surrogateescape")
        body_start = _BODY.search(page)
        head = page[: body_start.start()] if body_start else ""
        cleaned = head + remove_from_html(page.removeprefix(head))
        if cleaned != page:
            (built / path).write_bytes(cleaned.encode("utf-8", "surrogateescape"))
