"""Save each cluster's last data in files, and find those again. Every live read saves the data.

A preview, or a site that stays online, shows it when a source fails: see `completion.py`. Any public build scans for
the private names in it, also while the cluster is down. So the files aren't redacted. They're in the cache or on the
pod's volume, for the owner only, and never in the folder that's served.

A site has one folder, with files called `NAME.SOURCES-ID.json`:

- NAME is the key under `clusters`, or `cluster` for a site without that option.
- SOURCES, the sources key, is a hash of what the data was read from, such as the context and the repository.
  In a copy that's only kept for its names, `+` and another hash follow. So that copy is never shown.
- ID is the cluster's ID, which changes when it's reinstalled. It's empty if the namespaces couldn't be listed.
"""

from __future__ import annotations

import os
import shlex
from contextlib import suppress
from datetime import datetime
from hashlib import sha256
from pathlib import Path
from typing import Any

from msgspec.structs import replace

from kubefolio.collect.policy import DEFAULT, Policy
from kubefolio.collect.reading.completion import complete_from
from kubefolio.collect.reading.losses import (
    has_own_workloads,
    is_empty,
    is_newer,
    is_other_cluster,
    list_lacking,
    lists_nothing,
    supersedes,
)
from kubefolio.config.mkdocs_yml import locate_config
from kubefolio.config.overrides import read_overrides
from kubefolio.config.project import Project
from kubefolio.config.settings import SourcesSettings
from kubefolio.facts.base import NOT_RECORDED, PENDING, Missing, Origin, Reading
from kubefolio.facts.factset import FactSet, cluster_of, observation_times
from kubefolio.facts.merge import seen
from kubefolio.facts.migrations.caches import list_unnamed_files, move_last_data
from kubefolio.facts.snapshot import Outline, decode_snapshot, read_snapshot, write_snapshot
from kubefolio.model.track_record import find_track_record
from kubefolio.sources.gitops.files.settings import is_git_url
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.kubernetes.kubeconfig import KubeconfigError, read_kubeconfig
from kubefolio.support.errors import SnapshotError
from kubefolio.support.files import cache_folder, write_whole
from kubefolio.support.git_ignore import ignore_folder
from kubefolio.support.problems import Problem, ReportProblems, Severity, ignore
from kubefolio.support.terminal import is_owners_computer

_MAX_FILES = 8
"""For each of a site's clusters. Dumps with a date in their names would add a file each day."""
_NO_ID = "unknown"
"""The ID in the file name of a cluster whose namespaces could never be listed, once an empty cluster replaces it."""


def find_volume() -> Path | None:
    """Return the pod's volume, which has the last site and the last data; None outside a pod, or if it has none."""
    folder = os.environ.get("KUBEFOLIO_VOLUME")
    return Path(folder) if folder else None


def find_last_data(target: Path) -> Path:
    """Return a folder for last data, on the pod's volume or else in the cache.

    Its name is a hash of `target`, a path that identifies the site: its `mkdocs.yml`, or where it's published.
    """
    root = find_volume() or cache_folder()
    return root / "last" / sha256(bytes(target.absolute())).hexdigest()[:16]


def _find_site_folder(config_file: Path) -> Path:
    """Return the folder of a site's last data. It's the same whatever the site's configuration file is called."""
    return find_last_data(config_file.resolve().with_name("mkdocs.yml"))


def find_sources_folder(config_file: Path, sources: SourcesSettings) -> Path:
    """Return a path in the cache whose name is the sources key: a hash of the site, the cluster and the repository.

    The key is a part of each saved file's name, so data from another context or branch never stands in for these
    sources. Nothing is written at the path itself. It's only read to migrate the last data that 1.7.0 saved there.
    """
    cluster = None
    if sources.kubernetes:
        cluster = _identify_cluster(sources.kubernetes)
    repository = None
    if git := sources.gitops:
        repository = (_identify_repository(git.url), git.ref, git.path, git.environment)
    digest = sha256(ascii((cluster, repository)).encode()).hexdigest()
    return find_last_data(config_file.resolve().parent / digest)


def _identify_cluster(settings: KubernetesSettings) -> object:
    """Return a value that identifies the configured cluster without asking it, since it may be down."""
    if settings.dump:  # saved output of kubectl; its path must resolve the same once the file is gone
        return os.path.realpath(settings.dump)
    try:
        kubeconfig = read_kubeconfig(settings.kubeconfig)
        cluster = kubeconfig.select(settings.context).cluster
    except KubeconfigError:  # the kubeconfig is missing or lacks the context
        return settings.context
    context = settings.context or kubeconfig.current_context
    # Many contexts are called `default`, so the name isn't enough.
    return context, cluster.get("certificate-authority-data") or cluster["server"]


def _identify_repository(source: str) -> str:
    """Return a Git repository's URL as it is, or the real path of a local one, even if that folder is gone."""
    return source if is_git_url(source) else os.path.realpath(source)


def list_last_data(project: Project, policy: Policy = DEFAULT) -> list[Path]:
    """Return all files with a site's last data, of any cluster and any sources, the newest first."""
    folders = [_find_site_folder(project.config_file)]
    if policy.last_data:  # a build for a server saves in a separate folder
        folders.append(policy.last_data)
    files_by_name = {}  # the site's folder may link to a server's file, which is only listed once
    for folder in folders:
        for file in folder.glob("*.*-*.json"):
            files_by_name[file.name] = file
    modified_at = {}
    for file in files_by_name.values():
        with suppress(OSError):  # another build has just removed it
            modified_at[file] = file.stat().st_mtime_ns
    return sorted(modified_at, key=modified_at.__getitem__, reverse=True)


class LastData:
    """The saved files of a single cluster of a site.

    New facts only replace the file with the same cluster ID. So a reinstalled, empty cluster doesn't erase the data
    that the owner needs to restore it.
    """

    def __init__(self, project: Project, policy: Policy, *, keeps_track_record: bool) -> None:
        """Choose the folder and file names for a project's cluster, and move files with an older name there.

        `keeps_track_record` says that the site shows one, so that facts without it mustn't erase the saved one.
        """
        settings = project.settings
        config_file = project.config_file
        self._project = project
        self._keeps_track_record = keeps_track_record
        self._policy = policy
        self._cluster_name = next(iter(settings.cluster_names), "cluster")  # a site's only cluster has no name
        # A server's clone moves with each commit, so its policy names a folder that stays the same.
        self._folder = policy.last_data or _find_site_folder(config_file)
        sources_folder = policy.last_data or find_sources_folder(config_file, settings.sources)
        self._sources_key = sources_folder.name
        self._is_site_on_owners_computer = is_owners_computer() and locate_config(config_file).is_file()
        # Other builds only save what they show: `try` has no site, and CI may upload its cache.
        self.is_kept = policy.saves_last_data and (self._is_site_on_owners_computer or policy.shows_last_data)
        with suppress(OSError):  # the next build tries again
            self._migrate_files(sources_folder)

    def locate(self, cluster_id: str, sources: str = "") -> Path:
        """Return the path for the last data of the cluster with this ID, which is empty if it couldn't be read.

        `sources` is the hash of what the data was read from. By default, it's that of the configured sources.
        """
        return self._folder / f"{self._cluster_name}.{sources or self._sources_key}-{cluster_id}.json"

    def _list_files(self, sources_key: str = "*") -> list[Path]:
        """Return this cluster's files with any cluster ID, the newest first. `sources_key` limits them to a source."""
        pattern = self.locate("*", sources_key).name
        return [file for file in list_last_data(self._project, self._policy) if file.match(pattern)]

    def keep(self, live: FactSet, report: ReportProblems = ignore) -> FactSet:
        """Complete live facts from the last data where a reading failed, save the result, and return it.

        A build that saves no last data, as in CI, gets the live facts back. A failure to save only warns.
        """
        policy = self._policy
        if not self.is_kept:
            return live
        if live.queries.origin.is_pending:  # a preview is still reading Prometheus
            return self._save_with_earlier_metrics(live, report)
        file = self.locate(cluster_of(live))
        # `check` and `diff` read Git without the track record, and mustn't erase it for a site that shows it.
        if not policy.shows_last_data and self._keeps_track_record:
            live = _carry_track_record(live, file)
        # A preview has no --accept-loss, so it accepts a role that was narrowed, unless nothing can be listed.
        accepts_loss = policy.accepts_loss or (policy.is_serving and not lists_nothing(live))
        facts = complete_from(live, self._list_files(self._sources_key), report, accepts_loss=accepts_loss)
        try:
            self._save(facts, file)
        except SnapshotError, OSError:
            text = f"{file}: the last data can't be kept. Set XDG_CACHE_HOME to a folder that can be written"
            report([Problem(Severity.ADVICE, text)])
        if self._is_site_on_owners_computer and policy.last_data:
            self._link_into_site_folder()
        return facts

    def _link_into_site_folder(self) -> None:
        """Link the files of a `build --into` that isn't strict, so that other builds scan for their names."""
        for file in self._folder.glob(self.locate("*", "*").name):
            with suppress(OSError):  # such as when the link exists
                site_folder = make_private_folder(_find_site_folder(self._project.config_file))
                (site_folder / file.name).symlink_to(file)

    def _save_with_earlier_metrics(self, live: FactSet, report: ReportProblems) -> FactSet:
        """Do what `keep` does, for live facts whose metrics a preview is still reading.

        Pending metrics are never saved, so the file gets the earlier ones again. The result has those too, if there
        are any, and is still marked as pending.
        """
        earlier = self._find_saved_metrics(live)
        if earlier is None or isinstance(earlier.value, Missing):
            no_metrics = Reading[Any](NOT_RECORDED, Origin("prometheus", ""))
            facts = self.keep(replace(live, queries=no_metrics), report)
            return replace(facts, queries=live.queries)
        facts = self.keep(replace(live, queries=earlier), report)
        pending_origin = replace(earlier.origin, failure=PENDING)
        return replace(facts, queries=Reading(earlier.value, pending_origin))

    def _find_saved_metrics(self, live: FactSet) -> Reading[Any] | None:
        """Return the metrics in the newest readable file of the same sources and cluster; None if there's no file."""
        for file in self._list_files(self._sources_key):
            saved = _read_outline(file)
            if saved and not is_other_cluster(saved, live):
                return saved.queries
        return None

    def _save(self, facts: FactSet, file: Path) -> None:
        """Write the facts to `file`, after copying any data that this would erase. Then delete surplus files."""
        make_private_folder(self._folder)
        # While the namespaces can't be listed, as in an outage, facts have no ID. Facts with an ID replace those.
        file_without_id = self.locate("")
        for replaced in {file, file_without_id}:
            self._copy_before_replacing(replaced, facts)
        write_snapshot(facts, file)
        if file != file_without_id:
            file_without_id.unlink(missing_ok=True)
        self._delete_superseded_copies(facts)
        self._delete_surplus_files(file)

    def _delete_surplus_files(self, current: Path) -> None:
        """Delete all but `_MAX_FILES` of this cluster's files.

        The current file stays, then those of former clusters that the owner may still have to restore, then the newest.
        """
        former_clusters = self._list_other_clusters(_read_id(current))
        by_importance = list(dict.fromkeys((current, *former_clusters, *self._list_files())))
        for surplus in by_importance[_MAX_FILES:]:
            surplus.unlink(missing_ok=True)

    def _copy_before_replacing(self, file: Path, new_facts: FactSet) -> None:
        """Copy a file to another name if it has data that the facts which are about to replace it lack."""
        saved = _read_outline(file)
        if saved is None:
            return
        if not cluster_of(saved) and has_own_workloads(saved) and is_empty(new_facts):
            # The role can't list namespaces, so there's no ID to compare. But a cluster that had workloads and is
            # empty now was probably reinstalled, and the owner needs the old data to restore it.
            write_whole(self.locate(_NO_ID), file.read_bytes())
        elif is_newer(saved, new_facts) or _may_be_of_former_cluster(saved, new_facts):
            # An older dump has taken the last one's place, or the cluster isn't fully restored yet.
            self._copy_for_scan(file, observation_times(saved))
        elif lacking := list_lacking(new_facts, saved):  # as after a role was narrowed
            self._copy_for_scan(file, lacking)

    def _copy_for_scan(self, file: Path, loss: object) -> None:
        """Keep a copy of a file whose names the scan still needs. Each distinct `loss` has a single copy."""
        loss_key = sha256(ascii(loss).encode()).hexdigest()[:16]
        write_whole(self.locate(_read_id(file), f"{self._sources_key}+{loss_key}"), file.read_bytes())

    def _delete_superseded_copies(self, facts: FactSet) -> None:
        """Delete the scan's copies that these facts supersede. A former cluster's copies stay."""
        for copy in self._list_files(f"{self._sources_key}+*"):
            saved = _read_outline(copy)
            if saved and supersedes(facts, saved) and not _may_be_of_former_cluster(saved, facts):
                copy.unlink(missing_ok=True)

    def _list_other_clusters(self, current_id: str) -> list[Path]:
        """Return the newest file for each cluster ID other than the current one, the largest file first.

        It leaves out files without an ID, and clusters whose rebuild the owner has confirmed in `rebuilt_from`.
        """
        oldest_first = reversed(self._list_files())
        newest_by_id = {_read_id(file): file for file in oldest_first}
        skipped_ids = ("", current_id, *self._project.settings.rebuilt_from)
        files = [file for cluster_id, file in newest_by_id.items() if cluster_id not in skipped_ids]
        # A reinstallation can take many attempts, and each leaves the small file of an empty cluster.
        return sorted(files, key=os.path.getsize, reverse=True)

    def describe_predecessor(self, facts: FactSet) -> str:
        """Return advice on how to see the last data of a cluster that the one in `facts` has replaced.

        It's empty if there's no such cluster, or if the owner has confirmed the rebuild with `rebuilt_from`.
        """
        for file in self._list_other_clusters(cluster_of(facts)):
            former = _read_outline(file)
            if not former or not has_own_workloads(former):  # it's damaged, or has nothing to restore
                continue
            former_id = _read_id(file)
            has_same_sources = self.locate(former_id).exists()
            choose_cluster = f"--from {self._cluster_name} " if self._project.settings.cluster_names else ""
            step = f"To see its private site: kubefolio serve {choose_cluster}--from {shlex.quote(str(file))}"

            if lists_nothing(facts):  # the cluster is down or refuses us, and no last data stands in for it
                if has_same_sources:  # that data would stand in, but the owner has accepted its loss
                    return ""
                return f"the only last data is from other sources, such as an older kubeconfig. {step}"

            # If the role can't list namespaces, the facts have no ID. Then only an empty cluster shows a rebuild:
            # it's empty now, or it was when the former data was copied under `_NO_ID`.
            is_different_cluster = bool(cluster_of(facts)) or former_id == _NO_ID or is_empty(facts)
            # A rebuild with new certificates counts as other sources, but so does a second cluster that runs beside
            # the first. That one was still read after this one was installed.
            if is_different_cluster and (has_same_sources or _was_last_read_before_installation(former, facts)):
                confirm = f'Once you have restored it, give the kubefolio plugin rebuilt_from: ["{former_id}"]'
                return f"the last data is from another cluster. {confirm}. {step}"
        return ""

    def _migrate_files(self, sources_folder: Path) -> None:
        """Move last data that the cache has under an older name into this site's folder."""
        unnamed_files = []
        if self._policy.shows_last_data:  # no other build had any
            has_from_option = "sources" in read_overrides()
            output_folder = self._find_output_folder(has_from_option=has_from_option)
            unnamed_files = list_unnamed_files(
                self._cluster_name, sources_folder, output_folder, has_from_option=has_from_option
            )
        index_folder = find_last_data(locate_config(self._project.config_file).resolve())
        move_last_data(self._cluster_name, sources_folder, index_folder, unnamed_files, self._prepare_place)

    def _find_output_folder(self, *, has_from_option: bool) -> Path | None:
        """Return the cache's folder for the site's output folder; None for a server, or for a preview with --from."""
        policy = self._policy
        if policy.last_data or (has_from_option and not policy.stays_online):
            return None
        site_dir = self._project.folder / policy.site_dir if policy.site_dir else self._project.site_dir
        return find_last_data(site_dir)

    def _prepare_place(self, file: Path, sources_key: str) -> Path | None:
        """Return the path that a file's data belongs at, in a folder that exists; None if it's missing or damaged."""
        facts = _read_outline(file)
        if facts is None:
            return None
        make_private_folder(self._folder)
        return self.locate(cluster_of(facts), sources_key)


def make_private_folder(folder: Path) -> Path:
    """Create a folder that only the current user can open and that Git ignores, and return it."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    ignore_folder(folder)  # the cache may be inside a repository
    return folder


def _read_outline(file: Path) -> FactSet | None:
    """Return a file's facts, with only the names of pods and Deployments for speed; None if missing or damaged."""
    try:
        return decode_snapshot(file.read_bytes(), str(file), Outline)
    except SnapshotError, OSError:
        return None


def _read_id(file: Path) -> str:
    """Return the cluster ID from a file name of the form `NAME.SOURCES-ID.json`. It may be empty."""
    return file.stem.rpartition("-")[2]


def _was_last_read_before_installation(former: FactSet, current: FactSet) -> bool:
    """Return whether the `former` cluster was last read before the `current` one was installed; False if unknown."""
    last_read_at = former.namespaces.origin.observed_at
    # Only kube-system has the cluster's ID, and it's created when the cluster is installed.
    kube_system = next((namespace for namespace in seen(current.namespaces) if namespace.cluster), None)
    installed_at = kube_system.created_at if kube_system else None
    return bool(last_read_at and installed_at and last_read_at <= installed_at)


def _may_be_of_former_cluster(saved: FactSet, current: FactSet) -> bool:
    """Return whether the `current` cluster may have replaced the `saved` one, whose names the scan then still needs.

    Without both IDs, that's so if all its nodes and Deployments were created after the saved workloads were read.
    """
    if cluster_of(saved) and cluster_of(current):
        return is_other_cluster(saved, current)
    last_read_at = saved.deployments.origin.observed_at
    creation_times = [node.created_at for node in seen(current.nodes) if isinstance(node.created_at, datetime)]
    creation_times += [each.created_at for each in seen(current.deployments) if each.created_at]
    return bool(has_own_workloads(saved) and last_read_at and creation_times and last_read_at < min(creation_times))


def _carry_track_record(live: FactSet, file: Path) -> FactSet:
    """Return the live facts with the track record from `file`, if they have a repository without a track record.

    `check` and `diff` don't read past commits. If they erased the saved track record, a site would lack it once the
    Git server goes down.
    """
    repository = next(iter(seen(live.repository)), None)
    if repository is None or repository.track_record:
        return live
    try:
        track_record = find_track_record(read_snapshot(file))
    except SnapshotError:  # nothing was saved yet, or the file is damaged
        return live
    repository = replace(repository, track_record=track_record)
    return replace(live, repository=replace(live.repository, value=(repository,)))
