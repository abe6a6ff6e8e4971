"""Who can reach an application, in a form that lets two days of the history be compared."""

from itertools import chain

from kubefolio.model.applications import Application
from kubefolio.support.frozen import frozen


@frozen
class Access:
    """Who can reach an application (`zone`, such as `internet`), and at which hosts.

    If only Git was read and doesn't tell the zone, `zone` is empty and `entrances` names the Gateways or classes.
    """

    zone: str
    hosts: tuple[str, ...] = ()
    entrances: tuple[str, ...] = ()


def find_access(zone: str, application: Application | None) -> Access:
    """Return who can reach an application, and at which hosts; just `zone` if `application` is None (a past day)."""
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
    """Return whether an application has become reachable from the internet; `before` is None if it's new."""
    may_have_been_open = before is not None and before.zone in ("internet", "unknown")
    return after.zone == "internet" and not may_have_been_open
