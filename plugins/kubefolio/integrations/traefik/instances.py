"""The Traefiks that run: which routes each one takes, and the Services that lead to its entry points."""

from collections.abc import Iterable, Iterator
from functools import cached_property

from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import WORKLOAD_FIELDS, seen
from kubefolio.facts.network import Gateway, Route, Service
from kubefolio.facts.proxies import EntryPoint, Provider, Traefik
from kubefolio.facts.selector import parse_selector
from kubefolio.facts.workloads import Workload
from kubefolio.integrations.shared.decode import Text
from kubefolio.integrations.shared.entrances import Entrance, Upstream, hop

CRD = "kubernetescrd"
INGRESS = "kubernetesingress"
GATEWAY = "kubernetesgateway"
NGINX = "kubernetesingressnginx"
INGRESS_CONTROLLER = "traefik.io/ingress-controller"
GATEWAY_CONTROLLER = "traefik.io/gateway-controller"
ADMIN_ENTRY_POINTS = ("traefik", "metrics")
_NGINX_CONTROLLER = "k8s.io/ingress-nginx"
_UNREAD_PROVIDERS = frozenset({"file", "http", "rest", "consul", "consulcatalog", "etcd", "redis", "zookeeper"})


def watches(provider: Provider, namespace: str) -> bool:
    """Return whether a provider sees a namespace."""
    return not provider.namespaces or namespace in provider.namespaces


def selects(provider: Provider, labels: Iterable[tuple[Text, Text]]) -> bool:
    """Return whether labels pass a provider's filter."""
    return parse_selector(provider.selector).selects(dict(labels))


class Instance:
    """A workload of Traefik."""

    def __init__(self, facts: FactSet, workload: Workload, settings: Traefik) -> None:
        self.workload = workload
        self.settings = settings
        self.providers: dict[str, Provider] = {provider.name: provider for provider in settings.providers}
        self.services = tuple(service for service in seen(facts.services) if service.selects(workload))
        self._facts = facts

    def takes(self, route: Route) -> bool:
        """Return whether it loads an Ingress, or a route of its own kinds."""
        is_ingress = route.kind == "Ingress"
        provider = self.providers.get(INGRESS if is_ingress else CRD)
        if provider is None or not watches(provider, route.namespace) or not selects(provider, route.labels):
            return False
        if is_ingress and route.class_name:
            return route.class_name in self._ingress_classes
        class_name = "".join(route.parents) if is_ingress else route.class_name
        return class_name == provider.class_name or (class_name == "traefik" and not provider.class_name)

    @cached_property
    def _ingress_classes(self) -> list[str]:
        provider = self.providers.get(INGRESS)
        if provider is None or not provider.reads_classes:
            return []
        if self._facts.ingress_classes.gap():
            return [provider.class_name or "traefik"]
        names = (entry.name for entry in seen(self._facts.ingress_classes) if entry.controller == INGRESS_CONTROLLER)
        return [name for name in names if provider.class_name in ("", name)]

    @cached_property
    def nginx_classes(self) -> set[str]:
        """Return the classes that it serves in place of ingress-nginx."""
        provider = self.providers.get(NGINX)
        if provider is None:
            return set()
        taken_over = (entry for entry in seen(self._facts.ingress_classes) if entry.controller == _NGINX_CONTROLLER)
        return {provider.class_name or "nginx", *(entry.name for entry in taken_over)}

    def describe_as_nginx(self, class_name: str) -> Entrance:
        """Return the entrance at which it serves one of `nginx_classes`, with all its other names."""
        points = [point for point in self.choose_entry_points(()) if point.name not in ADMIN_ENTRY_POINTS]
        services = tuple(service for service in self.services if any(find_ports(service, each) for each in points))
        aliases = {("class", "traefik"), *(alias for point in points for alias in self._list_aliases(point))}
        return Entrance(
            "class",
            class_name,
            services=services,
            class_name=class_name,
            aliases=tuple(sorted(aliases)),
            product="traefik",
        )

    @cached_property
    def gateways(self) -> dict[str, Gateway]:
        """Return the Gateways that it serves, by `namespace/name`."""
        provider = self.providers.get(GATEWAY)
        if provider is None:
            return {}
        own = (entry for entry in seen(self._facts.gateway_classes) if entry.controller == GATEWAY_CONTROLLER)
        classes = {entry.name for entry in own if selects(provider, entry.labels)}
        watched = (gateway for gateway in seen(self._facts.gateways) if watches(provider, gateway.namespace))
        return {f"{gateway.namespace}/{gateway.name}": gateway for gateway in watched if gateway.class_name in classes}

    def choose_entry_points(self, names: tuple[str, ...], *, is_udp: bool = False) -> list[EntryPoint]:
        """Return the entry points of a router that names these, or none."""
        offered = [point for point in self.settings.entry_points if point.is_udp == is_udp]
        if names:
            return [point for point in offered if point.name in names]
        if is_udp:
            return offered
        defaults = [point for point in offered if point.is_default] or offered
        return [point for point in defaults if point.name != "traefik"]

    @cached_property
    def entrances(self) -> dict[str, list[Entrance]]:
        """Return the ways to each entry point: one for each Service with a port for it, and one on the nodes."""
        return {point.name: list(self._list_entrances(point)) for point in self.settings.entry_points}

    def _list_entrances(self, point: EntryPoint) -> Iterator[Entrance]:
        aliases = tuple(self._list_aliases(point))
        for service in self.services:
            is_for_scraping = point.name == "metrics" and service.type == "ClusterIP"
            if find_ports(service, point) and not is_for_scraping:
                yield Entrance("entrypoint", point.name, services=(service,), aliases=aliases, is_exact=True)
        if point.has_host_port or self.workload.host_network:
            hops = (hop(self.workload.kind, self.workload),)
            yield Entrance("entrypoint", point.name, hops, aliases=aliases, is_exact=True)

    def _list_aliases(self, point: EntryPoint) -> Iterator[tuple[str, str]]:
        yield "entrypoint", point.name
        if point.name in ADMIN_ENTRY_POINTS:
            return
        if point in self.choose_entry_points(()):
            yield "entrypoint", ""
        for name in (*self._ingress_classes, *sorted(self.nginx_classes)):
            yield "class", name
        if CRD in self.providers:
            yield "class", self.providers[CRD].class_name or "traefik"
        for name, gateway in self.gateways.items():
            if any(listener.port == point.port for listener in gateway.listeners):
                yield "gateway", name
                yield "class", str(gateway.class_name)


def find_ports(service: Service, point: EntryPoint) -> set[int]:
    """Return the ports of a Service that lead to an entry point."""
    ports = (port for port in service.ports if (port.protocol == "UDP") == point.is_udp)
    return {port.port for port in ports if port.target in (str(point.port), point.port_name)}


@once
def _list_all(facts: FactSet) -> list[Instance]:
    return [instance for instance in _list_with_standalone(facts) if not instance.settings.is_standalone]


@once
def _list_with_standalone(facts: FactSet) -> list[Instance]:
    workloads = seen(*(getattr(facts, field) for field in WORKLOAD_FIELDS))
    return [Instance(facts, workload, workload.proxy) for workload in workloads if isinstance(workload.proxy, Traefik)]


@once
def list_unread_services(facts: FactSet) -> set[Service]:
    """Return the Services of the Traefiks whose configuration can't be read."""
    services: set[Service] = set()
    for instance in _list_all(facts):
        if instance.workload.desired and not instance.settings.entry_points:
            services.update(instance.services)
    return services


def list_nginx_stand_ins(facts: FactSet, class_name: str) -> list[Entrance]:
    """Return the entrance of each Traefik that serves a class in place of ingress-nginx."""
    running = (instance for instance in _list_all(facts) if instance.workload.desired)
    return [instance.describe_as_nginx(class_name) for instance in running if class_name in instance.nginx_classes]


def list_upstreams(facts: FactSet) -> Iterator[Upstream]:
    """Yield the Services of the Traefiks that have, or may have, routes outside the cluster's objects."""
    for instance in _list_with_standalone(facts):
        has_unread_routes = not instance.providers or not _UNREAD_PROVIDERS.isdisjoint(instance.providers)
        guards_own_pod = instance.settings.is_standalone and len(instance.workload.containers) > 1
        if instance.workload.desired and has_unread_routes and not guards_own_pod:
            yield from (Upstream(Backend(service.namespace, service.name)) for service in instance.services)


def list_unread_entrances(facts: FactSet) -> Iterator[Entrance]:
    """Yield the Services of all Traefiks that run, once it can't be told which of them serves what."""
    for instance in _list_all(facts) if list_unread_services(facts) else ():
        for service in instance.services if instance.workload.desired else ():
            name = f"{service.namespace}/{service.name}"
            yield Entrance("service", name, services=(service,), product="traefik", is_unread=True)


@once
def list_instances(facts: FactSet) -> list[Instance] | None:
    """Return the Traefiks that run; None if there's no complete picture of them."""
    readable = [instance for instance in _list_all(facts) if instance.settings.entry_points]
    running = [instance for instance in readable if instance.workload.desired]
    is_complete = not (facts.deployments.gap() or facts.daemon_sets.is_forbidden or list_unread_services(facts))
    # Without an entrance, something that we don't follow leads to it, such as a sidecar.
    are_reached = all(any(instance.entrances.values()) for instance in running)
    has_services = not any(facts.services.gap(instance.workload.namespace) for instance in running)
    return running if readable and is_complete and are_reached and has_services else None
