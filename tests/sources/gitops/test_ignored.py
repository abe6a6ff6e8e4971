"""What Flux or Argo CD is told to ignore is no application, but it's no mistake to name it."""

import json
from datetime import UTC, datetime, timedelta

import pytest
from msgspec.structs import replace

from kubefolio.collect.recording.states import take_state
from kubefolio.facts.factset import FactSet
from kubefolio.facts.past.history import History, add_state, skim
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.model.applications import applications
from kubefolio.privacy.decisions import Choice
from tests.engines.sites import SmallSite
from tests.privacy import public
from tests.scenarios.objects import found
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import DEPLOYMENT, URL, application, in_folder, kustomization

BOTH = ["pantry", "wiki"]
SKIPPED = 'name: pantry, annotations: {argocd.argoproj.io/hook: "%s"}}\nspec'


def program(name, image=""):
    return DEPLOYMENT.replace("web", name).replace("nginx", image or f"acme/{name}")


def flux(path="./apps", **spec):
    source = {
        "apiVersion": "source.toolkit.fluxcd.io/v1",
        "kind": "GitRepository",
        "metadata": {"name": "flux-system", "namespace": "flux-system"},
        "spec": {"url": URL, **spec},
    }
    return {
        "clusters/home/source.yaml": json.dumps(source),
        "clusters/home/apps.yaml": kustomization("apps", path),
        "apps/pantry/all.yaml": program("pantry"),
        "apps/wiki/all.yaml": program("wiki"),
    }


def as_facts(git):
    declared = found(*git.declared, source="gitops")
    return FactSet(declared_applications=declared, repository=found(git.repository, source="gitops"))


def names(git):
    return [each.name for each in applications(as_facts(git))]


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        (flux(ignore="/apps/pantry/"), ["wiki"]),
        (flux(ignore="/*\n!/clusters\n!/apps/wiki/"), ["wiki"]),
        (flux(ignore="/pantry/"), BOTH),
        (flux(ignore="/*\n!/clusters\n!/${FOLDER}"), BOTH),
        (flux(sparseCheckout=["clusters", "${FOLDER}"]), BOTH),
        (flux(sparseCheckout=["clusters", "./apps/wiki"]), ["wiki"]),
        (flux() | {"apps/.sourceignore": "/pantry"}, ["wiki"]),
        (flux() | {"clusters/.sourceignore": "pantry"}, BOTH),
        (flux() | {".sourceignore": "pantry", "apps/pantry/.sourceignore": "!all.yaml"}, BOTH),
        (flux(ignore="!pantry") | {".sourceignore": "pantry"}, BOTH),
        (flux(ignore="pantry") | {"apps/kustomization.yaml": "resources: [pantry/all.yaml, wiki/all.yaml]"}, ["wiki"]),
        (flux(ignore="kustomization.yaml") | {"apps/kustomization.yaml": "resources: [wiki/all.yaml]"}, BOTH),
        (flux() | {"apps/.github/all.yaml": program("runner")}, BOTH),
        (flux(ignore="*.md") | {"apps/.github/runner/all.yaml": program("runner")}, ["pantry", "runner", "wiki"]),
    ],
)
def test_flux_only_applies_what_is_in_the_artifact(world, files, expected):
    git = world(files)
    assert names(git) == expected
    assert git.repository.unread == ()
    assert all(folder.is_excluded for folder in git.repository.undeployed)


@pytest.mark.parametrize(
    ("directory", "hook", "expected"),
    [
        ("", "Skip", ["wiki"]),
        ("", "Skip,PreSync", BOTH),
        (", exclude: '{pantry/*,*.jsonnet}'", "Sync", ["wiki"]),
        (", include: 'wiki/*'", "Sync", ["wiki"]),
    ],
)
def test_argo_cd_leaves_out_what_it_skips(world, directory, hook, expected):
    files = {
        "argo/apps.yaml": application("apps", in_folder("apps", f", directory: {{recurse: true{directory}}}")),
        "apps/pantry/all.yaml": program("pantry").replace("name: pantry}\nspec", SKIPPED % hook),
        "apps/wiki/all.yaml": program("wiki"),
    }
    if directory:
        files["apps/main.jsonnet"] = "[]"
    git = world(files)
    assert {image for each in git.declared for image in each.images} == {f"acme/{name}:1.25" for name in expected}
    assert git.repository.unread == ()


@pytest.mark.parametrize(("is_of_earlier_release", "expected"), [(True, []), (False, ["removed"])])
def test_the_history_only_has_a_removal_if_the_owner_began_to_ignore_it(world, is_of_earlier_release, expected):
    start = datetime(2026, 1, 5, 12, tzinfo=UTC)
    first = replace(take_state(as_facts(world(flux()))), at=start)
    lines = [replace(first, counting=None) if is_of_earlier_release else first]
    facts = as_facts(world(flux(ignore="pantry")))
    for minutes in (0, 10):  # the history only keeps the last state of an hour
        last = skim(lines)[-1]
        state = replace(take_state(facts, last=last), at=start + timedelta(days=1, minutes=minutes))
        lines = add_state(lines, last, state)
    assert [change.kind for change in History(skim(lines)).changes] == expected


@pytest.mark.parametrize("hidden", ["pantry", "mealie"])
def test_what_was_hidden_stays_out_of_public_facts(world, hidden):
    git = world(flux(ignore="pantry") | {"apps/pantry/all.yaml": program("pantry", "acme/mealie")})
    assert [each.name for each in git.repository.ignored] == ["pantry"]
    assert b"pantry" not in encode_snapshot(public(as_facts(git), names=Choice(others="publish", hide=(hidden,))))


def test_what_would_run_discreet_software_stays_out_of_public_facts(world):
    git = world(flux(ignore="pantry") | {"apps/pantry/all.yaml": program("pantry", "linuxserver/qbittorrent")})
    assert b"pantry" not in encode_snapshot(public(as_facts(git), names=Choice(others="publish")))


@pytest.mark.slow
def test_links_notes_options_and_addresses_of_an_ignored_application_keep_working(tmp_path):
    more = {f"apps/{name}/all.yaml": program(name) for name in ("cellar", "attic")}
    write(tmp_path / "infra", flux(ignore="pantry\ncellar\nattic") | more)
    site = SmallSite(tmp_path / "folio")
    site.configure(
        sources={"gitops": "../infra"},
        only=["applications"],
        applications={"rename": {"attic": "loft"}},
        dependencies={"add": {"wiki": ["pantry", "cellar"]}},
    )
    site.write("public.yml", json.dumps({"names": {"publish": ["pantry", "wiki"], "hide": ["cellar"]}}))
    site.write("docs/index.md", "# Home\n\n[Food](app:pantry), [wine](app:cellar), [boxes](app:loft)\n")
    site.write("docs/apps/pantry.md", "Restock it on Sundays.\n")
    site.succeed("build", "--strict")
    assert "Food, wine, boxes" in site.read("site/index.html")
    assert "pantry" not in site.read("site/applications/index.html")
    assert all("url=../" in site.read(f"site/applications/{name}/index.html") for name in ("pantry", "loft"))
    assert not (site.folder / "site/applications/cellar").exists()
