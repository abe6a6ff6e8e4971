"""The list of Services."""

from collections.abc import Iterator
from typing import NamedTuple

from kubefolio.facts.merge import seen
from kubefolio.facts.network import Service
from kubefolio.facts.reference import Address, Code, Line, Term
from kubefolio.model.reference.definition import Column, Listing, remark, show
from kubefolio.model.reference.scope import Scope, Subject
from kubefolio.support.language import mark


class _Entry(NamedTuple):
    subject: Subject
    service: Service


def _list_entries(scope: Scope) -> Iterator[_Entry]:
    for service in seen(scope.facts.services):
        yield _Entry(scope.describe(("Service", service.namespace, service.name)), service)


def _read_address(entry: _Entry) -> Iterator[Line]:
    """Yield the name in the cluster's DNS, without the cluster's domain, which no object tells."""
    service = entry.service
    yield show(Code(f"{service.name}.{service.namespace}.svc" if service.namespace else service.name))
    for address in service.cluster_addresses:
        yield remark("", Address(address), audience="private")


def _read_ports(entry: _Entry) -> Iterator[Line]:
    for port in entry.service.ports:
        number = Term(f"{port.port or '?'}/{port.protocol or 'TCP'}")  # Git may have a variable
        yield show(number, port.name) if port.name else show(number)
        if port.target not in ("", str(port.port), port.name):
            yield remark(mark("target port {0}"), port.target)
        if port.node_port:
            yield remark(mark("node port {0}"), str(port.node_port), audience="private")


def _read_type(entry: _Entry) -> Iterator[Line]:
    yield show(Term(entry.service.type))
    if entry.service.headless is True:
        yield remark(mark("headless"))


def list_assigned(service: Service) -> tuple[str, ...]:
    """Return the addresses that a Service has. Older snapshots don't tell those from the one that it asks for."""
    return service.external_addresses if service.assigned_addresses is None else service.assigned_addresses


def _read_outside(entry: _Entry) -> Iterator[Line]:
    service = entry.service
    assigned = service.external_addresses if service.type == "ExternalName" else list_assigned(service)
    yield from (show(Address(address)) for address in assigned)
    if service.type == "LoadBalancer" and not assigned:
        for address in dict.fromkeys((*service.external_addresses, *service.requested_addresses)):
            yield remark(mark("asks for {0}"), Address(address))


LISTING = Listing[_Entry](
    key="services",
    title=mark("Services"),
    description=mark("Each Service, with its address and its ports."),
    fields=("services",),
    list_entries=_list_entries,
    columns=(
        Column("name", mark("Service"), lambda entry: [show(entry.service.name)]),
        Column("address", mark("Address in the cluster"), _read_address),
        Column("ports", mark("Ports"), _read_ports),
        Column("type", mark("Type"), _read_type),
        Column("outside", mark("Outside address"), _read_outside, "private"),
    ),
)
