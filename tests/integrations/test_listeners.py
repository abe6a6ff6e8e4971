"""The listeners and the Service that serve a route."""

import pytest

from tests.model.reach import PUBLIC, balancer, cluster, gateway, listener, route, shop


@pytest.mark.parametrize(("protocol", "expected"), [("HTTP", "internet"), ("UDP", "inside"), ("a.io/b", "internet")])
def test_an_allowed_kind_must_suit_the_protocol(protocol, expected):
    allowed = {"namespaces": {"from": "All"}, "kinds": [{"kind": "HTTPRoute"}]}
    assert shop(cluster(gateway(listener(protocol=protocol, allowedRoutes=allowed)), route())).zone == expected


@pytest.mark.parametrize(("class_name", "expected"), [("envoy", "internet"), ("other", "unknown")])
def test_merged_gateways_share_the_service_of_their_class(class_name, expected):
    proxy = balancer("system/merged", PUBLIC)
    proxy["metadata"]["labels"] = {"gateway.envoyproxy.io/owning-gatewayclass": class_name}
    assert shop(cluster(gateway() | {"status": {}}, proxy, route())).zone == expected
