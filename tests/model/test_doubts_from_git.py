"""From Git alone, a list is right or says that it may not be, and a guess is called one."""

import json
from datetime import UTC, datetime

import pytest
import yaml

from benchmarks.facts import read_objects
from kubefolio.collect.read import read_live
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.model.applications import applications
from kubefolio.model.dependencies.waves import index_main_waves
from kubefolio.model.guesses import has_guessed_exposure, has_guessed_version
from kubefolio.rendering.components.unread import describe_unread
from kubefolio.sources.kubernetes.client import KubernetesSettings
from tests.editions import answered
from tests.model.dependencies.worlds import application, edges, manifest, read_folders, read_repository, route
from tests.sources.gitops.manifests import URL, application_set


def names(facts):
    return [each.name for each in applications(facts)]


def read_units(folder, *units):
    (folder / "units.yaml").write_text(yaml.safe_dump_all(units))
    return read_repository(folder)


def unit(name, wave=0, path="", **values):
    source = {"repoURL": "https://charts.example", "chart": name, "helm": {"valuesObject": values}}
    spec = {"source": {"repoURL": URL, "path": path} if path else source, "destination": {"namespace": name}}
    body = manifest("argoproj.io/v1alpha1", "Application", f"argocd/{name}", spec=spec)
    body["metadata"]["annotations"] = {"argocd.argoproj.io/sync-wave": str(wave)}
    return body


POD = {"spec": {"containers": [{"name": "main", "image": "example/notes:1.0"}]}}


@pytest.mark.parametrize(
    "change",
    [
        {"metadata": {"name": "APP_NAME"}},
        {"apiVersion": "extensions/v1beta1"},
        {"spec": {"replicas": 2}},
        {"metadata": {"name": "notes"}, "spec": {"template": POD}},
    ],
    ids=["name", "version", "no container", "no selector"],
)
def test_what_the_api_server_would_refuse_is_not_listed_but_named(tmp_path, change):
    facts = read_folders(tmp_path, {"apps": [*application("web/wiki"), application("notes/notes")[0] | change]})
    assert names(facts) == ["wiki"]
    assert describe_unread(facts) == ["Not listed: objects that the API server would refuse (apps/all.yaml)."]


@pytest.mark.parametrize(
    ("backend", "is_stray"),
    [([], True), (application("media/photos"), False), ([manifest("v1", "Service", "media/photos", spec={})], False)],
    ids=["nothing", "an application", "a machine outside"],
)
def test_a_route_to_no_application_means_that_there_may_be_more(tmp_path, backend, is_stray):
    folders = {"apps": [*application("web/wiki"), *backend], "configs": [route("media/photos", "photos.example.com")]}
    notices = describe_unread(read_folders(tmp_path, folders))
    assert ["routes lead to no application" in notice for notice in notices] == [True] * is_stray


@pytest.mark.parametrize(
    ("settings", "expected"), [({}, ["keeper", "main", "wiki"]), ({"DB_HOST": "main-rw"}, ["keeper", "wiki"])]
)
def test_a_database_that_only_others_use_is_not_its_neighbours(tmp_path, settings, expected):
    database = manifest("postgresql.cnpg.io/v1", "Cluster", "data/main", spec={"instances": 1})
    wiki = application("web/wiki", DB_HOST="main-rw.data.svc")
    facts = read_folders(tmp_path, {"keeper": [*application("data/keeper", **settings), database], "wiki": wiki})
    assert names(facts) == expected
    assert edges(facts) == {("wiki", "keeper" if settings else "main", "database")}


def test_a_set_beyond_the_limit_names_the_limit_and_not_its_generators(tmp_path):
    elements = ", ".join(f"{{name: a{number}}}" for number in range(5001))
    (tmp_path / "set.yaml").write_text(application_set(f"[{{list: {{elements: [{elements}]}}}}]"))
    [notice] = describe_unread(read_repository(tmp_path))
    assert notice.endswith("limit of kubefolio (set.yaml): a generator gives more than 5000 sets of parameters.")


def test_only_what_the_values_of_an_unrendered_chart_tell_is_a_guess(tmp_path):
    balancer = {"type": "LoadBalancer", "loadBalancerIP": "192.168.1.9"}
    workload, service = application("blog/blog")
    service["spec"] |= balancer
    (tmp_path / "blog").mkdir()
    (tmp_path / "blog/all.yaml").write_text(yaml.safe_dump_all([workload, service]))
    facts = answered(
        read_units(tmp_path, unit("blog", path="blog"), unit("wiki", image={"tag": "2.0.0"}, service=balancer))
    )
    answers = [(each.zone, has_guessed_version(each), has_guessed_exposure(each)) for each in applications(facts)]
    assert answers == [("network", False, False), ("network", True, True)]


def test_a_wave_only_orders_what_one_application_syncs(tmp_path):
    children = {
        "root": [unit("apps", 1, "apps"), unit("infra", -1, "infra")],
        "apps": [unit("wiki", -3)],
        "infra": [unit("vault", 5)],
    }
    root = unit("root", path="root")
    live = {"root": root}
    for parent, units in children.items():
        (tmp_path / parent).mkdir()
        (tmp_path / parent / "units.yaml").write_text(yaml.safe_dump_all(units))
        live |= {body["metadata"]["name"]: body for body in units}
    in_git = read_units(tmp_path, root)
    for parent, units in children.items():
        resources = [{"group": "argoproj.io", "kind": "Application", **body["metadata"]} for body in units]
        live[parent]["status"] = {"resources": resources}
    for facts in (in_git, read_objects(live.values())):
        assert {each.name: wave for each, wave in index_main_waves(facts).items()} == {"vault": -1, "wiki": 1}


def test_a_sign_in_service_is_used_in_git_and_in_the_cluster_alike(tmp_path):
    rule = {"match": "Host(`shop.example.com`)", "middlewares": [{"name": "ask"}], "services": [{"name": "shop"}]}
    shop = [
        *application("shop/shop"),
        manifest("traefik.io/v1alpha1", "IngressRoute", "shop/shop", spec={"routes": [rule]}),
        manifest("traefik.io/v1alpha1", "Middleware", "shop/ask", spec={"forwardAuth": {"address": "http://login.id"}}),
    ]
    login = application("id/login")
    (tmp_path / "dump.json").write_text(json.dumps([*shop, *login]))
    from_dump = read_live(
        Settings(sources=SourcesSettings(kubernetes=KubernetesSettings(dump=str(tmp_path / "dump.json")))),
        datetime.now(UTC),
    )
    for facts in (read_repository(tmp_path / "repository", shop, login), from_dump):
        assert ("shop", "login", "sign-in") in edges(facts)
        assert "login.id" not in repr(facts)
