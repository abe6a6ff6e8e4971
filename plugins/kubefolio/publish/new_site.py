"""The one way into a site's folder: build elsewhere, scan there, and only then replace the old site."""

from __future__ import annotations

import os
import re
import tempfile
import weakref
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

import msgspec

from kubefolio.config.project import Project
from kubefolio.privacy.decoding import list_files
from kubefolio.publish.record import RECORD, BuildRecord, read_record, write_record
from kubefolio.publish.seal import add_seal, remove_seal
from kubefolio.publish.swap import SWAP_INSIDE, replace_site, restore_site_folder
from kubefolio.publish.work_folders import list_work_folders, make_work_folder, remove_abandoned, remove_work_folder
from kubefolio.rendering.pages.folder import WRITTEN
from kubefolio.support.errors import PublishError, SettingsError
from kubefolio.support.git_ignore import IGNORE_EVERYTHING, IGNORE_FILE
from kubefolio.support.private_files import (
    has_owners_ignore_file,
    refuse_committable,
    remove_our_ignore_file,
)

_STAGING = ".kubefolio-new-"
_NOT_OF_A_SITE = re.compile(r"\.git|\.gitignore|\.ht.*|\.snapshot|lost\+found")
"""Entries that Git, Apache and file systems keep for themselves. They name addresses and people, but aren't pages."""
FIXED_PATH_ADVICE = "If a hook names that folder, make it use config.site_dir"
_CHOOSE_ANOTHER = "or choose another folder with -d or the option site_dir"

type FileStates = dict[str, tuple[int, int, int]]
"""The inode, the size and the time of each file, by its path in a site."""


class NewSite:
    """A site that's being built. Call `aim` first, `gather` before the scan, and `publish` after it."""

    target: Path
    """The folder that gets the site."""

    def __init__(self, project_folder: Path) -> None:
        """Create the folder to build in. It's beside `mkdocs.yml`, since a server may serve the parent of `target`."""
        try:
            self.folder = make_work_folder(project_folder.resolve(), _STAGING)
        except OSError:  # the sources are read-only
            self.folder = make_work_folder(Path(tempfile.gettempdir()), _STAGING)
        remove_abandoned(list_work_folders(self.folder.parent, _STAGING))
        self.discard = weakref.finalize(self, remove_work_folder, self.folder)
        """Removes that folder, at the latest when Python ends."""
        self._old_files: dict[Path, FileStates] = {}
        """What was in each folder that a hook may name by a fixed path."""
        self._owners_files: set[str] = set()

    def aim(self, target: Path, project: Project, *, is_configured: bool) -> None:
        """Choose the folder that gets the site. `is_configured` says that MkDocs itself would empty it.

        Raises:
            PublishError: it isn't ours to replace, or Git would commit a private site in it.
        """
        self.target = target.resolve()
        self._project = project
        self._is_configured = is_configured
        self._is_private = project.settings.edition == "private"
        restore_site_folder(self.target)
        self._check_target()
        self._refuse_committable(["index.html", "404.html"])
        self._old_files = {self.target: read_file_states(self.target)}
        public_site = project.site_dir.resolve()
        if project.is_private_copy and _is_ours(public_site, is_configured=True):
            self._old_files[public_site] = read_file_states(public_site)

    def gather(self, built: Path, *, is_pushed: bool) -> None:
        """Add to the site in `built` what it will get from the old site's folder, so that the scan reads that too.

        `is_pushed` says that the folder goes to a branch, where visitors also see the files that no server shows.
        """
        for folder, old_files in self._old_files.items():
            _take_stray_files(folder, old_files, built)
        built_before = read_record(self.target).hidden
        kept = list(filter(_is_hidden, read_file_states(self.target)))  # MkDocs keeps these as well
        if is_pushed:
            kept += [entry.name for entry in self.target.glob("*") if _is_foreign(entry) and entry.name != ".git"]
        for file in kept:
            is_owners = file != RECORD and file not in built_before and _name_entry(file) not in built_before
            if is_owners and not (built / file).exists(follow_symlinks=False):
                (built / file).parent.mkdir(parents=True, exist_ok=True)
                (self.target / file).copy(built / file, follow_symlinks=False, preserve_metadata=True)
                self._owners_files.add(file)

    def needs_record(self) -> bool:
        """Return whether the next build would misjudge the folder without a new record."""
        return self._is_private or (self.target / RECORD).exists() or not _looks_like_site(self.folder)

    def publish(self, record: BuildRecord | None, *, is_sealed: bool = False) -> None:
        """Replace the old site. Call this last, when nothing can stop the build any more.

        Raises:
            PublishError: the folder has changed since `aim`, or can't be written.
        """
        self._check_target()
        self._refuse_committable({*list_files(self.folder), RECORD} - {IGNORE_FILE})
        holder = make_work_folder(self.folder.parent, _STAGING)  # a public site loses its own `.gitignore` now
        try:
            self._replace_target(self.folder.rename(holder / "site"), record, is_sealed=is_sealed)
        finally:
            remove_work_folder(holder)

    def _replace_target(self, site: Path, record: BuildRecord | None, *, is_sealed: bool) -> None:
        if self._is_private:
            (site / IGNORE_FILE).write_bytes(IGNORE_EVERYTHING)  # also if a plugin has written its own
        else:
            remove_our_ignore_file(site)
        remove_seal(site)  # docs/ may have a copy
        if is_sealed:
            add_seal(site)
        if record:
            built_files = set(list_files(site)) - self._owners_files
            hidden = tuple(sorted(filter(_is_hidden, built_files)))
            write_record(msgspec.structs.replace(record, hidden=hidden), site)
        try:
            replace_site(self.target, site, self._list_staying(site))
        except OSError as error:
            text = f"can't be written ({error.strerror}). Correct that, {_CHOOSE_ANOTHER}"
            raise PublishError(f"{self.target} {text}") from error

    def _check_target(self) -> None:
        """Raise a PublishError unless replacing the folder loses nothing of the owner's."""
        target = self.target
        project = self._project
        sources = [folder.resolve() for folder in project.published_folders]
        has_sources = any(source.is_relative_to(target) for source in (project.folder.resolve(), *sources))
        if has_sources or not _is_ours(target, is_configured=self._is_configured):
            raise PublishError(f"{target} has files that may be yours. Move them, {_CHOOSE_ANOTHER}")
        if not self._is_configured:  # MkDocs checks its own option
            refuse_among_pages(target, project)
        if project.is_private_copy:
            refuse_inside_site(target, project)

    def _refuse_committable(self, files: Collection[str]) -> None:
        if self._is_private:
            refuse_committable(self.target, files, can_ignore=not self._has_owners_ignore_file())

    def _has_owners_ignore_file(self) -> bool:
        return has_owners_ignore_file(self.target) and IGNORE_FILE not in read_record(self.target).hidden

    def _list_staying(self, new: Path) -> list[str]:
        """Return the entries of the old site's folder that belong to no site, and stay as they are."""
        built_before = set(map(_name_entry, read_record(self.target).hidden))
        names = {path.name for path in self.target.glob("*") if _is_foreign(path)} - built_before - {IGNORE_FILE}
        staying = [name for name in sorted(names) if not (new / name).exists(follow_symlinks=False)]
        return [*staying, IGNORE_FILE] if self._has_owners_ignore_file() else staying


def _take_stray_files(folder: Path, old_files: FileStates, built: Path) -> None:
    """Move the files that a hook has written to an old site's folder, by a fixed path, into the new site."""
    now = read_file_states(folder)
    strays = [file for file, state in now.items() if state != old_files.get(file) and not _is_hidden(file)]
    is_all_new = len(strays) == sum(not _is_hidden(file) for file in now)
    if is_all_new and _looks_like_site(folder):  # another build has finished meanwhile
        return
    edited = [file for file in strays if (built / file).exists()]
    for file in strays:  # they leave in any case, since nothing has scanned them
        (built / file).parent.mkdir(parents=True, exist_ok=True)
        (folder / file).move(built / file)
        with suppress(OSError):  # they have other files
            os.removedirs((folder / file).parent)
    if edited:  # these may be the old pages with an edit, so they can't stand for the new ones
        raise SettingsError(f"{folder / edited[0]} was changed during the build, so it's removed. {FIXED_PATH_ADVICE}")


def refuse_among_pages(folder: Path, project: Project) -> None:
    """Raise a PublishError if the next build would publish the files in a folder as the owner's."""
    for published in project.published_folders:
        if folder.resolve().is_relative_to(published.resolve()):
            raise PublishError(f"{folder} is among your own pages, in {published}/. Choose another folder")


def refuse_inside_site(folder: Path, project: Project) -> None:
    """Raise a PublishError if a folder for unscanned files would be uploaded as a part of the public site."""
    if project.site_dir.resolve() in folder.resolve().parents:
        raise PublishError(f"{folder} would be uploaded with the public site, unscanned. Choose another folder")


def read_file_states(site: Path) -> FileStates:
    """Return what tells whether the files of a site have changed."""
    states = {}
    for entry in site.glob("*"):
        if _is_foreign(entry) or entry.name.startswith(SWAP_INSIDE):
            continue
        with suppress(FileNotFoundError):  # another build is replacing the site
            is_folder = entry.is_dir(follow_symlinks=False)
            for file in [f"{entry.name}/{file}" for file in list_files(entry)] if is_folder else [entry.name]:
                status = os.lstat(f"{site}/{file}")
                states[file] = (status.st_ino, status.st_size, status.st_mtime_ns)
    return states


def _is_ours(folder: Path, *, is_configured: bool) -> bool:
    """Return whether a folder is missing or empty, has our record, or is MkDocs' folder with a site in it."""
    if not folder.is_dir():
        return not folder.exists()
    is_empty = all(map(_is_foreign, folder.glob("[!.]*")))
    # The record of `build --markdown` lies among the owner's pages.
    has_our_site = (folder / RECORD).is_file() and not (folder / WRITTEN).exists()
    return is_empty or has_our_site or (is_configured and _looks_like_site(folder))


def _looks_like_site(folder: Path) -> bool:
    return (folder / "index.html").exists() or (folder / "404.html").exists()


def _is_foreign(entry: Path) -> bool:
    """Return whether an entry of a site's folder is another program's, or a hidden link to somewhere else."""
    return bool(_NOT_OF_A_SITE.fullmatch(entry.name)) or (_is_hidden(entry.name) and entry.is_symlink())


def _is_hidden(file: str) -> bool:
    return file.startswith(".")


def _name_entry(file: str) -> str:
    """Return the topmost name in a file's path."""
    return file.partition("/")[0]
