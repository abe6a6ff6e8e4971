"""Complete a cluster's live facts from its last data, for the kinds that can't be read now."""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial
from pathlib import Path
from typing import Any

from msgspec.structs import replace

from kubefolio.collect.reading.fallback import stand_in
from kubefolio.collect.reading.losses import find_restriction, find_shortfall, is_other_cluster, lists_nothing
from kubefolio.collect.reading.named_kinds import complete_named
from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.factset import FactSet, readings
from kubefolio.facts.problems import is_failure
from kubefolio.facts.snapshot import read_snapshot
from kubefolio.support.errors import SnapshotError
from kubefolio.support.problems import Problem, ReportProblems, Severity


def complete_from(live: FactSet, files: Iterable[Path], report: ReportProblems, *, accepts_loss: bool) -> FactSet:
    """Return the live facts, completed from the first of the `files` that may be of the same cluster.

    Saved readings stand in for failed ones. They also stand in for kinds that the role may no longer list, or only
    in some namespaces, unless `accepts_loss` is set.
    """
    live_readings = [reading for _, reading in readings(live)]
    live_readings += [kind.counts for kind in live.named_kinds]
    if not any(map(find_shortfall, live_readings)):  # everything was read, so no file has to be opened
        return live
    for file in files:
        try:
            saved = read_snapshot(file)
        except SnapshotError:
            report([Problem(Severity.ADVICE, f"{file}: the last data can't be read, so it's replaced")])
            continue
        if not is_other_cluster(saved, live):  # a reinstalled cluster must not show its predecessor's objects
            return _complete(live, saved, accepts_loss=accepts_loss)
    return live


def _complete(live: FactSet, saved: FactSet, *, accepts_loss: bool) -> FactSet:
    """Return the live facts, with the saved reading of each kind that can't be read now.

    Only whole readings are replaced, since the answer to a single Prometheus query has no date that a page could show.
    """
    lockout = find_shortfall(live.deployments) if lists_nothing(live) else None
    choose = partial(_choose_reading, lockout=lockout, accepts_loss=accepts_loss)
    chosen = {name: choose(reading, getattr(saved, name)) for name, reading in readings(live)}
    return replace(live, named_kinds=complete_named(live, saved, choose), **chosen)


def _choose_reading(
    live: Reading[Any], saved: Reading[Any], *, lockout: Missing | None, accepts_loss: bool
) -> Reading[Any]:
    """Return the saved reading of a kind if the live one failed or has lost access, and else the live one.

    `lockout` says why the cluster lets us list nothing at all, and every Kubernetes kind then counts as unreadable.
    A reinstalled cluster refuses the old service account, but still says which kinds it lacks, such as Velero's.
    That answer would erase what was saved about the old cluster's backups.
    """
    shortfall = find_shortfall(live)
    if not shortfall and live.origin.source == "kubernetes":
        shortfall = lockout
    if not shortfall:
        return live
    # The role was narrowed. The owner can accept that, but not a failure, which may be over with the next build.
    has_lost_access = not accepts_loss and _rank_coverage(live) < _rank_coverage(saved)
    if has_lost_access or is_failure(shortfall):
        return stand_in(saved, shortfall) or live  # the saved reading may have no value either
    return live


def _rank_coverage(reading: Reading[Any]) -> int:
    """Return how much of a kind was read: 0 for nothing, 1 for some namespaces, and 2 for the whole cluster."""
    if isinstance(reading.value, Missing):
        return 0
    return 1 if find_restriction(reading) else 2
