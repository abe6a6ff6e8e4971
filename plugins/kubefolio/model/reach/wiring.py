"""How tunnels, gateways, routes and Services are connected, from the evidence of every integration."""

from collections import defaultdict
from collections.abc import Iterable, Iterator

from kubefolio.facts.exposure import Backend, Hop
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Service
from kubefolio.facts.repository import UNKNOWN_CLASS
from kubefolio.facts.routing import TunnelRule
from kubefolio.integrations import INTEGRATIONS
from kubefolio.integrations.shared.backends import index_services
from kubefolio.integrations.shared.entrances import Attachment, Detachment, Entrance, hop, list_rules
from kubefolio.model.reach.tunnels import Tunnel, list_tunnels


def place_of(service: Service) -> Backend:
    """Return a Service's namespace and name as a `Backend`, the form in which routes and tunnels refer to it."""
    return Backend(service.namespace, service.name)


class Wiring:
    """How a cluster's tunnels, gateways, routes and Services are connected, before exposure is judged."""

    def __init__(self, facts: FactSet, all_tunnels: tuple[Tunnel, ...] = ()) -> None:
        self.entrances: list[Entrance] = []
        self.attachments: list[Attachment] = []
        self.detachments: list[Detachment] = []
        self._services = index_services(facts)
        self.relays = defaultdict[Backend, list[Backend]](list)
        self._collect_evidence(facts)

        self.leading_to = defaultdict[Backend, list[Attachment]](list)
        for attachment in self.attachments:
            for backend in self.follow(attachment.rule.backends):
                self.leading_to[backend].append(attachment)
        self.tunnels = list_tunnels(facts)
        self.forwarded = [(tunnel, list(tunnel.forward(""))) for tunnel in self.tunnels.readable]
        others = (rule for tunnel in all_tunnels if tunnel not in self.tunnels.readable for rule in tunnel.forward(""))
        self.forwarded_elsewhere = {rule.host_header or rule.host for rule in others if rule.address}
        """The hosts that tunnels of the repository's other clusters send to an address, which may be this cluster's."""
        self.to_entrances: set[TunnelRule] = set()
        for _, rules in self.forwarded:
            self.to_entrances.update(filter(self._ends_at_entrance, rules))

    def _collect_evidence(self, facts: FactSet) -> None:
        entrances: list[Entrance] = []
        for integration in INTEGRATIONS:
            entrances += integration.list_entrances(facts)
            for relay, backend in integration.list_relays(facts):
                self.relays[relay].append(backend)
            for result in _doubt_guesses(integration.list_attachments(facts), facts):
                if isinstance(result, Detachment):
                    self.detachments.append(result)
                else:
                    self.attachments.append(result)
                    entrances.append(result.entrance)
        self.entrances += {_identify(entrance): entrance for entrance in entrances}.values()

    def follow(self, backends: Iterable[Backend]) -> tuple[Backend, ...]:
        """Return these Services, plus the Services that they forward to, as an ExternalName Service does."""
        reached = list(backends)
        for backend in reached:  # grows by the relays
            reached.extend(target for target in self.relays.get(backend, ()) if target not in reached)
        return tuple(reached)

    def has_tunnel(self, entrance: Entrance) -> bool:
        """Return whether any rule of a tunnel forwards to this Gateway or ingress controller."""
        return any(self.leads_to(rule, entrance) for rule in self.to_entrances)

    def leads_to(self, rule: TunnelRule, entrance: Entrance) -> bool:
        """Return whether a tunnel's rule forwards to this Gateway or ingress controller."""
        if rule.address in entrance.addresses or any(self.ends_at(rule, service) for service in entrance.services):
            return True
        if rule.service is None or entrance.is_exact:
            return False
        if (target := self._services.get(rule.service)) and target.selector and entrance.services:
            pods = (target.namespace, target.selector)
            return any(pods == (service.namespace, service.selector) for service in entrance.services)
        return rule.service not in self.leading_to and entrance.could_have(rule.service)

    def ends_at(self, rule: TunnelRule, service: Service) -> bool:
        """Return whether a tunnel's rule ends at a Service."""
        if rule.service:
            return place_of(service) in self.follow([rule.service])
        addresses = (*service.external_addresses, *service.cluster_addresses, *service.requested_addresses)
        has_port = not service.ports or any(port.port == rule.port for port in service.ports)
        return rule.address in addresses and has_port

    def _ends_at_entrance(self, rule: TunnelRule) -> bool:
        return any(self.leads_to(rule, entrance) for entrance in self.entrances)

    def is_unclear(self, rule: TunnelRule) -> bool:
        """Return whether a tunnel's rule forwards neither to a known gateway nor to the Service of a route."""
        return rule not in self.to_entrances and rule.service not in self.leading_to


def _identify(entrance: Entrance) -> object:
    """Return a key that's equal for all copies of one gateway, since each route carries a copy."""
    services = tuple(map(place_of, entrance.services))
    return (
        entrance.kind,
        entrance.name,
        entrance.class_name,
        entrance.aliases,
        entrance.addresses,
        entrance.hops,
        services,
    )


def _doubt_guesses(results: Iterable[Attachment | Detachment], facts: FactSet) -> Iterator[Attachment | Detachment]:
    """Yield the results. A route that was guessed from a chart's values isn't refused, but has an unknown gateway."""
    for result in results:
        route = result.route
        if isinstance(result, Detachment) and result.is_mistake and hop(route.kind, route) in _list_guessed(facts):
            unknown = Entrance("gateway", UNKNOWN_CLASS)
            yield from (Attachment(route, rule, unknown, route.tls or None) for rule in list_rules(route))
        else:
            yield result


@once
def _list_guessed(facts: FactSet) -> frozenset[Hop]:
    declared = () if facts.deployments.was_asked else seen(facts.declared_applications)
    return frozenset(step for application in declared if application.network for step in application.network.guessed)
