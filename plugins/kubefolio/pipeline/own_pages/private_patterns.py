"""The `private_docs` option: which files it matches, and whether a pattern has stopped doing its job."""

import posixpath
import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from itertools import filterfalse
from pathlib import Path
from typing import Any

from pathspec import GitIgnoreSpec

from kubefolio.config.mkdocs_yml import PLUGIN, list_plugins
from kubefolio.core.errors import SettingsError
from kubefolio.core.files import write_whole
from kubefolio.core.programs import run
from kubefolio.pipeline.own_pages.page_files import PAGE_SUFFIXES, is_hidden, read_leniently

OPTION = "private_docs"
_GLOB = re.compile(r"[*?[\\]")
_Change = tuple[set[str], set[str]]
"""The files that went in one step, and those that came."""


class PrivatePatterns:
    """The lines of `private_docs`, applied to the files in docs/."""

    def __init__(self, text: str, docs: Path, files: Collection[str]) -> None:
        """Take the option's value, docs/, and the paths of the files in it."""
        lines = [re.sub(r"(?:^|\s)#.*", "", line).strip() for line in text.splitlines()]
        self._patterns = [line for line in dict.fromkeys(lines) if line and not line.startswith("!")]
        self._docs = docs
        self._files = files
        self._visible = set(filterfalse(is_hidden, files))
        self.private = _match(lines, files)
        self.excepted = {line[1:].lstrip("/") for line in lines if line.startswith("!")}
        """What the lines with `!` name. An attachment needs a line with its own path."""

    def list_plain_paths(self) -> list[str]:
        """Return the files and folders that the patterns name without a wildcard, whether or not they're there."""
        paths = (re.sub(r"/\*+$", "", pattern).strip("/") for pattern in self._patterns)
        return [path for path in paths if path and not _GLOB.search(path)]

    def list_advice(self) -> Iterator[str]:
        """Yield a line for each pattern that matches no file, unless Git ignores what it names.

        Raises:
            SettingsError: a pattern would match without a common slip, so its files were meant to be private.
        """
        for pattern in self._patterns:
            if _match([pattern], self._files):
                continue
            problem = f"{OPTION}: '{pattern}' matches no file"
            words = re.split(r"[\s,\"']+", pattern.replace("\\", "/"))
            for meant in (word.removeprefix("./").removeprefix(f"{self._docs.name}/") for word in words):
                if _match([meant], self._files):
                    raise SettingsError(f"{problem}. Write {meant} on a line of its own, below '{OPTION}: |'")
            if not self._is_ignored(f"{pattern.strip('/*')}/index.md"):
                yield f"{problem}. Correct it, or remove it"

    def find_moved(self, unmarked: set[str], private: set[str], memories: Collection[Path]) -> dict[str, list[str]]:
        """Return each pattern that has lost all its pages, with the unmarked files that they may have become.

        The evidence is Git's history, and the last build's files, which `remember` keeps in each of `memories`.
        """
        moved = {}
        for pattern in self._patterns:
            matched = _match([pattern], self._visible)
            if _select_pages(matched):
                continue
            since_builds = [[self._compare(read_leniently(file))] for file in memories]
            for changes in (*since_builds, self._read_changes()):
                lost, at_once, since = _find_loss(pattern, changes, pages_only=bool(matched))
                names = {posixpath.basename(path) for path in lost}
                names.difference_update(map(posixpath.basename, private & since))  # these took their mark along
                suspects = {path for path in since if posixpath.basename(path) in names - {"index.md"}}
                if _select_pages(names) and not self._is_ignored(min(lost)):  # else it's normal that they're gone
                    suspects |= _select_pages(at_once)
                if suspects & unmarked:
                    moved[pattern] = sorted(suspects & unmarked)
        return moved

    def remember(self, memories: Iterable[Path]) -> None:
        """Keep the paths of today's files, for the next build's `find_moved`."""
        for file in memories if self._patterns else ():
            with suppress(OSError):  # Git's history still tells
                file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
                write_whole(file, "\n".join(sorted(self._visible)).encode(errors="replace"), is_durable=False)

    def _compare(self, listing: str) -> _Change:
        before = set(listing.splitlines())
        return before - self._visible, self._visible - before

    def _read_changes(self) -> Iterator[_Change]:
        """Yield what isn't committed yet, and then each commit's change, the newest first."""
        yield self._compare(self._git("ls-tree", "-r", "--name-only", "HEAD"))
        options = ("--format=%x00", "--name-status", "--diff-filter=AD", "--no-renames", "--relative")
        for commit in self._git("log", *options, "--", ".").split("\0"):
            yield set(re.findall(r"(?m)^D\t(.+)", commit)), set(re.findall(r"(?m)^A\t(.+)", commit))

    def _is_ignored(self, path: str) -> bool:
        return bool(self._git("check-ignore", "--no-index", "--", path))

    def _git(self, *arguments: str) -> str:
        return run("git", "-C", str(self._docs), "-c", "core.quotePath=false", *arguments)


def _find_loss(pattern: str, changes: Iterable[_Change], *, pages_only: bool) -> tuple[set[str], set[str], set[str]]:
    """Return the last files that a pattern lost, those that came in the same change, and all that came since."""
    since = set[str]()
    for gone, new in changes:
        since |= new
        if lost := _match([pattern], _select_pages(gone) if pages_only else filterfalse(is_hidden, gone)):
            return lost, new, since
    return set(), set(), set()


def _select_pages(paths: Iterable[str]) -> set[str]:
    return {path for path in paths if path.endswith(PAGE_SUFFIXES)}


def _match(patterns: list[str], paths: Iterable[str]) -> set[str]:
    try:
        spec = GitIgnoreSpec.from_lines(patterns)
    except ValueError as error:
        raise SettingsError(f"{OPTION}: {error}. Write a pattern on each line, as in .gitignore") from error
    return set(filter(spec.match_file, paths)) if any(patterns) else set()


def is_misplaced(config: Mapping[str, Any]) -> bool:
    """Return whether a configuration has the option where nothing reads it, as beside `exclude_docs`."""
    plugins = list_plugins(config) | {PLUGIN: None}
    return bool(re.search(r"'private[-_]?[dD]ocs?': ", str({**config, "plugins": plugins, "nav": None})))
