"""The public services that no probe watches. They can be seen to be down, but not to be up."""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from functools import cached_property

from kubefolio.facts.base import Untrusted
from kubefolio.facts.exposure import Backend
from kubefolio.facts.merge import seen
from kubefolio.facts.past.uptime_history import Memory
from kubefolio.facts.uptime import HostUptime, ProbeRole, Span, Timeline, clip, combine, join, minute_of, subtract
from kubefolio.integrations.shared.backends import index_pod_selectors
from kubefolio.sources.prometheus.probes import PublicServices, parse_probe
from kubefolio.sources.prometheus.wire import Labels
from kubefolio.support.arithmetic import exact_sum


class UnprobedHosts:
    """The hosts of one collection that have no probe that counts, and those that the history remembers."""

    def __init__(
        self, services: PublicServices, memory: Memory, objective: str, period: range, recorded_until: int = 0
    ) -> None:
        """Take the minutes for which single hosts are known, and up to when the public ones are on record."""
        self._recorded_until = recorded_until
        self._services = services
        self._fingerprint = memory.fingerprint
        self._period = period
        self._recalled = {
            role.fingerprint: role.since for role in memory.recall_roles(objective) if role.role == "unprobed"
        }
        past = memory.recall_hosts(objective, period.start) if self._recalled else {}
        self._down = {service: past[service] for service in self._recalled.keys() & past.keys()}
        self.hosts: dict[str, str] = {}
        """One host of each service, by what stands for it in the history."""
        self._beginnings: list[int] = []
        """When each service began, with or without a probe."""
        self._several_since = period.stop
        """The minute from which a second service was probed."""
        self.probed = 0
        """The number of services whose probes count."""
        self.count = 0
        """The least number of services without one."""

    def select(self, probed: Sequence[tuple[int, Sequence[str]]]) -> None:
        """Take each probed service's first minute and hosts. Another host of its Services is no service of its own."""
        backends = self._services.backends
        watched = set[Backend]().union(*(backends[host] for _, hosts in probed for host in hosts))
        by_backends: dict[frozenset[Backend], str] = {}
        for host in sorted(self._services.public_hosts):
            if not backends[host] <= watched:
                by_backends.setdefault(frozenset(backends[host]), host)
        self.hosts = {self._fingerprint(f"unprobed {host}") or host: host for host in by_backends.values()}
        self.probed = len(probed)
        firsts: dict[frozenset[Backend], int] = {}
        for first, hosts in sorted(probed):
            firsts.setdefault(frozenset[Backend]().union(*(backends[host] for host in hosts)), first)
        self._several_since = min(list(firsts.values())[1:], default=self._period.stop)
        # A probe that the owner chose, and that matches no host, may watch one of these.
        unmatched = sum(not hosts for _, hosts in probed) if self._services.patterns else 0
        self.count = max(0, len(self.hosts) - unmatched)
        self._beginnings = sorted((*(first for first, _ in probed), *map(self._find_beginning, self.hosts)))

    def _find_opening(self, service: str) -> int:
        """Return the minute up to which the history shows that a service wasn't public."""
        return self._recalled.get(service, self._recorded_until)

    def _find_beginning(self, service: str) -> int:
        """Return the minute since which a service has been public and has had a workload; 0 if that isn't known."""
        backends = self._services.backends[self.hosts[service]]
        times = (time for backend in backends for time in self._creations.get(backend, ()))
        return max(self._find_opening(service), min(map(minute_of, times), default=0))

    @cached_property
    def _creations(self) -> dict[Backend, list[datetime]]:
        cluster = self._services.cluster
        services = index_pod_selectors(seen(cluster.services))
        creations = defaultdict[Backend, list[datetime]](list)
        for workload in seen(cluster.deployments, cluster.stateful_sets):
            for service in services.find(workload.labels, workload.namespace):
                if workload.created_at:
                    creations[Backend(service.namespace, service.name)].append(workload.created_at)
        return creations

    @property
    def has_new(self) -> bool:
        """Whether the past of a service may count, and hasn't been read yet."""
        return not (self._recorded_until or self.hosts.keys() <= self._recalled.keys())

    def observe(self, down: Mapping[str, Timeline], series: Mapping[Labels, Timeline]) -> None:
        """Take the minutes in which each host was down, and all probes: the owner may have left some out."""
        failures = defaultdict[str, list[Timeline]](list)
        for labels, timeline in series.items():
            host = self._services.find_host(parse_probe(labels))
            failures[host].append(tuple(span for span in timeline if span.share < 1))
        for service, host in self.hosts.items():
            seen_down = combine((self._down.get(service, ()), down[host], *failures[host]), min)
            self._down[service] = clip(seen_down, self._find_opening(service), self._period.stop)

    def lower(self, mean: Timeline) -> Timeline:
        """Return the mean of the probed services, with the downtime of these. Otherwise they fare like those.

        If the owner chose the probes, the others' downtime only lowers what's surely up.
        """
        spans = []
        down_counts = combine(self._down.values(), lambda shares: exact_sum(1 - share for share in shares))
        for outage in down_counts:
            services = bisect_right(self._beginnings, outage.start)  # later ones mustn't dilute it
            part = outage.share / max(services, outage.share + 1)
            for span in clip(mean, outage.start, outage.end):
                up = span.share * span.coverage * (1 - part)
                down = (1 - span.share) * span.coverage
                if not self._services.patterns:
                    down += (1 - down) * part
                known = up + down
                spans.append(Span(span.start, span.end, round(up / known, 9), coverage=round(known, 9)))
        return join((*subtract(mean, down_counts), *spans))

    def add_general(self, mean: Timeline) -> None:
        """Take each host as down while the probes of all others failed, if there are several."""
        general = tuple(span for span in mean if span.share == 0 and span.coverage == 1)
        for service in self.hosts if general else ():
            since = max(self._several_since, self._find_beginning(service))
            self._down[service] = combine((self._down.get(service, ()), clip(general, since, self._period.stop)), min)

    def list_hosts(self) -> Iterator[HostUptime]:
        """Yield the downtime of each service that had any."""
        for service, down in sorted(self._down.items()):
            if spans := clip(down, self._period.start, self._period.stop):
                fingerprint = service if self._fingerprint("") else ""
                yield HostUptime(Untrusted(self.hosts.get(service, "")), fingerprint, spans, is_probed=False)

    def list_roles(self) -> list[ProbeRole]:
        """Return what the history should remember; nothing without an alias key."""
        services = sorted({*self.hosts, *self._down}) if self._fingerprint("") else []
        return [ProbeRole(service, service, "unprobed", self._find_opening(service)) for service in services]
