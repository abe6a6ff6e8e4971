"""The `facts` variable with the site's applications, and the filters that print amounts as generated pages do."""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta
from functools import lru_cache, partial
from typing import Any

import msgspec

from kubefolio.core.errors import PageError
from kubefolio.core.language import use_language
from kubefolio.facts.base import Missing
from kubefolio.facts.fleet import Cluster
from kubefolio.facts.gaps import NEWER_KINDS, find_gap, pick
from kubefolio.facts.merge import WORKLOAD_FIELDS
from kubefolio.measures.base import describe_minutes, format_value
from kubefolio.model.applications import Application
from kubefolio.model.exposure import ELSEWHERE, find_exposure_gap
from kubefolio.model.reach.declared import CHARTS_ADD_MORE
from kubefolio.rendering.components.links import CLUSTERS, relative
from kubefolio.rendering.components.masking import MASKS, MaskedText
from kubefolio.rendering.components.notice import Site, site_of
from kubefolio.rendering.components.prose import Printed, Unread
from kubefolio.rendering.components.version import label_version
from kubefolio.rendering.pages.base import World
from kubefolio.rendering.pages.parts import format_size
from kubefolio.rendering.pages.search_terms import list_served_hosts

_MINUTE = 60


class _Application(msgspec.Struct, frozen=True):
    """An item of `facts.applications`. The guide describes its fields."""

    name: str
    namespace: str
    version: str
    health: str
    hosts: tuple[str, ...] | Missing
    images: tuple[str, ...] | Missing
    url: str


def wrap_facts(cluster: Cluster, site: Site, page: Callable[[], str]) -> Printed:
    """Return the facts of a cluster for templates; `page` returns the address of the current page."""
    list_for_page = lru_cache(maxsize=1)(partial(_list_applications, cluster, site))
    return Printed(cluster.facts, applications=lambda: list_for_page(page()))


def _list_applications(cluster: Cluster, site: Site, page: str) -> tuple[_Application, ...] | Missing:
    world = World(cluster.facts, site_of(cluster, site), root=f"{CLUSTERS}{cluster.name}/" if cluster.name else "")
    if isinstance(world.applications, Missing):
        return world.applications
    with use_language(site.language):
        return tuple(_describe(world, application, page) for application in world.applications)


def _describe(world: World, application: Application, page: str) -> _Application:
    address = world.site.places.find(world.application_pages[application])
    host_gap, image_gap = _find_gaps(world, application)
    return _Application(
        name=application.name,
        namespace=application.namespace,
        version=label_version(application, by_chart=world.has_cluster),
        health=world.conditions[application].word,
        hosts=tuple(list_served_hosts(application)) or host_gap or (),
        images=application.images or image_gap or (),
        url=_link(page, address) if address else "",
    )


def _find_gaps(world: World, application: Application) -> tuple[Missing | None, Missing | None]:
    """Return why an application may have hosts that weren't read, and why it may have such images."""
    if application.may_have_more:
        return CHARTS_ADD_MORE, CHARTS_ADD_MORE
    if not world.has_cluster:
        return None, None
    if application.gitops and not application.is_local:
        return ELSEWHERE, ELSEWHERE
    workloads = pick(world.facts, ("pods", *WORKLOAD_FIELDS))
    image_gap = find_gap(*workloads, namespace=application.namespace, tolerate=NEWER_KINDS)
    return find_exposure_gap(world.facts, application.namespace), image_gap


def _link(page: str, address: str) -> str:
    """Return a relative URL that begins with a mask, so that MkDocs doesn't take it for the path of a Markdown file."""
    link = relative(page.removeprefix("./"), address)
    dotted = link if link.startswith(".") else f"./{link}"
    return MaskedText(dotted.replace(".", MASKS["."], 1))


def list_filters(language: str) -> dict[str, Any]:
    """Return the filters by name, for a site in this language."""
    formats: dict[str, Callable[[float], str]] = {
        "bytes": format_size,
        "duration": _format_duration,
        "percent": partial(format_value, unit="ratio"),
    }

    def format_amount(name: str, value: object) -> object:
        if isinstance(value, Unread):
            return value
        amount = value.total_seconds() if isinstance(value, timedelta) else value
        if not isinstance(amount, int | float):
            raise PageError(f"the {name!r} filter needs a number, not {str(value)!r}")
        with use_language(language):
            return formats[name](amount)

    return {name: partial(format_amount, name) for name in formats}


def _format_duration(seconds: float) -> str:
    if abs(seconds) < _MINUTE:
        return format_value(seconds, "seconds")
    sign = "-" if seconds < 0 else ""
    return f"{sign}{describe_minutes(abs(seconds) / _MINUTE)}"
