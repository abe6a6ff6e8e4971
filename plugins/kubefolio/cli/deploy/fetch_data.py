"""Copy the collector's snapshot from the data repository to this computer, which `git pull` doesn't do.

CI has no kubefolio yet when it needs the file, so `kubefolio-ci.sh snapshots` does the same there.
"""

from __future__ import annotations

import os
import time
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import urlsplit

from kubefolio.cli.deploy.writers.data_repository import read_data_repository
from kubefolio.cli.deploy.writers.repository import find_repository, to_https
from kubefolio.collect.reading.collected import MAX_BYTES, locate_fetched, name_branch
from kubefolio.facts.snapshot import ENCRYPTED_FILE
from kubefolio.sources.gitops.files import git
from kubefolio.support.errors import GitopsError, KubefolioError, SnapshotError
from kubefolio.support.files import write_whole
from kubefolio.support.programs import run
from kubefolio.support.terminal import is_owners_computer

_TIMEOUT_S = 20


def refresh_data() -> None:
    """Fetch the collector's snapshot, if the site has a data repository. If that fails, the last copy stays."""
    if not is_owners_computer():  # a step of the pipeline has fetched it, with a token that only that step gets
        return
    with suppress(KubefolioError, OSError):  # `doctor --deploy` reports it
        if url := read_data_repository():
            fetch_data(url)


def fetch_data(url: str) -> None:
    """Replace this clone's copy of the collector's snapshot. It's removed if the repository has no such branch.

    Raises:
        GitopsError: the repository can't be read.
        SnapshotError: its branch has no file that could be a snapshot.
    """
    copy = locate_fetched(Path())
    branch = name_branch(find_repository().folder)
    remote = git.parse_remote(address_like_origin(url))
    with TemporaryDirectory(prefix="kubefolio-") as folder:
        store = Path(folder, "store")
        try:
            commit = git.fetch(remote, f"refs/heads/{branch}", store, timeout_s=_TIMEOUT_S, max_bytes=MAX_BYTES)
        except GitopsError as error:
            if error.kind != "unknown-ref":
                raise
            copy.unlink(missing_ok=True)
            return
        entry = git.run(store, ["ls-tree", "--long", commit, ENCRYPTED_FILE]).split()  # mode, type, ID, size, name
        is_file = entry[:1] == [b"100644"]
        if not is_file or not 0 < int(entry[3]) <= MAX_BYTES:
            raise SnapshotError(f"{branch} has no file {ENCRYPTED_FILE} of up to {MAX_BYTES // 2**20} MiB")
        copy.parent.mkdir(parents=True, exist_ok=True)
        write_whole(copy, git.run(store, ["cat-file", "blob", entry[2].decode()]))
        saved_at = min(int(git.run(store, ["log", "-1", "--format=%ct", commit]).strip() or 0), time.time())
        os.utime(copy, (saved_at, saved_at))  # for `doctor`, which says when the collector last pushed


def address_like_origin(url: str) -> str:
    """Return how this computer reaches a repository. An owner who pushes over SSH may have no password for HTTPS."""
    origin = run("git", "remote", "get-url", "origin")
    site = urlsplit(to_https(origin))
    other = urlsplit(to_https(url))
    start, found, _ = origin.rpartition(site.path.lstrip("/") or "/")
    return f"{start}{other.path.lstrip('/')}" if found and site.netloc == other.netloc else url
