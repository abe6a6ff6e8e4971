"""The part of a history that only the alias key opens. It's cut into pieces, of which each is one line of the file.

A piece keeps its bytes until its content changes. So a recording only replaces the piece of its own month, and Git
merges pieces as it merges other lines. Each month can be read alone, because a merge may drop the month before it.
A piece that this key doesn't open is always kept as it is.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from io import BytesIO
from itertools import groupby

import msgspec

from kubefolio.facts.past.hidden_past import merge_by_time
from kubefolio.facts.past.history import GROWING_GROUPS, State, join_line
from kubefolio.facts.past.history_file import decode_lines, encode_lines
from kubefolio.privacy.encryption import AGE_HEADER, decrypt, encrypt
from kubefolio.privacy.keyed_codes import replace_codes
from kubefolio.support.errors import DamagedSnapshotError, LockedSnapshotError, SnapshotError


class Piece(msgspec.Struct, frozen=True, omit_defaults=True):
    """What one encrypted line has."""

    values: str = ""
    """One month of the lines with the values that the site hides. Its first line has all measures."""
    hidden: str = ""
    """The lines with the past of hidden applications."""
    taken_in: tuple[str, ...] = ()
    """The hashes of files in `.kubefolio/` that the pieces already include."""
    earlier_keys: tuple[str, ...] = ()
    """The site's former keys. Another clone may have recorded with one of them, and be merged later."""
    new_codes: tuple[tuple[str, str], ...] = ()
    """What each alias and fingerprint of those keys has become, for the lines of such a clone."""


class EncryptedPart:
    """The encrypted lines of a history, opened as far as one key allows."""

    def __init__(self, encrypted: Sequence[bytes], key: bytes | None, name: str) -> None:
        """Open what this key opens. A damaged piece is a SnapshotError that begins with `name`."""
        self._name = f"{name} (encrypted part)"
        self._key = key
        self._opened: dict[bytes, Piece] = {}
        if key:
            self._open_with(key, encrypted)
        self._bytes_by_piece = {piece: data for data, piece in self._opened.items()}
        self._earlier_keys = sorted({earlier for piece in self._opened.values() for earlier in piece.earlier_keys})
        for earlier in self._earlier_keys:
            self._open_with(earlier.encode(), encrypted)
        self.pieces = [self._opened[data] for data in encrypted if data in self._opened]
        self.locked = [data for data in encrypted if data not in self._opened]
        """The lines of other keys."""
        self.taken_in = {digest for piece in self.pieces for digest in piece.taken_in}
        # The pieces of the present key were opened first, and know of the latest change.
        self._new_codes = dict(pair for piece in reversed(self._opened.values()) for pair in piece.new_codes)

    @property
    def is_locked(self) -> bool:
        """Return whether there are encrypted lines, and the key opens none of them."""
        return bool(self.locked) and not self.pieces

    @property
    def has_new_codes(self) -> bool:
        """Return whether the key was ever changed, so that `translate` has something to do."""
        return bool(self._new_codes)

    def _open_with(self, key: bytes, encrypted: Iterable[bytes]) -> None:
        for data in encrypted:
            if data not in self._opened and (piece := self._open(data, key)):
                self._opened[data] = piece

    def _open(self, data: bytes, key: bytes) -> Piece | None:
        """Return a line's content; None if it's for another key."""
        damaged = SnapshotError(f"{self._name}: was changed after it was saved. Restore the file from Git")
        if not data.startswith(AGE_HEADER):
            raise damaged
        try:
            return msgspec.json.decode(decrypt(data, key, self._name), type=Piece)
        except LockedSnapshotError:
            return None
        except (DamagedSnapshotError, msgspec.MsgspecError) as error:
            raise damaged from error

    def translate(self, text: str) -> str:
        """Return a history's text with the present key's aliases in place of those of former keys."""
        return replace_codes(text, self._new_codes)

    def read_values(self) -> list[State]:
        """Return the lines with the values that the site hides, with those of all computers in the order of time."""
        return list(decode_lines(self._join_values(), self._name, needs_bases=False))

    def read_hidden(self) -> list[State]:
        """Return the past of hidden applications."""
        texts = (self.translate(piece.hidden).encode() for piece in self.pieces)
        return merge_by_time(line for text in texts for line in decode_lines(text, self._name))

    def _join_values(self) -> bytes:
        return self.translate("".join(piece.values for piece in self.pieces)).encode()

    def replace(self, values: Sequence[State], hidden: Sequence[State], taken_in: Iterable[str]) -> list[bytes]:
        """Return the encrypted lines for this content, after those of other keys."""
        assert self._key  # noqa: S101  # the caller has seen that it can encrypt
        pieces = (
            Piece(earlier_keys=tuple(self._earlier_keys), new_codes=tuple(sorted(self._new_codes.items()))),
            Piece(taken_in=tuple(sorted({*self.taken_in, *taken_in}))),
            Piece(hidden=encode_lines(hidden).decode()),
            *_cut_by_month(values, encode_lines(_restate_monthly(values), self._join_values())),
        )
        own = [self._bytes_by_piece.get(piece) or _encrypt(piece, self._key) for piece in pieces if piece != Piece()]
        return [*self.locked, *own]

    def change_key(self, new_key: bytes, new_codes: Mapping[str, str]) -> list[bytes]:
        """Return the encrypted lines, with each that was opened now for a new key. Aliases get their `new_codes`."""
        earlier_keys = (*self._earlier_keys, self._key.decode()) if self._key and self.pieces else ()
        codes = {old: new_codes.get(code, code) for old, code in self._new_codes.items()} | dict(new_codes)
        pieces = [Piece(earlier_keys=earlier_keys, new_codes=tuple(sorted(codes.items())))]
        for piece in self.pieces:
            values = replace_codes(piece.values, codes)
            pieces.append(Piece(values, replace_codes(piece.hidden, codes), piece.taken_in))
        return [*self.locked, *(_encrypt(piece, new_key) for piece in pieces if piece != Piece())]


def _restate_monthly(lines: Sequence[State]) -> Iterator[State]:
    """Yield the lines, of which the first in each month also has the values that haven't changed."""
    without_days = dict.fromkeys(GROWING_GROUPS)  # those only grow, so they need no earlier line
    state: State | None = None
    for line in lines:
        if state and _find_month(state) != _find_month(line):
            yield join_line(state, line)
        else:
            yield line
        state = join_line(state or State(line.at), msgspec.structs.replace(line, **without_days), drops=True)


def _find_month(line: State) -> tuple[int, int]:
    return line.at.year, line.at.month


def _cut_by_month(lines: Sequence[State], text: bytes) -> Iterator[Piece]:
    """Yield the text of these lines in pieces. A piece for each line would be mostly the header of its encryption."""
    months = map(_find_month, lines)
    for _month, rows in groupby(zip(months, BytesIO(text), strict=True), key=lambda row: row[0]):
        yield Piece(values=b"".join(line for _, line in rows).decode())


def _encrypt(piece: Piece, key: bytes) -> bytes:
    return encrypt(msgspec.json.encode(piece), key, "the history")
