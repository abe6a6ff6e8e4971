"""Dumps of real clusters in a real API server: the pages match kubectl."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

import pytest

from kubefolio.cli.setup.writers.starter import Answers, build_starter, write_starter
from kubefolio.collect.read import read_live
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.model.applications import applications
from kubefolio.model.stack import GROUPS, recognise_stack
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.sources.kubernetes.client import KubernetesSettings
from tests.cli.writers.test_starter import build
from tests.comparisons import CASES
from tests.editions import answered
from tests.model.manifests import WORLDS
from tests.real.conftest import skip_or_fail_without_server
from tests.real.reading import NOW
from tests.real.servers.apiserver import running_apiserver
from tests.rendering.pages.rendered import seen
from tests.rendering.single_cluster import render
from tools.world import load_objects, read_objects

pytestmark = pytest.mark.comparison

LIVE = CASES / "live"
DUMPS = {
    "minikube": (LIVE / "philippemerle+KubeDiagrams/examples/minikube",),
    "k3s": (LIVE / "k3s/objects.json",),
    "openshift": (LIVE / "openshift", WORLDS / "openshift.yaml"),
}
FOUND = {
    "minikube": {"minikube", "Docker Engine", "CoreDNS", "kube-proxy", "Ingress NGINX", "Metrics Server"},
    "k3s": {"k3s", "containerd", "CoreDNS", "Traefik", "Local Path Provisioner", "Home Assistant", "Debian", "Ubuntu"},
    "openshift": {"OpenShift", "CRI-O", "Red Hat Enterprise Linux CoreOS"},
}
APPLICATIONS = {
    "minikube": {("ingress-nginx", "", "network"), ("kubernetes-dashboard", "", "inside")},
    "k3s": {("home-assistant", "Helm", "inside"), ("jellyfin", "Helm", "inside"), ("traefik", "Helm", "network")},
    "openshift": {("di-288312", "", "internet")},
}
"""Name, deployment tool and zone of each application."""
OF_THE_EXAMPLE = ("Robin", "homelab", "invented", "immich", "paperless", "vaultwarden")


@dataclass(frozen=True)
class Cluster:
    """A loaded dump: its facts, the text of its pages, and kubectl's count of each kind."""

    facts: FactSet
    text: dict[str, str]
    counts: dict[str, int]


@pytest.fixture(
    scope="module",
    params=[
        "minikube",
        pytest.param("k3s", marks=pytest.mark.nightly),
        pytest.param("openshift", marks=pytest.mark.nightly),
    ],
    name="cluster",
)
def _cluster(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[str, Cluster]]:
    name: str = request.param
    with ExitStack() as servers:
        with skip_or_fail_without_server():
            server = servers.enter_context(running_apiserver(tmp_path_factory.mktemp(name), audit=False))
        load_objects(server, read_objects(DUMPS[name]))
        settings = KubernetesSettings(kubeconfig=str(server.kubeconfig))
        facts = read_live(Settings(sources=SourcesSettings(kubernetes=settings)), NOW)
        pages = {f.path: seen(f.content).text for f in render(facts, PageOptions(now=NOW)) if f.path.endswith(".md")}
        kinds = ("nodes", "pods", "serviceaccounts", "daemonsets", "storageclasses")
        listed = {kind: server.kubectl("get", kind, "-A", "-o", "name").split() for kind in kinds}
        yield name, Cluster(facts, pages, {kind: len(names) for kind, names in listed.items()})


def test_counts_match_kubectl(cluster: tuple[str, Cluster]) -> None:
    _, one = cluster
    facts = one.facts
    assert {
        "nodes": len(facts.nodes.known),
        "pods": len(facts.pods.known),
        "serviceaccounts": len(facts.service_accounts.known),
        "daemonsets": len(facts.daemon_sets.known),
        "storageclasses": len(facts.storage_classes.known),
    } == one.counts
    assert one.counts["nodes"] > 0


def test_distribution_runtime_and_software_are_detected(cluster: tuple[str, Cluster]) -> None:
    name, one = cluster
    stack = recognise_stack(one.facts)
    assert {each.name for each in stack} >= FOUND[name]
    below = FOUND[name] - {each.name for each in stack if each.layer == GROUPS["people"]}  # these are on the map
    assert [part for part in below if part not in one.text["architecture/index.md"]] == []


def test_applications_are_found_without_a_gitops_controller(cluster: tuple[str, Cluster]) -> None:
    name, one = cluster
    listed = applications(answered(one.facts))
    assert {(each.name, each.deployed_by, each.zone) for each in listed} == APPLICATIONS[name]


def test_new_site_builds_strictly_without_text_from_the_example(cluster: tuple[str, Cluster], tmp_path: Path) -> None:
    write_snapshot(cluster[1].facts, tmp_path / "snapshot.json")
    write_starter(build_starter(Answers("Ann", snapshot=str(tmp_path / "snapshot.json"))), tmp_path / "site")
    done = build(tmp_path / "site")
    assert done.returncode == 0, done.stderr[-2000:]
    pages = [*(tmp_path / "site/site").rglob("*.html"), tmp_path / "site/site/search/search_index.json"]
    assert len(pages) > 15
    text = "".join(page.read_text("utf-8") for page in pages)
    assert [word for word in OF_THE_EXAMPLE if word.lower() in text.lower()] == []
