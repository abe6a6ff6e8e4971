"""How full a volume is, and which of its backups and failures count."""

from datetime import timedelta

import pytest

from benchmarks.facts import NOW, read_objects
from kubefolio.facts.base import Missing
from kubefolio.integrations.shared.evidence import BackupCopy
from kubefolio.model.data.backups import list_unarchived_databases
from kubefolio.model.data.storage import Storage, Stored
from kubefolio.model.verdict import NotKnown, Shown, Stated
from tests.model.backup_objects import CNPG, LATER, NIGHT, barman, volume
from tests.model.manifests import thing
from tests.scenarios.objects import NOT_STATED, claim

DAYS = [NOW + timedelta(days=day) for day in range(5)]
COPIES = (
    BackupCopy("a", DAYS[0], destination="outside", replays_until=DAYS[2]),
    BackupCopy("b", DAYS[1], destination="outside"),
    BackupCopy("c", DAYS[3], destination="unknown"),
    BackupCopy("d", DAYS[4], destination="inside"),
)


@pytest.mark.parametrize(("size", "used", "share"), [(8, 2, 0.25), (8, None, 0), (0, 2, 0), (None, 2, 0)])
def test_fullness_needs_a_size_and_the_kubelet(size, used, share):
    stored = Stored(claim("shop", "data", size), None, (), used)
    assert stored.fullness == share
    assert isinstance(stored.written, Missing) if used is None else stored.written == used


@pytest.mark.parametrize(("off_cluster", "day"), [(Shown(True, ()), 2), (Stated(True, ""), 3)])
def test_the_recovery_point_is_the_latest_state_outside_the_cluster(off_cluster, day):
    stored = Stored(claim("shop", "data"), None, COPIES, None, off_cluster=off_cluster)
    assert (stored.last_backup, stored.last_off_cluster_backup, stored.recovery_point) == (DAYS[4], DAYS[1], DAYS[day])


@pytest.mark.parametrize(
    ("verdict", "is_lacking"), [(Shown(False, ()), True), (Shown(True, ()), False), (NotKnown(NOT_STATED), False)]
)
def test_only_a_verdict_says_that_a_backup_is_lacking(verdict, is_lacking):
    stored = Stored(claim("shop", "data"), None, (), None, backed_up=verdict, off_cluster=verdict)
    assert (stored.lacks_backup, stored.stays_in_cluster) == (is_lacking, is_lacking)


def run(phase, time=NIGHT, namespace="shop"):
    status = {"phase": phase, "completionTimestamp": time}
    return thing("velero.io/v1", "Backup", f"velero/{phase}", {"includedNamespaces": [namespace]}, status=status)


@pytest.mark.parametrize(
    ("runs", "has_failed"),
    [
        ([run("Failed"), run("Completed", LATER)], False),
        ([run("Completed"), run("Failed", LATER)], True),
        ([run("Completed"), run("Failed")], True),
        ([run("Failed"), run("Completed", LATER, "media")], True),
        ([run("Completed"), run("Failed", LATER, "media")], False),
    ],
)
def test_a_failure_counts_until_a_later_run_of_that_namespace_completes(runs, has_failed):
    facts = read_objects(volume() + runs)
    assert bool(Storage(facts).backups.failure_of(facts.volume_claims.known[0])) == has_failed


def test_databases_without_an_archive_are_named_by_namespace():
    facts = read_objects([*barman(""), thing(CNPG, "Cluster", "shop/plain"), thing(CNPG, "Cluster", "media/other")])
    assert list_unarchived_databases(facts, "shop") == ["plain"]
