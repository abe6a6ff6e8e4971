"""Who can connect to an IP address, a Service, a Gateway, an ingress controller or the nodes."""

from collections.abc import Collection, Iterable, Iterator

from msgspec.structs import replace

from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Backend, Clients, Hop, Way, Zone
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Service
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.workloads import Workload
from kubefolio.integrations import aws_load_balancer, ingress_nginx, tailscale
from kubefolio.integrations.shared.addresses import SCHEMES, zone_of
from kubefolio.integrations.shared.entrances import Entrance, hop
from kubefolio.model.selection import index_selected, selects

NO_ADDRESS = Missing("no address was found that tells who can reach it", "not-reported")
IPV6 = Missing("only its IPv6 address is public, and routers usually filter that", "undecidable")
ALLOW_LIST = Missing("an allow list admits only some addresses", "undecidable")
PUBLIC_NODES = Missing("it has a port on nodes with public addresses, whose firewall can't be seen", "undecidable")
SEVERAL_CONTROLLERS = Missing("more than one controller could serve it", "undecidable")
SIDECAR = Missing("Tailscale runs in its pods, and what that serves can't be read", "undecidable")
MASQUERADED = Missing("ServiceLB can hide the addresses of clients from its allow list", "undecidable")
TARGET_GROUP = Missing("a TargetGroupBinding puts it behind a load balancer that can't be read", "undecidable")
_STREAM = Missing("ingress-nginx opens its port, and the ConfigMap for that can't be read", "undecidable")
CLOSED = Way("inside")
_SERVICE_LB = "svccontroller.k3s.cattle.io/"
_PRECEDENCE: tuple[Zone, ...] = ("internet", "unknown", "network", "inside")


def widest(ways: Iterable[Way]) -> Way:
    """Return the most exposed of these network paths, in the order internet, unknown, private network, cluster."""
    return min(ways, key=_rank, default=CLOSED)


def _rank(way: Way) -> tuple[int, bool]:
    """Return a sort key that puts the most exposed network path first.

    On a tie, a path from the `exposure` option comes last if the zone is `internet`, and first in other zones.
    """
    comes_later = way.is_stated if way.zone == "internet" else not way.is_stated
    return _PRECEDENCE.index(way.zone), comes_later


def doubt(way: Way, reason: Missing) -> Way:
    """Return a copy of a network path with its exposure set to unknown, for this reason."""
    return replace(way, zone="unknown", reason=reason, is_stated=False)


def may_be_forwarded(way: Way) -> bool:
    """Return whether a path only looks private. No object shows a forwarded port, but no router reaches a tailnet."""
    is_on_tailnet = way.through == "tailnet" or (way.through, way.entrance) == ("class", tailscale.CLASS)
    return way.zone == "network" and not (way.is_stated or is_on_tailnet)


def restrict(way: Way, clients: Clients | None) -> Way:
    """Return a network path as an IP allow list limits it. Public ranges make it unknown: they may be a CDN's."""
    if way.zone in ("network", "inside") or clients in (None, "any"):
        return way
    if clients == "private":
        return replace(way, zone="network", reason=None)
    return doubt(way, ALLOW_LIST)


def judge_addresses(addresses: Collection[str], scheme: str = "") -> Way:
    """Return who can reach something at these addresses."""
    zones = {address: zone_of(address, scheme) for address in addresses}
    public = [address for address, zone in zones.items() if zone == "internet"]
    if public and "network" in zones.values() and all(":" in address for address in public):
        return Way("unknown", reason=IPV6)
    zone = min(zones.values(), key=_PRECEDENCE.index, default=SCHEMES.get(scheme, "unknown"))
    return Way(zone, reason=NO_ADDRESS if zone == "unknown" else None)


def listens_on_nodes(workload: Workload) -> bool:
    """Return whether the pods of a workload open ports of their nodes."""
    if workload.kind in ("Job", "CronJob"):
        return False
    host_ports = (container.host_ports for container in workload.containers)
    return workload.host_network or any(ports for ports in host_ports if not isinstance(ports, Missing))


def list_declared_on_nodes(application: DeclaredApplication) -> dict[Hop, Workload | None]:
    """Return what opens ports of the nodes, according to Git. A chart that wasn't rendered has no workload."""
    on_nodes: dict[Hop, Workload | None] = dict.fromkeys(application.network.on_nodes if application.network else ())
    for manifests in application.details:
        workloads = (*manifests.deployments, *manifests.stateful_sets, *manifests.daemon_sets, *manifests.rollouts)
        for workload in filter(listens_on_nodes, workloads):
            on_nodes[hop(workload.kind, workload)] = workload
    return on_nodes


class Ports:
    """Judges who can connect to a cluster's addresses, ignoring tunnels and the `exposure` option."""

    def __init__(self, facts: FactSet) -> None:
        self._facts = facts
        self._on_nodes = list(filter(listens_on_nodes, seen(facts.deployments, facts.daemon_sets)))
        with_tailscale = list(filter(tailscale.is_sidecar_of, seen(facts.deployments, facts.stateful_sets)))
        self._with_tailscale = index_selected(seen(facts.services), with_tailscale) if with_tailscale else {}
        self._behind_service_lb = set(map(_find_balanced_service, seen(facts.daemon_sets)))
        self.of_nodes = _judge_nodes(facts)

    def hides_clients(self, entrance: Entrance) -> bool:
        """Return whether k3s' ServiceLB is in front of a gateway, so that all clients seem to have private IPs."""
        return any((service.namespace, service.name) in self._behind_service_lb for service in entrance.services)

    def of_service(self, service: Service) -> Way:
        """Return who can connect to a Service."""
        return replace(self._judge_service(service), hops=(hop("Service", service),))

    def _judge_service(self, service: Service) -> Way:
        if service.type == "ExternalName":
            return CLOSED
        is_balanced = service.type == "LoadBalancer"
        addresses = service.external_addresses
        is_only_declared = is_balanced and not self._facts.nodes.was_asked
        if is_only_declared:
            addresses = addresses or service.requested_addresses
        ways = [Way("network", "tailnet")] if service.on_tailnet else []
        if self._with_tailscale.get((service.namespace, service.name)):
            ways.append(Way("unknown", "tailnet", reason=SIDECAR))
        if addresses or (is_only_declared and not service.on_tailnet):
            way = judge_addresses(addresses, service.scheme)
            ways.append(restrict(way, service.clients if is_balanced else None))
        if service.type == "NodePort" or (is_balanced and not ways):  # a pending load balancer has node ports
            ways.append(self.of_nodes)
        return widest([*self._list_unread_ways(service), *ways])  # first, or stating the nodes would settle them

    def _list_unread_ways(self, service: Service) -> Iterator[Way]:
        place = Backend(service.namespace, service.name)
        if place in aws_load_balancer.list_bound_services(self._facts):
            yield Way("unknown", reason=TARGET_GROUP)
        if place in ingress_nginx.list_stream_targets(self._facts):
            yield Way("unknown", reason=_STREAM)

    def of_entrance(self, entrance: Entrance, dns_targets: Collection[str] = ()) -> Way:
        """Return who can connect to a Gateway or ingress controller: by its Services and addresses, else by DNS."""
        if entrance.zone:
            return Way(entrance.zone)
        if isinstance(self._facts.services.value, Missing):  # they have the source ranges
            return Way("unknown", reason=self._facts.services.value)
        if entrance.is_exact:
            direct = self.of_service(entrance.services[0]) if entrance.services else self.of_nodes
            return widest([direct, judge_addresses(entrance.addresses)]) if entrance.addresses else direct
        by_proxy: dict[object, Way] = {}
        other_addresses = set(entrance.addresses)
        for service in entrance.services:
            proxy = (service.namespace, service.selector)
            by_proxy[proxy] = widest([self._of_proxy(service), by_proxy.get(proxy, CLOSED)])
            other_addresses -= {*service.external_addresses, *service.cluster_addresses}
        ways = list(by_proxy.values())
        if other_addresses:
            is_elsewhere = other_addresses == set(entrance.addresses)
            by_address = judge_addresses(other_addresses, entrance.scheme)
            if is_elsewhere and by_address.zone in ("internet", "network"):
                return by_address
            ways.append(by_address)
        elif entrance.kind != "gateway" and len({way.zone for way in ways}) > 1:
            return Way("unknown", reason=SEVERAL_CONTROLLERS)
        if ways:
            return widest(ways)
        telling = [target for target in dns_targets if zone_of(target) != "unknown"]
        return judge_addresses(telling, entrance.scheme)

    def _of_proxy(self, service: Service) -> Way:
        on_nodes = (workload for workload in self._on_nodes if selects(service, workload))
        ways = (replace(self.of_nodes, hops=(hop(workload.kind, workload),)) for workload in on_nodes)
        way = widest([self.of_service(service), *ways])
        if way.zone != "inside" or service.selector:
            return way
        if service.name.startswith("cilium-gateway-"):  # Cilium makes it a ClusterIP only for the host network
            return replace(self.of_nodes, hops=way.hops)
        return doubt(way, NO_ADDRESS) if service.name.startswith("cilium-ingress") else way


def _find_balanced_service(daemon_set: Workload) -> tuple[str, str]:
    labels: dict[str, str] = dict(daemon_set.labels)
    return labels.get(f"{_SERVICE_LB}svcnamespace", ""), labels.get(f"{_SERVICE_LB}svcname", "")


def _judge_nodes(facts: FactSet) -> Way:
    zones: set[Zone] = set()
    for node in seen(facts.nodes):
        zones.update(zone_of(address) for address_type, address in node.addresses if "IP" in address_type)
    if zones == {"network"}:
        return Way("network", "nodes")
    return Way("unknown", "nodes", reason=PUBLIC_NODES if zones else facts.nodes.gap() or NO_ADDRESS)
