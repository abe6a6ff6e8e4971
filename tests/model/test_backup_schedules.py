"""Each backup tool is held to its own schedule, in the forms that it allows.

The hours are the longest time for three runs. They were measured with robfig/cron 3.0.1, for CloudNativePG with
robfig/cron 1.2.0, and for kopiur's own forms with croniter or cronsim. They leave out summer time.
"""

import json
from datetime import timedelta

import pytest
from msgspec.structs import replace

from benchmarks.facts import NOW, read_objects
from kubefolio.facts.base import NOT_RECORDED, Missing, Origin, Reading
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.model.data.backups import find_backups
from kubefolio.model.status.recurring import has_missed_runs
from tests.model.backup_lives import Life
from tests.model.backup_objects import CNPG, KOPIUR
from tests.model.manifests import thing
from tests.privacy import public
from tests.rendering.pages.rendered import read_texts
from tests.rendering.pages.test_lists import read_rows
from tests.rendering.pages.test_restoring import TOOLS, find_answer, find_kind, read_text, render_pages
from tests.scenarios import without

DAY = 24
STANDARD = [
    ("0 * * * *", "Hourly at minute 0", 3),
    ("*/20 * * * *", "Every 20 minutes", 1),
    ("0 1,13 * * *", "Every 12 hours from 01:00", 36),
    ("0 */5 * * *", "0 */5 * * *", 15),
    ("0 9-17/4 * * *", "0 9-17/4 * * *", DAY),
    ("30 2 * * 1-5", "Monday to Friday at 02:30", 5 * DAY),
    ("0 3 * * 1,4", "0 3 * * 1,4", 11 * DAY),
    ("0 3 1,15 * *", "0 3 1,15 * *", 48 * DAY),
    ("0 3 1 * 1", "0 3 1 * 1", 21 * DAY),
    ("0 3 1 */3 *", "0 3 1 */3 *", 275 * DAY),
    ("@hourly", "Hourly at minute 0", 3),
    ("@weekly", "Sundays at 00:00", 21 * DAY),
    ("@monthly", "Monthly on day 1 at 00:00", 92 * DAY),
    ("@annually", "@annually", 1096 * DAY),
]
OF_ROBFIG = [
    ("0 3 ? * SUN", "Sundays at 03:00", 21 * DAY),
    ("0 3 1 JAN,jul *", "0 3 1 JAN,jul *", 550 * DAY),
    ("@midnight", "Daily at 00:00", 3 * DAY),
    ("@every 6h", "Every 6 hours", 18),
    ("@every 1h30m", "Every 90 minutes", 4.5),
    ("@every 168h0m0s", "Every 168 hours", 21 * DAY),
    ("CRON_TZ=America/New_York 0 3 * * *", "Daily at 03:00", 3 * DAY),
    ("TZ=Asia/Tokyo @hourly", "Hourly at minute 0", 3),
]
FORMS = {
    "Velero": STANDARD + OF_ROBFIG,
    "Longhorn": STANDARD + OF_ROBFIG[:2],
    "VolSync": STANDARD,
    "K8up": [
        *STANDARD,
        *OF_ROBFIG,
        ("@hourly-random", "Hourly", 3),
        ("@daily-random", "Daily", 3 * DAY),
        ("@weekly-random", "Weekly", 21 * DAY),
        ("@monthly-random", "Monthly", 92 * DAY),
        ("@yearly-random", "@yearly-random", 1096 * DAY),
    ],
    "kopiur": [
        *STANDARD,
        ("H * * * *", "Hourly", 3),
        ("H */6 * * *", "Every 6 hours", 18),
        ("H 2 * * *", "Daily at 02:00\N{EN DASH}02:59", 3 * DAY),
        ("H H * * H", "Weekly", 21 * DAY),
        ("0 3 * * 7", "Sundays at 03:00", 21 * DAY),
        ("0 3 * * SAT-SUN", "0 3 * * SAT-SUN", 13 * DAY),
        ("0 3 L * *", "0 3 L * *", 92 * DAY),
        ("0 3 15W * *", "0 3 15W * *", 94 * DAY),
        ("0 3 * * 5L", "0 3 * * 5L", 98 * DAY),
        ("0 3 * * FRI#2", "0 3 * * FRI#2", 98 * DAY),
    ],
    "CloudNativePG": [
        ("0 0 0 * * *", "Daily at 00:00", 3 * DAY),
        ("30 0 */4 * * *", "30 0 */4 * * *, seconds first", 12),
        ("0 0 3 * * SUN", "Sundays at 03:00", 21 * DAY),
        ("0 3 * * *", "Hourly at minute 3", 3),
        ("0 0 3 * *", "Daily at 03:00", 3 * DAY),
        ("@daily", "Daily at 00:00", 3 * DAY),
        ("@every 12h", "Every 12 hours", 36),
    ],
}
SCHEDULE_FIELDS = {
    "Velero": "backup_schedules",
    "Longhorn": "longhorn_jobs",
    "CloudNativePG": "database_backups",
    "kopiur": "kopiur_schedules",
    "K8up": "k8up_schedules",
}


def is_late(objects, hours):
    """Return whether the backup is late, so many hours after the last night's run."""
    facts = read_objects(objects, NOW + timedelta(hours=hours - 2))
    return bool(find_backups(facts).answer(facts.volume_claims.known[0]).overdue)


def list_objects(tool, cron=None):
    objects = Life(tool, ["good"], cron=cron).list_objects()
    if tool == "Velero":
        del find_kind(objects, "Backup")["status"]["expiration"]
    return objects


@pytest.mark.parametrize(("tool", "cron", "words", "hours"), [(tool, *form) for tool in FORMS for form in FORMS[tool]])
def test_a_backup_is_late_an_hour_after_the_third_run_of_the_schedule_that_its_row_words(tool, cron, words, hours):
    objects = list_objects(tool, cron)
    (row,) = read_rows(read_objects(objects), "schedules")
    assert row.split(" | ")[1].split("; ")[0] == words
    assert not is_late(objects, hours + 0.9)
    assert is_late(objects, hours + 1.1)


@pytest.mark.parametrize(("cron", "hours"), [(cron, hours) for cron, _, hours in STANDARD + OF_ROBFIG])
def test_a_cron_job_has_the_standard_dialect(cron, hours):
    assert not has_missed_runs(cron, NOW, NOW + timedelta(hours=hours + 0.9))
    assert has_missed_runs(cron, NOW, NOW + timedelta(hours=hours + 1.1))


@pytest.mark.parametrize(
    ("tool", "cron"),
    [
        *(("Velero", cron) for cron in ("H * * * *", "@daily-random", "@every 1d", "0 3 * * 7", "0 0 3 * * *")),
        *(("kopiur", cron) for cron in ("@every 1h", "H/15 * * * *", "CRON_TZ=UTC 0 3 * * *")),
        ("CloudNativePG", "CRON_TZ=UTC 0 0 3 * * *"),
        ("VolSync", "${SCHEDULE}"),
    ],
)
def test_a_schedule_outside_the_tools_dialect_is_not_known(tool, cron):
    assert find_answer(list_objects(tool, cron)).untimed.tool == tool


@pytest.mark.parametrize("tool", SCHEDULE_FIELDS)
@pytest.mark.parametrize(("reason", "nights"), [(Missing("not allowed", "forbidden"), 0), (NOT_RECORDED, 5)])
def test_a_backup_whose_schedule_is_unread_is_never_plainly_verified(tool, reason, nights):
    facts = read_objects(Life(tool, ["skipped"] * nights + ["good"]).list_objects())
    pages = render_pages(replace(facts, **{SCHEDULE_FIELDS[tool]: Reading(reason, Origin("kubernetes", ""))}))
    checks = read_text(pages["checks"])
    assert f"Volumes are backed up {tool} Partly verified" in checks
    assert "1 with a schedule that isn't known" in checks
    assert read_texts(pages["applications"], ".kf-app__remark") == (["Its backup may be late"] if nights else [])


@pytest.mark.parametrize(
    ("tool", "kind", "switch"),
    [
        ("Velero", "Schedule", {"paused": True}),
        ("VolSync", "ReplicationSource", {"paused": True}),
        ("CloudNativePG", "ScheduledBackup", {"suspend": True}),
        ("kopiur", "SnapshotPolicy", {"suspend": True}),
        ("kopiur", "SnapshotSchedule", {"schedule": {"cron": "H 3 * * *", "suspend": True}}),
    ],
)
def test_a_paused_backup_is_not_plainly_verified_unless_another_tool_runs(tool, kind, switch):
    objects = list_objects(tool)
    find_kind(objects, kind)["spec"] |= switch
    facts = read_objects(objects)
    for edition, shown in {"private": facts, "public": public(facts, gaps="publish")}.items():
        assert find_backups(shown).answer(shown.volume_claims.known[0]).is_paused, edition
    pages = render_pages(facts)
    assert f"Volumes are backed up {tool} Partly verified" in read_text(pages["checks"])
    assert "1 with a paused schedule" in read_text(pages["checks"])
    assert read_texts(pages["applications"], ".kf-app__remark") == []
    running = [each for each in list_objects("K8up") if each["apiVersion"] == "k8up.io/v1"]
    assert not find_answer([*objects, *running]).is_paused


@pytest.mark.parametrize("tool", FORMS)
def test_a_schedule_that_has_not_run_yet_is_set_up_but_not_verified(tool):
    pages = render_pages(read_objects(Life(tool, []).list_objects()))
    assert "Volumes are backed up Not verified" in read_text(pages["checks"])


@pytest.mark.parametrize("tool", TOOLS)
def test_a_public_snapshot_keeps_the_schedule(tool):
    facts = read_objects(Life(tool, ["skipped"] * 4 + ["good"]).list_objects())
    published = decode_snapshot(encode_snapshot(public(facts, gaps="publish")), "snapshot.json")
    assert find_backups(published).answer(published.volume_claims.known[0]).overdue.crons


def test_an_older_public_snapshot_with_aliases_for_kopiurs_crds_does_not_deny_its_schedules():
    facts = public(read_objects(list_objects("kopiur")), gaps="publish")
    document = json.loads(encode_snapshot(facts))
    del document["kopiur_schedules"]
    aliased = {"group": "name-669n8sc", "kind": "name-v55mwsm", "name": "name-8wc4m85", "versions": ["v1alpha1"]}
    named = {"group": "example.org", "kind": "Order", "name": "orders.example.org", "versions": ["v1"]}
    document["custom_resource_definitions"]["value"] = [aliased, named]
    older = decode_snapshot(json.dumps(document).encode(), "snapshot.json")
    assert find_backups(older).answer(older.volume_claims.known[0]).untimed


@pytest.mark.parametrize("part", ["spec", "status"])
def test_kopiur_may_start_as_late_as_its_jitter_or_that_of_its_repository(part):
    objects = list_objects("kopiur", "H * * * *")
    when = find_kind(objects, "SnapshotSchedule").setdefault(part, {})
    when.setdefault("schedule" if part == "spec" else "nextSchedule", {}).update(jitter="2h", timezone="Europe/Oslo")
    assert "H * * * *; up to 120 min later; Europe/Oslo" in read_rows(read_objects(objects), "schedules")[0]
    assert not is_late(objects, 5.9)
    assert is_late(objects, 6.1)


def test_suspending_a_schedule_silences_no_warning_unless_another_one_runs():
    objects = list_objects("kopiur", "H * * * *")
    find_kind(objects, "SnapshotSchedule")["spec"]["schedule"]["suspend"] = True
    assert is_late(objects, 5)
    spec = {"policyRef": {"name": "orders"}, "schedule": {"cron": "H 3 * * *"}}
    assert not is_late([*objects, thing(KOPIUR, "SnapshotSchedule", "shop/slower", spec)], 5)

    spec = {"cluster": {"name": "orders"}, "method": "plugin", "schedule": "@hourly", "suspend": True}
    assert not is_late([*list_objects("CloudNativePG"), thing(CNPG, "ScheduledBackup", "shop/former", spec)], 5)


@pytest.mark.parametrize(
    ("place", "target", "applies"),
    [
        ("shop/gold", {"policySelector": {"matchLabels": {"tier": "gold"}}}, True),
        ("shop/all", {"policySelector": {}}, True),
        ("shop/tin", {"policySelector": {"matchLabels": {"tier": "tin"}}}, False),
        ("docs/namesake", {"policyRef": {"name": "orders"}}, False),
        ("docs/remote", {"policyRef": {"name": "orders", "namespace": "shop"}}, True),
    ],
)
def test_a_schedule_of_kopiur_only_holds_the_policies_that_it_runs(place, target, applies):
    objects = list_objects("kopiur")
    find_kind(objects, "SnapshotPolicy")["metadata"]["labels"] = {"tier": "gold"}
    objects.append(thing(KOPIUR, "SnapshotSchedule", place, target | {"schedule": {"cron": "H * * * *"}}))
    facts = read_objects(objects, NOW + timedelta(hours=5))
    for edition in (facts, public(facts, gaps="publish")):
        assert bool(find_backups(edition).answer(edition.volume_claims.known[0]).overdue) == applies


def test_a_second_policy_hides_no_dead_one():
    dead = Life("kopiur", ["skipped"] * 9 + ["good"]).list_objects()
    policy = find_kind(dead, "SnapshotPolicy")
    schedule = find_kind(dead, "SnapshotSchedule")
    policy["metadata"]["name"] = schedule["metadata"]["name"] = schedule["spec"]["policyRef"]["name"] = "off-site"
    assert find_answer([*list_objects("kopiur"), policy, schedule]).overdue.by == "kopiur off-site"


@pytest.mark.parametrize(
    "spec",
    [
        {"prune": {"schedule": "@hourly"}},
        {"backup": {"schedule": "@hourly"}, "backend": {"s3": {"endpoint": "http://minio.minio.svc", "bucket": "b"}}},
        {"backup": {"schedule": "@hourly", "labelSelectors": [{"matchLabels": {"a": "b"}}]}},
    ],
)
def test_a_schedule_of_k8up_for_another_task_repository_or_claim_makes_no_backup_late(spec):
    objects = list_objects("K8up")
    shared = {"backend": find_kind(objects, "Schedule")["spec"]["backend"]}
    assert not is_late([*objects, thing("k8up.io/v1", "Schedule", "shop/other", shared | spec)], 20)


def test_a_day_that_never_comes_is_no_schedule():
    objects = list_objects("VolSync", "0 0 30 2 *")
    assert not is_late(objects, 2 * DAY)
    assert is_late(objects, 4 * DAY)


def test_volsync_without_a_trigger_runs_all_the_time():
    objects = list_objects("VolSync")
    del find_kind(objects, "ReplicationSource")["spec"]["trigger"]
    assert not find_answer(objects).untimed
    assert is_late(objects, 4 * DAY)


def test_a_rejected_schedule_is_not_verified_although_its_cron_is_valid():
    objects = Life("Velero", ["good"]).list_objects()
    find_kind(objects, "Schedule")["status"] = {"phase": "FailedValidation"}
    pages = render_pages(read_objects(objects))
    assert "Volumes are backed up Velero Fails for 1" in read_text(pages["checks"])
    assert read_texts(pages["applications"], ".kf-app__remark") == ["Its backup schedule was rejected"]


@pytest.mark.parametrize(
    ("nights", "namespace", "is_late"), [(21, "shop", True), (1, "shop", False), (21, "other", False)]
)
def test_a_schedule_alone_shows_that_it_is_late(nights, namespace, is_late):
    objects = Life("Velero", []).list_objects()
    schedule = find_kind(objects, "Schedule")
    schedule["spec"]["template"]["includedNamespaces"] = [namespace]
    schedule["status"] = {"lastBackup": f"{NOW - timedelta(days=nights):%FT%TZ}"}
    pages = render_pages(without(read_objects(objects), "backups"))
    remarks = read_texts(pages["applications"], ".kf-app__remark")
    assert remarks == (["Its backup schedule is late"] if is_late else [])


def test_a_schedule_that_selects_by_labels_is_on_the_page_of_what_it_saved():
    objects = Life("Velero", ["good"]).list_objects()
    find_kind(objects, "Schedule")["spec"]["template"]["labelSelector"] = {"matchLabels": {"tier": "gold"}}
    page = render_pages(read_objects(objects))["applications/shop"]
    assert any("nightly Velero backup" in row for row in read_texts(page, "tr"))
