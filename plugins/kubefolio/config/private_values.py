"""The words that the owner has listed as private, in the option `private_values` or in the file that it names."""

from pathlib import Path

from kubefolio.support.errors import SettingsError
from kubefolio.support.text import read_text

NO_FILE = "/dev/null"
_INVISIBLE = dict.fromkeys(map(ord, "\ufeff\u200b\u200e\u200f\u2060"))
"""The byte order mark, and what comes along with pasted text: with one of these, a private value would never match."""


def read_private_values(option: tuple[str, ...] | str) -> tuple[str, ...]:
    """Return the owner's private values: a list, or the lines of a file without comments."""
    if not isinstance(option, str):
        return option
    if option == NO_FILE:
        return ()
    where = f"private_values: {option}"
    try:
        text = read_text(Path(option))
    except OSError as error:
        elsewhere = "If it isn't in Git, CI and the pod need a copy, or can go without its words"
        example = f"private_values: !ENV [PRIVATE_VALUES, {NO_FILE}]  # and set that variable where the file is"
        raise SettingsError(f"{where}: can't be read. Correct the path. {elsewhere}: {example}") from error
    lines = text.translate(_INVISIBLE).splitlines()
    return tuple(line.strip() for line in lines if line.strip() and not line.startswith("#"))
