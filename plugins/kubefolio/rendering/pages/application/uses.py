"""What an application uses, what uses it, and what it starts after."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from markupsafe import Markup

from kubefolio.model.applications import Application
from kubefolio.model.dependencies import Dependency
from kubefolio.model.dependencies.edges import Reason
from kubefolio.model.dependencies.start import index_awaited
from kubefolio.rendering.components.encode import sentence
from kubefolio.rendering.components.links import DEPENDENCIES, relative
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.parts import HeadedNote
from kubefolio.rendering.pages.uses import link_some, link_target, name_role
from kubefolio.support.frozen import frozen
from kubefolio.support.language import mark, tr

MAX_CARDS = 8
MAX_LINKS = 100
"""Those beyond the cards are only named."""
MAX_AWAITED = 8
_REASONS: Mapping[Reason, str] = {
    "address": mark("{role}, by its Service"),
    "endpoint": mark("{role}, by its URL"),
    "issuer": mark("{role}, by OIDC or OAuth"),
    "guard": mark("{role}, in front of a route"),
    "credentials": mark("{role}, by the name of its Secret"),
    "repository": mark("Reads its repository"),
    "stated": mark("{role}, stated by the owner"),
}
_CALLS: Mapping[Reason, str] = {"address": mark("May call its Service"), "endpoint": mark("May call its URL")}


@frozen
class Neighbours:
    """One side of the diagram."""

    cards: list[HeadedNote]
    others: Markup


@frozen
class Uses:
    """Data of `uses.html.j2`."""

    used_by: Neighbours
    uses: Neighbours
    starts_after: Markup
    sources: str
    link: str
    """The dependencies page; empty if the site has none."""


def describe_uses(page_data: PageData, application: Application, page: str) -> Uses | None:
    """Return an application's neighbours; None if none was found, which doesn't mean that it has none."""
    incoming = page_data.dependencies.used_by(application)
    outgoing = page_data.dependencies.uses(application)
    starts_after = _describe_start(page_data, application, page)
    if not (incoming or outgoing or starts_after):
        return None
    return Uses(
        used_by=_list_neighbours(page_data, application, incoming, page),
        uses=_list_neighbours(page_data, application, outgoing, page),
        starts_after=starts_after,
        sources=_name_sources([*incoming, *outgoing]),
        link=relative(page, f"{page_data.root}{DEPENDENCIES}") if page_data.site.places.has(DEPENDENCIES) else "",
    )


def _list_neighbours(
    page_data: PageData, application: Application, edges: Sequence[Dependency], page: str
) -> Neighbours:
    ends = [edge.used if edge.user is application else edge.user for edge in edges]
    cards = [
        HeadedNote(link_target(page_data, end, page), _explain(edge))
        for end, edge in zip(ends[:MAX_CARDS], edges, strict=False)
    ]
    return Neighbours(cards, link_some(page_data, ends[MAX_CARDS:], page, MAX_LINKS))


def _explain(edge: Dependency) -> str:
    if edge.kind == "application" and edge.reason in _CALLS:
        return tr(_CALLS[edge.reason])
    role = name_role(edge)
    return tr(_REASONS[edge.reason], role=role) if edge.reason in _REASONS else role


def _describe_start(page_data: PageData, application: Application, page: str) -> Markup:
    awaited = [other for other in index_awaited(page_data.facts)[application] if not other.is_hidden]
    if awaited:
        return sentence("Starts after {names}.", names=link_some(page_data, awaited, page, MAX_AWAITED))
    return Markup()


def _name_sources(edges: Sequence[Dependency]) -> str:
    in_git = any("git" in edge.sources for edge in edges)
    if any("cluster" in edge.sources for edge in edges):
        return tr("Found in Git and in the cluster.") if in_git else tr("Found in the cluster.")
    return tr("Found in Git.") if in_git else ""
