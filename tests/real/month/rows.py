"""The table of results: each measure with a target that the good month meets, and its truth.

The truth comes from the story alone. It uses neither the samples nor any code of the product.
"""

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from itertools import pairwise
from statistics import median

from tests.real.month import story
from tests.real.month.story import APPLICATIONS, DAY, HOUR, WEEK, Month, intersect, overlap

MONTH = 30 * DAY
SHOP = ("shop",)


@dataclass(frozen=True)
class Row:
    """A measure with a target."""

    measure: str
    comparison: str
    """`>=` if more is better, else `<=`."""
    limit: float
    unit: str
    """As it's typed after the limit. The truth of `%` is a share of 1."""
    truth: Callable[[Month, int], float]
    is_about_now: bool = False
    """Whether it's a state at the time of the build, and not about a period."""
    window_min: int = WEEK
    """The window of a share, if it's shorter than a week."""
    truth_in: Callable[[Month, range], float] | None = None
    """Its truth in any period, if a single day can meet its target."""

    @property
    def target(self) -> str:
        """The target as the owner types it."""
        return f"{self.comparison} {self.limit:g} {self.unit}".strip()

    def gain(self, value: float, other: float) -> float:
        """Return by how much a value is better than another."""
        return value - other if self.comparison == ">=" else other - value

    def is_met_by(self, value: float) -> bool:
        """Return whether a value meets the target."""
        return self.gain(value, self.limit / 100 if self.unit == "%" else self.limit) >= 0

    def tolerance(self, value: float) -> float:
        """Return what sampling and rounding may cost: two minutes of its window for a share, else 1%."""
        if "error_budget" in self.measure:
            return 5  # one scrape
        return 2 / self.window_min if self.unit == "%" else max(abs(value), self.limit) / 100


def _last(minutes: int, now: int) -> range:
    """Return a window. A young cluster is judged on the time that it has."""
    return range(max(0, now - minutes), now)


def _count_down(month: Month, window: range, applications: tuple[str, ...]) -> int:
    return sum(overlap(outage, window) for application in applications for outage in month.list_outages(application))


def _uptime_in(month: Month, window: range, applications: tuple[str, ...] = APPLICATIONS) -> float:
    """Return the mean uptime of the hosts. No month has an outage before the shop's creation or after its deletion."""
    return 1 - _count_down(month, window, applications) / len(applications) / len(window)


def _uptime(days: int, month: Month, now: int, applications: tuple[str, ...] = APPLICATIONS) -> float:
    return _uptime_in(month, _last(days * DAY, now), applications)


def _api_uptime_in(month: Month, window: range) -> float:
    return 1 - sum(overlap(outage, window) for outage in (month.api_down, *month.power_cuts)) / len(window)


def _api_uptime(days: int, month: Month, now: int) -> float:
    return _api_uptime_in(month, _last(days * DAY, now))


def _budget_left(uptime: Callable[[int, Month, int], float], month: Month, now: int) -> float:
    return MONTH * (uptime(30, month, now) - 0.999)


def _whole_days(now: int) -> range:
    return _last(MONTH, now - now % DAY)


def _count_visited_minutes(month: Month, window: range, applications: tuple[str, ...]) -> int:
    asleep = overlap(month.shop_asleep, window) if "shop" in applications else 0
    return sum(overlap(month.lifetime(application), window) for application in applications) - asleep


def _requests(month: Month, now: int) -> float:
    """Return the requests that reached a public route."""
    window = _whole_days(now)
    cut_off = sum(overlap(period, window) for period in (month.provider_down, *month.power_cuts))
    minutes = _count_visited_minutes(month, window, APPLICATIONS) - overlap(month.route_broken, window)
    return (minutes - len(APPLICATIONS) * cut_off) * story.REQUESTS_PER_MINUTE


def _answered_in(month: Month, window: range, applications: tuple[str, ...] = APPLICATIONS) -> float:
    return 1 - _count_down(month, window, applications) / max(1, _count_visited_minutes(month, window, applications))


def _answered(month: Month, now: int, applications: tuple[str, ...] = APPLICATIONS) -> float:
    return _answered_in(month, _whole_days(now), applications)


def _response_time_in(month: Month, window: range) -> float:
    """Return how long visitors waited. An instant error isn't a fast answer."""
    answered = _count_visited_minutes(month, window, APPLICATIONS) - _count_down(month, window, APPLICATIONS)
    abandoned = overlap(month.shop_hangs, window)
    return (answered * story.ANSWER_S + abandoned * story.PATIENCE_S) / max(1, answered + abandoned)


def _response_time(month: Month, now: int) -> float:
    return _response_time_in(month, _whole_days(now))


def _list_backup_ends(month: Month, now: int) -> list[int]:
    return sorted(backup.end for backup in month.list_backups(now) if backup.phase == "Completed")


def _longest_backup_gap(month: Month, now: int) -> float:
    times = [*_list_backup_ends(month, now), now]
    return max(end - start for start, end in pairwise(times) if end > now - MONTH)


def _backups_completed(month: Month, now: int) -> float:
    """Return the share of the runs that were due. One that never began or never ended didn't complete."""
    due = [backup for backup in month.list_backups(now) if backup.end > now - MONTH]
    return sum(backup.phase == "Completed" for backup in due) / len(due)


def _volumes_backed_up(month: Month, now: int) -> float:
    """Return all volumes if the last run of some schedule completed, and is neither gone nor three runs late."""
    last_runs = {
        backup.schedule: backup for backup in month.list_backups(now) if backup.phase in ("Completed", "Failed")
    }
    for schedule in month.schedules:
        last = last_runs.get(schedule.name)
        is_kept = last and last.phase == "Completed" and month.is_kept(last.start, last.kept_min, now)
        if is_kept and now - last.end <= 3 * schedule.starts.step + HOUR:
            return len(month.list_applications(now))
    return 0


def _restore_age(month: Month, now: int) -> float:
    last_start = max(start for start, phase in month.list_restores(now).items() if phase == "Completed")
    return (now - last_start - story.RESTORE_MIN) // DAY


def _database_uptime(month: Month, now: int) -> float:
    """Return the uptime of the shop's database while it existed. The blog's never fails."""
    window = intersect(_last(WEEK, now), month.lifetime("shop"))
    down = overlap(month.database_down, window) + overlap(month.database_unreachable, window)
    return 1 - down / len(window) if window else 1


def _replication_lag(month: Month, now: int) -> float:
    """Return the highest lag in seconds. A replica that's cut off falls further behind all the time."""
    if now in month.replica_cut_off:
        return (now - month.replica_cut_off.start) * 60
    return story.HIGH_LAG_S if overlap(month.replica_lags, _last(DAY, now)) else story.USUAL_LAG_S


def _archive_wait(month: Month, now: int) -> float:
    failing_min = now - month.archiving_fails.start if now in month.archiving_fails else 0
    return story.ARCHIVE_TIMEOUT_MIN + failing_min


def _list_deployments(month: Month, now: int, applications: tuple[str, ...] = APPLICATIONS) -> list[int]:
    times = [time for application in applications for time in month.list_deployments(application, now)]
    return [time for time in times if time > now - MONTH]


def _deployments(month: Month, now: int, applications: tuple[str, ...] = APPLICATIONS) -> float:
    return len(_list_deployments(month, now, applications))


def _lead_time(month: Month, now: int) -> float:
    """Return the median wait of a commit; so far, if it isn't deployed yet."""
    waits = []
    for application in APPLICATIONS:
        for due in month.list_releases(application, now):
            deployed = now if due in month.syncs_fail else due
            if due > now - MONTH:
                waits.append(deployed - due + story.LEAD_MIN)
    return median(waits)


def _list_recoveries(month: Month, now: int) -> list[int]:
    """Return the length of each outage that began within an hour of a deployment; so far, if it isn't over."""
    outages = [outage for application in APPLICATIONS for outage in month.list_outages(application)]
    recoveries = []
    for time in _list_deployments(month, now):
        recoveries += [overlap(outage, range(now)) for outage in outages if 0 <= outage.start - time < HOUR]
    return recoveries


def _failure_rate(month: Month, now: int) -> float:
    """Return the share of deployments whose sync failed, or that an outage followed."""
    releases = [time for application in APPLICATIONS for time in month.list_releases(application, now)]
    attempts = [time for time in releases if time > now - MONTH]
    failed_syncs = sum(time in month.syncs_fail for time in attempts)
    return (failed_syncs + len(_list_recoveries(month, now))) / len(attempts)


def _recovery_time(month: Month, now: int) -> float:
    return median(_list_recoveries(month, now))


def _attacks(month: Month, now: int) -> float:
    return DAY - overlap(month.crowdsec_blind, _last(DAY, now))


def _blocking_days(month: Month, now: int) -> float:
    return sum(_attacks(month, now - age * DAY) > 0 for age in range(7))


def _bans(month: Month, now: int) -> float:
    return 0 if now in month.crowdsec_blind else story.BANS


def _refused_packets(month: Month, now: int) -> float:
    return DAY - overlap(month.policies_off, _last(DAY, now))


def _encrypted_connections(month: Month, now: int) -> float:
    return 2 * DAY - overlap(month.plain_text, _last(DAY, now))


def _mutual_tls(month: Month, now: int) -> float:
    return _encrypted_connections(month, now) / (2 * DAY)


def _share(measure: str, truth: Callable[..., float], truth_in: Callable[..., float], **which: object) -> Row:
    return Row(measure, ">=", 99.9, "%", partial(truth, **which), truth_in=partial(truth_in, **which))


ROWS = (
    *(_share(f"probes.availability.{days}d", partial(_uptime, days), _uptime_in) for days in (30, 90, 365)),
    *(_share(f"api.availability.{days}d", partial(_api_uptime, days), _api_uptime_in) for days in (30, 90, 365)),
    _share("probes.availability.30d@shop", partial(_uptime, 30), _uptime_in, applications=SHOP),
    Row("probes.error_budget.30d", ">=", 0, "min", partial(_budget_left, _uptime)),
    Row("api.error_budget.30d", ">=", 0, "min", partial(_budget_left, _api_uptime)),
    Row("traffic.requests", ">=", 800_000, "", _requests),
    _share("traffic.success_rate", _answered, _answered_in),
    _share("traffic.success_rate@shop", _answered, _answered_in, applications=SHOP),
    Row("traffic.response_time", "<=", 0.3, "s", _response_time, truth_in=_response_time_in),
    Row("backups.recovery_point", "<=", 25 * HOUR, "min", _longest_backup_gap),
    Row("backups.longest_gap", "<=", 25 * HOUR, "min", _longest_backup_gap),
    Row("backups.success_rate", ">=", 99.9, "%", _backups_completed),
    Row("storage.backed_up", ">=", 2, "", _volumes_backed_up, is_about_now=True),
    Row("storage.off_cluster", ">=", 2, "", _volumes_backed_up, is_about_now=True),
    Row("restores.age", "<=", 7, "days", _restore_age, is_about_now=True),
    Row("restores.duration", "<=", 30, "min", lambda _month, _now: story.RESTORE_MIN, is_about_now=True),
    Row("databases.availability", ">=", 99.9, "%", _database_uptime),
    Row("databases.replication_lag", "<=", 1, "s", _replication_lag),
    Row("databases.recovery_point", "<=", 10, "min", _archive_wait, is_about_now=True),
    Row("delivery.deployments", ">=", 14, "", _deployments),
    Row("delivery.deployments@shop", ">=", 7, "", partial(_deployments, applications=SHOP)),
    Row("delivery.lead_time", "<=", 30, "min", _lead_time),
    Row("delivery.failure_rate", "<=", 10, "%", _failure_rate),
    Row("delivery.recovery_time", "<=", 30, "min", _recovery_time),
    Row("crowdsec.detections", ">=", 1200, "", _attacks),
    Row("crowdsec.blocked_requests", ">=", 1200, "", _attacks),
    Row("crowdsec.dropped_packets", ">=", 1200, "", _attacks),
    Row("crowdsec.appsec_blocks", ">=", 1200, "", _attacks),
    Row("crowdsec.matches", ">=", 1200, "", _attacks),
    Row("crowdsec.blocking_days", ">=", 7, "", _blocking_days),
    Row("crowdsec.decisions", ">=", 10, "", _bans, is_about_now=True),
    Row("network_policies.refused", ">=", 1200, "", _refused_packets),
    Row("mesh.encrypted", ">=", 2400, "", _encrypted_connections),
    Row("mesh.mutual_tls", ">=", 99, "%", _mutual_tls, window_min=DAY),
)

GROUPS = (
    *("probes.", "api.", "cluster.uptime", "traffic."),
    *("backups.", "restores.", "storage.backed_up", "storage.off_cluster", "databases."),
    *("delivery.", "upgrades.", "crowdsec.", "mesh.", "network_policies."),
)
"""How the ids of uptime, traffic, backups, databases, delivery and security begin."""

_LONG_BUDGET = "It's only an upper bound until its window is full. The table has the same budget for 30 days."
_OBJECTS_NOW = "It counts the objects that exist now, and says nothing about a period."
_UPGRADES = "It counts changes of version between builds, and the month has none."
EXEMPT = {
    "probes.error_budget.90d": _LONG_BUDGET,
    "probes.error_budget.365d": _LONG_BUDGET,
    "api.error_budget.90d": _LONG_BUDGET,
    "api.error_budget.365d": _LONG_BUDGET,
    "cluster.uptime": "It's the time since the oldest node booted, not a share of a period.",
    "network_policies.total": _OBJECTS_NOW,
    "network_policies.namespaces": _OBJECTS_NOW,
    "mesh.pod_share": _OBJECTS_NOW,
    "upgrades.total": _UPGRADES,
    "upgrades.with_outage": _UPGRADES,
}
