"""Which versions of charts and images differ from those in Git."""

import pytest
from msgspec import structs
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.repository import Chart, DeclaredApplication
from kubefolio.model.applications import applications
from kubefolio.model.status.drift import NO_CONTROLLER, Comparison, Mismatch, list_uncompared
from kubefolio.model.verdict import NotKnown
from tests.model.running import OF_RELEASE, argo_application, judge, pod, release, workload
from tests.scenarios import without
from tests.scenarios.objects import found

CORRECTING = release(driftDetection={"mode": "enabled"})


def compare(*objects, **in_git):
    declared = DeclaredApplication(name="shop", namespace="shop", engine="flux", kind="HelmRelease", **in_git)
    (application,) = applications(replace(read_objects(objects), declared_applications=found(declared)))
    return application.git_verdict


@pytest.mark.parametrize(
    ("declared", "label", "observed"),
    [
        ("4.4.0", "", None),
        ("4.5.0", "", "4.4.0+0a1b"),
        ("4.x", "", None),
        ("4.4.0", "generic-4.3.0", "4.3.0"),
        ("v4.3.0+b1", "generic-4.3.0_b1", None),
        ("4.4.0", "redis-18.1.0", None),
        ("4.4.0", "generic-db-1.0.0", None),
    ],
)
def test_an_exact_chart_version_is_compared_with_the_label_else_with_the_release(declared, label, observed):
    labelled = workload(labels=OF_RELEASE | {"helm.sh/chart": label})
    verdict = compare(CORRECTING, labelled, charts=(Chart("generic", declared, ""),))
    assert verdict.value.mismatches == ((Mismatch("chart", "generic", declared, observed),) if observed else ())


OLDER = Mismatch("image", "acme/shop", "2.0", "1.0")


@pytest.mark.parametrize(
    ("controller", "image", "expected"),
    [
        (release(), "acme/shop:1.0", Comparison(is_same=True, by_controller=False)),
        (release(), "acme/shop:2.0", Comparison(is_same=False, by_controller=False, mismatches=(OLDER,))),
        (release(), "acme/shop", None),
        (release(), "acme/other:1.0", None),
        (release(suspend=True), "acme/shop:1.0", None),
        (release("Unknown", "Progressing"), "acme/shop:1.0", None),
        (release("False", "UpgradeFailed"), "acme/shop:1.0", Comparison(is_same=False, by_controller=True)),
        (CORRECTING, "acme/shop", Comparison(is_same=True, by_controller=True)),
    ],
)
def test_a_comparison_says_whether_the_controller_or_only_the_image_vouches(controller, image, expected):
    assert getattr(compare(controller, workload(), pod(), images=(image,)), "value", None) == expected


@pytest.mark.parametrize(
    ("listed", "running", "sync"),
    [
        ("acme/shop:1.0", workload(), "Synced"),
        ("acme/shop:0.9", workload(), "Unknown"),
        ("acme/other:0.9", workload(), "Synced"),
        ("acme/shop:0.9", workload(ready=0), "Synced"),
        ("acme/shop:0.9", workload(status={"replicas": 2}), "Synced"),
    ],
)
def test_argo_cd_does_not_vouch_for_a_finished_rollout_that_it_has_not_seen(listed, running, sync):
    assert judge(argo_application(status={"summary": {"images": [listed]}}), running).sync == sync


def test_no_controller_is_only_said_after_a_complete_look():
    facts = read_objects([workload()])
    assert applications(facts)[0].git_verdict == NotKnown(facts.declared_applications.value)
    facts = structs.replace(facts, declared_applications=structs.replace(facts.declared_applications, value=()))
    assert applications(facts)[0].git_verdict == NO_CONTROLLER
    forbidden = without(facts, "argocd_applications")
    assert applications(forbidden)[0].git_verdict == NotKnown(forbidden.argocd_applications.value)


@pytest.mark.parametrize(("sync", "count"), [("Synced", 0), ("OutOfSync", 0), ("Unknown", 1)])
def test_an_application_that_argo_cd_fails_to_compare_is_listed(sync, count):
    errors = [{"type": "ComparisonError"}] * count
    application = argo_application(status={"sync": {"status": sync}, "conditions": errors})
    assert len(list_uncompared(read_objects([application]))) == count


def test_one_unseen_image_among_several_is_enough():
    both = workload()
    both["spec"]["template"]["spec"]["containers"].append({"name": "cache", "image": "redis:8"})
    assert judge(argo_application(status={"summary": {"images": ["acme/shop:0.9", "redis:8"]}}), both).sync == "Unknown"


def test_pods_that_lag_behind_a_synced_template_differ_from_git():
    comparison = judge(argo_application(), workload(image="acme/shop:2.0"), pod()).git_verdict.value
    assert comparison == Comparison(is_same=False, by_controller=False, mismatches=(OLDER,))
