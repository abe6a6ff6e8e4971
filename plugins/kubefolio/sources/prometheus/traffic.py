"""Read the traffic of the last whole days: what earlier collections have, and the rest from the server.

What the counters don't show:

- When a gateway restarts, the requests since its last scrape are lost.
- Requests that arrive while Prometheus is down count towards the day on which it comes back. They're lost if the
  gateway restarts in the meantime.
- The requests of a public route that's added and deleted again between two collections aren't counted.
- If two applications share one counter, their requests count in the cluster's total, but neither gets its own figure.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import UTC, date, datetime, time, timedelta

from msgspec.structs import replace

from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import Query, QueryResult
from kubefolio.facts.past.uptime_history import Memory
from kubefolio.facts.problems import is_failure
from kubefolio.facts.traffic import TRAFFIC, WINDOW_DAYS, Audience, Served, Tally, Traffic, add_by_day
from kubefolio.facts.uptime import DAY_MIN, minute_of
from kubefolio.sources.prometheus.checks import count_checks
from kubefolio.sources.prometheus.endpoints import read_unready
from kubefolio.sources.prometheus.gateway_minutes import GatewayMinutes
from kubefolio.sources.prometheus.probes import PublicServices
from kubefolio.sources.prometheus.requests import Backends, GatewayCounters, list_gateways
from kubefolio.sources.prometheus.store import MetricStore, QueryError
from kubefolio.sources.prometheus.streams import Stream
from kubefolio.sources.prometheus.usual_hours import UsualHours

_QUERY = Query(TRAFFIC, "")
_RETRIED_DAYS = 14
_ROUTE_FIELDS = ("ingresses", "ingress_routes", "traefik_services", "http_routes", "grpc_routes")

_Owner = Backends | str
"""Some Services, or their fingerprint once they're gone."""
_Account = tuple[_Owner, Audience]


def read_traffic(
    store: MetricStore, cluster: FactSet, memory: Memory, watched: Iterable[QueryResult] = ()
) -> list[QueryResult]:
    """Return the result that has the traffic, if there's any. If a query fails, it has the days known by then.

    The uptimes among the `watched` results say when there were outages.
    """
    if lacks_routes(cluster):
        return []
    gateways = list_gateways(store, cluster)
    streams = {stream for gateway in gateways for stream in gateway.expected.values()}
    ledger = _Ledger(memory, streams, cluster, store.now.date())
    method = memory.fingerprint(f"{TRAFFIC} by audience {store.cluster} {memory.traffic_options}")
    try:
        _read_days(
            store, gateways, PublicServices(cluster), ledger, watched, is_changed=method != memory.traffic.method
        )
    except QueryError as error:
        traffic = ledger.finish(memory.traffic.method or method)
        return [replace(error.as_result(_QUERY), traffic=traffic)]
    return [replace(_QUERY.answered(()), traffic=ledger.finish(method))] if ledger.observed else []


def lacks_routes(cluster: FactSet) -> bool:
    """Return whether reading some routes failed. Without them, a day would be recorded with too few requests."""
    return any(is_failure(getattr(cluster, field).value) for field in _ROUTE_FIELDS)


class _Ledger:
    """The tallies of the window. What was recorded stays, whatever becomes of its Services and routes."""

    def __init__(self, memory: Memory, streams: set[Stream], cluster: FactSet, today: date) -> None:
        start = today - timedelta(days=WINDOW_DAYS)
        self.gateways = set(memory.traffic.gateways)
        self.observed = {day: minutes for day, minutes in memory.traffic.observed if day >= start}
        self._has_past = memory.traffic.has_past is True or len(self.observed) < len(memory.traffic.observed)
        self._yesterday = today - timedelta(days=1)
        self._fingerprint = memory.fingerprint
        self._audiences = defaultdict[_Owner, set[Audience]](set)
        for stream in streams:
            self._audiences[stream.backends].update(filter(None, [stream.audience]))
        self._tallies = defaultdict[_Account, dict[date, Tally]](dict)
        self._marks = defaultdict[_Account, set[str]](set)
        for served, owner in self._find_owners(memory.traffic.served, streams, cluster):
            audience = served.known_audience
            if audience == "unknown" and "internet" in self._audiences[owner]:  # as older releases took it
                audience = "internet" if len(self._audiences[owner]) == 1 else "mixed"
            tallies = add_by_day((*self._tallies[owner, audience].values(), *served.tallies))
            self._tallies[owner, audience] = {tally.day: tally for tally in tallies if tally.day >= start}
            self._marks[owner, audience].update(served.known_marks)
        self._marked = {mark: account for account, marks in self._marks.items() for mark in marks}
        self._accounts = {stream: self.assign(stream) for stream in streams}
        labels = set(self._mark(name for stream in streams for name in stream.names))
        for marks in self._marks.values():  # a label belongs to its latest account
            marks.difference_update(labels)
        for stream, account in self._accounts.items():
            self._marks[account].update(self._mark((*stream.names, *stream.hosts)))

    def _mark(self, names: Iterable[str]) -> list[str]:
        return list(filter(None, map(self._fingerprint, names)))

    def _identify(self, owner: _Owner) -> str:
        return owner if isinstance(owner, str) else self._fingerprint(_spell(owner))

    def _find_owners(
        self, recorded: Sequence[Served], streams: set[Stream], cluster: FactSet
    ) -> Iterator[tuple[Served, _Owner]]:
        """Yield what was recorded with its Services. If they're gone, new ones that took over their host inherit it."""
        services = [(Backend(service.namespace, service.name),) for service in seen(cluster.services)]
        existing = {self._identify(backends) or backends: backends for backends in (*services, *self._audiences)}
        known = {served.fingerprint or served.backends for served in recorded}
        new = [stream for stream in streams if (self._identify(stream.backends) or stream.backends) not in known]
        hosts = [(stream.backends, set(self._mark(stream.hosts))) for stream in new]
        for served in recorded:
            heirs = {backends for backends, marks in hosts if marks.intersection(served.known_marks)}
            heir = heirs.pop() if len(heirs) == 1 else None
            owner = existing.get(served.fingerprint or served.backends) or heir or served.backends
            yield served, owner or served.fingerprint

    def assign(self, stream: Stream) -> _Account:
        """Return a stream's account. Only the recorded days show who reached a route that's rejected or gone."""
        if stream.audience:
            return stream.backends, stream.audience
        recorded = (self._marked[mark] for mark in self._mark(stream.names) if mark in self._marked)
        return next(recorded, (stream.backends, "private" if self._marked else "mixed"))

    def add_day(self, day: date, minutes: int, counted: list[tuple[Stream, Tally]]) -> None:
        """Add what all gateways counted. Services that had requests on an earlier day and no counter now had none."""
        parts = defaultdict[_Account, list[Tally]](list)
        for stream, tally in counted:
            owner, audience = self.assign(stream)
            if owner:
                parts[owner, audience].append(tally)
        owners = {owner for owner, _ in parts}
        has_errors = bool(counted) and all(tally.errors is not None for _, tally in counted)
        routed = set(self._accounts.values())
        for (owner, audience), tallies in self._tallies.items():
            is_live = (owner, audience) in routed or any(tally.requests for tally in tallies.values())
            if audience != "internet" and owner in owners:  # its audience may have changed
                tallies.pop(day, None)
            elif is_live and tallies and min(tallies) < day:
                tallies.setdefault(day, Tally(day, 0, 0 if has_errors else None, 0, 0))
        for (owner, audience), of_account in parts.items():
            public = self._tallies.get((owner, "internet"), {}).get(day)
            was_public = public and public.requests and (owner, "internet") not in parts
            if not was_public:
                (self._tallies[owner, audience][day],) = add_by_day(of_account)
        self.observed[day] = minutes

    def add_caveats(
        self, day: date, probes: Iterable[tuple[set[str], float]], unready: Mapping[Backend, float]
    ) -> None:
        """Add the probes' requests, and the time in which an unready Service or a rejected route hid failures.

        Each probe has its hosts and its checks. Each Service has its unready share of the day.
        """
        checks = defaultdict[_Account, float](float)
        for hosts, sent in probes:
            for account in self._find_accounts(stream for stream in self._accounts if stream.hosts & hosts):
                checks[account] += sent
        without_pods = defaultdict[_Account, float](float)
        for backend, share in unready.items():
            for account in self._find_accounts(stream for stream in self._accounts if backend in stream.backends):
                without_pods[account] = max(without_pods[account], share)
        rejected = self._find_accounts(stream for stream in self._accounts if not stream.audience)
        for account in {*checks, *without_pods, *rejected}:
            if tally := self._tallies.get(account, {}).get(day):
                caveats = tally.known_caveats
                failures = max(tally.errors or 0, caveats.failed, caveats.unanswered)
                busiest = max(other.requests for other in self._tallies[account].values())
                uncounted = without_pods[account] - failures / max(1, busiest)
                is_closed = account in rejected and (day == self._yesterday or not tally.requests)
                blind = 1 if is_closed else round(max(0, uncounted), 6)
                sent = min(tally.requests, round(checks[account]))
                self._tallies[account][day] = replace(tally, caveats=replace(caveats, probes=sent, blind=blind))

    def lacks_outage_rates(self, day: date) -> bool:
        return not any(day in tallies and tallies[day].outage_rates for tallies in self._tallies.values())

    def add_outage_rates(self, day: date, usual: UsualHours) -> None:
        """Add the usual traffic at the times of a day's outages, or raise QueryError."""
        hosts = defaultdict[_Account, set[str]](set)
        for stream, account in self._accounts.items():
            hosts[account] |= stream.hosts
        for account, tallies in self._tallies.items():
            if day in tallies and (rates := usual.find_rates(account, hosts[account], day)):
                tallies[day] = replace(tallies[day], outage_rates=rates)

    def _find_accounts(self, streams: Iterable[Stream]) -> set[_Account]:
        """Return the accounts of some streams, and the public ones that they had before a tunnel went down."""
        accounts = {self._accounts[stream] for stream in streams}
        return accounts | {(owner, "internet") for owner, _ in accounts if "internet" not in self._audiences[owner]}

    def finish(self, method: str) -> Traffic:
        served = []
        for (owner, audience), days in self._tallies.items():
            if days:
                backends = () if isinstance(owner, str) else owner
                marks = tuple(sorted(self._marks[owner, audience]))
                served.append(Served(backends, self._identify(owner), add_by_day(days.values()), audience, marks))
        served.sort(key=lambda entry: (entry.backends, entry.fingerprint, entry.known_audience))
        observed = tuple(sorted(self.observed.items()))
        return Traffic(tuple(sorted(self.gateways)), observed, tuple(served), method, self._has_past)


def _spell(backends: Backends) -> str:
    return " ".join(f"{backend.namespace}/{backend.service}" for backend in backends)


def _read_days(
    store: MetricStore,
    gateways: Mapping[GatewayCounters, str],
    services: PublicServices,
    ledger: _Ledger,
    watched: Iterable[QueryResult],
    *,
    is_changed: bool,
) -> None:
    """Add the days of which the server has more than the ledger; with other options, also those with as much."""
    scraped = defaultdict[date, dict[GatewayCounters, int]](dict)
    for gateway in gateways:
        by_day = gateway.read_minutes()
        for day, minutes in by_day.items():
            scraped[day][gateway] = minutes
        has_gaps = 0 < sum(by_day.values()) < WINDOW_DAYS * DAY_MIN
        for day, minutes in GatewayMinutes(gateway, services).read_caught_up() if has_gaps else ():
            if day in by_day:
                scraped[day][gateway] += minutes
    new_days = []
    for day, by_gateway in sorted(scraped.items()):
        minutes = min(by_gateway.values())
        known_minutes = ledger.observed.get(day, 0)
        if minutes > known_minutes or (is_changed and minutes == known_minutes):
            counted = {gateway: list(gateway.read_day(day)) for gateway in by_gateway}
            midnight = minute_of(datetime.combine(day, time(), UTC))
            probes = count_checks(store, services, range(midnight, midnight + DAY_MIN))
            unready = read_unready(store, day, services.cluster)
            ledger.gateways.update(
                gateways[gateway]
                for gateway, tallies in counted.items()
                if any(stream.backends for stream, _ in tallies)
            )
            ledger.add_day(day, minutes, [tally for tallies in counted.values() for tally in tallies])
            ledger.add_caveats(day, probes, unready)
            new_days.append(day)
    usual = UsualHours(scraped, {result.id: result.uptime for result in watched if result.uptime}, ledger.assign)
    unrated = filter(ledger.lacks_outage_rates, sorted(scraped)[-_RETRIED_DAYS:])  # an earlier query may have failed
    for day in sorted({*new_days, *unrated}):
        ledger.add_outage_rates(day, usual)
