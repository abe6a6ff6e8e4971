"""Detection of applications from labels, releases, GitOps objects and namespaces."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import msgspec
import pytest

from benchmarks.facts import read_objects
from kubefolio.facts.base import Missing, attempt
from kubefolio.facts.factset import FactSet
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.software import Software
from kubefolio.measures import measure_all
from kubefolio.model.applications import Application, applications, list_with_apart
from tests.editions import answered
from tests.model.manifests import deployment, labels, read_world, service, thing
from tests.privacy import public
from tests.scenarios import scenario, without
from tests.scenarios.objects import U, application, found, managed, owned_by, pod

HELM = {"meta.helm.sh/release-name": "shop", "meta.helm.sh/release-namespace": "shop"}


def find(*objects: dict[str, Any]) -> dict[str, Application]:
    """Return the applications of a cluster with these objects, by name."""
    return {one.name: one for one in list_with_apart(read_objects(objects))}


def parts(one: Application) -> list[str]:
    return sorted(str(each.name) for each in one.workloads)


@pytest.mark.parametrize(
    ("world", "expected"),
    [
        (
            "gke",
            {
                "guestbook": ("", "network", "Degraded", ""),
                "ingress-nginx": ("Helm", "internet", "Healthy", "v1.13.3"),
                "shop": ("Helm", "internet", "Healthy", "2.7.0"),
                "toolbox": ("", "inside", "Healthy", ""),
            },
        ),
        (
            "eks",
            {
                "emqx": ("", "internet", "Healthy", "5.8.6"),
                "game-2048": ("", "internet", "Healthy", "latest"),
                "kafka": ("", "network", "Healthy", "4.1.0"),
                "payroll": ("", "network", "Healthy", ""),
            },
        ),
        ("aks", {"pets": ("", "internet", "Healthy", ""), "reports": ("", "network", "Healthy", "3.2.1")}),
    ],
)
def test_cluster_without_gitops_has_helm_releases_and_applied_manifests(
    world: str, expected: dict[str, tuple[str, ...]]
) -> None:
    facts = answered(read_world(world))
    seen = {one.name: (one.deployed_by, one.zone, one.health, one.version) for one in applications(facts)}
    assert seen == expected
    measured = measure_all(facts)
    assert measured["applications.total"].value == len(expected)
    assert isinstance(measured["applications.synced"].value, Missing)


def test_helm_release_has_its_workloads_volumes_and_team() -> None:
    shop = next(one for one in applications(read_world("gke")) if one.name == "shop")
    assert parts(shop) == ["shop-postgresql", "shop-web"]
    assert [one.name for one in shop.claims] == ["data-shop-postgresql-0"]
    assert [(chart.name, chart.version) for chart in shop.charts] == [("postgresql", "16.7.27"), ("shop", "1.4.2")]
    assert shop.team == "storefront"


@pytest.mark.parametrize("world", ["gke", "eks", "aks"])
def test_public_edition_has_the_same_applications_without_addresses_and_teams(world: str) -> None:
    private = read_world(world)
    shown = public(private)
    kept = [sorted((one.zone, one.health, one.version) for one in applications(facts)) for facts in (private, shown)]
    assert kept[0] == kept[1]
    assert {one.team for one in applications(shown)} == {""}
    assert {address for one in shown.services.known for address in one.external_addresses} == set()


def test_release_named_after_a_version_is_named_after_its_namespace() -> None:
    marks = labels(managed_by="Helm", instance="v0.49.0-17.1.3") | {"helm.sh/chart": "grafana-6.14.1"}
    assert list(find(deployment("monitoring/grafana", labels=marks))) == ["monitoring"]


def test_gitops_takes_precedence_over_helm_labels() -> None:
    argo = thing(
        *("argoproj.io/v1alpha1", "Application", "argocd/store"),
        {"destination": {"namespace": "shop"}},
        status={"resources": [{"group": "apps", "kind": "Deployment", "namespace": "shop", "name": "web"}]},
    )
    seen = find(argo, deployment("shop/web", annotations=HELM), service("shop/web"))
    assert {name: one.deployed_by for name, one in seen.items()} == {"store": "Argo CD"}
    assert [one.name for one in seen["store"].services] == ["web"]  # Argo CD doesn't list it


def test_recommended_labels_name_applications_without_a_release() -> None:
    seen = find(
        deployment("a/web", labels=labels(part_of="store", instance="web")),
        deployment("a/cart", labels=labels(part_of="store", name="cart")),
        deployment("b/api", labels=labels(instance="billing", name="api")),
        deployment("c/bot", labels=labels(name="bot")),
        deployment("c/other"),
    )
    assert {name: parts(one) for name, one in seen.items()} == {
        "store": ["cart", "web"],
        "billing": ["api"],
        "bot": ["bot", "other"],  # the only application of its namespace
    }


def test_namespace_is_the_last_resort_for_an_application() -> None:
    seen = find(deployment("wiki/web"), deployment("wiki/db"), deployment("default/web"), deployment("default/web-db"))
    assert {name: parts(one) for name, one in seen.items()} == {"wiki": ["db", "web"], "web": ["web", "web-db"]}


def test_namespace_with_several_products_has_an_application_for_each() -> None:
    seen = find(
        deployment("media/jellyfin", "jellyfin/jellyfin:10.10.3"),
        deployment("media/sonarr", "linuxserver/sonarr:4.0.11"),
        deployment("media/sonarr-db", "postgres:17"),
        deployment("photos/server", "immich-app/immich-server:v2"),
        deployment("photos/learning", "immich-app/immich-machine-learning:v2"),
    )
    assert {name: parts(one) for name, one in seen.items()} == {
        "jellyfin": ["jellyfin"],
        "photos": ["learning", "server"],
        "sonarr": ["sonarr", "sonarr-db"],
    }


@pytest.mark.parametrize("edition", [lambda facts: facts, public])
def test_shared_namespace_has_an_application_for_each_service_of_its_own(edition: Callable[[FactSet], FactSet]) -> None:
    names = ("payroll", "invoices", "timesheets", "mediawiki")
    facts = read_objects(
        [
            *(deployment(f"office/{name}", f"acme/{name}:1.39") for name in names),
            *(service(f"office/{name}") for name in names),
            deployment("office/payroll-worker", "acme/payroll:1.39"),
        ]
    )
    found = applications(edition(facts))
    assert sorted(len(one.workloads) for one in found) == [1, 1, 1, 2]
    assert [one.software.name for one in found if one.software] == ["MediaWiki"]


@pytest.mark.parametrize(
    "names",
    [
        ("web", "worker", "redis"),
        ("carts", "orders", "front-end"),
        ("carts", "orders", "rabbitmq"),
        ("shop-carts", "shop-orders"),
        ("shop", "orders"),
    ],
)
def test_parts_of_an_application_are_called_after_their_namespace(names: tuple[str, ...]) -> None:
    seen = find(*(make(f"shop/{name}") for name in names for make in (deployment, service)))
    assert {name: parts(one) for name, one in seen.items()} == {"shop": sorted(names)}


def test_workloads_without_a_service_are_parts_of_their_namespace() -> None:
    assert list(find(deployment("shop/carts"), deployment("shop/orders"), service("shop/carts"))) == ["shop"]


def test_declared_application_runs_in_the_namespace_of_its_manifests() -> None:
    declared = DeclaredApplication(
        name=U("jellyfin"),
        namespace=U("argocd"),
        engine="argocd",
        kind="Application",
        runs_in=U("media"),
    )
    (one,) = applications(FactSet(declared_applications=found(declared, source="gitops")))
    assert one.namespace == "media"


def test_platform_workloads_are_not_applications_unless_released() -> None:
    helm = {"meta.helm.sh/release-name": "traefik", "meta.helm.sh/release-namespace": "kube-system"}
    seen = find(
        deployment("kube-system/coredns", labels={"k8s-app": "kube-dns"}),
        deployment("openshift-dns/dns", labels=labels(name="dns")),
        deployment("kube-system/traefik", annotations=helm),
    )
    assert list(seen) == ["traefik"]


def test_operator_objects_belong_to_their_custom_resource() -> None:
    """Custom resources aren't read: their application comes from Argo CD, or is the only release in the namespace."""
    made = {"ownerReferences": [{"kind": "Redis", "name": "cache", "controller": True}]}
    chained = {"ownerReferences": [{"kind": "Deployment", "name": "cache-0", "controller": True}]}
    seen = find(
        deployment("shop/web", annotations=HELM), deployment("shop/cache-0", **made), deployment("shop/x", **chained)
    )
    assert {name: parts(one) for name, one in seen.items()} == {"shop": ["cache-0", "web", "x"]}


def test_pods_of_a_database_belong_to_the_application_that_declares_it() -> None:
    facts = msgspec.structs.replace(
        scenario("healthy"),
        argocd_applications=found(application("immich", [managed("Cluster", "web", "pg")])),
        pods=found(pod("pg-1", owner=owned_by("Cluster", "pg"), claims=(U("data"),))),
    )
    immich = next(one for one in applications(facts) if one.name == "immich")
    assert ([one.name for one in immich.pods], [one.name for one in immich.claims]) == (["pg-1"], ["data"])


def test_unmanaged_workload_is_an_application_only_with_a_route_or_data() -> None:
    argo = thing("argoproj.io/v1alpha1", "Application", "argocd/store", {"destination": {"namespace": "store"}})
    tools = deployment("tools/netshoot", labels=labels(name="netshoot"))
    assert list(find(tools)) == ["netshoot"]
    assert list(find(argo, tools)) == ["store"]
    assert list(find(argo, tools, service("tools/netshoot"))) == ["netshoot", "store"]


def flux(kind: str, name: str, *inventory: str) -> dict[str, Any]:
    version = "kustomize.toolkit.fluxcd.io/v1" if kind == "Kustomization" else "helm.toolkit.fluxcd.io/v2"
    status = {"inventory": {"entries": [{"id": one, "v": "v1"} for one in inventory]}}
    return thing(version, kind, f"media/{name}", status=status)


def test_flux_kustomization_with_one_release_is_part_of_it() -> None:
    """As in most home-ops repositories: a Kustomization with a HelmRelease, its claim and its route."""
    labelled = {"helm.toolkit.fluxcd.io/name": "immich", "helm.toolkit.fluxcd.io/namespace": "media"}
    seen = find(
        flux(
            "Kustomization", "immich", "media_immich_helm.toolkit.fluxcd.io_HelmRelease", "media_tool_apps_Deployment"
        ),
        flux("Kustomization", "settings", "media_settings__ConfigMap"),
        flux("Kustomization", "plain", "media_plain_apps_Deployment"),
        flux("HelmRelease", "immich"),
        deployment("media/immich-server", labels=labelled),
        deployment("media/tool"),
        deployment("media/plain"),
    )
    assert {name: parts(one) for name, one in seen.items()} == {"immich": ["immich-server", "tool"], "plain": ["plain"]}
    assert {one.deployed_by for one in seen.values()} == {"Flux"}


def test_version_of_a_plugin_is_not_that_of_the_application() -> None:
    assert find(deployment("velero/velero", "velero/velero-plugin-for-aws:v1.14.2"))["velero"].version == ""


def test_without_a_cluster_applications_have_no_health() -> None:
    facts = FactSet(**{name: getattr(scenario("healthy"), name) for name in ("declared_applications", "history")})
    (web,) = applications(facts)
    assert (web.name, web.deployed_by, web.health, web.zone) == ("web", "Argo CD", "", "unknown")
    assert [(chart.name, chart.version) for chart in web.charts] == [("grafana", "9.1.0")]
    assert measure_all(facts)["applications.total"].value == 1
    assert isinstance(measure_all(facts)["applications.healthy"].value, Missing)


def test_unread_facts_are_missing_not_an_empty_cluster() -> None:
    missing = attempt(lambda: applications(FactSet()))
    assert isinstance(missing, Missing)
    assert missing.cause == "not-configured"


@pytest.mark.parametrize("field", ["deployments", "argocd_applications"])
def test_forbidden_resources_make_the_number_of_applications_partial(field: str) -> None:
    total = measure_all(without(read_world("gke"), field))["applications.total"]
    assert total.gap.cause == "forbidden"
    assert total.note == "Only counts the part of the cluster that could be read."


def test_applications_of_argo_cd_are_known_without_their_workloads() -> None:
    facts = without(scenario("healthy"), "deployments")
    assert [one.name for one in applications(facts)] == ["db", "web"]


@pytest.mark.parametrize(
    ("image", "version"),
    [
        ("ghcr.io/immich-app/immich-server:v2.9.1", "v2.9.1"),
        ("example/app:4f2a1bc", "1.2.3"),
        ("example/app:sha-4f2a1bc9", "1.2.3"),
        ("example/app:main", "1.2.3"),
        ("example/app@sha256:0f", "1.2.3"),
        ("example/app:20251103", "20251103"),
    ],
)
def test_version_is_a_tag_or_a_label_and_never_a_commit(image: str, version: str) -> None:
    (one,) = find(deployment("immich/server", image, labels=labels(version="1.2.3"))).values()
    assert one.version == version


@pytest.mark.parametrize(
    ("image", "version", "tag"),
    [
        (f"example/app:sha-4f2a1bc{'9' * 33}", "", "sha-4f2a1bc"),
        ("example/app:4f2a1bc9", "", "4f2a1bc"),
        ("example/app:4f2a1bc9", "1.2.3", ""),
        ("example/app:main", "", ""),
    ],
)
def test_a_commit_is_kept_as_a_tag_if_nothing_names_a_version(image: str, version: str, tag: str) -> None:
    (one,) = find(deployment("shop/app", image, labels=labels(version=version))).values()
    assert one.commit_tag == tag


def test_application_that_lacks_pods_is_degraded_until_it_had_time_to_start() -> None:
    def health(**status: Any) -> str:
        owner = [{"kind": "ReplicaSet", "name": "web-1", "controller": True}]
        one = thing("v1", "Pod", "web/web-1-x", status={"phase": "Pending", **status}, ownerReferences=owner)
        return find(deployment("web/web", ready=0), one)["web"].health

    waiting = {"name": "a", "state": {"waiting": {"reason": "CrashLoopBackOff"}}}
    assert health(startTime="2026-11-20T11:58:00Z") == "Progressing"
    assert health(startTime="2026-11-20T11:00:00Z") == "Degraded"
    assert health(startTime="2026-11-20T11:58:00Z", containerStatuses=[waiting]) == "Degraded"


@pytest.mark.parametrize("namespace", ["default", "monitoring", "acme"])
@pytest.mark.parametrize("owners", [[], [{"kind": "Kafka", "name": "broker", "controller": True}]])
def test_a_stranger_with_a_service_is_no_part_of_the_release_beside_it(namespace, owners) -> None:
    release = deployment(f"{namespace}/web", annotations=HELM | {"meta.helm.sh/release-namespace": namespace})
    seen = find(release, deployment(f"{namespace}/broker", ownerReferences=owners), service(f"{namespace}/broker"))
    assert {name: parts(one) for name, one in seen.items()} == {"broker": ["broker"], "shop": ["web"]}


def test_one_tool_is_no_part_of_another_whose_namespace_it_uses() -> None:
    seen = find(*(make(f"kafka/{name}") for name in ("kafka", "prometheus") for make in (deployment, service)))
    assert list(seen) == ["kafka", "prometheus"]


@pytest.mark.parametrize(("others", "software"), [(3, "immich"), (2, None)])
def test_a_first_word_that_four_names_share_is_the_owners_prefix(others: int, software: str | None) -> None:
    names = ["acme-immich", *(f"acme-tool{number}" for number in range(others))]
    seen = find(*(deployment(f"{name}/main") for name in names))
    assert getattr(seen["acme-immich"].software, "id", None) == software


def test_an_icon_is_found_by_the_software_else_by_the_name() -> None:
    software = (Software("wiki", name="Our wiki", icon="bookstack"), Software("shop", name="Our shop"))
    facts = read_objects(deployment(f"{name}/main") for name in ("shop", "till", "wiki"))
    products = [one.product for one in applications(msgspec.structs.replace(facts, software=software))]
    assert products == ["Our shop", "till", "bookstack"]


def test_an_application_without_a_team_has_that_of_its_namespace() -> None:
    namespace = thing("v1", "Namespace", "/shop", labels={"team": "sales"})
    assert find(namespace, deployment("shop/shop"))["shop"].team == "sales"
    assert find(namespace, deployment("shop/shop", labels={"team": "web"}))["shop"].team == "web"


def test_a_key_has_the_deployer_and_the_namespace() -> None:
    assert find(deployment("shop/web", annotations=HELM))["shop"].key == ("Helm", "shop", "shop")


def test_the_label_that_helm_gives_a_new_chart_is_no_version() -> None:
    (shop,) = find(deployment("web/shop", "acme/shop:latest", labels=labels(version="1.16.0"))).values()
    assert shop.version == "latest"
