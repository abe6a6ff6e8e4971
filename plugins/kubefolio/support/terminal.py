"""Make text safe for a terminal or a log: no escape sequences, no fake lines."""

from __future__ import annotations

import os
import re
import sys

_CONTROL_CHARACTERS = re.compile(
    "[\x00-\x08\x0b-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028\u2029\u202a-\u202e\u2066-\u2069\ud800-\udfff\ufeff]"
)
"""Control characters, including escape, and bidirectional ones; line feeds and tabs are allowed."""
_CI_COMMAND = re.compile(r"^[^\S\n]*:(?=:[A-Za-z])|##(?=\w*\[)", re.MULTILINE)
"""The start of what CI systems obey in a log: `::error::`, `##[error]`, `##vso[…]` and `##teamcity[…]`."""
_ARGUMENT = re.compile(r"[A-Za-z0-9][A-Za-z0-9._/:-]*")


def is_ci_job() -> bool:
    """Return whether this is a job of a CI system, which may publish its log and its cache."""
    return any(map(os.environ.get, ("CI", "TF_BUILD", "BUILD_NUMBER")))


def is_owners_computer() -> bool:
    """Return whether this is neither a CI job nor a pod."""
    return not is_ci_job() and not os.environ.get("KUBERNETES_SERVICE_HOST")


def is_owners_terminal() -> bool:
    """Return whether a person reads the output, so that it may have private names. CI can have a terminal too."""
    return is_owners_computer() and all(stream and stream.isatty() for stream in (sys.stdout, sys.stderr))


def plain(text: str) -> str:
    """Return text on one line, with control characters replaced."""
    return plain_lines(text.replace("\n", " "))


def plain_lines(text: str) -> str:
    """Return text with control characters replaced, and a space in each command for a CI system; lines stay."""
    return _CI_COMMAND.sub(r"\g<0> ", _CONTROL_CHARACTERS.sub("\ufffd", text))


def format_command(template: str, *names: str) -> str:
    """Return a command to copy, with a name for each `{}`; empty if one can't be the name of a Kubernetes object.

    Quoting wouldn't do: shells differ in it, and `'--server=…'` is still an option.
    """
    if all(map(_ARGUMENT.fullmatch, names)):
        return template.format(*names)
    return ""
