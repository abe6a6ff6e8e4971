"""The diagram of an application, like a cross-section: its entry, workloads by node, volumes, and last backup."""

from __future__ import annotations

from kubefolio.facts.network import Zone
from kubefolio.model.applications import Application
from kubefolio.model.reach.dead_ends import is_cut_off
from kubefolio.rendering.pages.application.floors import Floor, Part, list_floors
from kubefolio.rendering.pages.application.storage import LastBackup, describe_backup
from kubefolio.rendering.pages.application.whereabouts import list_addresses
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.exposure import (
    ExposedWay,
    list_access,
    list_guards,
    list_hosts,
    name_doors,
    name_zone,
)
from kubefolio.rendering.pages.parts import format_more
from kubefolio.support.frozen import frozen
from kubefolio.support.language import tr

MAX_HOSTS = 2
"""More host names are counted."""
_FEW_PARTS = 3


@frozen
class Slice:
    """Data of `slice.html.j2`."""

    zone: Zone
    door: str
    """Who can reach it from outside the cluster; empty if there's no way in."""
    ways: tuple[str, ...]
    """Its host names, and last the Gateways, Ingresses or Services that they lead through."""
    wall: str
    """What protects it."""
    floors: tuple[Floor, ...]
    """Exposed floors and parts come first, so the door is drawn above the very first part."""
    copy: LastBackup | None
    is_cut_off: bool = False
    """Whether no request from that zone reaches a pod."""

    @property
    def is_narrow(self) -> bool:
        """Whether its parts would leave most of the page's width empty."""
        return sum(len(floor.parts) for floor in self.floors) <= _FEW_PARTS


def draw_slice(page_data: PageData, one: Application) -> Slice | None:
    """Return the diagram of an application; None if nothing runs in this cluster and Git has too little to draw."""
    floors = list_floors(page_data, one)
    if not floors:
        return None
    ways = _list_ways_in(one)
    addresses = list_addresses(page_data, one) if ways else []
    shows_gaps = one.is_local and page_data.site.shows_gaps
    guards = list_guards(page_data, one) if shows_gaps else None
    is_dead = is_cut_off([way for way in one.ways if way.is_rejected or way.zone == one.zone])
    if ways and is_dead and not floors[0].is_open:
        floors = (_draw_dead_end(one), *floors)
    return Slice(
        zone=one.zone,
        door=name_zone(page_data.site, one.zone) if ways else "",
        ways=(*_name_hosts(list_hosts(ways) or addresses), name_doors(ways)),
        wall=", ".join(guards or ()),
        floors=floors,
        copy=describe_backup(page_data, one),
        is_cut_off=is_dead,
    )


def _draw_dead_end(application: Application) -> Floor:
    """Return a floor with the Services at which requests end, so that the door stands on no workload."""
    names = {backend.service for way in application.ways if way.is_dead_end for backend in way.backends}
    return Floor("Service", (Part(", ".join(sorted(names)), "", tr("Reaches no pod"), is_open=True),))


def _list_ways_in(application: Application) -> list[ExposedWay]:
    if application.zone == "inside":
        return []
    ways = list_access(application)
    return [way for way in ways if way.zone == application.zone]


def _name_hosts(hosts: list[str]) -> list[str]:
    if len(hosts) > MAX_HOSTS:
        return [*hosts[:MAX_HOSTS], format_more(len(hosts) - MAX_HOSTS)]
    return hosts
