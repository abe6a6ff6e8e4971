"""Flux: everything reachable from the entry point, with charts and substitution."""

from __future__ import annotations

import pytest

from kubefolio.sources.gitops.reader import GitopsFacts
from tests.sources.gitops.conftest import World
from tests.sources.gitops.manifests import DEPLOYMENT, HELM_REPOSITORY, kustomization, release


def releases(facts: GitopsFacts) -> dict[str, str]:
    return {a.name: a.namespace for a in facts.declared if a.role == "app"}


def test_only_resources_reachable_from_the_entry_point_are_deployed(world: World) -> None:
    files = {
        "clusters/p/apps.yaml": kustomization("apps", "./apps"),
        "clusters/q/apps.yaml": kustomization("other", "./other"),
        "apps/kustomization.yaml": "resources: [a.yaml]\nnamespace: n\n",
        "apps/a.yaml": release("a"),
        "apps/b.yaml": release("b"),
        "other/c.yaml": release("c"),
    }
    facts = world(files, path="clusters/p")
    assert releases(facts) == {"a": "n"}
    assert sorted(a.name for a in facts.retired) == ["b", "c", "other"]
    assert releases(world(files)) == {"a": "n", "c": "web"}


def test_a_folder_without_kustomization_file_is_read_with_folders_that_have_one(world: World) -> None:
    facts = world(
        {
            "k.yaml": kustomization("apps", "./apps"),
            "apps/a.yaml": release("a"),
            "apps/deep/b.yaml": release("b"),
            "apps/built/kustomization.yaml": "resources: [c.yaml]\nnamespace: n\n",
            "apps/built/c.yaml": release("c"),
            "apps/built/d.yaml": release("d"),
            "apps/ignored/e.yaml": release("e"),
            ".sourceignore": "apps/ignored/\n",
        }
    )
    assert releases(facts) == {"a": "web", "b": "web", "c": "n"}


def test_the_target_namespace_of_a_kustomization_wins(world: World) -> None:
    files = {
        "k.yaml": kustomization("apps", "./apps", "  targetNamespace: n\n"),
        "apps/a.yaml": release("a", namespace=""),
    }
    assert releases(world(files)) == {"a": "n"}
    assert releases(world({"apps/a.yaml": release("a", more="  targetNamespace: m\n")})) == {"a": "m"}


def test_a_chart_in_an_oci_repository_takes_its_name_from_the_address(world: World) -> None:
    oci = (
        "apiVersion: source.toolkit.fluxcd.io/v1\nkind: OCIRepository\nmetadata: {name: x}\n"
        "spec: {url: 'oci://ghcr.io/o/charts/web-chart', ref: {tag: 1.2.3}}\n"
    )
    text = (
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: a}\n"
        "spec: {chartRef: {kind: OCIRepository, name: x}}\n"
    )
    files = {
        "k.yaml": kustomization("apps", "./apps", "  targetNamespace: n\n"),
        "apps/a.yaml": text,
        "apps/o.yaml": oci,
    }
    facts = world(files)
    found = next(a for a in facts.declared if a.name == "a")
    assert [tuple(map(str, (c.name, c.version, c.repository))) for c in found.charts] == [
        ("web-chart", "1.2.3", "oci://ghcr.io/o/charts/web-chart")
    ]
    assert "apps/o.yaml" in found.paths


def test_a_chart_of_a_helm_repository_gets_its_address_without_credentials(world: World) -> None:
    facts = world(
        {"k.yaml": kustomization("apps", "./apps"), "apps/a.yaml": release("a"), "repos/r.yaml": HELM_REPOSITORY}
    )
    found = next(a for a in facts.declared if a.name == "a")
    assert found.charts[0].repository == "https://charts.example.org/stable"


def test_a_chart_in_the_repository_is_rendered_and_not_listed(world: World) -> None:
    text = (
        release("a")
        .replace("chart: web", "chart: ./charts/web")
        .replace("HelmRepository, name: charts", "GitRepository, name: flux-system")
    )
    files = {
        "k.yaml": kustomization("apps", "./apps"),
        "apps/a.yaml": text,
        "charts/web/Chart.yaml": "name: web\nversion: 3.2.1\n",
    }
    facts = world(files | {"charts/web/templates/d.yaml": DEPLOYMENT})
    found = next(a for a in facts.declared if a.name == "a")
    assert (found.charts, found.images) == ((), ("nginx:1.25",))


def test_variables_are_substituted_and_unknown_ones_reported(world: World) -> None:
    post = (
        "  postBuild:\n    substitute: {VERSION: 2.0.0}\n"
        "    substituteFrom: [{kind: ConfigMap, name: vars}, {kind: Secret, name: hidden}]\n"
    )
    variables = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: vars, namespace: flux-system}\ndata: {NS: web-ns}\n"
    files = {
        "k.yaml": kustomization("apps", "./apps", post),
        "vars.yaml": variables,
        "apps/a.yaml": release("a", version="${VERSION}", more='  targetNamespace: "${NS}"\n'),
        "apps/b.yaml": release("b", more='  targetNamespace: "${HIDDEN}"\n'),
    }
    found = {a.name: a for a in world(files).declared}
    assert (found["a"].namespace, found["a"].charts[0].version, found["a"].unknown[:1]) == (
        "web-ns",
        "2.0.0",
        ("the source of its chart isn't in the repository",),
    )
    assert "a variable is set outside of the repository: HIDDEN" in found["b"].unknown


def test_an_object_whose_name_is_an_unset_variable_is_not_deployed(world: World) -> None:
    files = {
        "k.yaml": kustomization("apps", "./apps", "  postBuild: {substitute: {SET: a}}\n"),
        "apps/a.yaml": release("'${SET}'"),
        "apps/b.yaml": release("'${UNSET}'"),
    }
    assert [one.name for one in world(files).declared if one.kind == "HelmRelease"] == ["a"]


def test_a_suspended_release_is_still_deployed(world: World) -> None:
    facts = world({"apps/a.yaml": release("a", more="  suspend: true\n")})
    assert [one.name for one in facts.declared] == ["a"]


def test_patches_apply_to_child_kustomizations(world: World) -> None:
    patch = (
        "  patches:\n    - target: {kind: HelmRelease, name: 'a.*'}\n      patch: |\n"
        "        - {op: replace, path: /spec/chart/spec/version, value: 9.9.9}\n"
        "    - patch: |\n        apiVersion: helm.toolkit.fluxcd.io/v2\n        kind: HelmRelease\n"
        "        metadata: {name: b}\n        $patch: delete\n"
    )
    files = {
        "k.yaml": kustomization("apps", "./apps", patch),
        "apps/a.yaml": release("a1"),
        "apps/b.yaml": release("b"),
    }
    facts = world(files)
    assert [(a.name, a.charts[0].version) for a in facts.declared if a.role == "app"] == [("a1", "9.9.9")]


def test_a_flux_instance_is_an_entry_point(world: World) -> None:
    instance = (
        "apiVersion: fluxcd.controlplane.io/v1\nkind: FluxInstance\nmetadata: {name: flux, namespace: flux-system}\n"
        "spec: {sync: {kind: GitRepository, url: 'https://git.example.org/me/infra', path: clusters/p}}\n"
    )
    assert releases(world({"f.yaml": instance, "clusters/p/a.yaml": release("a")})) == {"a": "web"}


def test_steps_follow_the_dependencies(world: World) -> None:
    files = {
        "c/kustomization.yaml": "resources: [a.yaml, b.yaml]\n",
        "c/a.yaml": kustomization("first", "./one"),
        "c/b.yaml": kustomization("second", "./two", "  dependsOn: [{name: first}]\n"),
        "root.yaml": kustomization("root", "./c"),
        "one/a.yaml": release("a"),
        "two/b.yaml": release("b"),
    }
    steps = [(s.parent, s.position, s.applications) for s in world(files).order]
    assert steps == [("Kustomization/root", 0, ("first",)), ("Kustomization/root", 1, ("second",))]


def test_values_come_from_the_files_of_a_config_map_generator(world: World) -> None:
    facts = world(
        {
            "k.yaml": kustomization("apps", "./apps"),
            "apps/kustomization.yaml": "resources: [a.yaml]\nnamespace: web\n"
            "configMapGenerator: [{name: a-values, files: [values.yaml=./helm.yaml]}]\n",
            "apps/a.yaml": release("a", more="  valuesFrom: [{kind: ConfigMap, name: a-values}]\n"),
            "apps/helm.yaml": "image: {repository: ghcr.io/o/web, tag: v7}\n",
        }
    )
    found = next(a for a in facts.declared if a.name == "a")
    assert found.images == ("ghcr.io/o/web:v7",)


def test_an_artifact_may_point_to_a_folder_of_the_repository(world: World) -> None:
    def of_artifact(name: str, path: str, source: str = "flux-system") -> str:
        return kustomization(name, path).replace("GitRepository, name: flux-system", f"OCIRepository, name: {source}")

    files = {
        "kubernetes/flux/cluster.yaml": of_artifact("cluster", "./flux"),
        "kubernetes/flux/apps.yaml": of_artifact("apps", "./apps"),
        "kubernetes/flux/other.yaml": of_artifact("other", "./kustomize", "podinfo"),
        "kubernetes/apps/web.yaml": release("web"),
        "docs/kustomize/not-deployed.yaml": release("not-deployed"),
    }
    facts = world(files)
    assert {a.name: a.parent for a in facts.declared if a.role == "app"} == {"web": "Kustomization/apps"}
    assert [a.unknown for a in facts.declared if a.name == "other"] == [("its source is another repository",)]


def test_a_resource_set_takes_static_inputs_from_its_providers(world: World) -> None:
    provider = """\
apiVersion: fluxcd.controlplane.io/v1
kind: ResourceSetInputProvider
metadata: {name: NAME, namespace: flux-system, labels: {kind: tenant}}
spec: {type: TYPE, defaultValues: {tenant: NAME}}
---
"""
    resource_set = """\
apiVersion: fluxcd.controlplane.io/v1
kind: ResourceSet
metadata: {name: tenants, namespace: flux-system}
spec:
  inputs: [{tenant: own}]
  inputsFrom: [{kind: ResourceSetInputProvider, name: a}, {selector: {matchLabels: {kind: tenant}}}]
  resources:
    - apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web-<< inputs.tenant >>, namespace: web}
      spec: {chart: {spec: {chart: web, version: "1", sourceRef: {kind: HelmRepository, name: r}}}}
    - apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata:
        name: extra-<< inputs.tenant >>
        annotations: {fluxcd.controlplane.io/reconcile: << if eq inputs.tenant "a" >>enabled<< else >>disabled<< end >>}
      spec: {chart: {spec: {chart: web, version: "1", sourceRef: {kind: HelmRepository, name: r}}}}
"""
    static = [provider.replace("NAME", name).replace("TYPE", "Static") for name in ("a", "b")]
    facts = world({"applied-by-hand.yaml": resource_set, "providers.yaml": "".join(static)})
    assert [a.name for a in facts.declared] == ["extra-a", "web-a", "web-b", "web-own"]
    live = provider.replace("NAME", "b").replace("TYPE", "GitHubPullRequest")
    facts = world({"providers.yaml": static[0] + live})
    assert [a.name for a in facts.declared] == ["extra-a", "web-a", "web-own"]
    assert "GitHubPullRequest" in "".join(p.message for p in facts.problems)


def test_an_artifact_generator_copies_folders_of_the_repository(world: World) -> None:
    generator = """\
apiVersion: source.extensions.fluxcd.io/v1beta1
kind: ArtifactGenerator
metadata: {name: split, namespace: flux-system}
spec:
  sources: [{alias: git, kind: GitRepository, name: flux-system}]
  artifacts:
    - name: apps
      copy: [{from: "@git/deploy/apps/**", to: "@artifact/"}, {from: "@git/common/**", to: "@artifact/shared/"}]
    - name: chart
      copy: [{from: "@git/charts/web/**", to: "@artifact/"}]
"""

    def of_artifact(name: str, path: str) -> str:
        return kustomization(name, path).replace("GitRepository, name: flux-system", "ExternalArtifact, name: apps")

    local = (
        release("local").split("  chart:")[0]
        + "  chartRef: {kind: ExternalArtifact, name: chart, namespace: flux-system}\n"
    )
    files = {
        "clusters/home/sources.yaml": generator,
        "clusters/home/root.yaml": kustomization("root", "./clusters/home"),
        "clusters/home/apps.yaml": of_artifact("apps", "./web"),
        "clusters/home/common.yaml": of_artifact("common", "./shared"),
        "deploy/apps/web/web.yaml": release("web"),
        "deploy/apps/web/local.yaml": local,
        "common/db.yaml": release("db"),
        "charts/web/Chart.yaml": "name: web\nversion: 1\n",
        "charts/web/templates/d.yaml": DEPLOYMENT,
    }
    found = {a.name: (a.parent, a.images) for a in world(files).declared if a.role == "app"}
    assert found == {
        "web": ("Kustomization/apps", ()),
        "local": ("Kustomization/apps", ("nginx:1.25",)),
        "db": ("Kustomization/common", ()),
    }


@pytest.mark.parametrize(("copied", "path"), [("apps/NAME/**", "./"), ("**", "./apps/NAME")])
def test_an_artifact_generator_copies_from_an_oci_artifact_of_a_subfolder(world, copied, path):
    files = {"kubernetes/cluster/root.yaml": kustomization("root", "./kubernetes/cluster")}
    for name in ("notes", "wiki"):
        generator = (
            "---\napiVersion: source.extensions.fluxcd.io/v1beta1\nkind: ArtifactGenerator\nmetadata: {name: NAME}\n"
            "spec:\n  sources: [{alias: all, kind: OCIRepository, name: manifests}]\n"
            f"  artifacts: [{{name: NAME, copy: [{{from: '@all/{copied}', to: '@artifact/'}}]}}]\n"
        )
        step = kustomization(name, path).replace("GitRepository, name: flux-system", "ExternalArtifact, name: NAME")
        files[f"kubernetes/cluster/{name}.yaml"] = (step + generator).replace("NAME", name)
        files[f"kubernetes/apps/{name}/release.yaml"] = release(name)
    assert [declared.name for declared in world(files).declared if declared.kind == "HelmRelease"] == ["notes", "wiki"]


@pytest.mark.parametrize("mark", ["__PROVIDER__", "${PROVIDER}"])
def test_an_artifact_is_found_by_a_path_that_an_overlay_fills_in(world, mark):
    step = kustomization("apps", f"providers/{mark}/apps").replace("GitRepository", "OCIRepository")
    patch = "{target: {name: apps}, patch: '[{op: replace, path: /spec/path, value: providers/cloud/apps}]'}"
    files = {
        "k8s/clusters/base/apps.yaml": step,
        "k8s/clusters/base/kustomization.yaml": "resources: [apps.yaml]\n",
        "k8s/clusters/prod/kustomization.yaml": f"resources: [../base]\npatches: [{patch}]\n",
        "k8s/providers/cloud/apps/web.yaml": release("web"),
        "k8s/providers/local/apps/wiki.yaml": release("wiki"),
    }
    assert [declared.name for declared in world(files).declared if declared.kind == "HelmRelease"] == ["web"]
