"""Software and its version come from the same evidence: never from a helper or a neighbouring project."""

import json

import pytest

from benchmarks.facts import read_objects
from kubefolio.facts.repository import Chart
from kubefolio.model.applications import applications
from kubefolio.model.software import our_software
from kubefolio.model.stack import recognise_stack
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.pages.base import PageData, find_kubernetes_version
from tests.comparisons import CASES
from tests.model.manifests import deployment, labels, thing
from tests.model.programs import program
from tests.model.test_main_program import database, identify, job
from tests.model.upstream import pod, pod_spec, synced
from tests.privacy import public
from tests.yaml_text import dump_documents, dump_yaml

POSTGRESQL = ("postgresql", "17.7")
DATABASE = [
    database("main"),
    pod("web/main-1", "Cluster/main", pod_spec("ghcr.io/cloudnative-pg/postgresql:17.7")),
]
OTEL = "otel/opentelemetry-collector-contrib:0.130.0"
COLLECTOR = ("opentelemetry-collector", "0.130.0")
UPLOAD = job("upload", "rclone/rclone:1.71.0")
GATEWAY_API = "https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.3.0/standard-install.yaml"
CERT_MANAGER = "https://github.com/cert-manager/cert-manager/releases/download/v1.18.2/cert-manager.yaml"
METALLB = "https://github.com/metallb/metallb/config/native?ref=v0.15.2"


@pytest.fixture(autouse=True)
def own_cache(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))


def identify_running(name, objects):
    (running,) = applications(read_objects(synced(name, objects)))
    return running.software and running.software.id, running.version


def with_sidecar(image, sidecar):
    objects = program("web/first", image)
    objects[0]["spec"]["template"]["spec"]["containers"].append({"name": "side", "image": sidecar})
    return objects


@pytest.mark.parametrize(
    ("name", "objects", "expected"),
    [
        ("postgres", [*DATABASE, UPLOAD], POSTGRESQL),
        ("records", [*DATABASE, UPLOAD], POSTGRESQL),
        ("postgres", [*DATABASE, job("dump", "postgres:16")], POSTGRESQL),
        ("records", [*DATABASE, *program("web/metrics", "prometheuscommunity/postgres-exporter:v0.17.1")], POSTGRESQL),
        ("records", [*DATABASE, *program("web/pool", "ghcr.io/cloudnative-pg/pgbouncer:1.24.1")], POSTGRESQL),
        ("shop-db", [*DATABASE, *program("web/admin", "dpage/pgadmin4:9.8")], POSTGRESQL),
        ("shop", [*DATABASE, *program("web/till", "me/till:1.2")], (None, "1.2")),
        ("records", [*program("web/main", "postgres:17.7"), UPLOAD], POSTGRESQL),
        ("shop", [*program("web/till", "me/till:1.2"), UPLOAD], (None, "1.2")),
        ("shop", [*program("web/till", "me/till:1.2"), job("tidy", "me/shop:0.1")], (None, "1.2")),
        ("shop", with_sidecar("me/till:1.2", "me/shop-exporter:9"), (None, "1.2")),
        ("site", with_sidecar("nginx:1.27.3", "nginx/nginx-prometheus-exporter:1.4.0"), ("nginx", "1.27.3")),
        ("site", with_sidecar("nginx:1.27.3", "quay.io/oauth2-proxy/oauth2-proxy:v7.9.0"), ("nginx", "1.27.3")),
        ("records", with_sidecar("postgres:17.7", "rclone/rclone:1.71.0"), POSTGRESQL),
        ("records", with_sidecar("postgres:17.7", "me/wal-g:3.0"), POSTGRESQL),
        ("shop", with_sidecar("python:3.13", "cloudflare/cloudflared:2025.1.0"), (None, "")),
        ("sso", [*DATABASE, *program("web/sso", "oauth2-proxy/oauth2-proxy:v7.9.0")], ("oauth2-proxy", "v7.9.0")),
        ("renovate", [*program("web/cache", "redis:8"), job("run", "renovate/renovate:41.1")], ("renovate", "41.1")),
        ("renovate-bot", [*program("web/kv", "redis:8"), job("run", "renovate/renovate:41.1")], ("renovate", "41.1")),
        ("shop-db", [*DATABASE, job("migrate", "me/shop:1.2")], POSTGRESQL),
        ("wordpress-mysql", with_sidecar("wordpress:6.8", "mysql:8.4"), ("wordpress", "6.8")),
        ("telemetry", [*program("web/in", OTEL), *program("web/kv", "redis:8")], COLLECTOR),
        ("telemetry", with_sidecar(OTEL, "nginx:1.27.3"), COLLECTOR),
        ("files", with_sidecar("rclone/rclone:1.71.0", "nginx:1.27.3"), ("rclone", "1.71.0")),
        ("vault-backup", [job("save", "hashicorp/vault:1.20.4")], (None, "")),
        ("rclone", [UPLOAD], ("rclone", "1.71.0")),
    ],
)
def test_what_runs_all_the_time_decides_in_git_and_in_the_cluster(tmp_path, name, objects, expected):
    manifests = dump_documents([item for item in objects if item["kind"] != "Pod"])
    assert identify(tmp_path, name, files={"app/all.yaml": manifests}) == expected
    assert identify_running(name, objects) == expected


@pytest.mark.parametrize(
    ("name", "helper", "main"),
    [
        ("immich", "ghcr.io/immich-app/immich-machine-learning:v2.9.1", "ghcr.io/immich-app/immich-server:v2.9.1"),
        ("shop", "me/shop-mailer:1.2", "me/shop-server:1.2"),
        ("shop", "me/mailer:1.2", "me/shop:1.2"),
    ],
)
def test_a_version_is_credited_to_the_main_image_although_a_helper_has_its_tag(name, helper, main):
    facts = read_objects(synced(name, [*program("web/a", helper), *program("web/b", main)]))
    for edition in (facts, public(facts, names=Choice(others="publish"))):
        (application,) = applications(edition)
        assert application.version_verdict.value.image == main


def test_a_job_does_not_stand_for_a_database_without_pods():
    assert identify_running("records", [database("main"), UPLOAD]) == (None, "")


def test_a_job_that_sets_up_a_product_does_not_give_it_a_version():
    assert identify_running("keycloak", [job("realms", "me/toolbox:1.0")])[1] == ""


@pytest.mark.parametrize(("own_label", "version"), [("", "latest"), ("10.10.7", "10.10.7")])
@pytest.mark.parametrize("helper", ["redis:8.2.1", "me/metrics-exporter:8.2.1", "me/subtitles:8.2.1"])
def test_only_the_label_of_the_main_workload_stands_in_for_a_moving_tag(helper, own_label, version):
    main = deployment("web/jellyfin", "jellyfin/jellyfin:latest", labels=labels(version=own_label))
    other = deployment("web/other", helper, labels=labels(version="8.2.1"))
    assert identify_running("jellyfin", [main, other]) == ("jellyfin", version)


def chart(name, tag=""):
    values = {"image": {"tag": tag}} if tag else {}
    return {"name": name, "repo": "https://example.org", "version": "1.6.1", "valuesInline": values}


@pytest.mark.parametrize(
    ("name", "resources", "charts", "expected"),
    [
        ("gateway", [GATEWAY_API], [chart("gateway-helm")], ("envoy-gateway", "")),
        ("gateway", [GATEWAY_API], [chart("gateway-helm", "v1.6.2")], ("envoy-gateway", "v1.6.2")),
        ("gateway-api", [GATEWAY_API], [chart("gateway-helm")], ("envoy-gateway", "")),
        ("gateway", [GATEWAY_API], [chart("acme-gateway")], (None, "")),
        ("gateway", [GATEWAY_API, "proxy.yaml"], [], ("traefik", "v3.5.0")),
        ("certificates", [GATEWAY_API, CERT_MANAGER], [], ("cert-manager", "v1.18.2")),
        ("metallb", [METALLB], [], ("metallb", "v0.15.2")),
        ("metallb", [CERT_MANAGER], [], ("cert-manager", "v1.18.2")),
        ("metallb", ["https://github.com/maker/tool/releases/download/v0.3.0/all.yaml"], [], ("metallb", "")),
        ("metallb-ingress", [METALLB], [chart("traefik")], ("traefik", "")),
    ],
)
def test_a_neighbouring_projects_release_is_not_the_version(tmp_path, name, resources, charts, expected):
    files = {
        "app/kustomization.yaml": dump_yaml({"resources": resources, "helmCharts": charts}),
        "app/proxy.yaml": dump_documents(program("web/proxy", "traefik:v3.5.0")),
    }
    assert identify(tmp_path, name, files=files) == expected


@pytest.mark.parametrize(
    ("repository", "name", "software"),
    [
        ("ghcr.io/nginx/charts", "nginx-ingress", "nginx-ingress-controller"),
        ("https://helm.nginx.com/stable", "nginx-ingress", "nginx-ingress-controller"),
        ("https://charts.helm.sh/stable", "nginx-ingress", "ingress-nginx"),
        ("https://charts.bitnami.com/bitnami", "nginx-ingress-controller", "ingress-nginx"),
    ],
)
def test_the_publisher_of_a_chart_beats_a_similar_name(tmp_path, repository, name, software):
    values = "{controller: {image: {tag: 5.2.1}}}"
    source = f"repoURL: '{repository}', chart: {name}, targetRevision: 2.3.1, helm: {{valuesObject: {values}}}"
    assert identify(tmp_path, name, source) == (software, "5.2.1")
    assert our_software().of_remote_chart(Chart(name, "2.3.1", repository)).id == software


@pytest.mark.parametrize("name", ["tide-exporter", "tide-proxy", "tide-backup"])
def test_a_store_only_helps_an_own_program_that_is_named_like_a_helper(tmp_path, name):
    image = {"repository": f"registry.example.org/{name}", "tag": "2.1"}
    subcharts = [
        {"name": subchart, "repository": "https://example.org", "version": "1.6.1"}
        for subchart in ("app-template", "valkey")
    ]
    values = {"app-template": {"controllers": {"main": {"containers": {"main": {"image": image}}}}}}
    files = {
        "app/Chart.yaml": dump_yaml({"apiVersion": "v2", "name": name, "version": "0.1.0", "dependencies": subcharts}),
        "app/values.yaml": dump_yaml(values),
    }
    running = [*program("web/main", f"registry.example.org/{name}:2.1"), *program("web/store", "valkey/valkey:8.1")]
    assert identify(tmp_path, name, files=files) == (None, "2.1")
    assert identify_running(name, running) == (None, "2.1")


def test_the_stack_takes_no_version_from_a_job_or_from_the_label_beside_a_sidecar():
    objects = [
        *with_sidecar("me/till:1.2", "cloudflare/cloudflared@sha256:" + "a" * 64),
        deployment("mesh/control", "istio/pilot:1.30.4"),
        thing("batch/v1", "CronJob", "web/check", job("check", "istio/istio:1.20.0")["spec"]),
    ]
    objects[0]["metadata"]["labels"] = labels(version="1.2")
    versions = {software.name: software.version for software in recognise_stack(read_objects(objects))}
    assert (versions["cloudflared"], versions["Istio"]) == ("", "1.30.4")


@pytest.mark.comparison
def test_each_technology_of_a_real_stack_has_its_version():
    page_data = PageData(read_objects(json.loads((CASES / "stack.json").read_bytes())["items"]))
    versions = {software.name: software.version for software in page_data.stack}
    versions["Kubernetes"] = find_kubernetes_version(page_data).text
    expected = {
        "Kubernetes": "v1.34.6",
        "Talos Linux": "1.13.4",
        "Cilium": "v1.19.6",
        "Istio": "1.30.4-distroless",
        "Longhorn": "v1.11.3",
        "Argo CD": "v3.4.4",
        "PostgreSQL": "17.5",
    }
    assert {name: versions[name] for name in expected} == expected
