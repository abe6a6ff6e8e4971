"""Tell which pages kubefolio 1.7.0 refused to publish, in a clone with all commits.

It only followed pages out of a folder with a private `.meta.yml`, or out of a pattern of `private_docs`, and it knew
them by their names and lines. This repeats its steps, so don't improve them: a site that it built must still build.
"""

import posixpath
import re
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from kubefolio.pipeline.own_pages.page_files import PAGE_SUFFIXES, is_hidden, read_leniently
from kubefolio.pipeline.own_pages.private import PrivateFiles
from kubefolio.pipeline.own_pages.private_commits import read_git
from kubefolio.pipeline.own_pages.private_patterns import match_patterns

SETTINGS = (":(glob)*.y*ml", ":(glob)*.toml")
"""The files that may configure a site, as Git's pathspecs."""
_LOG = ("log", "--format=%x00%P", "--name-status", "--diff-filter=AD", "--no-renames", "--relative", "--", ".")
_MARK = re.compile(r"^private: *(?:true|yes)", re.IGNORECASE | re.MULTILINE)


class _Change(NamedTuple):
    """The files in docs/ that a commit deleted and added."""

    parent: str
    deleted: set[str]
    added: set[str]


class EarlierGuard:
    """The guard of 1.7.0. A rule is a pattern of `private_docs`, or a marked folder as a pattern."""

    def __init__(self, site: Path, files: PrivateFiles) -> None:
        """Take the folder of `mkdocs.yml`, and today's files."""
        self._site = site
        self._files = files

    def select_refused(self, pages: set[str]) -> set[str]:
        """Return those of today's unmarked pages that 1.7.0 would have stopped at."""
        if not pages:
            return set()
        changes = list(self._read_changes())
        deleted = {path for change in changes for path in change.deleted}
        folders = {posixpath.dirname(path) for path in deleted if path.endswith(f"/{self._files.meta_name}")}
        folders.update(self._files.marked_folders)
        rules = {*self._files.patterns.rules, *(f"/{folder}/" for folder in folders)}
        return {page for rule in rules for page in self._follow(rule, changes, pages)}

    def _read_changes(self) -> Iterator[_Change]:
        """Yield each commit's change, the newest first."""
        for entry in read_git(self._files.docs, "-c", "core.quotePath=false", *_LOG).split("\0"):
            parent = entry.partition("\n")[0]
            deleted = re.findall(r"(?m)^D\t(.+)", entry)
            added = re.findall(r"(?m)^A\t(.+)", entry)
            yield _Change(parent, set(deleted), set(added))

    def _follow(self, rule: str, changes: list[_Change], pages: set[str]) -> Iterator[str]:
        """Yield those of some pages that a rule has lost.

        A page was moved if a namesake came in the same commit, or if one with half of its lines came then or later.
        If a folder's `.meta.yml` was deleted, the pages that it had then count.
        """
        deleted = {path for change in changes for path in change.deleted if path.endswith(PAGE_SUFFIXES)}
        under_rule = {path for path in match_patterns([rule], deleted) if not is_hidden(path)}
        under_rule -= self._files.patterns.excepted
        added_since = set[str]()
        for change in changes:
            added_since |= change.added & pages
            lost = change.deleted & under_rule
            still_private = change.added & self._files.paths
            lost_names = set(map(_name_page, lost)) - set(map(_name_page, still_private))
            suspects = {page for page in change.added & pages if _name_page(page) in lost_names}
            if added_since:
                for path in lost:
                    suspects |= self._select_alike(self._read_committed(change.parent, path), added_since)
            if self._locate_mark(rule) in change.deleted:
                suspects |= match_patterns([rule], pages) - added_since
            if suspects and self._had_rule(change.parent, rule):
                yield from suspects

    def _select_alike(self, old_text: str, pages: set[str]) -> set[str]:
        """Return the pages that have exactly an old text's lines, or at least two and half of them."""
        old_lines = list_worded_lines(old_text)
        alike = set()
        for page in pages:
            lines = list_worded_lines(read_leniently(self._files.docs / page))
            shared = len(old_lines & lines)
            if shared and (lines == old_lines or shared >= max(len(old_lines) / 2, 2)):
                alike.add(page)
        return alike

    def _had_rule(self, commit: str, rule: str) -> bool:
        if _MARK.search(self._read_committed(commit, self._locate_mark(rule))):
            return True
        is_pattern = rule in self._files.patterns.rules
        return is_pattern and bool(read_git(self._site, "grep", "-lFe", rule, commit, "--", *SETTINGS))

    def _locate_mark(self, rule: str) -> str:
        return f"{rule.strip('/')}/{self._files.meta_name}"

    def _read_committed(self, commit: str, path: str) -> str:
        return read_git(self._files.docs, "cat-file", "blob", f"{commit}:./{path}")


def list_worded_lines(text: str) -> set[str]:
    """Return the lines by which 1.7.0 knew a page: those with a word, without their indentation."""
    return {line.strip() for line in text.splitlines() if any(map(str.isalnum, line))}


def _name_page(path: str) -> str:
    """Return a page's file name. An index has that of its folder."""
    return posixpath.basename(re.sub(r"/(?:index|README)\.md$", ".md", path))
