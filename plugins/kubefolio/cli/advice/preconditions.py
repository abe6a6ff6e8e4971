"""Stop a command before it reads or writes anything, if the alias key was mishandled or pyrage is missing."""

from __future__ import annotations

from functools import partial

from kubefolio.config.settings import Settings
from kubefolio.core.errors import MissingPackageError, SettingsError
from kubefolio.pipeline.callbacks import ignore
from kubefolio.privacy.aliases import explain_key, has_fingerprint, has_key, read_key
from kubefolio.privacy.decisions import FILE
from kubefolio.privacy.encryption import require_age
from kubefolio.scaffold.layout import has_collector

_ONLY_IF_PRIVATE = "If your repository is private and stays so, you can do without encryption"


def refuse_mishandled_key(settings: Settings) -> None:
    """Stop before a mishandled key is taken for a new one, which would change all of the site's aliases."""
    fits = partial(has_fingerprint, settings.decisions.key)
    if not (settings.decisions.key and has_key(settings.aliases)) or fits(read_key(settings.aliases, ignore)):
        return
    if mistake := explain_key(settings.aliases, fits):
        raise SettingsError(f"{mistake}.\nTo change to this key as it is, delete the line 'key' in {FILE}")


def require_encryption(plain_way: str) -> None:
    """Raise MissingPackageError if pyrage is missing. `plain_way` is what to type for a plain snapshot, if any."""
    try:
        require_age()
    except MissingPackageError as error:
        if not plain_way or has_collector():  # a collector only pushes an encrypted snapshot
            raise
        raise MissingPackageError(f"{error}\n{_ONLY_IF_PRIVATE}: {plain_way}", error.package) from error
