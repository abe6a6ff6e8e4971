"""The times between the backups of a volume, as far as its tools list them."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime, timedelta
from itertools import pairwise
from typing import NamedTuple

from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.storage import VolumeClaim
from kubefolio.integrations import INTEGRATIONS
from kubefolio.integrations.shared.evidence import BackupCopy, ClaimKey
from kubefolio.model.data.backups import find_backups
from kubefolio.model.verdict import Shown
from kubefolio.support.frozen import frozen


class BackupGap(NamedTuple):
    """A time without a backup. A backup that's no longer listed may have interrupted it."""

    ended_at: datetime
    least: timedelta
    most: timedelta


@frozen
class BackupTimeline:
    """The known backups of a volume."""

    times: tuple[datetime, ...]
    """Oldest first; empty without a backup."""
    saved_until: datetime
    """Its last backup or archived change; without any, its creation."""
    known_since: datetime
    complete_since: datetime
    """No backup since then is missing from `times`."""
    created_at: datetime | None = None
    is_continuous: bool = False
    """Whether a database has archived its WAL since the last of `times`."""
    partial_times: tuple[datetime, ...] = ()
    """When a run that partly failed did copy it."""

    def list_gaps(self, after: datetime, saved_then: datetime) -> Iterator[BackupGap]:
        """Yield the gaps that ended after a moment at which everything until `saved_then` had a backup."""
        for start, end in pairwise((self.created_at or saved_then, *self.times)):
            if end > after:
                least = end - max(start, saved_then, self.complete_since)
                yield BackupGap(end, max(least, timedelta()), end - max(start, saved_then))


@once
def _index_copies(facts: FactSet) -> dict[ClaimKey, list[BackupCopy]]:
    copies = defaultdict(list)
    for integration in INTEGRATIONS:
        for copy in (integration.list_all_backups or integration.list_backups)(facts):
            if isinstance(copy, BackupCopy) and copy.destination != "snapshot":
                copies[copy.claim].append(copy)
    return copies


def find_timeline(facts: FactSet, claim: VolumeClaim) -> BackupTimeline | None:
    """Return the backups of a PVC; None if it may have some that can't be seen."""
    backups = find_backups(facts)
    latest = backups.copies_of(claim)
    created_at = claim.created_at
    if not latest:
        is_known = isinstance(backups.judge(claim), Shown)
        return BackupTimeline((), created_at, created_at, created_at) if is_known and created_at else None

    copies = _index_copies(facts).get((claim.namespace, claim.name), [])
    times = sorted({copy.last for copy in (*copies, *latest)})
    saved_until = max(copy.replays_until or copy.last for copy in latest)
    partial_times = tuple(copy.last for copy in copies if copy.had_errors)
    if archived := [copy.replays_since for copy in latest if copy.replays_since]:
        start = min(archived)
        earlier = [time for time in times if time < start]
        known_since = min(times[0], start)
        return BackupTimeline(
            (*earlier, start),
            saved_until,
            known_since,
            saved_until,
            created_at,
            is_continuous=True,
            partial_times=partial_times,
        )

    listed_since = [copy.listed_since for copy in copies if copy.listed_since]
    complete_since = max((copy.listed_since or copy.last for copy in copies), default=times[-1])
    known_since = max(listed_since, default=times[0])
    return BackupTimeline(
        tuple(times), saved_until, known_since, complete_since, created_at, partial_times=partial_times
    )
