"""What's worth knowing about an application's running, even while it's healthy. Its page and its row both say it."""

from __future__ import annotations

from collections.abc import Iterator

from kubefolio.facts.base import PENDING, Missing
from kubefolio.facts.metrics import NO_SERIES
from kubefolio.facts.workloads import Stop
from kubefolio.model.applications import Application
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
from kubefolio.rendering.pages.base import World
from kubefolio.rendering.pages.parts import Note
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


def list_warnings(world: World, application: Application) -> Iterator[Note]:
    """Yield what's wrong with an application, for its row and for its page."""
    yield from warn_of_outages(world, application)
    yield from warn_of_running(world, application)
    yield from warn_of_backups(world, application)
    yield from warn_of_databases(world, application)


def warn_of_outages(world: World, application: Application) -> Iterator[Note]:
    """Yield why requests fail, or soon will, on the private site."""
    if not (world.site.is_private and application.is_local):
        return
    yield from _warn_of_certificates(world, application)
    dead = list_dead_proxies(application, world.facts)
    if names := sorted({name for of_way in dead for name in of_way}):
        title = tr("Its gateway is down") if all(dead) else tr("One of its ways in is down")
        yield Note(title, tr("No pod of {names} is ready.", names=", ".join(names)))
    hosts = {host for way in application.ways for host in way.hosts}
    without_service = (way for route in application.routes for way in route.ways if lacks_service(way))
    for way in (*application.ways, *(way for way in without_service if hosts.intersection(way.hosts))):
        if way.is_rejected and way.reason:
            yield Note(tr("A route isn't served"), tr("Reason: {reason}.", reason=tr_known(way.reason.missing)))
            return
    if doubt := find_route_doubt(application, world.facts):
        yield Note(tr("A route may not be served"), tr("Reason: {reason}.", reason=tr_known(doubt.missing)))


def warn_of_running(world: World, application: Application) -> Iterator[Note]:
    """Yield the other warnings about how it runs, the worst first."""
    if world.site.is_private and application.is_local:
        yield from _warn_of_replicas(world, application)
    yield from warn_of_sync(application)
    yield from _warn_of_addresses(world, application)
    yield from warn_of_full_volume(world, application)
    yield from warn_of_failed_jobs(application)
    if has_run_out_of_memory(world, application):
        yield from warn_of_memory(world, application)
    else:
        yield from _warn_of_restarts(world, application)


def _warn_of_certificates(world: World, application: Application) -> Iterator[Note]:
    """Yield a warning if the list of certificates says that one of the application's has a problem."""
    rows = open_lists(world).select("certificates", application)
    for remark, title, text in _CERTIFICATE_WARNINGS:
        if names := [row.name for row in rows if any(remark in cell for cell in row.cells)]:
            yield Note(tr(title), tr(text, names=", ".join(names)))


def _warn_of_replicas(world: World, application: Application) -> Iterator[Note]:
    """Yield a warning if Longhorn has lost or can't place replicas of the application's volumes."""
    volumes = {claim.name: world.storage.of(claim).longhorn for claim in application.claims}
    if names := [name for name, volume in volumes.items() if volume and volume.robustness in ("degraded", "faulted")]:
        yield Note(
            tr("A volume lacks replicas"), tr("Longhorn has too few replicas of {names}.", names=", ".join(names))
        )


def _warn_of_addresses(world: World, application: Application) -> Iterator[Note]:
    """Yield a warning if a load balancer or a Gateway has no address. Node ports may still lead to it."""
    if not (world.site.is_private and application.is_local):
        return
    balancers = (service for service in application.services if service.type == "LoadBalancer")
    names = [f"Service {service.name}" for service in balancers if service.assigned_addresses == ()]
    if unplaced := {way.entrance for way in application.ways if way.through == "gateway" and way.reason == NO_ADDRESS}:
        waiting = (f"{each.namespace}/{each.name}" for each in list_gateways(world.facts) if not each.addresses)
        names += [f"Gateway {name}" for name in sorted(unplaced.intersection(waiting))]
    if names:
        yield Note(tr("It's waiting for an address"), tr("None was assigned to {names}.", names=", ".join(names)))


def _warn_of_restarts(world: World, application: Application) -> Iterator[Note]:
    """Yield a warning of this week's restarts, unless a pod is failing now, or only its nodes have restarted."""
    if not world.site.is_private or world.conditions[application].pod:
        return
    stops = list_recent_stops(world, application)
    times = [stop.at for stop in stops if stop.at and stop.reason != _NODE_RESTARTED]
    restarts = world.restarts.get(application)
    sentences = []
    if restarts and restarts.number and (times or not stops):
        sentences.append(_word_restarts(world, restarts))
    if times:
        sentences.append(tr("The last time was on {day}.", day=format_day(max(times), world.observed_at)))
    if sentences:
        yield Note(tr("It restarted this week"), " ".join(sentences))


def _word_restarts(world: World, restarts: Restarts) -> str:
    count = restarts.number
    if restarts.is_partial:
        return trn(
            "At least {count} restart in the last 7 days.", "At least {count} restarts in the last 7 days.", count
        )
    if restarts.since:
        day = format_day(restarts.since, world.observed_at)
        return trn("{count} restart since {day}", "{count} restarts since {day}", count, day=day) + "."
    return trn("{count} restart in the last 7 days.", "{count} restarts in the last 7 days.", count)


def has_run_out_of_memory(world: World, application: Application) -> bool:
    """Return whether a container was killed for its memory in the last 7 days."""
    return any(stop.reason == "OOMKilled" for stop in list_recent_stops(world, application))


def list_recent_stops(world: World, application: Application) -> list[Stop]:
    """Return the last stop of each pod that has restarted in the last 7 days."""
    now = world.facts.pods.origin.observed_at
    stops = (pod.last_stop for pod in application.pods if pod.restarts and pod.last_stop)
    return [stop for stop in stops if now and stop.at and now - stop.at <= WEEK]


def count_restarts(world: World, application: Application) -> int | Missing:
    """Return the restarts of the last 7 days, also those of pods that are gone. The pods alone can't tell them."""
    restarts = world.restarts.get(application)
    _cpu, _memory, charted = world.usage[application]
    if not restarts or isinstance(charted.points, Missing) or (restarts.is_partial and restarts.is_of_current_pods):
        return PENDING if world.facts.queries.origin.is_pending else NO_SERIES
    return restarts.number
