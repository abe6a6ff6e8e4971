"""An application is named after its own program: not a sidecar, a job's client or the owner's build."""

import json

import pytest
import yaml
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import applications
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from tests.model.manifests import thing
from tests.model.programs import program
from tests.model.upstream import synced
from tests.scenarios.objects import found as reading
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import application, in_folder, kustomization, of_chart
from tests.sources.gitops.test_versions import read_application
from tests.yaml_text import dump_documents, dump_yaml

SNAPSHOTTER = "https://github.com/kubernetes-csi/external-snapshotter"
COLLECTOR = thing(
    "opentelemetry.io/v1beta1", "OpenTelemetryCollector", "web/metrics", {"image": "otel/opentelemetry-collector:0.9.0"}
)


@pytest.fixture(autouse=True)
def own_cache(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))


def identify(folder, name, source="", files=None):
    files = {"argo/app.yaml": application(name, source or in_folder("app")), **(files or {})}
    found = read_application(write(folder / "repo", files), name)
    return found.software and found.software.id, found.version


def job(name, image):
    pod = {"spec": {"containers": [{"name": "main", "image": image}]}}
    return thing("batch/v1", "CronJob", f"web/{name}", {"jobTemplate": {"spec": {"template": pod}}})


@pytest.mark.parametrize(
    ("name", "objects", "expected"),
    [
        ("vault-backup", [job("vault-backup", "hashicorp/vault:1.20.4")], (None, "")),
        ("restic-backup", [job("restic-backup", "restic/restic:0.18.0")], ("restic", "0.18.0")),
        ("site", program("web/site", "me/nginx:1.0.3"), (None, "")),
        ("site", program("web/site", "nginx:1.27.3"), ("nginx", "1.27.3")),
        ("neo4j-main", [thing("example.org/v1", "Neo4jCluster", "web/graph", {}), COLLECTOR], (None, "")),
        (
            "clickhouse-main",
            [
                thing(
                    "clickhouse.com/v1alpha1",
                    "ClickHouseCluster",
                    "web/main",
                    {"containerTemplate": {"image": {"tag": "25.8"}}},
                ),
                COLLECTOR,
            ],
            ("clickhouse", "25.8"),
        ),
        ("events", [thing("cluster.redpanda.com/v1alpha2", "Redpanda", "web/events", {})], ("redpanda", "")),
        ("notes-mcp", program("web/notes-mcp", "supercorp/supergateway:3.4.3"), (None, "")),
        ("crowd", program("web/es", "me/es-with-plugins-crowd:6.8.9"), (None, "")),
        ("plex-image-cleanup", [job("clean", "kometateam/imagemaid:v1.2.0")], ("imagemaid", "v1.2.0")),
        (
            "maps-main",
            [thing("postgresql.cnpg.io/v1", "Cluster", "web/maps", {"imageName": "cloudnative-pg/postgis:17"})],
            ("postgresql", "17"),
        ),
    ],
)
def test_manifests_name_the_program(tmp_path, name, objects, expected):
    assert identify(tmp_path, name, files={"app/all.yaml": dump_documents(objects)}) == expected


@pytest.mark.parametrize(
    ("group", "kind", "spec", "expected"),
    [
        ("operator.knative.dev", "KnativeServing", {"version": "1.20"}, ("knative", "1.20")),
        ("garage.example.org", "GarageCluster", {"image": "dxflrs/garage:v2.3.0"}, ("garage", "v2.3.0")),
        ("victoriametrics.com", "VMCluster", {"vmstorage": {"image": {"tag": "v1.9"}}}, ("victoria-metrics", "v1.9")),
        (
            "clickhouse.altinity.com",
            "ClickHouseInstallation",
            {"pods": [{"containers": [{"image": "clickhouse/clickhouse-server:25.8"}, {"image": "me/logs:1"}]}]},
            ("clickhouse", "25.8"),
        ),
        ("garage.example.org", "GarageCluster", {"metrics": {"exporter": {"image": {"tag": "v9"}}}}, (None, "")),
        ("garage.example.org", "GarageCluster", {"exporter": {"image": {"tag": "v9"}}}, (None, "")),
        ("garage.example.org", "GarageCluster", {"initImage": {"tag": "v9"}}, (None, "")),
        ("garage.example.org", "GarageCluster", {"version": True}, (None, "")),
        ("cloud.example.org", "GarageInstance", {"version": "2"}, (None, "")),
    ],
)
def test_a_resource_of_an_unknown_operator_names_the_program(tmp_path, group, kind, spec, expected):
    resource = thing(f"{group}/v1", kind, "web/first", spec)
    assert identify(tmp_path, "first", files={"app/all.yaml": dump_yaml(resource)}) == expected


@pytest.mark.parametrize(
    ("name", "images", "expected"),
    [
        ("shop-shared", ["me/till:7", "me/stock:7"], (None, "7")),
        ("shop-shared", ["me/till:7", "me/stock:8"], (None, "")),
        ("shop", ["me/shop-frontend:1.1", "me/shop-api:2.0"], (None, "2.0")),
        ("shop", ["me/shop-frontend:1.1", "me/shop-exporter:9"], (None, "1.1")),
        ("photos", ["ghcr.io/ente-io/server:v1.2", "me/ente-web-albums:7"], ("ente", "v1.2")),
    ],
)
def test_git_and_the_cluster_choose_the_same_of_several_images(tmp_path, name, images, expected):
    objects = [obj for number, image in enumerate(images) for obj in program(f"web/part{number}", image)]
    assert identify(tmp_path, name, files={"app/all.yaml": dump_documents(objects)}) == expected
    (running,) = applications(read_objects(synced(name, objects)))
    assert (running.software and running.software.id, running.version) == expected


@pytest.mark.parametrize(
    ("name", "kind", "images", "expected"),
    [
        ("gluetun-sabnzbd", "deployment", ["qmcgaw/gluetun:v3.1.0", "linuxserver/sabnzbd:4.5.0"], ("sabnzbd", "4.5.0")),
        ("owntracks", "deployment", ["owntracks/frontend:2.1.0", "owntracks/recorder:0.9.8"], ("owntracks", "0.9.8")),
        ("openbao-snapshots", "cronjob", ["vault:1.13.3"], (None, "")),
        ("sabnzbd", "deployment", ["linuxserver/sabnzbd:{{ .Values.own.version }}-slim"], ("sabnzbd", "4.1.0-slim")),
        ("sabnzbd", "deployment", ["linuxserver/sabnzbd:{{ .Values.own.other }}"], ("sabnzbd", "")),
    ],
)
def test_values_name_the_program(tmp_path, name, kind, images, expected):
    sections = [dict(zip(("repository", "tag"), image.split(":"), strict=True)) for image in images]
    containers = {f"c{number}": {"image": section} for number, section in enumerate(sections)}
    values = {"own": {"version": "4.1.0"}, "controllers": {"one": {"type": kind, "containers": containers}}}
    helm = dump_yaml({"valuesObject": values}, default_flow_style=True, width=9999).strip()
    assert identify(tmp_path, name, of_chart("app-template", more=f", helm: {helm}")) == expected


@pytest.mark.parametrize(
    ("chart", "images", "version"),
    [
        ("tides", {"back": "me/tides-store:2.1", "front": "me/tides-pages:2.1", "proxy": "nginx:1.29"}, "2.1"),
        ("tides", {"back": "me/tides-store:2.1", "front": "me/tides-pages:0.4"}, ""),
        ("tides", {"store": "mirror.example/tides/postgres:16", "dumps": "mirror.example/tides/pg-backup:16"}, ""),
        ("tides", {"reload": "tides/config-reloader:0.8", "hook": "tides/webhook:0.8"}, ""),
        ("tides", {"collector": "tides/collector:0.9"}, ""),
        ("tailscale-operator", {"operatorConfig": "tailscale/k8s-operator:v1.90.0"}, "v1.90.0"),
    ],
)
def test_the_parts_in_a_charts_values_tell_its_version(tmp_path, chart, images, version):
    values = {section: {"image": {"repository": image}} for section, image in images.items()}
    helm = json.dumps({"valuesObject": values})
    assert identify(tmp_path, chart, of_chart(chart, more=f", helm: {helm}"))[1] == version


@pytest.mark.parametrize(("chart", "version"), [("nvidia-device-plugin", "7.1"), ("postgresql", "")])
def test_a_chart_with_a_helpers_name_is_the_program_if_nothing_else_runs(tmp_path, chart, version):
    charts = [
        {"name": chart, "repo": "https://example.org", "version": "1.0.0", "valuesInline": {"image": {"tag": "7.1"}}}
    ]
    files = {"app/kustomization.yaml": dump_yaml({"helmCharts": charts, "resources": ["more.yaml"]})}
    files["app/more.yaml"] = dump_yaml(thing("v1", "ConfigMap", "web/settings", {}))
    assert identify(tmp_path, "first", files=files)[1] == version


@pytest.mark.parametrize(
    ("name", "base", "expected"),
    [
        ("snapshot-controller", f"{SNAPSHOTTER}/client/config/crd?ref=v8.5.0", ("custom-resource-definitions", "")),
        ("shop", "https://example.org/maker/shop/install-with-crds.yaml", (None, "")),
        (
            "olm",
            "https://example.org/maker/operator-lifecycle-manager/releases/download/v0.45.0/olm.yaml",
            ("olm", "v0.45.0"),
        ),
        ("shop", "https://example.org/maker/shop/crdb.yaml", (None, "")),
        (
            "vpa",
            "github.com/kubernetes/autoscaler/vertical-pod-autoscaler/deploy?ref=vertical-pod-autoscaler-1.5.1",
            ("vertical-pod-autoscaler", "1.5.1"),
        ),
    ],
)
def test_a_remote_base_names_the_program(tmp_path, name, base, expected):
    assert identify(tmp_path, name, files={"app/kustomization.yaml": f"resources: ['{base}']"}) == expected


def test_the_tag_of_a_chart_in_git_is_not_the_programs_version(tmp_path):
    source = "repoURL: 'https://example.org/maker/charts', path: charts/grafana, targetRevision: grafana-8.1.2"
    found = read_application(write(tmp_path / "repo", {"app.yaml": application("graphs", source)}), "graphs")
    assert (found.software.id, found.version) == ("grafana", "")
    assert [chart.version for chart in found.charts] == ["8.1.2"]


def test_a_web_server_is_not_named_after_the_proxy_whose_namespace_it_is_in(tmp_path):
    files = {"argo/apps.yaml": application("apps", in_folder("apps"))}
    files["apps/all.yaml"] = dump_documents([*program("traefik/nginx", "nginx:1.27"), *program("web/wiki", "wiki:1")])
    assert read_application(write(tmp_path / "repo", files), "nginx").version == "1.27"


@pytest.mark.parametrize(
    ("folder", "path", "versions"),
    [
        ("cert-manager", "cert-manager.yaml", ["v1.18.2"]),
        ("cert-manager", "cert-manager.crds.yaml", []),
        ("extras", "cert-manager.yaml", []),
    ],
)
def test_a_folder_of_only_remote_resources_is_an_application_beside_releases(tmp_path, folder, path, versions):
    base = f"https://github.com/cert-manager/cert-manager/releases/download/v1.18.2/{path}"
    files = {"infra/kustomization.yaml": f"resources: [all.yaml, {folder}]"}
    files[f"infra/{folder}/kustomization.yaml"] = f"resources: ['{base}']"
    release = thing("helm.toolkit.fluxcd.io/v2", "HelmRelease", "web/wiki", {"chart": {"spec": {"chart": "wiki"}}})
    files |= {"infra/all.yaml": dump_yaml(release), "step.yaml": kustomization("infra", "infra")}
    declared = read(GitopsSettings(url=str(write(tmp_path / "repo", files))), None).declared
    listed = applications(FactSet(declared_applications=reading(*declared, source="gitops")))
    assert [one.version for one in listed if one.name != "wiki"] == versions


def test_a_job_that_dumps_postgresql_is_not_named_after_somebodys_image(tmp_path):
    files = {"argo/app.yaml": application("postgres-backup", in_folder("app"))}
    files["app/all.yaml"] = dump_yaml(job("postgres-backup", "postgres:17"))
    found = read_application(write(tmp_path / "repo", files), "postgres-backup")
    assert (found.software.name, found.version) == ("PostgreSQL backup", "")


def subscription(package, csv, approval="Manual"):
    spec = {"name": package, "startingCSV": csv, "installPlanApproval": approval}
    return thing("operators.coreos.com/v1alpha1", "Subscription", f"web/{package}", spec)


TOOLBOX = job("approve", "me/toolbox:1.0")


@pytest.mark.parametrize(
    ("name", "objects", "expected"),
    [
        ("harbor", [job("apply", "hashicorp/terraform:1.9.0")], (None, "")),
        ("unifi", [TOOLBOX], (None, "")),
        ("renovate", [job("renovate", "${IMAGE}")], ("renovate", "")),
        ("recyclarr", [job("sync", "recyclarr/recyclarr:7.4.1")], ("recyclarr", "7.4.1")),
        ("velero", [subscription("oadp-operator", "oadp-operator.v1.3.0")], ("velero", "")),
        ("shop", [subscription("shop-operator", "shop-operator.v0.9.4")], (None, "v0.9.4")),
        ("etcd-backup", [TOOLBOX], ("etcd-backup", "")),
        ("neo4j", [TOOLBOX, thing("example.org/v1", "Neo4jCluster", "web/graph", {})], ("neo4j", "")),
        ("redis", program("web/redis", "valkey/valkey:9.0.1"), ("valkey", "9.0.1")),
        ("harbor", program("web/harbor", "me/harbor-quota-controller:2.5.0"), ("harbor", "")),
        ("quay", [TOOLBOX, subscription("project-quay", "quay-operator.v3.9.1")], ("quay", "v3.9.1")),
        ("quay", [subscription("project-quay", "quay-operator.v3.9.1", "Automatic")], ("quay", "")),
        ("prometheus", [subscription("prometheus", "prometheusoperator.0.56.3")], ("prometheus", "")),
        ("nfd", [subscription("nfd", "nfd.v0.6.0")], ("node-feature-discovery", "")),
        ("nmstate", [subscription("nmstate-operator", "nmstate-operator.4.18.0-202501020304")], ("nmstate", "")),
        ("loki", [TOOLBOX, subscription("loki-operator", "loki-operator.v0.8.0")], ("loki", "")),
        (
            "imagepuller",
            [subscription("kubernetes-imagepuller-operator", "kubernetes-imagepuller-operator.v1.0.6")],
            ("kubernetes-image-puller", ""),
        ),
        (
            "intel-device-plugins",
            [subscription("intel-device-plugins-operator", ""), *program("web/xpumd", "intel/xpumd:1.2.0")],
            ("intel-device-plugins", ""),
        ),
        (
            "grafana",
            [thing("integreatly.org/v1alpha1", "Grafana", "web/grafana", {"baseImage": "grafana/grafana:9.5.2"})],
            ("grafana", "9.5.2"),
        ),
    ],
)
def test_what_runs_counts_more_than_the_name(tmp_path, name, objects, expected):
    assert identify(tmp_path, name, files={"app/all.yaml": dump_documents(objects)}) == expected


@pytest.mark.parametrize(
    ("releases", "version"),
    [
        (["tekton-releases/pipeline/previous/v0.60.0"], "v0.60.0"),
        (["tekton-releases/triggers/previous/v0.30.0", "tekton-releases/pipeline/previous/v0.60.0"], ""),
    ],
)
def test_a_release_may_be_known_only_with_its_maker(tmp_path, releases, version):
    resources = [f"https://example.org/{release}/release.yaml" for release in releases]
    files = {"app/kustomization.yaml": dump_yaml({"resources": resources})}
    assert identify(tmp_path, "tekton-setup", files=files) == ("tekton", version)


def test_an_operator_that_the_catalogue_lists_has_its_own_release(tmp_path):
    files = {"app/kustomization.yaml": "resources: ['https://example.org/tektoncd/operator?ref=v0.70.0']"}
    assert identify(tmp_path, "tekton-setup", files=files) == ("tekton-operator", "v0.70.0")


def test_an_operators_release_is_not_that_of_its_product(tmp_path):
    files = {"app/kustomization.yaml": "resources: ['https://example.org/tigera/operator?ref=v1.30.0']"}
    assert identify(tmp_path, "calico", files=files) == ("calico", "")


@pytest.mark.parametrize(
    ("name", "image"), [("keycloak", "adorsys/keycloak-config-cli"), ("harbor", "me/harbor-setup")]
)
def test_a_job_that_configures_a_product_is_not_that_product(tmp_path, name, image):
    software, _ = identify(tmp_path, name, files={"app/all.yaml": dump_yaml(job(name, f"{image}:6.1.0"))})
    assert software != name


def database(name, image="ghcr.io/cloudnative-pg/postgresql:17.7"):
    return thing("postgresql.cnpg.io/v1", "Cluster", f"web/{name}", {"imageName": image})


@pytest.mark.parametrize(
    ("name", "objects", "expected"),
    [
        ("lidarr", [database("lidarr-db")], ("postgresql", "17.7")),
        ("immich", [database("immich", "tensorchord/cloudnative-vectorchord:16.9")], ("postgresql", "16.9")),
        ("lidarr", [database("lidarr"), job("dump", "postgres:17")], ("postgresql", "17.7")),
        ("lidarr", [database("lidarr"), job("lidarr", "${IMAGE}")], ("lidarr", "")),
        ("lidarr", [database("lidarr"), thing("example.org/v1", "App", "web/one", {"env": ["A"]})], ("lidarr", "")),
        ("probe", [job("probe", "me/browser-runner:1.57.0")], (None, "1.57.0")),
        ("probe", [job("tidy", "me/browser-runner:1.57.0")], (None, "")),
        ("probe", [job("probe", "minio/mc:2025")], (None, "")),
        ("probe", [job("probe", "python:3.13")], (None, "")),
    ],
)
def test_a_database_or_a_job_is_the_program_if_nothing_else_may_run(tmp_path, name, objects, expected):
    assert identify(tmp_path, name, files={"app/all.yaml": dump_documents(objects)}) == expected


@pytest.mark.parametrize(
    ("name", "image", "expected"),
    [
        ("lidarr", "postgres:17.7", ("postgresql", "17.7")),
        ("local-pv-provisioner", "me/local-pv-provisioner:0.2.1", (None, "0.2.1")),
        ("local-pv-provisioner", "openebs/provisioner-localpv:4.1.0", ("openebs", "4.1.0")),
        ("postgres-operator", "me/postgres-operator:1.0", (None, "1.0")),
        ("training-operator", "mirror.example.org/kubeflow/training-operator:1.8", ("kubeflow", "1.8")),
        ("notebook-controller", "kubeflownotebookswg/notebook-controller:1.9", ("kubeflow", "1.9")),
        ("vault-operator", "me/vault-operator:1.0", (None, "1.0")),
    ],
)
def test_the_image_counts_for_more_than_the_name(tmp_path, name, image, expected):
    objects = program("web/first", image)
    assert identify(tmp_path, name, files={"app/all.yaml": dump_documents(objects)}) == expected
    (running,) = applications(read_objects(synced(name, objects)))
    assert (running.software and running.software.id, running.version) == expected


def test_a_running_database_does_not_stand_for_a_chart_that_is_not_installed_yet(tmp_path):
    files = {"argo/app.yaml": application("lidarr", in_folder("app")), **beside_chart("app-template", [])}
    declared = read(GitopsSettings(url=str(write(tmp_path / "repo", files))), None).declared
    cluster = read_objects(synced("lidarr", program("web/lidarr-db", "postgres:17.7")))
    (found,) = applications(replace(cluster, declared_applications=reading(*declared, source="gitops")))
    assert (found.software.id, found.version) == ("lidarr", "")


@pytest.mark.parametrize("witness", ["git", "controller"])
@pytest.mark.parametrize(
    ("name", "absent", "expected"),
    [
        ("lidarr", program("web/lidarr", "ghcr.io/home-operations/lidarr:2.1"), ("lidarr", "")),
        ("shop", program("web/shop", "me/shop:1.2"), (None, "")),
        ("keycloak", [thing("k8s.keycloak.org/v2alpha1", "Keycloak", "web/keycloak", {})], ("keycloak", "")),
        ("lidarr", [], ("postgresql", "17.7")),
    ],
)
def test_a_running_database_does_not_stand_for_a_program_that_is_not_created_yet(
    tmp_path, witness, name, absent, expected
):
    store = program(f"web/{name}-db", "postgres:17.7")
    if witness == "git":
        files = {"argo/app.yaml": application(name, in_folder("app")), "app/all.yaml": yaml.dump_all(absent + store)}
        declared = read(GitopsSettings(url=str(write(tmp_path / "repo", files))), None).declared
        facts = replace(read_objects(synced(name, store)), declared_applications=reading(*declared, source="gitops"))
    else:
        facts = read_objects([synced(name, absent + store)[0], *store])
    (found,) = applications(facts)
    assert (found.software and found.software.id, found.version) == expected


def beside_chart(chart, objects):
    charts = [{"name": chart, "repo": "https://example.org", "version": "1.0.0"}]
    settings = {"helmCharts": charts, "resources": ["more.yaml"]}
    return {"app/kustomization.yaml": dump_yaml(settings), "app/more.yaml": dump_documents(objects)}


@pytest.mark.parametrize(
    ("name", "chart", "objects", "expected"),
    [
        ("lidarr", "app-template", [database("lidarr")], ("lidarr", "")),
        ("lidarr", "music", program("web/lidarr", "postgres:17.7"), ("lidarr", "")),
        ("tides", "oauth2-proxy", program("web/tides", "tides/full:1.2"), ("tides", "1.2")),
        ("shop", "oauth2-proxy", program("web/shop", "me/till:1.2"), (None, "1.2")),
    ],
)
def test_a_helper_does_not_name_the_program_beside_it(tmp_path, name, chart, objects, expected):
    assert identify(tmp_path, name, files=beside_chart(chart, objects)) == expected


@pytest.mark.parametrize(
    ("chart", "values", "expected"),
    [
        ("traefik-crds", {}, "Traefik definitions"),
        ("gateway-api-crds", {}, "Gateway API"),
        ("linkerd-crds", {}, "Linkerd definitions"),
        ("acme-logging", {"fluent-operator": {"replicas": 1}}, "Fluent Operator"),
        ("acme-logging", {"fluent-operator": {"enabled": False}}, None),
        ("acme-shop", {"fluent-operator": {"replicas": 1}}, None),
    ],
)
def test_a_chart_is_named_after_what_it_installs(tmp_path, chart, values, expected):
    source = of_chart(chart, more=f", helm: {json.dumps({'valuesObject': values})}")
    found = read_application(write(tmp_path / "repo", {"app.yaml": application("first", source)}), "first")
    assert (found.software and found.software.name) == expected
