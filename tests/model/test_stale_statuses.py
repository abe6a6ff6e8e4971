"""A status that nobody refreshes doesn't show that an application runs as in Git."""

import html

import pytest

from benchmarks.facts import read_objects
from kubefolio.model.applications import applications
from tests.model.manifests import deployment, thing
from tests.model.running import argo_application, conditions, pod, release, workload
from tests.privacy import public
from tests.rendering.pages.test_troubles import show
from tests.scenarios import without

READY = conditions("Ready", "True", "Succeeded")
FAILING = conditions("Ready", "False", "GitOperationFailed")
RETRYING = {"conditions": [{"type": "Ready", "status": "Unknown"}, {"type": "FetchFailed", "status": "True"}]}
CORRECTING = {"driftDetection": {"mode": "enabled"}}
UNFETCHED = "Flux can't fetch its source"
STOPPED = "one of Flux's controllers isn't running"


def source(kind="GitRepository", status=READY, place="flux-system/lab", **spec):
    return thing("source.toolkit.fluxcd.io/v1", kind, place, spec, status=status)


def kustomization(kind="GitRepository", child="apps_Deployment", attempted="a", **spec):
    status = READY | {"lastAppliedRevision": "a", "lastAttemptedRevision": attempted}
    status["inventory"] = {"entries": [{"id": f"shop_shop_{child}"}]}
    spec |= {"sourceRef": {"kind": kind, "name": "lab"}, "targetNamespace": "shop"}
    return thing("kustomize.toolkit.fluxcd.io/v1", "Kustomization", "flux-system/shop", spec, status=status)


def controller(name, ready=1, replicas=1, shard=""):
    manifest = deployment(f"flux-system/flux-{name}{shard}", f"mirror.example/fluxcd/{name}:v1.7.0", ready)
    manifest["spec"]["replicas"] = replicas
    return manifest


def compare(facts):
    """Return the shop's sync status, or why it isn't known. Both editions must agree."""
    answers = set()
    for edition in (facts, public(facts)):
        (shop,) = [application for application in applications(edition) if application.gitops and application.pods]
        answers.add(shop.git_verdict.reason.missing if shop.sync == "Unknown" else shop.sync)
    (answer,) = answers
    return answer


def read_shop(*objects):
    return read_objects([workload(labels={}), pod(), *objects])


@pytest.mark.parametrize("kind", ["GitRepository", "OCIRepository", "Bucket"])
@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({}, "Synced"),
        ({"status": FAILING}, UNFETCHED),
        ({"status": RETRYING}, UNFETCHED),
        ({"suspend": True}, "its source is suspended"),
        ({"status": FAILING, "place": "tenant/lab"}, "its source isn't among the objects that were read"),
    ],
)
def test_a_kustomization_only_matches_git_while_its_source_is_fetched(kind, settings, expected):
    assert compare(read_shop(kustomization(kind), source(kind, **settings))) == expected


def test_a_failing_source_does_not_hide_a_difference():
    assert compare(read_shop(kustomization(attempted="b"), source(status=FAILING))) == "OutOfSync"


def test_a_generated_artifact_may_come_from_a_failing_repository():
    assert compare(read_shop(kustomization("ExternalArtifact"), source())) == "Synced"
    assert "may be made from" in compare(read_shop(kustomization("ExternalArtifact"), source(status=FAILING)))


@pytest.mark.parametrize(
    ("controllers", "expected"),
    [
        ([controller("kustomize-controller"), controller("source-controller", replicas=2)], "Synced"),
        ([controller("kustomize-controller", ready=0)], STOPPED),
        ([controller("source-controller", ready=0, replicas=0)], STOPPED),
        ([controller("helm-controller", ready=0)], "Synced"),
        ([controller("kustomize-controller"), controller("kustomize-controller", ready=0, shard="-b")], STOPPED),
        ([controller("kustomize-controller"), controller("kustomize-controller", 0, 0, shard="-b")], "Synced"),
    ],
)
def test_a_kustomization_only_matches_git_while_its_controllers_run(controllers, expected):
    assert compare(read_shop(kustomization(), source(), *controllers)) == expected


APPLIER = {"child": "helm.toolkit.fluxcd.io_HelmRelease"}


@pytest.mark.parametrize(
    ("others", "expected"),
    [
        ([kustomization(**APPLIER), source(), source("OCIRepository", place="shop/shop")], "Synced"),
        ([source("OCIRepository", FAILING, "shop/shop")], UNFETCHED),
        ([kustomization(**APPLIER), source(status=FAILING)], UNFETCHED),
        ([kustomization(**APPLIER, suspend=True)], "the Kustomization that applies it is suspended"),
        ([kustomization(**APPLIER), controller("kustomize-controller", ready=0)], STOPPED),
        ([controller("helm-controller", ready=0)], STOPPED),
    ],
)
def test_a_release_needs_its_chart_and_the_kustomization_that_applies_it(others, expected):
    assert compare(read_objects([release(**CORRECTING), workload(), pod(), *others])) == expected


@pytest.mark.parametrize(("repository_type", "expected"), [("default", UNFETCHED), ("oci", "Synced")])
def test_the_leftover_status_of_a_helm_repository_for_oci_means_nothing(repository_type, expected):
    chart = {"spec": {"chart": "shop", "sourceRef": {"kind": "HelmRepository", "name": "charts"}}}
    repository = source("HelmRepository", FAILING, "shop/charts", type=repository_type)
    facts = read_objects([release(chartRef=None, chart=chart, **CORRECTING), workload(), pod(), repository])
    assert compare(facts) == expected


@pytest.mark.parametrize(("ready", "health"), [(1, "Healthy"), (0, "Unknown")])
def test_a_release_without_pods_is_only_healthy_while_its_controller_runs(ready, health):
    facts = read_objects([release(), controller("helm-controller", ready)])
    assert [each.health for each in applications(facts) if each.gitops] == [health]


def test_an_unread_kind_of_source_only_costs_the_applications_that_use_it():
    facts = read_shop(kustomization(), source())
    assert compare(without(facts, "flux_buckets")) == "Synced"
    forbidden = without(facts, "flux_git_repositories")
    assert compare(forbidden) == forbidden.flux_git_repositories.value.missing
    assert compare(without(facts, "flux_git_repositories", cause="not-recorded")) == "Synced"


def test_the_delivery_page_names_a_failing_source():
    page = show(read_shop(kustomization(), source(status=FAILING)))["delivery"]
    assert "GitRepository flux-system/lab" in html.unescape(page)


@pytest.mark.parametrize(
    ("phase", "has_hydrator", "is_synced"),
    [("Hydrated", True, True), ("Failed", True, False), ("Hydrating", True, False), ("Failed", False, True)],
)
def test_synced_does_not_count_until_the_latest_commit_is_hydrated(phase, has_hydrator, is_synced):
    spec = {"sourceHydrator": {"drySource": {"path": "shop"}}} if has_hydrator else {}
    application = argo_application(status={"sourceHydrator": {"currentOperation": {"phase": phase}}}, **spec)
    expected = "Synced" if is_synced else "Argo CD hasn't been able to hydrate its latest commit"
    assert compare(read_shop(application)) == expected
