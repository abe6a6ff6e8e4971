"""The last data of each source. Every live read keeps them; a preview or a site that stays online shows them.

They're kept with their private values, because the gate must still know what to look for if the cluster is down.
So they're in the cache or on the pod's volume, for the owner only, and never in the folder that's served.
A site has one folder, with a file `NAME.SOURCES-ID.json` for each cluster that has answered from the same sources.
"""

from __future__ import annotations

import os
import shlex
from collections.abc import Iterable
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from typing import Any

from msgspec.structs import replace

from kubefolio.config.mkdocs_yml import locate_config, read_config
from kubefolio.config.overrides import read_overrides
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.core.errors import SnapshotError
from kubefolio.core.files import cache_folder, read_if_there, write_whole
from kubefolio.core.git_ignore import ignore_folder
from kubefolio.core.terminal import is_owners_computer
from kubefolio.facts.base import NOT_RECORDED, PENDING, Missing, Origin, Reading
from kubefolio.facts.factset import FactSet, cluster_of, readings
from kubefolio.facts.merge import seen
from kubefolio.facts.problems import is_failure
from kubefolio.facts.snapshot import Outline, decode_snapshot, read_snapshot, write_snapshot
from kubefolio.model.track_record import find_track_record
from kubefolio.pipeline.callbacks import Warn, ignore
from kubefolio.pipeline.policy import DEFAULT, Policy
from kubefolio.pipeline.reading.fallback import stand_in
from kubefolio.pipeline.reading.losses import (
    find_restriction,
    find_shortfall,
    has_own_workloads,
    is_empty,
    is_other_cluster,
    list_lacking,
    lists_nothing,
)
from kubefolio.pipeline.reading.named_kinds import complete_named
from kubefolio.pipeline.reading.track_record import wants_track_record
from kubefolio.sources.gitops.files.settings import is_git_url
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.kubernetes.kubeconfig import KubeconfigError, read_kubeconfig

_MAX_FILES = 8
"""For each of a site's clusters. Dumps with a date in their names would add a file each day."""
_NO_ID = "unknown"
"""Stands for a cluster whose namespaces could never be listed, once an empty one answers in its place."""


def find_last_data(target: Path) -> Path:
    """Return the folder for the last data of the site that's published in `target`."""
    return (find_volume() or cache_folder()) / "last" / sha256(bytes(target.absolute())).hexdigest()[:16]


def find_preview_data(config_file: Path, sources: SourcesSettings) -> Path:
    """Return the folder in which 1.7.0 kept the data of these sources. Its name still stands for them."""
    cluster = sources.kubernetes and _identify_cluster(sources.kubernetes)
    git = sources.gitops
    repository = git and (_identify_repository(git.url), git.ref, git.path, git.environment)
    return find_last_data(config_file.resolve().parent / sha256(ascii((cluster, repository)).encode()).hexdigest())


def _identify_cluster(settings: KubernetesSettings) -> object:
    """Return what tells a cluster from others while it's down. Many contexts are called `default`."""
    if settings.dump:
        return os.path.realpath(settings.dump)
    try:
        kubeconfig = read_kubeconfig(settings.kubeconfig)
        cluster = kubeconfig.select(settings.context).cluster
    except KubeconfigError:
        return settings.context
    context = settings.context or kubeconfig.current_context
    return context, cluster.get("certificate-authority-data") or cluster["server"]


def _identify_repository(source: str) -> str:
    return source if is_git_url(source) else os.path.realpath(source)


def list_last_data(config_file: Path, policy: Policy = DEFAULT) -> list[Path]:
    """Return all files with a site's last data, the newest first."""
    folders = filter(None, (_find_folder(config_file), policy.last_data))
    files = {file.name: file for folder in folders for file in folder.glob("*.*-*.json")}
    times = {}
    for file in files.values():
        with suppress(OSError):  # another build has just removed it
            times[file] = file.stat().st_mtime_ns
    return sorted(times, key=times.__getitem__, reverse=True)


def _find_folder(config_file: Path) -> Path:
    """Return a site's folder, whatever its configuration is called."""
    return find_last_data(config_file.resolve().with_name("mkdocs.yml"))


class LastData:
    """The files of one of a site's clusters. A reading only replaces the file with its own cluster ID."""

    def __init__(self, settings: Settings, config_file: Path, policy: Policy = DEFAULT) -> None:
        """Take the cluster's settings, and move the files of earlier releases to their place."""
        self._settings = settings
        self._config_file = config_file
        self._policy = policy
        self._name = next(iter(settings.cluster_names), "cluster")
        self._folder = policy.last_data or _find_folder(config_file)
        former_folder = policy.last_data or find_preview_data(config_file, settings.sources)
        self._sources = former_folder.name
        # `try` has no site, and CI may upload its cache.
        self._is_owners_site = is_owners_computer() and locate_config(config_file).is_file()
        self.is_kept = self._is_owners_site or policy.shows_last_data
        with suppress(OSError):  # the next reading tries again
            self._move_old_files(former_folder / f"{self._name}.json")

    def _move_old_files(self, own: Path) -> None:
        """Take over the files of 1.6.0 and 1.7.0. `own` is that of today's sources, and an index listed the others."""
        index = find_last_data(locate_config(self._config_file).resolve()) / f"{self._name}.paths"
        listed = [Path(os.fsdecode(line)) for line in (read_if_there(index) or b"").splitlines()]
        sources = {file: file.parent.name for file in (own, *listed)}
        if self._policy.shows_last_data:
            sources |= dict.fromkeys(_list_earlier_files(own, self._config_file, self._policy), self._sources)
        for file, label in sources.items():
            if facts := _read_outline(file):
                target = self.locate(cluster_of(facts), label)
                make_private_folder(self._folder)
                if not target.exists() or target.stat().st_mtime <= file.stat().st_mtime:
                    file.replace(target)
                file.unlink(missing_ok=True)
        index.unlink(missing_ok=True)

    def locate(self, cluster_id: str, sources: str = "") -> Path:
        """Return the file of a cluster. The ID is empty while its namespaces can't be listed."""
        return self._folder / f"{self._name}.{sources or self._sources}-{cluster_id}.json"

    def _list_files(self, sources: str = "*") -> list[Path]:
        pattern = self.locate("*", sources).name
        return [file for file in list_last_data(self._config_file, self._policy) if file.match(pattern)]

    def keep(self, live: FactSet, warn: Warn = ignore) -> FactSet:
        """Add live facts to the last data, and return them with that data for what can't be read now."""
        policy = self._policy
        if not self.is_kept:
            return live
        if live.queries.origin.is_pending:
            return self._keep_earlier_metrics(live, warn)
        file = self.locate(cluster_of(live))
        if not policy.shows_last_data and wants_track_record(self._settings, self._config_file):
            live = _carry_track_record(live, file)
        # A preview has no --accept-loss, so it follows a role that was narrowed.
        accepts_loss = policy.accepts_loss or (policy.is_serving and not lists_nothing(live))
        facts = complete_from(live, self._list_files(self._sources), warn, accepts_loss=accepts_loss)
        try:
            self._write(facts, file)
        except (SnapshotError, OSError):
            warn(f"{file}: the last data can't be kept. Set XDG_CACHE_HOME to a folder that can be written")
        if self._is_owners_site and policy.last_data:  # the site's other builds scan for a server's names too
            with suppress(OSError):
                folder = make_private_folder(_find_folder(self._config_file))
                (folder / file.name).symlink_to(file)
        return facts

    def _keep_earlier_metrics(self, live: FactSet, warn: Warn) -> FactSet:
        """Keep all but the pending metrics, and return the facts with the last ones, if there are any."""
        outlines = filter(None, map(_read_outline, self._list_files(self._sources)))
        earlier = next((last.queries for last in outlines if not is_other_cluster(last, live)), live.queries)
        if isinstance(earlier.value, Missing):
            unrecorded = Reading[Any](NOT_RECORDED, Origin("prometheus", ""))
            return replace(self.keep(replace(live, queries=unrecorded), warn), queries=live.queries)
        facts = self.keep(replace(live, queries=earlier), warn)
        return replace(facts, queries=Reading(earlier.value, replace(earlier.origin, failure=PENDING)))

    def _write(self, facts: FactSet, file: Path) -> None:
        make_private_folder(self._folder)
        of_outage = self.locate("")
        for replaced in {file, of_outage}:
            self._copy_if_needed(replaced, facts)
        write_snapshot(facts, file)
        if file != of_outage:
            of_outage.unlink(missing_ok=True)
        by_worth = dict.fromkeys((file, *self._list_unconfirmed(_read_id(file)), *self._list_files()))
        for surplus in list(by_worth)[_MAX_FILES:]:
            surplus.unlink(missing_ok=True)

    def _copy_if_needed(self, replaced: Path, facts: FactSet) -> None:
        """Keep a copy of a file that has more than these facts. No page shows it, but the scan has its names."""
        last = _read_outline(replaced)
        if last is None:
            return
        if not cluster_of(last) and has_own_workloads(last) and is_empty(facts):
            write_whole(self.locate(_NO_ID), replaced.read_bytes())
        elif lacking := list_lacking(facts, last):
            label = sha256(ascii(lacking).encode()).hexdigest()[:16]  # in place of the sources
            write_whole(self.locate(_read_id(replaced), label), replaced.read_bytes())

    def _list_unconfirmed(self, own_id: str) -> list[Path]:
        """Return the newest file of each other cluster that `rebuilt_from` doesn't name, the largest first."""
        newest = {_read_id(file): file for file in reversed(self._list_files())}
        settled = ("", own_id, *self._settings.rebuilt_from)
        files = [file for cluster_id, file in newest.items() if cluster_id not in settled]
        # A reinstallation can take many attempts, and each leaves the small file of an empty cluster.
        return sorted(files, key=os.path.getsize, reverse=True)

    def describe_predecessor(self, facts: FactSet) -> str:
        """Return how to see the cluster that this one has replaced, unless the owner has confirmed the rebuild."""
        for file in self._list_unconfirmed(cluster_of(facts)):
            last = _read_outline(file)
            if not last or not has_own_workloads(last):
                continue
            chosen = f"--from {self._name} " if self._settings.cluster_names else ""
            step = f"To see its private site: kubefolio serve {chosen}--from {shlex.quote(str(file))}"
            former_id = _read_id(file)
            if lists_nothing(facts):
                if self.locate(former_id).exists():  # it's of these sources, and the owner has accepted its loss
                    return ""
                return f"the only last data is from other sources, such as an older kubeconfig. {step}"
            is_other = bool(cluster_of(facts)) or former_id == _NO_ID or is_empty(facts)
            # New certificates count as other sources, but so does a second cluster that runs beside this one.
            if is_other and (self.locate(former_id).exists() or _was_read_before(last, facts)):
                confirm = f'Once you have restored it, give the kubefolio plugin rebuilt_from: ["{former_id}"]'
                return f"the last data is from another cluster. {confirm}. {step}"
        return ""


def keep_last_data(
    live: FactSet, settings: Settings, config_file: Path, policy: Policy = DEFAULT, warn: Warn = ignore
) -> FactSet:
    """Add a cluster's live facts to its last data, and return them with that data for what can't be read now."""
    return LastData(settings, config_file, policy).keep(live, warn)


def make_private_folder(folder: Path) -> Path:
    """Create a folder for the owner alone, and return it."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    ignore_folder(folder)  # the cache may be inside a repository
    return folder


def _read_outline(file: Path) -> FactSet | None:
    """Return enough of a file to see what it has; None if it's missing or damaged."""
    try:
        return decode_snapshot(file.read_bytes(), str(file), Outline)
    except (SnapshotError, OSError):
        return None


def _read_id(file: Path) -> str:
    return file.stem.rpartition("-")[2]


def _was_read_before(last: FactSet, successor: FactSet) -> bool:
    """Return whether a cluster last answered before another one was installed."""
    read_at = last.namespaces.origin.observed_at
    installed_at = next((namespace.created_at for namespace in seen(successor.namespaces) if namespace.cluster), None)
    return bool(read_at and installed_at and read_at <= installed_at)


def _carry_track_record(live: FactSet, file: Path) -> FactSet:
    """Return the facts with the file's track record if they have none, as `check` and `diff` don't read it."""
    repository = next(iter(seen(live.repository)), None)
    if repository is None or repository.track_record:
        return live
    try:
        track_record = find_track_record(read_snapshot(file))
    except SnapshotError:
        return live
    repository = replace(repository, track_record=track_record)
    return replace(live, repository=replace(live.repository, value=(repository,)))


def _list_earlier_files(file: Path, config_file: Path, policy: Policy) -> list[Path]:
    """Return where 1.6.0 kept the same data. Its builds went by the site's folder, whichever cluster they read."""
    has_other_sources = "sources" in read_overrides()
    folders = [file.parent]
    if not policy.last_data and (policy.stays_online or not has_other_sources):
        site_dir = policy.site_dir or str(read_config(config_file).get("site_dir") or "site")
        folders.append(find_last_data(config_file.parent / site_dir))
    names = (file.name, "cluster.json") if has_other_sources else (file.name,)
    return [folder / name for folder in folders for name in names if folder / name != file]


def complete_from(live: FactSet, files: Iterable[Path], warn: Warn, *, accepts_loss: bool) -> FactSet:
    """Return the live facts, with those of the first file of the same cluster for what can't be read now."""
    asked = [reading for _, reading in readings(live)] + [kind.counts for kind in live.named_kinds]
    if not any(map(find_shortfall, asked)):
        return live
    for file in files:
        try:
            last = read_snapshot(file)
        except SnapshotError:
            warn(f"{file}: the last data can't be read, and are replaced")
            continue
        if not is_other_cluster(last, live):
            return _complete(live, last, accepts_loss=accepts_loss)
    return live


def _complete(live: FactSet, last: FactSet, *, accepts_loss: bool) -> FactSet:
    """Replace whole readings only: the answer to a single query has no date of its own to show."""
    # A reinstalled cluster refuses the old service account, but still says which kinds it lacks, such as Velero's.
    # That would erase the old cluster's backups. So if nothing can be listed, every kind counts as unreadable.
    lockout = find_shortfall(live.deployments) if lists_nothing(live) else None

    def choose(reading: Reading[Any], recorded: Reading[Any]) -> Reading[Any]:
        shortfall = find_shortfall(reading) or (lockout if reading.origin.source == "kubernetes" else None)
        is_lost = not accepts_loss and _extent(reading) < _extent(recorded)
        if shortfall and (is_lost or is_failure(shortfall)):
            return stand_in(recorded, shortfall) or reading
        return reading

    replacements = {name: choose(reading, getattr(last, name)) for name, reading in readings(live)}
    return replace(live, named_kinds=complete_named(live, last, choose), **replacements)


def _extent(reading: Reading[Any]) -> int:
    """Return how much was read, for comparing: nothing, some namespaces, or everything."""
    if isinstance(reading.value, Missing):
        return 0
    return 1 if find_restriction(reading) else 2


def find_volume() -> Path | None:
    """Return the folder for the last site and the last data; None if the pod has no volume."""
    folder = os.environ.get("KUBEFOLIO_VOLUME")
    return Path(folder) if folder else None
