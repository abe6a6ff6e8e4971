"""Render `{{ portfolio(…) }}` in pages that no macros plugin renders."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from xml.etree.ElementTree import Element

from jinja2 import StrictUndefined, TemplateError
from jinja2.sandbox import SandboxedEnvironment
from markdown import Markdown
from markdown.treeprocessors import Treeprocessor

from kubefolio.support.errors import PageError
from kubefolio.support.problems import Problem

_BLOCKS = re.compile(r"(\{\{\s*portfolio\([^{}]*\)\s*\}\}\s*)+")


class TypedBlocks(Treeprocessor):
    """Replaces each paragraph that has nothing but blocks. Code is no paragraph, so examples stay as they are."""

    def __init__(
        self,
        md: Markdown,
        list_macros: Callable[[], Mapping[str, object]],
        errors: list[Problem],
        locate: Callable[[str], Problem],
    ) -> None:
        """Take the macros of the current page, the list that gets its mistakes, and what adds their line."""
        super().__init__(md)
        self._list_macros = list_macros
        self._errors = errors
        self._locate = locate

    def run(self, root: Element) -> None:
        """Put the HTML of the blocks where Markdown leaves it alone."""
        for paragraph in root.iter("p"):
            if not _BLOCKS.fullmatch(paragraph.text or ""):
                continue
            environment = SandboxedEnvironment(undefined=StrictUndefined)
            try:
                html = environment.from_string(paragraph.text or "").render(self._list_macros())
            except (PageError, TemplateError, TypeError) as error:
                self._errors.append(self._locate(str(error)))
            else:
                paragraph.text = self.md.htmlStash.store(html) if html.strip() else ""
