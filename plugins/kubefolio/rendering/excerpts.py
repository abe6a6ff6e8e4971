"""Keep the links of a post working where Material's blog shows its beginning, in a list at another address."""

from __future__ import annotations

import posixpath
import re
from typing import Any
from urllib.parse import unquote
from xml.etree.ElementTree import Element

from markdown.treeprocessors import Treeprocessor

from kubefolio.rendering.components.masking import unmask
from kubefolio.rendering.own_words import move_attribute, move_links


class ExcerptLinks(Treeprocessor):
    """Rewrites the links that MkDocs leaves alone: those in HTML, as macros write it, and those to no source file."""

    def run(self, root: Element) -> None:
        """Change the links, if the page is an excerpt."""
        if "excerpt" not in self.md.treeprocessors or "relpath" not in self.md.treeprocessors:
            return
        excerpt: Any = self.md.treeprocessors["excerpt"]
        folders = (posixpath.dirname(excerpt.page.url), posixpath.dirname(excerpt.base.url))
        for element in root.iter():
            for name, value in element.items():
                moved = move_attribute(name, value, *folders)
                if moved != value and not (element.tag in ("a", "img") and self._is_source_file(unmask(value))):
                    element.set(name, moved)
        blocks = self.md.htmlStash.rawHtmlBlocks
        blocks[:] = (move_links(block, *folders) if isinstance(block, str) else block for block in blocks)

    def _is_source_file(self, url: str) -> bool:
        links: Any = self.md.treeprocessors["relpath"]
        path = posixpath.join(posixpath.dirname(links.file.src_uri), unquote(re.split("[?#]", url)[0]))
        return links.files.get_file_from_path(posixpath.normpath(path)) is not None
