"""The dependencies page: what happens if a node fails, what applications share, and how to get them back."""

from __future__ import annotations

from datetime import datetime

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import fields_of
from kubefolio.rendering.components.links import DEPENDENCIES
from kubefolio.rendering.pages.base import Page, PageData
from kubefolio.rendering.pages.dependencies.advice import AdviceList, describe_advice
from kubefolio.rendering.pages.dependencies.failure import Failures, describe_failures
from kubefolio.rendering.pages.dependencies.rebuild import Rebuild, plan_rebuild
from kubefolio.rendering.pages.dependencies.shared import SharedRow, list_shared
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr

NEEDS = fields_of("kubernetes", "gitops")


@frozen
class DependenciesView:
    """Data of `page.md.j2`."""

    as_of: datetime | None
    is_declared: bool
    """Whether only Git was read."""
    unread: Missing | None
    """Why the applications aren't known."""
    gaps_label: str
    failures: Failures | None
    shared: list[SharedRow]
    rebuild: Rebuild | None
    advice: AdviceList | None = None
    is_demo: bool = False
    is_private: bool = False


def build_pages(page_data: PageData) -> tuple[Page, ...]:
    """Return the dependencies page."""
    view = DependenciesView(
        as_of=page_data.applications_checked_at,
        is_declared=not page_data.has_cluster,
        unread=page_data.applications if isinstance(page_data.applications, Missing) else None,
        gaps_label=page_data.site.gaps_label,
        failures=describe_failures(page_data) if page_data.site.shows_audit else None,
        shared=list_shared(page_data),
        rebuild=plan_rebuild(page_data),
        advice=describe_advice(page_data.facts) if page_data.site.shows_gaps and page_data.has_cluster else None,
        is_demo=page_data.facts.example,
        is_private=page_data.site.is_private,
    )
    description = tr("What applications share, and in which order they start.")
    if view.failures:
        description = tr("What happens if a node fails, what applications share, and how to get them back.")
    return (Page(DEPENDENCIES, "dependencies/page.md.j2", tr("Dependencies"), description, view, NEEDS),)
