"""The `private_docs` option: which files it matches, and what may be wrong with it."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

from pathspec import GitIgnoreSpec

from kubefolio.config.mkdocs_yml import PLUGIN, list_plugins
from kubefolio.support.errors import SettingsError
from kubefolio.support.programs import run

OPTION = "private_docs"
_GLOB = re.compile(r"[*?[\\]")


class PrivatePatterns:
    """The lines of `private_docs`, applied to the files in docs/."""

    def __init__(self, text: str, docs: Path, files: Collection[str]) -> None:
        """Take the option's value, docs/, and the paths of the files in it."""
        lines = [re.sub(r"(?:^|\s)#.*", "", line).strip() for line in text.splitlines()]
        self.rules = [line for line in dict.fromkeys(lines) if line and not line.startswith("!")]
        """The patterns that make something private."""
        self._docs = docs
        self._files = files
        self.private = match_patterns(lines, files)
        self.excepted = {line[1:].lstrip("/") for line in lines if line.startswith("!")}
        """What the lines with `!` name. An attachment needs a line with its own path."""

    def list_plain_paths(self) -> list[str]:
        """Return the files and folders that the patterns name without a wildcard, whether or not they're there."""
        paths = (re.sub(r"/\*+$", "", pattern).strip("/") for pattern in self.rules)
        return [path for path in paths if path and not _GLOB.search(path)]

    def list_advice(self) -> Iterator[str]:
        """Yield a line for each pattern that matches no file, unless Git ignores what it names.

        Raises:
            SettingsError: a pattern would match without a common slip, so its files were meant to be private.
        """
        for pattern in self.rules:
            if match_patterns([pattern], self._files):
                continue
            problem = f"{OPTION}: '{pattern}' matches no file"
            words = re.split(r"[\s,\"']+", pattern.replace("\\", "/"))
            for meant in (word.removeprefix("./").removeprefix(f"{self._docs.name}/") for word in words):
                if match_patterns([meant], self._files):
                    raise SettingsError(f"{problem}. Write {meant} on a line of its own, below '{OPTION}: |'")
            if not _is_ignored(self._docs, f"{pattern.strip('/*')}/index.md"):
                yield f"{problem}. Correct it, or remove it"


def _is_ignored(docs: Path, path: str) -> bool:
    """Return whether Git ignores a path in docs/, so that other clones lack it."""
    return bool(ask_git(docs, "check-ignore", "--no-index", "--", path))


def ask_git(folder: Path, *arguments: str) -> str:
    """Return Git's output in a folder, with paths as they are; empty if it fails."""
    return run("git", "-C", str(folder), "-c", "core.quotePath=false", *arguments)


def match_patterns(patterns: list[str], paths: Iterable[str]) -> set[str]:
    """Return the paths that some lines of `private_docs` match."""
    try:
        spec = GitIgnoreSpec.from_lines(patterns)
    except ValueError as error:
        raise SettingsError(f"{OPTION}: {error}. Write a pattern on each line, as in .gitignore") from error
    return set(filter(spec.match_file, paths)) if any(patterns) else set()


def is_misplaced(config: Mapping[str, Any]) -> bool:
    """Return whether a configuration has `private_docs`, or a near spelling, outside the kubefolio plugin's options.

    Nothing reads it there, as beside `exclude_docs`, so the files that it names would be published.
    """
    plugins = list_plugins(config) | {PLUGIN: None}
    return bool(re.search(r"'private[-_]?[dD]ocs?': ", str({**config, "plugins": plugins, "nav": None})))
