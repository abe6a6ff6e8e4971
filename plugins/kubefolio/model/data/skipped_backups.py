"""The runs that Velero's Schedules should have started. One that never began leaves no Backup."""

from collections import defaultdict
from datetime import datetime, timedelta

from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.facts.storage import Backup, BackupSchedule
from kubefolio.integrations.shared.cron import find_longest_wait

_DELAY = timedelta(hours=1)
"""How late a run may start, as when summer time ends."""


def _list_waits(facts: FactSet) -> dict[BackupSchedule, timedelta | None]:
    """Return the longest wait between two runs of each Schedule. Paused ones only count if all are."""
    schedules = seen(facts.backup_schedules)
    running = [schedule for schedule in schedules if schedule.paused is not True]
    return {
        each: find_longest_wait(each.cron, 1) if isinstance(each.cron, str) else None for each in running or schedules
    }


def find_longest_pause(facts: FactSet) -> timedelta | None:
    """Return the longest wait of the slowest Schedule; None unless all are known.

    A faster one may be too new to be held against earlier days.
    """
    waits = _list_waits(facts).values()
    return max(filter(None, waits), default=None) if all(waits) else None


def count_skipped_backups(facts: FactSet, since: datetime, now: datetime) -> int:
    """Return how many runs are missing at least, from each Schedule's first listed one until now."""
    by_schedule = defaultdict[tuple[str, object], list[Backup]](list)
    for backup in seen(facts.backups):
        by_schedule[backup.namespace, backup.schedule].append(backup)
    skipped = 0
    for schedule, wait in _list_waits(facts).items():
        starts = _list_starts(by_schedule[schedule.namespace, schedule.name], since, now)
        first = min(starts, default=schedule.last_backup_at)
        if wait and first:
            due = (now - max(first, since) - _DELAY) // wait + 1
            skipped += max(0, due - max(1, len(starts)))
    return skipped


def _list_starts(backups: list[Backup], since: datetime, now: datetime) -> list[datetime]:
    """Return when a Schedule's backups began, for the time in which none can have expired."""
    kept_since = max([since, *(now - backup.ttl for backup in backups if backup.ttl)])
    starts = (backup.started_at or backup.completed_at or now for backup in backups)  # a queued one has neither
    return [start for start in starts if start >= kept_since]
