"""The `facts` variable with the site's applications, and the filters that print amounts as generated pages do."""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta
from functools import cache, lru_cache, partial
from typing import Any

import msgspec

from kubefolio.facts.base import Missing
from kubefolio.facts.fleet import Cluster
from kubefolio.facts.gaps import NEWER_KINDS, find_gap, pick
from kubefolio.facts.merge import WORKLOAD_FIELDS
from kubefolio.measures.base import format_value
from kubefolio.model.applications import Application
from kubefolio.model.exposure import ELSEWHERE, find_exposure_gap
from kubefolio.model.reach.declared import CHARTS_ADD_MORE
from kubefolio.rendering.components.links import CLUSTERS, relative
from kubefolio.rendering.components.masking import MASKS, MaskedText
from kubefolio.rendering.components.notice import PageOptions, site_of
from kubefolio.rendering.components.prose import Printed, UnreadInProse
from kubefolio.rendering.pages.applications.record import Record, find_record
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.parts import format_size
from kubefolio.support.errors import PageError
from kubefolio.support.language import use_language


class _WatchedFacts(Printed):
    """A cluster's facts that report each use, so that a page which shows any of them can give their age."""

    __slots__ = ("_on_read",)

    def __init__(self, value: object, on_read: Callable[[], object], **computed: Callable[[], object]) -> None:
        super().__init__(value, **computed)
        self._on_read = on_read

    def __getattr__(self, name: str) -> Any:  # noqa: ANN401  # any field
        value = super().__getattr__(name)
        self._on_read()
        return value


def wrap_facts(
    cluster: Cluster, site: PageOptions, page: Callable[[], str], on_read: Callable[[], object] = lambda: None
) -> Printed:
    """Return the facts of a cluster for templates; `page` returns the address of the current page."""

    @cache
    def build_page_data() -> PageData:
        return PageData(
            cluster.facts, site_of(cluster, site), root=f"{CLUSTERS}{cluster.name}/" if cluster.name else ""
        )

    @lru_cache(maxsize=1)
    def list_applications(page: str) -> tuple[Record, ...] | Missing:
        page_data = build_page_data()
        if isinstance(page_data.applications, Missing):
            return page_data.applications
        with use_language(site.language):
            return tuple(_describe(page_data, application, page) for application in page_data.applications)

    return _WatchedFacts(cluster.facts, on_read, applications=lambda: list_applications(page()))


def _describe(page_data: PageData, application: Application, page: str) -> Record:
    """Return an application's record with its link. A list that's empty because it wasn't read says so."""
    record = find_record(page_data, application)
    address = page_data.site.places.find(page_data.application_pages[application])
    host_gap, image_gap = _find_gaps(page_data, application)
    return msgspec.structs.replace(
        record,
        hosts=record.hosts or host_gap or (),
        images=record.images or image_gap or (),
        url=_link(page, address) if address else "",
    )


def _find_gaps(page_data: PageData, application: Application) -> tuple[Missing | None, Missing | None]:
    """Return why an application may have hosts that weren't read, and why it may have such images."""
    if application.may_have_more:
        return CHARTS_ADD_MORE, CHARTS_ADD_MORE
    if not page_data.has_cluster:
        return None, None
    if application.gitops and not application.is_local:
        return ELSEWHERE, ELSEWHERE
    workloads = pick(page_data.facts, ("pods", *WORKLOAD_FIELDS))
    image_gap = find_gap(*workloads, namespace=application.namespace, tolerate=NEWER_KINDS)
    return find_exposure_gap(page_data.facts, application.namespace), image_gap


def _link(page: str, address: str) -> str:
    """Return a relative URL that begins with a mask, so that MkDocs doesn't take it for the path of a Markdown file."""
    link = relative(page.removeprefix("./"), address)
    dotted = link if link.startswith(".") else f"./{link}"
    return MaskedText(dotted.replace(".", MASKS["."], 1))


def list_filters(language: str) -> dict[str, Any]:
    """Return the filters by name, for a site in this language."""
    formats: dict[str, Callable[[float], str]] = {
        "bytes": format_size,
        "duration": partial(format_value, unit="seconds"),
        "percent": partial(format_value, unit="ratio"),
    }

    def format_amount(name: str, value: object) -> object:
        if isinstance(value, UnreadInProse):
            return value
        amount = value.total_seconds() if isinstance(value, timedelta) else value
        if not isinstance(amount, int | float):
            raise PageError(f"the {name!r} filter needs a number, not {str(value)!r}")
        with use_language(language):
            return formats[name](amount)

    return {name: partial(format_amount, name) for name in formats}
