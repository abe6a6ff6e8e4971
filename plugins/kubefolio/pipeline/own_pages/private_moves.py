"""Notice pages that have left a private folder or pattern, by Git's history and by the last build."""

import posixpath
import re
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from functools import cached_property
from itertools import filterfalse
from pathlib import Path

from kubefolio.core.files import write_whole
from kubefolio.core.frozen import frozen
from kubefolio.pipeline.own_pages.page_files import PAGE_SUFFIXES, is_hidden, read_leniently
from kubefolio.pipeline.own_pages.private import PrivateFiles
from kubefolio.pipeline.own_pages.private_patterns import ask_git, is_ignored, match_patterns

_RULE = "# "
"""What begins a rule's line among the remembered paths."""


@frozen
class _Change:
    """The files that went from docs/ in one step, and those that came."""

    gone: set[str]
    new: set[str]
    revision: str = ""
    """The state before it, if Git has that."""


class MoveFinder:
    """Finds the unmarked files that were private at another path. A rule is a pattern, or a marked folder as one."""

    def __init__(self, site: Path, files: PrivateFiles, memories: Collection[Path]) -> None:
        """Take the folder of `mkdocs.yml`, its private files, and the files that keep the paths of the last build."""
        self._site = site
        self._files = files
        self._memories = memories
        self._visible = set(filterfalse(is_hidden, files.all))
        self._rules = list(dict.fromkeys((*files.patterns.rules, *(f"/{name}/" for name in files.marked_folders))))

    def find_moved(self) -> dict[str, list[str]]:
        """Return the files that may have left each rule."""
        moved = {}
        for rule in self._rules:
            suspects = set(self._follow(rule, self._commits))
            for lines in (read_leniently(file).splitlines() for file in self._memories):
                if _RULE + rule in lines:
                    suspects.update(self._follow(rule, [self._compare(lines)]))
            if suspects:
                moved[rule] = sorted(suspects)
        return moved

    def remember(self) -> None:
        """Keep today's rules and paths for the next build."""
        lines = (*(_RULE + rule for rule in self._rules), *sorted(self._visible))
        for file in self._memories if self._rules else ():
            with suppress(OSError):  # Git's history still tells
                file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
                write_whole(file, "\n".join(lines).encode(errors="replace"), is_durable=False)

    def _follow(self, rule: str, changes: list[_Change]) -> Iterator[str]:
        """Yield what a rule's files may have become in some changes, the newest of which comes first.

        A page is suspect if it came while a namesake left the rule. If the rule has lost its last page, so is any page
        that came in that change, and any namesake that came later. Other files only count if nothing at all is left.
        """
        left = match_patterns([rule], self._files.all)
        gone = {path for change in changes for path in change.gone if not is_hidden(path)}
        matched = match_patterns([rule], _select_pages(gone) if left else gone) - self._files.patterns.excepted
        is_emptied = not _select_pages(left)
        since = set[str]()
        for change in changes:
            since |= change.new
            if not (lost := change.gone & matched):
                continue
            names = set(map(_name, lost)).difference(map(_name, self._files.paths & since))  # these kept their mark
            suspects = {path for path in (since if is_emptied else change.new) if _name(path) in names}
            if is_emptied and _select_pages(names) and not is_ignored(self._files.docs, min(lost)):
                suspects |= _select_pages(change.new)
            suspects &= self._files.unmarked
            if suspects and self._was_in_force(rule, change.revision):
                yield from suspects
            is_emptied &= not _select_pages(lost)

    def _was_in_force(self, rule: str, revision: str) -> bool:
        if not revision or ask_git(self._files.docs, "ls-tree", revision, f"{rule.strip('/')}/.meta.yml"):
            return True
        return bool(ask_git(self._site, "grep", "-lFe", rule, revision, "--", ":(glob)*.y*ml", ":(glob)*.toml"))

    def _compare(self, before: Iterable[str], revision: str = "") -> _Change:
        paths = {path for path in before if not path.startswith(_RULE)}
        return _Change(paths - self._visible, self._visible - paths, revision)

    @cached_property
    def _commits(self) -> list[_Change]:
        """What isn't committed yet, and then each commit's change, the newest first."""
        docs = self._files.docs
        if not (committed := ask_git(docs, "ls-tree", "-r", "--name-only", "HEAD")):
            return []
        changes = [self._compare(committed.splitlines(), "HEAD")]
        options = ("--format=%x00%P", "--name-status", "--diff-filter=AD", "--no-renames", "--relative")
        for commit in ask_git(docs, "log", *options, "--", ".").split("\0"):
            gone, new = (set(re.findall(rf"(?m)^{status}\t(.+)", commit)) for status in "DA")
            changes.append(_Change(gone, new, commit.partition("\n")[0]))
        return changes


def _select_pages(paths: Iterable[str]) -> set[str]:
    return {path for path in paths if path.endswith(PAGE_SUFFIXES)}


def _name(path: str) -> str:
    """Return a file's name. An index has that of its folder."""
    return posixpath.basename(re.sub(r"/(?:index|README)\.md$", ".md", path))
