"""What the owner's corrections make of an application's verdicts."""

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.corrections import Correction, Split
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.model.applications import applications
from tests.model.manifests import deployment, thing
from tests.model.upstream import synced
from tests.privacy import public
from tests.scenarios.objects import found

MERGE = (Correction(("shop", "shop"), merged=(("shop", "cache"),)),)


def unit(name, health="Healthy", sync="Synced"):
    application, workload = synced(name, [deployment(f"shop/{name}")])
    application["status"] |= {"health": {"status": health}, "sync": {"status": sync}}
    return [application, workload]


@pytest.mark.parametrize(
    ("own", "merged", "expected"),
    [
        (("Healthy", "Synced"), ("Healthy", "Synced"), ("Healthy", "Synced")),
        (("Healthy", "Synced"), ("Degraded", "OutOfSync"), ("Degraded", "OutOfSync")),
        (("Degraded", "OutOfSync"), ("Progressing", "Unknown"), ("Degraded", "OutOfSync")),
        (("Progressing", "Synced"), ("Healthy", "Unknown"), ("Progressing", "Unknown")),
        (("Healthy", "Synced"), ("Suspended", "Synced"), ("Healthy", "Synced")),
    ],
)
def test_a_merged_application_is_as_bad_as_its_worst_part(own, merged, expected):
    (whole,) = applications(replace(read_objects(unit("shop", *own) + unit("cache", *merged)), corrections=MERGE))
    assert (whole.health, whole.sync) == expected
    assert whole.former_names == ("cache",)


def test_a_new_name_can_tell_the_software():
    (renamed,) = applications(
        replace(read_objects(unit("shop")), corrections=(Correction(("shop", "shop"), name="immich"),))
    )
    assert (renamed.software.id, renamed.former_names) == ("immich", ("shop",))


def test_a_split_takes_claims_of_that_name_and_leaves_no_empty_application():
    objects = [deployment("shop/shop-till"), deployment("shop/shop-ledger")]
    objects.append(thing("v1", "PersistentVolumeClaim", "shop/old-ledger"))
    facts = replace(read_objects(synced("shop", objects)), splits=(Split("shop", ("till", "ledger")),))
    parts = {one.name: (len(one.claims), len(one.gitops.objects), one.key[0]) for one in applications(facts)}
    assert parts == {"ledger": (1, 2, "Argo CD"), "till": (0, 1, "Argo CD")}


@pytest.mark.parametrize("is_rendered", [True, False])
def test_one_chart_that_was_not_rendered_may_add_more_to_the_whole(is_rendered):
    usual = {"namespace": "shop", "engine": "argocd", "kind": "Application"}
    shop = DeclaredApplication(name="shop", is_rendered=True, **usual)
    declared = found(shop, replace(shop, name="cache", is_rendered=is_rendered))
    (whole,) = applications(FactSet(declared_applications=declared, corrections=MERGE))
    assert whole.may_have_more is not is_rendered


def test_the_public_edition_keeps_a_split_of_names_that_have_aliases():
    objects = synced("shop", [deployment("shop/shop-till"), deployment("shop/shop-ledger")])
    facts = public(replace(read_objects(objects), splits=(Split("shop", ("ledger",)),)))
    assert [len(one.workloads) for one in applications(facts)] == [1, 1]
