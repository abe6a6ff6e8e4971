"""Nodes that are containers each report their whole host, which counts once."""

import pytest
from bs4 import BeautifulSoup

from benchmarks.facts import NOW, read_objects
from kubefolio.facts.metrics import Point
from kubefolio.measures import measure_all
from kubefolio.model.usage.nodes import add_up_nodes, add_up_weeks, list_containers
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.layout import render_page
from kubefolio.rendering.pages.metrics.view import build_pages
from kubefolio.rendering.pages.parts import describe_capacity, format_size
from tests.privacy import public
from tests.rendering.pages.test_metrics import PRIVATE, TOTALS, node, pod

K3S = {"k3s.io/node-args": '["agent"]'}
MINIKUBE = {"minikube.k8s.io/version": "v1.36.0"}


def read_cluster(prefix, provider="", labels=None, annotations=None, system="Debian GNU/Linux 12 (bookworm)"):
    """Return the facts of three nodes that each report 5 CPUs and 10 GiB."""
    nodes = [node(f"{prefix}-{number}") for number in range(3)]
    for each in nodes:
        name = each["metadata"]["name"]
        each["metadata"]["labels"] = {"kubernetes.io/hostname": name, **(labels or {})}
        each["metadata"]["annotations"] = annotations or {}
        each["spec"]["providerID"] = provider and f"{provider}://{name}"
        each["status"]["nodeInfo"] = {"osImage": system}
    return read_objects([*nodes, pod("shop", "a", f"{prefix}-1", cpu="1", memory="4Gi")])


KIND = read_cluster("lab", "kind")


@pytest.mark.parametrize(
    ("facts", "hosts"),
    [
        (KIND, 1),
        (read_cluster("k3d-lab-agent", "k3s", annotations=K3S), 1),
        (read_cluster("minikube", labels=MINIKUBE), 1),
        (read_cluster("minikube", labels=MINIKUBE, system="Buildroot 2025.02"), 3),
        (read_cluster("pi", "k3s", annotations=K3S), 3),
    ],
    ids=["kind", "k3d", "minikube in Docker", "minikube in VMs", "k3s"],
)
def test_capacity_counts_each_host_once_in_both_editions(facts, hosts):
    for edition in (facts, public(facts)):
        measured = measure_all(edition)
        assert (measured["cpu.capacity"].value, measured["cpu.allocatable"].value) == (5 * hosts, 4 * hosts)
        assert describe_capacity(edition.nodes.known, format_size).endswith(f" {10 * hosts}\N{NO-BREAK SPACE}GiB")


def test_the_metrics_page_compares_requests_with_one_host():
    page_data = PageData(KIND, PRIVATE)
    page = BeautifulSoup(render_page(build_pages(page_data)[0], page_data).content, "html.parser")
    assert "of 8 GiB allocatable" in " ".join(page.select(TOTALS)[1].get_text().split())


def test_usage_is_that_of_one_host_now_and_in_the_week():
    sizes = {each.name: 5 for each in KIND.nodes.known}
    now = add_up_nodes(KIND, dict.fromkeys(sizes, 0.4), sizes)
    week = add_up_weeks(dict.fromkeys(sizes, (Point(NOW, 0.4),)), lambda name, _: sizes[name], list_containers(KIND))
    assert [(total.share, total.size) for total in (now, week[NOW])] == [(0.4, 5)] * 2
