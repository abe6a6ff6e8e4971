"""The software behind a Gateway, whose proxies are seldom part of that software's application."""

from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.merge import seen

_CONTROLLERS = {
    "istio.io/gateway-controller": "istio",
    "io.cilium/gateway-controller": "cilium",
    "gateway.envoyproxy.io/gatewayclass-controller": "envoy-gateway",
}


@once
def index_gateway_software(facts: FactSet) -> dict[tuple[str, str], str]:
    """Return the ID in the software catalogue by each Gateway's namespace and name, where its class tells."""
    by_class: dict[object, str] = {
        row.name: _CONTROLLERS.get(row.controller, "") for row in seen(facts.gateway_classes)
    }
    known = (gateway for gateway in seen(facts.gateways) if by_class.get(gateway.class_name))
    return {(gateway.namespace, gateway.name): by_class[gateway.class_name] for gateway in known}
