"""A file that was private stays out until the owner publishes it. The last build and Git's history tell which."""

from collections.abc import Sequence
from contextlib import closing, suppress
from functools import cache, cached_property, lru_cache
from hashlib import file_digest, sha1
from pathlib import Path

import msgspec

from kubefolio.authoring.page_files import PAGE_SUFFIXES, read_leniently
from kubefolio.authoring.unpublished.private import PrivateFiles
from kubefolio.authoring.unpublished.private_commits import CommitReader, read_git
from kubefolio.authoring.unpublished.private_trail import DocsState, ReadBlob, Trail, is_text, scramble
from kubefolio.collect.reading.last_data import make_private_folder
from kubefolio.config.project import Project
from kubefolio.facts.migrations.caches import find_private_pages
from kubefolio.sources.gitops.files import git
from kubefolio.sources.gitops.files.log_cache import LogCache, LogStart
from kubefolio.support.errors import SourceError
from kubefolio.support.files import cache_folder, read_if_there, write_whole

_SETTINGS = (":(glob)*.y*ml", ":(glob)*.toml")
"""The files that may configure a site, as Git's pathspecs."""
_MAX_BYTES = 1 << 20


class _Memory(msgspec.Struct):
    """What a build leaves for the next one."""

    builds: Trail = msgspec.field(default_factory=Trail)
    """What has been private in the builds so far."""
    texts: dict[str, str] = {}
    """The last build's files, scrambled, by blob."""
    head: str = ""
    """The last commit that changed the site, when `commits` was read; empty unless Git's whole history was."""
    commits: Trail = msgspec.field(default_factory=Trail)
    """The history up to `head`, which is slow to read."""
    lines: dict[str, list[int]] = {}
    """Only in a file of 1.7.0: see `LineSums`."""


class OncePrivate:
    """The files of a site that were private, and that nothing keeps out or publishes now."""

    def __init__(self, project: Project, files: PrivateFiles, memories: Sequence[Path], *, with_git: bool) -> None:
        """Work out what was private, from the last build and, if `with_git` is set, from Git's history.

        `files` is today's state of docs/, and `memories` has the files that may keep the last build.
        """
        self._project = project
        self._files = files
        self._memories = memories
        self._memory = _Memory()
        self.has_past = False
        """Whether there's an earlier build, or all of Git's history."""
        for file in memories:
            with suppress(msgspec.MsgspecError):
                self._memory = msgspec.json.decode(read_if_there(file) or b"", type=_Memory)
                self.has_past = True
        if self._memory.lines:
            self._migrate_memory()
        in_git = self._follow_commits() if with_git else Trail()
        self._in_builds = self._advance(self._memory.builds, self._read_kept)
        self.origins = in_git.by_path | self._in_builds.by_path
        """The path at which each once private file was private, which differs for a copy or a rename."""
        self.used = in_git.used | self._in_builds.used
        """The paths that were private for a better reason than lying beside a private page."""
        self.exposed = self._in_builds.exposed | in_git.exposed
        """What was private, and is neither private nor published by the owner now."""
        self.unknown_to_git = self.exposed - in_git.by_path.keys() if self._memory.head else set()
        """What only an earlier build has seen as private, so that a fresh clone would publish it."""

    def name(self, paths: set[str]) -> list[str]:
        """Return once private paths for a message. A copied or renamed file comes with the path that it had."""
        origins = ((path, self.origins[path]) for path in sorted(paths))
        return [path if path == origin else f"{path} (from {origin})" for path, origin in origins]

    @cached_property
    def _today(self) -> DocsState:
        """The files in docs/ as they are now, without unreadable ones and those in a `.git` folder."""
        files = self._files
        blobs = {path: _identify(files.docs / path) for path in files.all if "/.git/" not in f"/{path}"}
        blobs = {path: blob for path, blob in blobs.items() if blob}
        return DocsState(blobs, (files.paths | files.attachments) & blobs.keys(), set(files.beside), files.published)

    @cached_property
    def _texts(self) -> dict[str, str]:
        """Return today's files, scrambled, by blob."""
        files = {blob: self._files.docs / path for path, blob in self._today.blobs.items() if is_text(path)}
        return {blob: self._memory.texts.get(blob) or _read_scrambled(file) for blob, file in files.items()}

    def _read_kept(self, blob: str) -> str:
        """Return the scrambled text of a blob of the last build or of today; empty if neither has it."""
        return self._memory.texts.get(blob) or self._texts.get(blob, "")

    def _advance(self, earlier: Trail, read: ReadBlob) -> Trail:
        """Return a copy of a trail that leads up to today. A site without private files needs none."""
        if not (earlier.by_path or self._files.paths):
            return Trail()
        trail = msgspec.json.decode(msgspec.json.encode(earlier), type=Trail)
        trail.advance(self._today, read)
        return trail

    def _follow_commits(self) -> Trail:
        """Return the trail of private files through Git's history up to today; empty if that can't be read.

        Replaying commits is slow, so the result is kept until another commit changes the site. That of a shallow clone
        isn't reused. A whole history sets `has_past`.
        """
        docs = self._files.docs
        head = ""
        logs = LogCache(cache_folder())
        with suppress(SourceError):
            head = logs.recall(_find_last_edit, self._project.folder, "HEAD", str(docs.resolve()))
        # A partial clone has a "promisor" remote, from which it would fetch each old page on its own.
        if not head or read_git(docs, "config", "--get-regexp", "promisor"):
            return Trail()
        is_whole = read_git(docs, "rev-parse", "--is-shallow-repository") == "false"
        with suppress(SourceError), closing(git.Blobs(docs)) as blobs:

            @cache
            def read(blob: str) -> str:
                """Return a blob's scrambled text, from today's files if they have it, and else from Git."""
                return self._texts[blob] if blob in self._texts else scramble(blobs.read(blob)[:_MAX_BYTES])

            if self._memory.head != head:
                self._memory.commits = CommitReader(self._project, self._files, blobs).follow(read)
                self._memory.head = head if is_whole else ""
            trail = self._advance(self._memory.commits, read)
            self.has_past |= is_whole and bool(self._memory.commits.state.blobs)
            return trail
        return Trail()

    def _migrate_memory(self) -> None:
        """Convert the memory that version 1.7.0 left, which knows private pages by checksums of their lines."""
        paths = (path for path in self._today.blobs if path.endswith(PAGE_SUFFIXES))
        pages = ((path, read_leniently(self._files.docs / path)) for path in paths)
        self._memory.builds.by_path |= find_private_pages(self._memory.lines, pages)
        self._memory.lines = {}

    def remember(self, *, is_stopped: bool) -> None:
        """Save today's files for the next build to compare with.

        If this build `is_stopped`, only the private ones are updated, since the owner may undo what stopped it.
        """
        memory = self._memory
        if is_stopped:
            last = memory.builds.state
            blobs = last.blobs | {path: self._today.blobs[path] for path in self._today.private}
            memory.builds.advance(msgspec.structs.replace(self._today, blobs=blobs), self._read_kept)
        else:
            memory.builds = self._in_builds
        kept_blobs = (*memory.builds.state.blobs.values(), *memory.builds.deleted)
        memory.texts = {blob: self._read_kept(blob) for blob in kept_blobs}
        for file in self._memories:
            with suppress(OSError, UnicodeError):  # Git's history still tells
                make_private_folder(file.parent)
                write_whole(file, msgspec.json.encode(memory), is_durable=False)


def _find_last_edit(start: LogStart, docs: str) -> str:
    """Return the last commit that changed a site; empty if none did. Most commits of a GitOps repository don't."""
    return git.run(Path(start.store), ["rev-list", "-1", start.commit, "--", docs, *_SETTINGS]).decode().strip()


def _identify(file: Path) -> str:
    """Return the ID that Git gives a file's content; empty if it can't be read."""
    with suppress(OSError):
        status = file.stat()
        return _hash(file.absolute(), status.st_size, status.st_ctime_ns, status.st_mtime_ns, status.st_ino)
    return ""


@lru_cache(maxsize=1 << 14)
def _hash(file: Path, size: int, *_version: int) -> str:
    """Return Git's blob ID for a file. `_version` only keys the cache, so that a changed file is read again."""
    with file.open("rb") as content:
        return file_digest(content, lambda: sha1(b"blob %d\0" % size, usedforsecurity=False)).hexdigest()


def _read_scrambled(file: Path) -> str:
    """Return the start of a file with a hash in place of each line; empty if it can't be read."""
    with suppress(OSError), file.open("rb") as content:
        return scramble(content.read(_MAX_BYTES))
    return ""
