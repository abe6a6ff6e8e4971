"""Open a snapshot, plain or encrypted, and write an encrypted one. What's encrypted is only opened in memory."""

from __future__ import annotations

from functools import partial
from pathlib import Path

import msgspec

from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import PUBLIC_MODE, decode_snapshot, encode_snapshot, is_encrypted
from kubefolio.privacy.aliases import (
    KEY,
    AliasSettings,
    explain_key,
    explain_missing_file,
    has_key,
    is_key_empty,
    read_key,
)
from kubefolio.privacy.encryption import AGE_HEADER, TO_CHANGE_KEY, decrypt, encrypt, is_encrypted_with
from kubefolio.privacy.file_damage import refuse_mishandled_file
from kubefolio.privacy.known import ScanNames
from kubefolio.support.errors import DamagedSnapshotError, LockedSnapshotError, SnapshotError, UnsupportedSnapshotError
from kubefolio.support.files import write_whole
from kubefolio.support.frozen import frozen
from kubefolio.support.git_ignore import converts_line_ends
from kubefolio.support.problems import ignore

_FORMAT = 2
"""Format 2 has `private_values`. A release that didn't know them would build without those words, so it must refuse."""


@frozen
class Snapshot:
    """What a snapshot's file has. A plain one has only the facts."""

    facts: FactSet
    names: ScanNames | None = None
    """The private names that the scan looks for, which public facts no longer have."""
    history: str = ""
    """The text of a collector's history, which has the totals that the site hides."""
    private_values: tuple[str, ...] | None = None
    """The words that the owner has listed; None if the site had no such list."""


class _Header(msgspec.Struct):
    """The part that's decoded first, so that a newer format isn't mistaken for a damaged file."""

    format: int


class _Contents(_Header):
    """The JSON document in an encrypted file."""

    snapshot: msgspec.Raw
    names: ScanNames | None
    history: str
    private_values: tuple[str, ...] | None = None


def open_snapshot(path: Path, aliases: AliasSettings) -> Snapshot:
    """Read the plain or encrypted snapshot in a file, or raise a SnapshotError that says what to do."""
    try:
        data = path.read_bytes()
    except OSError as error:
        raise SnapshotError(f"{path}: {error.strerror}. To save one: kubefolio snapshot") from error
    try:
        return parse_snapshot(data, str(path), aliases)
    except DamagedSnapshotError as error:
        if not converts_line_ends(path):
            raise
        # When Git commits a file as text, it turns CRLF into LF. The bytes don't show that, and it can't be undone.
        advice = "Replace it, which also corrects .gitattributes: kubefolio snapshot --accept-loss"
        raise DamagedSnapshotError(f"{path}: is damaged, and Git is set to convert its line ends. {advice}") from error


def parse_snapshot(data: bytes, name: str, aliases: AliasSettings) -> Snapshot:
    """Decode a snapshot's bytes, or raise SnapshotError. They're decrypted first if they or the file `name` say so."""
    try:
        if is_encrypted(name) or data.startswith(AGE_HEADER):
            return decode_contents(_decrypt(data, name, aliases), name)
        return Snapshot(decode_snapshot(data, name))
    except MemoryError:
        advice = "Give kubefolio more, as with the pod's resources.limits.memory"
        raise UnsupportedSnapshotError(f"{name}: is too large for the memory here. {advice}") from None


def _decrypt(data: bytes, name: str, aliases: AliasSettings) -> bytes:
    """Decrypt a file with this computer's key, or say what's wrong with that key."""
    if not has_key(aliases) or is_key_empty(aliases):
        refuse_mishandled_file(data, name)  # the key wouldn't help
        advice = f"Set the secret {KEY} to the content of your ~/.local/share/kubefolio/alias-key. {TO_CHANGE_KEY}"
        advice = explain_missing_file() or advice
        raise LockedSnapshotError(f"{name}: is encrypted, and there's no alias key here. {advice}")
    try:
        return decrypt(data, read_key(aliases, ignore), name)
    except LockedSnapshotError as error:
        if mistake := explain_key(aliases, partial(is_encrypted_with, data)):
            raise LockedSnapshotError(f"{name}: can't be opened. {mistake}") from error
        raise


def parse_private_values(data: bytes, name: str, aliases: AliasSettings) -> tuple[str, ...] | None:
    """Return the owner's words in an encrypted snapshot, without the time to decode its facts."""
    return _decode_document(_decrypt(data, name, aliases), name).private_values


def decode_contents(text: bytes, name: str) -> Snapshot:
    """Return what a file has once it's decrypted, or raise SnapshotError."""
    contents = _decode_document(text, name)
    facts = decode_snapshot(memoryview(contents.snapshot), name)  # a copy would take as much memory again
    return Snapshot(facts, contents.names, contents.history, contents.private_values)


def _decode_document(text: bytes, name: str) -> _Contents:
    try:
        if msgspec.json.decode(text, type=_Header).format > _FORMAT:
            raise UnsupportedSnapshotError(f"{name}: was saved in a newer format. Upgrade kubefolio")
        return msgspec.json.decode(text, type=_Contents)
    except (msgspec.MsgspecError, UnicodeDecodeError, RecursionError) as error:
        raise SnapshotError(f"{name}: isn't a kubefolio snapshot. Delete it, and run: kubefolio snapshot") from error


def write_encrypted(snapshot: Snapshot, path: Path, key: bytes) -> None:
    """Write a snapshot with public facts atomically, or raise SnapshotError."""
    facts = msgspec.Raw(encode_snapshot(snapshot.facts))
    contents = _Contents(_FORMAT, facts, snapshot.names, snapshot.history, snapshot.private_values)
    try:
        write_whole(path, encrypt(msgspec.json.encode(contents), key, str(path)), mode=PUBLIC_MODE)
    except OSError as error:
        raise SnapshotError(f"{path}: can't be written ({error.strerror}). Choose another file") from error
