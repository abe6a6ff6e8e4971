"""Take a site's data from its collector's branch, if this clone has that branch.

A checkout with all commits has it, on GitHub and on GitLab. So no pipeline needs a step or a credential to fetch it.
"""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

from kubefolio.collect.options import PrivacyOptions
from kubefolio.collect.reading.snapshots import Snapshot, open_snapshot, parse_snapshot
from kubefolio.facts.snapshot import ENCRYPTED_FILE, is_encrypted
from kubefolio.privacy.aliases import AliasSettings
from kubefolio.sources.gitops.files import git
from kubefolio.support.clock import is_future
from kubefolio.support.errors import LockedSnapshotError, SnapshotError, SourceError

_MAX_LABEL = 63
"""The chart takes a DNS label."""


def name_collector(folder: str) -> str:
    """Return the chart's value `collector.cluster` for the site in this folder of a repository.

    It's made from the folder, since a repository may have several sites, and each needs a branch of its own.
    """
    words = re.findall(r"[a-z0-9]+", folder.lower())
    return "-".join(("site", *words))[:_MAX_LABEL].rstrip("-")


def name_branch(folder: str) -> str:
    """Return the branch to which the collector of the site in this folder pushes."""
    return f"snapshots/{name_collector(folder)}"


def list_encrypted(settings: PrivacyOptions) -> list[Path]:
    """Return where a site may have an encrypted snapshot. Its options needn't name the one that its pipeline reads."""
    default = [Path(settings.site_folder, ENCRYPTED_FILE)] if settings.site_folder else []
    named = map(Path, filter(is_encrypted, settings.snapshots))
    return list(dict.fromkeys((*default, *named)))


def has_snapshot(path: Path) -> bool:
    """Return whether a site's snapshot is at its path, or on its collector's branch."""
    if path.is_file():
        return True
    _, collected = read_branch(path)
    return bool(collected)


def read_encrypted(path: Path) -> bytes:
    """Return the bytes of a site's snapshot, or if it has none, of its collector's."""
    if path.is_file():
        return path.read_bytes()
    _, collected = read_branch(path)
    return collected


def open_newest(path: Path, aliases: AliasSettings) -> Snapshot:
    """Return the newer of a site's snapshot and its collector's, with the histories that are in both.

    Raises:
        SnapshotError: there's neither, or one of them can't be read.
    """
    branch, data = read_branch(path)
    if not data:
        return open_snapshot(path, aliases)
    # Under this name, a plain snapshot is refused. Anyone who may push to the branch could write one without the key.
    name = f"{branch}:{ENCRYPTED_FILE}"
    if not path.exists():
        return parse_snapshot(data, name, aliases)
    committed = open_snapshot(path, aliases)
    try:
        collected = parse_snapshot(data, name, aliases)
    except SnapshotError as error:
        raise SnapshotError(_explain_unreadable(branch, error)) from error
    newer = max(collected, committed, key=_rank_by_time)
    # Each line names its base, so one text after another is a history, as after Git's union merge.
    return replace(newer, history=committed.history + collected.history)


def _rank_by_time(snapshot: Snapshot) -> tuple[bool, str]:
    """Rank a snapshot from the future below the other, which it would otherwise hide until its date."""
    read_at = snapshot.facts.observed_at
    is_possible = read_at is not None and not is_future(read_at, datetime.now(UTC))
    return is_possible, str(read_at or "")


def read_branch(path: Path) -> tuple[str, bytes]:
    """Return the name of the collector's branch in this clone, and the snapshot on it; both empty if there's none.

    `path` is the site's own snapshot. A collector only pushes an encrypted one, so no other file name has a branch.
    """
    if path.name == ENCRYPTED_FILE:
        with suppress(SourceError):  # there's no Git, no repository or no such branch
            folder = path.absolute().parent
            prefix = git.run(folder, ["rev-parse", "--show-prefix"]).decode(errors="replace")
            branch = f"origin/{name_branch(prefix)}"
            return branch, git.run(folder, ["cat-file", "blob", f"refs/remotes/{branch}:{ENCRYPTED_FILE}"])
    return "", b""


def _explain_unreadable(branch: str, error: SnapshotError) -> str:
    """Return what to do about a branch that can't be read, though the committed snapshot can."""
    delete = f"git push origin --delete {branch.removeprefix('origin/')}"
    if isinstance(error, LockedSnapshotError):
        problem = f"{branch}: has another alias key than {ENCRYPTED_FILE}"
        return f"{problem}. Give the collector your key, and let it start anew: {delete}"
    return f"{error}. Or let the collector start anew, without the days that only it recorded: {delete}"
