"""Notice pages that have left a private folder or pattern, by Git's history and by the last build."""

import posixpath
import re
import zlib
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from pathlib import Path

import msgspec

from kubefolio.core.files import read_if_there, write_whole
from kubefolio.pipeline.own_pages.page_files import PAGE_SUFFIXES, is_hidden, read_leniently
from kubefolio.pipeline.own_pages.private import PrivateFiles
from kubefolio.pipeline.own_pages.private_patterns import ask_git, match_patterns

_MARK = re.compile(r"^private: *(?:true|yes)", re.IGNORECASE | re.MULTILINE)


class _Build(msgspec.Struct):
    """What docs/ had at the last build."""

    rules: list[str]
    lines: dict[str, list[int]]
    """A checksum of each line of a private page, by its path. Other files have none."""

    def had_rule(self, rule: str) -> bool:
        return rule in self.rules

    def read_lines(self, path: str) -> set[int]:
        return set(self.lines[path])


class _Commit(msgspec.Struct):
    """What docs/ had at a commit."""

    site: Path
    files: PrivateFiles
    revision: str

    def had_rule(self, rule: str) -> bool:
        if _MARK.search(self._read(_locate_mark(rule, self.files))):
            return True
        settings = (":(glob)*.y*ml", ":(glob)*.toml")
        is_pattern = rule in self.files.patterns.rules
        return is_pattern and bool(ask_git(self.site, "grep", "-lFe", rule, self.revision, "--", *settings))

    def read_lines(self, path: str) -> set[int]:
        return _sum_lines(self._read(path))

    def _read(self, path: str) -> str:
        return ask_git(self.files.docs, "cat-file", "blob", f"{self.revision}:./{path}")


class _Change(msgspec.Struct):
    """A step from an earlier state of docs/: the files that went, and those that came."""

    before: _Build | _Commit
    gone: set[str]
    new: set[str]


class MoveFinder:
    """Finds the unmarked files that used to be private. A rule is a pattern, or a marked folder as a pattern."""

    def __init__(self, site: Path, files: PrivateFiles, memories: Collection[Path]) -> None:
        """Take the folder of `mkdocs.yml`, its private files, and the files that keep the last build."""
        self._site = site
        self._files = files
        self._memories = memories
        self._paths = {path for path in files.all if "/.git/" not in path}
        self._sums: dict[str, set[int]] = {}
        self._rules = sorted({*files.patterns.rules, *(f"/{folder}/" for folder in files.marked_folders)})

    def find_moved(self, *, with_git: bool = True) -> dict[str, list[str]]:
        """Return the files that each rule has lost, also a rule that's gone since."""
        histories = [(build.rules, [self._compare_with_build(build)]) for build in self._read_memories()]
        if with_git:
            histories.append(([], self._read_commits()))
        moved: dict[str, set[str]] = {}
        for former_rules, changes in histories:
            gone = {path for change in changes for path in change.gone}
            marks = (path for path in gone if path.endswith(f"/{self._files.meta_name}"))
            for rule in {*self._rules, *former_rules, *(f"/{posixpath.dirname(path)}/" for path in marks)}:
                moved.setdefault(rule, set()).update(self._follow(rule, changes, gone))
        return {rule: sorted(paths) for rule, paths in sorted(moved.items()) if paths}

    def remember(self) -> None:
        """Keep today's rules and files for the next build."""
        lines = {path: sorted(self._read_lines(path)) if path in self._files.paths else [] for path in self._paths}
        for file in self._memories:
            with suppress(OSError, UnicodeError):  # Git's history still tells
                if self._rules or file.exists():
                    file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
                    write_whole(file, msgspec.json.encode(_Build(self._rules, lines)), is_durable=False)

    def _follow(self, rule: str, changes: list[_Change], gone: set[str]) -> Iterator[str]:
        """Yield the unmarked files that a rule has lost in some changes, the newest of which comes first.

        A page was moved if a namesake came in the same change, or if one with half of its lines came then or later.
        Other files only count by their names, and only if nothing is left. If the mark went, what it covered counts.
        """
        left = match_patterns([rule], self._paths)
        taken = {path for path in gone if not is_hidden(path) and (path.endswith(PAGE_SUFFIXES) or not left)}
        matched = match_patterns([rule], taken) - self._files.patterns.excepted
        arrived = set[str]()
        for change in changes:
            arrived |= change.new & self._files.unmarked
            lost = change.gone & matched
            names = set(map(_name, lost)).difference(map(_name, change.new & self._files.paths))
            suspects = {path for path in change.new & arrived if _name(path) in names}
            for lines in map(change.before.read_lines, lost if arrived else ()):
                suspects.update(path for path in arrived if _are_alike(lines, self._read_lines(path)))
            if _locate_mark(rule, self._files) in change.gone:
                suspects |= (left & self._files.unmarked) - arrived
            if suspects and change.before.had_rule(rule):
                yield from suspects

    def _read_lines(self, path: str) -> set[int]:
        if path not in self._sums:
            is_page = path.endswith(PAGE_SUFFIXES)
            self._sums[path] = _sum_lines(read_leniently(self._files.docs / path) if is_page else "")
        return self._sums[path]

    def _read_memories(self) -> Iterator[_Build]:
        for file in self._memories:
            with suppress(OSError, msgspec.MsgspecError):
                yield msgspec.json.decode(read_if_there(file) or b"", type=_Build)

    def _compare_with_build(self, build: _Build) -> _Change:
        """Return the change since a build. A `.meta.yml` that has lost its mark counts as gone."""
        change = self._compare(build, build.lines)
        former_marks = {_locate_mark(rule, self._files) for rule in build.rules if rule not in self._rules}
        change.gone |= former_marks.intersection(build.lines)
        return change

    def _read_commits(self) -> list[_Change]:
        """Return what isn't committed yet, and then each commit's change, the newest first."""
        docs = self._files.docs
        if not (committed := ask_git(docs, "ls-tree", "-r", "--name-only", "HEAD")):
            return []
        changes = [self._compare(_Commit(self._site, self._files, "HEAD"), committed.splitlines())]
        options = ("--format=%x00%P", "--name-status", "--diff-filter=AD", "--no-renames", "--relative")
        for entry in ask_git(docs, "log", *options, "--", ".").split("\0"):
            parent = _Commit(self._site, self._files, entry.partition("\n")[0])
            gone = set(re.findall(r"(?m)^D\t(.+)", entry))
            changes.append(_Change(parent, gone, set(re.findall(r"(?m)^A\t(.+)", entry))))
        return changes

    def _compare(self, before: _Build | _Commit, paths: Iterable[str]) -> _Change:
        return _Change(before, set(paths) - self._paths, self._paths.difference(paths))


def _locate_mark(rule: str, files: PrivateFiles) -> str:
    return f"{rule.strip('/')}/{files.meta_name}"


def _sum_lines(text: str) -> set[int]:
    """Return a checksum of each line that has a word."""
    return {zlib.crc32(line.strip().encode()) for line in text.splitlines() if any(map(str.isalnum, line))}


def _are_alike(old: set[int], new: set[int]) -> bool:
    """Return whether a page is an older one, or has half of its lines. A single line proves nothing."""
    shared = len(old & new)
    return bool(shared) and (old == new or shared >= max(len(old) / 2, 2))


def _name(path: str) -> str:
    """Return a file's name. An index has that of its folder."""
    return posixpath.basename(re.sub(r"/(?:index|README)\.md$", ".md", path))
