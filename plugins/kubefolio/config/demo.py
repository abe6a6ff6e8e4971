"""What a clone of kubefolio still has of the demo's site."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping
from pathlib import Path

from kubefolio.support.files import package_path
from kubefolio.support.programs import run

DEMO_NAME = "Robin Example"
_FILES = ("docs", "claims.yml", "measures.yml", "mkdocs.yml", "mkdocs.es.yml")
_PACKAGE = "plugins/kubefolio/__main__.py"
_SOURCES = re.compile(r"^ *(sources|snapshot|clusters):", re.MULTILINE)
_TEXTS = (".md", ".yml", ".html", ".css", ".js")
_USES = {
    "claims.yml": r"claim:(?:{ids})(?![\w-])",
    "measures.yml": r"\b(?:{ids}|power\.\w+)\b",
    "mkdocs.es.yml": r"\.es\.md|also:[^:]*\bes\b",
}
"""How a text uses one of the demo's files without naming it. `ids` are those that the file defines."""
_SHORT_LINE = 30
"""A line up to this length, such as a heading, may be the demo's by chance."""


def list_demo_files(folder: Path) -> set[str]:
    """Return the demo's files that the owner hasn't changed; none once the site is their own."""
    revision = _find_last_demo(folder) if (folder / _PACKAGE).is_file() else ""
    if not revision:
        return set()
    files = _list_unchanged(folder, revision)
    files -= set(_log_own_commits(folder, "--relative", "--name-only", "--format=", "--", *_FILES))
    pages = {file for file in files if file.endswith(".md") and not package_path(f"assets/starter/{file}").exists()}
    telltales = pages | (files & {"claims.yml"})
    is_demo = "mkdocs.yml" in files or (telltales and telltales - find_needed(folder, files, {}).keys())
    return files if is_demo else set()


def _list_unchanged(folder: Path, revision: str) -> set[str]:
    """Return the site's files that are as in a revision. If Git fails, there are none, so that none is removed."""
    entries = (line.partition("\t") for line in _git(folder, "ls-tree", "-r", revision, "--", *_FILES))
    blobs = {file: entry.split()[-1] for entry, _, file in entries if (folder / file).is_file()}
    hashes = _git(folder, "hash-object", "--", *blobs)
    return {file for file, hash_ in zip(blobs, hashes, strict=False) if blobs[file] == hash_}


def find_needed(folder: Path, demo: set[str], new: Mapping[str, str]) -> dict[str, str]:
    """Return the demo's files that the owner's need, each with one that uses it. `new` are texts that replace files."""
    own = _git(folder, "ls-files", "--cached", "--others", "--", *_FILES, "overrides")
    users = sorted({*own} - demo)
    needed: dict[str, str] = {}
    while users:
        user = users.pop(0)
        text = new.get(user) or _read_text(folder / user)
        used = demo.intersection(_list_used(folder, user, text)) - {"mkdocs.yml", *new, *needed}
        needed |= dict.fromkeys(used, user)
        users += sorted(used)
    return needed


def _list_used(folder: Path, user: str, text: str) -> Iterator[str]:
    """Yield each path that the text of the file `user` may refer to."""
    for word in re.findall(r"[\w./-]+", text):
        path = re.sub("/$", ".md", word)
        yield posixpath.normpath(posixpath.join(posixpath.dirname(user), path))
        yield f"docs/{path.lstrip('./')}"
    for file, use in _USES.items():
        ids = "|".join(re.findall(r"- id: ([\w.-]+)", _read_text(folder / file)))
        if text and re.search(use.format(ids=ids), f"{user}\n{text}"):
            yield file


def locate_demo_text(folder: Path, starter: str) -> Iterator[str]:
    """Yield `file:line` of the first line in each edited file that the demo has, and the `starter` text doesn't."""
    revision = _find_last_demo(folder)
    for file in _git(folder, "diff", "--relative", "--name-only", "--diff-filter=M", revision, "--", *_FILES):
        of_demo = _git(folder, "show", f"{revision}:./{file}")
        for number, line in enumerate(_read_text(folder / file).splitlines(), 1):
            if line in of_demo and line not in starter and len(line.partition("# ")[0].strip()) > _SHORT_LINE:
                yield f"{file}:{number}"
                break


def _read_text(file: Path) -> str:
    return file.read_text("utf-8", "replace") if file.suffix in _TEXTS and file.is_file() else ""


def read_demo_config(folder: Path) -> str:
    """Return the demo's `mkdocs.yml` as it was before the owner edited it."""
    return _read_config(folder, _find_last_demo(folder))


def _find_last_demo(folder: Path) -> str:
    """Return the last revision that has the demo's `mkdocs.yml`; empty if there's none."""
    own = _log_own_commits(folder, "--format=%H")
    revision = "HEAD"
    for commit in _git(folder, "log", "--format=%H", "--", "mkdocs.yml"):
        config = "" if commit in own else _read_config(folder, revision)
        if f"site_name: {DEMO_NAME}" in config and not _SOURCES.search(config):
            return revision
        revision = f"{commit}^"
    return ""


def _log_own_commits(folder: Path, *options: str) -> list[str]:
    """Return Git's log of the owner's commits, but the first: a repository made from a template has all files in it."""
    for email in _git(folder, "config", "user.email"):
        log = ["log", "--fixed-strings", f"--author={email}", "--min-parents=1"]
        if _git(folder, *log, "--", _PACKAGE):  # they wrote kubefolio, and so the demo
            log += _git(folder, "log", "-1", "--format=%H..", "--", "plugins")
        return _git(folder, *log, *options)
    return []


def _read_config(folder: Path, revision: str) -> str:
    return "\n".join(_git(folder, "show", f"{revision}:./mkdocs.yml"))


def _git(folder: Path, *command: str) -> list[str]:
    return run("git", "-C", str(folder), "-c", "core.quotePath=false", *command).splitlines()
