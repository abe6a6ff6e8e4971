"""What a ReplicationSource shows about a claim."""

from datetime import UTC, datetime

import pytest

from benchmarks.facts import read_objects
from kubefolio.integrations.shared.evidence import Manifest, Reference
from kubefolio.integrations.volsync import declare_backups
from kubefolio.model.data.storage import Storage
from kubefolio.model.verdict import NotKnown, Shown
from tests.model.manifests import thing
from tests.scenarios import without

SYNCED = {"lastSyncTime": "2026-11-20T03:00:00Z"}


def cluster(place="shop/offsite", claim="data", status=SYNCED):
    spec = {"sourcePVC": claim, "restic": {"repository": "offsite"}}
    source = thing("volsync.backube/v1alpha1", "ReplicationSource", place, spec, status=status)
    return read_objects([source, thing("v1", "PersistentVolumeClaim", "shop/data")])


def stored(facts):
    return Storage(facts).of(facts.volume_claims.known[0])


def test_a_synced_claim_is_backed_up():
    volume = stored(cluster())
    assert volume.backed_up == Shown(True, (Reference("ReplicationSource", "shop", "offsite"),))
    assert volume.last_backup == datetime(2026, 11, 20, 3, tzinfo=UTC)


@pytest.mark.parametrize(
    "change",
    [{"status": {"lastSyncStartTime": "2026-11-20T03:00:00Z"}}, {"claim": "cache"}, {"place": "media/offsite"}],
    ids=["never finished", "another claim", "another namespace"],
)
def test_other_sources_are_no_backup(change):
    assert stored(cluster(**change)).lacks_backup


def test_without_permission_the_backup_is_not_known():
    assert isinstance(stored(without(cluster(), "replication_sources")).backed_up, NotKnown)


@pytest.mark.parametrize(("mover", "count"), [("restic", 1), ("syncthing", 0)])
def test_live_synchronisation_declares_no_backup(mover, count):
    source = Manifest("volsync.backube", "ReplicationSource", "shop", "a", {mover: {}})
    assert len(list(declare_backups(source))) == count
