"""Bad days of backups, over repeated collections into one history."""

from datetime import timedelta

import pytest
from msgspec.structs import replace

from benchmarks.facts import NOW, read_objects
from kubefolio.claims.check import check_claims, describe
from kubefolio.claims.ledger import Claim, Ledger
from kubefolio.collect.recording.states import take_state
from kubefolio.facts.factset import readings
from kubefolio.facts.past.history import History, State, rename
from kubefolio.measures import CATALOGUE, measure_all
from kubefolio.support.problems import Place
from tests.measures.test_recovery import ago, restore
from tests.model.backup_objects import volsync, volume
from tests.model.manifests import thing

GAP = "backups.longest_gap"
RATE = "backups.success_rate"
NIGHTS = range(1, 720, 24)


def claim(name="orders-1", days=90):
    objects = volume(name=name)
    objects[0]["metadata"]["creationTimestamp"] = ago(days=days)
    return objects


def backups(hours_ago, phase="Completed", ttl_h=720, schedule="nightly"):
    """Yield Velero's backups of the claim."""
    for hours in hours_ago:
        name = f"{schedule}-{hours}"
        status = {"phase": phase, "startTimestamp": ago(hours=hours), "expiration": ago(hours=hours - ttl_h)}
        if phase != "InProgress":
            status["completionTimestamp"] = ago(hours=hours)
        labels = {"velero.io/schedule-name": schedule, "velero.io/backup-name": name}
        yield thing("velero.io/v1", "Backup", f"velero/{name}", status=status, labels=labels)
        source = {"sourceNamespace": "shop", "sourcePVC": "orders-1"}
        yield thing("velero.io/v2alpha1", "DataUpload", f"velero/{name}", source, status=status, labels=labels)


def partial_backups(hours_ago):
    """Yield Velero's backups that partly failed, but did copy the claim."""
    for each in backups(hours_ago):
        phase = "PartiallyFailed" if each["kind"] == "Backup" else "Completed"
        yield each | {"status": each["status"] | {"phase": phase}}


def synced(hours):
    (source,) = volsync()
    source["status"]["lastSyncTime"] = ago(hours=hours)
    return source


def collect(*objects, hours_ago=0, after=None):
    """Return the state of a collection so many hours ago."""
    facts = read_objects(objects)
    time = NOW - timedelta(hours=hours_ago)
    dated = {
        field: replace(reading, origin=replace(reading.origin, observed_at=time))
        for field, reading in readings(facts)
        if reading.origin.observed_at
    }
    return take_state(replace(facts, **dated), last=after)


def measure(*objects, after=None):
    return measure_all(read_objects(objects), CATALOGUE, History([after] if after else []))


def is_under(taken, hours):
    return taken.decide(lambda minutes: minutes < hours * 60)


def test_daily_backups_miss_an_rpo_of_hours_just_after_one_ran():
    measured = measure(*claim(), *backups(NIGHTS))
    assert measured[GAP].value == 24 * 60
    assert (is_under(measured[GAP], 2), is_under(measured[GAP], 25)) == (False, True)
    age = measured["backups.recovery_point"]
    assert age.text == "1\u00a0h now, up to 1\u00a0d between backups"
    assert (is_under(age, 2), is_under(age, 25)) == (False, True)
    (verdict,) = check_claims(Ledger((Claim("rpo", "RPO", Place("a.md", 1), age.measure.id, "< 2 h"),)), measured)
    assert "found 1\u00a0d at its longest" in describe(verdict)


@pytest.mark.parametrize(
    ("objects", "hours"),
    [
        ([*backups(NIGHTS[3:])], 73),
        ([*backups(NIGHTS[:5]), *backups(NIGHTS[5:7], "Failed"), *backups(NIGHTS[7:])], 72),
        ([*backups(NIGHTS[:20]), *backups(NIGHTS[20:], "Failed")], 240),
        ([*backups(NIGHTS, "Failed")], 90 * 24),
        ([*backups(NIGHTS), *claim("forgotten", days=3)], 72),
    ],
    ids=["stopped", "failed twice", "failed at first", "always fails", "left out"],
)
def test_time_without_a_backup_is_a_gap(objects, hours):
    taken = measure(*claim(), *objects)[GAP]
    assert taken.value == hours * 60
    assert is_under(taken, 25) is False


def test_gap_stays_when_its_backups_and_its_volume_are_gone():
    state = collect(*claim(), *backups([25, 97, 121]), hours_ago=24)
    assert measure(*claim(), *backups([1]), after=state)[GAP].value == 72 * 60
    assert is_under(measure(*claim("renamed", days=0), after=state)[GAP], 25) is False


def test_gap_of_a_deleted_volume_stays_exact_although_a_partly_failed_run_copied_another():
    runs = [*backups([25, 73]), *partial_backups([49])]
    state = collect(*claim(), *claim("forgotten", days=4), *runs, hours_ago=24)
    taken = measure(*claim(), *runs, *partial_backups([1]), after=state)[GAP]
    assert taken.bounds == (72 * 60, 72 * 60)


def forget_partial_copies(state):
    """Return a state as 1.8.0 recorded it."""
    return replace(state, backups={key: value for key, value in state.backups.items() if key != "partial_until"})


def test_older_record_stays_exact_if_the_listed_backups_confirm_it():
    runs = [*backups([25, 121, 145]), *partial_backups([49])]
    state = forget_partial_copies(collect(*claim(), *runs, hours_ago=24))
    assert measure(*claim(), *runs, *backups([1]), after=state)[GAP].bounds == (72 * 60, 72 * 60)


def test_older_gap_stays_exact_if_no_partly_failed_run_can_be_in_it():
    recent = [*backups([25, 73]), *partial_backups([49])]
    state = forget_partial_copies(collect(*claim(), *recent, *backups([97, 169, 193]), hours_ago=24))
    assert measure(*claim(), *recent, *backups([1]), after=state)[GAP].bounds == (72 * 60, 72 * 60)


def test_overlooked_copy_keeps_its_gap_an_upper_bound_after_it_expires():
    overlooking = collect(*claim(), *backups([49, 97]), hours_ago=48)
    state = collect(*claim(), *backups([25, 49, 97]), *partial_backups([73]), hours_ago=24, after=overlooking)
    taken = measure(*claim(), *backups([1, 25]), after=state)[GAP]
    assert taken.bounds == (24 * 60, 48 * 60)
    assert (is_under(taken, 25), is_under(taken, 49)) == (None, True)


def test_new_volume_does_not_lengthen_the_gap():
    state = collect(*claim(), *backups(NIGHTS[1:]), hours_ago=12)
    taken = measure(*claim(days=0.1), *backups(NIGHTS), after=state)[GAP]
    assert is_under(taken, 25) is True


def test_tool_that_only_reports_its_last_backup_is_judged_after_the_second():
    assert is_under(measure(*claim(), synced(1))[GAP], 25) is None
    state = collect(*claim(), synced(25), hours_ago=24)
    taken = measure(*claim(), synced(1), after=state)[GAP]
    assert taken.bounds == (60, 24 * 60)
    assert (is_under(taken, 2), is_under(taken, 25)) == (None, True)


@pytest.mark.parametrize("ttl_h", [12, 24])
def test_short_ttl_of_another_schedule_hides_no_failure(ttl_h):
    hourly = backups(range(ttl_h), ttl_h=ttl_h, schedule="hourly")
    nightly = [*backups(NIGHTS[:2]), *backups(NIGHTS[2:12], "Failed"), *backups(NIGHTS[12:])]
    assert measure(*nightly, *hourly)[RATE].value == (20 + ttl_h) / (30 + ttl_h)


def test_failures_of_one_day_add_up_although_each_expires():
    state = collect(*backups([5], "Failed", ttl_h=4), hours_ago=4)
    assert measure(*backups([2], "Failed", ttl_h=4), *backups([1], ttl_h=4), after=state)[RATE].value == 1 / 3


def test_backups_that_expired_between_collections_are_not_covered():
    state = collect(*backups(NIGHTS[1:]), hours_ago=24)
    taken = measure(*backups([1], ttl_h=12), after=state)[RATE]
    assert taken.text == "100% in the 12\u00a0h observed"


def test_schedule_whose_backups_are_never_seen_is_not_covered():
    evening = thing("velero.io/v1", "Schedule", "velero/evening", status={"lastBackup": ago(hours=13)})
    assert measure(*backups(NIGHTS), evening)[RATE].text == "100% in the 13\u00a0h observed"


def test_backup_that_hangs_for_a_day_has_failed():
    assert measure(*backups([1, 49, 73]), *backups([25], "InProgress"), *backups([2], "InProgress"))[RATE].value == 0.75


def test_schedule_that_stopped_may_have_failed_since():
    taken = measure(*backups(NIGHTS[2:]))[RATE]
    assert taken.text == "90.32% to 100% with no backup for 2\u00a0d 1\u00a0h"
    assert taken.decide(lambda rate: rate > 0.95) is None


def test_protection_remembers_the_restore_that_the_measures_do():
    state = collect(*backups([49]), restore(2), hours_ago=24)
    assert collect(*backups([1]), after=state).checks["restores"] == "works"
    assert collect(*backups([1]), restore(0, "Failed"), after=state).checks["restores"] == "partly"


def test_part_of_a_day_is_not_rounded_into_a_limit_on_the_age_of_a_restore():
    assert measure(restore(30.5))["restores.age"].decide(lambda days: days <= 30) is None


def test_history_names_no_volume_and_follows_aliases():
    assert "shop" not in str(collect(*claim(), *backups(NIGHTS)).backups)
    line = State(NOW, backups={"2026-11-20 gap_s@shop": "1 1", "2026-11-20": "1 0"})
    assert rename(line, lambda _: "").backups == {"2026-11-20": "1 0"}
