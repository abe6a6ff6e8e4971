"""The doors in the map's wall: the Gateways, Ingresses and Services of each zone."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from kubefolio.facts.exposure import GATEWAY_KINDS
from kubefolio.facts.network import ZONES, Zone
from kubefolio.model.applications import Application
from kubefolio.privacy.hosts import Publisher
from kubefolio.rendering.pages.exposure import list_access, name_door
from kubefolio.support.language import tr

MAX_DOORS = 4
Doors = Mapping[Zone, Mapping[str, set[str]]]
"""Zone → name of a door → its hosts."""


class Door(NamedTuple):
    """A door as it's labelled."""

    name: str
    hosts: str


def find_doors(applications: Iterable[Application]) -> Doors:
    """Return the doors of each zone, those with the most hosts first."""
    doors: dict[Zone, dict[str, set[str]]] = {zone: {} for zone in ZONES}
    for application in applications:
        for way in list_access(application):
            if way.zone == application.zone and way.zone != "inside":
                doors[way.zone].setdefault(way.door, set()).update(way.hosts)
    return {zone: _sort_doors(hosts_by_door) for zone, hosts_by_door in doors.items()}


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


def _sort_doors(hosts_by_door: Mapping[str, set[str]]) -> dict[str, set[str]]:
    names = sorted(hosts_by_door, key=lambda name: (-len(hosts_by_door[name]), name))
    return {name: hosts_by_door[name] for name in names}


def label_doors(hosts_by_door: Mapping[str, set[str]], publisher: Publisher | None = None) -> list[Door]:
    """Return the doors of a zone; if they don't fit, the last stands for the rest."""
    doors = [Door(name, _summarise_hosts(hosts, publisher)) for name, hosts in hosts_by_door.items()]
    if len(doors) <= MAX_DOORS:
        return doors
    shown = doors[: MAX_DOORS - 1]
    return [*shown, Door(tr("{count} more ways in", count=len(doors) - len(shown)), "")]


def _summarise_hosts(hosts: set[str], publisher: Publisher | None) -> str:
    """Return the only host; of several, the most common domain. That can be private although they are public."""
    if len(hosts) <= 1:
        return "".join(hosts)
    domains = Counter(host.partition(".")[2] for host in sorted(hosts))
    domain, count = domains.most_common(1)[0]
    if count == 1 or not domain or (publisher and not publisher.shows_host(domain)):
        return tr("{count} host names", count=len(hosts))
    others = sum(not host.endswith(f".{domain}") for host in hosts)
    return tr("{places} and {count} more", places=f"*.{domain}", count=others) if others else f"*.{domain}"
