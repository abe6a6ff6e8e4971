"""What the arguments of Traefik, cloudflared and other proxies say about the ways in. No other argument is kept."""

import msgspec

from kubefolio.facts.base import Untrusted
from kubefolio.facts.editions import Private, Public
from kubefolio.facts.routing import TunnelRule


class EntryPoint(msgspec.Struct, frozen=True, omit_defaults=True):
    """A port that Traefik listens on."""

    name: Private[Untrusted]
    port: Public[int]
    port_name: Private[Untrusted]
    """What a Service's `targetPort` may call it."""
    is_udp: Public[bool] = False
    has_host_port: Public[bool] = False
    is_default: Public[bool] = False
    has_tls: Public[bool] = False
    redirects: Public[bool] = False
    """Whether it sends every request to another entry point."""
    trusts_headers: Public[bool] = False
    """Whether a proxy in front of it can pass a plain request off as HTTPS."""
    middlewares: Private[tuple[Untrusted, ...]] = ()


class Provider(msgspec.Struct, frozen=True, omit_defaults=True):
    """A source of Traefik's routes, with its filters."""

    name: Private[Untrusted]
    """In lower case, as in `kubernetescrd`."""
    class_name: Private[Untrusted] = Untrusted("")
    namespaces: Private[tuple[Untrusted, ...]] = ()
    """Empty for all."""
    selector: Private[Untrusted] = Untrusted("")
    reads_classes: Public[bool] = True
    crosses_namespaces: Public[bool] = False
    allows_external_names: Public[bool] = False
    allows_empty_services: Public[bool] = False
    has_safe_names: Public[bool] = False
    """Whether `safeNaming` is on."""


class Traefik(msgspec.Struct, frozen=True, omit_defaults=True, tag=True):
    """Traefik's static configuration. It has no entry points if it's in a file or in variables."""

    entry_points: Public[tuple[EntryPoint, ...]] = ()
    providers: Public[tuple[Provider, ...]] = ()
    plugins: Private[tuple[Untrusted, ...] | None] = None
    """None for Traefik Hub, which has some built in."""
    version: Public[tuple[int, ...]] = ()
    """Major and minor; empty if the image's tag doesn't tell."""
    rule_syntax: Private[Untrusted] = Untrusted("")
    """`v2` or `v3`; empty if it isn't known."""

    @property
    def is_standalone(self) -> bool:
        """Return whether it's known to take no routes from the cluster's objects."""
        return bool(self.providers) and not any(provider.name.startswith("kubernetes") for provider in self.providers)


class WithoutUpstreams(msgspec.Struct, frozen=True, tag=True):
    """A proxy whose arguments leave no upstreams to a file: a mere login page, or ingress-nginx without TCP or UDP."""


class WithUpstreams(msgspec.Struct, frozen=True, tag=True):
    """oauth2-proxy or Anubis, with the hosts in its setting for upstreams."""

    hosts: Private[tuple[Untrusted, ...]]


class Cloudflared(msgspec.Struct, frozen=True, omit_defaults=True, tag=True):
    """Where cloudflared tells its rules, and what it told."""

    metrics_port: Public[int | None] = None
    """None if it can't be reached from outside its pod."""
    port_name: Private[Untrusted] = Untrusted("")
    has_token: Public[bool] = False
    rules: Private[tuple[TunnelRule, ...] | None] = None
    """None if it wasn't asked, or didn't answer. Empty if its replicas disagree."""
    is_relied_on: Public[bool] = False
    """Whether the `tunnels` option names it. The owner then has no reason to list its hosts."""
