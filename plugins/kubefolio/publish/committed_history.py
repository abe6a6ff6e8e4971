"""Let a new pod or volume continue the history that's committed with the site."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

import msgspec

from kubefolio.config.project import Project
from kubefolio.support.files import create_whole


def copy_committed_history(project: Project) -> None:
    """Copy each cluster's history from the site's folder to where `$KUBEFOLIO_HISTORY` says, unless one is there."""
    settings = project.settings
    committed = msgspec.structs.replace(settings, history=str(project.committed_history))
    for in_git, cluster in zip(committed.list_clusters(), settings.list_clusters(), strict=True):
        source = Path(in_git.history)
        target = Path(cluster.history)
        with suppress(OSError):  # the build warns that it can't record there
            if source.is_file() and not target.exists():
                create_whole(target, source.read_bytes(), mode=0o644)
