"""A route that nothing serves gets a warning. It only stops counting as a way in if that is certain."""

import pytest

from benchmarks.facts import read_objects
from tests.model.manifests import deployment, thing
from tests.model.reach import API, HOST, OPEN, PUBLIC, balancer, gateway, ingress, route, shop
from tests.privacy import public
from tests.rendering.pages.test_troubles import SHOP, record_of
from tests.scenarios import without

ISTIO = "networking.istio.io/v1"
ISTIO_PROXY = [deployment("istio/ingress"), balancer("istio/ingress", PUBLIC)]
NGINX_CLASS = thing("networking.k8s.io/v1", "IngressClass", "/nginx", {"controller": "k8s.io/ingress-nginx"})
NGINX = [NGINX_CLASS, balancer("nginx/ingress-nginx-controller", PUBLIC)]
CLASS_ANNOTATION = "kubernetes.io/ingress.class"
NOT_SERVED = ("A route isn't served",)
DOUBTED = ("A route may not be served",)


def istio_route(selector):
    server = {"port": {"number": 80, "name": "http", "protocol": "HTTP"}, "hosts": ["*"]}
    rules = [{"route": [{"destination": {"host": "shop"}}]}]
    return [
        thing(ISTIO, "Gateway", "shop/front", {"selector": selector, "servers": [server]}),
        thing(ISTIO, "VirtualService", "shop/shop", {"hosts": [HOST], "gateways": ["front"], "http": rules}),
    ]


def untaken(manifest):
    return manifest | {"status": {}}


def gateway_class(name):
    return thing(API, "GatewayClass", f"/{name}", {"controllerName": "gateway.envoyproxy.io/gatewayclass-controller"})


UNSERVED = {
    "Istio's selector has another chart's label": [*ISTIO_PROXY, *istio_route({"app": "ingressgateway"})],
    "a misspelt IngressClass": [*NGINX, untaken(ingress("ngnix"))],
    "a misspelt GatewayClass": [gateway_class("eg"), untaken(gateway()), route()],
}


@pytest.mark.parametrize("objects", UNSERVED.values(), ids=UNSERVED)
def test_a_route_that_nothing_serves_needs_attention_and_is_no_way_in(objects):
    record = record_of([*SHOP, *objects])
    assert record.remarks == NOT_SERVED
    assert record.needs_attention
    facts = read_objects([*SHOP, *objects])
    assert shop(facts).zone == shop(public(facts, names=OPEN)).zone == "inside"


DOUBTFUL = {
    "no controller was installed": [untaken(ingress())],
    "the annotation needs no class": [*NGINX, untaken(ingress(None, annotations={CLASS_ANNOTATION: "gce"}))],
    "its controller takes the others": [
        *NGINX,
        untaken(ingress()),
        ingress(place="blog/blog", hosts={"b.example": "b"}),
    ],
}


@pytest.mark.parametrize("objects", DOUBTFUL.values(), ids=DOUBTFUL)
def test_an_ingress_that_may_not_be_served_has_a_warning_and_stays_a_way_in(objects):
    assert record_of([*SHOP, *objects]).remarks == DOUBTED
    assert shop(read_objects([*SHOP, *objects])).zone != "inside"


SERVED = {
    "Istio's selector matches": [*ISTIO_PROXY, *istio_route({"app": "ingress"})],
    "Istio's Gateway has no selector": [*ISTIO_PROXY, *istio_route({})],
    "behind a tunnel, no Ingress has an address": [NGINX_CLASS, untaken(ingress())],
    "a controller took it without a class": [NGINX_CLASS, ingress("other")],
    "a Gateway has an address without a class": [gateway_class("eg"), gateway(), route()],
}


@pytest.mark.parametrize("objects", SERVED.values(), ids=SERVED)
def test_a_route_that_may_well_work_has_no_warning(objects):
    assert record_of([*SHOP, *objects]).remarks == ()


@pytest.mark.parametrize(
    ("case", "unread"),
    [
        ("Istio's selector has another chart's label", "pods"),
        ("a misspelt IngressClass", "ingress_classes"),
        ("a misspelt GatewayClass", "gateway_classes"),
    ],
)
def test_a_route_is_not_called_unserved_without_a_complete_look(case, unread):
    facts = without(read_objects([*SHOP, *UNSERVED[case]]), unread)
    assert not any(way.is_rejected for way in shop(facts).ways)
