"""Follow private files from one state of docs/ to the next.

It's the same file if it has the same path or content, or if Git finds that it was renamed or copied.
"""

import mimetypes
import re
import subprocess
from collections.abc import Callable, Collection
from contextlib import suppress
from hashlib import shake_128
from pathlib import Path
from tempfile import TemporaryDirectory

import msgspec

from kubefolio.authoring.page_files import PAGE_SUFFIXES
from kubefolio.sources.gitops.files import git
from kubefolio.support.errors import SourceError

_EMPTY = ("e69de29bb2d1", "473a0f4c3be8")
"""How the ID of an empty blob begins, with SHA-1 and SHA-256."""
_CHUNK = r"[^\r\n]{1,64}"
"""What Git compares: lines, and long ones in parts."""
ReadBlob = Callable[[str], str]
"""Returns the result of `scramble` for a blob's ID."""


class DocsState(msgspec.Struct):
    """The files in docs/ at a commit, or at a build."""

    blobs: dict[str, str] = {}
    """Git's ID of each file's content, by its path."""
    private: set[str] = set()
    """The paths of the private files."""
    beside: set[str] = set()
    """Those of the private files that only lie beside a private page."""
    published: set[str] = set()
    """The files that the owner has marked as public."""


class Trail(msgspec.Struct):
    """All that has been private up to a state of docs/."""

    state: DocsState = msgspec.field(default_factory=DocsState)
    by_path: dict[str, str] = {}
    """Where each file was when it was private."""
    by_blob: dict[str, str] = {}
    """The path at which each content was private, by its blob ID."""
    used: set[str] = set()
    """The paths that were private for a better reason than lying beside a page."""
    deleted: set[str] = set()
    """The blobs of the private files that went last. `git commit -a` takes only that half of a move."""
    overwritten: dict[str, str] = {}
    """The blob that a public file had before it got private content. Going back to it undoes that."""

    @property
    def exposed(self) -> set[str]:
        """Return the files that are neither private any more, nor published by the owner."""
        once_private = self.by_path.keys() & self.state.blobs.keys()
        return once_private - self.state.private - self.state.published

    def advance(self, now: DocsState, read: ReadBlob) -> None:
        """Go on to the next state of docs/: record its private files, and the copies and renames of earlier ones.

        `read` returns a blob's scrambled text, by which an edited copy is recognised.
        """
        before = self.state
        self.state = now
        if not (self.by_path or now.private):
            return
        public = {blob for path, blob in before.blobs.items() if path not in self.by_path or path in before.published}
        # These files are back at the content that they had before private text was pasted into them.
        reverted = self.overwritten.items() & (now.blobs.items() - before.blobs.items())
        for path, _ in reverted:
            del self.overwritten[path]
            if self.by_path[path] != path:
                del self.by_path[path]
        self.by_path |= {path: path for path in now.private}
        self.used |= now.private - now.beside
        for path in self.by_path.keys() & now.blobs.keys() - now.published:
            self.by_blob[now.blobs[path]] = self.by_path[path]
        gone = before.blobs.keys() - now.blobs.keys()
        if before.blobs:  # in the first state, nothing tells which of two files is the copy
            self._follow_content(before, gone, public, read)
        lost = {before.blobs[path] for path in gone & before.private if is_text(path)}.difference(now.blobs.values())
        self.deleted = lost or self.deleted

    def _follow_content(self, before: DocsState, gone: set[str], public: set[str], read: ReadBlob) -> None:
        """Add the files that are a copy or a rename of a private one, with or without edits.

        `gone` has the paths that were removed since `before`. `public` has its public blobs, which are no secret.
        """
        blobs = self.state.blobs
        changed = {path: blobs[path] for path in blobs.keys() - self.by_path.keys() if blobs[path] not in public}
        sources = self._find_sources(changed, before, gone, public, read)
        for path, blob in changed.items():
            source_blob = blob if blob in self.by_blob else sources.get(blob, "")
            origin = self.by_blob.get(source_blob)
            is_no_secret = source_blob in public or source_blob.startswith(_EMPTY)  # all empty files share a blob
            if not origin or is_no_secret:
                continue
            # Git takes a page that mostly quotes a script for its copy. It's no move, since the script is still there.
            quotes_a_script = path.endswith(PAGE_SUFFIXES) and not origin.endswith(PAGE_SUFFIXES) and origin in blobs
            is_exact_copy = source_blob == blob
            if is_exact_copy or not quotes_a_script:
                self.by_path[path] = origin
                self.by_blob[blob] = origin
                if path in before.blobs:  # so that reverting a paste makes the file public again
                    self.overwritten[path] = before.blobs[path]

    def _find_sources(
        self, changed: dict[str, str], before: DocsState, gone: set[str], public: set[str], read: ReadBlob
    ) -> dict[str, str]:
        """Return the blob that Git takes for the source of each changed text that may come from a private one.

        `changed` has the blobs to check, by path. `gone` has the paths that were removed since `before`, and `public`
        its public blobs. The result is keyed by the changed blob.
        """
        # Only a move puts a file in the place of another.
        may_replace = not gone.isdisjoint(self.by_path)
        new = {blob for path, blob in changed.items() if is_text(path) and (may_replace or path not in before.blobs)}
        private = [(path, self.state.blobs[path]) for path in self.state.private]
        if not new:
            return {}
        old = {blob for path, blob in (*before.blobs.items(), *private) if is_text(path)} | self.deleted
        return _ask_for_sources(old, _select_suspects(old - public, new, read), read)


def is_text(path: str) -> bool:
    """Return whether a file may still resemble itself after an edit, unlike a picture."""
    kind = mimetypes.guess_type(path)[0] or ""
    return "svg" in kind or not kind.startswith(("image", "video", "audio", "font"))


def scramble(content: bytes) -> str:
    """Return a file's content with a hash in place of each line; empty if it's binary or blank.

    Git finds scrambled texts as similar as their originals, so the last build can be kept without private words.
    """
    if b"\0" in content or not content.strip():
        return ""
    hashed = re.sub(_CHUNK.encode(), lambda chunk: shake_128(chunk[0]).hexdigest(32)[: len(chunk[0])].encode(), content)
    return hashed.decode().replace("\r", "").rstrip() + "\n"  # older Gits skip a last line without its end


def _select_suspects(private: Collection[str], new: Collection[str], read: ReadBlob) -> list[str]:
    """Return the new blobs that share at least half of their text with the private ones.

    Git takes no other blob for a copy, and asking it is slow.
    """
    known = {chunk for blob in private if new for chunk in re.findall(_CHUNK, read(blob))}
    unknown_sizes = {}
    for blob in new:
        chunks = re.findall(_CHUNK, read(blob))
        unknown_sizes[blob] = sum(len(chunk) for chunk in chunks if chunk not in known)
    return [blob for blob, size in unknown_sizes.items() if known and 2 * size <= len(read(blob))]


def _ask_for_sources(old: Collection[str], new: Collection[str], read: ReadBlob) -> dict[str, str]:
    """Return the old blob that Git takes for the source of each new one. This needs no repository."""
    if not (old and new):
        return {}
    with suppress(SourceError), TemporaryDirectory() as folder:  # without Git, the path and the content still tell
        for side, blobs in (("old", old), ("new", new)):
            Path(folder, side).mkdir()
            for blob in blobs:
                if text := read(blob):
                    Path(folder, side, blob).write_bytes(text.encode())
        command = [git.program(), "diff", "--no-index", "--name-status", "--find-copies", "-l0", "old", "new"]
        done = subprocess.run(command, cwd=folder, env=git.environment(), capture_output=True, text=True, check=False)  # noqa: S603
        return {target: source for source, target in re.findall(r"\told/(\w+)\tnew/(\w+)", done.stdout)}
    return {}
