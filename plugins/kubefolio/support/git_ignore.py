"""Tell Git what nobody should commit, how to merge the history, and which file it must not convert.

Only the last needs a line in a file of the site, because it has to hold in every clone.
"""

import os
import re
import sys
from contextlib import suppress
from functools import partialmethod
from importlib.machinery import SourceFileLoader
from pathlib import Path

from kubefolio.support.files import package_path, write_together, write_whole
from kubefolio.support.programs import run

IGNORE_FILE = ".gitignore"
OUR_IGNORE_MARK = b"# Written by kubefolio, since these files may have private data.\n"
"""The first line of a `.gitignore` that isn't the owner's."""
IGNORE_EVERYTHING = OUR_IGNORE_MARK + b"*\n"
_write_bytecode = SourceFileLoader.set_data


def ignore_folder(folder: Path) -> None:
    """Give a folder that's all ours a `.gitignore` for everything in it."""
    marker = folder / IGNORE_FILE
    if not (marker.is_file() and marker.stat().st_size):
        write_whole(marker, IGNORE_EVERYTHING, mode=0o644)


def is_in_repository(folder: Path) -> bool:
    """Return whether a folder, which needn't exist, is in a work tree. It's quicker than asking Git."""
    return any((each / ".git").exists() for each in (folder, *folder.parents))


def exclude_from_git(path: Path) -> None:
    """List a folder in the repository's `info/exclude`, unless Git ignores or tracks it already."""
    path = path.resolve()
    if Path.cwd().is_relative_to(path) or not is_in_repository(path.parent):
        return
    folder = next(filter(Path.is_dir, path.parents))
    name = path.relative_to(folder).as_posix()
    git = ("git", "-C", str(folder))
    if run(*git, "check-ignore", f"./{name}/") or run(*git, "--literal-pathspecs", "ls-files", "--", name):
        return
    add_local_rule(folder, name, "exclude", "")


def merge_by_union(file: Path) -> None:
    """Make Git keep both sides' lines of a file when this clone merges it, unless an attribute says how already."""
    file = file.resolve()
    if _read_attribute(file, "merge") == "unspecified":
        add_local_rule(file.parent, file.name, "attributes", " merge=union")


def converts_line_ends(file: Path) -> bool:
    """Return whether attributes make Git treat a file as text. With `text=auto`, it sees that one is binary."""
    text = _read_attribute(file, "text")
    return text == "set" or (text == "unspecified" and _read_attribute(file, "eol") in ("lf", "crlf"))


def keep_line_ends(file: Path) -> None:
    """Add a line to the `.gitattributes` beside a file, unless Git's attributes call that file binary already.

    There, and as the last line, it wins over the owner's other lines and over `core.autocrlf`.
    """
    file = file.resolve()
    # This user's own attributes don't hold in other clones.
    if _read_attribute(file, "text", "-c", f"core.attributesFile={os.devnull}") == "unset":
        return
    attributes = file.with_name(".gitattributes")
    rule = spell_rule(file.name, " -text")
    content = attributes.read_bytes() if attributes.exists() else b""
    if content.splitlines()[-1:] == [rule]:  # there's no repository yet
        return
    line_end = b"\r\n" if b"\r\n" in content else b"\n"
    if content and not content.endswith(b"\n"):
        content += line_end
    write_together({attributes: content + rule + line_end})


def _read_attribute(file: Path, attribute: str, *options: str) -> str:
    """Return `set`, `unset`, `unspecified` or a value; nothing outside a repository."""
    answer = run("git", "-C", str(file.parent), *options, "check-attr", attribute, "--", file.name)
    return answer.rpartition(": ")[2]


def spell_rule(path: str, attribute: str = "") -> bytes:
    """Return a line for Git that's about exactly this path."""
    pattern = re.sub(r"[][*?\\]", r"\\\g<0>", f"/{path}").replace(" ", "[[:space:]]")
    return f"{pattern}{attribute}".encode(errors="surrogateescape")


def add_local_rule(folder: Path, name: str, rules: str, attribute: str) -> None:
    """Add a line about a path below a folder to the repository's `info/exclude` or `info/attributes`."""
    answer = run("git", "-C", str(folder), "rev-parse", "--git-path", f"info/{rules}", "--show-prefix")
    path, _, prefix = answer.partition("\n")
    rule = spell_rule(f"{prefix}{name}", attribute)
    file = folder / path
    with suppress(OSError):  # a read-only clone, or no Git: nothing is committed there
        lines = file.read_bytes().splitlines() if file.exists() else []
        if rule not in lines:
            write_whole(file.resolve(), b"\n".join((*lines, rule, b"")), mode=0o644)


def ignore_leftovers(site: Path, private_history: Path) -> None:
    """Ignore the bytecode of earlier builds, and the private part of the history if it has lost its `.gitignore`."""
    for folder in (*site.glob("__pycache__"), *site.glob("*/__pycache__"), private_history.parent):
        with suppress(OSError):
            if folder.is_dir():
                ignore_folder(folder)


def compile_only_installed_code(site: Path = Path()) -> None:
    """Keep Python from saving bytecode in a site's folder: that of hooks and macros has their absolute paths.

    `sys.dont_write_bytecode` would slow down every command where the installer compiled nothing, as uv does.
    """
    SourceFileLoader.set_data = partialmethod(_write_unless_in_site, site.resolve())  # type: ignore[assignment]


def _write_unless_in_site(loader: SourceFileLoader, site: Path, path: str, data: bytes, **options: int) -> None:
    file = Path(path).resolve()
    is_package = "site-packages" in file.parts or file.is_relative_to(package_path())  # as in the site's .venv
    is_installed = is_package or file.is_relative_to(Path(sys.base_prefix, "lib"))
    if is_installed or not file.is_relative_to(site):
        _write_bytecode(loader, path, data, **options)
