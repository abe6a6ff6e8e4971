"""Paths that go on from a proxy to a Service, by settings that aren't routes.

The upstream of a proxy such as oauth2-proxy shares that proxy's paths. A general proxy's settings may name a Service
for other reasons, so the path is unknown. If the upstreams can't be read at all, as in Traefik's file provider, any
Service may be one. A sign-in proxy that gets a whole host is taken to guard the Services that are named like the host,
and any Service if there are none.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Backend, Way, Zone
from kubefolio.facts.factset import FactSet, once
from kubefolio.integrations import INTEGRATIONS
from kubefolio.integrations.other_proxies import list_sign_in_services, list_without_upstreams
from kubefolio.integrations.shared.backends import index_services
from kubefolio.integrations.shared.entrances import Upstream
from kubefolio.model.reach.ports import widest
from kubefolio.model.reach.statements import EVERYTHING, Statements, list_names

BEHIND_PROXY = Missing("a proxy may pass requests on to an application", "undecidable")
UNREAD_UPSTREAMS = Missing("a proxy has rules that can't be read, and they may lead to any Service", "undecidable")
BEHIND_PRIVATE_PROXY = Missing("a proxy on the private network may pass requests on to an application", "undecidable")
ABOUT_PROXIES = (BEHIND_PROXY, UNREAD_UPSTREAMS, BEHIND_PRIVATE_PROXY)
_LOGIN_HOST = re.compile(r"(.*-)?(o?auth\w*|sso|log-?in|sign-?in|id|idp|identity|accounts?|outpost)(-.*)?")
_AUTHENTIK_SERVER = re.compile(r"(^|-)authentik(-server)?$")


def list_upstreams(facts: FactSet, root_ways: Sequence[Way], *, has_forward_auth: bool) -> list[Upstream]:
    """Return where proxies may pass requests on. `root_ways` lead to the Services that get `/` of a host."""
    upstreams: list[Upstream] = []
    for integration in INTEGRATIONS:
        upstreams += integration.list_upstreams(facts)
    explained = {upstream.proxy for upstream in upstreams} | list_without_upstreams(facts)
    for proxy, hosts in _index_guarded_hosts(facts, root_ways).items():
        if proxy in explained:
            continue
        shows_login_page = _AUTHENTIK_SERVER.search(proxy.service) or (has_forward_auth and "oauth2" in proxy.service)
        labels = {host.partition(".")[0] for host in hosts}  # one page may be under several domains
        for label in sorted(labels):
            namesakes = _index_namesakes(facts).get(label, ())
            upstreams += (Upstream(proxy, service) for service in namesakes)
            if not namesakes and not (shows_login_page and len(labels) == 1):
                upstreams.append(Upstream(proxy))
    return upstreams


def _index_guarded_hosts(facts: FactSet, root_ways: Sequence[Way]) -> Mapping[Backend, set[str]]:
    """Return the hosts that each sign-in proxy gets, without login pages and those that `split_hosts` explains."""
    proxies = list_sign_in_services(facts)
    guarded = defaultdict[Backend, set[str]](set)
    if not proxies:
        return guarded
    served_directly = {host for way in root_ways if proxies.isdisjoint(way.backends) for host in way.hosts}
    for way in root_ways:
        hosts = {host for host in way.hosts if not _LOGIN_HOST.fullmatch(host.partition(".")[0])}
        for proxy in proxies.intersection(way.backends):
            guarded[proxy] |= hosts - served_directly
    return guarded


@once
def _index_namesakes(facts: FactSet) -> Mapping[str, list[Backend]]:
    """Return the Services by their names and by their namespaces, except sign-in proxies."""
    namesakes = defaultdict[str, list[Backend]](list)
    for service in index_services(facts):
        if service not in list_sign_in_services(facts):
            for name in dict.fromkeys((service.service, service.namespace)):
                namesakes[name].append(service)
    return namesakes


class ProxiedWays:
    """The paths through proxies to each Service."""

    def __init__(
        self,
        upstreams: Iterable[Upstream],
        zones: Mapping[Backend, Zone],
        root_ways: Mapping[Backend, Sequence[Way]],
        statements: Statements,
    ) -> None:
        """Take who can reach each proxy in `zones`, and in `root_ways` the paths by which it gets whole hosts."""
        self._statements = statements
        self._shared = defaultdict[Backend, list[Way]](list)
        targets = defaultdict[Backend, set[Backend | None]](set)
        for upstream in upstreams:
            targets[upstream.proxy].add(upstream.service)
            if upstream.service and upstream.is_certain:
                ways = root_ways.get(upstream.proxy, ())
                self._shared[upstream.service] += (replace(way, backends=(upstream.service,)) for way in ways)
        self._public = _follow(targets, [proxy for proxy in zones if zones[proxy] in ("internet", "unknown")])
        self._private = _follow(targets, [proxy for proxy in zones if zones[proxy] == "network"])

    def list_ways(self, service: Backend, *, has_own_way: bool) -> Iterator[Way]:
        """Yield the paths through proxies to a Service. An entry for it in `exposure` only settles an uncertain one.

        If the Service has a way in of its own, such as a LoadBalancer, an unticked row only answers for that.
        """
        shared = self._shared.get(service, ())
        yield from shared
        reason = self._find_reason(service)
        explaining = ("network",) if reason == BEHIND_PRIVATE_PROXY else ("internet", "unknown")
        if reason is None or widest(shared).zone in explaining:
            return
        statement = self._statements.find(list_names("service", f"{service.namespace}/{service.service}"))
        is_about_own_way = has_own_way and reason == BEHIND_PROXY and statement and statement.yields_to_evidence
        if statement and statement.entry != EVERYTHING and not is_about_own_way:
            return
        if statement and not statement.opens and reason != BEHIND_PROXY:
            yield Way("inside", is_stated=True, is_inferred=True)
        else:
            yield Way("unknown", backends=(service,), reason=reason)

    def _find_reason(self, service: Backend) -> Missing | None:
        if service in self._public:
            return BEHIND_PROXY
        if None in self._public:
            return UNREAD_UPSTREAMS
        return BEHIND_PRIVATE_PROXY if service in self._private or None in self._private else None


def _follow(targets: Mapping[Backend, set[Backend | None]], proxies: list[Backend]) -> set[Backend | None]:
    """Return the Services behind some proxies, also through further proxies. None stands for any Service."""
    reached: set[Backend | None] = set()
    for proxy in proxies:  # grows by the Services behind it
        new = targets.get(proxy, set()) - reached
        reached |= new
        proxies.extend(filter(None, new))
    return reached


def drop_needless_doubts(ways: Sequence[Way]) -> Sequence[Way]:
    """Return an application's paths without those through a proxy that couldn't change its verdict."""
    certain = [way for way in ways if way.reason not in (UNREAD_UPSTREAMS, BEHIND_PRIVATE_PROXY)]
    deciding = widest(certain)
    if deciding.zone == "inside":
        return ways
    if deciding.zone == "network" and not deciding.is_stated:
        return [way for way in ways if way.reason != BEHIND_PRIVATE_PROXY]
    return certain
