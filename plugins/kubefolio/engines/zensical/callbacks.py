"""The macros and the Markdown extension that Zensical loads by this module's name."""

from __future__ import annotations

from typing import Any

from markdown import Markdown
from markdown.postprocessors import Postprocessor

from kubefolio.engines.zensical.notes import NotesExtension
from kubefolio.pipeline.build import Build
from kubefolio.rendering.comments import remove_from_html
from kubefolio.rendering.macros.variables import list_filters
from kubefolio.rendering.markdown_extension import KubefolioExtension, folder_of

_build = Build()
"""The site that's being built. Zensical calls from threads of its own, and with no arguments of ours."""


def answer_from(build: Build) -> None:
    """Answer Zensical's calls from this build."""
    global _build  # noqa: PLW0603  # see above
    _build = build


def define_env(env: Any) -> None:  # noqa: ANN401  # Zensical's, once for each page
    """Define the macros of a page."""
    env.variables.update(_build.list_variables(lambda: folder_of(env.page.path), lambda: env.page.path))
    env.filters.update(list_filters(_build.site.language) | env.filters)
    env.macros.update(_build.list_macros(lambda: folder_of(env.page.path), lambda: env.page.path))


def makeExtension() -> KubefolioExtension:  # noqa: N802  # Markdown's name
    """Return the Markdown extension for claims and measures."""
    return _Extension(_build.prose)


class _Extension(NotesExtension):
    def extendMarkdown(self, md: Markdown) -> None:  # noqa: N802  # Markdown's name
        super().extendMarkdown(md)
        md.postprocessors.register(_RemoveComments(md), "kubefolio-comments", -30)


class _RemoveComments(Postprocessor):
    """Keeps the comments out of a feed with whole pages. No hook gets a page after this."""

    def run(self, text: str) -> str:
        return remove_from_html(text, _build.project.config)
