"""What's worth knowing about an application's running, even while it's healthy. Its page and its row both say it."""

from __future__ import annotations

from collections.abc import Iterator

from kubefolio.facts.base import PENDING, Missing
from kubefolio.facts.metrics import NO_SERIES
from kubefolio.facts.workloads import Stop
from kubefolio.model.applications import Application
from kubefolio.model.data.storage import list_faulted
from kubefolio.model.reach.dead_ends import lacks_service
from kubefolio.model.reach.ports import NO_ADDRESS
from kubefolio.model.reference.certificates import EXPIRED, NOT_READY, NOT_RENEWED
from kubefolio.model.status.gateways import find_route_doubt, list_dead_proxies, list_gateways
from kubefolio.model.usage.restarts import Restarts
from kubefolio.rendering.components.chart import WEEK
from kubefolio.rendering.components.encode import format_day
from kubefolio.rendering.pages.application.delivery import warn_of_sync
from kubefolio.rendering.pages.application.health import warn_of_failed_jobs, warn_of_memory
from kubefolio.rendering.pages.application.storage import warn_of_backups, warn_of_databases, warn_of_full_volume
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.parts import HeadedNote
from kubefolio.rendering.reference.shown import open_lists
from kubefolio.support.language import mark, tr, tr_known, trn

_NODE_RESTARTED = "Unknown"
"""The reason of a container's stop if its node lost power."""
_CERTIFICATE_WARNINGS = (
    (EXPIRED, mark("A certificate has expired"), mark("cert-manager hasn't renewed {names}.")),
    (NOT_READY, mark("A certificate isn't ready"), mark("cert-manager hasn't issued {names}.")),
    (NOT_RENEWED, mark("A certificate's renewal is overdue"), mark("cert-manager hasn't renewed {names}.")),
)
"""Each remark in the list of certificates, with the title and the text of its warning."""


def list_warnings(page_data: PageData, application: Application) -> Iterator[HeadedNote]:
    """Yield what's wrong with an application, for its row and for its page."""
    yield from warn_of_outages(page_data, application)
    yield from warn_of_running(page_data, application)
    yield from warn_of_backups(page_data, application)
    yield from warn_of_databases(page_data, application)


def warn_of_outages(page_data: PageData, application: Application) -> Iterator[HeadedNote]:
    """Yield why requests fail, or soon will, on the private site."""
    if not (page_data.site.is_private and application.is_local):
        return
    for claim in list_faulted(application.claims, page_data.facts):
        yield HeadedNote(tr("Volume failed"), tr("{name} is lost, or has no usable replica", name=claim.name) + ".")
    yield from _warn_of_certificates(page_data, application)
    dead = list_dead_proxies(application, page_data.facts)
    if names := sorted({name for of_way in dead for name in of_way}):
        title = tr("Its gateway is down") if all(dead) else tr("One of its ways in is down")
        yield HeadedNote(title, tr("No pod of {names} is ready.", names=", ".join(names)))
    hosts = {host for way in application.ways for host in way.hosts}
    without_service = (way for route in application.routes for way in route.ways if lacks_service(way))
    for way in (*application.ways, *(way for way in without_service if hosts.intersection(way.hosts))):
        if way.is_rejected and way.reason:
            yield HeadedNote(tr("A route isn't served"), tr("Reason: {reason}.", reason=tr_known(way.reason.missing)))
            return
    if doubt := find_route_doubt(application, page_data.facts):
        yield HeadedNote(tr("A route may not be served"), tr("Reason: {reason}.", reason=tr_known(doubt.missing)))


def warn_of_running(page_data: PageData, application: Application) -> Iterator[HeadedNote]:
    """Yield the other warnings about how it runs, the worst first."""
    if page_data.site.is_private and application.is_local:
        yield from _warn_of_replicas(page_data, application)
    yield from warn_of_sync(application)
    yield from _warn_of_addresses(page_data, application)
    yield from warn_of_full_volume(page_data, application)
    yield from warn_of_failed_jobs(application)
    if has_run_out_of_memory(page_data, application):
        yield from warn_of_memory(page_data, application)
    else:
        yield from _warn_of_restarts(page_data, application)


def _warn_of_certificates(page_data: PageData, application: Application) -> Iterator[HeadedNote]:
    """Yield a warning if the list of certificates says that one of the application's has a problem."""
    rows = open_lists(page_data).select("certificates", application)
    for remark, title, text in _CERTIFICATE_WARNINGS:
        if names := [row.name for row in rows if any(remark in cell for cell in row.cells)]:
            yield HeadedNote(tr(title), tr(text, names=", ".join(names)))


def _warn_of_replicas(page_data: PageData, application: Application) -> Iterator[HeadedNote]:
    """Yield a warning if Longhorn has lost or can't place replicas of the application's volumes."""
    volumes = {claim.name: page_data.storage.of(claim).longhorn for claim in application.claims}
    if names := [name for name, volume in volumes.items() if volume and volume.robustness == "degraded"]:
        yield HeadedNote(
            tr("A volume lacks replicas"), tr("Longhorn has too few replicas of {names}.", names=", ".join(names))
        )


def _warn_of_addresses(page_data: PageData, application: Application) -> Iterator[HeadedNote]:
    """Yield a warning if a load balancer or a Gateway has no address. Node ports may still lead to it."""
    if not (page_data.site.is_private and application.is_local):
        return
    balancers = (service for service in application.services if service.type == "LoadBalancer")
    names = [f"Service {service.name}" for service in balancers if service.assigned_addresses == ()]
    if unplaced := {way.entrance for way in application.ways if way.through == "gateway" and way.reason == NO_ADDRESS}:
        waiting = (f"{each.namespace}/{each.name}" for each in list_gateways(page_data.facts) if not each.addresses)
        names += [f"Gateway {name}" for name in sorted(unplaced.intersection(waiting))]
    if names:
        yield HeadedNote(tr("It's waiting for an address"), tr("None was assigned to {names}.", names=", ".join(names)))


def _warn_of_restarts(page_data: PageData, application: Application) -> Iterator[HeadedNote]:
    """Yield a warning of this week's restarts, unless a pod is failing now, or only its nodes have restarted."""
    if not page_data.site.is_private or page_data.conditions[application].pod:
        return
    stops = list_recent_stops(page_data, application)
    times = [stop.at for stop in stops if stop.at and stop.reason != _NODE_RESTARTED]
    restarts = page_data.restarts.get(application)
    sentences = []
    if restarts and restarts.number and (times or not stops):
        sentences.append(_word_restarts(page_data, restarts))
    if times:
        sentences.append(tr("The last time was on {day}.", day=format_day(max(times), page_data.observed_at)))
    if sentences:
        yield HeadedNote(tr("It restarted this week"), " ".join(sentences))


def _word_restarts(page_data: PageData, restarts: Restarts) -> str:
    count = restarts.number
    if restarts.is_partial:
        return trn(
            "At least {count} restart in the last 7 days.", "At least {count} restarts in the last 7 days.", count
        )
    if restarts.since:
        day = format_day(restarts.since, page_data.observed_at)
        return trn("{count} restart since {day}", "{count} restarts since {day}", count, day=day) + "."
    return trn("{count} restart in the last 7 days.", "{count} restarts in the last 7 days.", count)


def has_run_out_of_memory(page_data: PageData, application: Application) -> bool:
    """Return whether a container was killed for its memory in the last 7 days."""
    return any(stop.reason == "OOMKilled" for stop in list_recent_stops(page_data, application))


def list_recent_stops(page_data: PageData, application: Application) -> list[Stop]:
    """Return the last stop of each pod that has restarted in the last 7 days."""
    now = page_data.facts.pods.origin.observed_at
    stops = (pod.last_stop for pod in application.pods if pod.restarts and pod.last_stop)
    return [stop for stop in stops if now and stop.at and now - stop.at <= WEEK]


def count_restarts(page_data: PageData, application: Application) -> int | Missing:
    """Return the restarts of the last 7 days, also those of pods that are gone. The pods alone can't tell them."""
    restarts = page_data.restarts.get(application)
    _cpu, _memory, charted = page_data.usage[application]
    if not restarts or isinstance(charted.points, Missing) or (restarts.is_partial and restarts.is_of_current_pods):
        return PENDING if page_data.facts.queries.origin.is_pending else NO_SERIES
    return restarts.number
