"""What the routes of several tools have in common."""

import re
from collections.abc import Iterable, Mapping, Sequence

import msgspec

from kubefolio.facts.details import ConfigUse
from kubefolio.facts.network import Backend
from kubefolio.facts.routing import PathMatch, RoutedTo
from kubefolio.integrations.shared.common import ConditionWire
from kubefolio.integrations.shared.decode import Conversion, Text, Wire, constant
from kubefolio.support.language import mark

NAMESPACE = "metadata.namespace"
ROUTE: dict[str, str | Conversion] = {
    **dict.fromkeys(
        ("ways", "parent_refs", "rules", "labels", "dns_targets", "delegates", "entry_points"), constant(())
    ),
    "host_aliases": constant(()),
    "side_backends": constant(()),
    "uses": constant(()),
    "paths": constant(()),
    "served_rules": constant(()),
    "redirects": constant(None),
    "class_name": constant(""),
    "sign_in": constant(""),
    "clients": constant(None),
    "funnel": constant(None),
    "has_address": constant(None),
}
"""The fields that only some kinds of routes have."""
ADDRESS_ANNOTATIONS = (
    "lbipam.cilium.io/ips",
    "io.cilium/lb-ipam-ips",
    "metallb.io/loadBalancerIPs",
    "metallb.universe.tf/loadBalancerIPs",
    "kube-vip.io/loadbalancerIPs",
)
"""They ask a load balancer for addresses."""
PATH_MATCHES: Mapping[str | None, PathMatch] = {"Exact": "exact", "RegularExpression": "pattern"}
"""The types of paths, in an Ingress or an HTTPRoute, that aren't prefixes."""
BASIC_AUTH = mark("Password")
EXTERNAL_AUTH = mark("Authentication service")
_BOT_FILTER = re.compile(r"crowdsec|bouncer|anubis|geoip|geoblock")


class NamedWire(Wire):
    name: str = ""
    namespace: str | None = None


class TargetWire(NamedWire):
    """A reference to the port of a Service, or to something else that serves requests."""

    kind: str = "Service"
    port: int | str | None = None
    weight: int | str | None = None


def find_idle(namespace: str | None, references: Sequence[TargetWire]) -> tuple[Backend, ...]:
    """Return the backends whose weight is 0, so that the others get all requests; none if there are no others."""
    used = backends(namespace, [reference for reference in references if reference.weight != 0])
    return tuple(backend for backend in backends(namespace, [*references]) if used and backend not in used)


def read_targets(namespace: str | None, references: Iterable[TargetWire]) -> tuple[RoutedTo, ...]:
    """Return the ports of Services among references."""
    references = list(references)
    has_weight = any(reference.weight != 0 for reference in references)
    targets = []
    for reference in references:
        if reference.kind == "Service" and "@" not in reference.name:
            backend = Backend(Text(reference.namespace or namespace or ""), Text(reference.name))
            is_idle = has_weight and reference.weight == 0
            targets.append(RoutedTo(backend, Text(str(reference.port or "")), is_idle=is_idle))
    return tuple(dict.fromkeys(targets))


def backends(namespace: str | None, found: list[NamedWire]) -> tuple[Backend, ...]:
    return tuple(sorted({Backend(Text(ref.namespace or namespace or ""), Text(ref.name)) for ref in found if ref.name}))


def services(namespace: str | None, names: list[str], other: str | None = None) -> tuple[Backend, ...]:
    """Return the Services at a path through lists, and the one at a path without lists if there is such a path."""
    return tuple(sorted({Backend(Text(namespace or ""), Text(name)) for name in (*names, other) if name}))


def either(first: str | None, second: str | None = None) -> tuple[Text, ...]:
    """Return the first value that is set, as a tuple of one; empty if neither is."""
    chosen = first or second
    return (Text(chosen),) if chosen else ()


def use_for_tls(*secrets: str | None) -> tuple[ConfigUse, ...]:
    """Return the uses of the Secrets that hold a route's certificates."""
    return tuple(ConfigUse("Secret", Text(name), "tls") for name in dict.fromkeys(secrets) if name)


def is_there(found: dict[str, msgspec.Raw] | None) -> bool:
    return found is not None


def read_status(conditions: Iterable[ConditionWire], condition_type: str) -> bool | None:
    """Return whether any condition of a type is true; None if none has been decided."""
    statuses = {condition.status for condition in conditions if condition.type == condition_type}
    if statuses.isdisjoint({"True", "False"}):
        return None
    return "True" in statuses


def name_external_auth(service: str | None) -> str:
    """Return the method of sign-in if a service approves each request. Bot filters do so too, but ask nobody."""
    return EXTERNAL_AUTH if service and not _BOT_FILTER.search(service) else ""
