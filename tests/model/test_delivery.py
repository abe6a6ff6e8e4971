"""What Argo CD and Flux have compared and deployed, where to, and from where."""

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.base import Missing
from kubefolio.facts.repository import Chart, DeclaredApplication
from kubefolio.measures.base import take
from kubefolio.measures.gitops import MEASURES
from kubefolio.model.applications import applications
from kubefolio.model.ownership import find_managed_workloads
from tests.model.manifests import thing
from tests.model.running import LATER, LONG_AGO, argo_application, conditions, judge, pod, release, workload
from tests.privacy import public
from tests.scenarios.objects import found

CORRECTS = {"mode": "enabled"}
DRIFTED = {"conditions": [{"type": "Ready", "status": "True"}, {"type": "Drifted", "status": "True"}]}


def kustomization(**status):
    return thing(
        "kustomize.toolkit.fluxcd.io/v1", "Kustomization", "shop/web", status=conditions("Ready", "True") | status
    )


def inventory(*names):
    return {"entries": [{"id": f"shop_{name}_apps_Deployment"} for name in names]}


@pytest.mark.parametrize(
    ("helm_release", "sync"),
    [
        (release(), "Unknown"),
        (release(driftDetection={"mode": "warn"}), "Unknown"),
        (release(driftDetection={"mode": "warn"}, status=DRIFTED), "OutOfSync"),
        (release(driftDetection=CORRECTS), "Synced"),
        (release(driftDetection=CORRECTS, suspend=True), "Unknown"),
        (release("False", "DependencyNotReady", driftDetection=CORRECTS), "Unknown"),
        (release("False", "UpgradeFailed"), "OutOfSync"),
    ],
)
def test_a_release_is_only_in_sync_if_flux_compared_it(helm_release, sync):
    assert judge(helm_release, workload(), pod()).sync == sync


@pytest.mark.parametrize(
    ("images", "sync"), [(("acme/shop:1.0",), "Synced"), (("acme/shop:0.9",), "OutOfSync"), ((), "Unknown")]
)
def test_without_drift_detection_the_image_in_git_decides(images, sync):
    declared = DeclaredApplication(
        name="shop",
        namespace="shop",
        engine="flux",
        kind="HelmRelease",
        images=images,
        charts=(Chart("generic", "4.4.0", ""),),
    )
    facts = replace(read_objects([release(), workload(), pod()]), declared_applications=found(declared))
    assert applications(facts)[0].sync == sync


def test_a_count_is_partial_or_missing_where_nothing_compared():
    measure = next(measure for measure in MEASURES if measure.id == "applications.out_of_sync")
    assert isinstance(take(measure, read_objects([release()])).value, Missing)
    taken = take(measure, read_objects([release(), argo_application()]))
    assert taken.value == 0
    assert "driftDetection" in taken.gap.missing


@pytest.mark.parametrize(
    "controller",
    [
        argo_application(
            status={"history": [{"deployedAt": LONG_AGO}], "operationState": {"phase": "Failed", "finishedAt": LATER}}
        ),
        release(
            status={
                "history": [
                    {"status": "failed", "lastDeployed": LATER},
                    {"status": "deployed", "lastDeployed": LONG_AGO},
                ]
            }
        ),
        kustomization(
            inventory=inventory("shop"),
            history=[
                {"lastReconciledStatus": "ReconciliationFailed", "firstReconciled": LATER},
                {"lastReconciledStatus": "ReconciliationSucceeded", "firstReconciled": LONG_AGO},
            ],
        ),
    ],
    ids=lambda controller: controller["kind"],
)
def test_a_failed_sync_is_no_deployment(controller):
    gitops = judge(controller, workload()).gitops
    assert gitops.deployed_at.month == 1
    assert len(gitops.history) == 1


def test_a_deleted_workload_of_a_ready_kustomization_is_missing():
    assert judge(kustomization(inventory=inventory("shop", "worker")), workload()).health == "Missing"


@pytest.mark.parametrize("destination", [{"name": "home"}, {"server": "https://192.0.2.1:6443"}])
def test_the_tracking_id_shows_that_a_cluster_is_this_one(destination):
    application = argo_application(destination=destination)
    tracked = workload(annotations={"argocd.argoproj.io/tracking-id": "shop:apps/Deployment:shop/shop"})
    facts = public(read_objects([application, tracked]))
    assert applications(facts)[0].is_local
    assert find_managed_workloads(facts).unmanaged == ()
    assert not judge(application, workload()).is_local


def test_a_release_with_a_kubeconfig_runs_elsewhere():
    application = judge(release(kubeConfig={"secretRef": {"name": "edge"}}), workload())
    assert (application.is_local, application.health, application.workloads) == (False, "Unknown", ())


def test_a_release_has_its_real_chart_and_repository():
    source = thing("source.toolkit.fluxcd.io/v1", "OCIRepository", "shop/shop", {"url": "oci://ghcr.io/acme/generic"})
    assert judge(release(), source).charts == (Chart("generic", "4.4.0+0a1b", "oci://ghcr.io/acme/generic"),)


def test_a_range_of_chart_versions_shows_the_deployed_one():
    application = argo_application(
        source={"chart": "shop", "targetRevision": "1.x"}, status={"history": [{"revision": "1.4.2"}]}
    )
    assert judge(application).charts[0].version == "1.4.2"


def test_the_hydrators_source_is_the_dry_one():
    application = argo_application(sourceHydrator={"drySource": {"repoURL": "https://git.example/ops", "path": "web"}})
    assert judge(application).gitops.sources[0].path == "web"


@pytest.mark.parametrize(
    ("path", "sync"),
    [
        (".spec.replicas", "Synced"),
        (".spec.volumeClaimTemplates[].spec", "Synced"),
        (".spec.template.spec.containers[].resources", "Synced"),
        (".spec.template.spec.containers[]?.image", "Unknown"),
        (".spec.template.spec.containers[0]", "Unknown"),
        (".spec", "Unknown"),
    ],
)
def test_argo_cd_does_not_vouch_for_an_image_that_it_ignores(path, sync):
    application = judge(argo_application(ignoreDifferences=[{"kind": "*", "jqPathExpressions": [path]}]), workload())
    assert application.sync == sync
    assert sync == "Unknown" or application.git_verdict.value.ignores_fields


def test_no_part_of_an_application_from_a_failing_set_is_as_in_git():
    states = {"jellyfin": "Synced", "grafana": "OutOfSync"}
    resource = {"group": "apps", "kind": "Deployment", "namespace": "shop"}
    resources = [resource | {"name": name, "status": state} for name, state in states.items()]
    unit = argo_application(status={"sync": {"status": "OutOfSync"}, "resources": resources})
    unit["metadata"] |= {"name": "apps", "ownerReferences": [{"kind": "ApplicationSet", "name": "all"}]}
    error = {"conditions": [{"type": "ErrorOccurred", "status": "True"}]}
    generator = thing("argoproj.io/v1alpha1", "ApplicationSet", "argocd/all", status=error)
    workloads = [workload(name=name, image=f"{name}/{name}:1.0", labels={}) for name in states]
    parts = applications(read_objects([unit, generator, *workloads]))
    assert {part.name: part.sync for part in parts} == {"jellyfin": "Unknown", "grafana": "OutOfSync"}
