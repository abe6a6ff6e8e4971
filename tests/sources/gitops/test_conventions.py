"""What remote charts are known to do without being pulled."""

from __future__ import annotations

import json

import pytest

from tests.sources.gitops.conftest import World
from tests.sources.gitops.manifests import DEPLOYMENT, URL, application, application_set, in_folder, of_chart

APPS = {f"apps/{name}/web.yaml": DEPLOYMENT for name in ("a", "b")}
ROUTE = """\
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "notes.fullname" . }}
  namespace: {{ include "notes.namespace" . }}
  labels: {{- include "notes.labels" . | nindent 4 }}
spec: {rules: [{host: notes.example.org}]}
"""
WRAPPER = {
    "app.yaml": application("my", in_folder("chart")),
    "chart/Chart.yaml": f"{{name: wrapper, dependencies: [{{name: notes, version: 1.0.0, repository: '{URL}'}}]}}",
    "chart/templates/route.yaml": ROUTE,
}


def root(chart: str, values: object) -> dict[str, str]:
    source = of_chart(chart, more=f", helm: {{valuesObject: {json.dumps(values)}}}")
    return {"root.yaml": application("root", source)} | APPS


@pytest.mark.parametrize(
    ("helpers", "name"), [("", "my-wrapper"), ('{{ define "notes.fullname" }}own{{ end }}', "own")]
)
def test_a_wrapper_may_include_the_usual_helpers_of_its_dependency(world: World, helpers: str, name: str) -> None:
    facts = world(WRAPPER | {"chart/templates/_helpers.tpl": helpers})
    assert [(route.name, route.hosts) for route in facts.declared[0].routes] == [(name, ("notes.example.org",))]
    assert facts.problems == ()


def test_other_helpers_of_a_dependency_stay_unknown(world: World) -> None:
    facts = world(WRAPPER | {"chart/templates/route.yaml": ROUTE.replace("fullname", "server.fullname")})
    assert facts.declared[0].routes == ()


@pytest.mark.parametrize("is_text", [False, True])
def test_item_templates_make_applications(world: World, *, is_text: bool) -> None:
    template = {
        "apiVersion": "argoproj.io/v1alpha1",
        "kind": "Application",
        "metadata": {"name": "{{ .name }}"},
        "spec": {"source": {"repoURL": URL, "path": "apps/{{ .name }}"}},
    }
    entry = {"items": [{"name": "a"}, {"name": "b"}], "template": json.dumps(template) if is_text else template}
    facts = world(root("argocd-apps", {"itemTemplates": [entry]}))
    assert {item.name: item.images for item in facts.declared} == {
        "a": ("nginx:1.25",),
        "b": ("nginx:1.25",),
        "root": (),
    }


def test_argocd_apps_may_be_in_a_registry_and_give_annotations(world: World) -> None:
    wave = {"argocd.argoproj.io/sync-wave": "3"}
    entry = {"source": {"repoURL": URL, "path": "apps/a"}, "additionalAnnotations": wave}
    facts = world(root("argo-helm/argocd-apps", {"applications": {"a": entry}}))
    assert [item.sync_wave for item in facts.declared if item.name == "a"] == [3]


def test_argocd_app_of_app_makes_its_enabled_applications(world: World) -> None:
    defaults = {"enabled": True, "destination": {"namespace": "web"}, "source": {"repoURL": URL}}
    applications = {"a": {"source": {"path": "apps/a"}}, "b": {"enabled": False, "source": {"path": "apps/b"}}}
    files = root("argocd-app-of-app", {"default": {"app": defaults}, "applications": applications})
    facts = world(
        {"start.yaml": application("start", in_folder("roots")), "roots/root.yaml": files["root.yaml"]} | APPS
    )
    assert [(item.name, item.images) for item in facts.declared if item.is_application] == [("a", ("nginx:1.25",))]
    assert facts.repository.unread == ()


def test_an_unknown_app_of_apps_chart_is_named_as_unread(world: World) -> None:
    facts = world(root("team-app-of-apps", {"apps": ["a"]}))
    assert [(part.kind, part.places) for part in facts.repository.unread] == [("unrendered", ("root.yaml",))]


@pytest.mark.parametrize("is_mapping", [False, True])
def test_extra_objects_of_argo_cd_are_templates(world: World, *, is_mapping: bool) -> None:
    escaped = application_set("[{list: {elements: [{name: a}]}}]", name="{{`{{name}}`}}", path="apps/{{`{{name}}`}}")
    files = root("argo-cd", {"extraObjects": {"all": escaped} if is_mapping else [escaped]})
    facts = world(
        {"start.yaml": application("start", in_folder("roots")), "roots/root.yaml": files["root.yaml"]} | APPS
    )
    assert [item.images for item in facts.declared if item.name == "a"] == [("nginx:1.25",)]


@pytest.mark.slow
def test_item_templates_in_a_values_file_share_a_budget(world: World) -> None:
    entry = {"items": [{}] * 100, "template": '# {{ repeat 1000000 "x" }}'}
    facts = world({"values.yaml": json.dumps({"itemTemplates": [entry]})})
    assert [problem.kind_of_problem for problem in facts.problems] == ["limit"]


@pytest.mark.parametrize(
    ("values", "tag"), [({"image": {"tag": "v1.2.3"}}, "v1.2.3"), ({"externalSecrets": {"image": {"tag": "v1"}}}, "")]
)
def test_a_tag_that_the_chart_ignores_is_no_version(world: World, values: object, tag: str) -> None:
    assert [item.main_tag for item in world(root("external-secrets", values)).declared if item.charts] == [tag]
