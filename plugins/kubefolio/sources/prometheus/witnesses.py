"""What kube-state-metrics and the gateways saw of each host, beside its probes."""

from collections import defaultdict
from collections.abc import Collection, Iterator
from functools import cached_property, partial

from kubefolio.facts.exposure import Backend
from kubefolio.facts.uptime import DAY_MIN, Timeline, combine, intersect
from kubefolio.sources.prometheus.catch_up import CountedRequests, add_growth, close_gaps
from kubefolio.sources.prometheus.endpoints import read_unready_minutes
from kubefolio.sources.prometheus.gateway_minutes import GatewayMinutes
from kubefolio.sources.prometheus.probes import PublicServices
from kubefolio.sources.prometheus.requests import list_gateways
from kubefolio.sources.prometheus.store import MetricStore

WITNESSED_MIN = 31 * DAY_MIN
"""How far back downtime is read. These queries cost more than those for probes."""


class Witnesses:
    """The evidence about some minutes. Its methods can raise QueryError."""

    def __init__(self, store: MetricStore, services: PublicServices, minutes: range) -> None:
        self._store = store
        self._services = services
        self._minutes = minutes
        self._gateways = [
            GatewayMinutes(gateway) for gateway in list_gateways(store, services.cluster) if gateway.expected
        ]

    def _list_days(self) -> Iterator[range]:
        end = self._minutes.stop
        for start in range(max(self._minutes.start, end - WITNESSED_MIN), end, DAY_MIN):
            yield range(start, min(start + DAY_MIN, end))

    @cached_property
    def _unready(self) -> dict[Backend, Timeline]:
        return read_unready_minutes(self._store, self._services.cluster, self._list_days())

    def complete(self, host: str, probed: Timeline) -> Timeline:
        """Return what the probes saw of a host, with its requests in their gaps. A probe may only see a login page."""
        timeline = close_gaps(probed, self._minutes, partial(self._grow, host))
        unready = [self._unready.get(backend, ()) for backend in self._services.backends[host]]
        down = intersect(unready)  # one path that's broken doesn't contradict a probe
        return combine((timeline, down), min) if down else timeline

    def _grow(self, host: str, start: int, end: int) -> CountedRequests | None:
        gateways = (gateway for gateway in self._gateways if host in gateway.hosts)
        return add_growth([growth for gateway in gateways if (growth := gateway.grow(start, end).get(host))])

    def find_downtime(self, hosts: Collection[str]) -> dict[str, Timeline]:
        """Return when hosts without a probe had a Service without a ready pod, or answered nothing but errors."""
        down = defaultdict[str, list[Timeline]](list)
        for host in hosts:
            down[host] += [self._unready.get(backend, ()) for backend in self._services.backends[host]]
        for gateway in self._gateways:
            for host, timeline in gateway.read_failing(hosts, self._list_days()):
                down[host].append(timeline)
        return {host: combine(down[host], min) for host in hosts}
