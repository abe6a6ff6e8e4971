"""Leave a build's alerts for the last step of CI, or for the pod's metrics."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from kubefolio.config.project import Project
from kubefolio.pipeline.alerts import find_alerts
from kubefolio.pipeline.build import Build
from kubefolio.privacy.aliases import KEY, KEY_FILE, has_key, is_key_empty, read_key
from kubefolio.privacy.encryption import is_strong
from kubefolio.publish.alerts import is_repository_private, write_for_ci, write_for_pod
from kubefolio.sources.gitops.files import git
from kubefolio.support.errors import PublishError, SourceError
from kubefolio.support.problems import ignore


def refuse_published_alerts(folder: Path, project: Project, site: Path) -> None:
    """Raise a PublishError if visitors would get the folder of `--alerts`, whose message may be private."""
    for published in (site, project.site_dir, *project.published_folders):
        if folder.resolve().is_relative_to(published.resolve()):
            raise PublishError(f"--alerts: {folder} would be published with the site. Choose another folder")


def write_pod_alerts(build: Build, into: Path) -> None:
    """Write the alerts of the site that `into` has begun to serve. There, all data is expected to be fresh."""
    state = find_alerts(build, refreshed=[cluster.name for cluster in build.edition.clusters])
    write_for_pod(state, into / "current", earlier=into / "previous")


def write_ci_alerts(build: Build, folder: Path) -> None:
    """Write the message and the memory of a finished build into a folder."""
    state = find_alerts(build, refreshed=set(_list_collected(build)))
    write_for_ci(state, folder, _find_secret(build), is_log_private=is_repository_private())


def _list_collected(build: Build) -> Iterator[str]:
    """Yield the names of the clusters whose data nobody saves by hand."""
    from kubefolio.cli.deploy.writers.layout import has_collector  # noqa: PLC0415  # in CI only

    for cluster in build.edition.clusters:
        # Only a collector puts its history into the snapshot. One that never pushed still has its values.
        is_collected = cluster.collected_history or (not cluster.name and has_collector())
        branch = f"refs/remotes/origin/snapshots/{cluster.name or '*'}"  # for a plain snapshot
        if cluster.is_live or is_collected or _ask_git(build, "for-each-ref", branch):
            yield cluster.name


def _find_secret(build: Build) -> bytes:
    """Return what every run of CI knows, and a stranger doesn't: the alias key, or else two IDs from the repository.

    A pipeline without the key has a plain snapshot, which tells all to whoever can read the repository.
    """
    aliases = build.settings.aliases
    is_given = os.environ.get(KEY) or os.environ.get(KEY_FILE)  # any other key was made up for this run
    if is_given and has_key(aliases) and not is_key_empty(aliases):
        key = read_key(aliases, ignore)
        if is_strong(key):
            return key
    first_commit = _ask_git(build, "rev-list", "--max-parents=0", "--first-parent", "HEAD")
    return first_commit + build.settings.decisions.key.encode()


def _ask_git(build: Build, *arguments: str) -> bytes:
    with suppress(SourceError):  # there's no Git, or no repository
        return git.run(build.project.folder, arguments)
    return b""
