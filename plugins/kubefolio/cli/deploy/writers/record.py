"""What `init` wrote last time, to tell the owner's changes from an older version's files."""

from __future__ import annotations

from hashlib import sha256
from pathlib import Path

import msgspec

from kubefolio.support.errors import SettingsError
from kubefolio.support.files import package_path
from kubefolio.support.text import TextError, decode

RECORD = Path("vendor/kubefolio.json")


class Record(msgspec.Struct, frozen=True):
    """The files and requirements that kubefolio wrote into a site."""

    digests: tuple[str, ...]
    requirements: tuple[str, ...]
    repository: str = ""
    """The URL that kubefolio put into the Application; empty if that wasn't recorded."""
    snapshot: str = ""
    """The file that the pipeline builds from; empty if that wasn't recorded."""
    has_own_pipeline: bool = False
    is_deployed: bool = True
    """False if `vendor/` only records the versions that build the site, and `init --deploy` hasn't run."""


NOT_YET_RECORDED = Record((), (), is_deployed=False)
"""Written with a new site's other files. If `init` stops before it has saved the versions, it does so next time."""


def digest_of(content: bytes) -> str:
    """Return the SHA-256 of a text file, whichever line endings Git gave it."""
    return sha256(content.replace(b"\r\n", b"\n")).hexdigest()


def read_record() -> Record:
    """Return the record of this folder's site. Release 1.0.0 kept none, so its record comes with the package."""
    file = RECORD if RECORD.exists() else package_path("assets/written-by-1.0.0.json")
    try:
        return msgspec.json.decode(decode(file.read_bytes()), type=Record)
    except (msgspec.DecodeError, TextError) as error:
        raise SettingsError(f"{file} is damaged, so nothing was written. To restore it: git restore {file}") from error


def encode_record(record: Record) -> bytes:
    """Return the content of a record's file."""
    return msgspec.json.format(msgspec.json.encode(record)) + b"\n"
