"""What a Git hook checks: the site as its snapshot shows it, scanned for the names that the cluster has now.

A commit doesn't wait for Prometheus, nor long for a cluster that's out of reach.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from msgspec import structs

from kubefolio.authoring.site import Setup
from kubefolio.cli.advice.alias_key import examine_key
from kubefolio.cli.deploy.way import read_mode
from kubefolio.cli.deploy.writers.snapshot_name import name_snapshot
from kubefolio.cli.options import CONFIG
from kubefolio.cli.rehearsal import scan_pages
from kubefolio.cli.site import inspect_facts, open_site_with
from kubefolio.cli.terminal.output import ResultLine, shorten, working
from kubefolio.collect.edition import Edition
from kubefolio.collect.name_survey import list_scan_names
from kubefolio.collect.read import read_without_saving
from kubefolio.collect.reading.collected import has_snapshot
from kubefolio.collect.reading.last_data import list_last_data
from kubefolio.collect.reading.losses import lists_nothing
from kubefolio.collect.reading.scan_names import add_scan_names
from kubefolio.collect.reading.snapshots import Snapshot
from kubefolio.collect.recording.history import skim_history
from kubefolio.collect.stated.statements import add_statements
from kubefolio.config.load import load_settings
from kubefolio.config.overrides import override
from kubefolio.config.project import Project
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet, cluster_of, fields_of, readings
from kubefolio.facts.fleet import unread
from kubefolio.facts.problems import is_failure
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.pipeline.steps import SiteFacts
from kubefolio.sources.gitops.files.settings import is_git_url
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.kubernetes.reach import find_obstacles, identify_cluster
from kubefolio.support.problems import Problem, ReportProblems, Severity

_PATIENCE_S = 4.5
"""With the half second that late attempts get to end, a commit waits for five seconds."""
_NOT_ASKED = Missing("a commit doesn't wait for it", "failed")
_MAX_NAMED = 3
_EARLIER = "your last snapshot or build"
_NO_NAMES = "none of the site's private names are known here. While its sources answer, run: kubefolio check"


class CommitCheck:
    """Reads the site of a commit, and judges the findings about it. It records nothing."""

    def __init__(self, project: Project) -> None:
        """Read the site's snapshots, and the present names of the clusters that answer in time."""
        self._clusters = {name: project.of_cluster(name) for name in project.settings.clusters or ("",)}
        self._reader = _QuickReader(self._clusters)
        self.site = open_site_with(project, self._read_facts)

    def _read_facts(self, setup: Setup, report: ReportProblems) -> SiteFacts:
        """Read the snapshots, and add the clusters' present names. A cluster without a snapshot gives the facts too."""
        saved = {}
        for name, own in self._clusters.items():
            if file := _find_snapshot(own.settings):
                saved[name] = file
        problems: list[Problem] = []
        with TemporaryDirectory(prefix="kubefolio-") as folder:
            files = dict(saved)
            for name, own in self._clusters.items():
                if name not in saved and own.settings.sources.is_live:
                    files[name] = f"{folder}/{len(files)}.json"
                    write_snapshot(self._read_without_snapshot(name, own), Path(files[name]))
            facts = inspect_facts(_use_snapshots(setup.project, files), setup.wanted, problems.extend)
        report(problem for problem in problems if problem.severity > Severity.NOTE)
        if not facts.edition.names or facts.edition.facts.example:
            return facts
        return replace(facts, edition=self._add_present_names(facts.edition, setup.project, saved))

    def _read_without_snapshot(self, name: str, project: Project) -> FactSet:
        """Return the facts that are quick to get. The others count as an outage, so nothing is judged by them."""
        own = project.settings
        sources = own.sources
        facts = FactSet()
        not_asked = fields_of("prometheus") if sources.prometheus else ()
        if sources.kubernetes:
            if in_cluster := self._reader.read(name, _recall_cluster_id(own)):
                facts = in_cluster
            else:
                not_asked += fields_of("kubernetes")
        if sources.gitops and sources.kubernetes and is_git_url(sources.gitops.url):
            not_asked += fields_of("gitops")
        elif sources.gitops:  # it's a folder, or the only source of names
            in_git = _read(project, SourcesSettings(gitops=sources.gitops))
            facts = _take_fields(facts, in_git, fields_of("gitops"))
            if not sources.kubernetes:
                facts = _take_fields(facts, in_git, ["named_kinds"])
        if not facts.named_kinds:
            not_asked += ("named_kinds",)
        return _take_fields(facts, unread(_NOT_ASKED, own.kinds), not_asked)

    def _add_present_names(self, edition: Edition, project: Project, with_snapshot: Collection[str]) -> Edition:
        """Return an edition whose scan also looks for the names that the clusters with a snapshot have now."""
        sources_of_names = []
        for cluster in edition.clusters:
            snapshots = [Snapshot(cluster.facts)]
            if cluster.name in with_snapshot and (facts := self._reader.read(cluster.name, cluster_of(cluster.facts))):
                own = self._clusters[cluster.name].settings
                stated = add_statements(facts, own, may_be_old=True, is_unattended=True)
                snapshots.append(Snapshot(facts, list_scan_names(own, stated)))
            sources_of_names.append(snapshots)
        if not any(snapshots[1:] for snapshots in sources_of_names):
            return edition
        knew_all = edition.names_known == "all"
        edition = replace(edition, names_known="all")  # adding names says if some are still missing
        edition = add_scan_names(edition, project.settings, sources_of_names, list_last_data(project))
        return replace(edition, names_known="all") if knew_all else edition

    def judge(self, findings: Sequence[ResultLine]) -> list[ResultLine]:
        """Return what matters for a commit. What couldn't be verified doesn't stop it, unless no name is known."""
        judged = [finding for finding in findings if finding.level != "unverified"]
        if not self.site.edition.names:  # the private site isn't scanned
            return judged
        if any(finding.level == "unverified" and finding.area == "Pages" for finding in findings):
            # Missing data may have ended the trial build before its scan.
            judged += (leak for leak in scan_pages(self.site) if not _has_error_at(leak, judged))
        has_no_names = self.site.edition.names_known == "none"
        for name, failure in self._reader.failures.items():
            text = failure if has_no_names else f"{failure}, so names that are newer than {_EARLIER} weren't looked for"
            judged.append(ResultLine("warning", f"{name}: {text}" if name else text, "Names"))
        if (
            self.site.edition.names.private_aliases and self._reader.has_live_sources
        ):  # only the key tells which they are
            judged += examine_key(self.site.settings)
        if has_no_names and self._reader.has_live_sources:
            judged.append(ResultLine("unverified", _NO_NAMES, "Names"))
        return judged


class _QuickReader:
    """Reads those of a site's clusters that answer in time, however long they take then."""

    def __init__(self, clusters: dict[str, Project]) -> None:
        self._clusters = clusters
        self._sources = {name: _find_sources(own.settings) for name, own in clusters.items()}
        self._obstacles: dict[KubernetesSettings, str] | None = None
        self.has_live_sources = any(own.settings.sources.is_live for own in clusters.values())
        self.failures: dict[str, str] = {}
        """What couldn't be read, by cluster."""

    def read(self, name: str, cluster_id: str) -> FactSet | None:
        """Return a cluster's objects. The current context only counts if it leads to the cluster with this ID."""
        sources = self._sources[name]
        if not sources.kubernetes and (sources.is_live or not cluster_id):  # the site has no cluster
            return None
        cluster = sources.kubernetes or KubernetesSettings()
        if obstacle := self._find_obstacle(cluster):
            self.failures[name] = f"the cluster wasn't read ({obstacle})"
            return None
        follows_current_context = not (cluster.context or cluster.dump)
        accepted_ids = (cluster_id, "") if sources.kubernetes else (cluster_id,)  # many roles can't list namespaces
        if follows_current_context and cluster_id and identify_cluster(cluster) not in accepted_ids:
            self.failures[name] = "the current context is another cluster"
            return None
        facts = _read(self._clusters[name], SourcesSettings(cluster))
        if lists_nothing(facts):
            self.failures[name] = "the cluster wasn't read (nothing in it can be listed)"
            return None
        if failed := [kind.replace("_", " ") for kind, reading in readings(facts) if is_failure(reading.value)]:
            self.failures[name] = f"the cluster's {shorten(failed, _MAX_NAMED)} weren't read"
        return facts

    def _find_obstacle(self, cluster: KubernetesSettings) -> str:
        """Return why a cluster is out of reach. The first call asks all of them, so that the waits don't add up."""
        if self._obstacles is None:
            with_cluster = [sources for sources in self._sources.values() if sources.kubernetes or not sources.is_live]
            wanted = [sources.kubernetes or KubernetesSettings() for sources in with_cluster]
            with working("Connecting"):
                self._obstacles = find_obstacles(wanted, _PATIENCE_S)
        return self._obstacles.get(cluster, "")


def _find_sources(own: Settings) -> SourcesSettings:
    """Return a cluster's sources, even if `--from` names a snapshot, as an installed hook may."""
    if own.sources.is_live or own.cluster_names:
        return own.sources
    with override(sources=[]):
        return load_settings(CONFIG).sources


def _find_snapshot(own: Settings) -> str:
    """Return the snapshot that a cluster's pages are built from; empty if there's none."""
    if not own.sources.is_live:
        return own.snapshot or ""
    if read_mode() == "live":  # the pod reads the cluster, so a snapshot may be of any age
        return ""
    candidates = [own.snapshot] if own.cluster_names else [own.snapshot, name_snapshot()]
    return next((file for file in candidates if file and has_snapshot(Path(file))), "")


def _recall_cluster_id(own: Settings) -> str:
    """Return the ID of the cluster that the history ends with; empty if there's none, or it was rebuilt since."""
    past = skim_history(own.history)
    if not past or past[-1].cluster in own.rebuilt_from:
        return ""
    return past[-1].cluster


def _use_snapshots(project: Project, files: dict[str, str]) -> Project:
    """Return the site in which each cluster's only source is its file."""
    if not project.settings.clusters:
        return project.with_settings(sources=SourcesSettings(), snapshot=files.get(""))
    clusters = {}
    for name, cluster in project.settings.clusters.items():
        clusters[name] = structs.replace(cluster, sources=SourcesSettings(), snapshot=files[name])
    return project.with_settings(clusters=clusters)


def _read(project: Project, sources: SourcesSettings) -> FactSet:
    with working("Reading"):
        return read_without_saving(project, sources)


def _take_fields(facts: FactSet, source: FactSet, fields: Sequence[str]) -> FactSet:
    return structs.replace(facts, **{field: getattr(source, field) for field in fields})


def _has_error_at(leak: ResultLine, findings: Sequence[ResultLine]) -> bool:
    return any(each.level == "error" and (each.file, each.line) == (leak.file, leak.line) for each in findings)
