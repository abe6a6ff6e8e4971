"""Find the network paths from outside to every route and Service of a cluster."""

import dataclasses
from collections import defaultdict
from collections.abc import Iterator
from itertools import product

from msgspec.structs import replace

from kubefolio.facts.base import Missing, Untrusted
from kubefolio.facts.cluster import Node
from kubefolio.facts.exposure import GATEWAY_KINDS, Backend, Hop, Way
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import pick
from kubefolio.facts.merge import WORKLOAD_FIELDS, seen
from kubefolio.facts.network import Gateway, Route, Service
from kubefolio.facts.routing import ServedRule
from kubefolio.facts.workloads import Workload
from kubefolio.integrations import KINDS, aws_load_balancer
from kubefolio.integrations.shared.backends import index_services
from kubefolio.integrations.shared.entrances import Attachment, Entrance, Upstream, hop
from kubefolio.model.reach.dead_ends import check_service, drop_dead_ends, find_dead_backends
from kubefolio.model.reach.ports import (
    CLOSED,
    Ports,
    doubt,
    list_declared_on_nodes,
    listens_on_nodes,
    may_be_forwarded,
    widest,
)
from kubefolio.model.reach.routes import RouteJudge
from kubefolio.model.reach.sharing import name_entrance
from kubefolio.model.reach.split_hosts import index_passed_on, list_root_backends
from kubefolio.model.reach.statements import NOT_LISTED, Statements, list_names, name_entry
from kubefolio.model.reach.suggestions import list_tailnet_entrances
from kubefolio.model.reach.tunnels import Tunnel, find_port
from kubefolio.model.reach.upstreams import ProxiedWays, list_upstreams
from kubefolio.model.reach.wiring import Wiring, place_of

UNREAD_ACTION = Missing("it may be the target of a load balancer action, which kubefolio doesn't read", "undecidable")
_UNFOLLOWED_KIND = Missing("kubefolio can't trace this kind of route, and only reads its hosts", "undecidable")
_FOLLOWED_KINDS = frozenset(kind.name for kind in KINDS if kind.fact is Route)


class Survey:
    """All network paths into a cluster, from the evidence of every integration."""

    def __init__(
        self, facts: FactSet, statements: Statements | None = None, all_tunnels: tuple[Tunnel, ...] = ()
    ) -> None:
        self.statements = statements or Statements(facts.exposure)
        self._facts = facts
        self._ports = Ports(facts)
        self._wiring = Wiring(facts, all_tunnels)
        self._judge = RouteJudge(facts, self._wiring, self._ports, self.statements)
        self.tunnels = self._wiring.tunnels
        self.rejections = [entry for entry in self._wiring.detachments if entry.is_mistake]
        self._entrances_by_service = defaultdict[Backend, list[Entrance]](list)
        for entrance in self._wiring.entrances:
            for service in entrance.services:
                self._entrances_by_service[place_of(service)].append(entrance)
        self.proxies: set[Backend] = set()
        """The Services of the gateways that serve routes. Those routes tell who reaches them."""
        for attachment in self._wiring.attachments:
            self.proxies.update(map(place_of, attachment.entrance.services))

        # All statements are applied before a way is settled: that depends on whether any of them matched.
        self._node_way = self.statements.apply(self._ports.of_nodes, ["nodes"])
        self._host_port_ways = {step: self._judge_host_ports(step) for step in _list_on_nodes(facts)}
        self._route_ways = defaultdict[Route, list[Way]](list)
        self._served_rules = defaultdict[Route, list[ServedRule]](list)
        self._passing_through = defaultdict[Hop, list[Way]](list)
        self._root_ways: list[Way] = []
        self._judge_routes()
        self.rejections = list(dict.fromkeys(self.rejections))  # a route's rules and gateways can share a mistake
        self._service_ways = {service: self._list_service_ways(service) for service in seen(facts.services)}
        self._gateway_ways = defaultdict[Hop, list[Way]](list)
        for entrance in self._wiring.entrances:
            way = self._judge_entrance(entrance, self._ports.of_entrance(entrance))
            for step in entrance.hops:
                self._gateway_ways[step].append(way)
        self.passed_on = index_passed_on(map(self._settle, self._root_ways), self.statements)
        """The paths to each Service that lead through another one, such as a sign-in proxy."""
        self._proxied = self._find_proxied_ways()

    def _find_proxied_ways(self) -> ProxiedWays:
        upstreams: list[Upstream] = []
        if self._facts.deployments.was_asked:  # from Git alone, nothing is "inside only" anyway
            has_forward_auth = any(way.sign_in for ways in self._route_ways.values() for way in ways)
            upstreams += list_upstreams(self._facts, self._root_ways, has_forward_auth=has_forward_auth)
            for route in self._route_ways:
                upstreams += (Upstream(*pair) for pair in product(route.backends, route.side_backends))
        proxies = {upstream.proxy for upstream in upstreams}
        zones = {proxy: widest(map(self._settle, self._list_ways_to(proxy))).zone for proxy in proxies}
        certain = {upstream.proxy for upstream in upstreams if upstream.is_certain}
        root_ways = {proxy: list(self._list_root_ways_to(proxy)) for proxy in certain}
        return ProxiedWays(upstreams, zones, root_ways, self.statements)

    def _list_root_ways_to(self, backend: Backend) -> Iterator[Way]:
        """Yield the open paths by which a Service gets `/`, and not only a path such as `/oauth2`."""
        service = index_services(self._facts).get(backend)
        direct = self._service_ways[service] if service else ()
        routed = (way for way in self._root_ways if backend in way.backends)
        return (self._settle(way) for way in (*direct, *routed) if way.zone != "inside")

    def _list_ways_to(self, backend: Backend) -> Iterator[Way]:
        if service := index_services(self._facts).get(backend):
            yield from self._service_ways[service]
        for route in {attachment.route for attachment in self._wiring.leading_to.get(backend, ())}:
            yield from (way for way in self._route_ways[route] if way.through and backend in way.backends)

    def _judge_routes(self) -> None:
        for detachment in self._wiring.detachments:
            route = detachment.route
            backends = self._wiring.follow(detachment.backends)
            closed = Way("inside", backends=backends, hops=(hop(route.kind, route),), reason=detachment.reason)
            self._route_ways[route].append(replace(closed, is_rejected=detachment.is_mistake))
            for host in route.hosts:  # a statement about it is no typo
                self.statements.find((), host)
        for attachment in self._wiring.attachments:
            ports = _list_ports(attachment)
            dead_ends = find_dead_backends(self._facts, attachment, self._wiring)
            self.rejections += dead_ends.values()
            rule = drop_dead_ends(self._facts, attachment, dead_ends)
            roots = self._wiring.follow(root for root in list_root_backends(attachment) if root in rule.backends)
            for judged in self._judge.list_ways(attachment):
                way = replace(judged, unlinked_hosts=judged.hosts) if find_port(judged, ports) else judged
                if dead_ends and not rule.backends:
                    way = replace(way, is_dead_end=True)
                self._route_ways[attachment.route].append(way)
                for backend, end in dead_ends.items():
                    self._route_ways[attachment.route].append(_close(way, backend, end.reason))
                self._served_rules[attachment.route].append(ServedRule(rule, way, ports))
                if roots:
                    self._root_ways.append(replace(way, backends=roots))
                for step in way.hops if way.zone == "internet" else ():
                    self._passing_through[step].append(way)
        for route in _list_unfollowed_routes(self._facts):
            self._route_ways[route] += self._list_unfollowed_ways(route)

    def _list_unfollowed_ways(self, route: Route) -> Iterator[Way]:
        """Yield a path for each host of a route whose kind isn't traced: unknown, unless `exposure` states it."""
        name = Untrusted("".join(route.parents))
        unknown = Way("unknown", "class", name, hops=(hop(route.kind, route),), reason=_UNFOLLOWED_KIND)
        for rule in route.rules:
            for host in rule.hosts:
                way = replace(unknown, hosts=(host,), backends=rule.backends)
                way = self.statements.apply(way, list_names("class", name), host)
                yield self.statements.apply_to_route(way, ("class", name), way.hops[-1], host)

    def locate_route(self, route: Route) -> Route:
        """Return a route with its exposure and network paths, and with the Services that its backends forward to."""
        ways = [self._settle(way) if way.through else way for way in dict.fromkeys(self._route_ways[route])]
        served = tuple(replace(rule, way=self._settle(rule.way)) for rule in self._served_rules[route])
        backends = self._wiring.follow(route.backends)
        return replace(route, zone=widest(ways).zone, ways=tuple(ways), backends=backends, served_rules=served)

    def locate_service(self, service: Service) -> Service:
        """Return a Service with its exposure and the paths that need no route to it, such as a LoadBalancer."""
        ways = self._service_ways[service]
        zone = widest(self._doubt_unanswered(way) for way in ways if not way.is_entrance).zone
        if not ways and self.tunnels.hidden and not self._has_stated_route(service):
            ways = [CLOSED]
        elif service.namespace in aws_load_balancer.list_namespaces_with_actions(self._facts):
            names = list_names("service", f"{service.namespace}/{service.name}")
            is_settled = self.statements.settles_tunnels and not self.statements.is_unsorted(names)
            by_action = Way("unknown", backends=(place_of(service),), reason=UNREAD_ACTION)
            ways = [*ways, replace(CLOSED, is_stated=True, is_inferred=True) if is_settled else by_action]
        ways = [*map(self._settle, ways), *self.passed_on.get(place_of(service), ())]
        if ways and (reason := check_service(self._facts, place_of(service))):
            ways = [replace(way, is_dead_end=bool(way.through) and not way.is_entrance) for way in ways]
            ways += [_close(way, place_of(service), reason) for way in ways if way.is_dead_end]
        if place_of(service) not in self.proxies:
            has_own_way = self._ports.of_service(service).zone != "inside"
            ways += self._proxied.list_ways(place_of(service), has_own_way=has_own_way)
        return replace(service, zone=zone, ways=tuple(ways))

    def locate_gateway(self, gateway: Gateway) -> Gateway:
        """Return a Gateway with its zone set: who can reach it."""
        ways = self._gateway_ways.get(hop("Gateway", gateway), ())
        return replace(gateway, zone=widest(map(self._settle, ways)).zone)

    def locate_node(self, node: Node) -> Node:
        """Return a node with its `way` set: who can reach the node's ports."""
        return replace(node, way=self._settle(self._node_way))

    def locate_workload(self, workload: Workload) -> Workload:
        """Return a workload with its `way` set, if it has host ports or uses the host network."""
        if not listens_on_nodes(workload):
            return workload
        return replace(workload, way=self.find_host_port_way(hop(workload.kind, workload)))

    def find_host_port_way(self, workload: Hop) -> Way:
        """Return who can reach the ports that a workload opens on its nodes."""
        return self._settle(self._host_port_ways[workload])

    def _judge_host_ports(self, workload: Hop) -> Way:
        names = [*list_names("workload", f"{workload.namespace}/{workload.name}"), "nodes"]
        return self.statements.apply(self.statements.doubt_unlisted(self._ports.of_nodes), names)

    def _settle(self, way: Way) -> Way:
        """Mark a non-public path `unknown` if a tunnel or a router may lead there, unless `exposure` rules that out."""
        if way.is_stated or way.zone == "internet":
            return way
        if not self.tunnels.hidden:
            return self._doubt_unanswered(way)
        names = _list_entries(way)
        needs_entry = self.statements.doubts_others and way.through in GATEWAY_KINDS
        is_unanswered = needs_entry or not self.statements.settles_tunnels or self.statements.is_unsorted(names)
        if self.tunnels.lacks_answer or is_unanswered:
            return doubt(way, way.reason or self.tunnels.hidden)
        return way if way.zone == "unknown" else replace(way, is_stated=True, is_inferred=True)

    def _doubt_unanswered(self, way: Way) -> Way:
        """Return a path that only looks private as unknown, until the owner has answered for it."""
        if not may_be_forwarded(way) or way.entrance in list_tailnet_entrances(self._facts):
            return way
        is_answered = self.statements.is_complete and not self.statements.is_unsorted(_list_entries(way))
        return way if is_answered else doubt(way, NOT_LISTED)

    def _has_stated_route(self, service: Service) -> bool:
        attachments = self._wiring.leading_to.get(place_of(service), ())
        return any(widest(self._route_ways[attachment.route]).is_stated for attachment in attachments)

    def _list_service_ways(self, service: Service) -> list[Way]:
        """Return the network paths that may reach a Service from outside the cluster without a route."""
        name = Untrusted(f"{service.namespace}/{service.name}")
        is_owned_by_gateway = service.owner and service.owner.kind == "Gateway"
        # The Service of a Gateway or an ingress controller is also public if any route through it is.
        if place_of(service) in self._entrances_by_service or is_owned_by_gateway:
            return [*self._list_entrance_ways(service, name), *_list_tailnet_ways(service, name)]
        tunnelled = list(self._list_tunnel_ways(service, name))
        return [*self._list_direct_ways(service, name, has_tunnel=bool(tunnelled)), *tunnelled]

    def _list_direct_ways(self, service: Service, name: Untrusted, *, has_tunnel: bool) -> Iterator[Way]:
        """Yield the path to a Service by an external address, a node port or a tailnet, as `exposure` corrects it."""
        names = list_names("service", name)
        observed = self._ports.of_service(service)
        if observed.through == "nodes":
            names.append("nodes")
        if observed.zone != "inside" and observed.through != "tailnet":
            observed = replace(observed, through="service")
        if not has_tunnel:  # otherwise its row of the list is ticked already, and gets no entry
            observed = self.statements.doubt_unlisted(observed)
        way = self.statements.apply(observed, names)
        if way.zone != "inside":
            through = way.through or "tunnel"  # the owner says that it's reached, though it has no outside address
            yield replace(way, hosts=_list_own_hosts(service, way), through=through, entrance=name)

    def _list_tunnel_ways(self, service: Service, name: Untrusted) -> Iterator[Way]:
        """Yield a path from the internet for each tunnel that forwards straight to a Service."""
        wiring = self._wiring
        for tunnel, all_rules in wiring.forwarded:
            rules = [rule for rule in all_rules if rule not in wiring.to_entrances and wiring.ends_at(rule, service)]
            if not rules:
                continue
            hosts = tuple(rule.host for rule in rules if rule.host)
            # A link to the bare host is only sure to work if a rule forwards all of its paths, by HTTP or HTTPS.
            with_page = {rule.host for rule in rules if rule.tls is not None and not rule.has_path}
            unlinked = tuple(host for host in hosts if host not in with_page)
            hops = (tunnel.hop, hop("Service", service))
            yield Way("internet", "tunnel", name, hosts, hops=hops, unlinked_hosts=unlinked)

    def _list_entrance_ways(self, service: Service, name: Untrusted) -> list[Way]:
        """Return the network path to a gateway's Service, which is public if any route behind the gateway is."""
        direct = self._ports.of_service(service)
        if place_of(service) not in self.proxies:
            direct = self.statements.doubt_unlisted(direct)
        entrances = self._entrances_by_service.get(place_of(service)) or [Entrance("service", name)]
        ways = [
            self._judge_entrance(dataclasses.replace(entrance, services=(service,)), direct) for entrance in entrances
        ]
        known = [way for way in ways if way.zone != "unknown"]  # a statement under one of its names is enough
        # What the owner states about a host isn't a statement about the proxy in front of it.
        passing = self._passing_through.get(hop("Service", service), ())
        by_routes = [replace(way, is_inferred=way.is_stated) for way in passing]
        way = widest([*(known or ways), *by_routes])
        if way.zone == "inside":
            return []
        return [
            Way(
                way.zone,
                "service",
                name,
                hops=direct.hops,
                reason=way.reason,
                is_stated=way.is_stated,
                is_entrance=True,
                is_inferred=way.is_inferred,
            )
        ]

    def _judge_entrance(self, entrance: Entrance, direct: Way) -> Way:
        names = name_entrance(entrance)
        if direct.through == "nodes":
            names.append("nodes")
        if self.tunnels.hidden and direct.zone == "network" and self.statements.is_unsorted(names):
            direct = doubt(direct, self.tunnels.hidden)
        stated = self.statements.apply(direct, names)
        return Way("internet") if self._wiring.has_tunnel(entrance) else stated


def _list_entries(way: Way) -> list[str]:
    return [name_entry(way), *list_names(way.through, way.entrance), *way.hosts]


def _close(way: Way, backend: Backend, reason: Missing) -> Way:
    """Return the end of a way that reaches no pod. Its hosts stay exposed, so their failures still count as outages."""
    return Way("inside", hosts=way.hosts, backends=(backend,), hops=way.hops[-1:], reason=reason, is_rejected=True)


def _list_ports(attachment: Attachment) -> tuple[int, ...]:
    """Return the ports at which clients reach a rule; none if they aren't known."""
    entrance = attachment.entrance
    if entrance.is_exact:
        ports = {port.port for service in entrance.services for port in service.ports}
        return tuple(sorted(ports - attachment.other_ports))
    has_inner_ports = "traefik" in entrance.class_name  # its listeners name the ports of its pods
    return () if has_inner_ports else attachment.listener_ports


def _list_unfollowed_routes(facts: FactSet) -> Iterator[Route]:
    """Yield the routes of kinds that are read from Git but not from a cluster; none if a cluster is connected."""
    if not facts.deployments.was_asked:
        for application in seen(facts.declared_applications):
            yield from (route for route in application.routes if route.kind not in _FOLLOWED_KINDS)


def _list_on_nodes(facts: FactSet) -> Iterator[Hop]:
    """Yield what has host ports or uses the host network, in the cluster and in Git."""
    for workload in filter(listens_on_nodes, seen(*pick(facts, WORKLOAD_FIELDS))):
        yield hop(workload.kind, workload)
    for application in () if facts.deployments.was_asked else seen(facts.declared_applications):
        yield from list_declared_on_nodes(application)


def _list_tailnet_ways(service: Service, name: Untrusted) -> Iterator[Way]:
    """Yield the network path to a gateway's Service through its Tailscale name, if it has one."""
    if service.on_tailnet and service.tailnet_name:
        yield Way("network", "tailnet", name, (service.tailnet_name,), hops=(hop("Service", service),))


def _list_own_hosts(service: Service, way: Way) -> tuple[Untrusted, ...]:
    if way.through == "tailnet" and service.tailnet_name:
        return (service.tailnet_name, *service.dns_names)
    return service.dns_names
