"""Selectors are looked up by label, so a shared namespace costs no more than a namespace for each application."""

import cProfile

from hypothesis import given
from hypothesis import strategies as st

from benchmarks.facts import read_objects
from kubefolio.facts.exposure import Backend
from kubefolio.facts.selector import Requirement, Selector, SelectorIndex
from kubefolio.model.evictions import index_refusals
from kubefolio.model.reach.dead_ends import check_service
from kubefolio.model.security.workload_security import Protection
from tests.model.manifests import EVERY_MONITOR, deployment, service, thing

WORDS = st.sampled_from(["a", "b", ""])
LABELS = st.dictionaries(WORDS, WORDS)
OPERATORS = st.sampled_from(["In", "NotIn", "Exists", "DoesNotExist", "Gt"])
REQUIREMENTS = st.builds(Requirement, WORDS, OPERATORS, st.lists(WORDS, max_size=3).map(tuple))
SELECTORS = st.builds(
    Selector,
    st.lists(st.tuples(WORDS, WORDS), max_size=2).map(tuple),
    st.lists(REQUIREMENTS, max_size=2).map(tuple),
)


@given(st.lists(st.tuples(WORDS, SELECTORS), max_size=6), LABELS)
def test_the_index_finds_the_same_as_trying_every_selector(selectors, labels):
    entries = [(namespace, selector, number) for number, (namespace, selector) in enumerate(selectors)]
    expected = [
        number
        for wanted in ("b", "")
        for namespace, selector, number in entries
        if namespace == wanted and selector.selects(labels)
    ]
    assert list(SelectorIndex(entries).find(labels.items(), "b", "")) == expected


def list_objects(namespace, name):
    place = f"{namespace}/{name}"
    labels = {"a-common-label": "web", "app": name, f"is-{name}": "true"}
    by_labels = {"matchLabels": labels}
    by_value = {"matchExpressions": [{"key": "app", "operator": "In", "values": [name, f"{name}-canary"]}]}
    by_key = {"matchExpressions": [{"key": f"is-{name}", "operator": "Exists"}]}
    by_account = {"matchLabels": {"io.cilium.k8s.policy.serviceaccount": name}}
    workload = deployment(place)
    template = workload["spec"]["template"]
    template["metadata"]["labels"] = labels | {"sidecar.istio.io/inject": "true"}
    template["spec"]["serviceAccountName"] = name
    yield workload
    yield thing("v1", "Pod", place, template["spec"], labels=labels, status={"phase": "Running"})
    yield service(place) | {"metadata": {"namespace": namespace, "name": name, "labels": labels}}
    for number, selector in enumerate((by_labels, by_value, by_key)):
        spec = {"podSelector": selector, "policyTypes": ["Ingress"]}
        yield thing("networking.k8s.io/v1", "NetworkPolicy", f"{place}-{number}", spec)
    yield thing("cilium.io/v2", "CiliumNetworkPolicy", place, {"endpointSelector": by_account, "ingress": [{}]})
    yield thing("policy/v1", "PodDisruptionBudget", place, {"selector": by_value})
    yield thing("monitoring.coreos.com/v1", "ServiceMonitor", place, {"selector": by_labels})
    yield thing(
        "security.istio.io/v1", "PeerAuthentication", place, {"selector": by_labels, "mtls": {"mode": "STRICT"}}
    )


def count_calls(namespaces):
    objects = (each for number, namespace in enumerate(namespaces) for each in list_objects(namespace, f"shop{number}"))
    facts = read_objects([*objects, thing("monitoring.coreos.com/v1", "Prometheus", "metrics/main", EVERY_MONITOR)])
    protection = Protection(facts)
    with cProfile.Profile() as profile:
        index_refusals(facts)
        for workload in facts.deployments.known:
            assert len(protection.isolation(workload, "Ingress").closed_by) == 4
            assert [budget.name for budget in protection.budgets(workload)] == [workload.name]
            assert protection.is_scraped(workload)
            assert protection.encryption(workload).mode == "STRICT"
            assert check_service(facts, Backend(workload.namespace, workload.name)) is None
    return sum(entry.callcount for entry in profile.getstats())


def test_a_shared_namespace_takes_about_as_many_calls_as_a_namespace_each():
    count_calls(["first"])  # fills the caches of the process
    apart = count_calls(f"team{number}" for number in range(100))
    assert count_calls(["production"] * 100) < 1.1 * apart
