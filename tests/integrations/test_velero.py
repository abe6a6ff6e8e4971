"""Which claims a Velero backup covers."""

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.base import Missing, Partial
from kubefolio.integrations.shared.evidence import Manifest, Reference
from kubefolio.integrations.velero import declare_backups
from kubefolio.model.data.backups import Backups
from kubefolio.model.verdict import NotKnown, Shown
from tests.model.backup_objects import EBS, LATER, data_mover, velero, volume
from tests.model.manifests import thing
from tests.privacy import redactor
from tests.scenarios import without

BACKED_UP = Shown(True, (Reference("Backup", "velero", "nightly"),))
NO_BACKUP = Shown(False, ())
SETTING = "backups: {backed_up: [media/data]}"


def cluster(spec, phase="Completed"):
    """Return a cluster with a claim in `shop` and in `media`, and a backup with a snapshot of each that it covers."""
    snapshots = 1 if spec else 2
    status = {"phase": phase, "completionTimestamp": "2026-11-20T03:00:00Z", "volumeSnapshotsCompleted": snapshots}
    objects = [thing("velero.io/v1", "Backup", "velero/nightly", spec, status=status)]
    for namespace in ("shop", "media"):
        objects.append(thing("v1", "PersistentVolume", f"/{namespace}", {"csi": {"driver": "ebs.csi.aws.com"}}))
        objects.append(thing("v1", "PersistentVolumeClaim", f"{namespace}/data", {"volumeName": namespace}))
    return read_objects(objects)


def verdicts(facts):
    return {claim.namespace: Backups(facts).judge(claim) for claim in facts.volume_claims.known}


@pytest.mark.parametrize(
    "spec",
    [
        {"excludedNamespaces": ["media"]},
        {"includedNamespaces": ["*"], "excludedNamespaces": ["media"]},
        {"includedNamespaces": ["shop"]},
    ],
    ids=str,
)
def test_a_namespace_that_is_left_out_has_no_backup(spec):
    assert verdicts(cluster(spec)) == {"shop": BACKED_UP, "media": NO_BACKUP}


def list_failures(facts):
    return {claim.namespace: Backups(facts).failure_of(claim) for claim in facts.volume_claims.known}


def test_a_failure_does_not_concern_an_excluded_namespace():
    failures = list_failures(cluster({"excludedNamespaces": ["media"]}, "PartiallyFailed"))
    assert failures["shop"].is_partial
    assert failures["media"] is None


def test_another_unread_tool_only_puts_the_negative_in_doubt():
    facts = without(cluster({"excludedNamespaces": ["media"]}), "longhorn_volumes")
    assert verdicts(facts) == {"shop": BACKED_UP, "media": NotKnown(facts.longhorn_volumes.value, SETTING)}


def test_a_list_that_was_read_in_part_allows_no_negative():
    facts = cluster({"includedNamespaces": ["shop"]})
    reason = Missing("only some namespaces were read", "forbidden")
    origin = replace(facts.backups.origin, partial=Partial(reason))
    facts = replace(facts, backups=replace(facts.backups, origin=origin))
    assert verdicts(facts) == {"shop": BACKED_UP, "media": NotKnown(reason, SETTING)}


def test_a_backup_that_fails_validation_is_the_last_failure():
    status = {"phase": "FailedValidation"}
    invalid = thing("velero.io/v1", "Backup", "velero/next", status=status, creationTimestamp=LATER)
    assert list_failures(read_objects([*velero(), *volume(), invalid]))["shop"].ended_at.day == 21


def test_a_backup_that_is_being_deleted_is_no_failure():
    assert list_failures(cluster({}, "Deleting")) == {"shop": None, "media": None}


def test_a_volume_that_was_not_moved_may_have_a_native_snapshot():
    backup, *others = data_mover()
    backup["status"]["volumeSnapshotsCompleted"] = 1
    facts = read_objects([backup, *others, *volume(EBS, "other")])
    assert isinstance(verdicts(facts)["shop"], NotKnown)


def test_file_backups_do_not_show_that_nothing_was_moved():
    """A sync from the bucket brings back a backup's PodVolumeBackups, but not its DataUploads."""
    owners = [{"kind": "Backup", "name": "nightly"}]
    files = thing("velero.io/v1", "PodVolumeBackup", "velero/a", status={"phase": "Completed"}, ownerReferences=owners)
    facts = read_objects([*velero(snapshotMoveData=True), files, *volume()])
    assert isinstance(verdicts(facts)["shop"], NotKnown)


@pytest.mark.parametrize("pattern", ["med*", "medi?", "medi[ab]"])
def test_aliases_leave_a_glob_undecided(pattern):
    facts = cluster({"excludedNamespaces": [pattern]})
    assert verdicts(facts) == {"shop": BACKED_UP, "media": NO_BACKUP}
    assert set(map(type, verdicts(redactor(facts).redact(facts)).values())) == {NotKnown}


@pytest.mark.parametrize("switch", ["restorePVs", "includeClusterResources"])
@pytest.mark.parametrize("value", [True, False, None])
def test_a_restore_without_volumes_is_filtered(switch, value):
    facts = read_objects([thing("velero.io/v1", "Restore", "velero/a", {switch: value})])
    assert facts.restores.known[0].is_filtered is (value is False)


@pytest.mark.parametrize(
    ("template", "count"),
    [
        ({}, 1),
        ({"includedResources": ["secrets"], "defaultVolumesToFsBackup": True}, 0),
        ({"includedResources": ["PersistentVolumeClaim"]}, 1),
        ({"includedResources": ["pv"]}, 1),
        ({"excludedResources": ["pvc", "pv", "po"]}, 0),
        ({"excludedNamespaceScopedResources": ["*"]}, 0),
        ({"snapshotVolumes": False, "defaultVolumesToRestic": True}, 1),
        ({"snapshotVolumes": False, "defaultVolumesToFsBackup": True, "excludedResources": ["pods"]}, 0),
    ],
    ids=str,
)
def test_a_schedule_declares_a_backup_only_if_it_includes_volumes(template, count):
    schedule = Manifest("velero.io", "Schedule", "velero", "nightly", {"template": template})
    assert len(list(declare_backups(schedule))) == count


@pytest.mark.parametrize(
    "message", ["volume was empty so no data was upload", "volume was empty so no snapshot was taken"]
)
def test_an_upload_that_skipped_an_empty_volume_is_no_backup(message):
    backup, upload, location = data_mover()
    upload["status"]["message"] = message
    (verdict,) = verdicts(read_objects([*volume(), backup, upload, location])).values()
    assert "found the volume empty" in verdict.reason.missing
