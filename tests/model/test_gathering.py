"""Which application an object of a cluster belongs to, and which it would be in under simpler rules."""

import pytest

from benchmarks.facts import read_objects
from kubefolio.model.applications import applications
from tests.model.manifests import deployment, labels, service, thing
from tests.model.programs import route
from tests.model.running import OF_RELEASE, judge, owned_by, pod, release, workload
from tests.model.test_applications import HELM, find, parts
from tests.model.upstream import synced

OF_CHART = {"helm.sh/chart": "shop-1.0.0"}


def served(*places):
    return [make(place) for place in places for make in (deployment, service)]


@pytest.mark.parametrize(
    ("metadata", "key"),
    [
        ({"labels": labels(managed_by="Helm", instance="shop") | OF_CHART}, ("Helm", "web", "shop")),
        ({"labels": labels(managed_by="kustomize", instance="shop") | OF_CHART}, ("", "web", "shop")),
        ({"annotations": HELM}, ("Helm", "shop", "shop")),
        ({"labels": labels(name="cache"), "ownerReferences": owned_by("Cache/fast")}, ("", "web", "web")),
    ],
)
def test_the_marks_of_a_workload_name_its_application_unless_an_operator_set_them(metadata, key):
    assert judge(deployment("web/main", **metadata)).key == key


@pytest.mark.parametrize("instance", ["shop", "shop-shop"])
def test_a_label_with_the_name_of_a_release_of_flux_joins_it(instance):
    hook = workload(name="hook", labels=labels(instance=instance))
    assert parts(judge(release(targetNamespace="shop"), workload(), hook, service("shop/hook"))) == ["hook", "shop"]


def test_a_release_in_another_cluster_takes_no_namesake_here():
    remote = release(kubeConfig={"secretRef": {"name": "edge"}})
    found = applications(read_objects([remote, workload(labels=labels(instance="shop")), service("shop/shop")]))
    assert {one.is_local: parts(one) for one in found} == {True: ["shop"], False: []}


@pytest.mark.parametrize(
    ("objects", "former"),
    [
        (served("office/payroll", "office/invoices"), ("office",)),
        (served("default/payroll", "default/invoices"), ()),
        ([deployment("default/web", annotations=HELM), *served("default/payroll")], ("shop",)),
        ([*(deployment(f"office/{name}", labels=labels(name=name)) for name in "ab"), *served("office/payroll")], ()),
    ],
)
def test_what_hides_a_namespace_or_its_only_application_covers_an_unmarked_workload(objects, former):
    assert find(*objects)["payroll"].former_names == former


@pytest.mark.parametrize(
    ("objects", "former"),
    [
        (served("default/notes", "default/notes-db"), ()),
        (served("default/notes-server", "default/notes-sync"), ("notes-server", "notes-sync")),
        (served("notes/web", "notes/worker"), ()),
        ([deployment("shop/web", annotations=HELM), deployment("shop/a"), deployment("shop/b")], ()),
    ],
)
def test_parts_that_no_namesake_or_namespace_took_in_keep_their_names_as_former_ones(objects, former):
    assert judge(*objects).former_names == former


def test_what_an_unmarked_workload_made_follows_it():
    made = deployment("default/helper", ownerReferences=owned_by("Deployment/notes"))
    assert parts(judge(deployment("default/notes"), made)) == ["helper", "notes"]


def test_static_pods_and_labelled_services_make_no_application():
    labelled = thing("v1", "Service", "shop/other", labels=labels(name="other"))
    assert [one.name for one in judge(workload(), pod(), pod(name="static", owner="Node/attic"), labelled).pods] == [
        "shop-1"
    ]


@pytest.mark.parametrize(("replicas", "kinds"), [(0, ["Rollout"]), (1, ["Deployment", "Rollout"])])
def test_the_template_of_a_rollout_is_a_workload_only_while_it_has_pods(replicas, kinds):
    rollout = workload("Rollout", spec={"template": None, "workloadRef": {"kind": "Deployment", "name": "shop"}})
    assert sorted(each.kind for each in judge(rollout, workload(spec={"replicas": replicas})).workloads) == kinds


def test_a_job_is_a_workload_unless_an_operator_started_it():
    started = workload("Job", "maintain", labels=OF_RELEASE | {"velero.io/repo-name": "a"})
    assert parts(judge(release(), workload("Job", "migrate"), started)) == ["migrate"]


@pytest.mark.parametrize(("kind", "count"), [("StatefulSet", 1), ("Deployment", 0)])
def test_a_claim_that_no_pod_mounts_stays_with_the_stateful_set_that_made_it(kind, count):
    assert len(judge(workload(kind, "db"), thing("v1", "PersistentVolumeClaim", "shop/data-db-1")).claims) == count


def test_a_route_belongs_to_what_it_leads_to_else_to_what_applies_it():
    routes = synced("routes", [route("shop/a", a="shop"), route("shop/b", b="nothing")])
    found = find(*routes, *synced("shop", served("shop/shop")))
    assert {name: [each.name for each in one.routes] for name, one in found.items()} == {"routes": ["b"], "shop": ["a"]}


@pytest.mark.parametrize(
    ("selector", "count"),
    [({"app": "shop"}, 1), ({"app": "shop", "tier": "back"}, 0), ({"rollouts-pod-template-hash": "5d8"}, 0)],
)
def test_a_service_selects_a_workload_by_all_its_labels(selector, count):
    other = deployment("shop/till", labels=labels(name="till"))
    other["spec"]["template"]["metadata"]["labels"] = {"tier": "back"}
    found = find(deployment("shop/shop", annotations=HELM), other, service("shop/front", selector=selector))
    assert len(found["shop"].services) == count
