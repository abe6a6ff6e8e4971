"""The folders that a build works in. Git ignores them, and a later build removes those that a killed one left."""

import secrets
import shutil
import time
from collections.abc import Iterable
from contextlib import suppress
from glob import escape
from pathlib import Path

from kubefolio.support.git_ignore import IGNORE_FILE, ignore_folder

LONGEST_BUILD_S = 1800
"""Folders of an interrupted build are removed after this time."""
_RANDOM_BYTES = 4


def make_work_folder(parent: Path, prefix: str) -> Path:
    """Create and return a folder that no other build has."""
    folder = parent / f"{prefix}{secrets.token_hex(_RANDOM_BYTES)}"
    parent.mkdir(parents=True, exist_ok=True)
    folder.mkdir()
    ignore_folder(folder)
    return folder


def list_work_folders(parent: Path, prefix: str) -> list[Path]:
    """Return the folders that `make_work_folder` made with this prefix, for any build."""
    return sorted(parent.glob(escape(prefix) + "[0-9a-f]" * 2 * _RANDOM_BYTES))


def remove_abandoned(folders: Iterable[Path]) -> None:
    """Remove the folders that are older than the longest build, so that no running build loses its own."""
    for folder in list(folders):
        with suppress(FileNotFoundError):  # its build has just ended
            if time.time() - folder.stat().st_mtime > LONGEST_BUILD_S:
                remove_work_folder(folder)


def remove_work_folder(folder: Path) -> None:
    """Remove a folder, if it's there. Its `.gitignore` goes last, in case the process is killed."""
    with suppress(OSError):
        for path in list(folder.iterdir()):
            if path.is_dir(follow_symlinks=False):
                shutil.rmtree(path, ignore_errors=True)
            elif path.name != IGNORE_FILE:
                path.unlink()
        shutil.rmtree(folder)
