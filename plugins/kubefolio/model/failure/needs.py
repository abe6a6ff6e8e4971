"""What applications need in order to work: DNS, their tunnels and gateways, and the applications that they use."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Literal

from kubefolio.facts.exposure import Hop, Way
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.model.applications import Application, applications
from kubefolio.model.dependencies import Dependency, Resource, find_dependencies
from kubefolio.model.dependencies.edges import OBSERVERS, is_telemetry
from kubefolio.model.dependencies.evidence import is_tunnel_hop
from kubefolio.model.dependencies.graph import list_components
from kubefolio.model.failure.already_down import AlreadyDown
from kubefolio.model.failure.nodes import unite
from kubefolio.model.failure.replicas import Replicas, recognise_by_pods
from kubefolio.model.failure.software import is_cluster_dns, is_tunnel
from kubefolio.model.ownership import Key
from kubefolio.model.status.gateways import PROXIES, index_proxies
from kubefolio.model.system_namespaces import name_of_system_namespace
from kubefolio.support.frozen import frozen

_RESOLVERS = recognise_by_pods("dns", is_cluster_dns)
_TUNNELS = recognise_by_pods("tunnel", is_tunnel)
RECOGNISERS = (_RESOLVERS, _TUNNELS)
ApplicationBits = int
"""A set of running applications with one bit for each, since one failure can affect thousands."""


@frozen
class SharedProvider:
    """The workloads behind a shared dependency: cluster DNS, a tunnel, a gateway or a database."""

    kind: Literal["dns", "tunnel", "gateway", "database", "address"]
    """An `address` is announced for as long as the control plane runs, and has no workloads."""
    workloads: tuple[Key, ...]
    """The workloads that provide the service. Which of several handles a given request isn't known."""
    is_certain: bool = True
    """False if the applications may not really depend on this provider."""


Needed = Application | SharedProvider


class Needs:
    """The running applications, their workloads, and who needs what."""

    def __init__(self, facts: FactSet, replicas: Mapping[Key, Replicas], down: AlreadyDown) -> None:
        """Find each application's direct dependencies, and from these who depends on what indirectly."""
        self.owners = _index_owners(applications(facts), replicas)
        self.running = tuple(dict.fromkeys((*self.owners.values(), *down.applications)))
        self.positions = {application: position for position, application in enumerate(self.running)}
        providers = _Providers(facts, dict.fromkeys((*replicas, *sorted(down.workloads))))
        dependencies = find_dependencies(facts)
        self.direct: dict[Application, list[Needed]] = {}
        users: dict[Needed, list[Needed]] = {application: [] for application in self.running}
        for application in self.running:
            self.direct[application] = list(providers.list_needed(application, dependencies.uses(application)))
            for needed in self.direct[application]:
                users.setdefault(needed, []).append(application)
        self.providers = [needed for needed in users if isinstance(needed, SharedProvider)]
        self.users: dict[Needed, ApplicationBits] = {}
        """For each dependency, a bit set of the applications that need it, directly or indirectly."""
        for circle in list_components(users):
            direct_users = {user for needed in circle for user in users[needed]}
            reached = self.gather(direct_users) | unite(self.users.get(user, 0) for user in direct_users)
            self.users |= dict.fromkeys(circle, reached)

    def gather(self, members: Iterable[Needed]) -> ApplicationBits:
        """Return these applications as a bit set, one bit each; members like DNS are skipped."""
        return unite(1 << self.positions[member] for member in members if isinstance(member, Application))


def _index_owners(candidates: Iterable[Application], replicas: Mapping[Key, Replicas]) -> dict[Key, Application]:
    by_first_pod = {(group.pods[0].namespace, group.pods[0].name): key for key, group in replicas.items()}
    owners = {}
    for application in candidates:
        for pod in application.pods:
            if key := by_first_pod.get((pod.namespace, pod.name)):
                owners[key] = application
    return owners


class _Providers:
    """Finds the workloads behind DNS, tunnels and gateways."""

    def __init__(self, facts: FactSet, workloads: Collection[Key]) -> None:
        self._observers = OBSERVERS.find(facts)
        self._workloads = workloads
        self._behind = index_proxies(facts)
        kube_dns = ("Service", name_of_system_namespace(facts), "kube-dns")
        resolvers = [key for key in self._behind.get(kube_dns, ()) if key in workloads]
        resolvers = resolvers or [key for key in workloads if key in _RESOLVERS.find(facts)]
        self._dns = SharedProvider("dns", tuple(resolvers))
        tunnels = _TUNNELS.find(facts)
        self._tunnels = tuple(key for key in workloads if key in tunnels)
        self._leased = {
            ("Service", service.namespace, service.name): service.needs_lease is True
            for service in seen(facts.services)
            if service.needs_lease in (True, None)
        }
        """The Services whose address may need the control plane, and whether that's certain."""

    def list_needed(self, application: Application, edges: Iterable[Dependency]) -> Iterator[Needed]:
        """Yield the DNS, tunnels, gateways and applications that an application needs. Storage is judged elsewhere."""
        uses_nodes_dns = application.workloads and all(workload.host_network for workload in application.workloads)
        if self._dns.workloads and not uses_nodes_dns:
            yield self._dns
        ways = [way for way in application.ways if way.zone != "inside" and not way.is_entrance]
        yield from filter(None, map(self._find_tunnel, ways))
        yield from filter(None, map(self._find_address, ways))
        gateways = [self._find_gateway(way) for way in ways if way.through in PROXIES]
        yield from filter(None, gateways)
        for edge in edges:
            is_settled = edge.reason in ("volume", "tunnel") or (edge.reason == "gateway" and all(gateways))
            if is_settled or is_telemetry(edge, self._observers):
                continue
            if not isinstance(edge.used, Resource):
                yield edge.used
            elif (key := ("Cluster", edge.used.namespace, edge.used.name)) in self._workloads:
                yield SharedProvider("database", (key,))

    def _find_tunnel(self, way: Way) -> SharedProvider | None:
        """Return the tunnel workloads that a network path may depend on; all of them if the path doesn't name one."""
        may_be_tunnelled = way.zone != "network" and (way.through or way.is_stated)
        if not may_be_tunnelled or not self._tunnels:
            return None
        if way.hops and is_tunnel_hop(way.hops[0]):
            return SharedProvider("tunnel", self._find_connectors(way.hops[0]))
        if way.is_stated:  # a port may as well be forwarded by a router
            return SharedProvider("tunnel", self._tunnels, is_certain=way.through not in ("service", "nodes"))
        has_own_address = way.through in ("nodes", "tailnet") or any(hop.kind == "Service" for hop in way.hops)
        if way.zone == "internet" and has_own_address:
            return None
        return SharedProvider("tunnel", self._tunnels, is_certain=False)

    def _find_address(self, way: Way) -> SharedProvider | None:
        """Return the announced address at which a network path begins, unless a tunnel is known to bypass it."""
        first = (way.hops[0].kind, way.hops[0].namespace, way.hops[0].name) if way.hops else None
        if first not in self._leased or way.through in ("nodes", "tailnet"):
            return None
        return SharedProvider("address", (), is_certain=self._leased[first] and not self._find_tunnel(way))

    def _find_connectors(self, hop: Hop) -> tuple[Key, ...]:
        beside = [key for key in self._tunnels if key[1] == hop.namespace]
        named = [key for key in beside if key[2] == hop.name]
        return tuple(named or beside or self._tunnels)

    def _find_gateway(self, way: Way) -> SharedProvider | None:
        for hop in way.hops:
            key = (hop.kind, hop.namespace, hop.name)
            if proxies := [proxy for proxy in self._behind.get(key, [key]) if proxy in self._workloads]:
                return SharedProvider("gateway", tuple(proxies))
        return None
