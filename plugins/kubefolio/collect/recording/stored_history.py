"""Where the parts of a history are stored, and in which order they're written so that a failure loses nothing.

Anyone can read a history's own lines. The values that the site hides, and the past of hidden applications, are in
encrypted lines of the same file. Without a key that can encrypt, they're in two files that Git ignores, as they always
were up to 1.9.0. The first run that can encrypt takes those in, and leaves them in place.
"""

from __future__ import annotations

import errno
import stat
from collections.abc import Sequence
from contextlib import suppress
from functools import cached_property
from hashlib import sha256
from pathlib import Path

from kubefolio.collect.recording.encrypted_part import EncryptedPart
from kubefolio.facts.past.hidden_past import merge_by_time
from kubefolio.facts.past.history import State
from kubefolio.facts.past.history_file import (
    decode_encrypted,
    decode_lines,
    encode_encrypted,
    encode_lines,
    has_conflict,
)
from kubefolio.facts.past.history_parts import join_private
from kubefolio.facts.past.merging import merge_histories
from kubefolio.privacy.aliases import AliasSettings, has_key, read_key
from kubefolio.support.errors import SettingsError, SnapshotError
from kubefolio.support.files import replace_unchanged, write_whole
from kubefolio.support.git_ignore import ignore_folder
from kubefolio.support.problems import ignore

MAX_HISTORY_BYTES = 64 * 1024 * 1024
_IGNORED_FOLDER = ".kubefolio"


def locate_private(path: Path) -> Path:
    """Return the file that Git ignores, and that has a history's private values if they can't be encrypted."""
    return path.parent / _IGNORED_FOLDER / path.name


def locate_hidden(path: Path) -> Path:
    """Return the file beside `locate_private`, which has the past of hidden applications."""
    return path.parent / _IGNORED_FOLDER / f"hidden-{path.name}"


def find_key(aliases: AliasSettings) -> bytes | None:
    """Return this computer's alias key; None if it has no usable one. This never creates one."""
    with suppress(SettingsError):  # the public part opens anyway, and what needs the key says what's wrong with it
        if has_key(aliases):
            return read_key(aliases, ignore)
    return None


def read_file(path: Path) -> bytes:
    """Return a history file's content; nothing if it isn't there. Raise SnapshotError if it's unreadable or too large.

    It avoids `Path.is_file`, which can take a failing volume for a missing file, and so for an empty history.
    """
    try:
        status = path.stat()
        if status.st_size > MAX_HISTORY_BYTES:
            raise SnapshotError(
                f"{path}: is larger than {MAX_HISTORY_BYTES // 1024**2} MiB. Move it away to start a new one"
            )
        return path.read_bytes() if stat.S_ISREG(status.st_mode) else b""
    except FileNotFoundError, NotADirectoryError:
        return b""
    except OSError as error:
        raise SnapshotError(f"{path}: can't be read ({error.strerror})") from error


def read_lines(path: Path) -> list[State]:
    """Return the lines of a history's file that need no key; none if it isn't there."""
    return list(decode_lines(read_file(path), str(path)))


class StoredHistory:
    """The files of one history, as they were when they were read."""

    def __init__(self, path: Path, key: bytes | None) -> None:
        """Read a history, and open what this key opens. Raise SnapshotError if it's damaged."""
        self.path = path
        self._content = read_file(path)
        self._encrypted_lines = decode_encrypted(self._content, str(path))
        self.encrypted = EncryptedPart(self._encrypted_lines, key, str(path))
        self.has_conflict = has_conflict(self._content)
        self._not_taken_in: dict[Path, bytes] = {}
        for file in (locate_private(path), locate_hidden(path)):
            content = read_file(file)
            if content and _hash(content) not in self.encrypted.taken_in:
                self._not_taken_in[file] = content

    @property
    def has_ignored_files(self) -> bool:
        """Return whether a part of the history is only in files that Git ignores."""
        return bool(self._not_taken_in)

    @cached_property
    def public(self) -> list[State]:
        """Return the lines that anyone can read."""
        return self._decode(self._content, self.path)

    @cached_property
    def private(self) -> list[State]:
        """Return the lines with the values that the site hides."""
        return merge_histories([self.encrypted.read_values(), self._read_ignored(locate_private(self.path))])

    @cached_property
    def hidden(self) -> list[State]:
        """Return the past of hidden applications."""
        return merge_by_time([*self._read_ignored(locate_hidden(self.path)), *self.encrypted.read_hidden()])

    def _read_ignored(self, file: Path) -> list[State]:
        return self._decode(self._not_taken_in.get(file, b""), file)

    def _decode(self, content: bytes, file: Path) -> list[State]:
        if self.encrypted.has_new_codes:  # otherwise, spare two copies of years of lines
            text = self.encrypted.translate(content.decode(errors="surrogateescape"))  # any encoding keeps its bytes
            content = text.encode(errors="surrogateescape")
        return list(decode_lines(content, str(file)))

    def join(self, *, borrows: bool = True) -> list[State]:
        """Return the lines with their private values. `join_private` explains `borrows`."""
        return join_private(self.public, self.private, borrows=borrows)

    def write_encrypted(self, public: Sequence[State], private: Sequence[State], hidden: Sequence[State]) -> bool:
        """Replace the history by one file that has all parts. Return False if another build has changed it since."""
        taken_in = map(_hash, self._not_taken_in.values())
        return self._replace(public, self.encrypted.replace(private, hidden, taken_in))

    def write_unencrypted(self, public: Sequence[State], private: Sequence[State], hidden: Sequence[State]) -> bool:
        """Do as `write_encrypted`, but put the private parts that have changed into the files that Git ignores."""
        if read_file(self.path) != self._content:
            return False
        # These come first, so that a full disk can't lose the values that leave the public file.
        if hidden != self.hidden:
            self._write_ignored(locate_hidden(self.path), hidden)
        if private != self.private:
            self._write_ignored(locate_private(self.path), private)
        return self._replace(public, self._encrypted_lines)

    def _write_ignored(self, file: Path, lines: Sequence[State]) -> None:
        try:
            ignore_folder(file.parent)
            write_whole(file, encode_lines(lines))
        except OSError as error:
            raise self._explain(error) from error

    def _replace(self, public: Sequence[State], encrypted: Sequence[bytes]) -> bool:
        content = encode_encrypted(encrypted) + encode_lines(public, self._content if self.public else b"")
        try:
            return replace_unchanged(self.path, self._content, content, mode=0o644)
        except OSError as error:
            raise self._explain(error) from error

    def _explain(self, error: OSError) -> SnapshotError:
        advice = "Free some space" if error.errno == errno.ENOSPC else "Set another path: 'history'"
        return SnapshotError(f"{self.path}: can't be written ({error.strerror}). {advice}")


def _hash(content: bytes) -> str:
    return sha256(content).hexdigest()
