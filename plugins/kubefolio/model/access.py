"""Who can reach an application at one moment, as far as two moments can be compared."""

from dataclasses import dataclass
from itertools import chain

from kubefolio.model.applications import Application


@dataclass(frozen=True)
class Access:
    """A zone with its hosts. Where Git alone tells no zone, it's empty, and the entrances stand in."""

    zone: str
    hosts: tuple[str, ...] = ()
    entrances: tuple[str, ...] = ()


def find_access(zone: str, application: Application | None) -> Access:
    """Return the access to an application in a recorded zone. A day of the history has only the zone."""
    if application is None:
        return Access(zone)
    ways = [way for way in application.ways if way.through]
    if zone == "internet":
        ways = [way for way in ways if way.zone == zone]
    hosts = tuple(dict.fromkeys(chain.from_iterable(way.hosts for way in ways)))
    if zone != "unknown" or application.health:
        return Access(zone, hosts)
    entrances = (way.entrance.rpartition("/")[2] for way in ways if way.entrance)
    return Access("", hosts, tuple(dict.fromkeys(entrances)))


def is_opened(before: Access | None, after: Access) -> bool:
    """Return whether the internet newly reaches an application, which may be new itself."""
    may_have_been_open = before is not None and before.zone in ("internet", "unknown")
    return after.zone == "internet" and not may_have_been_open
