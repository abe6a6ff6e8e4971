"""What a build tells the owner if the alias key can't open a history's private part, or can't encrypt it."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from kubefolio.collect.recording.history import open_history
from kubefolio.collect.recording.stored_history import find_key
from kubefolio.config.settings import Settings
from kubefolio.privacy.aliases import KEY
from kubefolio.privacy.encryption import is_strong
from kubefolio.support.problems import Problem, Severity


def advise_if_locked(settings: Settings) -> Iterator[Problem]:
    """Yield a warning if no encrypted line opens. After a lost key, that ends with the first recording."""
    if open_history(settings.history, settings.aliases).encrypted.is_locked:
        name = Path(settings.history).name
        text = (
            f"{name}: its private part needs another alias key, so the past of backups and hidden totals is missing. "
            f"That part is kept. To open it, set {KEY}, or run: kubefolio review --old-key FILE"
        )
        yield Problem(Severity.ADVICE, text)


def advise_if_unencrypted(settings: Settings) -> Iterator[Problem]:
    """Yield a warning if a part of a history that's committed could only be written to files that Git ignores."""
    key = find_key(settings.aliases)
    if key and is_strong(key):
        return
    if not open_history(settings.history, settings.aliases).has_ignored_files:
        return
    loss = f"{Path(settings.history).name}: its private part is only in .kubefolio/, which Git ignores"
    if key:
        step = f"Move that key to another FILE, unset {KEY}, and get a new one: kubefolio review --old-key FILE"
        yield Problem(Severity.ADVICE, f"{loss}, because the alias key is too weak to encrypt with. {step}")
    else:
        yield Problem(Severity.ADVICE, f"{loss}, because there's no alias key to encrypt it with. Set {KEY}")
