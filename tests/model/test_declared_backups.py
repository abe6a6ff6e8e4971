"""A backup in Git covers a volume only if it selects it, and has a way to copy its data."""

import json

import pytest

from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.model.applications import applications
from kubefolio.model.data.declared_backups import count_covered_claims, list_declared_backups
from tests.model.backup_objects import CNPG
from tests.model.dependencies import worlds
from tests.model.manifests import deployment, service, thing
from tests.privacy import public
from tests.sources.gitops.test_storage import VOLSYNC, draw, read_repository

OPT_IN = "backup.velero.io/backup-volumes"
CHOSEN = {"tier": "planted"}
SELECTOR = {"matchLabels": CHOSEN}
AWS = [{"provider": "aws"}]


def shop(storage="longhorn", pod=None, mode="ReadWriteOnce", **metadata):
    """Return a Deployment, and the claim `orders` that it mounts as `data`."""
    workload = deployment("shop/shop")
    workload["spec"]["selector"] = {"matchLabels": {}}
    workload["spec"]["template"]["metadata"] = pod or {}
    workload["spec"]["template"]["spec"]["volumes"] = [
        {"name": "data", "persistentVolumeClaim": {"claimName": "orders"}}
    ]
    spec = {"storageClassName": storage, "volumeName": "disk", "accessModes": [mode]}
    return [workload, thing("v1", "PersistentVolumeClaim", "shop/orders", spec, **metadata)]


def stateful_shop(pod):
    workload = deployment("shop/shop") | {"kind": "StatefulSet"}
    workload["spec"]["selector"] = {"matchLabels": {}}
    workload["spec"]["template"]["metadata"] = pod
    workload["spec"] |= {"replicas": 2, "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": {}}]}
    return [workload]


def chart(name, **values):
    source = {"repoURL": "https://charts.example", "chart": name, "helm": {"valuesObject": values}}
    spec = {"source": source, "destination": {"namespace": name}}
    return [thing("argoproj.io/v1alpha1", "Application", f"argocd/{name}", spec)]


def velero(*, agent=True, **configuration):
    return chart("velero", deployNodeAgent=agent, configuration={"backupStorageLocation": AWS, **configuration})


def schedule(**template):
    return [thing("velero.io/v1", "Schedule", "shop/nightly", {"template": template})]


def files(**template):
    return schedule(defaultVolumesToFsBackup=True, snapshotVolumes=False, **template)


def local_path(**annotations):
    storage_class = thing("storage.k8s.io/v1", "StorageClass", "/fast", annotations=annotations)
    return [storage_class | {"provisioner": "rancher.io/local-path"}]


def default_class(provisioner, **parameters):
    annotations = {"storageclass.kubernetes.io/is-default-class": "true"}
    storage_class = thing("storage.k8s.io/v1", "StorageClass", "/fast", annotations=annotations)
    return [storage_class | {"provisioner": provisioner, "parameters": parameters}]


def longhorn(group):
    return [thing("longhorn.io/v1beta2", "RecurringJob", "shop/nightly", {"task": "backup", "groups": [group]})]


def kopiur(*sources):
    return [thing("kopiur.home-operations.com/v1alpha1", "SnapshotPolicy", "shop/nightly", {"sources": list(sources)})]


def k8up(**backup):
    return [thing("k8up.io/v1", "Schedule", "shop/nightly", {"backup": {"schedule": "@daily", **backup}})]


def database(**spec):
    return [
        thing(CNPG, "Cluster", "shop/shop-db", {"instances": 2, "storage": {"size": "1Gi"}, **spec}),
        thing(CNPG, "ScheduledBackup", "shop/shop-db", {"cluster": {"name": "shop-db"}}),
    ]


IN_GROUP = {"recurring-job.longhorn.io/source": "enabled", "recurring-job-group.longhorn.io/planted": "enabled"}
JOB_LIST = '[{"name": "planted", "isGroup": true}]'
GROUP_CLASS = default_class("driver.longhorn.io", recurringJobSelector=JOB_LIST)
GROUP_CHART = chart("longhorn", persistence={"recurringJobSelector": {"enable": True, "jobList": JOB_LIST}})
SIZE = {"size": "1Gi"}
WIKI = {"persistence": {"data": SIZE, "cache": SIZE}}
EXCLUDED = {"labels": {"velero.io/exclude-from-backup": "true"}}
OPTED_PART = {"persistence": SIZE, "podAnnotations": {OPT_IN: "data"}}
ONLY_ANNOTATED = chart("k8up", k8up={"skipWithoutAnnotation": True})
ONLY_CSI = velero(agent=False, features="EnableCSI")
CASES = {
    "no way": (shop() + velero() + schedule(), 0),
    "files by the schedule": (shop() + velero() + files(), 1),
    "files by the server": (shop() + velero(defaultVolumesToFsBackup=True) + schedule(), 1),
    "schedule wins": (shop() + velero(defaultVolumesToFsBackup=True) + schedule(defaultVolumesToFsBackup=False), 0),
    "no node agent": (shop() + velero(agent=False) + files(), 0),
    "opt-in": (shop(pod={"annotations": {OPT_IN: "cache,data"}}) + schedule(snapshotVolumes=False), 1),
    "opt-in of another volume": (shop(pod={"annotations": {OPT_IN: "cache"}}) + velero() + schedule(), 0),
    "opt-in of a StatefulSet": (stateful_shop({"annotations": {OPT_IN: "data"}}) + velero() + schedule(), 2),
    "opt-in of a chart": (chart("wiki", podAnnotations={OPT_IN: "data"}, **WIKI) + velero() + schedule(), 1),
    "files of a chart": (chart("wiki", **WIKI) + files(), 2),
    "excluded part of a chart": (chart("wiki", persistence=SIZE, redis={"persistence": SIZE | EXCLUDED}) + files(), 1),
    "opt-in of a chart's part": (chart("wiki", persistence=SIZE, redis=OPTED_PART) + velero() + schedule(), 1),
    "group in a chart": (
        chart("wiki", server={"persistentVolume": SIZE | {"labels": IN_GROUP}}) + longhorn("planted"),
        1,
    ),
    "excluded database": (shop() + database(inheritedMetadata=EXCLUDED) + files(), 1),
    "opt-out": (shop(pod={"annotations": {f"{OPT_IN}-excludes": "data"}}) + files(), 0),
    "not mounted": ([deployment("shop/shop"), shop()[1], *files()], 0),
    "hostPath": ([*shop(), thing("v1", "PersistentVolume", "/disk", {"hostPath": {"path": "/a"}}), *files()], 0),
    "excluded": (shop(**EXCLUDED) + schedule(), 0),
    "excluded kinds": (shop() + schedule(excludedResources=["pvc", "pv"]), 0),
    "files without claims": (shop() + files(excludedResources=["persistentvolumeclaims"]), 0),
    "excluded namespace": ([*shop(), thing("v1", "Namespace", "/shop", **EXCLUDED), *files()], 0),
    "another excluded namespace": ([*shop(), thing("v1", "Namespace", "/media", **EXCLUDED), *files()], 1),
    "selected pod": (shop(pod={"labels": CHOSEN}) + files(labelSelector=SELECTOR), 1),
    "files need the pod": (shop(labels=CHOSEN) + files(labelSelector=SELECTOR), 0),
    "selected claim": (shop(labels=CHOSEN) + schedule(orLabelSelectors=[SELECTOR]), 1),
    "not selected": (shop() + schedule(labelSelector=SELECTOR), 0),
    "invalid selector": (shop() + schedule(labelSelector={"matchLabels": []}), 0),
    "CSI": (shop("gp3") + velero(features="EnableCSI") + schedule(), 1),
    "CSI needs no agent": (shop("gp3") + ONLY_CSI + schedule(), 1),
    "the schedule's files displace CSI": (shop("gp3") + ONLY_CSI + schedule(defaultVolumesToFsBackup=True), 0),
    "a pod's files displace CSI": (shop("gp3", pod={"annotations": {OPT_IN: "data"}}) + ONLY_CSI + schedule(), 0),
    "opt-out keeps CSI": (
        shop("gp3", pod={"annotations": {f"{OPT_IN}-excludes": "data"}})
        + ONLY_CSI
        + schedule(defaultVolumesToFsBackup=True),
        1,
    ),
    "the server's files displace CSI": (
        shop("gp3") + velero(agent=False, features="EnableCSI", defaultVolumesToFsBackup=True) + schedule(),
        0,
    ),
    "local-path": (shop("local-path") + schedule(), 0),
    "default class without snapshots": (shop(None) + default_class("rancher.io/local-path") + schedule(), 0),
    "local-path makes a hostPath": (shop("fast") + local_path() + files(), 0),
    "its class asks for a local volume": (shop("fast") + local_path(defaultVolumeType="local") + files(), 1),
    "its claim does": (shop("fast", annotations={"volumeType": "local"}) + local_path() + files(), 1),
    "same disks": (shop("ceph-block") + schedule(), 0),
    "data mover": (shop("ceph-block") + schedule(snapshotMoveData=True), 1),
    "provider": (shop("gp3") + velero(volumeSnapshotLocation=AWS) + schedule(), 1),
    "provider of other disks": (shop() + velero(volumeSnapshotLocation=AWS) + schedule(), 0),
    "Longhorn as the default": (shop(None) + default_class("driver.longhorn.io") + longhorn("default"), 1),
    "not Longhorn's": (shop("gp3") + longhorn("default"), 0),
    "group of a claim": (shop(labels=IN_GROUP) + longhorn("planted"), 1),
    "group of a class": (shop("fast") + GROUP_CLASS + longhorn("planted"), 1),
    "left the default group": (shop(labels=IN_GROUP) + longhorn("default"), 0),
    "kopiur's first source": (shop() + kopiur({"pvc": {"name": "orders"}}, {"nfs": {}}), 1),
    "kopiur's second source": (shop() + kopiur({"pvc": {"name": "other"}}, {"pvc": {"name": "orders"}}), 0),
    "kopiur's source after a share": (shop() + kopiur({"nfs": {}}, {"pvc": {"name": "orders"}}), 0),
    "kopiur's selector": (shop() + kopiur({"nfs": {}}, {"pvcSelector": {}}), 1),
    "K8up's opt-out": (shop(annotations={"k8up.io/backup": "false"}) + k8up(), 0),
    "a selected claim's snapshot": (shop(labels=CHOSEN) + schedule(labelSelector=SELECTOR), 1),
    "no snapshot where files are meant": (
        shop(labels=CHOSEN) + schedule(labelSelector=SELECTOR, defaultVolumesToFsBackup=True),
        0,
    ),
    "no snapshot where the server means files": (
        shop(labels=CHOSEN)
        + velero(features="EnableCSI", defaultVolumesToFsBackup=True)
        + schedule(labelSelector=SELECTOR),
        0,
    ),
    "snapshot of what no pod mounts": (
        [deployment("shop/shop"), shop()[1], *schedule(defaultVolumesToFsBackup=True)],
        1,
    ),
    "no snapshot of what a chart may mount": (
        chart("shop") + shop(labels=CHOSEN)[1:] + schedule(labelSelector=SELECTOR, defaultVolumesToFsBackup=True),
        0,
    ),
    "group of the chart's class": (shop() + GROUP_CHART + longhorn("planted"), 1),
    "the chart's class leaves the default group": (shop() + GROUP_CHART + longhorn("default"), 0),
    "K8up of a claim for one pod": (shop(mode="ReadWriteOncePod") + k8up(), 0),
    "K8up of a claim for one node": (shop() + k8up(), 1),
    "K8up's opt-in for one pod": (shop(mode="ReadWriteOncePod", annotations={"k8up.io/backup": "true"}) + k8up(), 1),
    "K8up's selector": (shop() + k8up(labelSelectors=[SELECTOR]), 0),
    "K8up's opt-in": (shop(annotations={"k8up.io/backup": "true"}) + ONLY_ANNOTATED + k8up(), 1),
    "K8up without opt-in": (shop() + ONLY_ANNOTATED + k8up(), 0),
    "source": ([*shop(), thing(VOLSYNC, "ReplicationSource", "shop/shop", {"sourcePVC": "orders"})], 1),
    "misspelt source": ([*shop(), thing(VOLSYNC, "ReplicationSource", "shop/shop", {"sourcePVC": "order"})], 0),
    "source that a chart may make": (
        [*chart("shop"), *shop()[1:], thing(VOLSYNC, "ReplicationSource", "shop/shop", {"sourcePVC": "other"})],
        0,
    ),
    "source of Grafana's operator": (
        [
            thing("grafana.integreatly.org/v1beta1", "Grafana", "shop/shop", {"persistentVolumeClaim": {"spec": SIZE}}),
            thing(VOLSYNC, "ReplicationSource", "shop/shop", {"sourcePVC": "shop-pvc"}),
        ],
        1,
    ),
    "database": (shop() + database(backup={"barmanObjectStore": {}}), 2),
    "database without a store": (shop() + database(), 0),
}


@pytest.mark.parametrize(("objects", "count"), CASES.values(), ids=CASES)
def test_both_editions_count_the_covered_volumes(objects, count, tmp_path):
    private = read_repository(tmp_path, objects)
    for facts in (private, public(private)):
        assert any(application.claims for application in applications(facts))
        assert sum(count_covered_claims(facts, application) for application in applications(facts)) == count
    assert "planted" not in repr(public(private))


def test_the_page_says_that_only_some_volumes_are_covered(tmp_path):
    facts = read_repository(tmp_path, CASES["database"][0])
    assert draw(facts).copy.note == "A backup is declared: CloudNativePG (2 of 3 volumes)"


def list_tools(facts):
    backups = {application.name: list_declared_backups(facts, application) for application in applications(facts)}
    return {name: [backup.tool for backup in declared] for name, declared in backups.items() if declared}


@pytest.mark.parametrize(("namespace", "tools"), [("shop", {"shop": ["VolSync"]}), ("other", {"copier": ["VolSync"]})])
def test_a_backup_belongs_to_the_claim_that_it_names_whoever_declares_it(namespace, tools, tmp_path):
    source = thing(VOLSYNC, "ReplicationSource", f"{namespace}/nightly", {"sourcePVC": "orders"})
    facts = worlds.read_repository(tmp_path, shop(), [deployment(f"{namespace}/copier"), source])
    assert list_tools(facts) == tools
    assert list(list_tools(public(facts)).values()) == [["VolSync"]]


def job(command, **spec):
    """Return a CronJob that mounts two scripts."""
    container = {"name": "job", "image": "busybox", "command": ["sh", "-c", command]}
    pod = {"containers": [container], "volumes": [{"configMap": {"name": "a"}}]}
    scripts = {"data": {"save.sh": "mysqldump orders > /a", "tidy.sh": "# after mysqldump ran\nrm /a"}}
    return [
        thing(
            "batch/v1", "CronJob", "shop/shop-backup", {"jobTemplate": {"spec": {"template": {"spec": pod}}}, **spec}
        ),
        thing("v1", "ConfigMap", "shop/a") | scripts,
    ]


def workflow(script):
    spec = {"workflowSpec": {"workflowTemplateRef": {"name": "save"}}}
    return [
        thing("argoproj.io/v1alpha1", "CronWorkflow", "shop/shop-nightly", spec),
        thing("argoproj.io/v1alpha1", "WorkflowTemplate", "shop/save", {"templates": [{"script": {"source": script}}]}),
    ]


CONTROLLER = {"type": "cronjob", "containers": {"app": {"command": ["pg_dump", "orders"]}}}


@pytest.mark.parametrize(
    ("objects", "tools"),
    [
        (shop() + job("pg_dump orders | gzip"), {"shop": ["pg_dump"]}),
        (shop() + job("/scripts/save.sh"), {"shop": ["mysqldump"]}),
        (shop() + job("/scripts/tidy.sh"), {}),
        (shop() + job("pg_dump orders", suspend=True), {}),
        (job("pg_dump -h elsewhere"), {}),
        (shop() + job("document_exporter --help"), {}),
        (shop() + job("pg_dump --schema-only orders"), {}),
        (shop() + job("pg_dump --version; pg_dump orders || exit 1"), {"shop": ["pg_dump"]}),
        (shop() + job("pg_dump -h elsewhere orders | psql orders"), {}),
        (shop() + job("pg_dump -h elsewhere orders | PGPASSWORD=$OURS psql orders"), {}),
        (shop() + job("echo 'no pg_dump today'; apk add mysqldump curl"), {}),
        (shop() + job("echo start && bao operator raft snapshot save /a"), {"shop": ["raft/snapshot"]}),
        (shop() + job('curl -o /a "$VAULT/v1/sys/storage/raft/snapshot"'), {"shop": ["raft/snapshot"]}),
        (shop() + job("curl --data-binary @/a $VAULT/v1/sys/storage/raft/snapshot"), {}),
        (shop() + job("curl -sT /a $VAULT/v1/sys/storage/raft/snapshot"), {}),
        (shop() + job("curl -d @/a $VAULT/v1/sys/storage/raft/snapshot"), {}),
        (shop() + job("curl -o $OUTPUT $VAULT/v1/sys/storage/raft/snapshot"), {"shop": ["raft/snapshot"]}),
        (shop() + workflow("mongodump --archive"), {"shop": ["mongodump"]}),
        (chart("shop", controllers={"main": {}, "save": CONTROLLER}), {"shop": ["pg_dump"]}),
        (chart("shop", controllers={"save": CONTROLLER}), {}),
    ],
)
def test_a_cron_job_is_a_backup_if_it_runs_a_dump(objects, tools, tmp_path):
    facts = read_repository(tmp_path, objects)
    assert list_tools(facts) == tools
    assert not any(count_covered_claims(facts, application) for application in applications(facts))


@pytest.mark.parametrize(
    ("name", "command", "mount", "count"),
    [
        ("nightly", "restic -r /repo backup --tag a /data", {}, 1),
        ("nightly", "kopia snapshot create /data/", {}, 1),
        ("backup", "tar czf /to/a.tgz -C /data . && ls", {}, 1),
        ("backup", 'rclone sync -v \\\n  "/data" cloud:orders', {}, 1),
        ("backup", 'FROM=/data; cp -a "${FROM}/." $TO', {}, 1),
        ("backup", "TO=/data; cp -a $FROM $TO", {}, 0),
        ("backup", "tar czf /to/a.tgz -C /data logs", {}, 0),
        ("backup", "restic backup /data", {"subPath": "logs"}, 0),
        ("backup", "restic backup --repo /data /etc", {}, 0),
        ("backup", "kopia repository create filesystem --path /data", {}, 0),
        ("backup", "rclone sync cloud:orders /data -v", {}, 0),
        ("backup", "rsync -a root@nas.lan:/photos /data", {}, 0),
        ("backup", "rsync -a /data root@nas.lan:/photos", {}, 1),
        ("backup", "cp -r /data /to", {}, 1),
        ("backup", "cp -r /from /data", {}, 0),
        ("backup", "restic backup -r /data /etc", {}, 0),
        ("backup", "cp -r export /data > /tmp/log", {}, 0),
        ("backup", "tar xzf /a.tgz -C /data .", {}, 0),
        ("publish", "rsync -a /data/ web:/srv", {}, 0),
        ("backup-restore", "rsync -a /data/ web:/srv", {}, 0),
    ],
)
def test_a_job_of_another_unit_covers_a_claim_if_it_copies_all_of_it(name, command, mount, count, tmp_path):
    mounts = [{"name": "source", "mountPath": "/data", **mount}]
    pod = {
        "containers": [{"name": "job", "image": "busybox", "command": ["sh", "-c", command], "volumeMounts": mounts}],
        "volumes": [{"name": "source", "persistentVolumeClaim": {"claimName": "orders"}}],
    }
    copier = thing("batch/v1", "CronJob", f"shop/{name}", {"jobTemplate": {"spec": {"template": {"spec": pod}}}})
    private = worlds.read_repository(tmp_path, shop(), [copier])
    for facts in (private, public(private)):
        assert max(count_covered_claims(facts, application) for application in applications(facts)) == count
    assert ("shop" in list_tools(private)) == bool(count)


def generated(command="kopia snap create /data/{{ name }}", claim="{{ name }}", name="nightly", match=None, **rule):
    """Return a Kyverno policy that makes a job for each chosen claim."""
    mounts = [{"name": "data", "mountPath": "/data/{{ name }}"}]
    pod = {
        "containers": [{"command": ["sh", "-c", command], "volumeMounts": mounts}],
        "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": claim}}],
    }
    rule["generate"] = {"kind": "CronJob", "data": {"spec": {"jobTemplate": {"spec": {"template": {"spec": pod}}}}}}
    rule["match"] = {"any": [{"resources": {"kinds": ["PersistentVolumeClaim"], "selector": SELECTOR}} | (match or {})]}
    return [thing("kyverno.io/v1", "ClusterPolicy", f"/{name}", {"rules": [rule]})]


def queue(annotations):
    spec = {"storage": {"type": "persistent-claim", "size": "1Gi"}}
    spec["template"] = {"pod": {"metadata": {"annotations": annotations}}}
    return [deployment("shop/shop"), thing("queues.example/v1", "Queue", "shop/shop", spec)]


def registry(annotations):
    claims = {"persistentVolumeClaim": {"registry": {"size": "1Gi"}, "trivy": {"size": "1Gi"}}}
    return chart("harbor", persistence=claims, registry={"podAnnotations": annotations})


@pytest.mark.parametrize(
    ("objects", "count"),
    [
        (shop(labels=CHOSEN) + generated(), 1),
        (shop() + generated(), 0),
        (shop(labels=CHOSEN) + generated(command="du /data/{{ name }}"), 0),
        (shop(labels=CHOSEN) + generated(claim="other"), 0),
        (shop(labels=CHOSEN) + generated(preconditions={"all": [{"key": "a"}]}), 0),
        (queue({OPT_IN: "data"}) + schedule(snapshotVolumes=False), 1),
        (shop(labels=CHOSEN) + generated(name="verify"), 0),
        (shop(labels=CHOSEN) + generated(match={"clusterRoles": ["admin"]}), 0),
        (shop() + generated(match={"resources": {"kinds": ["PersistentVolumeClaim"], "selector": "tier"}}), 0),
        (queue({OPT_IN: "data", f"{OPT_IN}-excludes": "tmp"}) + schedule(snapshotVolumes=False), 1),
        (queue({"note": "data"}) + schedule(snapshotVolumes=False), 0),
        (queue({f"{OPT_IN}-excludes": "data"}) + files(), 0),
        (registry({OPT_IN: "registry-data"}) + schedule(snapshotVolumes=False), 1),
        (registry({f"{OPT_IN}-excludes": "registry-data"}) + files(), 1),
    ],
)
def test_a_backup_covers_what_a_policy_or_the_settings_of_a_pod_choose(objects, count, tmp_path):
    facts = read_repository(tmp_path, objects)
    assert sum(count_covered_claims(facts, application) for application in applications(facts)) == count


def operated(group, kind, **spec):
    return [*shop(), thing(f"{group}/v1", kind, "shop/shop-db", spec)]


DAILY = {"schedule": "@daily"}


@pytest.mark.parametrize(
    ("objects", "tools"),
    [
        (operated("k8s.mariadb.com", "PhysicalBackup", schedule={"cron": "@daily"}), ["MariaDB operator"]),
        (operated("k8s.mariadb.com", "Backup", schedule={"cron": "@daily", "suspend": True}), []),
        (operated("k8s.mariadb.com", "Backup"), []),
        (operated("pxc.percona.com", "PerconaXtraDBCluster", backup={"schedule": [DAILY]}), ["Percona operator"]),
        (operated("acid.zalan.do", "postgresql", enableLogicalBackup=True), ["pg_dumpall"]),
        (
            operated("pgv2.percona.com", "PerconaPGCluster", backups={"pgbackrest": {"repos": [{"schedules": DAILY}]}}),
            ["pgBackRest"],
        ),
        (chart("psmdb-db", backup={"enabled": True, "tasks": [DAILY]}), ["Percona operator"]),
        (chart("psmdb-db", backup={"enabled": True, "tasks": [DAILY | {"enabled": False}]}), []),
        (chart("wiki", postgresql={"backup": {"enabled": True, "cronjob": DAILY}}), ["Helm chart"]),
        (chart("wiki", postgresql={"enabled": False, "backup": {"enabled": True, "cronjob": DAILY}}), []),
        (chart("wiki", backup=DAILY), []),
        (chart("etcd-backup", backup={"enabled": True} | DAILY), []),
    ],
)
def test_an_operator_or_a_chart_declares_a_backup_if_it_has_a_schedule(objects, tools, tmp_path):
    facts = read_repository(tmp_path, objects)
    assert [tool for found in list_tools(facts).values() for tool in found] == tools
    assert not any(count_covered_claims(facts, application) for application in applications(facts))


def test_a_backup_in_values_is_only_of_their_chart(tmp_path):
    (wiki,) = chart("wiki")
    (postgresql,) = chart("postgresql", backup={"enabled": True, "cronjob": DAILY})
    wiki["spec"]["sources"] = [wiki["spec"].pop("source"), postgresql["spec"]["source"]]
    assert list_tools(read_repository(tmp_path, [wiki])) == {"wiki": ["Helm chart"]}


@pytest.mark.parametrize(
    ("others", "count"),
    [(files(), 1), (longhorn("default") + default_class("driver.longhorn.io"), 0)],
)
def test_a_claim_that_is_only_mounted_has_a_namespace_but_no_known_class(others, count, tmp_path):
    private = read_repository(tmp_path, shop()[:1] + others)
    for facts in (private, public(private)):
        assert sum(count_covered_claims(facts, application) for application in applications(facts)) == count


@pytest.mark.parametrize(
    ("claims", "tools"),
    [(["orders"], {"shop": ["sqlite3"]}), (["orders", "copies"], {"shop": ["sqlite3"]}), (["wiki", "orders"], {})],
)
def test_a_job_on_its_own_dumps_the_sqlite_file_of_the_program_that_shares_its_claims(claims, tools, tmp_path):
    dump = job("sqlite3 /data/a.db '.backup /data/b.db'")[0]
    pod = dump["spec"]["jobTemplate"]["spec"]["template"]["spec"]
    pod["volumes"] = [{"name": claim, "persistentVolumeClaim": {"claimName": claim}} for claim in claims]
    copies = thing("v1", "PersistentVolumeClaim", "shop/copies", {})
    assert list_tools(worlds.read_repository(tmp_path, shop(), [dump, copies])) == tools


@pytest.mark.parametrize(
    ("word", "container"),
    [
        ("forgejo", {"command": ["forgejo", "dump"]}),
        ("gitea", {"command": ["gitea", "dump"]}),
        ("document_exporter", {"command": ["document_exporter", "/export"]}),
        ("vaultwarden", {"image": "ttionya/vaultwarden-backup:1.0"}),
    ],
)
def test_a_backup_does_not_tell_the_software_behind_an_alias(word, container, tmp_path):
    export = job("")[0]
    export["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"] = [{"image": "busybox"} | container]
    saved = encode_snapshot(public(read_repository(tmp_path, [*shop(), export]), software="alias"))
    assert word.encode() not in saved.lower()
    assert draw(decode_snapshot(saved)).copy.note == "A backup is declared: an export job"


def test_a_job_does_not_run_the_script_of_a_config_map_that_it_does_not_mount(tmp_path):
    other = thing("v1", "ConfigMap", "shop/b") | {"data": {"tidy.sh": "pg_dump orders"}}
    assert list_tools(read_repository(tmp_path, [*shop(), *job("/scripts/tidy.sh"), other])) == {}


def test_jobs_that_share_a_long_script_are_read_up_to_a_limit(tmp_path):
    cron_job, script = job("/scripts/long.sh")[:2]
    script["data"] = {"long.sh": "pg_dump orders\n" + "true\n" * 3000}
    jobs = [cron_job | {"metadata": {"name": f"nightly-{number}", "namespace": "shop"}} for number in range(200)]
    facts = read_repository(tmp_path, [*shop(), script, *json.loads(json.dumps(jobs))])
    (application,) = applications(facts)
    assert 30 < len(list_declared_backups(facts, application)) < 50


@pytest.mark.parametrize(
    ("handle", "chosen", "group", "count"),
    [("disk", "a", "a", 1), ("other", "a", "a", 1), ("disk", "a", "default", 0), ("disk", "", "default", 1)],
)
def test_a_longhorn_volume_chooses_its_jobs_by_its_own_labels(handle, chosen, group, count, tmp_path):
    labels = {f"recurring-job-group.longhorn.io/{chosen}": "enabled"} if chosen else {}
    disk = thing("v1", "PersistentVolume", "/disk", {"csi": {"driver": "driver.longhorn.io", "volumeHandle": handle}})
    volume = thing("longhorn.io/v1beta2", "Volume", f"longhorn-system/{handle}", labels=labels)
    facts = read_repository(tmp_path, [*shop(storage=""), disk, volume, *longhorn(group)])
    assert sum(count_covered_claims(facts, application) for application in applications(facts)) == count


def job_with(**container):
    cron_job = job("")[0]
    cron_job["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"] = [{"image": "busybox"} | container]
    return cron_job


def pod_with(*containers):
    return chart("shop", controllers={"main": {"containers": dict(zip("ab", containers, strict=False))}})


PROGRAM = {"image": {"repository": "example/shop"}}
LITESTREAM = {"image": {"repository": "litestream/litestream"}}


@pytest.mark.parametrize(
    ("objects", "tools"),
    [
        ([*shop(), job_with(image="example/postgres-backup-local:17")], ["postgres-backup"]),
        ([*shop(), job_with(image="example/postgres-backup-s3:17", command=["sh", "restore.sh"])], []),
        ([*shop(), job_with(image="example/postgres-backup-exporter:1")], []),
        ([*shop(), job_with(image="example/postgres-backup-local:17", command=["/backup.sh"])], ["postgres-backup"]),
        ([*shop(), job_with(image="example/postgres-backup-local:17", command=["find", "/backup", "-delete"])], []),
        (pod_with(PROGRAM, LITESTREAM | {"command": ["sleep", "infinity"]}), []),
        (pod_with(PROGRAM, {"image": {"repository": "example/db-backup"}, "command": ["sleep", "infinity"]}), []),
        (shop() + job("valkey-cli -h cache --rdb /a"), ["valkey-cli"]),
        (pod_with(PROGRAM, LITESTREAM | {"args": ["replicate"]}), ["litestream"]),
        (pod_with(PROGRAM, LITESTREAM | {"args": ["restore"]}), []),
        (pod_with(PROGRAM, LITESTREAM | {"enabled": False}), []),
        (pod_with({"image": {"repository": "example/db-backup"}}), []),
    ],
)
def test_an_image_that_only_makes_dumps_is_a_backup_beside_a_program(objects, tools, tmp_path):
    assert [tool for found in list_tools(read_repository(tmp_path, objects)).values() for tool in found] == tools


@pytest.mark.parametrize(
    ("hosts", "tools"),
    [(["postgres"], {"postgres": ["pg_dump"]}), (["mariadb"], {}), (["postgres", "old-postgres"], {})],
)
def test_a_job_on_its_own_dumps_the_only_such_database_that_it_connects_to(hosts, tools, tmp_path):
    databases = [[deployment(f"data/{host}"), service(f"data/{host}")] for host in hosts]
    settings = [{"name": f"DB{number}_HOST", "value": f"{host}.data.svc"} for number, host in enumerate(hosts)]
    dump = job_with(image="example/tools:1.0", command=["pg_dump", "orders"], env=settings)
    assert list_tools(worlds.read_repository(tmp_path, *databases, [dump])) == tools


@pytest.mark.parametrize(
    ("name", "tools"), [("fill", {}), ("seed-from-snapshot", {}), ("nightly-snapshot", {"postgres": ["pg_dump"]})]
)
def test_a_job_on_its_own_must_be_named_as_a_backup(name, tools, tmp_path):
    dump = job_with(image="example/tools:1.0", command=["pg_dump", "-h", "postgres.data.svc"])
    dump["metadata"]["name"] = name
    database = [deployment("data/postgres"), service("data/postgres")]
    assert list_tools(worlds.read_repository(tmp_path, database, [dump])) == tools


@pytest.mark.parametrize(("name", "tools"), [("wiki-db-backup", {"wiki": ["pg_dump"]}), ("nightly-backup", {})])
def test_a_job_dumps_the_database_within_the_application_that_it_is_called_after(name, tools, tmp_path):
    dump = job_with(image="example/tools:1.0", command=["pg_dump", "-h", "wiki.shop.svc"])
    dump["metadata"]["name"] = name
    assert (
        list_tools(worlds.read_repository(tmp_path, [deployment("shop/wiki"), service("shop/wiki")], [dump])) == tools
    )


def test_a_job_that_passes_its_dump_to_an_archiver_saves_an_operators_database(tmp_path):
    command = ["sh", "-c", "pg_dump -h orders-rw.data.svc | restic backup --stdin"]
    dump = job_with(image="example/tools:1.0", command=command)
    dump["metadata"]["name"] = "nightly"
    database = [thing(CNPG, "Cluster", "data/orders", {"instances": 1})]
    assert list_tools(worlds.read_repository(tmp_path, database, [dump])) == {"orders": ["pg_dump"]}


def test_a_dump_is_not_of_the_namesake_in_another_clusters_folder(tmp_path):
    folders = {f"{cluster}/db": worlds.remote_release(cluster, "data/postgres") for cluster in ("north", "south")}
    folders["north/dump"] = [job_with(image="example/tools:1.0", command=["pg_dump", "-h", "postgres.data.svc"])]
    facts = worlds.read_folders(tmp_path, folders)
    saved = [found.declared.application.file for found in applications(facts) if list_declared_backups(facts, found)]
    assert saved == ["north/db/all.yaml"]


@pytest.mark.parametrize(
    ("of_job", "of_database", "tools"),
    [
        ("north", "south", {}),
        ("clusters/north", "clusters/south", {}),
        ("apps/production", "apps/staging", {}),
        ("apps/jobs", "apps/data", {"postgres": ["pg_dump"]}),
    ],
)
def test_a_dump_is_not_of_a_lone_database_in_another_clusters_folder(of_job, of_database, tools, tmp_path):
    dump = job_with(image="example/tools:1.0", command=["pg_dump", "-h", "postgres.data.svc"])
    folders = {f"{of_database}/db": worlds.remote_release("far", "data/postgres"), f"{of_job}/dump": [dump]}
    assert list_tools(worlds.read_folders(tmp_path, folders)) == tools


def test_a_dump_is_of_the_release_and_not_of_the_step_with_its_name(tmp_path):
    step = worlds.kustomization("postgres")
    step["spec"] |= {"path": "north/db", "targetNamespace": "data"}
    release = worlds.remote_release("data", "data/postgres")
    del release[0]["spec"]["kubeConfig"]
    dump = job_with(image="example/tools:1.0", command=["pg_dump", "-h", "postgres.data.svc"])
    facts = worlds.read_folders(tmp_path, {"north/db": release, "north/steps": [step], "north/dump": [dump]})
    assert list_tools(facts) == {"postgres": ["pg_dump"]}


def app_template(name, version, **values):
    (release,) = chart("app-template", **values)
    release["metadata"]["name"] = name
    release["spec"]["source"]["targetRevision"] = version
    release["spec"]["destination"]["namespace"] = "shop"
    return [release]


@pytest.mark.parametrize(
    ("version", "volume", "count"),
    [
        ("4.1.1", {}, 1),
        ("3.7.3", {}, 0),
        (">=3.0.0 <4.0.0", {"existingClaim": "wiki-config"}, 1),
        (">=3.0.0, <3.8", {"existingClaim": "wiki-config"}, 1),
        (">=3.0.0 <=4.0.0", {}, 1),
        (">=3.0.0 <4.2.0", {}, 1),
        (">=3.0.0", {}, 1),
        ("3.7.3", {"existingClaim": "wiki-config"}, 1),
        ("4.1.1", {"globalMounts": [{"path": "/other"}]}, 0),
        ("4.1.1", {"globalMounts": [{"path": "/data", "subPath": "logs"}]}, 0),
        ("4.1.1", {"advancedMounts": {"save": {"app": [{"path": "/data"}]}}}, 1),
        ("4.1.1", {"advancedMounts": {"other": {"app": [{"path": "/data"}]}}}, 0),
        ("4.1.1", {"enabled": False}, 0),
    ],
)
def test_a_job_in_its_own_release_covers_the_claim_that_it_copies(version, volume, count, tmp_path):
    save = {"type": "cronjob", "containers": {"app": {"command": ["restic", "backup", "/data"]}}}
    mounted = {"data": {"existingClaim": "wiki"} | volume}
    wiki = app_template("wiki", version, controllers={"main": {}}, persistence={"config": {"size": "1Gi"}})
    nightly = app_template("nightly", version, controllers={"save": save}, persistence=mounted)
    facts = read_repository(tmp_path, wiki + nightly)
    (owner,) = (application for application in applications(facts) if application.name == "wiki")
    assert count_covered_claims(facts, owner) == count
    assert [backup.name for backup in list_declared_backups(facts, owner)] == ["nightly"] * count
    assert "nightly" not in list_tools(facts)
