"""OpenShift: its version and its Routes."""

import re
from collections.abc import Iterable, Iterator, Mapping

import msgspec

from kubefolio.facts.details import ConfigUse
from kubefolio.facts.exposure import Backend, Clients
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Service
from kubefolio.facts.routing import ParentRef, RoutedTo, RoutePath, RouteRule
from kubefolio.facts.values import dotted, string
from kubefolio.integrations.listeners import REFUSED
from kubefolio.integrations.shared.addresses import classify_clients
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.common import ConditionWire, Kind
from kubefolio.integrations.shared.decode import Text, Wire, convert
from kubefolio.integrations.shared.entrances import Attachment, Detachment, Entrance
from kubefolio.integrations.shared.routes import (
    NAMESPACE,
    ROUTE,
    TargetWire,
    backends,
    either,
    find_idle,
    is_there,
    read_status,
    use_for_tls,
)

ROUTERS = "openshift-ingress"
"""The namespace of the routers."""
_ROUTER_SERVICE = re.compile(r"router-(internal-|nodeport-)?(?P<router>.+)")
_REFERENCES = (NAMESPACE, "spec.alternateBackends[]", "spec.to")
_ALLOW_LIST = "metadata.annotations[haproxy.router.openshift.io/ip_{}list]"


class _AdmissionWire(Wire):
    router_name: str = ""
    conditions: list[ConditionWire] | None = None


def _name_routers(admissions: list[_AdmissionWire]) -> tuple[Text, ...]:
    return tuple(sorted({Text(admission.router_name) for admission in admissions if admission.router_name}))


def _read_admissions(admissions: list[_AdmissionWire]) -> tuple[ParentRef, ...]:
    routers = []
    for admission in admissions:
        accepted = read_status(admission.conditions or (), "Admitted")
        routers.append(ParentRef(Text(ROUTERS), Text(admission.router_name), Text("Router"), accepted=accepted))
    return tuple(routers)


def _read_clients(ranges: str | None, older_name: str | None) -> Clients:
    return classify_clients((ranges or older_name or "").split())


def _read_backends(namespace: str | None, others: list[TargetWire], main: TargetWire | None) -> tuple[Backend, ...]:
    return backends(namespace, [reference for reference in (*others, main) if reference])


def _read_paths(
    namespace: str | None, others: list[TargetWire], main: TargetWire | None, path: str | None, port: int | str | None
) -> tuple[RoutePath, ...]:
    """Return the path of a Route. A port's name is that of the Service's port, while a number is that of the pods."""
    port_name = Text(port if isinstance(port, str) and not port.isdigit() else "")
    idle = find_idle(namespace, [reference for reference in (*others, main) if reference])
    targets = (RoutedTo(each, port_name, is_idle=each in idle) for each in _read_backends(namespace, others, main))
    return (RoutePath(Text(path or ""), targets=tuple(targets)),)


def _read_certificate(tls: dict[str, msgspec.Raw] | None) -> tuple[ConfigUse, ...]:
    """Return the Secret that a Route names. Its other TLS settings can hold a private key, and aren't decoded."""
    reference = msgspec.json.decode((tls or {}).get("externalCertificate", b"null"))
    return use_for_tls(string(dotted(reference, "name")))


@once
def _index_routers(facts: FactSet) -> Mapping[str, Entrance]:
    by_router: dict[str, list[Service]] = {}
    for service in seen(facts.services):
        if service.namespace == ROUTERS and (match := _ROUTER_SERVICE.fullmatch(service.name)):
            by_router.setdefault(match["router"], []).append(service)
    return {name: Entrance("router", name, services=tuple(own)) for name, own in by_router.items()}


def list_entrances(facts: FactSet) -> Iterable[Entrance]:
    """Return the routers."""
    return _index_routers(facts).values()


def list_attachments(facts: FactSet) -> Iterator[Attachment | Detachment]:
    """Yield what each router made of each Route."""
    for route in seen(facts.openshift_routes):
        refusing = {router.name for router in route.parent_refs if router.accepted is False}
        rule = RouteRule(route.hosts, route.backends, clients=route.clients or "any")
        for name in route.parents or ("default",):
            if name in refusing:
                yield Detachment(route, REFUSED)
            else:
                yield Attachment(route, rule, _index_routers(facts).get(name) or Entrance("router", name), route.tls)


_OPENSHIFT_ROUTE = ROUTE | {
    "hosts": convert(either, "spec.host"),
    "parents": convert(_name_routers, "status.ingress[]"),
    "parent_refs": convert(_read_admissions, "status.ingress[]"),
    "backends": convert(_read_backends, *_REFERENCES),
    "tls": convert(is_there, "spec.tls"),
    "uses": convert(_read_certificate, "spec.tls"),
    "paths": convert(_read_paths, *_REFERENCES, "spec.path", "spec.port.targetPort"),
    "clients": convert(_read_clients, _ALLOW_LIST.format("allow"), _ALLOW_LIST.format("white")),
}

INTEGRATION = Integration(
    name="OpenShift",
    understood="The cluster's version, and Routes with their allow lists and the routers that admitted them.",
    kinds=(
        Kind("cluster_versions", "config.openshift.io/v1 ClusterVersion", version="status.desired.version"),
        Kind("openshift_routes", "route.openshift.io/v1 Route", **_OPENSHIFT_ROUTE),
    ),
    list_entrances=list_entrances,
    list_attachments=list_attachments,
)
