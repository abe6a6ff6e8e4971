"""Keep what was worked out from Git's log, so that the log isn't read again at the same commit.

The log itself isn't kept: its patches can hold a secret that was once committed.
"""

import os
from collections.abc import Callable
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple

from kubefolio.sources.gitops.files import git
from kubefolio.support.cache import Results
from kubefolio.support.files import read_if_there

_MAX_FILES = 200
_MAX_BYTES = 32_000_000
_LOG_SETTINGS = (b"diff.", b"i18n.", b"log.")
"""The sections of a clone's own configuration that change what `git log` prints. The user's isn't read."""


class LogStart(NamedTuple):
    """A commit, with all else that decides which log leads up to it."""

    store: str
    commit: str
    clone_state: bytes
    """A digest of the clone's settings, its grafts, and the commits at which a shallow clone ends."""


def _describe_start(store: Path, revision: str) -> LogStart:
    cut_files = ["--git-path", "shallow", "--git-path", "info/grafts"]
    printed = git.run(store, ["rev-parse", *cut_files, "--verify", "--end-of-options", f"{revision}^{{commit}}"])
    *paths, commit = map(os.fsdecode, printed.splitlines())
    cuts = [read_if_there(store / path) for path in paths]
    settings = git.run(store, ["config", "--list", "--null"]).split(b"\0")
    log_settings = [setting for setting in settings if setting.startswith(_LOG_SETTINGS)]
    return LogStart(str(store.resolve()), commit, sha256(ascii((cuts, log_settings)).encode()).digest())


class LogCache(NamedTuple):
    """Has a file for each question about a branch, with the answer at the last commit that was asked about.

    So a new commit replaces the last one's answers, while sites and clusters that share a repository each keep theirs.
    """

    cache_dir: Path | None = None
    """Without one, nothing is kept."""
    ref: str | None = None

    def recall[*Arguments, Result](
        self, read: Callable[[LogStart, *Arguments], Result], store: Path, revision: str, *arguments: *Arguments
    ) -> Result:
        """Return what a function makes of the log up to a revision, or raise GitopsError.

        The function may depend on nothing but that log and its arguments.
        """
        start = _describe_start(store, revision)
        if self.cache_dir is None:
            return read(start, *arguments)
        question = ascii((read.__name__, start.store, self.ref, arguments))
        file = self.cache_dir / "gitops" / "logs" / sha256(question.encode()).hexdigest()[:16]
        results = Results(file)
        answer = results.recall(read, start, *arguments)
        results.save()
        with suppress(OSError):  # the cache is read-only, or another build is deleting from it
            os.utime(file)
            _delete_least_used(file.parent)
        return answer


NO_CACHE = LogCache()


def _delete_least_used(folder: Path) -> None:
    """Delete the files that are over the limits, starting with the one that was used longest ago."""
    files = [entry for entry in os.scandir(folder) if entry.is_file()]
    files.sort(key=lambda entry: entry.stat().st_mtime_ns, reverse=True)
    size = 0
    for number, entry in enumerate(files, start=1):
        size += entry.stat().st_size
        if number > _MAX_FILES or size > _MAX_BYTES:
            Path(entry).unlink()
