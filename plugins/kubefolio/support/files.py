"""Atomic writes, the cache folder, and files that come with the package."""

from __future__ import annotations

import os
import stat
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from kubefolio.support.errors import SettingsError

_PACKAGE = Path(__file__).parents[1]


def write_whole(path: Path, data: bytes, *, mode: int = 0o600, is_durable: bool = True) -> None:
    """Replace a file atomically: readers see the old or the new content; if it's durable, even after a crash."""
    with _write_beside(path, data, mode, is_durable=is_durable) as temporary:
        temporary.replace(path)


def replace_unchanged(path: Path, old: bytes, new: bytes, *, mode: int) -> bool:
    """Replace a file atomically, unless another writer has changed it from `old`; return whether it was replaced.

    A lock wouldn't do on a shared volume: a writer that hangs either blocks all others, or loses the lock unawares.
    If two writers both compare before either renames, the first one's change is lost.
    """
    with _write_beside(path, new, mode) as temporary:
        with suppress(FileNotFoundError):
            if path.read_bytes() != old:
                return False
        temporary.replace(path)
    return True


def write_together(files: Mapping[Path, bytes]) -> None:
    """Write all of a site's files, or none if the disk is full. Permissions and symbolic links stay."""
    with ExitStack() as stack:
        temporaries = {}
        for path, data in files.items():
            target = path.resolve()
            mode = stat.S_IMODE(target.stat().st_mode) if target.exists() else 0o644
            try:
                temporaries[target] = stack.enter_context(_write_beside(target, data, mode))
            except OSError as error:
                raise OSError(error.errno, f"{error.strerror}. Correct that, and run this again", str(path)) from error
        for target, temporary in temporaries.items():
            temporary.replace(target)


def create_whole(path: Path, data: bytes, *, mode: int = 0o600) -> None:
    """Create a file with all of its content, or not at all. A file that exists stays as it is."""
    with _write_beside(path, data, mode) as temporary:
        try:
            path.hardlink_to(temporary)
        except OSError:
            if not path.exists():  # a file system without hard links
                temporary.replace(path)


@contextmanager
def _write_beside(path: Path, data: bytes, mode: int, *, is_durable: bool = True) -> Iterator[Path]:
    """Yield a temporary file with this content, below the folder of `path`.

    Git skips whatever is named `.git`, so it never sees the file, even if the process is killed.
    """
    path.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=path.parent.resolve(), prefix=".kubefolio-") as folder:
        temporary = Path(folder, ".git", "new")
        temporary.parent.mkdir()
        with temporary.open("wb") as file:
            temporary.chmod(mode)
            file.write(data)
            if is_durable:
                file.flush()
                os.fsync(file.fileno())
        yield temporary


def package_path(relative: str = "") -> Path:
    """Return the path of a file or folder that comes with the package."""
    return _PACKAGE / relative


def list_package_files() -> Iterator[str]:
    """Yield the files that come with the package, without what Python compiles from them."""
    for folder, folders, names in os.walk(package_path()):
        if "__pycache__" in folders:
            folders.remove("__pycache__")
        yield from (f"{folder}/{name}" for name in names)


def find_asset(installed: str, checked_out: str) -> Path:
    """Return the path of a file that a wheel has in the package, and a checkout elsewhere."""
    package = package_path()
    return packaged if (packaged := package / installed).exists() else package.parents[1] / checked_out


def home_folder() -> Path:
    """Return the user's home, or raise SettingsError."""
    try:
        return Path.home()
    except RuntimeError as error:
        raise SettingsError("This user has no home folder. Set HOME to a folder that you may write to") from error


def cache_folder() -> Path:
    """Return the cache folder, in `$XDG_CACHE_HOME` or `~/.cache`."""
    return Path(os.environ.get("XDG_CACHE_HOME") or home_folder() / ".cache") / "kubefolio"


def tried_file() -> Path:
    """Return the file that remembers the sources of the last `kubefolio try`."""
    return cache_folder() / "tried"


def read_if_there(file: Path) -> bytes | None:
    """Return the content of a file; None if it can't be read."""
    try:
        return file.read_bytes()
    except OSError, ValueError:
        return None
