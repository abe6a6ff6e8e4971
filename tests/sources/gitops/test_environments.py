"""Environments in a repository: which exist, which one is shown, and their versions."""

from __future__ import annotations

from pathlib import Path

import pytest

from kubefolio.facts.stages import production, promotion
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import GitopsFacts, read
from kubefolio.support.errors import SourceError
from tests.sources.gitops.conftest import GitFolder, World, write
from tests.sources.gitops.manifests import URL, application, kustomization, of_chart, release

STAGES = ("dev", "staging", "production")
APPS = """\
{{- range .Values.apps }}
{{- $tag := ($.Files.Get (printf "image-tags/%s/%s" $.Values.stage .) | fromYaml).image_tag }}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: "{{ . }}", namespace: argocd}
spec:
  source: {repoURL: "URL", path: web, helm: {values: "image: {repository: ghcr.io/me/{{ . }}, tag: '{{ $tag }}'}"}}
  destination: {server: "https://kubernetes.default.svc", namespace: apps}
{{- end }}
""".replace("URL", URL)
PLATFORM = {
    "apps/Chart.yaml": "name: apps\nversion: 0.1.0\n",
    "apps/values.yaml": "apps: []\nstage: none\n",
    "apps/templates/apps.yaml": APPS,
    "web/Chart.yaml": "name: web\nversion: 0.1.0\n",
    "web/templates/_none.tpl": "",
    **{f"apps/values-{name}.yaml": f"stage: {name}\napps: [shop, blog]\n" for name in STAGES},
    **{f"apps/image-tags/{name}/shop": f"image_tag: v{3 - at}\n" for at, name in enumerate(STAGES)},
    **{f"apps/image-tags/{name}/blog": "image_tag: v7\n" for name in STAGES},
    "apps/values-dev.yaml": "stage: dev\napps: [shop, blog, trial]\n",
}
BOOTSTRAP = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: apps}
spec:
  source: {repoURL: "URL", path: apps, helm: {valueFiles: ["values-{{ .Values.platform.stage }}.yaml"]}}
  destination: {server: "https://kubernetes.default.svc", namespace: argocd}
""".replace("URL", URL)


def names(facts: GitopsFacts) -> list[str]:
    return sorted(a.name for a in facts.declared if a.role == "app")


def versions(facts: GitopsFacts) -> dict[str, dict[str, str]]:
    return {str(a.name): {str(v.environment): str(v.version) for v in a.versions} for a in facts.versions}


@pytest.mark.parametrize("bootstrap", [{}, {"boot/Chart.yaml": "name: b\n", "boot/templates/apps.yaml": BOOTSTRAP}])
def test_each_values_file_of_a_chart_of_applications_is_an_environment(world: World, bootstrap: dict[str, str]) -> None:
    facts = world(PLATFORM | bootstrap)
    assert (facts.repository.environments, facts.repository.environment) == (STAGES, "production")
    assert names(facts) == ["blog", "shop"]
    assert versions(facts) == {
        "shop": {"dev": "v3", "staging": "v2", "production": "v1"},
        "blog": dict.fromkeys(STAGES, "v7"),
        "trial": {"dev": ""},
    }


def test_branches_are_not_versions(world: World) -> None:
    plain = {path: text for path, text in PLATFORM.items() if "image-tags" not in path}
    named = {ref: APPS.replace("path: web", f"path: web, targetRevision: {ref}") for ref in ("HEAD", "v1.2.0")}
    found = {ref: versions(world(plain | {"apps/templates/apps.yaml": text})) for ref, text in named.items()}
    assert {ref: each["shop"]["production"] for ref, each in found.items()} == {"HEAD": "", "v1.2.0": "v1.2.0"}


def test_another_environment_can_be_chosen(world: World) -> None:
    assert names(world(PLATFORM, environment="dev")) == ["blog", "shop", "trial"]
    with pytest.raises(SourceError, match=r"unknown environment 'qa'\. It has dev, staging, production"):
        world(PLATFORM, environment="qa")


def test_environments_to_compare_can_be_chosen(tmp_path: Path) -> None:
    folder = str(write(tmp_path, PLATFORM))
    facts = read(GitopsSettings(url=folder, environments=("dev", "production")), None)
    assert (facts.repository.environments, names(facts)) == (("dev", "production"), ["blog", "shop"])
    assert versions(facts)["shop"] == {"dev": "v3", "production": "v1"}
    with pytest.raises(SourceError, match="unknown environment 'qa'"):
        read(GitopsSettings(url=folder, environments=("dev", "qa")), None)


def test_a_repository_with_one_environment_has_no_other(world: World) -> None:
    with pytest.raises(SourceError, match=r"unknown environment 'qa'\. It has only one"):
        world({"a.yaml": application("a", of_chart("c"))}, environment="qa")


def test_without_production_each_application_counts_once(world: World) -> None:
    facts = world({path: text for path, text in PLATFORM.items() if "production" not in path})
    assert (facts.repository.environments, facts.repository.environment) == (("dev", "staging"), "")
    assert names(facts) == ["blog", "shop", "trial"]
    assert {a.name: a.images for a in facts.declared} == {"blog": ("ghcr.io/me/blog:v7",), "shop": (), "trial": ()}


def cluster(name: str, apps: dict[str, str]) -> dict[str, str]:
    root = {f"clusters/{name}/apps.yaml": kustomization("apps", f"./apps/{name}")}
    return root | {f"apps/{name}/{app}.yaml": release(app, version=version) for app, version in apps.items()}


def test_cluster_folders_with_the_same_objects_are_environments(world: World) -> None:
    files = cluster("staging", {"web": "2.0.0", "trial": "1.0.0"}) | cluster("prod-eu", {"web": "1.0.0"})
    facts = world(files | {"clusters/base/common.yaml": release("shared")})
    assert (facts.repository.environments, facts.repository.environment) == (("staging", "prod-eu"), "prod-eu")
    assert [(a.name, [c.version for c in a.charts]) for a in facts.declared if a.role == "app"] == [("web", ["1.0.0"])]
    assert [a.name for a in facts.retired] == ["shared"]
    assert versions(facts) == {"trial": {"staging": "1.0.0"}, "web": {"staging": "2.0.0", "prod-eu": "1.0.0"}}


def test_clusters_without_a_stage_have_separate_applications(world: World) -> None:
    facts = world(cluster("home", {"web": "2.0.0", "db": "1.0.0"}) | cluster("cloud", {"web": "1.0.0"}))
    assert [(a.name, [(c.name, c.version) for c in a.charts]) for a in facts.declared if a.role == "app"] == [
        ("db", [("web", "1.0.0")]),
        ("web", [("web", "1.0.0")]),
        ("web", [("web", "2.0.0")]),
    ]
    assert versions(facts)["web"] == {"cloud": "1.0.0", "home": "2.0.0"}


def test_all_overlays_deployed_by_one_argo_cd_are_declared(world: World) -> None:
    files = {f"argocd/{name}/web.yaml": application(f"web-{name}", of_chart("web", f"{at}.0.0")) for at, name in
             enumerate(STAGES)}  # fmt: skip
    facts = world(files | {"argocd/common.yaml": application("db", of_chart("db"))})
    assert names(facts) == ["db", "web-dev", "web-production", "web-staging"]
    assert versions(facts) == {"web": {"dev": "0.0.0", "staging": "1.0.0", "production": "2.0.0"}}
    assert names(world(files, environment="dev")) == ["db", "web-dev"]


def test_kustomize_overlays_of_the_same_application_are_environments(world: World) -> None:
    patch = "[{op: replace, path: /spec/source/targetRevision, value: 2.0.0}]"
    overlay = "resources: [../../base]\n"
    facts = world(
        {
            "base/kustomization.yaml": "resources: [web.yaml]\n",
            "base/web.yaml": application("web", of_chart("web")),
            "overlays/prod/kustomization.yaml": overlay,
            "overlays/test/kustomization.yaml": f"{overlay}patches: [{{patch: '{patch}', target: {{name: web}}}}]\n",
        }
    )
    assert versions(facts) == {"web": {"test": "2.0.0", "prod": "1.0.0"}}
    assert [c.version for a in facts.declared for c in a.charts] == ["1.0.0"]


def test_an_application_called_test_is_not_an_environment(world: World) -> None:
    facts = world({f"apps/{name}.yaml": application(name, of_chart(name)) for name in ("live", "test", "web")})
    assert (names(facts), facts.versions, facts.repository.environments) == (["live", "test", "web"], (), ())


def test_environments_are_in_promotion_order() -> None:
    found = sorted(["eu-prod-1", "pre-prod", "qa", "dev", "other", "non-prod"], key=promotion)
    assert found == ["dev", "non-prod", "qa", "pre-prod", "eu-prod-1", "other"]
    assert production(found) == "eu-prod-1"
    assert production(["prod-eu", "prod-us", "dev"]) == ""
    assert production(["main", "staging"]) == "main"
    assert production(["home", "cloud"]) == ""


def test_an_entry_point_may_be_one_environment(world: World) -> None:
    files = cluster("staging", {"web": "2.0.0"}) | cluster("production", {"web": "1.0.0"})
    facts = world(files, path="clusters/staging")
    assert ([c.version for a in facts.declared for c in a.charts], facts.versions) == (["2.0.0"], ())


def test_an_outdated_environment_has_a_date(repository: GitFolder) -> None:
    def promote(stage: str, version: str, day: int) -> None:
        files = {f"apps/image-tags/{stage}/shop": f"image_tag: {version}\nautomatic: true\n"}
        repository.commit(files, "promote", f"2026-03-{day:02}T12:00:00Z")

    alike = {f"apps/image-tags/{name}/draft-shop": f"image_tag: v{at}\n" for at, name in enumerate(STAGES, 4)}
    repository.commit(PLATFORM | alike, "all", "2026-03-01T12:00:00Z")
    for day, version in enumerate(("v4", "v5", "v6"), 2):
        promote("dev", version, day)
    promote("staging", "v4", 7)
    promote("production", "v4", 8)
    promote("staging", "v6", 9)
    facts = read(GitopsSettings(url=str(repository.root)), None)
    shop = next(one for one in facts.versions if one.name == "shop").versions
    behind = [(one.version, one.superseded_at and one.superseded_at.day) for one in shop]
    assert behind == [("v6", None), ("v6", None), ("v4", 3)]


@pytest.mark.parametrize("environment", [None, "prod"])
def test_two_clusters_of_one_stage_are_two_environments(world, environment):
    files = cluster("staging/east", {"web": "2.0.0", "trial": "1.0.0"})
    files |= cluster("prod/east", {"web": "1.1.0"}) | cluster("prod/west", {"web": "1.4.0"})
    facts = world(files, environment=environment)
    assert versions(facts)["web"] == {"staging": "2.0.0", "prod-east": "1.1.0", "prod-west": "1.4.0"}
    assert facts.repository.shown_environments == ("prod-east", "prod-west")
    assert {web.environments: web.charts[0].version for web in facts.declared if web.charts} == {
        (0,): "1.1.0",
        (1,): "1.4.0",
    }


def test_looking_for_environments_breaks_no_template_that_tests_a_value_and_its_field(world: World) -> None:
    guards = "".join(f"{{{{ if and .Values.{name} .Values.{name}.enabled }}}}{{{{ end }}}}" for name in "abcdefghijkl")
    assert world(PLATFORM | {"apps/templates/optional.yaml": guards}).problems == ()


def test_clusters_of_production_stay_apart_and_the_others_are_named(world: World) -> None:
    files = cluster("prod", {"web": "1.0.0", "db": "1.0.0"}) | cluster("prod2", {"web": "1.0.0", "chat": "1.0.0"})
    files |= cluster("cloud", {"web": "1.0.0", "mail": "1.0.0"}) | cluster("dev", {"web": "2.0.0"})
    facts = world(files)
    assert {a.name: a.environments for a in facts.declared if a.listed} == {"chat": (1,), "db": (0,), "web": (0, 1)}
    assert [(part.kind, part.places) for part in facts.repository.unread] == [("environment", ("cloud",))]
    assert world(files, environment="prod").repository.unread == ()
