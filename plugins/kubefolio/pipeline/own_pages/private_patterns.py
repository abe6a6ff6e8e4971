"""The `private_docs` option: which files it matches, and whether a pattern has stopped doing its job."""

import posixpath
import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from pathspec import GitIgnoreSpec

from kubefolio.config.mkdocs_yml import PLUGIN, list_plugins
from kubefolio.core.errors import SettingsError
from kubefolio.core.files import write_whole
from kubefolio.core.programs import run
from kubefolio.pipeline.own_pages.page_files import PAGE_SUFFIXES, read_leniently

OPTION = "private_docs"
_GLOB = re.compile(r"[*?[\\]")
_Change = tuple[set[str], set[str]]
"""The pages that went in one step, and those that came."""


class PrivatePatterns:
    """The lines of `private_docs`, applied to the files in docs/."""

    def __init__(self, text: str, docs: Path, files: Collection[str]) -> None:
        """Take the option's value, docs/, and the paths of the files in it."""
        lines = (re.sub(r"(?:^|\s)#.*", "", line).strip() for line in text.splitlines())
        self._lines = list(dict.fromkeys(reversed(list(filter(None, lines)))))[::-1]  # the last one counts
        self._patterns = [line for line in self._lines if not line.startswith("!")]
        self._docs = docs
        self._files = files
        self._pages = {path for path in files if path.endswith(PAGE_SUFFIXES)}
        self.private = _match(self._lines, files)
        self.excepted = _match([line[1:] for line in self._lines if line.startswith("!")], files) - self.private
        """The files that a line with `!` publishes."""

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

    def find_moved(self, unmarked: Collection[str], memories: Collection[Path]) -> dict[str, list[str]]:
        """Return each pattern that has lost all its pages, with the unmarked pages that came when those went.

        The evidence is Git's history, and the pages of the last build, which each file in `memories` keeps.
        If Git ignores the pages that went, other clones never have them, so only a namesake counts.
        """
        moved = {}
        for pattern in self._patterns:
            if _match([pattern], self._pages):
                continue
            for gone, new in self._list_losses(pattern, memories):
                suspects = sorted(new.intersection(unmarked))
                if suspects and self._is_ignored(min(gone)):
                    names = set(map(posixpath.basename, gone))
                    suspects = [path for path in suspects if posixpath.basename(path) in names]
                if suspects:
                    moved[pattern] = suspects
        for file in memories if self._patterns and not moved else ():
            with suppress(OSError):  # Git's history still tells
                file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
                write_whole(file, "\n".join(sorted(self._pages)).encode(errors="replace"), is_durable=False)
        return moved

    def _list_losses(self, pattern: str, memories: Iterable[Path]) -> Iterator[_Change]:
        """Yield the changes in which a pattern's pages went: since the last build, and the latest that Git knows."""
        since_builds = [[self._compare(read_leniently(file))] for file in memories]
        for changes in (*since_builds, self._read_changes()):
            for gone, new in changes:
                if lost := _match([pattern], (path for path in gone if path.endswith(PAGE_SUFFIXES))):
                    yield lost, new
                    break

    def _compare(self, listing: str) -> _Change:
        before = set(listing.splitlines())
        return before - self._pages, self._pages - before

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


def _match(patterns: list[str], paths: Iterable[str]) -> set[str]:
    try:
        spec = GitIgnoreSpec.from_lines(patterns)
    except ValueError as error:
        raise SettingsError(f"{OPTION}: {error}. Write a pattern on each line, as in .gitignore") from error
    return set(filter(spec.match_file, paths)) if any(patterns) else set()


def is_misplaced(config: Mapping[str, Any]) -> bool:
    """Return whether a configuration has the option where nothing reads it, as beside `exclude_docs`."""
    plugins = list_plugins(config) | {PLUGIN: None}
    return bool(re.search(r"'private[-_ ]?docs?': ", str({**config, "plugins": plugins}), re.IGNORECASE))
