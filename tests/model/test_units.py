"""Which of a cluster's units are several applications, and what each part gets of its unit."""

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.model.applications import applications
from tests.model.manifests import deployment, labels, service, thing
from tests.model.running import owned_by
from tests.model.upstream import synced
from tests.scenarios import without
from tests.scenarios.objects import found

JELLYFIN = deployment("media/jellyfin", "jellyfin/jellyfin:10.11.0")
SONARR = deployment("media/sonarr", "linuxserver/sonarr:4.0.1")
WHOLE = {"apps": ["jellyfin", "sonarr"]}
DIVIDED = {"jellyfin": ["jellyfin"], "sonarr": ["sonarr"]}


def unit(*objects, name="apps", **spec):
    application, *_ = synced(name, objects)
    application["spec"] |= spec
    return [application, *objects]


def step(*objects, name="apps"):
    application, *_ = synced(name, objects)
    ids = ["{namespace}_{name}_{group}_{kind}".format(**child) for child in application["status"]["resources"]]
    status = {"inventory": {"entries": [{"id": each} for each in ids]}}
    return [thing("kustomize.toolkit.fluxcd.io/v1", "Kustomization", f"flux/{name}", status=status), *objects]


def charts(*names):
    return [{"chart": name, "targetRevision": "1.0.0"} for name in names]


def claim(place):
    return thing("v1", "PersistentVolumeClaim", place)


def list_members(facts):
    return {one.name: sorted(each.name for each in (*one.workloads, *one.claims)) for one in applications(facts)}


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        (unit(JELLYFIN, SONARR), DIVIDED),
        (unit(JELLYFIN, SONARR, sources=charts("bundle")), WHOLE),
        (unit(JELLYFIN, SONARR, sources=charts("jellyfin", "sonarr")), DIVIDED),
        (unit(JELLYFIN), {"apps": ["jellyfin"]}),
        (step(JELLYFIN), {"jellyfin": ["jellyfin"]}),
        (step(JELLYFIN, name="films"), {"films": ["jellyfin"]}),
        (
            step(deployment("flux/source", labels=labels(part_of="flux")), JELLYFIN),
            {"apps": ["source"], "jellyfin": ["jellyfin"]},
        ),
        (unit(JELLYFIN, SONARR, claim("media/sonarr-data")), DIVIDED | {"sonarr": ["sonarr", "sonarr-data"]}),
        (unit(JELLYFIN, SONARR, claim("media/films")), DIVIDED),
        (step(JELLYFIN, claim("media/films")), {"jellyfin": ["jellyfin"]}),
        (step(deployment("wiki/wiki"), claim("wiki/pages")), {"wiki": ["pages", "wiki"]}),
    ],
)
def test_a_collection_is_divided_unless_it_is_one_chart_or_one_program_of_argo_cd(objects, expected):
    assert list_members(read_objects(objects)) == expected


def test_a_unit_stays_whole_if_only_its_controller_knows_how_it_is():
    elsewhere = read_objects(unit(JELLYFIN, SONARR, destination={"name": "edge"})[:1])
    unread = without(read_objects(unit(JELLYFIN, SONARR)), "deployments")
    assert list_members(elsewhere) == list_members(unread) == {"apps": []}
    assert list(list_members(without(read_objects(step(JELLYFIN, SONARR)), "deployments"))) == list(DIVIDED)


@pytest.mark.parametrize(
    ("in_git", "expected"),
    [
        ({"listed": True, "images": ("jellyfin/jellyfin:10.11.0",)}, WHOLE),
        ({"listed": True}, DIVIDED),
        ({"listed": False, "images": ("jellyfin/jellyfin:10.11.0",)}, DIVIDED),
    ],
)
def test_a_unit_stays_whole_if_git_shows_its_contents_as_one_application(in_git, expected):
    declared = DeclaredApplication(name="apps", namespace="media", engine="argocd", kind="Application", **in_git)
    facts = replace(read_objects(unit(JELLYFIN, SONARR)), declared_applications=found(declared))
    assert list_members(facts) == expected


@pytest.mark.parametrize(
    ("states", "expected"),
    [(["Synced", "OutOfSync"], ["Synced", "OutOfSync"]), (["", "OutOfSync"], ["Unknown", "OutOfSync"])],
)
def test_a_part_has_only_its_own_chart_and_differences(states, expected):
    application, *objects = unit(JELLYFIN, SONARR, sources=charts("jellyfin", "sonarr"))
    application["status"]["sync"]["status"] = "OutOfSync"
    for resource, state in zip(application["status"]["resources"], states, strict=True):
        resource["status"] = state
    parts = applications(read_objects([application, *objects]))
    assert [part.sync for part in parts] == expected
    assert [[chart.name for chart in part.charts] for part in parts] == [["jellyfin"], ["sonarr"]]
    assert [part.former_names for part in parts] == [("apps",), ("apps",)]


def test_what_an_operator_makes_follows_its_owner_though_it_has_the_marks_of_the_unit():
    marks = {"kustomize.toolkit.fluxcd.io/name": "apps", "kustomize.toolkit.fluxcd.io/namespace": "flux"}
    made = deployment("media/helper", labels=marks, ownerReferences=owned_by("Deployment/sonarr"))
    assert list_members(read_objects([*step(JELLYFIN, SONARR), made])) == DIVIDED | {"sonarr": ["helper", "sonarr"]}


def test_an_app_of_apps_is_an_application_only_for_what_it_runs_itself():
    child, _ = unit(JELLYFIN, name="jellyfin")
    assert list_members(read_objects([*unit(child, name="root"), JELLYFIN])) == {"jellyfin": ["jellyfin"]}
    assert list_members(read_objects([*unit(child, SONARR, name="root"), JELLYFIN])) == DIVIDED


@pytest.mark.parametrize(("to", "owner"), [("jellyfin", "jellyfin"), ("nothing", "sonarr")])
def test_a_service_belongs_to_what_it_selects_else_to_what_applies_it(to, owner):
    objects = [*unit(JELLYFIN, name="jellyfin"), *unit(SONARR, service("media/front", to), name="sonarr")]
    assert [one.name for one in applications(read_objects(objects)) if one.services] == [owner]


def part(name, *object_names):
    usual = {"namespace": "media", "engine": "argocd", "kind": "Manifests", "role": "manifests"}
    return DeclaredApplication(name=name, parent="Application/apps", object_names=object_names, **usual)


@pytest.mark.parametrize(
    ("parts", "expected"),
    [
        ([part("films", "jellyfin", "disk")], {"films": ["disk", "jellyfin"], "sonarr": ["sonarr"]}),
        ([part("a", "jellyfin", "sonarr"), part("b", "jellyfin")], {"a": ["jellyfin", "sonarr"]}),
        ([part("a", "jellyfin", "sonarr"), part("sonarr", "sonarr")], {"a": ["jellyfin"], "sonarr": ["sonarr"]}),
    ],
)
def test_an_object_is_in_the_first_part_in_git_that_has_it_unless_another_has_its_name(parts, expected):
    facts = read_objects(unit(JELLYFIN, SONARR, claim("media/disk")))
    assert list_members(replace(facts, declared_applications=found(*parts))) == expected


@pytest.mark.parametrize("kind", ["postgresql.cnpg.io/v1 Cluster", "example.com/v1 Widget"])
def test_an_object_for_which_an_operator_runs_a_program_is_a_part_of_its_own(kind):
    version, kind = kind.split()
    made = deployment("data/ledger-0", ownerReferences=owned_by(f"{kind}/ledger"))
    members = list_members(read_objects([*unit(JELLYFIN, SONARR, thing(version, kind, "data/ledger")), made]))
    assert sorted(members.values()) == [["jellyfin"], ["ledger-0"], ["sonarr"]]
