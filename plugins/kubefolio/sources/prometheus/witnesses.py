"""What kube-state-metrics and the gateways saw of each host, beside its probes."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cached_property, partial

from kubefolio.facts.exposure import Backend
from kubefolio.facts.uptime import DAY_MIN, Timeline, clip, combine, intersect, overlay, subtract
from kubefolio.sources.prometheus.catch_up import CountedRequests, add_growth, close_gaps
from kubefolio.sources.prometheus.disputes import Disputes
from kubefolio.sources.prometheus.endpoints import read_unready_minutes
from kubefolio.sources.prometheus.gateway_minutes import GatewayMinutes
from kubefolio.sources.prometheus.probes import PublicServices, parse_probe
from kubefolio.sources.prometheus.requests import list_gateways
from kubefolio.sources.prometheus.store import MetricStore
from kubefolio.sources.prometheus.wire import Labels

WITNESSED_MIN = 31 * DAY_MIN
"""How far back downtime is read. These queries cost more than those for probes."""


class Witnesses:
    """The evidence about some minutes. Its methods can raise QueryError."""

    def __init__(
        self,
        store: MetricStore,
        services: PublicServices,
        minutes: range,
        known: Mapping[str, Timeline],
        pauses: Iterable[tuple[Labels, Timeline]],
    ) -> None:
        """Take all that the probes and the history know of each host, and when each probe was paused."""
        self._store = store
        self._services = services
        self._minutes = minutes
        self._gateways = [
            GatewayMinutes(gateway, services) for gateway in list_gateways(store, services.cluster) if gateway.expected
        ]
        self._disputes = Disputes(store, services, self._gateways, known)
        self._paused: dict[str, Timeline] = {}
        for labels, paused in pauses:
            if paused and (host := services.find_host(parse_probe(labels))):
                self._paused[host] = combine((self._paused.get(host, ()), paused), min)

    def _list_days(self) -> Iterator[range]:
        end = self._minutes.stop
        for start in range(max(self._minutes.start, end - WITNESSED_MIN), end, DAY_MIN):
            yield range(start, min(start + DAY_MIN, end))

    @cached_property
    def _unready(self) -> dict[Backend, Timeline]:
        return read_unready_minutes(self._store, self._services.cluster, self._list_days())

    @cached_property
    def _failing_in_pauses(self) -> dict[str, Timeline]:
        paused = combine(self._paused.values(), min)
        days = [day for day in self._list_days() if clip(paused, day.start, day.stop)]
        return self._read_failing(self._paused, days)

    def complete(self, host: str, probed: Timeline) -> Timeline:
        """Return what the probes saw of a host, with its requests in their gaps. A probe may only see a login page."""
        timeline = close_gaps(probed, self._minutes, partial(self._grow, host))
        unready = [self._unready.get(backend, ()) for backend in self._services.backends[host]]
        down = intersect(unready)  # one path that's broken doesn't contradict a probe
        timeline = subtract(timeline, self._disputes.find(host, subtract(probed, down), self._minutes.start))
        if paused := self._paused.get(host):
            timeline = overlay(intersect([self._failing_in_pauses.get(host, ()), paused]), timeline)
        return combine((timeline, down), min) if down else timeline

    def _grow(self, host: str, start: int, end: int) -> CountedRequests | None:
        if clip(self._paused.get(host, ()), start, end):  # the internet was away, so these came from the home network
            return None
        gateways = (gateway for gateway in self._gateways if host in gateway.hosts)
        return add_growth([growth for gateway in gateways if (growth := gateway.grow(start, end).get(host))])

    def find_downtime(self, hosts: Collection[str]) -> dict[str, Timeline]:
        """Return when hosts without a probe had a Service without a ready pod, or answered nothing but errors."""
        failing = self._read_failing(hosts, list(self._list_days()))
        down = {}
        for host in hosts:
            unready = (self._unready.get(backend, ()) for backend in self._services.backends[host])
            down[host] = combine((*unready, failing.get(host, ())), min)
        return down

    def _read_failing(self, hosts: Collection[str], days: Sequence[range]) -> dict[str, Timeline]:
        failing = defaultdict[str, list[Timeline]](list)
        for gateway in self._gateways:
            for host, timeline in gateway.read_failing(hosts, days):
                failing[host].append(timeline)
        return {host: combine(timelines, min) for host, timelines in failing.items()}
