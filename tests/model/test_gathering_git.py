"""Which application gets a claim or a route that Git declares, and where its objects come from."""

import pytest
from msgspec.structs import replace

from kubefolio.facts.base import NotReadError
from kubefolio.facts.factset import FactSet
from kubefolio.facts.repository import DeclaredApplication, Repository, Unread
from kubefolio.model.applications import applications
from kubefolio.model.declared import PARTLY_READ
from kubefolio.model.grouping.lineage import list_lineage, list_places
from tests.scenarios.objects import claim, found

HIDDEN = "hidden-bcdfghj"


def declared(name, **fields):
    usual = {"namespace": "media", "engine": "argocd", "kind": "Application", "is_rendered": True, "main_images": ()}
    return DeclaredApplication(name=name, **usual | fields)


def in_git(*declarations):
    return FactSet(declared_applications=found(*declarations, source="gitops"))


@pytest.mark.parametrize(
    ("fields", "mounted", "holders"),
    [
        ({}, "films", ["player"]),
        ({}, "other", ["disks"]),
        ({"is_rendered": False}, "films", ["disks", "player"]),
        ({"main_images": ("acme/disks:1",)}, "films", ["player"]),
        ({"mounts": ("films",)}, "films", ["disks", "player"]),
        ({"former_names": (HIDDEN,)}, "films", ["disks"]),
        ({"runs_in": HIDDEN}, "films", ["disks"]),
        ({"former_names": (HIDDEN,), "listed": False}, "films", []),
        ({"former_names": (HIDDEN,), "role": "app-of-apps"}, "films", ["player"]),
    ],
    ids=str,
)
def test_a_claim_goes_to_whoever_may_mount_it_unless_a_hidden_application_declares_it(fields, mounted, holders):
    disks = declared("disks", claims=(claim("media", "films"),), **fields)
    listed = applications(in_git(disks, declared("player", mounts=(mounted,))))
    assert [one.name for one in listed if "films" in [held.name for held in one.claims]] == holders


@pytest.mark.parametrize(("role", "bonds"), [("app", ("unit",)), ("manifests", ())])
def test_only_a_whole_unit_is_one_application_for_being_a_unit(role, bonds):
    assert applications(in_git(declared("wiki", role=role, listed=True)))[0].bonds == bonds


def test_no_application_is_only_said_of_a_repository_that_was_read_whole():
    whole = Repository("infra", "", "", None, 1, 1)
    assert applications(replace(in_git(), repository=found(whole))) == ()
    partly = found(replace(whole, unread=(Unread("tool", ("charts",)),)))
    assert len(applications(replace(in_git(declared("wiki")), repository=partly))) == 1
    with pytest.raises(NotReadError) as raised:
        applications(replace(in_git(), repository=partly))
    assert raised.value.missing == PARTLY_READ


def test_a_part_descends_from_its_unit_where_that_is_and_from_other_names_where_it_runs():
    unit = declared("apps", namespace="argocd", listed=False)
    part = declared("wiki", runs_in="web", parent="Application/apps", former_names=("apps", "notes"))
    facts = in_git(unit, part)
    assert list(list_places(facts)) == [("web", "wiki")]
    assert {heir for heir, _ in list_lineage(facts)} == {("web", "wiki")}
    assert [origin for _, origin in list_lineage(facts)] == [("argocd", "apps"), ("media", "notes"), ("web", "notes")]
