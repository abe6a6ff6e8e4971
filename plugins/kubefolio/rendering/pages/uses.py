"""Words and links for what uses what, which several pages have."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from markupsafe import Markup

from kubefolio.model.applications import Application
from kubefolio.model.dependencies import Dependency, Target
from kubefolio.model.dependencies.edges import Kind
from kubefolio.rendering.components.encode import encode, fill, sentence
from kubefolio.rendering.components.links import relative
from kubefolio.rendering.pages.base import PageData
from kubefolio.support.language import mark, tr

_KINDS: Mapping[Kind, str] = {
    "database": mark("Database"),
    "cache": mark("Cache"),
    "sign-in": mark("Sign-in"),
    "application": mark("Application"),
    "storage": mark("Volumes"),
    "gateway": mark("Gateway"),
}


def name_role(edge: Dependency) -> str:
    """Return what something is to its user."""
    return tr("The way in from the internet") if edge.reason == "tunnel" else tr(_KINDS[edge.kind])


def name_target(page_data: PageData, target: Target) -> str:
    """Return a name. One that several applications have follows its namespace, or is followed by its clusters."""
    namesakes = page_data.by_name[target.name] if isinstance(target, Application) else ()
    is_ambiguous = any(other.namespace != target.namespace for other in namesakes)
    name = target.plain_name if isinstance(target, Application) else target.short_name
    if is_ambiguous and target.namespace:
        name = f"{target.namespace}/{name}"
    has_copies = sum(other.namespace == target.namespace for other in namesakes) > 1
    clusters = target.environments if has_copies and isinstance(target, Application) else ()
    return f"{name} ({', '.join(clusters)})" if clusters else name


def link_target(page_data: PageData, target: Target, page: str) -> Markup:
    """Return a name, as a link if it's that of an application."""
    name = encode(name_target(page_data, target))
    if not isinstance(target, Application):
        return name
    return fill('<a href="{}">{}</a>', relative(page, page_data.application_pages[target]), name)


def link_some(page_data: PageData, targets: Sequence[Target], page: str, limit: int) -> Markup:
    """Return links to the first few, and the number of the others."""
    if not targets:
        return Markup()
    links = Markup(", ").join(link_target(page_data, target, page) for target in targets[:limit])
    if len(targets) <= limit:
        return links
    return sentence("{names} and {count} more", names=links, count=len(targets) - limit)
