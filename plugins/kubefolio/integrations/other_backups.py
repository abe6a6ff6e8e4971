"""Backup software whose work isn't read. Where it runs, "no backup" can't be said."""

import re
from collections.abc import Iterable, Iterator
from functools import lru_cache

from kubefolio.facts.backups import DeclaredBackup
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.image import is_image_of, list_origins
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Workload
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.evidence import BackupDoubt, Manifest
from kubefolio.support.language import Message, mark

CLUSTER_WIDE = {
    "CloudCasa": "catalogicsoftware|amds-kagent",
    "Databasus": "databasus|postgresus",
    "Kasten K10": "kasten",
    "Kanister": "kanister",
    "Portabase": "portabase",
    "Portworx Backup": "px-backup|stork",
    "Stash": "kubestash|stashed-|appscode-stash",
    "Trilio": "trilio",
    "ZnapZend": "znapzend",
}
"""Software that backs up other namespaces, with a pattern for the origins of its images."""
FILE_TOOLS = {
    "Backrest": r"\bbackrest",
    "BorgBackup": "borgmatic|borgbackup",
    "Duplicati": "duplicati",
    "Kopia": r"kopia\b",
    "Rclone": "(?<!csi-)rclone$",
    "restic": r"restic(profile)?\b(?!-rest-server)",
}
"""Software that backs up what it mounts: claims of its namespace, or anything through a hostPath."""
DATABASE_TOOLS = {
    "Litestream": "litestream",
    "pgBackRest": "pgbackrest",
    "postgres-backup": "postgres-backup|pg-?backup",
    "WAL-G": "wal-g|spilo",
    "db-backup": "db-backup|mysql-backup|xtrabackup|percona-backup",
}
_IMAGES = {tool: re.compile(pattern) for tool, pattern in (CLUSTER_WIDE | FILE_TOOLS | DATABASE_TOOLS).items()}
_API_GROUPS = {
    "config.kio.kasten.io": "Kasten K10",
    "cr.kanister.io": "Kanister",
    "stash.appscode.com": "Stash",
    "core.kubestash.com": "Stash",
    "triliovault.trilio.io": "Trilio",
}
"""Software whose images have common names, such as `executor`, which a mirror makes unrecognisable."""
JOB = "CronJob"
"""Stands for the owner's own script."""
JOB_NAME = re.compile("back-?up|dump")
_CHART_BACKUPS = ("backup", "postgresql.backup", "mariadb.backup", "mongodb.backup")
_SCHEDULES = ("schedule", "cron", "cronjob", "schedules")
FIELDS = ("deployments", "stateful_sets", "daemon_sets", "cron_jobs")


def recognise(name: str, images: Iterable[str], *, is_scheduled: bool) -> str:
    """Return the backup software that a workload runs; empty if there's none."""
    for image in images:
        if is_image_of(image, "longhornio/longhorn-manager"):  # it runs Longhorn's recurring jobs, whose work is read
            return ""
        if tool := _recognise_image(image):
            return tool
    return JOB if is_scheduled and JOB_NAME.search(name) else ""


@lru_cache(maxsize=4096)
def _recognise_image(image: str) -> str:
    for tool, pattern in _IMAGES.items():
        if any(map(pattern.search, list_origins(image))):
            return tool
    return ""


def _find_tool(workload: Workload) -> str:
    if not isinstance(workload.backup_tool, Missing):
        return workload.backup_tool
    images = [container.image for container in workload.containers]
    return recognise(workload.name, images, is_scheduled=workload.kind == "CronJob")


def _reads_node(job: Workload) -> bool:
    """Return whether a script mounts a node's folders."""
    return not isinstance(job.host_access, Missing) and "hostPath" in job.host_access


def list_backups(facts: FactSet) -> Iterator[BackupDoubt]:
    """Yield a doubt about the volumes that each such workload could back up."""
    for workload in seen(*(getattr(facts, field) for field in FIELDS)):
        tool = _find_tool(workload)
        if not tool:
            continue
        if tool == JOB:
            reason = Missing("a CronJob seems to make backups, and doesn't say of what", "undecidable")
        else:
            reason = Missing(Message("{tool} runs, and its backups aren't read", tool=tool), "undecidable")
        mounts_host = isinstance(workload.nfs_mounts, Missing) or _reads_node(workload)  # its volumes may be unread
        reaches_all = (
            tool in CLUSTER_WIDE or (tool in FILE_TOOLS and mounts_host) or (tool == JOB and _reads_node(workload))
        )
        yield BackupDoubt(reason, "" if reaches_all else workload.namespace)
    for definition in seen(facts.custom_resource_definitions):
        if installed := _API_GROUPS.get(definition.name.partition(".")[2]):
            message = Message("{tool} is installed, and its backups aren't read", tool=installed)
            yield BackupDoubt(Missing(message, "undecidable"))


def declare_backups(manifest: Manifest) -> Iterator[DeclaredBackup]:
    """Yield the scheduled backup that a database's operator or a chart makes."""
    if tool := _name_scheduler(manifest):
        yield DeclaredBackup(tool, manifest.kind, manifest.name, is_limited=True)


def _name_scheduler(manifest: Manifest) -> str:
    match manifest.group, manifest.kind:
        case "k8s.mariadb.com", "Backup" | "PhysicalBackup":
            is_on = manifest.get("schedule.cron") and manifest.get("schedule.suspend") is not True
            tool = "MariaDB operator"
        case ("psmdb.percona.com" | "pxc.percona.com", _) | ("", "psmdb-db" | "pxc-db"):
            tasks = (*manifest.parts("backup.tasks"), *manifest.parts("backup.schedule"))
            is_on = manifest.get("backup.enabled") is not False and any(map(_is_scheduled, tasks))
            tool = "Percona operator"
        case "postgres-operator.crunchydata.com" | "pgv2.percona.com", _:
            is_on = any(map(_is_scheduled, manifest.parts("backups.pgbackrest.repos")))
            tool = "pgBackRest"
        case "acid.zalan.do", "postgresql":
            is_on = manifest.get("enableLogicalBackup") is True
            tool = "pg_dumpall"
        case "", chart if not JOB_NAME.search(chart):  # such a chart saves the data of others
            is_on = manifest.get("mcbackup.enabled") is True or any(_is_on(manifest, path) for path in _CHART_BACKUPS)
            tool = "Helm chart"
        case _:
            return ""
    return tool if is_on else ""


def _is_on(values: Manifest, path: str) -> bool:
    is_part_off = values.get(f"{path.partition('.')[0]}.enabled") is False
    return not is_part_off and values.get(f"{path}.enabled") is True and any(map(_is_scheduled, values.parts(path)))


def _is_scheduled(task: Manifest) -> bool:
    return task.get("enabled") is not False and any(map(task.get, _SCHEDULES))


INTEGRATION = Integration(
    name="Other backup software",
    understood=(
        "kubefolio notices tools such as Kasten, Stash, restic and Kopia, and CronJobs with `backup` or `dump` "
        'in their name. It can\'t see what they copy, so it says "not known" instead of "no backup".'
    ),
    backup_fields=dict.fromkeys(FIELDS, mark("Workloads")),
    list_backups=list_backups,
    declare_backups=declare_backups,
)
