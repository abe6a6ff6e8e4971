"""Worse data never replaces better: what was readable last time must be readable now, or the owner accepts the loss."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from pathlib import Path
from typing import Any, NoReturn, TypeGuard

from kubefolio.collect.policy import Policy
from kubefolio.collect.recording.history import advise_rebuilt
from kubefolio.facts.base import UNREAD, Missing, Partial, Reading
from kubefolio.facts.factset import FactSet, cluster_of, fields_of, readings
from kubefolio.facts.fleet import Cluster, Fleet
from kubefolio.facts.merge import seen
from kubefolio.facts.problems import failed_sources, is_failure, list_problems, sum_up_problems
from kubefolio.facts.snapshot import Outline, decode_snapshot
from kubefolio.support.errors import SnapshotError, SourceError

NOTHING_LISTED = "kubernetes: the cluster answers, but nothing in it can be listed"
ACCEPT_LOSS = "KUBEFOLIO_ACCEPT_LOSS"
"""The variable that `mkdocs gh-deploy` takes for `--accept-loss`, since a plugin can't add a flag."""
_ADD_FLAG = "add --accept-loss"
_HAS_MORE = "has data that can't be read now, so it stays as it is"
_REASONS_SHOWN = 5
_SNAPSHOT_KEYS = (b'"schema"', b'"edition"', b'"namespaces"', b'"locator"')
"""What snapshots of every version have, damaged ones too."""


def is_unreadable(value: object) -> TypeGuard[Missing]:
    """Return whether a value is Missing because reading it failed or was forbidden.

    A kind that isn't installed doesn't count, since that's a valid answer.
    """
    return isinstance(value, Missing) and value.cause in ("failed", "forbidden")


def find_restriction(reading: Reading[Any]) -> Missing | None:
    """Return why a kind could only be listed in some namespaces; None if it wasn't restricted like that."""
    partial = reading.origin.partial
    return partial.reason if partial and partial.namespaces else None


def find_shortfall(reading: Reading[Any]) -> Missing | None:
    """Return why a kind couldn't be read, or only in some namespaces."""
    return reading.value if is_unreadable(reading.value) else find_restriction(reading)


def list_lacking(facts: FactSet, earlier: FactSet) -> list[tuple[str, Partial | None]]:
    """Return the kinds that had objects in `earlier`, and that `facts` didn't read, or only in a different part.

    Each comes with the part that was read, if any. While there's such a kind, the earlier facts may have private names
    that the new ones lack, so the scan still needs them.
    """
    lacking = []
    for name, reading in readings(facts):
        before = getattr(earlier, name)
        is_unread = isinstance(reading.value, Missing) and reading.value.cause in UNREAD
        is_narrowed = reading.origin.partial not in (None, before.origin.partial)
        if seen(before) and (is_unread or is_narrowed):
            lacking.append((name, reading.origin.partial))
    return lacking


def is_newer(facts: FactSet, other: FactSet) -> bool:
    """Return whether `facts` saw some kind of object later than `other` did, so they may have names that it lacks."""
    for kind, reading in readings(facts):
        ours = reading.origin.observed_at
        theirs = getattr(other, kind).origin.observed_at
        has_objects = reading.origin.source != "prometheus" and not isinstance(reading.value, Missing)
        if has_objects and ours and theirs and ours > theirs:
            return True
    return False


def supersedes(facts: FactSet, saved: FactSet) -> bool:
    """Return whether `facts` have all the kinds of `saved` and are as recent, so the scan can forget its names."""
    return not list_lacking(facts, saved) and not is_newer(saved, facts)


def list_readable_kinds(facts: FactSet) -> tuple[str, ...]:
    """Return the names of the kinds that have a value."""
    return tuple(name for name, value in _list_kinds(facts).items() if not isinstance(value, Missing))


def list_readable(facts: FactSet) -> tuple[str, ...]:
    """Return the names of the kinds, queries and named kinds that have a value."""
    return tuple(name for name, value in _list_values(facts).items() if not isinstance(value, Missing))


def list_losses(readable_before: Collection[str], facts: FactSet) -> list[Missing]:
    """Return why each kind or query that was readable before isn't now."""
    return [value for name, value in _list_values(facts).items() if name in readable_before and is_unreadable(value)]


def _list_kinds(facts: FactSet) -> dict[str, object]:
    """Return each kind's value under two keys, such as `pods` and `all pods`.

    The second is Missing if only some namespaces could be listed. So a narrowed role counts as a loss too.
    """
    values: dict[str, object] = {}
    for name, reading in readings(facts):
        values[name] = reading.value
        values[f"all {name}"] = find_restriction(reading) or reading.value
    return values


def _list_values(facts: FactSet) -> dict[str, object]:
    """Return all that can be lost, by a unique key: the value of each kind, Prometheus query and named kind."""
    values = _list_kinds(facts)
    for result in seen(facts.queries):
        values[f"query {result.id}"] = result.series
    for kind in facts.named_kinds:
        values[f"named {kind.name}"] = kind.counts.value
        values[f"all named {kind.name}"] = kind.counts.gap() or kind.counts.value
    return values


def lists_nothing(facts: FactSet) -> bool:
    """Return whether the cluster was asked, and gave no list at all. Its version doesn't count: anyone may read it."""
    lists = [getattr(facts, name).value for name in fields_of("kubernetes") if name != "version"]
    return any(map(is_unreadable, lists)) and all(isinstance(value, Missing) for value in lists)


def is_locked_out(facts: FactSet) -> bool:
    """Return whether the cluster answers, but gives no list."""
    return lists_nothing(facts) and "kubernetes" not in failed_sources(facts)


def has_own_workloads(facts: FactSet) -> bool:
    """Return whether a cluster got further than its installation, so that there may be something to restore."""
    return any(each.namespace != "kube-system" for each in (*seen(facts.deployments), *seen(facts.pods)))


def is_empty(facts: FactSet) -> bool:
    """Return whether a cluster is known to run nothing outside kube-system."""
    return not isinstance(facts.deployments.value, Missing) and not has_own_workloads(facts)


def refuse_worse_site(clusters: Fleet, policy: Policy) -> None:
    """Raise a SourceError if a site with these facts mustn't replace the one that's there, or be the first.

    That's so if the first site has no cluster to read, if an empty cluster has replaced the site's, or if data that the
    site had can't be read now. `--accept-loss` allows all three.
    """
    if policy.accepts_loss:
        return
    live = [cluster for cluster in clusters if cluster.is_live and cluster.facts.edition == "public"]
    if policy.is_first_page and live and all(lists_nothing(cluster.facts) for cluster in live):
        headline = "The first site waits for its cluster, because the scan needs its names"
        _refuse(
            headline, list_problems(live[0].facts), "set the 'snapshot' option to a snapshot.age, which has the names"
        )
    step = _advise_accepting(clusters, policy)
    is_for_server = policy.last_data is not None  # nobody could accept the loss, and the old site is false by now
    for cluster in clusters:
        if not is_for_server and _is_empty_successor(cluster, policy):
            reason = f"{cluster.name or 'this one'} is empty. Is the context right, and is everything restored?"
            _refuse("The site is from another cluster, so it stays as it is", [reason], step)
    if policy.stays_online and not all(lists_nothing(cluster.facts) for cluster in clusters):
        return  # a site that stays online accepts any loss but that of all its clusters
    reasons = []
    for cluster in clusters:
        prefix = f"{cluster.name}: " if cluster.name else ""
        reasons += [f"{prefix}{loss.missing}" for loss in _list_site_losses(cluster, policy)]
    if reasons:
        headline = (
            f"The site {_HAS_MORE}" if policy.readable_before else "Some data can't be read, so nothing is published"
        )
        _refuse(headline, reasons, step)


def _advise_accepting(clusters: Fleet, policy: Policy) -> str:
    """Return how to accept a loss with the command that's running, as the end of a sentence.

    `mkdocs gh-deploy` has no flag for it. A strict build that lacks a source would still stop without `--no-strict`.
    """
    if policy.is_gh_deploy:
        return f"set {ACCEPT_LOSS}=1 once"
    lacks_source = any(lists_nothing(cluster.facts) or failed_sources(cluster.facts) for cluster in clusters)
    return f"{_ADD_FLAG} --no-strict" if policy.is_strict and lacks_source else _ADD_FLAG


def _is_empty_successor(cluster: Cluster, policy: Policy) -> bool:
    """Return whether a live cluster has another ID than the one on the existing site, and runs nothing of its own.

    That points to the wrong context, or to a reinstalled cluster that isn't restored yet. Building from it would
    replace a good site with an empty one.
    """
    id_before = policy.ids_before.get(cluster.name, "")
    known_ids = {id_before, cluster_of(cluster.facts)} - {""}  # an ID that couldn't be read is empty
    return cluster.is_live and len(known_ids) > 1 and is_empty(cluster.facts)


def _list_site_losses(cluster: Cluster, policy: Policy) -> list[Missing]:
    """Return why each kind or query that the existing site has of a cluster can't be read now.

    These are the losses that the owner has to accept before the new site replaces it.
    """
    facts = cluster.facts
    if not cluster.is_live and not lists_nothing(facts):  # its losses were accepted when the snapshot was saved
        return []
    before = policy.readable_before.get(cluster.name)
    losses = list_losses(before or (), facts)
    loses_all = before and not list_readable_kinds(facts)  # also if the site had other sources
    if (policy.is_gh_deploy or policy.is_pipeline) and (before is None or loses_all):
        # Without a record of these sources, the old site may have anything. But many roles always lacked a kind,
        # so a forbidden one only counts if even the Deployments can't be read.
        is_loss = is_unreadable if is_unreadable(facts.deployments.value) else is_failure
        losses = [value for value in _list_kinds(facts).values() if is_loss(value)]
    if policy.is_strict:  # a failure stops it anyway, and accepting the loss wouldn't help
        return [loss for loss in losses if not is_failure(loss)]
    return losses


def read_replaced(file: Path) -> FactSet | None:
    """Return the outline of the snapshot that saving to `file` would replace, to compare it with the new facts.

    It's None if there's nothing worth keeping: the file is missing, empty, damaged, or the example.

    Raises:
        SnapshotError: the file is something else than a snapshot.
    """
    data = file.read_bytes() if file.is_file() else b""
    is_special = file.exists() and not file.is_file()
    letters = data.replace(b"\0", b"")  # UTF-16 has a zero beside each
    has_other_content = data.strip() and not all(key in letters for key in _SNAPSHOT_KEYS)
    if is_special or has_other_content:
        raise SnapshotError(f"{file}: isn't a snapshot, so it stays as it is. Choose another file, or delete it")
    try:
        replaced = decode_snapshot(data, str(file), Outline)
    except SnapshotError:  # saving it again is the remedy
        return None
    return None if replaced.example else replaced


def refuse_worse_snapshot(
    file: Path, replaced: FactSet | None, facts: FactSet, rebuilt_from: Collection[str] = ()
) -> None:
    """Raise an error if saving `facts` in `file` would lose the `replaced` snapshot's data, or save no cluster.

    A snapshot of another cluster is only replaced if the owner has listed its ID in `rebuilt_from`.
    """
    if replaced and is_other_cluster(replaced, facts) and cluster_of(replaced) not in rebuilt_from:
        problem = f"{file}: is from another cluster. Choose another file, or add --accept-loss to replace it"
        raise SnapshotError(f"{problem}\n{advise_rebuilt(cluster_of(replaced))}")
    if replaced and (losses := list_losses(list_readable(replaced), facts)):
        _refuse(f"{file} {_HAS_MORE}", (loss.missing for loss in losses), _ADD_FLAG)
    if lists_nothing(facts):
        lines = (f"{NOTHING_LISTED}, so {file} isn't saved", *sum_up_problems(facts), "To see why: kubefolio doctor")
        raise SourceError("\n".join(lines), NOTHING_LISTED)


def is_other_cluster(recorded: FactSet, live: FactSet) -> bool:
    """Return whether two sets of facts are known to be of different clusters."""
    return len({cluster_of(recorded), cluster_of(live)} - {""}) > 1


def _refuse(headline: str, reasons: Iterable[str], step: str) -> NoReturn:
    """Raise a SourceError with the headline, the first few distinct reasons, and the `step` that accepts the loss."""
    distinct = list(dict.fromkeys(reasons))
    lines = [headline, *distinct[:_REASONS_SHOWN]]
    if len(distinct) > _REASONS_SHOWN:
        lines.append(f"and {len(distinct) - _REASONS_SHOWN} more")
    lines.append(f"To go on without that data, {step}. To see why: kubefolio doctor")
    raise SourceError("\n".join(lines), headline)
