"""Find the files of the branch, tag or commit that a manifest pins."""

import re
from contextlib import ExitStack, suppress
from functools import cached_property
from pathlib import Path

from kubefolio.sources.gitops.files import git
from kubefolio.sources.gitops.files.checkout import Checkout, Tree, commit_tree, described, resolve
from kubefolio.sources.gitops.files.settings import GitopsSettings, is_git_url
from kubefolio.sources.options import read_secret
from kubefolio.support.errors import GitopsError
from kubefolio.support.version_ranges import VersionRange, parse_range
from kubefolio.support.versions import parse_semver

USUAL_BRANCHES = ("main", "master")
MAX_REVISIONS = 100
COMMIT = re.compile(r"[0-9a-f]{7,64}")


class Revisions(ExitStack):
    """Gives access to a repository's other branches, tags and commits; close it after use.

    The checked-out files stand for the default branch, so that a pull request shows what it would deploy.
    """

    def __init__(self, opened: Checkout, settings: GitopsSettings) -> None:
        super().__init__()
        self._opened = opened
        self._settings = settings
        self._trees: dict[str, Tree] = {opened.repository.commit: opened.tree}
        self._blobs: git.Blobs | None = None
        self._remote: git.Remote | None = None
        if is_git_url(settings.url):
            token = read_secret("gitops.token", settings.token_file, settings.token_env)
            self._remote = git.parse_remote(settings.url, token)

    def find_tree(self, revision: str) -> Tree | None:
        """Return the files of a branch, tag, commit or range of tags; None if they can't be read."""
        if self._is_opened(revision.removeprefix("refs/heads/")):
            return self._opened.tree
        store = self._opened.store
        commit = self._find_commit(revision)
        if store is None or not commit:
            return None
        if commit not in self._trees and len(self._trees) <= MAX_REVISIONS:
            with suppress(GitopsError):
                self._trees[commit] = self._read_tree(store, commit)
        return self._trees.get(commit)

    def _is_opened(self, branch: str) -> bool:
        if branch in ("", "HEAD", self._settings.ref):
            return True
        default = self._refs.get("default", USUAL_BRANCHES[0])
        return branch == default or (branch in USUAL_BRANCHES and default in USUAL_BRANCHES)

    @cached_property
    def _refs(self) -> dict[str, str]:
        """Return the commit of each ref, and under `default` the name of the default branch, if it's known."""
        if self._opened.store is None:
            return {}
        arguments = ["ls-remote", "--symref", "--", self._remote.url if self._remote else "."]
        try:
            listing = git.run(self._opened.store, arguments, timeout_s=self._settings.timeout_s, remote=self._remote)
        except GitopsError:
            return {}
        head = "HEAD" if self._remote else "refs/remotes/origin/HEAD"
        refs = {}
        for line in listing.decode(errors="replace").splitlines():
            target, _, name = line.partition("\t")
            if not target.startswith("ref: "):
                refs[name.removesuffix("^{}")] = target  # an annotated tag is followed by its commit
            elif name == head:
                refs["default"] = re.sub(r"^ref: refs/(heads|remotes/origin)/", "", target)
        return refs

    def _find_commit(self, revision: str) -> str:
        branch = revision.removeprefix("refs/heads/")
        for name in (f"refs/tags/{revision}", f"refs/heads/{branch}", f"refs/remotes/origin/{branch}", revision):
            if name.startswith("refs/") and name in self._refs:
                return self._refs[name]
        if COMMIT.fullmatch(revision):
            return revision
        if allowed := parse_range(revision):
            return self._refs.get(f"refs/tags/{self._find_latest_tag(allowed)}", "")
        return ""

    def _find_latest_tag(self, allowed: VersionRange) -> str:
        versions = {}
        for name in self._refs:
            tag = name.removeprefix("refs/tags/")
            version = parse_semver(tag)
            if version and version in allowed:
                versions[tag] = version
        return max(versions, key=versions.__getitem__, default="")

    def _read_tree(self, store: Path, commit: str) -> Tree:
        try:
            resolve(store, commit)
        except GitopsError:
            if self._remote is None:
                raise
            arguments = ["fetch", "--quiet", "--no-tags", "--no-recurse-submodules", self._remote.url, commit]
            git.run_limited(arguments, store, self._remote, self._settings.timeout_s, self._settings.max_bytes)
        if self._blobs is None:
            self._blobs = git.Blobs(store)
            self.callback(self._blobs.close)
        return commit_tree(store, commit, self._blobs)


class PastRevisions(Revisions):
    """The revisions of a repository that existed when a past commit was made. Nothing is fetched."""

    def go_back(self, opened: Checkout) -> None:
        """Let a past commit stand for the default branch."""
        self._opened = opened
        self._trees = {opened.repository.commit: opened.tree}

    def _read_tree(self, store: Path, commit: str) -> Tree:
        pinned_at = described(self._settings, resolve(store, commit), store).committed_at
        opened_at = self._opened.repository.committed_at
        if not (pinned_at and opened_at and pinned_at <= opened_at):
            raise GitopsError(f"{commit} is newer than the commit that names it", git.NOT_READ)
        return super()._read_tree(store, commit)
