"""Whom the authorization rules of a SecurityPolicy admit."""

import pytest

from tests.editions import answered
from tests.model.manifests import thing
from tests.model.reach import API, cluster, gateway, listener, route, shop


def rule(action, *ranges, **principal):
    return {"action": action, "principal": {"clientCIDRs": ranges, **principal}}


def policy(authorization, kind="HTTPRoute", target="shop/shop", section=""):
    reference = {"kind": kind, "name": target.partition("/")[2], "sectionName": section}
    spec = {"targetRefs": [reference], "authorization": authorization}
    return thing("gateway.envoyproxy.io/v1alpha1", "SecurityPolicy", target + section, spec)


ALL = ("0.0.0.0/0", "::/0")
LAN = rule("Allow", "10.0.0.0/8")
RULES = {
    "no rules": ("internet", "Allow"),
    "all but the LAN denied": ("network", "Allow", LAN, rule("Deny", *ALL)),
    "denied in halves": ("network", "Allow", LAN, rule("Deny", "0.0.0.0/1"), rule("Deny", "128.0.0.0/1", "::/0")),
    "IPv6 left open": ("unknown", "Allow", LAN, rule("Deny", "0.0.0.0/0")),
    "short block list": ("internet", "Allow", rule("Deny", "198.51.100.0/24", "10.0.0.0/8")),
    "allowed first": ("internet", "Deny", rule("Allow", *ALL), rule("Deny", *ALL)),
    "denied first": ("network", "Deny", LAN, rule("Deny", *ALL), rule("Allow", *ALL)),
    "denied by header": ("unknown", "Allow", LAN, rule("Deny", *ALL, headers=[{"name": "a"}])),
    "denied by method": ("unknown", "Allow", LAN, rule("Deny", *ALL) | {"operation": {"methods": ["PUT"]}}),
    "denied by CEL": ("unknown", "Allow", LAN, {"action": "Deny", "cel": "true"}),
    "allowed by country": ("unknown", "Deny", rule("Allow", clientIPGeoLocations=[{"country": "ES"}])),
    "allowed by token": ("internet", "Deny", rule("Allow", jwt={"provider": "a"})),
    "variable": ("unknown", "Allow", rule("Deny", "${BLOCKED}")),
    "empty": ("unknown", None),
}


@pytest.mark.parametrize("name", RULES)
def test_the_first_matching_rule_decides(name):
    expected, default, *rules = RULES[name]
    guard = policy({"defaultAction": default, "rules": rules})
    assert shop(answered(cluster(gateway(), route(), guard))).zone == expected


@pytest.mark.parametrize(("second", "expected"), [({"rules": [LAN]}, "network"), (None, "internet")])
def test_the_most_open_listener_decides(second, expected):
    https = policy({"rules": [LAN]}, "Gateway", "edge/main", "https")
    http = policy(second, "Gateway", "edge/main", "http")
    assert shop(answered(cluster(gateway(listener(), listener("http", 80)), route(), https, http))).zone == expected


def test_a_restricted_rule_may_be_the_only_one():
    assert shop(cluster(gateway(), route(), policy({"rules": [LAN]}, section="admin"))).zone == "unknown"


@pytest.mark.parametrize(
    ("of_gateway", "of_route", "expected"),
    [
        ({"rules": [LAN, rule("Deny", *ALL)]}, {"defaultAction": "Allow"}, "network"),
        ({"defaultAction": "Allow", "rules": [LAN]}, {"defaultAction": "Deny"}, "network"),
        ({"defaultAction": "Allow"}, {"rules": [LAN]}, "internet"),
    ],
)
def test_a_merge_keeps_what_the_route_does_not_set(of_gateway, of_route, expected):
    own = policy(of_route)
    own["spec"]["mergeType"] = "StrategicMerge"
    assert shop(answered(cluster(gateway(), route(), policy(of_gateway, "Gateway", "edge/main"), own))).zone == expected


ONLY_LAN = policy({"rules": [LAN]}, "Gateway", "edge/main")
IN_SET = (
    gateway(),
    thing(API, "ListenerSet", "edge/extra", {"parentRef": {"name": "main"}, "listeners": [listener()]}),
    route(kind="ListenerSet", name="extra"),
)
REFUSED = {"status": {"ancestors": [{"conditions": [{"type": "Accepted", "status": "False"}]}]}}
ACROSS = {"targetSelectors": [{"kind": "HTTPRoute", "matchLabels": {"tier": "web"}, "namespaces": {"from": "All"}}]}
RIVAL = policy(None, "Gateway", "edge/main") | {"metadata": {"namespace": "edge", "name": "rival"}}
IN_EFFECT = {
    "the Gateway's, for a ListenerSet": ("network", *IN_SET, ONLY_LAN),
    "the ListenerSet's own": ("internet", *IN_SET, ONLY_LAN, policy(None, "ListenerSet", "edge/extra")),
    "not a listener's namesake": ("internet", *IN_SET, policy({"rules": [LAN]}, "Gateway", "edge/main", "https")),
    "an invalid one of the route": ("unknown", gateway(), route(), ONLY_LAN, policy(None) | REFUSED),
    "either of two": ("unknown", gateway(), route(), ONLY_LAN, RIVAL),
    "the accepted one of two": ("network", gateway(), route(), RIVAL | REFUSED, ONLY_LAN),
    "one from another namespace": (
        "unknown",
        gateway(),
        route(),
        ONLY_LAN,
        thing("gateway.envoyproxy.io/v1alpha1", "SecurityPolicy", "edge/cors", ACROSS),
    ),
    "the Gateway's, for TCP": ("unknown", gateway(listener("tcp", 22)), route("TCPRoute"), ONLY_LAN),
    "none at another product": (
        "internet",
        gateway(),
        thing(API, "GatewayClass", "/envoy", {"controllerName": "io.cilium/gateway-controller"}),
        route(),
        ONLY_LAN,
    ),
}


@pytest.mark.parametrize("name", IN_EFFECT)
def test_only_the_policy_in_effect_makes_a_route_private(name):
    expected, *objects = IN_EFFECT[name]
    assert shop(answered(cluster(*objects))).zone == expected
