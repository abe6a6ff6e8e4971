"""What an operator or the distribution creates is no manual change."""

import json

import pytest

from benchmarks.facts import read_objects
from kubefolio.measures import measure_all
from kubefolio.model.applications import applications
from kubefolio.model.ownership import find_managed_workloads, list_orphans
from tests.comparisons import CASES
from tests.model.manifests import deployment, labels, service, thing
from tests.model.running import JUST_NOW, LATER, LONG_AGO, conditions, owned_by
from tests.model.upstream import longhorn, node, synced, velero

WIDGET = thing("example.com/v1", "Widget", "shop/web")
STACK = [*longhorn(), *velero(), *synced("widgets", [deployment("widgets/widget-operator"), WIDGET])]
OF_HELM = {"meta.helm.sh/release-name": "web"}
K3S = node(kubelet="v1.34.1+k3s1", system="Debian GNU/Linux 13")


def written_by(manager):
    return [{"manager": manager, "time": LONG_AGO}]


def judge(*objects):
    ownership = find_managed_workloads(read_objects([*STACK, *objects]))
    if ownership.unmanaged:
        return "manual"
    return "not known" if ownership.undecided else "not counted"


@pytest.mark.parametrize(
    ("place", "metadata", "verdict"),
    [
        ("longhorn-system/debug", {}, "manual"),
        ("kube-system/debug", {}, "manual"),
        ("kube-system/metrics-server", {}, "manual"),
        ("shop/coredns", {}, "manual"),
        ("kube-system/coredns", {"annotations": OF_HELM}, "manual"),
        ("shop/web", {"labels": labels(managed_by="Helm")}, "manual"),
        ("shop/web", {"managedFields": written_by("argocd-controller")}, "manual"),
        (
            "shop/web",
            {"labels": labels(managed_by="widget-operator"), "managedFields": written_by("kubectl")},
            "manual",
        ),
        ("kube-system/coredns", {}, "not counted"),
        ("kube-system/kube-flannel", {}, "not counted"),
        ("kube-system/agent", {"labels": {"addonmanager.kubernetes.io/mode": "Reconcile"}}, "not counted"),
        ("kube-system/svclb-web", {"labels": {"svccontroller.k3s.cattle.io/svcname": "web"}}, "not counted"),
        ("shop/web", {"labels": labels(managed_by="widget-operator")}, "not counted"),
        ("shop/web", {"ownerReferences": [{"kind": "Widget", "name": "web"}]}, "not counted"),
        ("sandbox/web", {"ownerReferences": owned_by("Widget/web")}, "not known"),
        ("shop/web", {"labels": labels(managed_by="gadgets")}, "not known"),
        ("shop/web", {"managedFields": written_by("gadget-operator")}, "not known"),
    ],
    ids=str,
)
def test_workload_outside_git_is_judged_by_what_made_it(place, metadata, verdict):
    assert judge(node(), deployment(place, **metadata)) == verdict


def test_a_sealed_secret_in_git_does_not_vouch_for_its_namespace():
    secrets = synced("secrets", [thing("bitnami.com/v1alpha1", "SealedSecret", "sandbox/token")])
    assert judge(node(), *secrets, deployment("sandbox/web", ownerReferences=owned_by("Kafka/web"))) == "not known"


def test_add_on_only_comes_with_its_own_distribution():
    traefik = deployment("kube-system/traefik", annotations=OF_HELM)
    assert (judge(K3S, traefik), judge(node(), traefik)) == ("not counted", "manual")


def test_add_on_in_git_counts_as_managed():
    ownership = find_managed_workloads(read_objects(synced("dns", [deployment("kube-system/coredns")])))
    assert [owner for _, owner in ownership.owned] == ["Application/dns"]


def test_objects_of_operators_and_of_the_distribution_are_not_orphaned():
    facts = read_objects([*STACK, service("kube-system/kube-dns"), service("longhorn-system/debug")])
    assert [orphan.name for orphan in list_orphans(facts)] == ["debug"]


def test_what_an_operator_creates_is_part_of_its_application():
    neighbours = synced("backup-ui", [deployment("longhorn-system/backup-ui")])
    sizes = {each.name: len(each.workloads) for each in applications(read_objects([*STACK, *neighbours]))}
    assert sizes == {"backup-ui": 1, "longhorn": 4, "velero": 1, "widgets": 1}


@pytest.mark.parametrize(("failed_at", "health"), [(LONG_AGO, "Healthy"), (JUST_NOW, "Degraded")])
def test_last_run_of_an_operators_job_counts_for_its_health(failed_at, health):
    objects = velero()
    objects[-1]["metadata"]["creationTimestamp"] = LATER
    failed = velero()[-1] | {"status": conditions("Failed", "True")}
    failed["metadata"] |= {"name": "shop-default-kopia-maintain-job-17", "creationTimestamp": failed_at}
    (application,) = applications(read_objects([*objects, failed]))
    assert application.health == health


@pytest.mark.comparison
def test_upstreams_charts_are_all_gitops_until_something_is_applied_by_hand():
    objects = json.loads((CASES / "stack.json").read_bytes())["items"]
    share = measure_all(read_objects(objects))["gitops.share"]
    assert (share.value, share.bounds) == (1, None)
    assert measure_all(read_objects([*objects, deployment("longhorn-system/debug")]))["gitops.share"].value < 1
