"""Which probes of the blackbox exporter, Gatus and Uptime Kuma watch the cluster's public services."""

import re
from collections import defaultdict
from fnmatch import fnmatchcase
from functools import cached_property
from urllib.parse import urlsplit

import msgspec

from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Backend, StatedExposure, Zone
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import ROUTE_FIELDS, seen
from kubefolio.facts.network import Route
from kubefolio.facts.problems import is_failure
from kubefolio.facts.uptime import Role
from kubefolio.integrations.shared.addresses import LOCAL_DOMAINS
from kubefolio.sources.prometheus.streams import Stream
from kubefolio.sources.prometheus.wire import Labels
from kubefolio.support.frozen import frozen

_DOMAIN = re.compile(r"([a-z0-9-]+\.)+[a-z][a-z0-9-]+")
_PRIVATE_SUFFIXES = (*LOCAL_DOMAINS, ".arpa", ".box", ".svc")
"""Besides local names: reverse lookups, the names that a FRITZ!Box gives, and Services."""
_PRIVATE_GROUPS = frozenset({"devices", "home", "internal", "lan", "local", "private"})
"""Groups of Gatus, whose series have no address."""


@frozen
class Probe:
    """What a series says about the target that it watches."""

    host: str
    """Empty for Gatus."""
    name: str
    group: str
    is_http: bool

    @property
    def title(self) -> str:
        """What the owner knows it by."""
        return self.host or f"{self.group}/{self.name}".lstrip("/")

    @property
    def looks_public(self) -> bool:
        """Whether it's a website with a public name."""
        if not self.host:
            return self.is_http and self.group not in _PRIVATE_GROUPS
        return self.is_http and bool(_DOMAIN.fullmatch(self.host)) and not self.host.endswith(_PRIVATE_SUFFIXES)


def parse_probe(pairs: Labels) -> Probe:
    """Return the probe that a series with these labels is of."""
    labels = defaultdict[str, str](str, {name: value.lower() for name, value in pairs if value != "null"})
    if labels["name"]:
        return Probe("", labels["name"], labels["group"], is_http=labels["type"] == "http")
    if labels["monitor_name"]:
        name = labels["monitor_name"]
        addresses = [labels["monitor_url"], labels["monitor_hostname"]]
    else:  # `target` is a name in the exporter's chart, and the address where `instance` is the exporter
        name = labels["target"]
        is_address = "://" in name or labels["instance"].endswith(":9115")
        addresses = [name if is_address else "", labels["instance"]]
    address = next(filter(_host_of, addresses), "")
    return Probe(_host_of(address), name, labels["job"], is_http=address.startswith(("http://", "https://")))


def _host_of(address: str) -> str:
    try:
        host = urlsplit(address if "://" in address else f"//{address}").hostname
    except ValueError:
        return ""
    return (host or "").rstrip(".")


@frozen
class PublicServices:
    """The probes that the owner selects, else those of the cluster's routes."""

    cluster: FactSet
    """With the zones of its routes."""
    patterns: tuple[str, ...] = ()

    @cached_property
    def _routes(self) -> tuple[Route, ...]:
        return seen(*(getattr(self.cluster, field) for field in ROUTE_FIELDS))

    @cached_property
    def _zones(self) -> dict[str, set[Zone]]:
        """Who can reach each host."""
        zones = defaultdict[str, set[Zone]](set)
        for route in self._routes:
            for host in route.hosts:
                of_ways = {way.zone for way in route.ways if host in way.hosts or not way.hosts}
                zones[host] |= of_ways or {"unknown" if route.ways else route.zone}
        return dict(zones)

    @cached_property
    def has_internet(self) -> bool:
        """Whether the internet is known to reach a host."""
        return bool(self.public_hosts)

    @cached_property
    def public_hosts(self) -> set[str]:
        """The hosts that the internet is known to reach."""
        return {host for host, zones in self._zones.items() if "internet" in zones}

    @cached_property
    def backends(self) -> dict[str, set[Backend]]:
        """The Services behind each host."""
        backends = {host: set[Backend]() for host in self.hosts}
        for route in self._routes:
            for host in route.hosts:
                rules = [rule for rule in route.rules if host in rule.hosts or not rule.hosts]
                backends[host].update(*([rule.backends for rule in rules] or [route.backends]))
        return backends

    @cached_property
    def hosts(self) -> dict[str, set[str]]:
        """The hosts of all routes, each with the names that a probe without an address may have for it."""
        hosts = defaultdict[str, set[str]](set)
        for route in self._routes:
            for host in route.hosts:
                hosts[host] |= {host, host.partition(".")[0], route.name}
                hosts[host] |= {backend.service for backend in route.backends}
        return dict(hosts)

    @property
    def is_unknown(self) -> bool:
        """Whether routes decide, and reading some of them failed."""
        return not self.patterns and any(is_failure(getattr(self.cluster, field).value) for field in ROUTE_FIELDS)

    def describe_rule(self, written: StatedExposure | None) -> str:
        """Return a text that changes when the way of selecting does. `written` is the site's option `exposure`."""
        has_routes = any(not isinstance(getattr(self.cluster, field).value, Missing) for field in ROUTE_FIELDS)
        stated = msgspec.json.encode(written or self.cluster.exposure).decode()
        return " ".join(self.patterns) or (f"routes {stated}" if has_routes else "websites")

    def find_role(self, probe: Probe) -> Role | None:
        """Return why a probe may count; None if it watches nothing of the cluster as it is now."""
        if not self.includes(probe):
            return None
        if self.patterns:
            return "chosen"
        zones = set[Zone]().union(*(self._zones[host] for host in self.list_hosts(probe)))
        if not zones:
            return "website"
        if "internet" in zones:
            return "internet"
        return "unknown" if "unknown" in zones else "private"

    def includes(self, probe: Probe) -> bool:
        """Return whether the owner selects a probe, or else whether it watches a route."""
        if self.patterns:
            names = filter(None, (probe.host, probe.name, f"{probe.group}/{probe.name or probe.host}"))
            return any(map(self._is_selected, names))
        return bool(self.list_hosts(probe)) if self.hosts else probe.looks_public

    def find_host(self, probe: Probe) -> str:
        """Return the route's host that a probe watches; empty if there's none, or its name fits several."""
        hosts = self.list_hosts(probe)
        return hosts[0] if len(hosts) == 1 else ""

    def list_visited(self, stream: Stream) -> frozenset[str]:
        """Return the hosts whose uptime some requests speak for. A private way in says nothing about a public host."""
        return stream.hosts - self.public_hosts if stream.audience == "private" else stream.hosts

    def _is_selected(self, name: str) -> bool:
        return any(fnmatchcase(name, pattern.lower()) for pattern in self.patterns)

    def list_hosts(self, probe: Probe) -> list[str]:
        """Return the hosts of routes that a probe may watch."""
        if probe.host:
            return [probe.host] if probe.host in self.hosts else []
        name = probe.name.replace(" ", "-")
        return [host for host, names in self.hosts.items() if probe.is_http and name in names]
