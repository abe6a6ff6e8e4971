"""Keep each private file that we write from `git add -A`, and refuse to write it where the repository can't."""

from collections.abc import Collection, Iterable
from itertools import batched
from pathlib import Path

from kubefolio.support.errors import SettingsError
from kubefolio.support.files import read_if_there, write_whole
from kubefolio.support.git_ignore import (
    IGNORE_EVERYTHING,
    IGNORE_FILE,
    OUR_IGNORE_MARK,
    add_local_rule,
    is_in_repository,
    spell_rule,
)
from kubefolio.support.programs import run

_LAST_RULE = spell_rule(IGNORE_FILE) + b"\n"
"""Once the owner has added a rule after this one, the file is theirs."""


def ignore_private_file(file: Path) -> None:
    """Make Git ignore a file that we're about to write, in this clone.

    Raises:
        SettingsError: Git would commit it all the same.
    """
    file = file.resolve()
    folder = _find_git_folder(file.parent)
    if folder is None:
        return
    name = file.relative_to(folder).as_posix()
    if _list_tracked(folder, name):
        raise SettingsError(f"{file}: would have private data, but Git tracks it. Take it out: git rm --cached {file}")
    if not _match_rules(folder, [name]):  # no line that we add would win over a `!` in a .gitignore
        add_local_rule(folder, name, "exclude", "")
    if _list_unignored(folder, [name]):
        raise SettingsError(f"{file}: would have private data, but Git doesn't ignore it. Add it to {IGNORE_FILE}")


def refuse_committable(folder: Path, files: Collection[str], *, can_ignore: bool) -> None:
    """Raise a SettingsError if Git would commit one of the private files that a folder is about to get.

    `can_ignore` says that the folder gets a `.gitignore` of ours, which wins over all rules further up.
    """
    folder = folder.resolve()
    git_folder = _find_git_folder(folder)
    if git_folder is None:
        return
    below = folder.relative_to(git_folder)
    paths = [(below / file).as_posix() for file in files]
    if _list_tracked(git_folder, below.as_posix()).intersection(paths):
        step = "Choose another folder, or take the generated files out with git rm --cached"
        raise SettingsError(f"{folder} would have private data, but Git tracks its files. {step}")
    if not can_ignore and _list_unignored(git_folder, paths):
        step = f"Choose a folder without a {IGNORE_FILE} of yours, or ignore all of this one"
        raise SettingsError(f"{folder} would have private data, but Git doesn't ignore its files. {step}")


def has_owners_ignore_file(folder: Path) -> bool:
    """Return whether a folder has a `.gitignore` that we mustn't replace."""
    rules = read_if_there(folder / IGNORE_FILE)
    if rules is None or rules == IGNORE_EVERYTHING:
        return False
    return not (rules.startswith(OUR_IGNORE_MARK) and rules.endswith(_LAST_RULE))


def ignore_files(folder: Path, files: Iterable[str]) -> None:
    """Write a `.gitignore` for itself and these files only, since the folder may have the owner's too."""
    rules = b"".join(spell_rule(file) + b"\n" for file in sorted(files))
    write_whole(folder / IGNORE_FILE, OUR_IGNORE_MARK + rules + _LAST_RULE, mode=0o644)


def remove_our_ignore_file(folder: Path) -> None:
    """Let Git see a folder's files again, since none of them is private any more."""
    if not has_owners_ignore_file(folder):
        (folder / IGNORE_FILE).unlink(missing_ok=True)


def _find_git_folder(folder: Path) -> Path | None:
    """Return the folder or its nearest parent that exists, to run Git in; None if Git can't commit from there."""
    if not is_in_repository(folder):
        return None
    existing = next(filter(Path.is_dir, (folder, *folder.parents)))
    return existing if run("git", "-C", str(existing), "rev-parse", "--is-inside-work-tree") == "true" else None


def _list_tracked(folder: Path, path: str) -> set[str]:
    """Return the files at or below a path that the index has, even if they're deleted."""
    answer = run("git", "-C", str(folder), "--literal-pathspecs", "ls-files", "-z", "--", path)
    return set(answer.split("\0")[:-1])


def _match_rules(folder: Path, paths: Iterable[str]) -> dict[str, str]:
    """Return the pattern that decides whether Git ignores each path, for those that have one."""
    given = "".join(f"./{path}\0" for path in paths)
    answer = run("git", "-C", str(folder), "check-ignore", "--verbose", "-z", "--stdin", given=given)
    matches = batched(answer.split("\0")[:-1], 4, strict=True)
    return {path.removeprefix("./"): pattern for _file, _line, pattern, path in matches}


def _list_unignored(folder: Path, paths: Collection[str]) -> list[str]:
    rules = _match_rules(folder, paths)
    return [path for path in paths if path not in rules or rules[path].startswith("!")]
