"""The addresses that LoadBalancer Services and Gateways have taken. Only the private site has them."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from kubefolio.facts.merge import seen
from kubefolio.model.reference.services import list_assigned
from kubefolio.model.status.gateways import list_gateways
from kubefolio.rendering.components.links import ARCHITECTURE, relative
from kubefolio.rendering.pages.application.whereabouts import has_own_address, name_addresses, rank_address
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.parts import Link, name_first

_MAX_PORTS = 6
_NO_APPLICATION = Link("", "")


class AddressRow(NamedTuple):
    """A Service or a Gateway with its addresses."""

    addresses: str
    kind: str
    name: str
    ports: str
    application: Link


def list_address_rows(page_data: PageData) -> list[AddressRow]:
    """Return the rows in the order of their addresses."""
    if not (page_data.site.is_private and page_data.has_cluster):
        return []
    owners = {}
    for application, address in page_data.application_pages.items():
        link = Link(application.short_name, relative(f"{page_data.root}{ARCHITECTURE}", address))
        owners.update({(service.namespace, service.name): link for service in application.services})
    rows = []
    for service in filter(has_own_address, seen(page_data.facts.services)):
        ports = _name_ports(f"{port.port}/{port.protocol or 'TCP'}" for port in service.ports)
        owner = owners.get((service.namespace, service.name), _NO_APPLICATION)
        name = f"{service.namespace}/{service.name}"
        rows.append(AddressRow(name_addresses(list_assigned(service)), "Service", name, ports, owner))
    for gateway in list_gateways(page_data.facts):
        ports = _name_ports(f"{listener.port}/{listener.protocol}" for listener in gateway.listeners)
        name = f"{gateway.namespace}/{gateway.name}"
        rows.append(AddressRow(name_addresses(gateway.addresses), "Gateway", name, ports, _NO_APPLICATION))
    none = name_addresses(())
    return sorted(rows, key=lambda row: (row.addresses == none, rank_address(row.addresses), row))


def _name_ports(ports: Iterable[str]) -> str:
    return name_first(list(dict.fromkeys(ports)), _MAX_PORTS)
