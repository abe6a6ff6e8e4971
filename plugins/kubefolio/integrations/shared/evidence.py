"""What integrations tell the model, in terms that are the same for every tool."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from fnmatch import fnmatchcase
from typing import Self

import msgspec

from kubefolio.core.frozen import frozen
from kubefolio.facts.backups import Destination, Store
from kubefolio.facts.base import Missing, Namespaced, Untrusted
from kubefolio.facts.selector import Requirement, Selector
from kubefolio.integrations.shared.common import SelectorWire, selector
from kubefolio.integrations.shared.cron import STANDARD, Dialect

ClaimKey = tuple[str, str]
"""Namespace and name of a volume claim."""


@dataclass(frozen=True, order=True)
class Reference:
    """An object that shows something."""

    kind: str
    namespace: str
    name: str

    @classmethod
    def to(cls, kind: str, fact: Namespaced) -> Self:
        """Return the reference to the object that a fact was read from."""
        return cls(kind, fact.namespace, fact.name)


@frozen
class BackupCopy:
    """A completed backup of a volume; a schedule alone doesn't count."""

    by: str
    """The tool, with its schedule if that has a name: `Velero nightly`."""
    last: datetime
    tool: str = ""
    claim: ClaimKey = ("", "")
    evidence: tuple[Reference, ...] = ()
    destination: Destination = "unknown"
    is_by_name: bool = True
    """Whether only the claim's name ties it to the volume: an earlier claim may have had that name."""
    replays_until: datetime | None = None
    """How far a database's archived log takes a restore beyond `last`."""
    replays_since: datetime | None = None
    """Since when that log has been archived without a failure; None while archiving fails."""
    listed_since: datetime | None = None
    """Since when its schedule's backups are all still listed; None if the tool doesn't say."""
    name: str = ""
    """What a restore calls it; empty if the tool doesn't say."""
    store: Store | None = None
    is_snapshot: bool = False
    """Whether the volume's storage has the data, so that `store` has at most a record of it."""
    crons: tuple[str, ...] | None = None
    """The schedules that should make the next one; None if they aren't known."""
    is_unreachable: bool = False
    """Whether the tool can't reach `store` now."""
    had_errors: bool = False
    """Whether its run saved this volume, but failed at something else."""
    recoverable_since: datetime | None = None
    """The earliest time to which a database can be restored."""
    dialect: Dialect = STANDARD
    """Of `crons`."""
    jitter: timedelta = timedelta()
    """How much later than `crons` say a run may start."""
    is_paused: bool = False
    """Whether it has schedules, and none of them runs."""
    is_rejected: bool = False
    """Whether the tool refuses to run its schedule."""


@frozen
class LastStart:
    """The last time that a schedule started a backup, however that ended."""

    by: str
    at: datetime
    cron: str
    covers: Callable[[str], bool]
    """Tells whether it's meant to back up a namespace."""


@frozen
class BackupRun:
    """An attempt to back up some namespaces, which has ended."""

    tool: str
    ended_at: datetime
    is_complete: bool
    is_partial: bool
    """Whether it failed, but saved something."""
    errors: int
    covers: Callable[[str], bool]
    """Tells whether it was meant to back up a namespace."""
    claim: ClaimKey | None = None
    """Set if it was for one claim only."""
    is_archiving: bool = False
    """Whether it's a database's continuous archiving, which has been failing since `ended_at`."""
    by: str = ""
    """Its schedule as in `BackupCopy.by`, unless another has replaced that."""
    failed_claims: frozenset[ClaimKey] = frozenset()
    """The claims that it tried to save, and couldn't."""
    failed_uploads: int = 0
    """How many volumes it couldn't save, also those without a claim."""
    failing_since: datetime | None = None
    """When the first of the failures in a row ended; None if that isn't known."""

    @classmethod
    def failed(cls, tool: str, time: datetime, claim: ClaimKey) -> Self:
        """Return the last run for one claim, which failed."""
        return cls(tool, time, is_complete=False, is_partial=False, errors=0, covers=lambda _: False, claim=claim)


@frozen
class Restores:
    """What a tool has recorded about restoring its backups."""

    tool: str
    has_backups: bool | Missing
    """Whether there's anything to restore."""
    last: datetime | None
    """When the last successful restore ended."""
    missing: Missing | None
    """Why its restores weren't read."""
    by_namespace: Mapping[str, datetime] = field(default_factory=dict)
    """When each namespace was last restored with its volumes."""
    last_whole: datetime | None = None
    """When the last restore ended that's known to have left out no data."""


@frozen
class BackupDoubt:
    """Why some claims may have a backup that can't be seen."""

    reason: Missing
    namespace: str = ""
    """Empty for all."""
    claim: str = ""
    """Empty for all of the namespace."""
    copy: BackupCopy | None = None
    """The last known copy, which no verdict may count."""


def is_included(namespace: str, included: Sequence[str], excluded: Sequence[str]) -> bool:
    """Return whether a backup's patterns cover a namespace. Without any, all are included."""
    if any(fnmatchcase(namespace, pattern) for pattern in excluded):
        return False
    return not included or any(fnmatchcase(namespace, pattern) for pattern in included)


@frozen
class Redundancy:
    """How a storage system protects a volume from the loss of a disk."""

    tool: str
    volume: str
    """Empty for volumes that couldn't be listed."""
    is_replicated: bool
    is_whole: bool | Missing
    """Whether it's replicated, and has all its replicas now."""


@frozen
class StorageSystem:
    """The state of a storage cluster."""

    name: str
    health: str
    """In the tool's own terms."""
    capacity_bytes: int
    used_bytes: int


@frozen
class NodeDisks:
    """The space that a storage system has on a node."""

    node: str
    capacity_bytes: int
    available_bytes: int
    scheduled_bytes: int
    """Promised to volumes, written or not."""


@frozen
class Manifest:
    """An object in Git. The values of a chart have no group, and the chart's name as their kind."""

    group: str
    kind: Untrusted
    namespace: Untrusted
    name: Untrusted
    spec: object
    labels: Mapping[str, str] = field(default_factory=dict)
    annotations: Mapping[str, str] = field(default_factory=dict)
    volume: str = ""
    """A pod is seen once for each claim, which it mounts under this name. Empty if a chart chooses the name."""

    def is_a(self, group: str, kind: str) -> bool:
        """Return whether it's of this kind."""
        return self.group == group and self.kind == kind

    def get(self, path: str) -> object:
        """Return the value at a dotted path of its spec, or None."""
        value = self.spec
        for key in path.split("."):
            value = value.get(key) if isinstance(value, dict) else None
        return value

    def parts(self, path: str) -> list[Self]:
        """Return each mapping at a path, which has a list or a single one, as the spec of a manifest like this."""
        value = self.get(path)
        items = value if isinstance(value, list) else [value]
        return [replace(self, spec=item) for item in items if isinstance(item, dict)]

    def selectors(self, path: str) -> tuple[Selector, ...]:
        """Return the label selectors at a path. An invalid one selects nothing."""
        try:
            return tuple(selector(msgspec.convert(part.spec, SelectorWire)) for part in self.parts(path))
        except msgspec.ValidationError:
            return (Selector(expressions=(Requirement(Untrusted(""), Untrusted("In"), ()),)),)

    def text(self, path: str) -> Untrusted:
        """Return the string at a path; empty for anything else."""
        value = self.get(path)
        return Untrusted(value if isinstance(value, str) else "")

    def texts(self, path: str) -> tuple[Untrusted, ...]:
        """Return the strings in the list at a path."""
        items = self.get(path)
        if not isinstance(items, list):
            return ()
        return tuple(Untrusted(item) for item in items if isinstance(item, str))
