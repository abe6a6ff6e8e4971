"""Replace a site atomically: nobody ever sees a part of the new one."""

import os
import shutil
import tempfile
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from kubefolio.publish.record import read_record
from kubefolio.support.errors import PublishError
from kubefolio.support.git_ignore import ignore_folder

LONGEST_BUILD_S = 1800
"""Folders of an interrupted build are removed after this time."""


@contextmanager
def replace_site(site: Path, *sources: Path) -> Iterator[Path]:
    """Yield an empty folder, which replaces `site` unless the block fails.

    Raises:
        PublishError: `site` contains one of the `sources`, or something else than a site.
    """
    site = site.resolve()
    if not _is_replaceable(site) or any(source.resolve().is_relative_to(site) for source in sources):
        raise PublishError(f"{site} has other files than a site. Move them, or correct the option site_dir or -d")
    site.parent.mkdir(parents=True, exist_ok=True)
    _remove_old(site.parent.glob(f".{site.name}-*"))
    with _new_folder(site.parent, f".{site.name}-") as folder:
        new = folder / "new"
        old = folder / "old"
        new.mkdir()
        yield new
        built_before = read_record(site).hidden
        for hidden in site.glob(".*"):  # `.git` of a work tree, for example: MkDocs keeps these as well
            if hidden.name not in built_before and not (new / hidden.name).exists():
                copy = shutil.copytree if hidden.is_dir() else shutil.copy2
                copy(hidden, new / hidden.name)
    try:
        with suppress(FileNotFoundError):
            site.rename(old)
        new.rename(site)
    finally:
        if old.exists() and not site.exists():
            old.rename(site)
        _remove(folder)


def _is_replaceable(site: Path) -> bool:
    """Return whether there's nothing at this path, an empty folder, or a site."""
    if not site.is_dir():
        return not site.exists()
    names = {path.name for path in site.glob("[!.]*")}
    return not names or "index.html" in names or "404.html" in names


@contextmanager
def add_generation(into: Path) -> Iterator[Path]:
    """Yield an empty folder, which is served as `into/current/site` unless the block fails.

    `into/previous` is the build before, for pages that were loaded just before the switch.

    Raises:
        PublishError: `into/current` is something else.
    """
    if (current := into / "current").exists() and not current.is_symlink():
        raise PublishError(f"{current} isn't from kubefolio. Move it, or choose another folder: --into DIR")
    generations = into / "generations"
    generations.mkdir(parents=True, exist_ok=True)
    served = {(into / name).resolve() for name in ("current", "previous")}
    _remove_old(folder for folder in generations.iterdir() if folder.resolve() not in served)
    with _new_folder(generations, f"{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}-") as folder:
        folder.chmod(0o755)  # nginx is another user
        (folder / "site").mkdir()
        yield folder / "site"
        (folder / ".gitignore").unlink()
    if current.is_symlink():
        _link(into / "previous", current.readlink())
    _link(current, folder.relative_to(into))


@contextmanager
def _new_folder(parent: Path, prefix: str) -> Iterator[Path]:
    """Yield a new folder, which is removed if the block fails. Git ignores it, in case the process is killed."""
    folder = parent / Path(tempfile.mkdtemp(prefix=prefix, dir=parent)).name  # mkdtemp drops a `..` from the path
    try:
        ignore_folder(folder)
        yield folder
    except BaseException:
        _remove(folder)
        raise


def _remove_old(folders: Iterable[Path]) -> None:
    """Remove the build folders that are older than the longest build, so that no running build loses its own."""
    for folder in list(folders):
        if time.time() - folder.stat().st_mtime > LONGEST_BUILD_S:
            _remove(folder)


def _remove(folder: Path) -> None:
    """Remove the folder of a build. Its `.gitignore` goes after the site, in case the process is killed."""
    for site in list(folder.glob("[!.]*")):
        shutil.rmtree(site, ignore_errors=True)
    shutil.rmtree(folder, ignore_errors=True)


def _link(link: Path, target: Path) -> None:
    """Change a link atomically."""
    new = link.with_name(f".{link.name}-{os.getpid()}")
    new.unlink(missing_ok=True)
    try:
        new.symlink_to(target)
        new.replace(link)
    except OSError as error:
        advice = "On Windows, use WSL, or build without --into"
        raise PublishError(f"{link} can't be made a symbolic link: {error.strerror}. {advice}") from error
