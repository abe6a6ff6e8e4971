"""Read each cluster of a site from its live sources, its snapshot or the example.

`assembly.make_edition` then turns what was read into the edition that the site shows.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import msgspec

from kubefolio.collect.options import CollectingOptions
from kubefolio.collect.policy import UNSAVED, Policy
from kubefolio.collect.reading.fallback import open_fallback, open_untracked
from kubefolio.collect.reading.last_data import LastData
from kubefolio.collect.reading.late_metrics import NOT_YET, LateMetrics, LiveFacts
from kubefolio.collect.reading.live import read_sources
from kubefolio.collect.reading.named_kinds import select_named
from kubefolio.collect.reading.own_pods import finish_own_start
from kubefolio.collect.reading.scan_names import open_for_names
from kubefolio.collect.reading.snapshots import Snapshot
from kubefolio.collect.reading.track_record import add_track_record, advise_on_track_record
from kubefolio.collect.reading.without_waiting import complete_snapshot, read_without_waiting
from kubefolio.collect.recording.recall import recall_uptime
from kubefolio.collect.recording.traffic import keep_private_traffic
from kubefolio.collect.stated.stated_exposure import resolve_exposure
from kubefolio.collect.wanted import NOTHING_MORE, Wanted
from kubefolio.config.project import Project
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet, cluster_of
from kubefolio.facts.fleet import Cluster, find_twins, unread
from kubefolio.facts.merge import seen
from kubefolio.facts.past.uptime_history import Memory
from kubefolio.facts.present import correct_time
from kubefolio.facts.problems import find_stand_ins
from kubefolio.facts.snapshot import read_snapshot
from kubefolio.sources.prometheus.silence import giving_up_once
from kubefolio.support.errors import SettingsError, SnapshotError
from kubefolio.support.files import find_asset
from kubefolio.support.frozen import frozen
from kubefolio.support.owner_file import read_duration
from kubefolio.support.problems import Problem, ReportProblems, Severity, ignore

NO_SNAPSHOT = Missing("the cluster's snapshot could not be read", "failed")
_OTHER_CLUSTER = Missing("its data is from another cluster", "failed")


@frozen
class ClusterReading:
    """A cluster as it was read, unredacted, with the earlier data that its pages or the scan need."""

    cluster: Cluster
    fallback: FactSet | None = None
    """The facts of its snapshot, if a live reading failed."""
    unshown_last_data: FactSet | None = None
    """Its facts completed from the last data, if the pages don't show that. The names in it must stay private too."""
    snapshot: Snapshot | None = None
    """Its snapshot, if the pages show that or the scan needs its names."""
    saved_in: Path | None = None
    """The file in which this build has saved its last data."""
    has_statements: bool = False
    """Whether the facts have what the owner states in the options. Otherwise, `make_edition` adds that."""

    @property
    def fact_sets(self) -> tuple[FactSet, ...]:
        """Return the facts that pages may show: those that were read, and then the fallback snapshot's, if any."""
        return (self.cluster.facts, self.fallback) if self.fallback else (self.cluster.facts,)


def read_clusters(
    project: Project,
    wanted: Wanted,
    policy: Policy,
    report: ReportProblems = ignore,
    *,
    now: datetime | None = None,
    late: LateMetrics | None = None,
) -> tuple[ClusterReading, ...]:
    """Read all clusters of a site, as of `now`. Every command gets its facts here.

    If a site has several clusters and one can't be read, its readings are Missing and the others are still read.
    With `late`, nothing waits for Prometheus: metrics that haven't arrived are pending.

    Raises:
        SnapshotError: a required snapshot can't be read, or is of another cluster.
        SettingsError: a source's URL or a secret is invalid, or two clusters are the same.
    """
    settings = project.settings
    now = now or datetime.now(UTC)
    names = tuple(settings.clusters) or ("",)  # without the option `clusters`, the only cluster has no name
    portfolio_cluster = settings.portfolio.get("cluster") or names[0]
    reads_track_record = wanted.has_track_record and not policy.is_inspection
    readings = []
    with giving_up_once():  # clusters may share a Prometheus, and a silent server is only waited for once
        for name in names:
            reader = _ClusterReader(
                name=name,
                project=project.of_cluster(name),
                expected_id=settings.clusters[name].id if name else "",
                now=now,
                report=name_cluster(name, report),
                wanted=wanted,
                policy=policy,
                with_track_record=reads_track_record and (name == portfolio_cluster or not name),
                late_metrics=late,
            )
            readings.append(reader.read())
    _refuse_same_cluster_twice(readings)
    if reads_track_record and policy.uses_earlier_data:
        report(advise_on_track_record([reading.cluster for reading in readings]))
    return tuple(readings)


def read_without_saving(project: Project, sources: SourcesSettings, report: ReportProblems = ignore) -> FactSet:
    """Return what these sources give now, instead of the site's own. Neither the last data nor the history gets it."""
    with_sources = project.with_settings(sources=sources, clusters={}, history="")
    (reading,) = read_clusters(with_sources, NOTHING_MORE, UNSAVED, report)
    return reading.cluster.facts


def name_cluster(cluster_name: str, report: ReportProblems) -> ReportProblems:
    """Return a function that reports problems as those of one cluster. A site's only cluster has no name."""
    return lambda problems: report(replace(problem, cluster=cluster_name) for problem in problems)


@frozen
class _ClusterReader:
    """Reads a single cluster of a site."""

    name: str
    """Its key under `clusters`; empty for a site without that option."""
    project: Project
    """The site, with the sources and the snapshot of this cluster."""
    expected_id: str
    """Its option `id`; empty if any cluster is accepted."""
    now: datetime
    report: ReportProblems
    wanted: Wanted
    policy: Policy
    with_track_record: bool
    late_metrics: LateMetrics | None
    """Where a preview's metrics arrive; `try` and `init` also use it to skip Prometheus. None to wait for them."""

    @property
    def settings(self) -> Settings:
        """Return the settings for this cluster."""
        return self.project.settings

    @property
    def _may_be_left_out(self) -> bool:
        """Return whether the site goes on with its other clusters if this one's snapshot is unusable.

        A pipeline doesn't, since its scan has no other source of this cluster's private names.
        """
        return bool(self.name) and not self.policy.is_pipeline

    def read(self) -> ClusterReading:
        """Read the cluster from its live sources, else its snapshot, else the example, and check what was read."""
        # This also moves last data with an older file name. A build from a snapshot scans for the names in them too.
        store = LastData(self.project, self.policy, keeps_track_record=self.wanted.has_track_record)
        if self.settings.sources.is_live:
            reading = self._read_live(store)
        elif self.settings.snapshot:
            reading = self._read_snapshot(Path(self.settings.snapshot))
        else:
            example = select_named(read_example(), self.settings.kinds, self.report)
            reading = ClusterReading(self._make_cluster(example))

        if not self.policy.uses_earlier_data:  # it's for no site, so it needs neither more names nor a note
            return self._check_identity(reading) if self.name else reading

        # The scan of a public site looks for private names. If the facts lack some, an encrypted snapshot may help.
        if self.settings.edition == "public" and not _has_private_names(reading.snapshot):
            fullest_facts = reading.unshown_last_data or reading.cluster.facts
            if encrypted := open_for_names(fullest_facts, self.project):
                reading = replace(reading, snapshot=encrypted)

        if self.name:  # only an entry of `clusters` has a name, and can say which ID it expects
            return self._check_identity(reading)
        if reading.cluster.facts.edition == "public":  # the snapshot was redacted when it was saved
            _remark_on_public_snapshot(reading.snapshot, self.settings, self.report)
        return reading

    def _read_live(self, store: LastData) -> ClusterReading:
        """Read the live sources and save the result in `store`. If a reading fails, also open the fallback snapshot."""
        if self.late_metrics:  # the facts are needed before Prometheus has answered, as for a preview's pages
            live = read_without_waiting(
                self.late_metrics, self.name, self.settings, self._ask_sources, self.wanted.catalogue, self.report
            )
        else:
            live = self._ask_sources(self.settings)
        saved_in = store.locate(cluster_of(live.facts)) if store.is_kept else None  # CI saves no last data
        if not self.policy.uses_earlier_data:
            store.keep(live.facts)
            self.report(live.problems)
            return ClusterReading(self._make_cluster(live.facts), saved_in=saved_in)

        facts, unshown_last_data = self._apply_last_data(live.facts, store)
        _report_source_problems(live.problems, facts, self.policy, self.report)
        snapshot = self._open_fallback(facts)
        cluster = self._make_cluster(facts, is_site_starting=live.is_starting)
        fallback = snapshot.facts if snapshot else None
        return ClusterReading(cluster, fallback, unshown_last_data, snapshot, saved_in)

    def _ask_sources(self, settings: Settings) -> LiveFacts:
        """Ask the live sources in `settings`, which lack Prometheus if `late_metrics` is set.

        The sources' problems are returned and not logged, since the last data decides how much they matter.
        """
        problems: list[Problem] = []
        facts = read_live(settings, self.now, self.wanted, problems.extend)
        now = correct_time(self.now, facts)
        if self.with_track_record:
            # Past commits are slow to read. Visitors wait for a pod's first site, and `review` throws its site away.
            skips_past_commits = self.policy.is_first_page or self.policy.is_trial
            facts = add_track_record(facts, settings, now, self.report, reads_past=not skips_past_commits)
        # The pod that serves the site only becomes Ready through its first build, which would show it as starting.
        if self.policy.stays_online and (facts_once_served := finish_own_start(facts, now)):
            return LiveFacts(facts_once_served, tuple(problems), is_starting=True)
        return LiveFacts(facts, tuple(problems))

    def _apply_last_data(self, live: FactSet, store: LastData) -> tuple[FactSet, FactSet | None]:
        """Save live facts as the last data. Return the facts for the pages, and the last data if it has more.

        The second result is only for the scan of a public site. While the cluster is down, a private host in the
        owner's pages must still stop a build, even if no page shows the last data.
        """
        shows_last_data = self.policy.shows_last_data
        completed = store.keep(live, self.report if shows_last_data else ignore)
        if advice := store.describe_predecessor(completed):  # the cluster was reinstalled, or has new credentials
            self.report([Problem(Severity.ADVICE, advice, is_counted=False)])

        # While Prometheus is being read, the store supplies earlier metrics. A running preview goes on showing them,
        # but a preview that has just started says that its metrics are pending.
        has_earlier_metrics = completed.queries.origin.is_pending and bool(seen(completed.queries))
        has_shown_metrics = self.late_metrics is not None and self.name in self.late_metrics.measured
        hides_metrics = has_earlier_metrics and not has_shown_metrics
        if not shows_last_data:
            shown = live
        elif hides_metrics:
            shown = msgspec.structs.replace(completed, queries=NOT_YET)
        else:
            return completed, None

        if self.settings.edition == "public" and (hides_metrics or find_stand_ins(completed)):
            return shown, completed
        return shown, None

    def _open_fallback(self, live: FactSet) -> Snapshot | None:
        """Return the snapshot that stands in for failed live readings; None if none failed, or there's no snapshot."""
        if not self.settings.snapshot:
            return None
        snapshot = None
        with _handling_bad_snapshot(self.report, only_warns=self._may_be_left_out or self.policy.stays_online):
            snapshot = open_fallback(Path(self.settings.snapshot), live, self.settings.aliases)
        return snapshot  # noqa: RET504  # it stays None after a warning

    def _read_snapshot(self, file: Path) -> ClusterReading:
        """Read a cluster that has no live sources from its snapshot.

        If the file can't be used, a site with several clusters may warn, and show this cluster's facts as Missing.
        """
        snapshot = None
        facts = unread(NO_SNAPSHOT, self.settings.kinds)
        history = ""
        with _handling_bad_snapshot(self.report, only_warns=self._may_be_left_out):
            snapshot = open_untracked(file, self.settings.aliases, or_collected=self.policy.uses_earlier_data)
            facts = snapshot.facts
            if self.policy.uses_earlier_data:  # pages show the kinds that are named now, even if it lacks them
                facts = select_named(facts, self.settings.kinds, self.report)
            history = snapshot.history
        if self.late_metrics:  # `try` saves a snapshot without metrics, and its preview asks Prometheus afterwards
            facts = complete_snapshot(self.late_metrics, self.name, facts, self.wanted.catalogue, self.report)
        return ClusterReading(self._make_cluster(facts, collected_history=history), snapshot=snapshot)

    def _make_cluster(self, facts: FactSet, *, is_site_starting: bool = False, collected_history: str = "") -> Cluster:
        """Return this cluster with these facts."""
        return Cluster(
            self.name,
            facts,
            max_age=read_duration(self.settings.max_age),
            is_live=self.settings.sources.is_live,
            is_site_starting=is_site_starting,
            collected_history=collected_history,
        )

    def _check_identity(self, reading: ClusterReading) -> ClusterReading:
        """Return what was read, or raise a SnapshotError if it's the demo or has another ID than the owner expects.

        A site that has to stay online warns instead, and gets a cluster whose facts are all Missing.
        """
        try:
            _refuse_wrong_cluster(self.name, self.expected_id, reading.fact_sets)
        except SnapshotError as error:
            if not self.policy.stays_online:
                raise
            self.report([Problem(Severity.ADVICE, str(error))])
            kinds = [kind.name for kind in reading.cluster.facts.named_kinds]
            return ClusterReading(replace(reading.cluster, facts=unread(_OTHER_CLUSTER, kinds)))
        return reading


def _report_source_problems(
    problems: Iterable[Problem], facts: FactSet, policy: Policy, report: ReportProblems
) -> None:
    """Report the problems of a cluster's sources.

    If a preview shows the last data of a failed source, `rules.judge_data` sums that outage up in a single warning.
    The details about that source then become notes, which are only logged.
    """
    sources_with_last_data = find_stand_ins(facts) if policy.is_serving else {}
    for problem in problems:
        is_summed_up = problem.source in sources_with_last_data
        report([Problem(Severity.NOTE, problem.text) if is_summed_up else problem])


def _has_private_names(snapshot: Snapshot | None) -> bool:
    """Return whether there's a snapshot with the private names for the scan. Only encrypted snapshots have them."""
    return bool(snapshot and snapshot.names)


def _remark_on_public_snapshot(snapshot: Snapshot | None, settings: Settings, report: ReportProblems) -> None:
    """Log that a site is built from a redacted snapshot, if the private site or the scan lacks something for it."""
    if settings.edition == "private":
        report([Problem(Severity.NOTE, "the snapshot has public data only, so the private site shows no more")])
    elif not _has_private_names(snapshot):  # with the names from an encrypted snapshot, the scan lacks nothing
        report([Problem(Severity.NOTE, "the snapshot has public data only")])


@contextmanager
def _handling_bad_snapshot(report: ReportProblems, *, only_warns: bool) -> Iterator[None]:
    """Turn a SnapshotError in the block into a warning if `only_warns` is set. Otherwise, let it stop the build."""
    try:
        yield
    except SnapshotError as error:
        if not only_warns:
            raise
        report([Problem(Severity.ADVICE, str(error))])


def _refuse_wrong_cluster(name: str, expected_id: str, fact_sets: Iterable[FactSet]) -> None:
    """Raise a SnapshotError if an entry of `clusters` got the demo's facts, or those of a cluster with another ID."""
    for facts in fact_sets:
        if facts.example:
            raise SnapshotError(f"clusters: {name}: the snapshot is the demo's. Save your own: kubefolio snapshot")
        # The option `id` may be unset, and facts have no ID while the namespaces can't be listed.
        if expected_id and (actual_id := cluster_of(facts)) and actual_id != expected_id:
            problem = f"the data is from the cluster {actual_id}, not {expected_id}"
            raise SnapshotError(f"clusters: {name}: {problem}. Correct its source or 'id'")


def _refuse_same_cluster_twice(readings: Sequence[ClusterReading]) -> None:
    """Raise a SettingsError if two entries of `clusters` lead to the same cluster ID."""
    facts_by_name = []
    for reading in readings:
        # The live facts of a cluster that is down have no ID, but its fallback snapshot has.
        facts = reading.fallback or reading.cluster.facts
        facts_by_name.append((reading.cluster.name, facts))
    for first, second in find_twins(facts_by_name):
        text = f"{first} and {second} are the same cluster"
        raise SettingsError(f"clusters: {text}. Correct the context or snapshot of one")


def read_live(
    settings: CollectingOptions, now: datetime, wanted: Wanted = NOTHING_MORE, report: ReportProblems = ignore
) -> FactSet:
    """Read all live sources of a single cluster, as of `now`. A failed reading is Missing, with its reason.

    The facts aren't redacted, and neither the last data nor a snapshot stands in for a failure.
    """

    def recall(cluster: FactSet) -> Memory:
        """Return the uptime of earlier days, which Prometheus may have dropped since."""
        memory = recall_uptime(settings, report, cluster)
        return replace(memory, fingerprint=wanted.fingerprint) if wanted.fingerprint else memory

    facts = read_sources(
        settings.sources,
        wanted.catalogue,
        now,
        ignore,
        report,
        recall=recall if settings.history else None,
        splits=settings.applications.splits,
        find_exposure=lambda cluster: resolve_exposure(cluster, settings, key=wanted.old_key),
        kinds=settings.kinds,
    )
    keep_private_traffic(settings, facts)
    return facts


def read_example() -> FactSet:
    """Return the facts of the built-in example."""
    return read_snapshot(find_asset("example.json", "examples/homelab/snapshot.json"))
