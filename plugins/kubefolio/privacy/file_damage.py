"""Tell from its bytes what happened to an encrypted snapshot. This needs no key."""

from __future__ import annotations

import codecs

from kubefolio.support.errors import SnapshotError

TO_RESTORE = "Restore it from Git, or replace it: kubefolio snapshot --accept-loss"
_FIRST_LINE = b"age-encryption.org/v1\n"
_ARMOR = b"-----BEGIN AGE ENCRYPTED FILE-----"
_END_OF_HEADER = b"\n--- "
_LFS_POINTER = b"version https://git-lfs."
_BYTE_ORDER_MARKS = (codecs.BOM_UTF8, codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)
_TWO_REPLACED_BYTES = "\ufffd\ufffd".encode()
"""What's left of bytes that were read as UTF-8. They're too long to be in encrypted data by chance."""


def refuse_mishandled_file(data: bytes, name: str) -> None:
    """Raise a SnapshotError that begins with `name` if no key could open a file."""
    if damage := _describe_conversion(data) or _describe_header(data):
        raise SnapshotError(f"{name}: {damage}")


def _describe_conversion(data: bytes) -> str:
    """Return what Git, an editor or a shell did to a file, and what to do; nothing if there's no sign of that."""
    if data.startswith(_LFS_POINTER):
        return "is only a Git LFS pointer. Fetch the file, in CI too: git lfs pull"
    if data.startswith(b"<<<<<<< ") or b"\n<<<<<<< " in data:
        advice = "During the merge, keep one side's whole file, as with `git checkout --ours FILE`"
        return f"has an unresolved merge conflict. {advice}. Or replace it: kubefolio snapshot --accept-loss"
    if data.startswith(_BYTE_ORDER_MARKS) or _TWO_REPLACED_BYTES in data:
        return f"was saved as text, as by an editor or by > in PowerShell. {TO_RESTORE}"
    if data.startswith(_FIRST_LINE.replace(b"\n", b"\r\n")):
        replace = "replace it, which also corrects .gitattributes: kubefolio snapshot --accept-loss"
        return f"had its line ends converted to CRLF. Copy it from the computer that saved it, or {replace}"
    return ""


def _describe_header(data: bytes) -> str:
    """Return what's wrong with the start of a file, and what to do; nothing if that's whole."""
    if not data:
        return f"is empty. {TO_RESTORE}"
    if data.lstrip().startswith(_ARMOR):  # only pyrage can tell whether it's whole
        return ""
    if not _FIRST_LINE.startswith(data[: len(_FIRST_LINE)]):
        return f"isn't encrypted with age, although its name says so. {TO_RESTORE}"
    if _END_OF_HEADER not in data:
        return f"is cut off. {TO_RESTORE}"
    return ""
