"""The Metrics page's ranking adds up to its totals, which only count real nodes that are up."""

import pytest
from msgspec.structs import replace

from benchmarks.facts import NOW, read_objects
from kubefolio.facts.base import Origin, Reading
from kubefolio.facts.metrics import Point, Series
from kubefolio.measures import CATALOGUE, measure_all
from kubefolio.measures.owner import add_owner_measures
from kubefolio.measures.promql import BY_ID
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.components.notice import PageOptions
from tests.model.manifests import deployment, thing
from tests.privacy import public
from tests.rendering.pages.drawn import read_charts
from tests.rendering.pages.measured import add_week, container, list_objects
from tests.rendering.pages.rendered import read_rows, read_texts
from tests.rendering.pages.test_metrics import (
    APPLICATIONS,
    GIB,
    REQUESTED,
    TOTALS,
    USED,
    node,
    pod,
    series,
    show,
    with_exporters,
)


def read_rest(page, columns=USED):
    """Return the rows that make the applications add up, and their total."""
    return read_rows(page, APPLICATIONS, *columns, part="tfoot")


def lone_pod(path, owner_kind, **requests):
    manifest = pod("any", "a", "ash", **requests)
    manifest["metadata"] = thing("v1", "Pod", path, {})["metadata"]
    manifest["metadata"]["ownerReferences"] = [{"kind": owner_kind, "name": "ash", "controller": True}]
    return manifest


OBJECTS = [
    *map(node, ("ash", "elm")),
    *map(deployment, ("shop/shop", "wiki/wiki")),
    pod("shop", "a", "ash", cpu="1", memory="2Gi"),
    pod("wiki", "a", "elm", cpu="500m", memory="1Gi"),
    lone_pod("kube-system/kube-apiserver-ash", "Node", cpu="250m", memory="3Gi"),
]
GIBS = {"shop/shop-5d9c7b8f6-a": 2, "wiki/wiki-5d9c7b8f6-a": 1, "kube-system/kube-apiserver-ash": 1.5}


def measure(objects=OBJECTS, gibs=GIBS, hosts=("ash", "elm")):
    """Return a cluster whose nodes are 40% full, and whose pods use so much memory and half a core each."""
    labels = {path: tuple(zip(("namespace", "pod"), path.split("/"), strict=True)) for path in gibs}
    memory = tuple(Series(labels[path], (Point(NOW, amount * GIB),)) for path, amount in gibs.items())
    cpu = tuple(Series(labels[path], (Point(NOW, 0.5),)) for path in gibs)
    results = (BY_ID["pod.memory"].answered(memory), BY_ID["pod.cpu"].answered(cpu))
    facts = replace(read_objects(objects), queries=Reading(results, Origin("prometheus", "", NOW)))
    return with_exporters(facts, dict.fromkeys(hosts, 0))


def test_usage_adds_up_with_the_pods_of_kubernetes_and_the_rest():
    page = show(measure())
    assert read_texts(page, TOTALS)[:2] == ["4 CPU of 10 CPU", "8 GiB of 20 GiB"]
    assert read_rows(page, APPLICATIONS, *USED) == {"shop": ["0.5 CPU", "2 GiB"], "wiki": ["0.5 CPU", "1 GiB"]}
    assert read_rest(page) == {
        "Kubernetes' own pods": ["0.5 CPU", "1.5 GiB"],
        "System (outside pods)": ["2.5 CPU", "3.5 GiB"],
        "Cluster": ["4 CPU", "8 GiB"],
    }


def test_requests_add_up_too_unless_that_would_tell_who_lacks_them():
    facts = read_objects(OBJECTS)
    assert read_rest(show(facts), REQUESTED) == {
        "Kubernetes' own pods": ["0.25 CPU", "3 GiB"],
        "Cluster": ["1.75 CPU", "6 GiB"],
    }
    assert read_rest(show(facts, PageOptions())) == {}
    assert "The rest of the total is not listed" in show(facts, PageOptions())


def test_pods_that_exceed_the_total_get_a_sentence_instead_of_a_rest():
    page = show(measure(gibs=GIBS | {"shop/shop-5d9c7b8f6-a": 9}))
    assert read_rest(page)["System (outside pods)"] == ["2.5 CPU", ""]
    assert "cached files" in page


def test_a_rest_with_unmeasured_pods_is_an_upper_bound():
    page = show(measure(gibs={"shop/shop-5d9c7b8f6-a": 2}))
    assert read_rest(page) == {
        "1 other application": ["not measured"] * 2,
        "Kubernetes' own pods": ["not measured"] * 2,
        "System (outside pods)": ["≤ 3.5 CPU", "≤ 6 GiB"],
        "Cluster": ["4 CPU", "8 GiB"],
    }


def test_pods_on_an_unmeasured_node_are_not_subtracted_from_the_others():
    page = show(measure(hosts=["ash"]))
    assert read_rest(page)["System (outside pods)"] == ["not measured"] * 2
    assert "on nodes that the totals leave out" in page


def test_the_usage_of_a_hidden_application_cannot_be_worked_out():
    editions = [measure(gibs=GIBS | {"shop/shop-5d9c7b8f6-a": gibs}) for gibs in (1, 3)]
    first, second = (show(public(facts, names=Choice(hide=("shop",))), PageOptions()) for facts in editions)
    assert first == second
    assert read_rest(first)["System (outside pods) and hidden applications"] == ["3 CPU", "5.5 GiB"]


def test_a_pod_of_no_application_in_a_hidden_namespace_gets_no_row():
    bare = pod("shop", "b", "ash")
    bare["metadata"] = thing("v1", "Pod", "shop/import", {})["metadata"]
    editions = [measure([*OBJECTS, bare], GIBS | {"shop/import": gibs}) for gibs in (1, 2)]
    first, second = (show(public(facts, names=Choice(hide=("shop",))), PageOptions()) for facts in editions)
    assert first == second


def test_a_node_that_fails_meets_no_target_for_the_total():
    down = node("oak")
    down["status"]["conditions"] = [{"type": "Ready", "status": "False"}]
    usage = measure_all(measure([*OBJECTS, down], hosts=("ash", "elm", "oak")))["memory.usage"]
    assert usage.value == 0.4
    assert (usage.bounds.low, usage.bounds.high) == pytest.approx((0.8 / 3, 1.8 / 3))
    assert "on 2 of 3 nodes" in usage.text


def test_pods_values_from_an_older_reading_are_not_the_present():
    facts = measure()
    results = tuple(replace(result, from_snapshot=result.id == "pod.memory") for result in facts.queries.known)
    assert "Where it goes" not in show(replace(facts, queries=replace(facts.queries, value=results)))


def test_the_public_site_prints_our_queries_of_usage_as_they_were_asked():
    queries = [query for query in BY_ID.values() if query.id.startswith(("cluster.", "node.", "pod.", "workload."))]
    results = tuple(query.answered(()) for query in queries)
    facts = replace(read_objects(OBJECTS), queries=Reading(results, Origin("prometheus", "", NOW)))
    assert public(facts).queries.known == results


def test_the_totals_have_charts_although_only_the_nodes_have_series():
    facts = measure()
    results = tuple(result for result in facts.queries.known if not result.id.startswith("cluster."))
    page = show(replace(facts, queries=replace(facts.queries, value=results)))
    charts = read_charts(page, ".kf-totals")
    assert [chart.words for chart in charts] == ["All points at 4 CPU", "All points at 8 GiB"]
    assert charts == read_charts(show(facts), ".kf-totals")[:2]


def test_a_share_that_ended_within_the_hour_is_no_present_value():
    usage = measure_all(with_exporters(read_objects(OBJECTS), {"ash": 1, "elm": 1}))["cpu.usage"]
    assert usage.value.missing == "Prometheus has no recent value"


def test_a_node_named_like_a_namespace_changes_no_public_number():
    objects = [node("redis"), deployment("redis/redis"), pod("redis", "a", "redis")]
    facts = measure(objects, {"redis/redis-5d9c7b8f6-a": 2}, hosts=["redis"])
    page = show(public(facts), PageOptions())
    assert list(read_rows(page, APPLICATIONS, *USED).values()) == [["0.5 CPU", "2 GiB"]]
    assert read_rest(page) == {"System (outside pods)": ["1.5 CPU", "2 GiB"], "Cluster": ["2 CPU", "4 GiB"]}


def test_a_pod_that_is_being_deleted_does_not_count():
    old = pod("shop", "old", "ash")
    old["metadata"]["deletionTimestamp"] = NOW.isoformat()
    page = show(measure([*OBJECTS, old], GIBS | {"shop/shop-5d9c7b8f6-old": 2}))
    assert read_rows(page, APPLICATIONS, *USED)["shop"] == ["0.5 CPU", "2 GiB"]


def test_an_owners_query_by_workload_gives_the_present_value(tmp_path):
    (tmp_path / "measures.yml").write_text("queries: {workload.memory: my_memory}")
    catalogue = add_owner_measures(CATALOGUE, str(tmp_path / "measures.yml"))
    shop = series(7 * GIB, namespace="shop", workload="shop", workload_type="deployment")
    facts = measure()
    results = (*facts.queries.known, catalogue.by_id["workload.memory"].answered((shop,)))
    facts = replace(facts, queries=replace(facts.queries, value=results))
    assert read_rows(show(facts, PageOptions(catalogue=catalogue)), APPLICATIONS, *USED) == {
        "shop": ["not measured", "7 GiB"]
    }


@pytest.mark.parametrize(
    ("part", "change"),
    [
        ("metadata", {"labels": {"type": "virtual-kubelet"}}),
        ("metadata", {"labels": {"eks.amazonaws.com/compute-type": "fargate"}}),
        ("metadata", {"labels": {"vcluster.loft.sh/fake-node": "true"}}),
        ("metadata", {"annotations": {"kwok.x-k8s.io/node": "fake"}}),
        ("spec", {"taints": [{"key": "virtual-kubelet.io/provider", "effect": "NoSchedule"}]}),
        ("status", {"conditions": [{"type": "Ready", "status": "Unknown"}]}),
        ("status", {"conditions": [{"type": "Ready", "status": "False"}]}),
    ],
)
def test_a_node_that_is_virtual_or_down_adds_neither_capacity_nor_requests(part, change):
    third = node("oak")
    third[part] |= change
    facts = read_objects([*OBJECTS, third, pod("wiki", "b", "oak", cpu="3", memory="1Gi")])
    for edition in (facts, public(facts)):
        measured = measure_all(edition)
        assert [measured[f"cpu.{name}"].value for name in ("capacity", "allocatable", "requested")] == [10, 8, 1.75]
        assert read_texts(show(edition), TOTALS)[0] == "1.75 CPU of 8 CPU allocatable"
    assert "on nodes that the totals leave out" in show(facts)


def test_a_cluster_of_virtual_nodes_has_no_capacity():
    virtual = node("ash")
    virtual["metadata"]["labels"] = {"type": "virtual-kubelet"}
    facts = read_objects([virtual, deployment("shop/shop"), pod("shop", "a", "ash", cpu="1")])
    assert measure_all(facts)["cpu.capacity"].value.missing == "all nodes are virtual"
    assert read_texts(show(facts), TOTALS) == []
    assert "The totals leave out 1 virtual node" in show(facts)


def test_the_data_in_volumes_adds_up_and_counts_a_volume_of_two_applications_once():
    objects = [
        *list_objects("shop", [container()], gibs=10),
        *list_objects("wiki", [container()], gibs=10, namespace="docs"),
        *list_objects("notes", [container()], gibs=10, namespace="docs")[:-1],
        list_objects("gone", [container()], gibs=10)[-1],
        *list_objects("stopped", [container()], pods=0),
    ]
    page = show(add_week(read_objects([node("ash"), *objects])))
    rows = read_rows(page, APPLICATIONS, "Data in volumes", part=":is(tbody, tfoot)")
    assert {name: cell.removeprefix("Data in volumes ") for name, (cell,) in rows.items()} == {
        "shop": "7.8 GiB",
        "wiki": "Shared",
        "notes": "Shared",
        "1 application with no running pod": "",
        "Shared volumes": "7.8 GiB",
        "Other volumes": "7.8 GiB",
        "System (outside pods)": "",
        "Cluster": "23.3 GiB",
    }


def test_an_application_in_another_cluster_is_not_said_to_lack_pods():
    objects = list_objects("shop", [container()])
    namespace = objects[0]["metadata"]["namespace"]
    status = {"resources": [{"group": "apps", "kind": "Deployment", "namespace": namespace, "name": "shop"}]}
    for name, cluster in (("shop", "in-cluster"), ("wiki", "attic")):
        destination = {"name": cluster, "namespace": namespace}
        spec = {"source": {"repoURL": "https://example.org/a.git"}, "destination": destination}
        objects.append(thing("argoproj.io/v1alpha1", "Application", f"argocd/{name}", spec, status=status))
    page = show(add_week(read_objects([node("ash"), *objects])))
    assert list(read_rest(page)) == ["1 application in another cluster", "System (outside pods)", "Cluster"]
