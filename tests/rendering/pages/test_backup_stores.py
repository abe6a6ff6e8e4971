"""The first step of a rebuild names each backup's store and the Secret that opens it, also from Git alone."""

import re

import pytest

from benchmarks.facts import read_objects
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.sources.gitops.describe.network import ReleaseName
from kubefolio.sources.gitops.describe.rendered import read_rendered
from kubefolio.sources.gitops.files.repository import RenderedFolder, UnrenderedChart
from tests.model.backup_lives import Life, find_night
from tests.model.backup_objects import CNPG, KOPIUR, k8up, volume
from tests.model.manifests import deployment, thing
from tests.privacy import public
from tests.rendering.pages.rendered import read_texts
from tests.rendering.pages.test_lists import OPEN, read_git, read_rows, wiki
from tests.rendering.pages.test_restoring import render_pages

KEY = {"name": "attic-login", "key": "id"}
PASSWORD = {"name": "attic-password", "key": "password"}
BARMAN = {"destinationPath": "s3://attic/", "endpointURL": "https://s3.lan", "s3Credentials": {"accessKeyId": KEY}}
PLUGIN = {"parameters": {"barmanObjectName": "main", "serverName": "attic-v2"}}
LOCATION = {"provider": "aws", "objectStorage": {"bucket": "attic"}}
K8UP_VARIABLES = [
    {"name": "BACKUP_GLOBALS3ENDPOINT", "value": "https://s3.lan"},
    {"name": "BACKUP_GLOBALS3BUCKET", "value": "barn"},
    {"name": "BACKUP_GLOBALREPOPASSWORD", "valueFrom": {"secretKeyRef": PASSWORD}},
]


def repository(kind="Repository", password=PASSWORD, **backend):
    place = "docs/main" if kind == "Repository" else "/main"
    return thing(KOPIUR, kind, place, {"backend": backend, "encryption": {"passwordSecretRef": password}})


def volsync(**mover):
    return [thing("volsync.backube/v1alpha1", "ReplicationSource", "docs/pages", {"sourcePVC": "pages", **mover})]


def schedule(shared, **backup):
    spec = {"backend": shared | {"repoPasswordSecretRef": PASSWORD}, "backup": {"schedule": "@daily", **backup}}
    return [thing("k8up.io/v1", "Schedule", "docs/nightly", spec)]


def velero_server():
    server = deployment("docs/velero", "velero/velero:v1.16.0")
    pod = server["spec"]["template"]["spec"]
    pod["containers"][0] |= {"name": "velero", "volumeMounts": [{"name": "cloud", "mountPath": "/credentials"}]}
    pod["volumes"] = [{"name": "cloud", "secret": {"secretName": "attic-login"}}]
    return server


STORES = {
    "kopiur: attic/lab (s3.lan, Secret docs/attic-login, Secret docs/attic-password)": [
        repository(s3={"bucket": "attic", "prefix": "lab", "endpoint": "s3.lan", "auth": {"secretRef": KEY}})
    ],
    "kopiur: /attic (nas, Secret vault/attic-password)": [
        repository(
            "ClusterRepository",
            PASSWORD | {"namespace": "vault"},
            filesystem={"path": "/repo", "volume": {"nfs": {"server": "nas", "path": "/attic"}}},
        )
    ],
    "kopiur: /repo (PVC attic, Secret docs/attic-password, Secret ops/attic-password)": [
        repository("ClusterRepository", filesystem={"path": "/repo", "volume": {"pvc": {"name": "attic"}}}),
        thing(KOPIUR, "SnapshotPolicy", "docs/pages", {"repository": {"kind": "ClusterRepository", "name": "main"}}),
        deployment("ops/kopiur", "ghcr.io/home-operations/kopiur-controller:0.9.0"),
    ],
    "kopiur: attic:lab (Secret docs/attic-login, Secret docs/attic-password)": [
        repository(rclone={"remotePath": "attic:lab", "configSecretRef": KEY})
    ],
    "VolSync: Secret docs/attic-restic": volsync(restic={"repository": "attic-restic"}),
    "VolSync: Secret docs/attic-kopia": volsync(kopia={"repository": "attic-kopia"}),
    "VolSync: attic/lab (Secret docs/attic-login)": volsync(
        rclone={"rcloneConfig": "attic-login", "rcloneDestPath": "attic/lab"}
    ),
    "VolSync: attic.lan (Secret docs/attic-login)": volsync(
        rsyncTLS={"address": "attic.lan", "keySecret": "attic-login"}
    ),
    "K8up: s3:https://s3.lan/attic (Secret docs/attic-login, Secret docs/attic-password)": schedule(
        {"s3": {"endpoint": "https://s3.lan", "bucket": "attic", "accessKeyIDSecretRef": KEY}}
    ),
    "K8up: b2:attic:lab (Secret docs/attic-login)": schedule(
        {"gcs": {"bucket": "other"}}, backend={"b2": {"bucket": "attic", "path": "lab", "accountKeySecretRef": KEY}}
    ),
    "K8up: Secret docs/attic-password": schedule({}),
    "Velero: attic (aws, Secret docs/attic-own)": [
        thing("velero.io/v1", "BackupStorageLocation", "docs/a", LOCATION | {"credential": {"name": "attic-own"}}),
        velero_server(),
    ],
    "Velero: attic (aws, Secret docs/attic-login)": [
        thing("velero.io/v1", "BackupStorageLocation", "docs/a", LOCATION),
        velero_server(),
    ],
    "Longhorn: s3://attic@eu/ (Secret docs/attic-login)": [
        thing(
            "longhorn.io/v1beta2",
            "BackupTarget",
            "docs/default",
            {"backupTargetURL": "s3://attic@eu/", "credentialSecret": "attic-login"},
        )
    ],
    "CloudNativePG: s3://attic/ (https://s3.lan, serverName db, Secret docs/attic-login)": [
        thing(CNPG, "Cluster", "docs/db", {"backup": {"barmanObjectStore": BARMAN}})
    ],
    "CloudNativePG: s3://attic/ (https://s3.lan, serverName attic-v2, Secret docs/attic-login)": [
        thing(CNPG, "Cluster", "docs/db", {"plugins": [PLUGIN]}),
        thing("barmancloud.cnpg.io/v1", "ObjectStore", "docs/main", {"configuration": BARMAN}),
    ],
}


def read_access(facts):
    lines = read_texts(render_pages(facts)["dependencies"], ".kf-need")
    prefix = "Access to the backups of "
    return [line.removeprefix(prefix) for line in lines if line.startswith(prefix)]


@pytest.mark.parametrize("expected", STORES)
def test_a_cluster_and_git_alone_name_the_same_store_and_secrets_only_in_private(expected, tmp_path):
    objects = [*wiki(), *STORES[expected]]
    for facts in (read_objects(objects), read_git(tmp_path, {"apps/wiki/all.yaml": objects})):
        assert read_access(facts) == [expected]
        published = encode_snapshot(public(facts, gaps="publish", **OPEN))
        # A serverName is a name like its Cluster's, and the published lists name the Secrets that pods mount.
        assert not re.search(b"attic(?!-v2|-login)" if len(STORES[expected]) > 1 else b"attic", published)


@pytest.mark.parametrize(
    ("chart", "values", "expected"),
    [
        (
            "velero",
            {
                "credentials": {"existingSecret": "cloud"},
                "configuration": {
                    "backupStorageLocation": [
                        {"provider": "aws", "bucket": "attic", "config": {"s3Url": "https://s3.lan"}},
                        {"name": "far", "provider": "gcp", "bucket": "barn", "credential": KEY},
                    ]
                },
            },
            "Velero: attic (https://s3.lan, Secret ops/cloud) barn (gcp, Secret ops/attic-login)",
        ),
        (
            "velero",
            {"configuration": {"provider": "aws", "backupStorageLocation": {"bucket": "attic", "prefix": "lab"}}},
            "Velero: attic/lab (aws, Secret ops/velero)",
        ),
        (
            "longhorn",
            {"defaultBackupStore": {"backupTarget": "s3://attic@eu/", "backupTargetCredentialSecret": "cloud"}},
            "Longhorn: s3://attic@eu/ (Secret ops/cloud)",
        ),
        ("longhorn", {"defaultSettings": {"backupTarget": "nfs://nas:/attic"}}, "Longhorn: nfs://nas:/attic"),
        (
            "k8up",
            {"k8up": {"envVars": K8UP_VARIABLES}},
            "K8up: s3:https://s3.lan/barn (Secret ops/attic-password)",
        ),
        (
            "cluster",
            {"cluster": {"instances": 1}, "backups": {"enabled": True, "s3": {"bucket": "attic"}}},
            "CloudNativePG: s3://attic/ (serverName cluster, Secret ops/cluster-backup-s3-creds)",
        ),
    ],
)
def test_the_values_of_a_chart_name_a_store(chart, values, expected, tmp_path):
    spec = {"chart": {"spec": {"chart": chart}}, "values": values}
    release = thing("helm.toolkit.fluxcd.io/v2", "HelmRelease", f"ops/{chart}", spec)
    assert read_access(read_git(tmp_path, {"apps/tool/release.yaml": [release]})) == [expected]


def test_a_snapshot_names_the_repository_that_k8up_has_in_its_own_settings():
    operator = deployment("ops/k8up", "ghcr.io/k8up-io/k8up:v2.13.0")
    operator["spec"]["template"]["spec"]["containers"][0]["env"] = K8UP_VARIABLES
    facts = read_objects([*wiki(), *volume(), *k8up("https://s3.lan"), operator])
    assert read_access(facts) == ["K8up: s3:https://s3.lan/b Secret ops/attic-password"]


def test_only_a_private_row_has_the_access_mode():
    facts = read_objects(Life("kopiur", ["good"]).list_objects())
    assert "ReadWriteOnce" in str(read_rows(facts, "volumes"))
    assert "ReadWriteOnce" not in str(public(facts, gaps="publish", **OPEN).reference)


@pytest.mark.parametrize("tool", ["Velero", "CloudNativePG", "kopiur", "K8up"])
def test_a_row_says_since_when_the_runs_fail(tool):
    facts = read_objects(Life(tool, ["failed", "this", "failed", "good", "failed"]).list_objects())
    assert f"its runs have failed since {find_night(2):%-d %b}" in str(read_rows(facts, "volumes"))
    assert "failed since" not in str(public(facts, gaps="publish", **OPEN).reference)


def defaults(name, text):
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": f"longhorn-{name}"},
        "data": {f"{name}.yaml": text},
    }


def setting(name, value):
    return {"apiVersion": "longhorn.io/v1beta2", "kind": "Setting", "metadata": {"name": name}, "value": value}


TARGET = '"backup-target": "s3://attic@eu/"\nbackup-target-credential-secret: cloud\n'


@pytest.mark.parametrize(
    ("objects", "is_named"),
    [
        ([defaults("default-resource", TARGET), defaults("default-setting", "backup-target:")], True),
        ([defaults("default-setting", TARGET)], True),
        ([setting("backup-target", "s3://attic@eu/"), setting("backup-target-credential-secret", "cloud")], True),
        ([defaults("default-resource", "backup-target: [")], False),
        ([defaults("notes", TARGET)], False),
    ],
)
def test_longhorns_settings_name_its_target(objects, is_named, tmp_path):
    placed = [each | {"metadata": each["metadata"] | {"namespace": "docs"}} for each in objects]
    facts = read_git(tmp_path, {"apps/wiki/all.yaml": [*wiki(), *placed]})
    assert read_access(facts) == (["Longhorn: s3://attic@eu/ (Secret docs/cloud)"] if is_named else [])


@pytest.mark.parametrize(
    ("chart", "values", "field"),
    [
        ("longhorn", {"defaultBackupStore": {"backupTarget": "nfs://nas:/attic"}}, "longhorn_backup_targets"),
        ("k8up", {"k8up": {"envVars": K8UP_VARIABLES}}, "k8up_schedules"),
    ],
)
def test_a_chart_that_helm_rendered_keeps_the_store_in_its_values(chart, values, field):
    build = RenderedFolder(rendered=[UnrenderedChart(chart, values=values, release=chart)])
    (owner,) = getattr(read_rendered(build, ReleaseName(chart, "ops")), field)
    assert owner.namespace == "ops"
    assert owner.store.address


def test_a_schedule_in_veleros_values_has_a_row_with_the_default_location(tmp_path):
    nightly = {"schedule": "0 3 * * *", "template": {"ttl": "240h"}}
    values = {
        "configuration": {"backupStorageLocation": [{"provider": "aws", "bucket": "attic"}]},
        "schedules": {"nightly": nightly, "former": nightly | {"disabled": True}},
    }
    spec = {"chart": {"spec": {"chart": "velero"}}, "values": values}
    release = thing("helm.toolkit.fluxcd.io/v2", "HelmRelease", "ops/velero", spec)
    (row,) = read_rows(read_git(tmp_path, {"apps/tool/release.yaml": [release]}), "schedules")
    assert all(part in row for part in ("velero-nightly", "in attic at aws", "Daily at 03:00", "10 days"))


def test_veleros_password_is_only_needed_if_it_was_changed():
    facts = read_objects(Life("Velero", ["good"]).list_objects())
    lines = read_texts(render_pages(facts)["dependencies"], ".kf-need")
    (line,) = (line for line in lines if "velero-repo-credentials" in line)
    assert line.endswith("Velero encrypts volumes, if you changed its default: Secret velero/velero-repo-credentials")
    assert "encrypts volumes" not in render_pages(public(facts, gaps="publish"), "public")["dependencies"]


def test_the_secret_in_k8ups_values_is_the_operators(tmp_path):
    spec = {"chart": {"spec": {"chart": "k8up"}}, "values": {"k8up": {"envVars": K8UP_VARIABLES}}}
    release = thing("helm.toolkit.fluxcd.io/v2", "HelmRelease", "ops/k8up", spec)
    (row,) = read_rows(read_git(tmp_path, {"apps/tool/release.yaml": [release]}), "secrets")
    assert "Operator K8up, for backups" in row


def test_a_store_that_only_a_schedule_or_a_recovery_names_has_no_backups(tmp_path):
    far = {"parameters": {"barmanObjectName": "far"}}
    cluster = {"plugins": [PLUGIN], "externalClusters": [{"name": "old", "plugin": far}]}
    nightly = {"cluster": {"name": "db"}, "method": "plugin", "pluginConfiguration": far}
    barn = {"destinationPath": "s3://barn/"}
    objects = [
        *wiki(),
        thing(CNPG, "Cluster", "docs/db", cluster),
        thing(CNPG, "ScheduledBackup", "docs/nightly", nightly),
        thing("barmancloud.cnpg.io/v1", "ObjectStore", "docs/main", {"configuration": BARMAN}),
        thing("barmancloud.cnpg.io/v1", "ObjectStore", "docs/far", {"configuration": barn}),
    ]
    for facts in (read_objects(objects), read_git(tmp_path, {"apps/wiki/all.yaml": objects})):
        assert "barn" not in str(read_access(facts))
        needs = read_texts(render_pages(facts)["dependencies"], ".kf-need")
        assert "Stores of CloudNativePG that nothing is seen to write to: s3://barn/" in needs


@pytest.mark.parametrize(("endpoint", "is_inside"), [("http://rgw.ceph.svc:80", True), ("https://s3.lan", False)])
def test_git_alone_shows_that_a_store_is_in_the_cluster(endpoint, is_inside, tmp_path):
    spec = {"storage": {"size": "1Gi"}, "backup": {"barmanObjectStore": BARMAN | {"endpointURL": endpoint}}}
    nightly = thing(CNPG, "ScheduledBackup", "docs/nightly", {"cluster": {"name": "db"}})
    facts = read_git(tmp_path, {"apps/wiki/all.yaml": [*wiki(), thing(CNPG, "Cluster", "docs/db", spec), nightly]})
    warnings = read_texts(render_pages(facts)["dependencies"], ".kf-rebuild .is-bad")
    expected = ["The store is in this cluster", "The store of CloudNativePG is in this cluster"]
    assert warnings == (expected if is_inside else [])


def test_a_home_made_backup_names_its_job_its_repository_and_its_secrets(tmp_path):
    container = {
        "image": "postgres:18",
        "command": ["sh", "-c", "pg_dump wiki > /tmp/wiki.sql"],
        "env": [{"name": "RESTIC_REPOSITORY", "value": "rest:https://ann:hunter2@attic.lan/wiki"}],
        "envFrom": [{"secretRef": {"name": "attic-login"}}],
    }
    spec = {"schedule": "@daily", "jobTemplate": {"spec": {"template": {"spec": {"containers": [container]}}}}}
    facts = read_git(tmp_path, {"apps/wiki/all.yaml": [*wiki(), thing("batch/v1", "CronJob", "docs/dump", spec)]})
    assert read_access(facts) == ["pg_dump: CronJob docs/dump (rest:https://…@attic.lan/wiki, Secret docs/attic-login)"]
    assert b"hunter2" not in encode_snapshot(facts)
    assert b"attic.lan" not in encode_snapshot(public(facts, gaps="publish", **OPEN))


def test_a_schedule_that_selects_by_labels_is_on_the_page_of_what_it_covers(tmp_path):
    selector = {"matchLabels": {"tier": "gold"}}
    template = {"includedNamespaces": ["docs"], "labelSelector": selector, "snapshotMoveData": True}
    nightly = thing("velero.io/v1", "Schedule", "ops/nightly", {"schedule": "@daily", "template": template})
    claim = thing("v1", "PersistentVolumeClaim", "docs/pages", {"resources": {}}, labels={"tier": "gold"})
    files = {"apps/wiki/all.yaml": [*wiki(), claim], "apps/velero/all.yaml": [deployment("ops/velero"), nightly]}
    page = render_pages(read_git(tmp_path, files))["applications/wiki"]
    assert any("nightly Velero backup" in row for row in read_texts(page, "tr"))
