"""Look up the names in pod specs among the cluster's Services, and forget all others."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.dependencies import Connection, Mention, Store
from kubefolio.facts.exposure import Backend
from kubefolio.facts.merge import ROUTE_FIELDS, WORKLOAD_FIELDS, seen
from kubefolio.facts.network import Service
from kubefolio.facts.routing import Middleware
from kubefolio.facts.workloads import Workload
from kubefolio.integrations.shared.backends import index_pod_selectors
from kubefolio.integrations.shared.entrances import list_rules
from kubefolio.integrations.shared.mentions import list_services_meant
from kubefolio.integrations.traefik.middlewares import follow_chains, index_middlewares

_STORES: Mapping[str, Store] = {"Cluster": "database", "Pooler": "database", "Dragonfly": "cache"}
"""By the kind of a Service's owner."""


def connect_workloads(readings: Mapping[str, Reading[Any]]) -> dict[str, Reading[Any]]:
    """Return the readings with each workload's connections in place of its mentions."""
    directory = _Directory(readings)
    connected = dict(readings)
    for field in WORKLOAD_FIELDS:
        if workloads := seen(readings[field]):
            connected[field] = replace(readings[field], value=tuple(map(directory.connect, workloads)))
    if middlewares := seen(readings["middlewares"]):
        looked_up = tuple(replace(middleware, mentions=()) for middleware in middlewares)
        connected["middlewares"] = replace(readings["middlewares"], value=looked_up)
    return connected


class _Directory:
    """The Services of a cluster, by name and by the hosts that lead to them."""

    def __init__(self, readings: Mapping[str, Reading[Any]]) -> None:
        self._listed = readings["services"].value
        self._services = {(service.namespace, service.name): service for service in seen(readings["services"])}
        self._by_host = defaultdict[str, set[Backend]](set)
        self._guards = defaultdict[tuple[str, str], set[Mention]](set)
        """What the middlewares in front of each Service ask, by the Service's namespace and name."""
        middlewares = index_middlewares(seen(readings["middlewares"]))
        for route in seen(*(readings[field] for field in ROUTE_FIELDS)):
            for rule in list_rules(route):
                for host in rule.hosts:
                    self._by_host[host].update(rule.backends)
                if route.kind != "IngressRouteTCP":  # its middlewares are of another kind
                    self._add_guards(rule.backends, follow_chains(rule.middlewares, middlewares).values())
        self._guarded = index_pod_selectors(service for key, service in self._services.items() if key in self._guards)

    def _add_guards(self, backends: Iterable[Backend], chain: Iterable[Middleware | None]) -> None:
        if asked := {mention for middleware in filter(None, chain) for mention in middleware.mentions}:
            for backend in backends:
                self._guards[backend.namespace, backend.service].update(asked)

    def _list_guards(self, workload: Workload) -> Iterator[Mention]:
        for service in self._guarded.find(workload.labels, workload.namespace):
            yield from self._guards[service.namespace, service.name]

    def connect(self, workload: Workload) -> Workload:
        """Return a workload with the Services that it names, and those that approve its requests."""
        if isinstance(self._listed, Missing):
            return replace(workload, mentions=(), connections=self._listed)
        connections = set()
        for mention in (*workload.mentions, *self._list_guards(workload)):
            if service := next(self._find(mention), None):
                store = _STORES.get(service.owner.kind, "") if service.owner else ""
                connections.add(Connection(service.namespace, service.name, mention.rule, store))
        return replace(workload, mentions=(), connections=tuple(sorted(connections)))

    def _find(self, mention: Mention) -> Iterator[Service]:
        places = list_services_meant(mention)
        backends = self._by_host.get(mention.name, set())
        if mention.rule in ("issuer", "endpoint", "guard") and len(backends) == 1:
            places += [(backend.namespace, backend.service) for backend in backends]
        return (self._services[place] for place in places if place in self._services)
