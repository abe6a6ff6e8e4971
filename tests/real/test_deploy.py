"""The chart's manifests on a real API server."""

from __future__ import annotations

import json
import re

import msgspec
import pytest
import yaml

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.measures.standard.score import score_all
from kubefolio.measures.standard.settings import Standard
from tests.comparisons import read_upstream_crds
from tests.deploy.rendered import DEPLOY, NAME, VARIANTS, Manifest, render
from tests.real.reading import look
from tests.real.servers.definitions import is_custom
from tests.real.servers.kubeclient import ApiServer


@pytest.fixture(scope="module")
def namespaces(apiserver: ApiServer) -> ApiServer:
    """Create the namespaces like Argo CD, with the Application's labels."""
    application, _ = argocd()
    labels = application["spec"]["syncPolicy"]["managedNamespaceMetadata"]["labels"]
    namespaces = ({"name": "argocd"}, {"name": NAME, "labels": labels})
    apiserver.create_many({"apiVersion": "v1", "kind": "Namespace", "metadata": one} for one in namespaces)
    return apiserver


def argocd() -> tuple[Manifest, Manifest]:
    """Return the Application and the AppProject."""
    application, project = yaml.safe_load_all((DEPLOY / "application.yaml").read_text())
    return application, project


def render_for(server: ApiServer, name: str) -> list[Manifest]:
    """Return a variant's manifests for a server's version, or for 1.21, the oldest that the chart accepts."""
    manifests = render(name, f"--kube-version=1.{max(server.minor_version, 21)}.0")
    return [server.as_served(manifest) for manifest in manifests]


def dry_run(server: ApiServer, manifests: list[Manifest]) -> list[tuple[str, str]]:
    """Return kind and name of the manifests that the server accepts."""
    text = yaml.safe_dump_all(manifests)
    said = server.kubectl("apply", "--server-side", "--dry-run=server", "-o", "json", "-f", "-", stdin=text)
    accepted = json.loads(said)
    return sorted((one["kind"], one["metadata"]["name"]) for one in accepted.get("items", [accepted]))


@pytest.mark.parametrize("name", VARIANTS)
def test_the_real_api_server_accepts_every_manifest(namespaces: ApiServer, name: str) -> None:
    manifests = render_for(namespaces, name)
    assert dry_run(namespaces, manifests) == sorted((one["kind"], one["metadata"]["name"]) for one in manifests)


@pytest.mark.comparison
def test_custom_resources_fit_the_schemas_of_their_projects(start_apiserver) -> None:
    manifests = list(argocd())
    for name in VARIANTS:
        manifests += render(name)
    custom = [manifest for manifest in manifests if is_custom(manifest["apiVersion"].rpartition("/")[0])]
    kinds = {manifest["kind"] for manifest in custom}
    server = start_apiserver(crds=[crd for crd in read_upstream_crds() if crd["spec"]["names"]["kind"] in kinds])
    places = {manifest["metadata"].get("namespace", NAME) for manifest in custom}
    server.create_many({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}} for name in places)
    assert len(dry_run(server, custom)) == len(custom)


def test_the_real_api_server_accepts_the_argo_cd_application(namespaces: ApiServer) -> None:
    application, project = argocd()
    assert dry_run(namespaces, [application, project]) == [("AppProject", NAME), ("Application", NAME)]
    guide = (DEPLOY.parent / "guide/docs/reference/deployment.md").read_text()
    (sources,) = (
        yaml.safe_load(f"sources:{one}") for one in re.findall(r"```yaml\nsources:(.+?)```", guide, re.DOTALL)
    )
    del application["spec"]["source"]
    application["spec"] |= sources
    assert dry_run(namespaces, [application]) == [("Application", NAME)]


@pytest.mark.parametrize("name", ["image", "live", "live with cilium"])
def test_the_site_passes_its_own_checks(namespaces: ApiServer, name: str) -> None:
    """Its manifests are stored in a real API server, read like any cluster, and checked."""
    manifests = render_for(namespaces, name)
    text = yaml.safe_dump_all([*AROUND, *manifests, application_of(manifests)])
    namespaces.create_many([NETWORK])
    namespaces.kubectl("apply", "--server-side", "--force-conflicts", "-f", "-", stdin=text)
    facts = msgspec.structs.replace(FactSet(), **look(namespaces.kubeconfig, timeout_s=30, page_size=500).readings)
    card = score_all(facts, Standard())
    assert not isinstance(card, Missing)
    (score,) = (one for one in card.scores if one.application.name == NAME)
    outcomes = {rule: finding.outcome for rule, finding in score.findings.items()}
    assert set(outcomes.values()) == {"pass"}, {rule: str(score.findings[rule]) for rule in outcomes}
    assert len(outcomes) >= 13


NETWORK = {
    "apiVersion": "apps/v1",
    "kind": "DaemonSet",
    "metadata": {"name": "cilium", "namespace": "kube-system"},
    "spec": {
        "selector": {"matchLabels": {"k8s-app": "cilium"}},
        "template": {
            "metadata": {"labels": {"k8s-app": "cilium"}},
            "spec": {"containers": [{"name": "agent", "image": "quay.io/cilium/cilium:v1.20.1"}]},
        },
    },
    "status": {"desiredNumberScheduled": 1, "currentNumberScheduled": 1, "numberMisscheduled": 0, "numberReady": 1},
}
"""A CNI that enforces network policies."""
AROUND: tuple[Manifest, ...] = (
    {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "argocd"}},
    {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "gateway"}},
    {
        "apiVersion": "gateway.networking.k8s.io/v1",
        "kind": "Gateway",
        "metadata": {"name": "public", "namespace": "gateway"},
        "spec": {
            "gatewayClassName": "cilium",
            "listeners": [
                {
                    "name": "https",
                    "protocol": "HTTPS",
                    "port": 443,
                    "tls": {"certificateRefs": [{"name": "public-tls"}]},
                    "allowedRoutes": {"namespaces": {"from": "All"}},
                }
            ],
        },
    },
    {
        "apiVersion": "monitoring.coreos.com/v1",
        "kind": "Prometheus",
        "metadata": {"name": "main", "namespace": "gateway"},
        "spec": {f"{kind}Monitor{part}Selector": {} for kind in ("service", "pod") for part in ("", "Namespace")},
    },
)
"""Other objects in the cluster."""


def application_of(manifests: list[Manifest]) -> Manifest:
    """Return the Application with a status that lists these manifests."""
    resources = [
        {
            "group": one["apiVersion"].rpartition("/")[0],
            "version": one["apiVersion"].rpartition("/")[2],
            "kind": one["kind"],
            "namespace": one["metadata"].get("namespace", ""),
            "name": one["metadata"]["name"],
            "status": "Synced",
        }
        for one in manifests
    ]
    found, _ = argocd()
    found["status"] = {"sync": {"status": "Synced"}, "health": {"status": "Healthy"}, "resources": resources}
    return found
