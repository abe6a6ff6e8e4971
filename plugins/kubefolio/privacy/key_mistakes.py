"""Tell what happened to an alias key on its way into a variable or a file.

Any text can be a key, so a key is never repaired silently: that would change the aliases of a site that works.
No message has any part of a key.
"""

from __future__ import annotations

import base64
import re
from collections.abc import Callable
from contextlib import suppress
from itertools import permutations
from pathlib import Path
from typing import NamedTuple

from kubefolio.support.text import decode

KEY_DIGITS = 64
"""How many hex digits a key has that kubefolio creates."""
_GENERATED_KEY = re.compile(f"[0-9a-fA-F]{{{KEY_DIGITS}}}")
_QUOTES = "\"'`\u2018\u2019\u201c\u201d"
_ASSIGNMENT = re.compile(r"^(?:export |set |\$env:)?[\w-]+ *[=:] *")
_PLACEHOLDER = re.compile(r"\$\{.+\}|\$\(.+\)|\$(?:env:)?[A-Za-z_]\w*|%\w+%|\{\{.+\}\}")
_MOST_MISTAKES = 3
"""As in NAME="KEY" with the key in capitals."""


class _Repair(NamedTuple):
    cause: str
    remedy: str
    apply: Callable[[str], str]


def _remove_quotes(text: str) -> str:
    return text.strip(_QUOTES).strip()


def _remove_name(text: str) -> str:
    return _ASSIGNMENT.sub("", text)


def _remove_invisible(text: str) -> str:
    return "".join(filter(str.isprintable, text)).strip()


def _decode_base64(text: str) -> str:
    with suppress(ValueError):
        return decode(base64.b64decode("".join(text.split()), validate=True)).strip()
    return text


def _read_named_file(text: str) -> str:
    with suppress(OSError, ValueError, RuntimeError):  # the last is for an unknown ~user
        file = Path(text).expanduser()
        if file.is_file():
            return decode(file.read_bytes()).strip()
    return text


def _find_digits(text: str) -> str:
    digits = _GENERATED_KEY.search(text)
    return digits[0] if digits else text


_REPAIRS = (
    _Repair("is in quotes", "Remove the quotes", _remove_quotes),
    _Repair("begins with a name, as in NAME=", "Remove the name", _remove_name),
    _Repair("has a line break or an invisible character", "Copy it again as plain text", _remove_invisible),
    _Repair("has spaces in it", "Remove the spaces", lambda text: text.replace(" ", "")),
    _Repair("is encoded in base64, as in a Secret's data", "Decode it: base64 --decode", _decode_base64),
    _Repair("is in capitals", "Write it in lower case", str.lower),
    _Repair("is only the path of its file", "Put that file's content there", _read_named_file),
)
_OTHER_TEXT = _Repair("has other text around it", f"Keep only its {KEY_DIGITS} hex digits", _find_digits)
_EARLIER_MISTAKES = (
    _Repair("was in capitals when the site first used it", "Write it that way here too", str.upper),
    _Repair("was in double quotes when the site first used it", "Make them part of it here too", '"{}"'.format),
    _Repair("was in single quotes when the site first used it", "Make them part of it here too", "'{}'".format),
)


def explain_mishandled_key(key: bytes, where: str, fits: Callable[[bytes], bool]) -> str:
    """Return why a key doesn't fit, and what to do; empty if it fits, or if it seems to be another key.

    `where` names its variable or its file. `fits` tries a repaired key, as on an encrypted file.
    """
    if fits(key):
        return ""
    text = key.decode(errors="replace")
    if repairs := _find_repairs(text, fits):
        causes = ", and ".join(repair.cause for repair in repairs)
        remedies = ". ".join(repair.remedy for repair in repairs)
        return f"{_name_key(where)} {causes}. {remedies}"
    if re.fullmatch("[0-9a-fA-F]+", text) and len(text) < KEY_DIGITS and len(set(text)) > 1:
        count = f"it has {len(text)} digits, and one that kubefolio creates has {KEY_DIGITS}"
        return f"{_name_key(where)} seems to be cut off: {count}. Put your whole key there"
    return explain_placeholder(text, where)


def explain_placeholder(text: str, where: str) -> str:
    """Return what to do if a key is a variable or a command that nothing expanded; else nothing."""
    value = _remove_quotes(_remove_name(text))
    if not _PLACEHOLDER.fullmatch(value):
        return ""
    advice = "Put the key itself there, or check that the variable or secret exists and is expanded there"
    return f"{_name_key(where)} is a variable or a command that wasn't expanded. {advice}"


def was_decoded_from_base64(data: bytes) -> bool:
    """Return whether bytes are what Kubernetes mounts for a key that's under a Secret's `data` as it is."""
    return bool(_GENERATED_KEY.fullmatch(base64.b64encode(data).decode()))


def _name_key(where: str) -> str:
    return f"The alias key in {where}" if where else "The alias key"


def _find_repairs(text: str, fits: Callable[[bytes], bool]) -> tuple[_Repair, ...]:
    """Return the fewest repairs after which a key fits; none if there are no such."""
    attempts: list[tuple[_Repair, ...]] = []
    for count in range(1, _MOST_MISTAKES + 1):
        attempts += permutations(_REPAIRS, count)
    attempts += ((repair,) for repair in (_OTHER_TEXT, *_EARLIER_MISTAKES))  # these say less, so they come last

    tried = {text}
    for repairs in attempts:
        repaired = text
        for repair in repairs:
            repaired = repair.apply(repaired)
        if repaired not in tried and fits(repaired.encode()):
            return repairs
        tried.add(repaired)
    return ()
