"""What the history keeps of Velero, which deletes a backup when it expires, and its restores with it.

The group `backups` has each day's completed and failed backups, as in `2026-11-21: "3 1"`, and the last restore.
`measures.recovery` adds the gaps between backups. A key that ends in `@immich` is about that application.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import UTC, date, datetime, timedelta
from typing import NamedTuple

from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.past.history import Values
from kubefolio.facts.storage import Backup, Restore

DAYS = 30
COUNTED_FROM = "counted_from"
MISSED_UNTIL = "missed_until"
"""Key of the time until which backups may have expired between two collections."""
LAST_RUN_AT = "last_run_at"
RESTORE_FAILED_AT = "restore_failed_at"
_COUNTED_UNTIL = "counted_until"
_STUCK = timedelta(days=1)
_SLACK = timedelta(minutes=10)
"""Daily collections aren't exactly a day apart, and Velero doesn't delete an expired backup at once."""
_RESTORED_AT = "restored_at"
_RESTORE_S = "restore_s"
_FAILED = ("PartiallyFailed", "Failed", "FailedValidation")


class Runs(NamedTuple):
    """The backups that ended on one day."""

    completed: int
    failed: int


class LastRestore(NamedTuple):
    """The latest restore that completed."""

    ended_at: datetime
    seconds: float | None
    """None if its start isn't known."""


def read_runs(record: Values, day: date) -> Runs | None:
    """Return the backups of a day; None if it had none, or somebody has edited it."""
    completed, _, failed = str(record.get(day.isoformat())).partition(" ")
    return Runs(int(completed), int(failed)) if completed.isdecimal() and failed.isdecimal() else None


def read_time(record: Values, key: str) -> datetime | None:
    """Return a recorded time; None if there's none, or somebody has edited it."""
    try:
        return datetime.fromisoformat(str(record.get(key))).astimezone(UTC)
    except ValueError:
        return None


def record_latest(record: Values, key: str, time: datetime | None) -> None:
    """Record a time, unless a later one is recorded."""
    if time:
        record[key] = max(time, read_time(record, key) or time).isoformat()


def read_last_restore(record: Values) -> LastRestore | None:
    """Return the last restore; None if none was seen."""
    ended_at = read_time(record, _RESTORED_AT)
    seconds = record.get(_RESTORE_S)
    return LastRestore(ended_at, seconds if isinstance(seconds, int | float) else None) if ended_at else None


def record_backups(facts: FactSet, recorded: Values | None) -> Values:
    """Return what was recorded, with what Velero has now. No day loses a backup."""
    record = dict(recorded or {})
    if not facts.backups.gap() and facts.backups.origin.observed_at:
        _record_unseen_runs(record, facts)
        _record_runs(record, seen(facts.backups), facts.backups.origin.observed_at.replace(microsecond=0))
    for restore in seen(facts.restores):
        record_latest(record, RESTORE_FAILED_AT, _date_failure(restore, facts.restores.origin.observed_at))
        if restore.phase != "Completed" or not restore.completed_at:
            continue
        last = read_last_restore(record)
        if last is None or (restore.completed_at, True) > (last.ended_at, last.seconds is not None):
            started_at = restore.started_at if isinstance(restore.started_at, datetime) else None
            record[_RESTORED_AT] = restore.completed_at.isoformat()
            record[_RESTORE_S] = round((restore.completed_at - started_at).total_seconds()) if started_at else ""
    return record


def merge_backups(key: str, earlier: str | float, later: str | float) -> str | float:
    """Return, of two computers' entries, the higher counts and gaps, the first start and otherwise the later time."""
    if not (isinstance(earlier, str) and isinstance(later, str)):
        return later
    pairs = list(zip(earlier.split(), later.split(), strict=False))
    if pairs and all(first.isdecimal() and second.isdecimal() for first, second in pairs):
        return " ".join(max(pair, key=int) for pair in pairs)
    return min(earlier, later) if key.partition("@")[0].endswith("_from") else max(earlier, later)


def drop_older_restore(record: Values, other: Values) -> Values:
    """Return a computer's record without its last restore, if another computer has seen a later one."""
    is_older = str(record.get(_RESTORED_AT, "")) < str(other.get(_RESTORED_AT, ""))
    return {key: value for key, value in record.items() if not (is_older and key in (_RESTORED_AT, _RESTORE_S))}


def _date_failure(restore: Restore, now: datetime | None) -> datetime | None:
    """Return when a restore failed; None if it didn't. One that still runs after a day counts from its start."""
    started_at = restore.started_at if isinstance(restore.started_at, datetime) else None
    if restore.phase in _FAILED:
        return restore.completed_at or started_at
    is_stuck = restore.phase != "Completed" and started_at and now and started_at + _STUCK < now
    return started_at if is_stuck else None


def _list_outcomes(backups: Sequence[Backup], now: datetime) -> Iterator[tuple[datetime, bool]]:
    """Yield when each backup ended, and whether it completed. One that still runs after a day fails then."""
    for backup in backups:
        deadline = backup.started_at + _STUCK if backup.started_at else now
        if backup.phase == "Completed" and backup.completed_at:
            yield backup.completed_at, True
        elif backup.phase in _FAILED and backup.completed_at:
            yield min(backup.completed_at, deadline), False
        elif backup.phase not in ("Completed", "Deleting") and deadline < now:
            yield deadline, False


def _record_unseen_runs(record: Values, facts: FactSet) -> None:
    """Note when a schedule last ran, if that was since the last collection and all its backups are gone."""
    counted_until = read_time(record, _COUNTED_UNTIL)
    listed = {backup.schedule for backup in seen(facts.backups)}
    for schedule in seen(facts.backup_schedules):
        ran_at = schedule.last_backup_at
        if ran_at and schedule.name not in listed and (counted_until is None or ran_at > counted_until):
            record_latest(record, MISSED_UNTIL, ran_at)


def _record_runs(record: Values, backups: Sequence[Backup], now: datetime) -> None:
    """Add the backups that ended since the last collection, and note since when none can have expired unseen."""
    outcomes = list(_list_outcomes(backups, now))
    if not outcomes:
        return
    last_run_at = max(outcomes)[0]
    now = max(now, last_run_at)  # one may have ended while the cluster was read
    counted_until = read_time(record, _COUNTED_UNTIL)
    if counted_until:  # a misdated recording may have counted later runs, though its marker is dropped
        counted_until = max(counted_until, read_time(record, LAST_RUN_AT) or counted_until)
    listed = Counter((time.date(), is_complete) for time, is_complete in outcomes)
    new = Counter((time.date(), is_complete) for time, is_complete in outcomes if time > (counted_until or now))
    days = [now.date() - timedelta(days=age) for age in range(DAYS)]
    kept_since = now - min((backup.ttl for backup in backups if backup.ttl), default=timedelta(days=DAYS))
    if counted_until is None:
        first = max(kept_since, _start_of(min(outcomes)[0].date()))
        record[COUNTED_FROM] = min([first, *(_start_of(day) for day in days if read_runs(record, day))]).isoformat()
    elif kept_since - counted_until > _SLACK:
        record_latest(record, MISSED_UNTIL, kept_since)
    record_latest(record, _COUNTED_UNTIL, now)
    record_latest(record, LAST_RUN_AT, last_run_at)
    for day in days:
        known = read_runs(record, day) or Runs(0, 0)
        completed = max(known.completed + new[day, True], listed[day, True])
        failed = max(known.failed + new[day, False], listed[day, False])
        if completed or failed:
            record[day.isoformat()] = f"{completed} {failed}"


def _start_of(day: date) -> datetime:
    return datetime(day.year, day.month, day.day, tzinfo=UTC)
