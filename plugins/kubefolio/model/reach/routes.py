"""Who can reach a route's hosts, by its gateway's address, tunnels, the `exposure` option and allow lists."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from typing import NamedTuple

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.exposure import Backend, Way
from kubefolio.facts.factset import FactSet
from kubefolio.facts.routing import TunnelRule
from kubefolio.integrations import INTEGRATIONS, aws_load_balancer, cloudflare_tunnel, external_dns
from kubefolio.integrations.shared.addresses import covers, is_placeholder, overlap
from kubefolio.integrations.shared.entrances import Attachment, Entrance, Guard, hop
from kubefolio.model.reach.ports import (
    ALLOW_LIST,
    MASQUERADED,
    NO_ADDRESS,
    Ports,
    doubt,
    judge_addresses,
    may_be_forwarded,
    restrict,
    widest,
)
from kubefolio.model.reach.sharing import Port, SharedPorts, list_ports, name_entrance
from kubefolio.model.reach.split_hosts import has_sign_in_proxy, list_root_backends
from kubefolio.model.reach.statements import EVERYTHING, NOT_LISTED, Statement, Statements, list_names
from kubefolio.model.reach.wiring import Wiring, place_of

UNCLEAR_TARGET = Missing("a tunnel forwards its host to something that wasn't recognised", "undecidable")
UNCLEAR_HOST = Missing("its host can't be compared with the tunnel's rules", "undecidable")
MAY_BE_FORWARDED = Missing("its address is private, but its name suggests that a router forwards a port", "undecidable")
UNEXPLAINED_TARGET = Missing("nothing that was read shows where its DNS target leads", "undecidable")
_MAY_MATCH = Missing("its route names no exact host, and may match one that the internet reaches", "undecidable")
_MAY_SHARE = Missing("its controller may also serve it at another address, which more people can reach", "undecidable")
_MAY_BE_OPEN = ("internet", "unknown")
OUTWARD_NAME = re.compile(r"\b(external|public)\b[^/]*$")
_WITHOUT_HOSTS = ("TCPRoute", "UDPRoute", "IngressRouteTCP", "IngressRouteUDP")
_STATED_OPEN = Way("internet", is_stated=True)


def is_conjectured(way: Way) -> bool:
    """Return whether a network path is unproven: its hops are a guess, or it's private by the `exposure` option."""
    return way.reason in (UNCLEAR_TARGET, UNCLEAR_HOST, _MAY_MATCH) or (way.is_stated and way.zone == "network")


class _PublicPorts(NamedTuple):
    """The ports of each rule through which the internet reaches one host, unless its gateway is called private."""

    by_backends: defaultdict[tuple[Backend, ...], set[frozenset[Port]]]
    of_sign_in_proxies: set[frozenset[Port]]


class RouteJudge:
    """Finds the network paths to the rules of one cluster's routes."""

    def __init__(self, facts: FactSet, wiring: Wiring, ports: Ports, statements: Statements) -> None:
        self._facts = facts
        self._wiring = wiring
        self._ports = ports
        self._statements = statements
        self._shared = SharedPorts(wiring.attachments, wiring.entrances)
        self._public_ports: dict[str, _PublicPorts] = {}

    def list_ways(self, attachment: Attachment) -> Iterator[Way]:
        """Yield the network paths to a route's rule: one for each group of its hosts with the same exposure."""
        guards = self._list_guards(attachment)
        hosts_by_way = defaultdict[Way, list[Untrusted]](list)
        entrance = (attachment.entrance.kind, attachment.entrance.name)
        route = hop(attachment.route.kind, attachment.route)
        for host in attachment.rule.hosts or (attachment.rule.pattern_domain,):
            way = widest(
                [self._judge_host(attachment, host, guards), *self._through_other_routes(attachment, host, guards)]
            )
            if way.zone == "inside" and aws_load_balancer.is_running(self._facts):  # it may be in a target group
                way = doubt(way, NO_ADDRESS)
            way = self._statements.apply_to_route(way, entrance, route, host if attachment.rule.hosts else "")
            hosts_by_way[way] += [host] if host in attachment.rule.hosts else []
        for way, hosts in hosts_by_way.items():
            yield replace(
                self._state_by_backend(way, attachment),
                through=attachment.entrance.kind,
                entrance=attachment.entrance.name,
                hosts=tuple(host for host in hosts if host not in ("", "*")),
                backends=self._wiring.follow(attachment.rule.backends),
                hops=(*way.hops, *attachment.entrance.hops, route),
                tls=attachment.tls,
                sign_in=next((guard.sign_in for guard in guards if guard.sign_in), ""),
            )

    def _list_guards(self, attachment: Attachment) -> list[Guard]:
        guards = [Guard(clients=attachment.rule.clients, unread=attachment.doubt)]
        for integration in INTEGRATIONS:
            guards += integration.list_guards(self._facts, attachment)
        return guards

    def _judge_host(self, attachment: Attachment, host: str, guards: Sequence[Guard]) -> Way:
        entrance = attachment.entrance
        targets = external_dns.resolve(self._facts, [host, *attachment.route.dns_targets, *entrance.dns_targets])
        to_tunnel = {target for target in targets if target.endswith(cloudflare_tunnel.DOMAIN)}
        direct = self._judge_port(entrance, host, targets - to_tunnel - {host})
        tunnelled = widest(self._through_tunnels(attachment, host, has_record=bool(to_tunnel)))
        names = name_entrance(entrance)
        if direct.through == "nodes":
            names.append("nodes")

        tunnelled = _guard_tunnel(tunnelled, guards)
        way = widest([self._guard_port(direct, entrance, guards), tunnelled])
        stated = self._state(replace(way, through=entrance.kind), attachment, host, names, guards)
        is_proven = tunnelled.zone == "internet" and (to_tunnel or tunnelled.hosts == (host,))
        return replace(way if is_proven else stated, through=entrance.kind, hosts=())

    def _judge_port(self, entrance: Entrance, host: str, dns_targets: set[str]) -> Way:
        way = self._ports.of_entrance(entrance, dns_targets)
        if way.zone == "network" and judge_addresses(dns_targets).zone == "internet":  # a forwarded port
            return replace(way, zone="internet")
        if way.zone == "network" and (reason := self._suspect_forwarding(entrance, host, dns_targets)):
            return doubt(way, reason)
        unread = (other for other in self._shared.list_neighbours(entrance) if other.is_unread)
        at_most = widest([way, *map(self._ports.of_entrance, unread)])
        return way if way.zone in ("unknown", at_most.zone) else doubt(way, _MAY_SHARE)

    def _suspect_forwarding(self, entrance: Entrance, host: str, dns_targets: set[str]) -> Missing | None:
        """Return why a router may forward a port to a gateway, unless `exposure.internet` would have listed it.

        The signs are a DNS target such as a router's dynamic name, and a name like `external` that no tunnel explains.
        With `others: unknown`, every gateway needs an entry, unless a tunnel's rules tell its public hosts.
        """
        if self._statements.doubts_others and not self._wiring.has_tunnel(entrance):
            return NOT_LISTED
        if self._statements.lists_internet and not self._statements.is_unsorted([*name_entrance(entrance), host]):
            return None
        for target in dns_targets.difference(entrance.addresses):
            if not external_dns.is_explained(self._facts, target):
                return UNEXPLAINED_TARGET
        if not OUTWARD_NAME.search(entrance.name) or self._wiring.tunnels.hidden:
            return None
        return None if self._wiring.has_tunnel(entrance) else MAY_BE_FORWARDED

    def _guard_port(self, way: Way, entrance: Entrance, guards: Iterable[Guard]) -> Way:
        for guard in guards:
            if guard.clients == "private" and way.zone in _MAY_BE_OPEN and self._ports.hides_clients(entrance):
                way = doubt(way, MASQUERADED)
            else:
                way = restrict(way, guard.clients)
            if guard.unread and way.zone == "internet":
                way = doubt(way, guard.unread)
        return way

    def _through_other_routes(self, attachment: Attachment, host: str, guards: Sequence[Guard]) -> Iterator[Way]:
        """Yield the network paths through outer routes to this route's gateway, such as a cloud's Ingress to Istio."""
        for service in attachment.entrance.services:
            for outer in self._wiring.leading_to.get(place_of(service), ()):
                if service in outer.entrance.services:
                    continue
                if any(overlap(outer_host, host) for outer_host in outer.rule.hosts or ("",)):
                    way = _guard_tunnel(self._judge_host(outer, host, self._list_guards(outer)), guards)
                    yield replace(way, hops=(*way.hops, hop(outer.route.kind, outer.route)))

    # --- the owner's word

    def _state(self, way: Way, attachment: Attachment, host: str, names: list[str], guards: Sequence[Guard]) -> Way:
        """Return a route's network path as the `exposure` option changes it.

        An entry for the exact host overrides IP allow lists. With a broader one, like `gateway/public`, they apply.
        """
        statement = self._statements.find(names, host, self._shared.list_names(attachment))
        # With split DNS, a public host also has a route at a private gateway, which its entry doesn't open.
        if statement and statement.opens and way.zone != "internet":
            private_gateway = self._find_private_gateway(attachment)
            if private_gateway and self._is_public_elsewhere(attachment, host):
                statement = private_gateway
        if statement and _is_exact(host) and statement.entry.lower() == host.lower():
            return statement.apply(way)
        if statement and statement.opens:
            by_statement = replace(_STATED_OPEN, hops=way.hops, is_inferred=not _is_about(statement, attachment))
            opened = self._guard_stated(by_statement, attachment.entrance, guards)
            changes_nothing = way.zone == "internet" or (opened.zone == "network" and way.zone != "unknown")
            return way if changes_nothing else opened
        others = list(self._by_stated_hosts(attachment, host, is_closed=bool(statement)))
        is_named = statement is not None and statement.entry != EVERYTHING
        if not is_named and any(map(self._statements.opens, self._shared.list_possible_names(attachment))):
            others.append(Way("unknown", reason=_MAY_SHARE))
        by_others = self._guard_stated(replace(widest(others), hops=way.hops), attachment.entrance, guards)
        own = statement.apply(way) if statement else way
        if statement and not _is_about(statement, attachment):
            own = replace(own, is_inferred=True)
        return widest([by_others, own] if own.reason == NO_ADDRESS else [own, by_others])

    def _is_public_elsewhere(self, attachment: Attachment, host: str) -> bool:
        """Return whether the internet reaches a rule's host and Services at another port that's not called private."""
        public = self._find_public_ports(host)
        candidates = public.by_backends[attachment.rule.backends]
        if list_root_backends(attachment):  # a sign-in proxy passes the whole host on
            candidates = candidates | public.of_sign_in_proxies
        own_ports = list_ports(attachment) | self._shared.list_possible_ports(attachment)
        return any(map(own_ports.isdisjoint, candidates))

    def _find_public_ports(self, host: str) -> _PublicPorts:
        """Return where the internet reaches a host. It can have thousands of rules, so they're only judged once."""
        if host not in self._public_ports:
            public = _PublicPorts(defaultdict(set), set())
            for other in self._attachments_by_host[host]:
                if self._find_private_gateway(other):
                    continue
                if self._judge_host(other, host, self._list_guards(other)).zone != "internet":
                    continue
                ports = frozenset(list_ports(other))
                public.by_backends[other.rule.backends].add(ports)
                if has_sign_in_proxy(list_root_backends(other)):
                    public.of_sign_in_proxies.add(ports)
            self._public_ports[host] = public
        return self._public_ports[host]

    @cached_property
    def _attachments_by_host(self) -> defaultdict[str, list[Attachment]]:
        by_host = defaultdict[str, list[Attachment]](list)
        for attachment in self._wiring.attachments:
            for host in attachment.rule.hosts:
                by_host[host].append(attachment)
        return by_host

    def _find_private_gateway(self, attachment: Attachment) -> Statement | None:
        """Return the entry of `exposure.network` that names a rule's gateway, unless a more specific one opens it."""
        statement = self._statements.find(name_entrance(attachment.entrance), "", self._shared.list_names(attachment))
        if statement is None or statement.opens or statement.entry == EVERYTHING:
            return None
        return statement

    def _guard_stated(self, way: Way, entrance: Entrance, guards: Iterable[Guard]) -> Way:
        if way.zone in _MAY_BE_OPEN and (self._wiring.tunnels.hidden or self._wiring.has_tunnel(entrance)):
            return _guard_tunnel(way, guards)
        return self._guard_port(way, entrance, guards)

    def _by_stated_hosts(self, attachment: Attachment, host: str, *, is_closed: bool) -> Iterator[Way]:
        """Yield the network paths by which hosts in `exposure.internet` may reach a rule with a wildcard or no host."""
        is_empty_rule = not (host or attachment.rule.backends)
        if _is_exact(host) or attachment.route.kind in _WITHOUT_HOSTS or is_empty_rule:
            return
        if self._statements.has_nameless_public_host:
            yield Way("unknown", reason=_MAY_MATCH)
        own = list_ports(attachment)
        possible = own | self._shared.list_possible_ports(attachment)
        for entry in self._statements.list_public_hosts(host):
            serving = self._shared.find_serving(entry)
            controllers = {port.controller for port in serving}
            may_lead_anywhere = not serving or ("*" in entry and not is_closed)
            shares_port = len(controllers) == 1 and own & serving
            if host and not serving:  # the owner can mean no other rule
                yield self._statements.apply(_STATED_OPEN, (), entry)
            elif shares_port and "*" in entry and not attachment.rule.has_host_pattern:
                yield replace(_STATED_OPEN, is_inferred=True)
            elif may_lead_anywhere or any(port.controller in controllers for port in possible):
                yield Way("unknown", reason=_MAY_MATCH)

    def _state_by_backend(self, way: Way, attachment: Attachment) -> Way:
        """Settle a path of unknown exposure by the `exposure` entry for its backend, such as `service/shop/web`."""
        awaits_answer = may_be_forwarded(way) and not self._statements.is_complete
        if way.zone != "unknown" and not awaits_answer:
            return way
        names = []
        for backend in attachment.rule.backends:
            names += list_names("service", f"{backend.namespace}/{backend.service}")
        statement = self._statements.find(names)
        if statement is None or statement.entry == EVERYTHING:
            return way
        # A no may be about the Service's own load balancer, while the question about its gateway was skipped.
        is_skipped = self._statements.doubts_others or self._statements.is_unsorted(name_entrance(attachment.entrance))
        if not statement.opens and is_skipped:
            return way
        return statement.apply(way)

    # --- tunnels

    def _through_tunnels(self, attachment: Attachment, host: str, *, has_record: bool) -> Iterator[Way]:
        """Yield the paths from the internet through tunnels to a route's host. An unproven one has the zone `unknown`.

        `has_record` says that the host's DNS record points to a Cloudflare Tunnel.
        """
        tunnels = self._wiring.tunnels
        # The DNS record is proof enough if rules are unknown or no tunnel is seen. One scaled to zero serves nothing.
        lacks_rules = tunnels.hidden or not (tunnels.readable or tunnels.has_stopped)
        if has_record and lacks_rules:
            yield Way("internet", hops=() if tunnels.readable else tunnels.sole_hop)
        # A tunnel in another cluster sends this host to an address that may be this cluster's.
        if host and host in self._wiring.forwarded_elsewhere:
            yield Way("unknown", reason=UNCLEAR_TARGET)
        entrance = attachment.entrance
        services = entrance.services if entrance.is_exact else ()
        for tunnel, all_rules in self._wiring.forwarded:
            way = Way("internet", hops=(tunnel.hop, *(hop("Service", service) for service in services)))
            for rule in tunnel.forward(host):
                if self._wiring.leads_to(rule, entrance):
                    if _fits_port(rule, attachment):
                        is_sure = self._is_sure_match(rule, attachment, host)
                        yield replace(way, hosts=(rule.host,)) if is_sure else doubt(way, _MAY_MATCH)
                elif self._may_lead_to(rule, entrance, host):  # the DNS record settles an unclear target
                    yield way if has_record else doubt(way, UNCLEAR_TARGET)
            for reason in self._suspect_hidden_matches(all_rules, entrance, host):
                yield doubt(way, reason)

    def _suspect_hidden_matches(self, rules: Iterable[TunnelRule], entrance: Entrance, host: str) -> Iterator[Missing]:
        """Yield why a tunnel's rules may bring a host's requests to a gateway, even if they don't seem to match it."""
        for rule in rules:
            # In Git, `wiki.${DOMAIN}` may or may not be `wiki.example.com`.
            is_comparable = is_placeholder(host) == is_placeholder(rule.host)
            if not is_comparable and self._wiring.leads_to(rule, entrance):
                yield UNCLEAR_HOST
            # The rule rewrites the Host header for an unknown proxy, which may pass the request on.
            elif rule.host_header and rule.host == host and self._wiring.is_unclear(rule):
                yield UNCLEAR_TARGET

    def _may_lead_to(self, rule: TunnelRule, entrance: Entrance, host: str) -> bool:
        if host and self._wiring.is_unclear(rule):
            return True
        named = (other for other in self._shared.list_neighbours(entrance) if other.name or other.class_name)
        return any(self._wiring.leads_to(rule, other) for other in named)  # any controller fits one without a class

    def _is_sure_match(self, rule: TunnelRule, attachment: Attachment, host: str) -> bool:
        """Return whether a route surely gets the requests that a tunnel's rule forwards.

        A route for `*.example.com` doesn't get `a.example.com` if another route on its port has that host.
        """
        asked = rule.host_header or rule.host
        if attachment.rule.has_host_pattern:
            return bool(host) and covers(asked, host)
        if _is_exact(host) or not _is_exact(asked):
            return True
        return list_ports(attachment).isdisjoint(self._shared.find_serving(asked))


def _is_about(statement: Statement, attachment: Attachment) -> bool:
    """Return whether a matching entry names a route's hosts or its own gateway, and not one that shares its port."""
    own_names = list_names(attachment.entrance.kind, attachment.entrance.name)
    return "/" not in statement.entry or statement.entry.lower() in own_names


def _fits_port(rule: TunnelRule, attachment: Attachment) -> bool:
    """Return whether a tunnel connects to the port that serves a route. Traefik keeps plain and TLS routers apart."""
    minds_tls = attachment.entrance.is_exact and attachment.route.kind not in _WITHOUT_HOSTS
    if minds_tls and rule.tls not in (None, attachment.tls):
        return False
    return rule.port not in attachment.other_ports


def _is_exact(host: str) -> bool:
    return bool(host) and "*" not in host


def _guard_tunnel(way: Way, guards: Iterable[Guard]) -> Way:
    """Return a path through a tunnel, with `internet` changed to `unknown` if it has an IP allow list.

    The list may see the tunnel's address instead of the client's. A guard that wasn't read has the same effect.
    """
    for guard in guards:
        reason = guard.unread if guard.clients == "any" else ALLOW_LIST
        if reason and way.zone == "internet":
            return doubt(way, reason)
    return way
