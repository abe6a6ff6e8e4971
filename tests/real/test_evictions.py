"""The disruption budgets that we name are those for which the real API server refuses an eviction."""

import json
from collections import Counter, defaultdict
from random import Random

from kubefolio.facts.factset import FactSet
from kubefolio.model.evictions import find_eviction_gap, index_refusals
from tests.model.manifests import thing
from tests.real.reading import look

NAMESPACES = 60
PODS = 5
TIERS = ("web", "db", "cache")
SELECTORS = (
    None,
    {},
    *({"matchLabels": {"tier": tier}} for tier in TIERS),
    {"matchExpressions": [{"key": "tier", "operator": "In", "values": ["web", "db"]}]},
    {"matchExpressions": [{"key": "tier", "operator": "NotIn", "values": ["web"]}]},
    {"matchExpressions": [{"key": "tier", "operator": "DoesNotExist"}]},
    {"matchLabels": {"tier": "db"}, "matchExpressions": [{"key": "role", "operator": "Exists"}]},
)


def invent_budget(chance, place):
    spec = {"minAvailable": 1, "selector": chance.choice(SELECTORS)}
    spec["unhealthyPodEvictionPolicy"] = chance.choice((None, None, "IfHealthyBudget", "AlwaysAllow"))
    status = {
        "observedGeneration": chance.choice((1, 1, 1, 0)),
        "disruptionsAllowed": chance.choice((0, 0, 1, 2)),
        "currentHealthy": chance.randrange(3),
        "desiredHealthy": chance.randrange(3),
    }
    return thing("policy/v1", "PodDisruptionBudget", place, spec, status=status if chance.random() < 0.9 else {})


def invent_pod(chance, place):
    """Return a pod that's alone on a node, so that each answer of the server can be compared."""
    labels = {key: chance.choice(TIERS) for key in ("tier", "role") if chance.random() < 0.7}
    kind = chance.choice((*["ReplicaSet"] * 6, "Cluster", "DaemonSet", "Node", None))
    owners = [{"apiVersion": "apps/v1", "kind": kind, "name": "owner", "uid": "1", "controller": True}] if kind else []
    annotations = {"kubernetes.io/config.mirror": "1"} if kind == "Node" else {}
    phase = chance.choice((*["Running"] * 9, "Pending", "Succeeded", "Failed", "Unknown"))
    conditions = [{"type": "Ready", "status": chance.choice(("True", "True", "False", "Unknown"))}]
    spec = {"nodeName": place.replace("/", "-"), "containers": [{"name": "main", "image": "web:1"}]}
    status = {"phase": phase, "conditions": conditions}
    return thing(
        "v1", "Pod", place, spec, labels=labels, annotations=annotations, ownerReferences=owners, status=status
    )


def locate(pod):
    return "/api/v1/namespaces/{namespace}/pods/{name}".format(**pod["metadata"])


def try_eviction(server, pod):
    """Return the Status that the server answers with, whether or not it refuses."""
    eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod["metadata"]["name"]}}
    answer = server.pool.request(
        "POST",
        f"{server.url}{locate(pod)}/eviction?dryRun=All",
        json=eviction,
        headers={"Authorization": f"Bearer {server.admin_token}"},
    )
    return json.loads(answer.data)


def is_left_by_a_drain(pod):
    """Tell the pods that `kubectl drain --ignore-daemonsets` doesn't try to evict."""
    owners = [owner["kind"] for owner in pod["metadata"]["ownerReferences"]]
    return "DaemonSet" in owners or "kubernetes.io/config.mirror" in pod["metadata"]["annotations"]


def test_we_name_the_budgets_that_refuse_an_eviction(start_apiserver):
    server = start_apiserver(audit=False)
    chance = Random(1)  # noqa: S311
    namespaces = [f"shop{number}" for number in range(NAMESPACES)]
    pods = [invent_pod(chance, f"{namespace}/pod{number}") for namespace in namespaces for number in range(PODS)]
    budgets = [
        invent_budget(chance, f"{namespace}/{name}")
        for namespace in namespaces
        for name in ("first", "second", "third")[: chance.randint(1, 3)]
    ]
    server.create_many([*(thing("v1", "Namespace", f"/{name}") for name in namespaces), *pods, *budgets])
    for pod in pods[::11]:
        server.raw("DELETE", locate(pod))  # no kubelet ends it, so it stays terminating

    facts = FactSet(**look(server.kubeconfig, page_size=500, timeout_s=60).readings)
    refusals = defaultdict(set, index_refusals(facts))
    assert find_eviction_gap(facts) is None
    remaining = {pod.node for pod in facts.pods.known}
    answers = Counter()
    for pod in (pod for pod in pods if pod["spec"]["nodeName"] in remaining):
        named = refusals[pod["spec"]["nodeName"]]
        answer = try_eviction(server, pod)
        outcome = "skipped" if is_left_by_a_drain(pod) and answer["code"] != 201 else answer["code"]
        answers[outcome] += 1
        if outcome == 429:
            ((name,),) = named
            assert f"budget {name.partition('/')[2]} " in answer["details"]["causes"][0]["message"]
        elif outcome == 500:
            assert "more than one PodDisruptionBudget" in answer["message"]
            assert [len(names) > 1 for names in named] == [True], pod
        else:
            assert outcome in (201, "skipped"), answer
            assert not named, pod
    assert min(answers[outcome] for outcome in (201, 429, 500, "skipped")) >= 5, answers
