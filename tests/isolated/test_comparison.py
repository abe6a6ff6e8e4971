"""Argo CD's word counts while it's fresh, and only for what it compared."""

from datetime import UTC, datetime, timedelta

import pytest

from kubefolio.cli.deploy.argocd import SiteApplication, check_application
from kubefolio.cli.deploy.writers.repository import to_https
from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import applications
from kubefolio.model.verdict import NotKnown
from kubefolio.sources import kubernetes
from kubefolio.sources.kubernetes.client import KubernetesSettings
from tests.isolated.manifests import web_application
from tests.model.manifests import thing
from tests.real.servers.argocd import API, build_application
from tests.real.servers.process import wait_until
from tests.rendering.pages.test_delivery import show

SAME = "the same"


def read(cluster, minutes_later=0):
    settings = KubernetesSettings(kubeconfig=str(cluster.server.kubeconfig))
    now = datetime.now(UTC) + timedelta(minutes=minutes_later)
    return FactSet(**kubernetes.read(settings, now, print, print))


def compare(facts, name):
    """Return how an application compares with Git, or why that isn't known."""
    (verdict,) = (application.git_verdict for application in applications(facts) if application.name == name)
    if isinstance(verdict, NotKnown):
        return verdict.reason.missing
    return SAME if verdict.value.is_same else "differs"


def wait_until_settled(argocd, name, version="1.0.0"):
    argocd.wait_for(name, lambda status: status["operationState"]["phase"] == "Succeeded", "has been synced")
    argocd.plane.wait_for_pod(name, name)
    argocd.wait_for(name, lambda status: status["summary"]["images"] == [f"acme/{name}:{version}"], "sees its pod")
    argocd.wait_until_synced(name)


def set_image(cluster, name):
    cluster.server.kubectl("set", "image", f"--namespace={name}", f"deployment/{name}", f"{name}=acme/{name}:9.9.9")
    cluster.wait_for_pod(name, name)
    wait_until(lambda: len(cluster.pods(name)) == 1, "the old pod is gone")


@pytest.fixture
def deploy(cluster, git, argocd):
    """Return a function that has Argo CD deploy an application from a repository of its own."""

    def deploy(name, **spec):
        git.commit(name, {"app/all.yaml": web_application(name, f"acme/{name}:1.0.0")})
        application = build_application(name, git.url(name), "app")
        application["spec"] |= spec
        cluster.apply([application])
        wait_until_settled(argocd, name)

    return deploy


def test_the_status_that_a_stopped_controller_left_behind_proves_nothing(cluster, git, argocd, deploy):
    deploy("shop")
    with argocd.stopped_controller():
        assert compare(read(cluster), "shop") == SAME
        later = read(cluster, minutes_later=61)
        assert compare(later, "shop") == "Argo CD's status is over an hour old"
        assert "Not compared: Argo CD's status is over an hour old" in show(later)
        site = SiteApplication("shop", "argocd", "shop", to_https(git.url("shop")), "app")
        assert "was synced, but" in next(check_application(site, later, [])).text

        set_image(cluster, "shop")
        assert argocd.applications()["shop"]["status"]["sync"]["status"] == "Synced"
        assert compare(read(cluster), "shop") == "it runs an image that its controller hasn't seen yet"

    argocd.wait_for("shop", lambda status: status["sync"]["status"] == "OutOfSync", "differs")
    facts = read(cluster)
    assert compare(facts, "shop") == "differs"
    assert "Argo CD reports a difference here. Its own diff shows what changed. shop" in show(facts)


def test_a_comparison_that_failed_is_shown(cluster, git, argocd, deploy):
    deploy("wiki")
    git.commit("wiki", {"app/kustomization.yaml": {"resources": ["gone.yaml"]}})
    argocd.refresh("wiki")
    argocd.wait_for("wiki", lambda status: status["conditions"][0]["type"] == "ComparisonError", "can't be compared")
    facts = read(cluster)
    assert compare(facts, "wiki") == "Argo CD hasn't been able to compare it"
    assert "Not compared: Argo CD hasn't been able to compare it wiki" in show(facts)


def test_ignored_fields_and_skipped_applications_were_not_compared(cluster, argocd, deploy):
    deploy("blog", ignoreDifferences=[{"group": "apps", "kind": "Deployment", "jsonPointers": ["/spec/template"]}])
    set_image(cluster, "blog")
    wait_until_settled(argocd, "blog", "9.9.9")
    assert compare(read(cluster), "blog") == "Argo CD is told to ignore its images"

    annotations = {"argocd.argoproj.io/skip-reconcile": "true"}
    cluster.server.patch(f"{API}/applications/blog", {"metadata": {"annotations": annotations}})
    assert compare(read(cluster), "blog") == "an annotation tells Argo CD to skip it"


def test_the_applications_of_a_failing_set_are_not_as_in_git(cluster, git, argocd):
    files = {"notes/all.yaml": web_application("notes", "acme/notes:1.0.0"), "list/notes.yaml": {"name": "notes"}}
    git.commit("fleet", files)
    template = build_application("{{name}}", git.url("fleet"), "{{name}}")
    generator = {"git": {"repoURL": git.url("fleet"), "revision": "main", "files": [{"path": "list/*.yaml"}]}}
    spec = {"generators": [generator], "template": {"metadata": template["metadata"], "spec": template["spec"]}}
    cluster.apply([thing("argoproj.io/v1alpha1", "ApplicationSet", "argocd/fleet", spec)])
    wait_until_settled(argocd, "notes")
    assert compare(read(cluster), "notes") == SAME

    git.commit("fleet", {"list/notes.yaml": "name: [notes"})
    argocd.refresh_set("fleet")
    cluster.server.kubectl(
        "wait", "-nargocd", "applicationset/fleet", "--for=condition=ErrorOccurred", "--timeout=100s"
    )
    assert argocd.applications()["notes"]["status"]["sync"]["status"] == "Synced"
    facts = read(cluster)
    assert compare(facts, "notes") == "its ApplicationSet has an error"
    assert "ApplicationSets with an error fleet" in show(facts)
