"""Folders that nothing deploys are named, and those that the owner applies by hand are read."""

from random import Random

import pytest

from kubefolio.facts.repository import UndeployedFolder
from kubefolio.rendering.pages.undeployed import group_folders, name_undeployed
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from tests.reports import add_texts
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import (
    DEPLOYMENT,
    application,
    application_set,
    git_generator,
    in_folder,
    kustomization,
    of_chart,
    release,
)

GATEWAY = """\
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: edge, namespace: network}
spec: {gatewayClassName: cilium, listeners: [{name: https, port: 443, protocol: HTTPS}]}
"""
HELMFILE = """\
repositories: [{name: jetstack, url: "https://charts.jetstack.io"}]
releases:
- name: cert-manager
  namespace: cert-manager
  chart: jetstack/cert-manager
  version: v1.19.2
"""


def workload(name):
    return DEPLOYMENT.replace("web", name).replace("nginx", name)


def inflating(name, more=""):
    chart = f"{{name: {name}, repo: 'https://charts.example.org', version: 1.2.3, releaseName: {name}}}"
    return f"namespace: kube-system\nhelmCharts: [{chart}]\n{more}"


def chart(name, more=""):
    return f"apiVersion: v2\nname: {name}\nversion: 1.0.0\n{more}"


DEPLOYED = {
    "argocd/notes.yaml": application("notes", in_folder("apps/notes")),
    "apps/notes/all.yaml": workload("notes"),
}


@pytest.fixture
def reading(tmp_path):
    def read_files(files, by_hand=None, report=lambda _: None, **options):
        folder = write(tmp_path / "infra", files)
        return read(GitopsSettings(url=str(folder), applied_by_hand=by_hand, **options), None, report)

    return read_files


def named(facts):
    return [folder.path for folder in facts.repository.undeployed]


def listed(facts):
    return sorted(each.name for each in facts.declared if each.is_application)


@pytest.mark.parametrize(
    ("files", "name"),
    [
        ({"all.yaml": workload("cilium")}, "cilium"),
        ({"kustomization.yaml": "resources: [all.yaml]", "all.yaml": workload("cilium")}, "cilium"),
        ({"kustomization.yaml": inflating("cilium")}, "cilium"),
        ({"kustomization.yaml": "resources: ['https://github.com/cilium/cilium/install?ref=v1.2.3']"}, "cilium"),
        ({"Chart.yaml": chart("cilium"), "templates/all.yaml": workload("cilium")}, "cilium"),
        ({"base/kustomization.yaml": inflating("cilium"), "prod/kustomization.yaml": "resources: [../base]"}, "cilium"),
        ({"helmfile.yaml": HELMFILE}, "cert-manager"),
    ],
    ids=["manifests", "kustomization", "helmCharts", "remote base", "chart", "overlay", "helmfile"],
)
def test_a_folder_is_named_until_the_owner_applies_it_by_hand(reading, files, name):
    files = DEPLOYED | {f"bootstrap/cilium/{path}": text for path, text in files.items()}
    for by_hand in (None, ()):
        facts = reading(files, by_hand)
        assert (listed(facts), named(facts)) == (["notes"], ["bootstrap/cilium"])
    for by_hand in (("./bootstrap/cilium/",), ("bootstrap", "bootstrap/cilium"), (".",)):
        facts = reading(files, by_hand)
        assert (listed(facts), named(facts), facts.repository.unread) == ([name, "notes"], [], ())
        assert [each.name for each in facts.declared if each.is_applied_by_hand and each.is_application] == [name]


def test_a_release_that_is_applied_by_hand_is_followed_once(reading):
    files = {
        "cluster/apps.yaml": kustomization("apps", "./apps"),
        "apps/notes/release.yaml": release("notes"),
        "bootstrap/cilium/release.yaml": release("cilium"),
    }
    assert named(reading(files)) == ["bootstrap/cilium"]
    facts = reading(files, ("bootstrap/cilium",))
    assert (listed(facts), named(facts)) == (["cilium", "notes"], [])


def test_what_something_deployed_uses_is_not_named(reading):
    dependencies = "dependencies: [{name: cache, repository: 'file://../cache', condition: cache.enabled}]"
    files = {
        "argocd/all.yaml": f"{application('notes', in_folder('prod'))}---\n{application('wiki', in_folder('wiki'))}",
        "bases/notes/kustomization.yaml": "resources: [all.yaml]",
        "bases/notes/all.yaml": workload("notes"),
        "components/db/kustomization.yaml": "kind: Component\nresources: [all.yaml]",
        "components/db/all.yaml": workload("db"),
        "prod/kustomization.yaml": "resources: [../bases/notes]\ncomponents: [../components/db]",
        "lab/kustomization.yaml": "resources: [../bases/notes]\npatches: [{path: image.yaml}]",
        "lab/image.yaml": workload("notes"),
        "wiki/Chart.yaml": chart("wiki", dependencies),
        "wiki/values.yaml": "cache: {enabled: false}",
        "wiki/ci/pod.yaml": workload("probe"),
        "cache/Chart.yaml": chart("cache"),
        "common/Chart.yaml": chart("common", "type: library"),
        "crds/kustomization.yaml": "resources: ['https://github.com/acme/widgets/config/crd?ref=v1.2.3']",
        "root/Chart.yaml": chart("root"),
        "root/templates/all.yaml": application("mail", of_chart("mail")),
    }
    assert named(reading(files)) == []


def test_one_kustomization_stands_for_all_that_it_includes_and_brings_its_gateway(reading):
    files = DEPLOYED | {
        "bootstrap/kustomization.yaml": "resources: [cilium, gateway.yaml, ../argocd/notes.yaml]",
        "bootstrap/cilium/kustomization.yaml": inflating("cilium"),
        "bootstrap/gateway.yaml": GATEWAY,
    }
    assert reading(files).repository.undeployed == (UndeployedFolder("bootstrap", ("cilium",)),)
    facts = reading(files, ("bootstrap",))
    assert (listed(facts), named(facts)) == (["cilium", "notes"], [])
    assert [gateway.name for each in facts.declared for gateway in each.network.gateways] == ["edge"]


def test_a_folder_with_only_a_gateway_is_named_and_read(reading):
    files = DEPLOYED | {"bootstrap/edge/gateway.yaml": GATEWAY}
    assert named(reading(files)) == ["bootstrap/edge"]
    facts = reading(files, ("bootstrap/edge",))
    assert (listed(facts), named(facts)) == (["notes"], [])
    assert [gateway.name for each in facts.declared for gateway in each.network.gateways] == ["edge"]


def test_a_file_beside_a_root_is_named_by_itself(reading):
    files = DEPLOYED | {
        "argocd/root.yaml": application("root", in_folder("argocd", ", directory: {include: notes.yaml}")),
        "argocd/dns.yaml": workload("dns"),
    }
    assert named(reading(files)) == ["argocd/dns.yaml"]
    assert listed(reading(files, ("argocd/dns.yaml",))) == ["dns", "notes"]


def test_what_argo_cd_takes_over_is_listed_once(reading):
    files = DEPLOYED | {
        "argocd/cni.yaml": application("cni", of_chart("cilium"), namespace="kube-system"),
        "bootstrap/cilium/kustomization.yaml": inflating("cilium"),
    }
    facts = reading(files, ("bootstrap/cilium",))
    assert (listed(facts), named(facts)) == (["cni", "notes"], [])


def test_a_clusters_own_bootstrap_folder_is_only_for_that_cluster(reading):
    files = {f"clusters/{name}/notes.yaml": DEPLOYED["argocd/notes.yaml"] for name in ("staging", "prod")}
    files["apps/notes/all.yaml"] = workload("notes")
    files["bootstrap/staging/kustomization.yaml"] = inflating("flannel")
    by_hand = ("bootstrap/staging",)
    assert listed(reading(files, by_hand)) == ["notes"]
    assert listed(reading(files, by_hand, environment="staging")) == ["flannel", "notes"]


def test_an_archive_is_one_entry_and_is_set_aside(reading):
    files = DEPLOYED | {f"archive/{name}/all.yaml": workload(name) for name in ("plex", "sonarr")}
    assert reading(files).repository.undeployed == (UndeployedFolder("archive", ("plex", "sonarr"), True),)


def test_a_folder_that_a_generator_excludes_is_still_offered(reading):
    generator = git_generator("directories: [{path: 'apps/*'}, {path: apps/cilium, exclude: true}]")
    files = {f"apps/{name}/all.yaml": workload(name) for name in ("notes", "cilium")}
    files["set.yaml"] = application_set(f"[{generator}]", name="{{path.basename}}", path="{{path}}")
    assert reading(files).repository.undeployed == (UndeployedFolder("apps/cilium", is_excluded=True),)
    assert listed(reading(files, ("apps/cilium",))) == ["cilium", "notes"]


def test_a_folder_that_is_gone_gets_one_warning(reading):
    warnings = []
    assert listed(reading(DEPLOYED, ("botstrap", "../outside"), add_texts(warnings))) == ["notes"]
    assert warnings[0] == "gitops: the repository has no folder botstrap. Correct sources.gitops.applied_by_hand"
    assert len(warnings) == 2


def test_hundreds_of_folders_do_not_hide_the_bootstrap_folder():
    paths = ["bootstrap/argocd", "bootstrap/cilium", *(f"charts/app-{number}" for number in range(300))]
    text = name_undeployed([UndeployedFolder(path) for path in paths])
    assert text == "bootstrap/argocd, bootstrap/cilium, charts (300 folders)"


@pytest.mark.parametrize("seed", range(20))
def test_groups_have_each_folder_once(seed):
    random = Random(seed)  # noqa: S311
    paths = {"/".join(random.choices("abcd", k=random.randint(1, 4))) for _ in range(60)} | {"."}
    groups = group_folders([UndeployedFolder(path) for path in sorted(paths)], 10)
    assert len(groups) <= 10
    assert sorted(member.path for group in groups for member in group.members) == sorted(paths)
