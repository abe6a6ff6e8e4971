"""Kustomize: which objects a build has."""

from __future__ import annotations

import pytest

from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from kubefolio.sources.gitops.render.patches import PatchError, apply_json
from tests.sources.gitops.conftest import World, write
from tests.sources.gitops.manifests import DEPLOYMENT, application, in_folder, of_chart

ROOT = {"root.yaml": application("root", in_folder("overlay"))}


def test_patches_change_and_delete_objects_and_are_not_applications(world: World) -> None:
    facts = world(
        ROOT
        | {
            "base/kustomization.yaml": "resources: [a.yaml, b.yaml]\n",
            "base/a.yaml": application("a", of_chart("c")),
            "base/b.yaml": application("b", of_chart("c")),
            "overlay/kustomization.yaml": "resources: [../base]\nnamePrefix: p-\n"
            "patches: [{path: drop.yaml}, {path: version.yaml}]\n",
            "overlay/drop.yaml": "apiVersion: argoproj.io/v1alpha1\nkind: Application\n"
            "metadata: {name: b}\n$patch: delete\n",
            "overlay/version.yaml": application("a", 'targetRevision: "2.0"'),
        }
    )
    assert [(a.name, a.charts[0].version) for a in facts.declared if a.role == "app"] == [("p-a", "2.0")]
    assert [a.name for a in facts.retired] == ["b"]


def test_a_component_changes_its_parents_objects(world: World) -> None:
    facts = world(
        ROOT
        | {
            "overlay/kustomization.yaml": "resources: [a.yaml]\ncomponents: [../wave]\n",
            "overlay/a.yaml": application("a", of_chart("c")),
            "wave/kustomization.yaml": "kind: Component\ncommonAnnotations: {argocd.argoproj.io/sync-wave: '-3'}\n",
        }
    )
    assert [a.sync_wave for a in facts.declared if a.name == "a"] == [-3]


def test_charts_come_from_helm_charts_in_bases_too(world: World) -> None:
    files = {
        "web.yaml": application("web", in_folder("overlay")),
        "overlay/kustomization.yaml": "resources: [../base]\nhelmCharts: [{name: one, version: '1', repo: https://r}]\n",
        "base/kustomization.yaml": "generators: [gen.yaml]\nhelmCharts: [{name: two, version: '2', repo: oci://r}]\n",
        "base/gen.yaml": "apiVersion: builtin\nkind: HelmChartInflationGenerator\nmetadata: {name: x}\n"
        "name: three\nversion: '3'\nrepo: r\n",
    }
    assert [(c.name, c.version) for c in world(files).declared[0].charts] == [
        ("two", "2"),
        ("three", "3"),
        ("one", "1"),
    ]


@pytest.mark.parametrize(
    ("destination", "kustomization", "home"),
    [
        ("argocd", "namespace: shop\nresources: [web.yaml]\n", "shop"),
        ("argocd", "helmCharts: [{name: a, repo: https://r, namespace: shop}]\n", "shop"),
        ("shop", "namespace: shop\nresources: [web.yaml]\n", ""),
        ("argocd", "resources: [web.yaml]\n", ""),
    ],
)
def test_manifests_in_another_namespace_than_the_destination_tell_where_it_runs(
    destination: str, kustomization: str, home: str, world: World
) -> None:
    root = application("web", in_folder("web"), namespace=destination)
    facts = world({"root.yaml": root, "web/kustomization.yaml": kustomization, "web/web.yaml": DEPLOYMENT})
    assert [(one.namespace, one.runs_in) for one in facts.declared] == [(destination, home)]


def test_unread_remote_bases_are_reported_without_credentials(world: World) -> None:
    remote = "https://me:hunter2@git.example.org/o/r//deploy?ref=v1"
    facts = world(ROOT | {"overlay/kustomization.yaml": f"resources: ['{remote}']\n"})
    assert [p.kind_of_problem for p in facts.problems] == ["not-read"]
    assert "hunter2" not in repr(facts)


def test_missing_resources_are_reported(world: World) -> None:
    files = {
        "overlay/kustomization.yaml": "resources: [none.yaml, ../../../etc, d.yaml]\n",
        "overlay/d.yaml": DEPLOYMENT,
    }
    facts = world(ROOT | files)
    assert {p.kind_of_problem for p in facts.problems} == {"not-found"}
    assert facts.declared[0].images == ("nginx:1.25",)


def test_circular_bases_end(world: World) -> None:
    files = {
        "overlay/kustomization.yaml": "resources: [../base]\n",
        "base/kustomization.yaml": "resources: [../overlay]\n",
    }
    assert world(ROOT | files).problems


def test_files_missing_from_the_kustomization_are_not_deployed(world: World) -> None:
    files = {"sets/kustomization.yaml": "resources: [a.yaml]\n", "sets/a.yaml": application("a", of_chart("c"))}
    facts = world(files | {"sets/b.yaml": application("b", of_chart("c"))})
    assert ([a.name for a in facts.declared], [a.name for a in facts.retired]) == (["a"], ["b"])


def test_images_are_renamed_and_retagged(world: World) -> None:
    files = {
        "web.yaml": application("web", in_folder("overlay")),
        "overlay/kustomization.yaml": "resources: [d.yaml]\nimages: [{name: nginx, newName: ghcr.io/n, newTag: '9'}]\n",
        "overlay/d.yaml": DEPLOYMENT,
    }
    assert world(files).declared[0].images == ("ghcr.io/n:9",)


@pytest.mark.slow
def test_exponentially_nested_bases_are_stopped(world: World) -> None:
    files = {f"b{n}/kustomization.yaml": f"resources: [../b{n + 1}, ../b{n + 1}/../b{n + 1}]\n" for n in range(28)}
    files |= {"b28/kustomization.yaml": "resources: [d.yaml]\n", "b28/d.yaml": DEPLOYMENT}
    facts = world({"web.yaml": application("web", in_folder("b0"))} | files)
    assert facts.declared[0].images == ("nginx:1.25",)
    assert "more than 20000 objects" in facts.declared[0].unknown[0]


def test_circular_chart_dependencies_are_stopped(tmp_path) -> None:
    text = "name: c\nversion: '1'\ndependencies:\n"
    text += "".join(f"  - {{name: c, alias: c{n}, version: '1', repository: 'file://.'}}\n" for n in range(20))
    files = {"web.yaml": application("web", in_folder("c")), "c/Chart.yaml": text, "c/templates/d.yaml": DEPLOYMENT}
    facts = read(GitopsSettings(url=str(write(tmp_path, files)), max_work=1), None)
    assert [p.kind_of_problem for p in facts.problems] == ["limit"]


def test_a_hostile_target_is_taken_literally(world: World) -> None:
    patch = "patches: [{target: {kind: '(a|a)*(a+)+b', name: x}, patch: '[{op: remove, path: /spec}]'}]\n"
    files = {
        "overlay/kustomization.yaml": f"resources: [a.yaml]\n{patch}",
        "overlay/a.yaml": application("a" * 60, of_chart("c")),
    }
    assert len(world(ROOT | files).declared) == 2


@pytest.mark.parametrize(
    "entry",
    [
        "https://git.internal.example/me/bases//web?ref=v1",
        "git::https://git.internal.example/me/bases//web",
        "git@git.internal.example:me/bases//web",
        "robot@git.internal.example:me/bases//web",
        "git.internal.example/me/bases//web?ref=v1",
    ],
)
def test_remote_bases_are_reported_without_their_host(entry: str, world: World) -> None:
    facts = world({"a.yaml": application("a", in_folder("web")), "web/kustomization.yaml": f"resources: ['{entry}']\n"})
    (problem,) = facts.problems
    assert problem.message == "a remote base belongs to another repository: me/bases//web"
    assert [text for one in facts.declared for text in one.unknown] == ["a remote base isn't read: me/bases//web"]


@pytest.mark.parametrize(
    ("operation", "index", "items"),
    [
        ("add", "-", "abx"),
        ("add", "-1", "abx"),
        ("add", "-3", "xab"),
        ("replace", "-1", "ax"),
        ("replace", "+1", "ax"),
        ("remove", "-2", "b"),
    ],
)
def test_a_json_patch_reads_a_list_index_like_kustomize(operation: str, index: str, items: str) -> None:
    patch = [{"op": operation, "path": f"/args/{index}", "value": "x"}]
    assert apply_json({"args": ["a", "b"]}, patch) == {"args": list(items)}


def test_a_json_patch_moves_from_a_negative_list_index() -> None:
    patch = [{"op": "move", "from": "/args/-1", "path": "/last"}]
    assert apply_json({"args": ["a", "b"]}, patch) == {"args": ["a"], "last": "b"}


@pytest.mark.parametrize("operation", ["remove", "copy"])
@pytest.mark.parametrize("index", ["2", "-3", "-", "*", "²", pytest.param("9" * 5000, id="huge")])
def test_a_json_patch_fails_on_an_invalid_list_index(operation: str, index: str) -> None:
    path = "/last" if operation == "copy" else f"/args/{index}"
    with pytest.raises(PatchError):
        apply_json({"args": ["a", "b"]}, [{"op": operation, "from": f"/args/{index}", "path": path}])
