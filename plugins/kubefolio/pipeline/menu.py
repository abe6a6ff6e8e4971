"""The cluster's section in the menu of somebody else's site."""

from __future__ import annotations

from collections.abc import Iterable

from kubefolio.core.language import tr, use_language
from kubefolio.rendering.components.links import CLUSTERS
from kubefolio.rendering.pages import MENU
from kubefolio.rendering.pages.base import Document, File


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
