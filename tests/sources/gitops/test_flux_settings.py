"""Flux's variables and roots, when what they depend on is deployed later, or isn't in Git."""

from itertools import permutations

import pytest

from kubefolio.sources.gitops.files.repository import Obj
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.follow.flux_variables import substituted
from kubefolio.sources.gitops.reader import read
from tests.sources.gitops.manifests import DEPLOYMENT, URL, kustomization, release

WEB = DEPLOYMENT.replace("nginx:1.25", "${IMAGE}:${TAG}")


def config_map(name, data):
    return f"{{apiVersion: v1, kind: ConfigMap, metadata: {{name: {name}, namespace: flux-system}}, data: {{{data}}}}}"


def substituting(name, holder):
    return kustomization(name, f"./{name}", f"  postBuild: {{substituteFrom: [{{kind: ConfigMap, name: {holder}}}]}}\n")


def list_images(facts):
    return {image for application in facts.declared for image in application.images}


PATCHED = {
    "base/kustomization.yaml": "resources: [settings.yaml]",
    "base/settings.yaml": config_map("settings", "IMAGE: notes, TAG: '1'"),
    "home/config/kustomization.yaml": "{resources: [../../base], patches: [{path: settings.yaml}]}",
    "home/config/settings.yaml": config_map("settings", "TAG: '2'"),
    "apps/web.yaml": WEB,
}


@pytest.mark.parametrize("order", list(permutations(range(3))))
def test_a_kustomization_sees_what_its_siblings_deploy_in_any_order(world, order):
    steps = [substituting("apps", "settings"), substituting("config", "site"), kustomization("site", "./site")]
    files = {
        "sync.yaml": "---\n".join(steps[position] for position in order),
        "site/kustomization.yaml": "namespace: flux-system\ngeneratorOptions: {disableNameSuffixHash: true}\n"
        "configMapGenerator: [{name: site, literals: [RELEASE=v2]}]",
        "config/settings.yaml": config_map("settings", "IMAGE: notes, TAG: '${RELEASE}'"),
        "apps/web.yaml": WEB,
    }
    assert list_images(world(files)) == {"notes:v2"}


@pytest.mark.parametrize("more", ["", "---\n" + kustomization("config", "./home/config")], ids=["by hand", "later"])
def test_a_patch_is_not_the_whole_config_map(world, more):
    assert list_images(world(PATCHED | {"home/sync.yaml": substituting("apps", "settings") + more})) == {"notes:2"}


def test_the_patch_of_another_cluster_does_not_count(world):
    files = {name.replace("home/config", "clusters/staging"): text for name, text in PATCHED.items()}
    assert list_images(world(files | {"clusters/prod/sync.yaml": substituting("apps", "settings")})) == {"notes:1"}


def test_a_config_map_for_another_cluster_does_not_count(world):
    remote = kustomization("edge", "./edge", "  kubeConfig: {secretRef: {name: edge}}\n")
    files = {
        "sync.yaml": f"{substituting('apps', 'settings')}---\n{remote}",
        "bootstrap/settings.yaml": config_map("settings", "IMAGE: notes, TAG: '1'"),
        "edge/settings.yaml": config_map("settings", "IMAGE: notes, TAG: '9'"),
        "apps/web.yaml": WEB,
    }
    assert list_images(world(files)) == {"notes:1"}


@pytest.mark.parametrize(("site", "is_missing"), [("home", False), ("cloud", True)])
def test_a_path_is_only_missing_once_its_variables_are_known(world, site, is_missing):
    files = {
        "flux/root.yaml": kustomization("flux-system", "./flux"),
        "flux/steps.yaml": f"{substituting('apps', 'site')}---\n{kustomization('site', './site')}",
        "site/kustomization.yaml": "namespace: flux-system\ngeneratorOptions: {disableNameSuffixHash: true}\n"
        f"configMapGenerator: [{{name: site, literals: [SITE={site}]}}]",
        "apps/web.yaml": kustomization("web", "./web/${SITE}"),
        "web/home/web.yaml": DEPLOYMENT,
    }
    assert bool(world(files).problems) == is_missing


def fill_field(field, text):
    obj = Obj({"spec": {field: text}}, "", 0)
    return substituted(obj, {"APP": "notes", "EMPTY": ""}, complete=True).spec[field]


@pytest.mark.parametrize(
    ("field", "text"),
    [
        ("hostnames", ["${APP}.${UNSET}", "${UNSET}.example.org", "${APP}-${UNSET}.example.org", "*.${UNSET}"]),
        ("hosts", ["${UNSET}", "a.${UNSET}${OTHER}", "a.${UNSET//./-}.org"]),
        ("values", ["url: https://${UNSET}/a\n", "${UNSET}/web:1", "web:${UNSET}", "${UNSET}Gi"]),
        ("storage", ["${UNSET}"]),
    ],
)
def test_an_unset_variable_stays_if_nothing_would_break_the_value(field, text):
    assert fill_field(field, text) == [each.replace("${APP}", "notes") for each in text]


@pytest.mark.parametrize(
    ("field", "text", "expected"),
    [
        ("host", "${APP}${UNSET}.example.org", "notes.example.org"),
        ("host", "${UNSET}${APP}.example.org", "notes.example.org"),
        ("host", "${APP}.${UNSET:=lan}", "notes.lan"),
        ("host", "${EMPTY}", None),
        ("enabled", "${UNSET}", None),
        ("values", "enabled: ${UNSET}\n", "enabled: \n"),
        ("values", "host: a.${UNSET}\nenabled: ${OTHER}\n", "host: a.${UNSET}\nenabled: \n"),
    ],
)
def test_an_unset_variable_is_empty_elsewhere(field, text, expected):
    assert fill_field(field, text) == expected


def instance(path):
    head = "apiVersion: fluxcd.controlplane.io/v1\nkind: FluxInstance\nmetadata: {name: flux, namespace: flux-system}\n"
    return f"{head}spec: {{sync: {{kind: GitRepository, url: '{URL}', path: '{path}'}}}}"


CLUSTERS = {"shared/instance.yaml": instance("${SYNC_PATH}"), "edge/values.yaml": "instance: {sync: {path: flux/edge}}"}
for cluster in ("home", "cloud", "edge"):
    CLUSTERS[f"flux/{cluster}/apps.yaml"] = kustomization("apps", f"./apps/{cluster}")
    CLUSTERS[f"apps/{cluster}/web.yaml"] = release(f"{cluster}-web")


def list_releases(facts):
    return {application.name for application in facts.declared if application.kind == "HelmRelease"}


def test_each_value_of_a_variable_sync_path_is_a_cluster(world):
    settings = {
        "settings/cloud.yaml": config_map("settings", "SYNC_PATH: flux/cloud"),
        "settings/home/kustomization.yaml": "configMapGenerator: [{name: settings, envs: [home.env]}]",
        "settings/home/home.env": "SYNC_PATH=flux/home\n",
    }
    facts = world(CLUSTERS | settings)
    assert list_releases(facts) == {"home-web", "cloud-web", "edge-web"}
    assert not facts.repository.unread


@pytest.mark.parametrize(("entry", "more"), [("- instance.yaml", {"home-web"}), ("# - instance.yaml", set())])
def test_an_instance_outside_of_its_folder_is_a_cluster_beside_others(world, entry, more):
    files = {"shared/instance.yaml": instance("flux/home"), "shared/kustomization.yaml": f"resources:\n{entry}\n"}
    facts = world(CLUSTERS | files)
    assert list_releases(facts) == {"edge-web"} | more
    assert set(facts.repository.shown_environments) == ({"edge", "home"} if more else set())


def test_an_instance_for_the_folder_above_a_bootstrap_is_no_cluster(world):
    files = CLUSTERS | {
        "shared/instance.yaml": instance("flux"),
        "flux/kustomization.yaml": "resources: [home/apps.yaml]",
    }
    assert list_releases(world(files)) == {"edge-web"}


def test_a_sync_path_from_outside_of_git_is_reported(world):
    unread = world(CLUSTERS).repository.unread
    assert [(part.kind, part.places) for part in unread] == [("unrendered", ("shared/instance.yaml",))]


def test_a_repository_that_includes_this_one_is_another_although_it_has_the_same_folders(repository):
    def source(name, spec):
        head = "apiVersion: source.toolkit.fluxcd.io/v1\nkind: GitRepository\n"
        return f"{head}metadata: {{name: {name}, namespace: flux-system}}\nspec: {{{spec}}}"

    files = {
        "clusters/home/public.yaml": source("flux-system", f"url: '{URL}'"),
        "clusters/home/rest.yaml": source("rest", f"url: '{URL}-rest', include: [repository: {{name: flux-system}}]"),
        "apps/home/notes.yaml": release("notes"),
        "infrastructure/home/proxy.yaml": release("proxy"),
    }
    for layer in ("apps", "infrastructure"):
        private = kustomization(f"private-{layer}", f"./{layer}/home").replace("name: flux-system}", "name: rest}")
        files[f"clusters/home/{layer}.yaml"] = kustomization(layer, f"./{layer}/home")
        files[f"clusters/home/private-{layer}.yaml"] = private
    repository.commit(files, "Add applications")
    repository.git("remote", "add", "origin", URL)
    facts = read(GitopsSettings(url=str(repository.root)), None)
    assert {each.name for each in facts.declared if each.is_application} == {"notes", "proxy"}
    places = ("clusters/home/private-apps.yaml", "clusters/home/private-infrastructure.yaml")
    assert [(part.kind, part.places) for part in facts.repository.unread] == [("repository", places)]


def test_releases_count_beside_kustomizations_of_another_repository_with_the_same_folders(repository):
    source = "apiVersion: source.toolkit.fluxcd.io/v1\nkind: GitRepository\n"
    source += "metadata: {name: wiki, namespace: flux-system}\nspec: {url: 'https://git.example.org/me/programs'}"
    files = {
        "kustomization.yaml": "resources: [wiki/sync.yaml, wiki/source.yaml, notes/release.yaml]",
        "wiki/sync.yaml": kustomization("wiki", "./wiki").replace("name: flux-system}", "name: wiki}"),
        "wiki/source.yaml": source,
        "notes/release.yaml": release("notes"),
    }
    repository.commit(files, "Add applications")
    repository.git("remote", "add", "origin", URL)
    facts = read(GitopsSettings(url=str(repository.root)), None)
    assert list_releases(facts) == {"notes"}
    assert [(part.kind, part.places) for part in facts.repository.unread] == [("repository", ("wiki/sync.yaml",))]
