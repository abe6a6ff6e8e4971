"""Whether the Services and ports that a route names are there."""

from collections.abc import Iterable, Mapping

from kubefolio.facts.base import Missing
from kubefolio.facts.exposure import Backend
from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen
from kubefolio.facts.network import Service
from kubefolio.facts.selector import Selector, SelectorIndex

NO_SERVICE = Missing("a Service that the route names is not there", "absent")
NO_PORT = Missing("the route names a port that its Service lacks", "absent")


@once
def index_services(facts: FactSet) -> Mapping[Backend, Service]:
    """Return the Services as routes refer to them."""
    return {Backend(service.namespace, service.name): service for service in seen(facts.services)}


def index_pod_selectors(services: Iterable[Service]) -> SelectorIndex[Service]:
    """Return an index that finds Services by the labels of a pod."""
    selecting = (service for service in services if service.selector)
    return SelectorIndex((service.namespace, Selector(service.selector), service) for service in selecting)


def lacks_port(service: Service, port: str, route_kind: str = "") -> bool:
    """Return whether a Service has ports, and none with this number or name."""
    if not port or not service.ports or service.type == "ExternalName":
        return False
    if route_kind == "Ingress" and port in ("use-annotation", *(own.target for own in service.ports)):
        return False  # ingress-nginx takes a target port too, and AWS' controller has a name for its actions
    return not any(port in (str(own.port), own.name) for own in service.ports)
