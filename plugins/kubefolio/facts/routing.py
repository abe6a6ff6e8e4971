"""What decides where a request goes: parts of routes, tunnels, DNS records, and the policies in front of routes."""

from typing import Literal

import msgspec

from kubefolio.facts.base import NOT_RECORDED, Missing, Namespaced, Untrusted
from kubefolio.facts.dependencies import Mention
from kubefolio.facts.editions import AliasedHost, Name, Private, Public
from kubefolio.facts.exposure import Backend, Clients, Way
from kubefolio.facts.selector import Selector


class ParentRef(Namespaced, frozen=True, omit_defaults=True):
    """What a route or a policy attaches to."""

    kind: Public[Untrusted]
    section: Name[Untrusted] = Untrusted("")
    port: Public[int | None] = None
    accepted: Public[bool | None] = None
    """None if no controller has said so."""


class RoutedTo(msgspec.Struct, frozen=True, omit_defaults=True):
    """The port of a Service that a rule names."""

    backend: Public[Backend]
    port: Private[Untrusted] = Untrusted("")
    """Its number or name."""
    is_idle: Public[bool] = False
    """Whether its weight is 0, so that it gets no requests."""


class Branch(msgspec.Struct, frozen=True):
    """A rule as it's written in its route, which a gateway counts requests by."""

    key: Private[str]
    """Its position; in an IngressRoute, the hash of its matchers."""
    backends: Public[tuple[Backend, ...]]


PathMatch = Literal["prefix", "exact", "pattern"]


class RoutePath(msgspec.Struct, frozen=True, omit_defaults=True):
    """A path of a route, with the Services that get its requests."""

    path: Private[Untrusted] = Untrusted("")
    """Empty for every path."""
    match: Public[PathMatch] = "prefix"
    targets: Private[tuple[RoutedTo, ...]] = ()


class RouteRule(msgspec.Struct, frozen=True, omit_defaults=True):
    """A part of a route with hosts, Services or middlewares of its own."""

    hosts: AliasedHost[tuple[Untrusted, ...]] = ()
    backends: Public[tuple[Backend, ...]] = ()
    middlewares: Private[tuple[Untrusted, ...]] = ()
    """Traefik's: a Middleware as `namespace-name`, another provider's as `name@provider`."""
    has_host_pattern: Public[bool] = False
    """Whether a regular expression chooses the hosts."""
    clients: Public[Clients] = "any"
    pattern_domain: Private[Untrusted] = Untrusted("")
    """A wildcard around all hosts of the regular expression, as in `*.example.com`; empty for any."""
    targets: Private[tuple[RoutedTo, ...]] = ()
    """Without TraefikServices, and without the default backend of an Ingress that has rules."""
    crosses_namespaces: Public[bool] = False
    """Whether its references need Traefik's `allowCrossNamespace`."""
    invalid_in: Private[tuple[str, ...]] = ()
    """The default syntaxes, `v2` and `v3`, with which Traefik refuses its matchers."""
    has_tls: Public[bool] = False
    """Whether it asks for a TLS router of Traefik. An Ingress's `spec.tls` doesn't."""
    is_understood: Public[bool] = True
    """False if it has parts that aren't read and may turn requests away."""
    branches: Private[tuple[Branch, ...]] = ()
    """Of an IngressRoute, an HTTPRoute or a GRPCRoute."""
    paths: Private[tuple[RoutePath, ...]] = ()


class ServedRule(msgspec.Struct, frozen=True):
    """A rule of a route, with one of the ways to it."""

    rule: Private[RouteRule]
    way: Private[Way]
    ports: Private[tuple[int, ...]] = ()
    """The ports that clients connect to; empty if they aren't known."""


class TunnelRule(msgspec.Struct, frozen=True, omit_defaults=True):
    """Where a tunnel sends a host. Without a Service or an address, the tunnel itself answers."""

    host: AliasedHost[Untrusted] = Untrusted("")
    """Empty for any host."""
    service: Public[Backend | None] = None
    address: Private[Untrusted] = Untrusted("")
    port: Public[int | None] = None
    has_path: Public[bool] = False
    host_header: Private[Untrusted] = Untrusted("")
    """Replaces the host of a request."""
    tls: Public[bool | None] = None
    """Whether it connects by HTTPS or by HTTP; None for other protocols."""
    path: Private[Untrusted] = Untrusted("")
    """A regular expression; empty in older snapshots."""


class TunnelConfiguration(Namespaced, frozen=True):
    """The rules of a tunnel; the first match counts."""

    rules: Public[tuple[TunnelRule, ...]]


class DnsEndpoint(Namespaced, frozen=True):
    """DNS records for external-dns."""

    records: Private[tuple[tuple[Untrusted, Untrusted], ...]]
    """Name and target."""


class TraefikService(Namespaced, frozen=True):
    """Spreads requests over Services."""

    backends: Public[tuple[Backend, ...]]
    idle_backends: Private[tuple[Backend, ...]] = ()
    """The backends whose weight is 0."""


class Middleware(msgspec.Struct, frozen=True):
    """A middleware of Traefik. Its name would tell which application has sign-in."""

    namespace: Private[Untrusted]
    name: Private[Untrusted]
    sign_in: Private[str]
    clients: Public[Clients]
    chain: Private[tuple[Untrusted, ...]]
    """Further middlewares, as `namespace-name`."""
    labels: Private[tuple[tuple[Untrusted, Untrusted], ...]] = ()
    plugins: Private[tuple[Untrusted, ...]] = ()
    redirects_to_https: Private[bool | None] = None
    crosses_namespaces: Private[bool | None] = None
    """Whether its chain needs Traefik's `allowCrossNamespace`."""
    mentions: Private[tuple[Mention, ...]] = ()
    """The host that its `forwardAuth` asks. Empty once its source has looked it up."""


class TargetSelector(msgspec.Struct, frozen=True):
    """Selects the objects of a kind."""

    kind: Public[Untrusted]
    selector: Public[Selector]
    crosses_namespaces: Private[bool | None] = None


class SecurityPolicy(msgspec.Struct, frozen=True):
    """A policy of Envoy Gateway. Its name would tell which application has sign-in."""

    namespace: Private[Untrusted]
    name: Private[Untrusted]
    targets: Private[tuple[ParentRef, ...]]
    selectors: Private[tuple[TargetSelector, ...]]
    sign_in: Private[str]
    clients: Public[Clients]
    is_refused: Public[bool]
    is_merged: Public[bool]
    """Whether it adds to the Gateway's policy, instead of replacing it."""
    has_authorization: Public[bool | Missing] = NOT_RECORDED
    """Whether it says who may connect, even if that's everybody."""
    default_action: Private[Untrusted] = Untrusted("")
    """Empty if it sets none."""
    clients_by_default: Private[tuple[Clients, Clients] | None] = None
    """Whom its rules admit with the default action Deny, and with Allow; None without rules."""


class TargetGroupBinding(msgspec.Struct, frozen=True):
    """Puts a Service behind a load balancer of AWS."""

    namespace: Private[Untrusted]
    name: Private[Untrusted]
    service: Private[Untrusted]
    is_generated: Public[bool]
    """Whether the controller made it for an Ingress, a Service or a Gateway."""
