"""Tell from a file's bytes whether it's encrypted, or one of kubefolio's private files, whatever it's called."""

import json
import re
from contextlib import suppress

from kubefolio.privacy.aliases import ALIAS
from kubefolio.privacy.encryption import AGE_HEADER

DUMP = "a dump of your cluster"
_ENCRYPTED = (
    AGE_HEADER,
    b"\0GITCRYPT\0",
    b"-----BEGIN AGE ENCRYPTED FILE-----",
    b"-----BEGIN PGP MESSAGE-----",
    b"$ANSIBLE_VAULT;",
)
"""How a file begins that's encrypted as a whole."""
_SOPS_MAC = re.compile(rb"""mac["']?\s*[:=]\s*["']?ENC\[AES256_GCM,""")
_CIPHERTEXT = re.compile(
    rb"ENC\[AES256_GCM,[^\]\n]*\]"  # SOPS
    rb"|-----BEGIN (AGE ENCRYPTED FILE|PGP MESSAGE)-----[^-]*-----END \1-----"
    rb'|(?<="encrypted":")[A-Za-z0-9+/=]+'  # a history
    rb"|(?<![\w+/])Ag[A-D][A-Za-z0-9+/=]{600,}"  # a SealedSecret
)
_PRIVATE_SNAPSHOT = re.compile(rb'\W*"schema":\s*\d+,\s*"edition":\s*"private",\s*"example":\s*false')
_DUMP = re.compile(rb'\W*(?:apiVersion|items|kind)"?\s*:.*?\bkubeletVersion"?\s*:', re.DOTALL)
"""Objects as kubectl prints them, with a node's status. No manifest has that."""
_PRIVATE_BANNER = re.compile(rb"<aside class=\W?kf-demo\b.{0,400}?<code>kubefolio serve --public</code>", re.DOTALL)


def read_clear_part(data: bytes) -> bytes:
    """Return a file without what's encrypted, which could spell anything by chance. Lines keep their numbers."""
    if data.startswith(_ENCRYPTED):
        return b""
    return _CIPHERTEXT.sub(lambda match: b"\n" * match[0].count(b"\n"), data)


def is_encrypted(data: bytes) -> bool:
    """Return whether a file is encrypted as a whole, or by SOPS."""
    return data.startswith(_ENCRYPTED) or bool(_SOPS_MAC.search(data))


def name_private_file(data: bytes) -> str:
    """Return which of kubefolio's private files this is; empty if it's none."""
    if _PRIVATE_SNAPSHOT.match(data):
        return "a private snapshot"
    if _DUMP.match(data):
        return DUMP
    if _PRIVATE_BANNER.search(data):
        return "a page of the private site"
    return "the table of your aliases" if _is_alias_table(data) else ""


def _is_alias_table(data: bytes) -> bool:
    first_key = re.match(rb'\W*\{\s*"([\w.-]+)"', data)
    if first_key and ALIAS.fullmatch(first_key[1].decode()):
        with suppress(ValueError):
            return all(isinstance(name, str) for name in json.loads(data).values())
    return False
