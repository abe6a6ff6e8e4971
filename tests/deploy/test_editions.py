"""The chart's `edition`: the private site is closed until the owner opens it."""

import pytest

from tests.deploy.rendered import PRIVATE, containers_of, render, workloads_of
from tests.deploy.test_network import render_specs
from tests.real.servers.helm import HelmError


def find_container(name, **values):
    (workload,) = workloads_of(render("start", **values))
    return next(container for container in containers_of(workload) if container["name"] == name)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("values", "edition", "url"),
    [
        ({"edition": ""}, None, "https://portfolio.example.net/"),
        ({"edition": None}, None, "https://portfolio.example.net/"),
        ({}, "public", "https://portfolio.example.net/"),
        (PRIVATE, "private", "http://127.0.0.1:8080/"),
    ],
)
def test_the_builder_is_told_the_edition(values, edition, url):
    variables = {variable["name"]: variable["value"] for variable in find_container("builder", **values)["env"]}
    assert (variables.get("KUBEFOLIO_EDITION"), variables["SITE_URL"]) == (edition, url)


@pytest.mark.parametrize("variant", ["start", "live with cilium"])
def test_the_private_site_admits_no_pod(variant):
    specs = render_specs(variant, **PRIVATE)
    assert "Ingress" in specs["NetworkPolicy"]["policyTypes"]
    assert "ingress" not in specs["NetworkPolicy"] | specs.get("CiliumNetworkPolicy", {})


def test_in_the_mesh_it_only_admits_probes():
    (rule,) = render_specs(**PRIVATE, istio={"ambient": True})["NetworkPolicy"]["ingress"]
    assert [list(peer) for peer in rule["from"]] == [["ipBlock"], ["ipBlock"]]


def test_it_admits_the_gateway_that_the_owner_names():
    specs = render_specs(edition="private", networkPolicy={"from": ["envoy"]})
    (rule,) = specs["NetworkPolicy"]["ingress"]
    assert rule["from"][0]["namespaceSelector"]["matchExpressions"][0]["values"] == ["envoy"]
    assert specs["HTTPRoute"]["hostnames"] == ["portfolio.example.net"]


@pytest.mark.parametrize(
    ("values", "reason"),
    [
        ({"edition": "privat"}, "edition"),
        ({"edition": "private"}, "has no login"),
        (PRIVATE | {"host": "a.example.net", "ingress": {"enabled": True}}, "has no login"),
        (PRIVATE | {"host": "a.example.net", "ingressRoute": {"enabled": True}}, "has no login"),
        (PRIVATE | {"mode": "image"}, "Set mode: live"),
    ],
)
def test_an_accident_is_refused(values, reason):
    with pytest.raises(HelmError, match=reason):
        render("start", **values)


@pytest.mark.slow
def test_only_a_private_service_finds_the_port_of_a_private_pod():
    (port,) = find_container("nginx", **PRIVATE)["ports"]
    assert render_specs(**PRIVATE)["Service"]["ports"][0]["targetPort"] == port["name"] == "private"
    assert render_specs()["Service"]["ports"][0]["targetPort"] == "http"


def test_no_shared_cache_may_keep_the_private_site():
    (files,) = (manifest["data"] for manifest in render("start", **PRIVATE) if manifest["kind"] == "ConfigMap")
    assert '"public,' not in files["nginx.conf"]
    assert 'default "private, no-cache, no-transform"' in files["nginx.conf"]
