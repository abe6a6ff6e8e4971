"""What Git alone says about backups, NFS shares and SOPS."""

import pytest

from kubefolio.collect.reading.live import GITOPS_FIELDS
from kubefolio.facts.base import Origin, Reading
from kubefolio.facts.factset import FactSet
from kubefolio.facts.repository import Chart
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.application.view import build_pages
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.checks.credentials import find_encrypted_secrets
from kubefolio.sources.gitops import reader
from kubefolio.sources.gitops.describe import storage
from kubefolio.sources.gitops.describe.network import ReleaseName
from tests.model.backup_objects import CNPG, KOPIUR, shop
from tests.model.manifests import thing
from tests.privacy import public
from tests.scenarios import SITE, without
from tests.yaml_text import dump_documents, dump_yaml

VOLSYNC = "volsync.backube/v1alpha1"


def read(folder, *objects):
    """Return the facts of a repository that deploys the shop with these objects."""
    claim = thing("v1", "PersistentVolumeClaim", "shop/orders-1", {"storageClassName": "longhorn"})
    return read_repository(folder, [shop()[0], claim, *objects])


def read_repository(folder, objects):
    """Return the facts of a repository whose Application `shop` deploys these objects."""
    spec = {"source": {"repoURL": "https://git.example/lab", "path": "shop"}, "destination": {"namespace": "shop"}}
    (folder / "shop").mkdir()
    (folder / "shop/all.yaml").write_text(dump_documents(objects))
    (folder / "app.yaml").write_text(dump_yaml(thing("argoproj.io/v1alpha1", "Application", "argocd/shop", spec)))
    repository = reader.read(reader.GitopsSettings(url=str(folder)), None)
    values = {field: getattr(repository, name) for field, name in GITOPS_FIELDS.items()}
    origin = Origin("gitops", "/", SITE.now)
    return FactSet(**{field: Reading(value, origin) for field, value in values.items() if isinstance(value, tuple)})


def draw(facts):
    (page,) = build_pages(PageData(facts, PageOptions("private", SITE.now)))
    return page.view.slice


@pytest.mark.parametrize(
    ("api", "kind", "spec", "tool"),
    [
        (VOLSYNC, "ReplicationSource", {}, "VolSync"),
        (KOPIUR, "SnapshotPolicy", {}, "kopiur"),
        (CNPG, "ScheduledBackup", {}, "CloudNativePG"),
        ("k8up.io/v1", "Schedule", {"backup": {"schedule": "@daily"}}, "K8up"),
        ("velero.io/v1", "Schedule", {"template": {"includedNamespaces": ["sh*"]}}, "Velero"),
        ("longhorn.io/v1beta2", "RecurringJob", {"task": "backup", "groups": ["default"]}, "Longhorn"),
    ],
)
def test_a_backup_is_declared(tmp_path, api, kind, spec, tool):
    facts = read(tmp_path, thing(api, kind, "shop/nightly", spec))
    assert draw(facts).copy.note == f"A backup is declared: {tool}"


def test_without_a_fitting_schedule_git_says_nothing_about_backups(tmp_path):
    facts = read(
        tmp_path,
        thing(VOLSYNC, "ReplicationSource", "shop/a", {"paused": True}),
        thing("velero.io/v1", "Schedule", "shop/a", {"template": {"excludedNamespaces": ["shop"]}}),
        thing("longhorn.io/v1beta2", "RecurringJob", "shop/a", {"task": "snapshot", "groups": ["default"]}),
    )
    assert draw(facts).copy is None


def test_names_of_schedules_and_nfs_servers_are_not_public(tmp_path):
    spec = {"template": {"includedNamespaces": ["plantedone"], "excludedNamespaces": ["plantedtwo"]}}
    facts = read(tmp_path, thing("velero.io/v1", "Schedule", "shop/plantedname", spec))
    assert draw(facts).floors[0].parts[0].volumes[-1].size == "NFS"
    assert b"plantedone" in encode_snapshot(facts)
    assert b"planted" not in encode_snapshot(public(facts))


def test_helm_values_declare_schedules_and_shares():
    values = {"schedules": {"nightly": {}, "old": {"disabled": True}}}
    (backup,) = storage.find_backups([], [values], [Chart("velero", "", "")], ReleaseName("velero", "velero"))
    assert backup.name == "nightly"
    assert storage.count_nfs_mounts([], [{"persistence": {"media": {"type": "nfs"}, "data": {"size": "1Gi"}}}]) == 1


def test_a_secret_with_sops_counts_as_encrypted_and_a_plain_one_does_not(tmp_path):
    facts = read(
        tmp_path, thing("v1", "Secret", "shop/a") | {"sops": {"mac": "ENC[]"}}, thing("v1", "Secret", "shop/b")
    )
    proof = find_encrypted_secrets(PageData(without(public(facts), "sealed_secrets", cause="absent"), SITE))
    assert proof.state == "partly"
    assert "1 of 2" in proof.how


def test_an_application_with_only_an_nfs_share_shows_it(tmp_path):
    workload = shop()[0]
    pod = workload["spec"]["template"]["spec"]
    pod["volumes"] = [volume for volume in pod["volumes"] if "nfs" in volume]
    assert [volume.size for volume in draw(read_repository(tmp_path, [workload])).floors[0].parts[0].volumes] == ["NFS"]


def test_a_share_counts_once_wherever_values_mount_it():
    photos = {"server": "nas", "path": "/photos"}
    values = {
        "extraVolumes": [{"name": "a", "nfs": photos}, {"name": "b", "nfs": photos | {"path": "/films"}}],
        "worker": {"persistence": {"a": {"type": "nfs"} | photos, "b": {"type": "nfs", "enabled": False}}},
    }
    assert storage.count_nfs_mounts([], [values]) == 2
