"""Give a history's files a new alias key, or open the lines that an earlier key has encrypted."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from pathlib import Path

from kubefolio.cli.terminal.output import ResultLine
from kubefolio.collect.recording.encrypted_part import EncryptedPart
from kubefolio.collect.recording.history import open_history
from kubefolio.collect.recording.stored_history import find_key, locate_hidden, locate_private, read_file
from kubefolio.config.settings import Settings
from kubefolio.facts.past.history_file import decode_encrypted, decode_lines, encode_encrypted, encode_lines
from kubefolio.privacy.aliases import has_fingerprint
from kubefolio.privacy.encryption import is_strong
from kubefolio.privacy.keyed_codes import replace_codes
from kubefolio.support.files import write_together
from kubefolio.support.text import read_text


def translate_history(
    history: Path, old_key: bytes, new_key: bytes, new_codes: Mapping[str, str]
) -> Iterator[tuple[Path, bytes]]:
    """Yield each file of a history with its new content. `new_codes` has what each alias becomes."""
    for file in filter(Path.is_file, (history, locate_private(history), locate_hidden(history))):
        part = _open(file, old_key)
        encrypted = part.change_key(new_key, new_codes) if file == history else []
        text = replace_codes(part.translate(read_text(file)), new_codes)
        lines = decode_lines(text.encode(), str(file))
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
            files.update(translate_history(history, old_key, key, {}))
    if not files:
        return None
    write_together(files)
    names = ", ".join(map(os.path.relpath, files))
    return ResultLine("ok", f"Your alias key now also opens what the old one encrypted in {names}")


def has_locked_lines(settings: Settings) -> bool:
    """Return whether a part of a cluster's history needs another key than this computer's."""
    return bool(open_history(settings.history, settings.aliases).encrypted.locked)


def _open(file: Path, key: bytes) -> EncryptedPart:
    return EncryptedPart(decode_encrypted(read_file(file), str(file)), key, str(file))
