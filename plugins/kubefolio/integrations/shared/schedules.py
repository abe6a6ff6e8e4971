"""What a tool says about the things that it runs on a schedule."""

from datetime import datetime

from kubefolio.core.frozen import frozen
from kubefolio.facts.backups import Store
from kubefolio.facts.details import Retention
from kubefolio.integrations.shared.decode import Text
from kubefolio.integrations.shared.evidence import Manifest, Reference


@frozen
class Schedule:
    """A CronJob, or a schedule of a backup tool."""

    source: Reference
    cron: str
    task: str = ""
    """The tool with what it does, as in `Longhorn snapshot`; empty for a CronJob."""
    has_seconds: bool = False
    """Whether the first field of `cron` is for seconds."""
    time_zone: str | None = ""
    """Empty for that of its controller; None if it wasn't recorded."""
    is_paused: bool = False
    is_rejected: bool = False
    retention: Retention = ()
    last_success: datetime | None = None
    subjects: tuple[Reference, ...] = ()
    """The namespaces, claims or databases that it's for."""
    store: Store | None = None
    last_partial_run: datetime | None = None
    """When its last run ended that had errors, but can be restored from."""


def keep_for(age: str | None) -> Retention:
    """Return the retention for a duration. Zero leaves it to the tool's default, which isn't known."""
    return (("age", Text(age)),) if age and age.strip("0hms") else ()


def read_counts(manifest: Manifest, path: str, last: str, yearly: str) -> Retention:
    """Return the retention in keys such as `keepDaily`. Tools differ in their keys for `last` and `yearly`."""
    keys = {
        "last": last,
        "hourly": "keepHourly",
        "daily": "keepDaily",
        "weekly": "keepWeekly",
        "monthly": "keepMonthly",
        "yearly": yearly,
    }
    counts = {rule: manifest.get(f"{path}.{key}") for rule, key in keys.items()}
    return tuple((rule, Text(str(count))) for rule, count in counts.items() if count and str(count).isdigit())
