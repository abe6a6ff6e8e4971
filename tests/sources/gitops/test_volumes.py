"""Charts and operators make the claims that their settings ask for, and no others."""

import pytest

from kubefolio.sources.gitops.describe import volumes
from kubefolio.sources.gitops.describe.network import ReleaseName
from kubefolio.sources.gitops.files.repository import Obj, UnrenderedChart
from tests.model.manifests import thing
from tests.sources.gitops.manifests import DEPLOYMENT, application, in_folder

SHOP = ReleaseName("shop", "web")
SIZE = {"size": "1Gi"}
PART = {"persistence": SIZE}
FAST = {"storageClass": "fast"}
REQUEST = {"resources": {"requests": {"storage": "1Gi"}}}
HARBOR = {"persistentVolumeClaim": {"registry": SIZE, "database": SIZE, "jobservice": {"jobLog": SIZE}}}
TEMPLATE = {"storage": {"volumeClaimTemplate": {"spec": REQUEST}}}
ALERTS = {"alertmanager": {"alertmanagerSpec": TEMPLATE}}
STATEFUL = {"type": "statefulset", "statefulset": {"volumeClaimTemplates": [{"name": "data"} | SIZE]}}


@pytest.mark.parametrize(
    ("chart", "values", "names"),
    [
        ("harbor", {"persistence": {"persistentVolumeClaim": {"chartmuseum": {"size": "2Gi"}}}}, ""),
        ("harbor", {"persistence": HARBOR}, "shop-registry shop-database shop-jobservice-joblog"),
        ("harbor", {"persistence": HARBOR, "database": {"type": "external"}}, "shop-registry shop-jobservice-joblog"),
        (
            "harbor",
            {"persistence": HARBOR | {"imageChartStorage": {"type": "s3"}}, "jobservice": {"jobLoggers": ["stdout"]}},
            "shop-database",
        ),
        ("grafana", PART, ""),
        ("kube-prometheus-stack", {"grafana": PART}, ""),
        ("grafana", {"persistence": SIZE | {"enabled": True}}, "shop"),
        ("postgresql", {"primary": PART, "readReplicas": PART}, "shop-primary"),
        ("redis", {"master": PART, "replica": PART}, "shop-master shop-replica-0 shop-replica-1 shop-replica-2"),
        ("redis", {"master": PART, "replica": PART | {"replicaCount": 0}}, "shop-master"),
        (
            "valkey",
            {"primary": PART, "replica": PART | {"replicaCount": 2}, "sentinel": {"enabled": True}},
            "shop-replica-0 shop-replica-1",
        ),
        ("valkey", {"replica": PART | {"enabled": True, "replicas": 1}}, "shop-replica-0 shop-replica-1"),
        ("kube-prometheus-stack", ALERTS, "shop-alertmanager"),
        ("kube-prometheus-stack", {"prometheus": ALERTS}, ""),
        ("authentik", {"redis": {"master": PART}, "postgresql": {"primary": PART}}, "shop-postgresql-primary"),
        ("redis", {"primary": PART}, ""),
        ("nats", {"natsBox": {"homePvc": SIZE}}, ""),
        ("postgresql", {"primary": {"persistence": {"selector": {"matchLabels": {"disk": "a"}}}}}, "shop-primary"),
        ("player", {"persistence": {"config": {"enabled": True, "storageClass": "fast"}}}, "shop-config"),
        ("chat", {"media": {"storage": {"storageClassName": "fast"}}}, "shop-media"),
        ("chat", {"media": {"storage": {"storageClass": "GLACIER"}}}, ""),
        ("chat", {"global": {"storage": {"storageClass": "fast"}}}, ""),
        ("chat", {"cache": SIZE | {"enabled": True, "storageClass": "fast"}}, "shop-cache"),
        ("chat", {"defaults": SIZE | {"storageClass": "fast"}}, ""),
        ("player", {"persistence": {"config": {"enabled": True, "mountPath": "/config"}}}, ""),
        ("app-template", {"persistence": {"primary": SIZE, "secondary": SIZE}}, "shop-primary shop-secondary"),
        ("app-template", {"controllers": {"main": STATEFUL}}, "data-shop-0"),
        ("app-template", {"controllers": {"shop": {}, "db": STATEFUL}}, "data-shop-db-0"),
    ],
)
def test_a_chart_makes_claims_only_for_the_parts_that_run(chart, values, names):
    assert [claim.name for claim in volumes.claims([], [values], SHOP, chart)] == names.split()


CONFIG = {"persistence": {"config": SIZE}}
NO_CLAIMS = {"films": {"existingClaim": "films"}, "tmp": {"type": "emptyDir"}, "old": SIZE | {"enabled": False}}
ALWAYS = {"global": {"alwaysAppendIdentifierToResourceName": True}}


@pytest.mark.parametrize(
    ("values", "in_2", "in_3", "in_4"),
    [
        (CONFIG, "shop-config", "shop-config", "shop"),
        ({"persistence": {"config": SIZE} | NO_CLAIMS}, "shop-config", "shop-config", "shop"),
        (CONFIG | ALWAYS, "shop-config", "shop-config", "shop-config"),
        ({"persistence": {"shop": SIZE, "pvc": SIZE}}, "shop-shop shop-pvc", "shop shop-pvc", "shop shop-pvc"),
        ({"persistence": {"a": SIZE | {"suffix": "s"}}}, "shop-a", "shop-a", "shop-s"),
        ({"persistence": {"a": SIZE | {"prefix": "p"}}}, "shop-a", "shop-a", "p-shop"),
        ({"persistence": {"a": SIZE | {"forceRename": "f"}}}, "shop-a", "shop-a", "f"),
        (
            {"persistence": {"a": SIZE | {"suffix": "s"}, "b": SIZE | {"suffix": "b"}}},
            "shop-a shop-b",
            "shop-a shop-b",
            "shop-a-s shop-b",
        ),
        (
            {"persistence": {"a": SIZE | {"nameOverride": "o"}, "b": SIZE | {"nameOverride": "-"}}},
            "shop-o shop",
            "shop-o shop",
            "shop-a shop-b",
        ),
        ({"controllers": {"db": STATEFUL, "main": {"enabled": False}}}, "data-shop-db-0", "data-shop-0", "data-shop-0"),
        ({"controllers": {"main": STATEFUL, "db": {}}}, "data-shop-0", "data-shop-main-0", "data-shop-main-0"),
        ({"controllers": {"db": STATEFUL}} | ALWAYS, "data-shop-db-0", "data-shop-0", "data-shop-db-0"),
    ],
)
def test_app_template_names_its_claims_by_its_version(values, in_2, in_3, in_4):
    for version, names in {"2.6.0": in_2, "3.7.3": in_3, "^3": in_3, "4.1.1": in_4, "5.1.0": in_4}.items():
        assert [claim.name for claim in volumes.claims([], [values], SHOP, "app-template", version)] == names.split()


CLICKHOUSE = {
    "configuration": {"clusters": [{"layout": {"shardsCount": 1, "replicasCount": 2}}]},
    "defaults": {"templates": {"dataVolumeClaimTemplate": "data"}},
    "templates": {"volumeClaimTemplates": [{"name": "data", "spec": REQUEST}, {"name": "spare", "spec": REQUEST}]},
}
ON_CLASS = SIZE | {"storageClassName": "fast"}
DISK = {"metadata": {"name": "root"}, "spec": {"pvc": REQUEST}}


@pytest.mark.parametrize(
    ("api", "kind", "spec", "names"),
    [
        ("clickhouse.altinity.com/v1", "ClickHouseInstallation", CLICKHOUSE, "data-shop-0 data-shop-1"),
        (
            "monitoring.coreos.com/v1",
            "Prometheus",
            TEMPLATE | {"shards": 2},
            "prometheus-shop-db-prometheus-shop-0 prometheus-shop-db-prometheus-shop-shard-1-0",
        ),
        ("monitoring.coreos.com/v1", "Alertmanager", TEMPLATE, "alertmanager-shop-db-alertmanager-shop-0"),
        ("cdi.kubevirt.io/v1beta1", "DataVolume", {"storage": REQUEST}, "shop"),
        ("kubevirt.io/v1", "VirtualMachine", {"dataVolumeTemplates": [DISK]}, "root"),
        ("operator.victoriametrics.com/v1", "VTSingle", {"storage": REQUEST}, "shop-0"),
        ("a.example/v1", "Store", {"replicas": 2, "storage": {"data": ON_CLASS}}, "shop-data-0 shop-data-1"),
        ("a.example/v1", "Store", PART, "shop-0"),
        ("a.example/v1", "CloudDatabase", {"storage": SIZE}, ""),
        ("a.example/v1", "Bucket", {"storage": SIZE | {"storageClass": "STANDARD"}}, ""),
        ("a.example/v1", "VolumeAutoscaler", {"pvc": SIZE}, ""),
        ("a.example/v1", "StoreTemplate", {"storage": ON_CLASS}, ""),
        ("a.example/v1", "StoreBackup", {"storage": ON_CLASS}, ""),
    ],
)
def test_an_operator_makes_claims(api, kind, spec, names):
    claims = volumes.claims([Obj(thing(api, kind, "web/shop", spec), "shop.yaml", 1)], [], SHOP)
    assert [(claim.name, claim.requested_bytes) for claim in claims] == [(name, 2**30) for name in names.split()]


@pytest.mark.parametrize(("version", "count"), [("2025.8.4", 1), ("2025.10.0", 0), ("*", 0)])
def test_a_part_has_a_claim_only_in_the_versions_that_have_it(version, count):
    values = {"redis": {"master": {"persistence": {"storageClass": "fast"}}}}
    assert len(volumes.claims([], [values], SHOP, "authentik", version)) == count


@pytest.mark.parametrize(
    ("persistence", "names"),
    [
        ({"existingClaim": "{{ .Release.Name }}-data"}, {"shop-data"}),
        ({"existingClaim": "{{ .Values.claim }}"}, set()),
        ({"useExisting": True, "name": "series"}, {"series"}),
    ],
)
def test_a_chart_mounts_an_existing_claim(persistence, names):
    assert volumes.list_mounts([], [UnrenderedChart("a", values={"persistence": persistence}, release="shop")]) == names


def claim(name, storage_class="fast"):
    return f"""\
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{name: "{name}"}}
spec: {{storageClassName: "{storage_class}"}}
"""


def test_a_template_begins_a_document_on_the_line_of_its_marker(world):
    files = {
        "web.yaml": application("web", in_folder("web")),
        "web/Chart.yaml": "{apiVersion: v2, name: web, version: 1.0.0}",
        "web/templates/claims.yaml": f'{claim("a")}---\n{{{{- "" -}}}}\n{claim("b")}',
    }
    assert [claim.name for claim in world(files).declared[0].claims] == ["a", "b"]


@pytest.mark.parametrize(
    ("plugin", "expected"),
    [
        (", plugin: {env: [{name: CLASS, value: fast}]}", ("web", "fast")),
        ("", ("${ARGOCD_APP_NAME}", "${ARGOCD_ENV_CLASS}")),
    ],
)
def test_only_a_plugin_fills_in_the_variables_of_argo_cd(world, plugin, expected):
    files = {
        "web.yaml": application("web", in_folder("web", plugin)),
        "web/claim.yaml": claim("${ARGOCD_APP_NAME}", "${ARGOCD_ENV_CLASS}"),
    }
    assert [(claim.name, claim.storage_class) for claim in world(files).declared[0].claims] == [expected]


@pytest.mark.parametrize(("variable", "image"), [("CLASS", "nginx:1.25"), ("TAG", "nginx")])
def test_a_variable_that_the_manifests_use_keeps_the_tags(world, variable, image):
    files = {
        "web.yaml": application("web", in_folder("web", f", plugin: {{env: [{{name: {variable}, value: fast}}]}}")),
        "web/all.yaml": f"{DEPLOYMENT}---\n{claim('data', '${ARGOCD_ENV_CLASS}')}",
    }
    assert world(files).declared[0].images == (image,)


def test_a_kustomization_that_inflates_a_local_chart_of_applications_is_a_root(world):
    template = application("{{ .Values.name }}", in_folder("web"))
    files = {
        "charts/apps/Chart.yaml": "{apiVersion: v2, name: apps, version: 1.0.0}",
        "charts/apps/templates/app.yaml": f"{{{{ if .Values.name }}}}\n{template}{{{{ end }}}}",
        "cluster/kustomization.yaml": "helmGlobals: {chartHome: ../charts}\n"
        "helmCharts: [{name: apps, valuesInline: {name: shop}}]",
        "web/claim.yaml": claim("data"),
    }
    assert [(one.kind, one.name) for one in world(files).declared] == [("Application", "shop")]


@pytest.mark.parametrize(
    ("chart", "values", "namers"),
    [
        ("loki", {"singleBinary": PART}, ["chart"]),
        ("player", {"controllers": {"main": STATEFUL}}, ["chart"]),
        ("player", {"persistence": SIZE | {"claimName": "films"}}, [""]),
        ("redis", {"replica": {"replicaCount": 2, "persistence": SIZE | {"claimName": "data"}}}, ["chart", "chart"]),
        ("app-template", {"persistence": {"config": SIZE}, "controllers": {"main": STATEFUL}}, ["", ""]),
        ("app-template", {"volumeClaimTemplates": [{"name": "data", "type": "pvc"} | SIZE]}, ["chart"]),
    ],
)
def test_a_name_that_the_values_do_not_tell_is_marked_as_the_charts(chart, values, namers):
    assert [claim.named_by for claim in volumes.claims([], [values], SHOP, chart)] == namers


@pytest.mark.parametrize(
    ("version", "kind", "spec", "name"),
    [
        ("v1", "PersistentVolumeClaim", REQUEST, "db"),
        ("apps/v1", "StatefulSet", {"volumeClaimTemplates": [{"metadata": {"name": "data"}}]}, "data-db-0"),
        ("postgresql.cnpg.io/v1", "Cluster", {"storage": SIZE}, "db-1"),
        ("postgresql.cnpg.io/v1", "Cluster", {"tablespaces": [{"name": "Old_x", "storage": SIZE}]}, "db-1-tbs-old-x"),
        ("monitoring.coreos.com/v1", "ThanosRuler", TEMPLATE, "thanos-ruler-db-data-thanos-ruler-db-0"),
        ("k8s.mariadb.com/v1alpha1", "MariaDB", {"storage": SIZE}, "operator"),
        ("example.org/v1", "Cluster", PART, "operator"),
    ],
)
def test_only_a_known_rule_tells_the_name_of_an_operators_claim(version, kind, spec, name):
    obj = Obj({"apiVersion": version, "kind": kind, "metadata": {"name": "db"}, "spec": spec}, "", 0)
    assert [claim.named_by or claim.name for claim in volumes.claims([obj], [], SHOP)] == [name]


@pytest.mark.parametrize(
    ("parts", "names"),
    [
        ({"trivy": FAST, "jobservice": {"jobLog": FAST, "scanDataExports": FAST}}, "shop-trivy shop-jobservice-joblog"),
        ({"registry": FAST | {"existingClaim": "images"}, "database": FAST, "redis": {"storageClass": ""}}, ""),
    ],
)
def test_a_listed_claim_with_a_class_needs_no_size(parts, names):
    values = {"persistence": {"persistentVolumeClaim": parts}, "database": {"type": "external"}}
    assert [claim.name for claim in volumes.claims([], [values], SHOP, "harbor")] == names.split()
