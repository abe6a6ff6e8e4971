"""Services, Gateways, routes, network policies, and monitors."""

from collections.abc import Iterator

import msgspec

from kubefolio.facts.base import NOT_RECORDED, Missing, Namespaced, Untrusted
from kubefolio.facts.details import ConfigUse
from kubefolio.facts.editions import AliasedHost, Name, Private, PrivateAddress, Public
from kubefolio.facts.exposure import ZONES, Backend, Clients, Hop, Way, Zone
from kubefolio.facts.links import Links
from kubefolio.facts.routing import (
    DnsEndpoint,
    Middleware,
    ParentRef,
    RoutePath,
    RouteRule,
    SecurityPolicy,
    ServedRule,
    TargetGroupBinding,
    TraefikService,
    TunnelConfiguration,
)
from kubefolio.facts.selector import Requirement, Selector
from kubefolio.facts.workloads import Tracked, Workload

__all__ = [
    "ZONES",
    "Backend",
    "DeclaredForwarder",
    "DeclaredNetwork",
    "DeclaredTraefik",
    "Gateway",
    "GatewayClass",
    "GatewayListener",
    "IngressClass",
    "IstioGateway",
    "ListenerSet",
    "Monitor",
    "NetworkPolicy",
    "Route",
    "Service",
    "ServicePort",
    "Zone",
]


class ServicePort(msgspec.Struct, frozen=True, omit_defaults=True):
    name: Name[Untrusted]
    port: Public[int]
    protocol: Public[Untrusted]
    target: Private[Untrusted] = Untrusted("")
    """Number or name of the pods' port; empty if it wasn't recorded."""
    node_port: Private[int | None] = None


class Service(Tracked, frozen=True):
    type: Public[Untrusted]
    selector: Name[tuple[tuple[Untrusted, Untrusted], ...]]
    ports: Public[tuple[ServicePort, ...]]
    labels: Name[tuple[tuple[Untrusted, Untrusted], ...]] = ()
    scraped: Public[bool] = False
    cluster_addresses: PrivateAddress[tuple[Untrusted, ...]] = ()
    external_addresses: PrivateAddress[tuple[Untrusted, ...]] = ()
    """Of its load balancer, `externalIPs` and `externalName`."""
    scheme: Public[Untrusted] = Untrusted("")
    """`internal` or `internet-facing`, if annotations for a cloud say so."""
    zone: Public[Zone] = "unknown"
    """Who can reach it without a route, unless it's a gateway's; set by `model.zones`."""
    headless: Public[bool | Missing] = NOT_RECORDED
    requested_addresses: Private[tuple[Untrusted, ...]] = ()
    """What annotations ask its load balancer for."""
    clients: Public[Clients | None] = None
    """Whom its load balancer admits; None if that wasn't recorded."""
    on_tailnet: Public[bool | None] = None
    ways: Public[tuple[Way, ...]] = ()
    """Those without a route; set by `model.zones`."""
    dns_names: AliasedHost[tuple[Untrusted, ...]] = ()
    """The hosts that annotations ask for, if it has a load balancer or node ports."""
    tailnet_name: AliasedHost[Untrusted] = Untrusted("")
    needs_lease: Public[bool | Missing | None] = NOT_RECORDED
    """Whether its address is only announced while a Lease is renewed, as by Cilium on a LAN; None if it may be."""
    links: Private[Links] = ()
    assigned_addresses: Private[tuple[Untrusted, ...] | None] = None
    """Those of `external_addresses` that it has, and doesn't only ask for or point to; None in older snapshots."""

    def selects(self, workload: Workload) -> bool:
        """Return whether a workload's pod template has all labels of its selector."""
        is_beside = self.namespace == workload.namespace
        return is_beside and bool(self.selector) and set(self.selector) <= set(workload.labels)


class GatewayClass(msgspec.Struct, frozen=True):
    """Says which controller runs a Gateway."""

    name: Name[Untrusted]
    controller: Name[Untrusted]
    labels: Private[tuple[tuple[Untrusted, Untrusted], ...]] = ()


class IngressClass(msgspec.Struct, frozen=True):
    """Says which controller serves an Ingress."""

    name: Private[Untrusted]
    controller: Private[Untrusted]


class GatewayListener(msgspec.Struct, frozen=True):
    name: Name[Untrusted]
    protocol: Public[Untrusted]
    port: Public[int]
    hostname: AliasedHost[Untrusted]
    allowed_namespaces: Private[Untrusted] = Untrusted("")
    """`Same`, `All` or `Selector`; for Istio, a namespace. Empty if no limit was recorded."""
    allowed_kinds: Private[tuple[Untrusted, ...]] = ()


class Gateway(Tracked, frozen=True):
    listeners: Public[tuple[GatewayListener, ...]]
    addresses: PrivateAddress[tuple[Untrusted, ...]] = ()
    zone: Public[Zone] = "unknown"
    """Set by `model.zones`."""
    class_name: Name[Untrusted | Missing] = NOT_RECORDED
    requested_addresses: Private[tuple[Untrusted, ...]] = ()
    dns_targets: Private[tuple[Untrusted, ...]] = ()
    labels: Private[tuple[tuple[Untrusted, Untrusted], ...]] = ()
    uses: Private[tuple[ConfigUse, ...] | None] = None
    dns_names: Private[tuple[Untrusted, ...]] = ()
    """The hosts that it asks external-dns to point at its Service."""

    @property
    def is_waypoint(self) -> bool:
        """Return whether it's an Istio waypoint, which only routes traffic inside the cluster."""
        return any(listener.protocol == "HBONE" for listener in self.listeners)


class ListenerSet(Namespaced, frozen=True):
    """Listeners that are added to a Gateway."""

    gateway: Name[Untrusted]
    """As `namespace/name`."""
    listeners: Public[tuple[GatewayListener, ...]]
    accepted: Public[bool | None]
    uses: Private[tuple[ConfigUse, ...] | None] = None


class IstioGateway(Namespaced, frozen=True):
    """A Gateway of Istio's own API."""

    selector: Name[tuple[tuple[Untrusted, Untrusted], ...]]
    listeners: Public[tuple[GatewayListener, ...]]
    dns_targets: Private[tuple[Untrusted, ...]]
    uses: Private[tuple[ConfigUse, ...] | None] = None


class Route(Tracked, frozen=True):
    """An Ingress, or a route of the Gateway API, Traefik, Istio or OpenShift."""

    kind: Public[Untrusted]
    hosts: AliasedHost[tuple[Untrusted, ...]]
    """Empty for any host."""
    parents: Name[tuple[Untrusted, ...]]
    """Ingress class, Gateways as `namespace/name`, Traefik entry points or OpenShift routers."""
    backends: Public[tuple[Backend, ...]]
    tls: Public[bool]
    """Of the object itself; the listener of a Gateway may use TLS too."""
    addresses: PrivateAddress[tuple[Untrusted, ...]] = ()
    """Of an Ingress, if its controller reports it."""
    scheme: Public[Untrusted] = Untrusted("")
    zone: Public[Zone] = "unknown"
    """Set by `model.zones`."""
    ways: Public[tuple[Way, ...]] = ()
    """Set by `model.zones`, from the fields below; older snapshots have only the zone."""
    parent_refs: Private[tuple[ParentRef, ...]] = ()
    rules: Private[tuple[RouteRule, ...]] = ()
    labels: Private[tuple[tuple[Untrusted, Untrusted], ...]] = ()
    dns_targets: Private[tuple[Untrusted, ...]] = ()
    delegates: Private[tuple[Untrusted, ...]] = ()
    """Of a VirtualService, as `namespace/name`."""
    class_name: Private[Untrusted] = Untrusted("")
    """Of an IngressRoute or a kind that only Git shows; of an Ingress only if `ingressClassName` has it."""
    entry_points: Private[tuple[Untrusted, ...]] = ()
    """Traefik's, of an Ingress."""
    sign_in: Private[str] = ""
    """By annotations, as are `clients` and `funnel`."""
    clients: Private[Clients | None] = None
    funnel: Public[bool | None] = None
    has_address: Public[bool | None] = None
    """Of an Ingress; None for other routes, and if it wasn't recorded."""
    host_aliases: Private[tuple[Untrusted, ...]] = ()
    """Further names for its hosts, which only ingress-nginx heeds."""
    side_backends: Private[tuple[Backend, ...]] = ()
    """Other Services that get some of its requests: mirrors, and ingress-nginx's `default-backend`."""
    redirects: Private[bool | None] = None
    """Whether ingress-nginx answers every request with a redirect."""
    links: Private[Links] = ()
    uses: Private[tuple[ConfigUse, ...] | None] = None
    """Its certificates; None in older snapshots and in the public edition."""
    paths: Private[tuple[RoutePath, ...]] = ()
    """Of a kind whose `rules` aren't read."""
    served_rules: Private[tuple[ServedRule, ...]] = ()
    """Set by `model.zones`."""

    def list_served(self) -> Iterator[tuple[tuple[str, str], tuple[str, ...]]]:
        """Yield namespace and name of each Service that it leads to, with the hosts that lead there."""
        for rule in self.rules or (RouteRule(self.hosts, self.backends),):
            for backend in rule.backends:
                yield (backend.namespace, backend.service), rule.hosts or self.hosts


class DeclaredForwarder(msgspec.Struct, frozen=True):
    """A workload in Git that runs a tunnel or a proxy."""

    tool: Public[str]
    """Empty for whatever a chart runs."""
    namespace: Private[Untrusted]
    has_replicas: Public[bool]


class DeclaredTraefik(msgspec.Struct, frozen=True):
    """A Traefik in Git."""

    classes: Private[tuple[Untrusted, ...]]
    """Of the Ingresses, IngressRoutes and Gateways that it takes."""


class DeclaredNetwork(msgspec.Struct, frozen=True, omit_defaults=True):
    """What an application declares in Git besides its routes. Most fields are FactSet's."""

    services: Private[tuple[Service, ...]] = ()
    gateways: Private[tuple[Gateway, ...]] = ()
    listener_sets: Private[tuple[ListenerSet, ...]] = ()
    experimental_listener_sets: Private[tuple[ListenerSet, ...]] = ()
    istio_gateways: Private[tuple[IstioGateway, ...]] = ()
    dns_endpoints: Private[tuple[DnsEndpoint, ...]] = ()
    middlewares: Private[tuple[Middleware, ...]] = ()
    traefik_services: Private[tuple[TraefikService, ...]] = ()
    security_policies: Private[tuple[SecurityPolicy, ...]] = ()
    tunnels: Private[tuple[TunnelConfiguration, ...]] = ()
    target_group_bindings: Private[tuple[TargetGroupBinding, ...]] = ()
    eks_target_group_bindings: Private[tuple[TargetGroupBinding, ...]] = ()
    tcp_middlewares: Private[tuple[Middleware, ...]] = ()
    forwarders: Private[tuple[DeclaredForwarder, ...]] = ()
    traefiks: Private[tuple[DeclaredTraefik, ...]] = ()
    guessed: Private[tuple[Hop, ...]] = ()
    """The routes, Services and tunnels that are only known from the values of charts that weren't rendered."""
    on_nodes: Private[tuple[Hop, ...]] = ()
    """The releases of such charts whose values ask for a host port or the host network."""
    gateway_services: Private[tuple[tuple[Untrusted, Untrusted], ...]] = ()
    """Each Gateway, as `namespace/name`, with what an EnvoyProxy calls its Service. Git doesn't tell that namespace."""


class NetworkPolicy(Tracked, frozen=True):
    pod_selector: Name[tuple[tuple[Untrusted, Untrusted], ...]]
    types: Public[tuple[Untrusted, ...]]
    allows_all_ingress: Public[bool]
    allows_all_egress: Public[bool]
    expressions: Public[tuple[Requirement, ...]] = ()
    allows_cluster_ingress: Public[bool] = False
    """Whether a rule allows all namespaces on all ports."""
    selects_all: Public[bool | Missing] = NOT_RECORDED
    ingress_rules: Public[int | Missing] = NOT_RECORDED
    egress_rules: Public[int | Missing] = NOT_RECORDED
    allows_mesh_ingress: Public[bool | Missing] = NOT_RECORDED
    """Whether a rule allows all namespaces on port 15008."""

    @property
    def selector(self) -> Selector:
        return Selector(self.pod_selector, self.expressions)


class Monitor(msgspec.Struct, frozen=True):
    """A ServiceMonitor or PodMonitor."""

    kind: Public[Untrusted]
    namespace: Name[Untrusted]
    name: Name[Untrusted]
    selector: Public[Selector]
    """Selects Services or pods."""
    any_namespace: Public[bool]
    namespaces: Name[tuple[Untrusted, ...]]
    """Empty for its own namespace."""
    release: Name[Untrusted | Missing] = NOT_RECORDED
    """Its `release` label, by which kube-prometheus-stack selects monitors."""
    labels: Private[tuple[tuple[Untrusted, Untrusted], ...]] = ()
    is_used: Public[bool | Missing | None] = None
    """Whether a Prometheus selects it. Set for the public edition, which has no labels; None in older snapshots."""


class MonitorChoice(msgspec.Struct, frozen=True):
    """Which monitors of one kind a Prometheus selects."""

    kind: Public[Untrusted]
    selector: Public[Selector]
    namespace_selector: Public[Selector | None]
    """None for the namespace of that Prometheus."""


class Scraper(Namespaced, frozen=True):
    """A Prometheus or a PrometheusAgent."""

    has_own_jobs: Public[bool]
    """Whether it has scrape configuration in a Secret, which isn't read."""
    choices: Private[tuple[MonitorChoice, ...]] = ()
    """Without the kinds of which it selects none. Empty if it's scaled to zero."""
    confines_monitors: Public[bool] = False
    """Whether each monitor only finds targets in its own namespace, whichever it names."""
