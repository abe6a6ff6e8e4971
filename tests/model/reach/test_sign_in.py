"""Sign-in in front of a route, and what the public edition keeps of the ways in."""

from dataclasses import replace

import pytest

from kubefolio.facts.snapshot import encode_snapshot
from tests.model.manifests import thing
from tests.model.reach import (
    DNS_TARGET,
    OPEN,
    TRAEFIK,
    cluster,
    gateway,
    ingress,
    ingress_route,
    listener,
    route,
    shop,
    traefik,
)
from tests.privacy import public
from tests.rendering.single_cluster import render
from tests.scenarios import SITE

AUTH_URL = {"nginx.ingress.kubernetes.io/auth-url": "https://planted-idp.example.org/verify"}
AUTHELIA = {"http": {"backendRefs": [{"name": "authelia"}]}}
ON_GATEWAY = [{"kind": "Gateway", "name": "main"}]
ON_ROUTE = [{"kind": "HTTPRoute", "name": "shop"}]
CHAIN = traefik("Middleware", "chain", {"chain": {"middlewares": [{"name": "auth"}, {"name": "chain"}]}})


def policy(place="shop/planted-policy", accepted="True", **spec):
    status = {"ancestors": [{"conditions": [{"type": "Accepted", "status": accepted}]}]}
    return thing("gateway.envoyproxy.io/v1alpha1", "SecurityPolicy", place, spec, status=status)


def forward_auth(address):
    return traefik("Middleware", "auth", {"forwardAuth": {"address": address}})


def plugin(name, **settings):
    return [ingress_route("auth"), traefik("Middleware", "auth", {"plugin": {name: settings}})]


FOR_ALL = policy("edge/all", targetRefs=ON_GATEWAY, oidc={})


@pytest.mark.parametrize(
    ("objects", "method"),
    [
        ([route(), FOR_ALL], "OIDC"),
        ([route(), FOR_ALL, policy(targetRefs=ON_ROUTE, cors={})], ""),
        ([route(), policy(targetRefs=ON_ROUTE, oidc={}, accepted="False")], ""),
        ([route(), policy(targetRefs=ON_ROUTE, jwt={"optional": True})], ""),
        ([route(), policy(targetSelectors=[{"kind": "HTTPRoute", "matchLabels": {"tier": "web"}}], jwt={})], "JWT"),
        ([route(), policy(targetRefs=ON_ROUTE, jwt={"failOpen": True})], ""),
        ([route(), policy(targetRefs=ON_ROUTE, extAuth=AUTHELIA)], "Authentication service"),
        ([route(), policy(targetRefs=ON_ROUTE, extAuth=AUTHELIA | {"failOpen": True})], ""),
        ([route("TCPRoute"), gateway(listener("tcp", 22)), FOR_ALL], ""),
        ([ingress(annotations=AUTH_URL)], "Authentication service"),
        ([ingress("traefik", annotations=AUTH_URL)], ""),
        ([ingress_route("chain"), CHAIN, forward_auth("http://authelia")], "Authentication service"),
        ([ingress_route("auth"), forward_auth("http://crowdsec-bouncer")], ""),
        (plugin("traefikoidc", excludedURLs=["/health"]), "OIDC"),
        (plugin("traefikoidc", excludedURLs=["/"]), ""),
        (plugin("keycloakOpenID"), "OIDC"),
        (plugin("traefik-oidc-auth", BypassAuthenticationRule="PathPrefix(`/public`)"), "OIDC"),
        (plugin("traefik-oidc-auth", BypassAuthenticationRule="Host(`shop.example.org`)"), ""),
        (plugin("traefik-oidc-auth", BypassAuthenticationRule="Method(`OPTIONS`)"), "OIDC"),
        (plugin("traefik-oidc-auth", BypassAuthenticationRule="Method(`GET`)"), ""),
        (plugin("traefik-oidc-auth", BypassAuthenticationRule="PathRegexp(`^/.*`)"), ""),
        (plugin("traefik-oidc-auth", BypassAuthenticationRule="HeaderRegexp(`X-Real-Ip`, `^10[.]`)"), ""),
        (plugin("traefik-oidc-auth", UnauthorizedBehavior="Forward"), ""),
        (plugin("traefik-oidc-auth", unauthenticatedBehavior="Forward"), ""),
        (plugin("bouncer"), ""),
    ],
)
def test_only_sign_in_that_is_in_effect_counts(objects, method):
    (way,) = shop(cluster(gateway(), TRAEFIK, *objects)).ways
    assert way.sign_in == method


def write_site(facts):
    return str(render(facts, replace(SITE, publishes_gaps=True)))


def test_the_page_says_if_a_second_route_lacks_it():
    facts = cluster(gateway(), route(), route(place="shop/api"), policy(targetRefs=ON_ROUTE, oidc={}))
    assert "only some ways in" in write_site(facts)


def test_nothing_planted_and_no_sign_in_is_public():
    record = {"dnsName": "planted-name.example.org", "recordType": "A", "targets": ["198.51.100.77"]}
    facts = cluster(
        gateway(name="planted-gateway", annotations={DNS_TARGET: "planted-id.cfargotunnel.com"}),
        route(name="planted-gateway"),
        ingress(annotations=AUTH_URL | {"nginx.ingress.kubernetes.io/whitelist-source-range": "198.51.100.78"}),
        policy(targetRefs=ON_ROUTE, oidc={"clientID": "planted-client"}),
        forward_auth("http://planted-address"),
        thing("externaldns.k8s.io/v1alpha1", "DNSEndpoint", "shop/dns", {"endpoints": [record]}),
        rules=[{"hostname": "planted-host.example.org", "service": "http://me:planted-password@shop.shop"}],
        internet=["planted-statement.example.org"],
    )
    shown = public(facts, names=OPEN)
    published = encode_snapshot(shown).decode() + write_site(shown)
    assert shop(shown).zone == "internet"
    assert [text for text in ("planted", "198.51.100", "OIDC", "Authentication service") if text in published] == []
    assert b"OIDC" in encode_snapshot(public(facts, gaps="publish"))
