"""A workload that fails is shown, whoever installed it, and a node that's down looks it."""

import html
import re

import pytest

from benchmarks.facts import read_objects
from kubefolio.claims import Ledger, check_claims
from kubefolio.claims.ledger import Claim
from kubefolio.measures import measure_all
from kubefolio.model.failure.advice import advise
from kubefolio.model.status.other_workloads import list_other_failures
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.support.problems import Place
from tests.model.manifests import deployment, service, thing
from tests.model.upstream import synced
from tests.privacy import public
from tests.rendering.pages.test_troubles import node, pod
from tests.rendering.single_cluster import render, render_diagrams

PRIVATE = PageOptions("private")
ALL_HEALTHY = Claim("all", "All healthy", Place("a.md", 1), "applications.healthy/applications.active", "all")
NOT_READY = [{"type": "Ready", "status": "False"}]
CRASHING = {
    "conditions": NOT_READY,
    "containerStatuses": [{"name": "main", "state": {"waiting": {"reason": "CrashLoopBackOff"}}}],
}
STEP_FAILED = {
    "conditions": NOT_READY,
    "containerStatuses": [
        {"name": "main", "state": {"terminated": {"reason": "Error", "exitCode": 1}}},
        {"name": "sidecar", "state": {"running": {}}},
    ],
}
FAILED = {"failed": 1, "conditions": [{"type": "Failed", "status": "True"}]}


def run(place, image="example/app:1.0", on="one", *, crashes=False):
    own = pod(place, on, **(CRASHING if crashes else {}))
    own["spec"]["containers"] = [{"name": "main", "image": image}]
    return [deployment(place, image, ready=int(not crashes)), own]


def owned_pod(place, kind, owner, **status):
    owners = [{"kind": kind, "name": owner, "controller": True}] if kind else []
    status = {"phase": "Running", **status}
    return thing("v1", "Pod", place, {"nodeName": "one"}, status=status, ownerReferences=owners)


def roomy_node(name, ready="True"):
    return node(name, ready, {"pods": "110"})


def cluster(*others, dns_crashes=False, third="True"):
    nodes = [roomy_node("one"), roomy_node("two"), roomy_node("three", third)]
    dns = run("kube-system/coredns", "coredns/coredns:1.12.1", crashes=dns_crashes)
    shop = synced("shop", [*run("shop/shop", on="two"), service("shop/shop")])
    return read_objects([*nodes, *dns, *shop, *others])


def read_page(facts, address, site=PRIVATE):
    (page,) = (file for file in render(facts, site) if file.path == f"{address}/index.md")
    return " ".join(html.unescape(re.sub("<[^>]+>", " ", page.content)).split())


def name_failures(facts):
    return [health.cause.subject.name for health in list_other_failures(facts)]


@pytest.mark.parametrize(
    ("name", "objects"),
    [
        ("kube-flannel", run("kube-system/kube-flannel", crashes=True)),
        ("cloudflared", run("tunnel/cloudflared", "cloudflare/cloudflared:2026.1.0", crashes=True)),
        ("no-pods", [deployment("kube-system/no-pods", ready=0)]),
        ("kube-scheduler-one", [owned_pod("kube-system/kube-scheduler-one", "Node", "one", conditions=NOT_READY)]),
        ("agent-0", [owned_pod("kube-system/agent-0", "PodSet", "agent", **CRASHING)]),
    ],
)
def test_a_failing_workload_is_named_and_changes_no_total(name, objects):
    facts = cluster(*objects)
    measured = measure_all(facts)

    assert name_failures(facts) == [name]
    assert f"Failing, but not counted as an application: {name}." in read_page(facts, "architecture")
    assert f"isn't counted as an application: {name} " in read_page(facts, "applications")
    assert measured["applications.total"].value == 1
    assert measured["applications.degraded"].value == 1
    assert measured["applications.healthy"].text == "1 while 1 other workload fails"
    (all_healthy,) = check_claims(Ledger((ALL_HEALTHY,)), measured)
    assert (all_healthy.outcome, all_healthy.taken.text) == ("fails", "1 of 2 (with 1 that isn't an application)")


@pytest.mark.parametrize(
    "leftover",
    [
        thing("batch/v1", "Job", "kube-system/install", status=FAILED),
        owned_pod("kube-system/install-x7", "Job", "install", phase="Failed"),
        owned_pod("default/debug", "", "", **CRASHING),
        owned_pod("kube-system/coredns-1a2b3-old", "ReplicaSet", "coredns-1a2b3", phase="Failed", reason="Evicted"),
        owned_pod("ci/build-pod", "TaskRun", "build", conditions=NOT_READY),
        owned_pod("ci/test-pod", "TaskRun", "test", **STEP_FAILED),
        thing("apps/v1", "Deployment", "kube-system/idle", {"replicas": 0}),
    ],
)
def test_finished_jobs_and_leftover_pods_are_no_failures(leftover):
    facts = cluster(leftover)

    assert name_failures(facts) == []
    assert measure_all(facts)["applications.healthy"].text == "1"


@pytest.mark.parametrize(
    ("place", "image", "hidden"),
    [
        ("savannah/zebra", "example/zebra:1.0", ()),
        ("media/qbittorrent", "linuxserver/qbittorrent:5.1.0", ()),
        ("tunnel/cloudflared", "cloudflare/cloudflared:2026.1.0", ("cloudflared",)),
        ("tunnel/cloudflared", "cloudflare/cloudflared:2026.1.0", ("tunnel",)),
    ],
)
def test_the_public_site_only_counts_a_private_workload(place, image, hidden):
    facts = public(cluster(*run(place, image, crashes=True)), names=Choice(hide=hidden))

    for address in ("applications", "architecture"):
        text = read_page(facts, address, PageOptions())
        assert "1 unnamed workload" in text
        assert place.partition("/")[2] not in text.lower()
    assert measure_all(facts)["applications.degraded"].value == 1


@pytest.mark.parametrize(
    "objects",
    [
        [deployment("media/qbittorrent", ready=0) | {"apiVersion": "argoproj.io/v1alpha1", "kind": "Rollout"}],
        [
            thing("batch/v1", "Job", "media/qbittorrent", status={"active": 1}),
            owned_pod("media/qbittorrent-x7", "Job", "qbittorrent", **CRASHING),
        ],
        [owned_pod("media/qbittorrent-x7", "ReplicationController", "qbittorrent", **CRASHING)],
    ],
)
def test_a_discreet_program_is_hidden_whatever_runs_it(objects):
    facts = public(cluster(*objects), software="publish", names=Choice(others="publish"))
    text = read_page(facts, "applications", PageOptions())

    assert "1 unnamed workload" in text
    assert "qbittorrent" not in text.lower()


def test_a_crashing_dns_counts_in_the_forecast_and_keeps_its_advice():
    working = cluster()
    crashing = cluster(dns_crashes=True)

    assert measure_all(crashing)["failure.applications_down"].value == 1
    assert measure_all(crashing)["failure.critical_nodes"].value == measure_all(working)["failure.critical_nodes"].value
    assert "coredns" in repr(advise(working).steps)
    assert advise(crashing) == advise(working)
    assert "DNS stays down" in read_page(crashing, "dependencies")


def test_workloads_without_pods_make_no_node_certainly_critical():
    working = measure_all(cluster())["failure.critical_nodes"]
    without_pods = measure_all(cluster(*synced("idle", [deployment("idle/idle", ready=0)])))["failure.critical_nodes"]

    assert without_pods.value == working.value


@pytest.mark.parametrize("state", ["False", "Unknown"])
@pytest.mark.parametrize("more", [0, 4, 40])
def test_a_dead_node_looks_dead_wherever_nodes_are_drawn(state, more):
    others = [node(f"spare-{number}") for number in range(more)]
    facts = cluster(*others, *run("shop/cache", on="three"), third=state)
    pages = {file.path: file.content for file in render(facts, PRIVATE)}
    diagrams = render_diagrams(facts, PRIVATE)

    assert pages["architecture/index.md"].count('class="node down"') == 1
    assert "kf-floor n1 is-down" in pages["applications/shop/index.md"]
    assert "The node three is already down" in read_page(facts, "dependencies")
    assert "Bring back three" in read_page(facts, "dependencies")
    assert measure_all(facts)["pods.running"].value == 2
    assert f"on {3 + more} nodes, 1 node not ready" in html.unescape(diagrams["stack.html"])
    for view in ("stack", "nodes"):
        assert diagrams[f"{view}.html"].count("is-node is-down") == 1
        assert diagrams[f"{view}.mmd"].count("Not ready") == 1
