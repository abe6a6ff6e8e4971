"""Who can read a remote, and which commits it has."""

from __future__ import annotations

import os
import re
import shlex
import subprocess
from collections.abc import Collection, Sequence
from typing import NamedTuple

from kubefolio.cli.pushing.commits import Clone
from kubefolio.facts.urls import strip_credentials
from kubefolio.sources.gitops.files import git
from kubefolio.support.processes import kill_tree
from kubefolio.support.programs import run

_PRIVATE_REMOTES = "kubefolio.privateRemote"
"""The key in Git's configuration. It lists URLs, since a remote's name may lead elsewhere tomorrow."""
_PATIENCE_S = 10
_NO_PROMPTS = {"GIT_TERMINAL_PROMPT": "0", "GCM_INTERACTIVE": "never", "SSH_ASKPASS_REQUIRE": "never"}


class Update(NamedTuple):
    """A ref that a push sets."""

    ref: str
    """Its name on the remote."""
    new: str
    old: str
    """Empty if the remote lacks the ref, and also if pre-commit doesn't say."""


def parse_updates(text: str) -> list[Update]:
    """Return the refs that a push sets, from what Git tells its hook. Deletions send nothing."""
    updates = []
    for line in filter(str.strip, text.splitlines()):
        new, ref, old = line.split()[-3:]
        if new.strip("0"):
            updates.append(Update(ref, new, old if old.strip("0") else ""))
    return updates


class Remote(NamedTuple):
    """Where a push goes."""

    name: str
    """Its URL again, if it has no name."""
    url: str

    @property
    def declaration(self) -> str:
        """Return the command by which the owner says that it's private."""
        return shlex.join(["git", "config", "--add", _PRIVATE_REMOTES, strip_credentials(self.url)])

    def is_private(self) -> bool:
        """Return whether the owner has said so, or the remote asks for a login. Any doubt is a no."""
        url = strip_credentials(self.url)
        if url in run("git", "config", "--get-all", _PRIVATE_REMOTES).splitlines():
            return True
        # A server may take pushes at one address, and show the repository to everyone at another.
        fetch_url = strip_credentials(run("git", "remote", "get-url", "--", self.name)) or url
        return git.asks_for_login(url) and (fetch_url == url or not git.is_public(fetch_url))

    def list_known(self, repository: Clone, updates: Sequence[Update]) -> set[str]:
        """Return commits that the remote has, with all that leads to them.

        Remote-tracking branches outlive a change of its URL. So they only count if it can't be asked, and has confirmed
        one of them.
        """
        known = repository.resolve_commits(update.old for update in updates)
        tips = repository.resolve_commits(update.new for update in updates)
        tracked = self._list_tracked(repository)
        continues_refs = known.issuperset(update.old for update in updates)
        untracked = repository.list_ids(tips, known.union(tracked.values()))
        if continues_refs and untracked == repository.list_ids(tips, known):  # the usual push needs no question
            return known
        if (present := self._ask_for_commits(repository)) is not None:
            return known | present
        is_up_to_date = any(tracked.get(update.ref) == update.old for update in updates)
        return known.union(tracked.values()) if is_up_to_date else known

    def _list_tracked(self, repository: Clone) -> dict[str, str]:
        """Return the commit that each of the remote's branches had when this clone last heard of it."""
        prefix = f"refs/remotes/{self.name}/"
        listing = repository.ask("for-each-ref", "--format=%(refname) %(objectname)", prefix)
        pairs = map(str.split, listing.splitlines())
        return {f"refs/heads/{ref.removeprefix(prefix)}": commit for ref, commit in pairs}

    def _ask_for_commits(self, repository: Clone) -> set[str] | None:
        """Return the commits of the remote's branches and tags; None if it doesn't answer. This moves no ref."""
        listing = _ask_remote(["ls-remote", "--heads", "--tags", "--", self.url])
        if listing is None:
            return None
        ids = {ref: object_id for object_id, ref in re.findall(r"^(\w+)\t(\S+)$", listing, re.MULTILINE)}
        present = repository.resolve_commits(ids.values())
        if unfetched := [ref for ref in ids if ref.startswith("refs/heads/") and ids[ref] not in present]:
            options = ("--no-tags", "--no-write-fetch-head", "--no-recurse-submodules", "--no-auto-gc", "--stdin")
            _ask_remote(["fetch", *options, "--", self.url], given=unfetched)
        return repository.resolve_commits(ids.values())


def list_remotes() -> list[Remote]:
    """Return each address that this clone pushes to."""
    remotes = []
    for name in run("git", "remote").splitlines():
        urls = run("git", "remote", "get-url", "--push", "--all", "--", name).splitlines()
        remotes += [Remote(name, url) for url in urls]
    return remotes


def _ask_remote(arguments: Sequence[str], given: Collection[str] = ()) -> str | None:
    """Return the output of a command that uses the owner's login, and asks them nothing; None if it fails."""
    with subprocess.Popen(  # noqa: S603  # fixed program
        [git.program(), *arguments],
        env=os.environ | _NO_PROMPTS,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        encoding="utf-8",
        errors="surrogateescape",
        start_new_session=True,  # without a terminal, SSH can't ask for a passphrase
    ) as process:
        try:
            output, _ = process.communicate("".join(f"{line}\n" for line in given), timeout=_PATIENCE_S)
        except subprocess.TimeoutExpired:
            return None
        finally:
            if process.poll() is None:
                kill_tree(process)
    return None if process.returncode else output
