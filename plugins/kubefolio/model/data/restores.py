"""The last restores, from the cluster and from the history: Velero deletes a restore with its backup."""

from datetime import datetime
from typing import NamedTuple

from kubefolio.facts.factset import FactSet
from kubefolio.facts.past.backup_history import (
    RESTORE_FAILED_AT,
    read_last_restore,
    read_time,
    record_backups,
    record_latest,
)
from kubefolio.facts.past.history import Values
from kubefolio.model.data.backups import find_backups

_WHOLE_AT = "restored_volumes_at"


class Recalled(NamedTuple):
    """When restores last completed."""

    last: datetime | None
    last_whole: datetime | None
    """Of one that's known to have left out no data."""
    has_failed_since: bool


def record_restores(facts: FactSet, recorded: Values | None) -> Values:
    """Return what `record_backups` does, and when a restore last brought back volumes."""
    record = record_backups(facts, recorded)
    for restores in find_backups(facts).restores:
        record_latest(record, _WHOLE_AT, restores.last_whole)
    return record


def recall_restores(facts: FactSet, recorded: Values | None) -> Recalled:
    """Return what both the protection and the measures say about restores."""
    record = record_restores(facts, recorded)
    last = read_last_restore(record)
    if last is None:
        return Recalled(None, None, has_failed_since=False)
    failed_at = read_time(record, RESTORE_FAILED_AT) or last.ended_at
    return Recalled(last.ended_at, read_time(record, _WHOLE_AT), failed_at > last.ended_at)
