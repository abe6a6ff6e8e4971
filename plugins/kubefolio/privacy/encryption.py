"""Encrypt a file with the alias key: gzip, inside the age format."""

import gzip
import hashlib
import re
import zlib
from importlib import import_module
from types import ModuleType

from kubefolio.core.errors import LockedSnapshotError, SettingsError, SnapshotError
from kubefolio.privacy.aliases import KEY

AGE_HEADER = b"age-encryption.org/"
TO_CHANGE_KEY = "For a new key, name the old one or your aliases.json: kubefolio review --old-key FILE"
_GENERATED_KEY = re.compile(rb"[0-9a-fA-F]{64}")
_FEWEST_DISTINCT_DIGITS = 10
"""One random key in a trillion has fewer."""
_IDENTITY_PREFIX = "age-secret-key-"
_BECH32_ALPHABET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"
_BECH32_GENERATORS = (0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3)


def refuse_weak_key(key: bytes) -> None:
    """Refuse a key that a person may have made up. Anyone with an encrypted file can try keys without a limit."""
    if not _GENERATED_KEY.fullmatch(key) or len(set(key)) < _FEWEST_DISTINCT_DIGITS:
        raise SettingsError(
            "The alias key is too weak to encrypt with: it must be 64 random hex digits. "
            f"Move it to another FILE, unset {KEY}, and get a new one: kubefolio review --old-key FILE"
        )


def encrypt(data: bytes, key: bytes) -> bytes:
    """Return data that only this alias key opens."""
    refuse_weak_key(key)
    age = _import_age()
    recipient = age.x25519.Identity.from_str(derive_identity(key)).to_public()
    return bytes(age.encrypt(gzip.compress(data, mtime=0), [recipient]))


def decrypt(data: bytes, key: bytes, name: str) -> bytes:
    """Return what was encrypted, or raise a SnapshotError that begins with `name`."""
    age = _import_age()
    identity = age.x25519.Identity.from_str(derive_identity(key))
    try:
        return gzip.decompress(age.decrypt(data, [identity]))
    except (age.DecryptError, OSError, EOFError, zlib.error) as error:
        if "No matching keys" in str(error):  # pyrage has one class for all errors
            advice = f"Set {KEY} to that key. {TO_CHANGE_KEY}"
            raise LockedSnapshotError(f"{name}: was encrypted with another alias key. {advice}") from error
        advice = "Restore it from Git, or replace it: kubefolio snapshot --accept-loss"
        raise SnapshotError(f"{name}: is damaged. {advice}") from error


def derive_identity(key: bytes) -> str:
    """Return the age identity of an alias key. Aliases are public, so this uses another hash than they do."""
    secret = hashlib.blake2b(key, digest_size=32, person=b"kubefolio age").digest()
    return _encode_bech32(_IDENTITY_PREFIX, secret).upper()


def _encode_bech32(prefix: str, secret: bytes) -> str:
    """Return 32 bytes as BIP 173 spells them, which is the only form of a secret that pyrage takes."""
    words = _split_into_words(int.from_bytes(secret) << 4, 52)
    high_bits = [ord(letter) >> 5 for letter in prefix]
    low_bits = [ord(letter) & 31 for letter in prefix]
    checksum = 1
    for word in (*high_bits, 0, *low_bits, *words, *bytes(6)):
        overflow = checksum >> 25
        checksum = (checksum & 0x1FFFFFF) << 5 ^ word
        for bit, generator in enumerate(_BECH32_GENERATORS):
            if overflow >> bit & 1:
                checksum ^= generator
    words += _split_into_words(checksum ^ 1, 6)
    return f"{prefix}1" + "".join(_BECH32_ALPHABET[word] for word in words)


def _split_into_words(number: int, count: int) -> list[int]:
    """Return a number in groups of five bits, the highest first."""
    return [number >> 5 * position & 31 for position in reversed(range(count))]


def _import_age() -> ModuleType:
    """Return pyrage, which is only installed with kubefolio where it surely has a wheel."""
    try:
        return import_module("pyrage")
    except ImportError as error:
        advice = "Add it to kubefolio's environment, as in: pip install pyrage"
        raise SettingsError(f"An encrypted snapshot needs the package pyrage. {advice}") from error
