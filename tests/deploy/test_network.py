"""The chart's network policies, for each form of address, with Cilium and in Istio's ambient mesh."""

import pytest

from tests.deploy.rendered import CHART, INGRESS, NAME, START, render
from tests.real.servers import helm

USUAL_PORTS = {53, 443, 6443, 16443}


def render_specs(variant="start", **values):
    return {manifest["kind"]: manifest.get("spec") for manifest in render(variant, **values)}


def ports_of(rule):
    return {entry["port"] for entry in rule["ports"]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("url", "ports", "namespaces"),
    [
        ("http://prometheus-server.monitoring", {80}, ["monitoring"]),
        ("http://prometheus:9090", {9090}, [NAME]),
        ("http://prometheus-0.operated.monitoring.svc.cluster.local.:9090", set(), ["monitoring"]),
        ("http://192.168.1.5", {80}, []),
        ("http://[fd00::5]", {80}, []),
        ("https://metrics.example.net:8443/select/0", {8443}, []),
    ],
)
def test_egress_reaches_prometheus(url, ports, namespaces):
    by_port, *by_namespace = render_specs(prometheus=url)["NetworkPolicy"]["egress"]
    selectors = [rule["to"][0]["namespaceSelector"]["matchLabels"] for rule in by_namespace]
    assert ports_of(by_port) - USUAL_PORTS == ports
    assert [selector["kubernetes.io/metadata.name"] for selector in selectors] == namespaces


@pytest.mark.slow
@pytest.mark.parametrize(
    ("url", "key", "peer"),
    [
        (
            "http://prometheus.metrics:9090",
            "toEndpoints",
            {"matchLabels": {"k8s:io.kubernetes.pod.namespace": "metrics"}},
        ),
        ("http://nas.lan:9090", "toFQDNs", {"matchName": "nas.lan"}),
        ("http://192.168.1.5:9090", "toCIDR", "192.168.1.5/32"),
        ("", "toEntities", "cluster"),
    ],
)
def test_cilium_reaches_prometheus(url, key, peer):
    rules = render_specs("live with cilium", prometheus=url)["CiliumNetworkPolicy"]["egress"]
    assert [peer] in [rule.get(key) for rule in rules]


@pytest.mark.slow
def test_a_list_of_namespaces_still_admits_the_gateway_of_cilium():
    text = helm.run("template", CHART, "--api-versions=cilium.io/v2/CiliumNetworkPolicy", values=START | INGRESS)
    assert "fromEntities: [ingress]" in text
    assert "CiliumNetworkPolicy" not in render_specs(**INGRESS)


def test_the_mesh_and_its_probes_pass_the_policy():
    """See https://istio.io/latest/docs/ambient/usage/networkpolicy/."""
    specs = render_specs(istio={"ambient": True, "permissive": True}, **INGRESS)
    visitors, probes = specs["NetworkPolicy"]["ingress"]
    assert specs["Deployment"]["template"]["metadata"]["labels"]["istio.io/dataplane-mode"] == "ambient"
    assert specs["PeerAuthentication"]["mtls"] == {"mode": "PERMISSIVE"}
    assert 15008 in ports_of(visitors) & ports_of(specs["NetworkPolicy"]["egress"][0])
    assert {"ipBlock": {"cidr": "169.254.7.127/32"}} in probes["from"]
    assert "ports" not in probes


def test_the_http_route_spells_out_the_defaults_of_the_api_server():
    route = render_specs()["HTTPRoute"]
    assert {"group", "kind"} <= route["parentRefs"][0].keys()
    assert {"group", "kind", "weight"} <= route["rules"][0]["backendRefs"][0].keys()
    assert route["rules"][0]["matches"] == [{"path": {"type": "PathPrefix", "value": "/"}}]
