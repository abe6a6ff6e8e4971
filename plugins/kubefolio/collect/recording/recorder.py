"""Decide whether a build adds to the histories of its clusters, add to them, and hand them to the pages."""

from __future__ import annotations

import shlex
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

from kubefolio.collect.edition import Edition
from kubefolio.collect.kind_counts import list_used_counts
from kubefolio.collect.policy import Policy
from kubefolio.collect.reading.losses import lists_nothing
from kubefolio.collect.recording.collected_history import skim_with_collected
from kubefolio.collect.recording.history import (
    describe_other_history,
    is_in_conflict,
    is_other_history,
    read_example_history,
    skim_history,
    take_in_ignored_files,
    write_history,
    write_uptime,
)
from kubefolio.collect.recording.history_key import advise_if_locked, advise_if_unencrypted
from kubefolio.collect.recording.public_history import (
    choose_public_values,
    describe_committed,
    is_traffic,
    may_be_committed,
)
from kubefolio.collect.site_key import describe_foreign_key
from kubefolio.collect.source_problems import judge_sources
from kubefolio.collect.wanted import Wanted
from kubefolio.config.project import Project
from kubefolio.config.settings import Settings
from kubefolio.facts.factset import FactSet, cluster_of
from kubefolio.facts.fleet import Cluster
from kubefolio.facts.past.history import NO_HISTORY, History
from kubefolio.facts.past.history_parts import select_public
from kubefolio.facts.problems import failed_sources
from kubefolio.privacy.applications.spellings import Speller
from kubefolio.support.errors import SnapshotError
from kubefolio.support.frozen import frozen
from kubefolio.support.problems import Problem, ReportProblems, Severity, ignore


@frozen
class Recorder:
    """The histories of the clusters in one edition of a site."""

    project: Project
    edition: Edition
    wanted: Wanted
    report: ReportProblems

    def may_record(self, policy: Policy) -> bool:
        """Return whether a cluster is live, no problem stops the build, and the alias key is the history's."""
        if any(map(policy.stops_at, judge_sources(self.edition))):
            return False
        is_live = any(cluster.is_live for cluster in self.edition.clusters)
        return is_live and may_record(self.project, self.report)

    def take_in_ignored_files(self) -> None:
        """Encrypt into each committed history what only `.kubefolio/` has, also if this build records nothing."""
        for cluster in self.edition.clusters:
            project = self.project.of_cluster(cluster.name)
            path = Path(project.settings.history)
            is_due = self.edition.names and not cluster.facts.example and may_be_committed(path, project.folder)
            if is_due and may_record(project, ignore):
                with _writing_history(self.report):
                    take_in_ignored_files(path, project.settings.aliases)

    def attach_histories(self, *, records: bool) -> Edition:
        """Return the edition with each cluster's history. `records` first adds the live clusters' states."""
        clusters = tuple(self._attach_history(cluster, records=records) for cluster in self.edition.clusters)
        return replace(self.edition, clusters=clusters)

    def _read_past(self, cluster: Cluster, settings: Settings) -> History:
        """Return a cluster's history with this edition's names: the example's, or the site's with its collector's."""
        if cluster.facts.example:
            return read_example_history()
        if cluster.collected_history:
            return skim_with_collected(cluster.collected_history, settings, self.edition.recall, cluster.facts)
        is_private = cluster.facts.edition == "private"
        return skim_history(
            settings.history, self.edition.recall, aliases=settings.aliases, with_hidden=is_private, facts=cluster.facts
        )

    def _attach_history(self, cluster: Cluster, *, records: bool) -> Cluster:
        """Return a cluster with its history, which is left empty if the file is another cluster's.

        With `records`, a live cluster's state is added first. A history may be committed, so private facts only add
        their uptime, which has no names, and only if no public site records in the same file.
        """
        project = self.project.of_cluster(cluster.name)
        settings = project.settings
        facts = cluster.facts
        path = settings.history
        past = self._read_past(cluster, settings)
        if facts.edition == "private" and not facts.example:  # only its pages show the private part
            self.report(advise_if_locked(settings))
        had_history = bool(past)
        last_states = past[-2:]
        if is_other_history(past, facts, settings.rebuilt_from):
            if cluster.is_live or cluster_of(facts) not in settings.rebuilt_from:  # else the owner is looking back
                self.report([Problem(Severity.UPKEEP, describe_other_history(path, past[-1].cluster))])
            past = NO_HISTORY
        elif records and cluster.is_live and not cluster.is_site_starting:
            has_public_site = bool(past and past[-1].measures)  # whose builds keep the history
            if is_worth_recording(facts):
                del past  # recording reads it again, and years of it are too large to hold twice
                with _writing_history(self.report):
                    record_state(cluster, project, self.edition, self.wanted, self.report)
                past = skim_history(path, self.edition.recall, aliases=settings.aliases)
            elif facts.edition == "public":
                self.report([Problem(Severity.ADVICE, f"{path}: nothing is recorded while a source can't be read")])
            elif not has_public_site:
                with _writing_history(self.report):
                    write_uptime(path, facts, rebuilt_from=settings.rebuilt_from)
        if settings.edition == "public" and settings.decisions.traffic == "hide":  # pages mustn't get it
            past = History(select_public(state, lambda group, key: not is_traffic(group, key)) for state in past)
        return replace(cluster, past=past, had_history=had_history, last_states=last_states)


@contextmanager
def _writing_history(report: ReportProblems) -> Iterator[None]:
    """Report a history that can't be written, and go on."""
    try:
        yield
    except SnapshotError as error:
        report([Problem(Severity.UPKEEP, str(error))])


def may_record(project: Project, report: ReportProblems) -> bool:
    """Return whether this computer's alias key may write to the history, and warn if not.

    With a changed key, the same private names get other aliases. Those mustn't get into a history that's committed.
    """
    settings = project.settings
    history = Path(settings.history)
    histories = (Path(cluster.history) for cluster in settings.list_clusters())
    if may_be_committed(history, project.folder) and (problem := describe_foreign_key(settings, histories)):
        is_public = settings.edition == "public"  # the private site has no aliases, so it's right with any key
        report([Problem(Severity.ADVICE, f"{history.name}: nothing is recorded: {problem}", is_counted=is_public)])
        return False
    return True


def record_state(cluster: Cluster, project: Project, edition: Edition, wanted: Wanted, report: ReportProblems) -> None:
    """Add a cluster's public facts to its history, and keep what the site hides out of the file that's committed."""
    settings = project.settings
    name = next(iter(settings.cluster_names), "")  # `snapshot` reads one of several clusters as if it were the only one
    speller = Speller(replace(cluster, name=name), edition.names)
    # The measures to record: those that the owner's files name, with this edition's names of applications.
    catalogue = edition.adapt(wanted.catalogue)
    mentioned = (*catalogue.mentioned, *list_used_counts(settings, wanted))
    catalogue = replace(catalogue, refer=speller.refer, mentioned=mentioned)
    is_public = choose_public_values(project, replace(wanted, catalogue=catalogue), cluster.name)
    path = Path(settings.history)
    had_conflict = is_in_conflict(path)
    facts = edition.reword(cluster).facts
    is_committed = may_be_committed(path, project.folder)
    if is_committed:
        report(advise_if_locked(settings))
    write_history(
        path,
        facts,
        catalogue,
        edition.recall,
        rebuilt_from=settings.rebuilt_from,
        is_public=is_public,
        aliases=settings.aliases,
        encrypts=is_committed,
    )
    if is_committed:
        report(advise_if_unencrypted(settings))
    if had_conflict:
        command = f"git add {shlex.quote(path.name)}"
        text = f"{path.name}: had a merge conflict, and now has the days of both sides. Run: {command}"
        report([Problem(Severity.NOTE, text)])
    if committed := describe_committed(path, is_public):
        report([Problem(Severity.ADVICE, committed)])


def is_worth_recording(facts: FactSet) -> bool:
    """Return whether facts belong in the history: they're public, and say how the applications are doing now."""
    is_unread = bool(failed_sources(facts)) or lists_nothing(facts)
    is_old = facts.deployments.origin.from_snapshot or facts.pods.origin.from_snapshot
    return facts.edition == "public" and not (facts.example or is_unread or is_old)
