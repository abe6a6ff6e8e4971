"""How fresh backups are, how often they complete, and the last restore.

For tools other than Velero, the longest gap reads "at most" unless collections are more frequent than backups. One
application's gaps are only recorded once a page or a claim uses a backup measure for it.
"""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date, datetime, timedelta
from functools import partial
from itertools import pairwise
from math import ceil, inf
from statistics import median_high
from typing import Any

import msgspec

from kubefolio.facts.base import Missing, Partial, Reading, attempt, need, note_origins
from kubefolio.facts.factset import FactSet
from kubefolio.facts.past.backup_history import (
    COUNTED_FROM,
    DAYS,
    LAST_RUN_AT,
    MISSED_UNTIL,
    Runs,
    read_last_restore,
    read_runs,
    read_time,
    record_backups,
    record_latest,
)
from kubefolio.facts.past.history import NO_HISTORY, History, Values
from kubefolio.measures.base import DAY_MIN, Bounds, Form, Measure, Windowed, describe_minutes
from kubefolio.measures.coverage import qualify_value
from kubefolio.model.applications import Application
from kubefolio.model.data.backup_gaps import BackupGap, BackupTimeline, find_timeline
from kubefolio.model.data.backups import find_backups
from kubefolio.model.data.restores import recall_restores, record_restores
from kubefolio.model.data.skipped_backups import count_skipped_backups, find_longest_pause
from kubefolio.model.lookup import index_listed, spell_alone
from kubefolio.support.language import tr

_MINUTE = timedelta(minutes=1)
_WINDOW = timedelta(days=DAYS)
_LATE = timedelta(hours=6)
"""How much later than usual a backup may end."""
_WEEKEND = 3
"""How many times as long as the median pause between backups a planned one may be."""
_NO_VOLUME = Missing("no volume holds data", "absent")
_NOT_BACKED_UP = Missing("not every volume is known to have a completed backup", "undecidable")
_NO_BACKUP = Missing("no backup is known to have ended in its window", "not-reported")
_NO_RESTORE = Missing("no completed restore was seen", "not-reported")
_NO_START = Missing("the start of the last restore isn't known", "not-reported")
_NO_TIME = Missing("it isn't known when the cluster was read", "not-reported")


def _find_time(reading: Reading[Any]) -> datetime:
    """Return when a list was read, or raise NotReadError."""
    _ = reading.known
    return need(reading.origin.observed_at or _NO_TIME).replace(microsecond=0)


def _name_suffix(facts: FactSet, application: Application | None) -> str:
    """Return what the keys of an application's record end with. Namesakes each have their own."""
    if application is None:
        return ""
    index = index_listed(facts)
    has_namesake = len(index.get(application.name, ())) > 1
    return f"@{spell_alone(index, application) if has_namesake else application.name}"


def _list_timelines(facts: FactSet, application: Application | None) -> list[BackupTimeline | None]:
    claims = application.claims if application else facts.volume_claims.known
    return [find_timeline(facts, claim) for claim in claims if claim.holds_own_data]


def _read_gap(record: Values, day: date, suffix: str) -> Bounds:
    """Return the minutes of the longest gap that ended on a day, or was open then."""
    least, _, most = str(record.get(f"{day} gap_s{suffix}")).partition(" ")
    return Bounds(int(least) / 60, int(most) / 60) if least.isdecimal() and most.isdecimal() else Bounds(0, 0)


def _write_gap(record: Values, day: date, suffix: str, minutes: Bounds) -> None:
    record[f"{day} gap_s{suffix}"] = f"{round(minutes.low * 60)} {round(minutes.high * 60)}"


def _doubt_interrupted_gaps(
    record: Values, suffix: str, timelines: list[BackupTimeline], last_seen_run: datetime | None, today: date
) -> None:
    """Make a recorded gap an upper bound if it may contain a copy that its collection overlooked.

    Up to 1.7.0, a copy from a partly failed run ended no gap. The record doesn't name its release, so `partial_until`
    notes the last such copy that was counted. Nor does it name a gap's volume, which may be gone, so the most stays.
    """
    partial_times = [time for timeline in timelines for time in timeline.partial_times]
    counted_until = read_time(record, f"partial_until{suffix}")
    record_latest(record, f"partial_until{suffix}", max(partial_times, default=None))
    uncounted = [time for time in partial_times if not counted_until or time > counted_until]
    overlooked = [time for time in uncounted if last_seen_run and time <= last_seen_run]
    if not overlooked:
        return
    listed = [gap for timeline in timelines for gap in timeline.list_gaps(timeline.known_since, timeline.known_since)]
    for age in range(DAYS):
        day = today - timedelta(days=age)
        recorded = _read_gap(record, day, suffix)
        may_contain_copy = any(time.date() <= day <= (time + recorded.high * _MINUTE).date() for time in overlooked)
        if recorded.low and may_contain_copy:
            proven = max((gap.least / _MINUTE for gap in listed if gap.ended_at.date() == day), default=0)
            _write_gap(record, day, suffix, Bounds(min(recorded.low, proven), recorded.high))


def _record_gaps(
    record: Values, recorded: Values | None, facts: FactSet, application: Application | None
) -> list[BackupTimeline | None]:
    """Add the gaps since the last collection that knew every volume's backups, and return those of today.

    `recorded` is the record as the last collection left it.
    """
    now = _find_time(facts.volume_claims)
    timelines = _list_timelines(facts, application)
    known = [timeline for timeline in timelines if timeline]
    if not known or find_backups(facts).unread:
        return timelines
    suffix = _name_suffix(facts, application)
    _doubt_interrupted_gaps(record, suffix, known, read_time(recorded or {}, LAST_RUN_AT), now.date())
    seen_at = read_time(record, f"gaps_until{suffix}")
    saved_then = read_time(record, f"saved_until{suffix}")
    gaps = []
    for timeline in known:
        saved_until = max(timeline.saved_until, saved_then or timeline.saved_until)  # its last backup may have expired
        age = max(now - saved_until, timedelta())
        gaps.append(BackupGap(now, age, age))
        gaps.extend(timeline.list_gaps(seen_at or timeline.known_since, saved_then or timeline.known_since))
    for gap in gaps:
        if now - gap.ended_at < _WINDOW:
            earlier = _read_gap(record, gap.ended_at.date(), suffix)
            longest = Bounds(max(earlier.low, gap.least / _MINUTE), max(earlier.high, gap.most / _MINUTE))
            _write_gap(record, gap.ended_at.date(), suffix, longest)
    record.setdefault(f"gaps_from{suffix}", max(timeline.known_since for timeline in known).isoformat())
    if all(timelines) and not facts.volume_claims.gap() and now >= (seen_at or now):
        record[f"gaps_until{suffix}"] = now.isoformat()
        record_latest(record, f"saved_until{suffix}", min(timeline.saved_until for timeline in known))
    return timelines


def record_recovery(facts: FactSet, recorded: Values | None, applications: Iterable[Application]) -> Values:
    """Return the record of backups and restores, with the gaps of the cluster and of these applications."""
    record = record_restores(facts, recorded)
    for application in (None, *applications):
        attempt(partial(_record_gaps, record, recorded, facts, application))
    return record


def _describe_volumes(timelines: list[BackupTimeline | None]) -> str:
    """Return which volumes a value covers; empty if all have a backup."""
    known = [timeline for timeline in timelines if timeline]
    if lacking := sum(not timeline.times for timeline in known):
        return tr("with no backup of {part} of {whole} volumes", part=lacking, whole=len(timelines))
    return "" if all(timelines) else tr("for {part} of {whole} volumes", part=len(known), whole=len(timelines))


def _measure_gap(recorded: Values | None, facts: FactSet, application: Application | None = None) -> Windowed | Missing:
    """Return the longest gap; the most that it can have been, if backups may be missing from the lists."""
    now = _find_time(facts.volume_claims)
    record = dict(recorded or {})
    timelines = _record_gaps(record, recorded, facts, application)
    suffix = _name_suffix(facts, application)
    days = [_read_gap(record, now.date() - timedelta(days=age), suffix) for age in range(DAYS)]
    least = max(day.low for day in days)
    most = max(day.high for day in days)
    since = read_time(record, f"gaps_from{suffix}")
    unread = next(iter(find_backups(facts).unread.values()), None)
    if not since or not (most or any(timelines)):
        return unread or (_NOT_BACKED_UP if timelines else _NO_VOLUME)
    gap = qualify_value(most, now - since, _WINDOW, age=now - since)
    known = [timeline for timeline in timelines if timeline]
    is_first_gap = any(timeline.saved_until <= since and not timeline.is_continuous for timeline in known)
    if unread or is_first_gap or not all(timelines):
        return replace(
            gap, value=least, bounds=Bounds(least, inf), qualifier=_describe_volumes(timelines), range_qualifier=""
        )
    qualifier = _describe_volumes(timelines) or gap.qualifier
    doubt = tr("as some backups are no longer listed")
    form: Form = "most" if least < most else "exact"
    return replace(gap, bounds=Bounds(least, most), qualifier=qualifier, form=form, range_qualifier=doubt)


def _measure_recovery_point(
    recorded: Values | None, facts: FactSet, application: Application | None = None
) -> Windowed | Missing:
    """Return the minutes since the oldest last backup. A target is judged on the longest gap."""
    now = _find_time(facts.volume_claims)
    timelines = _list_timelines(facts, application)
    unread = next(iter(find_backups(facts).unread.values()), None)
    if not any(timelines):
        return (unread or _NOT_BACKED_UP) if timelines else _NO_VOLUME
    minutes = max(0, (now - min(timeline.saved_until for timeline in timelines if timeline)) / _MINUTE)
    qualifier = _describe_volumes(timelines)
    if unread:
        note_origins(msgspec.structs.replace(facts.volume_claims.origin, partial=Partial(unread)))
        return Windowed(minutes, None, "", qualifier=qualifier)
    gap = need(_measure_gap(recorded, facts, application))
    least, most = gap.bounds or (gap.value, gap.value)
    most = min(most, max(gap.value, DAYS * DAY_MIN))
    if most <= minutes:
        return Windowed(minutes, None, "", qualifier=qualifier)
    longest = qualifier or tr("at its longest")
    if not qualifier and gap.value > minutes:
        qualifier = tr("now, up to {time} between backups", time=describe_minutes(gap.value))
    return Windowed(minutes, None, "", Bounds(max(minutes, least), most), qualifier, range_qualifier=longest)


def _index_runs_by_age(record: Values, today: date) -> dict[int, Runs]:
    """Return the backups of each day that had any, by how many days ago that was; the newest first."""
    days = {age: read_runs(record, today - timedelta(days=age)) for age in range(DAYS)}
    return {age: runs for age, runs in days.items() if runs and any(runs)}


def _find_long_pauses(
    ages_in_days: Iterable[int], idle: timedelta, planned: timedelta | None
) -> tuple[list[timedelta], timedelta]:
    """Return the unusually long pauses between backups or since the last (`idle`), and the shortest usual pause.

    `planned` is the longest pause that the schedules allow, if they're known.
    """
    pauses = [timedelta(days=older - newer) for newer, older in pairwise(ages_in_days)] or [timedelta(days=1)]
    # A schedule may skip weekends, so a pause of up to three times the median is usual.
    usual = [pause for pause in pauses if pause <= _WEEKEND * median_high(pauses)]
    longest = max(usual)
    if planned:  # the record only has whole days
        longest = min(longest, timedelta(days=ceil(planned / timedelta(days=1))))
    return [pause for pause in (idle, *pauses) if pause > longest + _LATE], min(*usual, longest)


def _measure_success(recorded: Values | None, facts: FactSet) -> Windowed | Missing:
    """Return the share of Velero's backups that completed in 30 days; a range if scheduled ones seem to be skipped."""
    now = _find_time(facts.backups)
    record = record_backups(facts, recorded)
    runs_by_age = _index_runs_by_age(record, now.date())
    if not runs_by_age:
        return facts.backups.gap() or _NO_BACKUP
    ended_per_day = [runs.completed + runs.failed for runs in runs_by_age.values()]
    ended = sum(ended_per_day)
    rate = sum(runs.completed for runs in runs_by_age.values()) / ended

    window_start = now.replace(hour=0, minute=0, second=0) - timedelta(days=DAYS - 1)
    counted_from = read_time(record, COUNTED_FROM) or now - timedelta(days=len(runs_by_age))
    # With a short TTL, Velero may delete a backup before any collection has seen it.
    all_seen_since = read_time(record, MISSED_UNTIL) or counted_from
    covered = _WINDOW if all_seen_since <= window_start else max(now - all_seen_since, timedelta())
    covered_days = (now.date() - all_seen_since.date()).days
    has_earlier_failure = any(runs.failed for age, runs in runs_by_age.items() if age > covered_days)
    if has_earlier_failure:  # it counts too, so the rate isn't that of the covered days alone
        return Windowed(rate, covered, "", qualifier=tr("of the {count} backups seen before they expired", count=ended))
    success = qualify_value(rate, covered, _WINDOW, age=now - counted_from)

    last_run_at = read_time(record, LAST_RUN_AT) or now - timedelta(days=min(runs_by_age))
    counted_ages = [age for age in runs_by_age if age <= (now.date() - counted_from.date()).days]
    long_pauses, interval = _find_long_pauses(counted_ages, now - last_run_at, find_longest_pause(facts))
    skipped = count_skipped_backups(facts, window_start, now)
    if not (long_pauses or skipped):
        return success
    # A run that never began leaves no Backup. The lower bound counts those and the unseen ones as failed.
    most_skipped = max(skipped, max(ended_per_day) * sum(ceil(pause / interval) for pause in long_pauses))
    if long_pauses:
        qualifier = tr("with no backup for {time}", time=describe_minutes(max(long_pauses) / _MINUTE))
    else:
        qualifier = tr("as some scheduled backups aren't listed")
    seen_share = min(1, covered / (success.age or _WINDOW))
    lowest_rate = rate * ended / (ended + most_skipped) * seen_share
    return replace(success, bounds=Bounds(lowest_rate, rate), qualifier=qualifier, form="range", range_qualifier="")


def _measure_restore_age(recorded: Values | None, facts: FactSet) -> Windowed:
    now = _find_time(facts.restores)
    last = need(read_last_restore(record_backups(facts, recorded)) or _NO_RESTORE)
    days = max(0, (now - last.ended_at) / timedelta(days=1))
    age = _qualify_restore(int(days), recorded, facts)
    return replace(age, bounds=Bounds(int(days), inf if age.bounds else days))  # a part of a day may cross a target


def _measure_restore_duration(recorded: Values | None, facts: FactSet) -> Windowed | Missing:
    _ = facts.restores.known
    last = need(read_last_restore(record_backups(facts, recorded)) or _NO_RESTORE)
    return _NO_START if last.seconds is None else _qualify_restore(last.seconds / 60, recorded, facts)


def _qualify_restore(value: float, recorded: Values | None, facts: FactSet) -> Windowed:
    """Return a value of the last completed restore, with the doubts that the protection has about it."""
    restores = recall_restores(facts, recorded)
    if restores.has_failed_since:
        return Windowed(value, None, "", Bounds(value, inf), tr("(a later restore failed)"))
    is_whole = restores.last_whole == restores.last
    return Windowed(value, None, "", qualifier="" if is_whole else tr("(perhaps without volumes)"))


def build_measures(past: History) -> tuple[Measure, ...]:
    """Return the measures, which also know the backups and restores in this history."""
    recorded = past[-1].backups if past else None
    return (
        Measure(
            "backups.recovery_point",
            "Time without a backup",
            "Time since the last completed backup of the volume that has waited longest. A database's archived WAL "
            "counts. A volume without a backup has waited since it was created. It's the age now, but a target is "
            "judged on the longest gap between backups in the last 30 days.",
            partial(_measure_recovery_point, recorded),
            "minutes",
            per_application=partial(_measure_recovery_point, recorded),
        ),
        Measure(
            "backups.longest_gap",
            "Longest gap between backups, 30 days",
            "The longest that any volume went without a completed backup, including the time since its last one: "
            "the recovery point that was achieved. A database's archived WAL counts. A volume without a backup has "
            "waited since it was created.",
            partial(_measure_gap, recorded),
            "minutes",
            window=f"{DAYS}d",
            per_application=partial(_measure_gap, recorded),
        ),
        Measure(
            "backups.success_rate",
            "Velero backups completed, 30 days",
            "Share of Velero's backups that completed, of all that ended. Partial failures are failures, and so is a "
            "backup that still runs after a day. If a scheduled run is missing, it's a range.",
            partial(_measure_success, recorded),
            "ratio",
            window=f"{DAYS}d",
        ),
        Measure(
            "restores.age",
            "Time since the last restore",
            "Whole days since Velero last completed a restore. Tests and restores of part of a backup count too.",
            partial(_measure_restore_age, recorded),
            "days",
        ),
        Measure(
            "restores.duration",
            "Duration of the last restore",
            "How long Velero's last completed restore took. It doesn't include rebuilding a cluster, or the time "
            "until an application works again.",
            partial(_measure_restore_duration, recorded),
            "minutes",
        ),
    )


MEASURES = build_measures(NO_HISTORY)
