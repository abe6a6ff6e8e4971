"""Each application that's deployed is listed once, and what can't be listed is named."""

import pytest

from tests.sources.gitops.manifests import (
    HELM_REPOSITORY,
    URL,
    application,
    in_folder,
    kustomization,
    of_chart,
    release,
)
from tests.sources.gitops.test_layouts import FLUX, deployment, hosts, ingress, listed, manifest, unread

CHART = {
    "notes/Chart.yaml": "name: notes\nversion: 1.0.0\n",
    "notes/templates/notes.yaml": deployment("notes"),
}
SUBMODULE = (
    '[submodule "stack"]\n\tpath = apps/watch/stack\n\turl = https://me:hunter2@git.example.org/them/stack.git\n'
)


def places(facts):
    return sorted(f"{item.runs_in or item.namespace}/{item.name}" for item in facts.declared if item.listed)


def test_a_folder_that_a_kustomization_and_its_parent_apply_is_one_application(world):
    files = {"apps/notes/ks.yaml": kustomization("notes", "./apps/notes"), "apps/wiki/app.yaml": deployment("wiki")}
    facts = world(FLUX | files | {"apps/notes/app.yaml": deployment("notes") + ingress("notes")})
    assert places(facts) == ["web/notes", "web/wiki"]
    assert listed(facts)["notes"].file == "apps/notes/ks.yaml"
    assert hosts(facts) == {"notes": ["notes.example.com"], "wiki": []}


def test_a_release_that_the_parent_patches_keeps_the_route_beside_it(world):
    patch = "  patches: [{target: {kind: HelmRelease}, patch: '[{op: add, path: /spec/maxHistory, value: 2}]'}]\n"
    files = {"cluster/apps.yaml": kustomization("apps", "./apps", patch)}
    files["apps/notes/ks.yaml"] = kustomization("notes", "./apps/notes")
    facts = world(files | {"apps/notes/app.yaml": release("notes") + ingress("notes")})
    assert hosts(facts) == {"notes": ["notes.example.com"]}


def test_kustomizations_that_apply_each_other_keep_their_workload(world):
    files = {f"apps/notes/{name}.yaml": kustomization(name, "./apps/notes") for name in ("notes", "notes-again")}
    facts = world(FLUX | files | {"apps/notes/app.yaml": deployment("notes")})
    assert [item.images for item in listed(facts).values()] == [("notes:1.0",)]


@pytest.mark.parametrize(("namespace", "expected"), [("web", ["web/notes"]), ("copy", ["copy/notes", "web/notes"])])
def test_a_manifest_is_only_repeated_if_it_goes_to_the_same_namespace(world, namespace, expected):
    files = {"root.yaml": application("apps", in_folder("apps", ", directory: {recurse: true}"))}
    files["apps/notes.yaml"] = application("notes", in_folder("apps/notes"), namespace=namespace)
    assert places(world(files | {"apps/notes/app.yaml": deployment("notes", "")})) == expected


def test_a_folder_that_is_applied_to_another_cluster_too_runs_twice(world):
    remote = "  kubeConfig: {secretRef: {name: edge}}\n"
    files = {"apps/ks.yaml": kustomization("notes", "./apps/notes", remote), "apps/notes/app.yaml": deployment("notes")}
    assert places(world(FLUX | files)) == ["web/notes", "web/notes"]


def test_an_image_policy_does_not_move_its_application_to_flux(world):
    policy = manifest("ImagePolicy", "notes", {}, "flux-system", "image.toolkit.fluxcd.io/v1")
    files = {"cluster/notes.yaml": kustomization("notes", "./notes"), "notes/app.yaml": deployment("notes") + policy}
    assert places(world(files)) == ["web/notes"]


@pytest.mark.parametrize(("folder", "is_own"), [("clusters/{}", False), ("extras/{}", True)])
def test_a_repository_with_the_same_cluster_folders_is_another_one(world, folder, is_own):
    def source(name, url):
        return manifest("GitRepository", name, {"url": url}, "flux-system", "source.toolkit.fluxcd.io/v1")

    files = {}
    for cluster in ("home", "cloud"):
        path = folder.format(cluster)
        more = kustomization("extras", f"./{path}").replace("name: flux-system}", "name: private}")
        sync = kustomization("flux-system", f"./clusters/{cluster}/flux")
        files[f"clusters/{cluster}/flux/sync.yaml"] = sync + source("flux-system", URL)
        files[f"clusters/{cluster}/flux/extras.yaml"] = more + source("private", "https://git.example.org/me/private")
        files[f"{path}/game/app.yaml"] = deployment("game")
    facts = world(files)
    assert any(item.images for item in listed(facts).values()) is is_own
    assert ("repository" in unread(facts)) is not is_own


@pytest.mark.parametrize("has_files", [False, True])
def test_a_base_in_a_submodule_is_named_as_unread(world, has_files):
    files = {".gitmodules": SUBMODULE, "root.yaml": application("watch", in_folder("apps/watch"))}
    files["apps/watch/kustomization.yaml"] = "resources: [./stack/deploy, boards.yaml]\n"
    files["apps/watch/boards.yaml"] = application("boards", of_chart("boards"))
    if has_files:
        files["apps/watch/stack/deploy/kustomization.yaml"] = "resources: []\n"
    facts = world(files)
    assert unread(facts) == ({} if has_files else {"repository": ("root.yaml",)})
    assert "hunter2" not in repr(facts)


def test_a_submodule_beside_plain_manifests_is_named_as_unread(world):
    facts = world({".gitmodules": SUBMODULE, "notes/app.yaml": deployment("notes")})
    assert unread(facts) == {"repository": ("apps/watch/stack",)}


def test_a_chart_that_the_kustomization_beside_it_renders_is_one_application(world):
    inflating = "helmGlobals: {chartHome: ../}\nhelmCharts: [{name: notes}]\n"
    facts = world(CHART | {"notes/kustomization.yaml": inflating})
    assert [item.file for item in facts.declared if item.listed] == ["notes/kustomization.yaml"]


def test_a_chart_that_the_kustomization_beside_it_ignores_is_still_listed(world):
    assert list(listed(world(CHART | {"notes/kustomization.yaml": "resources: []\n"}))) == ["notes"]


@pytest.mark.parametrize(("gathered", "expected"), [("abc", "abc"), ("ab", "abcde"), ("", "abcde")])
def test_a_folder_is_not_deployed_if_a_kustomization_gathers_most_others(world, gathered, expected):
    files = {f"base/{name}/app.yaml": application(name, of_chart("c")) for name in "abcde"}
    files |= {f"base/{name}/kustomization.yaml": "resources: [app.yaml]\n" for name in "abcde"}
    files["home/kustomization.yaml"] = f"resources: {[f'../base/{name}' for name in gathered]}\n"
    assert sorted(listed(world(files))) == list(expected)


def test_a_root_may_lie_beside_the_folders_that_it_gathers(world):
    files = {f"base/{name}/app.yaml": application(name, of_chart("c")) for name in "ab"}
    files["base/root/app.yaml"] = application("root", in_folder("home"))
    files |= {f"base/{name}/kustomization.yaml": "resources: [app.yaml]\n" for name in ("a", "b", "root")}
    facts = world(files | {"home/kustomization.yaml": "resources: [../base/a, ../base/b]\n"})
    assert {item.parent for item in listed(facts).values()} == {"Application/root"}


@pytest.mark.parametrize(
    ("name", "namespace", "is_listed"),
    [("apps", "argocd", False), ("shop-root", "argocd", False), ("apps", "web", True), ("notes", "argocd", True)],
)
def test_a_root_of_another_repository_is_no_application(world, name, namespace, is_listed):
    source = 'repoURL: "https://git.example.org/me/other", path: elsewhere'
    facts = world({"root.yaml": application(name, source, namespace=namespace)})
    assert (name in listed(facts)) is is_listed
    assert unread(facts) == {"repository": ("root.yaml",)}


def test_what_a_gitops_set_may_deploy_is_not_called_unreached(world):
    files = {f"stacks/{name}/app.yaml": deployment(name) for name in ("notes", "wiki", "shop")}
    files["apps/set.yaml"] = manifest("GitOpsSet", "stacks", {}, api="templates.weave.works/v1alpha1")
    assert unread(world(FLUX | files)) == {"GitOpsSets": ("apps/set.yaml",)}


@pytest.mark.parametrize(
    ("more", "expected"),
    [("", {"values": ("wiki/values.yaml",)}), ("helmCharts: [{name: wiki, valuesFile: wiki/values.yaml}]\n", {})],
)
def test_a_kustomization_at_the_top_only_accounts_for_the_values_that_it_names(world, more, expected):
    files = {"kustomization.yaml": f"resources: [notes.yaml]\n{more}", "notes.yaml": deployment("notes")}
    assert unread(world(files | {"wiki/values.yaml": "replicas: 2\n"})) == expected


@pytest.mark.parametrize(("kind", "expected"), [("HelmChart", ["Jinja"]), ("HelmChartConfig", [])])
def test_a_template_of_a_k3s_chart_is_named_as_unread(world, kind, expected):
    assert list(unread(world({"roles/notes.yaml.j2": f"kind: {kind}\nmetadata:\n  name: notes\n"}))) == expected


@pytest.mark.parametrize("parent_path", ["./apps", "./apps/media"], ids=["through a sibling", "directly"])
def test_a_kustomization_that_its_parent_leads_elsewhere_keeps_its_application(world, parent_path):
    patch = "[{op: replace, path: /spec/path, value: ./home}]"
    patches = f"  patches: [{{target: {{kind: Kustomization, name: notes}}, patch: '{patch}'}}]\n"
    files = {"cluster/apps.yaml": kustomization("apps", parent_path, patches), "home/app.yaml": deployment("notes")}
    files["apps/media/ks.yaml"] = kustomization("media", "./apps/media")
    files["apps/media/notes.yaml"] = kustomization("notes", "./empty")
    assert places(world(files | {"empty/settings.yaml": manifest("ConfigMap", "settings", {})})) == ["web/notes"]


@pytest.mark.parametrize("file", ["apps/all.yaml", "apps/unit.yaml"], ids=["read first", "read last"])
def test_a_folder_that_three_nested_kustomizations_apply_is_one_application(world, file):
    files = {file: kustomization("media", "./apps/media"), "apps/media/notes/app.yaml": deployment("notes")}
    files["apps/media/notes/ks.yaml"] = kustomization("notes", "./apps/media/notes")
    assert places(world(FLUX | files)) == ["web/notes"]


@pytest.mark.parametrize(("server", "expected"), [("a", ["copy"]), ("b", ["copy", "notes"])])
def test_a_manifest_is_only_repeated_if_it_goes_to_the_same_server(world, server, expected):
    root = application("apps", in_folder("apps", ", directory: {recurse: true}"))
    child = application("copy", in_folder("apps/notes"))
    files = {"root.yaml": root.replace("kubernetes.default.svc", "a.example.org")}
    files["apps/copy.yaml"] = child.replace("kubernetes.default.svc", f"{server}.example.org")
    assert sorted(listed(world(files | {"apps/notes/app.yaml": deployment("notes")}))) == expected


@pytest.mark.parametrize(
    ("parent", "name", "source", "expected"),
    [
        ("base", "more", in_folder("more"), ["a", "b", "notes"]),
        ("base", "argo-cd", of_chart("argo-cd"), ["a", "argo-cd", "b"]),
        ("clusters", "hub", of_chart("c"), ["a", "b", "hub"]),
        ("base", "hub", of_chart("c"), ["a", "b"]),
    ],
)
def test_what_starts_a_cluster_need_not_be_gathered(world, parent, name, source, expected):
    sources = {"a": of_chart("c"), "b": of_chart("c"), name: source}
    files = {f"{parent}/{each}/app.yaml": application(each, sources[each]) for each in sources}
    files |= {f"{parent}/{each}/kustomization.yaml": "resources: [app.yaml]\n" for each in sources}
    files["home/kustomization.yaml"] = f"resources: [../{parent}/a, ../{parent}/b]\n"
    if name == "more":
        files["more/notes.yaml"] = application("notes", of_chart("notes"))
    assert sorted(listed(world(files))) == expected


@pytest.mark.parametrize("password", ["a/hunter2", "a?hunter2", "a@hunter2"])
def test_a_submodule_is_named_without_its_password(world, password):
    files = {".gitmodules": SUBMODULE.replace("hunter2", password)}
    files["root.yaml"] = application("watch", in_folder("apps/watch"))
    facts = world(files | {"apps/watch/kustomization.yaml": "resources: [stack/deploy]\n"})
    assert listed(facts)["watch"].unknown == ("a remote base isn't read: them/stack.git/deploy",)
    assert "hunter2" not in repr(facts)


def test_an_application_that_is_kept_in_its_own_namespace_is_no_root(world):
    source = 'repoURL: "https://git.example.org/me/other", path: elsewhere'
    kept_there = application("monitoring", source, namespace="monitoring").replace("argocd", "monitoring")
    assert places(world({"root.yaml": kept_there})) == ["monitoring/monitoring"]


@pytest.mark.parametrize(
    ("name", "expected", "parts"),
    [("apps", ["wiki"], {"unrendered": ("root.yaml",)}), ("notes", ["notes", "wiki"], {})],
)
def test_a_root_whose_path_is_missing_is_no_application(world, name, expected, parts):
    files = {"root.yaml": application(name, in_folder("gone"), namespace="argocd")}
    files |= {"wiki.yaml": application("wiki", in_folder("wiki")), "wiki/app.yaml": deployment("wiki")}
    facts = world(files)
    assert sorted(listed(facts)) == expected
    assert unread(facts) == parts


@pytest.mark.parametrize(
    ("name", "is_listed"), [("home-secrets", False), ("sealed-secrets", True), ("notes-manifests", True)]
)
def test_secrets_from_another_repository_are_no_application(world, name, is_listed):
    def source(name, url):
        return manifest("GitRepository", name, {"url": url}, "flux-system", "source.toolkit.fluxcd.io/v1")

    unit = kustomization(name, "./elsewhere").replace("name: flux-system}", "name: private}")
    files = {"apps/unit.yaml": unit + source("private", "https://git.example.org/me/private")}
    facts = world(FLUX | files | {"apps/source.yaml": source("flux-system", URL)})
    assert (name in listed(facts)) is is_listed
    assert unread(facts) == {"repository": ("apps/unit.yaml",)}


@pytest.mark.parametrize(("version", "count"), [("1.0.0", 1), ("2.0.0", 2)])
def test_copies_are_alike_although_one_has_its_source_beside_it(world, version, count):
    files = {f"clusters/{name}/apps.yaml": kustomization("apps", f"./{name}") for name in ("home", "cloud")}
    files |= {"home/notes/app.yaml": release("notes"), "home/notes/source.yaml": HELM_REPOSITORY}
    files["cloud/notes/app.yaml"] = release("notes", version=version)
    files["cloud/sources.yaml"] = kustomization("sources", "./sources")
    assert places(world(files | {"sources/charts.yaml": HELM_REPOSITORY})) == ["web/notes"] * count


@pytest.mark.parametrize(("name", "is_listed"), [("notes-${cluster}", True), ("${app}", False), ("${app}-db", False)])
def test_a_release_is_no_template_if_only_the_end_of_its_name_varies(world, name, is_listed):
    facts = world({"apps/notes/app.yaml": release(f'"{name}"'), "apps/wiki/app.yaml": release("wiki")})
    assert (name in listed(facts)) is is_listed


@pytest.mark.parametrize("root", [{}, {"root.yaml": application("apps", in_folder("apps/notes"), namespace="argocd")}])
def test_an_application_that_is_kept_among_its_own_manifests_is_listed(world, root):
    files = {"apps/notes/unit.yaml": application("notes", in_folder("apps/notes"))}
    facts = world(root | files | {"apps/notes/app.yaml": deployment("notes") + ingress("notes")})
    assert places(facts) == ["web/notes"]
    assert hosts(facts) == {"notes": ["notes.example.com"]}


def test_a_root_that_only_applies_itself_is_no_application(world):
    assert places(world({"apps/root.yaml": application("apps", in_folder("apps"), namespace="argocd")})) == []


@pytest.mark.parametrize(("folder", "expected"), [("apps", {"unrendered": ("apps/shop.yaml",)}), ("archive", {})])
def test_an_application_in_broken_yaml_is_named_as_unread(world, folder, expected):
    files = {"apps/wiki.yaml": application("wiki", of_chart("wiki"))}
    files[f"{folder}/shop.yaml"] = application("shop", of_chart("shop")) + "*** forgotten\n"
    assert unread(world(files)) == expected


def test_an_application_whose_template_fails_is_named_as_unread(world):
    files = {"apps/Chart.yaml": "name: apps\nversion: 1.0.0\n"}
    files["apps/templates/wiki.yaml"] = application("wiki", of_chart("wiki"))
    files["apps/templates/shop.yaml"] = application("shop", of_chart("shop")) + "# {{ .Values.shop.owner.email }}\n"
    facts = world(files)
    assert list(listed(facts)) == ["wiki"]
    assert unread(facts) == {"unrendered": ("apps/templates/shop.yaml",)}


def test_a_virtual_machine_is_named_as_unread(world):
    machine = manifest("VirtualMachine", "router", {"running": True}, api="kubevirt.io/v1")
    facts = world(FLUX | {"apps/router/vm.yaml": machine, "apps/wiki/wiki.yaml": deployment("wiki")})
    assert unread(facts) == {"KubeVirt": ("apps/router/vm.yaml",)}


@pytest.mark.parametrize(("part", "expected"), [("app", "web/shop"), ("worker", "web/price-finder")])
def test_a_workload_called_app_is_not_named_after_its_helper(world, part, expected):
    files = {f"apps/shop/{name}.yaml": deployment(name) for name in (part, "price-finder")}
    files["apps/wiki/wiki.yaml"] = deployment("wiki")
    assert places(world(FLUX | files)) == [expected, "web/wiki"]


@pytest.mark.parametrize("password", ["a/hunter2", "hunter2?a", "hunter2#a", "/hunter2", "a@hunter2"])
def test_no_part_of_a_password_in_a_url_is_kept(world, password):
    url = f"https://me:{password}@git.example.org/them/stack.git"
    files = {"watch.yaml": application("watch", in_folder("apps/watch"))}
    files["apps/watch/kustomization.yaml"] = f"resources: ['{url}/deploy?ref=v1']\n"
    files["shop.yaml"] = application("shop", f"repoURL: '{url}', path: deploy")
    files["wiki.yaml"] = application("wiki", f"repoURL: '{url}', chart: wiki, targetRevision: 1.0.0")
    facts = world(files)
    assert listed(facts)["watch"].unknown == ("a remote base isn't read: them/stack.git/deploy",)
    assert "hunter2" not in repr(facts)


@pytest.mark.parametrize(
    ("more", "expected"),
    [
        (deployment("notes") + "---\n" + application("db", of_chart("postgresql")), ["db", "notes"]),
        (manifest("Cluster", "notes", {"instances": 1}, api="postgresql.cnpg.io/v1"), ["notes"]),
        ("", ["notes"]),
    ],
    ids=["with a child", "an operator's object", "a remote base"],
)
@pytest.mark.parametrize("itself", ["unit.yaml, ", ""])
def test_applying_itself_hides_no_application(world, more, expected, itself):
    resource = "more.yaml" if more else "https://git.example.org/them/notes/deploy?ref=v1.0.0"
    files = {"notes/unit.yaml": application("notes", in_folder("notes")), "notes/more.yaml": more}
    files["notes/kustomization.yaml"] = f"resources: [{itself}'{resource}']\n"
    assert sorted(listed(world(files))) == expected


@pytest.mark.parametrize(("folder", "expected"), [("apps", {"unrendered": ("apps/shop.yaml",)}), ("other", {})])
def test_a_broken_release_that_the_entry_point_leads_to_is_named_as_unread(world, folder, expected):
    files = {"apps/wiki.yaml": release("wiki"), f"{folder}/shop.yaml": release("shop") + "*** forgotten\n"}
    assert unread(world(FLUX | files, path="cluster")) == expected


@pytest.mark.parametrize(
    ("values", "parts"),
    [("shop: {owner: {email: a}}", {}), ("other: 1", {"unrendered": ("apps/templates/shop.yaml",)})],
)
def test_a_template_that_only_needs_its_values_file_is_not_unread(world, values, parts):
    files = {"apps/Chart.yaml": "name: apps\nversion: 1.0.0\n", "apps/values-dev.yaml": values}
    files["apps/templates/shop.yaml"] = application("shop", in_folder("shop")) + "# {{ .Values.shop.owner.email }}\n"
    files["shop/app.yaml"] = deployment("shop")
    assert unread(world(files)) == parts
