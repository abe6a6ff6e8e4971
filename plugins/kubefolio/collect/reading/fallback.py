"""Use a snapshot's readings where live ones failed."""

from __future__ import annotations

import shlex
from contextlib import suppress
from pathlib import Path
from typing import Any

import msgspec

from kubefolio.collect.reading.collected import open_newest
from kubefolio.collect.reading.losses import is_other_cluster
from kubefolio.collect.reading.named_kinds import complete_named
from kubefolio.collect.reading.snapshots import Snapshot, open_snapshot
from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.factset import FactSet, readings
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import QueryResult
from kubefolio.facts.problems import describe_failed_query, is_failure, sum_up_by_cause
from kubefolio.facts.traffic import TRAFFIC
from kubefolio.privacy.aliases import AliasSettings
from kubefolio.sources.gitops.files import git
from kubefolio.sources.prometheus.traffic import lacks_routes
from kubefolio.support.errors import SettingsError, SnapshotError, SourceError
from kubefolio.support.problems import Problem, ReportProblems, Severity


def open_untracked(path: Path, aliases: AliasSettings, *, or_collected: bool = True) -> Snapshot:
    """Open a snapshot, and refuse a private one that Git tracks, since a push would publish it.

    With `or_collected`, the snapshot on the collector's branch is used if it's newer.

    Raises:
        SnapshotError: it can't be read.
        SettingsError: it has private data and Git tracks it.
    """
    snapshot = open_newest(path, aliases) if or_collected else open_snapshot(path, aliases)
    if snapshot.facts.edition == "private" and not snapshot.facts.example:
        refuse_tracked(path)
    return snapshot


def refuse_tracked(path: Path) -> None:
    """Raise an error if Git tracks a file with private data."""
    with suppress(SourceError):  # Git doesn't know the file, or there's no repository
        git.run(path.absolute().parent, ["ls-files", "--error-unmatch", "--", path.name], timeout_s=10)
        text = "has private data, but Git tracks it. Take it out"
        command = f"git rm --cached {shlex.quote(path.name)}"
        raise SettingsError(f"{path}: {text}: {command}\nIf you pushed it, its history has them too.")


def open_fallback(path: Path, live: FactSet, aliases: AliasSettings) -> Snapshot | None:
    """Return the snapshot that can stand in for failed live readings; None if nothing failed, or there's no file.

    The demo's snapshot or another cluster's raises SnapshotError, since the site would show it as this cluster's data.
    """
    values = [reading.value for _, reading in readings(live)]
    values += [result.series for result in seen(live.queries)]
    values += [kind.counts.value for kind in live.named_kinds]
    if not path.exists() or not any(map(is_failure, values)):
        return None
    recorded = open_untracked(path, aliases)
    if recorded.facts.example:
        raise SnapshotError(f"{path}: is the demo's snapshot. Save your own: kubefolio snapshot")
    if is_other_cluster(recorded.facts, live):
        raise SnapshotError(f"{path}: is from another cluster. Save it again: kubefolio snapshot --accept-loss")
    return recorded


def fall_back(live: FactSet, snapshot: FactSet, report: ReportProblems) -> FactSet:
    """Replace failed live readings by the snapshot's. Resources that are now forbidden or absent stay Missing."""
    skipped_traffic = lacks_routes(live)  # without all routes, Prometheus isn't asked for traffic
    answers = _fall_back_on_answers(live.queries, snapshot.queries, report, adds_traffic=skipped_traffic)
    named_kinds = complete_named(live, snapshot, _replace_failed)
    replacements: dict[str, Any] = {"queries": answers, "named_kinds": named_kinds}
    for name, reading in readings(live):
        if is_failure(reading.value):
            replacements[name] = _replace_failed(reading, getattr(snapshot, name))

    # The snapshot's objects also need what was concluded from their real names, since aliases no longer tell that.
    groups = live.groups  # which objects are one application; None if that wasn't recorded
    if snapshot.groups is not None:
        groups = (*snapshot.groups, *(live.groups or ()))
    roles = live.roles  # which workloads are the DNS or a tunnel, for example
    if "deployments" in replacements:  # only then are the workloads the snapshot's
        roles = (*snapshot.roles, *live.roles)
    corrections = live.corrections or snapshot.corrections  # both come from the same option, so one is enough
    return msgspec.structs.replace(live, groups=groups, roles=roles, corrections=corrections, **replacements)


def _replace_failed(live: Reading[Any], recorded: Reading[Any]) -> Reading[Any]:
    """Return the snapshot's reading if the live one failed and the snapshot has one, and else the live one."""
    return (stand_in(recorded, live.value) or live) if is_failure(live.value) else live


def stand_in(recorded: Reading[Any], missing: Missing) -> Reading[Any] | None:
    """Return a saved reading to show in place of a live one that's `missing`; None if it has no value either.

    Its origin is marked with that failure, so that pages can say that the data is old, and why.
    """
    if isinstance(recorded.value, Missing) and recorded.value.cause != "absent":  # not installed is an answer
        return None
    origin = msgspec.structs.replace(recorded.origin, from_snapshot=True, failure=missing)
    return Reading(recorded.value, origin)


def _fall_back_on_answers(
    live: Reading[QueryResult], recorded: Reading[QueryResult], report: ReportProblems, *, adds_traffic: bool
) -> Reading[QueryResult]:
    """Return the live query results, with the snapshot's result for each query that failed.

    `adds_traffic` also takes the snapshot's traffic. Prometheus isn't asked for that while routes can't be read.
    """
    known = {result.id: result for result in seen(recorded) if not isinstance(result.series, Missing)}
    answers = []
    failures = []
    for result in seen(live):
        has_own_uptime = result.uptime and result.uptime.spans  # a failed query can still have the recorded days
        if is_failure(result.series) and result.id in known and not has_own_uptime:
            failures.append(describe_failed_query(result.id, result.series.missing))
            answers.append(msgspec.structs.replace(known[result.id], from_snapshot=True, detail=result.detail))
        else:
            answers.append(result)
    for failure in sum_up_by_cause(failures):
        report([Problem(Severity.ADVICE, failure)])
    if adds_traffic and TRAFFIC in known:
        answers.append(msgspec.structs.replace(known[TRAFFIC], from_snapshot=True))
    return Reading(live.value if isinstance(live.value, Missing) else tuple(answers), live.origin)
