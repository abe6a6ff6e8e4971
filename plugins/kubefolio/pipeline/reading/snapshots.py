"""Open a snapshot, plain or encrypted, and write an encrypted one. What's encrypted is only opened in memory."""

from __future__ import annotations

from pathlib import Path

import msgspec

from kubefolio.core.errors import LockedSnapshotError, SnapshotError
from kubefolio.core.files import write_whole
from kubefolio.core.frozen import frozen
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import PUBLIC_MODE, decode_snapshot, encode_snapshot, is_encrypted
from kubefolio.pipeline.callbacks import ignore
from kubefolio.privacy.aliases import KEY, AliasSettings, has_key, is_key_empty, read_key
from kubefolio.privacy.encryption import AGE_HEADER, TO_CHANGE_KEY, decrypt, encrypt
from kubefolio.privacy.known import ScanNames

_FORMAT = 1


@frozen
class Snapshot:
    """What a snapshot's file has. A plain one has only the facts."""

    facts: FactSet
    names: ScanNames | None = None
    history: str = ""
    """The text of a collector's history, which has the totals that the site hides."""


class _Header(msgspec.Struct):
    format: int


class _Contents(_Header):
    """The JSON document in an encrypted file."""

    snapshot: msgspec.Raw
    names: ScanNames | None
    history: str


def open_snapshot(path: Path, aliases: AliasSettings) -> Snapshot:
    """Return what a file has, or raise SnapshotError."""
    try:
        data = path.read_bytes()
    except OSError as error:
        raise SnapshotError(f"{path}: {error.strerror}. To save one: kubefolio snapshot") from error
    return parse_snapshot(data, str(path), aliases)


def parse_snapshot(data: bytes, name: str, aliases: AliasSettings) -> Snapshot:
    """Return what the bytes of a file with this name have, or raise SnapshotError."""
    if not (is_encrypted(name) or data.startswith(AGE_HEADER)):
        return Snapshot(decode_snapshot(data, name))
    if not has_key(aliases) or is_key_empty(aliases):
        raise LockedSnapshotError(
            f"{name}: is encrypted, and there's no alias key here. Set the secret {KEY} "
            f"to the content of your ~/.local/share/kubefolio/alias-key. {TO_CHANGE_KEY}"
        )
    return decode_contents(decrypt(data, read_key(aliases, ignore), name), name)


def decode_contents(text: bytes, name: str) -> Snapshot:
    """Return what a file has once it's decrypted, or raise SnapshotError."""
    try:
        if msgspec.json.decode(text, type=_Header).format > _FORMAT:
            raise SnapshotError(f"{name}: was saved in a newer format. Upgrade kubefolio")
        contents = msgspec.json.decode(text, type=_Contents)
    except (msgspec.MsgspecError, UnicodeDecodeError, RecursionError) as error:
        raise SnapshotError(f"{name}: isn't a kubefolio snapshot. Delete it, and run: kubefolio snapshot") from error
    return Snapshot(decode_snapshot(bytes(contents.snapshot), name), contents.names, contents.history)


def write_encrypted(snapshot: Snapshot, path: Path, key: bytes) -> None:
    """Write a snapshot with public facts atomically, or raise SnapshotError."""
    facts = msgspec.Raw(encode_snapshot(snapshot.facts))
    contents = _Contents(_FORMAT, facts, snapshot.names, snapshot.history)
    try:
        write_whole(path, encrypt(msgspec.json.encode(contents), key), mode=PUBLIC_MODE)
    except OSError as error:
        raise SnapshotError(f"{path}: can't be written ({error.strerror}). Choose another file") from error
