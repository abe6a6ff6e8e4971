"""Read each application's last commits from the Git log.

A HelmRelease's commits can lack those that only change a file beside it, such as a route.
"""

import posixpath
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import NamedTuple

from kubefolio.facts.base import Untrusted
from kubefolio.facts.repository import ApplicationHistory, Commit, CommitHistory, DeclaredApplication, MonthlyChanges
from kubefolio.facts.urls import strip_credentials_in
from kubefolio.sources.gitops.files import git
from kubefolio.sources.gitops.files.log_cache import NO_CACHE, LogCache, LogStart

FIELD = "\x1f"
RECORD = "\x1e"
FORMAT = f"--format={RECORD}%H{FIELD}%P{FIELD}%ct{FIELD}%ae{FIELD}%s{FIELD}"
MAX_SUBJECT = 200
LAST_COMMITS = 5
_PIPELINE = "kubefolio@localhost"
"""The author of the commits with which the site's pipeline deploys each new image of the site."""


class CommitChange(NamedTuple):
    commit: Commit
    paths: tuple[str, ...]
    has_parent: bool = True


class _ApplicationPaths(NamedTuple):
    """All that the history needs of an application, so that other edits of it don't have the log read again."""

    name: Untrusted
    namespace: Untrusted
    kind: str
    paths: tuple[str, ...]


def read_history(
    store: Path, commit: str, applications: Sequence[DeclaredApplication], cache: LogCache = NO_CACHE
) -> CommitHistory:
    """Return the commits that changed each application's files, without merges and without following renames."""
    paths = [_ApplicationPaths(each.name, each.namespace, each.kind, each.paths) for each in applications]
    return cache.recall(_read_history, store, commit, paths)


def _read_history(start: LogStart, applications: Sequence[_ApplicationPaths]) -> CommitHistory:
    store = Path(start.store)
    commit = start.commit
    owners: dict[str, set[int]] = {}
    for index, application in enumerate(applications):
        for path in application.paths:
            owners.setdefault(path, set()).add(index)
    touched: list[list[Commit]] = [[] for _ in applications]
    known: dict[str, frozenset[int]] = {}
    times = []
    is_shallow = git.run(store, ["rev-parse", "--is-shallow-repository"]).strip() == b"true"
    has_more = bool(git.run(store, ["rev-list", f"--skip={git.MAX_COMMITS}", "--max-count=1", commit, "--"]))
    for change in read_log(store, commit):
        times.append(change.commit.committed_at)
        if is_shallow and not change.has_parent:
            continue  # it only seems to add every file
        for index in {index for path in change.paths for index in owners_of(path, owners, known)}:
            touched[index].append(change.commit)
    histories = map(_summarise, applications, touched, strict=True)
    return CommitHistory(
        applications=tuple(sorted(histories, key=lambda item: (item.namespace, item.name, item.kind))),
        commits=len(times),
        complete=not (is_shallow or has_more),
        first_commit_at=min(times, default=None),
        last_commit_at=max(times, default=None),
        months=_count_by_month(times),
    )


def _summarise(application: _ApplicationPaths, commits: list[Commit]) -> ApplicationHistory:
    newest_first = sorted(commits, key=lambda commit: commit.committed_at, reverse=True)
    times = [commit.committed_at for commit in commits]
    return ApplicationHistory(
        name=application.name,
        namespace=application.namespace,
        kind=Untrusted(application.kind),
        last_changed_at=max(times, default=None),
        last=tuple(newest_first[:LAST_COMMITS]),
        commits=len(commits),
        first_changed_at=min(times, default=None),
        months=_count_by_month(times),
    )


def _count_by_month(times: list[datetime]) -> tuple[MonthlyChanges, ...]:
    counts = Counter((time.year, time.month) for time in times)
    return tuple(MonthlyChanges(f"{year}-{month:02}", count) for (year, month), count in sorted(counts.items()))


def read_log(store: Path, commit: str) -> Iterator[CommitChange]:
    """Yield the owner's commits, newest first. Those of the site's own pipeline are no changes of theirs."""
    options = ["--name-only", "--no-renames", "-z", f"--max-count={git.MAX_COMMITS}"]
    printed = git.run(store, ["log", FORMAT, *options, commit, "--"])
    for record in printed.decode(errors="replace").split(RECORD)[1:]:
        commit_id, parents, seconds, author, subject, rest = record.split(FIELD, 5)
        if author == _PIPELINE:
            continue
        with suppress(ValueError, OverflowError, OSError):  # a time that can't be
            at = datetime.fromtimestamp(int(seconds), UTC)
            paths = tuple(path for path in rest.strip("\0\n").split("\0") if path)
            shown_subject = Untrusted(strip_credentials_in(subject)[:MAX_SUBJECT])
            yield CommitChange(Commit(Untrusted(commit_id), at, shown_subject), paths, has_parent=bool(parents))


def owners_of(path: str, owners: dict[str, set[int]], known: dict[str, frozenset[int]]) -> frozenset[int]:
    """Return the indexes of the applications whose files include this path, or a folder above it."""
    if path not in known:
        above = owners_of(posixpath.dirname(path), owners, known) if path else frozenset[int]()
        known[path] = above | frozenset(owners.get(path or ".", ()))
    return known[path]
