"""Read from the Git log which commit a branch had on each day, and since when it has been its owner's."""

import re
from bisect import bisect_left
from collections import Counter
from collections.abc import Sequence
from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from typing import NamedTuple

from kubefolio.sources.gitops.files import git
from kubefolio.sources.gitops.files.history import FIELD
from kubefolio.sources.gitops.files.log_cache import NO_CACHE, LogCache, LogStart

_EARLIEST = datetime(2015, 1, 1, tzinfo=UTC)
"""Kubernetes had no users before, so an earlier commit was dated by a wrong clock."""
_BOT = re.compile(r"\bbot\b|dependabot|renovate|^flux|^weave flux|github[- ]actions|gitlab[- ]ci|argo-?cd|^kubefolio$")
_LOGIN = re.compile(r"(?:\d+[+-])?(.+)@users\.noreply\..+")
"""The address that a code host gives to an edit in the browser, like `1042+samd@users.noreply.github.com`."""
_RECENT_COMMITS = 9
"""Whoever wrote most of so many last commits counts as the owner, unless an author has the owner's name."""


class _Commit(NamedTuple):
    id: str
    at: datetime
    name: str
    email: str


class CommitTimeline(NamedTuple):
    """The commits of a branch, oldest first, without those of branches that were merged into it."""

    commits: tuple[str, ...]
    days: tuple[date, ...]
    """The day of each commit, in UTC. None is earlier than the one before it."""
    is_shallow: bool
    taken_over: date | None
    """The day of the owner's first commit, if somebody else made the first ones, as in a fork."""

    def find_commit(self, day: date) -> str:
        """Return the branch's commit at the start of a day; empty if the clone has no earlier commit."""
        earlier = bisect_left(self.days, day)
        return self.commits[earlier - 1] if earlier else ""


class _Branch(NamedTuple):
    """What the log says of a branch, whatever today's date and the owner's name are."""

    commits: list[tuple[str, int, int]]
    """Each commit's ID, its time in seconds, and the index of its author."""
    authors: list[tuple[str, str]]
    """Names and addresses."""
    is_shallow: bool


def read_timeline(store: Path, head: str, now: datetime, owner: str = "", cache: LogCache = NO_CACHE) -> CommitTimeline:
    """Return the timeline that ends with a commit, or raise GitopsError. `owner` is the name of the site's owner."""
    branch = cache.recall(_read_branch, store, head)
    earliest_s = _EARLIEST.timestamp()
    tomorrow_s = (now + timedelta(days=1)).timestamp()
    commits: list[_Commit] = []
    latest = _EARLIEST
    for commit, seconds, author in branch.commits:
        if earliest_s <= seconds <= tomorrow_s:
            latest = max(latest, datetime.fromtimestamp(seconds, UTC))
            commits.append(_Commit(commit, latest, *branch.authors[author]))
    return CommitTimeline(
        commits=tuple(commit.id for commit in commits),
        days=tuple(commit.at.date() for commit in commits),
        is_shallow=branch.is_shallow,
        taken_over=_find_takeover(commits, owner.casefold()),
    )


def _read_branch(start: LogStart) -> _Branch:
    store = Path(start.store)
    fields = FIELD.join(("%H", "%ct", "%an", "%ae"))
    printed = git.run(store, ["log", "--first-parent", "--reverse", f"--format={fields}", start.commit, "--"])
    commits = []
    authors: dict[tuple[str, str], int] = {}
    for line in printed.decode(errors="replace").casefold().split("\n")[:-1]:
        commit, seconds, name, email = line.split(FIELD, 3)
        if seconds.isdigit():
            author = authors.setdefault((name, email), len(authors))
            commits.append((commit, int(seconds), author))
    is_shallow = git.run(store, ["rev-parse", "--is-shallow-repository"]).strip() == b"true"
    return _Branch(commits, list(authors), is_shallow)


def _find_takeover(commits: Sequence[_Commit], owner: str) -> date | None:
    """Return the day of the owner's first commit, if it's in a later month than the first one of any person."""
    bots = {name for name in {commit.name for commit in commits} if _BOT.search(name)} - {owner}
    by_people = [commit for commit in commits if commit.name not in bots]
    if not by_people:
        return None
    if not any(commit.name == owner for commit in by_people):
        recent = Counter(commit.name for commit in reversed(by_people[-_RECENT_COMMITS:]))
        owner = recent.most_common(1)[0][0]
    emails = {commit.email for commit in by_people if commit.name == owner}
    names = {commit.name for commit in by_people if commit.email in emails}
    names.update(login[1] for login in map(_LOGIN.fullmatch, emails) if login)
    first_own = next(commit.at.date() for commit in by_people if commit.name in names)
    return first_own if by_people[0].at.date() < first_own.replace(day=1) else None
