"""Which routes share a port. Whoever reaches one of them there can ask for the others."""

from collections import defaultdict
from collections.abc import Iterable
from functools import cache
from typing import NamedTuple

from kubefolio.integrations.entrances import Attachment, Entrance
from kubefolio.model.reach.statements import list_names, matches_host


class Port(NamedTuple):
    """A port of a controller."""

    controller: object
    name: str


def list_ports(attachment: Attachment) -> set[Port]:
    """Return the ports that serve a rule."""
    controller = _identify_controller(attachment.entrance)
    return {Port(controller, name) for name in attachment.ports}


def _identify_controller(entrance: Entrance) -> object:
    pods = {(service.namespace, service.selector or service.name) for service in entrance.services}
    if len(pods) == 1 and not entrance.zone:
        return pods.pop()
    if entrance.is_exact:
        return entrance.hops[0]
    if entrance.name.endswith("/traefik-gateway"):  # its chart makes this one, so Git lacks it
        return "traefik"
    if "traefik" in entrance.class_name or entrance.kind == "entrypoint":
        return entrance.class_name
    return entrance.kind, entrance.name


def name_entrance(entrance: Entrance) -> list[str]:
    """Return all that the owner can call an entrance."""
    names = list_names(entrance.kind, entrance.name)
    if entrance.class_name:
        names += list_names("class", entrance.class_name)
    for kind, name in entrance.aliases:
        names += list_names(kind, name)
    for service in entrance.services:
        names += list_names("service", f"{service.namespace}/{service.name}")
    return names


class SharedPorts:
    """The names and the hosts of each port."""

    def __init__(self, attachments: Iterable[Attachment]) -> None:
        self._names = defaultdict[Port, set[str]](set)
        self._by_host = defaultdict[str, set[Port]](set)
        self.find_serving = cache(self._find_serving)
        for attachment in attachments:
            entrance = attachment.entrance
            ports = list_ports(attachment)
            for host in attachment.rule.hosts:
                if host and "*" not in host:
                    self._by_host[host.lower()] |= ports
            for port in () if entrance.is_exact else ports:  # an exact one knows its names
                self._names[port].update(list_names(entrance.kind, entrance.name))
                if entrance.kind == "entrypoint" or "traefik" in f"{entrance.class_name} {entrance.name}":
                    self._names[port].update(list_names("entrypoint", port.name))

    def list_names(self, attachment: Attachment) -> set[str]:
        """Return what other routes call the ports of a rule."""
        return set().union(*(self._names.get(port, ()) for port in list_ports(attachment)))

    def _find_serving(self, pattern: str) -> set[Port]:
        """Return the ports with a rule that names a host, or one that matches a pattern."""
        if "*" not in pattern:
            return self._by_host.get(pattern.lower(), set())
        return set().union(*(ports for host, ports in self._by_host.items() if matches_host(pattern, host)))
