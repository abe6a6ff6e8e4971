"""Argo CD syncs repositories of different layouts. Git, the cluster and both must then show the same applications."""

from datetime import UTC, datetime

import pytest
from msgspec.structs import replace

from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.model.applications import applications
from kubefolio.model.ownership import find_managed_workloads, list_orphans
from kubefolio.sources import kubernetes
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from kubefolio.sources.kubernetes.client import KubernetesSettings
from tests.model.manifests import thing
from tests.model.programs import program, route, summarise
from tests.privacy import public
from tests.real.servers.argocd import API, IN_CLUSTER, build_application
from tests.real.servers.process import wait_until
from tests.scenarios.objects import found

RECURSE = {"recurse": True}
OF_RELEASE = {"app.kubernetes.io/instance": "{{ .Release.Name }}"}


def namespaces(*names):
    return [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}} for name in names]


def one_for_all(url):
    files = {
        "apps/namespaces.yaml": namespaces("git", "blog"),
        "apps/gitea/all.yaml": program("git/gitea", "gitea/gitea:1.24.2", host="git", size=5),
        "apps/gitea/db.yaml": program("git/postgres", "postgres:17.5", size=2, stateful=2),
        "apps/blog/all.yaml": program("blog/ghost", "ghost:5.1.0", host="blog") + program("blog/mysql", "mysql:8.4"),
    }
    root = build_application("workloads", url, "apps", namespace="default", directory=RECURSE)
    return root, files, {"gitea": ("1.24.2", "git", [2, 2, 5]), "ghost": ("5.1.0", "blog", [])}


def flat_folder_with_a_shared_route(url):
    files = {
        "media/sonarr.yaml": program("/sonarr", "linuxserver/sonarr:4.0.1", size=1),
        "media/komga.yaml": program("/komga", "gotson/komga:1.2.0", uses="mariadb"),
        "media/db.yaml": program("/mariadb", "mariadb:11.4", size=3),
        "media/routes.yaml": route("/all", shows="sonarr", comics="komga"),
    }
    expected = {"sonarr": ("4.0.1", "shows", [1]), "komga": ("1.2.0", "comics", [3])}
    return build_application("media", url, "media"), files, expected


def app_of_apps_with_routes_apart(url):
    files = {
        "root/wiki.yaml": build_application("wiki", url, "wiki"),
        "root/routes.yaml": build_application("routes", url, "routes", namespace="wiki"),
        "wiki/all.yaml": program("/wiki", "acme/wiki:2.5.0", size=4),
        "routes/all.yaml": route("/front", wiki="wiki"),
    }
    expected = {"wiki": ("2.5.0", "wiki", [4])}
    return build_application("root", url, "root", namespace="argocd"), files, expected


def application_set(url):
    name = "{{path.basename}}"
    template = {"metadata": {"name": name}, "spec": build_application(name, url, "{{path}}")["spec"]}
    generator = {"git": {"repoURL": url, "revision": "main", "directories": [{"path": "apps/*"}]}}
    files = {
        "apps/mealie/all.yaml": program("/mealie", "acme/mealie:v3.0.1", host="food") + program("/redis", "redis:8.0"),
        "apps/arr/lidarr.yaml": program("/lidarr", "linuxserver/lidarr:2.1.0", host="music", size=1),
        "apps/arr/radarr.yaml": program("/radarr", "linuxserver/radarr:5.1.0", host="films", size=2),
    }
    spec = {"generators": [generator], "template": template}
    expected = {"mealie": ("v3.0.1", "food", []), "lidarr": ("2.1.0", "music", [1]), "radarr": ("5.1.0", "films", [2])}
    return thing("argoproj.io/v1alpha1", "ApplicationSet", "argocd/all", spec), files, expected


def switched_on_by_the_labels_of_a_cluster(url):
    labels = {"argocd.argoproj.io/secret-type": "cluster", "addons": "true", "size": "small"}
    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "home", "labels": labels},
        "stringData": {"name": "home", "server": IN_CLUSTER},
    }

    def build_set(name, selected):
        spec = build_application(name, url, "{{ .values.folder }}")["spec"]
        spec["destination"]["server"] = "{{ .server }}"
        template = {"metadata": {"name": "{{ .name }}-{{ .app }}"}, "spec": spec}
        clusters = {"selector": {"matchLabels": selected}, "values": {"folder": "{{ .metadata.labels.size }}"}}
        defaults = {"elements": [{"app": name, "values": {"folder": "big"}}]}
        generator = {"matrix": {"generators": [{"clusters": clusters}, {"list": defaults}]}}
        spec = {"goTemplate": True, "generators": [generator], "template": template}
        return thing("argoproj.io/v1alpha1", "ApplicationSet", f"argocd/{name}", spec)

    files = {
        "sets/all.yaml": [secret, build_set("memos", {"addons": "true"}), build_set("off", {"addons": "false"})],
        "small/all.yaml": program("/memos", "acme/memos:0.25.0", host="memos", size=1),
        "big/all.yaml": program("/memos", "acme/memos:0.26.0", host="memos", size=9),
    }
    return build_application("addons", url, "sets", namespace="argocd"), files, {"home-memos": ("0.25.0", "memos", [1])}


def overlay_of_several_bases(url):
    overlay = {
        "resources": ["../../base"],
        "namespace": "office",
        "images": [{"name": "acme/payroll", "newTag": "2.0"}],
    }
    files = {
        "base/kustomization.yaml": "resources: [payroll/all.yaml, payroll/worker.yaml, invoices/all.yaml]",
        "base/payroll/all.yaml": program("/payroll", "acme/payroll:1.0", host="pay"),
        "base/payroll/worker.yaml": program("/payroll-worker", "acme/payroll:1.0", size=6),
        "base/invoices/all.yaml": program("/invoices", "acme/invoices:3.3", host="bills"),
        "overlays/prod/kustomization.yaml": overlay,
    }
    expected = {"payroll": ("2.0", "pay", [6]), "invoices": ("3.3", "bills", [])}
    return build_application("office", url, "overlays/prod"), files, expected


def one_chart_for_two_releases(url):
    name = "{{ .Release.Name }}"
    files = {
        "chart/Chart.yaml": "apiVersion: v2\nname: generic\nversion: 1.0.0",
        "chart/templates/a.yaml": program(f"/{name}-web", f"acme/{name}:1.5", host=name, size=1, labels=OF_RELEASE),
        "chart/templates/b.yaml": program(f"/cache-{name}", "redis:8.0", labels=OF_RELEASE),
    }
    root = build_application("tools", url, "chart")
    source = root["spec"].pop("source")
    root["spec"]["sources"] = [source | {"helm": {"releaseName": release}} for release in ("polls", "paste")]
    return root, files, {"polls": ("1.5", "polls", [1]), "paste": ("1.5", "paste", [1])}


def services_of_one_product(url):
    files = {
        "shop/front/all.yaml": program("/frontend", "acme/shop:7.0", host="shop"),
        "shop/carts/all.yaml": program("/carts", "acme/carts:1.1"),
        "shop/orders/all.yaml": program("/orders", "acme/orders:1.2", size=8, stateful=1),
    }
    return build_application("shop", url, "shop", directory=RECURSE), files, {"shop": ("7.0", "shop", [8])}


LAYOUTS = (
    one_for_all,
    flat_folder_with_a_shared_route,
    app_of_apps_with_routes_apart,
    application_set,
    switched_on_by_the_labels_of_a_cluster,
    overlay_of_several_bases,
    one_chart_for_two_releases,
    services_of_one_product,
)


def look(cluster):
    settings = KubernetesSettings(kubeconfig=str(cluster.server.kubeconfig))
    return FactSet(**kubernetes.read(settings, datetime.now(UTC), lambda _: None, lambda _: None))


@pytest.fixture(scope="module")
def synced(cluster, git, argocd):
    """Return the facts of a cluster that runs all layouts."""
    claims = 0
    for layout in LAYOUTS:
        root, files, expected = layout(git.url(layout.__name__))
        git.commit(layout.__name__, files | {"bootstrap/root.yaml": root})
        cluster.apply([root])
        claims += sum(len(sizes) for _, _, sizes in expected.values())
    argocd.wait_until_synced("workloads", "media", "root", "wiki", "routes", "mealie", "arr", "office", "tools", "shop")
    argocd.wait_until_synced("addons", "home-memos")

    def count_bound():
        items = cluster.server.get("/api/v1/persistentvolumeclaims")["items"]
        return sum(item["status"]["phase"] == "Bound" for item in items)

    wait_until(lambda: count_bound() == claims, "all claims are bound")
    pods = "/api/v1/pods?fieldSelector=status.phase!=Running"
    wait_until(lambda: not cluster.server.get(pods)["items"], "all pods run")
    return look(cluster)


@pytest.mark.parametrize("layout", LAYOUTS)
def test_git_the_cluster_and_both_agree(layout, synced, git):
    url = git.url(layout.__name__)
    _, _, expected = layout(url)
    declared = found(*read(GitopsSettings(url=str(git.folder(layout.__name__))), None).declared, source="gitops")
    assert summarise(applications(FactSet(declared_applications=declared))) == expected
    for facts in (synced, replace(synced, declared_applications=declared)):
        own = [application for application in applications(facts) if application.gitops.sources[0].repository == url]
        assert summarise(own) == expected
        assert {application.sync for application in own} == {"Synced"}
        assert {bool(application.declared) for application in own} == {bool(seen(facts.declared_applications))}


def test_aliases_change_no_group(synced):
    def count_objects(facts):
        return sorted((len(one.workloads), len(one.routes), len(one.claims)) for one in applications(facts))

    assert count_objects(public(synced, software="alias")) == count_objects(synced)


@pytest.mark.usefixtures("synced")
def test_a_deleted_workload_only_affects_its_own_part(cluster, argocd):
    cluster.server.patch(f"{API}/applications/media", {"spec": {"syncPolicy": None}})
    cluster.server.kubectl("delete", "--namespace=media", "deployment/komga")
    argocd.wait_for("media", lambda status: status["sync"]["status"] == "OutOfSync", "differs")
    states = {one.name: (one.sync, one.health) for one in applications(look(cluster))}
    assert (states["sonarr"], states["komga"]) == (("Synced", "Healthy"), ("OutOfSync", "Missing"))


@pytest.mark.usefixtures("synced")
def test_a_copy_and_a_leftover_are_not_managed_though_argo_cd_lists_them(cluster, git, argocd):
    cluster.server.patch(f"{API}/applications/shop", {"spec": {"syncPolicy": None}})
    original = cluster.server.get("/apis/apps/v1/namespaces/shop/deployments/frontend")
    mark = {key: value for key, value in original["metadata"]["annotations"].items() if key.endswith("/tracking-id")}
    cluster.apply([thing("apps/v1", "Deployment", "shop/trial", original["spec"] | {"replicas": 0}, annotations=mark)])
    git.commit(services_of_one_product.__name__, {"shop/carts/all.yaml": None})
    argocd.refresh("shop")

    def lists_both(status):
        listed = {item["name"]: item for item in status["resources"] if item["kind"] == "Deployment"}
        return "status" not in listed["trial"] and listed["carts"]["requiresPruning"]

    argocd.wait_for("shop", lists_both, "lists the copy and the leftover")
    facts = look(cluster)
    assert {workload.name for workload in find_managed_workloads(facts).unmanaged} == {"carts", "trial"}
    assert ("Service", "carts") in {(orphan.kind, orphan.name) for orphan in list_orphans(facts)}
    assert len(find_managed_workloads(public(facts, gaps="publish")).unmanaged) == 2
