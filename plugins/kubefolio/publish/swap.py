"""Put a finished site in the place of the old one, in steps that can be undone after Ctrl-C or a kill.

A *swap* is a work folder that has both sites meanwhile, as `new` and `old`. It lies beside the site's folder, which is
renamed as a whole. If that folder can't be renamed, the swap lies inside it, and its entries are moved one by one.
"""

import os
import time
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import msgspec

from kubefolio.publish.work_folders import list_work_folders, make_work_folder, remove_abandoned, remove_work_folder
from kubefolio.support.files import write_whole
from kubefolio.support.git_ignore import IGNORE_FILE

SWAP_INSIDE = ".kubefolio-swap-"
"""How the name of a swap inside the site's folder begins."""
_ARRIVING = "arriving.json"
"""The names of the new site's entries. A swap only has this file while the site's folder has a part of each site."""
_LONGEST_SWAP_S = 0.5


def replace_site(site: Path, new: Path, staying: Collection[str]) -> None:
    """Move the site in `new` to the folder `site`. Of that folder's entries, only those in `staying` are left."""
    remove_abandoned(swap for swap in _list_swaps(site) if not _is_unfinished(site, swap))
    if os.path.ismount(site) or Path.cwd().is_relative_to(site):
        _replace_entries(site, new, staying)
        return
    try:
        swap = make_work_folder(site.parent, _name_swap_beside(site))
    except OSError:  # only the site's folder may be written
        _replace_entries(site, new, staying)
        return
    with _closing_swap(site, swap):
        new = new.move(swap / "new")
        try:
            for name in staying:  # they're copied, so that the old site stays whole
                (site / name).copy_into(new, follow_symlinks=False, preserve_metadata=True)
            if site.exists():
                new.chmod(site.stat().st_mode)
                site.rename(swap / "old")
        except OSError:  # it's a bind mount, or in a lower layer of an image, or a program on Windows has it open
            _replace_entries(site, new, staying)
        else:
            new.rename(site)


def restore_site_folder(site: Path) -> None:
    """Put the last good site back, if a build was killed while it replaced that."""
    site = site.resolve()
    for swap in _list_swaps(site):
        if _is_unfinished(site, swap):
            time.sleep(_LONGEST_SWAP_S)  # its build may still be running
            with suppress(OSError):  # a command that can't write there can still read the sources
                _close_swap(site, swap)


def _name_swap_beside(site: Path) -> str:
    return f".kubefolio-swap-{site.name}-"


def _list_swaps(site: Path) -> list[Path]:
    return [*list_work_folders(site.parent, _name_swap_beside(site)), *list_work_folders(site, SWAP_INSIDE)]


@contextmanager
def _closing_swap(site: Path, swap: Path) -> Iterator[None]:
    try:
        yield
    finally:
        _close_swap(site, swap)


def _replace_entries(site: Path, new: Path, staying: Collection[str]) -> None:
    """Replace what's in a folder, which itself stays where it is."""
    swap = make_work_folder(site, SWAP_INSIDE)
    with _closing_swap(site, swap):
        new = new.move(swap / "new")  # this may be a slow copy, so the old site is still whole
        leaving = [name for name in _list_entries(site) if name not in staying and not name.startswith(SWAP_INSIDE)]
        arriving = [name for name in _list_entries(new) if name not in staying]
        (swap / "old").mkdir()
        write_whole(swap / _ARRIVING, msgspec.json.encode(arriving))
        for name in reversed(leaving):
            (site / name).rename(swap / "old" / name)
        for name in arriving:
            (new / name).rename(site / name)
        (swap / _ARRIVING).unlink()


def _list_entries(site: Path) -> list[str]:
    """Return a site's entries in the order of arrival. They leave in reverse, so Git never sees a private page."""
    return sorted((path.name for path in site.iterdir()), key=lambda name: name != IGNORE_FILE)


def _is_unfinished(site: Path, swap: Path) -> bool:
    """Return whether a swap has taken the old site, or a part of it, and the new one isn't in its place yet."""
    if swap.parent == site:
        return (swap / _ARRIVING).exists()
    return (swap / "old").exists() and (swap / "new").exists()


def _close_swap(site: Path, swap: Path) -> None:
    """Undo a swap unless it's finished, and remove it. After a kill at any step, this can run again."""
    if _is_unfinished(site, swap):
        if swap.parent == site:
            _restore_entries(site, swap)
        else:
            _restore_folder(site, swap / "old")
    remove_work_folder(swap)


def _restore_entries(site: Path, swap: Path) -> None:
    for name in reversed(msgspec.json.decode((swap / _ARRIVING).read_bytes(), type=list[str])):
        has_arrived = not (swap / "new" / name).exists(follow_symlinks=False)
        if has_arrived:
            (site / name).rename(swap / "new" / name)
    for name in _list_entries(swap / "old"):
        (swap / "old" / name).rename(site / name)
    (swap / _ARRIVING).unlink()


def _restore_folder(site: Path, old: Path) -> None:
    with suppress(OSError):  # it's missing, unless a script has created it again
        site.rmdir()
    if not site.exists():
        old.rename(site)
        return
    for path in old.glob(".*"):  # another site has taken the place, but it lacks the owner's files
        if not (site / path.name).exists():
            path.rename(site / path.name)
