"""Backup software whose work isn't read. Where it runs, "no backup" can't be said."""

import re
from collections.abc import Iterable, Iterator
from functools import lru_cache

from kubefolio.core.language import Message, mark
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.image import is_image_of, list_origins
from kubefolio.facts.merge import seen
from kubefolio.facts.workloads import Workload
from kubefolio.integrations.base import Integration
from kubefolio.integrations.evidence import BackupDoubt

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


INTEGRATION = Integration(
    name="Other backup software",
    understood=(
        "Only that it runs, which makes backups not known: Kasten, Stash, restic, Kopia and the like, and CronJobs "
        "with `backup` or `dump` in their name."
    ),
    backup_fields=dict.fromkeys(FIELDS, mark("Workloads")),
    list_backups=list_backups,
)
