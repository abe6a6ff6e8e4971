"""Give a history's files a new alias key, or open the lines that an earlier key has encrypted."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from pathlib import Path

from kubefolio.cli.terminal.output import ResultLine
from kubefolio.collect.recording.encrypted_part import EncryptedPart
from kubefolio.collect.recording.stored_history import find_key, locate_hidden, locate_private, read_file
from kubefolio.config.settings import Settings
from kubefolio.facts.past.history_file import decode_encrypted, decode_lines, encode_encrypted, encode_lines
from kubefolio.privacy.aliases import has_fingerprint
from kubefolio.privacy.encryption import is_strong
from kubefolio.support.files import write_together
from kubefolio.support.text import read_text


def translate_history(
    history: Path, old_key: bytes, new_key: bytes, translate: Callable[[str], str] = str
) -> Iterator[tuple[Path, bytes]]:
    """Yield each file of a history with its new content. `translate` changes the aliases in a text."""
    for file in filter(Path.is_file, (history, locate_private(history), locate_hidden(history))):
        encrypted = _open(file, old_key).change_key(new_key, translate)
        lines = decode_lines(translate(read_text(file)).encode(), str(file))
        yield file, encode_encrypted(encrypted) + encode_lines(lines, file.read_bytes())


def open_with_found_key(settings: Settings, old_key: bytes) -> ResultLine | None:
    """Let the site's key open what a lost one had encrypted. Return None if that's not what the old key is for."""
    key = find_key(settings.aliases)
    if not (key and is_strong(key) and has_fingerprint(settings.decisions.key, key)):
        return None
    clusters = settings.list_clusters()
    files: dict[Path, bytes] = {}
    for history in (Path(cluster.history) for cluster in clusters):
        if EncryptedPart(_open(history, key).locked, old_key, str(history)).pieces:
            files.update(translate_history(history, old_key, key))
    if not files:
        return None
    write_together(files)
    names = ", ".join(map(os.path.relpath, files))
    return ResultLine("ok", f"Your alias key now also opens what the old one encrypted in {names}")


def has_encrypted_lines(history: Path) -> bool:
    """Return whether a part of a history needs a key."""
    return bool(_open(history, b"").locked)


def _open(file: Path, key: bytes) -> EncryptedPart:
    return EncryptedPart(decode_encrypted(read_file(file), str(file)), key, str(file))
