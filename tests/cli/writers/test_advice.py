"""The advice of `init --deploy`, each piece in an ordinary situation where it could be wrong."""

from pathlib import Path

import pytest
import yaml

from benchmarks.facts import read_objects
from kubefolio.cli.deploy.add import TargetCluster, add_deploy
from kubefolio.sources.kubernetes.client import KubernetesSettings
from tests.cli.writers.test_values import ADDRESS, ROUTE, deploy, gateway
from tests.model.manifests import service, thing
from tests.rendering.pages.test_advice import network

pytestmark = pytest.mark.usefixtures("site")


def ingress(annotations):
    paths = [{"path": "/", "backend": {"service": {"name": "web"}}}]
    spec = {"tls": [{"secretName": "web"}], "rules": [{"host": "photos.example.net", "http": {"paths": paths}}]}
    return thing("networking.k8s.io/v1", "Ingress", "photos/web", spec, annotations=annotations)


def ingress_route(**spec):
    return thing("traefik.io/v1alpha1", "IngressRoute", "photos/web", ROUTE | spec)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("neighbour", "advice"),
    [
        (ingress({}), "create that Secret"),
        (ingress({"cert-manager.io/cluster-issuer": "acme"}), ""),
        (ingress({"traefik.ingress.kubernetes.io/router.tls.certresolver": "acme"}), ""),
        (ingress_route(tls={"secretName": "web"}), "one of Traefik's"),
        (ingress_route(tls={"secretName": "web", "certResolver": "acme"}), ""),
    ],
)
def test_a_certificate_is_only_missed_if_nothing_issues_it(tmp_path, neighbour, advice):
    dump = tmp_path / "dump.yaml"
    dump.write_text(yaml.safe_dump_all([service("photos/web"), neighbour]))
    cluster = TargetCluster(read_objects([neighbour]), KubernetesSettings(dump=str(dump)))
    said = "\n".join(finding.text for finding in add_deploy("argocd", ADDRESS, cluster, asks=False))
    assert advice in said
    assert ("certificate" in said) is bool(advice)


@pytest.mark.slow
def test_a_cluster_without_storage_is_told_what_persistence_needs():
    assert "StorageClass" in deploy()


@pytest.mark.slow
def test_a_route_of_the_owner_is_not_missed():
    assert "no route leads" in deploy()
    spec = {"rules": [{"backendRefs": [{"name": "portfolio", "port": 80}]}]}
    assert "no route leads" not in deploy(thing("gateway.networking.k8s.io/v1", "HTTPRoute", "portfolio/own", spec))


@pytest.mark.slow
def test_middlewares_are_not_advised_for_an_http_route():
    deploy(gateway("edge/main"))
    old = ingress_route(routes=[{"match": f"Host(`{ADDRESS}`)", "middlewares": [{"name": "login"}]}])
    assert "enable only ingressRoute" in deploy(gateway("edge/main"), old)


@pytest.mark.slow
@pytest.mark.parametrize("has_policy", [True, False])
def test_a_policy_is_not_relied_on_where_nothing_enforces_it(has_policy):
    deploy()
    values = {"edition": "private", "networkPolicy": {"enabled": has_policy}}
    Path("deploy/values.yaml").write_text(yaml.safe_dump(values))
    said = deploy(*network("flannel/flannel:v0"))
    assert "every pod can open the private site" in said
    assert "Set networkPolicy.enabled" not in said
