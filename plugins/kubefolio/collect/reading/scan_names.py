"""The names that the scan looks for: those that this run read, that the site remembers, and of encrypted snapshots."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import chain
from pathlib import Path
from typing import Any, Literal

from kubefolio.collect.edition import Edition
from kubefolio.collect.name_survey import list_scan_names
from kubefolio.collect.reading.collected import open_newest
from kubefolio.collect.reading.losses import find_shortfall, is_newer, is_other_cluster, supersedes
from kubefolio.collect.reading.snapshots import Snapshot
from kubefolio.collect.stated.statements import add_statements
from kubefolio.config.project import Project
from kubefolio.config.settings import Settings
from kubefolio.facts.base import UNREAD, Missing, Reading
from kubefolio.facts.factset import FactSet, cluster_of, readings
from kubefolio.facts.snapshot import ENCRYPTED_FILE, is_encrypted, read_snapshot
from kubefolio.support.errors import KubefolioError, SnapshotError


def recall_names(settings: Settings, files: Iterable[Path], read: Iterable[FactSet]) -> Iterator[Snapshot]:
    """Yield the last data in each of the `files`, newest first, with the private names that the scan must look for.

    A file is skipped if other facts of the same cluster have all its kinds and are at least as recent. Those are the
    facts that this run has `read`, or another file's.
    """
    later = [facts for facts in read if facts.edition == "private"]
    for file in files:
        with suppress(SnapshotError):  # a damaged file gives no names
            facts = read_snapshot(file)
            of_same_cluster = [other for other in later if cluster_of(other) == cluster_of(facts) != ""]
            if not any(supersedes(other, facts) for other in of_same_cluster):
                later.append(facts)
                name = file.name.partition(".")[0]  # the file is called NAME.SOURCES-ID.json
                cluster_settings = settings.of_cluster(name) if name in settings.clusters else settings
                stated = add_statements(facts, cluster_settings, may_be_old=True, is_unattended=True)
                yield Snapshot(facts, list_scan_names(settings, stated))


def open_for_names(facts: FactSet, project: Project) -> Snapshot | None:
    """Return a cluster's encrypted snapshot if it may have private names that `facts` lack, and else None.

    The scan needs those names. A site with a single cluster may have that file without naming it in its options, if
    only its pipeline builds from it, so the default path is tried too.
    """
    settings = project.settings
    file = Path(settings.snapshot or "")
    if not (is_encrypted(file) or settings.cluster_names):
        file = project.folder / ENCRYPTED_FILE
    if is_encrypted(file):
        with suppress(KubefolioError):  # there's none, or no key for it
            snapshot = open_newest(file, settings.aliases)
            is_complete = facts.edition == "private" and _has_all_names(facts, [facts])
            covers_snapshot = _has_all_names(snapshot.facts, [facts]) and not is_newer(snapshot.facts, facts)
            if is_other_cluster(snapshot.facts, facts) or not (is_complete and covers_snapshot):
                return snapshot
    return None


def add_scan_names(
    edition: Edition, settings: Settings, clusters: Sequence[Sequence[Snapshot]], files: Iterable[Path]
) -> Edition:
    """Return the edition with every private name that's known here, for the scan to look for.

    Its `names_known` becomes `some` or `none` if names may be missing, since the scan can't find those.

    Each of the `clusters` has its facts first, and then its snapshot. `files` have the site's other last data.
    """
    read_now = (of_cluster[0].facts for of_cluster in clusters)
    remembered = list(recall_names(settings, files, read_now))
    for snapshot in chain(*clusters, remembered):
        if snapshot.names:
            edition = edition.add_names(snapshot.names)
            # If that cluster has been replaced since, this says that the scan still knows its names.
            edition = replace(edition, remembered_ids=edition.remembered_ids | {cluster_of(snapshot.facts)})
    names_known = _judge_names_known(settings, clusters, remembered)
    return edition if names_known == "all" else replace(edition, names_known=names_known)


def _judge_names_known(
    settings: Settings, clusters: Sequence[Sequence[Snapshot]], remembered: Sequence[Snapshot]
) -> Literal["all", "some", "none"]:
    """Return how many of the site's real names the scan knows, from this run's data and the `remembered` last data.

    Each of the `clusters` has its facts first, and then its snapshot. It's "all" if every cluster has real names for
    every kind of object, and "none" if nothing with real names was read at all.
    """
    has_unread_clusters = len(settings.cluster_names) > 1  # `--from NAME` only reads one of them
    knows_all = not has_unread_clusters
    knows_some = bool(remembered)
    for snapshots in clusters:
        facts = snapshots[0].facts
        of_same_cluster = [snapshot for snapshot in remembered if cluster_of(snapshot.facts) == cluster_of(facts)]
        of_same_cluster += (snapshot for snapshot in snapshots if not is_other_cluster(snapshot.facts, facts))
        with_real_names = [each.facts for each in of_same_cluster if each.names or each.facts.edition == "private"]
        knows_all &= _has_all_names(facts, with_real_names)
        values = (reading.value for each in with_real_names for _, reading in readings(each))
        knows_some |= any(not isinstance(value, Missing) for value in values)
    if knows_all:
        return "all"
    return "some" if knows_some else "none"


def _has_all_names(facts: FactSet, named: Sequence[FactSet]) -> bool:
    """Return whether the scan knows the real names of every kind of object that was asked for in `facts`.

    `named` are the facts whose real names are known. One of them must cover each kind.
    """
    for kind, reading in readings(facts):
        was_asked = find_shortfall(reading) or not isinstance(reading.value, Missing)
        has_objects = reading.origin.source != "prometheus"
        if was_asked and has_objects and not any(_covers(getattr(each, kind), reading) for each in named):
            return False
    return True


def _covers(named: Reading[Any], wanted: Reading[Any]) -> bool:
    """Return whether `named`, a reading with real names, has all the names of the same kind's `wanted` reading.

    It must be complete. It also mustn't be older, or it would lack new objects, unless `wanted` is incomplete itself.
    """
    if find_shortfall(named) or (isinstance(named.value, Missing) and named.value.cause in UNREAD):
        return False
    return bool(find_shortfall(wanted)) or str(named.origin.observed_at) >= str(wanted.origin.observed_at)
