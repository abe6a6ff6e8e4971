"""The uptime of public services: which ones count, since when, and which of them are silent.

What a probe was once seen to watch is kept in the history. So a deleted route or tunnel doesn't erase its own outage.

Failures of a host that may be public, or of a public one that the `probes` option leaves out, count as unobserved time.

Each day counts by the zone that the history has for it. A host that becomes public counts from the last collection on,
and one that becomes private counts up to this one. If that host's probe fails, its tunnel may be broken, so it stays
public until the probe succeeds or the owner's options change. One that becomes public again counts throughout.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import cached_property
from itertools import pairwise

from msgspec.structs import replace

from kubefolio.facts.base import Untrusted
from kubefolio.facts.past.uptime_history import Memory
from kubefolio.facts.uptime import (
    DAY_MIN,
    HostUptime,
    ProbeRole,
    Span,
    Timeline,
    average_services,
    clip,
    combine,
    intersect,
    join,
    overlay,
    subtract,
)
from kubefolio.sources.prometheus.minutes import OVERLAP_MIN
from kubefolio.sources.prometheus.probes import Probe, PublicServices, parse_probe
from kubefolio.sources.prometheus.wire import Labels

_AWAITED_MIN = 30 * DAY_MIN
"""So long a silent probe is unobserved. After that, it's taken to be removed."""
_PUBLIC = ("internet", "chosen")
_OF_ROUTES = ("internet", "unknown", "private")


class Roster:
    """The probes of one collection, and those that the history remembers."""

    def __init__(
        self, services: PublicServices, memory: Memory, objective: str, period: range, *, is_unchanged: bool
    ) -> None:
        """Take the minutes for which single hosts are known, and whether the owner's options are as they were."""
        self.services = services
        self._fingerprint = memory.fingerprint
        self._period = period
        self._is_unchanged = is_unchanged
        self._past = memory.recall_hosts(objective, period.start)
        recalled = (role for role in memory.recall_roles(objective) if role.role != "unprobed")
        self._recalled = {role.fingerprint: role for role in recalled if role.service in self._past}
        self._had_routes = any(role.role in _OF_ROUTES for role in self._recalled.values())
        self._had_public = any(role.role in _PUBLIC for role in self._recalled.values())
        self._hosts = {self._identify(host): host for host in services.hosts}
        self.observe({})

    def _identify(self, name: str) -> str:
        """Return a fingerprint. Without an alias key it's the name, and nothing that has it is handed out."""
        return self._fingerprint(name) or name

    def observe(self, series: Mapping[Labels, Timeline]) -> None:
        """Take all that the server has. A service is down while any of its probes fails."""
        self._roles = dict(self._recalled) if self._is_unchanged else {}
        self._titles: dict[str, str] = {}
        self._named: dict[str, list[str]] = {}
        timelines = defaultdict[str, list[Timeline]](list)
        for labels, timeline in series.items():
            probe = parse_probe(labels)
            self._titles[self._identify(probe.title)] = probe.title
            if timeline and (role := self._assign(probe, timeline)):
                self._roles[role.fingerprint] = role
                self._named[role.service] = self.services.list_hosts(probe)
                timelines[role.service].append(timeline)
            elif timeline and self._is_removed(probe, timeline):  # a new host may be this one, renamed
                service = self._identify(probe.title)
                self._roles[service] = ProbeRole(service, service, "removed")
                timelines[service].append(timeline)
        self._observed = {service: combine(of_service, min) for service, of_service in timelines.items()}

    def _is_removed(self, probe: Probe, timeline: Timeline) -> bool:
        has_stopped = self._period.stop - timeline[-1].end > OVERLAP_MIN
        return has_stopped and probe.looks_public and not self.services.list_hosts(probe)

    def complete(self, complete: Callable[[str, Timeline], Timeline]) -> None:
        """Add other evidence to what the probes saw of each host, from its first probe on.

        Recorded outages stay, and so do recorded minutes of which nothing is known now.
        """
        completed = dict(self._observed)
        for service in sorted(self._hosts.keys() & {role.service for role in self._roles.values()}):
            since = self._find_timeline(service)[0].start
            timeline = complete(self._hosts[service], self._observed.get(service, ()))
            completed[service] = clip(timeline, since, self._period.stop)
        read = combine(self._observed.values(), min) if self._past else ()
        for service, timeline in completed.items():
            recorded = intersect([self._past.get(service, ()), read])
            outages = tuple(span for span in recorded if span.share == 0 and not span.is_off and self._is_unchanged)
            self._observed[service] = overlay(recorded, overlay(timeline, outages))

    def list_timelines(self) -> dict[str, Timeline]:
        """Return all that's known of each host that has a route."""
        return {host: self._find_timeline(service) for service, host in self._hosts.items()}

    @property
    def began(self) -> int:
        """The first minute that's known of any service; the last one without a service."""
        timelines = (*self._past.values(), *self._observed.values())
        return min((timeline[0].start for timeline in timelines if timeline), default=self._period.stop)

    def _assign(self, probe: Probe, timeline: Timeline) -> ProbeRole | None:
        """Return what a probe watches; None if that's nothing of this cluster's."""
        fingerprint = self._identify(probe.title)
        role = self.services.find_role(probe)
        earlier = self._recalled.get(fingerprint)
        if role in (None, "website") and not self.services.patterns:
            if earlier and earlier.role in _OF_ROUTES:
                return earlier
            if fingerprint in self._past and not self._recalled:  # recorded before histories had roles
                return ProbeRole(fingerprint, fingerprint, "unknown")
            if self._had_routes:  # all routes may be gone
                return None
        if role is None:
            return None
        current = ProbeRole(fingerprint, self._identify(self.services.find_host(probe) or probe.title), role)
        if earlier:
            return self._follow(earlier, current, timeline)
        return replace(current, since=self._find_opening(timeline)) if role == "internet" else current

    def _find_opening(self, timeline: Timeline) -> int:
        """Return since when a new host counts. Until its first success, its probe only saw that it had no route yet."""
        if timeline[0].share or not self._had_public:
            return 0
        first_success = next((span.start for span in timeline if span.share), self._period.stop)
        return min(first_success, self.recorded_until)

    @cached_property
    def recorded_until(self) -> int:
        """The minute up to which the history knows which services were public; 0 if it knows of none."""
        is_chosen_anew = self.services.patterns and not self._is_unchanged  # what the owner leaves out was public
        if is_chosen_anew or not self._had_public:
            return 0
        return max(timeline[-1].end for timeline in self._past.values())

    def _follow(self, earlier: ProbeRole, current: ProbeRole, timeline: Timeline) -> ProbeRole:
        """Return a probe's role after a change in the cluster or in the owner's options."""
        kept = replace(earlier, service=current.service)
        if earlier.role == current.role:
            return kept
        if (earlier.role, current.role) == ("internet", "private"):
            last = timeline[-1]
            is_working = last.share == 1 and self._period.stop - last.end <= OVERLAP_MIN
            return replace(current, since=self._period.stop) if is_working or not self._is_unchanged else kept
        if self._is_unchanged and (earlier.role in _PUBLIC or (earlier.role, current.role) == ("private", "unknown")):
            return kept
        # Without any public host, the private ones have counted all along.
        was_left_out = earlier.role == "private" and not earlier.since and (self._is_unchanged or self._had_public)
        if was_left_out and current.role != "chosen":
            return replace(current, since=self._past[earlier.service][-1].end)
        return current

    def _list_counted(self) -> list[ProbeRole]:
        """Return the probes that count now: not those of private hosts, if the internet is known to reach any."""
        roles = [role for role in self._roles.values() if role.role != "removed"]
        has_public = self.services.has_internet or any(role.role == "internet" for role in roles)
        return [role for role in roles if role.role != "private" or not has_public]

    def _find_periods(self) -> dict[str, range]:
        """Return the minutes in which each service counts. Private ones only stand in after the last public one."""
        closed = {role.service: role.since for role in self._roles.values() if role.role == "private" and role.since}
        last_closed = max(closed.values(), default=0)
        periods = {service: range(until) for service, until in closed.items()}
        for role in self._list_counted():
            if role.role != "private":
                periods[role.service] = range(role.since, self._period.stop)
            else:
                periods[role.service] = range(0 if role.since else last_closed, self._period.stop)
        return periods

    def _list_doubtful(self) -> set[str]:
        """Return the services of unknown exposure, if others are known to be public. They mustn't dilute those."""
        counted = self._list_counted()
        public = {role.service for role in counted if role.role in _PUBLIC}
        return {role.service for role in counted} - public if public else set()

    def _find_timeline(self, service: str) -> Timeline:
        return overlay(self._past.get(service, ()), self._observed.get(service, ()))

    def find_revised_start(self, asked: range) -> int:
        """Return the first minute to read again: a service may have a past that didn't count, or be back."""
        start = asked.start
        for role in self._list_counted():
            spans = clip(self._observed.get(role.service, ()), asked.start, asked.stop)
            past = self._past.get(role.service)
            if spans and past and past[-1].end <= asked.start:
                start = min(start, past[-1].end - OVERLAP_MIN)
            elif spans and not past:
                start = min(start, self._period.start)
        return start

    def average(self) -> Timeline:
        """Return the mean of the services that count, for the minutes that the server had."""
        doubtful = self._list_doubtful()
        observed = []
        awaited = []
        doubts = []
        for service, period in self._find_periods().items():
            heard = clip(self._observed.get(service, ()), period.start, period.stop)
            due = clip(join(self._list_awaited(service)), period.start, period.stop)
            if service in doubtful:
                doubts.append(subtract(due, tuple(span for span in heard if span.share == 1)))
            else:
                observed.append(heard)
                awaited.append(due)
        return average_services(observed, awaited, doubts)

    def _list_awaited(self, service: str) -> Iterator[Span]:
        """Yield when a service should have data: from its first to its last, and on while it has a route."""
        timeline = self._find_timeline(service)
        end = self._period.stop if service in self._hosts else timeline[-1].end
        for span, following in pairwise((*timeline, Span(end, end, 1))):
            yield Span(span.start, min(following.start, span.end + _AWAITED_MIN), 1)

    def list_probed(self) -> list[tuple[int, list[str]]]:
        """Return the first minute and the possible hosts of each service whose probes count now."""
        probed = []
        for service in {role.service for role in self._list_counted()} - self._list_doubtful():
            timeline = self._find_timeline(service)
            silence_min = self._period.stop - timeline[-1].end
            if service in self._hosts and silence_min < _AWAITED_MIN:
                probed.append((timeline[0].start, [self._hosts[service]]))
            elif silence_min <= OVERLAP_MIN:
                probed.append((timeline[0].start, self._named.get(service, [])))
        return probed

    def list_hosts(self) -> Iterable[HostUptime]:
        """Return each service's uptime. One without a route has no name: nobody could approve it."""
        private_until = {role.service: self._period.stop for role in self._roles.values() if role.role == "private"}
        periods = self._find_periods()
        private_until |= {role.service: periods[role.service].start for role in self._list_counted()}
        hosts = []
        for service in {*self._hosts, *(role.service for role in self.list_roles())}:
            host = self._hosts.get(service, "")
            if spans := clip(self._find_timeline(service), self._period.start, self._period.stop):
                probed = HostUptime(Untrusted(host), self._fingerprint(host) if host else service, spans)
                hosts.append(replace(probed, private_until=private_until.get(service, 0)))
        return sorted(hosts, key=lambda probed: (probed.host, probed.fingerprint))

    def list_roles(self) -> tuple[ProbeRole, ...]:
        """Return what the history should remember; nothing without an alias key."""
        return tuple(sorted(self._roles.values())) if self._fingerprint("") else ()

    def list_ignored(self) -> tuple[Untrusted, ...]:
        """Return the probes that don't count."""
        counted = {role.fingerprint for role in self._list_counted()}
        return tuple(sorted(Untrusted(title) for probe, title in self._titles.items() if probe not in counted))

    def list_silent(self) -> tuple[Untrusted, ...]:
        """Return the hosts that count, and whose probes have stopped."""
        silent = []
        for service in {role.service for role in self._list_counted()} & self._hosts.keys():
            silence_min = self._period.stop - self._find_timeline(service)[-1].end
            if OVERLAP_MIN < silence_min < _AWAITED_MIN:
                silent.append(Untrusted(self._hosts[service]))
        return tuple(sorted(silent))

    def list_doubtful_hosts(self) -> tuple[Untrusted, ...]:
        """Return the hosts that would count if the internet were known to reach them."""
        return tuple(sorted(Untrusted(self._hosts[service]) for service in self._list_doubtful() & self._hosts.keys()))

    @property
    def is_public(self) -> bool:
        """Whether the mean is of services that the internet is known to reach, or that the owner chose."""
        return any(role.role in _PUBLIC for role in self._list_counted())
