"""The doors in the map's wall: the Gateways, Ingresses and Services of each zone."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from kubefolio.facts.exposure import GATEWAY_KINDS
from kubefolio.facts.network import ZONES, Zone
from kubefolio.model.applications import Application
from kubefolio.privacy.hosts import Publisher
from kubefolio.rendering.pages.exposure import ExposedWay, list_access, list_hosts, name_door
from kubefolio.support.language import tr

MAX_DOORS = 4
Doors = Mapping[Zone, Mapping[str, Sequence[ExposedWay]]]
"""Zone → name of a door → the ways through it."""


class Door(NamedTuple):
    """A door as it's labelled."""

    name: str
    hosts: str
    tunnel: str = ""


def find_doors(applications: Iterable[Application]) -> Doors:
    """Return the doors of each zone, those with the most hosts first."""
    doors: dict[Zone, dict[str, list[ExposedWay]]] = {zone: {} for zone in ZONES}
    for application in applications:
        for way in list_access(application):
            if way.zone == application.zone and way.zone != "inside":
                doors[way.zone].setdefault(way.door, []).append(way)
    return {zone: _sort_doors(ways_by_door) for zone, ways_by_door in doors.items()}


def name_main_doors(applications: Iterable[Application]) -> str:
    """Return the gateways and classes that put applications into their zone; without any, their other doors."""
    gateways = set[str]()
    others = set[str]()
    for application in applications:
        for way in application.ways:
            if way.through and not way.is_entrance and way.zone == application.zone:
                doors = gateways if way.through in GATEWAY_KINDS else others
                doors.add(name_door(way, application).strip())
    return ", ".join(sorted(gateways or others))


def _sort_doors(ways_by_door: Mapping[str, list[ExposedWay]]) -> dict[str, list[ExposedWay]]:
    names = sorted(ways_by_door, key=lambda name: (-len(list_hosts(ways_by_door[name])), name))
    return {name: ways_by_door[name] for name in names}


def label_doors(ways_by_door: Mapping[str, Sequence[ExposedWay]], publisher: Publisher | None = None) -> list[Door]:
    """Return the doors of a zone; if they don't fit, the last stands for the rest."""
    doors = []
    for name, ways in ways_by_door.items():
        tunnel = next((way.tunnel for way in ways if way.tunnel), "")
        doors.append(Door(name, _summarise_hosts(list_hosts(ways), publisher), tunnel))
    if len(doors) <= MAX_DOORS:
        return doors
    shown = doors[: MAX_DOORS - 1]
    return [*shown, Door(tr("{count} more ways in", count=len(doors) - len(shown)), "")]


def _summarise_hosts(hosts: Sequence[str], publisher: Publisher | None) -> str:
    """Return the only host; of several, the most common domain. That can be private although they are public."""
    if len(hosts) <= 1:
        return "".join(hosts)
    domains = Counter(host.partition(".")[2] for host in hosts)
    domain, count = domains.most_common(1)[0]
    if count == 1 or not domain or (publisher and not publisher.shows_host(domain)):
        return tr("{count} host names", count=len(hosts))
    others = sum(not host.endswith(f".{domain}") for host in hosts)
    return tr("{places} and {count} more", places=f"*.{domain}", count=others) if others else f"*.{domain}"
