"""The folder of `--into`, which nginx serves: a link switches from one whole site to the next."""

import os
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from kubefolio.publish.work_folders import make_work_folder, remove_abandoned, remove_work_folder
from kubefolio.support.errors import PublishError
from kubefolio.support.git_ignore import exclude_from_git

_LINKS = ("current", "previous")
_GENERATIONS = "generations"
_GENERATION = "????????T??????Z-*"
"""The name of one, which begins with its time."""


@contextmanager
def add_generation(into: Path) -> Iterator[Path]:
    """Yield an empty folder, which is served as `into/current/site` unless the block fails. Git ignores it.

    `into/previous` is the build before, for pages that were loaded just before the switch.

    Raises:
        PublishError: one of those two is something else.
    """
    current, previous = links = [into / name for name in _LINKS]
    for link in links:
        if link.exists() and not link.is_symlink():
            raise PublishError(f"{link} isn't from kubefolio. Move it, or choose another folder: --into DIR")
    generations = into / _GENERATIONS
    missing_parents = [parent for parent in (generations, *generations.parents) if not parent.exists()]
    served = {link.resolve() for link in links}
    remove_abandoned(folder for folder in generations.glob(_GENERATION) if folder.resolve() not in served)

    folder = make_work_folder(generations, time.strftime("%Y%m%dT%H%M%SZ-", time.gmtime()))
    try:
        folder.chmod(0o755)  # nginx is another user
        (folder / "site").mkdir()
        yield folder / "site"
    except BaseException:
        remove_work_folder(folder)
        with suppress(OSError):  # another build uses them
            for parent in missing_parents:
                parent.rmdir()
        raise
    has_owners_files = any(path.name not in (*_LINKS, _GENERATIONS) for path in into.glob("[!.]*"))
    if not has_owners_files:  # nobody wants to commit the two links
        exclude_from_git(into)
    if current.is_symlink():
        _link(previous, current.readlink())
    _link(current, folder.relative_to(into))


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
