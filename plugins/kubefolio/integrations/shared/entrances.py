"""What integrations tell the model about the ways into a cluster."""

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass

from kubefolio.facts.base import Missing, Namespaced
from kubefolio.facts.exposure import Backend, Clients, EntranceKind, Hop, Zone
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.image import is_image_of
from kubefolio.facts.merge import seen
from kubefolio.facts.network import ListenerSet, Route, Service
from kubefolio.facts.routing import RouteRule
from kubefolio.integrations.shared.decode import Text
from kubefolio.integrations.shared.proxies import PRODUCT
from kubefolio.support.frozen import frozen

_HTTPS_PORT = 443
WEB_PORTS = frozenset({80, _HTTPS_PORT})
WEB = frozenset({"web", "websecure"})
"""The ports for HTTP and HTTPS, as Traefik's chart names them."""
_CONTROLLER = re.compile(r"traefik|ingress-nginx|(nginx|haproxy|kubernetes|cilium|istio)-ingress|kong.*-proxy")
_SIDE_SERVICE = re.compile(r"admission|metrics|dashboard|backend|webhook|auth|bouncer")


@dataclass(frozen=True, eq=False)
class Entrance:
    """A Gateway, an Ingress controller or a router.

    Its Services and addresses decide who can reach its routes, so give it only those of this one proxy. If you can't
    find them, leave them empty, and the exposure is unknown. Copies of one entrance must have the same kind, names,
    addresses, hops and Services, or they count as several.
    """

    kind: EntranceKind
    name: str
    hops: tuple[Hop, ...] = ()
    addresses: tuple[str, ...] = ()
    services: tuple[Service, ...] = ()
    """The Services of its proxy."""
    could_have: Callable[[Backend], bool] = lambda _service: False
    """Tells by the name whether a Service could be its proxy's: Git lacks those that charts and controllers make."""
    class_name: str = ""
    scheme: str = ""
    dns_targets: tuple[str, ...] = ()
    zone: Zone | None = None
    """Set if the tool itself decides who can reach it."""
    aliases: tuple[tuple[str, str], ...] = ()
    """Kind and name of what else the same port is called."""
    is_exact: bool = False
    """Whether it's one port of a known controller: behind its one Service, or else on the nodes."""
    product: str = ""
    """As `name_product` calls its controller; empty if that isn't recognised."""
    is_unread: bool = False
    """Whether it may serve any route of its product, since the configuration can't be read."""


@dataclass(frozen=True, eq=False)
class Attachment:
    """A rule of a route, at an entrance that serves it.

    Yield one for each of `list_rules` and each entrance. The route is as open as that entrance, so attach it only to
    the proxy of its class: many clusters run a public and a private one.
    """

    route: Route
    rule: RouteRule
    entrance: Entrance
    tls: bool | None
    listeners: tuple[str, ...] = ()
    other_ports: frozenset[int] = frozenset()
    """Ports of the entrance that don't serve it."""
    ports: frozenset[str] = WEB
    """Ports of the controller that serve it, by name. Routes at one port share its fate."""
    doubt: Missing | None = None
    """Why the controller may not serve it. It turns "open to the internet" into unknown."""
    listener_set: ListenerSet | None = None
    """What has its listeners, if the Gateway doesn't."""
    listener_ports: tuple[int, ...] = ()
    """The numbers of a Gateway's ports that serve it: those with TLS, if any has that."""
    needs_idle_backends: bool = False
    """Whether the controller drops the rule for any Service without endpoints, whatever its weight."""
    refusals: tuple[Detachment, ...] = ()
    """The faults for which other entry points drop the same rule."""


@frozen
class Detachment:
    """A route that opens no way in at one of its parents.

    The model counts that way as closed, so only yield one if you're sure. Otherwise set `Attachment.doubt`.
    """

    route: Route
    reason: Missing
    backends: tuple[Backend, ...] = ()
    """Empty if it's about the whole route."""
    subject: str = ""
    """The name that the reason is about. It's private, and so not a part of the reason."""
    is_mistake: bool = True
    """Whether it's reported as a rejected route. Set it to False if the route is meant to be closed there."""


@frozen
class Guard:
    """What stands in front of a route.

    `Integration.list_guards` gets the attachments of all tools, so yield nothing for one that your tool doesn't guard.
    `clients` can narrow who reaches the route, but `sign_in` is only shown. If a guard couldn't be read, set `unread`,
    or the route is called open to the internet.
    """

    sign_in: str = ""
    clients: Clients = "any"
    unread: Missing | None = None
    """Why it can't be seen."""


@frozen
class Upstream:
    """A Service to which a proxy may pass requests on, by a setting that isn't a route."""

    proxy: Backend
    """The proxy's Service, or what a route names in place of a Service."""
    service: Backend | None = None
    """None if the setting can't be read, so that it may be any."""
    is_certain: bool = False
    """Whether the proxy's setting for upstreams names the Service, and not just any of its settings."""


@frozen
class Forwarder:
    """Software that can lead to any Service, by rules that aren't among the objects that are read.

    While one runs, no application counts as unreachable from outside. Only remove one once all its routes are read.
    """

    name: str
    image: re.Pattern[str]
    charts: tuple[str, ...] = ()
    has_rules_in_git: bool = False
    """Whether Git may have its `TunnelConfiguration`."""
    repositories: tuple[str, ...] = ()

    def is_in(self, image: str) -> bool:
        """Return whether an image is its own, or a copy of it."""
        return is_image_of(image, *self.repositories) if self.repositories else bool(self.image.fullmatch(image))


def describe_forwarder(name: str, repository: str, *charts: str) -> Forwarder:
    """Return a forwarder that's known by its charts, and by its image's repository; `|` separates several."""
    image = re.compile(rf"(.*/)?({repository})([:@].*)?")
    return Forwarder(name, image, charts, repositories=tuple(repository.split("|")))


def hop(kind: str, fact: Namespaced) -> Hop:
    """Return an object as a part of a way."""
    return Hop(fact.namespace, fact.name, Text(kind))


def name_product(controller: str, class_name: str, services: Iterable[Service] = ()) -> str:
    """Return the software behind a class, such as `traefik`. Others imitate ingress-nginx, so `nginx` counts last."""
    matches = [PRODUCT.match(service.name) for service in services]
    matches += map(PRODUCT.search, (controller, class_name))
    products = [match[0] for match in matches if match]
    return min(products, key=lambda product: product == "nginx", default="")


def list_rules(route: Route) -> tuple[RouteRule, ...]:
    """Return the rules of a route; one for all of it, if its kind has none that differ."""
    return route.rules or (RouteRule(route.hosts, route.backends),)


def find_other_ports(ports: Iterable[int], own: Collection[int]) -> frozenset[int]:
    """Return the ports that don't serve a route. Port 80 may redirect to HTTPS, but not the other way round."""
    others = frozenset(ports).difference(own)
    return others - WEB_PORTS if _HTTPS_PORT in own else others


def find_listening(facts: FactSet, addresses: Iterable[str], ports: Collection[int] = WEB_PORTS) -> tuple[Service, ...]:
    """Return the Services at an address and a port. Load balancers can share an address, but not a port."""
    listening = []
    for address in addresses:
        for service in _index_by_address(facts).get(address, ()):
            has_port = not service.ports or any(port.port in ports for port in service.ports)
            if has_port:
                listening.append(service)
    return tuple(dict.fromkeys(listening))


def add_siblings(
    facts: FactSet, services: Collection[Service], ports: Collection[int] = WEB_PORTS
) -> tuple[Service, ...]:
    """Return some Services, and the others that open the same pods to the outside. A status names only one."""
    together = list(services)
    for service in services:
        targets = {port.target for port in service.ports if port.port in ports} - {""}
        for other in _index_open_by_pods(facts).get((service.namespace, service.selector), ()):
            has_port = any(port.port in ports or port.target in targets for port in other.ports)
            if has_port:
                together.append(other)
    return tuple(dict.fromkeys(together))


@once
def _index_open_by_pods(facts: FactSet) -> Mapping[object, list[Service]]:
    by_pods = defaultdict[object, list[Service]](list)
    for service in seen(facts.services):
        if service.selector and (service.type != "ClusterIP" or service.external_addresses):
            by_pods[service.namespace, service.selector].append(service)
    return by_pods


@once
def _index_by_address(facts: FactSet) -> Mapping[str, list[Service]]:
    by_address = defaultdict[str, list[Service]](list)
    for service in seen(facts.services):
        if service.type != "ExternalName":
            host = f"{service.name}.{service.namespace}.svc.cluster.local"
            for address in (*service.external_addresses, *service.cluster_addresses, host):
                by_address[address].append(service)
    return by_address


def is_controller_of(class_name: str, service_name: str) -> bool:
    """Return whether a Service is named as the charts of an Ingress class's controller name theirs."""
    if not _CONTROLLER.search(service_name) or _SIDE_SERVICE.search(service_name):
        return False
    return set(class_name.split("-")) <= {"", "ingress", *service_name.split("-")}


def find_controllers(facts: FactSet, class_name: str) -> tuple[Service, ...]:
    """Return the Services that could be those of an Ingress class, by their names; of any class for an empty one."""
    return tuple(service for service in _list_controllers(facts) if is_controller_of(class_name, _full_name(service)))


@once
def _list_controllers(facts: FactSet) -> list[Service]:
    services = (service for service in seen(facts.services) if service.type != "ExternalName")
    return [service for service in services if is_controller_of("", _full_name(service))]


def _full_name(service: Service) -> str:
    return f"{service.tracking.name}-{service.name}"
