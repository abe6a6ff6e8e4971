"""Read each cluster of a site from its live sources, its snapshot or the example.

`reading/assembly.py` then turns what was read into the edition that the site shows.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from datetime import datetime
from functools import partial
from pathlib import Path

import msgspec

from kubefolio.collect.edition import Edition, make_name_filter
from kubefolio.collect.options import CollectingOptions
from kubefolio.collect.policy import DEFAULT, Policy
from kubefolio.collect.reading.assembly import UnredactedCluster, assemble_edition, name_cluster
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
from kubefolio.collect.stated.name_filter import ALL_NAMES, NameFilter
from kubefolio.collect.stated.stated_names import has_real_names
from kubefolio.collect.stated.statements import add_statements
from kubefolio.config.settings import Settings
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet, cluster_of
from kubefolio.facts.fleet import Cluster, find_twins, unread
from kubefolio.facts.merge import seen
from kubefolio.facts.problems import find_stand_ins
from kubefolio.facts.snapshot import read_snapshot
from kubefolio.measures import CATALOGUE, Catalogue
from kubefolio.sources.prometheus.silence import giving_up_once
from kubefolio.support.errors import SettingsError, SnapshotError
from kubefolio.support.files import find_asset
from kubefolio.support.frozen import frozen
from kubefolio.support.owner_file import read_duration
from kubefolio.support.problems import Problem, ReportProblems, Severity, ignore
from kubefolio.support.progress import Progress

NO_SNAPSHOT = Missing("the cluster's snapshot could not be read", "failed")
_OTHER_CLUSTER = Missing("its data is from another cluster", "failed")


def read_site(
    settings: Settings,
    now: datetime,
    progress: Progress = ignore,
    *,
    catalogue: Catalogue = CATALOGUE,
    report: ReportProblems = ignore,
    records: bool = False,
    policy: Policy = DEFAULT,
    config_file: Path = Path("mkdocs.yml"),
    with_track_record: bool = False,
    late: LateMetrics | None = None,
) -> Edition:
    """Read all clusters of a site, and return the facts that it shows. They're redacted unless the site is private.

    If a site has several clusters and one can't be read, its readings are Missing and the others are still read.
    `records` adds the state of each live cluster to its history. `with_track_record` also reads the past commits
    of the portfolio's cluster. With `late`, nothing waits for Prometheus: metrics that haven't arrived are pending.

    Raises:
        SnapshotError: a required snapshot can't be read, or is of another cluster.
        SettingsError: a source's URL, a secret or the alias key is invalid, or two clusters are the same.
        SourceError: the facts are worse than those of the site that they'd replace.
    """
    names = tuple(settings.clusters) or ("",)  # without the option `clusters`, the only cluster has no name
    portfolio_cluster = settings.portfolio.get("cluster") or names[0]
    clusters: list[UnredactedCluster] = []
    with giving_up_once():  # clusters may share a Prometheus, and a silent server is only waited for once
        for name in names:
            reader = _ClusterReader(
                name=name,
                settings=settings.of_cluster(name) if name else settings,
                expected_id=settings.clusters[name].id if name else "",
                now=now,
                progress=_prefix_progress(name, progress),
                report=name_cluster(name, report),
                catalogue=catalogue,
                policy=policy,
                config_file=config_file,
                with_track_record=with_track_record and name == portfolio_cluster,
                late_metrics=late,
            )
            clusters.append(reader.read())
    _refuse_same_cluster_twice(clusters)
    if with_track_record and (advice := advise_on_track_record([unredacted.cluster for unredacted in clusters])):
        report([Problem(Severity.ADVICE, advice)])
    return assemble_edition(
        clusters,
        settings,
        catalogue=catalogue,
        report=report,
        policy=policy,
        config_file=config_file,
        records_history=records,
        late_metrics=late,
    )


@frozen
class _ClusterReader:
    """Reads a single cluster of a site."""

    name: str
    """Its key under `clusters`; empty for a site without that option."""
    settings: Settings
    """The site's settings, with the sources and the snapshot of this cluster."""
    expected_id: str
    """Its option `id`; empty if any cluster is accepted."""
    now: datetime
    progress: Progress
    report: ReportProblems
    catalogue: Catalogue
    policy: Policy
    config_file: Path
    with_track_record: bool
    late_metrics: LateMetrics | None
    """Where a preview's metrics arrive; `try` and `init` also use it to skip Prometheus. None to wait for them."""

    def read(self) -> UnredactedCluster:
        """Read the cluster from its live sources, else its snapshot, else the example, and check what was read."""
        # This also moves last data with an older file name. A build from a snapshot scans for the names in them too.
        store = LastData(self.settings, self.config_file, self.policy)
        if self.settings.sources.is_live:
            unredacted = self._read_live(store)
        elif self.settings.snapshot:
            unredacted = self._read_snapshot(Path(self.settings.snapshot))
        else:
            example = select_named(read_example(), self.settings.kinds, self.report)
            unredacted = UnredactedCluster(self._make_cluster(example))

        # The scan of a public site looks for private names. If the facts lack some, an encrypted snapshot may help.
        if self.settings.edition == "public" and not _has_private_names(unredacted.snapshot):
            fullest_facts = unredacted.unshown_last_data or unredacted.cluster.facts
            if encrypted := open_for_names(fullest_facts, self.settings, self.config_file):
                unredacted = replace(unredacted, snapshot=encrypted)

        if self.name:  # only an entry of `clusters` has a name, and can say which ID it expects
            return self._check_identity(unredacted)
        if unredacted.cluster.facts.edition == "public":  # the snapshot was redacted when it was saved
            _remark_on_public_snapshot(unredacted.snapshot, self.settings, self.report)
        return unredacted

    def _read_live(self, store: LastData) -> UnredactedCluster:
        """Read the live sources and save the result in `store`. If a reading fails, also open the fallback snapshot."""
        if self.late_metrics:  # the facts are needed before Prometheus has answered, as for a preview's pages
            live = read_without_waiting(
                self.late_metrics, self.name, self.settings, self._collect, self.catalogue, self.report
            )
        else:
            live = self._collect(self.settings)
        saved_in = store.locate(cluster_of(live.facts)) if store.is_kept else None  # CI saves no last data
        facts, unshown_last_data = self._apply_last_data(live.facts, store)
        _report_source_problems(live.problems, facts, self.policy, self.report)

        snapshot = self._open_fallback(facts)
        cluster = self._make_cluster(facts, is_site_starting=live.is_starting)
        fallback = None
        if snapshot:
            # The owner's options may name something that is newer than the snapshot, which is no mistake.
            fallback = add_statements(
                snapshot.facts,
                self.settings,
                may_be_old=True,
                is_unattended=self.policy.stays_online,
                name_filter=choose_name_filter(self.settings, snapshot.facts, self.report),
            )
        return UnredactedCluster(cluster, fallback, unshown_last_data, snapshot, saved_in)

    def _collect(self, settings: Settings) -> LiveFacts:
        """Ask the live sources in `settings`, which lack Prometheus if `late_metrics` is set.

        The sources' problems are returned and not logged, since the last data decides how much they matter.
        """
        problems: list[Problem] = []
        facts = collect(settings, self.now, self.progress, catalogue=self.catalogue, report=problems.extend)
        if self.with_track_record:
            # Past commits are slow to read. Visitors wait for a pod's first site, and `review` throws its site away.
            skips_past_commits = self.policy.is_first_page or self.policy.is_trial
            facts = add_track_record(facts, settings, self.now, self.report, reads_past=not skips_past_commits)
        # The pod that serves the site only becomes Ready through its first build, which would show it as starting.
        if self.policy.stays_online and (facts_once_served := finish_own_start(facts, self.now)):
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
            return shown, add_statements(completed, self.settings, may_be_old=True, is_unattended=True)
        return shown, None

    def _open_fallback(self, live: FactSet) -> Snapshot | None:
        """Return the snapshot that stands in for failed live readings; None if none failed, or there's no snapshot."""
        if not self.settings.snapshot:
            return None
        snapshot = None
        # An unusable snapshot mustn't stop a site that has other clusters to show, or that has to stay online.
        is_one_of_several = bool(self.name)
        with _handling_bad_snapshot(self.report, only_warns=is_one_of_several or self.policy.stays_online):
            snapshot = open_fallback(Path(self.settings.snapshot), live, self.settings.aliases)
        return snapshot  # noqa: RET504  # it stays None after a warning

    def _read_snapshot(self, file: Path) -> UnredactedCluster:
        """Read a cluster that has no live sources from its snapshot.

        If the file can't be used, a site with several clusters warns, and shows this cluster's facts as Missing.
        """
        snapshot = None
        facts = unread(NO_SNAPSHOT, self.settings.kinds)
        history = ""
        is_one_of_several = bool(self.name)
        with _handling_bad_snapshot(self.report, only_warns=is_one_of_several):
            snapshot = open_untracked(file, self.settings.aliases)
            facts = select_named(snapshot.facts, self.settings.kinds, self.report)
            history = snapshot.history
        if self.late_metrics:  # `try` saves a snapshot without metrics, and its preview asks Prometheus afterwards
            facts = complete_snapshot(self.late_metrics, self.name, facts, self.catalogue, self.report)
        return UnredactedCluster(self._make_cluster(facts, collected_history=history), snapshot=snapshot)

    def _make_cluster(self, facts: FactSet, *, is_site_starting: bool = False, collected_history: str = "") -> Cluster:
        """Return a `Cluster` with these facts, and with what the owner states in the options, such as dependencies."""
        facts = add_statements(
            facts,
            self.settings,
            report=self.report,
            is_unattended=self.policy.stays_online,
            name_filter=choose_name_filter(self.settings, facts, self.report),
        )
        return Cluster(
            self.name,
            facts,
            max_age=read_duration(self.settings.max_age),
            is_live=self.settings.sources.is_live,
            is_site_starting=is_site_starting,
            has_real_names=has_real_names(facts),
            collected_history=collected_history,
        )

    def _check_identity(self, unredacted: UnredactedCluster) -> UnredactedCluster:
        """Return what was read, or raise a SnapshotError if it's the demo or has another ID than the owner expects.

        A site that has to stay online warns instead, and gets a cluster whose facts are all Missing.
        """
        try:
            _refuse_wrong_cluster(self.name, self.expected_id, unredacted.fact_sets)
        except SnapshotError as error:
            if not self.policy.stays_online:
                raise
            self.report([Problem(Severity.ADVICE, str(error))])
            kinds = [kind.name for kind in unredacted.cluster.facts.named_kinds]
            return UnredactedCluster(replace(unredacted.cluster, facts=unread(_OTHER_CLUSTER, kinds)))
        return unredacted


def _prefix_progress(cluster_name: str, progress: Progress) -> Progress:
    """Return a function that begins each step with a cluster's name. A site's only cluster has no name."""
    if not cluster_name:
        return progress
    return lambda step: progress(f"{cluster_name}: {step}")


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


def _refuse_same_cluster_twice(clusters: Sequence[UnredactedCluster]) -> None:
    """Raise a SettingsError if two entries of `clusters` lead to the same cluster ID."""
    facts_by_name = []
    for unredacted in clusters:
        # The live facts of a cluster that is down have no ID, but its fallback snapshot has.
        facts = unredacted.fallback or unredacted.cluster.facts
        facts_by_name.append((unredacted.cluster.name, facts))
    for first, second in find_twins(facts_by_name):
        text = f"{first} and {second} are the same cluster"
        raise SettingsError(f"clusters: {text}. Correct the context or snapshot of one")


def choose_name_filter(settings: Settings, facts: FactSet, report: ReportProblems) -> NameFilter:
    """Return the filter that leaves private names out of messages. For the private edition, it allows all names."""
    return make_name_filter(settings, facts, report) if settings.edition == "public" else ALL_NAMES


def collect(
    settings: CollectingOptions,
    now: datetime,
    progress: Progress = ignore,
    *,
    catalogue: Catalogue = CATALOGUE,
    report: ReportProblems = ignore,
) -> FactSet:
    """Read all live sources of a single cluster, as of `now`. A failed reading is Missing, with its reason.

    The facts aren't redacted, and neither the last data nor a snapshot stands in for a failure.
    """
    # A history has the uptime of earlier days, which Prometheus may have dropped since.
    recall = partial(recall_uptime, settings, report) if settings.history else None
    facts = read_sources(
        settings.sources,
        catalogue,
        now,
        progress,
        report,
        recall=recall,
        splits=settings.applications.splits,
        exposure=settings.exposure,
        kinds=settings.kinds,
    )
    keep_private_traffic(settings, facts)
    return facts


def read_example() -> FactSet:
    """Return the facts of the built-in example."""
    return read_snapshot(find_asset("example.json", "examples/homelab/snapshot.json"))
