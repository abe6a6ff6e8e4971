"""Failures that a single moment hides: crashes and evictions that recur, and schedules that pass without a success.

A schedule that can't be read is never overdue.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta

from kubefolio.facts.base import Missing
from kubefolio.facts.workloads import Pod, Workload
from kubefolio.integrations.shared.cron import STANDARD, Dialect, find_longest_wait, find_wait_after

_REPEATS = 3
"""So many restarts or schedules are no accident."""
_RECOVERY = timedelta(minutes=10)
"""After so long without a crash, the kubelet forgets a container's back-off."""
_HOUR = timedelta(hours=1)
_DAY = timedelta(days=1)
_LONGEST_RUN = timedelta(hours=3)


def is_in_crash_loop(pod: Pod, now: datetime | None) -> bool:
    """Return whether a container is between two crashes: its last run was short, and this one isn't clearly longer.

    A short run failed within an hour, or exited normally within `_RECOVERY`.
    """
    stop = pod.last_stop
    if stop is None or isinstance(stop.restarts, Missing) or stop.restarts < _REPEATS:
        return False
    if not (now and stop.at and isinstance(stop.started_at, datetime)):
        return False
    if stop.reason == "Unknown":  # its node was restarted
        return False
    lasted = stop.at - stop.started_at
    was_short = lasted < (_HOUR if stop.exit_code else _RECOVERY)
    return was_short and now - stop.at < lasted + _RECOVERY


def is_evicted_repeatedly(pods: Sequence[Pod], now: datetime | None) -> bool:
    """Return whether a workload's pods were evicted again and again in a day, and the newest hasn't outlasted them.

    That takes two more evicted pods than current ones. The newest pod must last twice as long, plus `_RECOVERY`.
    """
    current = [pod for pod in pods if not pod.is_finished]
    owners = {pod.owner for pod in current}  # an update may have removed the cause
    evicted = [pod for pod in pods if pod.reason == "Evicted" and pod.owner in owners]
    replaced_at = max((pod.started_at for pod in current if pod.started_at), default=None)
    if not (now and replaced_at):
        return False
    starts = [pod.started_at for pod in evicted if pod.started_at and now - pod.started_at < _DAY]
    if len(starts) <= len(current) + 1:  # one drained disk can take all replicas at once
        return False
    lasted = replaced_at - max(starts)
    return now - replaced_at < 2 * lasted + _RECOVERY


def is_overdue(cron_job: Workload, completed: Sequence[Workload], now: datetime | None) -> bool:
    """Return whether several schedules of a CronJob have passed since it, or one of these Jobs, last succeeded."""
    if not isinstance(cron_job.waits_since, datetime):
        return False
    since = max([cron_job.waits_since, *(job.created_at for job in completed if job.created_at)])
    return has_missed_runs(cron_job.schedule, since, now)


def has_missed_runs(schedule: str, since: datetime, now: datetime | None, dialect: Dialect = STANDARD) -> bool:
    """Return whether a cron schedule has come round several times since a moment, and its last run had an hour."""
    wait = find_longest_wait(schedule, _REPEATS, dialect)
    return bool(now and wait and now - since > wait + _HOUR)


def is_run_due(schedule: str, since: datetime, now: datetime | None, dialect: Dialect = STANDARD) -> bool:
    """Return whether a cron schedule has come round since a moment, and that run had one to three hours to finish."""
    wait = find_wait_after(schedule, since, dialect)
    return bool(now and wait and now - since > wait + min(max(wait, _HOUR), _LONGEST_RUN))


def can_miss_runs(schedule: str, dialect: Dialect = STANDARD) -> bool:
    """Return whether a cron schedule can be read, and ever comes round."""
    return find_longest_wait(schedule, _REPEATS, dialect) is not None
