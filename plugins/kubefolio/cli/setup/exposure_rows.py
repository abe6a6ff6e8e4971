"""The words and the order of the rows in the list of ways in."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from kubefolio.cli.terminal.output import shorten
from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Hop, Way
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import pick
from kubefolio.facts.merge import WORKLOAD_FIELDS, seen
from kubefolio.facts.network import Service
from kubefolio.facts.repository import UNKNOWN_CLASS
from kubefolio.facts.workloads import Workload
from kubefolio.integrations.shared.entrances import hop
from kubefolio.model.reach.declared import as_cluster
from kubefolio.model.reach.ports import list_declared_on_nodes
from kubefolio.model.reach.split_hosts import MAY_BE_PASSED_ON
from kubefolio.model.reach.upstreams import BEHIND_PROXY
from kubefolio.model.reach.ways_in import WayIn
from kubefolio.model.zones import has_only_git

_MAX_DETAILS = 3
_GATEWAYS = {
    "gateway": "Gateway",
    "class": "IngressClass",
    "entrypoint": "Traefik entry point",
    "router": "OpenShift router",
}


class Section(NamedTuple):
    """Rows below a heading."""

    title: str
    labels: dict[WayIn, str]
    gateway: str = ""
    """Set if the heading is a gateway or class, and so has a tick of its own."""


def list_sections(facts: FactSet, rows: Iterable[WayIn]) -> list[Section]:
    """Return each gateway with its hosts, then the Services, then the ports on the nodes."""
    services = _index_services(facts)
    workloads = _index_workloads(facts)
    by_gateway = defaultdict[str, dict[WayIn, str]](dict)
    of_services = Section("Services", {})
    of_nodes = Section("Ports on the nodes", {})
    for row in sorted(rows, key=_rank):
        # The saved answer leaves it open, so it's unticked without the owner's doing.
        notes = ["new"] if facts.exposure and row.zone == "unknown" else []
        if row.gateway:
            by_gateway[row.gateway][row] = _label(_name_route(row.way), [*_describe_route(row), *notes])
        elif row.way.through == "nodes":
            step = row.way.hops[0]
            details = _describe_host_ports(workloads.get(step))
            of_nodes.labels[row] = _label(f"{step.kind} {step.namespace}/{step.name}", [*details, *notes])
        else:
            name = row.entry.removeprefix("service/")
            of_services.labels[row] = _label(name, [*_describe_service(row.way, services.get(name)), *notes])
    sections = []
    for gateway, labels in sorted(by_gateway.items()):
        sections.append(Section(_name_gateway(next(iter(labels)).way), labels, gateway))
    return sections + [section for section in (of_services, of_nodes) if section.labels]


def describe_possible_targets(rows: Iterable[WayIn]) -> Section:
    """Return the section of the Services that only a tunnel or a load balancer could lead to."""
    return Section("Services with only a cluster IP", {row: row.entry.removeprefix("service/") for row in rows})


def _rank(row: WayIn) -> tuple[bool, list[str], str]:
    """Return a sort key that keeps the hosts of a domain together, so that one range of numbers ticks them."""
    host = "".join(row.way.hosts) if row.gateway else ""
    return not host, host.split(".")[:0:-1], row.entry


def _label(name: str, details: list[str]) -> str:
    return f"{name} ({'; '.join(details)})" if details else name


def _name_gateway(way: Way) -> str:
    kind = _GATEWAYS[way.through]
    if way.entrance == UNKNOWN_CLASS:
        return f"Routes whose {kind} Git doesn't show"
    if not way.entrance:
        return f"The default {kind}"
    return f"{kind} {way.entrance}"


def _name_route(way: Way) -> str:
    route = way.hops[-1]
    return "".join(way.hosts) or f"{route.kind} {route.namespace}/{route.name}"


def _describe_route(row: WayIn) -> Iterator[str]:
    if row.has_allow_list:
        yield "allow list"


def _describe_service(way: Way, service: Service | None) -> Iterator[str]:
    if way.reason == MAY_BE_PASSED_ON:
        yield "its host is public at another Service"
    elif way.reason == BEHIND_PROXY:
        yield "may be behind a proxy, so not known unless ticked"
    elif way.through == "tailnet":
        yield "Tailscale"
    elif way.through == "tunnel":
        yield "through a tunnel"
    elif service:
        addresses = service.external_addresses or service.requested_addresses
        yield f"{service.type} {shorten(addresses, _MAX_DETAILS)}" if addresses else service.type
        if ports := [str(port.port) for port in service.ports if port.port]:
            yield _name_ports("port", ports)
    if way.hosts:
        yield shorten(way.hosts, _MAX_DETAILS)


def _describe_host_ports(workload: Workload | None) -> Iterator[str]:
    if workload is None:
        yield "hostNetwork or hostPort in its values"
    elif workload.host_network:
        yield "hostNetwork"
    else:
        ports: list[str] = []
        for container in workload.containers:
            ports += () if isinstance(container.host_ports, Missing) else map(str, container.host_ports)
        yield f"hostPort {shorten(ports, _MAX_DETAILS)}"


def _name_ports(word: str, ports: list[str]) -> str:
    numbers = list(dict.fromkeys(ports))
    return f"{word}{'s' if len(numbers) > 1 else ''} {shorten(numbers, _MAX_DETAILS)}"


def _index_services(facts: FactSet) -> dict[str, Service]:
    cluster = as_cluster(facts) if has_only_git(facts) else facts
    return {f"{service.namespace}/{service.name}": service for service in seen(cluster.services)}


def _index_workloads(facts: FactSet) -> dict[Hop, Workload | None]:
    workloads: dict[Hop, Workload | None] = {}
    for application in seen(facts.declared_applications):
        workloads |= list_declared_on_nodes(application)
    for workload in seen(*pick(facts, WORKLOAD_FIELDS)):
        workloads[hop(workload.kind, workload)] = workload
    return workloads
