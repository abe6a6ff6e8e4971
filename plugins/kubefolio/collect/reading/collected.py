"""Take a site's data from its collector's branch, if this clone has fetched that.

From a data repository, only the snapshot is fetched, into the clone's `.git` folder. A branch of the site's own
repository comes with a checkout of all commits.

The collector's token isn't enough to forge a snapshot. age only needs the recipient to encrypt, but ours is derived
from the alias key, is never saved or printed, and can't be told from a file.
"""

from __future__ import annotations

import os
import re
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

from kubefolio.collect.options import PrivacyOptions
from kubefolio.collect.reading.snapshots import Snapshot, open_snapshot, parse_snapshot
from kubefolio.facts.snapshot import ENCRYPTED_FILE, is_encrypted
from kubefolio.privacy.aliases import AliasSettings
from kubefolio.privacy.file_damage import TO_RESTORE
from kubefolio.sources.gitops.files import git
from kubefolio.support.clock import is_future
from kubefolio.support.errors import LockedSnapshotError, SnapshotError, SourceError, UnsupportedSnapshotError

MAX_BYTES = 100 * 2**20
"""The largest snapshot that's fetched from a data repository. GitHub takes no larger file."""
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


def name_fetched(folder: str) -> str:
    """Return where the `.git` folder keeps the data repository's snapshot for the site in this folder."""
    return f"kubefolio/{name_collector(folder)}.age"


def locate_fetched(site: Path) -> Path:
    """Return the path of a site's copy of the data repository's snapshot; raise a SourceError outside a repository."""
    git_folder, prefix = _ask_git(site)
    return git_folder / name_fetched(prefix)


def _ask_git(site: Path) -> tuple[Path, str]:
    """Return a site's `.git` folder, and its own folder from the repository's root."""
    answer = git.run(site, ["rev-parse", "--git-common-dir", "--show-prefix"])
    git_folder, prefix, *_ = os.fsdecode(answer).split("\n")
    return site / git_folder, prefix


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
    committed = open_snapshot(path, aliases) if path.exists() else None
    try:
        collected = parse_snapshot(data, name, aliases)
    except UnsupportedSnapshotError:  # the branch is fine, so nobody is told to delete it
        raise
    except SnapshotError as error:
        if isinstance(error, LockedSnapshotError) and not committed:  # this computer's key may be the wrong one
            raise
        raise SnapshotError(_explain_unreadable(branch, error)) from error
    if not committed:
        return collected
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
    The data repository's comes first: a collector that moved there has continued its branch in the site's repository.
    """
    if path.name == ENCRYPTED_FILE:
        with suppress(SourceError):  # there's no Git, no repository or no such branch
            folder = path.absolute().parent
            git_folder, prefix = _ask_git(folder)
            fetched = git_folder / name_fetched(prefix)
            if fetched.is_file():
                return name_branch(prefix), fetched.read_bytes()
            branch = f"origin/{name_branch(prefix)}"
            return branch, git.run(folder, ["cat-file", "blob", f"refs/remotes/{branch}:{ENCRYPTED_FILE}"])
    return "", b""


def _explain_unreadable(branch: str, error: SnapshotError) -> str:
    """Return what to do about a branch that can't be read, though this computer's key isn't the cause."""
    if branch.startswith("origin/"):
        delete = f"git push origin --delete {branch.removeprefix('origin/')}"
    else:
        delete = f"delete the branch {branch} of its data repository"
    if isinstance(error, LockedSnapshotError):
        problem = f"{branch}: has another alias key than {ENCRYPTED_FILE}"
        return f"{problem}. Give the collector your key, and let it start anew: {delete}"
    problem = str(error).removesuffix(f". {TO_RESTORE}")  # that advice is for a committed file
    return f"{problem}. Let the collector start anew, without the days that only it recorded: {delete}"
