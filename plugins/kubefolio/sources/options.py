"""Types for the options of sources, and secrets from files and environment variables."""

import os
from pathlib import Path
from typing import Annotated

import msgspec

from kubefolio.sources.http import Limits
from kubefolio.support.errors import SettingsError
from kubefolio.support.text import TextError, decode

Seconds = Annotated[float, msgspec.Meta(gt=0, le=86_400)]
Count = Annotated[int, msgspec.Meta(gt=0)]
Text = Annotated[str, msgspec.Meta(min_length=1)]
HeaderText = Annotated[str, msgspec.Meta(pattern=r"\A[!-~]([ -~]*[!-~])?\Z", examples=["team-a"])]
"""Printable ASCII without spaces at both ends."""


class RequestSettings(msgspec.Struct, frozen=True, forbid_unknown_fields=True, kw_only=True):
    """Limits for requests to a server."""

    timeout_s: Seconds = 60.0
    """For one list or query, including all attempts."""
    max_parallel: Count = 8
    max_bytes: Count = 64 * 1024 * 1024
    """Size limit for one answer."""

    def limits(self, read_s: float) -> Limits:
        return Limits(read_s, self.timeout_s, self.max_bytes)


def read_secret(option: str, file: str | None, variable: str | None) -> str:
    """Return a secret from a file or an environment variable; empty if neither is set."""
    if file:
        try:
            return decode(Path(file).expanduser().read_bytes()).strip()
        except OSError as error:
            raise SettingsError(f"{option}_file: can't read {file} ({error.strerror})") from error
        except TextError as error:
            raise SettingsError(f"{option}_file: {file} isn't text") from error
    if variable and variable not in os.environ:
        raise SettingsError(f"{option}_env: the environment variable {variable} isn't set")
    return os.environ.get(variable, "").strip() if variable else ""
