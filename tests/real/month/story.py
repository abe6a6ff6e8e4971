"""What happened in a cluster with a shop and a blog. Times are minutes since monitoring began, at midnight UTC."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import cached_property

HOUR = 60
DAY = 24 * HOUR
WEEK = 7 * DAY
START = datetime(2025, 5, 1, tzinfo=UTC)
END = 41 * DAY
NEVER = range(0)
APPLICATIONS = ("shop", "blog")


def at(day: int, hour: int = 0, minute: int = 0) -> int:
    return day * DAY + hour * HOUR + minute


def since(minute: int) -> range:
    return range(minute, END)


def to_time(minute: int) -> datetime:
    return START + timedelta(minutes=minute)


def intersect(*periods: range) -> range:
    return range(max(period.start for period in periods), min(period.stop for period in periods))


def overlap(*periods: range) -> int:
    """Return how many minutes all periods have in common."""
    return len(intersect(*periods))


BLOG_DOWN = range(at(19, 10), at(19, 10, 10))
"""Even the good month has one failed deployment, or there would be no recovery time."""
REQUESTS_PER_MINUTE = 10
"""For each application."""
ANSWER_S = 0.2
ERROR_S = 0.001
PATIENCE_S = 30
"""After this time, a client gives up."""
BACKUP_MIN = 10
RESTORE_MIN = 15
LEAD_MIN = 20
ARCHIVE_TIMEOUT_MIN = 5
USUAL_LAG_S = 0.5
HIGH_LAG_S = 300
BANS = 40


@dataclass(frozen=True)
class Backup:
    """A run that one of Velero's schedules was due to make."""

    schedule: str
    start: int
    kept_min: int
    phase: str
    """Empty if it never began."""

    @property
    def end(self) -> int:
        """When it ends, unless it hangs."""
        return self.start + BACKUP_MIN


@dataclass(frozen=True)
class Schedule:
    """A schedule of Velero."""

    name: str
    cron: str
    starts: range
    kept_min: int
    always_fails: bool = False


NIGHTLY = Schedule("nightly", "0 2 * * *", range(at(0, 2), END, DAY), 30 * DAY)


@dataclass(frozen=True)
class Month:
    """The good month, unless a field says when something went wrong."""

    shop_down: range = NEVER
    """It has no ready pod, so Traefik answers 503."""
    shop_hangs: range = NEVER
    route_broken: range = NEVER
    """The shop's Middleware is gone, so Traefik drops its router and answers 404."""
    shop_renamed: range = NEVER
    """Its Service and its route have another name, with the same host."""
    shop_deleted: range = NEVER
    """With its route, probe, volume, database and Argo CD Application."""
    used_at_home: range = NEVER
    """The shop gets many fast requests through its private route."""
    api_down: range = NEVER
    shop_created: int = 0
    """Its namespace is older."""
    shop_unprobed: bool = False
    shop_errors: range = NEVER
    """Its pod is ready, and answers 500."""
    shop_asleep: range = NEVER
    """It's scaled to zero, and nobody asks for it."""
    shop_has_old_version: bool = False
    """Its Service also selects a Deployment that's scaled to zero."""
    shop_behind_login: bool = False
    """Its probe only sees the login page."""
    provider_down: range = NEVER
    """No request arrives, and the probes fail."""
    power_cuts: tuple[range, ...] = ()
    late_node_min: int = 0
    """So long after the others, the node with Prometheus is started."""

    database_down: range = NEVER
    """PostgreSQL doesn't answer in either of the shop's instances, but their exporters do."""
    database_unreachable: range = NEVER
    """Its pods crash, so their scrapes fail."""
    replica_lags: range = NEVER
    replica_cut_off: range = NEVER
    archiving_fails: range = NEVER

    schedules: tuple[Schedule, ...] = (NIGHTLY,)
    backups_fail: range = NEVER
    backups_hang: range = NEVER
    velero_stopped: range = NEVER
    restores_fail: range = NEVER
    backups_pruned: range = NEVER
    """Velero only keeps the backups of six days, and their restores."""

    more_deployments: range = NEVER
    """The shop is also deployed at these times."""
    syncs_fail: range = NEVER
    argocd_keeps: int = 10
    argocd_pruned: range = NEVER
    """Argo CD only keeps two deployments of each application."""

    crowdsec_blind: range = NEVER
    """It runs, but detects and blocks nothing."""
    crowdsec_down: range = NEVER
    policies_off: range = NEVER
    plain_text: range = NEVER
    """Half of the connections in the mesh lack mutual TLS."""

    prometheus_down: range = NEVER
    prometheus_restarts: tuple[range, ...] = ()
    prober_down: range = NEVER
    retention_min: int = END

    def lifetime(self, application: str) -> range:
        """Return when an application exists."""
        if application != "shop":
            return range(END)
        return range(self.shop_created, self.shop_deleted.start if self.shop_deleted else END)

    @cached_property
    def _unscraped_minutes(self) -> frozenset[int]:
        cuts = (range(cut.start, cut.stop + self.late_node_min) for cut in self.power_cuts)
        return frozenset(self.prometheus_down).union(*self.prometheus_restarts, *cuts)

    @cached_property
    def _cut_off_minutes(self) -> frozenset[int]:
        return frozenset(self.provider_down).union(*self.power_cuts)

    def is_scraped(self, minute: int) -> bool:
        """Return whether Prometheus runs."""
        return minute not in self._unscraped_minutes

    def find_boot(self, minute: int) -> int:
        """Return when the first nodes last booted."""
        return max((cut.stop for cut in self.power_cuts if cut.stop <= minute), default=-WEEK)

    def is_cut_off(self, minute: int) -> bool:
        """Return whether no request reaches the gateway."""
        return minute in self._cut_off_minutes

    def list_applications(self, now: int) -> list[str]:
        """Return the applications that exist at some time."""
        return [application for application in APPLICATIONS if now in self.lifetime(application)]

    def list_outages(self, application: str) -> list[range]:
        """Return when visitors got no answer from an application. The periods don't overlap."""
        own = (self.shop_down, self.shop_hangs, self.route_broken, self.shop_errors)
        periods = (self.provider_down, *self.power_cuts, *([BLOG_DOWN] if application == "blog" else own))
        return [period for period in periods if period]

    def is_database_down(self, application: str, minute: int) -> bool:
        """Return whether an application's database has no working instance."""
        return application == "shop" and (minute in self.database_down or minute in self.database_unreachable)

    def list_backups(self, now: int) -> list[Backup]:
        """Return the runs that should have ended by now, whether or not Velero still has them."""
        backups = []
        for schedule in self.schedules:
            for start in schedule.starts:
                phase = self._find_phase(schedule, start)
                backups.append(Backup(schedule.name, start, schedule.kept_min, phase))
        return [backup for backup in backups if backup.end <= now]

    def _find_phase(self, schedule: Schedule, start: int) -> str:
        if start in self.velero_stopped:
            return ""
        if start in self.backups_hang:  # a schedule waits for its last backup
            is_first = start - schedule.starts.step not in self.backups_hang
            return "InProgress" if is_first else ""
        if schedule.always_fails or start in self.backups_fail:
            return "Failed"
        return "Completed"

    def is_kept(self, start: int, kept_min: int, now: int) -> bool:
        """Return whether Velero still has what it made at some time."""
        if now in self.backups_pruned:
            kept_min = min(kept_min, 6 * DAY)
        return now < start + kept_min

    def list_restores(self, now: int) -> dict[int, str]:
        """Return the phase of each weekly restore by its start."""
        starts = [start for start in range(at(6, 4), now - RESTORE_MIN, WEEK) if start not in self.velero_stopped]
        return {start: "Failed" if start in self.restores_fail else "Completed" for start in starts}

    def list_releases(self, application: str, now: int) -> list[int]:
        """Return when a commit was due to be deployed: every four days, and the shop's right before its bad day."""
        if application == "shop":
            times = {*range(at(3, 13), END, 4 * DAY), *self.more_deployments}
        else:
            times = set(range(at(3, 10), END, 4 * DAY))
        return sorted(time for time in times if time <= now and time in self.lifetime(application))

    def list_deployments(self, application: str, now: int) -> list[int]:
        """Return when an application was deployed, whether or not Argo CD still knows."""
        return [time for time in self.list_releases(application, now) if time not in self.syncs_fail]


GOOD = Month()
