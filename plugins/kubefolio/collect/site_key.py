"""Whether this computer has the site's alias key. Nothing that may be committed is written with another one."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable
from functools import partial
from pathlib import Path

from kubefolio.collect.options import PrivacyOptions
from kubefolio.collect.reading.collected import list_encrypted, read_branch, read_encrypted
from kubefolio.collect.recording.stored_history import read_file
from kubefolio.facts.past.history_file import decode_encrypted
from kubefolio.facts.snapshot import ENCRYPTED_FILE
from kubefolio.privacy.aliases import (
    KEY,
    explain_key,
    explain_missing_file,
    has_fingerprint,
    has_key,
    is_key_empty,
    key_path,
    locate_key,
    read_key,
)
from kubefolio.privacy.decisions import FILE
from kubefolio.privacy.encryption import is_encrypted_with
from kubefolio.support.errors import SettingsError
from kubefolio.support.frozen import frozen
from kubefolio.support.problems import ignore


@frozen
class _Evidence:
    """A file that shows which key is the site's."""

    name: str
    fits: Callable[[bytes], bool]
    to_start_anew: str
    """What makes the site forget that key."""


def refuse_foreign_key(settings: PrivacyOptions, outcome: str, histories: Iterable[Path] = ()) -> None:
    """Raise a SettingsError, which begins with `outcome`, unless this computer's key may write the site's files."""
    if problem := describe_foreign_key(settings, histories):
        raise SettingsError(f"{outcome}: {problem}")


def describe_foreign_key(settings: PrivacyOptions, histories: Iterable[Path] = ()) -> str:
    """Return what to do if the site has a key, and this computer has another or none. This never creates one.

    `histories` are those that would be recorded in. They only tell the site's key if no other file does.
    """
    evidence = _find_evidence(settings) or _find_in_histories(histories)
    if not evidence:
        return ""
    aliases = settings.aliases
    path = key_path(aliases)
    if not has_key(aliases) or is_key_empty(aliases):
        problem = f"this computer lacks the alias key that {evidence.name} was made with"
        step = explain_missing_file() or f"Put your copy in {path}, or set {KEY} to it"
    elif evidence.fits(read_key(aliases, ignore)):
        return ""
    elif mistake := explain_key(aliases, evidence.fits):
        return f"the alias key doesn't fit {evidence.name}. {mistake}"
    else:
        problem = f"this computer has another alias key than {evidence.name} was made with"
        step = f"Move {path} away, in case another site needs it, and put your copy there"
        if locate_key(aliases) == KEY:
            step = f"Set {KEY} to your copy"
    to_change = "To change the key, name the old one, or if it's lost, your aliases.json"
    return f"{problem}. {step}.\n{to_change}: kubefolio review --old-key FILE\n{evidence.to_start_anew}"


def _find_evidence(settings: PrivacyOptions) -> _Evidence | None:
    """Return the fingerprint in `public.yml` or `exposure`, else the encrypted snapshot; None if any key will do."""
    if fingerprint := settings.decisions.key:
        to_start_anew = f"If both are lost, delete {FILE} and any {ENCRYPTED_FILE}, and choose again: kubefolio review"
        return _Evidence(FILE, partial(has_fingerprint, fingerprint), to_start_anew)
    if fingerprint := settings.exposure_key:
        to_start_anew = f"If both are lost, delete the option and any {ENCRYPTED_FILE}, and run: kubefolio init"
        return _Evidence("the option exposure", partial(has_fingerprint, fingerprint), to_start_anew)

    data_by_file = {file: read_encrypted(file) for file in list_encrypted(settings)}
    # Only a missing or damaged header doesn't rule out the empty key. Such a file shows nothing.
    files = [file for file, data in data_by_file.items() if not is_encrypted_with(data, b"")]
    if not files:
        return None
    if files[0] == Path(settings.site_folder, ENCRYPTED_FILE):  # else, some of several clusters may have their own key
        files = files[:1]

    def fits(key: bytes) -> bool:
        return any(is_encrypted_with(data_by_file[file], key) for file in files)

    name = os.path.relpath(files[0])
    if not files[0].is_file():
        branch, _ = read_branch(files[0])
        name += f" on {branch}"
    return _Evidence(name, fits, f"If the key is lost, also delete {name}, with any days that only it has")


def _find_in_histories(histories: Iterable[Path]) -> _Evidence | None:
    """Return the first history with encrypted lines. A review names a new key in `public.yml`, which then counts."""
    for history in histories:
        if lines := decode_encrypted(read_file(history), str(history)):
            to_start_anew = "If the key is lost, go on with a new one: kubefolio review"
            return _Evidence(history.name, partial(_opens_any, lines), to_start_anew)
    return None


def _opens_any(encrypted: Iterable[bytes], key: bytes) -> bool:
    return any(is_encrypted_with(data, key) for data in encrypted)
