"""An application that serves from another replica doesn't look like one that's down."""

import pytest

from benchmarks.facts import read_objects
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.map.doors import find_doors
from kubefolio.rendering.pages.map.entries import EntryBuilder
from kubefolio.rendering.portfolio.home import list_apps
from kubefolio.rendering.portfolio.profile import Profile
from tests.model.manifests import service
from tests.model.reach import ingress
from tests.model.running import JUST_NOW, conditions, pod, release, workload
from tests.rendering.pages.rendered import read_texts
from tests.rendering.pages.test_troubles import PRIVATE, node, show


def replicas(name, *nodes):
    """Return a Deployment with a pod on each node. All are still reported as ready."""
    pods = [pod(name=f"{name}-{place}", owner=f"ReplicaSet/{name}-5d8", labels={"app": name}) for place in nodes]
    for each, place in zip(pods, nodes, strict=True):
        each["spec"]["nodeName"] = place
    counts = {"replicas": len(nodes), "updatedReplicas": len(nodes)}
    return [workload(name=name, ready=len(nodes), spec={"replicas": len(nodes)}, status=counts), *pods]


def managers(*nodes):
    """Return a pod on each node, each with an owner of its own, as Longhorn runs them."""
    _, *pods = replicas("shop", *nodes)
    for number, each in enumerate(pods):
        each["metadata"]["name"] = f"manager-{number}"
        each["metadata"]["ownerReferences"][0].update(kind="InstanceManager", name=f"manager-{number}")
    return pods


CLUSTER = [node("attic"), node("cellar", "Unknown"), release()]
WEB = replicas("shop", "attic", "cellar")
AGENT = workload("DaemonSet", "agent", status={"desiredNumberScheduled": 1, "numberReady": 1})
FAILED_JOB = workload("Job", "migrate", ready=0, status=conditions("Failed", "True"))
CASES = {
    "a replica is left": (WEB, "warn", "Partly ready"),
    "its database is elsewhere": ([*WEB, *replicas("store", "attic")], "warn", "Partly ready"),
    "each node has a manager": ([*WEB, AGENT, *managers("attic", "cellar")], "warn", "Partly ready"),
    "its pods only look alike": ([*WEB, *managers("attic", "cellar")], "bad", "Node down"),
    "its only manager is lost": ([*WEB, AGENT, *managers("cellar")], "bad", "Node down"),
    "its only pod is lost": (replicas("shop", "cellar"), "bad", "Node down"),
    "its database is lost": ([*WEB, *replicas("store", "cellar")], "bad", "Node down"),
    "its database is starting": (
        [*WEB, workload(name="store", ready=0, creationTimestamp=JUST_NOW)],
        "bad",
        "Node down",
    ),
    "the other replica crashes": ([*replicas("shop", "cellar"), pod("CrashLoopBackOff")], "bad", "Node down"),
    "its route is dead": ([*WEB, ingress(), service("shop/shop", selector={"app": "typo"})], "bad", "Node down"),
    "its job had failed": ([*WEB, FAILED_JOB], "bad", "Last run failed"),
}


@pytest.mark.parametrize(("objects", "tone", "word"), CASES.values(), ids=CASES)
def test_all_pages_agree_and_no_measure_improves(objects, tone, word):
    facts = read_objects([*CLUSTER, *objects])
    pages = show(facts)
    assert read_texts(pages["applications"], f".kf-app__state .kf-state--{tone}") == [word]
    assert read_texts(pages["architecture"], f".app.{tone} em") == [word]
    assert read_texts(pages["applications/shop"], f"h1 .kf-is{tone}")
    assert read_texts(pages["applications/shop"], ".kf-clues dd")
    world = PageData(facts, PRIVATE)
    (at_home,) = list_apps(world, Profile(everyday={"shop": "My shop"}))
    assert (at_home.state.tone, at_home.state.words) == (tone, word)
    measured = world.measured
    assert (measured["applications.healthy"].value, measured["applications.degraded"].value) == (0, 1)


def test_the_reason_is_about_the_workload_that_is_down():
    pages = show(read_objects([*CLUSTER, *WEB, *replicas("store", "cellar")]))
    assert read_texts(pages["applications"], ".kf-app__why") == ["cellar is down; store: 0 of 1 pods ready"]


def test_a_row_says_once_that_a_job_failed():
    pages = show(read_objects([*CLUSTER, workload(), FAILED_JOB]))
    (row,) = read_texts(pages["applications"], "tr:has(.kf-app__why)")
    assert (row.count("failed"), row.count("migrate")) == (1, 1)


def test_a_row_still_says_that_one_replica_crashes():
    *others, _ = replicas("shop", "attic", "cellar")
    pages = show(read_objects([*CLUSTER, *others, pod("CrashLoopBackOff")]))
    assert read_texts(pages["applications"], ".kf-app__state .kf-state--warn") == ["Partly ready"]
    assert read_texts(pages["applications"], ".kf-app__why")[0].startswith("Crashing")


def test_the_map_by_namespace_still_counts_it():
    world = PageData(read_objects([*CLUSTER, *WEB]), PRIVATE)
    (entry,) = EntryBuilder(world, "", find_doors(world.conditions)).build(by_namespace=True)
    assert (entry.unhealthy, entry.state.tone) == (1, "warn")


def test_a_row_doesnt_repeat_its_name_for_a_job_of_that_name():
    pages = show(read_objects([*CLUSTER, workload("Job", ready=0, status=conditions("Failed", "True"))]))
    assert read_texts(pages["applications"], ".kf-app__why, .kf-app__state .kf-state") == ["Last run failed"]
