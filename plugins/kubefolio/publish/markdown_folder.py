"""The folder of `build --markdown`, where our pages may lie among the owner's."""

from pathlib import Path, PurePosixPath

from kubefolio.publish.record import RECORD, BuildRecord, write_record
from kubefolio.rendering.pages.base import File
from kubefolio.rendering.pages.folder import WRITTEN, find_earlier_files
from kubefolio.rendering.pages.layout import refuse_owners_pages, write_tree
from kubefolio.support.private_files import (
    has_owners_ignore_file,
    ignore_files,
    refuse_committable,
    remove_our_ignore_file,
)


def write_pages(files: tuple[File, ...], folder: Path, record: BuildRecord | None, *, is_private: bool) -> None:
    """Replace the generated files in a folder. Git ignores them while they're private, and never the owner's.

    Raises:
        KubefolioError: a page is the owner's, or Git would commit a private one.
    """
    refuse_owners_pages(files, folder)
    if is_private:
        _hide_from_git(folder, {WRITTEN, RECORD, *(file.path for file in files)})
    write_tree(files, folder)
    if record:
        write_record(record, folder)
    if not is_private:
        remove_our_ignore_file(folder)


def _hide_from_git(folder: Path, paths: set[str]) -> None:
    # A `.gitignore` further down would win over ours.
    subfolders = {parent for path in paths for parent in PurePosixPath(path).parents}
    can_ignore = not any(has_owners_ignore_file(folder / subfolder) for subfolder in subfolders)
    refuse_committable(folder, paths, can_ignore=can_ignore)
    if not has_owners_ignore_file(folder):
        earlier = (file.relative_to(folder).as_posix() for file in find_earlier_files(folder))
        ignore_files(folder, {*paths, *earlier})  # a kill may keep those from being removed
