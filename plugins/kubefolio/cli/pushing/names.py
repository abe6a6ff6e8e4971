"""The private names that the hook looks for: those that the clusters have now, and those of snapshots and last data.

Nothing is redacted, measured or recorded. A push doesn't wait for Prometheus, nor long for a cluster that's away.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path

from msgspec import structs

from kubefolio.cli.deploy.writers.snapshot_name import name_snapshot
from kubefolio.cli.terminal.output import ResultLine, shorten, working
from kubefolio.collect.edition import Edition
from kubefolio.collect.name_survey import survey_for_scan
from kubefolio.collect.read import read_without_saving
from kubefolio.collect.reading.collected import has_snapshot, open_newest
from kubefolio.collect.reading.last_data import list_last_data
from kubefolio.collect.reading.losses import lists_nothing
from kubefolio.collect.reading.scan_names import add_scan_names
from kubefolio.collect.reading.snapshots import Snapshot
from kubefolio.collect.recording.history import skim_history
from kubefolio.collect.site_key import refuse_foreign_key
from kubefolio.collect.stated.statements import add_statements
from kubefolio.config.project import Project
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.facts.factset import FactSet, cluster_of, fields_of, readings
from kubefolio.facts.problems import is_failure
from kubefolio.sources.gitops.files.settings import is_git_url
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.kubernetes.reach import find_obstacles, identify_cluster
from kubefolio.support.errors import SettingsError

_PATIENCE_S = 4.5
"""With the half second that late attempts get to end, a push waits for five seconds."""
_MAX_NAMED = 3
_EARLIER = "your last snapshot or build"
_NO_NAMES = "none of the site's private names are known here. While its sources answer, run: kubefolio check"


class PrivateNames:
    """The names of a site's clusters, with the owner's decisions."""

    def __init__(self, project: Project) -> None:
        """Read the site's snapshots, and the present names of the clusters that answer in time."""
        clusters = {name: project.of_cluster(name) for name in project.settings.clusters or ("",)}
        self._reader = _QuickReader(clusters)
        settings = project.settings
        if settings.is_example:  # its names are invented
            by_cluster = [[Snapshot(FactSet(example=True))]]
        else:
            by_cluster = [snapshots for name, own in clusters.items() if (snapshots := self._read_cluster(name, own))]
        shown = tuple(snapshot.facts for snapshots in by_cluster for snapshot in snapshots)
        try:
            edition = survey_for_scan(settings, shown)
        except SettingsError:
            refuse_foreign_key(settings, "your private names can't be looked for")  # which names the cause better
            raise
        self.edition: Edition = add_scan_names(edition, settings, by_cluster, list_last_data(project))
        self._knows_names = bool(self.edition.remembered_ids) or any(facts.edition == "private" for facts in shown)

    def _read_cluster(self, name: str, project: Project) -> list[Snapshot]:
        """Return the facts of a cluster that are quick to get, and then its snapshot. Either may be missing."""
        own = project.settings
        file = _find_snapshot(own)
        saved = [open_newest(Path(file), own.aliases)] if file else []
        facts = self._reader.read(name, cluster_of(saved[0].facts) if saved else _recall_cluster_id(own))
        gitops = own.sources.gitops
        has_other_names = saved or own.sources.kubernetes
        if gitops and not (has_other_names and is_git_url(gitops.url)):
            in_git = _read(project, SourcesSettings(gitops=gitops))
            facts = _take_fields(facts, in_git, fields_of("gitops")) if facts else in_git
        if not facts:
            return saved
        return [Snapshot(add_statements(facts, own, may_be_old=True, is_unattended=True)), *saved]

    def describe_gaps(self) -> Iterator[ResultLine]:
        """Yield what couldn't be read. That only stops a push if no name is known."""
        has_no_names = not self._knows_names
        for name, failure in self._reader.failures.items():
            text = failure if has_no_names else f"{failure}, so names that are newer than {_EARLIER} weren't looked for"
            yield ResultLine("warning", f"{name}: {text}" if name else text, "Names")
        if has_no_names and self._reader.has_live_sources:
            yield ResultLine("unverified", _NO_NAMES, "Names")


class _QuickReader:
    """Reads those of a site's clusters that answer in time, however long they take then."""

    def __init__(self, clusters: dict[str, Project]) -> None:
        self._clusters = clusters
        self._sources = {name: own.settings.sources for name, own in clusters.items()}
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


def _find_snapshot(own: Settings) -> str:
    """Return the file of a cluster's snapshot; empty if there's none."""
    if not own.sources.is_live:
        return own.snapshot or ""
    candidates = [own.snapshot] if own.cluster_names else [own.snapshot, name_snapshot()]
    return next((file for file in candidates if file and has_snapshot(Path(file))), "")


def _recall_cluster_id(own: Settings) -> str:
    """Return the ID of the cluster that the history ends with; empty if there's none, or it was rebuilt since."""
    past = skim_history(own.history)
    if not past or past[-1].cluster in own.rebuilt_from:
        return ""
    return past[-1].cluster


def _read(project: Project, sources: SourcesSettings) -> FactSet:
    with working("Reading"):
        return read_without_saving(project, sources)


def _take_fields(facts: FactSet, source: FactSet, fields: Sequence[str]) -> FactSet:
    return structs.replace(facts, **{field: getattr(source, field) for field in fields})
