"""A backup counts while it works, and a failed run warns at once."""

import json
from datetime import UTC, datetime, timedelta

import pytest
from msgspec.structs import replace

from benchmarks.facts import NOW, read_objects
from kubefolio.cli.advice.backups import examine_backups
from kubefolio.cli.doctor import _examine_cluster
from kubefolio.collect.read import read_example
from kubefolio.facts.backups import StatedBackups
from kubefolio.facts.base import NOT_RECORDED, Missing
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.integrations import KINDS
from kubefolio.measures import measure_all
from kubefolio.model.data.backups import find_backups
from kubefolio.model.status.recurring import is_run_due
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.kubernetes.dump import read_dump
from tests.model.backup_lives import Life, find_night
from tests.model.backup_objects import KOPIUR, LATER, released, volume
from tests.model.manifests import thing
from tests.privacy import public

TOOLS = ("Velero", "Longhorn", "CloudNativePG", "VolSync", "kopiur", "K8up")
NEW_KINDS = {
    "Longhorn": ("longhorn_failed_backups", "backups.longhorn.io"),
    "kopiur": ("kopiur_failed_snapshots", "snapshots.kopiur.home-operations.com"),
}


def stamp(days_ago):
    return f"{find_night(days_ago):%FT%TZ}"


def count(facts, name="storage.backed_up"):
    return measure_all(facts)[name].value


def list_failing(objects):
    facts = read_objects(objects)
    return [
        f"{each.namespace}/{each.name}" for each in facts.volume_claims.known if find_backups(facts).failure_of(each)
    ]


def unread(facts, field, reason):
    return replace(facts, **{field: replace(getattr(facts, field), value=reason)})


def select(objects, *kinds):
    return [each for each in objects if each["kind"] in kinds]


@pytest.mark.parametrize("tool", TOOLS)
@pytest.mark.parametrize(
    ("runs", "counts", "has_failed"),
    [
        (["good", "failed", "good"], True, False),
        (["skipped", "good"], True, False),
        (["failed", "good"], False, True),
        (["skipped"] * 5 + ["good"], False, False),
    ],
    ids=["repaired", "one night old", "failed", "late"],
)
def test_a_backup_counts_while_it_works(tool, runs, counts, has_failed):
    facts = read_objects(Life(tool, runs).list_objects())
    for edition in (facts, public(facts)):
        assert count(edition) == counts
        assert bool(find_backups(edition).failure_of(edition.volume_claims.known[0])) == has_failed
        if tool not in ("Longhorn", "VolSync") or not counts:  # their destination is in a Secret
            assert count(edition, "storage.off_cluster") == counts


@pytest.mark.parametrize("tool", ["Velero", "Longhorn"])
def test_an_unreachable_backup_does_not_count(tool):
    assert count(read_objects(Life(tool, ["good"], is_unreachable=True).list_objects())) == 0


@pytest.mark.parametrize("runs", [["failed", "good"], ["skipped"] * 5 + ["good"]])
def test_a_working_backup_counts_beside_a_broken_one_but_not_for_its_destination(runs):
    local = Life("K8up", ["good"]).list_objects()
    for snapshot in select(local, "Snapshot"):
        snapshot["spec"]["repository"] = "s3:http://minio.minio.svc:9000/attic"
    facts = read_objects(Life("Velero", runs).list_objects() + select(local, "Snapshot", "Schedule"))
    assert (count(facts), count(facts, "storage.off_cluster")) == (1, 0)


def test_an_old_backup_with_an_unread_schedule_is_not_known_to_count():
    facts = read_objects(Life("kopiur", ["skipped"] * 9 + ["good"]).list_objects())
    assert "schedule isn't known" in count(unread(facts, "kopiur_schedules", NOT_RECORDED)).missing


@pytest.mark.parametrize("tool", NEW_KINDS)
@pytest.mark.parametrize(("cause", "step"), [("forbidden", "doctor --rbac"), ("not-dumped", "kubectl get")])
def test_without_the_failed_runs_a_backup_still_counts_and_doctor_names_the_kind(tool, cause, step):
    field, kind = NEW_KINDS[tool]
    whole = read_objects(Life(tool, ["good"]).list_objects())
    facts = unread(whole, field, Missing("unread", cause))
    assert count(facts) == 1
    advice = str(list(examine_backups(facts, StatedBackups(), "")))
    assert kind in advice
    assert step in advice
    assert kind not in str(list(examine_backups(whole, StatedBackups(), "")))


@pytest.mark.parametrize(("field", "is_named"), [("longhorn_failed_backups", False), ("longhorn_jobs", True)])
def test_doctor_does_not_say_that_pages_stay_empty_without_the_failed_runs(field, is_named):
    facts = read_objects(Life("Longhorn", ["good"]).list_objects())
    facts = unread(replace(facts, version=read_example().version), field, Missing("unread", "forbidden"))
    said = str(list(_examine_cluster(facts, "Cluster", KubernetesSettings(context="lab"), ())))
    assert ("stay empty" in said) == is_named


@pytest.mark.parametrize(
    ("tool", "field"), [*((tool, field) for tool, (field, _) in NEW_KINDS.items()), ("K8up", "k8up_backups")]
)
@pytest.mark.parametrize("reason", [Missing("unread", "forbidden"), Missing("unread", "not-dumped"), NOT_RECORDED])
@pytest.mark.parametrize(
    ("runs", "cron", "is_met"),
    [
        (["good", "failed"], None, True),
        (["failed", "good"], None, True),  # its run may still be going after two hours
        (["failed", "failed", "good"], None, None),
        (["skipped", "skipped", "good"], "@weekly", True),
        (["failed"] * 5 + ["good"], None, False),
    ],
    ids=["newest run", "just due", "due", "not due", "late"],
)
def test_without_the_failed_runs_a_backup_only_counts_until_the_next_is_due(tool, field, reason, runs, cron, is_met):
    facts = unread(read_objects(Life(tool, runs, cron=cron).list_objects()), field, reason)
    for edition in (facts, public(facts)):
        verdict = find_backups(edition).judge_working(edition.volume_claims.known[0])
        assert (getattr(verdict, "value", None) is True) == (is_met is True)
        if is_met is None:
            assert isinstance(count(edition), Missing)


@pytest.mark.parametrize(
    ("cron", "day", "hours", "is_due"),
    [
        ("0 3 * * *", 4, 26, False),
        ("0 3 * * *", 4, 28, True),
        ("0 1 * * *", 4, 26, False),
        ("0 3 * * 1-5", 4, 28, True),
        ("0 3 * * 1-5", 8, 74, False),
        ("0 3 * * 1-5", 8, 76, True),
        ("0 22 * * 0", 4, 170, False),
        ("0 3 1 * *", 20, 14 * 24, True),
        ("@hourly", 4, 2.5, True),
        ("0 3 30 2 *", 4, 9000, False),
    ],
)
def test_a_run_is_due_once_it_had_time_to_finish_in_any_time_zone(cron, day, hours, is_due):
    saved_at = datetime(2027, 1, day, 3, 10, tzinfo=UTC)  # the 4th is a Monday
    assert is_run_due(cron, saved_at, saved_at + timedelta(hours=hours)) == is_due


def test_a_backup_that_is_200_days_old_is_a_gap_of_200_days():
    measured = measure_all(read_objects(Life("Longhorn", ["skipped"] * 200 + ["good"]).list_objects()))
    assert measured["backups.longest_gap"].value == measured["backups.recovery_point"].value > 200 * 24 * 60


def test_of_many_backups_of_longhorn_only_the_current_failures_are_kept(tmp_path):
    objects = Life("Longhorn", ["failed"] * 3 + ["good", "failed"] * 200).list_objects()
    (tmp_path / "dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    kept = read_dump(tmp_path / "dump.json", KINDS, NOW)["longhorn_failed_backups"].value
    assert {run.ended_at for run in kept} == {find_night(0), find_night(2)}


def test_a_backup_that_longhorn_finds_in_its_target_hides_no_later_failure():
    objects = Life("Longhorn", ["failed", "good"]).list_objects()
    select(objects, "Backup")[1]["metadata"]["creationTimestamp"] = NOW.isoformat()
    assert list_failing(objects) == ["shop/orders-1"]


def k8up_run(place, reason, days_ago, schedule="nightly", condition="Completed"):
    status = {"conditions": [{"type": condition, "reason": reason, "lastTransitionTime": stamp(days_ago)}]}
    owners = [{"kind": "Schedule", "name": schedule}] if schedule else []
    return thing("k8up.io/v1", "Backup", place, status=status, ownerReferences=owners)


@pytest.mark.parametrize(
    ("runs", "has_failed"),
    [
        ([k8up_run("blog/a", "Failed", 0)], False),
        ([k8up_run("shop/a", "Failed", 0.5), k8up_run("blog/a", "Succeeded", 0)], True),
        ([k8up_run("shop/a", "Failed", 0.5), k8up_run("shop/b", "Succeeded", 0, "hourly")], True),
        ([k8up_run("shop/a", "Failed", 0.5), k8up_run("shop/b", "Started", 0, condition="Progressing")], True),
        ([k8up_run("shop/a", "Failed", 0, condition="PreBackupPodReady")], True),
        ([k8up_run("shop/a", "Failed", 40, "")], False),
    ],
    ids=["elsewhere", "success elsewhere", "other schedule", "next run", "PreBackupPod", "by hand, long ago"],
)
def test_a_failed_run_of_k8up_is_about_its_own_schedule(runs, has_failed):
    assert bool(list_failing(Life("K8up", ["skipped", "good"]).list_objects() + runs)) == has_failed


def kopiur_run(name, phase, days_ago, **spec):
    spec["policyRef"] = {"name": "orders"}
    return thing(KOPIUR, "Snapshot", f"shop/{name}", spec, status={"phase": phase}, creationTimestamp=stamp(days_ago))


def kopiur_policy(*sources, **spec):
    resolved = [{"pvc": f"shop/{source['pvc']['name']}"} if "pvc" in source else {} for source in sources]
    status = {"lastSuccessfulSnapshot": stamp(0), "resolved": {"sources": resolved}}
    policy = thing(KOPIUR, "SnapshotPolicy", "shop/orders", {"sources": sources, **spec}, status=status)
    return [*volume(name="a"), *volume(name="b"), policy]


def test_a_success_of_kopiur_hides_no_failure_for_another_claim():
    first, second = ({"target": {"pvc": {"namespace": "shop", "name": name}}} for name in "ab")
    runs = [kopiur_run("x", "Failed", 0.1, source=first), kopiur_run("y", "Succeeded", 0, source=second)]
    assert list_failing(kopiur_policy({"pvcSelector": {}}) + runs) == ["shop/a"]


@pytest.mark.parametrize(("failed", "failing"), [("nas", ["shop/a"]), ("given-up", [])])
def test_a_success_of_kopiur_hides_no_failure_for_another_repository(failed, failing):
    objects = kopiur_policy({"pvc": {"name": "a"}}, repositories=[{"name": "nas"}, {"name": "cloud"}])
    objects.append(kopiur_run("x", "Failed", 0.1, repository={"name": failed}))
    objects.append(kopiur_run("y", "Unchanged", 0, repository={"name": "cloud"}))
    assert list_failing(objects) == failing


@pytest.mark.parametrize(
    ("first", "verdicts"),
    [({"pvc": {"name": "a"}}, [True, False]), ({"nfs": {}}, [False, False]), ({"pvcSelector": {}}, [None, None])],
)
def test_kopiur_only_saves_the_first_source_or_what_selectors_find(first, verdicts):
    facts = read_objects(kopiur_policy(first, {"pvc": {"name": "b"}}))
    assert [getattr(find_backups(facts).judge(claim), "value", None) for claim in facts.volume_claims.known] == verdicts


def test_a_released_volume_does_not_name_the_application_that_is_gone():
    (left_over,) = released(LATER)
    left_over["spec"]["claimRef"]["namespace"] = "qbittorrent"
    assert b"qbittorrent" not in encode_snapshot(public(read_objects([*volume(), left_over])))
