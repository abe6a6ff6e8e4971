"""Keep what was computed for the next run. A file that's damaged, foreign or from other code counts as missing."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import cache, lru_cache
from hashlib import sha256
from pathlib import Path
from typing import Any, get_type_hints

import msgspec

from kubefolio.support.files import cache_folder, list_package_files, write_whole

_SEAL_BYTES = sha256().digest_size
_OTHERS_MAY_WRITE = 0o022
_CANT_ENCODE = (TypeError, UnicodeError, OverflowError)
"""For an unknown class, half a character, and a huge number."""


def read_cached(path: Path) -> bytes | None:
    """Return what `write_cached` wrote at this path."""
    try:
        with path.open("rb") as file:
            if _is_foreign(os.fstat(file.fileno())):
                return None
            seal = file.read(_SEAL_BYTES)
            data = file.read()
    except OSError:
        return None
    return data if seal == _seal(path, data) else None


def write_cached(path: Path, data: bytes) -> None:
    """Write a file that only its owner can read, or nothing if that fails."""
    with suppress(OSError):
        write_whole(path, _seal(path, data) + data, is_durable=False)  # the seal shows what a crash damaged


def _is_foreign(status: os.stat_result) -> bool:
    """Return whether another user can have written a file."""
    if sys.platform == "win32":  # the folder's access list decides
        return False
    return status.st_uid != os.geteuid() or bool(status.st_mode & _OTHERS_MAY_WRITE)


def _seal(path: Path, data: bytes) -> bytes:
    seal = sha256(_identify_program() + os.fsencode(path.name))
    seal.update(data)
    return seal.digest()


@cache
def _identify_program() -> bytes:
    """Return a digest that changes with Python, with each installed package, and with each of our files."""
    parts = [sys.version]
    for folder in sys.path:
        with suppress(OSError):
            parts += (path.name for path in Path(folder).glob("*.dist-info"))
    for file in list_package_files():
        status = os.stat(file)  # noqa: PTH116  # three times as fast
        parts.append(f"{file.rpartition('/')[2]} {status.st_size} {status.st_mtime_ns}")
    return sha256(os.fsencode("\n".join(sorted(set(parts))))).digest()


class Results:
    """The results of functions that depend on nothing but their arguments and the installed program."""

    def __init__(self, path: Path | None = None) -> None:
        """Take the file with those of the last run; without one, nothing is kept."""
        self._path = path
        data = read_cached(path) if path else None
        self._kept = msgspec.msgpack.decode(data, type=dict[bytes, bytes]) if data else {}
        self._used: dict[bytes, bytes] = {}

    def recall[*Arguments, T](self, function: Callable[[*Arguments], T], *arguments: *Arguments) -> T:
        """Return what a function returns for these arguments. An object among them stands for its attributes."""
        if self._path is None:
            return function(*arguments)
        try:
            key = sha256(msgspec.msgpack.encode((function.__name__, arguments), enc_hook=_spell_out)).digest()
        except _CANT_ENCODE:
            return function(*arguments)
        decode: Callable[[bytes], T] = _build_decoder(function).decode
        if known := self._used.get(key) or self._kept.get(key):
            self._used[key] = known
            return decode(known)
        result = function(*arguments)
        with suppress(*_CANT_ENCODE, msgspec.ValidationError):
            encoded = msgspec.msgpack.encode(result)
            if decode(encoded) == result:
                self._used[key] = encoded
        return result

    def save(self) -> None:
        """Keep the results that this run used, and no others."""
        if self._path and self._used.keys() != self._kept.keys():
            write_cached(self._path, msgspec.msgpack.encode(self._used))


@lru_cache
def _build_decoder(function: Callable[..., object]) -> msgspec.msgpack.Decoder[Any]:
    return msgspec.msgpack.Decoder(get_type_hints(function)["return"])


def _spell_out(argument: object) -> object:
    return str(argument) if isinstance(argument, str) else vars(argument)


@contextmanager
def keep_results(purpose: str, *site: str) -> Iterator[Results]:
    """Yield the results of one step of a build, for the site that these texts tell from others."""
    name = sha256(ascii(site).encode()).hexdigest()[:16]
    results = Results(cache_folder() / purpose / name)
    yield results
    results.save()
