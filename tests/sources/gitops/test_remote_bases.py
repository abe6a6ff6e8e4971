"""What patches and `images` tell about a remote base that isn't read."""

import json
import subprocess
from datetime import UTC, datetime

import pytest
import yaml

from kubefolio.collect.read import read_live
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.model.applications import applications
from kubefolio.model.reach.suggestions import suggest_option
from kubefolio.model.zones import locate
from kubefolio.rendering.pages.exposure import name_door
from kubefolio.sources.gitops.files.settings import GitopsSettings
from tests.model.dependencies.worlds import edges
from tests.real.servers.programs import find_kubectl
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import application, in_folder, of_chart
from tests.sources.gitops.test_versions import WEB, read_web

BASE = "https://git.example.org/maker/docker-web/k8s?ref=main"
DIGEST = "sha256:" + "a" * 64
CLAIM = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}}
SMALLER = CLAIM | {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}
INGRESS = {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": {"name": "web"}}
WITH_CLASS = INGRESS | {"spec": {"ingressClassName": "nginx"}}
WITH_HOST = INGRESS | {"spec": {"rules": [{"host": "old.example.org"}]}}
NEW_HOST = {"op": "replace", "path": "/spec/rules/0/host", "value": "new.example.org"}


def patch(body, **target):
    return {"patch": json.dumps(body)} | ({"target": target} if target else {})


def overlay(**spec):
    kustomization = yaml.safe_dump({"resources": [BASE]} | spec)
    return {"web.yaml": application("web", in_folder("web")), "web/kustomization.yaml": kustomization}


def test_a_patched_claim_has_the_patchs_size_and_an_unknown_class(world):
    (web,) = world(overlay(patches=[patch(SMALLER)], namePrefix="a-", namespace="shop")).declared
    (claim,) = web.claims
    assert (claim.namespace, claim.name, claim.requested_bytes, claim.storage_class) == ("shop", "a-data", 2**30, "?")


@pytest.mark.parametrize(
    "spec",
    [
        {"patches": [patch(SMALLER, kind="PersistentVolumeClaim", name="data")]},
        {"patches": [patch(CLAIM | {"$patch": "delete"})]},
        {"patches": [patch(SMALLER)], "resources": []},
        {"patches": [patch(SMALLER)], "helmCharts": [{"name": "web", "repo": "https://charts.example.org"}]},
        {"patches": [patch(SMALLER)], "replacements": [{"sourceValue": "2Gi"}]},
    ],
)
def test_other_patches_give_no_claim(world, spec):
    assert not world(overlay(**spec)).declared[0].claims


def test_a_patch_for_a_claim_in_git_adds_no_second_one(world):
    files = overlay(patches=[patch(SMALLER)], resources=[BASE, "claim.yaml"]) | {"web/claim.yaml": json.dumps(CLAIM)}
    assert [claim.storage_class for claim in world(files).declared[0].claims] == [""]


@pytest.mark.parametrize(
    ("patches", "hosts"),
    [
        ([patch(WITH_HOST)], [("old.example.org",)]),
        ([patch(WITH_CLASS), patch([NEW_HOST], kind="Ingress")], [("new.example.org",)]),
        ([patch(WITH_CLASS)], []),
        ([patch([NEW_HOST], kind="Ingress", name="web")], []),
        ([patch(WITH_HOST), patch([NEW_HOST, {"op": "remove", "path": "/spec/tls"}], kind="Ingress")], []),
    ],
)
def test_a_patched_ingress_counts_if_it_must_exist_and_its_host_is_known(world, patches, hosts):
    facts = world(overlay(patches=patches))
    assert [route.hosts for route in facts.declared[0].routes] == hosts
    assert "broken" not in {problem.kind_of_problem for problem in facts.problems}


@pytest.mark.parametrize(
    ("names", "version"),
    [(["acme/watcher", "acme/web"], "2.0.0"), (["acme/watcher", "acme/web-exporter"], "")],
)
def test_of_several_images_the_applications_namesake_gives_the_version(tmp_path, names, version):
    images = [{"name": name, "newTag": f"{number}.0.0"} for number, name in enumerate(names, 1)]
    assert read_web(write(tmp_path, overlay(images=images))).version == version


def run_kustomize(folder):
    return subprocess.run([find_kubectl(), "kustomize", folder], capture_output=True, text=True, check=False)


@pytest.mark.real
@pytest.mark.parametrize(("target", "fails"), [({}, True), ({"kind": "PersistentVolumeClaim", "name": "data"}, False)])
def test_kustomize_only_needs_the_object_of_a_patch_without_a_target(tmp_path, target, fails):
    write(tmp_path, overlay(resources=["web.yaml"], patches=[patch(SMALLER, **target)]) | {"web/web.yaml": WEB})
    assert ("no matches for Id" in run_kustomize(tmp_path / "web").stderr) == fails


@pytest.mark.real
@pytest.mark.parametrize(("tag", "version"), [({}, ""), ({"newTag": "2.0.0"}, "2.0.0")])
def test_a_digest_replaces_the_manifests_tag_as_in_kustomize(tmp_path, tag, version):
    images = [{"name": "acme/web", "digest": DIGEST} | tag]
    web = read_web(write(tmp_path, overlay(resources=["web.yaml"], images=images) | {"web/web.yaml": WEB}))
    (container,) = yaml.safe_load(run_kustomize(tmp_path / "web").stdout)["spec"]["template"]["spec"]["containers"]
    assert (list(web.images), web.version) == ([container["image"]], version)


BY_FIELD = INGRESS | {"spec": {"ingressClassName": "traefik"}}
BY_ANNOTATION = INGRESS | {"metadata": {"name": "web", "annotations": {"kubernetes.io/ingress.class": "traefik"}}}


@pytest.mark.parametrize(
    ("change", "door", "entry", "uses"),
    [
        (SMALLER, "Ingress", "old.example.org", set()),
        (BY_FIELD, "Ingress traefik", "class/traefik", {"traefik"}),
        (BY_ANNOTATION, "Ingress traefik", "class/traefik", {"traefik"}),
    ],
)
def test_what_is_patched_has_no_default_class_since_the_base_may_set_another(tmp_path, change, door, entry, uses):
    defaults = {f"{name}.yaml": application(name, of_chart(name)) for name in ("traefik", "longhorn")}
    write(tmp_path, overlay(patches=[patch(WITH_HOST), patch(change)]) | defaults)
    sources = SourcesSettings(gitops=GitopsSettings(url=str(tmp_path)))
    facts = read_live(Settings(sources=sources), datetime(2026, 11, 20, tzinfo=UTC))
    (web,) = (each for each in applications(facts) if each.name == "web")
    assert [name_door(way, web) for way in web.ways] == [door]
    assert entry in suggest_option(locate(facts), web.ways)
    assert {used for _, used, _ in edges(facts)} == uses


@pytest.mark.parametrize(
    ("inner", "names"),
    [({}, ["data"]), ({"namePrefix": "a-"}, []), ({"nameSuffix": "-a", "patches": [patch(SMALLER)]}, ["data-a"])],
)
def test_a_patch_does_not_tell_the_name_of_a_claim_that_was_renamed_before(world, inner, names):
    files = overlay(resources=["../inner"], patches=[patch(SMALLER)])
    files["inner/kustomization.yaml"] = yaml.safe_dump({"resources": [BASE]} | inner)
    assert [claim.name for claim in world(files).declared[0].claims] == names
