"""Exposing the site as a cluster's Gateway or Ingress demands, read from a real API server."""

import pytest

from benchmarks.facts import read_objects
from kubefolio.cli.deploy.writers.entrances import list_entrances
from kubefolio.cli.deploy.writers.routing import plan_routing
from kubefolio.sources.kubernetes.client import KubernetesSettings
from tests.model.manifests import thing

ADDRESS = "me.example.net"


def plan(apiserver, collection, manifest):
    """Return the routing while the server has this object."""
    path = f"/apis/{manifest['apiVersion']}/namespaces/default/{collection}"
    (entrance,) = list_entrances(read_objects([manifest]), ADDRESS)
    apiserver.raw("POST", path, manifest)
    try:
        return plan_routing(entrance, ADDRESS, "site", KubernetesSettings(kubeconfig=str(apiserver.kubeconfig)))
    finally:
        apiserver.raw("DELETE", f"{path}/{manifest['metadata']['name']}")


def selecting(**selector):
    return {"allowedRoutes": {"namespaces": {"from": "Selector", "selector": selector}}}


def named(*namespaces):
    return selecting(matchExpressions=[{"key": "kubernetes.io/metadata.name", "operator": "In", "values": namespaces}])


@pytest.mark.parametrize(
    ("listener", "labels", "warning"),
    [
        ({"hostname": "*.example.net", "allowedRoutes": {"namespaces": {"from": "All"}}}, {}, ""),
        (selecting(matchLabels={"public": "true"}), {"public": "true"}, ""),
        (named("shop", "site"), {}, ""),
        (named("shop"), {}, "doesn't accept routes from the namespace site"),
        ({}, {}, "doesn't accept routes from the namespace site"),
        ({"hostname": "*.example.org"}, {}, "has no listener for me.example.net"),
    ],
)
def test_a_gateway_accepts_the_route_or_the_owner_is_told(apiserver, listener, labels, warning):
    spec = {"gatewayClassName": "traefik", "listeners": [{"name": "web", "protocol": "HTTP", "port": 80, **listener}]}
    routing = plan(apiserver, "gateways", thing("gateway.networking.k8s.io/v1", "Gateway", "default/edge", spec))
    assert routing.namespace_labels == labels
    assert routing.warning.removeprefix("Gateway default/edge ").partition(". ")[0] == warning


def test_an_ingress_shares_its_issuer_and_tunnel_but_not_its_login(apiserver):
    shared = {"cert-manager.io/cluster-issuer": "acme", "external-dns.alpha.kubernetes.io/target": "tunnel.example.net"}
    login = {"traefik.ingress.kubernetes.io/router.middlewares": "auth@file"}
    spec = {"ingressClassName": "traefik", "tls": [{"secretName": "tls"}], "rules": [{"host": "photos.example.net"}]}
    ingress = thing("networking.k8s.io/v1", "Ingress", "default/photos", spec, annotations=shared | login)
    routing = plan(apiserver, "ingresses", ingress)
    assert routing.values == {"ingress": {"enabled": True, "className": "traefik", "tls": True, "annotations": shared}}
