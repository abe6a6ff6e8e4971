"""The order of start, circles, and what the page says about data."""

import random
from dataclasses import replace
from graphlib import CycleError, TopologicalSorter
from itertools import chain

import pytest
import yaml

from benchmarks.facts import read_objects
from kubefolio.model.dependencies.graph import list_components
from kubefolio.model.dependencies.rebuild import list_circles, list_secret_keepers, list_stages
from kubefolio.model.dependencies.start import index_awaited
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.dependencies.view import build_pages
from kubefolio.rendering.pages.layout import render_page
from tests.model.backup_objects import data_mover, shop, volume
from tests.model.dependencies.test_platform_edges import release
from tests.model.dependencies.worlds import application, edges, kustomization, manifest, read_repository
from tests.rendering.pages.rendered import seen
from tests.scenarios import SITE, without


def order(facts):
    return [[member.name for member in stage.applications] for stage in list_stages(facts)]


def awaited(facts):
    return {
        waiting.name: [other.name for other in others] for waiting, others in index_awaited(facts).items() if others
    }


def render(objects, edition="private"):
    world = PageData(read_objects(objects), replace(SITE, edition=edition, publishes_gaps=False))
    return render_page(build_pages(world)[0], world).content


def test_components_are_in_order_and_have_a_circle_if_graphlib_finds_one():
    dice = random.Random(36)  # noqa: S311
    for _ in range(200):
        needs = {node: set(dice.sample(range(8), dice.randrange(3))) - {node} for node in range(8)}
        components = list_components(needs)
        started = set()
        for component in components:
            started.update(component)
            assert all(needs[node] <= started for node in component)
        try:
            TopologicalSorter(needs).prepare()
        except CycleError:
            assert len(components) < len(needs)
        else:
            assert len(components) == len(needs)


def test_the_network_comes_first_and_a_database_before_its_users():
    wiki = application("shop/wiki", DB_HOST="postgres.data")
    facts = read_objects([*wiki, *application("data/postgres"), *application("cilium/cilium")])
    assert order(facts) == [["cilium"], ["postgres"], ["wiki"]]


def test_depends_on_orders_through_a_step_without_applications_and_is_no_use(tmp_path):
    settings = [manifest("v1", "ConfigMap", "shop/settings")]
    parts = (application("shop/blog"), settings, application("shop/vault"))
    facts = read_repository(tmp_path, *parts, blog=["settings"], settings=["vault"])
    assert awaited(facts) == {"blog": ["vault"]}
    assert order(facts) == [["vault"], ["blog"]]
    assert edges(facts) == set()


def test_depends_on_is_read_from_the_cluster():
    objects = []
    for name, needs in {"blog": ["wiki"], "wiki": ["blog", "vault"], "vault": []}.items():
        status = {"inventory": {"entries": [{"id": f"shop_{name}_apps_Deployment"}]}}
        objects += [{**kustomization(name, *needs), "status": status}, *application(f"shop/{name}")]
    facts = read_objects(objects)
    assert order(facts) == [["vault"], ["blog", "wiki"]]
    assert [len(circle) for circle in list_circles(facts)] == [2]


@pytest.mark.parametrize(("deployed", "circles"), [("forgejo", [["argocd", "forgejo"]]), ("blog", [])])
def test_a_controller_that_deploys_its_own_git_server_is_in_a_circle(deployed, circles):
    spec = {
        "source": {"repoURL": "http://forgejo.forgejo.svc/me/infra.git"},
        "destination": {"name": "in-cluster", "namespace": deployed},
    }
    status = {"resources": [{"group": "apps", "kind": "Deployment", "namespace": deployed, "name": deployed}]}
    unit = manifest("argoproj.io/v1alpha1", "Application", f"argocd/{deployed}", spec=spec, status=status)
    facts = read_objects([unit, *chain(*(application(f"{name}/{name}") for name in ("argocd", "blog", "forgejo")))])
    assert ("argocd", "forgejo", "application") in edges(facts)
    assert [[member.name for member in circle] for circle in list_circles(facts)] == circles


@pytest.mark.parametrize(
    ("version", "kind", "keepers"),
    [
        ("bitnami.com/v1alpha1", "SealedSecret", ["sealed-secrets"]),
        ("external-secrets.io/v1", "ExternalSecret", ["external-secrets"]),
        ("v1", "ConfigMap", []),
    ],
)
def test_git_or_the_cluster_shows_whose_key_a_rebuild_needs(version, kind, keepers, tmp_path):
    objects = [manifest(version, kind, "shop/token")]
    assert list(list_secret_keepers(read_repository(tmp_path, objects))) == keepers
    assert list(list_secret_keepers(read_objects(objects))) == keepers


def test_an_application_starts_after_the_tool_that_restores_it():
    objects = [*shop(), *volume(), *data_mover(), *application("velero/velero", DB_HOST="postgres.data")]
    assert order(read_objects([*objects, *application("data/postgres")])) == [["postgres"], ["velero"], ["shop"]]


def test_a_volume_of_no_application_is_among_the_losses():
    assert "Other volumes" in render([*shop(), *volume(name="left-over")])
    assert "Other volumes" not in render([*shop(), *volume()])


def test_circles_and_losses_are_private_by_default():
    circle = [*application("web/blog", URL="http://wiki"), *application("web/wiki", URL="http://blog")]
    objects = [*circle, *shop(), *volume()]
    for words in ("Circular dependencies", "Would be lost", "Install by hand"):
        assert words in render(objects)
        assert words not in render(objects, "public")


@pytest.mark.parametrize(
    ("url", "words"),
    [
        (None, "h of changes"),
        ("http://minio.minio.svc", "Would be lost: 1 volume"),
        ("http://nas.lan", "Can't tell"),
    ],
)
def test_a_loss_depends_on_where_the_backup_is(url, words):
    assert words in seen(render([*shop(), *volume(), *data_mover(url)])).text


@pytest.mark.parametrize(
    ("spec", "counts"),
    [({}, True), ({"includedNamespaces": ["other"]}, False), ({"includedResources": ["configmaps"]}, False)],
)
def test_a_restore_counts_for_the_namespaces_whose_volumes_it_had(spec, counts):
    spec = {"backupName": "expired", "includedNamespaces": ["shop"], **spec}
    status = {"phase": "Completed", "completionTimestamp": "2026-10-03T10:00:00Z"}
    restore = manifest("velero.io/v1", "Restore", "velero/drill", spec=spec, status=status)
    assert ("Oct" in seen(render([*shop(), *volume(), *data_mover(), restore])).text) == counts


def test_the_page_stays_small_with_a_thousand_applications():
    applications = (
        application(f"shop/postgres-of-team-{number}", DB_HOST=f"postgres-of-team-{number // 2}")
        for number in range(1000)
    )
    assert len(render(chain(*applications)).encode()) < 60_000


def test_steps_with_the_same_title_are_numbered():
    replica = application("data/mariadb", DB_HOST="postgres.data")
    text = seen(render([*application("data/postgres"), *replica, *application("cilium/cilium")])).text
    assert "Data, part 1 postgres" in text
    assert "Data, part 2 mariadb" in text
    assert "Network cilium" in text


def test_a_steps_title_names_all_that_is_in_it():
    names = ("cilium", "argocd", "longhorn", "traefik", "prometheus")
    text = seen(render(chain(*(application(f"{name}/{name}") for name in names)))).text
    assert "Network and delivery cilium" in text
    assert "Data, observability, and platform longhorn" in text


def test_applications_with_the_same_name_are_told_apart_by_their_namespaces():
    text = seen(render([*application("blue/runner"), *application("green/runner"), *application("blue/wiki")])).text
    assert "blue/runner" in text
    assert "green/runner" in text
    assert "blue/wiki" not in text


def test_nothing_is_installed_by_hand_while_argo_cd_is_unread():
    world = PageData(without(read_objects(shop()), "argocd_applications"), replace(SITE, edition="private"))
    assert "Install by hand" not in render_page(build_pages(world)[0], world).content


POSTGRES = application("data/postgres")
KEYCLOAK = application("auth/keycloak", DB_HOST="postgres.data")
FOR_PEOPLE = application("media/jellyfin") + application("shop/wiki")


@pytest.mark.parametrize(
    ("objects", "stages"),
    [
        (POSTGRES + KEYCLOAK, [["postgres"], ["keycloak"]]),
        (POSTGRES + FOR_PEOPLE, [["postgres"], ["jellyfin", "wiki"]]),
        (POSTGRES + KEYCLOAK + FOR_PEOPLE, [["postgres"], ["jellyfin", "keycloak", "wiki"]]),
        (
            POSTGRES
            + application("data/pgbouncer", DB_HOST="postgres.data")
            + application("auth/keycloak", DB_HOST="pgbouncer.data")
            + FOR_PEOPLE,
            [["postgres"], ["pgbouncer"], ["jellyfin", "keycloak", "wiki"]],
        ),
        (application("ops/loki") + application("ops/grafana", URL="http://loki"), [["grafana", "loki"]]),
    ],
)
def test_the_platform_starts_as_early_as_its_stores_allow_and_applications_for_people_last(objects, stages):
    assert order(read_objects(objects)) == stages


def test_sync_waves_order_the_start_and_none_is_wave_0(tmp_path):
    def in_wave(name, wave):
        source = {"repoURL": "https://charts.example.com", "chart": name, "targetRevision": "1.0.0"}
        spec = {"source": source, "destination": {"name": "in-cluster", "namespace": name}}
        unit = manifest("argoproj.io/v1alpha1", "Application", f"argocd/{name}", spec=spec)
        unit["metadata"]["annotations"] = {"argocd.argoproj.io/sync-wave": wave} if wave else {}
        return unit

    units = [in_wave("wiki", "-1"), in_wave("shop", None), in_wave("blog", "1")]
    (tmp_path / "units.yaml").write_text(yaml.safe_dump_all(units))
    assert order(read_repository(tmp_path)) == [["wiki"], ["shop"], ["blog"]]
    assert order(read_objects(units + application("diary/diary"))) == [["wiki"], ["diary", "shop"], ["blog"]]


def test_a_release_waits_for_what_its_kustomization_depends_on(tmp_path):
    (blog,), vault = release("shop/blog", "blog"), application("shop/vault")
    both = [blog, *release("shop/wiki", "wiki")]
    assert awaited(read_repository(tmp_path, both, vault, blog=["vault"])) == {"blog": ["vault"], "wiki": ["vault"]}
    steps = [
        kustomization("apps", "vault") | applying("shop_blog_helm.toolkit.fluxcd.io_HelmRelease"),
        kustomization("vault") | applying("shop_vault_apps_Deployment"),
    ]
    root = kustomization("root") | applying(
        "flux-system_root_kustomize.toolkit.fluxcd.io_Kustomization",
        "flux-system_apps_kustomize.toolkit.fluxcd.io_Kustomization",
    )
    assert awaited(read_objects([root, *steps, blog, *vault])) == {"blog": ["vault"]}


def applying(*entries):
    return {"status": {"inventory": {"entries": [{"id": entry} for entry in entries]}}}


def test_kustomizations_of_the_same_name_are_told_apart_by_their_namespace(tmp_path):
    for name, needs in {"blog": [{"name": "vault", "namespace": "flux-system"}], "wiki": []}.items():
        step = kustomization(name)
        step["metadata"] = {"name": "app", "namespace": name}
        step["spec"] |= {"targetNamespace": name, "dependsOn": needs, "path": f"./{name}"}
        (tmp_path / name).mkdir()
        (tmp_path / name / "all.yaml").write_text(yaml.safe_dump_all(release(f"{name}/{name}", name)))
        (tmp_path / f"{name}.yaml").write_text(yaml.safe_dump(step))
    assert awaited(read_repository(tmp_path, application("shop/vault"))) == {"blog": ["vault"]}


@pytest.mark.parametrize(("decryption", "keepers"), [({"provider": "sops"}, ["sops"]), (None, [])])
def test_a_rebuild_needs_the_key_with_which_flux_decrypts(decryption, keepers):
    step = kustomization("apps")
    step["spec"]["decryption"] = decryption
    assert list(list_secret_keepers(read_objects([step]))) == keepers


def test_a_rebuild_needs_the_key_of_encrypted_files(tmp_path):
    secret = manifest("v1", "Secret", "shop/token", data={"token": "ENC[AES256_GCM,data:x]"}, sops={"mac": "ENC[x]"})
    assert list(list_secret_keepers(read_repository(tmp_path, [secret]))) == ["sops"]


def test_in_git_a_database_of_an_operator_starts_before_its_user(tmp_path):
    database = [manifest("postgresql.cnpg.io/v1", "Cluster", "data/db")]
    assert order(read_repository(tmp_path, application("shop/wiki", DB_HOST="db-rw.data"), database)) == [
        ["db"],
        ["wiki"],
    ]
