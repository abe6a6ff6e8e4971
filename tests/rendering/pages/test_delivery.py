"""The GitOps page: differences from Git with their cause, and sync waves."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import msgspec
import pytest

from benchmarks.facts import read_objects
from kubefolio.collect.read import read_example
from kubefolio.collect.recording.history import read_example_history
from kubefolio.facts.base import Missing, Partial, Reading
from kubefolio.facts.delivery import ManagedObject
from kubefolio.facts.factset import FactSet
from kubefolio.facts.workloads import ObjectChange
from kubefolio.measures import measure_all
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.delivery.view import build_pages
from kubefolio.rendering.pages.layout import render_page
from tests.model.manifests import deployment, thing
from tests.model.running import argo_application, workload
from tests.privacy import public
from tests.rendering.pages.rendered import pages, seen
from tests.scenarios import SITE, without
from tests.scenarios.objects import U, found

EXAMPLE = read_example()
GITOPS = ("repository", "declared_applications", "declared_application_sets", "history", "documents", "delivery_steps")


def show(facts: FactSet, site: PageOptions = SITE) -> str:
    world = PageData(facts, site)
    page = render_page(build_pages(world)[0], world).content
    return " ".join(seen(page.replace("</", " </")).text.split())


def with_(field: str, name: str, **changes: Any) -> FactSet:  # any field
    """Return the example's facts with one object changed."""
    items = (
        msgspec.structs.replace(one, **changes) if one.name == name else one for one in getattr(EXAMPLE, field).known
    )
    return msgspec.structs.replace(EXAMPLE, **{field: found(*items)})


def test_difference_has_both_versions_and_its_likely_cause() -> None:
    text = show(EXAMPLE)
    assert "32 of 33 applications match Git" in text
    assert "Git says 10.11.11 The cluster runs 10.11.10 Probably changed by hand." in text


def test_differences_without_a_version_are_a_list_after_the_others() -> None:
    text = show(with_("argocd_applications", "loki", sync=U("OutOfSync")))
    assert text.index("jellyfin differs") < text.index("Its own diff shows what changed. loki")


def test_manual_change_after_a_deployment_names_the_tool() -> None:
    jellyfin = next(one for one in EXAMPLE.argocd_applications.known if one.name == "jellyfin")
    assert jellyfin.deployed_at
    edit = ObjectChange(U("kubectl-edit"), jellyfin.deployed_at + timedelta(days=1))
    assert "Changed by hand. kubectl-edit changed it on 11 Nov" in show(
        with_("deployments", "jellyfin", last_change=edit)
    )


def test_sync_waves_of_generated_applications_are_not_enforced() -> None:
    assert "Argo CD doesn't enforce this order." in show(EXAMPLE)
    rolling = (msgspec.structs.replace(one, rolling_sync=True) for one in EXAMPLE.application_sets.known)
    text = show(msgspec.structs.replace(EXAMPLE, application_sets=found(*rolling)))
    assert "Progressive syncs are on" in text
    assert "doesn't enforce" not in text


def test_child_applications_are_created_in_order() -> None:
    own = [msgspec.structs.replace(one, owner=U("")) for one in EXAMPLE.argocd_applications.known]
    facts = msgspec.structs.replace(EXAMPLE, argocd_applications=found(*own), application_sets=found())
    assert "none syncs these together." in show(facts)
    children = tuple(ManagedObject(U("argoproj.io"), U("Application"), one.namespace, one.name) for one in own)
    root = msgspec.structs.replace(own[0], name=U("all"), objects=children, images=())
    facts = msgspec.structs.replace(facts, argocd_applications=found(root, *own))
    assert "Argo CD creates them in this order." in show(facts)


def test_cluster_without_argo_cd_and_flux_says_how_its_applications_were_installed() -> None:
    kinds = (
        "argocd_applications",
        "application_sets",
        "projects",
        "flux_kustomizations",
        "flux_helm_releases",
        *GITOPS,
    )
    text = show(without(EXAMPLE, *kinds, cause="absent"))
    assert "Nothing here is deployed from Git" in text
    assert "Not managed by Git" not in text
    assert "Declared sync order" not in text
    assert "If everything is down" not in show(without(EXAMPLE, *kinds, cause="absent"), PageOptions("private"))


def test_without_a_cluster_nothing_is_compared() -> None:
    text = show(msgspec.structs.replace(FactSet(), **{name: getattr(EXAMPLE, name) for name in GITOPS}))
    assert "Git declares 32 applications" in text
    assert "of 32 are." in text
    assert "No cluster is connected to compare it with." in text
    assert "Recent changes" in text


def test_without_the_repository_the_controllers_status_is_used() -> None:
    assert "According to Argo CD." in show(without(EXAMPLE, *GITOPS))


def test_node_addresses_are_private() -> None:
    assert "192.168.20.11" in show(EXAMPLE, PageOptions("private"))
    assert "192.168.20.11" not in show(EXAMPLE)


def test_page_lists_unread_resources() -> None:
    shown = {name: seen(pages(name)["delivery/index.md"]).text for name in ("missing", "forbidden", "empty")}
    assert [name for name, text in shown.items() if "Not read" in text] == ["missing", "forbidden"]


def test_equal_versions_do_not_replace_a_stale_comparison():
    stale = with_(
        "argocd_applications", "vaultwarden", compared_at=SITE.now - timedelta(days=30), last_sync="succeeded"
    )
    assert "Not compared: Argo CD's status is over an hour old vaultwarden" in show(stale)
    assert "1 more wasn't compared" in show(stale)


@pytest.mark.parametrize(
    ("namespace", "ready", "is_down"), [("argocd", 0, True), ("argocd", 1, False), ("old", 0, False)]
)
def test_a_controller_without_a_ready_pod_compares_nothing(namespace, ready, is_down):
    labels = {"app.kubernetes.io/name": "argocd-application-controller"}
    controller = workload("StatefulSet", "controller", ready=ready, labels=labels)
    controller["metadata"]["namespace"] = namespace
    private = read_objects([argo_application(), workload(), controller])
    for facts in (private, public(private)):
        assert ("application controller isn't running" in show(facts)) == is_down
        assert ("Nothing was compared with Git" in show(facts)) == is_down


@pytest.mark.slow
def test_a_hidden_application_is_not_listed_as_stale():
    stale = with_("argocd_applications", "vaultwarden", compared_at=SITE.now - timedelta(days=30))
    assert "Not compared" not in show(public(stale, names=Choice(hide=("vaultwarden",))))


def test_a_charts_version_is_not_taken_for_that_of_the_software() -> None:
    sources = [{"chart": "shop", "targetRevision": "41.3.0"}, {"ref": "values"}]
    history = [{"revisions": ["41.3.0", "ab" * 20], "deployedAt": "2026-09-20T10:00:00Z"}]
    spec = {"sources": sources, "destination": {"name": "in-cluster", "namespace": "shop"}}
    shop = thing("argoproj.io/v1alpha1", "Application", "argocd/shop", spec, status={"history": history})
    assert "chart 41.3.0" in show(read_objects([shop]))


def test_a_part_of_the_workloads_does_not_show_that_git_manages_all() -> None:
    facts = read_objects([argo_application(), deployment("shop/shop")])
    assert "Git manages all workloads" in show(facts)
    partial = Partial(Missing("only some namespaces may be read", "forbidden"), (U("shop"),))
    origin = msgspec.structs.replace(facts.deployments.origin, partial=partial)
    text = show(msgspec.structs.replace(facts, deployments=Reading(facts.deployments.value, origin)))
    assert "None was found, but there may be more workloads: only some namespaces may be read." in text


def test_what_was_applied_by_hand_is_named_even_if_it_is_much() -> None:
    by_hand = [deployment(f"lab/trial-{number}") for number in range(35)]
    text = show(read_objects([argo_application(), deployment("shop/shop"), *by_hand]))
    assert text.count("namespace lab") == len(by_hand)


def test_an_upgrade_with_an_outage_is_told_apart_from_the_deployments() -> None:
    facts = read_example()
    past = read_example_history()
    world = PageData(facts, PageOptions("private", past=past), taken=measure_all(facts, past=past))
    text = seen(render_page(build_pages(world)[0], world).content).text
    assert "1 with an outage" in text
    assert "These metrics only count what Argo CD or Flux deployed" in text
    assert "These metrics only count" not in show(facts, PageOptions("private"))
