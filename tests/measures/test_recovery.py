"""Backups, restores and WAL archiving as numbers, and what the history keeps of them."""

from dataclasses import replace as replace_field
from datetime import timedelta

import pytest
from msgspec.structs import replace

from benchmarks.facts import NOW, read_objects
from kubefolio.collect.read import read_example
from kubefolio.collect.recording.history import read_history, write_history
from kubefolio.collect.recording.states import take_state
from kubefolio.facts.base import Missing
from kubefolio.facts.past.history import History, State, rename
from kubefolio.measures import CATALOGUE, measure_all
from tests.model.backup_objects import CNPG, volsync, volume
from tests.model.manifests import deployment, thing


def ago(**time):
    return (NOW - timedelta(**time)).isoformat()


def backup(days, phase="Completed", kept=30):
    """Return a nightly backup of so many days ago."""
    status = {"phase": phase, "startTimestamp": ago(days=days, hours=9), "completionTimestamp": ago(days=days, hours=8)}
    status["expiration"] = ago(days=days - kept, hours=9)
    labels = {"velero.io/schedule-name": "nightly"}
    return thing("velero.io/v1", "Backup", f"velero/nightly-{days}", status=status, labels=labels)


def restore(days, phase="Completed"):
    status = {"phase": phase, "startTimestamp": ago(days=days, minutes=14), "completionTimestamp": ago(days=days)}
    return thing("velero.io/v1", "Restore", f"velero/drill-{days}", {"backupName": "nightly"}, status=status)


def database(name, archiving=None, since=None, ready=1):
    spec = {"backup": {"barmanObjectStore": {"destinationPath": "s3://b"}}} if archiving else {}
    condition = {"type": "ContinuousArchiving", "status": archiving or "True", "lastTransitionTime": since}
    return thing(CNPG, "Cluster", f"shop/{name}", spec, status={"readyInstances": ready, "conditions": [condition]})


def measure(name, *objects, past=()):
    return measure_all(read_objects(objects), CATALOGUE, History(past))[name]


def test_recovery_point_is_the_age_of_the_last_backup():
    taken = measure("backups.recovery_point", *volume(), *volsync())
    assert (taken.text, taken.gap) == ("9\u00a0h", None)


def test_volume_without_a_backup_does_not_drop_out():
    taken = measure("backups.recovery_point", *volume(), *volsync(), *volume(name="forgotten"))
    assert taken.text == "9\u00a0h for 1 of 2 volumes"
    assert taken.decide(lambda minutes: minutes < 24 * 60) is None


def test_every_kind_of_failure_lowers_the_success_rate():
    phases = ["PartiallyFailed", "Failed", "FailedValidation", *["Completed"] * 27]
    taken = measure("backups.success_rate", *(backup(days, phase) for days, phase in enumerate(phases)))
    assert taken.text == "90%"


def test_backups_that_expire_early_cover_only_their_days():
    monthly = backup(25, kept=90)
    taken = measure("backups.success_rate", monthly, *(backup(days, kept=3) for days in range(3)))
    assert taken.text == "100% in the first 3 days on record"


@pytest.mark.parametrize(
    ("skipped", "text", "is_met"),
    [(range(3, 13), "64.51% to 100% with no backup for 11\u00a0d", None), ((1, 2, 8, 9, 15, 16, 22, 23), "100%", True)],
    ids=["ten nights", "weekends"],
)
def test_runs_that_never_began_keep_the_success_rate_from_being_met(skipped, text, is_met):
    taken = measure("backups.success_rate", *(backup(days) for days in range(30) if days not in skipped))
    assert (taken.text, taken.decide(lambda share: share > 0.99)) == (text, is_met)


def schedule(name, cron, **status):
    return thing("velero.io/v1", "Schedule", f"velero/{name}", {"schedule": cron}, status=status)


@pytest.mark.parametrize(
    ("skipped", "others", "is_met"),
    [
        ((), [], True),
        ((), [schedule("new", "@hourly"), schedule("yearly", "@yearly", lastBackup=ago(days=200))], True),
        ((5,), [], None),
        ((5,), [schedule("weekly", "@weekly")], None),
        ((), [schedule("stopped", "@daily", lastBackup=ago(days=4))], None),
    ],
    ids=["none", "none is due", "one night", "beside a slower schedule", "another schedule"],
)
def test_a_single_run_that_a_schedule_skipped_keeps_the_success_rate_from_being_met(skipped, others, is_met):
    backups = [backup(days) for days in range(30) if days not in skipped]
    taken = measure("backups.success_rate", schedule("nightly", "0 3 * * *"), *others, *backups)
    assert taken.decide(lambda share: share > 0.99) is is_met


@pytest.mark.parametrize(("days", "is_met"), [(2, None), (8, True)])
def test_archiving_failures_of_a_deleted_database_count_for_a_week(tmp_path, days, is_met):
    file = tmp_path / "history.jsonl"
    objects = [database("a", "True"), database("b", "False", ago(days=days, hours=3))]
    write_history(file, read_objects(objects, NOW - timedelta(days=days)))
    taken = measure("databases.recovery_point", objects[0], past=read_history(file))
    assert taken.decide(lambda minutes: minutes <= 5) is is_met


def test_history_keeps_what_velero_has_deleted(tmp_path):
    file = tmp_path / "history.jsonl"
    write_history(file, read_objects([backup(0, "Failed"), backup(1), backup(2), restore(40), restore(2, "Failed")]))
    later = read_objects([backup(0), restore(2, "Failed")])
    origin = replace(later.backups.origin, observed_at=NOW + timedelta(hours=2))
    write_history(file, replace(later, backups=replace(later.backups, origin=origin)))
    past = read_history(file)
    measured = measure_all(later, CATALOGUE, past)
    assert measured["backups.success_rate"].text == "75% in the first 2 days on record"
    assert measured["restores.age"].text == "at least 40 days (a later restore failed)"
    assert measured["restores.duration"].text == "at least 14\u00a0min (a later restore failed)"
    assert past[-1].measures["restores.age"] == 40
    assert isinstance(measure_all(later)["restores.age"].value, Missing)


def test_newer_restore_replaces_the_recorded_one():
    past = [State(NOW, backups={"restored_at": ago(days=40), "restore_s": 60})]
    assert measure("restores.duration", restore(3), past=past).value == 14
    assert measure("restores.duration", restore(50), past=past).value == 1


def test_record_that_was_edited_by_hand_is_ignored():
    past = [State(NOW, backups={"restored_at": 5, "2026-11-19": "many"})]
    assert measure("restores.age", restore(3), past=past).value == 3
    assert measure("backups.success_rate", backup(0), past=past).value == 1


@pytest.mark.parametrize(
    ("databases", "text"),
    [
        ([database("a", "True")], "5\u00a0min"),
        ([database("a", "True"), database("b", "False", ago(hours=1))], "1\u00a0h 5\u00a0min"),
        ([database("a", "True"), database("b")], "at least 5\u00a0min for 1 of 2 databases"),
        ([database("a", "True"), database("b", "False", ago(hours=1), ready=0)], "1\u00a0h 5\u00a0min"),
        ([database("a", "True", ready=0)], "at least 5\u00a0min"),
        ([database("a", "True", ago(days=2))], "5\u00a0min now, but archiving was off or failing earlier this week"),
        ([database("a", "True", ago(days=8))], "5\u00a0min"),
        ([database("a")], "not measured"),  # the condition is true even without an archive
    ],
)
def test_wait_for_archiving_is_the_setting_plus_the_time_of_failure(databases, text):
    assert measure("databases.recovery_point", *databases).text == text


def test_namesakes_each_have_their_own_record():
    objects = []
    for namespace, hours in (("shop", 9), ("club", 2)):
        labels = {"app.kubernetes.io/instance": "wiki"}
        wiki = deployment(f"{namespace}/wiki", labels=labels)
        claim = thing("v1", "PersistentVolumeClaim", f"{namespace}/data", {}, status={"phase": "Bound"}, labels=labels)
        (source,) = volsync()
        source["metadata"]["namespace"] = namespace
        source |= {"spec": {"sourcePVC": "data"}, "status": {"lastSyncTime": ago(hours=hours)}}
        objects += [wiki, claim, source]
    names = ("backups.recovery_point@shop/wiki", "backups.recovery_point@club/wiki")
    state = take_state(read_objects(objects), replace_field(CATALOGUE, mentioned=names))

    gaps = {key.partition("@")[2]: value for key, value in state.backups.items() if "gap_s@" in key}
    assert gaps == {"shop/wiki": "32400 32400", "club/wiki": "7200 7200"}
    shown = rename(state, lambda name: "" if name == "club" else name)
    assert [name for name in shown.measures if "@" in name] == [names[0]]


def test_application_has_the_values_of_its_own_volumes_and_databases():
    measured = measure_all(read_example())
    assert measured["databases.recovery_point"].decide(lambda minutes: minutes < 60) is None
    assert measured["databases.recovery_point@authentik"].text == "5\u00a0min"
    assert measured["databases.replication_lag@forgejo"].value.missing == "no database has a replica"
    assert measured["databases.replication_lag@immich"].value < measured["databases.replication_lag"].value
    assert measured["backups.recovery_point@paperless-ngx"].text.startswith("1\u00a0d 8\u00a0h")


@pytest.mark.parametrize(
    ("status", "is_met"),
    [
        ({"phase": "FailedValidation"}, None),
        ({"phase": "Failed", "startTimestamp": ago(days=3)}, None),
        ({"phase": "InProgress", "startTimestamp": ago(days=3)}, None),
        ({"phase": "InProgress", "startTimestamp": ago(hours=3)}, True),
        ({"phase": "InProgress", "startTimestamp": ago(days=10)}, True),
    ],
)
def test_later_restore_that_failed_without_an_end_meets_no_limit(status, is_met):
    later = thing("velero.io/v1", "Restore", "velero/later", status=status, creationTimestamp=ago(days=3))
    assert measure("restores.age", restore(9), later).decide(lambda days: days < 30) is is_met
