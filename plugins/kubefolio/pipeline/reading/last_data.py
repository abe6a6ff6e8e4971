"""The last data of each source. Every live read keeps them; a preview or a site that stays online shows them.

They're kept with their private values, because the gate must still know what to look for if the cluster is down.
So they're in the cache or on the pod's volume, for the owner only, and never in the folder that's served.
"""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from typing import Any

from msgspec.structs import replace

from kubefolio.config.mkdocs_yml import locate_config, read_config
from kubefolio.config.overrides import read_overrides
from kubefolio.config.settings import Settings, SourcesSettings
from kubefolio.core.errors import SnapshotError
from kubefolio.core.files import cache_folder, write_whole
from kubefolio.core.git_ignore import ignore_folder
from kubefolio.core.terminal import is_owners_computer
from kubefolio.facts.base import Missing, Reading
from kubefolio.facts.factset import FactSet, readings
from kubefolio.facts.merge import seen
from kubefolio.facts.problems import is_failure
from kubefolio.facts.snapshot import read_snapshot, write_snapshot
from kubefolio.model.track_record import find_track_record
from kubefolio.pipeline.callbacks import Warn, ignore
from kubefolio.pipeline.policy import DEFAULT, Policy
from kubefolio.pipeline.reading.fallback import stand_in
from kubefolio.pipeline.reading.losses import find_restriction, is_other_cluster, is_unreadable, lists_nothing
from kubefolio.pipeline.reading.track_record import wants_track_record
from kubefolio.sources.gitops.files.settings import is_git_url
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.kubernetes.kubeconfig import KubeconfigError, read_kubeconfig

_MAX_OTHER_FILES = 8
"""Dumps with a date in their names would add a file each day."""


def find_last_data(target: Path) -> Path:
    """Return the folder for the last data of the site that's published in `target`."""
    return (find_volume() or cache_folder()) / "last" / sha256(bytes(target.absolute())).hexdigest()[:16]


def find_preview_data(config_file: Path, sources: SourcesSettings) -> Path:
    """Return the folder for a site's last data. Another context or repository has a folder of its own."""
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


def keep_last_data(
    live: FactSet, settings: Settings, config_file: Path, policy: Policy = DEFAULT, warn: Warn = ignore
) -> FactSet:
    """Add a cluster's live facts to its last data, and return them with that data for what can't be read now."""
    file = _find_file(settings, config_file, policy)
    # A preview has no --accept-loss, so it follows a role that was narrowed.
    accepts_loss = policy.accepts_loss or (policy.is_serving and not lists_nothing(live))
    # `try` has no site, and CI may upload its cache.
    is_owners_site = is_owners_computer() and locate_config(config_file).is_file()
    if is_owners_site and not lists_nothing(live):
        _add_to_index(file, _find_index(settings, config_file), drops_others=policy.accepts_loss)
    if policy.shows_last_data:
        earlier = _list_earlier_files(file, config_file, policy)
        return complete_from_last_data(live, file, warn, accepts_loss=accepts_loss, earlier=earlier)
    if is_owners_site:
        kept = _carry_track_record(live, file) if wants_track_record(settings, config_file) else live
        return complete_from_last_data(kept, file, ignore, accepts_loss=accepts_loss)
    return live


def recall_other_data(facts: FactSet, settings: Settings, config_file: Path, policy: Policy) -> Iterator[FactSet]:
    """Yield the facts completed from each of the site's other files, such as that of another kubeconfig.

    That may be another cluster's data, so it's only for the gate.
    """
    if not any(_find_shortfall(reading) for _, reading in readings(facts)):
        return
    own_file = _find_file(settings, config_file, policy)
    for file in _read_index(_find_index(settings, config_file)):
        if file == own_file:
            continue
        with suppress(SnapshotError):
            completed = _complete(facts, read_snapshot(file), accepts_loss=False)
            if completed != facts:
                yield completed


def _name_cluster(settings: Settings) -> str:
    return next(iter(settings.cluster_names), "cluster")


def _find_file(settings: Settings, config_file: Path, policy: Policy) -> Path:
    folder = policy.last_data or find_preview_data(config_file, settings.sources)
    return folder / f"{_name_cluster(settings)}.json"


def _find_index(settings: Settings, config_file: Path) -> Path:
    """Return the file that lists the paths of a site's last data, newest first."""
    return find_last_data(locate_config(config_file).resolve()) / f"{_name_cluster(settings)}.paths"


def _read_index(index: Path) -> list[Path]:
    try:
        return [Path(os.fsdecode(line)) for line in index.read_bytes().splitlines()]
    except OSError:
        return []


def _add_to_index(file: Path, index: Path, *, drops_others: bool) -> None:
    others = [] if drops_others else [other for other in _read_index(index) if other != file]
    with suppress(OSError):  # then the data can't be kept either
        index.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        ignore_folder(index.parent)
        write_whole(index, b"\n".join(map(bytes, [file, *others[:_MAX_OTHER_FILES]])))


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


def complete_from_last_data(
    live: FactSet, file: Path, warn: Warn, *, accepts_loss: bool, earlier: Sequence[Path] = ()
) -> FactSet:
    """Return the live facts with the files' for what can't be read now. Keep the result in `file` alone."""
    facts = live
    for kept in sorted(filter(os.path.exists, {file, *earlier}), key=os.path.getmtime, reverse=True):
        try:
            if any(_find_shortfall(reading) for _, reading in readings(facts)):
                facts = _complete(facts, read_snapshot(kept), accepts_loss=accepts_loss)
        except SnapshotError:
            warn(f"{kept}: the last data can't be read, and are replaced")
    try:
        file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        ignore_folder(file.parent)  # the cache may be inside a repository
        write_snapshot(facts, file)
        for replaced in earlier:
            replaced.unlink(missing_ok=True)
    except (SnapshotError, OSError):
        warn(f"{file}: the last data can't be kept. Set XDG_CACHE_HOME to a folder that can be written")
    return facts


def _complete(live: FactSet, last: FactSet, *, accepts_loss: bool) -> FactSet:
    """Replace whole readings only: the answer to a single query has no date of its own to show."""
    if is_other_cluster(last, live):
        return live
    replacements = {}
    for name, reading in readings(live):
        recorded = getattr(last, name)
        shortfall = _find_shortfall(reading)
        is_lost = not accepts_loss and _extent(reading) < _extent(recorded)
        if shortfall and (is_lost or is_failure(shortfall)):
            replacements[name] = stand_in(recorded, shortfall) or reading
    return replace(live, **replacements)


def _find_shortfall(reading: Reading[Any]) -> Missing | None:
    """Return why a kind couldn't be read, or only in some namespaces."""
    return reading.value if is_unreadable(reading.value) else find_restriction(reading)


def _extent(reading: Reading[Any]) -> int:
    """Return how much was read, for comparing: nothing, some namespaces, or everything."""
    if isinstance(reading.value, Missing):
        return 0
    return 1 if find_restriction(reading) else 2


def find_volume() -> Path | None:
    """Return the folder for the last site and the last data; None if the pod has no volume."""
    folder = os.environ.get("KUBEFOLIO_VOLUME")
    return Path(folder) if folder else None
