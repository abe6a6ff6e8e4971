"""Keep the map of the home page from HTML parsers: it has thousands of tags, and nothing in it is Markdown."""

from __future__ import annotations

from markdown import Extension, Markdown
from markdown.preprocessors import Preprocessor

_START = '<article class="kf-wide" data-search-exclude>'
_END = "</article>"
_AFTER_FENCED_CODE = 22
"""The priority between that of fenced code and those of the HTML parsers of MkDocs and Markdown."""


def split_at_map(page: str) -> tuple[str, str, str]:
    """Return what stands before the map, the map, and the rest. Without a map, the last two are empty."""
    before, start, rest = page.partition(_START)
    drawing, end, after = rest.partition(_END)
    return (before + start, drawing, end + after) if end else (page, "", "")


class _SetAside(Preprocessor):
    def run(self, lines: list[str]) -> list[str]:
        before, drawing, after = split_at_map("\n".join(lines))
        return f"{before}{self.md.htmlStash.store(drawing)}{after}".split("\n") if drawing else lines


class _HomeMap(Extension):
    def extendMarkdown(self, md: Markdown) -> None:  # noqa: N802  # Markdown's name
        md.preprocessors.register(_SetAside(md), "kubefolio-map", _AFTER_FENCED_CODE)


def makeExtension() -> Extension:  # noqa: N802  # Markdown's name
    """Return the extension; Markdown calls this by module name."""
    return _HomeMap()
